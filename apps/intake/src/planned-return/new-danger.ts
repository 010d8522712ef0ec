import { countryOfRegion, UNDER_18 } from '@safeguard/contracts';
import type { CodedPerson, EvidenceKind, FactName, Facts, FieldProblem } from '@safeguard/contracts';
import { GRAVE_FACTORS } from '../facts/grave-facts.js';
import { hers } from './her-papers.js';
import type { Dated, Filing, OfPersons, Paper } from './her-papers.js';

/** A fact, or the places of risk: of these each is a danger by itself. */
type DangerName = FactName | 'placesOfRisk';
type Dangers = Readonly<Partial<Record<DangerName, readonly string[]>>>;

/** What somebody concluded on a paper, and the dangers that it had to weigh. */
interface Conclusion {
  readonly fact: FactName;
  readonly paper: EvidenceKind;
  readonly reassuring: readonly unknown[];
  readonly awaited: string;
  readonly dangers: Dangers;
}

const YES = ['yes'];

/** Domain reference 3.4: a return that she wanted goes on as a forced one only with its bars re-examined. */
const FORCE: Dangers = { returnBasis: ['forced'] };
const NEW_DOCUMENT: Dangers = { travelDocument: ['emergency'] };

/** New only where the file has once said otherwise: to fill in a blank changes no situation. */
export const SITUATIONS: Dangers = { ...FORCE, ...NEW_DOCUMENT };

export interface Situated {
  readonly facts: Facts;
  /** Those of `SITUATIONS` that had another known value in any revision so far. */
  readonly onceOtherwise: readonly FactName[];
  /** Facts that are unknown now and were known in some revision; `placesOfRisk` where any has had one. */
  readonly onceKnown: readonly DangerName[];
}

/** RF-07. */
const WITHOUT_PARENT: Dangers = { childSituation: ['separated', 'unaccompanied'] };

/** She proves to be a child (RF-07, RF-18), or one travels along (F-PR-02). Derived, and so nobody's warning. */
const A_CHILD: Dangers = { isChild: YES, dependentChildren: YES };

/** SG-02, "for this place", and SG-09: where she goes proves to be where she was recruited, or has a place that she must keep away from. */
const A_PLACE: Dangers = { recruitedInReturnRegion: YES, placesOfRisk: [] };

/** Ours. The grave factors RF-01 to RF-07, a child and a place for the assessment (SG-02); what SG-28 and SG-29 name for fitness. */
const TO_SAFETY: Dangers = { ...GRAVE_FACTORS, ...WITHOUT_PARENT, ...A_CHILD, ...A_PLACE, ...FORCE };
const AROUND_BIRTH: Dangers = { pregnancy: ['late', 'recent-birth'] };
const TO_HEALTH: Dangers = { selfHarmRisk: YES, seriousIllness: YES, ...AROUND_BIRTH };

const CONCLUSIONS: readonly Conclusion[] = [
  { fact: 'assessmentStatus', paper: 'EV-01', reassuring: ['done'], awaited: 'outdated', dangers: TO_SAFETY },
  { fact: 'travelFitness', paper: 'EV-17', reassuring: ['fit', 'fit-with-conditions'], awaited: 'not-assessed', dangers: TO_HEALTH },
  // SG-24. The earlier counselling stays: her days to decide (T-13) do not begin anew in a cell.
  { fact: 'coercionSigns', paper: 'EV-13', reassuring: ['no'], awaited: 'unknown', dangers: { detained: YES } },
  // SG-41. The check of a lost passport stays: it still shows her age and her nationality.
  { fact: 'documentMarking', paper: 'EV-28', reassuring: ['no'], awaited: 'unknown', dangers: NEW_DOCUMENT },
];

