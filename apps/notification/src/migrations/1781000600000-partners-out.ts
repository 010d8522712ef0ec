import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A partner that was suspended went on hearing of the people it had to let go (domain reference 8.4). */
export class PartnersOut1781000600000 implements MigrationInterface {
  readonly name = 'PartnersOut1781000600000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE partner_out (organisation text PRIMARY KEY, is_out boolean NOT NULL, said_at timestamptz NOT NULL);
ALTER TABLE partner_out ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_out_own ON partner_out USING ((SELECT acts_for_the_system()));
GRANT SELECT, INSERT, UPDATE ON partner_out TO notification_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE partner_out');
  }
}
