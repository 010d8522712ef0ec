import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const SIGNED_BEFORE = 'NOT EXISTS (SELECT FROM public.decision d JOIN public.act signed USING (act_id)';

const WITH_A_CHOICE: readonly Change[] = [
  ['freers_elsewhere(of_return uuid)', 'freers_elsewhere(of_return uuid, signs_anew boolean DEFAULT false)'],
  [SIGNED_BEFORE, `signs_anew OR ${SIGNED_BEFORE}`],
];

/** Function, what stood in it, and what stands there now. Both ask who may sign next, wherever they ask for enders of orders. */
const CHANGES = [
  ['refuse_both_sides', 'public.enders_of_orders(NEW.return_id)', 'public.freers_elsewhere(NEW.return_id, true)'],
  ['barred_from', 'public.enders_of_orders(of_return)', 'public.freers_elsewhere(of_return, true)'],
].map(([name = '', before = '', more = '']) => [name, before, `${before} || ${more}`] as const);

/**
 * A signature stays good when its signer frees another file of the person afterwards. That spared the account for good: whoever had once
 * approved could take back the finding that halted the return, and confirm it again.
 */
export class NoSignatureAfterFreeing1771000000500 implements MigrationInterface {
  readonly name = 'NoSignatureAfterFreeing1771000000500';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
${reshaped('freers_elsewhere', WITH_A_CHOICE)}
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- Where such an account has approved more than once, one of these may have come afterwards.
SELECT suspend_approval(p.return_id, a.approval_id, '{G-01}') FROM planned_return p
 CROSS JOIN LATERAL (SELECT x.approval_id FROM approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) a
 WHERE p.state IN ('approved', 'under-review') AND NOT EXISTS (SELECT FROM approval_suspension s WHERE s.approval_id = a.approval_id)
   AND (SELECT count(*) FROM approval x WHERE x.return_id = p.return_id AND x.kind <> 'carried') > 1
   AND approvers_of(p.return_id) && freers_elsewhere(p.return_id, true)
 ORDER BY p.return_id;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
${reshaped('freers_elsewhere', undone(WITH_A_CHOICE))}`);
  }
}
