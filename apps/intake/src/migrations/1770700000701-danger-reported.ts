import type { MigrationInterface, QueryRunner } from 'typeorm';

const KINDS = `'confirmed', 'missed', 'follow-up', 'follow-up-overdue'`;
const only = (kinds: string): string =>
  `ALTER TABLE arrival_event DROP CONSTRAINT arrival_event_kind, ADD CONSTRAINT arrival_event_kind CHECK (kind IN (${kinds}))`;

/** Whoever followed the alarm to the case found no word of the danger there, nor who had reported it. */
export class DangerReported1770700000701 implements MigrationInterface {
  readonly name = 'DangerReported1770700000701';

  async up(db: QueryRunner): Promise<void> {
    await db.query(only(`${KINDS}, 'concern'`));
  }

  async down(db: QueryRunner): Promise<void> {
    // What was reported meanwhile stays on record.
    await db.query(`${only(KINDS)} NOT VALID`);
  }
}
