import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Where somebody was removed to may be known only by a revision after the one that she left on. */
export class CountryNamedLater1781700800000 implements MigrationInterface {
  readonly name = 'CountryNamedLater1781700800000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE taken_to ADD revision integer NOT NULL DEFAULT 0;
UPDATE taken_to t SET country = r.country FROM reviewed_return r
 WHERE t.country IS NULL AND r.case_ref = t.case_ref AND r.event_version = t.version;
GRANT UPDATE (country) ON taken_to TO country_risk_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('REVOKE UPDATE (country) ON taken_to FROM country_risk_app; ALTER TABLE taken_to DROP revision');
  }
}
