# yaml-language-server: $schema=../cases.schema.json
# Where a forced return and a voluntary one differ: the kind of destination, the traffickers, pressure, the return decision, private life.
- id: forced-home
  title: A man is removed to his own country, and nothing is known against it
  facts: &forced { returnBasis: forced, returnDecision: enforceable, appealStatus: exhausted }
  expect: &plain { individual: low, overall: standard }

# Kinds of destination
- id: third-country
  title: A man is to be removed to a country where he has only a temporary right
  facts: &third { <<: *forced, destinationAdmission: temporary-right, ownCountry: no }
  expect: { <<: *plain, open: { SG-48: unanswered } }
- id: third-country-not-assessed
  title: The assessment says nothing about detention and onward removal
  facts: { <<: *third, onwardRiskAssessed: no }
  expect: { <<: *plain, open: { SG-48: pending } }
- id: third-country-no-note
  title: The assessment covers both, but no senior officer has reviewed it
  facts: { <<: *third, onwardRiskAssessed: yes }
  without: [EV-34]
  expect: { <<: *plain, open: { SG-48: unanswered } }
- id: third-country-reviewed
  title: The assessment covers both, and a senior officer has reviewed it
  facts: { <<: *third, onwardRiskAssessed: yes }
  expect: { <<: *plain, also: [SG-48] }
- id: third-country-own-wish
  title: He wishes to go there
  facts: { destinationAdmission: temporary-right, ownCountry: no }
  expect: *plain
- id: third-country-pending-claim
  title: His asylum claim is pending, and a country outside the EU has agreed in writing to hear it
  facts: { <<: *third, asylumStatus: pending, responsibleStateTransfer: yes, onwardRiskAssessed: yes }
  expect: { <<: *plain, also: [SG-48], open: { SG-20: pending } }
- id: responsible-state
  title: The State responsible under the EU asylum rules has accepted his claim
  state: AT
  facts: &transfer { <<: *third, asylumStatus: pending, responsibleStateTransfer: yes, destinationRegion: FR-IDF }
  expect: *plain
- id: responsible-state-on-appeal
  title: He has appealed against the refusal of his claim, and the responsible State takes it over
  state: AT
  facts: { <<: *transfer, asylumStatus: appeal-pending }
  expect: *plain
- id: transfer-from-outside
  title: The same transfer, by a State that does not share those rules
  state: GB
  facts: { <<: *transfer, onwardRiskAssessed: yes }
  expect: { <<: *plain, also: [SG-48], open: { SG-20: pending } }
- id: transfer-without-state
  title: The same transfer, by an authority whose State is not configured
  facts: { <<: *transfer, onwardRiskAssessed: yes }
  expect: { <<: *plain, also: [SG-48], open: { SG-20: unanswered } }
- id: transfer-to-former-home
  title: He is stateless, and the State that accepted his claim is the former home that he fled
  state: AT
  facts: { <<: *transfer, stateless: yes, destinationAdmission: permanent-right, ownCountry: unknown }
  expect: { <<: *plain, services: [SV-17], open: { SG-20: pending } }
- id: permanent-right
  title: He has a permanent right there, and nobody has asked whether it was ever his home
  facts: { <<: *forced, destinationAdmission: permanent-right }
  expect: { <<: *plain, open: { SG-48: unanswered } }
- id: former-home
  title: It was his home
  facts: { <<: *forced, destinationAdmission: permanent-right, ownCountry: yes }
  expect: *plain
- id: stateless-former-home
  title: He is stateless and has a permanent right there
  facts: { <<: *forced, destinationAdmission: permanent-right, stateless: yes }
  expect: { <<: *plain, services: [SV-17] }

# Children
- id: lone-child-forced
  title: An unaccompanied child is removed to her own country, by a decision that weighed her interests and reception
  facts: &child
    <<: *forced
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
  expect: &of-child
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-32, SG-44]
    services: [SV-12, SV-13, SV-14]
- id: lone-child-third-country
  title: The same child is to be removed to a third country
  facts: { <<: [*third, *child], onwardRiskAssessed: yes }
  expect: { <<: *of-child, also: [SG-30, SG-31, SG-32, SG-44, SG-48], open: { SG-47: adverse } }
- id: lone-child-responsible-state
  title: The same child is transferred to the State responsible for her claim
  state: AT
  facts: { <<: [*transfer, *child] }
  expect: *of-child
- id: decision-ignored-child
  title: The decision of March ignored the child, and a panel favoured return in June
  why: A later determination does not repair the decision. A new one must be issued.
  facts: { <<: *child, decisionWeighedChild: no }
  expect: { <<: *of-child, open: { SG-30: adverse } }
