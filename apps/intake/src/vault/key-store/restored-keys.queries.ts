import type { Tx } from '@safeguard/persistence';

export interface ErasedPart {
  readonly erasureId: string;
  readonly returnId: string;
  readonly caseRef: string;
  readonly organisation: string;
  readonly part: 'disclosures' | 'reports';
  readonly commitment: string;
  readonly isKeyBack: boolean;
}

/** Returns a page of partial erasures, in order of id. Erased files are not listed, because their unclaimed keys are purged as a whole. */
export function erasedParts(tx: Tx, after: string | undefined, limit: number): Promise<ErasedPart[]> {
  return tx.query(
    `SELECT e.erasure_id AS "erasureId", e.return_id AS "returnId", p.case_ref AS "caseRef", p.organisation, e.part, e.commitment,
            e.is_key_back AS "isKeyBack"
       FROM erasure e JOIN planned_return p USING (return_id) LEFT JOIN case_key k USING (return_id)
      WHERE e.part IN ('disclosures', 'reports') AND e.key_destroyed_at IS NOT NULL AND e.commitment IS NOT NULL
        AND (e.is_key_back OR k.return_id IS NOT NULL) AND ($1::uuid IS NULL OR e.erasure_id > $1) ORDER BY e.erasure_id LIMIT $2`,
    [after ?? null, limit],
  );
}

export async function recordRestoredKeys(tx: Tx, parts: readonly ErasedPart[]): Promise<void> {
  await tx.query('SELECT record_restored_keys($1)', [parts.map(({ erasureId }) => erasureId)]);
}

/** Locks an unused key. Returns false if data is encrypted with the key, or the case is currently locked. */
export async function lockUnusedKey(tx: Tx, { returnId, part }: ErasedPart): Promise<boolean> {
  const rows = await tx.query<{ locked: boolean }[]>('SELECT lock_unused_key($1, $2) AS locked', [returnId, part]);
  return rows[0]?.locked === true;
}

/** Records that the key was destroyed. Returns false if another process has already recorded this. */
export async function recordKeyDestroyed(tx: Tx, erasureId: string, at: Date): Promise<boolean> {
  const [, count] = await tx.query<[unknown, number]>(
    'UPDATE erasure SET is_key_back = false, key_destroyed_at = $2 WHERE erasure_id = $1 AND is_key_back',
    [erasureId, at],
  );
  return count === 1;
}
