import type { MigrationInterface, QueryRunner } from 'typeorm';

/** To end a crisis, an advisory or a suspension frees the returns that it held: two analysts do it, or the publisher that reported it. */
export class EventsUntilTwoAgree1778100000100 implements MigrationInterface {
  readonly name = 'EventsUntilTwoAgree1778100000100';

  async up(db: QueryRunner): Promise<void> {
    // Those that one analyst ended before stay ended.
    await db.query(`
ALTER TABLE flag_entry ADD end_asked_by text, ADD end_asked_person text, ADD end_asked_reason text,
  ADD end_reported boolean NOT NULL DEFAULT false,
  ADD CONSTRAINT flag_entry_stands_until_two_agree CHECK (
    value = 'no' OR ended_by IS NULL OR end_reported OR (end_asked_by IS NOT NULL AND end_asked_by <> ended_by)) NOT VALID`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE flag_entry DROP end_asked_by, DROP end_asked_person, DROP end_asked_reason, DROP end_reported');
  }
}
