import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Who was erased since a dump gets no tokens when the index is made anew, so her no stopped counting on her other files. */
export class LinkWhoHasNoKey1779300000300 implements MigrationInterface {
  readonly name = 'LinkWhoHasNoKey1779300000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- The dump says which files share somebody, not whom: that is plain only where each has one person. Returns the cases where it is not.
CREATE FUNCTION link_unreadable(persons uuid[]) RETURNS SETOF uuid
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.is_index_lost() THEN RAISE EXCEPTION 'The blind index is there' USING ERRCODE = 'insufficient_privilege'; END IF;
  RETURN QUERY WITH pair AS (
    SELECT n.return_id, n.person_ref, gone.person_ref AS erased_ref,
           (SELECT count(*) FROM public.person x WHERE x.return_id IN (n.return_id, gone.return_id)) = 2 AS is_plain
      FROM public.person gone JOIN public.earlier_file f ON gone.return_id IN (f.return_id, f.earlier_id) AND NOT f.by_name
      JOIN public.person n ON n.return_id = CASE gone.return_id WHEN f.return_id THEN f.earlier_id ELSE f.return_id END AND n.erased_at IS NULL
     WHERE gone.person_ref = ANY (persons)
  ), linked AS (
    INSERT INTO public.erased_link (person_ref, erased_ref) SELECT a.person_ref, a.erased_ref FROM pair a WHERE a.is_plain ON CONFLICT DO NOTHING)
  SELECT DISTINCT p.case_ref FROM pair a JOIN public.planned_return p USING (return_id) WHERE NOT a.is_plain;
  PERFORM public.index_erased_links(persons || ARRAY(SELECT l.person_ref FROM public.erased_link l WHERE l.erased_ref = ANY (persons)));
END $$;
REVOKE ALL ON FUNCTION link_unreadable FROM PUBLIC;
GRANT EXECUTE ON FUNCTION link_unreadable TO intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION link_unreadable');
  }
}
