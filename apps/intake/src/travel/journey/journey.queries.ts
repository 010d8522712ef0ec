import type { Tx } from '@safeguard/persistence';
import type { ReceptionTerms } from '../reception/reception-terms.js';
import type { Route } from './route.js';

export interface StoredJourney {
  readonly journeyId: string;
  readonly version: number;
  readonly organisation: string;
  /** The legs, encrypted with a key of their own. */
  readonly sealed: Buffer;
  /** The key of the legs, encrypted with the key of one return on the journey. Null if the caller can see none of those returns. */
  readonly key: { readonly returnId: string; readonly sealed: string } | null;
  readonly departsAt: Date;
  readonly arrivesAt: Date;
  readonly cancelled: boolean;
  /** When the journey was last planned or changed. Removing a no-show does not count. */
  readonly recordedAt: Date;
  /** When the receivers were last stated. */
  readonly contactsStatedAt: Date;
  /** Null for journeys planned before countries were recorded. */
  readonly route: Route | null;
  /** The case references of the returns on the journey, limited to those that the caller may see. */
  readonly returns: readonly string[];
}

/** `served` is a condition that selects the return whose copy of the key is used. */
const journey = (served = ''): string => `
  SELECT j.journey_id AS "journeyId", j.version, j.organisation, j.sealed,
         (SELECT json_build_object('returnId', r.return_id, 'sealed', encode(r.sealed_key, 'base64')) FROM journey_return r
           WHERE r.journey_id = j.journey_id AND r.version = j.version ${served} LIMIT 1) AS key, j.departs_at AS "departsAt", j.arrives_at AS "arrivesAt", j.cancelled,
         least(j.contacts_since, j.unchanged_since, j.recorded_at) AS "contactsStatedAt",
         coalesce(j.unchanged_since, j.recorded_at) AS "recordedAt", CASE WHEN j.countries IS NOT NULL THEN
           json_build_object('countries', j.countries, 'region', j.region, 'firstDay', j.first_day, 'lastDay', j.last_day) END AS route,
         ARRAY(SELECT p.case_ref FROM journey_return r JOIN planned_return p ON p.return_id = r.return_id
                WHERE r.journey_id = j.journey_id AND r.version = j.version ORDER BY p.case_ref) AS returns
    FROM journey j`;
/**
 * Matches the journey's newest version. Also considers versions that the caller cannot see because they include none of the caller's cases.
 */
const NEWEST = 'j.version = newest_journey_version(j.journey_id)';

export async function findJourney(tx: Tx, journeyId: string): Promise<StoredJourney | undefined> {
  const rows = await tx.query<StoredJourney[]>(`${journey()} WHERE j.journey_id = $1 AND ${NEWEST}`, [journeyId]);
  return rows[0];
}

/** Returns the journeys that currently serve a return, earliest departure first. */
export function journeysOf(tx: Tx, returnId: string): Promise<StoredJourney[]> {
  return tx.query<StoredJourney[]>(
    `${journey('AND r.return_id = $1')} WHERE NOT j.cancelled AND ${NEWEST}
        AND EXISTS (SELECT FROM journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = $1)
      ORDER BY j.departs_at, j.journey_id`,
    [returnId],
  );
}

/**
 * Returns the last version of a journey that included a person who left on it. The journey may since have been changed or cancelled for
 * other returns.
 */
export function journeyTaken(tx: Tx, returnId: string, journeyId: string): Promise<StoredJourney[]> {
  return tx.query<StoredJourney[]>(
    `${journey('AND r.return_id = $1')} WHERE j.journey_id = $2 AND NOT j.cancelled
        AND EXISTS (SELECT FROM journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = $1)
      ORDER BY j.version DESC LIMIT 1`,
    [returnId, journeyId],
  );
}

/** Returns the journey that was `taken`, or all planned journeys if there is none. */
export const journeysServing = (tx: Tx, returnId: string, taken: string | null = null): Promise<StoredJourney[]> =>
  taken === null ? journeysOf(tx, returnId) : journeyTaken(tx, returnId, taken);

/** Returns the departure times of the other journeys that currently serve these returns. */
export function otherDepartures(tx: Tx, returnIds: readonly string[], journeyId: string): Promise<{ returnId: string; departsAt: Date }[]> {
  return tx.query(
    `SELECT r.return_id AS "returnId", j.departs_at AS "departsAt" FROM journey_return r JOIN journey j USING (journey_id, version)
      WHERE r.return_id = ANY ($1) AND j.journey_id <> $2 AND NOT j.cancelled AND ${NEWEST}`,
    [returnIds, journeyId],
  );
}

export interface LatestBooking extends ReceptionTerms, Pick<StoredJourney, 'journeyId' | 'version' | 'sealed' | 'key'> {
  readonly returnId: string;
}

/** Returns the version that each return was last booked on, even if it has since been cancelled. `only` limits it to one journey. */
export function latestBookings(tx: Tx, returnIds: readonly string[], only: string | null): Promise<LatestBooking[]> {
  return tx.query(
    `SELECT DISTINCT ON (r.return_id) r.return_id AS "returnId", j.journey_id AS "journeyId", j.version, j.sealed,
            json_build_object('returnId', r.return_id, 'sealed', encode(r.sealed_key, 'base64')) AS key,
            r.to_accept AS "toAccept", r.to_accept_since AS "toAcceptSince", coalesce(r.legs_since, r.version) AS "legsSince"
       FROM journey_return r JOIN journey j USING (journey_id, version)
      WHERE r.return_id = ANY ($1) AND NOT j.cancelled AND j.journey_id = coalesce($2, j.journey_id)
      ORDER BY r.return_id, j.recorded_at DESC, j.journey_id DESC, j.version DESC`,
    [returnIds, only],
  );
}

