import { messageOf, ReturnErased, ReturnUpdated } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { testDatabase, testVhost, until } from '@safeguard/testing';
import type { TestDatabase, TestVhost } from '@safeguard/testing';
import pg from 'pg';
import { CountryRiskConsumer, Probe, RECORD_EFFECT, serviceUnderTest, submitted, TEST_SCHEMA } from '../test/harness.js';
import type { ServiceUnderTest } from '../test/harness.js';
import { Housekeeping } from './housekeeping.js';
import { DeadLetterAlerts, hasConsumers, Inbox, Outbox, requestResend } from './index.js';
import { Resender } from './resender.js';
import { sentRowOf } from './sent-message.queries.js';

const tuning = { checkMarkerEveryMs: 100 };
let vhost: TestVhost;
let databases: TestDatabase[];
let intake: ServiceUnderTest;
let risk: ServiceUnderTest;
let sender: pg.Pool;
let receiver: pg.Pool;
let delivered = 0;

beforeAll(async () => {
  vhost = await testVhost();
  databases = await Promise.all([testDatabase('intake', TEST_SCHEMA), testDatabase('country-risk', TEST_SCHEMA)]);
  [sender, receiver] = databases.map(({ superUrl }) => new pg.Pool({ connectionString: superUrl }));
  intake = await serviceUnderTest({ service: 'intake', amqpUrl: vhost.url, databaseUrl: databases[0].ownerUrl, tuning });
  const controllers = [CountryRiskConsumer];
  risk = await serviceUnderTest({ service: 'country-risk', amqpUrl: vhost.url, databaseUrl: databases[1].ownerUrl, controllers, tuning });
  risk.script.events = async (batch) => {
    await risk.app.get(Inbox).batch(batch, async (tx, fresh) => {
      await tx.query(RECORD_EFFECT, [fresh.map((each) => each.caseRef), fresh.map((each) => each.revision)]);
    });
    delivered += batch.length;
  };
  await until(() => intake.app.get(Resender).isUpToDate);
});
beforeEach(async () => {
  await Promise.all([sender.query('DELETE FROM sent_message'), receiver.query('DELETE FROM effect')]);
  delivered = 0;
});
afterAll(async () => {
  await Promise.all([intake.app.close(), risk.app.close(), sender.end(), receiver.end()]);
  await Promise.all([...databases.map((database) => database.drop()), vhost.remove()]);
});

async function send(...messages: object[]): Promise<void> {
  await intake.app.get(Transactions).run(SYSTEM, (tx) => intake.app.get(Outbox).add(tx, messages));
  await outboxIsEmpty();
}
const outboxIsEmpty = () => until(async () => (await sender.query('SELECT FROM outbox')).rowCount === 0);
const kept = async () => (await sender.query('SELECT routing_key, case_ref FROM sent_message ORDER BY created_at')).rows;
const effects = async () => (await receiver.query('SELECT times, count(*)::int AS cases FROM effect GROUP BY times')).rows;

test('a requested resend refills a purged queue, in several steps, and names the services that are not running', async () => {
  await send(...Array.from({ length: 2_010 }, () => submitted()));
  const probe = await Probe.open(vhost.url);
  await probe.channel.purgeQueue('country-risk.events');
  await probe.close();
  expect(await hasConsumers(vhost.url)).toBe(false);
  await risk.app.startAllMicroservices();
  expect(await hasConsumers(vhost.url)).toBe(true);

  expect(await requestResend(vhost.url, 4_000)).toEqual(['reintegration-partner', 'notification']);
  await until(() => delivered >= 2_010);
  await outboxIsEmpty();
  expect(await effects()).toEqual([{ times: 1, cases: 2_010 }]);
  expect(await kept()).toHaveLength(2_010);
});

test('a handled message has no second effect, even if its inbox entry was due to expire', async () => {
  await send(submitted());
  await until(() => delivered === 1);
  await receiver.query(`UPDATE inbox SET handled_at = now() - interval '30 days'`);
  await requestResend(vhost.url, 0);
  await until(async () => (await receiver.query(`SELECT FROM inbox WHERE handled_at < now() - interval '6 days'`)).rowCount === 0);
  await risk.app.get(Housekeeping).purge();
  await until(() => delivered === 2);
  await outboxIsEmpty();
  expect(await effects()).toEqual([{ times: 1, cases: 1 }]);
  expect((await receiver.query('SELECT FROM inbox')).rowCount).toBeGreaterThan(0);
});

test('messages are kept for five days from their creation, and hints for browsers not at all', async () => {
  const [old, recent] = [submitted(), submitted()];
  const hint = messageOf(ReturnUpdated, {
    caseRef: newId(),
    revision: 1,
    version: 1,
    authority: 'north',
    at: new Date().toISOString(),
  } as ReturnUpdated);
  await send(old, recent, hint);
  await sender.query(`UPDATE sent_message SET created_at = now() - interval '1 hour' * CASE case_ref WHEN $1 THEN 121 ELSE 119 END`, [
    old.caseRef,
  ]);
  await requestResend(vhost.url, 0);
  await until(() => delivered === 4);
  await outboxIsEmpty();
  await intake.app.get(Housekeeping).purge();
  expect(await kept()).toEqual([{ routing_key: 'return.submitted', case_ref: recent.caseRef }]);
});

test('an erasure deletes the stored messages of its case, except the erasure notice', async () => {
  const [erased, other] = [submitted(), submitted()];
  await send(erased, other);
  await send(messageOf(ReturnErased, { caseRef: erased.caseRef, left: 'nothing', at: new Date().toISOString() }));
  await intake.app.get(Transactions).run(SYSTEM, (tx) => intake.app.get(DeadLetterAlerts).deleteForCases(tx, [erased.caseRef]));
  expect(await kept()).toEqual([
    { routing_key: 'return.submitted', case_ref: other.caseRef },
    { routing_key: 'return.erased', case_ref: erased.caseRef },
  ]);
});

test('a message belongs to a case only if it names exactly one', () => {
  const caseRef = newId();
  const caseOf = (body: object) => sentRowOf({ outboxId: '', body: Buffer.from(JSON.stringify(body)) } as never).caseRef;
  const bodies = [{ code: 'AL-19', caseRef }, { cases: [{ caseRef }, { caseRef: newId() }] }, { caseRef: null }, { caseRef: 'x' }, {}];
  expect(bodies.map(caseOf)).toEqual([caseRef, null, null, null, null]);
});
