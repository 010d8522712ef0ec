import type { MigrationInterface, QueryRunner } from 'typeorm';

/** When a partner last met somebody and did not take her over: no word of an earlier hour confirms her arrival. */
export class HandoverRefusedAt1780900002001 implements MigrationInterface {
  readonly name = 'HandoverRefusedAt1780900002001';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival ADD COLUMN handover_refused_at timestamptz');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival DROP COLUMN handover_refused_at');
  }
}
