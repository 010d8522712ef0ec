import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OPEN = `p.state IN ('approved', 'departed', 'departed-outside', 'arrived', 'in-follow-up')`;
const TOLD = `consent_stands(of_return, principal, 'CN-04')`;
const CHANGES = Object.entries<Change[]>({
  is_handed_over: [[OPEN, `(${OPEN} OR public.has_survivors_abroad(of_return))`]],
  handed_persons: [['AND is_handed_over(of_return)', `AND (p.state <> 'closed' OR n.role <> 'principal') AND is_handed_over(of_return)`]],
  handed_file: [[TOLD, `${TOLD} AND NOT public.has_survivors_abroad(of_return)`]],
});

/**
 * Her death closes her name and history, and not the names of those who left with her: they are still met and visited. No later closing
 * ends that, so it ends a month after the year of visits (T-11).
 */
export class SurvivorsHandedOver1780000000200 implements MigrationInterface {
  readonly name = 'SurvivorsHandedOver1780000000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION has_survivors_abroad(of_return uuid) RETURNS boolean
  LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (EXISTS (SELECT FROM public.planned_return p WHERE p.return_id = of_return AND p.state = 'closed')
     AND (SELECT bool_and(c.reason = 'death') FROM public.closing c
           WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id))
     AND (public.live_departure(of_return)).departed_at > public.guard_now() - interval '13 months'
     AND NOT EXISTS (SELECT FROM public.erasure e WHERE e.return_id = of_return AND e.part = 'file')
     AND EXISTS (SELECT FROM public.person n
                  WHERE n.return_id = of_return AND n.role <> 'principal' AND n.left_at IS NULL AND n.erased_at IS NULL)) IS TRUE;
END $$;
REVOKE ALL ON FUNCTION has_survivors_abroad FROM PUBLIC;
${CHANGES.map(([name, changes]) => changed(name, changes)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, changes]) => changed(name, undone(changes))).join('')}
DROP FUNCTION has_survivors_abroad;`);
  }
}
