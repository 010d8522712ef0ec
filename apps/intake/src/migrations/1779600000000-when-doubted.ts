import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A partner's second suspension halted nothing where word that it had been back was a dead letter, or came out of order. */
export class WhenDoubted1779600000000 implements MigrationInterface {
  readonly name = 'WhenDoubted1779600000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE partner_heard_out ADD doubted_at timestamptz NOT NULL DEFAULT '-infinity';
COMMENT ON COLUMN partner_heard_out.doubted_at IS 'When the papers of the case were last put in doubt: whoever went out later is news';
GRANT UPDATE (doubted_at) ON partner_heard_out TO intake_projections;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE partner_heard_out DROP doubted_at`);
  }
}
