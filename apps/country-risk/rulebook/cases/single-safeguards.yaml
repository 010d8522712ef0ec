# yaml-language-server: $schema=../cases.schema.json
# Each case changes one thing in the baseline, to show what triggers a safeguard, what satisfies it, and its status while open.
- id: SG-01-risk
  title: A real risk of harm is established; no consent repairs it
  facts: { realRiskOfHarm: yes }
  expect: { individual: low, overall: standard, open: { SG-01: adverse } }
- id: SG-01-unassessed
  title: Nobody has assessed the person
  facts: { realRiskOfHarm: unknown, assessmentStatus: none }
  expect: { individual: low, overall: standard, open: { SG-01: unanswered, SG-02: pending } }
- id: SG-02-no-safe-chance
  title: Assessed without a safe chance to speak
  facts: { disclosureOpportunity: no }
  expect: { individual: low, overall: standard, open: { SG-02: pending } }
- id: SG-03-near
  title: Traffickers at the destination, everything arranged
  facts: { traffickersAtDestination: yes }
  expect: { individual: high, overall: high, factors: [RF-01], also: [SG-03, SG-44], services: [SV-18] }
- id: SG-03-no-plan
  title: Traffickers can find the person and there is no safety plan
  facts: { traffickersCanLocate: yes }
  without: [EV-02]
  expect: { individual: moderate, overall: elevated, factors: [RF-11], open: { SG-03: unanswered }, services: [SV-18] }
- id: SG-04-debt
  title: A debt is claimed, and there is no protection liaison
  facts: { debtOutstanding: yes }
  unconfirmed: [SV-18]
  expect: { individual: moderate, overall: elevated, factors: [RF-08], open: { SG-04: unanswered, SG-34: unanswered }, services: [SV-18] }
- id: SG-05-testimony
  title: Testimony against somebody, no network
  facts: { gaveInformation: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-10] }
- id: SG-05-network
  title: The person testified, and it is unknown whether there is a network
  facts: { gaveInformation: yes, organisedNetwork: unknown }
  expect: { individual: moderate, overall: elevated, factors: [RF-09?, RF-10], also: [SG-05], services: [SV-18] }
- id: SG-06-housing
  title: Family involved, but own safe housing in another region
  facts: { familyInvolved: yes }
  expect: { individual: high, overall: high, factors: [RF-03], also: [SG-06, SG-44] }
- id: SG-06-shelter
  title: Family involved, no other region; shelter is required and confirmed
  facts: { familyInvolved: yes, relocationViable: no }
  expect: { individual: high, overall: high, factors: [RF-03], also: [SG-06, SG-44], services: [SV-03] }
- id: SG-06-shelter-missing
  title: Family involved, no other region, no shelter
  facts: { familyInvolved: yes, relocationViable: no }
  unconfirmed: [SV-03]
  expect:
    individual: high
    overall: high
    factors: [RF-03]
    also: [SG-44]
    open: { SG-06: unanswered, SG-34: unanswered }
    services: [SV-03]
- id: SG-06-shelter-declined
  title: Family involved, no other region, every partner declined the shelter
  facts: { familyInvolved: yes, relocationViable: no }
  unconfirmed: [SV-03]
  declined: [SV-03]
  expect: { individual: high, overall: high, factors: [RF-03], also: [SG-44], open: { SG-06: adverse, SG-34: adverse }, services: [SV-03] }
- id: SG-07-honour
  title: Honour violence threatens, own housing is safe
  facts: { honourViolenceRisk: yes }
  expect: { individual: high, overall: high, factors: [RF-05], also: [SG-07, SG-44] }
- id: SG-07-unknown
  title: The risk of partner violence is unknown
  facts: { partnerViolenceRisk: unknown }
  expect: { individual: moderate, overall: elevated, factors: [RF-05?], also: [SG-07] }
- id: SG-08-punished
  title: Punishment on return is likely
  facts: { criminalisationRisk: yes }
  without: [EV-05]
  expect: { individual: high, overall: high, factors: [RF-06], also: [SG-44], open: { SG-08: adverse } }
- id: SG-08-no-opinion
  title: Nobody who knows the law of the destination has been asked
  without: [EV-05]
  expect: { individual: moderate, overall: elevated, factors: [RF-06?], open: { SG-08: unanswered } }
- id: SG-09-recruiter
  title: Return to the region of recruitment, no other region, traffickers shown to be gone
  facts: { recruitedInReturnRegion: yes, relocationViable: no }
  expect: { individual: moderate, overall: elevated, factors: [RF-12], also: [SG-09] }
- id: SG-09-region
  title: The region of return is not known
  facts: { destinationRegion: unknown }
  without: [EV-06]
  expect: { individual: low, overall: standard, open: { SG-09: unanswered } }
