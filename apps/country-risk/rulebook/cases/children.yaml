# yaml-language-server: $schema=../cases.schema.json
# Children (docs/reference/generated/rulebook.md, P4). A parent, a guardian, a determination and safe care are each checked separately.
- id: child-all-done
  title: An unaccompanied girl of fourteen for whom everything is in place
  why: A case conference and two signatories are still required.
  facts:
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
  expect: { individual: high, overall: high, factors: [RF-07], also: [SG-30, SG-31, SG-32, SG-44], services: [SV-12, SV-13, SV-14] }
- id: child-no-guardian
  title: No guardian has been appointed yet
  like: child-all-done
  facts: { guardianAppointed: no }
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-30, SG-32, SG-44],
      open: { SG-31: pending },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-guardian-said
  title: A guardian is said to be appointed, and the court's record is missing
  like: child-all-done
  without: [EV-19]
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-30, SG-32, SG-44],
      open: { SG-31: unanswered },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-unheard
  title: Nobody has asked the child
  like: child-all-done
  facts: { childHeard: no }
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-30, SG-32, SG-44],
      open: { SG-31: pending },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-views-lost
  title: The child was heard, and what she said is not on file
  like: child-all-done
  without: [EV-21]
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-30, SG-32, SG-44],
      open: { SG-31: unanswered },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-against
  title: The panel decides against return
  why: The determination is binding. The return is refused and protection is sought.
  like: child-all-done
  facts: { bestInterestsOutcome: against-return }
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-31, SG-32, SG-44],
      open: { SG-30: adverse },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-not-determined
  title: No determination has been asked for
  like: child-all-done
  facts: { bestInterestsOutcome: none }
  without: [EV-18]
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-31, SG-32, SG-44],
      open: { SG-30: pending },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-to-guardian
  title: The family is not safe; a guardian at the destination receives the child
  like: child-all-done
  facts: { familyAssessment: negative }
  expect: { individual: high, overall: high, factors: [RF-07], also: [SG-30, SG-31, SG-32, SG-44], services: [SV-12, SV-13, SV-14] }
- id: child-to-family
  title: The family is safe and needs no guardian beside it
  like: child-all-done
  facts: { receivingGuardian: no }
  expect: { individual: high, overall: high, factors: [RF-07], also: [SG-30, SG-31, SG-32, SG-44], services: [SV-12, SV-13, SV-14] }
- id: child-to-nobody
  title: The family is not safe, and no guardian receives the child yet
  like: child-all-done
  facts: { familyAssessment: negative, receivingGuardian: no }
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-30, SG-31, SG-44],
      open: { SG-32: pending },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-care-said
  title: Care is said to be confirmed, but no authority at the destination has confirmed it in writing
  like: child-all-done
  without: [EV-20]
  expect:
    {
      individual: high,
      overall: high,
      factors: [RF-07],
      also: [SG-30, SG-31, SG-44],
      open: { SG-32: unanswered },
      services: [SV-12, SV-13, SV-14],
    }
- id: child-care-without-legal-advice
  title: Care is confirmed in writing, but the records of legal advice and remedies are missing
  why: The care arrangements do not depend on them. Other safeguards ask for them.
  like: child-all-done
  without: [EV-11, EV-27]
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-25, SG-30, SG-31, SG-32, SG-44]
    open: { SG-22: unanswered, SG-40: unanswered }
    services: [SV-12, SV-13, SV-14]
- id: child-care-without-travel-plan
  title: Care is confirmed in writing, but there is no travel plan and no record of litigation
  why: The care arrangements do not depend on them. Another safeguard asks for the travel plan.
  like: child-all-done
  without: [EV-10, EV-22]
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-32, SG-44]
    open: { SG-35: unanswered }
    services: [SV-12, SV-13, SV-14]
- id: child-household-unseen
  title: Nobody has seen the household that the child would go to
  like: child-all-done
  without: [EV-04]
  expect:
    individual: high
    overall: high
    factors: [RF-07, RF-13?]
    also: [SG-30, SG-31, SG-44]
    open: { SG-32: unanswered }
    services: [SV-12, SV-13, SV-14, SV-15]
