# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P3
title: 'Protection measures when return is not an option'
safeguards:
  - code: SG-26
    title: 'Alternatives'
    question: 'Were residence grounds and other solutions examined and explained?'
    explanation: >-
      Return is one of several durable solutions and the last to be enforced. A person who does not know the others has not chosen.
    remedy: >-
      A review of residence grounds and other solutions, explained to the person (EV-14); enforced returns only where no residence option is left.
    effect: blocks
    lift: none
    applies: true
    met: >-
      is(f.alternativesReviewed, ['yes']) && (own || is(f.residenceOption, ['none'])) && ev('EV-14')
    sources:
      - { instrument: CETS, article: '14' }
      - { instrument: UNP, article: '11' }
      - { instrument: PP, article: '7' }
      - { instrument: RD, article: '6(4)' }
      - { instrument: RR }
      - { instrument: 'EU 2004/81', article: '8' }
      - { instrument: ODIHR, article: 'P3' }
  - code: SG-27
    title: 'Family and private life'
    question: 'Who is left behind?'
    explanation: >-
      A partner, a child or somebody who depends on the person may stay in this country; separating them needs its own assessment.
    remedy: >-
      An assessment of family and private life, with the children left behind (EV-15).
    effect: blocks
    lift: L1
    applies: maybe(f.familyInHostCountry) || maybe(f.soleCarerInHost) || against('EV-15')
    met: >-
      ev('EV-15')
    sources:
      - { instrument: ECHR, article: '8' }
      - { instrument: CRC, article: '9, 10' }
      - { instrument: RD, article: '5' }
      - { instrument: RR, article: '4', from: '2026-10-16' }
      - { instrument: Jeunesse }
  - code: SG-28
    title: 'Serious illness without treatment in reach'
    question: 'Is there a serious illness without treatment in reach?'
    explanation: >-
      Removal of a seriously ill person to a place without accessible treatment can itself be inhuman treatment. That includes a rapid, significant and permanent increase in pain.
    remedy: >-
      Treatment that exists and that this person can reach and afford (EV-23), or a finding that the illness is not serious (EV-16).
    effect: absolute-bar
    lift: none
    applies: maybe(f.seriousIllness) && notshown(f.treatmentAccessible)
    met: false
    sources:
      - { instrument: ECHR, article: '3' }
      - { instrument: Paposhvili }
      - { instrument: Savran }
      - { instrument: RD, article: '5, 9' }
      - { instrument: RR, article: '11' }
      - { instrument: C-69/21 }
  - code: SG-29
    title: 'Fit to travel, including pregnancy and self-harm risk'
    question: 'Is the person fit to travel, also with regard to pregnancy and self-harm risk?'
    explanation: >-
      Nobody travels against a medical finding, or without one. Late pregnancy and a risk of self-harm need a specialist for this very journey.
    remedy: >-
      A fitness certificate for everybody who travels (EV-17), and a specialist opinion (EV-35) where pregnancy or self-harm risk ask for it.
    effect: absolute-bar
    lift: none
    applies: true
    met: >-
      is(f.travelFitness, ['fit', 'fit-with-conditions']) && ev('EV-17') && (is(f.pregnancy, ['no', 'early']) || ev('EV-35')) && (is(f.selfHarmRisk, ['no']) || ev('EV-35')) &&
      !against('EV-35')
    sources:
      - { instrument: ECHR, article: '2, 3' }
      - { instrument: RD, article: '5, 9(2)' }
      - { instrument: RR, article: '11' }
      - { instrument: ODIHR, article: 'P1' }
  - code: SG-51
    title: 'Private life after a long stay'
    question: 'Is the return enforced after five years or more abroad?'
    explanation: >-
      Work, friendships and care built up over years are private life, also for a person without family here. The five years are this project's threshold.
    remedy: >-
      The reasons for the decision must weigh the person's private life. No document replaces that.
    effect: advisory
    lift: none
    applies: enforced && over(f.yearsAway, 4)
    met: false
    sources:
      - { instrument: ECHR, article: '8' }
      - { instrument: C-69/21 }
      - { instrument: ours }
