import type { Tx } from '@safeguard/persistence';

/**
 * Returns the partners that have read the handover. With `persons`, counts only reads made after one of those persons joined the return.
 */
export async function handoverReaders(tx: Tx, returnId: string, persons: readonly string[] | null): Promise<string[]> {
  const rows = await tx.query<{ organisation: string }[]>('SELECT organisation FROM handover_readers($1, $2) ORDER BY 1', [
    returnId,
    persons,
  ]);
  return rows.map(({ organisation }) => organisation);
}

/**
 * Returns the partners that have read the handover of a departed person. Used by the worker, which does not act on behalf of any authority.
 */
export async function handoverReadersAfterDeparture(tx: Tx, returnId: string): Promise<string[]> {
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

/** Returns the partners that gave these confirmations and have read the handover. */
export function readersAmong(tx: Tx, confirmationIds: readonly string[]): Promise<Reader[]> {
  return tx.query(
    'SELECT return_id AS "returnId", partner_id AS "partnerId", organisation, may_be_there AS "mayBeThere" FROM handover_readers_among($1)',
    [confirmationIds],
  );
}

/** Data that partners read in one case, under a consent that no longer counts. */
export interface RefusedCopy {
  readonly code: 'CN-02' | 'CN-04';
  readonly caseRef: string;
  readonly organisation: string;
  readonly partners: readonly string[];
}

/**
 * Records and returns the copies to delete, across all cases of these returns' persons at any authority. Each copy is returned only once,
 * and then counts as notified.
 */
export async function recordCopiesToDelete(tx: Tx, returnIds: readonly string[]): Promise<RefusedCopy[]> {
  if (returnIds.length === 0) return [];
  return tx.query<RefusedCopy[]>(
    'SELECT of_code AS code, case_ref AS "caseRef", authority AS organisation, partners FROM record_copies_to_delete($1)',
    [returnIds],
  );
}
