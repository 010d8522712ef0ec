import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';

/** As in `made-for-place.ts`: the ends of the lists of kinds that are of a country, and of a region. */
const CHANGES = [
  [`'EV-34')`, `'EV-34', 'EV-13', 'EV-21', 'EV-35')`],
  [`'EV-22')`, `'EV-22', 'EV-23')`],
] as const;

/** Counselling, a child's views and a specialist's opinion counted for any country, and a clinic in reach for any region. */
export class MoreOfAPlace1780700000000 implements MigrationInterface {
  readonly name = 'MoreOfAPlace1780700000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${changed('is_for_place_of', CHANGES)}
SELECT hold_for_earlier_files(ARRAY(
  SELECT DISTINCT e.return_id FROM evidence e WHERE e.outcome = 'adverse' AND e.kind IN ('EV-13', 'EV-21', 'EV-23', 'EV-35') ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('is_for_place_of', undone(CHANGES)));
  }
}
