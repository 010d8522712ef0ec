# yaml-language-server: $schema=../rulebook.schema.json
kind: safeguards
group: P2
title: 'Due process'
safeguards:
  - code: SG-16
    title: 'Identification open, enforced return'
    question: 'Is identification still open while the return is enforced?'
    explanation: >-
      Nobody may be removed while there are reasonable grounds to believe that he or she was trafficked and identification is not complete.
    remedy: >-
      The final identification decision, and the end of any challenge to it (EV-07).
    effect: absolute-bar
    lift: none
    applies: >-
      enforced && (may(f.identificationStatus, ['not-started', 'indicators-noted', 'reasonable-grounds']) || may(f.identificationChallenge, ['review-pending', 'court-pending']))
    met: false
    sources:
      - { instrument: CETS, article: '10(2)' }
      - { instrument: UNG, article: '2' }
      - { instrument: ODIHR, article: 'P2' }
      - { instrument: 'S.M.' }
  - code: SG-17
    title: 'Identification open, own wish'
    question: 'Is identification still open while the person wishes to go?'
    explanation: >-
      A person who goes home early must not lose the status and the rights that identification would give.
    remedy: >-
      The identification record secured so that it can be finished in absence (EV-07), explained in counselling (EV-13).
    effect: blocks
    lift: none
    applies: >-
      mayOwn && (may(f.identificationStatus, ['not-started', 'indicators-noted', 'reasonable-grounds']) || may(f.identificationChallenge, ['review-pending', 'court-pending']))
    met: >-
      ev('EV-07') && ev('EV-13')
    sources:
      - { instrument: CETS, article: '10' }
      - { instrument: ODIHR, article: 'P2' }
  - code: SG-18
    title: 'Reflection period not given or running, enforced return'
    question: 'Was no reflection period given, or is it running, while the return is enforced?'
    explanation: >-
      Every possible victim has at least thirty days to recover and decide; no removal may be enforced before they are over.
    remedy: >-
      The period offered and ended, or waived informed and after counselling (EV-08).
    effect: absolute-bar
    lift: none
    applies: >-
      enforced && may(f.reflectionStatus, ['not-offered', 'running'])
    met: false
    sources:
      - { instrument: CETS, article: '13(1)' }
      - { instrument: 'EU 2004/81', article: '6' }
      - { instrument: 'O.T.E.' }
      - { instrument: ODIHR, article: 'P2' }
  - code: SG-19
    title: 'Reflection period, own wish'
    question: 'Does the person know the reflection period and still want to go?'
    explanation: >-
      The period belongs to the person, who may leave before it ends but only knowing what is given up.
    remedy: >-
      A signed, informed waiver or use of the period (EV-08) after counselling (EV-13); it may be taken back any day.
    effect: blocks
    lift: none
    applies: >-
      mayOwn && may(f.reflectionStatus, ['not-offered', 'running'])
    met: >-
      ev('EV-08') && ev('EV-13')
    sources:
      - { instrument: CETS, article: '13' }
      - { instrument: ODIHR, article: 'P2' }
  - code: SG-20
    title: 'Asylum'
    question: 'Is an asylum wish, claim or appeal open, or is protection held?'
    explanation: >-
      While protection is asked for, nobody is returned to the country of origin; while it is held, nobody is returned there against their wish. Nothing is shared with its authorities.
    remedy: >-
      A final answer to the claim, its informed end by the person (EV-09, EV-11), or its written take-over by the State responsible under the EU asylum rules. An agreement with any other country does not suffice.
    effect: absolute-bar
    lift: none
    applies: >-
      (may(f.asylumStatus, ['wishes-to-claim', 'pending', 'appeal-pending']) && !toResponsibleState) || (enforced && may(f.asylumStatus, ['protected']))
    met: false
    sources:
      - { instrument: RC, article: '33' }
      - { instrument: CETS, article: '40(4)' }
      - { instrument: PP, article: '14' }
      - { instrument: EU, article: '11(6)' }
      - { instrument: EU, article: '11a(2)', from: '2026-07-15' }
      - { instrument: 'UNHCR 7' }
      - { instrument: 'GRETA 2020' }
  - code: SG-21
    title: 'Legal basis'
    question: 'Is an appeal or its time limit open, an interim measure in force, or no enforceable decision there?'
    explanation: >-
      A removal without an enforceable decision, or ahead of a court that was asked, is unlawful and cannot be undone.
    remedy: >-
      An enforceable decision, the end of every remedy with suspensive effect, and no interim measure (EV-10).
    effect: absolute-bar
    lift: none
    # Stricter than article 68(3) of the Asylum Procedure Regulation, under which an appeal does not always suspend removal.
    applies: >-
      enforced && (may(f.appealStatus, ['time-limit-running', 'pending']) || maybe(f.interimMeasure) || may(f.returnDecision, ['none', 'issued', 'suspended', 'annulled']))
    met: false
    sources:
      - { instrument: ECHR, article: '13, 34' }
      - { instrument: 'ECHR-P7', article: '1' }
      - { instrument: ICCPR, article: '13' }
      - { instrument: RD, article: '9, 12, 13' }
      - { instrument: RR, article: '5, 11' }
  - code: SG-22
    title: 'Legal aid and interpretation given before the decision'
    question: 'Were legal aid and interpretation given before the decision?'
    explanation: >-
      Rights that were never explained in a language understood were never available.
    remedy: >-
      Legal advice by a lawyer independent of the authority, in a language understood (EV-11).
    effect: blocks
    lift: none
    applies: true
    met: >-
      is(f.legalAidGiven, ['yes']) && ev('EV-11') && !against('EV-10')
    sources:
      - { instrument: CETS, article: '12(1), 15(2)' }
      - { instrument: EU, article: '12(2)' }
      - { instrument: RD, article: '13(4)' }
      - { instrument: RR }
      - { instrument: ODIHR, article: 'P2' }
  - code: SG-23
    title: 'Informed consent'
    question: 'Is there informed consent: own language, capacity, time, independent advice?'
    explanation: >-
      Only a choice that was understood, advised, unhurried and free is a choice. Anything less counts as enforced.
    remedy: >-
      Consent (EV-12) after independent counselling (EV-13), understood, with at least seven days to decide.
    effect: blocks
    lift: none
    applies: mayOwn
    met: >-
      is(f.consentStatus, ['given']) && is(f.consentUnderstood, ['yes']) && is(f.independentCounselling, ['yes']) && is(f.timeToDecide, ['yes']) && is(f.canDecide, ['yes']) && ev('EV-12') && ev('EV-13')
    sources:
      - { instrument: PP, article: '8(2)' }
      - { instrument: CETS, article: '16(2)' }
      - { instrument: CRPD, article: '12' }
      - { instrument: 'IOM 2007' }
      - { instrument: ODIHR, article: 'P2' }
  - code: SG-24
    title: 'Free choice'
    question: 'Was detention, threat or money used to obtain agreement?'
    explanation: >-
      Agreement given behind bars or under pressure is not free, and people in detention rarely say so to their guards. Having to stay at a border site or in a transit zone counts as detention. With signs of coercion, the return counts as enforced.
    remedy: >-
      Independent counselling in private, without detention staff, must examine whether the choice is free (EV-13). Coercion prevents approval.
    effect: blocks
    lift: none
    applies: maybe(f.coercionSigns) || maybe(f.detained)
    met: >-
      is(f.coercionSigns, ['no']) && ev('EV-13')
    sources:
      - { instrument: ODIHR, article: 'P2' }
      - { instrument: UNP, article: '7' }
      - { instrument: UNG, article: '6' }
      - { instrument: ECHR, article: '5' }
      - { instrument: 'M.A.' }
      - { instrument: RBPR, article: '4(2)' }
      - { instrument: 'IOM 2007' }
  - code: SG-25
    title: 'Non-punishment'
    question: 'Are there charges, fines, records or an entry ban for compelled acts?'
    explanation: >-
      Victims must not be punished for what they were made to do; an unreviewed charge or ban follows them home and keeps them from coming back to court.
    remedy: >-
      A non-punishment review (EV-33) and a senior note (EV-34).
    effect: senior-review
    lift: senior-note
    applies: maybe(f.compelledOffences) || maybe(f.entryBan) || against('EV-33')
    met: >-
      ev('EV-33') && ev('EV-34')
    sources:
      - { instrument: CETS, article: '26' }
      - { instrument: EU, article: '8', verify: true }
      - { instrument: 'V.C.L.' }
      - { instrument: RD, article: '11(3)' }
      - { instrument: RR, article: '8' }
      - { instrument: UNP, article: '7' }
