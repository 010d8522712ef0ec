import type { Tx } from '@safeguard/persistence';

/**
 * Returns the partners that are excluded or may once have been, as of their last change. `last_out_at` would miss partners that were
 * excluded from the start.
 */
export function possiblyExcludedPartners(tx: Tx): Promise<{ organisation: string; isOut: boolean; at: Date }[]> {
  return tx.query(
    `SELECT organisation, is_out AS "isOut", updated_at AS at FROM partner, LATERAL (SELECT status = 'suspended' OR conflicts <> '{}' AS is_out) o
      WHERE is_out OR version > 1`,
  );
}
