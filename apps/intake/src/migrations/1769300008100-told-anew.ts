import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const [MOVED, ANEW] = ['team = NULL\n', "team = NULL, attention = '{}', next_change_at = public.guard_now()\n"] as const;

/** Alerts of a case that was handed over went to the authority that had it no longer, and never to the new one. */
export class ToldAnew1769300008100 implements MigrationInterface {
  readonly name = 'ToldAnew1769300008100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('hand_over_case', MOVED, ANEW));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('hand_over_case', ANEW, MOVED));
  }
}
