import type { Tx } from '@safeguard/persistence';
import type { IdentityAnswer, IdentityMatchView } from './identity-match.dto.js';

export function identityMatches(tx: Tx, returnId: string): Promise<IdentityMatchView[]> {
  return tx.query<IdentityMatchView[]>(
    `SELECT match_id AS "matchId", person_ref AS "personRef", authority, case_ref AS "otherCaseRef", other_ref AS "otherPersonRef",
            CASE strength WHEN 2 THEN 'strong' ELSE 'weak' END AS strength, coalesce(comparison, '[]') AS comparison, decided, answers,
            needs_second AS "needsSecondPerson", may_separate AS "mayConclude"
       FROM identity_match_summaries($1)`,
    [returnId],
  );
}

interface IdentityDecision {
  readonly actId: string;
  readonly returnId: string;
  readonly matchId: string;
  readonly answer: IdentityAnswer;
  readonly userId: string;
}

interface DecisionEffect {
  readonly inForce: boolean;
  readonly needsSecondPerson: boolean;
}

/** Stores a decision on a match. The table's triggers determine whether it takes effect, and apply it to both cases. */
export async function insertIdentityDecision(
  tx: Tx,
  { actId, returnId, matchId, answer, userId }: IdentityDecision,
): Promise<DecisionEffect> {
  const [effect] = await tx.query<[DecisionEffect]>(
    `INSERT INTO identity_decision (act_id, return_id, match_id, answer, decided_by) VALUES ($1, $2, $3, $4, $5)
     RETURNING is_final AS "inForce", needs_second AS "needsSecondPerson"`,
    [actId, returnId, matchId, answer, userId],
  );
  return effect;
}
