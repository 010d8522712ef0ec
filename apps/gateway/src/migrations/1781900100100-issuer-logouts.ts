import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What issuers said is over, for as long as a sign-in that was under way then can be finished. */
export class IssuerLogouts1781900100100 implements MigrationInterface {
  readonly name = 'IssuerLogouts1781900100100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
    CREATE TABLE issuer_logout (
      name_hash bytea PRIMARY KEY,
      heard_at timestamptz NOT NULL
    );
    ALTER TABLE issuer_logout ENABLE ROW LEVEL SECURITY;
    CREATE POLICY issuer_logout_system ON issuer_logout TO gateway_app USING ((SELECT acts_for_the_system()));
    GRANT SELECT, INSERT, UPDATE, DELETE ON issuer_logout TO gateway_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE issuer_logout');
  }
}
