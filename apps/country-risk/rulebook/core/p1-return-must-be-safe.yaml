# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P1
title: 'Return must be safe'
safeguards:
  - code: SG-01
    title: 'Non-refoulement'
    question: 'Is there a real risk of persecution, torture, slavery or other serious harm?'
    explanation: >-
      Nobody may be sent, or helped to go, where there are substantial grounds to believe that serious harm awaits. The rule is absolute: no interest weighs against it and no consent repairs it.
    remedy: >-
      An individual risk assessment (EV-01) must examine whether there is a real risk. If there is, refuse the return and refer the person for protection (N-09).
    effect: absolute-bar
    lift: none
    applies: true
    met: >-
      is(f.realRiskOfHarm, ['no']) && ev('EV-01')
    sources:
      - { instrument: CAT, article: '3' }
      - { instrument: ICCPR, article: '7' }
      - { instrument: RC, article: '33' }
      - { instrument: ECHR, article: '2, 3, 4' }
      - { instrument: Soering }
      - { instrument: Chahal }
      - { instrument: Saadi }
      - { instrument: CETS, article: '40(4)' }
      - { instrument: PP, article: '14' }
  - code: SG-02
    title: 'Individual assessment'
    question: 'Has somebody qualified assessed this person for this place, after a safe chance to speak?'
    explanation: >-
      Danger after trafficking is individual. A general picture of the country says nothing about the traffickers, debts and family of this person, and people speak only where they are safe.
    remedy: >-
      An assessment of this person for this region (EV-01), made after a safe opportunity to disclose (EV-13).
    effect: blocks
    lift: none
    applies: true
    # An assessment says "safe", or "safe with the measures of the safety plan": it does not outlast a finding that there are none.
    met: >-
      is(f.assessmentStatus, ['done']) && is(f.disclosureOpportunity, ['yes']) && ev('EV-01') && !against('EV-02')
    sources:
      - { instrument: ODIHR, article: 'P1' }
      - { instrument: CETS, article: '16(2)' }
      - { instrument: UNP, article: '11' }
      - { instrument: UNG, article: '6' }
      - { instrument: Rantsev }
      - { instrument: Ararat }
  - code: SG-03
    title: 'Traffickers near'
    question: 'Are traffickers, or contacts of theirs, at the destination or able to find the person?'
    explanation: >-
      Traffickers who wait at the destination, or know the home, family or phone of the person, are the most common way back into exploitation.
    remedy: >-
      A safety plan (EV-02), protection confirmed in practice (EV-03) and a partner for protection liaison (SV-18).
    effect: blocks
    lift: none
    applies: maybe(f.traffickersAtDestination) || maybe(f.traffickersCanLocate)
    met: >-
      ev('EV-02') && ev('EV-03') && svc('SV-18')
    sources:
      - { instrument: ECHR, article: '4' }
      - { instrument: Rantsev }
      - { instrument: CETS, article: '12(2), 16(5)' }
      - { instrument: 'UNHCR 7' }
  - code: SG-04
    title: 'Debt'
    question: 'Will somebody collect a debt?'
    explanation: >-
      A debt claimed by traffickers or lenders tied to them is a tool of control: the person is found, threatened and made to work it off again.
    remedy: >-
      A safety plan (EV-02) and protection liaison at the destination (SV-18).
    effect: blocks
    lift: L1
    applies: maybe(f.debtOutstanding)
    met: >-
      ev('EV-02') && svc('SV-18')
    sources:
      - { instrument: 'SC 1956', article: '1(a)' }
      - { instrument: 'UNHCR 7' }
      - { instrument: ODIHR, article: 'P1' }
  - code: SG-05
    title: 'Reprisals'
    question: 'Were there threats, or testimony against a network?'
    explanation: >-
      Those who escaped, did not pay or spoke to the police are punished as an example, and so are their relatives.
    remedy: >-
      A safety plan (EV-02), protection confirmed in practice (EV-03) and protection liaison (SV-18).
    effect: blocks
    lift: none
    applies: >-
      maybe(f.threatsReceived) || (maybe(f.gaveInformation) && maybe(f.organisedNetwork))
    met: >-
      ev('EV-02') && ev('EV-03') && svc('SV-18')
    sources:
      - { instrument: CETS, article: '28' }
      - { instrument: PP, article: '6(5)' }
      - { instrument: UNTOC, article: '24' }
      - { instrument: EU, article: '12' }
  - code: SG-06
    title: 'Family involved'
    question: 'Did relatives recruit, sell or profit?'
    explanation: >-
      Where the family took part, "return home" means return to a trafficker.
    remedy: >-
      A family assessment (EV-04), a safety plan (EV-02) and a place to live away from the family: shelter, a child placement, or own safe housing in another viable region.
    effect: blocks
    lift: none
    applies: maybe(f.familyInvolved) || against('EV-04')
    met: >-
      ev('EV-04') && ev('EV-02') && (svcAny(['SV-03', 'SV-12']) || (is(f.safeHousing, ['yes']) && is(f.relocationViable, ['yes'])))
    sources:
      - { instrument: CETS, article: '16(7)' }
      - { instrument: ODIHR, article: 'P4, P5' }
      - { instrument: 'UNHCR 7' }
  - code: SG-07
    title: 'Stigma and violence'
    question: 'Is there honour, partner or community violence, or rejection?'
    explanation: >-
      Violence or expulsion by partner, kin or community leaves a person without shelter and easy to recruit again.
    remedy: >-
      A safety plan (EV-02) and a safe place: shelter (SV-03), a child placement (SV-12) or own safe housing.
    effect: blocks
    lift: none
    applies: >-
      maybe(f.honourViolenceRisk) || maybe(f.partnerViolenceRisk) || maybe(f.ostracismRisk)
    met: >-
      ev('EV-02') && (svcAny(['SV-03', 'SV-12']) || is(f.safeHousing, ['yes']))
    sources:
      - { instrument: IC, article: '61' }
      - { instrument: CEDAW, article: '2' }
      - { instrument: 'GR 38' }
      - { instrument: 'TD&AD' }
  - code: SG-08
    title: 'Criminalisation'
    question: 'Can the person be punished there for what was done to her or him?'
    explanation: >-
      Trafficked people are prosecuted abroad for prostitution, illegal exit, false papers or same-sex acts that they were forced into.
    remedy: >-
      A lawyer who knows the law of the destination must examine the risk (EV-05). The return cannot be approved while it exists.
    effect: blocks
    lift: none
    applies: maybe(f.criminalisationRisk)
    met: >-
      is(f.criminalisationRisk, ['no']) && ev('EV-05')
    sources:
      - { instrument: CETS, article: '26' }
      - { instrument: UNP, article: '7' }
      - { instrument: ODIHR, article: 'P1' }
  - code: SG-09
    title: 'Region'
    question: 'Is this a return to where recruitment took place or to a place that an analyst warns of, or is the place unknown?'
    explanation: >-
      Returning to the place of recruitment returns a person to the recruiter; an unknown place cannot be assessed at all. A warning holds until an analyst answers it with a later note.
    remedy: >-
      A region note (EV-06), and one of three: a return to a viable region other than that of recruitment; traffickers shown to be absent and unable to locate the person; or, for a return of the person's own wish, a safety plan (EV-02), protection in practice (EV-03) and protection liaison (SV-18).
    effect: blocks
    lift: L1
    applies: maybe(f.recruitedInReturnRegion) || may(f.destinationRegion) || maybe(c.placeWarned) || against('EV-06')
    met: >-
      ev('EV-06') && ((is(f.relocationViable, ['yes']) && is(f.recruitedInReturnRegion, ['no'])) ||
      (is(f.traffickersAtDestination, ['no']) && is(f.traffickersCanLocate, ['no'])) ||
      (own && ev('EV-02') && ev('EV-03') && svc('SV-18')))
    sources:
      - { instrument: CETS, article: '16(1), 16(2)' }
      - { instrument: 'UNHCR IFA' }
      - { instrument: 'TD&AD' }
      - { instrument: HD }
  - code: SG-10
    title: 'Weak protection'
    question: 'Is State protection doubtful or the anti-trafficking response weak?'
    explanation: >-
      Where police and courts cannot or will not protect, private support carries the whole weight; somebody senior must answer why that is enough for this person.
    remedy: >-
      Protection available in practice (EV-03) and a senior note that answers this safeguard (EV-34).
    effect: senior-review
    lift: senior-note
    applies: >-
      notshown(f.stateProtection) || atLeast(c.D2, 'high') || atLeast(c.D3, 'high')
    met: >-
      ev('EV-03') && ev('EV-34')
    sources:
      - { instrument: Rantsev }
      - { instrument: 'UNHCR 7' }
      - { instrument: ODIHR, article: 'P1' }
  - code: SG-11
    title: 'Crisis now'
    question: 'Does a conflict flare-up or disaster touch the region or the route?'
    explanation: >-
      A crisis overtakes every earlier assessment: shelters close, roads are cut, recruiters follow the displaced.
    remedy: >-
      A region note (EV-06) that shows region and route not to be affected. Whether there is a crisis at all has to be certain first.
    effect: blocks
    lift: none
    applies: maybe(c.crisisEvent)
    met: >-
      ev('EV-06') && is(c.regionAffected, ['no'])
    sources:
      - { instrument: ECHR, article: '3' }
      - { instrument: Sufi }
      - { instrument: ODIHR, article: 'P1' }
  - code: SG-12
    title: 'Non-return advisory, enforced return'
    question: 'Does a non-return advisory stand while the return is enforced?'
    explanation: >-
      UNHCR asks States not to return people to a place only where the situation itself makes return unsafe.
    remedy: >-
      Nothing but the end of the advisory. The return cannot be enforced while it stands.
    effect: absolute-bar
    lift: none
    applies: maybe(c.nonReturnAdvisory) && enforced
    met: false
    sources:
      - { instrument: RC, article: '33' }
      - { instrument: 'UNHCR positions' }
  - code: SG-13
    title: 'Non-return advisory, own wish'
    question: 'Does a non-return advisory stand while the person wishes to go?'
    explanation: >-
      People may choose to go home even so, and need to know what the advisory says about the place before they do.
    remedy: >-
      A region note (EV-06), counselling that covers the advisory (EV-13) and a senior note (EV-34).
    effect: senior-review
    lift: senior-note
    applies: maybe(c.nonReturnAdvisory) && mayOwn
    met: >-
      ev('EV-06') && ev('EV-13') && ev('EV-34')
    sources:
      - { instrument: 'UNHCR positions' }
      - { instrument: UDHR, article: '13(2)' }
  - code: SG-14
    title: 'Suspended'
    question: 'Are returns to the destination suspended by an authority, a court or a monitor?'
    explanation: >-
      A general stop binds every single case until it is lifted by whoever ordered it.
    remedy: >-
      Nothing but the end of the suspension.
    effect: blocks
    lift: none
    applies: maybe(c.returnsSuspended)
    met: false
    sources:
      - { instrument: RD, article: '9' }
      - { instrument: RR, article: '11' }
      - { instrument: ODIHR, article: 'P1, P3' }
  - code: SG-15
    title: 'Profile incomplete'
    question: 'Are indicators of the destination missing or stale?'
    explanation: >-
      A profile with gaps reads milder than the place is. Somebody must look at what is missing before relying on it.
    remedy: >-
      The missing indicators; or a region note (EV-06) and a senior note (EV-34) that answer for the gap.
    effect: senior-review
    lift: senior-note
    applies: >-
      is(c.profileIncomplete, ['yes'])
    met: >-
      ev('EV-06') && ev('EV-34')
    sources:
      - { instrument: ours }
      - { instrument: ODIHR, article: 'P1' }
  - code: SG-48
    title: 'Enforced return to a third country'
    question: 'Is the person to be removed to a third country?'
    explanation: >-
      A third country is neither the person's own country or former home, nor the State responsible for the asylum claim. The person may be detained there, or sent on to the country of origin.
    remedy: >-
      A risk assessment (EV-01) that covers detention and onward removal, and a senior note that answers this safeguard (EV-34).
    effect: senior-review
    lift: senior-note
    applies: enforced && toThirdCountry
    met: >-
      is(f.onwardRiskAssessed, ['yes']) && ev('EV-01') && ev('EV-34')
    sources:
      - { instrument: RR, article: '3(3), 4, 14', from: '2026-10-16' }
      - { instrument: RC, article: '33' }
      - { instrument: ECHR, article: '3' }
      - { instrument: ours }
  - code: SG-49
    title: 'Own wish, to the region of recruitment'
    question: 'Does the person wish to return to the region of recruitment, where traffickers may be present or able to locate them?'
    explanation: >-
      People may choose to go home, and should not be kept waiting. A senior officer checks that the safety plan answers the danger. A real risk of serious harm still bars the return (SG-01).
    remedy: >-
      A safety plan (EV-02) and a senior note that answers this safeguard (EV-34).
    effect: senior-review
    lift: senior-note
    applies: >-
      mayOwn && maybe(f.recruitedInReturnRegion) && (maybe(f.traffickersAtDestination) || maybe(f.traffickersCanLocate))
    met: >-
      ev('EV-02') && ev('EV-34')
    sources:
      - { instrument: CETS, article: '16(1), 16(2)' }
      - { instrument: UDHR, article: '13(2)' }
      - { instrument: ours }
  - code: SG-50
    title: 'Enforced return towards the traffickers'
    question: 'Is the person to be removed to a country where they were exploited, or where traffickers are present or can locate them?'
    explanation: >-
      A country that rates as safe can be dangerous for this person. That also holds for a transfer to the State responsible for an asylum claim.
    remedy: >-
      A senior note that answers the danger from the traffickers (EV-34).
    effect: senior-review
    lift: senior-note
    applies: >-
      enforced && (maybe(f.exploitedAtDestination) || maybe(f.traffickersAtDestination) || maybe(f.traffickersCanLocate))
    met: >-
      ev('EV-34')
    sources:
      - { instrument: CETS, article: '16(2)' }
      - { instrument: 'GRETA 2020', verify: true }
      - { instrument: ours }
