import type { Tx } from '@safeguard/persistence';

export interface StoredObjection {
  readonly objectionId: string;
  readonly returnId: string;
  readonly caseRef: string;
  readonly organisation: string;
  readonly lodgedBy: string;
  readonly lodgedRole: string;
  /** Whether the objector has retracted the objection. */
  readonly retracted: boolean;
  /**
   * The outcome of the newest unretracted resolution. It is `answered` only while the change that addressed the objection is still in
   * place.
   */
  readonly outcome: string | null;
  /** Whether there is new evidence, or a change to the objection's subject, since the objection was upheld. */
  readonly hasAnswer: boolean;
  /** Every user who signed a decision on this return, whether or not that decision is still valid. */
  readonly decidedBy: readonly string[];
}

/** Returns the objection, or undefined if it does not exist or the caller cannot see its case. */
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
