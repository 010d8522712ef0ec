# yaml-language-server: $schema=../cases.schema.json
# What States add to the core (rulebook/overlays), and where it does not apply.
- id: italy-pregnant-enforced
  title: Italy, enforced, in the third month of pregnancy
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
  title: Italy, enforced, a man who lives with his wife and their four-month-old baby
  state: IT
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, newParent: yes, familyInHostCountry: yes }
  expect: { individual: low, overall: standard, also: [SG-27], open: { SG-IT-01: adverse } }
- id: italy-baby-not-asked
  title: Italy, enforced, and nobody has asked about a baby or a pregnant wife
  state: IT
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, newParent: unknown }
  expect: { individual: low, overall: standard, open: { SG-IT-01: unanswered } }
- id: elsewhere-pregnant-enforced
  title: Enforced by another State, in the third month of pregnancy
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, pregnancy: early }
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], services: [SV-09] }
- id: italy-child-enforced
  title: Italy, an unaccompanied child for whom everything is in place, enforced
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
  expect: { individual: high, overall: high, factors: [RF-07], also: [SG-30, SG-31, SG-32, SG-44], services: [SV-12, SV-13, SV-14] }
- id: germany-child-under-pressure
  title: Germany, a child who agreed to go under pressure
  why: The return counts as forced, so reception must have been verified before the return decision.
  like: italy-child-enforced
  state: DE
  facts: { returnBasis: assisted-voluntary, coercionSigns: yes, receptionVerifiedFirst: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44]
    open: { SG-24: adverse, SG-32: adverse }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-assessment-pending
  title: Germany, the same child, whose family nobody has looked at to the end, and no guardian over there
  like: italy-child-enforced
  state: DE
  facts: { familyAssessment: pending, receivingGuardian: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44]
    open: { SG-32: pending }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-not-assessed
  title: Germany, the same child, whose family nobody has looked at
  like: italy-child-enforced
  state: DE
  facts: { familyAssessment: none, receivingGuardian: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44]
    open: { SG-32: pending }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-care-proposed
  title: Germany, the same child, for whom a place is proposed and not yet confirmed
  like: italy-child-enforced
  state: DE
  facts: { careArrangement: proposed }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44]
    open: { SG-32: pending }
    services: [SV-12, SV-13, SV-14]
- id: germany-child-not-met
  title: Germany, the same child, and nobody is named who meets it
  why: That somebody agreed to receive the child is not enough; it has to be handed over.
  like: italy-child-enforced
  state: DE
  facts: { arrivalMet: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-44]
    open: { SG-32: pending, SG-35: pending }
    services: [SV-12, SV-13, SV-14]
