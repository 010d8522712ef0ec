import type { Tx } from '@safeguard/persistence';

/** Partners that must keep away, or once had to, as of their last change. */
export function everOut(tx: Tx): Promise<{ organisation: string; isOut: boolean; at: Date }[]> {
  return tx.query(
    `SELECT organisation, is_out AS "isOut", updated_at AS at FROM partner, LATERAL (SELECT status = 'suspended' OR conflicts <> '{}' AS is_out) o
      WHERE is_out OR last_out_at IS NOT NULL`,
  );
}
