import type { Tx } from '@safeguard/persistence';
import type { Route } from './route.js';

export interface StoredJourney {
  readonly journeyId: string;
  readonly version: number;
  readonly organisation: string;
  /** The legs, sealed with a key of their own. */
  readonly sealed: Buffer;
  /** That key, sealed with the key of a return it serves; null where the caller sees none. */
  readonly key: { readonly returnId: string; readonly sealed: string } | null;
  readonly departsAt: Date;
  readonly arrivesAt: Date;
  readonly cancelled: boolean;
  /** When it was last planned or changed; to leave out a no-show is neither. */
  readonly recordedAt: Date;
  /** When it was last stated who meets them. */
  readonly contactsStatedAt: Date;
  /** The version that first named its other receiver; null without one. */
  readonly otherReceiverSince: number | null;
  /** null: planned before countries were asked. */
  readonly route: Route | null;
  /** Case references of the returns it serves, as far as the caller may see them. */
  readonly returns: readonly string[];
}

/** `served`: which of the returns it serves is asked for the key. */
const journey = (served = ''): string => `
  SELECT j.journey_id AS "journeyId", j.version, j.organisation, j.sealed,
         (SELECT json_build_object('returnId', r.return_id, 'sealed', encode(r.sealed_key, 'base64')) FROM journey_return r
           WHERE r.journey_id = j.journey_id AND r.version = j.version ${served} LIMIT 1) AS key, j.departs_at AS "departsAt", j.arrives_at AS "arrivesAt", j.cancelled,
         least(j.contacts_since, j.unchanged_since, j.recorded_at) AS "contactsStatedAt", j.other_receiver_since AS "otherReceiverSince",
         coalesce(j.unchanged_since, j.recorded_at) AS "recordedAt", CASE WHEN j.countries IS NOT NULL THEN
           json_build_object('countries', j.countries, 'region', j.region, 'firstDay', j.first_day, 'lastDay', j.last_day) END AS route,
         ARRAY(SELECT p.case_ref FROM journey_return r JOIN planned_return p ON p.return_id = r.return_id
                WHERE r.journey_id = j.journey_id AND r.version = j.version ORDER BY p.case_ref) AS returns
    FROM journey j`;
/** Also of the versions that the caller does not see, as they serve none of its cases. */
const NEWEST = 'j.version = newest_journey_version(j.journey_id)';

export async function findJourney(tx: Tx, journeyId: string): Promise<StoredJourney | undefined> {
  const rows = await tx.query<StoredJourney[]>(`${journey()} WHERE j.journey_id = $1 AND ${NEWEST}`, [journeyId]);
  return rows[0];
}

/** The journeys that serve a return now, first departure first. */
export function journeysOf(tx: Tx, returnId: string): Promise<StoredJourney[]> {
  return tx.query<StoredJourney[]>(
    `${journey('AND r.return_id = $1')} WHERE NOT j.cancelled AND ${NEWEST}
        AND EXISTS (SELECT FROM journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = $1)
      ORDER BY j.departs_at, j.journey_id`,
    [returnId],
  );
}

/** The journey as it last served somebody who left on it: it may have been cancelled or changed since, for others who did not. */
export function journeyTaken(tx: Tx, returnId: string, journeyId: string): Promise<StoredJourney[]> {
  return tx.query<StoredJourney[]>(
    `${journey('AND r.return_id = $1')} WHERE j.journey_id = $2 AND NOT j.cancelled
        AND EXISTS (SELECT FROM journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = $1)
      ORDER BY j.version DESC LIMIT 1`,
    [returnId, journeyId],
  );
}

/** The one that was `taken`; without one, all that are planned. */
export const journeysServing = (tx: Tx, returnId: string, taken: string | null = null): Promise<StoredJourney[]> =>
  taken === null ? journeysOf(tx, returnId) : journeyTaken(tx, returnId, taken);

/** When the other journeys leave that serve these returns now. */
export function departuresBeside(
  tx: Tx,
  returnIds: readonly string[],
  journeyId: string,
): Promise<{ returnId: string; departsAt: Date }[]> {
  return tx.query(
    `SELECT r.return_id AS "returnId", j.departs_at AS "departsAt" FROM journey_return r JOIN journey j USING (journey_id, version)
      WHERE r.return_id = ANY ($1) AND j.journey_id <> $2 AND NOT j.cancelled AND ${NEWEST}`,
    [returnIds, journeyId],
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
  readonly otherReceiverSince: number | null;
  readonly returns: readonly { readonly returnId: string; readonly sealedKey: Buffer }[];
}

/** A change is a further version; two at once collide on `journey_once`. */
export async function insertJourneyVersion(tx: Tx, planned: NewJourneyVersion): Promise<void> {
  await tx.query(
    `INSERT INTO journey (journey_id, version, organisation, sealed, departs_at, arrives_at, cancelled, recorded_by, recorded_at, countries, region, first_day, last_day, unchanged_since, stops, contacts_since, other_receiver_since)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17)`,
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
      planned.otherReceiverSince,
    ],
  );
  await tx.query(
    'INSERT INTO journey_return (journey_id, version, return_id, sealed_key) SELECT $1, $2, r, k FROM unnest($3::uuid[], $4::bytea[]) AS x (r, k)',
    [
      planned.journeyId,
      planned.version,
      planned.returns.map(({ returnId }) => returnId),
      planned.returns.map(({ sealedKey }) => sealedKey),
    ],
  );
}

export interface HourOfArrival {
  readonly journeyId: string;
  readonly returnId: string;
  readonly arrivesAt: Date;
  /** No journey serves the return any more; the hour is that of the last one. */
  readonly cancelled: boolean;
  /** No other hour was ever planned. */
  readonly first: boolean;
}

/**
 * Of these returns, those for which an hour of arrival was ever planned, with the one that holds now: of the journeys that still
 * serve a return, that of `journeyId` or else the last that was planned.
 */
export async function hoursOfArrival(tx: Tx, returnIds: readonly string[], journeyId: string): Promise<ReadonlyMap<string, HourOfArrival>> {
  const rows = await tx.query<HourOfArrival[]>(
    `SELECT DISTINCT ON (r.return_id) r.return_id AS "returnId", j.journey_id AS "journeyId", j.arrives_at AS "arrivesAt", x.cancelled,
            NOT EXISTS (SELECT FROM journey_return o JOIN journey b USING (journey_id, version) WHERE o.return_id = r.return_id AND b.arrives_at <> j.arrives_at) AS first
       FROM journey_return r JOIN journey j USING (journey_id, version), LATERAL (SELECT j.cancelled OR NOT (${NEWEST}) AS cancelled) x
      WHERE r.return_id = ANY ($1)
      ORDER BY r.return_id, x.cancelled, (j.journey_id = $2) DESC, coalesce(j.unchanged_since, j.recorded_at) DESC, j.journey_id DESC, j.version DESC`,
    [returnIds, journeyId],
  );
  return new Map(rows.map((row) => [row.returnId, row]));
}

export interface TravelFacts {
  /** Of every person of the return. */
  readonly fitness: readonly string[];
  readonly transitCountries: readonly string[];
}

/** What the current revision states that a journey is judged by, besides the standing of the case. */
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
