import type { TimelineEntry } from '../../casework/timeline/timeline-entry.js';

export interface PersonOnFile {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
}

/** The one person whom an export tells of. What is on record of a return is about its principal; of whoever goes along there is less. */
export interface Subject {
  /** null: nobody was recorded yet. */
  readonly personRef: string | null;
  readonly isPrincipal: boolean;
  readonly isAlone: boolean;
  /** When the principal took the place of somebody else, whose record the one before is. Whoever goes along stays who he was. */
  readonly since: Date | null;
}

/** undefined: several are on the file, and nobody, or more than one of them, was named. */
export function subjectAmong(persons: readonly PersonOnFile[], named: readonly string[], since: Date | null): Subject | undefined {
  const isAlone = persons.length <= 1;
  const [person, ...others] = persons.filter(({ personRef }) => isAlone || named.includes(personRef));
  if ((person === undefined && !isAlone) || others.length > 0) return undefined;
  const isPrincipal = person?.role !== 'accompanying';
  return { personRef: person?.personRef ?? null, isPrincipal, isAlone, since: isPrincipal ? since : null };
}

/** `at`: when it was recorded. */
export const isSince = ({ since }: Pick<Subject, 'since'>, at: unknown): boolean =>
  since === null || (typeof at === 'string' && new Date(at) >= since);

/** `persons`: who is named in it. What names nobody is about the return, and so about its principal. */
export function isAbout(
  { personRef, isPrincipal }: Pick<Subject, 'personRef' | 'isPrincipal'>,
  persons: readonly string[] | null,
): boolean {
  if (persons === null || persons.length === 0) return isPrincipal;
  // A paper of several tells of the others too: its principal has it, and nobody else.
  return personRef !== null && persons.includes(personRef) && (isPrincipal || persons.length === 1);
}

/** The word on a consent names whose it is; of other acts only their records say that they are `aboutOthers`. */
export const isInHistoryOf = (
  subject: Subject,
  { id, retracts, recordedAt, changed }: TimelineEntry,
  aboutOthers: readonly string[],
): boolean =>
  isSince(subject, recordedAt) &&
  !aboutOthers.includes(retracts ?? id) &&
  isAbout(subject, typeof changed['personRef'] === 'string' ? [changed['personRef']] : null);
