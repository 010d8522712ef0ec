# yaml-language-server: $schema=../cases.schema.json
# What States add to the core (rulebook/overlays), and where it does not apply.
- id: italy-pregnant-enforced
  title: Italy, forced return, in the third month of pregnancy
  why: Fitness to travel and the plan for her needs are there; Italian law forbids the expulsion all the same.
  state: IT
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, pregnancy: early }
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], open: { SG-IT-01: adverse }, services: [SV-09] }
- id: italy-pregnant-own-wish
  title: Italy, she wishes to go, in the third month of pregnancy
  state: IT
  facts: { pregnancy: early }
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], services: [SV-09] }
- id: italy-father-enforced
  title: Italy, forced return, a man who lives with his wife and their four-month-old baby
  state: IT
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, newParent: yes, familyInHostCountry: yes }
  expect: { individual: low, overall: standard, also: [SG-27], open: { SG-IT-01: adverse } }
- id: italy-baby-not-asked
  title: Italy, forced return, and nobody has asked about a baby or a pregnant wife
  state: IT
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, newParent: unknown }
  expect: { individual: low, overall: standard, open: { SG-IT-01: unanswered } }
- id: elsewhere-pregnant-enforced
  title: Forced return by another State, in the third month of pregnancy
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, pregnancy: early }
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], services: [SV-09] }
- id: italy-child-enforced
  title: Italy, an unaccompanied child for whom everything is in place, forced return
  state: IT
  facts:
    returnBasis: forced
    returnDecision: enforceable
    appealStatus: exhausted
    ageBand: 12-15
    isChild: yes
    childSituation: unaccompanied
    guardianAppointed: yes
    childHeard: yes
    bestInterestsOutcome: for-return
    familyTraced: yes
    familyAssessment: positive
    careArrangement: confirmed
    receivingGuardian: yes
    decisionWeighedChild: yes
    receptionVerifiedFirst: yes
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-32, SG-44]
    open: { SG-IT-02: adverse }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-met
  title: Germany, the same child, and the guardian waits at the airport
  like: italy-child-enforced
  state: DE
  asOf: '2026-03-10'
  facts:
    &german {
      departurePeriod: full-period,
      departurePeriodFrom: '2025-12-09',
      departurePeriodInterrupted: no,
      asylumOfficeInvolved: yes,
      victimPermitExamined: yes,
      prosecutorAgreement: not-needed,
    }
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-30, SG-31, SG-32, SG-44, SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04],
      services: [SV-12, SV-13, SV-14],
    }
- id: germany-child-goes-voluntarily
  title: Germany, the same child goes home voluntarily, and there is no return decision
  like: italy-child-enforced
  state: DE
  facts: { returnBasis: voluntary, receptionVerifiedFirst: no }
  without: [EV-10]
  expect: { individual: high, overall: high, factors: [RF-07], also: [SG-30, SG-31, SG-32, SG-44], services: [SV-12, SV-13, SV-14] }
- id: germany-child-under-pressure
  title: Germany, a child who agreed to go under pressure
  why: The return counts as forced, so reception must have been verified before the return decision.
  like: italy-child-enforced
  state: DE
  asOf: '2026-03-10'
  facts: { <<: *german, returnBasis: assisted-voluntary, coercionSigns: yes, receptionVerifiedFirst: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44, SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04]
    open: { SG-24: adverse, SG-32: adverse }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-assessment-pending
  title: Germany, the same child, with an unfinished family assessment and no guardian at the destination
  like: italy-child-enforced
  state: DE
  asOf: '2026-03-10'
  facts: { <<: *german, familyAssessment: pending, receivingGuardian: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44, SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04]
    open: { SG-32: pending }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-not-assessed
  title: Germany, the same child, without a family assessment
  like: italy-child-enforced
  state: DE
  asOf: '2026-03-10'
  facts: { <<: *german, familyAssessment: none, receivingGuardian: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44, SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04]
    open: { SG-32: pending }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-care-proposed
  title: Germany, the same child, for whom a place is proposed and not yet confirmed
  like: italy-child-enforced
  state: DE
  asOf: '2026-03-10'
  facts: { <<: *german, careArrangement: proposed }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44, SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04]
    open: { SG-32: pending }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-not-met
  title: Germany, the same child, with no named person to meet her
  why: An agreement to receive the child is not enough. The handover must be assured.
  like: italy-child-enforced
  state: DE
  asOf: '2026-03-10'
  facts: { <<: *german, arrivalMet: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44, SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04]
    open: { SG-32: pending, SG-35: pending }
    services: [SV-12, SV-13, SV-14]
