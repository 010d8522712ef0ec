import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A bar passes between related cases; one that came from a namesake's file with another authority could never be ended. */
export class AdmittedAgain1770400000100 implements MigrationInterface {
  readonly name = 'AdmittedAgain1770400000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_case ADD admitted_partners uuid[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN support_case.admitted_partners IS 'A senior officer has ended their bar here: it does not come back from a related case'`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case DROP admitted_partners');
  }
}