/** Other papers, and what they had to weigh. */
const FURTHER_PAPERS: readonly { readonly kinds: readonly EvidenceKind[]; readonly dangers: Dangers }[] = [
  { kinds: ['EV-02', 'EV-31', 'EV-34'], dangers: TO_SAFETY },
  // SG-03, SG-04, SG-05, SG-07: no grave factors, but what the safety plan is asked for.
  {
    kinds: ['EV-02'],
    dangers: { traffickersCanLocate: YES, debtOutstanding: YES, gaveInformation: YES, organisedNetwork: YES, ostracismRisk: YES },
  },
  { kinds: ['EV-35'], dangers: TO_HEALTH },
  { kinds: ['EV-18'], dangers: { ...GRAVE_FACTORS, ...WITHOUT_PARENT, ...FORCE } },
  // SG-23, SG-31, SG-35: consent was given and she was heard for going with somebody, and escort and reception were planned for that.
  { kinds: ['EV-12', 'EV-21', 'EV-22'], dangers: WITHOUT_PARENT },
  { kinds: ['EV-08', 'EV-10', 'EV-27'], dangers: FORCE },
  { kinds: ['EV-04', 'EV-20'], dangers: { familyInvolved: YES, honourViolenceRisk: YES } },
  // SG-28, SG-36: treatment for one ailment says nothing of the next.
  {
    kinds: ['EV-23'],
    dangers: { seriousIllness: YES, selfHarmRisk: YES, mentalHealthCondition: YES, substanceDependence: YES, treatmentOngoing: YES },
  },
  // SG-25, SG-27, SG-37: a paper that was made for one of the grounds would answer the next.
  { kinds: ['EV-33'], dangers: { compelledOffences: YES, entryBan: YES } },
  { kinds: ['EV-15'], dangers: { familyInHostCountry: YES, soleCarerInHost: YES } },
  { kinds: ['EV-24'], dangers: { disability: YES, ...AROUND_BIRTH } },
  { kinds: ['EV-25'], dangers: { presenceNeeded: YES } },
  { kinds: ['EV-26'], dangers: { gaveInformation: YES } },
  // SG-23, SG-26: she agreed to go while she believed that she could not stay.
  { kinds: ['EV-12', 'EV-14'], dangers: { residenceOption: ['available'], asylumStatus: ['protected'] } },
];

/** Each fact with each value that makes it a danger: the same ones, whichever paper had to weigh it. */
export const DANGERS = [...new Map([...CONCLUSIONS, ...FURTHER_PAPERS].flatMap(({ dangers }) => Object.entries(dangers)))].flatMap(
  ([name, values]) => values.map((value) => ({ name: name as FactName, value })),
);

/** Kinds of paper that a danger can outdate. */
export const WEIGHING_PAPERS = [...CONCLUSIONS.map(({ paper }) => paper), ...FURTHER_PAPERS.flatMap(({ kinds }) => kinds)];

/** A danger that the file holds, and did not hold from the start or has heard of again since. */
export interface NewDanger extends Filing {
  readonly name: DangerName;
  /** Of `dependentChildren`: who joined while it was `yes` already. Of `placesOfRisk`: the place. */
  readonly which?: string | null;
  /** No revision before it had an answer. */
  readonly wasUnknown: boolean;
  /** What lay on the file when it came, also where that was taken back since; left out while it is being added. */
  readonly papersThen?: readonly Dated[];
}

export interface Endangered extends OfPersons {
  readonly facts: Facts;
  readonly newDangers: readonly NewDanger[];
}

/** Also an unknown age: to tell it later, or a birthday in a year that alone is known, brings no further child. */
export const BANDS_OF_A_CHILD = [...UNDER_18, 'unknown'];

export const mayBeChildAlong = ({ role, ageBand, countsAsChild }: CodedPerson): boolean =>
  role === 'accompanying' && (BANDS_OF_A_CHILD.includes(ageBand) || countsAsChild === 'yes');

interface Travelling {
  readonly facts: Facts;
  readonly persons: readonly CodedPerson[];
  readonly excludedPlaces: readonly string[];
}

const childrenAlong = ({ facts, persons }: Travelling): string[] =>
  (facts.dependentChildren === 'yes' ? persons : []).filter(mayBeChildAlong).map(({ personRef }) => personRef);

