import type { DatabaseService } from '@safeguard/testing';
import pg from 'pg';
import type { TestSystem } from '../e2e/test-system.js';

/** The roles under which workers and consumers run. */
const BACKGROUND_ROLES: readonly (readonly [DatabaseService, string])[] = [
  ['intake', 'intake_worker'],
  ['intake', 'intake_projections'],
  ['intake-keys', 'intake_keys_app'],
  ['country-risk', 'country_risk_app'],
  ['reintegration-partner', 'reintegration_partner_app'],
  ['notification', 'notification_app'],
  ['gateway', 'gateway_app'],
];

const READABLE = `
  SELECT relname AS name, EXISTS (
           SELECT FROM pg_policies WHERE tablename = relname AND permissive = 'PERMISSIVE' AND cmd IN ('ALL', 'SELECT')
              AND roles && ARRAY[$1, 'public']::name[]) AS "hasPolicy"
    FROM pg_class
   WHERE relrowsecurity AND relnamespace = 'public'::regnamespace AND has_any_column_privilege($1, oid, 'SELECT') ORDER BY 1`;

/** Returns each table that a background role may read, but that has no policy for that role or hides rows in the system context. */
export async function tablesWithHiddenRows(system: TestSystem): Promise<string[]> {
  const found: string[] = [];
  for (const [service, role] of BACKGROUND_ROLES) {
    const client = new pg.Client(system.database(service).superUrl);
    await client.connect();
    try {
      await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ');
      await client.query(`SELECT set_config('app.' || name, 'system', true) FROM unnest('{organisation,user_id,roles}'::text[]) name`);
      const { rows: tables } = await client.query<{ name: string; hasPolicy: boolean }>(READABLE, [role]);
      if (tables.length === 0) continue;
      const counts = `SELECT ARRAY[${tables.map(({ name }) => `(SELECT count(*) FROM ${name})`).join()}]::int[] AS counts`;
      const countRows = async (): Promise<number[]> => (await client.query(counts)).rows[0].counts;
      const stored = await countRows();
      await client.query(`SET LOCAL ROLE ${role}`);
      const seen = await countRows();
      found.push(
        ...tables.filter(({ hasPolicy }, index) => !hasPolicy || seen[index] !== stored[index]).map(({ name }) => `${role} ${name}`),
      );
    } finally {
      await client.end();
    }
  }
  return found;
}
