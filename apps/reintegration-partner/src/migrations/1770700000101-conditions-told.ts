import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Intake was not told what the authority has to meet for a promise. By the default, also those that an older replica still takes are told again. */
export class ConditionsTold1770700000101 implements MigrationInterface {
  readonly name = 'ConditionsTold1770700000101';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE confirmation ADD conditions_told boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN confirmation.conditions_told IS 'Taken, or looked at again, by a version that tells intake the conditions for the authority';
CREATE INDEX confirmation_conditions_untold ON confirmation (case_ref) WHERE NOT conditions_told AND state = 'standing' AND conditions <> '{}';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE confirmation DROP conditions_told');
  }
}
