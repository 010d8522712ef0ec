import { once } from 'node:events';
import { messageOf, RiskReviewStandingQuestion, StandingAnswer } from '@safeguard/contracts';
import { newId, ReadinessChecks } from '@safeguard/platform';
import { proxyTo, testDatabase, testVhost, until } from '@safeguard/testing';
import type { Proxy, TestDatabase, TestVhost } from '@safeguard/testing';
import type { Channel, ChannelModel } from 'amqplib';
import pg from 'pg';
import { CountryRiskConsumer, Probe, RECORD_EFFECT, serviceUnderTest, submitted, TEST_SCHEMA } from '../test/harness.js';
import type { ServiceUnderTest } from '../test/harness.js';
import { BrokerConnection } from './connection.js';
import { declareTopology, Inbox, RabbitMqClient, RabbitMqServer, Reject } from './index.js';
import { RecoveringChannel } from './recovering-channel.js';
import { Publisher } from './publisher.js';
import { within } from './within.js';
import { ANSWERS_EXCHANGE } from './topology.js';

let vhost: TestVhost;
let database: TestDatabase;
let proxy: Proxy;
let risk: ServiceUnderTest;
let db: pg.Pool;
let probe: Probe;

const start = (tuning = {}): Promise<ServiceUnderTest> =>
  serviceUnderTest({
    service: 'country-risk',
    amqpUrl: proxy.url,
    databaseUrl: database.ownerUrl,
    controllers: [CountryRiskConsumer],
    consuming: true,
    tuning,
  });

beforeAll(async () => {
  vhost = await testVhost();
  proxy = await proxyTo(vhost.url);
  database = await testDatabase('country-risk', TEST_SCHEMA);
  db = new pg.Pool({ connectionString: database.superUrl });
  risk = await start();
  probe = await Probe.open(vhost.url);
});

afterAll(async () => {
  await risk.app.close();
  await db.end();
  await probe.close();
  await proxy.close();
  await database.drop();
  await vhost.remove();
});

beforeEach(async () => {
  await db.query('TRUNCATE inbox, effect, dead_letter');
  risk.script.events = (batch) =>
    risk.app.get(Inbox).batch(batch, async (tx, fresh) => {
      await tx.query(RECORD_EFFECT, [fresh.map(({ caseRef }) => caseRef), fresh.map(({ revision }) => revision)]);
    });
});

const isConsuming = (): boolean => risk.app.get(RabbitMqServer).consuming;
const effects = async (): Promise<number> => (await db.query('SELECT 1 FROM effect')).rowCount ?? 0;
const consumers = async (queue: string): Promise<number> => (await probe.channel.checkQueue(queue)).consumerCount;

test('a broken connection recovers with its consumers, and nothing is lost or handled twice', async () => {
  const messages = Array.from({ length: 400 }, () => submitted());
  const sending = (async () => {
    for (const message of messages) await probe.sendEvent(message);
  })();
  for (let cuts = 1; cuts <= 3; cuts += 1) {
    await until(async () => (await effects()) > cuts * 40);
    proxy.cut();
  }
  await sending;
  await until(async () => (await effects()) === 400);
  expect((await db.query('SELECT 1 FROM effect WHERE times <> 1')).rowCount).toBe(0);
  await until(isConsuming);
  expect((await db.query('SELECT 1 FROM dead_letter')).rowCount).toBe(0);
});

test('the service is not ready while it does not consume, and is ready again once every queue has responded', async () => {
  const readiness = risk.app.get(ReadinessChecks);
  await until(async () => (await readiness.run()).checks['messaging'] === 'up');
  proxy.refuse();
  await until(async () => (await readiness.run()).checks['messaging'] === 'down');
  proxy.mend();
  await until(async () => (await readiness.run()).checks['messaging'] === 'up');
});

test('the service is not ready while its database is down, and reports which dependency failed', async () => {
  const readiness = risk.app.get(ReadinessChecks);
  await database.whileUnavailable(async () => {
    expect(await readiness.run()).toEqual({ ready: false, checks: { database: 'down', messaging: 'up', publishing: 'up' } });
  });
  await until(async () => (await readiness.run()).ready);
});

