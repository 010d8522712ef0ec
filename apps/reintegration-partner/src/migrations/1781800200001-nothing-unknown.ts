import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A check passes on null: an arrival could be confirmed without a condition, and a day without a number would never be full. */
export class NothingUnknown1781800200001 implements MigrationInterface {
  readonly name = 'NothingUnknown1781800200001';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE arrival ADD CONSTRAINT arrival_condition_known CHECK (state <> 'confirmed' OR condition IS NOT NULL);
ALTER TABLE capacity_month ADD CONSTRAINT capacity_month_known CHECK (array_position(free || held, NULL) IS NULL);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE arrival DROP CONSTRAINT arrival_condition_known;
ALTER TABLE capacity_month DROP CONSTRAINT capacity_month_known;`);
  }
}
