# yaml-language-server: $schema=../cases.schema.json
# An unknown fact never counts as safe (docs/concepts/risk-review.md). It requires an answer, support or evidence, and can bar the return.
- id: silence-registered
  title: A forced return is registered and nothing else is known
  why: Every applicable safeguard is open and none is adverse. The unknown factors make the level high.
  fromNothing: true
  facts: { returnBasis: forced }
  expect:
    individual: high
    overall: high
    factors:
      [
        RF-01?,
        RF-02?,
        RF-03?,
        RF-04?,
        RF-05?,
        RF-06?,
        RF-07?,
        RF-08?,
        RF-09?,
        RF-10?,
        RF-11?,
        RF-12?,
        RF-13?,
        RF-14?,
        RF-15?,
        RF-16?,
        RF-17?,
        RF-18?,
      ]
    open:
      SG-01: unanswered
      SG-02: unanswered
      SG-03: unanswered
      SG-04: unanswered
      SG-05: unanswered
      SG-06: unanswered
      SG-07: unanswered
      SG-08: unanswered
      SG-09: unanswered
      SG-10: unanswered
      SG-16: unanswered
      SG-18: unanswered
      SG-20: unanswered
      SG-21: unanswered
      SG-22: unanswered
      SG-24: unanswered
      SG-25: unanswered
      SG-26: unanswered
      SG-27: unanswered
      SG-28: unanswered
      SG-29: unanswered
      SG-30: unanswered
      SG-31: unanswered
      SG-32: unanswered
      SG-33: unanswered
      SG-34: unanswered
      SG-35: unanswered
      SG-36: unanswered
      SG-37: unanswered
      SG-38: unanswered
      SG-39: unanswered
      SG-40: unanswered
      SG-41: unanswered
      SG-42: unanswered
      SG-43: unanswered
      SG-44: unanswered
      SG-47: unanswered
      SG-48: unanswered
      SG-50: unanswered
      SG-51: unanswered
      SG-52: unanswered
    services: [SV-03, SV-04, SV-06, SV-07, SV-09, SV-10, SV-11, SV-12, SV-13, SV-14, SV-15, SV-17, SV-18, SV-19, SV-20, SV-21]
- id: silence-basis
  title: It is unknown whether the person wishes to go; all else is as in the baseline
  why: Both sets of rules apply. A voluntary return needs consent, which is on file. A forced return needs a decision, which is missing.
  facts: { returnBasis: unknown }
  expect: { individual: low, overall: standard, open: { SG-21: unanswered } }
- id: silence-basis-graves
  title: It is unknown whether the person wishes to go, and two grave dangers are established
  why: A forced return would be barred, so this one is barred until its basis is known.
  facts: { returnBasis: unknown, threatsReceived: yes, retrafficked: yes }
  expect:
    individual: extreme
    overall: critical
    factors: [RF-02, RF-04]
    also: [SG-05, SG-44, SG-46]
    open: { SG-21: unanswered, SG-45: unanswered }
    services: [SV-18]
- id: silence-minor
  title: Nine minor factors are unknown
  why: Unknown minor factors have no weight. They add services, which are confirmed, and safeguards, which are answered.
  facts:
    safeHousing: unknown
    incomePlan: unknown
    networkAtDestination: unknown
    yearsAway: unknown
    pregnancy: unknown
    mentalHealthCondition: unknown
    substanceDependence: unknown
    otherDebts: unknown
    loneParent: unknown
  expect:
    individual: low
    overall: standard
    also: [SG-33, SG-36, SG-37]
    services: [SV-03, SV-04, SV-07, SV-09, SV-10, SV-19, SV-20, SV-21]
- id: silence-major
  title: Six major factors are unknown
  why: Each unknown major counts as one minor, so that six of them make the level moderate.
  facts:
    boundByOath: unknown
    organisedNetwork: unknown
    gaveInformation: unknown
    traffickersCanLocate: unknown
    recruitedInReturnRegion: unknown
    ostracismRisk: unknown
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-08?, RF-09?, RF-10?, RF-11?, RF-12?, RF-14?]
    also: [SG-03, SG-05, SG-07, SG-09, SG-49]
    services: [SV-18]
- id: silence-age
  title: The age of the person is not known
  why: A possible child has the safeguards for children, and a case conference, until the age is known.
  facts: { ageBand: unknown, isChild: unknown, childSituation: unknown }
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-07?, RF-18?]
    also: [SG-37, SG-44]
    open: { SG-30: unanswered, SG-31: unanswered, SG-32: unanswered }
    services: [SV-12, SV-13, SV-14, SV-15]
- id: silence-age-called-adult
  title: The form says that she is no child, and nobody knows her age
  why: Childhood follows from the age. A tick on a form does not replace an unknown age.
  facts: { ageBand: unknown }
  expect:
    individual: low
    overall: standard
    also: [SG-37, SG-44]
    open: { SG-30: unanswered, SG-31: unanswered }
    services: [SV-14, SV-15]
