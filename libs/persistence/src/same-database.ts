import { startAnew } from '@safeguard/platform';
import type { ClientBase } from 'pg';

/** Server, database and timeline; every role may ask. The control file names a new timeline only after the next checkpoint. */
export const WHICH_COPY = `
  SELECT CASE WHEN NOT pg_is_in_recovery()
           THEN concat_ws('/', system_identifier, d.oid, left(pg_walfile_name(pg_current_wal_lsn()), 8)) END AS copy
    FROM pg_control_system(), pg_database d WHERE d.datname = current_database()`;

/**
 * From where a restored database counts the events of a case: neighbours keep the versions that it has forgotten, and pass over one
 * that comes again. Minutes since 1970, so that it is also beyond what followed an earlier restore of the same backup.
 */
export const versionAfterRestore = (at: Date): number => Math.floor(at.getTime() / 60_000);

const REPLACED = 'the database was restored, or a standby took over';

/** As a connection that could not be made: requests are answered 503, and no message is blamed. */
const refusal = (why: string): Error => Object.assign(new Error(why), { code: '08001' });

/**
 * What each new connection of one pool passes before it is used. Services remember profiles, directories and hashes by their numbers, and
 * a copy that lost commits gives those numbers again: a review would go by the profile from before a crisis.
 */
export function sameDatabaseCheck(): (client: ClientBase) => Promise<void> {
  let first: string | undefined;
  return async (client) => {
    const { rows } = await client.query<{ copy: string | null }>(WHICH_COPY);
    const copy = rows[0]?.copy ?? null;
    // It may be behind, and its connections outlast its promotion.
    if (copy === null) throw refusal('the database is a standby');
    first ??= copy;
    if (copy === first) return;
    startAnew(REPLACED, { before: first, now: copy });
    throw refusal(REPLACED);
  };
}
