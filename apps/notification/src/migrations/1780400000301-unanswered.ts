import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Attempts that may have made a copy are counted apart from those that cost nothing. */
export class Unanswered1780400000301 implements MigrationInterface {
  readonly name = 'Unanswered1780400000301';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE delivery ADD unanswered smallint NOT NULL DEFAULT 0');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE delivery DROP unanswered');
  }
}
