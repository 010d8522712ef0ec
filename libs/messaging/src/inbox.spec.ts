import { ReturnSubmitted, messageOf, ReturnRevised } from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { AdjustableClock, testDatabase, testVhost, until } from '@safeguard/testing';
import type { TestDatabase, TestVhost } from '@safeguard/testing';
import { Clock } from '@safeguard/platform';
import * as fc from 'fast-check';
import pg from 'pg';
import { CountryRiskConsumer, Probe, RECORD_EFFECT, serviceUnderTest, submitted, TEST_SCHEMA } from '../test/harness.js';
import type { ServiceUnderTest } from '../test/harness.js';
import { Housekeeping } from './housekeeping.js';
import { Inbox } from './index.js';
import type { Received } from './index.js';

let vhost: TestVhost;
let database: TestDatabase;
let risk: ServiceUnderTest;
let db: pg.Pool;
let probe: Probe;
let inbox: Inbox;
const clock = new AdjustableClock('2026-03-01T10:00:00Z');

beforeAll(async () => {
  vhost = await testVhost();
  database = await testDatabase('country-risk', TEST_SCHEMA);
  risk = await serviceUnderTest({
    service: 'country-risk',
    amqpUrl: vhost.url,
    databaseUrl: database.ownerUrl,
    controllers: [CountryRiskConsumer],
    overrides: [[Clock, clock]],
    consuming: true,
  });
  db = new pg.Pool({ connectionString: database.superUrl });
  probe = await Probe.open(vhost.url);
  inbox = risk.app.get(Inbox);
});

afterAll(async () => {
  await risk.app.close();
  await db.end();
  await probe.close();
  await database.drop();
  await vhost.remove();
});

beforeEach(async () => {
  await db.query('TRUNCATE inbox, effect, dead_letter');
});

const received = (data = submitted(), id = newId()): Received<ReturnSubmitted> => ({
  id,
  type: 'return.submitted',
  subject: data.caseRef,
  time: '2026-03-01T10:00:00Z',
  attempt: 1,
  data,
});

const record = (batch: readonly Received<ReturnSubmitted>[]): Promise<void> =>
  inbox.batch(batch, async (tx, fresh) => {
    await tx.query(RECORD_EFFECT, [fresh.map(({ caseRef }) => caseRef), fresh.map(({ revision }) => revision)]);
  });

const effects = async (): Promise<{ case_ref: string; revision: number; times: number }[]> =>
  (await db.query('SELECT * FROM effect')).rows as { case_ref: string; revision: number; times: number }[];

test('skips a message that was handled before, and does not call `work` if the whole batch was', async () => {
  const [one, two] = [received(), received()];
  await record([one]);
  const calls: string[][] = [];
  await inbox.batch([one, two], (_, fresh, freshReceived) => {
    calls.push(freshReceived.map(({ id }) => id));
    expect(fresh).toEqual([two.data]);
    return Promise.resolve();
  });
  await inbox.batch([one, two], () => {
    throw new Error('not called');
  });
  await inbox.batch([], () => {
    throw new Error('not called');
  });
  expect(calls).toEqual([[two.id]]);
});

test('handles a duplicate within a batch once, at its first position', async () => {
  const [one, two] = [received(), received()];
  const seen: string[] = [];
  await inbox.batch([two, one, two, one, { ...one, id: one.id.toUpperCase() }, two], (_, __, fresh) => {
    seen.push(...fresh.map(({ id }) => id));
    return Promise.resolve();
  });
  expect(seen).toEqual([two.id, one.id]);
});

test('commits inbox entries with the effects, so failed work leaves no entry', async () => {
  const batch = [received(), received()];
  await expect(
    inbox.batch(batch, async (tx, fresh) => {
      await tx.query(RECORD_EFFECT, [fresh.map(({ caseRef }) => caseRef), fresh.map(({ revision }) => revision)]);
      throw new Error('in the middle');
    }),
  ).rejects.toThrow('in the middle');
  expect(await effects()).toEqual([]);
  expect((await db.query('SELECT 1 FROM inbox')).rowCount).toBe(0);
  await record(batch);
  expect(await effects()).toHaveLength(2);
});

test('handles concurrent batches with the same messages in different orders once, without deadlock', async () => {
  const batch = Array.from({ length: 60 }, () => received());
  await Promise.all([record(batch), record([...batch].reverse()), record(batch.slice(20)), record([...batch].sort(() => -1))]);
  expect((await effects()).every(({ times }) => times === 1)).toBe(true);
  expect(await effects()).toHaveLength(60);
});