test('a queue that was deleted is declared, bound and consumed again', async () => {
  await probe.channel.deleteQueue('country-risk.events');
  await until(async () => {
    const fresh = await Probe.open(vhost.url);
    try {
      return (await fresh.channel.checkQueue('country-risk.events')).consumerCount === 1;
    } catch {
      return false; // The queue does not exist yet.
    } finally {
      await fresh.close();
    }
  });
  await probe.sendEvent(submitted());
  await until(async () => (await effects()) === 1);
});

test('a channel that fails on a live connection is reopened', async () => {
  for (const queue of ['country-risk.dead', 'country-risk.requests']) {
    await probe.channel.deleteQueue(queue);
    await until(async () => {
      const fresh = await Probe.open(vhost.url);
      const count = await fresh.channel.checkQueue(queue).then(
        ({ consumerCount }) => consumerCount,
        () => 0,
      );
      await fresh.close();
      return count === 1;
    });
  }
  await until(isConsuming);
});

/** Runs one channel on its own connection and proxy. `prepare` receives the attempt number. */
async function withOneChannel(
  prepare: (time: number, brokerProxy: Proxy, channel: Channel) => Promise<void>,
  work: (channel: RecoveringChannel, brokerProxy: Proxy) => Promise<void>,
): Promise<void> {
  const brokerProxy = await proxyTo(vhost.url);
  const connection = new BrokerConnection(brokerProxy.url, 'one channel');
  let times = 0;
  const channel = new RecoveringChannel(connection, {
    name: 'one',
    prepare: (opened) => prepare((times += 1), brokerProxy, opened),
    lost: () => undefined,
  });
  connection.start().catch(() => undefined);
  try {
    await until(() => channel.current);
    await work(channel, brokerProxy);
  } finally {
    await connection.close();
    await brokerProxy.close();
  }
}

test('reconnects to a broker that refuses a channel and then disappears silently', async () => {
  const refusedAtFirst = (time: number, brokerProxy: Proxy): Promise<void> => {
    if (time > 1) return Promise.resolve();
    brokerProxy.freeze();
    setTimeout(() => {
      brokerProxy.cut();
    }, 50);
    return Promise.reject(new Error('its queue has no leader'));
  };
  await withOneChannel(refusedAtFirst, (channel) => {
    expect(channel.current).toBeDefined();
    return Promise.resolve();
  });
});

test('reopens a channel that fails on a new connection while a retry for the old one is pending', async () => {
  let tries = 0;
  const failingAWhile = (time: number): Promise<void> => {
    tries = time;
    return time > 1 && time <= 4 ? Promise.reject(new Error('its queue has no leader')) : Promise.resolve();
  };
  await withOneChannel(failingAWhile, async (channel, brokerProxy) => {
    await channel.current?.close();
    await until(() => tries >= 4);
    brokerProxy.cut();
    const first = await until(() => channel.current);
    await channel.current?.close();
    await until(() => channel.current !== undefined && channel.current !== first);
    expect(tries).toBeGreaterThanOrEqual(6);
  });
});

test('closes a connection although the broker stops responding during set-up', async () => {
  const brokerProxy = await proxyTo(vhost.url);
  const connection = new BrokerConnection(brokerProxy.url, 'falls silent');
  await new Promise<void>((frozen) => {
    const open = async (model: ChannelModel): Promise<void> => {
      brokerProxy.freeze();
      frozen();
      await model.createChannel();
    };
    connection.register({ open, close: () => Promise.resolve() });
    connection.start().catch(() => undefined);
  });
  const closed = await within(
    BEFORE_HEARTBEATS_FAIL_MS,
    connection.close().then(() => true),
  );
  await brokerProxy.close();
  expect(closed).toBe(true);
});

test('reconnects to a broker that closes the connection as it sends its last set-up reply', async () => {
  const brokerProxy = await proxyTo(vhost.url);
  const connection = new BrokerConnection(brokerProxy.url, 'goes at once');
  let times = 0;
  const open = async (model: ChannelModel): Promise<void> => {
    if ((times += 1) > 1) return;
    brokerProxy.cut();
    await new Promise((closed) => model.once('close', closed));
  };
  connection.register({ open, close: () => Promise.resolve() });
  await connection.start();
  await connection.close();
  await brokerProxy.close();
  expect(times).toBe(2);
});

