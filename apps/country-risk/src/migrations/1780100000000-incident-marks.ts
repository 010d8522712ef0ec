import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What incident marks are counted from (domain reference 3.4). `reviewed_return` follows later plans, and forgets a departure at the closing. */
export class IncidentMarks1780100000000 implements MigrationInterface {
  readonly name = 'IncidentMarks1780100000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE taken_to (case_ref uuid, version integer, country text, departed_at timestamptz NOT NULL,
  outside boolean NOT NULL DEFAULT false, PRIMARY KEY (case_ref, version));
CREATE TABLE harm_report (case_ref uuid, reported_at timestamptz, PRIMARY KEY (case_ref, reported_at));
INSERT INTO taken_to SELECT case_ref, event_version, country, departed_at FROM reviewed_return WHERE departed_at IS NOT NULL;
ALTER TABLE taken_to ENABLE ROW LEVEL SECURITY;
ALTER TABLE harm_report ENABLE ROW LEVEL SECURITY;
CREATE POLICY taken_to_system ON taken_to USING ((SELECT acts_for_the_system()));
CREATE POLICY harm_report_system ON harm_report USING ((SELECT acts_for_the_system()));
GRANT SELECT, INSERT, DELETE ON taken_to, harm_report TO country_risk_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE taken_to, harm_report');
  }
}
