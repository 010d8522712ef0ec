import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The first hour of arrival is heard of too, for a partner whose yes has conditions. All that were heard of so far had changed. */
export class FirstHours1770600000100 implements MigrationInterface {
  readonly name = 'FirstHours1770600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE arrival_hour ADD is_first boolean NOT NULL DEFAULT false, ADD time_zone text;
COMMENT ON COLUMN arrival_hour.time_zone IS 'Of the place of arrival. Null: intake did not say';
COMMENT ON COLUMN arrival_hour.is_first IS 'No other hour was ever planned: asked of, and shown to, a lead under conditions alone';
ALTER TABLE confirmation ADD others_conditions text[];
COMMENT ON COLUMN confirmation.others_conditions IS 'Of a lead: the conditions about the hour that other promises have. Null: none ever had';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(
      'DELETE FROM arrival_hour WHERE is_first; ALTER TABLE arrival_hour DROP is_first, DROP time_zone; ALTER TABLE confirmation DROP others_conditions',
    );
  }
}
