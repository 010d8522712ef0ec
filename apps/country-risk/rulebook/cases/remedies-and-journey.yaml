# yaml-language-server: $schema=../cases.schema.json
# Proceedings, remedies, documents, disclosure, journey, follow-up (docs/reference/generated/rulebook.md, P5 to P7).
- id: court-from-abroad
  title: Her testimony is needed, and the court hears her by video
  facts: { proceedings: trial, presenceNeeded: yes }
  expect: { individual: low, overall: standard, also: [SG-38] }
- id: court-not-asked
  title: An investigation is open, and nobody has asked the prosecutor whether she is needed
  facts: { proceedings: investigation, presenceNeeded: no }
  without: [EV-25]
  expect: { individual: low, overall: standard, open: { SG-38: unanswered } }
- id: court-testified
  title: She testified; the witness-risk assessment covers the destination
  facts: { proceedings: investigation, gaveInformation: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-10], also: [SG-39] }
- id: court-testified-no-assessment
  title: She testified, and nobody has assessed what follows for her there
  facts: { proceedings: investigation, gaveInformation: yes }
  without: [EV-26]
  expect: { individual: moderate, overall: elevated, factors: [RF-10], open: { SG-39: unanswered } }
- id: court-protection-insufficient
  title: The protection found for a witness is not enough; more is being looked for
  facts: { witnessProtection: needed }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-26, outcome: adverse, validFrom: 2026-03-05 }]
  expect: { individual: low, overall: standard, open: { SG-39: pending } }
- id: remedy-waived
  title: The claim was waived, informed
  facts: { remedyStatus: waived }
  expect: { individual: low, overall: standard }
- id: remedy-pending
  title: A claim for wages is pending and nobody has arranged how it goes on
  facts: { remedyStatus: claim-pending }
  expect: { individual: low, overall: standard, open: { SG-40: pending } }
- id: paper-none
  title: She has no travel document yet
  facts: { travelDocument: none }
  expect: { individual: low, overall: standard, open: { SG-41: pending }, services: [SV-17] }
- id: paper-emergency
  title: She travels on an emergency document
  facts: { travelDocument: emergency }
  expect: { individual: low, overall: standard, services: [SV-17] }
- id: paper-no-admission
  title: The destination will not admit her
  facts: { destinationAdmission: none }
  expect: { individual: low, overall: standard, open: { SG-41: adverse } }
- id: paper-stateless
  title: Stateless, with a permanent right to enter
  facts: { stateless: yes, destinationAdmission: permanent-right }
  expect: { individual: low, overall: standard, services: [SV-17] }
- id: told-with-consent
  title: The authorities at the destination were told more, as she wished
  facts: { disclosureToOrigin: with-consent, shareWithOriginAuthorities: yes }
  expect: { individual: low, overall: standard }
- id: told-consent-missing
  title: The authorities at the destination received further details despite her refusal
  facts: { disclosureToOrigin: with-consent, shareWithOriginAuthorities: no }
  expect: { individual: low, overall: standard, open: { SG-42: adverse } }
- id: told-consent-unknown
  title: The authorities at the destination were told more, with a consent that nobody can find
  facts: { disclosureToOrigin: with-consent, shareWithOriginAuthorities: unknown }
  expect: { individual: low, overall: standard, open: { SG-42: unanswered } }
- id: journey-nobody-meets
  title: Nobody meets her at arrival
  facts: { arrivalMet: no }
  expect: { individual: low, overall: standard, open: { SG-35: pending } }
- id: journey-transit
  title: The transit country is not safe for her
  facts: { transitConcern: yes }
  expect: { individual: low, overall: standard, open: { SG-35: adverse } }
- id: journey-social-escort
  title: A social worker accompanies the principal
  facts: { escortType: social }
  expect: { individual: low, overall: standard }
- id: journey-no-window
  title: The travel date is not yet known, and there is nobody there whom she trusts
  why: Only services confirmed for a specific day depend on the travel date.
  facts: { networkAtDestination: no }
  window: null
  expect: { individual: low, overall: standard, factors: [RF-23], also: [SG-33], open: { SG-34: unanswered, SG-35: unanswered } }
- id: contact-not-asked
  title: Nobody has asked whether she wants to be visited
  facts: { monitoringChoice: not-asked }
  expect: { individual: low, overall: standard, open: { SG-43: pending }, servicesWithout: [SV-26] }
- id: contact-no-sharing
  title: She does not want her contact passed on
  facts: { shareWithPartner: no }
  expect: { individual: low, overall: standard, open: { SG-43: adverse } }
