import type { CodedPerson, FactName, Facts, TravelWindow } from '@safeguard/contracts';
import type { DatedRecord, Filing } from './principal-evidence.js';

/** What a revision stated. Consecutive revisions that state the same share one object. */
export interface RevisionContent {
  /** Only the facts whose history the rules read, and those that are unknown now. */
  readonly facts: Facts;
  readonly persons: readonly CodedPerson[];
  readonly excludedPlaces: readonly string[];
  readonly country: string | null;
  readonly region: string | null;
  readonly window: TravelWindow | null;
}

export interface PastRevision extends Filing {
  readonly recordedAt: string;
  readonly content: RevisionContent;
}

/** What a revision recorded besides its facts. Few revisions have any of these. */
export interface RevisionEvent {
  readonly revision: number;
  readonly happenedAgain?: readonly FactName[];
  /** The facts that describe a replaced return decision or travel document. */
  readonly replaced?: readonly FactName[];
  /** The facts that the revision marked as entered in error. */
  readonly corrected?: readonly FactName[];
  /** For each corrected fact, the revision that entered it. */
  readonly enteredIn?: readonly number[];
}

export interface PastRecord extends DatedRecord {
  readonly filed: Filing;
  readonly retractedIn: number | null;
}

/** Everything that was ever recorded on a case, as far as it decides which evidence still counts. */
export interface CaseHistory {
  /** Oldest first. Revisions are numbered from 1 without gaps. */
  readonly revisions: readonly PastRevision[];
  readonly events: readonly RevisionEvent[];
  /** Includes retracted records. */
  readonly evidence: readonly PastRecord[];
}

/** Returns the revisions in which a fact had a value that was later marked as entered in error. */
export function revisionsInError({ events }: CaseHistory, name: FactName): Set<number> {
  const inError = events.flatMap(({ revision: correctedIn, corrected = [], enteredIn = [] }) => {
    const first = enteredIn[corrected.indexOf(name)] ?? correctedIn;
    return Array.from({ length: correctedIn - first }, (_, index) => first + index);
  });
  return new Set(inError);
}

/** Returns the revisions in which a fact had a matching value that was not entered in error. */
export function revisionsWhere(history: CaseHistory, name: FactName, matches: (value: unknown) => boolean): PastRevision[] {
  const matching = history.revisions.filter(({ content }) => matches(content.facts[name]));
  if (matching.length === 0) return [];
  const inError = revisionsInError(history, name);
  return matching.filter(({ revision }) => !inError.has(revision));
}

/** Returns the records of these kinds that were not yet retracted in a revision, including those filed after it. */
export const unretractedIn = ({ evidence }: CaseHistory, kinds: readonly string[], revision: number): PastRecord[] =>
  evidence.filter(({ kind, retractedIn }) => kinds.includes(kind) && (retractedIn ?? Infinity) > revision);
