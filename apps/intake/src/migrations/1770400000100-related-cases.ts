import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A partner that a mother named as linked to her traffickers still met her child, and herself on a later file. */
export class RelatedCases1770400000100 implements MigrationInterface {
  readonly name = 'RelatedCases1770400000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- For the authority of a return, and for whoever reads messages: those of its party and the other files of its people,
-- whichever authority has them. No namesakes.
CREATE FUNCTION related_cases(of_return uuid) RETURNS SETOF uuid LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  own public.planned_return;
BEGIN
  SELECT * INTO own FROM public.planned_return p WHERE p.return_id = of_return
     AND (p.organisation = current_setting('app.organisation', true) OR session_user = 'intake_projections');
  IF NOT FOUND THEN RETURN; END IF;
  RETURN QUERY SELECT o.case_ref FROM public.planned_return o WHERE o.return_id = ANY (ARRAY(
    SELECT m.return_id FROM public.planned_return m WHERE m.party_id = own.party_id AND m.return_id <> of_return
    UNION SELECT f.earlier_id FROM public.earlier_file f WHERE f.return_id = of_return AND NOT f.by_name
    UNION SELECT f.return_id FROM public.earlier_file f WHERE f.earlier_id = of_return AND NOT f.by_name));
END $$;
REVOKE ALL ON FUNCTION related_cases FROM PUBLIC;
GRANT EXECUTE ON FUNCTION related_cases TO intake_acts, intake_projections;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION related_cases');
  }
}