- id: germany-period-ended
  title: Germany, forced return of a presumed victim, on the day after the three months
  state: DE
  asOf: '2026-03-10'
  facts:
    returnBasis: forced
    returnDecision: enforceable
    appealStatus: exhausted
    identificationStatus: presumed-final
    departurePeriod: full-period
    departurePeriodFrom: '2025-12-09'
    asylumOfficeInvolved: yes
    victimPermitExamined: yes
    departurePeriodInterrupted: no
    prosecutorAgreement: not-needed
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04] }
- id: germany-period-last-day
  title: Germany, the same return on the last day of the three months
  why: The 30 days of the core have ended. The German period has not.
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodFrom: '2025-12-10' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-too-short
  title: Germany, the authority set only one month, without a ground
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodFrom: '2026-01-10', departurePeriodUntil: '2026-02-10' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-longer
  title: Germany, the authority set six months
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodUntil: '2026-06-09' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-waived
  title: Germany, the person waived the reflection period
  why: A waiver is not among the grounds for shortening the period.
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { reflectionStatus: waived, departurePeriodFrom: '2026-02-01' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-shortened
  title: Germany, the period was shortened on a statutory ground, and has ended
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: shortened, departurePeriodFrom: '2026-02-01', departurePeriodUntil: '2026-03-09' }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04] }
- id: germany-period-shortened-running
  title: Germany, the shortened period ends today
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: shortened, departurePeriodUntil: '2026-03-10' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-shortened-undated
  title: Germany, the period was shortened, but its last day is unknown
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: shortened }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: unanswered } }
- id: germany-period-undated
  title: Germany, the start of the period is unknown
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodFrom: unknown, departurePeriodUntil: '2026-01-01' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: unanswered } }
- id: germany-period-not-set
  title: Germany, no period was set for a presumed victim
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: not-set }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-not-set-indicators
  title: Germany, no period was set, although indicators of trafficking were noted
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: not-set, identificationStatus: indicators-noted, illegalEmploymentIndicated: no }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-16: pending, SG-DE-01: pending } }
- id: germany-period-not-set-grounds
  title: Germany, no period was set, although there are reasonable grounds to presume trafficking
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: not-set, identificationStatus: reasonable-grounds, illegalEmploymentIndicated: no }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-16: pending, SG-DE-01: pending } }
- id: germany-no-indications
  title: Germany, no period was set, because there were no concrete indications
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: not-set, identificationStatus: refused, illegalEmploymentIndicated: no }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04] }
- id: germany-refused-but-running
  title: Germany, identification was refused, but the period was not lifted
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { identificationStatus: refused, departurePeriodFrom: '2026-02-01' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-over-weekend
  title: Germany, the three months end on a Saturday, and today is Monday
  why: A period that would end on a weekend runs through the next working day.
  like: germany-period-ended
  state: DE
  asOf: '2027-01-11'
  facts: { departurePeriodFrom: '2026-10-09' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-after-weekend
  title: Germany, the same return on Tuesday
  like: germany-period-ended
  state: DE
  asOf: '2027-01-12'
  facts: { departurePeriodFrom: '2026-10-09' }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04] }
- id: germany-period-over-easter
  title: Germany, the three months end on Good Friday, and today is the Tuesday after Easter
  like: germany-period-ended
  state: DE
  asOf: '2026-04-07'
  facts: { departurePeriodFrom: '2026-01-03' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-restarted
  title: Germany, a court stayed enforcement during the period, and the stay ended a month ago
  why: The three months start again in full.
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodInterrupted: yes, departurePeriodRestart: '2026-02-10' }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-period-restarted-ended
  title: Germany, three months have also passed since the stay ended
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodFrom: '2025-09-01', departurePeriodInterrupted: yes, departurePeriodRestart: '2025-12-09' }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04] }
- id: germany-period-restart-undated
  title: Germany, the period was interrupted, and the day of its restart is unknown
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodInterrupted: yes }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: unanswered } }
- id: germany-period-interruption-unknown
  title: Germany, it is unknown whether the period was interrupted
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriodInterrupted: unknown }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: unanswered } }
- id: germany-illegal-employment
  title: Germany, identification was refused, but the person may be a victim of illegal employment
  why: The period also protects victims of the offences in section 25(4b).
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: not-set, identificationStatus: refused, illegalEmploymentIndicated: yes }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: pending } }
- id: germany-illegal-employment-unknown
  title: Germany, identification was refused, and illegal employment was not considered
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: not-set, identificationStatus: refused }
  expect: { individual: low, overall: standard, also: [SG-DE-02, SG-DE-03, SG-DE-04], open: { SG-DE-01: unanswered } }
- id: germany-prosecutor-awaited
  title: Germany, the person is under investigation, and the prosecutor has not answered
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { prosecutorAgreement: pending }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03], open: { SG-DE-04: pending } }
- id: germany-prosecutor-refuses
  title: Germany, the prosecutor objects to the removal
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { prosecutorAgreement: refused }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03], open: { SG-DE-04: adverse } }
- id: germany-prosecutor-agrees
  title: Germany, the prosecutor agrees to the removal
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { prosecutorAgreement: given }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04] }
- id: germany-witness-unit-not-asked
  title: Germany, the person is a protected witness, and the unit was not asked
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { witnessProtection: in-place }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03], open: { SG-DE-04: unanswered } }
- id: germany-witness-unit-agrees
  title: Germany, the witness protection unit agrees to the removal
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { witnessProtection: in-place, witnessUnitAgreement: given }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-03, SG-DE-04] }
- id: germany-office-not-involved
  title: Germany, the federal asylum office was not involved
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { asylumOfficeInvolved: no }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-03, SG-DE-04], open: { SG-DE-02: pending } }
- id: germany-permit-not-examined
  title: Germany, the permit for trafficked persons was not examined
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { victimPermitExamined: no }
  expect: { individual: low, overall: standard, also: [SG-DE-01, SG-DE-02, SG-DE-04], open: { SG-DE-03: pending } }
- id: germany-not-asked
  title: Germany, none of the German questions is answered
  like: germany-period-ended
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: unknown, asylumOfficeInvolved: unknown, victimPermitExamined: unknown, prosecutorAgreement: unknown }
  expect:
    {
      individual: low,
      overall: standard,
      also: [],
      open: { SG-DE-01: unanswered, SG-DE-02: unanswered, SG-DE-03: unanswered, SG-DE-04: unanswered },
    }
- id: germany-voluntary-in-period
  title: Germany, a voluntary return inside the three months
  state: DE
  asOf: '2026-03-10'
  facts: { departurePeriod: full-period, departurePeriodFrom: '2026-02-01' }
  expect: { individual: low, overall: standard }
