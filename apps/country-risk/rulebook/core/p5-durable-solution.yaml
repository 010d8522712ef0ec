# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P5
title: 'Durable solution without further harm'
safeguards:
  - code: SG-33
    title: 'Orientation'
    question: 'After a long absence, or without a support network, has the person spoken to the caseworker before travel?'
    explanation: >-
      A person with no contacts at the destination is isolated on arrival. Speaking to the caseworker beforehand eases the first weeks of reintegration.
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
    question: 'Is every required service confirmed for the travel dates?'
    explanation: >-
      No return may proceed until accommodation, care and a contact person are confirmed from the day of arrival.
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
    question: 'Is the route safe, is any escort appropriate, and will the person be met on arrival?'
    explanation: >-
      Returnees are vulnerable in transit and on arrival. An enforcement escort draws attention to them, and an unsafe route exposes them to traffickers.
    remedy: >-
      A travel and reception plan for the planned date (EV-22), with a safe route, no enforcement escort and a named contact on arrival.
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
    question: 'Will medical treatment continue without interruption?'
    explanation: >-
      Interrupting medication, therapy or substitution treatment can endanger life and increases vulnerability to exploitation.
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
    question: 'Are specific needs met, such as those linked to disability, age, pregnancy, or LGBTI or minority status?'
    explanation: >-
      General services may not meet the needs of vulnerable persons, and may put them at risk.
    remedy: >-
      A special-needs plan agreed with the person (EV-24). A finding that the person lacks capacity (EV-32) requires a new plan.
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
