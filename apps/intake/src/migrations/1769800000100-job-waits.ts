import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A job that stands still says for whom, and since when. */
export class JobWaits1769800000100 implements MigrationInterface {
  readonly name = 'JobWaits1769800000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE job ADD waits_for text, ADD waits_since timestamptz,
      ADD CONSTRAINT job_waits CHECK ((waits_for IS NULL) = (waits_since IS NULL))`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE job DROP waits_for, DROP waits_since');
  }
}
