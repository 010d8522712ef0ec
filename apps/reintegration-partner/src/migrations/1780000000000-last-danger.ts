import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A report of danger reached the gate by message alone: the live answer now names the last one. */
export class LastDanger1780000000000 implements MigrationInterface {
  readonly name = 'LastDanger1780000000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE arrival ADD danger_version integer;
-- Which event an earlier report was is not known: the last one stands for it.
UPDATE arrival SET danger_version = version WHERE condition = 'concern'
    OR case_ref IN (SELECT case_ref FROM concern UNION SELECT case_ref FROM follow_up WHERE adverse AND NOT not_reached);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival DROP danger_version');
  }
}
