import type { Tx } from '@safeguard/persistence';
import { Draft } from './draft.entity.js';

export interface DraftRow {
  readonly returnId: string;
  /** The id of the draft's key in the key store. */
  readonly keyId: string;
  readonly caseRef: string;
  readonly sealed: Buffer;
  readonly touchedBy: string;
}

export interface NewDraft {
  readonly returnId: string;
  readonly keyId: string;
  readonly caseRef: string;
  readonly organisation: string;
  readonly userId: string;
  readonly sealed: Buffer;
  readonly at: Date;
}

export async function insertDraft(tx: Tx, draft: NewDraft): Promise<void> {
  await tx.query(
    `INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at, responsible_officer)
     VALUES ($1, $2, $3, 0, 'draft', $4, $4, $4, $5)`,
    [draft.returnId, draft.caseRef, draft.organisation, draft.at, draft.userId],
  );
  await tx.query('INSERT INTO case_key (return_id, created_at) VALUES ($1, $2)', [draft.returnId, draft.at]);
  const { returnId, keyId, sealed, at: touchedAt, userId: touchedBy } = draft;
  await tx.getRepository(Draft).insert({ returnId, keyId, sealed, touchedAt, touchedBy });
}

/** Locks and returns a draft of the caller's organisation, so that only one request at a time submits, replaces or discards it. */
export async function lockDraft(tx: Tx, caseRef: string): Promise<DraftRow | undefined> {
  const rows = await tx.query<DraftRow[]>(
    `SELECT p.return_id AS "returnId", d.key_id AS "keyId", p.case_ref AS "caseRef", d.sealed, d.touched_by AS "touchedBy"
       FROM planned_return p JOIN draft d USING (return_id)
      WHERE p.case_ref = $1 AND p.submitted_at IS NULL FOR UPDATE OF p, d`,
    [caseRef],
  );
  return rows[0];
}

/** Deletes the draft with its key and all related rows. Nothing from it was ever sent. */
export async function deleteDraft(tx: Tx, returnId: string): Promise<void> {
  await tx.query('DELETE FROM planned_return WHERE return_id = $1 AND submitted_at IS NULL', [returnId]);
}
