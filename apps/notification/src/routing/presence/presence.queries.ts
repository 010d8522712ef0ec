import { INVITED_AS } from '@safeguard/contracts';
import { lockName } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { isCurrentUserSql } from './presence-sql.js';

export interface AccountPresence {
  readonly userId: string;
  readonly organisation: string;
  readonly roles: readonly string[];
  readonly seenOn: string;
}

interface StoredPresence extends AccountPresence {
  /** The issue time of the newest token seen, in seconds. */
  readonly issuedAt: number;
  readonly staysOn: boolean;
}

/** Locks and reads the account's presence. Uses a named lock, because the row may not exist yet. */
export async function lockPresence(tx: Tx, userId: string): Promise<StoredPresence | undefined> {
  await lockName(tx, `presence:${userId}`);
  const [row] = await tx.query<StoredPresence[]>(
    `SELECT user_id AS "userId", organisation, roles, seen_on::text AS "seenOn", token_issued AS "issuedAt", ${isCurrentUserSql('p')} AS "staysOn"
     FROM account_presence p WHERE user_id = $1`,
    [userId],
  );
  return row;
}

/**
 * Stores the token's issue time, capped at now. Otherwise a token from an issuer whose clock is fast would count as newer than all later
 * tokens.
 */
export async function storeIssuedAt(tx: Tx, userId: string, issuedAt: number): Promise<void> {
  await tx.query('UPDATE account_presence SET token_issued = least($2::float8, floor(extract(epoch FROM now()))) WHERE user_id = $1', [
    userId,
    issuedAt,
  ]);
}

/** Stores the account's presence, which makes every replica reload all subscriptions. */
export async function storePresence(tx: Tx, { userId, organisation, roles, seenOn }: AccountPresence): Promise<void> {
  await tx.query(
    `INSERT INTO account_presence (user_id, organisation, roles, seen_on) VALUES ($1, $2, $3, $4)
     ON CONFLICT (user_id) DO UPDATE SET organisation = excluded.organisation, roles = excluded.roles, seen_on = excluded.seen_on`,
    [userId, organisation, roles, seenOn],
  );
}

/** Returns the organisation in which the account receives alerts, if the account has now left it or lost a role. */
export async function silencedIn(tx: Tx, { userId, organisation, roles }: Reader): Promise<string | undefined> {
  const [row] = await tx.query<{ organisation: string }[]>(
    `SELECT organisation FROM account_presence p WHERE user_id = $1 AND NOT (organisation = $2 AND roles <@ $3)
       AND EXISTS (SELECT FROM subscription s WHERE s.user_id = $1 AND s.organisation = p.organisation AND s.channel <> 'in-app')`,
    [userId, organisation, roles],
  );
  return row?.organisation;
}

export type Reader = Pick<AccountPresence, 'userId' | 'organisation' | 'roles'>;

/**
 * Returns one user for each set of users who see the same alerts. Machine accounts are left out, because they always count as present but
 * read nothing.
 */
export function readersSince(tx: Tx, day: string): Promise<Reader[]> {
  return tx.query<Reader[]>(
    `SELECT DISTINCT ON (organisation, roles, CASE WHEN roles && $2 THEN user_id END) user_id AS "userId", organisation, roles
     FROM account_presence p WHERE seen_on >= $1 AND ${isCurrentUserSql('p')}`,
    [day, INVITED_AS],
  );
}
