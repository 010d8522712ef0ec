import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const BEFORE = 'UPDATE public.departure SET journey_id = NULL WHERE return_id = of_return;';
const NOW = `${BEFORE}
  UPDATE public.arrival_event SET detail = detail - '{safety,retrafficking,action,somebodyMissing}'::text[] WHERE return_id = of_return;`;

/** Partners' reports say more of what was found, and none of it outlasts an erasure, however many cases are like hers. */
export class FindingsGoToo1781200100000 implements MigrationInterface {
  readonly name = 'FindingsGoToo1781200100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('unlink_case', BEFORE, NOW));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('unlink_case', NOW, BEFORE));
  }
}
