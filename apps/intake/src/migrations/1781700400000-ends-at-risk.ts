import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const STOPS = 'unnest(coalesce(j.stops, j.countries[2:cardinality(j.countries) - 1]))';
const THEN_BOOKED =
  'FROM booked b WHERE b.recorded_at < filed.recorded_at AND NOT b.cancelled ORDER BY b.recorded_at DESC, b.version DESC LIMIT 1';
const CHANGES: Change[] = [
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
    await db.query(changed('unplanned_stops', CHANGES));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('unplanned_stops', undone(CHANGES)));
  }
}