test('a consumer that is cancelled while subscribing subscribes again', async () => {
  const cancelledAtFirst = async (time: number, _: Proxy, channel: Channel): Promise<void> => {
    await channel.assertQueue('short-lived');
    await channel.consume('short-lived', () => undefined);
    if (time === 1) await Promise.all([once(channel, 'cancel'), probe.channel.deleteQueue('short-lived')]);
  };
  await withOneChannel(cancelledAtFirst, async (channel) => {
    expect(await channel.current?.checkQueue('short-lived')).toMatchObject({ consumerCount: 1 });
  });
});

test('the first service to connect redeclares the topology on a broker that lost it', async () => {
  proxy.refuse();
  await until(() => !isConsuming());
  for (const kind of ['events', 'dead', 'requests', 'retry.60ms', 'retry.120ms', 'retry.180ms', 'retry.240ms']) {
    await probe.channel.deleteQueue(`country-risk.${kind}`);
  }
  await probe.channel.deleteExchange('safeguard.events');
  proxy.mend();
  await until(isConsuming);
  await probe.sendEvent(submitted());
  await until(async () => (await effects()) === 1);
  expect(await consumers('country-risk.requests')).toBe(1);
});

test('a delivery from a closed channel is not settled on another, where its tag means a different message', async () => {
  let release: () => void = () => undefined;
  let starts = 0;
  const seen: number[] = [];
  const gate = new Promise<void>((resolve) => (release = resolve));
  risk.script.events = async (batch) => {
    starts += 1;
    if (starts === 1) await gate;
    seen.push(...batch.map(({ data }) => data.revision));
  };
  await probe.sendEvent(submitted({ revision: 1 }));
  await until(() => starts === 1);
  proxy.cut();
  await until(() => !isConsuming());
  await until(isConsuming);
  await until(() => starts === 2); // The message is redelivered on the new channel while the old handler still runs.
  release(); // The old handler ends now, and its acknowledgement must be dropped.
  await until(() => seen.length === 2);
  for (let revision = 2; revision <= 40; revision += 1) await probe.sendEvent(submitted({ revision }));
  await until(() => seen.length === 41);
  expect(isConsuming()).toBe(true); // A tag from the wrong channel would have closed this one (406).
  await until(async () => (await probe.depth('country-risk.events')) === 0);
});

/**
 * A frozen connection is dropped after this time. Tests must finish sooner, because a new connection would hide what the frozen one
 * blocked.
 */
const BEFORE_HEARTBEATS_FAIL_MS = 25_000;

test('consuming continues while the broker blocks publishers, even after sending a reply and after handler failures', async () => {
  await until(() => isConsuming() && risk.app.get(Publisher).ready);
  const record = risk.script.events;
  let failures = 0;
  risk.script.events = (batch) => {
    if (batch.every(({ data }) => data.revision === 1)) return record(batch);
    failures += 1;
    throw failures === 1 ? new Error('not now') : new Reject('never');
  };
  proxy.freezePublishers();
  try {
    const { queue } = await probe.channel.assertQueue('', { exclusive: true, durable: false });
    await probe.channel.bindQueue(queue, ANSWERS_EXCHANGE, queue);
    await probe.send('', 'country-risk.requests', Buffer.from('{}'), { replyTo: queue, correlationId: '1' });
    await until(() => probe.get(queue));
    // Sends as many failures as there are concurrent batches, then more messages than the prefetch limit.
    for (const failed of [1, 2]) {
      await probe.sendEvent(submitted({ revision: 2 }));
      await until(() => failures >= failed, BEFORE_HEARTBEATS_FAIL_MS);
    }
    await Promise.all(Array.from({ length: 300 }, () => probe.sendEvent(submitted())));
    await until(async () => (await effects()) === 300, BEFORE_HEARTBEATS_FAIL_MS);
  } finally {
    proxy.thaw();
  }
  await until(async () => (await db.query('SELECT DISTINCT message_id FROM dead_letter')).rowCount === 2);
});

test('a shutdown lets running handlers finish, acknowledges their messages and takes no new ones', async () => {
  let release: () => void = () => undefined;
  let finished = 0;
  let started = 0;
  const gate = new Promise<void>((resolve) => (release = resolve));
  risk.script.events = async (batch) => {
    started += batch.length;
    await gate;
    finished += batch.length;
  };
  await probe.sendEvent(submitted());
  await until(() => started === 1);
  const stopping = risk.app.close();
  // Checks the dead-letter consumer, which holds no messages. The broker still counts a cancelled consumer while it holds messages.
  await until(async () => (await consumers('country-risk.dead')) === 0);
  await probe.sendEvent(submitted()); // This message is left for the next process.
  expect(finished).toBe(0);
  release();
  await stopping;
  expect(finished).toBe(1);
  expect(started).toBe(1);
  expect(await probe.depth('country-risk.events')).toBe(1);
  risk = await start();
  await until(() => risk.app.get(RabbitMqServer).isIdle());
});

