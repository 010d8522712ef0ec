import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const FIRST = 'SELECT x.assignee INTO receiver';
/**
 * Whoever writes an order holds the opposite lock already; neither orders nor hand-overs keep their own kind waiting. NOWAIT: the order
 * may be waiting for this very return, and must not be the one that a deadlock ends.
 */
const CHANGES: readonly Change[] = [[FIRST, `LOCK TABLE public.suspension_order IN SHARE MODE NOWAIT;\n  ${FIRST}`]];

/** A hand-over did not see a general stop that was still being written, and took its return out from under it. */
export class HandOverMeetsOrder1781900200000 implements MigrationInterface {
  readonly name = 'HandOverMeetsOrder1781900200000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('hand_over_case', CHANGES));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('hand_over_case', undone(CHANGES)));
  }
}
