import type { Tx } from '@safeguard/persistence';
import type { FileKind } from '../../documents/evidence-file/file-kind.js';
import { IS_INHERITED_FINDING } from '../../case/state/principal-since-sql.js';

export interface DocumentCall {
  readonly callId: string;
  readonly returnId: string;
  readonly caseRef: string;
  readonly evidenceId: string;
  readonly organisation: string;
  readonly calledAt: Date;
  readonly dueAt: Date;
  readonly suppliedAt: Date | null;
  readonly redacted: boolean | null;
  readonly fileId: string | null;
  /** Null if no copy has been supplied, or if the copy was erased with its case or with the health reports. */
  readonly sealed: Buffer | null;
  /** Whether the copy is encrypted with the health-report key. */
  readonly isApart: boolean;
  readonly kind: FileKind | null;
  readonly bytes: number | null;
}

const CALL = `
  SELECT c.document_call_id AS "callId", c.return_id AS "returnId", p.case_ref AS "caseRef", c.evidence_id AS "evidenceId", c.organisation,
         c.called_at AS "calledAt", c.due_at AS "dueAt", c.supplied_at AS "suppliedAt", c.redacted, c.file_id AS "fileId", c.sealed,
         c.is_apart AS "isApart", s.media_type AS kind, s.bytes
    FROM document_call c JOIN planned_return p USING (return_id) LEFT JOIN stored_file s ON s.file_id = c.file_id`;

export async function insertCall(
  tx: Tx,
  row: Pick<DocumentCall, 'callId' | 'returnId' | 'evidenceId' | 'organisation' | 'calledAt' | 'dueAt'> & {
    readonly calledBy: string;
    readonly actId: string;
  },
): Promise<void> {
  await tx.query(
    `INSERT INTO document_call (document_call_id, return_id, evidence_id, organisation, called_by, called_at, due_at, act_id)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8)`,
    [row.callId, row.returnId, row.evidenceId, row.organisation, row.calledBy, row.calledAt, row.dueAt, row.actId],
  );
}

export async function findCall(tx: Tx, returnId: string, callId: string): Promise<DocumentCall | undefined> {
  return (await tx.query<DocumentCall[]>(`${CALL} WHERE c.return_id = $1 AND c.document_call_id = $2`, [returnId, callId]))[0];
}

export function callsOfCase(tx: Tx, returnId: string, limit: number): Promise<DocumentCall[]> {
  return tx.query<DocumentCall[]>(`${CALL} WHERE c.return_id = $1 ORDER BY c.document_call_id DESC LIMIT $2`, [returnId, limit]);
}

/** Returns the requests that await a copy, oldest first. Includes requests on the caller's cases and requests that the caller made. */
export function waitingCalls(tx: Tx, after: string | null, limit: number): Promise<DocumentCall[]> {
  return tx.query<DocumentCall[]>(
    `${CALL} WHERE c.supplied_at IS NULL AND ($1::uuid IS NULL OR c.document_call_id > $1) ORDER BY c.document_call_id LIMIT $2`,
    [after, limit],
  );
}

export async function isRecordOf(tx: Tx, returnId: string, evidenceId: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>('SELECT FROM evidence WHERE return_id = $1 AND evidence_id = $2', [returnId, evidenceId]);
  return rows.length > 0;
}

/**
 * Returns whether everybody whom the record concerns currently consents to being identified to monitors (CN-06). If the record names
 * nobody, everybody now on the case must consent. A retracted or passed-on record never qualifies, because it may concern a person who was
 * not asked.
 */
export async function mayShowIdentity(tx: Tx, { returnId, evidenceId }: Pick<DocumentCall, 'returnId' | 'evidenceId'>): Promise<boolean> {
  const rows = await tx.query<{ stands: boolean }[]>(
    `SELECT bool_and(is_consent_valid(n.return_id, n.person_ref, 'CN-06') IS TRUE) AS stands FROM evidence e JOIN person n USING (return_id)
      WHERE e.return_id = $1 AND e.evidence_id = $2 AND coalesce(n.person_ref = ANY (persons_concerned(e)), n.left_at IS NULL)
        AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)
        AND NOT ${IS_INHERITED_FINDING}`,
    [returnId, evidenceId],
  );
  return rows[0]?.stands === true;
}

export async function markSupplied(
  tx: Tx,
  callId: string,
  copy: { readonly fileId: string; readonly sealed: Buffer; readonly isReport: boolean; readonly redacted: boolean; readonly at: Date },
): Promise<boolean> {
  const updated = await tx.query<[unknown, number]>(
    `UPDATE document_call SET supplied_at = $2, file_id = $3, sealed = $4, redacted = $5, is_report = $6, is_apart = $6
      WHERE document_call_id = $1 AND supplied_at IS NULL`,
    [callId, copy.at, copy.fileId, copy.sealed, copy.redacted, copy.isReport],
  );
  return updated[1] > 0;
}

/** Deletes the copy's key, so that the request is pending again. Returns the file's id, or null if there was no copy. */
export async function withdrawCopy(tx: Tx, returnId: string, callId: string): Promise<string | null> {
  const [row] = await tx.query<{ fileId: string | null }[]>('SELECT withdraw_copy($1, $2) AS "fileId"', [returnId, callId]);
  return row?.fileId ?? null;
}
