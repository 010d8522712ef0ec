import { ENTERS_FINDINGS_OF, FACTS } from '@safeguard/contracts';
import type { CodedPerson, FactAuthor, FactName, FieldProblem, Role } from '@safeguard/contracts';
import { SYSTEM_FACTS } from './derived-facts.js';

/** Where the return leads and on what basis: nobody looks after a person without knowing it. */
const KNOWN_TO_ALL: readonly string[] = ['returnBasis', 'destinationCountry', 'destinationRegion'] satisfies FactName[];

/** As far as the reader may know them. */
export type PersonShown = Pick<CodedPerson, 'personRef' | 'role' | 'relation' | 'ageBand'> & Partial<CodedPerson>;

/** What somebody is shown who does not see the whole file: the facts that are theirs to establish, and where the return leads. */
export const isKnownTo = (name: string, roles: readonly string[]): boolean =>
  KNOWN_TO_ALL.includes(name) || factsNotTheirs([name], roles).length === 0;

export function factsOfTheirs(facts: Readonly<Record<string, unknown>>, roles: readonly string[]): Record<string, unknown> {
  const names = Object.keys(facts).filter((name) => isKnownTo(name, roles));
  return Object.fromEntries(names.map((name) => [name, facts[name]]));
}

/** Somebody who travels: what tells them apart from the others, and as much as `factsOfTheirs` of the rest. */
export const personOfTheirs = (
  { personRef, role, relation, ageBand, countsAsChild: _noFact, ...facts }: CodedPerson,
  roles: readonly string[],
): PersonShown => ({
  ...{ personRef, role, ageBand },
  ...(relation === undefined ? {} : { relation }),
  ...factsOfTheirs(facts, roles),
});

const DERIVED: ReadonlySet<string> = new Set(SYSTEM_FACTS);

/** Facts that nobody states (By = s), and facts that are not for these roles to state. */
export function factsNotTheirs(names: readonly string[], roles: readonly string[]): FieldProblem[] {
  const authors = roles.map((role) => ENTERS_FINDINGS_OF[role as Role] ?? []);
  const everything = authors.includes('all');
  const allowed = new Set(authors.flatMap((entry) => (entry === 'all' ? [] : entry)));
  const problems: FieldProblem[] = [];
  for (const name of names) {
    if (DERIVED.has(name)) {
      problems.push({ pointer: `/${name}`, rule: 'fact-derived', detail: 'is derived by the system and cannot be stated' });
    } else if (!everything && Object.hasOwn(FACTS, name)) {
      const by: readonly FactAuthor[] = FACTS[name as FactName].by;
      if (by.some((author) => allowed.has(author))) continue;
      problems.push({ pointer: `/${name}`, rule: 'fact-author', detail: `is established by ${by.join(' or ')}` });
    }
  }
  return problems;
}
