import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const READERS = ['journey_obstacles', 'booked_arrival'];
const CHANGES: Change[] = [['j.recorded_at', 'coalesce(j.unchanged_since, j.recorded_at)']];

/** A version that only leaves out a no-show is no new journey for the others: their last looks hold, and so does an abort. */
export class NoShows1780000000210 implements MigrationInterface {
  readonly name = 'NoShows1780000000210';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE journey ADD unchanged_since timestamptz
  CONSTRAINT journey_no_show_once_left CHECK (unchanged_since IS NULL OR departs_at <= recorded_at);
COMMENT ON COLUMN journey.unchanged_since IS 'Of a version that only leaves out a no-show: when the journey was last planned or changed';
${READERS.map((name) => changed(name, CHANGES)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${READERS.map((name) => changed(name, undone(CHANGES))).join('')}
ALTER TABLE journey DROP unchanged_since;`);
  }
}
