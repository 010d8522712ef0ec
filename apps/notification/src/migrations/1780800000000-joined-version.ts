import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The first version of its group that stood for an alert. Neither times nor ids tell that: alerts come late, and commit in any order. */
export class JoinedVersion1780800000000 implements MigrationInterface {
  readonly name = 'JoinedVersion1780800000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE alert ADD joined_version int NOT NULL DEFAULT 0');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE alert DROP joined_version');
  }
}
