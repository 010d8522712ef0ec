import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const BEFORE = 'SELECT max(e.at) FROM public.departure_event e WHERE';
const NOW =
  'SELECT max(greatest(e.at, d.departed_at)) FROM public.departure_event e JOIN public.departure d USING (return_id, departure_id) WHERE';

/** Clocks differ, so coming back may be dated a little before the departure: the last looks of those minutes counted for the next one too. */
export class BackAfterLeaving1772000000100 implements MigrationInterface {
  readonly name = 'BackAfterLeaving1772000000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('recheck_obstacles', BEFORE, NOW));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('recheck_obstacles', NOW, BEFORE));
  }
}
