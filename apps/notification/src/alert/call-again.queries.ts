import type { AttentionRaised } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { ESCALATION_STATE, HEAD } from './alert.queries.js';
import type { ClosedAlert, SettledGroup } from './alert.queries.js';
import { REPLACED_ALERT_COLUMNS } from './hand-over.queries.js';
import type { ReplacedAlert } from './hand-over.queries.js';

/** The minimum time between reopenings, because anybody with a link can report as often as they like. */
const PAUSE_MINUTES = 15;

/**
 * Closes acknowledged alerts that are reported again, so that they can be raised again. During the pause between raises, this is postponed.
 * Open alerts are not replaced, so that a repeated report cannot delay their escalation.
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
     WHERE alert_id IN (SELECT alert_id FROM locked WHERE is_due) RETURNING ${HEAD}, dedupe_key AS "dedupeKey", ${ESCALATION_STATE}`,
    [JSON.stringify(reports), now, PAUSE_MINUTES],
  );
  return closed;
}

/**
 * Marks the open alerts that are reported again, and asks those who have only noted them to do so again. Their deadlines stay. Call it after
 * `raiseAlerts`, which locks them.
 */
export async function markReportedAgain(tx: Tx, raised: readonly AttentionRaised[]): Promise<SettledGroup[]> {
  const reports = raised.filter(({ callsAgain }) => callsAgain === true);
  if (reports.length === 0) return [];
  const [marked] = await tx.query<[SettledGroup[], number]>(
    `UPDATE alert a SET reported_again_at = r.at, parties = NULL, version = version + 1
     FROM (SELECT "dedupeKey", max(at) AS at FROM jsonb_to_recordset($1::jsonb) AS r ("dedupeKey" text, at timestamptz) GROUP BY 1) r
     WHERE a.dedupe_key = r."dedupeKey" AND a.state = 'open' AND coalesce(a.reported_again_at, a.raised_at) < r.at
     RETURNING ${HEAD}, authority, escalations`,
    [JSON.stringify(reports)],
  );
  return marked;
}

/** Closes the postponed alerts whose pause is over. */
export async function closePostponed(tx: Tx, now: Date, limit: number): Promise<ReplacedAlert[]> {
  const [closed] = await tx.query<[ReplacedAlert[], number]>(
    `WITH locked AS (SELECT a.alert_id FROM alert a
       WHERE a.is_call_put_off AND a.state = 'acknowledged' AND a.raised_at + make_interval(mins => $2) <= $1
       ORDER BY a.dedupe_key LIMIT $3 FOR UPDATE)
     UPDATE alert a SET state = 'closed', closed_at = $1, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${REPLACED_ALERT_COLUMNS}, a.authority`,
    [now, PAUSE_MINUTES, limit],
  );
  return closed;
}
