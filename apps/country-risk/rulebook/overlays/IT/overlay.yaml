# yaml-language-server: $schema=../../rulebook.schema.json
# Applies to returns by Italian authorities, on top of the core. Covers only the cited sources, not the rest of Italian law.
kind: overlay
state: IT
title: 'Italy: persons who may not be expelled'
adds:
  - code: SG-IT-01
    group: P1
    title: 'No enforced return in pregnancy or after birth'
    question: 'Is the person pregnant, the mother of a baby under six months, or the cohabiting husband of either?'
    explanation: >-
      Italian law forbids the expulsion of a pregnant woman, and of the mother of a newborn child whom she cares for, for six months
      after the birth; fitness to travel does not lift that. The Constitutional Court extended the ban to the husband who lives
      with her.
    remedy: >-
      None while the ban applies: the return must be postponed. A voluntary return is not an expulsion.
    effect: absolute-bar
    lift: none
    applies: >-
      enforced && (may(f.pregnancy, ['early', 'late', 'recent-birth']) || maybe(f.newParent))
    met: false
    sources:
      - { instrument: IT TUI, article: '19(2)(d)' }
      - { instrument: IT 376/2000 }
  - code: SG-IT-02
    group: P4
    title: 'No enforced return of a child without its parent'
    question: 'Is this a child who would not follow an expelled parent or carer?'
    explanation: >-
      Italian law forbids the expulsion of foreigners under eighteen; the one exception is the right to follow a parent or carer who is
      expelled. No exception applies to an unaccompanied child.
    remedy: >-
      None while the person is a child. Seek a durable solution in Italy, or a voluntary return with all safeguards for children (P4).
    effect: absolute-bar
    lift: none
    applies: >-
      enforced && maybe(f.isChild) && may(f.childSituation, ['separated', 'unaccompanied'])
    met: false
    sources:
      - { instrument: IT TUI, article: '19(2)(a)', verify: true }
bibliography:
  IT TUI:
    {
      title: 'Italy, Legislative Decree No. 286 of 25 July 1998 (consolidated act on immigration); art. 13(1), public order and security of the State, is reserved there',
    }
  IT 376/2000: { title: 'Italy, Constitutional Court, judgment No. 376 of 27 July 2000: the ban covers the cohabiting husband' }