/** Those of the file that stay, those that the change to `next` brings, and those that have happened `again`. */
export function dangersAfter(
  file: Endangered & Situated & Travelling,
  next: Travelling,
  again: readonly FactName[],
  today: string,
): NewDanger[] {
  const mayBeNew = (name: FactName): boolean => !(name in SITUATIONS) || file.onceOtherwise.includes(name);
  // The age of an adult is an answer, also while nothing has dispelled a doubt of it.
  const wasBlank = (name: FactName): boolean =>
    file.facts[name] === undefined && !file.onceKnown.includes(name) && (name !== 'isChild' || wasBlank('ageBand'));
  const held = DANGERS.filter(({ name, value }) => next.facts[name] === value && mayBeNew(name)).flatMap(({ name, value }) =>
    file.facts[name] === value
      ? file.newDangers.filter((danger) => danger.name === name)
      : [{ name, revision: Infinity, on: today, wasUnknown: wasBlank(name) }],
  );
  const [were, are] = [childrenAlong(file), childrenAlong(next)];
  const joined = were.length === 0 ? [] : are.filter((child) => !were.includes(child));
  const now = { revision: Infinity, on: today, wasUnknown: false };
  return [
    ...held.filter(({ which }: NewDanger) => which == null || are.includes(which)),
    ...joined.map((which) => ({ name: 'dependentChildren' as const, which, ...now })),
    ...next.excludedPlaces.flatMap((which) =>
      file.excludedPlaces.includes(which)
        ? file.newDangers.filter((danger) => danger.which === which)
        : [{ name: 'placesOfRisk' as const, which, ...now, wasUnknown: !file.onceKnown.includes('placesOfRisk') }],
    ),
    ...again.map((name) => ({ name, ...now })),
  ];
}

/** A place of risk in another country is for the travel plan (EV-22) to weigh. */
const lieAhead = ({ newDangers, facts }: Endangered): NewDanger[] =>
  newDangers.filter(({ name, which }) => name !== 'placesOfRisk' || countryOfRegion(which ?? '') === facts.destinationCountry);

/** Whether the change at hand brings a danger that no statement warns of. */
export const bringsChildOrPlace = (file: Endangered): boolean =>
  lieAhead(file).some(({ name, revision }) => (name in A_CHILD || name in A_PLACE) && revision === Infinity);

/** To fill in a blank on the day on which a paper was filed is copying what it says. */
const isFiledBefore = ({ filed }: Dated, danger: NewDanger): boolean =>
  filed !== undefined && filed.revision < danger.revision && !(danger.wasUnknown && filed.on === danger.on);

/** A paper that is no newer than one from before the danger is that one once more. */
function knowsOf(danger: NewDanger, paper: Paper, alike: readonly Dated[]): boolean {
  if (isFiledBefore(paper, danger)) return false;
  return paper.validFrom >= danger.on || alike.every((old) => !isFiledBefore(old, danger) || old.validFrom < paper.validFrom);
}

function unaware<P extends Paper>(alike: readonly P[], dangers: Dangers, file: Endangered): P[] {
  const weighed = lieAhead(file).filter(({ name }) => name in dangers);
  return alike.filter((paper) =>
    weighed.some((danger) => !knowsOf(danger, paper, [...alike, ...hers(paper.kind, danger.papersThen ?? [], file)])),
  );
}

/**
 * Further papers from before a danger. Assessment and certificate stay, since they answer older findings and speak of companions too:
 * what was concluded on them is `outdatedByDanger`.
 */
export function madeBeforeDanger<P extends Paper>(papers: readonly P[], file: Endangered): P[] {
  return FURTHER_PAPERS.flatMap(({ kinds, dangers }) => kinds.flatMap((kind) => unaware(hers(kind, papers, file), dangers, file)));
}

/** Conclusions that, on the `lastDay` of travel, rest only on papers from before a danger, each with the value that asks for it anew. */
export function outdatedByDanger(papers: readonly Paper[], file: Endangered, own: Facts, lastDay: string): Facts {
  const lasts = ({ validUntil }: Paper): boolean => validUntil === null || validUntil >= lastDay;
  const outdated = CONCLUSIONS.filter((conclusion) => {
    if (!conclusion.reassuring.includes(own[conclusion.fact])) return false;
    const alike = hers(conclusion.paper, papers, file);
    const old = unaware(alike, conclusion.dangers, file);
    const newer = alike.filter((paper) => !old.includes(paper) && paper.basis !== 'stated');
    // The review takes whichever paper lasts.
    return old.some(lasts) ? !newer.some(lasts) : old.length > 0 && newer.length === 0;
  });
  return Object.fromEntries(outdated.map(({ fact, awaited }) => [fact, awaited]));
}

/** Refuses to draw an `outdated` conclusion anew. */
export function concludedAnew(outdated: Facts, before: Facts): FieldProblem[] {
  return CONCLUSIONS.filter(({ fact, reassuring }) => fact in outdated && !reassuring.includes(before[fact])).map(({ fact, paper }) => ({
    pointer: `/facts/${fact}`,
    rule: 'new-danger',
    detail: `a danger or another situation came onto the file after the last ${paper}: this takes a newer one (of the same day: under its own document) that lasts through the travel window`,
  }));
}
