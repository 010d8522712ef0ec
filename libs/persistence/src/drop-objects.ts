import type { Client } from 'pg';

/** Statements that remove the objects of the tables' owner, dependants first. Extensions and other roles' objects and privileges stay. */
const DROP_STATEMENTS = `
  WITH owner AS (SELECT relowner AS role FROM pg_class WHERE oid = 'migration'::regclass),
  relation AS (
    SELECT oid, oid::regclass AS name, relkind, relrowsecurity FROM pg_class
    WHERE relnamespace = 'public'::regnamespace AND relowner = (SELECT role FROM owner) AND relkind IN ('r', 'p', 'v', 'S')
      AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
  )
  SELECT 1 AS step, format('DROP POLICY %I ON %s', polname, name) AS statement FROM pg_policy JOIN relation r ON r.oid = polrelid
  UNION ALL
  SELECT 1, format('DROP TRIGGER %I ON %s', tgname, name) FROM pg_trigger JOIN relation r ON r.oid = tgrelid WHERE NOT tgisinternal
  UNION ALL
  SELECT 1, format('ALTER TABLE %s DISABLE ROW LEVEL SECURITY', name) FROM relation WHERE relrowsecurity
  UNION ALL
  SELECT 1, format('REVOKE ALL ON %s FROM %I', name, role) FROM relation, unnest($1::text[]) AS role
  UNION ALL
  SELECT 2, 'DROP VIEW ' || string_agg(name::text, ', ') FROM relation WHERE relkind = 'v' HAVING count(*) > 0
  UNION ALL
  SELECT 3, 'DROP FUNCTION ' || string_agg(oid::regprocedure::text, ', ') FROM pg_proc
  WHERE pronamespace = 'public'::regnamespace AND proowner = (SELECT role FROM owner)
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = pg_proc.oid AND deptype = 'e')
  HAVING count(*) > 0
  ORDER BY step`;

/**
 * Drops the functions, views, triggers, policies and grants, so that the same transaction can recreate them from their files.
 * An upgraded database then equals a new one, and deleting a file deletes its object. Nothing cascades: no table or row can be lost.
 */
export async function dropObjects(client: Client, roles: readonly string[]): Promise<void> {
  const { rows } = await client.query<{ statement: string }>(DROP_STATEMENTS, [roles]);
  await client.query(rows.map(({ statement }) => statement).join(';\n'));
}
