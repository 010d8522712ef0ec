# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: L
title: 'Level-driven (section 7)'
safeguards:
  - code: SG-44
    title: 'High or critical level, or a child'
    question: 'At high or critical level, or for a child: was a case conference held, the person heard, and the senior officer on record?'
    explanation: >-
      Where much speaks against a return, one pair of eyes is not enough: everybody who knows the case sits at one table.
    remedy: >-
      Case-conference minutes (EV-31) and a senior note that answers this safeguard (EV-34).
    effect: senior-review
    lift: senior-note
    applies: >-
      atLeast(r.overall, 'high') || maybe(f.isChild) || against('EV-31') || against('EV-34')
    met: >-
      ev('EV-31') && ev('EV-34') && !against('EV-34')
    sources:
      - { instrument: 'NRM 2022' }
      - { instrument: ODIHR, article: 'P2, P7' }
  - code: SG-45
    title: 'Two grave factors established or more'
    question: 'Two grave factors or more established: is the return enforced?'
    explanation: >-
      With two established grave dangers no enforced return can be made safe enough.
    remedy: >-
      Nothing but the facts: a danger shown to be gone. Otherwise refuse, and look for protection (N-09).
    effect: absolute-bar
    lift: none
    applies: >-
      atLeast(r.individual, 'extreme') && enforced
    met: false
    sources:
      - { instrument: ours }
      - { instrument: ECHR, article: '3, 4' }
      - { instrument: 'UNHCR 7' }
      - { instrument: 'TD&AD' }
  - code: SG-46
    title: 'Critical level and enforced'
    question: 'Critical level and enforced: does the file show why return is nevertheless safe?'
    explanation: >-
      At critical level refusal is the expected answer. Who wants to go on must show, on file, why this person will be safe.
    remedy: >-
      No real risk in the assessment (EV-01), protection in practice (EV-03), a case conference (EV-31) and a senior note (EV-34).
    effect: senior-review
    lift: senior-note
    applies: >-
      atLeast(r.overall, 'critical') && enforced
    met: >-
      is(f.realRiskOfHarm, ['no']) && ev('EV-01') && ev('EV-03') && ev('EV-31') && ev('EV-34')
    sources:
      - { instrument: ours }
      - { instrument: ECHR, article: '3, 4' }
      - { instrument: ODIHR, article: 'P1, P3' }
