# yaml-language-server: $schema=../rulebook.schema.json
# How facts and evidence are read (docs/concepts/risk-review.md, docs/concepts/evidence.md). Which evidence gates which fact is declared
# with the fact itself (libs/contracts, FACTS); here is what the vocabulary cannot say.
kind: reading
definitions:
  # Agreement under pressure is not the person's own wish (M.A. v. Belgium). Mere compliance with a return decision is recorded as
  # `forced`, although article 3(8) of the Return Regulation calls it "voluntary return".
  own: is(f.returnBasis, ['voluntary', 'assisted-voluntary']) && is(f.coercionSigns, ['no'])
  enforced: '!own'
  mayOwn: may(f.returnBasis, ['voluntary', 'assisted-voluntary'])
  # A destination is the person's own country or former home, a responsible State, or else a third country. Unknown reads as the last.
  toResponsibleState: is(f.responsibleStateTransfer, ['yes']) && is(f.euAsylumRules, ['yes'])
  toThirdCountry: "!is(f.ownCountry, ['yes']) && !toResponsibleState"
gates:
  # EV-12 is asked for own-wish values only: a forced return needs no proof of consent to count as forced.
  returnBasis: { evidence: EV-12, values: [voluntary, assisted-voluntary] }
  # That no reflection period was offered is a statement until the record says so: the record may show that it was.
  reflectionStatus: { evidence: EV-08, statementsOnly: [not-offered] }
evidence:
  # Days from the date on the document; kinds not named hold until changed or as long as the record says.
  validDays:
    EV-01: 90
    EV-02: 60
    EV-03: 90
    EV-04: 90
    EV-05: 180
    EV-06: 60
    EV-09: 30
    EV-10: 30
    EV-11: 180
    EV-12: 60
    EV-13: 60
    EV-14: 180
    EV-15: 180
    EV-16: 90
    EV-17: 30
    EV-18: 90
    EV-20: 60
    EV-21: 60
    EV-23: 60
    EV-24: 90
    EV-25: 60
    EV-26: 90
    EV-27: 180
    EV-29: 30
    EV-31: 30
    EV-32: 180
    EV-33: 180
    EV-34: 30
    EV-35: 30
  # Good for the planned date only; without a travel window there is none.
  boundToWindow: [EV-22]
  # Answers only the safeguards it names.
  namesSafeguards: [EV-34]
  # Must exist for every person, for every child; all others concern the principal.
  forEveryPerson: [EV-17, EV-28]
  forEveryChild: [EV-18]
  # For a child, or somebody who may be one, the guardian's to give; a no counts whoever says it.
  givenByGuardian: [EV-12, EV-30]
  # A finding against anybody who travels is one against the return, until a later one of its kind speaks for that person.
  againstAnybody: true
  # Days are those of UTC, and east of Greenwich a paper of tonight bears tomorrow's date: a finding against does not wait for it.
  againstAtOnce: true
  # Not by somebody's word, nor by taking the child off the list whom it is about, nor by an analyst's note that knows nothing of the file.
  answeredByPaperOnly: true
  # While a finding of the second kind stands, only a paper of the first kind that was made in knowledge of it counts.
  saysNothingOfLaterFinding:
    EV-24: EV-32
  # Falls with a later crisis event once the region is affected, or with one in a transit country.
  fallsWithCrisis: [EV-01]
  # A paper that was dated ahead knows no more than one of the day on which it was filed, and falls as that does.
  overtakenAsFiled: true
  # Dated before a crisis in force at the place, it does not count while that crisis lasts.
  saysNothingOfLaterCrisis: [EV-06]
  # Dated before a non-return advisory in force was known, these do not count within those safeguards: nobody can have spoken of it.
  saysNothingOfLaterAdvisory:
    EV-13: [SG-13]
    EV-34: [SG-13]
  # Likewise when dated before a dimension of the destination became high, extreme or unknown: the levels may be the same, what was weighed is not.
  saysNothingOfLaterWorsening:
    EV-34: [SG-10, SG-15, SG-44, SG-46, SG-48, SG-49, SG-50]
  # Whatever its date, a senior note answers only a worsening that came before it was written.
  worseningByMoment: true
  # And only an advisory that was entered before it was written.
  advisoryByMoment: true
review:
  # T-02, days of validity of a completed review.
  validDays: 30
  # A child that travels along, or may, makes the return one of a child: four eyes, the long objection window, the closer follow-up.
  childrenAlong: true
  # A region note makes no revision, with which a lift would fall: the review says that there is one, and the lift falls by that.
  notesAgainstLifts: true
