import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Temporary tables are searched first unless the path names them: a role that may make one could put it before a table that a function
 * of the owner reads, or hang the owner's trigger on it. That must not rest on how the database was provisioned.
 */
export class OwnersFunctions1780800000900 implements MigrationInterface {
  readonly name = 'OwnersFunctions1780800000900';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
DO $$
DECLARE
  f record;
BEGIN
  FOR f IN SELECT p.oid::regprocedure AS name, p.proconfig, p.prorettype FROM pg_proc p
            WHERE p.prosecdef AND p.pronamespace = 'public'::regnamespace AND pg_has_role(p.proowner, 'USAGE')
  LOOP
    IF 'search_path=pg_catalog, public' = ANY (f.proconfig) THEN
      EXECUTE format('ALTER FUNCTION %s SET search_path = pg_catalog, public, pg_temp', f.name);
    END IF;
    IF f.prorettype = 'trigger'::regtype THEN EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC', f.name); END IF;
  END LOOP;
END $$`);
  }

  /** No earlier version needs the gap. */
  down(): Promise<void> {
    return Promise.resolve();
  }
}
