import type { AttentionRaised } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { COURSE, HEAD } from './alert.queries.js';
import type { ClosedAlert } from './alert.queries.js';
import { AS_LEFT } from './hand-over.queries.js';
import type { LeftAlert } from './hand-over.queries.js';

/** Whoever holds a link can report as often as they like. */
const PAUSE_MINUTES = 15;

/**
 * Closes what was taken on and is reported anew, to be raised again; within the pause that is put off. What is open goes its way: no
 * repetition keeps it from going up.
 */
export async function closeToCallAgain(tx: Tx, raised: readonly AttentionRaised[], now: Date): Promise<ClosedAlert[]> {
  const reports = raised.filter(({ callsAgain }) => callsAgain === true);
  if (reports.length === 0) return [];
  const [closed] = await tx.query<[ClosedAlert[], number]>(
    `WITH locked AS (SELECT a.alert_id, a.raised_at + make_interval(mins => $3) <= r.at AS is_due FROM alert a
       JOIN (SELECT "dedupeKey", max(at) AS at FROM jsonb_to_recordset($1::jsonb) AS r ("dedupeKey" text, at timestamptz) GROUP BY 1) r
         ON r."dedupeKey" = a.dedupe_key
      WHERE a.state = 'acknowledged' AND a.raised_at < r.at ORDER BY a.dedupe_key FOR UPDATE OF a),
     put_off AS (UPDATE alert SET is_call_put_off = true WHERE alert_id IN (SELECT alert_id FROM locked WHERE NOT is_due))
     UPDATE alert a SET state = 'closed', closed_at = $2, version = version + 1
     WHERE alert_id IN (SELECT alert_id FROM locked WHERE is_due) RETURNING ${HEAD}, dedupe_key AS "dedupeKey", ${COURSE}`,
    [JSON.stringify(reports), now, PAUSE_MINUTES],
  );
  return closed;
}

/** Closes those of which the pause is over. */
export async function closePutOff(tx: Tx, now: Date, limit: number): Promise<LeftAlert[]> {
  const [closed] = await tx.query<[LeftAlert[], number]>(
    `WITH locked AS (SELECT a.alert_id FROM alert a
       WHERE a.is_call_put_off AND a.state = 'acknowledged' AND a.raised_at + make_interval(mins => $2) <= $1
       ORDER BY a.dedupe_key LIMIT $3 FOR UPDATE)
     UPDATE alert a SET state = 'closed', closed_at = $1, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${AS_LEFT}, a.authority`,
    [now, PAUSE_MINUTES, limit],
  );
  return closed;
}
