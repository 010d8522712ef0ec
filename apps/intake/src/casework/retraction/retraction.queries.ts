import type { Tx } from '@safeguard/persistence';
import { SAID_NO } from '../../case/act/failed-check-sql.js';

export interface StoredAct {
  readonly actId: string;
  readonly kind: string;
  readonly recordedBy: string;
  readonly organisation: string;
  readonly retracted: boolean;
  /** Of an authority that has handed the case over since; an objection stays its own. */
  readonly isInherited: boolean;
  /** A last look that failed, or the word that somebody had not understood. */
  readonly isNo: boolean;
  /** The reason of a closing. */
  readonly closedAs: string | null;
  /** Of the objection that it lodges. */
  readonly objectionId: string | null;
  /** Of the departure that it records. */
  readonly departureId: string | null;
  /** A closing after which the person was erased: nobody could go on with what is left. */
  readonly final: boolean;
}

export function findActs(tx: Tx, returnId: string, actIds: readonly string[]): Promise<StoredAct[]> {
  return tx.query<StoredAct[]>(
    `SELECT x.act_id AS "actId", x.kind, x.recorded_by AS "recordedBy", x.organisation,
            EXISTS (SELECT FROM act a WHERE a.return_id = x.return_id AND a.retracts = x.act_id) AS retracted,
            x.kind <> 'object' AND EXISTS (SELECT FROM act b
              WHERE b.return_id = x.return_id AND b.kind = 'hand-over-case' AND b.organisation = x.organisation) AS "isInherited",
            ${SAID_NO} AS "isNo",
            CASE WHEN x.kind = 'close' THEN x.payload ->> 'reason' END AS "closedAs",
            (SELECT o.objection_id FROM objection o WHERE o.return_id = x.return_id AND o.act_id = x.act_id) AS "objectionId",
            (SELECT d.departure_id FROM departure d WHERE d.return_id = x.return_id AND d.act_id = x.act_id) AS "departureId",
            x.kind = 'close' AND EXISTS (SELECT FROM erasure e LEFT JOIN person n USING (person_ref)
              WHERE e.return_id = x.return_id AND (e.part = 'file' OR e.part = 'person' AND n.left_at IS NULL)) AS final
       FROM act x WHERE x.return_id = $1 AND x.act_id = ANY ($2::uuid[])`,
    [returnId, actIds],
  );
}

/** The approval stands on a record that went on without what is taken back: suspended until re-confirmed. */
export async function suspendNewestApproval(tx: Tx, returnId: string, cause: string, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO approval_suspension (return_id, approval_id, causes, suspended_at)
     SELECT a.return_id, a.approval_id, ARRAY[$2::text], $3 FROM approval a WHERE a.return_id = $1 ORDER BY a.seq DESC LIMIT 1
     ON CONFLICT DO NOTHING`,
    [returnId, cause, at],
  );
}
