import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Until the worker had come to a refused file, its person could leave on another one under the joined name. Signatures do not wait: the
 * halt that comes later suspends them. A departure cannot be taken back, so it does.
 */
export class NobodyLeavesUnmatched1777200000000 implements MigrationInterface {
  readonly name = 'NobodyLeavesUnmatched1777200000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
CREATE FUNCTION refuse_unmatched_departure() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (SELECT FROM public.person_to_index) THEN
    RAISE EXCEPTION 'Not every name on file is compared yet' USING ERRCODE = 'check_violation', CONSTRAINT = 'departure_matched';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_unmatched_departure FROM PUBLIC;
-- Triggers fire by their names: before the one that looks for other files, which so sees all that the worker has added.
CREATE TRIGGER departure_a_awaits_index BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT NEW.outside) EXECUTE FUNCTION refuse_unmatched_departure();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION refuse_unmatched_departure CASCADE');
  }
}
