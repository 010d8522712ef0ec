import type { MigrationInterface, QueryRunner } from 'typeorm';

const withParty = (ids: string): string => `${ids} || ARRAY(
    SELECT m.return_id FROM public.planned_return p JOIN public.planned_return m USING (party_id) WHERE p.return_id = ANY (${ids}))`;
const withFiles = (ids: string): string => `${ids} || ARRAY(
    SELECT f.earlier_id FROM public.earlier_file f WHERE f.return_id = ANY (${ids}) AND NOT f.by_name
    UNION SELECT f.return_id FROM public.earlier_file f WHERE f.earlier_id = ANY (${ids}) AND NOT f.by_name)`;

/** A partner that a mother named as linked to her traffickers still met her child, and herself on a later file. */
export class RelatedCases1770400000100 implements MigrationInterface {
  readonly name = 'RelatedCases1770400000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Its party and the other files of its people, whichever authority has them; the parties of those files, and the other files of
-- that party. No namesakes.
CREATE FUNCTION related_cases(of_return uuid) RETURNS SETOF uuid LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  own uuid[] := ARRAY[of_return];
  party uuid[] := ${withParty('own')};
  files uuid[] := ${withFiles('own')};
  related uuid[] := ${withParty('files')} || ${withFiles('party')};
BEGIN
  RETURN QUERY SELECT o.case_ref FROM public.planned_return o WHERE o.return_id = ANY (related) AND o.return_id <> of_return;
END $$;
REVOKE ALL ON FUNCTION related_cases FROM PUBLIC;
GRANT EXECUTE ON FUNCTION related_cases TO intake_acts, intake_projections;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION related_cases');
  }
}
