import type { Tx } from '@safeguard/persistence';
import type { Match } from '../../person/identity/match.js';

/** One of the two people of a candidate match. */
export interface CandidateSide {
  readonly matchId: string;
  /** Whether their cases were registered as one family group. */
  readonly relatives: boolean;
  readonly personRef: string;
  readonly returnId: string;
  /** Null if the identity was erased. */
  readonly sealed: Buffer | null;
  readonly firstNames: Buffer | null;
  readonly formerNumbers: Buffer | null;
  readonly mayBeChild: boolean;
}

export interface Score {
  readonly matchId: string;
  /** Null if an identity could not be read. */
  readonly match: Match | null;
}

export interface CaseWithForeignMatch {
  readonly caseRef: string;
  readonly organisation: string;
}

/** The strengths, indexed by the number stored in `identity_match.strength`. */
const STRENGTHS = ['none', 'weak', 'strong'] as const;

/** Locks the unscored candidates of these returns, or the next `most` of any return. */
export function unscoredMatches(tx: Tx, of: { returnIds: readonly string[] } | { most: number }): Promise<CandidateSide[]> {
  return tx.query<CandidateSide[]>(
    `SELECT match_id AS "matchId", relatives, person_ref AS "personRef", return_id AS "returnId", sealed,
            first_names AS "firstNames", former_numbers AS "formerNumbers", may_be_child AS "mayBeChild"
       FROM unscored_matches($1, $2)`,
    'most' in of ? [null, of.most] : [of.returnIds, null],
  );
}

/** Stores the scores. Returns the cases whose newly entered identity weakly matches a case of another authority. */
export function recordScores(tx: Tx, scores: readonly Score[]): Promise<CaseWithForeignMatch[]> {
  const rows = scores.map(({ matchId, match }) => ({
    matchId,
    strength: match && STRENGTHS.indexOf(match.strength),
    comparison: match?.fields,
  }));
  return tx.query<CaseWithForeignMatch[]>('SELECT case_ref AS "caseRef", organisation FROM record_match_scores($1)', [
    JSON.stringify(rows),
  ]);
}

export async function compareAsChild(tx: Tx, returnId: string, personRef: string, tokens: readonly number[]): Promise<void> {
  await tx.query('SELECT compare_as_child($1, $2, $3::bigint[])', [returnId, personRef, tokens]);
}
