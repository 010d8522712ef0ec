# yaml-language-server: $schema=../cases.schema.json
# Identification, reflection, asylum, legal basis, consent, alternatives (docs/reference/generated/rulebook.md, P2 and P3).
- id: process-court-own
  title: The refusal of identification is before a court, and the person wishes to go
  why: The record is secured and the case can be finished in absence.
  facts: { identificationStatus: refused, identificationChallenge: court-pending }
  expect: { individual: low, overall: standard, also: [SG-17] }
- id: process-review-enforced
  title: The refusal of identification is under review, and the return is forced
  facts:
    {
      returnBasis: forced,
      returnDecision: enforceable,
      appealStatus: exhausted,
      identificationStatus: refused,
      identificationChallenge: review-pending,
    }
  expect: { individual: low, overall: standard, open: { SG-16: pending } }
- id: process-indicators
  title: Indicators were noted, the person wishes to go, and the record is not secured
  facts: { identificationStatus: indicators-noted }
  without: [EV-07]
  expect: { individual: low, overall: standard, open: { SG-17: unanswered } }
- id: process-refused-exhausted
  title: Not identified, every challenge exhausted, forced return
  why: The bar for pending identification has ended, and no other applies.
  facts:
    {
      returnBasis: forced,
      returnDecision: enforceable,
      appealStatus: exhausted,
      identificationStatus: refused,
      identificationChallenge: exhausted,
    }
  expect: { individual: low, overall: standard }
- id: process-waived
  title: The reflection period was waived after counselling, and the person wishes to go
  facts: { reflectionStatus: waived }
  expect: { individual: low, overall: standard }
- id: process-wishes-asylum
  title: The person says that she wants to ask for asylum
  why: The wish is enough; it needs no form.
  facts: { asylumStatus: wishes-to-claim, responsibleStateTransfer: no }
  expect: { individual: low, overall: standard, open: { SG-20: pending } }
- id: process-asylum-transfer-said
  title: The destination is said to have taken over the claim, and nothing in writing shows it
  state: AT
  facts:
    {
      destinationRegion: FR-IDF,
      destinationAdmission: temporary-right,
      ownCountry: no,
      asylumStatus: pending,
      responsibleStateTransfer: yes,
    }
  without: [EV-09]
  expect: { individual: low, overall: standard, open: { SG-20: unanswered } }
- id: process-protected-own
  title: A person who holds international protection still wishes to go home
  facts: { asylumStatus: protected }
  expect: { individual: low, overall: standard }
- id: process-no-decision
  title: Forced return, and there is no return decision
  facts: { returnBasis: forced, returnDecision: none, appealStatus: exhausted }
  expect: { individual: low, overall: standard, open: { SG-21: pending } }
- id: process-time-limit
  title: Forced return, and the time limit for an appeal is running
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: time-limit-running }
  expect: { individual: low, overall: standard, open: { SG-21: pending } }
- id: process-no-lawyer
  title: No legal aid was given
  facts: { legalAidGiven: no }
  expect: { individual: low, overall: standard, open: { SG-22: pending } }
- id: consent-not-understood
  title: The consent was given in a language that she does not speak
  facts: { consentUnderstood: no }
  expect: { individual: low, overall: standard, open: { SG-23: pending } }
- id: consent-hurried
  title: The consent was given the day after the advice
  facts: { timeToDecide: no }
  expect: { individual: low, overall: standard, open: { SG-23: pending } }
- id: consent-not-counselled
  title: The consent was given without independent counselling
  facts: { independentCounselling: no }
  expect: { individual: low, overall: standard, open: { SG-23: pending } }
- id: consent-cannot-decide
  title: She lacks capacity to decide, even with support
  facts: { canDecide: no }
  expect: { individual: low, overall: standard, open: { SG-23: adverse } }
- id: consent-doubt
  title: Whether she can decide this is in doubt
  facts: { canDecide: unknown }
  expect: { individual: low, overall: standard, open: { SG-23: unanswered } }
- id: consent-refused
  title: She refuses, but the return is recorded as assisted voluntary
  facts: { consentStatus: refused }
  expect: { individual: low, overall: standard, open: { SG-23: adverse } }
- id: choice-detained
  title: She is detained; the counsellor, alone with her, finds no pressure
  facts: { detained: yes }
  expect: { individual: low, overall: standard, also: [SG-24] }
- id: punishment-ban
  title: An entry ban was issued and reviewed
  facts: { entryBan: yes }
  expect: { individual: low, overall: standard, also: [SG-25] }
- id: punishment-charge
  title: A charge for what she was made to do, and nobody has reviewed it
  facts: { compelledOffences: yes }
  without: [EV-33]
  expect: { individual: low, overall: standard, open: { SG-25: unanswered } }
- id: alternatives-not-examined
  title: Forced return, and residence grounds were not examined
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, residenceOption: not-examined }
  expect: { individual: low, overall: standard, open: { SG-26: pending } }
- id: alternatives-own
  title: A residence permit is available, but the person still wishes to go
  why: For a voluntary return, the alternatives must be explained, but need not be exhausted.
  facts: { residenceOption: available }
  expect: { individual: low, overall: standard }
- id: alternatives-not-explained
  title: The other solutions were not explained
  facts: { alternativesReviewed: no }
  expect: { individual: low, overall: standard, open: { SG-26: pending } }
- id: family-left-behind
  title: She is the only carer of somebody who stays, and nobody has assessed it
  facts: { familyInHostCountry: yes, soleCarerInHost: yes }
  without: [EV-15]
  expect: { individual: low, overall: standard, open: { SG-27: unanswered } }