- id: child-situation-unknown
  title: It is unknown who accompanies a child
  why: Being unaccompanied is a grave factor and being with a parent a major one. Each counts one class lower while unknown.
  like: child-all-done
  facts: { childSituation: unknown }
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-07?, RF-18?]
    also: [SG-30, SG-31, SG-32, SG-44]
    services: [SV-12, SV-13, SV-14]
- id: child-with-parent-said
  title: A child said to be with a parent, and nobody has checked
  why: Without the check the child may be alone, and is provided for as if she were.
  like: child-all-done
  facts: { childSituation: with-parent }
  without: [EV-28]
  expect:
    individual: moderate
    overall: elevated
    factors: [RF-07?, RF-18]
    also: [SG-30, SG-31, SG-32, SG-44]
    open: { SG-41: unanswered }
    services: [SV-12, SV-13, SV-14, SV-17]
- id: child-poor
  title: An unaccompanied child without income at home
  why: A child is given cash through those who care for her, and is not sent to work.
  like: child-all-done
  facts: { incomePlan: no }
  expect:
    individual: high
    overall: high
    factors: [RF-07, RF-22]
    also: [SG-30, SG-31, SG-32, SG-44]
    services: [SV-12, SV-13, SV-14, SV-20]
- id: child-age-in-doubt
  title: The documents give the age as nineteen, but the age is disputed
  why: Age in doubt counts as a child.
  like: child-all-done
  facts: { ageBand: 18-20, ageInDoubt: yes }
  expect:
    individual: high
    overall: high
    factors: [RF-07, RF-27]
    also: [SG-30, SG-31, SG-32, SG-44]
    services: [SV-12, SV-13, SV-14]
- id: child-agreed-alone
  title: The girl of fourteen has signed that she wants to go home; her guardian has not
  why: The guardian consents for a child. Without that consent, the return is treated as forced.
  like: child-all-done
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-12, issuerRole: person, validFrom: 2026-03-01 }]
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-32, SG-44]
    open: { SG-21: unanswered, SG-23: unanswered, SG-30: unanswered, SG-32: unanswered }
    services: [SV-12, SV-13, SV-14]
- id: child-guardian-agreed
  title: Her guardian has signed for her
  like: child-all-done
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with: [{ kind: EV-12, issuerRole: guardian, validFrom: 2026-03-01 }]
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-32, SG-44]
    services: [SV-12, SV-13, SV-14]
- id: child-refused
  title: Her guardian has signed, but she refuses
  why: A refusal counts regardless of who gives it.
  like: child-all-done
  asOf: 2026-03-10
  window: { earliest: 2026-03-20, latest: 2026-03-22 }
  with:
    - { kind: EV-12, issuerRole: guardian, validFrom: 2026-03-01 }
    - { kind: EV-12, issuerRole: person, outcome: adverse, validFrom: 2026-03-05 }
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-32, SG-44]
    open: { SG-21: unanswered, SG-23: adverse, SG-30: unanswered, SG-32: unanswered }
    services: [SV-12, SV-13, SV-14]
- id: child-choices-unrecorded
  title: Everything is in place for the child but the record of the choices
  like: child-all-done
  without: [EV-30]
  expect:
    individual: high
    overall: high
    factors: [RF-07]
    also: [SG-30, SG-31, SG-32, SG-44]
    open: { SG-43: unanswered }
    services: [SV-12, SV-13, SV-14]
- id: child-called-adult
  title: A boy of fourteen whose form says that he is no child
  why: Contradictions are refused at entry. Where one comes through, he is a child; his age decides, and so does a doubt about it.
  facts: { ageBand: 12-15, isChild: no, guardianAppointed: no, childHeard: yes, bestInterestsOutcome: pending, familyTraced: yes }
  expect:
    individual: low
    overall: standard
    also: [SG-44]
    open: { SG-30: pending, SG-31: pending }
    services: [SV-14]
