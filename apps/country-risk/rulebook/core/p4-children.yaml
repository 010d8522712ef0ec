# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P4
title: 'Special protection measures in returning child victims'
safeguards:
  - code: SG-30
    title: 'Best interests'
    question: 'Was a formal best interests determination made for the child, and for every child travelling along?'
    explanation: >-
      A decision of this weight about a child needs a formal procedure with a panel, the guardian and the child heard.
    remedy: >-
      A determination in favour of return for each child (EV-18). If it is against: refuse (N-09).
    effect: absolute-bar
    lift: none
    applies: maybe(f.isChild) || maybe(f.dependentChildren) || against('EV-18')
    # The base rule asks for the outcome only of a child that returns itself: an old paper then outweighed a reopened determination.
    met: >-
      is(f.bestInterestsOutcome, ['for-return']) && ev('EV-18')
    sources:
      - { instrument: CRC, article: '3' }
      - { instrument: GC, article: '6, 14, 22, 23' }
      - { instrument: CETS, article: '10(3), 16(7)' }
      - { instrument: EU, article: '13, 16' }
      - { instrument: ODIHR, article: 'P4' }
  - code: SG-31
    title: 'Guardian and voice'
    question: 'Is there an independent guardian (or a parent shown not to be involved, without conflict of interest), and was the child heard?'
    explanation: >-
      A child cannot guard its own rights against the authority that returns it.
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
    question: 'Unaccompanied or separated: into whose hands?'
    explanation: >-
      A child may be handed over only to family assessed as safe, a guardian or adequate reception, known by name before the journey.
    remedy: >-
      A confirmed care arrangement and a positive family assessment or a receiving guardian (EV-04, EV-20).
    effect: absolute-bar
    lift: none
    applies: >-
      (maybe(f.isChild) && may(f.childSituation, ['separated', 'unaccompanied'])) || against('EV-20')
    met: >-
      is(f.careArrangement, ['confirmed']) && (is(f.familyAssessment, ['positive']) || is(f.receivingGuardian, ['yes'])) && ev('EV-04') && ev('EV-20')
    sources:
      - { instrument: RD, article: '10(2)' }
      - { instrument: TQ }
      - { instrument: CRC, article: '20' }
      - { instrument: GC, article: '6, 22, 23' }
      - { instrument: EU, article: '16(2)' }
      - { instrument: ODIHR, article: 'P4' }