- id: decision-not-examined
  title: Nobody has checked what the decision weighed
  facts: { <<: *child, decisionWeighedChild: unknown, receptionVerifiedFirst: unknown }
  expect: { <<: *of-child, open: { SG-30: unanswered, SG-32: unanswered } }
- id: reception-verified-later
  title: Reception was verified only after the decision
  facts: { <<: *child, receptionVerifiedFirst: no }
  expect: { <<: *of-child, open: { SG-32: adverse } }
- id: reception-verified-later-under-pressure
  title: The child agreed to go under pressure, and reception was verified only after the decision
  why: The return counts as forced, so reception must have been verified first.
  facts: { <<: *child, returnBasis: assisted-voluntary, coercionSigns: yes, receptionVerifiedFirst: no }
  expect: { <<: *of-child, open: { SG-24: adverse, SG-32: adverse } }
- id: decision-ignored-accompanying-child
  title: A mother is removed with her child, by a decision that ignored the child
  facts: { <<: *forced, dependentChildren: yes, bestInterestsOutcome: for-return, decisionWeighedChild: no }
  expect: { <<: *plain, factors: [RF-20], open: { SG-30: adverse }, services: [SV-14] }

# Going home, and going towards the traffickers
- id: cook-goes-home
  title: A cook wants to rejoin her husband in the town where her recruiter knows their address
  facts: &cook { recruitedInReturnRegion: yes, traffickersCanLocate: yes, relocationViable: no }
  expect: &of-cook { individual: moderate, overall: elevated, factors: [RF-11, RF-12], also: [SG-03, SG-09, SG-49], services: [SV-18] }
- id: cook-without-note
  title: No senior officer has reviewed her safety plan
  facts: *cook
  without: [EV-34]
  expect: { <<: *of-cook, open: { SG-49: unanswered } }
- id: cook-without-plan
  title: She has no safety plan
  facts: *cook
  without: [EV-02]
  expect: { <<: *of-cook, open: { SG-03: unanswered, SG-09: unanswered, SG-49: unanswered } }
- id: cook-without-liaison
  title: No partner has confirmed protection liaison
  facts: *cook
  unconfirmed: [SV-18]
  expect: { <<: *of-cook, open: { SG-03: unanswered, SG-09: unanswered, SG-34: unanswered } }
- id: cook-real-risk
  title: The assessment finds a real risk
  facts: { <<: *cook, realRiskOfHarm: yes }
  expect: { <<: *of-cook, open: { SG-01: adverse } }
- id: cook-forced
  title: The same journey is forced, and the file says that the capital would be safe
  why: Viable relocation counts only if the person relocates.
  facts: { <<: [*forced, *cook], relocationViable: yes }
  expect: { <<: *of-cook, also: [SG-03, SG-50], open: { SG-09: adverse } }
- id: relocated-within-reach
  title: She is removed to the capital, where her traffickers can locate her, and the police there do protect her
  why: Another region is no answer while the traffickers can locate the person, even with effective State protection.
  facts: &within-reach { <<: *forced, traffickersCanLocate: yes }
  expect: &of-within-reach
    individual: moderate
    overall: elevated
    factors: [RF-11]
    also: [SG-03, SG-50]
    open: { SG-09: adverse }
    services: [SV-18]
- id: relocated-without-protection
  title: The police in the capital would not protect her
  facts: { <<: *within-reach, stateProtection: no }
  expect: { <<: *of-within-reach, factors: [RF-11, RF-16], also: [SG-03, SG-10, SG-50] }
- id: relocated-without-review
  title: No senior officer has reviewed the danger in the capital
  facts: *within-reach
  without: [EV-34]
  expect: { <<: *of-within-reach, also: [SG-03], open: { SG-09: adverse, SG-50: unanswered } }
- id: relocated-reach-unknown
  title: Nobody knows whether they could locate her in the capital
  why: An unknown reach blocks too, or leaving the question open would avoid the rule.
  facts: { <<: *forced, traffickersCanLocate: unknown }
  expect: { <<: *of-within-reach, individual: low, overall: standard, factors: [RF-11?], open: { SG-09: unanswered } }
- id: relocated-beyond-reach
  title: Her traffickers are in the country, but are stated to be unable to locate her in the capital
  facts: { <<: *forced, traffickersAtDestination: yes }
  expect: { individual: high, overall: high, factors: [RF-01], also: [SG-03, SG-44, SG-50], services: [SV-18] }
- id: relocating-by-choice
  title: She chooses to return to the capital, although her traffickers can locate her there
  why: A person may accept a danger that the State may not impose.
  facts: { traffickersCanLocate: yes }
  expect: { <<: *of-within-reach, also: [SG-03], open: {} }
