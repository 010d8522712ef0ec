import type { Tx } from '@safeguard/persistence';

const DUE = `
  SELECT return_id FROM planned_return WHERE next_change_at <= $1 ORDER BY next_change_at, return_id LIMIT $2 FOR UPDATE SKIP LOCKED`;

/** Returns whose time has come, locked; what somebody else is handling at this moment is passed over. */
export async function takeDueReturns(tx: Tx, now: Date, limit: number): Promise<string[]> {
  const rows: unknown = await tx.query(DUE, [now, limit]);
  return (rows as { return_id: string }[]).map(({ return_id }) => return_id);
}

/** Halts the families of those of them who are overdue (T-10); who is halted falls due. */
export async function holdForSilence(tx: Tx, returnIds: readonly string[]): Promise<void> {
  await tx.query('SELECT hold_for_whereabouts(id) FROM unnest($1::uuid[]) id', [returnIds]);
}

export async function putOff(tx: Tx, returnId: string, until: Date): Promise<void> {
  await tx.query('UPDATE planned_return SET next_change_at = $2 WHERE return_id = $1', [returnId, until]);
}

/** A draft asks for nothing and sends nothing; idle for long it is erased with everything that came with it (domain reference 4.0). */
export async function eraseIdleDrafts(tx: Tx, idleSince: Date, limit: number): Promise<{ returnId: string; keyId: string }[]> {
  const [rows] = await tx.query<[{ returnId: string; keyId: string }[], number]>(
    `DELETE FROM planned_return p USING (SELECT return_id, key_id FROM draft WHERE touched_at < $1 ORDER BY touched_at LIMIT $2) d
      WHERE p.return_id = d.return_id AND p.submitted_at IS NULL RETURNING p.return_id AS "returnId", d.key_id AS "keyId"`,
    [idleSince, limit],
  );
  return rows;
}
