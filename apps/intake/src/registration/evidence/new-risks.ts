import { countryOfRegion, UNDER_18 } from '@safeguard/contracts';
import type { CodedPerson, FactName, Facts, FieldProblem } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import type { RiskName, Risks } from '../../person/rules/process-rules.js';
import { hers } from './principal-evidence.js';
import type { Dated, Filing, OfPersons, Paper } from './principal-evidence.js';

const { groups, conclusions: CONCLUSIONS, evidence: FURTHER_PAPERS } = PROCESS_RULES.newRisks;

/** New only where the file has once said otherwise: to fill in a blank changes no situation. */
export const SITUATIONS: Risks = { ...groups.forcedReturn, ...groups.emergencyDocument };

export interface Situated {
  readonly facts: Facts;
  /** Those of `SITUATIONS` that had another known value in any revision so far. */
  readonly onceOtherwise: readonly FactName[];
  /** Facts that are unknown now and were known in some revision; `placesOfRisk` where any has had one. */
  readonly onceKnown: readonly RiskName[];
}

/** Each fact with each value that makes it a danger: the same ones, whichever paper had to weigh it. */
export const DANGERS = [...new Map([...CONCLUSIONS, ...FURTHER_PAPERS].flatMap(({ risks }) => Object.entries(risks)))].flatMap(
  ([name, values]) => values.map((value) => ({ name: name as FactName, value })),
);

/** Kinds of paper that a danger can outdate. */
export const WEIGHING_PAPERS = [...CONCLUSIONS.map(({ evidence }) => evidence), ...FURTHER_PAPERS.flatMap(({ kinds }) => kinds)];

/** A danger that the file holds, and did not hold from the start or has heard of again since. */
export interface NewDanger extends Filing {
  readonly name: RiskName;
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
  lieAhead(file).some(({ name, revision }) => (name in groups.child || name in groups.place) && revision === Infinity);

/** To fill in a blank on the day on which a paper was filed is copying what it says. */
const isFiledBefore = ({ filed }: Dated, danger: NewDanger): boolean =>
  filed !== undefined && filed.revision < danger.revision && !(danger.wasUnknown && filed.on === danger.on);

/** A paper that is no newer than one from before the danger is that one once more. */
function knowsOf(danger: NewDanger, paper: Paper, alike: readonly Dated[]): boolean {
  if (isFiledBefore(paper, danger)) return false;
  return paper.validFrom >= danger.on || alike.every((old) => !isFiledBefore(old, danger) || old.validFrom < paper.validFrom);
}

function unaware<P extends Paper>(alike: readonly P[], dangers: Risks, file: Endangered): P[] {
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
  return FURTHER_PAPERS.flatMap(({ kinds, risks }) => kinds.flatMap((kind) => unaware(hers(kind, papers, file), risks, file)));
}

/** Conclusions that, on the `lastDay` of travel, rest only on papers from before a danger, each with the value that asks for it anew. */
export function outdatedByDanger(papers: readonly Paper[], file: Endangered, own: Facts, lastDay: string): Facts {
  const lasts = ({ validUntil }: Paper): boolean => validUntil === null || validUntil >= lastDay;
  const outdated = CONCLUSIONS.filter((conclusion) => {
    if (!conclusion.reassuring.includes(own[conclusion.fact])) return false;
    const alike = hers(conclusion.evidence, papers, file);
    const old = unaware(alike, conclusion.risks, file);
    const newer = alike.filter((paper) => !old.includes(paper) && paper.basis !== 'stated');
    // The review takes whichever paper lasts.
    return old.some(lasts) ? !newer.some(lasts) : old.length > 0 && newer.length === 0;
  });
  return Object.fromEntries(outdated.map(({ fact, awaited }) => [fact, awaited]));
}

/** Refuses to draw an `outdated` conclusion anew. */
export function concludedAnew(outdated: Facts, before: Facts): FieldProblem[] {
  return CONCLUSIONS.filter(({ fact, reassuring }) => fact in outdated && !reassuring.includes(before[fact])).map(({ fact, evidence }) => ({
    pointer: `/facts/${fact}`,
    rule: 'new-danger',
    detail: `a new risk or change was recorded after the last ${evidence}: add a newer one that is valid through the travel window (if dated the same day, give it its own document reference)`,
  }));
}
