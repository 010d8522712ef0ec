# yaml-language-server: $schema=../cases.schema.json
# Several travellers. A derived fact takes the least favourable value, and some evidence is required for each person
# (docs/concepts/risk-review.md).
- id: family-second-paper
  title: The travel documents of the mother are checked, those of the child are not
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  with: [{ kind: EV-28, persons: [mother], validFrom: 2026-03-01, validUntil: 2027-03-01 }]
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], open: { SG-41: unanswered }, services: [SV-14, SV-17] }
- id: family-complete
  title: A mother and her child, everything in place for both
  facts: { dependentChildren: yes }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], services: [SV-14] }
- id: family-determination-reopened
  title: The panel looks again at the return of the child; its earlier determination is still on file
  facts: { dependentChildren: yes }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: pending,
        childHeard: yes,
      }
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: pending }, services: [SV-14] }
- id: family-not-admitted
  title: The mother is a national; her child may not enter
  facts: { dependentChildren: yes }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: none,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], open: { SG-41: adverse }, services: [SV-14] }
- id: family-forgotten
  title: The file says that no child accompanies the principal, and one does
  why: The fact derived from the list of travellers overrides the stated one.
  facts: { dependentChildren: no }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  without: [EV-18]
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: unanswered }, services: [SV-14] }
- id: family-companion-of-unknown-age
  title: An accompanying person's age is unknown
  why: It may be a child, so a determination and a school place are asked for.
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: companion,
        role: accompanying,
        ageBand: unknown,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  expect: { individual: low, overall: standard, also: [SG-30], services: [SV-14] }
- id: family-grandmother-ill
  title: The grandmother who accompanies the principal is not fit today
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - { personRef: grandmother, role: accompanying, ageBand: 60-plus, destinationAdmission: national, travelFitness: unfit }
  expect: { individual: low, overall: standard, open: { SG-29: pending } }
- id: family-brother-against
  title: A separated girl and her small brother; for him the panel decides against return
  facts:
    ageBand: 12-15
    isChild: yes
    childSituation: separated
    guardianAppointed: yes
    childHeard: yes
    bestInterestsOutcome: for-return
    familyTraced: yes
    familyAssessment: positive
    careArrangement: confirmed
    receivingGuardian: yes
  persons:
    - { personRef: sister, role: principal, ageBand: 12-15 }
    - {
        personRef: brother,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: against-return,
        childHeard: yes,
      }
  expect:
    individual: high
    overall: high
    factors: [RF-07, RF-20]
    also: [SG-31, SG-32, SG-44]
    open: { SG-30: adverse }
    services: [SV-12, SV-13, SV-14]
- id: family-brother-unheard
  title: A separated girl and her small brother, whom nobody has asked
  like: family-brother-against
  persons:
    - { personRef: sister, role: principal, ageBand: 12-15 }
    - {
        personRef: brother,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: no,
      }
  expect:
    individual: high
    overall: high
    factors: [RF-07, RF-20]
    also: [SG-30, SG-32, SG-44]
    open: { SG-31: pending }
    services: [SV-12, SV-13, SV-14]
- id: family-determination-of-mother
  title: A child accompanies the principal that is not on the list, and the determination names the mother only
  why: A determination concerns a child. One that names only adults covers no child.
  facts: { dependentChildren: yes, bestInterestsOutcome: for-return }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons: [{ personRef: mother, role: principal, ageBand: 30-59 }]
  with: [{ kind: EV-18, persons: [mother], validFrom: 2026-03-01 }]
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: unanswered }, services: [SV-14] }
- id: family-determination-against-grandmother
  title: The panel decides against return, and the record names the grandmother
  why: The determination must still concern a child. A later favourable one for the mother does not resolve it.
  facts: { dependentChildren: yes, bestInterestsOutcome: for-return }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - { personRef: grandmother, role: accompanying, ageBand: 60-plus, destinationAdmission: national, travelFitness: fit }
  with:
    - { kind: EV-18, validFrom: 2026-02-01 }
    - { kind: EV-18, outcome: adverse, persons: [grandmother], validFrom: 2026-02-10 }
    - { kind: EV-18, persons: [mother], validFrom: 2026-03-01 }
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: adverse }, services: [SV-14] }
- id: family-determination-against-all
  title: The panel decides against the return of all, then for the mother's; it is unknown whether a child accompanies her
  facts: { dependentChildren: unknown }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - { personRef: sister, role: accompanying, ageBand: 18-20, destinationAdmission: national, travelFitness: fit }
  with:
    - { kind: EV-18, outcome: adverse, validFrom: 2026-02-10 }
    - { kind: EV-18, persons: [mother], validFrom: 2026-03-01 }
  expect: { individual: low, overall: standard, open: { SG-30: adverse }, services: [SV-14] }
