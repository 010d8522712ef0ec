import type { AlertCode, AttentionRaised, ReturnHandedOver } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { COLUMNS, COURSE } from './alert.queries.js';
import type { AlertRow } from './alert.queries.js';
import type { Course } from './gone-up.js';
import { LASTING } from './lasting.js';

/** Roles that see to a case for as long as their authority has it. */
export const OF_THE_CASE: readonly string[] = ['officer', 'senior-officer', 'identifier'];

/** What was disclosed or opened while an authority had the case is for it to answer, and for its supervisory authority to hear. */
const STAYING: readonly AlertCode[] = ['AL-14', 'AL-30'];

export async function noteHandOvers(tx: Tx, messages: readonly ReturnHandedOver[], now: Date): Promise<void> {
  await tx.query(
    `INSERT INTO hand_over (case_ref, former, authority, said_at, recorded_at)
     SELECT "caseRef", former, authority, at, $2 FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, former text, authority text, at timestamptz)
     ON CONFLICT DO NOTHING`,
    [JSON.stringify(messages), now],
  );
}

export async function forgetHandOvers(tx: Tx, before: Date): Promise<void> {
  await tx.query('DELETE FROM hand_over WHERE recorded_at < $1', [before]);
}

/** An alert that was closed, with who has its case now, and when it was last said to be so. */
export type LeftAlert = AlertRow & {
  readonly dedupeKey: string;
  readonly authority: string | null;
  readonly stillAt: Date;
  /** What the latest raise said; null where there was but one, or an older version heard it. */
  readonly saidAgain: Partial<AttentionRaised> | null;
  /** What it said first was taken on, and nobody was called for what it said last. */
  readonly isCallPutOff?: boolean;
  readonly course: Course;
};

/** SQL: a `LeftAlert` but for its authority, in the statement that closes `a`. */
export const AS_LEFT = `${COLUMNS}, a.dedupe_key AS "dedupeKey", coalesce(a.still_at, a.raised_at) AS "stillAt",
  a.said_again AS "saidAgain", a.is_call_put_off AS "isCallPutOff", ${COURSE}`;

/** Closes what is addressed to a former authority of its case and is not seen to. */
export async function closeLeftBehind(tx: Tx, now: Date): Promise<LeftAlert[]> {
  const [closed] = await tx.query<[LeftAlert[], number]>(
    `WITH h AS (SELECT case_ref, (array_agg(authority ORDER BY said_at DESC))[1] AS authority, array_agg(former) AS formers FROM hand_over GROUP BY 1),
       locked AS (SELECT a.alert_id, h.authority FROM h JOIN alert a USING (case_ref)
         WHERE (a.state = 'open' OR a.state = 'acknowledged' AND (a.code = ANY ($1) OR a.is_call_put_off)) AND a.code <> ALL ($4)
           AND EXISTS (SELECT FROM jsonb_to_recordset(a.audience) AS e (role text, organisation text)
                        WHERE e.role = ANY ($2) AND e.organisation = ANY (h.formers) AND e.organisation <> h.authority)
         ORDER BY a.dedupe_key FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $3, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${AS_LEFT}, l.authority`,
    [LASTING, OF_THE_CASE, now, STAYING],
  );
  return closed;
}
