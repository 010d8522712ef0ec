import type { Tx } from '@safeguard/persistence';

/** Checks whether an outcome of protection was ever recorded after a refusal, even a retracted one. */
export async function hadProtectionOutcome(tx: Tx, returnId: string, refusalActId: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM refusal_outcome WHERE return_id = $1 AND refusal_act_id = $2 AND outcome <> 'unreachable'`,
    [returnId, refusalActId],
  );
  return rows.length > 0;
}
