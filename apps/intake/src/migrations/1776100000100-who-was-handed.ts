import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A partner kept names that it needed no more. Who has read a handover stands in the audit log alone, which those who end a return cannot read. */
export class WhoWasHanded1776100000100 implements MigrationInterface {
  readonly name = 'WhoWasHanded1776100000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION handed_to(of_return uuid, of_persons uuid[]) RETURNS TABLE (organisation text) LANGUAGE plpgsql STABLE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT e.organisation FROM public.planned_return p JOIN public.audit_entry e ON e.subject = p.case_ref::text
    WHERE p.return_id = of_return AND e.action = 'handover.read' AND e.detail ->> 'outcome' = 'read'
      AND (of_persons IS NULL OR e.recorded_at >= (SELECT min(n.added_at) FROM public.person n WHERE n.person_ref = ANY (of_persons)))
      AND (p.organisation = current_setting('app.organisation', true) OR EXISTS (SELECT FROM public.case_access a
            WHERE a.return_id = p.return_id AND a.user_id = current_setting('app.user_id', true) AND a.ended_at IS NULL));
END $$;
REVOKE ALL ON FUNCTION handed_to FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handed_to TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION handed_to');
  }
}
