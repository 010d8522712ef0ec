import { INVITED_AS } from '@safeguard/contracts';
import { lockName } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { staysOn } from './somebody-here.js';

export interface AccountPresence {
  readonly userId: string;
  readonly organisation: string;
  readonly roles: readonly string[];
  readonly seenOn: string;
}

interface KeptPresence extends AccountPresence {
  /** Of the newest token that was seen, in seconds. */
  readonly issuedAt: number;
  readonly staysOn: boolean;
}

/** By name: there may be no row yet. */
export async function lockPresence(tx: Tx, userId: string): Promise<KeptPresence | undefined> {
  await lockName(tx, `presence:${userId}`);
  const [row] = await tx.query<KeptPresence[]>(
    `SELECT user_id AS "userId", organisation, roles, seen_on::text AS "seenOn", token_issued AS "issuedAt", ${staysOn('p')} AS "staysOn"
     FROM account_presence p WHERE user_id = $1`,
    [userId],
  );
  return row;
}

/** Never later than now: a token from a clock that is ahead would outrank all that follow it. */
export async function keepIssuedAt(tx: Tx, userId: string, issuedAt: number): Promise<void> {
  await tx.query('UPDATE account_presence SET token_issued = least($2::float8, floor(extract(epoch FROM now()))) WHERE user_id = $1', [
    userId,
    issuedAt,
  ]);
}

/** Has every replica read all subscriptions anew. */
export async function keepPresence(tx: Tx, { userId, organisation, roles, seenOn }: AccountPresence): Promise<void> {
  await tx.query(
    `INSERT INTO account_presence (user_id, organisation, roles, seen_on) VALUES ($1, $2, $3, $4)
     ON CONFLICT (user_id) DO UPDATE SET organisation = excluded.organisation, roles = excluded.roles, seen_on = excluded.seen_on`,
    [userId, organisation, roles, seenOn],
  );
}

/** The organisation in which the account is sent alerts, where it now comes from another, or without a role that it had. */
export async function silencedIn(tx: Tx, { userId, organisation, roles }: Reader): Promise<string | undefined> {
  const [row] = await tx.query<{ organisation: string }[]>(
    `SELECT organisation FROM account_presence p WHERE user_id = $1 AND NOT (organisation = $2 AND roles <@ $3)
       AND EXISTS (SELECT FROM subscription s WHERE s.user_id = $1 AND s.organisation = p.organisation AND s.channel <> 'in-app')`,
    [userId, organisation, roles],
  );
  return row?.organisation;
}

export type Reader = Pick<AccountPresence, 'userId' | 'organisation' | 'roles'>;

/** One of many who are told alike stands for them. A machine is always here and looks at nothing. */
export function readersSince(tx: Tx, day: string): Promise<Reader[]> {
  return tx.query<Reader[]>(
    `SELECT DISTINCT ON (organisation, roles, CASE WHEN roles && $2 THEN user_id END) user_id AS "userId", organisation, roles
     FROM account_presence p WHERE seen_on >= $1 AND ${staysOn('p')}`,
    [day, INVITED_AS],
  );
}
