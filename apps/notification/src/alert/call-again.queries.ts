import type { AttentionRaised } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { COURSE, HEAD } from './alert.queries.js';
import type { ClosedAlert } from './alert.queries.js';

/** Whoever holds a link can report as often as they like. */
const PAUSE_MINUTES = 15;

/** Closes what was taken on and is reported anew, to be raised again. What is open goes its way: no repetition keeps it from going up. */
export async function closeToCallAgain(tx: Tx, raised: readonly AttentionRaised[], now: Date): Promise<ClosedAlert[]> {
  const reports = raised.filter(({ callsAgain }) => callsAgain === true);
  if (reports.length === 0) return [];
  const [closed] = await tx.query<[ClosedAlert[], number]>(
    `WITH locked AS (SELECT a.alert_id FROM alert a
       JOIN jsonb_to_recordset($1::jsonb) AS r ("dedupeKey" text, at timestamptz) ON r."dedupeKey" = a.dedupe_key
      WHERE a.state = 'acknowledged' AND a.raised_at + make_interval(mins => $3) <= r.at ORDER BY a.dedupe_key FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $2, version = version + 1
     WHERE alert_id IN (SELECT alert_id FROM locked) RETURNING ${HEAD}, dedupe_key AS "dedupeKey", ${COURSE}`,
    [JSON.stringify(reports), now, PAUSE_MINUTES],
  );
  return closed;
}
