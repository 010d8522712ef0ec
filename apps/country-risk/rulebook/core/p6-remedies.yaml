# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P6
title: 'Access to effective remedies'
safeguards:
  - code: SG-38
    title: 'Proceedings'
    question: 'Is the person’s presence in the host country required for legal proceedings?'
    explanation: >-
      A prosecution can fail once the victim has left, and with it the victim’s protection and compensation.
    remedy: >-
      A statement by the prosecutor or court that the person's presence is not needed, or on how they will testify from abroad (EV-25).
    effect: blocks
    lift: L1
    applies: >-
      (may(f.proceedings, ['owed', 'investigation', 'trial']) && maybe(f.presenceNeeded)) || against('EV-25')
    met: >-
      ev('EV-25')
    sources:
      - { instrument: PP, article: '8(2)' }
      - { instrument: CETS, article: '16(2)' }
      - { instrument: CETS, article: '14(1)(b)' }
  - code: SG-39
    title: 'Witness protection, also over there'
    question: 'Is witness protection needed, including at the destination?'
    explanation: >-
      The risk to a witness often increases after return, so protection must continue at the destination.
    remedy: >-
      Protection in place or found not needed, in a witness-risk assessment that covers the destination (EV-26).
    effect: blocks
    lift: none
    applies: >-
      may(f.witnessProtection, ['needed']) || (may(f.proceedings, ['owed', 'investigation', 'trial']) && maybe(f.gaveInformation)) ||
      against('EV-26')
    met: >-
      is(f.witnessProtection, ['in-place', 'not-needed']) && ev('EV-26')
    sources:
      - { instrument: CETS, article: '28, 30' }
      - { instrument: UNTOC, article: '24' }
      - { instrument: EU, article: '12(3)' }
  - code: SG-40
    title: 'Remedies'
    question: 'Are claims for compensation, unpaid wages and restitution decided, or can they continue from abroad?'
    explanation: >-
      Claims usually lapse if the person leaves without legal advice, a representative and a way to receive payment.
    remedy: >-
      A remedies record (EV-27) showing that claims are concluded, continue from abroad, were knowingly waived, or are not available.
    effect: blocks
    lift: L1
    applies: true
    met: >-
      is(f.remedyStatus, ['continues-from-abroad', 'concluded', 'waived', 'none-available']) && ev('EV-27')
    sources:
      - { instrument: CETS, article: '15' }
      - { instrument: PP, article: '6(6)' }
      - { instrument: EU, article: '17' }
      - { instrument: Krachunova }
      - { instrument: UNG, article: '9' }
      - { instrument: UNBP }
      - { instrument: ODIHR, article: 'P6' }
