import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Every letter about a promise showed the hour of arrival for 120 days. Only one that has arrived can take the place of those before it. */
export class LettersOpened1780600000100 implements MigrationInterface {
  readonly name = 'LettersOpened1780600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE letter ADD opened_at timestamptz;
COMMENT ON COLUMN letter.opened_at IS 'When the link of a promise was first followed';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE letter DROP opened_at');
  }
}
