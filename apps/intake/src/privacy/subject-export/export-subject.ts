import type { TimelineEntry } from '../../casework/timeline/timeline-entry.js';

interface PersonOnFile {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
}

/** A person who was removed from the return, or replaced, and whose data is not yet erased. */
interface RemovedPerson {
  readonly personRef: string;
  readonly leftAt: string;
}

export interface PersonsOnFile {
  readonly persons: readonly PersonOnFile[];
  readonly removed: readonly RemovedPerson[];
  /** Since when the current principal has been on the return, if they replaced another person. */
  readonly since: Date | null;
}

/** The person whom an export is about. Most of a return's records concern its principal; fewer concern a companion. */
export interface Subject {
  /** Null if no person has been recorded yet. */
  readonly personRef: string | null;
  readonly isPrincipal: boolean;
  readonly isAlone: boolean;
  /**
   * The time when this principal replaced another person; earlier records belong to that person. Null for a companion, whom a replacement
   * does not affect.
   */
  readonly since: Date | null;
  /** The time when the person was removed. They must learn nothing of what happened to the return afterwards. */
  readonly until?: Date;
}

/**
 * Returns undefined if the case has several persons and `named` does not select exactly one. A removed person must be named, and counts as
 * a companion, because facts that were recorded under a mistaken name belong to the true principal.
 */
export function subjectAmong({ persons, removed, since }: PersonsOnFile, named: readonly string[]): Subject | undefined {
  const former = removed.find(({ personRef }) => named.includes(personRef));
  if (former !== undefined) {
    if ([...persons, ...removed].filter(({ personRef }) => named.includes(personRef)).length > 1) return undefined;
    return { personRef: former.personRef, isPrincipal: false, isAlone: false, since: null, until: new Date(former.leftAt) };
  }
  const isAlone = persons.length <= 1;
  const [person, ...others] = persons.filter(({ personRef }) => isAlone || named.includes(personRef));
  if ((person === undefined && !isAlone) || others.length > 0) return undefined;
  const isPrincipal = person?.role !== 'accompanying';
  return { personRef: person?.personRef ?? null, isPrincipal, isAlone, since: isPrincipal ? since : null };
}

/** Returns whether something recorded at `at` dates from the subject's time on the case. */
export const isSince = ({ since, until }: Pick<Subject, 'since' | 'until'>, at: unknown): boolean =>
  (since === null || (typeof at === 'string' && new Date(at) >= since)) &&
  (until === undefined || (typeof at === 'string' && new Date(at) <= until));

/**
 * Returns whether a record concerns the subject. `persons` lists the persons that the record names. A record that names nobody concerns the
 * return, and therefore its principal.
 */
export function isAbout(
  { personRef, isPrincipal }: Pick<Subject, 'personRef' | 'isPrincipal'>,
  persons: readonly string[] | null,
): boolean {
  if (persons === null || persons.length === 0) return isPrincipal;
  // A record about several persons reveals the others too, so only the principal gets it.
  return personRef !== null && persons.includes(personRef) && (isPrincipal || persons.length === 1);
}

/**
 * Whether a timeline entry belongs in the subject's history. A consent entry names its person. For other actions, only their evidence
 * records show that they concern other persons (`aboutOthers`).
 */
export const isInHistoryOf = (
  subject: Subject,
  { id, retracts, recordedAt, changed }: TimelineEntry,
  aboutOthers: readonly string[],
): boolean =>
  isSince(subject, recordedAt) &&
  !aboutOthers.includes(retracts ?? id) &&
  isAbout(subject, typeof changed['personRef'] === 'string' ? [changed['personRef']] : null);
