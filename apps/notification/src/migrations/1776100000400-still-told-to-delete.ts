import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ALL = "SET country = NULL, reasons = '{}'";
const BUT_THE_TASK = "SET country = NULL, reasons = CASE WHEN code = 'AL-15' AND reasons = '{handover-over}' THEN reasons ELSE '{}' END";

/** A minute after the erasure of a rare case its partner read of a withdrawn consent, and no more that it has names to delete. */
export class StillToldToDelete1776100000400 implements MigrationInterface {
  readonly name = 'StillToldToDelete1776100000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('reduce_alerts', ALL, BUT_THE_TASK));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('reduce_alerts', BUT_THE_TASK, ALL));
  }
}
