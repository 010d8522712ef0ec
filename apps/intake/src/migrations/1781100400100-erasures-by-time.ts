import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Erasures that the rules plan have random ids: listed by id, they buried the one that was just asked for. */
export class ErasuresByTime1781100400100 implements MigrationInterface {
  readonly name = 'ErasuresByTime1781100400100';

  async up(db: QueryRunner): Promise<void> {
    await db.query('CREATE INDEX erasure_by_time ON erasure (asked_at, erasure_id)');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP INDEX erasure_by_time');
  }
}