export interface NewJourneyVersion {
  readonly journeyId: string;
  readonly version: number;
  readonly organisation: string;
  readonly sealed: Buffer;
  readonly departsAt: Date;
  readonly arrivesAt: Date;
  readonly cancelled: boolean;
  readonly route: Route | null;
  readonly stops: readonly string[];
  readonly recordedBy: string;
  readonly recordedAt: Date;
  readonly unchangedSince: Date | null;
  readonly contactsSince: Date | null;
  readonly returns: readonly (ReceptionTerms & { readonly returnId: string; readonly sealedKey: Buffer })[];
}

/** Stores a change as a new version. Concurrent changes collide on `journey_once`. */
export async function insertJourneyVersion(tx: Tx, planned: NewJourneyVersion): Promise<void> {
  await tx.query(
    `INSERT INTO journey (journey_id, version, organisation, sealed, departs_at, arrives_at, cancelled, recorded_by, recorded_at, countries, region, first_day, last_day, unchanged_since, stops, contacts_since)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)`,
    [
      planned.journeyId,
      planned.version,
      planned.organisation,
      planned.sealed,
      planned.departsAt,
      planned.arrivesAt,
      planned.cancelled,
      planned.recordedBy,
      planned.recordedAt,
      planned.route?.countries ?? null,
      planned.route?.region ?? null,
      planned.route?.firstDay ?? null,
      planned.route?.lastDay ?? null,
      planned.unchangedSince,
      planned.stops,
      planned.contactsSince,
    ],
  );
  await tx.query(
    `INSERT INTO journey_return (journey_id, version, return_id, sealed_key, to_accept, to_accept_since, legs_since)
     SELECT $1, $2, "returnId", decode("sealedKey", 'base64'), "toAccept", "toAcceptSince", "legsSince"
       FROM jsonb_to_recordset($3::jsonb) AS r ("returnId" uuid, "sealedKey" text, "toAccept" text[], "toAcceptSince" int, "legsSince" int)`,
    [
      planned.journeyId,
      planned.version,
      JSON.stringify(planned.returns.map((each) => ({ ...each, sealedKey: each.sealedKey.toString('base64') }))),
    ],
  );
}

export interface PlannedArrival {
  readonly journeyId: string;
  readonly returnId: string;
  readonly departsAt: Date;
  readonly arrivesAt: Date;
  /** The return no longer has a journey. The time is taken from its last journey. */
  readonly cancelled: boolean;
  /** True if no other arrival time was ever planned. */
  readonly first: boolean;
}

/**
 * Returns the current arrival time of each return that ever had one. Among the journeys that still serve a return, it prefers `journeyId`
 * and then the most recently planned.
 */
export async function plannedArrivalsOf(
  tx: Tx,
  returnIds: readonly string[],
  journeyId: string,
): Promise<ReadonlyMap<string, PlannedArrival>> {
  const rows = await tx.query<PlannedArrival[]>(
    `SELECT DISTINCT ON (r.return_id) r.return_id AS "returnId", j.journey_id AS "journeyId", j.arrives_at AS "arrivesAt", x.cancelled,
            j.departs_at AS "departsAt",
            NOT EXISTS (SELECT FROM journey_return o JOIN journey b USING (journey_id, version) WHERE o.return_id = r.return_id AND b.arrives_at <> j.arrives_at) AS first
       FROM journey_return r JOIN journey j USING (journey_id, version), LATERAL (SELECT j.cancelled OR NOT (${NEWEST}) AS cancelled) x
      WHERE r.return_id = ANY ($1)
      ORDER BY r.return_id, x.cancelled, (j.journey_id = $2) DESC, coalesce(j.unchanged_since, j.recorded_at) DESC, j.journey_id DESC, j.version DESC`,
    [returnIds, journeyId],
  );
  return new Map(rows.map((row) => [row.returnId, row]));
}

export interface TravelFacts {
  /** The fitness to travel of every person on the return. */
  readonly fitness: readonly string[];
  readonly transitCountries: readonly string[];
}

/** Loads the facts of the current revision that a journey is checked against, besides the case snapshot. */
export async function travelFactsOf(tx: Tx, returnId: string): Promise<TravelFacts> {
  const rows = await tx.query<TravelFacts[]>(
    `SELECT ARRAY(SELECT DISTINCT coalesce(x.fitness, 'unknown')
                    FROM (SELECT v.facts ->> 'travelFitness' AS fitness
                          UNION ALL SELECT n ->> 'travelFitness' FROM jsonb_array_elements(v.persons) n) x) AS fitness,
            coalesce(v.facts -> 'transitCountries', '[]') AS "transitCountries"
       FROM planned_return p JOIN return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
      WHERE p.return_id = $1`,
    [returnId],
  );
  return rows[0] ?? { fitness: [], transitCountries: [] };
}
