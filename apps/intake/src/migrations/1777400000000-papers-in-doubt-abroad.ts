import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const STOP = 'FROM public.stop s WHERE s.return_id = of_return';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  [
    'hold_for_partners_papers',
    "p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended', 'refused')",
    `p.state NOT IN ('draft', 'withdrawn') AND NOT EXISTS (SELECT FROM public.erasure x WHERE x.return_id = p.return_id AND x.part = 'file')`,
  ],
  // Nobody is taken off a plane for it: it waits for the day on which she is back.
  ['has_boarded', STOP, `${STOP} AND s.cause <> 'papers-in-doubt'`],
] as const;

/** A bar that came while she was away, or her file closed, halted nothing: back again, she left on the barred partner's papers. */
export class PapersInDoubtAbroad1777400000000 implements MigrationInterface {
  readonly name = 'PapersInDoubtAbroad1777400000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