- id: SG-09-against
  title: An adverse regional assessment of the region of recruitment cancels an earlier waiver
  facts: { recruitedInReturnRegion: yes }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-06, outcome: adverse, validFrom: 2026-03-01 }]
  expect: { individual: moderate, overall: elevated, factors: [RF-12], open: { SG-09: adverse } }
- id: SG-09-warned
  title: An analyst warns of a region in which nobody recruited her
  destination: { flags: { placeWarned: yes } }
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-06, outcome: adverse, validFrom: 2026-03-01 }]
  expect: { individual: low, overall: standard, open: { SG-09: adverse } }
- id: SG-09-perhaps-warned
  title: Nobody knows whether an analyst warns of the region
  destination: { flags: { placeWarned: unknown } }
  without: [EV-06]
  expect: { individual: low, overall: standard, open: { SG-09: unanswered } }
- id: SG-10-weak
  title: Rule of law weak, and no senior note
  destination: { level: moderate, D2: high }
  without: [EV-34]
  expect: { individual: low, overall: standard, open: { SG-10: unanswered } }
- id: SG-10-state
  title: State protection not effective for this person, answered
  facts: { stateProtection: no }
  expect: { individual: moderate, overall: elevated, factors: [RF-16], also: [SG-10] }
- id: SG-12-advisory
  title: Forced return under a non-return advisory
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  destination: { flags: { nonReturnAdvisory: yes } }
  expect: { individual: low, overall: standard, open: { SG-12: adverse } }
- id: SG-12-unverified
  title: Forced return, an advisory is reported and not verified
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  destination: { flags: { nonReturnAdvisory: unknown } }
  expect: { individual: low, overall: standard, open: { SG-12: unanswered } }
- id: SG-13-own-wish
  title: The person wishes to go in spite of an advisory, and was told of it
  destination: { flags: { nonReturnAdvisory: yes } }
  expect: { individual: low, overall: standard, also: [SG-13] }
- id: SG-14-suspended
  title: A court has suspended returns to the destination
  destination: { flags: { returnsSuspended: yes } }
  expect: { individual: low, overall: standard, open: { SG-14: adverse } }
- id: SG-17-own-wish-early
  title: Goes home before identification is final; the record is secured
  facts: { identificationStatus: reasonable-grounds }
  expect: { individual: low, overall: standard, also: [SG-17] }
- id: SG-19-reflection
  title: Goes home during the reflection period without a signed waiver
  facts: { reflectionStatus: running }
  without: [EV-08]
  expect: { individual: low, overall: standard, open: { SG-19: unanswered } }
- id: SG-18-running
  title: Forced return during the reflection period
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, reflectionStatus: running }
  expect: { individual: low, overall: standard, open: { SG-18: pending } }
- id: SG-20-claim
  title: Asylum claim pending
  facts: { asylumStatus: pending, responsibleStateTransfer: no }
  expect: { individual: low, overall: standard, open: { SG-20: pending } }
- id: SG-20-protected
  title: Protection is held and the person is to be removed
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, asylumStatus: protected }
  expect: { individual: low, overall: standard, open: { SG-20: adverse } }
- id: SG-20-transfer
  title: The responsible State has taken over the claim in writing
  state: AT
  facts:
    {
      destinationRegion: FR-IDF,
      destinationAdmission: temporary-right,
      ownCountry: no,
      asylumStatus: pending,
      responsibleStateTransfer: yes,
    }
  expect: { individual: low, overall: standard }
- id: SG-21-interim
  title: A court has ordered the State to wait
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, interimMeasure: yes }
  expect: { individual: low, overall: standard, open: { SG-21: pending } }
- id: SG-21-annulled
  title: The return decision was annulled
  facts: { returnBasis: forced, returnDecision: annulled, appealStatus: exhausted }
  expect: { individual: low, overall: standard, open: { SG-21: adverse } }
- id: SG-23-withdrawn
  title: The person changed her mind
  facts: { consentStatus: withdrawn }
  expect: { individual: low, overall: standard, open: { SG-23: adverse } }
- id: SG-23-not-shown
  title: The authority calls the return voluntary, but no consent is on file, so it also counts as forced
  without: [EV-12]
  facts: { returnDecision: none }
  expect: { individual: low, overall: standard, open: { SG-21: unanswered, SG-23: unanswered } }
- id: SG-24-pressure
  title: Signs of coercion
  why: The return counts as forced, and there is no return decision.
  facts: { coercionSigns: yes }
  expect: { individual: low, overall: standard, open: { SG-21: pending, SG-24: adverse } }
