# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P6
title: 'Access to effective remedies'
safeguards:
  - code: SG-38
    title: 'Proceedings'
    question: 'Is the presence of the person needed here for proceedings?'
    explanation: >-
      A case collapses, and with it protection and compensation, when the victim has been sent away.
    remedy: >-
      A statement of prosecutor or court that presence is not needed, or how testimony is given from abroad (EV-25).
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
    question: 'Is witness protection needed, also over there?'
    explanation: >-
      Protection that ends at the border ends where the danger begins.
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
    question: 'Are compensation, wages and restitution decided, or able to go on from abroad?'
    explanation: >-
      Claims end in practice when the person leaves without advice, a representative and a way to be paid.
    remedy: >-
      A remedies record (EV-27) with claims concluded, continued from abroad, waived informed, or none available.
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
