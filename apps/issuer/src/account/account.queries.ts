import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import type { Account, LastOf } from './account.js';

export type AccountRow = Omit<Account, 'name' | 'mailbox'> & { readonly sealed: string };

const COLUMNS = `account_id AS "accountId", organisation, roles, invited_organisation AS "invitedOrganisation", sealed,
  created_at AS "createdAt", signed_in_at AS "signedInAt", ended_at AS "endedAt"`;

export async function findAccount(tx: Tx, accountId: string): Promise<AccountRow | undefined> {
  const rows = await tx.query<AccountRow[]>(`SELECT ${COLUMNS} FROM account WHERE account_id = $1`, [accountId]);
  return rows[0];
}

/** Lists the accounts that belong to, or were invited by, this organisation. Null lists all accounts. */
export function listAccounts(tx: Tx, of: string | null, after: string | null, limit: number): Promise<AccountRow[]> {
  const since = '($1::uuid IS NULL OR account_id > $1)';
  if (of === null)
    return tx.query<AccountRow[]>(`SELECT ${COLUMNS} FROM account WHERE ${since} ORDER BY account_id LIMIT $2`, [after, limit]);
  return tx.query<AccountRow[]>(
    `SELECT ${COLUMNS} FROM account WHERE account_id IN (
       (SELECT account_id FROM account WHERE organisation = $3 AND ${since} ORDER BY account_id LIMIT $2)
       UNION (SELECT account_id FROM account WHERE invited_organisation = $3 AND ${since} ORDER BY account_id LIMIT $2))
     ORDER BY account_id LIMIT $2`,
    [after, limit, of],
  );
}

export async function insertAccount(tx: Tx, row: Omit<AccountRow, 'signedInAt' | 'endedAt'>): Promise<void> {
  await tx.query(
    'INSERT INTO account (account_id, organisation, roles, invited_organisation, sealed, created_at) VALUES ($1, $2, $3, $4, $5, $6)',
    [row.accountId, row.organisation, row.roles, row.invitedOrganisation, row.sealed, row.createdAt],
  );
}

export async function recordSignIn(tx: Tx, accountId: string, at: Date): Promise<void> {
  await tx.query('UPDATE account SET signed_in_at = $2 WHERE account_id = $1', [accountId, at]);
}

export async function recordRenewal(tx: Tx, accountId: string, at: Date): Promise<void> {
  await tx.query('UPDATE account SET renewed_at = $2 WHERE account_id = $1', [accountId, at]);
}

/**
 * Whether the account has ended, or was set up again since this sign-in. Sign-in times are in whole seconds. A sign-in in the same second
 * as a renewal, or at an unknown time, counts as earlier.
 */
export async function isEndedOrRenewedSince(tx: Tx, accountId: string, provedAt: number | undefined): Promise<boolean> {
  const rows = await tx.query<object[]>(
    'SELECT FROM account WHERE account_id = $1 AND (ended_at IS NOT NULL OR renewed_at >= coalesce(to_timestamp($2), renewed_at))',
    [accountId, provedAt ?? null],
  );
  return rows.length > 0;
}

/** Locks the account, so that it cannot be ended or set up again until the transaction ends. */
export async function lockAccount(tx: Tx, accountId: string): Promise<void> {
  await tx.query('SELECT FROM account WHERE account_id = $1 FOR SHARE', [accountId]);
}

/** Returns false if the account had already ended. */
export async function endAccount(tx: Tx, accountId: string, by: string, at: Date): Promise<boolean> {
  const [, count] = await tx.query<[object[], number]>(
    'UPDATE account SET ended_at = $3, ended_by = $2 WHERE account_id = $1 AND ended_at IS NULL',
    [accountId, by, at],
  );
  return count === 1;
}

/** Returns the sender of the invitation that created each account. */
export async function invitersOf(tx: Tx, accountIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const rows = await tx.query<{ accountId: string; invitedBy: string }[]>(
    'SELECT account_id AS "accountId", invited_by AS "invitedBy" FROM invitation WHERE account_id = ANY ($1) AND NOT renews',
    [accountIds],
  );
  return new Map(rows.map(({ accountId, invitedBy }) => [accountId, invitedBy]));
}

/** Returns those staff and partner accounts that are the last active one in their organisation, or in one of their roles there. */
export async function lastAccountsAmong(tx: Tx, accountIds: readonly string[], caller: Caller): Promise<ReadonlyMap<string, LastOf>> {
  const others = 'SELECT FROM account o WHERE o.organisation = a.organisation AND o.account_id <> a.account_id AND o.ended_at IS NULL';
  // A caller who signs in at another issuer has no row here, but still counts as a member of their organisation.
  const rows = await tx.query<{ accountId: string; isAlone: boolean }[]>(
    `SELECT account_id AS "accountId", NOT EXISTS (${others}) AND (organisation <> $2 OR $3 LIKE '%|' || account_id) AS "isAlone"
       FROM account a
      WHERE account_id = ANY ($1) AND ended_at IS NULL AND NOT roles && ARRAY['representative', 'guardian', 'counsellor', 'assessor']
        AND EXISTS (SELECT FROM unnest(a.roles) held WHERE NOT EXISTS (${others} AND held = ANY (o.roles)))`,
    [accountIds, caller.organisation, caller.userId],
  );
  return new Map(rows.map(({ accountId, isAlone }) => [accountId, isAlone ? 'organisation' : 'role']));
}
