# yaml-language-server: $schema=../cases.schema.json
# Illness, pregnancy, disability, age (docs/reference/generated/rulebook.md: SG-28, SG-29, SG-36, SG-37).
- id: health-conditions
  title: Fit to travel with conditions
  facts: { travelFitness: fit-with-conditions }
  expect: { individual: low, overall: standard }
- id: health-not-assessed
  title: No physician has seen her
  facts: { travelFitness: not-assessed }
  expect: { individual: low, overall: standard, open: { SG-29: pending } }
- id: health-self-harm
  title: She may harm herself, and no specialist has said how she could travel
  facts: { selfHarmRisk: yes }
  without: [EV-35]
  expect: { individual: moderate, overall: elevated, factors: [RF-15], open: { SG-29: unanswered }, services: [SV-07] }
- id: health-self-harm-accompanied
  title: She may harm herself; a specialist has said how she can travel
  facts: { selfHarmRisk: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-15], services: [SV-07] }
- id: health-treated
  title: Seriously ill, and treated there as here
  facts: { seriousIllness: yes, treatmentOngoing: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-15], also: [SG-36], services: [SV-06] }
- id: health-untreated
  title: Seriously ill, the treatment is out of reach, and she wishes to go
  why: The bar is absolute. Consent repairs no real risk of inhuman treatment.
  facts: { seriousIllness: yes, treatmentAccessible: no }
  expect: { individual: moderate, overall: elevated, factors: [RF-15], open: { SG-28: adverse }, services: [SV-06] }
- id: health-reach-unknown
  title: Seriously ill, and nobody has asked whether the treatment is available there
  facts: { seriousIllness: yes, treatmentAccessible: unknown }
  expect: { individual: moderate, overall: elevated, factors: [RF-15], open: { SG-28: unanswered }, services: [SV-06] }
- id: health-dependence
  title: In substitution treatment, continued without a gap
  facts: { substanceDependence: yes }
  expect: { individual: low, overall: standard, factors: [RF-26], also: [SG-36], services: [SV-10] }
- id: health-therapy-breaks-off
  title: Her therapy would break off
  facts: { mentalHealthCondition: yes }
  without: [EV-23]
  expect: { individual: low, overall: standard, factors: [RF-19], open: { SG-36: unanswered }, services: [SV-07] }
- id: health-disability
  title: She uses a wheelchair, and the plan agreed with her says what is needed
  facts: { disability: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-17], also: [SG-37], services: [SV-11] }
- id: health-sixty
  title: Over sixty
  facts: { ageBand: 60-plus }
  expect: { individual: low, overall: standard, also: [SG-37] }
- id: health-early-pregnancy
  title: In the third month
  facts: { pregnancy: early }
  without: [EV-35]
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], services: [SV-09] }
- id: health-newborn
  title: A child was born three weeks ago; a specialist approves of the journey
  facts: { pregnancy: recent-birth }
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], services: [SV-09] }
- id: health-specialist-against
  title: The obstetrician advises against the flight, and the certificate was withdrawn
  why: The finding is pending until a new examination. It does not mean that she can never travel.
  facts: { pregnancy: late, travelFitness: unfit }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-35, outcome: adverse, validFrom: 2026-03-08, validUntil: 2026-04-07 }]
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], open: { SG-29: pending }, services: [SV-09] }