- id: transfer-to-gangmasters
  title: A man is to be transferred to the State where he was held on a farm, and the gangmasters still operate there
  state: AT
  facts:
    <<: *transfer
    traffickersAtDestination: yes
    traffickingPlaces: &farm [{ country: AD, stage: recruitment }, { country: FR, stage: exploitation }]
  without: [EV-34]
  destination: { level: low }
  expect: { individual: high, overall: elevated, factors: [RF-01], also: [SG-03], open: { SG-50: unanswered }, services: [SV-18] }
- id: transfer-to-place-of-exploitation
  title: The gangmasters are gone
  why: That he was exploited there is enough for a senior review.
  state: AT
  facts: { <<: *transfer, traffickingPlaces: *farm }
  expect: { <<: *plain, also: [SG-50] }
- id: place-of-exploitation-unknown
  title: He was recruited elsewhere in his own country, and nobody has recorded where he was exploited
  facts: { <<: *forced, traffickingPlaces: [{ country: GE, region: GE-AJ, stage: recruitment }] }
  without: [EV-34]
  expect: { <<: *plain, open: { SG-50: unanswered } }

# Destitution
- id: destitute-without-plan
  title: A woman without family, friends, housing or income is to be removed, and no trafficker is known
  why: Destitution is itself a risk of re-trafficking.
  facts: &destitute { <<: *forced, familySupport: none, networkAtDestination: no, safeHousing: no, incomePlan: no }
  without: [EV-02]
  expect: &of-destitute
    individual: moderate
    overall: elevated
    factors: [RF-13, RF-21, RF-22, RF-23]
    also: [SG-33, SG-52]
    open: { SG-52: unanswered }
    services: [SV-03, SV-04, SV-20, SV-21]
- id: destitute-provided-for
  title: She has a safety plan, and a partner confirms housing and a job placement
  facts: *destitute
  expect: { <<: *of-destitute, open: {} }
- id: destitute-without-housing
  title: No partner has confirmed her housing
  facts: *destitute
  unconfirmed: [SV-03, SV-04]
  expect: { <<: *of-destitute, open: { SG-34: unanswered, SG-52: unanswered } }
- id: destitute-without-livelihood
  title: No partner has confirmed her job placement
  facts: *destitute
  unconfirmed: [SV-21]
  expect: { <<: *of-destitute, open: { SG-34: unanswered, SG-52: unanswered } }
- id: destitute-voluntary
  title: The same woman chooses to return
  facts: { familySupport: none, networkAtDestination: no, safeHousing: no, incomePlan: no }
  without: [EV-02]
  expect: { <<: *of-destitute, also: [SG-33], open: {} }
- id: removed-to-supportive-family
  title: A man has no friends left at home, but his family will support him
  facts: { <<: *forced, networkAtDestination: no }
  without: [EV-02]
  expect: { <<: *plain, factors: [RF-23], also: [SG-33] }

# Pressure
- id: signed-under-pressure
  title: A man signs after being told that his allowance will end, and a non-return advisory is in force
  why: The return counts as forced, so the advisory bars it, and so does the lack of a return decision.
  facts: { coercionSigns: yes }
  destination: { flags: { nonReturnAdvisory: yes } }
  expect: { <<: *plain, also: [SG-13], open: { SG-12: adverse, SG-21: pending, SG-24: adverse } }
- id: signed-in-transit-zone
  title: Consent is signed in a transit zone
  why: Having to stay there counts as detention.
  facts: { detained: yes }
  expect: { <<: *plain, also: [SG-24] }

# Private life, pain and confidentiality
- id: shopkeeper
  title: A single woman has run a shop here for fifteen years
  why: The decision must answer that, whatever documents are on file.
  facts: { <<: *forced, yearsAway: 15 }
  expect: { <<: *plain, factors: [RF-24], also: [SG-33], open: { SG-51: adverse } }
- id: painkiller-illegal
  title: The only effective painkiller is illegal at the destination
  why: A rapid, significant and permanent increase in pain is a serious illness.
  facts: { <<: *forced, seriousIllness: yes, treatmentOngoing: yes, treatmentAccessible: no }
  expect: { individual: moderate, overall: elevated, factors: [RF-15], also: [SG-36], open: { SG-28: adverse }, services: [SV-06] }
- id: refusal-letter-to-consulate
  title: The consulate of the feared State receives the letter that refuses asylum
  facts: { <<: *forced, asylumStatus: refused-final, disclosureToOrigin: without-consent }
  expect: { <<: *plain, open: { SG-42: adverse } }