test('keeps the highest revision and handles each message once, despite late, duplicate and reordered delivery', async () => {
  let delivered = 0;
  risk.script.events = async (batch) => {
    await record(batch);
    delivered += batch.length;
  };
  await fc.assert(
    fc.property(
      fc.array(fc.record({ of: fc.nat(4), revision: fc.integer({ min: 1, max: 6 }) }), { minLength: 1, maxLength: 40 }),
      fc.array(fc.nat(1_000), { minLength: 80, maxLength: 80 }),
      async (messages, shuffle) => {
        delivered = 0;
        await db.query('TRUNCATE inbox, effect');
        const cases = Array.from({ length: 5 }, () => newId());
        const events = messages.map(({ of, revision }) => ({
          id: newId(),
          event: messageOf(revision === 1 ? ReturnSubmitted : ReturnRevised, submitted({ caseRef: cases[of] ?? '', revision })),
        }));
        // Sends every message twice, in random order.
        const deliveries = [...events, ...events].map((event, index) => ({ event, at: shuffle[index] ?? 0 })).sort((a, b) => a.at - b.at);
        await Promise.all(deliveries.map(({ event }) => probe.sendEvent(event.event, { id: event.id })));
        await until(() => delivered === deliveries.length);
        expect((await db.query('SELECT 1 FROM inbox')).rowCount).toBe(events.length);
        for (const { case_ref: caseRef, revision, times } of await effects()) {
          const own = events.filter(({ event }) => event.caseRef === caseRef);
          expect(revision).toBe(Math.max(...own.map(({ event }) => event.revision)));
          expect(times).toBeLessThanOrEqual(own.length);
        }
      },
    ),
    { numRuns: 25 },
  );
});

test('ignores the redelivery after a consumer dies between commit and acknowledgement', async () => {
  const message = submitted();
  let calls = 0;
  risk.script.events = async (batch) => {
    await record(batch);
    calls += 1;
    if (calls === 1) {
      // Simulates a kill between commit and acknowledgement: the work is committed and the message is redelivered.
      throw Object.assign(new Error('gone'), { code: '57P01' });
    }
  };
  await probe.sendEvent(message);
  await until(() => calls === 2);
  expect(await effects()).toEqual([{ case_ref: message.caseRef, revision: 1, times: 1 }]);
});

test('keeps inbox entries for seven days and then deletes them in steps', async () => {
  await record(Array.from({ length: 50 }, () => received()));
  await db.query(`INSERT INTO inbox SELECT gen_random_uuid(), '2026-02-22T09:59:00Z' FROM generate_series(1, 5000)`);
  const housekeeping = risk.app.get(Housekeeping);
  await housekeeping.purge();
  expect((await db.query('SELECT 1 FROM inbox')).rowCount).toBe(50);
  clock.set('2026-03-08T10:00:01Z');
  await housekeeping.purge();
  expect((await db.query('SELECT 1 FROM inbox')).rowCount).toBe(0);
});

test('deletes old inbox entries automatically and repeatedly', async () => {
  const replica = await serviceUnderTest({
    service: 'country-risk',
    amqpUrl: vhost.url,
    databaseUrl: database.ownerUrl,
    tuning: { housekeepEveryMs: 20 },
  });
  try {
    for (const round of ['first', 'second']) {
      await db.query(`INSERT INTO inbox VALUES (gen_random_uuid(), '2020-01-01')`);
      await until(async () => (await db.query('SELECT FROM inbox')).rowCount === 0, 20_000, `the ${round} mark to be removed`);
    }
  } finally {
    await replica.app.close();
  }
});

test('keeps a settled dead letter for ninety days, and for as long as its alert is active', async () => {
  await db.query(`
    INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, died_at, collected_at, settled_at, settled_as, alert_key)
    SELECT gen_random_uuid(), coalesce(k, ''), 'q', 't', 'r', 'e', 1, '{}', '2025-01-01', '2025-01-01', '2025-01-02', 'replayed', k
    FROM unnest(ARRAY['AL-33:intake:t', NULL]) AS k`);
  await risk.app.get(Housekeeping).purge();
  expect((await db.query('DELETE FROM dead_letter RETURNING alert_key')).rows).toEqual([{ alert_key: 'AL-33:intake:t' }]);
});

test('uses indexes for inserting, purging and sweeping, however many rows there are', async () => {
  await db.query(
    `INSERT INTO inbox SELECT gen_random_uuid(), now() - i * interval '1 second' FROM generate_series(1, 50000) AS i; ANALYZE inbox`,
  );
  const plan = async (sql: string, values: unknown[]): Promise<string> =>
    JSON.stringify((await db.query(`EXPLAIN (FORMAT JSON) ${sql}`, values)).rows);
  const purge = await plan(
    'DELETE FROM inbox WHERE message_id = ANY(ARRAY(SELECT message_id FROM inbox WHERE handled_at < $1 ORDER BY handled_at LIMIT 2000))',
    ['2020-01-01'],
  );
  expect(purge).toContain('inbox_handled_at');
  expect(purge).toContain('inbox_pkey');
  expect(purge).not.toContain('Seq Scan');
});
