import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Somebody removed outside clearance was offered to partners for the planned days, and to nobody once those were past. */
export class LeftOutside1769900000100 implements MigrationInterface {
  readonly name = 'LeftOutside1769900000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE support_request ADD COLUMN left_on date;
      UPDATE support_request r SET left_on = (a.departed_at AT TIME ZONE 'UTC')::date
      FROM arrival a JOIN support_case c USING (case_ref)
      WHERE a.outside AND c.phase = 'departed' AND r.support_request_id = c.support_request_id`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_request DROP COLUMN left_on');
  }
}
