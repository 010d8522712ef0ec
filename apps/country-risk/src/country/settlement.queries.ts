import type { Tx } from '@safeguard/persistence';
import type { Settled, Unsettled } from './settlement.js';

/** The advisory lock namespace for profiles. */
const PROFILE_LOCKS = 4_110;

/**
 * Lists destinations whose reviews use an outdated profile, at most one row per country. The newest change comes first, so that an event
 * does not wait for an import to be processed.
 */
export async function unsettledDestinations(tx: Tx, today: string): Promise<Unsettled[]> {
  return tx.query(
    `SELECT country, version, settled_version AS "settledVersion", coalesce(settled_until <= $1, false) AS "hasTurned" FROM country_profile
     WHERE version > settled_version OR settled_until <= $1 ORDER BY changed_at DESC, country`,
    [today],
  );
}

/**
 * Records that all reviews for the destination are up to date with `version`. This holds until the day on which the destination's reading
 * changes only because time has passed.
 */
export async function settleDestination(tx: Tx, country: string, version: number, until: string | null): Promise<void> {
  await tx.query('UPDATE country_profile SET settled_version = $2, settled_until = $3 WHERE country = $1 AND settled_version <= $2', [
    country,
    version,
    until,
  ]);
}

/**
 * Locks the profiles until the commit, before they are read to write reviews. The lock is shared, so reviews do not wait for each other.
 */
export async function lockProfilesShared(tx: Tx, countries: readonly string[]): Promise<void> {
  await tx.query('SELECT pg_advisory_xact_lock_shared($1, hashtext(country)) FROM unnest($2::text[]) AS country', [
    PROFILE_LOCKS,
    [...countries].sort(),
  ]);
}

/** Waits for reviews in progress, which may use an older profile version. Afterwards all of them are visible. */
export async function awaitHolders(tx: Tx, countries: readonly string[]): Promise<void> {
  await tx.query('SELECT pg_advisory_xact_lock($1, hashtext(country)) FROM unnest($2::text[]) AS country', [
    PROFILE_LOCKS,
    [...new Set(countries)].sort(),
  ]);
}

/** Returns the countries for which `awaitHolders` would not have to wait. */
export async function unlockedProfiles(tx: Tx, countries: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ country: string }[]>(
    'SELECT country FROM unnest($2::text[]) AS country WHERE pg_try_advisory_xact_lock($1, hashtext(country))',
    [PROFILE_LOCKS, countries],
  );
  return rows.map(({ country }) => country);
}

/**
 * Runs `settleDestination` for many countries without waiting. Profiles that are being changed are skipped.
 * @returns The countries that were settled.
 */
export async function settleDestinations(tx: Tx, settled: readonly Settled[]): Promise<string[]> {
  const [rows] = await tx.query<[{ country: string }[], number]>(
    `WITH free AS MATERIALIZED (SELECT country FROM country_profile WHERE country = ANY($1) FOR NO KEY UPDATE SKIP LOCKED)
     UPDATE country_profile p SET settled_version = s.version, settled_until = s.until
     FROM unnest($1::text[], $2::int[], $3::date[]) AS s (country, version, until) JOIN free USING (country)
     WHERE p.country = s.country AND p.settled_version <= s.version RETURNING p.country`,
    [settled.map(({ country }) => country), settled.map(({ version }) => version), settled.map(({ until }) => until)],
  );
  return rows.map(({ country }) => country);
}
