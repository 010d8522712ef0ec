import { lockName } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';

/** A stored session. Its times come from the service's clock, not the database's. */
export interface SessionRow {
  readonly userId: string;
  readonly issuer: string;
  readonly sealed: string;
  readonly tokenExpiresAt: Date;
  readonly lastSeenAt: Date;
  readonly endsAt: Date;
}

export interface NewSession extends SessionRow {
  readonly hash: Buffer;
  readonly issuerSession: string | undefined;
  readonly startedAt: Date;
}

/** A session is valid while neither limit has passed. */
export interface Limits {
  readonly now: Date;
  readonly seenAfter: Date;
}

const COLUMNS = `user_id AS "userId", issuer, sealed, token_expires_at AS "tokenExpiresAt", last_seen_at AS "lastSeenAt", ends_at AS "endsAt"`;

export async function findSession(tx: Tx, hash: Buffer, { now, seenAfter }: Limits): Promise<SessionRow | undefined> {
  const rows = await tx.query<SessionRow[]>(
    `SELECT ${COLUMNS} FROM session WHERE session_hash = $1 AND ends_at > $2 AND last_seen_at > $3`,
    [hash, now, seenAfter],
  );
  return rows[0];
}

/** Filters the given session hashes to the sessions that are still valid. */
export async function activeSessions(tx: Tx, hashes: readonly Buffer[], { now, seenAfter }: Limits): Promise<Buffer[]> {
  const rows = await tx.query<{ hash: Buffer }[]>(
    `SELECT session_hash AS hash FROM session WHERE session_hash = ANY($1) AND ends_at > $2 AND last_seen_at > $3`,
    [hashes, now, seenAfter],
  );
  return rows.map(({ hash }) => hash);
}

export async function insertSession(tx: Tx, row: NewSession): Promise<void> {
  await tx.query(
    `INSERT INTO session (session_hash, user_id, issuer, issuer_session, sealed, token_expires_at, started_at, last_seen_at, ends_at)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
    [
      row.hash,
      row.userId,
      row.issuer,
      row.issuerSession ?? null,
      row.sealed,
      row.tokenExpiresAt,
      row.startedAt,
      row.lastSeenAt,
      row.endsAt,
    ],
  );
}

/**
 * Serialises sign-ins with sign-outs, so that a sign-in in progress cannot escape a sign-out. `name` identifies an account or an issuer's
 * session.
 */
export async function lockSignIns(tx: Tx, name: string): Promise<void> {
  await lockName(tx, name);
}

/** Stores the latest time at which the user signed out everywhere. */
export async function storeSignOut(tx: Tx, userId: string, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO sign_out (user_id, signed_out_at) VALUES ($1, $2)
     ON CONFLICT (user_id) DO UPDATE SET signed_out_at = greatest(sign_out.signed_out_at, excluded.signed_out_at)`,
    [userId, at],
  );
}

/**
 * Returns whether the user has signed out since authenticating. Issuers count whole seconds, so an authentication in the same second as the
 * sign-out counts as earlier.
 */
export async function isSignedOutSince(tx: Tx, userId: string, provedAt: number): Promise<boolean> {
  const rows = await tx.query<object[]>('SELECT FROM sign_out WHERE user_id = $1 AND signed_out_at >= to_timestamp($2)', [
    userId,
    provedAt,
  ]);
  return rows.length > 0;
}

export async function storeLogout(tx: Tx, nameHash: Buffer, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO issuer_logout (name_hash, heard_at) VALUES ($1, $2)
     ON CONFLICT (name_hash) DO UPDATE SET heard_at = greatest(issuer_logout.heard_at, excluded.heard_at)`,
    [nameHash, at],
  );
}

export async function isLoggedOutSince(tx: Tx, nameHashes: readonly Buffer[], since: Date): Promise<boolean> {
  const rows = await tx.query<object[]>('SELECT FROM issuer_logout WHERE name_hash = ANY ($1) AND heard_at > $2', [nameHashes, since]);
  return rows.length > 0;
}

export async function purgeLogouts(tx: Tx, before: Date): Promise<void> {
  await tx.query('DELETE FROM issuer_logout WHERE heard_at < $1', [before]);
}

export async function touchSession(tx: Tx, hash: Buffer, now: Date): Promise<void> {
  await tx.query('UPDATE session SET last_seen_at = $2 WHERE session_hash = $1 AND last_seen_at < $2', [hash, now]);
}

/** Leases the right to renew this token to one caller. Refresh tokens are single-use, so two callers must not both try. */
export async function claimRefresh(tx: Tx, hash: Buffer, seen: Date, now: Date, until: Date): Promise<boolean> {
  const [rows] = await tx.query<[object[], number]>(
    `UPDATE session SET refreshing_until = $4
     WHERE session_hash = $1 AND token_expires_at = $2 AND (refreshing_until IS NULL OR refreshing_until < $3) RETURNING user_id`,
    [hash, seen, now, until],
  );
  return rows.length === 1;
}

export async function storeTokens(tx: Tx, hash: Buffer, sealed: string, expiresAt: Date): Promise<void> {
  await tx.query('UPDATE session SET sealed = $2, token_expires_at = $3, refreshing_until = NULL WHERE session_hash = $1', [
    hash,
    sealed,
    expiresAt,
  ]);
}

export async function releaseRefresh(tx: Tx, hash: Buffer): Promise<void> {
  await tx.query('UPDATE session SET refreshing_until = NULL WHERE session_hash = $1', [hash]);
}

/** An ended session with its user. */
export interface EndedSession {
  readonly hash: Buffer;
  readonly userId: string;
}

async function deleteSessions(tx: Tx, condition: string, values: unknown[]): Promise<EndedSession[]> {
  const [rows] = await tx.query<[EndedSession[], number]>(
    `DELETE FROM session WHERE ${condition} RETURNING session_hash AS hash, user_id AS "userId"`,
    values,
  );
  return rows;
}

export const deleteSession = (tx: Tx, hash: Buffer): Promise<EndedSession[]> => deleteSessions(tx, 'session_hash = $1', [hash]);

export const deleteSessionsOfUser = (tx: Tx, userId: string): Promise<EndedSession[]> => deleteSessions(tx, 'user_id = $1', [userId]);

export const deleteSessionsOfIssuer = (tx: Tx, issuer: string, issuerSession: string): Promise<EndedSession[]> =>
  deleteSessions(tx, 'issuer = $1 AND issuer_session = $2', [issuer, issuerSession]);

/** Deletes one batch of expired sessions. */
export const purgeSessions = (tx: Tx, { now, seenAfter }: Limits, portion: number): Promise<EndedSession[]> =>
  deleteSessions(
    tx,
    `session_hash = ANY (ARRAY(
       (SELECT session_hash FROM session WHERE ends_at <= $1 LIMIT $3)
       UNION (SELECT session_hash FROM session WHERE last_seen_at <= $2 LIMIT $3)))`,
    [now, seenAfter, portion],
  );
