import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const SEPARATED = 'AND o.return_id = other AND';
const STAYS_SINCE = `${SEPARATED} NOT EXISTS (
                      SELECT FROM (SELECT d.decided_at AS at, d.act_id FROM public.decision d WHERE d.return_id = other AND d.outcome = 'refuse'
                                   UNION ALL SELECT w.recorded_at, w.act_id FROM public.withdrawal w WHERE w.return_id = other) stays
                       WHERE stays.at > s.decided_at AND NOT public.is_retracted(other, stays.act_id)) AND`;

const UNDERSTOOD = 'AND n.understood AND';
const DENIED_SINCE = `${UNDERSTOOD} NOT EXISTS (SELECT FROM public.notified u
         WHERE u.return_id = of_return AND u.decision_revision = n.decision_revision AND u.attempt = n.attempt AND needed = ANY (u.told)
           AND NOT u.understood AND u.told_at >= n.told_at AND NOT public.is_retracted(of_return, u.act_id)) AND`;

const FRESH = "AND c.checked_at >= departed_at - interval '72 hours'";
const FILED_SINCE = `${FRESH}
              AND (k.kind <> 'papers-and-plan' OR NOT public.papers_since(of_return, c.checked_at) && '{EV-22,EV-28}')`;

const WINDOW = '  IF public.objection_window_end(of_return) > j.departs_at';
const TILL_IT_LEAVES = `  IF j.departs_at > departed_at THEN obstacles := obstacles || public.recheck_obstacles(of_return, j.departs_at); END IF;
${WINDOW}`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['is_separated_from', SEPARATED, STAYS_SINCE],
  ['objection_window_end', UNDERSTOOD, DENIED_SINCE],
  ['recheck_obstacles', FRESH, FILED_SINCE],
  ['journey_obstacles', WINDOW, TILL_IT_LEAVES],
] as const;

/**
 * What was said for a departure outlasted what was said since: a separation for a week the refusal of the child's return (G-14), a letter the
 * word that she had not understood it (G-12), the last look another travel plan (G-11). And its 72 hours ended at the check-in.
 */
export class SaidSince1770300000200 implements MigrationInterface {
  readonly name = 'SaidSince1770300000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
