import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A removal opens a closed case again, and is never refused. An erasure that waited went ahead: nobody could say any more who was to be met. */
export class NotErasedWhenRemoved1776100000300 implements MigrationInterface {
  readonly name = 'NotErasedWhenRemoved1776100000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION lapse_erasure(of_erasure uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  is_open boolean;
BEGIN
  -- The lock lasts while the same transaction erases.
  SELECT p.state <> 'closed' INTO is_open FROM public.erasure e JOIN public.planned_return p USING (return_id)
   WHERE e.erasure_id = of_erasure AND e.part IN ('file', 'person') FOR UPDATE OF p;
  DELETE FROM public.erasure e WHERE e.erasure_id = of_erasure AND is_open AND e.contents_erased_at IS NULL
     AND NOT EXISTS (SELECT FROM public.person n WHERE n.person_ref = e.person_ref AND n.left_at IS NOT NULL);
  RETURN FOUND;
END $$;
REVOKE ALL ON FUNCTION lapse_erasure FROM PUBLIC;
GRANT EXECUTE ON FUNCTION lapse_erasure TO intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION lapse_erasure');
  }
}
