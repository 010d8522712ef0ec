import type { TimelineEntry } from '../timeline/timeline-entry.js';

export interface PersonOnFile {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
  /** When she or he was taken off the return. */
  readonly leftAt: string | null;
}

/** The one person whom an export tells of. What is on record of a return is about its principal; of whoever goes along there is less. */
export interface Subject {
  /** null: nobody was recorded yet. */
  readonly personRef: string | null;
  readonly isPrincipal: boolean;
  readonly isAlone: boolean;
  /** When the principal took the place of somebody else, whose record the one before is. Whoever goes along stays who he was. */
  readonly since: Date | null;
  /** When she or he was taken off the return: what became of it is the others'. */
  readonly until: Date | null;
}

/** undefined: several are on the file, and nobody, or more than one of them, was named. */
export function subjectAmong(persons: readonly PersonOnFile[], named: readonly string[], since: Date | null): Subject | undefined {
  const present = persons.filter(({ leftAt }) => leftAt === null);
  const chosen = persons.filter(({ personRef }) => named.includes(personRef));
  const [person, ...others] = chosen.length === 0 ? present : chosen;
  if (others.length > 0) return undefined;
  // Also a former principal: where a name was typed on the wrong file, the facts beside it are those of whoever is on it now.
  if (person !== undefined && person.leftAt !== null)
    return { personRef: person.personRef, isPrincipal: false, isAlone: false, since: null, until: new Date(person.leftAt) };
  const isPrincipal = person?.role !== 'accompanying';
  return {
    personRef: person?.personRef ?? null,
    isPrincipal,
    isAlone: present.length <= 1,
    since: isPrincipal ? since : null,
    until: null,
  };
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
