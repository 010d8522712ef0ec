import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A file is one analyst's word. By itself it ends only a maybe, to put a yes in its place, and what it enters as over already. */
export class EventsOutlastFeeds1779200000100 implements MigrationInterface {
  readonly name = 'EventsOutlastFeeds1779200000100';

  async up(db: QueryRunner): Promise<void> {
    // Those that a feed ended before stay ended.
    await db.query(`
ALTER TABLE flag_entry ADD CONSTRAINT flag_entry_outlasts_its_feed
  CHECK (NOT end_reported OR value = 'unknown' OR ended_at = recorded_at) NOT VALID`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE flag_entry DROP CONSTRAINT flag_entry_outlasts_its_feed');
  }
}
