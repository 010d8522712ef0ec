import { testDatabase } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { SCHEMA } from './index.js';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase('intake', SCHEMA);
});
afterAll(() => database.drop());

/** These functions run rarely, over very few or very many rows, so planning for each call's values pays off. */
const PLANNED_EACH_TIME = [
  ...[
    'accesses_to_cases',
    'accesses_to_person',
    'end_audit_entries',
    'delete_expired_cases',
    'erase_revision_salt',
    'erase_contents',
    'find_by_tokens',
  ],
  ...['hold_for_partner_evidence', 'plan_disclosure_erasures', 'plan_erasures', 'plan_person_erasures', 'refuse_early_end'],
  ...['refuse_end_before_entry', 'retract_replaced_principal_evidence', 'unlink_case', 'reported_cases'],
];

test('functions on the request path keep their query plans', async () => {
  const client = new pg.Client({ connectionString: database.ownerUrl });
  await client.connect();
  const { rows } = await client.query<{ name: string }>(
    `SELECT p.proname AS name FROM pg_proc p JOIN pg_language l ON l.oid = p.prolang
      WHERE l.lanname = 'plpgsql' AND p.pronamespace = 'public'::regnamespace AND NOT 'plan_cache_mode=force_generic_plan' = ANY (coalesce(p.proconfig, '{}'))
      ORDER BY p.proname`,
  );
  await client.end();
  expect(rows.map(({ name }) => name)).toEqual(PLANNED_EACH_TIME.toSorted());
});

test('a set-returning function that another function calls declares a low row estimate', async () => {
  const client = new pg.Client({ connectionString: database.ownerUrl });
  await client.connect();
  const { rows } = await client.query<{ name: string }>(
    `SELECT DISTINCT p.proname AS name FROM pg_proc p JOIN pg_proc reader USING (pronamespace)
      WHERE pronamespace = 'public'::regnamespace AND p.prorows > 10 AND strpos(reader.prosrc, p.proname || '(') > 0 ORDER BY 1`,
  );
  await client.end();
  // `listed_safeguards` is exempt, because it is never joined to a table that grows.
  expect(rows.map(({ name }) => name)).toEqual(['listed_safeguards']);
});
