import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';

/** Locks the referrals that are due, and skips any that another transaction has locked. */
export const takeDueReferrals = (
  tx: Tx,
  column: 'next_change_at' | 'erase_at',
  now: Date,
  { limit, except }: Portion,
): Promise<{ caseRef: string }[]> =>
  tx.query(
    `SELECT referral_id AS "caseRef" FROM referral
      WHERE ${column} <= $1 AND referral_id <> ALL ($3) ORDER BY ${column} LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED`,
    [now, limit, except],
  );
