import type { FactName, Facts } from '@safeguard/contracts';
import { REPLACEMENTS } from '../../person/rules/process-rules.js';
import type { Replacement, RiskName } from '../../person/rules/process-rules.js';
import { revisionsInError, revisionsWhere, unretractedIn } from './case-history.js';
import type { CaseHistory, RevisionContent } from './case-history.js';
import { DANGERS, mayBeAccompanyingChild, RISK_SENSITIVE_KINDS, SITUATIONS } from './new-risks.js';
import type { NewDanger } from './new-risks.js';

/** The revision in which a risk last appeared or recurred. */
interface Onset {
  readonly name: RiskName;
  readonly which?: string;
  readonly revision: number;
  /** The revision before it did not know the fact. */
  readonly followsBlank?: boolean;
}

/** Returns the facts of `SITUATIONS` that once had another known value. */
export const changedSituations = (history: CaseHistory): FactName[] =>
  (Object.keys(SITUATIONS) as FactName[]).filter((name) => {
    const isOtherwise = (value: unknown): boolean => typeof value === 'string' && SITUATIONS[name]?.includes(value) === false;
    return revisionsWhere(history, name, isOtherwise).length > 0;
  });

/** Returns the facts that an earlier revision held and `facts` lacks, and `placesOfRisk` if any revision had one. */
export function formerlyKnown({ revisions }: CaseHistory, facts: Facts): RiskName[] {
  const contents = [...new Set(revisions.map(({ content }) => content))];
  const names = new Set(contents.flatMap((content) => Object.keys(content.facts) as RiskName[]).filter((name) => !(name in facts)));
  if (contents.some(({ excludedPlaces }) => excludedPlaces.length > 0)) names.add('placesOfRisk');
  return [...names];
}

function onsetOfValue(history: CaseHistory, name: FactName, value: string): Onset[] {
  const otherwise = revisionsWhere(history, name, (stated) => stated !== value).at(-1);
  const again = history.events.findLast(({ happenedAgain = [] }) => happenedAgain.includes(name));
  if (again !== undefined && again.revision > (otherwise?.revision ?? 0)) return [{ name, revision: again.revision }];
  return otherwise === undefined ? [] : [{ name, revision: otherwise.revision + 1, followsBlank: !(name in otherwise.content.facts) }];
}

const childrenIn = ({ persons }: RevisionContent): string[] => persons.filter(mayBeAccompanyingChild).map(({ personRef }) => personRef);

/** Finds each child who joined or replaced another child. Such a change alters no fact. */
const onsetsOfChildren = ({ revisions }: CaseHistory, current: RevisionContent, value: string): Onset[] =>
  childrenIn(current).flatMap((which) => {
    const absent = revisions.findLast(({ content }) => !childrenIn(content).includes(which));
    return absent?.content.facts.dependentChildren === value ? [{ name: 'dependentChildren', which, revision: absent.revision + 1 }] : [];
  });

/** Finds each place of risk that was added after registration. */
const onsetsOfPlaces = ({ revisions }: CaseHistory, current: RevisionContent): Onset[] =>
  current.excludedPlaces.flatMap((which) => {
    const absent = revisions.findLast(({ content }) => !content.excludedPlaces.includes(which));
    return absent === undefined ? [] : [{ name: 'placesOfRisk', which, revision: absent.revision + 1, followsBlank: true }];
  });

/** Finds the latest revisions that replaced the return decision and a travel document. */
const onsetsOfReplacements = (history: CaseHistory): Onset[] =>
  Object.entries(REPLACEMENTS).flatMap(([name, fact]) => {
    const latest = history.events.findLast(
      ({ revision, replaced = [] }) => replaced.includes(fact) && !revisionsInError(history, fact).has(revision),
    );
    return latest === undefined ? [] : [{ name: name as Replacement, revision: latest.revision }];
  });

/** An adult age counts as a known value for `isChild`. */
const knows = ({ facts, excludedPlaces }: RevisionContent, name: RiskName): boolean =>
  name === 'placesOfRisk' ? excludedPlaces.length > 0 : name in facts || (name === 'isChild' && 'ageBand' in facts);

/** Matches any risk value, not only the current one. A change from late pregnancy to recent birth and back is not a new risk. */
function firstRevisionAtRisk({ revisions }: CaseHistory, { name, which, revision }: Onset): number {
  const values = DANGERS.filter((danger) => danger.name === name);
  const holdsRisk = ({ facts, excludedPlaces }: RevisionContent): boolean =>
    which === undefined ? values.some((danger) => facts[danger.name] === danger.value) : excludedPlaces.includes(which);
  return revisions.find(({ content }) => holdsRisk(content))?.revision ?? revision;
}

function dangerOf(history: CaseHistory, onset: Onset): NewDanger[] {
  const { name, which = null, revision, followsBlank = false } = onset;
  const on = history.revisions[revision - 1]?.on;
  if (on === undefined) return [];
  const wasUnknown = followsBlank && !history.revisions.slice(0, revision - 1).some(({ content }) => knows(content, name));
  const records = unretractedIn(history, RISK_SENSITIVE_KINDS, firstRevisionAtRisk(history, onset));
  return [{ name, which, revision, on, wasUnknown, papersThen: records.filter(({ filed }) => filed.revision < revision) }];
}

/** Returns each risk that the case holds with `facts`, and that appeared or recurred after its registration. */
export function newDangersIn(history: CaseHistory, facts: Facts): NewDanger[] {
  const current = history.revisions.at(-1);
  if (current === undefined || current.revision === 1) return [];
  const changed = changedSituations(history);
  const held = DANGERS.filter(({ name, value }) => facts[name] === value && (!(name in SITUATIONS) || changed.includes(name)));
  const onsets = held.flatMap(({ name, value }) => [
    ...onsetOfValue(history, name, value),
    ...(name === 'dependentChildren' ? onsetsOfChildren(history, current.content, value) : []),
  ]);
  return [...onsets, ...onsetsOfPlaces(history, current.content), ...onsetsOfReplacements(history)].flatMap((onset) =>
    dangerOf(history, onset),
  );
}
