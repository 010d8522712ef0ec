import { changeOne } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';

/** Locks the case's arrival, which counts its events, and raises its version. */
export async function nextEventVersion(tx: Tx, caseRef: string): Promise<number> {
  const [rows] = await tx.query<[{ version: number }[], number]>(
    'UPDATE arrival SET version = version + 1 WHERE case_ref = $1 RETURNING version',
    [caseRef],
  );
  return rows[0]?.version ?? 1;
}

/** The event that was just counted tells of danger: the live answer names it, so that it halts without its message too. */
export async function noteDanger(tx: Tx, caseRef: string): Promise<void> {
  await changeOne(tx, 'UPDATE arrival SET danger_version = version WHERE case_ref = $1', [caseRef]);
}
