import type pg from 'pg';

/**
 * Empties tables between two tests, like a superuser's `TRUNCATE … CASCADE`. A real TRUNCATE would make every service connection reload the
 * tables and replan its statements, which takes longer than most tests.
 */
export async function emptyTables(db: Pick<pg.Pool, 'query'>, tables: readonly string[]): Promise<void> {
  await db.query(`
    DO $$ DECLARE every regclass[]; one regclass; BEGIN
      WITH RECURSIVE emptied (name) AS (
        SELECT unnest('{${tables.join(',')}}'::regclass[])
        UNION SELECT k.conrelid::regclass FROM pg_constraint k JOIN emptied e ON k.confrelid = e.name)
      SELECT array_agg(name) INTO every FROM emptied;
      EXECUTE 'LOCK ' || array_to_string(every, ', ');
      SET LOCAL session_replication_role = replica;
      FOREACH one IN ARRAY every LOOP EXECUTE 'DELETE FROM ' || one; END LOOP;
    END $$`);
}
