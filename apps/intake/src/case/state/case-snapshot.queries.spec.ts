import { ROLES } from '@safeguard/contracts';
import { pagesReadBy } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import { intakeDatabase } from '../../../test/database.js';
import { act, approve, Connections, givenCase } from '../../../test/case-file.js';

const OTHERS = 'generate_series(1, 20000)';
const ID = 'gen_random_uuid()';
const MORATORIUM = `
  INSERT INTO suspension_order (suspension_order_id, organisation, source, ordered_by, ordered_role, ordered_organisation, reasons, ordered_at)
  VALUES (${ID}, 'authority-north', 'monitor', 'm', 'monitor', 'm', repeat('sealed', 10), guard_now())`;

let database: TestDatabase;
let connections: Connections;
beforeAll(async () => {
  database = await intakeDatabase();
  connections = new Connections(database);
});
afterAll(async () => {
  await connections.close();
  await database.drop();
});

/** Uses a new connection, which has no cached query plan. */
async function pagesOf(role: 'owner' | 'intake_projections', statement: string, returnId: string): Promise<number> {
  const client = await connections.open(role);
  return pagesReadBy(client, () => client.query(statement, [[returnId]]));
}

test('loading a case snapshot costs the same when thousands of other cases were stopped and suspended', async () => {
  const [acts, outside] = [await connections.open('intake_acts'), await connections.open('super')];
  const file = await givenCase(acts, await connections.open('intake_projections'));
  await approve(acts, file);
  await acts.query(
    `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, stopped_at, act_id) VALUES (${ID}, $1, 'm', 'monitor', guard_now(), $2)`,
    [file.returnId, await act(acts, file.returnId, 'stop')],
  );
  const pages = () => pagesOf('intake_projections', 'SELECT FROM case_snapshots($1)', file.returnId);
  const alone = await pages();
  await outside.query(`SET session_replication_role = replica;
    INSERT INTO stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id)
      SELECT ${ID}, ${ID}, ${ID}, 'm', 'senior-officer', guard_now(), ${ID} FROM ${OTHERS};
    INSERT INTO approval_suspension (approval_id, return_id, causes, suspended_at) SELECT ${ID}, ${ID}, '{G-04}', guard_now() FROM ${OTHERS};
    ANALYZE stop_end, approval_suspension`);
  expect((await pages()) - alone).toBeLessThan(40);
});

test('finding the accounts barred from signing costs the same when a small authority has many other actions', async () => {
  const file = await givenCase(await connections.open('intake_acts'), await connections.open('intake_projections'));
  const pages = () => pagesOf('owner', 'SELECT linked_case_unblockers(id) FROM unnest($1::uuid[]) id', file.returnId);
  const alone = await pages();
  const outside = await connections.open('super');
  await outside.query(`SET session_replication_role = replica;
    INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at)
      SELECT ${ID}, ${ID}, 'submit', 'officer', 'olga', 'authority-north', 'account', guard_now(), guard_now() FROM generate_series(1, 500); ANALYZE act`);
  expect((await pages()) - alone).toBeLessThan(40);
});

test('finding linked cases costs the same when thousands of other cases are linked', async () => {
  const file = await givenCase(await connections.open('intake_acts'), await connections.open('intake_projections'));
  const pages = () => pagesOf('owner', 'SELECT link_and_hold_cases($1)', file.returnId);
  const alone = await pages();
  const outside = await connections.open('super');
  await outside.query(`SET session_replication_role = replica;
    INSERT INTO earlier_file (return_id, earlier_id, found_at) SELECT md5((n / 20)::text)::uuid, md5((-n % 999)::text || '.')::uuid, guard_now() FROM ${OTHERS} n`);
  await outside.query('VACUUM ANALYZE earlier_file');
  expect((await pages()) - alone).toBeLessThan(40);
});

test('the questions for a linked case are computed once per pair in a batch, and not for a moratorium', async () => {
  const [acts, projections] = [await connections.open('intake_acts'), await connections.open('intake_projections')];
  const ids: string[] = [];
  for (let count = 0; count < 6; count += 1) ids.push((await givenCase(acts, projections)).returnId);
  const outside = await connections.open('super');
  await outside.query(
    `BEGIN; SET LOCAL session_replication_role = replica; SET LOCAL enable_seqscan = off; SET LOCAL track_functions = pl`,
  );
  await outside.query(
    'INSERT INTO earlier_file (return_id, earlier_id, found_at) SELECT unnest($1::uuid[]), unnest($2::uuid[]), guard_now()',
    [ids.slice(3), ids.slice(0, 3)],
  );
  await outside.query('SELECT FROM unreviewed_links($1, $1)', [ids]);
  await outside.query(`SET LOCAL session_replication_role = origin; ${MORATORIUM}`);
  const { rows } = await outside.query(`SELECT pg_stat_get_xact_function_calls('questions_for_linked_case'::regproc)::int AS calls`);
  await outside.query('ROLLBACK');
  expect(rows).toEqual([{ calls: ids.length }]);
});

