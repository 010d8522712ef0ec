import type { Tx } from '@safeguard/persistence';

/** Partners that must keep away, or may once have had to, as of their last change. `last_out_at` misses whoever began as out. */
export function everOut(tx: Tx): Promise<{ organisation: string; isOut: boolean; at: Date }[]> {
  return tx.query(
    `SELECT organisation, is_out AS "isOut", updated_at AS at FROM partner, LATERAL (SELECT status = 'suspended' OR conflicts <> '{}' AS is_out) o
      WHERE is_out OR version > 1`,
  );
}
