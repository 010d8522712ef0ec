import { exitForRestart } from '@safeguard/platform';
import type { ClientBase } from 'pg';

/**
 * Identifies the server, database and timeline, and works for every role. It avoids the control file, which shows a new timeline only after
 * the next checkpoint.
 */
export const DATABASE_COPY_ID = `
  SELECT CASE WHEN NOT pg_is_in_recovery()
           THEN concat_ws('/', system_identifier, d.oid, left(pg_walfile_name(pg_current_wal_lsn()), 8)) END AS copy
    FROM pg_control_system(), pg_database d WHERE d.datname = current_database()`;

/**
 * Returns the version from which a restored database numbers a case's events. Peer services remember the lost versions and would ignore a
 * repeated one. Minutes since 1970 also exceed the versions used after an earlier restore of the same backup.
 */
export const versionAfterRestore = (at: Date): number => Math.floor(at.getTime() / 60_000);

const REPLACED = 'the database was restored, or a standby took over';

/** Builds an error that looks like a failed connection, so that requests get 503 and messages use up no attempts. */
const refusal = (why: string): Error => Object.assign(new Error(why), { code: '08001' });

/**
 * Returns the check that each new connection of a pool must pass. Services cache profiles, directories and hashes by number, and a copy
 * that lost commits reuses those numbers. A review could then use the profile from before a crisis.
 */
export function sameDatabaseCheck(): (client: ClientBase) => Promise<void> {
  let first: string | undefined;
  return async (client) => {
    const { rows } = await client.query<{ copy: string | null }>(DATABASE_COPY_ID);
    const copy = rows[0]?.copy ?? null;
    // Refuses a standby, because it may lag behind and its connections would survive its promotion.
    if (copy === null) throw refusal('the database is a standby');
    first ??= copy;
    if (copy === first) return;
    exitForRestart(REPLACED, { before: first, now: copy });
    throw refusal(REPLACED);
  };
}
