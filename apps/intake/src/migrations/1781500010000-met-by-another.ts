import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const NONE = "RETURN '{}';";
const CHANGES: Change[] = [
  [
    NONE,
    `IF EXISTS (SELECT FROM public.taken_over(of_return) t WHERE t.service IN ('SV-01', 'SV-02') AND t.since > (
       SELECT coalesce(j.unchanged_since, j.recorded_at) FROM public.journey j WHERE j.journey_id = of_journey ORDER BY j.version DESC LIMIT 1)) THEN
    RETURN '{met-by-another}';
  END IF;
  ${NONE}`,
  ],
];

/** Nobody leaves on a journey whose contacts were entered before another partner took over meeting her. */
export class MetByAnother1781500010000 implements MigrationInterface {
  readonly name = 'MetByAnother1781500010000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('hour_obstacles', CHANGES));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('hour_obstacles', undone(CHANGES)));
  }
}
