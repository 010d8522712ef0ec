import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The next plan may overtake word that a removal was taken back, and was then taken for its country for good. */
export class CountryNamedBy1781900300001 implements MigrationInterface {
  readonly name = 'CountryNamedBy1781900300001';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE taken_to ADD named_revision integer;
COMMENT ON COLUMN taken_to.named_revision IS 'The revision that gave the country, where the departure had none';
GRANT UPDATE (named_revision) ON taken_to TO country_risk_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE taken_to DROP named_revision');
  }
}
