import type { ReturnHandedOver } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { COLUMNS } from './alert.queries.js';
import type { AlertRow } from './alert.queries.js';

/** Roles that see to a case for as long as their authority has it. */
export const OF_THE_CASE: readonly string[] = ['officer', 'senior-officer'];

/** An alert that was closed, with who has its case since when. */
export type LeftAlert = AlertRow & { readonly dedupeKey: string; readonly authority: string; readonly since: string };

/** Closes what a former authority was told of these cases and has not taken on, and what is urgent even if it has. */
export async function closeLeftBehind(tx: Tx, handedOver: readonly ReturnHandedOver[], now: Date): Promise<LeftAlert[]> {
  const [closed] = await tx.query<[LeftAlert[], number]>(
    `WITH h AS (SELECT DISTINCT ON ("caseRef") * FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text, at text)
                 ORDER BY "caseRef", at::timestamptz DESC),
       locked AS (SELECT a.alert_id, h.authority, h.at FROM h JOIN alert a ON a.case_ref = h."caseRef"
         WHERE (a.state = 'open' OR a.state = 'acknowledged' AND a.severity IN ('high', 'critical'))
           AND coalesce(a.still_at, a.raised_at) <= h.at::timestamptz
           AND EXISTS (SELECT FROM jsonb_to_recordset(a.audience) AS e (role text, organisation text)
                        WHERE e.role = ANY ($2) AND e.organisation <> h.authority)
         ORDER BY a.dedupe_key FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $3, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${COLUMNS}, a.dedupe_key AS "dedupeKey", l.authority, l.at AS since`,
    [JSON.stringify(handedOver), OF_THE_CASE, now],
  );
  return closed;
}
