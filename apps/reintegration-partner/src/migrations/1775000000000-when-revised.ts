import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The number of a revision alone does not say which facts it had: an intake that was restored from a backup gives it again. */
export class WhenRevised1775000000000 implements MigrationInterface {
  readonly name = 'WhenRevised1775000000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case ADD revised_at timestamptz');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case DROP revised_at');
  }
}
