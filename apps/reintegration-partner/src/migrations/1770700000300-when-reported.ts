import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A diversion that was heard of late wiped out a newer report that the person was not met: nothing said which was the newer. */
export class WhenReported1770700000300 implements MigrationInterface {
  readonly name = 'WhenReported1770700000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival ADD COLUMN reported_at timestamptz');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival DROP COLUMN reported_at');
  }
}