- id: silence-age-doubt
  title: Her documents show an adult, but it is not recorded whether her age is disputed
  facts: { ageInDoubt: unknown }
  expect: { individual: low, overall: standard, also: [SG-44], open: { SG-30: unanswered, SG-31: unanswered }, services: [SV-14, SV-15] }
- id: silence-debt
  title: It is unknown whether a debt is still claimed
  facts: { debtOutstanding: unknown }
  expect: { individual: low, overall: standard, factors: [RF-08?], also: [SG-04], services: [SV-18] }
- id: silence-near
  title: It is unknown whether traffickers are at the destination
  why: An unknown grave factor counts as one major.
  facts: { traffickersAtDestination: unknown }
  expect: { individual: moderate, overall: elevated, factors: [RF-01?], also: [SG-03], services: [SV-18] }
- id: silence-dependants
  title: It is unknown whether children accompany her, and no determination is on file
  facts: { dependentChildren: unknown, bestInterestsOutcome: for-return }
  without: [EV-18]
  expect: { individual: low, overall: standard, open: { SG-30: unanswered }, services: [SV-14] }
- id: paper-screening
  title: The health screening has not taken place
  why: Without it, the recorded facts on illness, pregnancy and self-harm do not count. The specialist's opinion and the plans remain valid.
  without: [EV-16]
  expect:
    individual: low
    overall: standard
    factors: [RF-15?, RF-17?]
    also: [SG-36, SG-37]
    services: [SV-06, SV-07, SV-09, SV-10, SV-11]
- id: paper-screening-and-treatment
  title: Neither the screening nor the access to treatment is shown
  why: A serious illness without treatment in reach is not excluded, which is an absolute bar.
  without: [EV-16, EV-23]
  expect:
    individual: low
    overall: standard
    factors: [RF-15?, RF-17?]
    also: [SG-37]
    open: { SG-28: unanswered, SG-36: unanswered }
    services: [SV-06, SV-07, SV-09, SV-10, SV-11]
- id: paper-advice
  title: No lawyer has confirmed the advice
  why: The absence of charges and of an entry ban is then unproven. The non-punishment review covers both.
  without: [EV-11]
  expect: { individual: low, overall: standard, also: [SG-25], open: { SG-22: unanswered } }
- id: paper-counselling
  title: The independent counselling is not on record
  why: Without it nobody knows whether she had a safe chance to speak, decided freely, and was advised.
  without: [EV-13]
  expect: { individual: low, overall: standard, open: { SG-02: unanswered, SG-21: unanswered, SG-23: unanswered, SG-24: unanswered } }
- id: paper-alternatives
  title: The review of other solutions is not on record
  without: [EV-14]
  expect: { individual: low, overall: standard, also: [SG-27], open: { SG-26: unanswered } }
- id: paper-asylum
  title: No lawyer has confirmed that no asylum claim is open
  without: [EV-09]
  expect: { individual: low, overall: standard, open: { SG-20: unanswered } }
- id: paper-litigation
  title: Forced return, and the record of decisions and time limits is missing
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  without: [EV-10]
  expect: { individual: low, overall: standard, open: { SG-21: unanswered } }
- id: paper-identification
  title: Forced return, and the decision on identification is not on file
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  without: [EV-07]
  expect: { individual: low, overall: standard, also: [SG-50], open: { SG-16: unanswered } }
- id: paper-reflection
  title: Forced return, and nothing shows that the reflection period is over
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  without: [EV-08]
  expect: { individual: low, overall: standard, open: { SG-18: unanswered } }
- id: paper-household
  title: Nobody has visited family and household
  why: Family support and safe housing are then unproven, so shelter and housing are required.
  without: [EV-04]
  expect: { individual: low, overall: standard, factors: [RF-13?], services: [SV-03, SV-04] }
- id: paper-protection
  title: Nobody has asked whether protection is available at the destination
  without: [EV-03]
  expect: { individual: low, overall: standard, factors: [RF-16?], open: { SG-10: unanswered } }
- id: paper-documents
  title: Nobody has checked the documents
  why: Travel documents, admission and nationality are then unproven.
  without: [EV-28]
  expect: { individual: low, overall: standard, open: { SG-41: unanswered }, services: [SV-17] }
- id: paper-choices
  title: The choices on sharing and monitoring are not on record
  without: [EV-30]
  expect: { individual: low, overall: standard, open: { SG-43: unanswered } }
- id: paper-plan
  title: There is no travel plan
  without: [EV-22]
  expect: { individual: low, overall: standard, open: { SG-35: unanswered } }
- id: paper-remedies
  title: Claims are said to be settled and no record shows it
  without: [EV-27]
  expect: { individual: low, overall: standard, open: { SG-40: unanswered } }
