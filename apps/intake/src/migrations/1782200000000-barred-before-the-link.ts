import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const withBars = (sides: string, bars: string): Change => [sides, `(${bars} || ${sides})`];
const SIGNED = withBars('public.other_sides(of_return, of_revision, of_attempt, d.step)', 'public.barred_before(of_return, d.act_id)');
const ASSIGNED = 'UNION ALL SELECT x.assignee FROM public.assignment x WHERE x.return_id = p.return_id';

const CHANGES = Object.entries<Change[]>({
  signature_obstacles: [SIGNED],
  is_proposer_barred: [SIGNED],
  settle_signatures: [
    withBars('public.other_sides(p.return_id, d.revision, d.attempt, d.step)', 'public.barred_before(p.return_id, d.act_id)'),
    ['SELECT x.confirmed_by, x.granted_at FROM', 'SELECT x.confirmed_by, x.granted_at, x.act_id FROM'],
    withBars(
      'public.other_sides(p.return_id, NULL, NULL, NULL)',
      'public.barred_before(p.return_id, c.act_id) || public.freers_elsewhere(p.return_id, true)',
    ),
    [ASSIGNED, `${ASSIGNED}\n         UNION ALL SELECT x.ended_by FROM public.suspension_order_end x WHERE x.ended_by = ANY (accounts)`],
  ],
});

/** Whoever takes back a no or ends a general stop does not sign afterwards; under another account, linked later, their signature stood. */
export class BarredBeforeTheLink1782200000000 implements MigrationInterface {
  readonly name = 'BarredBeforeTheLink1782200000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
-- Those of takers_of_noes and enders_of_orders who did so before a signature: to do it afterwards spoils none.
CREATE FUNCTION barred_before(of_return uuid, signature uuid) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  signed_at CONSTANT timestamptz := (SELECT a.recorded_at FROM public.act a WHERE a.act_id = signature);
BEGIN
  RETURN ARRAY(
    SELECT a.recorded_by FROM public.act a WHERE a.return_id = of_return AND a.recorded_at < signed_at AND a.retracts IN (
      SELECT c.act_id FROM public.recheck c WHERE c.return_id = of_return AND c.outcome = 'fails'
      UNION ALL SELECT n.act_id FROM public.notified n WHERE n.return_id = of_return AND NOT n.understood)
    UNION SELECT e.ended_by FROM public.planned_return p JOIN public.return_revision v USING (return_id, revision)
      JOIN public.suspension_order o ON (o.organisation IS NULL OR o.organisation = p.organisation) AND (o.country IS NULL OR o.country = v.destination_country)
      JOIN public.suspension_order_end e ON e.suspension_order_id = o.suspension_order_id AND e.ended_at >= p.submitted_at AND e.ended_at < signed_at
     WHERE p.return_id = of_return);
END $$;
REVOKE ALL ON FUNCTION barred_before FROM PUBLIC;
${CHANGES.map(([name, changes]) => changed(name, changes)).join('')}
SELECT settle_signatures(ARRAY(SELECT DISTINCT user_id FROM account_person));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, changes]) => changed(name, undone(changes))).join('')}
DROP FUNCTION barred_before;`);
  }
}
