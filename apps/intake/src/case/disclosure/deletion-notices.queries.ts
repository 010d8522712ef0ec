import type { Tx } from '@safeguard/persistence';

/** Partners that have read the handover; with `persons`, since one of these came on the return. */
export async function handedTo(tx: Tx, returnId: string, persons: readonly string[] | null): Promise<string[]> {
  const rows = await tx.query<{ organisation: string }[]>('SELECT organisation FROM handover_readers($1, $2) ORDER BY 1', [
    returnId,
    persons,
  ]);
  return rows.map(({ organisation }) => organisation);
}

/** Partners that have read the handover of somebody who left; for the worker, who acts for no authority. */
export async function handedAbroad(tx: Tx, returnId: string): Promise<string[]> {
  const rows = await tx.query<{ organisation: string }[]>('SELECT organisation FROM handover_readers_after_departure($1) ORDER BY 1', [
    returnId,
  ]);
  return rows.map(({ organisation }) => organisation);
}

interface Reader {
  readonly returnId: string;
  readonly partnerId: string;
  readonly organisation: string;
  readonly mayBeThere: boolean;
}

/** Those of the partners that gave these promises who have read the handover. */
export function readersAmong(tx: Tx, confirmationIds: readonly string[]): Promise<Reader[]> {
  return tx.query(
    'SELECT return_id AS "returnId", partner_id AS "partnerId", organisation, may_be_there AS "mayBeThere" FROM handover_readers_among($1)',
    [confirmationIds],
  );
}

/** What partners have read of somebody on one file, and a no on another keeps from them now. */
export interface RefusedCopy {
  readonly code: 'CN-02' | 'CN-04';
  readonly caseRef: string;
  readonly organisation: string;
  readonly partners: readonly string[];
}

/** On every file of the persons of these returns, with any authority, these included. Answers with each copy once: it counts as told. */
export async function noteRefusedCopies(tx: Tx, returnIds: readonly string[]): Promise<RefusedCopy[]> {
  if (returnIds.length === 0) return [];
  return tx.query<RefusedCopy[]>(
    'SELECT of_code AS code, case_ref AS "caseRef", authority AS organisation, partners FROM record_copies_to_delete($1)',
    [returnIds],
  );
}
