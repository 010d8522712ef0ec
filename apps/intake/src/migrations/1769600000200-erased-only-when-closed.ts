import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Whoever asked for an erasure, or planned it, had read "closed" while the closing was being taken back: the people of a case that went
 * on were erased, and nothing brings a key back. The state is now read under the lock of the return. What retention planned is passed
 * over, so that the others of its portion are erased.
 */
export class ErasedOnlyWhenClosed1769600000200 implements MigrationInterface {
  readonly name = 'ErasedOnlyWhenClosed1769600000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION refuse_erasing_open_case() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  is_open boolean;
BEGIN
  SELECT p.state <> 'closed' INTO is_open FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR SHARE;
  IF is_open AND NOT EXISTS (SELECT FROM public.person n WHERE n.person_ref = NEW.person_ref AND n.left_at IS NOT NULL) THEN
    IF NEW.cause = 'retention' THEN RETURN NULL; END IF;
    RAISE EXCEPTION 'Who travels on an open case is not erased' USING ERRCODE = 'check_violation', CONSTRAINT = 'erasure_of_closed';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_erasing_open_case FROM PUBLIC;
CREATE TRIGGER erasure_of_closed BEFORE INSERT ON erasure
  FOR EACH ROW WHEN (NEW.part IN ('file', 'person')) EXECUTE FUNCTION refuse_erasing_open_case();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TRIGGER erasure_of_closed ON erasure; DROP FUNCTION refuse_erasing_open_case;');
  }
}
