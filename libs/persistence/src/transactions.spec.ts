import { AUDIT_SQL } from '@safeguard/audit';
import { problemOf } from '@safeguard/platform';
import { testDatabase, testSchema, until } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import { DataSource } from 'typeorm';
import { SYSTEM } from './access-context.js';
import { recordAudit } from './audit-entry.js';
import { afterCommit, asSystem, changeOne, sqlStateOf, Transactions } from './transactions.js';
import type { Tx } from './transactions.js';

const COUNTERS = testSchema(
  `CREATE TABLE counter (name text PRIMARY KEY, value int NOT NULL CHECK (value < 100));
   GRANT SELECT, INSERT, UPDATE ON counter TO notification_app; GRANT INSERT ON audit_entry TO notification_app`,
  AUDIT_SQL,
);

const OLGA = { organisation: "authority-o'north", userId: 'issuer|olga', roles: ['officer', 'senior-officer'] };

describe('Transactions', () => {
  let database: TestDatabase;
  let dataSource: DataSource;
  let transactions: Transactions;
  const valueOf = async (name: string): Promise<number | undefined> =>
    (await dataSource.query<{ value: number }[]>('SELECT value FROM counter WHERE name = $1', [name]))[0]?.value;

  beforeAll(async () => {
    database = await testDatabase('notification', COUNTERS);
    dataSource = await new DataSource({ type: 'postgres', url: database.url('notification_app'), poolSize: 4 }).initialize();
    transactions = new Transactions(dataSource);
  });
  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  test('runs at read committed in its caller’s context, which ends with the transaction', async () => {
    const inside = await transactions.run(OLGA, async (tx) =>
      tx.query<unknown[]>(
        `SELECT current_setting('transaction_isolation') AS isolation, current_setting('app.organisation') AS organisation,
           current_setting('app.user_id') AS "userId", current_setting('app.roles') AS roles`,
      ),
    );
    expect(inside).toEqual([
      { isolation: 'read committed', organisation: "authority-o'north", userId: 'issuer|olga', roles: 'officer,senior-officer' },
    ]);
    const outside = await Promise.all(
      [1, 2, 3, 4].map(() =>
        dataSource.query<{ organisation: string }[]>("SELECT current_setting('app.organisation', true) AS organisation"),
      ),
    );
    expect(outside.flat().every((row) => !row.organisation)).toBe(true);
  });

  test('byKey reuses query plans only within the transactions that it starts', async () => {
    const single = await new DataSource({ type: 'postgres', url: database.url('notification_app'), poolSize: 1 }).initialize();
    const onOneConnection = new Transactions(single);
    const mode = async (tx: Tx): Promise<unknown> => (await tx.query('SHOW plan_cache_mode'))[0].plan_cache_mode;
    await single.query('SET plan_cache_mode = auto');
    const modes = [await onOneConnection.byKey.run(OLGA, mode), await onOneConnection.run(OLGA, mode)];
    await single.destroy();
    expect(modes).toEqual(['force_generic_plan', 'auto']);
  });

  test('concurrent work writes nothing after another part has failed', async () => {
    let beside = Promise.resolve();
    const writeTwo = async (tx: Tx): Promise<void> => {
      for (const name of ['before', 'after']) await tx.query('INSERT INTO counter VALUES ($1, 1)', [name]);
    };
    const failing = transactions.run(SYSTEM, (tx) => Promise.all([Promise.reject(new Error('keys away')), (beside = writeTwo(tx))]));
    await expect(failing).rejects.toThrow('keys away');
    await beside.catch(() => undefined);
    expect([await valueOf('before'), await valueOf('after')]).toEqual([undefined, undefined]);
  });

  test('asSystem switches to the system context and restores the caller’s afterwards, even after an error', async () => {
    const seen: string[] = [];
    await transactions.run(OLGA, async (tx) => {
      const readContext = async (): Promise<void> => {
        const [row] = await tx.query<{ who: string }[]>(
          `SELECT concat_ws(' ', current_setting('app.organisation'), current_setting('app.user_id'), current_setting('app.roles')) AS who`,
        );
        seen.push(row?.who ?? '');
      };
      await asSystem(tx, async () => {
        await asSystem(tx, readContext);
        await readContext();
      });
      await readContext();
      await expect(asSystem(tx, () => Promise.reject(new Error('refused')))).rejects.toThrow('refused');
      await readContext();
    });
    const olga = "authority-o'north issuer|olga officer,senior-officer";
    expect(seen).toEqual(['system system system', 'system system system', olga, olga]);
  });

  test('changeOne fails if no row changed', async () => {
    const change = transactions.run(OLGA, (tx) => changeOne(tx, 'UPDATE counter SET value = 2 WHERE name = $1', ['nowhere']));
    await expect(change).rejects.toThrow('0 rows were changed instead of one');
  });

  test('commits all or nothing, and runs afterCommit jobs only after the commit', async () => {
    const seen: (number | undefined)[] = [];
    const readContext = (): void => void valueOf('kept').then((value) => seen.push(value));
    await transactions.run(SYSTEM, async (tx) => {
      await tx.query("INSERT INTO counter VALUES ('kept', 1)");
      afterCommit(tx, readContext);
    });
    await expect(
      transactions.run(SYSTEM, async (tx) => {
        await tx.query("INSERT INTO counter VALUES ('lost', 1)");
        afterCommit(tx, () => seen.push(-1));
        throw new Error('refused');
      }),
    ).rejects.toThrow('refused');
    expect(await valueOf('lost')).toBeUndefined();
    expect(await valueOf('kept')).toBe(1);
    expect(seen).toEqual([1]);
  });

  test('a database error swallowed by the work still fails the transaction', async () => {
    await expect(
      transactions.run(SYSTEM, async (tx) => {
        await tx.query("INSERT INTO counter VALUES ('swallowed', 1)");
        await tx.query("INSERT INTO counter VALUES ('too-much', 100)").catch(() => undefined);
      }),
    ).rejects.toThrow('rolled back');
    expect(await valueOf('swallowed')).toBeUndefined();
  });

  test('afterCommit outside a transaction is refused', () => {
    expect(() => {
      afterCommit(dataSource.manager, () => undefined);
    }).toThrow('outside a transaction');
  });

  test('a deadlock is retried until both transactions succeed', async () => {
    await transactions.run(SYSTEM, (tx) => tx.query("INSERT INTO counter VALUES ('a', 0), ('b', 0)"));
    const both = (first: string, second: string): Promise<void> =>
      transactions.run(SYSTEM, async (tx) => {
        await tx.query('UPDATE counter SET value = value + 1 WHERE name = $1', [first]);
        await tx.query('SELECT pg_sleep(0.1)');
        await tx.query('UPDATE counter SET value = value + 1 WHERE name = $1', [second]);
      });
    await Promise.all([both('a', 'b'), both('b', 'a')]);
    expect([await valueOf('a'), await valueOf('b')]).toEqual([2, 2]);
  });

  test('other errors are not retried, and their SQLSTATE can be read', async () => {
    let runs = 0;
    const failed = await transactions
      .run(SYSTEM, async (tx) => {
        runs += 1;
        await tx.query("INSERT INTO counter VALUES ('too-much', 100)");
      })
      .catch((error: unknown) => error);
    expect(runs).toBe(1);
    expect(sqlStateOf(failed)).toBe('23514');
  });

  test('a connection that was cut is not reused', async () => {
    await expect(transactions.run(SYSTEM, (tx) => tx.query('SELECT pg_terminate_backend(pg_backend_pid())'))).rejects.toThrow();
    for (let i = 0; i < 5; i += 1)
      expect(await transactions.run(SYSTEM, (tx) => tx.query<unknown[]>('SELECT 1 AS one'))).toEqual([{ one: 1 }]);
  });

  test('losing the database between two statements gives 503', async () => {
    const failed = await transactions
      .run(SYSTEM, async (tx) => {
        const [own] = await tx.query<{ pid: number }[]>('SELECT pg_backend_pid() AS pid');
        await dataSource.query('SELECT pg_terminate_backend($1)', [own?.pid]);
        await until(() => tx.queryRunner?.isReleased);
        await tx.query('SELECT 1');
      })
      .catch((error: unknown) => error);
    expect(problemOf(failed).status).toBe(503);
  });

  test('an action and its audit entry commit together', async () => {
    const entry = { action: 'return.decide', caller: OLGA, subject: 'a-case', detail: { outcome: 'refused' } };
    await transactions.run(OLGA, (tx) => recordAudit(tx, [entry, entry], new Date('2026-11-25T10:00:00Z')));
    await transactions.run(OLGA, (tx) => recordAudit(tx, [], new Date()));
    await expect(
      transactions.run(OLGA, async (tx) => {
        await recordAudit(tx, entry, new Date());
        throw new Error('refused');
      }),
    ).rejects.toThrow('refused');
    const owner = await new DataSource({ type: 'postgres', url: database.ownerUrl }).initialize();
    const rows = await owner.query<unknown[]>('SELECT action, actor, organisation, roles, subject, detail FROM audit_entry');
    await owner.destroy();
    expect(rows).toHaveLength(2);
    expect(rows[0]).toEqual({
      action: 'return.decide',
      actor: 'issuer|olga',
      organisation: "authority-o'north",
      roles: ['officer', 'senior-officer'],
      subject: 'a-case',
      detail: { outcome: 'refused' },
    });
  });
});
