import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A restored database gave a report of danger the version of a visit that it had forgotten, and intake took it for that visit. */
export class KnowARestore1781100000200 implements MigrationInterface {
  readonly name = 'KnowARestore1781100000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
      CREATE TABLE database_copy (
        only_row boolean PRIMARY KEY DEFAULT true CONSTRAINT database_copy_only_row CHECK (only_row),
        mark text NOT NULL,
        counts_from integer NOT NULL DEFAULT 0
      );
      -- This may be the dump of an earlier version.
      INSERT INTO database_copy (mark) SELECT '' WHERE EXISTS (SELECT FROM arrival);
      ALTER TABLE database_copy ENABLE ROW LEVEL SECURITY;
      CREATE POLICY database_copy_read ON database_copy FOR SELECT TO reintegration_partner_app USING (true);
      CREATE POLICY database_copy_noted ON database_copy TO reintegration_partner_app USING ((SELECT acts_for_the_system()));
      GRANT SELECT, INSERT, UPDATE ON database_copy TO reintegration_partner_app`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE database_copy');
  }
}
