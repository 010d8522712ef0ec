import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';
import { SUSPEND_WHAT_FELL } from './1768000004000-other-sides.js';

/** The newest review finds against the safeguard, and the one that the lift was signed on did not. */
const isOvertaken = (lift: string): string => `coalesce((
  SELECT (array_agg(f.against ORDER BY f.version DESC))[1]
     AND (array_agg(f.against ORDER BY f.version DESC) FILTER (WHERE f.received_at <= ${lift}.signed_at))[1] IS NOT TRUE
    FROM (SELECT k.version, k.received_at,
                 k.safeguards -> 'open' @> jsonb_build_array(jsonb_build_object('code', ${lift}.safeguard, 'standing', 'adverse')) AS against
            FROM public.risk_review k WHERE k.return_id = ${lift}.return_id AND k.revision = ${lift}.revision) f), false)`;

const SIGNER = "'signedBy', x.signed_by";
const SENIOR = "l.signed_role = 'senior-officer'";

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['is_validly_lifted', SENIOR, `${SENIOR} AND NOT ${isOvertaken('l')}`],
  ['case_standing', SIGNER, `${SIGNER}, 'overtaken', ${isOvertaken('x')}`],
  ['supported_standing', SIGNER, `${SIGNER}, 'overtaken', ${isOvertaken('x')}`],
] as const;

/**
 * A lift falls with any revision, but an analyst's note makes none: two seniors who had lifted a question about the region had thereby
 * also lifted whatever the analyst found against it later.
 */
export class LiftOvertaken1770100000100 implements MigrationInterface {
  readonly name = 'LiftOvertaken1770100000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}
UPDATE planned_return p SET next_change_at = guard_now()
 WHERE p.state IN ('awaiting-support', 'ready-for-decision', 'approved')
   AND EXISTS (SELECT FROM lift l WHERE l.return_id = p.return_id AND l.revision = p.revision);
${SUSPEND_WHAT_FELL}
${LOOK_AGAIN}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
