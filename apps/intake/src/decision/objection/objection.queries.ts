import type { Tx } from '@safeguard/persistence';

export interface StoredObjection {
  readonly objectionId: string;
  readonly returnId: string;
  readonly caseRef: string;
  readonly organisation: string;
  readonly lodgedBy: string;
  readonly lodgedRole: string;
  /** Taken back by the side that lodged it. */
  readonly retracted: boolean;
  /** Outcome of the newest resolution that was not itself taken back; `answered` only while its answer is there. */
  readonly outcome: string | null;
  /** Since it was found right there is new evidence, or a change of what it is about. */
  readonly hasAnswer: boolean;
  /** Whoever signed a decision of this return, whatever became of it. */
  readonly decidedBy: readonly string[];
}

/** The objection as the caller may see it, or undefined: not there, or of a case that is not theirs. */
export async function findObjection(tx: Tx, objectionId: string): Promise<StoredObjection | undefined> {
  const rows = await tx.query<StoredObjection[]>(
    `SELECT o.objection_id AS "objectionId", o.return_id AS "returnId", p.case_ref AS "caseRef", o.organisation, o.lodged_by AS "lodgedBy", o.lodged_role AS "lodgedRole",
            has_objection_answer(o.objection_id) AS "hasAnswer",
            EXISTS (SELECT FROM act a WHERE a.return_id = o.return_id AND a.retracts = o.act_id) AS retracted,
            objection_outcome(o.objection_id) AS outcome,
            ARRAY(SELECT DISTINCT d.decided_by FROM decision d WHERE d.return_id = o.return_id
                  UNION SELECT a.confirmed_by FROM approval a WHERE a.return_id = o.return_id AND a.confirmed_by IS NOT NULL) AS "decidedBy"
       FROM objection o JOIN planned_return p ON p.return_id = o.return_id
      WHERE o.objection_id = $1`,
    [objectionId],
  );
  return rows[0];
}
