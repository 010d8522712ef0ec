import { SERVICE_POOL_OPTIONS } from '@safeguard/persistence';
import { testDatabase } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import { DataSource } from 'typeorm';
import { TEST_SCHEMA } from '../test/harness.js';
import { extendLeases, postpone, takeExpired } from './outbox.queries.js';

const BACKLOG = 300;
let database: TestDatabase;
let source: DataSource;
let ids: string[];

/** Simulates a broker outage: the statements were planned for an empty table, which now has a backlog. */
beforeEach(async () => {
  database = await testDatabase('intake', TEST_SCHEMA);
  const extra = { ...SERVICE_POOL_OPTIONS, options: '-c plan_cache_mode=force_generic_plan', max: 1 };
  source = await new DataSource({ type: 'postgres', url: database.ownerUrl, extra }).initialize();
  await source.query('VACUUM ANALYZE outbox');
  await Promise.all([takeExpired(source, 1, 1_000), extendLeases(source, [], 1_000), postpone(source, [], [])]);
  const rows = await source.query<{ id: string }[]>(
    `INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until)
     SELECT lpad(to_hex(n), 32, '0')::uuid, '', '', '{}', '', now() - interval '1 hour' + n * interval '1 ms'
       FROM generate_series(1, $1::int) n RETURNING outbox_id AS id`,
    [BACKLOG],
  );
  ids = rows.map(({ id }) => id);
});
afterEach(async () => {
  await source.destroy();
  await database.drop();
});

/** Uses the database's own counters for the single session. */
async function rowsReadBy(work: () => Promise<unknown>): Promise<number> {
  const READ = `SELECT (seq_tup_read + idx_tup_fetch)::int AS read FROM pg_stat_xact_user_tables WHERE relname = 'outbox'`;
  await source.query('BEGIN');
  const [before] = await source.query(READ);
  await work();
  const [after] = await source.query(READ);
  await source.query('COMMIT');
  return after.read - before.read;
}

test('a sweep takes the requested number of the oldest rows from a backlog', async () => {
  expect((await takeExpired(source, 10, 1_000)).map(({ outboxId }) => outboxId).sort()).toEqual(ids.slice(0, 10));
});

test('a sweep skips rows that another replica is taking, without waiting', async () => {
  const other = await new DataSource({ type: 'postgres', url: database.ownerUrl, extra: { max: 1 } }).initialize();
  await source.query(`SET lock_timeout = '1s'`);
  await other.query('BEGIN');
  await takeExpired(other, 10, 1_000);
  const taken = await takeExpired(source, 10, 1_000);
  await other.destroy();
  expect(taken.map(({ outboxId }) => outboxId).sort()).toEqual(ids.slice(10, 20));
});

test('a sweep reads no row with an active lease', async () => {
  await source.query(`UPDATE outbox SET leased_until = now() + interval '1 hour'`);
  await source.query('SELECT FROM outbox WHERE leased_until < now()'); // This read clears the dead index entries that the update left.
  expect(await rowsReadBy(() => takeExpired(source, 10, 1_000))).toBe(0);
});

test.each([
  ['extended', () => extendLeases(source, ids, 1_000)],
  ['postponed', () => postpone(source, ids, [])],
])('rows that are %s are read a few times each, not quadratically', async (_, work) => {
  expect(await rowsReadBy(work)).toBeLessThanOrEqual(3 * BACKLOG);
});
