# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P4
title: 'Special protection measures in returning child victims'
safeguards:
  - code: SG-30
    title: 'Best interests'
    question: 'Was a formal best interests determination made for every child who returns, including accompanying children?'
    explanation: >-
      Returning a child requires a formal procedure in which a panel hears the child and the guardian. In a forced return, the return decision itself must have weighed the child’s best interests and family life.
    remedy: >-
      A determination in favour of return for each child (EV-18). If it is against return, refuse the return (N-09). A return decision that ignored the child must be replaced (EV-10): a later determination does not cure it.
    effect: absolute-bar
    lift: none
    # A person of uncertain age is presumed to be a child (EU 13(2)), although article 16(4) of the Return Regulation allows the opposite after a refused test.
    applies: maybe(f.isChild) || maybe(f.dependentChildren) || against('EV-18')
    # The outcome is required for accompanying children too, so that an old record cannot outweigh a reopened determination.
    met: >-
      is(f.bestInterestsOutcome, ['for-return']) && ev('EV-18') && (own || is(f.decisionWeighedChild, ['yes']))
    sources:
      - { instrument: CRC, article: '3' }
      - { instrument: GC, article: '6, 14, 22, 23' }
      - { instrument: CETS, article: '10(3), 16(7)' }
      - { instrument: EU, article: '13, 16' }
      - { instrument: GS }
      - { instrument: RR, article: '15', from: '2026-10-16' }
      - { instrument: ODIHR, article: 'P4' }
  - code: SG-31
    title: 'Guardian and voice'
    question: 'Was the child heard, and is there an independent guardian, or a parent with no involvement in the trafficking and no conflict of interest?'
    explanation: >-
      A child needs an independent adult to defend their rights before the returning authority.
    remedy: >-
      A guardian appointed (EV-19), or a parent shown not to be involved, and the views of the child recorded (EV-21).
    effect: absolute-bar
    lift: none
    applies: maybe(f.isChild) || against('EV-21')
    met: >-
      ((is(f.guardianAppointed, ['yes']) && ev('EV-19')) || (is(f.childSituation, ['with-parent']) && is(f.familyInvolved, ['no']))) && is(f.childHeard, ['yes']) && ev('EV-21')
    sources:
      - { instrument: CETS, article: '10(4)' }
      - { instrument: CRC, article: '12, 20' }
      - { instrument: EU, article: '14(2), 16(3)' }
      - { instrument: ODIHR, article: 'P4' }
  - code: SG-32
    title: 'Care'
    question: 'Who will take care of an unaccompanied or separated child at the destination?'
    explanation: >-
      A child may be handed over only to family assessed as safe, a guardian or adequate reception facilities. The carer must be named before travel. In a forced return, reception must have been verified before the return decision.
    remedy: >-
      A confirmed care arrangement and a positive family assessment or a receiving guardian (EV-04, EV-20). A return decision issued before reception was verified must be replaced (EV-10).
    effect: absolute-bar
    lift: none
    applies: >-
      (maybe(f.isChild) && may(f.childSituation, ['separated', 'unaccompanied'])) || against('EV-20')
    met: >-
      is(f.careArrangement, ['confirmed']) && (is(f.familyAssessment, ['positive']) || is(f.receivingGuardian, ['yes'])) && ev('EV-04') && ev('EV-20') &&
      (own || is(f.receptionVerifiedFirst, ['yes']))
    sources:
      - { instrument: RD, article: '10(2)' }
      - { instrument: RR, article: '17' }
      - { instrument: TQ }
      - { instrument: CRC, article: '20' }
      - { instrument: GC, article: '6, 22, 23' }
      - { instrument: EU, article: '16(2)' }
      - { instrument: ODIHR, article: 'P4' }
  - code: SG-47
    title: 'Lone child, enforced return to a third country'
    question: 'Is an unaccompanied or separated child to be removed to a third country?'
    explanation: >-
      A third country is neither the child's own country or former home, nor the State responsible for the asylum claim. EU law excludes unaccompanied children from returns under agreements with such countries. This project bars every such removal.
    remedy: >-
      None while the person is a child. Look for a durable solution here or in the child's own country.
    effect: absolute-bar
    lift: none
    applies: >-
      enforced && toThirdCountry && maybe(f.isChild) && may(f.childSituation, ['separated', 'unaccompanied'])
    met: false
    sources:
      - { instrument: RR, article: '3(3), 14(5)', from: '2026-10-16' }
      - { instrument: CRC, article: '3, 20' }
      - { instrument: ours }
