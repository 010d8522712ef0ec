import type { MigrationInterface, QueryRunner } from 'typeorm';

const TABLE = `
CREATE TABLE retention_clock (
  one boolean PRIMARY KEY DEFAULT true CONSTRAINT retention_clock_one CHECK (one),
  reached timestamptz -- null until intake has run
);
COMMENT ON TABLE retention_clock IS 'Follows the clock of intake in bounded steps; nothing is erased for its age while that is far ahead';
INSERT INTO retention_clock DEFAULT VALUES;
ALTER TABLE retention_clock ENABLE ROW LEVEL SECURITY;
CREATE POLICY retention_clock_worker ON retention_clock TO intake_worker
  USING (coalesce(current_setting('app.organisation', true), '') IN ('', 'system'));
GRANT SELECT, UPDATE (reached) ON retention_clock TO intake_worker;`;

/** One start on a host whose clock was a year ahead erased every closed file, with its keys. */
export class RetentionClock1782000100000 implements MigrationInterface {
  readonly name = 'RetentionClock1782000100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(TABLE);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE retention_clock');
  }
}
