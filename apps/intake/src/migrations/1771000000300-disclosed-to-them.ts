import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What a person discloses of herself she tells her counsellor or lawyer sooner than an officer, and they could not put it on file. */
export class DisclosedToThem1771000000300 implements MigrationInterface {
  readonly name = 'DisclosedToThem1771000000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE POLICY return_disclosure_told ON return_disclosure FOR INSERT TO intake_acts WITH CHECK (EXISTS (
  SELECT FROM case_access a WHERE a.return_id = return_disclosure.return_id AND a.user_id = (SELECT current_setting('app.user_id', true))
     AND a.ended_at IS NULL AND a.role IN ('representative', 'counsellor') AND app_has_role(a.role)))`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP POLICY return_disclosure_told ON return_disclosure');
  }
}