test('a shutdown waits only for its grace period, and unfinished messages are redelivered', async () => {
  await new Promise<void>((started) => {
    risk.script.events = () => new Promise(() => started());
    void probe.sendEvent(submitted());
  });
  await risk.app.close();
  await until(async () => (await probe.depth('country-risk.events')) === 1);
  risk = await start();
  await until(() => risk.app.get(RabbitMqServer).isIdle());
});

test('a connection that recovers during a shutdown delivers no new messages', async () => {
  await risk.app.close();
  risk = await start({ graceMs: 60_000 });
  const inProgress = await new Promise<() => void>((started) => {
    risk.script.events = () => new Promise<void>((finish) => started(finish));
    void probe.sendEvent(submitted());
  });
  risk.script.events = () => Promise.resolve();
  const server = risk.app.get(RabbitMqServer);
  const stopping = risk.app.close();
  await until(async () => (await consumers('country-risk.dead')) === 0);
  proxy.refuse();
  await until(() => !server.consuming);
  proxy.mend();
  await until(() => server.consuming);
  const subscribed = await consumers('country-risk.dead');
  inProgress();
  await stopping;
  risk = await start();
  expect(subscribed).toBe(0);
});

test('a shutdown completes although the broker does not respond', async () => {
  await until(() => risk.app.get(Publisher).ready);
  proxy.freeze();
  const stopped = await within(
    BEFORE_HEARTBEATS_FAIL_MS,
    risk.app.close().then(() => true),
  );
  proxy.cut();
  risk = await start();
  expect(stopped).toBe(true);
});

test('the service is not ready while it cannot publish because another service’s queue conflicts with the declaration', async () => {
  await risk.app.close();
  await probe.channel.deleteQueue('notification.events');
  await probe.channel.assertQueue('notification.events');
  risk = await start();
  const readiness = risk.app.get(ReadinessChecks);
  const refused = [isConsuming(), (await readiness.run()).ready];
  await probe.channel.deleteQueue('notification.events');
  expect(refused).toEqual([true, false]);
  await until(async () => (await readiness.run()).ready);
});

test('a service that starts before the broker waits for it and then consumes', async () => {
  await risk.app.close();
  proxy.refuse();
  const starting = start();
  await new Promise((resolve) => setTimeout(resolve, 300));
  proxy.mend();
  risk = await starting;
  await probe.sendEvent(submitted());
  await until(async () => (await probe.depth('country-risk.events')) === 0);
});

test('the service fails to start if the broker’s queues conflict with the declaration', async () => {
  const other = await testVhost();
  await declareTopology(other.url, { deliveryLimit: 3 });
  await expect(
    serviceUnderTest({
      service: 'country-risk',
      amqpUrl: other.url,
      databaseUrl: database.ownerUrl,
      controllers: [CountryRiskConsumer],
      consuming: true,
    }),
  ).rejects.toMatchObject({ code: 406 });
  await other.remove();
});

test('questions are answered after a reconnection', async () => {
  proxy.cut();
  await until(() => !isConsuming());
  await until(isConsuming);
  const asked = messageOf(RiskReviewStandingQuestion, { caseRef: newId(), revision: 1, reviewId: newId() });
  const answer = await until(() =>
    risk.app
      .get(RabbitMqClient)
      .ask(asked, StandingAnswer, { timeoutMs: 1_000 })
      .catch(() => undefined),
  );
  expect(answer.stands).toBe(true);
});

test('a probe is closed although the broker drops the connection instead of replying', async () => {
  const brokerProxy = await proxyTo(vhost.url);
  const dropped = await Probe.open(brokerProxy.url);
  brokerProxy.freeze();
  const closing = dropped.close().then(() => true);
  await brokerProxy.close();
  expect(await within(BEFORE_HEARTBEATS_FAIL_MS, closing)).toBe(true);
});
