import type { EvidenceRecord, Tri } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { IndicatorValue, Origin } from './dimension-level.js';
import { withExtension } from './edition-extension.js';
import type { ConfirmedExtension } from './edition-extension.js';
import { DEMONSTRATION } from './invented-values.js';
import type { DatedProfile } from './level-history.js';
import type { FlagEntry, ProfileSnapshot, RegionNote } from './profile.js';

/** Returns the current profile version of each country. Countries without a profile are omitted. */
export async function profileVersions(tx: Tx, countries: readonly string[] | null): Promise<Map<string, number>> {
  const rows = await tx.query<{ country: string; version: number }[]>(
    'SELECT country, version FROM country_profile WHERE $1::text[] IS NULL OR country = ANY($1)',
    [countries],
  );
  return new Map(rows.map(({ country, version }) => [country, version]));
}

export async function snapshotsOf(
  tx: Tx,
  keys: readonly { country: string; version: number }[],
): Promise<{ country: string; version: number; snapshot: string }[]> {
  return tx.query(
    `SELECT v.country, v.version, v.snapshot FROM unnest($1::text[], $2::int[]) AS k (country, version)
     JOIN profile_version v USING (country, version)`,
    [keys.map(({ country }) => country), keys.map(({ version }) => version)],
  );
}

/** Returns the version that was current at the given time, or undefined before the first version. */
export async function versionAt(tx: Tx, country: string, at: Date): Promise<number | undefined> {
  const rows = await tx.query<{ version: number }[]>(
    'SELECT version FROM profile_version WHERE country = $1 AND changed_at <= $2 ORDER BY version DESC LIMIT 1',
    [country, at],
  );
  return rows[0]?.version;
}

/** Returns the last version of each recent day on which the profile changed, oldest first. */
export async function latestDailyProfiles(tx: Tx, country: string, versions: number): Promise<DatedProfile[]> {
  const rows = await tx.query<{ day: string; snapshot: string }[]>(
    `SELECT DISTINCT ON (day) (v.changed_at AT TIME ZONE 'UTC')::date::text AS day, v.snapshot
       FROM (SELECT * FROM profile_version WHERE country = $1 ORDER BY version DESC LIMIT $2) v ORDER BY day, v.version DESC`,
    [country, versions],
  );
  return rows.map(({ day, snapshot }) => ({ day, snapshot: JSON.parse(snapshot) as ProfileSnapshot }));
}

/** Locks the profiles in order of country code, creating any that are missing. Returns their current versions. */
export async function lockProfiles(tx: Tx, countries: readonly string[], at: Date): Promise<Map<string, number>> {
  const sorted = [...new Set(countries)].sort();
  // A new profile starts empty at version 1. The caller fills it in the same transaction.
  await tx.query(
    `INSERT INTO country_profile (country, version, changed_at) SELECT country, 1, $2 FROM unnest($1::text[]) AS country ORDER BY country
     ON CONFLICT DO NOTHING`,
    [sorted, at],
  );
  const rows = await tx.query<{ country: string; version: number }[]>(
    'SELECT country, version FROM country_profile WHERE country = ANY($1) ORDER BY country FOR UPDATE',
    [sorted],
  );
  return new Map(rows.map(({ country, version }) => [country, version]));
}

/**
 * Returns the value with the newest reference period for each country, region and indicator. The one recorded last wins a tie. Returns
 * either real or invented values, never both.
 */
export async function newestIndicators(
  tx: Tx,
  countries: readonly string[],
  kind: 'real' | 'invented' = 'real',
): Promise<(IndicatorValue & { country: string })[]> {
  const rows = await tx.query<
    (Omit<IndicatorValue, 'countryThen' | 'origin'> & { country: string; countryThen: number | null; origin: Origin | null })[]
  >(
    `SELECT v.*, CASE WHEN v.region IS NOT NULL THEN (SELECT max(c.value_number) FROM indicator_value c WHERE c.region IS NULL
         AND (c.country, c.indicator, c.reference_end, c.import_id) = (v.country, v.indicator, v."referenceEnd"::date, v."importId")) END AS "countryThen"
     FROM (SELECT DISTINCT ON (country, region, indicator) country, region, indicator, coalesce(to_jsonb(value_number), to_jsonb(value_class)) AS value,
            publisher, edition, reference_period AS "referencePeriod", reference_end::text AS "referenceEnd", licence, source, origin,
            import_id AS "importId", checksum
     FROM indicator_value WHERE country = ANY($1) AND (publisher = $2) = $3
     ORDER BY country, region NULLS FIRST, indicator, reference_end DESC, indicator_value_id DESC) v
     ORDER BY country, region NULLS FIRST, indicator`,
    [countries, DEMONSTRATION, kind === 'invented'],
  );
  const extensions = await confirmedExtensions(tx);
  const values = rows.map(({ countryThen, origin, ...value }) => ({
    ...value,
    ...(countryThen === null ? {} : { countryThen }),
    ...(origin === null ? {} : { origin }),
  }));
  return values.map((value) => withExtension(value, extensions));
}

/** Returns the confirmed extensions, longest first. */
async function confirmedExtensions(tx: Tx): Promise<ConfirmedExtension[]> {
  return tx.query(
    `SELECT publisher, edition, reference_end::text AS "referenceEnd", indicators, months, source,
       (confirmed_at AT TIME ZONE 'UTC')::date::text AS "confirmedOn"
     FROM edition_extension WHERE confirmed_at IS NOT NULL ORDER BY months DESC, confirmed_at DESC, edition_extension_id`,
  );
}

