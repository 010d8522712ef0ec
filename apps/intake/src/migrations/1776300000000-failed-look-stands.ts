import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTION = `
-- Whether a last look that is asked of this return failed and is not answered, as recheck_obstacles() reads them. A consent that was taken
-- back is answered by its paper (consent_obstacles).
CREATE FUNCTION has_failed_look(of_return uuid) RETURNS boolean ${OWN} AS $$
BEGIN
  -- Asked whenever a case is read, and hardly any has one.
  IF NOT EXISTS (SELECT FROM public.recheck c WHERE c.return_id = of_return AND c.outcome = 'fails') THEN RETURN false; END IF;
  RETURN public.looks_awaiting_paper(of_return) <> '{}' OR EXISTS (
    SELECT FROM public.recheck c LEFT JOIN public.person n ON n.return_id = of_return AND n.left_at IS NULL
     WHERE c.return_id = of_return AND c.outcome = 'fails' AND NOT public.is_retracted(of_return, c.act_id)
       AND (c.person_ref IS NULL OR c.person_ref = n.person_ref)
       AND (c.kind IN ('fitness', 'litigation', 'papers-and-plan') OR EXISTS (
         SELECT FROM public.support_confirmation s WHERE s.return_id = of_return AND s.status = 'standing' AND c.kind = ANY (s.authority_conditions)))
       AND NOT EXISTS (
         SELECT FROM public.recheck h
          WHERE h.return_id = of_return AND h.kind = c.kind AND h.outcome = 'holds' AND h.checked_at > c.checked_at
            AND (h.person_ref = n.person_ref OR h.person_ref IS NULL AND c.person_ref IS NULL) AND NOT public.is_retracted(of_return, h.act_id)));
END $$;
REVOKE ALL ON FUNCTION has_failed_look FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_failed_look TO intake_acts, intake_projections, intake_worker;`;

const OBJECTED = '  IF EXISTS (SELECT FROM public.objection o WHERE';
const FAILED = `  IF public.has_failed_look(of_return) THEN obstacles := obstacles || '{G-11,look-failed}'::text[]; END IF;\n${OBJECTED}`;
const ARRIVALS = "'arrivals', (SELECT";
const IN_STANDING = `'lookFailed', public.has_failed_look(p.return_id),\n           ${ARRIVALS}`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['clearance', OBJECTED, FAILED],
  ['case_standing', ARRIVALS, IN_STANDING],
  ['supported_standing', ARRIVALS, IN_STANDING],
] as const;

/** Somebody who was found unfit, or whom a court held back, could be approved again and told so: only the departure was refused. */
export class FailedLookStands1776300000000 implements MigrationInterface {
  readonly name = 'FailedLookStands1776300000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;
${FUNCTION}
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(
    SELECT p.return_id FROM planned_return p
     WHERE p.return_id IN (SELECT c.return_id FROM recheck c WHERE c.outcome = 'fails')
       AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended'));
BEGIN
  PERFORM settle_approvals(ids);
  UPDATE planned_return p SET next_change_at = guard_now() WHERE p.return_id = ANY (ids);
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION has_failed_look;`);
  }
}
