import type { Tx } from '@safeguard/persistence';
import type { ActiveDeparture } from '../../case/state/case-snapshot.js';
import type { NotifiableDecision } from '../notification/decision-to-notify.js';
import type { TravelEventView } from './travel-progress.dto.js';

export interface TravelEventRow extends Pick<TravelEventView, 'step' | 'kind' | 'whose' | 'organisation' | 'recordedBy' | 'detail'> {
  readonly at: Date;
  readonly partnerId: string | null;
  /** The action of a decision, whose encrypted reasons are in `sealed`. */
  readonly actId: string | null;
  readonly sealed: Buffer | null;
}

/** Selects the case actions that count as travel progress, each with its step and the fields to add to its payload. */
const ACTIONS = `
  SELECT 'decided' AS step, act_id, '{}'::jsonb AS more FROM decision WHERE return_id = $1 AND revision = $2 AND attempt = $3 AND outcome = $4
  UNION ALL SELECT 'decided', act_id, '{}' FROM approval
    WHERE return_id = $1 AND decision_revision = $2 AND attempt = $3 AND $4 = 'approve' AND kind = 'reconfirmed'
  UNION ALL SELECT 'notified', act_id, '{}' FROM notified WHERE return_id = $1 AND decision_revision = $2 AND attempt = $3
  UNION ALL SELECT 'booked', act_id, '{}' FROM act
    WHERE return_id = $1 AND payload ->> 'journeyId' = ANY ($5) AND kind IN ('plan-journey', 'change-journey', 'call-partner', 'answer-receiver')
  UNION ALL (SELECT DISTINCT ON (kind, person_ref) 'checked', act_id, jsonb_build_object('personRef', person_ref) FROM recheck
    WHERE return_id = $1 AND checked_at <= coalesce($7::timestamptz, 'infinity') AND NOT is_retracted($1, act_id) ORDER BY kind, person_ref, checked_at DESC)
  UNION ALL SELECT 'departed', act_id, '{}' FROM departure WHERE return_id = $1 AND departure_id = $6
  UNION ALL SELECT 'departed', act_id, '{}' FROM departure_event WHERE return_id = $1 AND departure_id = $6`;

export function travelEvents(
  tx: Tx,
  returnId: string,
  decision: NotifiableDecision | null,
  journeyIds: readonly string[],
  departure: ActiveDeparture | null,
): Promise<TravelEventRow[]> {
  return tx.query(
    `SELECT x.step, a.kind, a.happened_at AS at, a.whose, a.organisation, a.recorded_by AS "recordedBy", a.payload || x.more AS detail,
            c.partner_id AS "partnerId", a.act_id AS "actId", CASE WHEN x.step = 'decided' THEN a.sealed END AS sealed
       FROM (${ACTIONS}) x JOIN act a ON a.return_id = $1 AND a.act_id = x.act_id
       LEFT JOIN support_confirmation c ON c.return_id = $1 AND c.confirmation_id::text = a.payload ->> 'confirmationId'
      WHERE NOT is_retracted($1, a.act_id)
     UNION ALL
     SELECT CASE WHEN e.kind IN ('confirmed', 'missed', 'retracted', 'mistaken') THEN 'arrived' ELSE 'followed-up' END, 'arrival-' || e.kind, e.at, NULL, NULL, NULL,
            e.detail, e.partner_id, NULL, NULL
       FROM arrival_event e WHERE e.return_id = $1 AND e.at >= $7::timestamptz
     ORDER BY at, "actId"`,
    [
      returnId,
      decision?.revision ?? null,
      decision?.attempt ?? null,
      decision?.outcome ?? null,
      journeyIds,
      departure?.departureId ?? null,
      departure?.departedAt ?? null,
    ],
  );
}
