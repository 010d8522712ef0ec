# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P5
title: 'Durable solution without further harm'
safeguards:
  - code: SG-33
    title: 'Orientation'
    question: 'After a long absence or without a safe network: was there contact with the caseworker before travel?'
    explanation: >-
      A person who knows nobody any more arrives alone. One conversation before travel changes the first weeks.
    remedy: >-
      Case management by a named caseworker confirmed (SV-23).
    effect: advisory
    lift: none
    applies: notshown(f.networkAtDestination) || over(f.yearsAway, 4)
    met: >-
      svc('SV-23')
    sources:
      - { instrument: 'IOM 2019' }
      - { instrument: ODIHR, article: 'P5' }
  - code: SG-34
    title: 'Confirmed support'
    question: 'Is every required service confirmed for the planned date?'
    explanation: >-
      Support promised is not support. Without a confirmed place, care and contact on the day of arrival nobody is sent.
    remedy: >-
      A partner confirms each required service for the travel window.
    effect: absolute-bar
    lift: none
    applies: true
    met: r.requiredServicesConfirmed
    sources:
      - { instrument: CETS, article: '16(5), 16(6)' }
      - { instrument: UNG, article: '6' }
      - { instrument: ODIHR, article: 'P5' }
  - code: SG-35
    title: 'Journey and reception'
    question: 'Is the route safe, the escort proper, and does somebody meet the person?'
    explanation: >-
      People vanish between arrival gate and town. Enforcement escorts mark them, unsafe routes expose them.
    remedy: >-
      A travel and reception plan for the planned date (EV-22) with a safe route, no enforcement escort and a named person who meets.
    effect: blocks
    lift: none
    applies: true
    met: >-
      is(f.arrivalMet, ['yes']) && is(f.escortType, ['none', 'social', 'medical']) && is(f.transitConcern, ['no']) && ev('EV-22')
    sources:
      - { instrument: CETS, article: '16(2)' }
      - { instrument: PP, article: '8(2)' }
      - { instrument: ODIHR, article: 'P5' }
  - code: SG-36
    title: 'Continuity of treatment'
    question: 'Does treatment go on without a gap?'
    explanation: >-
      Interrupted medicine, therapy or substitution endangers life and drives people back to whoever offers relief.
    remedy: >-
      Continuity arranged: provider, first appointment, medicine for thirty days, cost covered (EV-23).
    effect: blocks
    lift: L1
    applies: >-
      maybe(f.treatmentOngoing) || maybe(f.mentalHealthCondition) || maybe(f.substanceDependence) || against('EV-16') || against('EV-23')
    met: >-
      ev('EV-23') && !against('EV-16')
    sources:
      - { instrument: RD, article: '5' }
      - { instrument: RR, article: '4', from: '2026-10-16' }
      - { instrument: ICESCR, article: '12' }
      - { instrument: 'IOM 2007' }
  - code: SG-37
    title: 'Special needs'
    question: 'Are special needs met: disability, age, pregnancy, LGBTI, minority?'
    explanation: >-
      General services fail people with particular needs, and may expose them.
    remedy: >-
      A special-needs plan agreed with the person (EV-24). After a finding that the person cannot decide (EV-32), a new one.
    effect: blocks
    lift: L1
    applies: >-
      maybe(f.disability) || may(f.ageBand, ['60-plus']) || may(f.pregnancy, ['early', 'late', 'recent-birth']) || is(f.exposedGroup, ['yes']) ||
      against('EV-24') || against('EV-32')
    met: >-
      ev('EV-24')
    sources:
      - { instrument: CRPD, article: '16' }
      - { instrument: EU, article: '11(7)' }
      - { instrument: CETS, article: '12(7)' }
      - { instrument: Yogyakarta, article: '23' }
