import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const HOLDS = 'public.choice_holds(x.return_id, x.revision)';

/** Function, what stood in it, and what stands there now. */
const CHANGES: readonly (readonly [string, string, string])[] = [
  ...['case_standing', 'supported_standing', 'support_cover'].map(
    (name) => [name, HOLDS, `${HOLDS} AND public.is_hers_to_decline(x.return_id, x.service)`] as const,
  ),
  ['support_cover', "'{SV-12,SV-13,SV-14}'", "'{SV-01,SV-12,SV-13,SV-14,SV-18,SV-23,SV-24}'"],
];

/** A mother who wanted no bed or doctor had declined them for her children too, and who declined everything left with no partner at all. */
export class DeclinedForHerself1770100000200 implements MigrationInterface {
  readonly name = 'DeclinedForHerself1770100000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- She travels alone, or the service is for her alone: her treatment, her lawyer, her debts, her work.
CREATE FUNCTION is_hers_to_decline(of_return uuid, of_service text) RETURNS boolean LANGUAGE plpgsql VOLATILE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN of_service = ANY ('{SV-06,SV-07,SV-10,SV-16,SV-19,SV-21,SV-22}')
      OR (public.current_review(of_return)).child IS FALSE AND EXISTS (
           SELECT FROM public.planned_return p JOIN public.return_revision v USING (return_id, revision)
            WHERE p.return_id = of_return AND jsonb_array_length(v.persons) <= 1);
END $$;
REVOKE ALL ON FUNCTION is_hers_to_decline FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_hers_to_decline TO intake_acts, intake_projections, intake_worker;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- Approvals that rested on such a choice fall now, and states are derived again.
UPDATE planned_return SET next_change_at = guard_now() WHERE return_id IN (SELECT return_id FROM service_choice);
SELECT settle_approvals(ARRAY(SELECT DISTINCT x.return_id FROM service_choice x ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION is_hers_to_decline;`);
  }
}
