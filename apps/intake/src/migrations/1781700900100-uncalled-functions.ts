import type { MigrationInterface, QueryRunner } from 'typeorm';
import { ToldByInvitation1766700000403 } from './1766700000403-told-by-invitation.js';

/** Both read past row security, and no version that may still be running calls them. */
export class UncalledFunctions1781700900100 implements MigrationInterface {
  readonly name = 'UncalledFunctions1781700900100';

  async up(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION invited_organisations, handed_elsewhere');
  }

  async down(db: QueryRunner): Promise<void> {
    await new ToldByInvitation1766700000403().up(db);
    await db.query(`
CREATE FUNCTION handed_elsewhere(of_return uuid, of_person uuid, of_code text) RETURNS TABLE (case_ref uuid, authority text, partners text[])
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  hers CONSTANT uuid[] := ARRAY(
    SELECT DISTINCT y.person_ref FROM public.planned_return p JOIN public.person_token x USING (return_id)
      JOIN public.person_token y ON y.token = x.token AND (y.return_id <> of_return OR y.person_ref = of_person) AND y.identifying
     WHERE p.return_id = of_return AND x.person_ref = of_person AND x.identifying
       AND public.is_own_or_let_in(of_return));
BEGIN
  RETURN QUERY SELECT p.case_ref, p.organisation, array_agg(DISTINCT e.organisation)
    FROM public.person n JOIN public.planned_return p USING (return_id) JOIN public.audit_entry e ON e.subject = p.case_ref::text
   WHERE n.person_ref = ANY (hers) AND n.erased_at IS NULL AND public.is_refused_elsewhere(n.return_id, n.person_ref, of_code)
     AND (e.action = 'handover.read' AND e.detail ->> 'outcome' = 'read' OR e.detail ->> 'purpose' = 'emergency' AND array_to_string(e.roles, ',') LIKE '%partner-%') AND e.recorded_at BETWEEN n.added_at AND coalesce(n.left_at, 'infinity')
     AND (of_code = 'CN-02' OR EXISTS (SELECT FROM public.consent k WHERE k.person_ref = n.person_ref AND k.code = of_code AND k.given))
   GROUP BY p.case_ref, p.organisation;
END $$;
REVOKE ALL ON FUNCTION handed_elsewhere FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handed_elsewhere TO intake_acts;`);
  }
}
