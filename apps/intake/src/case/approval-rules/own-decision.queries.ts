import type { Tx } from '@safeguard/persistence';

/** Returns the accounts that approved this return or reconfirmed its approval, ignoring retracted actions. */
export async function approversOf(tx: Tx, returnId: string): Promise<string[]> {
  const rows = await tx.query<{ signed_by: string }[]>(
    `SELECT x.signed_by FROM (
       SELECT decided_by AS signed_by, act_id FROM decision WHERE return_id = $1 AND outcome = 'approve'
       UNION SELECT confirmed_by, act_id FROM approval WHERE return_id = $1 AND confirmed_by IS NOT NULL) x
      WHERE NOT EXISTS (SELECT FROM act a WHERE a.return_id = $1 AND a.retracts = x.act_id)`,
    [returnId],
  );
  return rows.map((row) => row.signed_by);
}
