import type { Tx } from '@safeguard/persistence';

/** Whether the user is one of `others`. Linked accounts count as one person. */
export async function isOneOf(tx: Tx, userId: string, others: readonly string[]): Promise<boolean> {
  const rows = await tx.query<unknown[]>('SELECT FROM unnest($2::text[]) AS other WHERE is_same_person($1, other)', [userId, others]);
  return rows.length > 0;
}