/**
 * Returns the flag entries that no user has ended, except those awaiting a second analyst. Also returns crises ended on or after `since`,
 * and ended entries that marked a region as affected or possibly affected. Those ended entries count until the day before they were ended,
 * so that assessments (EV-01) from before a crisis stay invalid. Omits entries begun and ended on the same day, which were mistakes, and
 * withdrawn entries that marked a region as unaffected.
 */
export async function flagEntries(
  tx: Tx,
  countries: readonly string[],
  since: string,
): Promise<(FlagEntry & { country: string; value: Tri })[]> {
  return tx.query(
    `SELECT country, region, flag, value, source, from_day::text AS "from", until_day::text AS until,
       to_char(recorded_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') AS "recordedAt" FROM (
       SELECT country, region, flag, value, source, from_day, until_day, recorded_at, flag_entry_id
       FROM flag_entry WHERE country = ANY($1) AND NOT waits AND ended_at IS NULL
       UNION ALL
       SELECT country, region, flag, value, source, from_day, least(until_day, (ended_at AT TIME ZONE 'UTC')::date - 1), recorded_at, flag_entry_id
       FROM flag_entry WHERE country = ANY($1) AND ended_at >= $2::date
         AND (flag = 'crisisEvent' AND value = 'yes' OR flag = 'regionAffected' AND value <> 'no')
         AND NOT waits AND from_day < (ended_at AT TIME ZONE 'UTC')::date) entry
     ORDER BY country, recorded_at, flag_entry_id`,
    [countries, since],
  );
}

/** Returns the notes that are recent enough to be valid, and older adverse notes that no later note on the same place has superseded. */
export async function regionNotes(tx: Tx, countries: readonly string[], since: string): Promise<(RegionNote & { country: string })[]> {
  const rows = await tx.query<{ country: string; region: string | null; outcome: EvidenceRecord['outcome']; dated: string }[]>(
    `SELECT country, region, outcome, dated::text AS dated FROM standing_region_note n
     WHERE country = ANY($1) AND (dated >= $2 OR outcome = 'adverse' AND NOT EXISTS (
       SELECT FROM standing_region_note a WHERE a.country = n.country AND a.dated > n.dated AND a.region IS NOT DISTINCT FROM n.region AND a.outcome = 'favourable'))
     ORDER BY country, dated, recorded_at`,
    [countries, since],
  );
  return rows.map(({ country, region, outcome, dated }) => ({
    country,
    region,
    record: { kind: 'EV-06', outcome, basis: 'issued', issuerRole: 'analyst', validFrom: dated, validUntil: null },
  }));
}

/** Returns the countries that an upgrade marked because their profile may hold entries that need a second analyst. */
export async function markedUnconfirmed(tx: Tx): Promise<string[]> {
  const rows = await tx.query<{ country: string }[]>('SELECT country FROM country_profile WHERE may_hold_unconfirmed');
  return rows.map(({ country }) => country);
}

export async function unmarkUnconfirmed(tx: Tx, countries: readonly string[]): Promise<void> {
  await tx.query('UPDATE country_profile SET may_hold_unconfirmed = false WHERE country = ANY($1)', [countries]);
}

export interface NewVersion {
  readonly country: string;
  readonly version: number;
  readonly snapshot: string;
}

/** Stores the new versions and makes them current, in one statement. */
export async function storeVersions(tx: Tx, versions: readonly NewVersion[], cause: string, by: string, at: Date): Promise<void> {
  await tx.query(
    `WITH fresh AS (SELECT * FROM unnest($1::text[], $2::int[], $3::text[]) AS f (country, version, snapshot)),
          stored AS (INSERT INTO profile_version (country, version, snapshot, cause, changed_by, changed_at)
                     SELECT country, version, snapshot, $4, $5, $6 FROM fresh)
     UPDATE country_profile p SET version = f.version, changed_at = $6 FROM fresh f WHERE p.country = f.country`,
    [
      versions.map(({ country }) => country),
      versions.map(({ version }) => version),
      versions.map(({ snapshot }) => snapshot),
      cause,
      by,
      at,
    ],
  );
}

export interface NewIndicatorValue extends IndicatorValue {
  readonly country: string;
  readonly unit: string;
  readonly direction: string;
}

export async function insertIndicatorValues(tx: Tx, values: readonly NewIndicatorValue[], by: string, at: Date): Promise<void> {
  const column = (pick: (value: NewIndicatorValue) => unknown): unknown[] => values.map(pick);
  await tx.query(
    `INSERT INTO indicator_value (country, region, indicator, value_number, value_class, unit, direction, publisher, edition, reference_period,
       reference_end, licence, source, import_id, checksum, origin, recorded_by, recorded_at)
     SELECT *, $17, $18::timestamptz FROM unnest($1::text[], $2::text[], $3::text[], $4::float8[], $5::text[], $6::text[], $7::text[], $8::text[], $9::text[],
       $10::text[], $11::date[], $12::text[], $13::text[], $14::uuid[], $15::text[], $16::text[])`,
    [
      column(({ country }) => country),
      column(({ region }) => region),
      column(({ indicator }) => indicator),
      column(({ value }) => (typeof value === 'number' ? value : null)),
      column(({ value }) => (typeof value === 'string' ? value : null)),
      column(({ unit }) => unit),
      column(({ direction }) => direction),
      column(({ publisher }) => publisher),
      column(({ edition }) => edition),
      column(({ referencePeriod }) => referencePeriod),
      column(({ referenceEnd }) => referenceEnd),
      column(({ licence }) => licence),
      column(({ source }) => source),
      column(({ importId }) => importId),
      column(({ checksum }) => checksum),
      column(({ origin }) => origin ?? null),
      by,
      at,
    ],
  );
}
