import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A no to visits was lost where the next revision took it out of the facts, and came with it or before it. */
export class LastChoice1781800200000 implements MigrationInterface {
  readonly name = 'LastChoice1781800200000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_case ADD choice_revision integer;
COMMENT ON COLUMN support_case.choice_revision IS 'The newest revision heard of that says yes or no to visits. 0: none; null: the current one may';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE support_case DROP choice_revision`);
  }
}
