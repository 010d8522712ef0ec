import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The last hour at which nobody had come. `reported_at` is when that was heard, which may be long after she did. */
export class NotMetAt1782000500000 implements MigrationInterface {
  readonly name = 'NotMetAt1782000500000';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival ADD COLUMN not_met_at timestamptz');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival DROP COLUMN not_met_at');
  }
}
