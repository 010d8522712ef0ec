import { Test } from '@nestjs/testing';
import { PersistenceModule } from '@safeguard/persistence';
import { DATABASE_ROLES, testDatabase, testSchema, until } from '@safeguard/testing';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { createReadyCase } from '../e2e/cases.js';
import { TestSystem } from '../e2e/test-system.js';
import { startPgBouncer } from './pgbouncer.js';
import type { PgBouncer } from './pgbouncer.js';

const cleanUp: (() => unknown)[] = [];
afterEach(async () => {
  for (const step of cleanUp.splice(0).reverse()) await step();
});

test('in session mode and with the smallest pools, a return is approved, and timeouts and planner settings hold', async () => {
  process.env['DATABASE_POOL_SIZE'] = '4';
  cleanUp.push(() => delete process.env['DATABASE_POOL_SIZE']);
  let bouncer!: PgBouncer;
  const system = await TestSystem.start({
    beforeStart: async (starting, environment: Record<string, string>) => {
      const databases = Object.entries(DATABASE_ROLES).flatMap(([service, roles]) =>
        service === 'issuer' ? [] : [{ database: starting.database(service as never), roles }],
      );
      bouncer = await startPgBouncer(
        'session',
        databases.flatMap(({ database, roles }) => roles.map((role) => database.url(role))),
      );
      cleanUp.push(() => bouncer.stop());
      for (const { database } of databases) {
        const direct = database.url.bind(database);
        database.url = (role) => bouncer.through(direct(role));
      }
      for (const [name, url] of Object.entries(environment)) if (name.endsWith('_DATABASE_URL')) environment[name] = bouncer.through(url);
    },
  });
  cleanUp.push(() => system.stop());

  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  expect((await system.send('olga.officer', 'post', `/api/returns/${await createReadyCase(system)}/decision`, approve, 1)).body.state).toBe(
    'approved',
  );

  const intake = system.within('intake').get(DataSource);
  const { url } = intake.options as { url: string };
  expect(url).toBe(bouncer.through(url));
  const names = ['statement_timeout', 'idle_in_transaction_session_timeout', 'jit', 'enable_seqscan', 'TimeZone'];
  expect(await intake.query('SELECT array_agg(current_setting(name)) AS settings FROM unnest($1::text[]) AS name', [names])).toEqual([
    { settings: ['1min', '1min', 'off', 'off', 'UTC'] },
  ]);
});

// This is why transaction mode is not supported: the check for a restore runs when a service connects.
test.each([
  ['session', 'the database was restored, or a standby took over'],
  ['transaction', 'unnoticed'],
] as const)('in %s mode, replacing the database under a running service gives: %s', async (mode, outcome) => {
  const [database, copy] = [await testDatabase('notification', testSchema('')), await testDatabase('notification', testSchema(''))];
  cleanUp.push(() => Promise.all([database.drop(), copy.drop()]));
  const bouncer = await startPgBouncer(mode, [database.ownerUrl]);
  cleanUp.push(() => bouncer.stop());
  const persistence = PersistenceModule.forRoot({ url: bouncer.through(database.ownerUrl), entities: [], poolSize: 1 });
  const module = await Test.createTestingModule({ imports: [persistence] }).compile();
  cleanUp.push(() => module.close());
  await module.get(DataSource).query('SELECT');

  const admin = new pg.Client(process.env['TEST_DATABASE_URL']);
  await admin.connect();
  cleanUp.push(() => admin.end());
  const [name, copyName] = [database, copy].map(({ ownerUrl }) => new URL(ownerUrl).pathname.slice(1));
  await database.drop();
  await admin.query(`ALTER DATABASE ${copyName} RENAME TO ${name}`);

  const ask = () =>
    module
      .get(DataSource)
      .query('SELECT')
      .then(
        () => 'unnoticed',
        (error: unknown) => /the database was restored.*/.exec(String(error))?.[0],
      );
  expect(await until(ask)).toBe(outcome);
});