- id: SG-26-option
  title: Forced return although a residence option is there
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, residenceOption: available }
  expect: { individual: low, overall: standard, open: { SG-26: adverse } }
- id: SG-29-unfit
  title: Not fit to travel today
  facts: { travelFitness: unfit }
  expect: { individual: low, overall: standard, open: { SG-29: pending } }
- id: SG-29-late-pregnancy
  title: Late pregnancy without an opinion on this journey
  facts: { pregnancy: late }
  without: [EV-35]
  expect: { individual: low, overall: standard, factors: [RF-25], also: [SG-37], open: { SG-29: unanswered }, services: [SV-09] }
- id: SG-30-against
  title: A mother travels with a child whose determination is not on file
  facts: { dependentChildren: yes, bestInterestsOutcome: for-return }
  without: [EV-18]
  expect: { individual: low, overall: standard, factors: [RF-20], open: { SG-30: unanswered }, services: [SV-14] }
- id: SG-31-parent
  title: A child with a parent shown not to be involved, and heard
  facts: { ageBand: 12-15, isChild: yes, childSituation: with-parent, childHeard: yes, bestInterestsOutcome: for-return, familyTraced: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-18], also: [SG-30, SG-31, SG-44], services: [SV-14] }
- id: SG-31-parent-without-guardian
  title: The same child, for whom no guardian was appointed
  why: A parent who is not involved speaks for the child.
  like: SG-31-parent
  without: [EV-19]
  expect: { individual: moderate, overall: elevated, factors: [RF-18], also: [SG-30, SG-31, SG-44], services: [SV-14] }
- id: SG-31-parent-involved
  title: A child with a parent who may be involved, and no guardian
  facts:
    ageBand: 12-15
    isChild: yes
    childSituation: with-parent
    childHeard: yes
    bestInterestsOutcome: for-return
    familyTraced: yes
    familyInvolved: unknown
    guardianAppointed: no
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-03?, RF-18]
    also: [SG-06, SG-30, SG-44]
    open: { SG-31: unanswered }
    services: [SV-14]
- id: SG-35-enforcement
  title: Escorted by enforcement officers
  facts: { escortType: enforcement }
  expect: { individual: low, overall: standard, open: { SG-35: adverse } }
- id: SG-37-disclosed
  title: The person has disclosed that she belongs to an exposed group
  facts: { exposedGroup: yes }
  without: [EV-24]
  expect: { individual: moderate, overall: elevated, factors: [RF-17], open: { SG-37: unanswered }, services: [SV-25] }
- id: SG-38-witness
  title: Her presence in the trial is needed
  facts: { proceedings: trial, presenceNeeded: yes }
  without: [EV-25]
  expect: { individual: low, overall: standard, open: { SG-38: unanswered } }
- id: SG-39-protection
  title: Witness protection is needed and not in place
  facts: { witnessProtection: needed }
  expect: { individual: low, overall: standard, open: { SG-39: pending } }
- id: SG-41-marked
  title: The travel document reveals victim status
  facts: { documentMarking: yes }
  expect: { individual: low, overall: standard, open: { SG-41: adverse } }
- id: SG-42-told
  title: The authorities of the destination were told without consent
  facts: { disclosureToOrigin: without-consent }
  expect: { individual: low, overall: standard, open: { SG-42: adverse } }
- id: SG-43-declined
  title: Monitoring declined, and that is a choice
  facts: { monitoringChoice: declined }
  expect: { individual: low, overall: standard, servicesWithout: [SV-26] }
- id: SG-45-two-graves
  title: Two grave dangers established, forced return
  facts: { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted, threatsReceived: yes, retrafficked: yes }
  expect:
    individual: extreme
    overall: critical
    factors: [RF-02, RF-04]
    also: [SG-05, SG-44, SG-46]
    open: { SG-45: adverse }
    services: [SV-18]
- id: SG-45-own-wish
  title: Two grave dangers established, voluntary return
  facts: { threatsReceived: yes, retrafficked: yes }
  expect: { individual: extreme, overall: critical, factors: [RF-02, RF-04], also: [SG-05, SG-44], services: [SV-18] }
- id: SG-46-unknowns
  title: Forced return with established harm, at a critical level caused by unknown factors
  facts:
    returnBasis: forced
    returnDecision: enforceable
    appealStatus: exhausted
    realRiskOfHarm: yes
    threatsReceived: unknown
    retrafficked: unknown
    familyInvolved: unknown
  destination: { level: high }
  expect:
    individual: high
    overall: critical
    factors: [RF-02?, RF-03?, RF-04?]
    also: [SG-05, SG-06, SG-44]
    open: { SG-01: adverse, SG-46: unanswered }
    services: [SV-18]
