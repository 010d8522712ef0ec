import { compareIdentities } from '../../person/identity/match.js';
import type { FieldComparison, Match } from '../../person/identity/match.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';

/**
 * How a match was found.
 * - `index`: by the blind index.
 * - `case-reference`: an identifier named the case.
 * - `return`: an officer referred the person from the return.
 * - `replacement`: this person replaced the linked one.
 */
export const MATCH_SOURCES = ['index', 'case-reference', 'return', 'replacement'] as const;
export type MatchSource = (typeof MATCH_SOURCES)[number];

/** The statuses that users see. The hidden ones are `candidate` (not scored yet) and `unrelated` (the pair only shares a token). */
export const SHOWN_STATUSES = ['open', 'linked', 'different'] as const;
export type MatchStatus = (typeof SHOWN_STATUSES)[number] | 'candidate' | 'unrelated';

interface Scored {
  readonly status: MatchStatus;
  readonly strength: Match['strength'];
  readonly comparison: FieldComparison[];
  readonly rejectedBy: string[];
}

const STRENGTHS: readonly Match['strength'][] = ['none', 'weak', 'strong'];
const rankOf = ({ strength }: Pick<Match, 'strength'>): number => STRENGTHS.indexOf(strength);
const sharesNumber = (fields: readonly FieldComparison[]): boolean =>
  fields.some(({ field, agreement }) => field === 'number' && agreement === 'same');

/** Where an identity cannot be read, a shared token counts as a weak match. */
const UNREADABLE: Match = { strength: 'weak', weight: 0, fields: [] };

/** Returns the best match between the traveller and any of the referred person's identities. */
export function bestMatch(
  referred: readonly Identity[] | undefined,
  traveller: Identity | undefined,
  age: { readonly mayBeChild: boolean },
): Match {
  if (referred === undefined || traveller === undefined) return UNREADABLE;
  const matches = referred.map((identity) => compareIdentities(identity, traveller, age));
  return matches.toSorted((a, b) => rankOf(b) - rankOf(a) || b.weight - a.weight)[0] ?? compareIdentities({}, traveller);
}

/**
 * Applies a new score. A match of any strength becomes open, and a correction never weakens it. Stronger evidence reopens a match that
 * identifiers had rejected.
 */
export function rescored(before: Scored, match: Match): Scored {
  const { status, strength, comparison, rejectedBy } = before;
  if (rankOf(match) < rankOf(before)) return { status, strength, comparison, rejectedBy };
  const isStronger = rankOf(match) > rankOf(before) || (sharesNumber(match.fields) && !sharesNumber(comparison));
  const score = { strength: match.strength, comparison: [...match.fields] };
  if (isStronger && status !== 'linked') return { ...score, status: 'open', rejectedBy: [] };
  return { ...score, status: status === 'candidate' ? 'unrelated' : status, rejectedBy };
}

/** Whether rejecting the match takes two identifiers. One suffices for a named case or a replacement that matches in no field. */
export const needsTwoIdentifiers = ({ source, strength }: { readonly source: MatchSource; readonly strength: string }): boolean =>
  !['case-reference', 'replacement'].includes(source) || strength !== 'none';
