import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['clearance', 'public.answers_since(of_return, t.since, NULL)', 'public.agreed_since(of_return, t.since)'],
  ['case_standing', 'public.answers_since(x.return_id, t.since, NULL)', 'public.agreed_since(x.return_id, t.since)'],
  ['supported_standing', 'public.answers_since(x.return_id, t.since, NULL)', 'public.agreed_since(x.return_id, t.since)'],
] as const;

/** After a change of partner a new paper about the child was enough, and the mother left on what was agreed with the former one. */
export class AgreedForWhom1770700000801 implements MigrationInterface {
  readonly name = 'AgreedForWhom1770700000801';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Kinds that were put on file anew since an instant, for every traveller whom a paper of that kind names that is good for the planned days.
-- One that names nobody is read as the principal's (ADR 0011).
CREATE FUNCTION agreed_since(of_return uuid, since timestamptz) RETURNS text[] LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT k.kind FROM unnest(public.answers_since(of_return, since, NULL)) k (kind) WHERE NOT EXISTS (
      SELECT FROM public.evidence e
        JOIN public.planned_return p ON p.return_id = e.return_id
        JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
        JOIN public.person n ON n.return_id = of_return AND n.left_at IS NULL
         AND CASE WHEN coalesce(e.persons, '{}') = '{}' THEN n.role = 'principal' ELSE n.person_ref = ANY (e.persons) END
       WHERE e.return_id = of_return AND e.kind = k.kind AND e.outcome = 'favourable' AND coalesce(e.valid_until >= v.window_latest, true)
         AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
         AND k.kind <> ALL (public.answers_since(of_return, since, n.person_ref))));
END $$;
REVOKE ALL ON FUNCTION agreed_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION agreed_since TO intake_acts, intake_projections, intake_worker;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(
    SELECT p.return_id FROM planned_return p
     WHERE p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
       AND p.return_id IN (SELECT c.return_id FROM support_confirmation c WHERE c.status <> 'standing') ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  UPDATE planned_return p SET next_change_at = guard_now() WHERE p.return_id = ANY (ids);
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION agreed_since;`);
  }
}
