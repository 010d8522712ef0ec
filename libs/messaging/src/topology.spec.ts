import { CONSUMERS, EVENTS, LIVE_EVENTS, RiskReviewsRenewed, SERVICE_NAMES } from '@safeguard/contracts';
import { testVhost, until } from '@safeguard/testing';
import type { TestVhost } from '@safeguard/testing';
import { Probe } from '../test/harness.js';
import { declareTopology } from './index.js';
import { DEFAULT_TUNING } from './messaging.options.js';
import { DIRECT_EXCHANGE, EVENTS_EXCHANGE, exchangeOf, LIVE_EXCHANGE, retryQueue, topologyOf } from './topology.js';

const TUNING = { ladderMs: [200], deliveryLimit: 2 };
let vhost: TestVhost;
let probe: Probe;

beforeAll(async () => {
  vhost = await testVhost();
  await declareTopology(vhost.url, TUNING);
  probe = await Probe.open(vhost.url);
});

afterAll(async () => {
  await probe.close();
  await vhost.remove();
});

test('every service has quorum queues for events, each retry delay, dead letters and questions', () => {
  const { queues } = topologyOf(DEFAULT_TUNING);
  for (const service of SERVICE_NAMES) {
    expect(queues.map(({ name }) => name)).toEqual(
      expect.arrayContaining(
        ['events', 'retry.1s', 'retry.10s', 'retry.1m', 'retry.10m', 'dead', 'requests'].map((kind) => `${service}.${kind}`),
      ),
    );
  }
  for (const queue of queues) expect(queue.arguments['x-queue-type']).toBe('quorum');
});

test('the retry delays grow: 1 s, 10 s, 1 min, 10 min', () => {
  expect(DEFAULT_TUNING.ladderMs).toEqual([1_000, 10_000, 60_000, 600_000]);
  expect(DEFAULT_TUNING.ladderMs.map((delay) => retryQueue('intake', delay))).toEqual([
    'intake.retry.1s',
    'intake.retry.10s',
    'intake.retry.1m',
    'intake.retry.10m',
  ]);
});

test('every queue that the broker dead-letters from uses the at-least-once strategy', () => {
  for (const queue of topologyOf(DEFAULT_TUNING).queues.filter(({ name }) => /\.(events|bulk|retry\.\w+)$/.test(name))) {
    expect(queue.arguments).toMatchObject({ 'x-dead-letter-strategy': 'at-least-once', 'x-overflow': 'reject-publish' });
  }
});

test('bindings match the contracts exactly, and the routing key is the type', () => {
  const bindings = topologyOf(DEFAULT_TUNING).bindings.filter(({ exchange }) => exchange !== DIRECT_EXCHANGE);
  for (const service of SERVICE_NAMES) {
    const keys = bindings.filter(({ queue }) => queue.startsWith(`${service}.`)).map(({ key }) => key);
    expect(keys.sort()).toEqual(CONSUMERS[service].map(({ type }) => type).sort());
  }
  expect(bindings.every(({ exchange }) => exchange === EVENTS_EXCHANGE)).toBe(true);
  for (const { message } of EVENTS) expect(exchangeOf(message)).toBe(LIVE_EVENTS.includes(message) ? LIVE_EXCHANGE : EVENTS_EXCHANGE);
});

test('redeclaring changes nothing, even concurrently', async () => {
  await Promise.all(Array.from({ length: 4 }, () => declareTopology(vhost.url, TUNING)));
});

test('renewed reviews go to their own queue, even on a broker with the old binding', async () => {
  await probe.channel.bindQueue('intake.events', EVENTS_EXCHANGE, RiskReviewsRenewed.type);
  await declareTopology(vhost.url, TUNING);
  await probe.send(EVENTS_EXCHANGE, RiskReviewsRenewed.type, Buffer.from('many'), {});
  await until(async () => (await probe.depth('intake.bulk')) === 1);
  expect(await probe.depth('intake.events')).toBe(0);
});

test('a queue that exists with other arguments fails the declaration', async () => {
  await expect(declareTopology(vhost.url, { ...TUNING, deliveryLimit: 3 })).rejects.toMatchObject({ code: 406 });
});

test("a message requeued more often than the limit is dead-lettered with the broker's reason", async () => {
  await probe.send('', 'intake.retry.200ms', Buffer.from('poison'), { messageId: 'm1' });
  const counts: unknown[] = [];
  await until(async () => {
    const message = await probe.channel.get('intake.events');
    if (message === false) return (await probe.depth('intake.dead')) === 1;
    counts.push(message.properties.headers?.['x-delivery-count'] ?? 0);
    probe.channel.nack(message, false, true);
    return false;
  });
  expect(counts).toEqual([0, 1, 2]); // There are limit + 1 deliveries, because a nack counts too.
  const dead = await probe.get('intake.dead');
  expect(dead && dead.properties.headers).toMatchObject({
    'x-death': [
      { reason: 'delivery_limit', queue: 'intake.events' },
      { reason: 'expired', queue: 'intake.retry.200ms' },
    ],
  });
});

test('a message in a retry queue returns only to its own service’s queue', async () => {
  const began = performance.now();
  await probe.send('', 'intake.retry.200ms', Buffer.from('again'), { messageId: 'm2' });
  await until(async () => (await probe.depth('intake.events')) === 1);
  expect(performance.now() - began).toBeGreaterThan(150);
  expect(await probe.depth('notification.events')).toBe(0);
  await probe.get('intake.events');
});
