# yaml-language-server: $schema=../cases.schema.json
# What nobody knows never counts as safe (docs/concepts/risk-review.md): it asks for an answer, for support, or for a paper, and bars where
# it must.
- id: silence-registered
  title: An enforced return is registered and nothing else is known
  why: The first test of the rulebook. Everything that applies is open, nothing is adverse, and the level is high by what nobody asked.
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
    services: [SV-03, SV-04, SV-06, SV-07, SV-09, SV-10, SV-11, SV-12, SV-13, SV-14, SV-15, SV-17, SV-18, SV-19, SV-20, SV-21]
- id: silence-basis
  title: Nobody has said whether the person wishes to go; all else is as in the baseline
  why: It is read both ways. As an own wish it needs consent, which is there; as enforced it needs a decision, which is not.
  facts: { returnBasis: unknown }
  expect: { individual: low, overall: standard, open: { SG-21: unanswered } }
- id: silence-basis-graves
  title: Nobody has said whether the person wishes to go, and two grave dangers are established
  why: If the return were enforced it would be barred, so it is, until somebody answers.
  facts: { returnBasis: unknown, threatsReceived: yes, retrafficked: yes }
  expect:
    individual: extreme
    overall: critical
    factors: [RF-02, RF-04]
    also: [SG-05, SG-44, SG-46]
    open: { SG-21: unanswered, SG-45: unanswered }
    services: [SV-18]
- id: silence-minor
  title: Nine small questions that nobody asked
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
  title: Six questions of weight that nobody asked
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
  why: Who may be a child has the safeguards of a child, and a case conference, until the age is known.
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
  why: Who is a child follows from the age. While nobody knows it, a tick in a form does not replace it.
  facts: { ageBand: unknown }
  expect:
    individual: low
    overall: standard
    also: [SG-37, SG-44]
    open: { SG-30: unanswered, SG-31: unanswered }
    services: [SV-14, SV-15]
- id: silence-age-doubt
  title: A grown woman by her papers; whether anybody doubts them is not on file
  facts: { ageInDoubt: unknown }
  expect: { individual: low, overall: standard, also: [SG-44], open: { SG-30: unanswered, SG-31: unanswered }, services: [SV-14, SV-15] }
- id: silence-debt
  title: Whether a debt is still claimed nobody asked
  facts: { debtOutstanding: unknown }
  expect: { individual: low, overall: standard, factors: [RF-08?], also: [SG-04], services: [SV-18] }
- id: silence-near
  title: Whether traffickers wait at the destination nobody asked
  why: An unknown grave factor counts as one major.
  facts: { traffickersAtDestination: unknown }
  expect: { individual: moderate, overall: elevated, factors: [RF-01?], also: [SG-03], services: [SV-18] }
- id: silence-dependants
  title: Whether children travel along nobody said, and no determination is on file
  facts: { dependentChildren: unknown, bestInterestsOutcome: for-return }
  without: [EV-18]
  expect: { individual: low, overall: standard, open: { SG-30: unanswered }, services: [SV-14] }
- id: paper-screening
  title: The health screening has not taken place
  why: What the file says of illness, pregnancy and self-harm counts for nothing without it. The specialist's opinion and the plans stand.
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
  why: That there is no charge and no entry ban is then only said; the non-punishment review answers for both.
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
  title: Enforced, and the record of decisions and time limits is missing
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  without: [EV-10]
  expect: { individual: low, overall: standard, open: { SG-21: unanswered } }
- id: paper-identification
  title: Enforced, and the decision on identification is not on file
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  without: [EV-07]
  expect: { individual: low, overall: standard, also: [SG-50], open: { SG-16: unanswered } }
- id: paper-reflection
  title: Enforced, and nothing shows that the reflection period is over
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  without: [EV-08]
  expect: { individual: low, overall: standard, open: { SG-18: unanswered } }
- id: paper-household
  title: Nobody has visited family and household
  why: Supportive relatives and safe housing are then only said; shelter and housing are asked for instead.
  without: [EV-04]
  expect: { individual: low, overall: standard, factors: [RF-13?], services: [SV-03, SV-04] }
- id: paper-protection
  title: Nobody has asked whether protection is to be had at the destination
  without: [EV-03]
  expect: { individual: low, overall: standard, factors: [RF-16?], open: { SG-10: unanswered } }
- id: paper-documents
  title: Nobody has checked the documents
  why: Papers, admission and nationality are then only said.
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
