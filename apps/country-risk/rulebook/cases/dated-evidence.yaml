# yaml-language-server: $schema=../cases.schema.json
# Evidence with its dates, read on a day for a travel window (docs/concepts/evidence.md). `with` replaces what is on file of that kind.
- id: dated-ends-early
  title: The fitness certificate ends a day before the window does
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-17, validFrom: 2026-03-01, validUntil: 2026-03-21 }]
  expect: { individual: low, overall: standard, open: { SG-29: unanswered } }
- id: dated-last-day
  title: The fitness certificate ends on the last day of the window
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-17, validFrom: 2026-03-01, validUntil: 2026-03-22 }]
  expect: { individual: low, overall: standard }
- id: dated-tomorrow
  title: The determination of the court is dated tomorrow
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-29, validFrom: 2026-03-11, validUntil: 2026-04-01 }]
  expect: { individual: low, overall: standard, open: { SG-42: unanswered } }
- id: dated-tomorrow-against
  title: A physician's adverse finding, issued tonight, bears tomorrow's date
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-17, validFrom: 2026-03-01 }, { kind: EV-17, outcome: adverse, validFrom: 2026-03-11 }]
  expect: { individual: low, overall: standard, open: { SG-29: pending } }
- id: dated-stated
  title: An unverified statement says that the physician found her fit
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-17, basis: stated, validFrom: 2026-03-01, validUntil: 2026-03-31 }]
  expect: { individual: low, overall: standard, open: { SG-29: unanswered } }
- id: dated-stated-no-bar
  title: An unverified statement says that nothing was disclosed; enough where no absolute bar is concerned
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-29, basis: stated, validFrom: 2026-03-01, validUntil: 2026-03-31 }]
  expect: { individual: low, overall: standard }
- id: dated-adverse-later
  title: A later assessment finds the protection missing
  facts: { stateProtection: no }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with:
    - { kind: EV-03, validFrom: 2026-03-01, validUntil: 2026-05-01 }
    - { kind: EV-03, outcome: adverse, validFrom: 2026-03-05, validUntil: 2026-05-01 }
  expect: { individual: moderate, overall: elevated, factors: [RF-16], open: { SG-10: adverse } }
- id: dated-unfit-certificate
  title: The physician has certified that she is not fit; a new examination is due
  facts: { travelFitness: unfit }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-17, outcome: adverse, validFrom: 2026-03-05, validUntil: 2026-03-31 }]
  expect: { individual: low, overall: standard, open: { SG-29: pending } }
- id: dated-note-names-others
  title: The senior note answers another safeguard
  facts: { stateProtection: no }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-34, validFrom: 2026-03-05, validUntil: 2026-03-31, safeguards: [SG-44] }]
  expect: { individual: moderate, overall: elevated, factors: [RF-16], open: { SG-10: unanswered } }
- id: dated-note-names-none
  title: The senior note names no safeguard
  why: A note answers the safeguards that it names, with reasons for each. One that names none answers none.
  facts: { stateProtection: no }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-34, validFrom: 2026-03-05, validUntil: 2026-03-31, safeguards: [] }]
  expect: { individual: moderate, overall: elevated, factors: [RF-16], open: { SG-10: unanswered } }
- id: dated-no-window
  title: The travel date is not yet known
  asOf: 2026-03-10
  window: null
  expect: { individual: low, overall: standard, open: { SG-34: unanswered, SG-35: unanswered } }
- id: dated-child-against
  title: A mother travels with a child; the determination is against its return
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59, destinationAdmission: national, travelFitness: fit, bestInterestsOutcome: none }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: against-return,
      }
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: adverse }, services: [SV-14] }
- id: dated-child-unfit
  title: The mother is fit and the child is not
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59, destinationAdmission: national, travelFitness: fit, bestInterestsOutcome: none }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: unfit,
        bestInterestsOutcome: for-return,
      }
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], open: { SG-29: pending }, services: [SV-14] }
- id: dated-child-no-certificate
  title: Only the mother has a certificate, and only one child of two a determination
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59, destinationAdmission: national, travelFitness: fit, bestInterestsOutcome: none }
    - {
        personRef: first,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
      }
    - {
        personRef: second,
        role: accompanying,
        ageBand: 12-15,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
      }
  with:
    - { kind: EV-17, persons: [mother], validFrom: 2026-03-01, validUntil: 2026-03-31 }
    - { kind: EV-18, persons: [first], validFrom: 2026-03-01, validUntil: 2026-05-01 }
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-29: unanswered, SG-30: unanswered }, services: [SV-14] }
- id: dated-assessment-over
  title: The assessment ends two days before the last day of travel
  why: It is valid for ninety days. The facts that rest on it become unknown again, including five grave factors.
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-01, validFrom: 2025-12-20 }]
  expect:
    individual: high
    overall: high
    factors: [RF-01?, RF-02?, RF-03?, RF-04?, RF-05?, RF-08?, RF-09?, RF-10?, RF-11?, RF-14?]
    also: [SG-03, SG-04, SG-05, SG-06, SG-07, SG-33, SG-44]
    open: { SG-01: unanswered, SG-02: unanswered, SG-39: unanswered }
    services: [SV-18]
