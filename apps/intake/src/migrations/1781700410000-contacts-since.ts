import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

// Not a CHECK: the version before may have been recorded by an instance whose clock is ahead.
const CHANGES: Change[] = [['coalesce(j.unchanged_since, j.recorded_at)', 'least(j.contacts_since, j.unchanged_since, j.recorded_at)']];

/** Other hours or passengers say nothing of who meets her. The legs are sealed: the service compares their contacts. */
export class ContactsSince1781700410000 implements MigrationInterface {
  readonly name = 'ContactsSince1781700410000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE journey ADD contacts_since timestamptz;
COMMENT ON COLUMN journey.contacts_since IS 'Of a version that does not state who meets them: when that was last stated';
${changed('hour_obstacles', CHANGES)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${changed('hour_obstacles', undone(CHANGES))}
ALTER TABLE journey DROP contacts_since;`);
  }
}
