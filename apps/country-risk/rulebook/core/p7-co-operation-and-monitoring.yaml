# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P7
title: 'Co-operation and monitoring'
safeguards:
  - code: SG-41
    title: 'Unmarked papers'
    question: 'Does the person have the right to enter, and a valid travel document that does not reveal victim status?'
    explanation: >-
      A stamp or special document can identify the person as a victim at the border. The destination must also admit them.
    remedy: >-
      A document check (EV-28) showing that every traveller has an unmarked valid or emergency travel document and will be admitted.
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
    question: 'Has information about the trafficking and any asylum application, even a refused one, been withheld from the country of origin, unless the person consented?'
    explanation: >-
      A disclosure to authorities at the destination cannot be reversed, and may reach the traffickers or the community.
    remedy: >-
      A disclosure check (EV-29) showing that at most identity data was sent, or that the person consented to any further disclosure.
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
    question: 'Has the person decided on post-return monitoring, a safe way to be contacted, and data sharing with the partner?'
    explanation: >-
      Post-return monitoring is voluntary, and must use a means of contact that puts no one at risk.
    remedy: >-
      A record of the person's choices on monitoring and data sharing (EV-30).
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