- id: dated-assessment-last-day
  title: The assessment ends on the last day of travel
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-01, validFrom: 2025-12-22 }]
  expect: { individual: low, overall: standard }
- id: dated-longer-than-its-kind
  title: The certificate says a year; thirty days are what such a certificate is good for
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-17, validFrom: 2026-02-15, validUntil: 2027-02-15 }]
  expect: { individual: low, overall: standard, open: { SG-29: unanswered } }
- id: dated-finding-answered
  title: Protection was found missing, and found there a week later
  facts: { stateProtection: no }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with:
    - { kind: EV-03, outcome: adverse, validFrom: 2026-03-01 }
    - { kind: EV-03, validFrom: 2026-03-08 }
  expect: { individual: moderate, overall: elevated, factors: [RF-16], also: [SG-10] }
- id: dated-danger-found
  title: The assessor found danger; that protection is still being arranged does not make the finding wait
  facts: { realRiskOfHarm: yes, witnessProtection: needed }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-01, outcome: adverse, validFrom: 2026-03-05 }]
  expect:
    individual: high
    overall: high
    factors: [RF-01?, RF-02?, RF-03?, RF-04?, RF-05?, RF-08?, RF-09?, RF-10?, RF-11?, RF-14?]
    also: [SG-03, SG-04, SG-05, SG-06, SG-07, SG-33, SG-44]
    open: { SG-01: adverse, SG-02: adverse, SG-39: pending }
    services: [SV-18]
- id: dated-stated-identification
  title: Forced return, and an unverified statement says that identification is complete
  why: An oral statement cannot remove a legal bar.
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-07, basis: stated, validFrom: 2026-02-01 }]
  expect: { individual: low, overall: standard, open: { SG-16: unanswered } }
- id: dated-stated-own-wish
  title: An unverified statement says that she signed; the place has a non-return advisory
  why: The statement does not prove consent for the legal bar. It is enough to trigger the safeguard for voluntary returns.
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-12, basis: stated, validFrom: 2026-03-01 }]
  destination: { flags: { nonReturnAdvisory: yes } }
  expect: { individual: low, overall: standard, also: [SG-13], open: { SG-12: unanswered, SG-21: unanswered } }
- id: dated-adverse-speaks
  title: A lawyer finds that she would be prosecuted there; the form still says that there is no such risk
  why: An adverse finding sets the fact that it concerns. It is not treated as missing evidence.
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-05, outcome: adverse, validFrom: 2026-03-05 }]
  expect: { individual: high, overall: high, factors: [RF-06], also: [SG-44], open: { SG-08: adverse } }
- id: dated-adverse-was-answered
  title: The same, and a later opinion that the law has changed
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-05, outcome: adverse, validFrom: 2026-02-05 }, { kind: EV-05, validFrom: 2026-03-05 }]
  expect: { individual: low, overall: standard }
- id: dated-adverse-over-unfit
  title: The physician finds her unfit to travel; the form still says fit
  why: A finding of unfitness is pending until a new examination (T-03).
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-17, outcome: adverse, validFrom: 2026-03-05 }]
  expect: { individual: low, overall: standard, open: { SG-29: pending } }
- id: dated-undated-beside-adverse
  title: An opinion without a date lies beside a dated one that she would be prosecuted
  why: The undated opinion cannot be shown to be newer. On the same date, the adverse finding prevails.
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-05 }, { kind: EV-05, outcome: adverse, validFrom: 2026-03-05 }]
  expect: { individual: high, overall: high, factors: [RF-06], also: [SG-44], open: { SG-08: adverse } }
