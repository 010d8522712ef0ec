import { testDatabase, testSchema } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import { Test } from '@nestjs/testing';
import { DataSource } from 'typeorm';
import { SYSTEM } from './access-context.js';
import { migrate } from './migrations.js';
import { PersistenceModule } from './persistence.module.js';
import { SERVICE_POOL_OPTIONS, queryWholeTables } from './preparing-client.js';
import { Transactions } from './transactions.js';

let database: TestDatabase;
let dataSource: DataSource;
let close: () => Promise<void>;

beforeAll(async () => {
  database = await testDatabase('notification', testSchema(''));
  const module = await Test.createTestingModule({
    imports: [PersistenceModule.forRoot({ url: database.url('notification_owner'), entities: [], poolSize: 1 })],
  }).compile();
  dataSource = module.get(DataSource);
  close = () => module.close();
});
afterAll(async () => {
  await close();
  await database.drop();
});

test('a statement with parameters is prepared once and executed from then on', async () => {
  const text = 'SELECT $1::int + 1 AS sum';
  // Uses one connection throughout, because the pool closes idle ones and their prepared statements with them.
  const one = dataSource.createQueryRunner();
  for (const value of [1, 2, 3]) expect(await one.query(text, [value])).toEqual([{ sum: value + 1 }]);
  expect(await one.query('SELECT statement FROM pg_prepared_statements WHERE statement = $1', [text])).toHaveLength(1);
  await one.release();
});

test('a statement without parameters is not prepared, because it may contain several', async () => {
  await expect(dataSource.query('SELECT 1 AS one; SELECT 2 AS two')).resolves.not.toThrow();
});

test('a failed prepared statement throws, and its next execution works', async () => {
  const text = 'SELECT 1 / $1::int AS share';
  await expect(dataSource.query(text, [0])).rejects.toThrow('division by zero');
  expect(await dataSource.query(text, [1])).toEqual([{ share: 1 }]);
});

test('a small table is read by its index, so that the plan still suits the table once it has grown', async () => {
  await dataSource.query('CREATE TABLE small (id int PRIMARY KEY)');
  await dataSource.query('INSERT INTO small SELECT generate_series(1, 3)');
  const plan: unknown = await dataSource.query('EXPLAIN SELECT FROM small s JOIN unnest(ARRAY[1, 2]) AS id USING (id)');
  expect(JSON.stringify(plan)).not.toContain('Seq Scan');
});

test('a statement that scans a whole table is not JIT-compiled', async () => {
  await dataSource.query('CREATE TABLE heap AS SELECT generate_series(1, 3) AS id');
  const plan: unknown = await dataSource.query('EXPLAIN ANALYZE SELECT FROM heap WHERE id > 1');
  expect(JSON.stringify(plan)).not.toContain('JIT');
});

test('services and migrations use UTC and ISO 8601 dates, even if the URL sets otherwise', async () => {
  const url = new URL(database.ownerUrl);
  url.searchParams.set('options', '-c TimeZone=America/New_York -c DateStyle=German');
  const text = `SELECT at::date::text AS day, at + interval '1 day' AS next FROM (SELECT timestamptz '2026-03-08T01:00Z' AS at) t`;
  const service = await new DataSource({ type: 'postgres', url: url.href, extra: SERVICE_POOL_OPTIONS }).initialize();
  const read: unknown[] = [await service.query(text)];
  await migrate(url.href, {
    ...testSchema(''),
    dataMigrations: [...testSchema('').dataMigrations, { name: 'migrations/days.data.sql', sql: `CREATE TABLE days AS ${text}` }],
  });
  read.push(await service.query('SELECT * FROM days'));
  await service.destroy();
  const inUtc = [{ day: '2026-03-08', next: new Date('2026-03-09T01:00Z') }];
  expect(read).toEqual([inUtc, inUtc]);
});

test('table scans are disabled again after a statement that was allowed to use them', async () => {
  const shown = await new Transactions(dataSource).run(SYSTEM, async (tx) => [
    await queryWholeTables(tx, 'SHOW enable_seqscan', []),
    await tx.query('SHOW enable_seqscan'),
  ]);
  expect(shown).toEqual([[{ enable_seqscan: 'on' }], [{ enable_seqscan: 'off' }]]);
});

test('DATABASE_POOL_SIZE limits the connections of a pool, and an unusable size is named', async () => {
  const persistence = () => PersistenceModule.forRoot({ url: database.ownerUrl, entities: [] });
  try {
    process.env['DATABASE_POOL_SIZE'] = '1';
    expect(persistence).toThrow('DATABASE_POOL_SIZE');
    process.env['DATABASE_POOL_SIZE'] = '5';
    const module = await Test.createTestingModule({ imports: [persistence()] }).compile();
    const backends = await Promise.all(Array.from({ length: 12 }, () => module.get(DataSource).query('SELECT pg_backend_pid() AS pid')));
    await module.close();
    expect(new Set(backends.map(([{ pid }]) => pid)).size).toBe(5);
  } finally {
    delete process.env['DATABASE_POOL_SIZE'];
  }
});
