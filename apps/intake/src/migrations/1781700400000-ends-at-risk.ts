import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const STOPS = 'unnest(coalesce(j.stops, j.countries[2:cardinality(j.countries) - 1]))';
// A cancellation is a further version, and one that she was taken off is none of hers: the earlier ones do not show either.
const STILL_HERS = 'b.journey_id = ANY (public.journeys_at(of_return, filed.recorded_at))';
const THEN_BOOKED = `FROM booked b WHERE b.recorded_at < filed.recorded_at AND ${STILL_HERS} ORDER BY b.recorded_at DESC, b.version DESC LIMIT 1`;
const CHANGES: Change[] = [
  ['NOT b.cancelled', STILL_HERS],
  [') AS stops', `) AS stops,\n           (SELECT b.region ${THEN_BOOKED}) AS region`],
  [
    `${STOPS} s (code)`,
    `LATERAL (
           SELECT ${STOPS}, false
           UNION ALL SELECT coalesce(j.region, j.countries[cardinality(j.countries)]), true WHERE v.destination_region IS NULL) s (code, is_end)`,
  ],
  // A plan for passing through is none for staying.
  ['s.code = ANY (plan.stops)', 'CASE WHEN s.is_end THEN s.code = plan.region ELSE s.code = ANY (plan.stops) END'],
];

/** Where no region was reviewed a journey may end in any, so its end is judged like a stop. */
export class EndsAtRisk1781700400000 implements MigrationInterface {
  readonly name = 'EndsAtRisk1781700400000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${changed('unplanned_stops', CHANGES)}
GRANT EXECUTE ON FUNCTION journeys_at TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${changed('unplanned_stops', undone(CHANGES))}
REVOKE EXECUTE ON FUNCTION journeys_at FROM intake_acts;`);
  }
}
