import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const DANGER = 'AND (public.tells_of_danger(e.kind, e.detail))';
const HOLDS: readonly Change[] = [
  [
    `${DANGER}
      AND e.received_at >= (SELECT max(c.recorded_at) FROM public.closing c
                             WHERE c.return_id = of_return AND NOT public.is_retracted(c.return_id, c.act_id))`,
    DANGER,
  ],
];
const LAPSE: readonly Change[] = [
  // Reports go from an open case too, but under its lock: a hold that is being recorded is waited for.
  [`p.state <> 'closed' INTO`, `p.state <> 'closed' AND e.part <> 'reports' INTO`],
  [`'person') FOR UPDATE`, `'person', 'reports') FOR UPDATE`],
  [`'person') AND public.retention_hold`, `'person', 'reports') AND public.retention_hold`],
];

/** Danger held only after a closing that stood: who opened the case again to help her had her health reports destroyed. */
export class DangerKeepsTheReports1781400300000 implements MigrationInterface {
  readonly name = 'DangerKeepsTheReports1781400300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', HOLDS) + changed('lapse_erasure', LAPSE));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', undone(HOLDS)) + changed('lapse_erasure', undone(LAPSE)));
  }
}
