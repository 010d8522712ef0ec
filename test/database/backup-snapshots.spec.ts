import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { testDatabase, testSchema, until } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { serverVersion, withSnapshots } from '../../apps/cli/src/backup/backup.queries.js';
import { SCHEMA_ONLY_TABLES } from '../../apps/cli/src/backup/contents.js';
import { dump, findTools, load } from '../../apps/cli/src/backup/postgres-tools.client.js';
import { locateInstallation } from '../../apps/cli/src/installation.js';
import { SCHEMA as INTAKE } from '../../apps/intake/src/database/index.js';
import { describeTables } from './describe-tables.js';

const installation = locateInstallation({ PATH: process.env['PATH'], SAFEGUARD_DATA: '/nonexistent' });
let source: TestDatabase;
let target: TestDatabase;
let from: pg.Pool;
let to: pg.Pool;

beforeAll(async () => {
  [source, target] = await Promise.all([testDatabase('intake', INTAKE), testDatabase('intake', testSchema(''))]);
  [from, to] = [source, target].map(({ ownerUrl }) => new pg.Pool({ connectionString: ownerUrl }));
  await to.query('DROP TABLE migration');
});
afterAll(async () => {
  await Promise.all([from.end(), to.end()]);
  await Promise.all([source.drop(), target.drop()]);
});

const HANDLE_MESSAGE = 'INSERT INTO inbox VALUES (gen_random_uuid(), now()) RETURNING message_id';

test('a snapshot waits for a message that is being handled, excludes later changes, and restores as the owner', async () => {
  const tools = await findTools(installation, await serverVersion(source.ownerUrl));
  const consumer = await from.connect();
  await consumer.query('BEGIN');
  const { rows: handled } = await consumer.query(HANDLE_MESSAGE);
  const dumped = withSnapshots([source.ownerUrl], async ([{ url, id }]) => {
    await from.query(HANDLE_MESSAGE);
    return buffer(dump(tools, url, id, SCHEMA_ONLY_TABLES));
  });
  await until(async () => (await from.query(`SELECT FROM pg_locks WHERE relation = 'inbox'::regclass AND NOT granted`)).rowCount === 1);
  await consumer.query('COMMIT');
  consumer.release();

  const bytes = await dumped;
  await expect(load(tools, target.ownerUrl, Readable.from([bytes.subarray(0, -200)]))).rejects.toThrow('pg_restore failed');
  await load(tools, target.ownerUrl, Readable.from([bytes]));
  expect((await to.query('SELECT message_id FROM inbox')).rows).toEqual(handled);
  expect(await describeTables(target.ownerUrl)).toBe(await describeTables(source.ownerUrl));
});

test('every blind index is left out of backups', async () => {
  const { rows } = await from.query(
    `SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename ~ '_token$|^idempotency_key$'`,
  );
  expect(rows.map(({ tablename }) => tablename).sort()).toEqual([...SCHEMA_ONLY_TABLES].sort());
});

test('the error for a server that is newer than every pg_dump names the package to install', async () => {
  await expect(findTools(installation, 99)).rejects.toThrow('postgresql-client-99');
});
