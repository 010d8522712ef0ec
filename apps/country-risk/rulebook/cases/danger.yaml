# yaml-language-server: $schema=../cases.schema.json
# Traffickers, debts, family, violence and region (docs/reference/generated/rulebook.md, P1), and their weight as risk factors.
- id: danger-oath
  title: Bound by an oath that she still fears
  why: It weighs like a debt and opens no safeguard of its own.
  facts: { boundByOath: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-08] }
- id: danger-network
  title: She spoke against an organised network
  facts: { gaveInformation: yes, organisedNetwork: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-09, RF-10], also: [SG-05], services: [SV-18] }
- id: danger-three-majors
  title: Debt, a network, and traffickers who can find her
  why: Three major factors weigh as much as one grave factor.
  facts: { debtOutstanding: yes, organisedNetwork: yes, traffickersCanLocate: yes }
  expect:
    individual: high
    overall: high
    factors: [RF-08, RF-09, RF-11]
    also: [SG-03, SG-04, SG-44]
    services: [SV-18]
- id: danger-recruiters-wait
  title: Forced return to the recruiters, who are there; no other region
  why: No evidence can cure this. It requires another region, or the recruiters' absence.
  facts:
    {
      returnBasis: forced,
      returnDecision: enforceable,
      appealStatus: exhausted,
      recruitedInReturnRegion: yes,
      relocationViable: no,
      traffickersAtDestination: yes,
    }
  expect:
    individual: high
    overall: high
    factors: [RF-01, RF-12]
    also: [SG-03, SG-44, SG-50]
    open: { SG-09: adverse }
    services: [SV-18]
- id: danger-recruiters-may-find
  title: Forced return to the region of recruitment, with no alternative; it is unknown whether the recruiters can find her
  facts:
    {
      returnBasis: forced,
      returnDecision: enforceable,
      appealStatus: exhausted,
      recruitedInReturnRegion: yes,
      relocationViable: no,
      traffickersCanLocate: unknown,
    }
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-11?, RF-12]
    also: [SG-03, SG-50]
    open: { SG-09: unanswered }
    services: [SV-18]
- id: danger-family-not-visited
  title: Relatives sold her, and nobody has assessed the household
  facts: { familyInvolved: yes }
  without: [EV-04]
  expect:
    individual: high
    overall: high
    factors: [RF-03, RF-13?]
    also: [SG-44]
    open: { SG-06: unanswered }
    services: [SV-03, SV-04]
- id: danger-expelled
  title: The community rejects her; a shelter is confirmed
  facts: { ostracismRisk: yes, safeHousing: no }
  expect: { individual: moderate, overall: elevated, factors: [RF-14, RF-21], also: [SG-07], services: [SV-03, SV-04] }
- id: danger-expelled-no-shelter
  title: The community rejects her, and no shelter is confirmed
  facts: { ostracismRisk: yes, safeHousing: no }
  unconfirmed: [SV-03]
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-14, RF-21]
    open: { SG-07: unanswered, SG-34: unanswered }
    services: [SV-03, SV-04]
- id: danger-partner
  title: A violent partner in the only region; her own flat is safe
  why: Own safe housing answers the safeguard; shelter is asked for because there is nowhere else to go.
  facts: { partnerViolenceRisk: yes, relocationViable: no }
  expect: { individual: high, overall: high, factors: [RF-05], also: [SG-07, SG-44], services: [SV-03] }
- id: danger-honour-unknown
  title: The risk of honour-based violence is unknown, and there is no safety plan
  facts: { honourViolenceRisk: unknown }
  without: [EV-02]
  expect: { individual: moderate, overall: elevated, factors: [RF-05?], open: { SG-07: unanswered } }
- id: danger-alone
  title: Away for nine years, and nobody there whom she trusts
  facts: { yearsAway: 9, networkAtDestination: no }
  expect: { individual: low, overall: standard, factors: [RF-23, RF-24], also: [SG-33] }
- id: danger-four-years
  title: Away for four years
  why: Five years and more count.
  facts: { yearsAway: 4 }
  expect: { individual: low, overall: standard }
- id: danger-nobody-calls
  title: Nobody there whom she trusts, and no caseworker is confirmed
  facts: { networkAtDestination: no }
  unconfirmed: [SV-23]
  expect: { individual: low, overall: standard, factors: [RF-23], open: { SG-33: unanswered, SG-34: unanswered } }
- id: danger-three-minors
  title: A lone parent of nineteen with debts at the shop
  why: Three minor factors make the level moderate.
  facts: { ageBand: 18-20, loneParent: yes, otherDebts: yes }
  expect: { individual: moderate, overall: elevated, factors: [RF-20, RF-27, RF-28], services: [SV-19] }
- id: danger-threats-unprotected
  title: Threats were received and nobody has asked for protection at the destination
  facts: { threatsReceived: yes }
  without: [EV-03]
  expect:
    individual: high
    overall: high
    factors: [RF-02, RF-16?]
    also: [SG-44]
    open: { SG-05: unanswered, SG-10: unanswered }
    services: [SV-18]
- id: danger-risk-partly-assessed
  title: The assessment is outdated; it had found no risk
  facts: { assessmentStatus: outdated }
  expect: { individual: low, overall: standard, open: { SG-02: pending } }
