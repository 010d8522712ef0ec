import type { AlertCode, AttentionRaised, ReturnHandedOver } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { COLUMNS, ESCALATION_STATE } from './alert.queries.js';
import type { AlertRow } from './alert.queries.js';
import type { EscalationState } from './escalation-state.js';
import { LASTING_ALERTS } from './lasting.js';

/** The roles that handle a case while their authority owns it. */
export const CASE_HANDLING_ROLES: readonly string[] = ['officer', 'senior-officer', 'identifier', 'assessor'];

/**
 * The alerts that are not transferred with a case. Alerts about a disclosure or emergency access remain with the former authority and its
 * supervisory authority.
 */
const NOT_TRANSFERRED: readonly AlertCode[] = ['AL-14', 'AL-30'];

export async function recordHandOvers(tx: Tx, messages: readonly ReturnHandedOver[], now: Date): Promise<void> {
  await tx.query(
    `INSERT INTO hand_over (case_ref, former, authority, said_at, recorded_at)
     SELECT "caseRef", former, authority, at, $2 FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, former text, authority text, at timestamptz)
     ON CONFLICT DO NOTHING`,
    [JSON.stringify(messages), now],
  );
}

export async function deleteOldHandOvers(tx: Tx, before: Date): Promise<void> {
  await tx.query('DELETE FROM hand_over WHERE recorded_at < $1', [before]);
}

/** An alert that was closed to be raised again, with its case's current authority and the time of its latest raise. */
export type ReplacedAlert = AlertRow & {
  readonly dedupeKey: string;
  readonly authority: string | null;
  readonly stillAt: Date;
  /** The content of the latest raise. Null if there was only one, or an older version received it. */
  readonly saidAgain: Partial<AttentionRaised> | null;
  /** The first raise was acknowledged, and notification of the latest one was postponed. */
  readonly isCallPutOff?: boolean;
  readonly course: EscalationState;
};

/** Selects a `ReplacedAlert` without its authority, in the statement that closes `a`. */
export const REPLACED_ALERT_COLUMNS = `${COLUMNS}, a.dedupe_key AS "dedupeKey", coalesce(a.still_at, a.raised_at) AS "stillAt",
  a.said_again AS "saidAgain", a.is_call_put_off AS "isCallPutOff", ${ESCALATION_STATE}`;

/** Closes the unresolved alerts that are addressed to a former authority of their case. */
export async function closeForFormerAuthority(tx: Tx, now: Date): Promise<ReplacedAlert[]> {
  const [closed] = await tx.query<[ReplacedAlert[], number]>(
    `WITH h AS (SELECT case_ref, (array_agg(authority ORDER BY said_at DESC))[1] AS authority, array_agg(former) AS formers FROM hand_over GROUP BY 1),
       locked AS (SELECT a.alert_id, h.authority FROM h JOIN alert a USING (case_ref)
         WHERE (a.state = 'open' OR a.state = 'acknowledged' AND (a.code = ANY ($1) OR a.is_call_put_off)) AND a.code <> ALL ($4)
           AND EXISTS (SELECT FROM jsonb_to_recordset(a.audience) AS e (role text, organisation text)
                        WHERE e.role = ANY ($2) AND e.organisation = ANY (h.formers) AND e.organisation <> h.authority)
         ORDER BY a.dedupe_key FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $3, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${REPLACED_ALERT_COLUMNS}, l.authority`,
    [LASTING_ALERTS, CASE_HANDLING_ROLES, now, NOT_TRANSFERRED],
  );
  return closed;
}
