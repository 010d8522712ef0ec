import type { Tx } from '@safeguard/persistence';

export interface RevokedAccount {
  readonly accountId: string;
  readonly hasEnded: boolean;
  readonly renewedAt: Date | null;
}

/** Ended accounts of officers and invited users stay listed, because intake looks for their open cases. */
export function revokedAccounts(tx: Tx, endedSince: Date, renewedSince: Date): Promise<RevokedAccount[]> {
  return tx.query<RevokedAccount[]>(
    `SELECT account_id AS "accountId", ended_at IS NOT NULL AS "hasEnded", renewed_at AS "renewedAt" FROM account
      WHERE ended_at >= $1 OR renewed_at >= $2 OR ended_at IS NOT NULL AND roles && '{officer,senior-officer,representative,guardian,counsellor,assessor}'`,
    [endedSince, renewedSince],
  );
}