test('a moratorium suspends and records hundreds of approvals without evaluating their clearance', async () => {
  const [acts, outside] = [await connections.open('intake_acts'), await connections.open('super')];
  const file = await givenCase(acts, await connections.open('intake_projections'));
  await approve(acts, file);
  await outside.query('BEGIN; SET LOCAL session_replication_role = replica; SET LOCAL track_functions = pl');
  const other = `jsonb_build_object('return_id', md5('copy' || n), 'case_ref', ${ID}, 'approval_id', md5('approval' || n), 'seq', -n)`;
  for (const table of ['planned_return', 'approval'])
    await outside.query(
      `INSERT INTO ${table} OVERRIDING SYSTEM VALUE
       SELECT copy.* FROM ${table} t, generate_series(1, 400) n, jsonb_populate_record(t, ${other}) copy WHERE t.return_id = $1`,
      [file.returnId],
    );
  await outside.query(`SET LOCAL session_replication_role = origin; ${MORATORIUM}`);
  const { rows } = await outside.query(`
    SELECT (SELECT count(*) FROM planned_return WHERE state = 'approved')::int AS approved,
           (SELECT count(*) FROM audit_entry WHERE action = 'approval.suspend' AND age(xmin) = 0)::int AS recorded,
           pg_stat_get_xact_function_calls('clearance'::regproc) AS judged`);
  await outside.query('ROLLBACK');
  expect(rows).toEqual([{ approved: 0, recorded: 401, judged: null }]);
});

test('finding a child’s parent does not scan all returns', async () => {
  const file = await givenCase(await connections.open('intake_acts'), await connections.open('intake_projections'));
  const pages = () => pagesOf('owner', 'SELECT FROM family_separations_in_transit($1)', file.returnId);
  const alone = await pages();
  const outside = await connections.open('super');
  await outside.query(`INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at)
    SELECT ${ID}, ${ID}, 'authority-south', 0, 'draft', guard_now(), guard_now(), guard_now() FROM ${OTHERS}; ANALYZE planned_return`);
  expect((await pages()) - alone).toBeLessThan(40);
});

describe('access to case snapshots', () => {
  const LINK = '7d0c7d2e-5c0a-4d55-9d0e-3f6f1f0c2a11';
  const AS_CALLER = `SELECT set_config('app.organisation', $1, false), set_config('app.user_id', $2, false), set_config('app.roles', $3, false)`;
  const VISIBLE_ROWS_AND_SNAPSHOTS = `SELECT ARRAY(SELECT return_id FROM planned_return WHERE return_id = ANY ($1) ORDER BY 1 FOR UPDATE) AS shown,
                                 ARRAY(SELECT return_id FROM case_snapshots($1)) AS told`;
  const ids: string[] = [];
  let partner: string;
  beforeAll(async () => {
    const [acts, projections] = [await connections.open('intake_acts'), await connections.open('intake_projections')];
    for (const given of [{}, { confirmed: null }, {}]) ids.push((await givenCase(acts, projections, given)).returnId);
    const [shared, , draft] = ids as [string, string, string];
    const outside = await connections.open('super');
    await outside.query(`SET session_replication_role = replica;
      UPDATE planned_return SET submitted_at = NULL, revision = 0, state = 'draft' WHERE return_id = '${draft}';
      INSERT INTO case_access (return_id, user_id, role, granted_at, granted_by)
        SELECT unnest('{${shared},${draft}}'::uuid[]), 'let-in', 'representative', guard_now(), 'olga';
      INSERT INTO evidence_request (evidence_request_id, return_id, kinds, issuer_role, language, sealed, asked_by, asked_at, due_on, link_expires_at, act_id)
        VALUES ('${LINK}', '${shared}', '{EV-25}', 'clinician', 'en', '', 'olga', guard_now(), guard_now(), 'infinity', ${ID})`);
    partner = (await outside.query('SELECT organisation FROM support_confirmation WHERE return_id = $1', [shared])).rows[0].organisation;
  });

  test.each([
    ['intake_acts', [0, 1, 2, 3]],
    ['intake_projections', [0, 3]],
    ['intake_worker', [0, 3]],
  ] as const)('as %s, a caller gets snapshots of exactly the returns that row-level security shows', async (databaseRole, counts) => {
    const client = await connections.open(databaseRole);
    const callers = ['authority-north', 'authority-south', partner, 'system', ''].flatMap((organisation) =>
      ['anybody', 'let-in', `link|${LINK}`].flatMap((user) =>
        // A signed link never has a partner role.
        [...ROLES, 'system', '']
          .filter((role) => !(user.startsWith('link') && role.startsWith('partner')))
          .map((role) => [organisation, user, role]),
      ),
    );
    const seen = new Set<number>();
    for (const caller of callers) {
      await client.query(AS_CALLER, caller);
      const [{ shown, told }] = (await client.query({ name: 'both', text: VISIBLE_ROWS_AND_SNAPSHOTS, values: [ids] })).rows;
      expect([caller, told]).toEqual([caller, shown]);
      seen.add(shown.length);
    }
    expect(seen).toEqual(new Set(counts));
  });
});