- id: family-determination-against-mother
  title: The panel decides for the child's return, then against it in a record that names the mother
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons: &mother-and-child
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: child,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  with:
    - { kind: EV-18, persons: [child], validFrom: 2026-02-01 }
    - { kind: EV-18, outcome: adverse, persons: [mother], validFrom: 2026-02-10 }
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: adverse }, services: [SV-14] }
- id: family-determination-revised
  title: The panel decides against the return of mother and child, and later for that of the child
  why: The mother needs no determination, so no favourable one is required for her.
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons: *mother-and-child
  with:
    - { kind: EV-18, outcome: adverse, persons: [mother, child], validFrom: 2026-02-10 }
    - { kind: EV-18, persons: [child], validFrom: 2026-03-01 }
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], services: [SV-14] }
- id: family-son-just-grown-up
  title: The son who accompanies the principal turned 18 last month
  why: He keeps the safeguards of a child for six months, and the determination is his.
  facts: { dependentChildren: yes, bestInterestsOutcome: for-return }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: son,
        role: accompanying,
        ageBand: 18-20,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  with: [{ kind: EV-18, persons: [son], validFrom: 2026-03-01 }]
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], services: [SV-14] }
- id: family-daughter-just-grown-up-beside-her-brother
  title: The daughter turned 18 last month, and only her small brother has a determination
  why: She keeps the safeguards for children for six months, regardless of the other travellers.
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
    - {
        personRef: daughter,
        role: accompanying,
        ageBand: 18-20,
        countsAsChild: yes,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
      }
    - {
        personRef: son,
        role: accompanying,
        ageBand: 0-11,
        destinationAdmission: national,
        travelFitness: fit,
        bestInterestsOutcome: for-return,
        childHeard: yes,
      }
  with: [{ kind: EV-18, persons: [son], validFrom: 2026-03-01 }]
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: unanswered }, services: [SV-14] }
- id: family-danger-for-daughter
  title: The assessor finds a real risk for the daughter, and none for her mother
  why: An adverse finding on any traveller counts against the return.
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons: *mother-and-child
  with:
    - { kind: EV-01, validFrom: 2026-02-01 }
    - { kind: EV-01, outcome: adverse, persons: [child], validFrom: 2026-02-10 }
    - { kind: EV-01, persons: [mother], validFrom: 2026-03-01 }
  expect:
    individual: high
    overall: high
    factors: [RF-01?, RF-02?, RF-03?, RF-04?, RF-05?, RF-08?, RF-09?, RF-10?, RF-11?, RF-14?, RF-20]
    also: [SG-03, SG-04, SG-05, SG-06, SG-07, SG-30, SG-33, SG-44]
    open: { SG-01: adverse, SG-02: adverse, SG-39: unanswered }
    services: [SV-14, SV-18]
- id: family-danger-answered
  title: A later assessment finds the daughter safe as well
  facts: { dependentChildren: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons: *mother-and-child
  with:
    - { kind: EV-01, persons: [mother], validFrom: 2026-02-01 }
    - { kind: EV-01, outcome: adverse, persons: [child], validFrom: 2026-02-10 }
    - { kind: EV-01, persons: [child], validFrom: 2026-03-01 }
  expect: { individual: low, overall: standard, factors: [RF-20], also: [SG-30], services: [SV-14] }
- id: family-no-of-who-left
  title: The companion did not agree and was taken off the return
  why: Consent matters only for those who travel.
  facts: {}
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  persons:
    - { personRef: mother, role: principal, ageBand: 30-59 }
  with:
    - { kind: EV-12, persons: [mother], validFrom: 2026-03-01 }
    - { kind: EV-12, outcome: adverse, persons: [sister], validFrom: 2026-03-05 }
  expect: { individual: low, overall: standard }
