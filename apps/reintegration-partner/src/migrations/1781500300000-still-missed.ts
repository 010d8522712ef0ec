import type { MigrationInterface, QueryRunner } from 'typeorm';

const MISSED = `state IN ('missed', 'not-met') AND warned = 2`;

/** AL-17 calls again every week, also for those whose last alarm was raised before it did. */
export class StillMissed1781500300000 implements MigrationInterface {
  readonly name = 'StillMissed1781500300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`UPDATE arrival SET due_at = departed_at + interval '8 days'
      WHERE ${MISSED} AND due_at IS NULL AND departed_at > now() - interval '90 days'`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`UPDATE arrival SET due_at = NULL WHERE ${MISSED} AND due_at > departed_at`);
  }
}
