import type { Tx } from '@safeguard/persistence';
import { roundedUp } from '@safeguard/platform';
import type { OpenReturns } from './destination-readiness.js';

/**
 * Counts the open returns to and through each country, rounded up to a multiple of five because analysts may not see cases. Countries
 * without open returns are omitted.
 */
export async function openReturnsOfCountries(tx: Tx): Promise<Map<string, OpenReturns>> {
  const rows = await tx.query<{ country: string; arriving: number; passing: number }[]>(
    `SELECT country, coalesce(arriving, 0) AS arriving, coalesce(passing, 0) AS passing
     FROM (SELECT country, count(*)::int AS arriving FROM reviewed_return
           WHERE country IS NOT NULL AND is_open AND review_id IS NOT NULL GROUP BY country) destination
     FULL JOIN (SELECT passed AS country, count(*)::int AS passing FROM reviewed_return, unnest(transit) AS passed
                WHERE transit IS NOT NULL AND is_open AND review_id IS NOT NULL GROUP BY passed) transit USING (country)`,
  );
  return new Map(rows.map((row) => [row.country, { openReturns: roundedUp(row.arriving), transitReturns: roundedUp(row.passing) }]));
}
