import { BarsChanged, messageOf } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { pagesReadBy, until } from '@safeguard/testing';
import { attention, NotificationHarness } from '../../test/harness.js';
import { answers, Receiver, accepts } from '../../test/receiver.js';
import { releaseDeliveries, markFailed, markSent, renewLeases } from './delivery.queries.js';
import { Sender } from './sender.service.js';

let service: NotificationHarness;
let receiver: Receiver;

beforeAll(async () => {
  // Polling is too slow to run during these tests, so only the commit triggers sending.
  service = await NotificationHarness.start({ NOTIFICATION_DUE_POLL_MS: 60_000 });
  receiver = await Receiver.start();
  const { body } = await service.call('mona.monitor', 'post', '/api/webhooks', { url: receiver.url });
  await service.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'webhook', webhookId: body.webhookId as string });
});
afterAll(async () => {
  await service.stop();
  await receiver.stop();
});
afterEach(async () => {
  await service.db.query('TRUNCATE alert, storm, delivery, receiver CASCADE');
  receiver.received.length = 0;
});

const states = () => service.rows('SELECT state, attempts, count(*)::integer AS count FROM delivery GROUP BY 1, 2 ORDER BY 1, 2');
/** Each alert is of a different kind, so that they do not form a storm. */
const many = (count: number) => Array.from({ length: count }, (_, index) => attention({ reasons: [], audience: [{ role: 'monitor' }, { role: `r${String(index)}` }] })); // prettier-ignore

test('sends committed deliveries at once and exactly once, even more than fit in memory', async () => {
  await service.send(...many(300));
  await until(async () => ((await service.rows(`SELECT FROM delivery WHERE state = 'sent'`)).length === 300 ? true : undefined));
  expect(await states()).toEqual([{ state: 'sent', attempts: 1, count: 300 }]);
  expect([receiver.received.length, new Set(receiver.ids).size]).toEqual([300, 300]);
});

test('pauses a failing receiver and later sends the deliveries that were in memory for it', async () => {
  receiver.behaviour = answers(500);
  await service.send(...many(200));
  await until(async () => ((await service.rows(`SELECT FROM delivery WHERE attempt_at > '2027-03-01T09:01:00Z'`)).length === 0 ? true : undefined)); // prettier-ignore
  expect(receiver.received.length).toBeLessThan(200);
  receiver.behaviour = accepts;
  service.clock.advance({ hours: 1 });
  await service.due();
  expect(new Set(receiver.ids).size).toBe(200);
  expect(await service.rows(`SELECT FROM delivery WHERE state <> 'sent'`)).toEqual([]);
});

test.each(['a bar', 'its removal'])("does not send a slow webhook's in-memory deliveries after %s", async (cause) => {
  const { body } = await service.call('carla.coordinator', 'post', '/api/webhooks', { url: `${receiver.url}/partner` });
  const { webhookId } = body as { webhookId: string };
  await service.call('carla.coordinator', 'post', '/api/subscriptions', { channel: 'webhook', webhookId });
  const remove = () => service.call('carla.coordinator', 'delete', `/api/webhooks/${webhookId}`);
  const audience = [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }, { role: 'officer' }];
  const [first, barred, other] = [attention({ audience }), attention({ audience }), attention({ audience })];
  const held = new Promise<Parameters<typeof accepts>>((resolve) => {
    receiver.behaviour = (...exchange) => {
      receiver.behaviour = accepts;
      resolve(exchange);
    };
  });
  await service.sendInOrder(first, barred, other);
  if (cause === 'a bar')
    await service.send(messageOf(BarsChanged, { caseRef: barred.caseRef!, organisations: ['ngo-harbour'], at: barred.at }));
  else await remove();
  accepts(...(await held));
  await service.app.get(Sender).idle();
  await remove();
  const notifiedCases = receiver.received.map((each) => (JSON.parse(each.body) as { data: { caseRef: string } }).data.caseRef);
  expect(notifiedCases).toEqual(cause === 'a bar' ? [first.caseRef, other.caseRef] : [first.caseRef]);
});

test('settling a delivery reads no others, even with thousands waiting and stale statistics', async () => {
  const write = (state: string) =>
    service.rows<{ id: string }>(
      `INSERT INTO delivery (delivery_id, recipient, occasion, channel, lane, address, language, time_zone, content, state, created_at)
       SELECT gen_random_uuid(), $1, n, 'email', 'email', repeat('a', 500), 'en', 'UTC', '{}', $1, $2 FROM generate_series(1, 2000) n
       RETURNING delivery_id AS id`,
      [state, service.clock.now()],
    );
  await write('cancelled');
  await service.db.query('VACUUM ANALYZE delivery');
  const [{ id }, at] = [(await write('pending'))[0]!, service.clock.now()];
  const client = await service.db.connect();
  const tx = client as unknown as Tx;
  const pages = [await pagesReadBy(client, () => markFailed(tx, id, 'timeout', at))];
  for (const settle of [markSent, releaseDeliveries, renewLeases]) pages.push(await pagesReadBy(client, () => settle(tx, [id], at)));
  client.release();
  expect(pages.filter((read) => read > 60)).toEqual([]);
});

// This test must be last, because it stops the sender.
test('shutdown does not wait for a hanging mail host, and keeps the mails pending', async () => {
  await service.call('olga.officer', 'post', '/api/subscriptions', { channel: 'email', address: 'reader@example.org' });
  service.mail.hanging = new Promise(() => undefined);
  await service.send(attention());
  await until(() => service.mail.connections > 0);
  await service.app.get(Sender).stop(0);
  expect(await service.rows(`SELECT state, last_failure FROM delivery WHERE channel = 'email'`)).toEqual([
    { state: 'pending', last_failure: 'ECONNECTION' },
  ]);
});
