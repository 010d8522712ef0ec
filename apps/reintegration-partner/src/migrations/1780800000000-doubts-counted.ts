import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Nothing told one doubt from the next, so the answer to the first ended the second unseen. */
export class DoubtsCounted1780800000000 implements MigrationInterface {
  readonly name = 'DoubtsCounted1780800000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE confirmation ADD times_doubted integer NOT NULL DEFAULT 0');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE confirmation DROP times_doubted');
  }
}
