import type { Tx } from '@safeguard/persistence';
import type { EnteredEvent, AffectedReturn } from './build-event-alerts.js';

/** Finds the returns that an event in any of these countries would affect at the given time. */
export async function findAffectedReturns(tx: Tx, countries: readonly string[], at: Date): Promise<AffectedReturn[]> {
  if (countries.length === 0) return [];
  return tx.query('SELECT country, passes, case_ref AS "caseRef", authority FROM returns_met_in($1, $2)', [[...new Set(countries)], at]);
}

/** Returns the known destination and transit countries of these cases. */
export async function countriesOnRoute(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ country: string }[]>(
    `SELECT DISTINCT c.country FROM reviewed_return r, unnest(r.transit || r.country) AS c (country)
      WHERE r.case_ref = ANY ($1) AND c.country IS NOT NULL`,
    [caseRefs],
  );
  return rows.map(({ country }) => country);
}

/** Finds active events that were entered after these persons departed, if they are still travelling. */
export function eventsSinceDeparture(tx: Tx, caseRefs: readonly string[], at: Date): Promise<(EnteredEvent & AffectedReturn)[]> {
  return tx.query(
    `SELECT f.flag_entry_id AS "eventId", f.country, f.flag, r.country IS DISTINCT FROM f.country AS passes, r.case_ref AS "caseRef", r.authority
     FROM reviewed_return r JOIN flag_entry f ON f.country = ANY (r.transit || r.country)
     WHERE r.case_ref = ANY ($1) AND r.journey_ends_at > $2 AND f.recorded_at >= r.departed_at
       AND f.value <> 'no' AND f.ended_at IS NULL AND (f.until_day IS NULL OR f.until_day >= ($2 AT TIME ZONE 'UTC')::date)`,
    [caseRefs, at],
  );
}
