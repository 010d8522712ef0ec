import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A restored intake suspends and approves returns whose departure or end it has forgotten: those events are counted apart. */
export class ApprovalsApart1781200300000 implements MigrationInterface {
  readonly name = 'ApprovalsApart1781200300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE support_case ADD approval_version integer NOT NULL DEFAULT 0,
      ADD approval_phase text CONSTRAINT support_case_approval_phase CHECK (approval_phase IN ('approved', 'suspended'))`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case DROP approval_version, DROP approval_phase');
  }
}
