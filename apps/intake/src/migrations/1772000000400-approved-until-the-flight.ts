import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const BEFORE = `RETURN '{}';`;
const NOW = `IF (SELECT a.granted_at + interval '30 days' FROM public.approval a WHERE a.return_id = of_return ORDER BY a.seq DESC LIMIT 1)
     < (SELECT j.departs_at FROM public.journey j WHERE j.journey_id = of_journey ORDER BY j.version DESC LIMIT 1) THEN
    RETURN '{G-13}';
  END IF;
  ${BEFORE}`;

/** Recorded half a day early, somebody flew on an approval that had ended (T-16). Asked with the hour, so the family waits too (G-14). */
export class ApprovedUntilTheFlight1772000000400 implements MigrationInterface {
  readonly name = 'ApprovedUntilTheFlight1772000000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('hour_obstacles', BEFORE, NOW));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('hour_obstacles', NOW, BEFORE));
  }
}
