# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P7
title: 'Co-operation and monitoring'
safeguards:
  - code: SG-41
    title: 'Unmarked papers'
    question: 'Is there a valid document that betrays nothing, and a right to enter?'
    explanation: >-
      A stamp or a special paper tells everybody at the border what happened to the person; without admission there is no arrival.
    remedy: >-
      A document check (EV-28): valid or emergency document, no marking, admission to the destination for everybody who travels.
    effect: blocks
    lift: none
    applies: true
    met: >-
      is(f.travelDocument, ['valid', 'emergency']) && is(f.documentMarking, ['no']) && is(f.destinationAdmission, ['national', 'permanent-right', 'temporary-right']) && ev('EV-28')
    sources:
      - { instrument: PP, article: '8(4)' }
      - { instrument: CETS, article: '16(4)' }
      - { instrument: ODIHR, article: 'P7' }
  - code: SG-42
    title: 'Silence towards authorities'
    question: 'Was nothing about the trafficking or an asylum application, even a refused one, disclosed to authorities without consent?'
    explanation: >-
      What a State tells the authorities of the destination cannot be taken back, and reaches those who should not know.
    remedy: >-
      A disclosure check (EV-29): nothing but identity was sent, or more with consent of the person.
    effect: blocks
    lift: none
    applies: true
    met: >-
      (is(f.disclosureToOrigin, ['none', 'identity-only']) || (is(f.disclosureToOrigin, ['with-consent']) && is(f.shareWithOriginAuthorities, ['yes']))) && ev('EV-29')
    sources:
      - { instrument: CETS, article: '11' }
      - { instrument: PP, article: '6(1)' }
      - { instrument: GDPR, article: '9, 49' }
      - { instrument: 'UNHCR 2005' }
      - { instrument: APR, article: '7(2)' }
      - { instrument: ODIHR, article: 'P7' }
  - code: SG-43
    title: 'Follow-up'
    question: 'Was monitoring offered and chosen, a safe contact agreed, and the handover consented to?'
    explanation: >-
      Return is monitored at the choice of the person, through a way of contact that endangers nobody.
    remedy: >-
      The choices of the person on monitoring and data sharing recorded (EV-30).
    effect: blocks
    lift: none
    applies: true
    met: >-
      is(f.monitoringChoice, ['accepted', 'declined']) && is(f.shareWithPartner, ['yes']) && ev('EV-30')
    sources:
      - { instrument: RD, article: '8(6)' }
      - { instrument: RR, article: '12' }
      - { instrument: ODIHR, article: 'P7' }
      - { instrument: 'IOM 2019' }
