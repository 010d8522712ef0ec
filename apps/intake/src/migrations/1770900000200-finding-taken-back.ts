import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { SUSPEND_WHAT_FELL } from './1768000004000-other-sides.js';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const takenBackOn = (file: string): string => `FROM public.evidence_retraction t JOIN public.evidence e USING (return_id, evidence_id)
      JOIN public.act a ON a.act_id = t.act_id WHERE t.return_id = ${file} AND e.outcome = 'adverse'`;
const ENDERS = 'UNION SELECT e.ended_by';
const NOT_REFUSED = 'AND NOT EXISTS (SELECT FROM public.decision x';
const OWN_FILES = 'public.own_files(of_return) f CROSS JOIN LATERAL (';
const FREED = ') x (account, act_id)';

/** `own_files` are those of the principal as principal; a finding is about a companion as well, and she may go along the next time. */
const OF_ANY_TRAVELLER: readonly Change[] = [
  [OWN_FILES, `(SELECT y.* FROM ${OWN_FILES}`],
  [
    FREED,
    `) y
    UNION SELECT a.recorded_by, a.act_id FROM public.person n
      JOIN public.person_token here ON here.return_id = of_return AND here.person_ref = n.person_ref AND here.identifying
      JOIN public.person_token there ON there.token = here.token AND there.return_id <> of_return AND there.identifying
      JOIN public.evidence_retraction t ON t.return_id = there.return_id
      JOIN public.evidence e ON e.return_id = t.return_id AND e.evidence_id = t.evidence_id AND e.outcome = 'adverse'
      JOIN public.act a ON a.act_id = t.act_id
     WHERE n.return_id = of_return AND n.left_at IS NULL AND coalesce(there.person_ref = ANY (public.persons_concerned(e)), true)${FREED}`,
  ],
];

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
${reshaped('freers_elsewhere', OF_ANY_TRAVELLER)}
${SUSPEND_WHAT_FELL}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${reshaped('freers_elsewhere', undone(OF_ANY_TRAVELLER))}
${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}`);
  }
}
