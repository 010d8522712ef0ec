import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A revision that leaves a return refused may overtake word of the refusal, which must not be taken for outdated then. */
export class RefusalKept1781400120000 implements MigrationInterface {
  readonly name = 'RefusalKept1781400120000';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case ADD refused_revision integer');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case DROP refused_revision');
  }
}
