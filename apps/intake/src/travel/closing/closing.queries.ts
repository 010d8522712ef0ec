import type { Tx } from '@safeguard/persistence';

export interface FollowUpSummary {
  readonly followUpComplete: boolean;
  readonly monitoringDeclined: boolean;
  readonly arrivalSafe: boolean | null;
  readonly lastHeardAt: Date | null;
}

/** A visit that did not reach the person never counts as contact (docs/concepts/follow-up.md). */
const WAS_REACHED = `NOT e.detail @> '{"notReached": true}'`;
/**
 * Requires the twelfth month's visit (T-11), which may be made a month early. The `last` flag is not enough, because it is also set when
 * the person ends the visits early.
 */
const AFTER_A_YEAR = `(e.detail ->> 'month')::int >= 12 AND e.at >= coalesce($2::timestamptz, '-infinity') + interval '330 days'`;
/** The person consented to follow-up (CN-05) again after ending the visits. */
const WANTED_AGAIN = `EXISTS (SELECT FROM consent c JOIN person n USING (return_id, person_ref)
  WHERE c.return_id = e.return_id AND n.role = 'principal' AND c.code = 'CN-05' AND c.given AND c.at >= e.at)`;

/**
 * Summarises the arrival and follow-ups since the current departure, ignoring earlier journeys. `detail` has the fields of the messages:
 * condition, month, last, stopped and adverse.
 */
export async function followUpSummaryOf(tx: Tx, returnId: string, departedAt: Date | null): Promise<FollowUpSummary> {
  const [row] = await tx.query<FollowUpSummary[]>(
    `SELECT coalesce(bool_or(e.kind = 'follow-up' AND (e.detail ->> 'last')::boolean)
                AND bool_or(e.kind = 'follow-up' AND ${AFTER_A_YEAR} AND ${WAS_REACHED}), false) AS "followUpComplete",
            coalesce(bool_or(e.kind = 'follow-up' AND (e.detail ->> 'stopped')::boolean AND NOT ${WANTED_AGAIN}), false)
              OR EXISTS (SELECT FROM planned_return p JOIN return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
                          WHERE p.return_id = $1 AND v.facts ->> 'monitoringChoice' = 'declined') AS "monitoringDeclined",
            bool_and(e.detail ->> 'condition' = 'safe') FILTER (WHERE e.kind = 'confirmed') AS "arrivalSafe",
            greatest($2::timestamptz, max(e.at) FILTER (WHERE e.kind IN ('confirmed', 'follow-up') AND ${WAS_REACHED}
              OR e.detail ->> 'cause' = 'handover-refused')) AS "lastHeardAt"
       FROM arrival_event e WHERE e.return_id = $1 AND ($2::timestamptz IS NULL OR e.at >= $2)`,
    [returnId, departedAt],
  );
  return row ?? { followUpComplete: false, monitoringDeclined: false, arrivalSafe: null, lastHeardAt: departedAt };
}

/** Whether the principal is the only person on the return. */
export async function travelsAlone(tx: Tx, returnId: string): Promise<boolean> {
  const others = await tx.query<object[]>(`SELECT FROM person WHERE return_id = $1 AND role <> 'principal' AND left_at IS NULL LIMIT 1`, [
    returnId,
  ]);
  return others.length === 0;
}
