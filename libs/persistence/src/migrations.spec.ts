import { testDatabase, testSchema } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { migrate } from './migrations.js';
import type { Schema } from './schema.js';

const file = (name: string, sql: string) => ({ name, sql });
const limitOf = (most: number) =>
  file(
    'functions/check_limit.sql',
    `CREATE FUNCTION check_limit() RETURNS trigger LANGUAGE plpgsql AS $$
     BEGIN IF NEW.amount > ${most} THEN RAISE EXCEPTION 'above ${most}'; END IF; RETURN NEW; END $$`,
  );
const TRIGGER = 'CREATE TRIGGER item_limit BEFORE INSERT OR UPDATE ON item FOR EACH ROW EXECUTE FUNCTION check_limit();';
const FIRST: Schema = {
  baseline: [file('baseline.sql', 'CREATE TABLE item (amount int); INSERT INTO item VALUES (1)')],
  tableMigrations: [],
  objects: [
    limitOf(10),
    file('functions/unused.sql', 'CREATE FUNCTION unused() RETURNS int RETURN 1'),
    file('views/amounts.sql', 'CREATE VIEW amounts AS SELECT amount FROM item'),
    file(
      'tables/item.sql',
      `${TRIGGER} ALTER TABLE item ENABLE ROW LEVEL SECURITY; CREATE POLICY item_small ON item USING (amount < 5);
       GRANT SELECT, UPDATE (amount) ON item TO notification_app`,
    ),
  ],
  dataMigrations: [],
  roles: ['notification_app'],
  revision: 1,
  releasedMigrations: ['Items1', 'Limits2'],
};
const SECOND: Schema = {
  ...FIRST,
  tableMigrations: [file('migrations/1-wider.sql', 'ALTER TABLE item ALTER amount TYPE bigint')],
  objects: [limitOf(20), file('tables/item.sql', `${TRIGGER} GRANT SELECT ON item TO notification_app`)],
  dataMigrations: [file('migrations/2-raise.data.sql', 'UPDATE item SET amount = amount + 14')],
  revision: 2,
};

let database: TestDatabase;
let owner: pg.Client;
const rows = async (sql: string) => (await owner.query(sql)).rows;
const contents = async () => [await rows('SELECT * FROM migration'), await rows('SELECT * FROM item'), await rows(FUNCTIONS)];
const FUNCTIONS = `SELECT proname, prosrc FROM pg_proc WHERE pronamespace = 'public'::regnamespace`;

beforeEach(async () => {
  database = await testDatabase('notification', testSchema(''));
  owner = new pg.Client({ connectionString: database.ownerUrl });
  await owner.connect();
  await owner.query('DROP TABLE migration');
});
afterEach(async () => {
  await owner.end();
  await database.drop();
});

async function builtByTypeOrm(...names: string[]) {
  await owner.query(`CREATE TABLE migration (id serial PRIMARY KEY, "timestamp" bigint NOT NULL, name varchar NOT NULL);
    CREATE TABLE item (amount int); INSERT INTO item VALUES (3); ${limitOf(7).sql}; ${TRIGGER}`);
  await owner.query('INSERT INTO migration ("timestamp", name) SELECT 1700000000000, unnest($1::text[])', [names]);
}

test('builds an empty database once, even when two processes start together', async () => {
  const applied = await Promise.all([migrate(database.ownerUrl, FIRST), migrate(database.ownerUrl, FIRST)]);
  expect(applied.flat()).toEqual(['baseline', expect.stringMatching(/^objects:/)]);
  expect(await rows('SELECT * FROM amounts')).toEqual([{ amount: 1 }]);
  await expect(rows('INSERT INTO item VALUES (11)')).rejects.toThrow('above 10');
});

test('changes tables first, then objects, then data under the new guards', async () => {
  await migrate(database.ownerUrl, FIRST);
  expect(await migrate(database.ownerUrl, SECOND)).toEqual(['migrations/1-wider.sql', expect.any(String), 'migrations/2-raise.data.sql']);
  expect(await migrate(database.ownerUrl, SECOND)).toEqual([]);
  expect(await rows('SELECT * FROM item')).toEqual([{ amount: '15' }]);
});

test('removes objects and grants that no file defines, but keeps grants to other roles', async () => {
  await migrate(database.ownerUrl, FIRST);
  await owner.query('GRANT SELECT ON item TO pg_monitor');
  await migrate(database.ownerUrl, SECOND);
  expect(
    await rows(`SELECT to_regproc('unused') AS function, to_regclass('amounts') AS view, (SELECT count(*)::int FROM pg_policy) AS policies,
      has_column_privilege('notification_app', 'item', 'amount', 'UPDATE') AS updates, has_table_privilege('pg_monitor', 'item', 'SELECT') AS other`),
  ).toEqual([{ function: null, view: null, policies: 0, updates: false, other: true }]);
});

test('names a failing file and changes nothing', async () => {
  await migrate(database.ownerUrl, FIRST);
  const before = await contents();
  const failing = { ...SECOND, dataMigrations: [file('migrations/2-raise.data.sql', 'UPDATE item SET amount = 99')] };
  await expect(migrate(database.ownerUrl, failing)).rejects.toThrow(/2-raise.data.sql failed.*above 20/);
  expect(await contents()).toEqual(before);
});

test('adopts a released database without running the baseline', async () => {
  await builtByTypeOrm('Items1', 'Limits2');
  await migrate(database.ownerUrl, SECOND);
  expect(await rows('SELECT * FROM item')).toEqual([{ amount: '17' }]);
  expect(await migrate(database.ownerUrl, SECOND)).toEqual([]);
});

test('leaves an older database untouched and names the release to install first', async () => {
  await builtByTypeOrm('Items1');
  const before = await contents();
  await expect(migrate(database.ownerUrl, FIRST)).rejects.toThrow(/older.*Start release 0\.1\.0/);
  expect(await contents()).toEqual(before);
});

test.each([
  ['an unknown migration', { ...SECOND, revision: 1 }],
  ['newer functions', { ...FIRST, objects: SECOND.objects, revision: 2 }],
])('leaves a database with %s untouched', async (_, newer) => {
  await migrate(database.ownerUrl, newer);
  const before = await contents();
  await expect(migrate(database.ownerUrl, FIRST)).rejects.toThrow(/newer than this version.*Run the version/);
  expect(await contents()).toEqual(before);
});
