# yaml-language-server: $schema=../cases.schema.json
# Worked examples, written by their differences from the baseline.
# facts: what is different (unknown = nobody knows). without: evidence that is not on file; all other kinds are valid.
# destination: moderate without flags unless said. unconfirmed: services that no partner has confirmed; all others are.
# expect.also: applies besides the safeguards that always do, and is satisfied. expect.open: each with its standing
# (docs/concepts/risk-review.md#safeguards).
# expect.services: required besides the eight that always are.
- id: V-0
  title: Baseline
  expect: { individual: low, overall: standard }
- id: V-1
  title: Ready with more support
  facts: { mentalHealthCondition: yes, treatmentOngoing: yes, safeHousing: no, incomePlan: no }
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-19, RF-21, RF-22]
    also: [SG-36]
    services: [SV-03, SV-04, SV-06, SV-07, SV-20, SV-21]
- id: V-2
  title: Removal before identification
  facts:
    returnBasis: forced
    identificationStatus: reasonable-grounds
    reflectionStatus: not-offered
    detained: yes
    coercionSigns: unknown
    returnDecision: issued
    appealStatus: time-limit-running
    legalAidGiven: no
    alternativesReviewed: no
    remedyStatus: not-informed
  without: [EV-07, EV-08, EV-11, EV-12, EV-13, EV-14, EV-15, EV-27, EV-33, EV-34]
  destination: { level: low }
  expect:
    individual: low
    overall: standard
    open:
      SG-02: unanswered
      SG-16: pending
      SG-18: unanswered
      SG-21: pending
      SG-22: pending
      SG-24: unanswered
      SG-25: unanswered
      SG-26: pending
      SG-27: unanswered
      SG-40: pending
      SG-50: unanswered
- id: V-3
  title: Debt, unpaid wages, one unanswered question
  facts: { debtOutstanding: yes, recruitedInReturnRegion: yes, threatsReceived: unknown, remedyStatus: claim-pending, incomePlan: no }
  without: [EV-27, EV-31]
  destination: { level: high, D2: high }
  unconfirmed: [SV-18]
  expect:
    individual: high
    overall: critical
    factors: [RF-02?, RF-08, RF-12, RF-22]
    also: [SG-09, SG-10]
    open: { SG-04: unanswered, SG-05: unanswered, SG-34: unanswered, SG-40: pending, SG-44: unanswered }
    services: [SV-18, SV-20, SV-21]
- id: V-3-asked
  title: The same, after she was asked about threats and there were none
  like: V-3
  facts: { threatsReceived: no }
  without: [EV-27, EV-31]
  destination: { level: high, D2: high }
  unconfirmed: [SV-18]
  expect:
    individual: moderate
    overall: high
    factors: [RF-08, RF-12, RF-22]
    also: [SG-09, SG-10]
    open: { SG-04: unanswered, SG-34: unanswered, SG-40: pending, SG-44: unanswered }
    services: [SV-18, SV-20, SV-21]
- id: V-3-ready
  title: The same, with protection liaison confirmed, the claim going on from abroad, and a case conference held
  like: V-3
  facts: { threatsReceived: no, remedyStatus: continues-from-abroad }
  destination: { level: high, D2: high }
  expect:
    individual: moderate
    overall: high
    factors: [RF-08, RF-12, RF-22]
    also: [SG-04, SG-09, SG-10, SG-44]
    services: [SV-18, SV-20, SV-21]
- id: V-4
  title: Child sold by a relative
  facts:
    ageBand: 12-15
    isChild: yes
    childSituation: unaccompanied
    familyInvolved: yes
    familySupport: hostile
    networkAtDestination: no
    safeHousing: no
    incomePlan: no
    guardianAppointed: yes
    childHeard: yes
    familyTraced: yes
    bestInterestsOutcome: pending
    familyAssessment: negative
    careArrangement: proposed
    receivingGuardian: no
  without: [EV-18, EV-20, EV-31]
  unconfirmed: [SV-12]
  expect:
    individual: extreme
    overall: critical
    factors: [RF-03, RF-07, RF-13, RF-21, RF-22, RF-23]
    also: [SG-31, SG-33]
    open: { SG-06: unanswered, SG-30: pending, SG-32: pending, SG-34: unanswered, SG-44: unanswered }
    services: [SV-12, SV-13, SV-14, SV-15, SV-20]
- id: V-5
  title: Disaster after approval
  without: [EV-06]
  destination: { flags: { crisisEvent: yes, regionAffected: unknown } }
  expect: { individual: low, overall: standard, open: { SG-11: unanswered } }
- id: V-5-later
  title: The analyst finds the region not affected
  destination: { flags: { crisisEvent: yes, regionAffected: no } }
  expect: { individual: low, overall: standard, also: [SG-11] }
- id: V-6
  title: Illness and criminalised identity
  facts:
    returnBasis: forced
    returnDecision: enforceable
    appealStatus: exhausted
    asylumStatus: refused-final
    exposedGroup: yes
    criminalisationRisk: yes
    seriousIllness: yes
    treatmentOngoing: yes
    realRiskOfHarm: yes
    treatmentAccessible: no
    stateProtection: no
    safeHousing: no
    incomePlan: no
    networkAtDestination: no
    familySupport: hostile
  without: [EV-03, EV-05, EV-23, EV-24, EV-31, EV-34]
  destination: { level: unknown, D3: unknown, flags: { profileIncomplete: yes } }
  unconfirmed: [SV-03, SV-06, SV-25]
  expect:
    individual: high
    overall: critical
    factors: [RF-06, RF-13, RF-15, RF-16, RF-17, RF-21, RF-22, RF-23]
    also: [SG-33]
    open:
      SG-01: adverse
      SG-08: adverse
      SG-10: unanswered
      SG-15: unanswered
      SG-28: adverse
      SG-34: unanswered
      SG-36: unanswered
      SG-37: unanswered
      SG-44: unanswered
      SG-46: adverse
      SG-52: unanswered
    services: [SV-03, SV-04, SV-06, SV-20, SV-21, SV-25]
