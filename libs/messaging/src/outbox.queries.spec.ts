import { AS_SERVICES_CONNECT } from '@safeguard/persistence';
import { testDatabase } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import { DataSource } from 'typeorm';
import { TEST_SCHEMA } from '../test/harness.js';
import { extendLeases, postpone, takeExpired } from './outbox.queries.js';

const BACKLOG = 300;
let database: TestDatabase;
let source: DataSource;
let ids: string[];

/** As after an outage of the broker: the statements were planned while the table was known to be empty, and now it is not. */
beforeEach(async () => {
  database = await testDatabase('intake', TEST_SCHEMA);
  const extra = { ...AS_SERVICES_CONNECT, options: '-c plan_cache_mode=force_generic_plan', max: 1 };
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

/** Counted by the database in the one session there is. */
async function rowsReadBy(work: () => Promise<unknown>): Promise<number> {
  const READ = `SELECT (seq_tup_read + idx_tup_fetch)::int AS read FROM pg_stat_xact_user_tables WHERE relname = 'outbox'`;
  await source.query('BEGIN');
  const [before] = await source.query(READ);
  await work();
  const [after] = await source.query(READ);
  await source.query('COMMIT');
  return after.read - before.read;
}

test('a sweep takes as many rows of a backlog as it asks for, the oldest', async () => {
  expect((await takeExpired(source, 10, 1_000)).map(({ outboxId }) => outboxId).sort()).toEqual(ids.slice(0, 10));
});

test('a sweep passes over the rows that another replica is taking, and does not wait for it', async () => {
  const other = await new DataSource({ type: 'postgres', url: database.ownerUrl, extra: { max: 1 } }).initialize();
  await source.query(`SET lock_timeout = '1s'`);
  await other.query('BEGIN');
  await takeExpired(other, 10, 1_000);
  const taken = await takeExpired(source, 10, 1_000);
  await other.destroy();
  expect(taken.map(({ outboxId }) => outboxId).sort()).toEqual(ids.slice(10, 20));
});

test('a sweep reads no row whose lease runs', async () => {
  await source.query(`UPDATE outbox SET leased_until = now() + interval '1 hour'`);
  await source.query('SELECT FROM outbox WHERE leased_until < now()'); // what the update left behind is forgotten
  expect(await rowsReadBy(() => takeExpired(source, 10, 1_000))).toBe(0);
});

test.each([
  ['extended', () => extendLeases(source, ids, 1_000)],
  ['postponed', () => postpone(source, ids, [])],
])('rows that are %s are read a few times each, not once for each other', async (_, work) => {
  expect(await rowsReadBy(work)).toBeLessThanOrEqual(3 * BACKLOG);
});
