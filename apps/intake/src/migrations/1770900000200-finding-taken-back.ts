import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { SUSPEND_WHAT_FELL } from './1768000004000-other-sides.js';

const takenBackOn = (file: string): string => `FROM public.evidence_retraction t JOIN public.evidence e USING (return_id, evidence_id)
      JOIN public.act a ON a.act_id = t.act_id WHERE t.return_id = ${file} AND e.outcome = 'adverse'`;
const ENDERS = 'UNION SELECT e.ended_by';
const NOT_REFUSED = 'AND NOT EXISTS (SELECT FROM public.decision x';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['other_sides', ENDERS, `UNION SELECT a.recorded_by ${takenBackOn('of_return')}\n    ${ENDERS}`],
  ['freers_elsewhere', ENDERS, `UNION SELECT a.recorded_by, a.act_id ${takenBackOn('f.file_id')}\n    ${ENDERS}`],
  [
    'signature_obstacles',
    NOT_REFUSED,
    `AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return)\n     ${NOT_REFUSED}`,
  ],
] as const;

/** One senior officer could take back a finding of real risk, put the fact right and approve, with nobody else looking. */
export class FindingTakenBack1770900000200 implements MigrationInterface {
  readonly name = 'FindingTakenBack1770900000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}
${SUSPEND_WHAT_FELL}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
