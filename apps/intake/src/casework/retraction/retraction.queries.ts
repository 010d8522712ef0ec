import type { Tx } from '@safeguard/persistence';
import { IS_FAILED_CHECK } from '../../case/act/failed-check-sql.js';

export interface StoredAct {
  readonly actId: string;
  readonly kind: string;
  readonly recordedBy: string;
  readonly organisation: string;
  readonly retracted: boolean;
  /** The authority that recorded the action has since transferred the case. Objections are never inherited. */
  readonly isInherited: boolean;
  /** The action is a failed pre-departure check, or a notification that was not understood. */
  readonly isNo: boolean;
  /** The reason, if the action closed the case. */
  readonly closedAs: string | null;
  /** The objection that the action lodged, if any. */
  readonly objectionId: string | null;
  /** The departure that the action recorded, if any. */
  readonly departureId: string | null;
  /** The action closed a case whose person was then erased, or ended the person's wait on a case that is now closed. */
  readonly final: boolean;
}

export function findActs(tx: Tx, returnId: string, actIds: readonly string[]): Promise<StoredAct[]> {
  return tx.query<StoredAct[]>(
    `SELECT x.act_id AS "actId", x.kind, x.recorded_by AS "recordedBy", x.organisation,
            EXISTS (SELECT FROM act a WHERE a.return_id = x.return_id AND a.retracts = x.act_id) AS retracted,
            x.kind <> 'object' AND EXISTS (SELECT FROM act b
              WHERE b.return_id = x.return_id AND b.kind = 'hand-over-case' AND b.organisation = x.organisation) AS "isInherited",
            ${IS_FAILED_CHECK} AS "isNo",
            CASE WHEN x.kind = 'close' THEN x.payload ->> 'reason' END AS "closedAs",
            (SELECT o.objection_id FROM objection o WHERE o.return_id = x.return_id AND o.act_id = x.act_id) AS "objectionId",
            (SELECT d.departure_id FROM departure d WHERE d.return_id = x.return_id AND d.act_id = x.act_id) AS "departureId",
            x.kind = 'close' AND EXISTS (SELECT FROM erasure e LEFT JOIN person n USING (person_ref)
              WHERE e.return_id = x.return_id AND (e.part = 'file' OR e.part = 'person' AND n.left_at IS NULL))
              OR x.kind IN ('record-protection', 'record-unreachable')
                AND EXISTS (SELECT FROM planned_return p WHERE p.return_id = x.return_id AND p.state = 'closed') AS final
       FROM act x WHERE x.return_id = $1 AND x.act_id = ANY ($2::uuid[])`,
    [returnId, actIds],
  );
}

/** Suspends the newest approval until it is reconfirmed, because the case progressed while the retracted action was in effect. */
export async function suspendNewestApproval(tx: Tx, returnId: string, cause: string, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO approval_suspension (return_id, approval_id, causes, suspended_at)
     SELECT a.return_id, a.approval_id, ARRAY[$2::text], $3 FROM approval a WHERE a.return_id = $1 ORDER BY a.seq DESC LIMIT 1
     ON CONFLICT DO NOTHING`,
    [returnId, cause, at],
  );
}
