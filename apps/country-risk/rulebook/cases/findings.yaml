# yaml-language-server: $schema=../cases.schema.json
# An adverse finding exists, although the recorded facts trigger no safeguard that requires that evidence.
- id: finding-safety-plan
  title: No danger is on file, and the counsellor finds that no plan can keep her safe
  why: The assessment says "safe", or "safe with the measures of the plan". It is not complete while the plan says otherwise.
  with: [{ kind: EV-02, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-02: adverse } }
- id: finding-answered
  title: A later plan, agreed with her, can keep her safe
  asOf: 2026-03-10
  with: [{ kind: EV-02, outcome: adverse, validFrom: 2026-03-01 }, { kind: EV-02, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard }
- id: finding-answered-by-word
  title: A later, workable plan is only reported
  asOf: 2026-03-10
  with: [{ kind: EV-02, outcome: adverse, validFrom: 2026-03-01 }, { kind: EV-02, basis: stated, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard, open: { SG-02: adverse } }
- id: finding-run-out
  title: The adverse safety plan has expired and has not been replaced
  asOf: 2026-03-10
  with: [{ kind: EV-02, outcome: adverse, validFrom: 2025-09-01 }]
  expect: { individual: low, overall: standard, open: { SG-02: adverse } }
- id: finding-household
  title: The family is said to be supportive; the social worker who visited it advises against the return
  with: [{ kind: EV-04, outcome: adverse }]
  expect: { individual: low, overall: standard, factors: ['RF-13?'], open: { SG-06: adverse }, services: [SV-03, SV-04] }
- id: finding-region
  title: She was recruited elsewhere; a note on her file warns of the region
  with: [{ kind: EV-06, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-09: adverse } }
- id: finding-litigation
  title: She wishes to go, but her lawyer records an order that prevents the return
  why: SG-21 is about enforced returns, and an order may concern her child or her leaving the country at all.
  with: [{ kind: EV-10, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-22: adverse } }
- id: finding-screening
  title: She is on file as healthy; the screening speaks against the return
  with: [{ kind: EV-16, outcome: adverse }]
  expect:
    individual: low
    overall: standard
    factors: ['RF-15?', 'RF-17?']
    also: [SG-37]
    open: { SG-36: adverse }
    services: [SV-06, SV-07, SV-09, SV-10, SV-11]
- id: finding-treatment
  title: No treatment is on file; physician and partner find that hers cannot go on there
  with: [{ kind: EV-23, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-36: adverse } }
- id: finding-special-needs
  title: No special need is on file; the plan finds that hers cannot be met
  why: She need not say which it is (F-PR-04, F-PR-05).
  with: [{ kind: EV-24, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-37: adverse } }
- id: finding-presence
  title: No proceedings are on file; the prosecutor writes that she is needed here
  with: [{ kind: EV-25, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-38: adverse } }
- id: finding-conference
  title: The level asks for no case conference; one was held, and is against the return
  with: [{ kind: EV-31, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-44: adverse } }
- id: finding-senior
  title: One senior officer writes that it is not safe; another writes later about something else
  asOf: 2026-03-10
  with:
    - { kind: EV-34, outcome: adverse, safeguards: [SG-10], validFrom: 2026-03-01 }
    - { kind: EV-34, safeguards: [SG-44], validFrom: 2026-03-02 }
  expect: { individual: low, overall: standard, open: { SG-44: adverse } }
- id: finding-senior-answered
  title: The later note answers the safeguard that the first one was about
  asOf: 2026-03-10
  with:
    - { kind: EV-34, outcome: adverse, safeguards: [SG-10], validFrom: 2026-03-01 }
    - { kind: EV-34, safeguards: [SG-10], validFrom: 2026-03-02 }
  expect: { individual: low, overall: standard }
- id: finding-determination
  title: The panel decided against a child's return, and the file now shows no child
  why: Neither a new age nor taking the child off the list answers the panel.
  with: [{ kind: EV-18, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-30: adverse } }
- id: finding-care
  title: No care could be arranged for a child, and the file now shows none who travels alone
  with: [{ kind: EV-20, outcome: adverse }]
  expect: { individual: low, overall: standard, open: { SG-32: pending } }
- id: finding-views
  title: The mother wishes to go; the views of her son, who accompanies the principal, are against it
  why: They weigh as they would if the return were his own.
  facts: { dependentChildren: yes, bestInterestsOutcome: for-return }
  with: [{ kind: EV-21, outcome: adverse }]
  expect: { individual: low, overall: standard, also: [SG-30], factors: [RF-20], open: { SG-31: adverse }, services: [SV-14] }
- id: finding-capacity
  title: A forced return of somebody who was found unable to decide
  why: No consent is required, so informed consent (SG-23) does not apply. A special-needs plan resolves the finding, as capacity may never return.
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  with: [{ kind: EV-32, outcome: adverse }]
  without: [EV-24]
  expect: { individual: low, overall: standard, open: { SG-37: unanswered } }
- id: finding-capacity-old-plan
  title: The plan for her needs is from before she was found unable to decide
  why: The plan was agreed while she had capacity, and names no one to represent her.
  asOf: 2026-03-10
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  with: [{ kind: EV-24, validFrom: 2026-03-01 }, { kind: EV-32, outcome: adverse, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard, open: { SG-37: unanswered } }
- id: finding-capacity-plan-by-word
  title: An unverified statement says that a plan was made since
  asOf: 2026-03-10
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  with: [{ kind: EV-32, outcome: adverse, validFrom: 2026-03-02 }, { kind: EV-24, basis: stated, validFrom: 2026-03-03 }]
  expect: { individual: low, overall: standard, open: { SG-37: unanswered } }
- id: finding-capacity-new-plan
  title: The plan was made with the finding in hand
  asOf: 2026-03-10
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  with: [{ kind: EV-32, outcome: adverse, validFrom: 2026-03-02 }, { kind: EV-24, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard, also: [SG-37] }
- id: finding-capacity-regained
  title: She has since been found able to decide again, and the plan for her needs is the earlier one
  asOf: 2026-03-10
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, exposedGroup: yes }
  with:
    - { kind: EV-24, validFrom: 2026-03-01 }
    - { kind: EV-32, outcome: adverse, validFrom: 2026-03-02 }
    - { kind: EV-32, validFrom: 2026-03-03 }
  expect: { individual: moderate, overall: elevated, also: [SG-37], factors: [RF-17], services: [SV-25] }
- id: finding-specialist
  title: The specialist's adverse finding was entered as valid for one day; a physician has since found her fit
  asOf: 2026-03-10
  with: [{ kind: EV-35, outcome: adverse, validFrom: 2026-03-01, validUntil: 2026-03-01 }, { kind: EV-17, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard, open: { SG-29: adverse } }
- id: finding-family-life
  title: The finding on her family life has expired; the authority has since reviewed residence grounds
  asOf: 2026-03-10
  with: [{ kind: EV-15, outcome: adverse, validFrom: 2026-03-01, validUntil: 2026-03-01 }, { kind: EV-14, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard, open: { SG-27: adverse } }
- id: finding-witness
  title: The finding on her risk as a witness has expired; a general assessment has followed
  asOf: 2026-03-10
  with: [{ kind: EV-26, outcome: adverse, validFrom: 2026-03-01, validUntil: 2026-03-01 }, { kind: EV-01, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard, open: { SG-39: adverse } }
- id: finding-punishment
  title: The finding that charges stand has expired; she has since had legal advice
  asOf: 2026-03-10
  with: [{ kind: EV-33, outcome: adverse, validFrom: 2026-03-01, validUntil: 2026-03-01 }, { kind: EV-11, validFrom: 2026-03-02 }]
  expect: { individual: low, overall: standard, open: { SG-25: adverse } }
- id: finding-child-taken-off
  title: The panel decided for the son's return and against the daughter's; the daughter is taken off the list
  why: That the others go without her is a new question for the panel (CRC 9).
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: son,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
      }
  with:
    - { kind: EV-18, persons: [son], validFrom: 2026-03-01 }
    - { kind: EV-18, persons: [daughter], outcome: adverse, validFrom: 2026-03-01 }
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: adverse }, services: [SV-14] }
- id: finding-child-taken-off-answered
  title: The panel was against the daughter's return and later for it, both long ago; now she stays
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: son,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
      }
  with:
    - { kind: EV-18, persons: [son], validFrom: 2026-03-01 }
    - { kind: EV-18, persons: [daughter], outcome: adverse, validFrom: 2025-10-01 }
    - { kind: EV-18, persons: [daughter], validFrom: 2025-11-01 }
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], services: [SV-14] }
