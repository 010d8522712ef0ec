import { testDatabase } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { SCHEMA } from './index.js';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase('intake', SCHEMA);
});
afterAll(() => database.drop());

/** Run now and then, over very few or very many rows: there a plan for the values at hand pays. */
const PLANNED_EACH_TIME = [
  ...['accesses_to_cases', 'accesses_to_person', 'end_audit_entries', 'end_records', 'end_salt', 'erase_contents', 'find_by_tokens'],
  ...['hold_for_partners_papers', 'plan_disclosure_erasures', 'plan_erasures', 'plan_person_erasures', 'refuse_early_end'],
  ...['refuse_end_before_entry', 'set_papers_aside', 'unlink_case'],
];

test('frequently called functions keep a generic plan', async () => {
  const client = new pg.Client({ connectionString: database.ownerUrl });
  await client.connect();
  const { rows } = await client.query<{ name: string }>(
    `SELECT p.proname AS name FROM pg_proc p JOIN pg_language l ON l.oid = p.prolang
      WHERE l.lanname = 'plpgsql' AND p.pronamespace = 'public'::regnamespace AND NOT 'plan_cache_mode=force_generic_plan' = ANY (coalesce(p.proconfig, '{}'))
      ORDER BY p.proname`,
  );
  await client.end();
  expect(rows.map(({ name }) => name)).toEqual(PLANNED_EACH_TIME);
});

test('set-returning helpers declare few rows, so that no whole table is joined to them', async () => {
  const client = new pg.Client({ connectionString: database.ownerUrl });
  await client.connect();
  const { rows } = await client.query<{ name: string }>(
    `SELECT DISTINCT p.proname AS name FROM pg_proc p JOIN pg_proc reader USING (pronamespace)
      WHERE pronamespace = 'public'::regnamespace AND p.prorows > 10 AND strpos(reader.prosrc, p.proname || '(') > 0 ORDER BY 1`,
  );
  await client.end();
  // Joined to nothing that grows.
  expect(rows.map(({ name }) => name)).toEqual(['listed_safeguards']);
});
