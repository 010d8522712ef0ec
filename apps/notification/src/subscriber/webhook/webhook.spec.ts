import { AlertRaised, messageOf, ReturnStatusChanged } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { createHash } from 'node:crypto';
import { Webhook } from 'standardwebhooks';
import { attention, NotificationHarness, subjectCode } from '../../../test/harness.js';
import { answers, closesMidResponse, floods, hangs, Receiver, accepts } from '../../../test/receiver.js';
import { Sender } from '../../delivery/sender.service.js';
import { NotificationConfig } from '../../notification.config.js';
import { SecretBox } from '../../channel/secret-box.service.js';
import { WebhookSecrets } from '../../channel/webhook/webhook-secrets.service.js';

let service: NotificationHarness;
const receivers: Receiver[] = [];

beforeAll(async () => {
  service = await NotificationHarness.start();
  await service.watch(AlertRaised);
});
afterAll(() => service.stop());
beforeEach(() => service.reset());
afterEach(async () => {
  await Promise.all(receivers.splice(0).map((receiver) => receiver.stop()));
});

async function subscribedReceiver(user: Parameters<NotificationHarness['call']>[0], subscription: object = {}) {
  const receiver = await Receiver.start();
  receivers.push(receiver);
  const { body } = await service.call(user, 'post', '/api/webhooks', { url: receiver.url });
  const { webhookId, secret } = body as { webhookId: string; secret: string };
  const answer = await service.call(user, 'post', '/api/subscriptions', { channel: 'webhook', webhookId, ...subscription });
  expect(answer.status).toBe(201);
  return { receiver, webhookId, secret, path: `/api/webhooks/${webhookId}` };
}
/** Verifies the signature here, because the Standard Webhooks verifier compares with the real clock. */
const verified = (secret: string, { headers, body }: { headers: object; body: string }): boolean => {
  const { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': signature } = headers as Record<string, string>;
  const expected = new Webhook(secret).sign(id ?? '', new Date(Number(timestamp) * 1_000), body);
  return (signature ?? '').split(' ').includes(expected);
};

test('signs an event, sends only codes and references, and stores the secret encrypted', async () => {
  const { receiver, secret } = await subscribedReceiver('mona.monitor');
  const raised = attention();
  await service.send(raised);
  await service.due();
  const [got] = receiver.received;
  const [alert] = await service.rows<{ alert_id: string }>('SELECT alert_id FROM alert');
  expect(JSON.parse(got?.body ?? '{}')).toEqual({
    type: 'alert.raised',
    timestamp: '2027-03-01T09:00:00.000Z',
    data: {
      code: 'AL-02',
      severity: 'high',
      alertId: alert?.alert_id,
      caseRef: raised.caseRef,
      country: 'MD',
      state: null,
      dueAt: '2027-03-02T09:00:00.000Z',
      count: 1,
      occurredAt: raised.at,
      version: 1,
    },
  });
  expect(verified(secret, got!)).toBe(true);
  expect(verified(`whsec_${Buffer.alloc(32).toString('base64')}`, got!)).toBe(false);
  const [row] = await service.rows<{ sealed: Buffer }>('SELECT sealed FROM webhook_secret');
  expect(row?.sealed.includes(Buffer.from(secret.slice(6)))).toBe(false);
});

test('sends nothing to a webhook that has no signing secret', async () => {
  const { receiver } = await subscribedReceiver('mona.monitor');
  await service.rows('DELETE FROM webhook_secret');
  await service.send(attention());
  await service.due();
  expect(receiver.received).toEqual([]);
});

const dataOf = (receiver: Receiver) => receiver.received.map(({ body }) => (JSON.parse(body) as { data: object }).data);

test("lets a receiver order an alert's events by time of occurrence and by version", async () => {
  const { receiver } = await subscribedReceiver('mona.monitor', { topics: ['AL-02'] });
  await service.send(attention({ at: '2027-03-01T10:30:00+02:00' }));
  await service.due();
  service.clock.set('2027-03-02T09:00:01.000Z');
  await service.due();
  expect(dataOf(receiver)).toMatchObject([
    { occurredAt: '2027-03-01T08:30:00.000Z', version: 1 },
    { occurredAt: '2027-03-02T09:00:01.000Z', version: 2 },
  ]);
  expect((await service.call('mona.monitor', 'get', '/api/alerts?code=AL-02')).body.items).toMatchObject([{ version: 2 }]);
});

test('lets a receiver sort events that arrived out of order', async () => {
  const { receiver } = await subscribedReceiver('mona.monitor', { topics: ['return.status-changed'] });
  const about = { caseRef: newId(), revision: 1, version: 1, authority: 'authority-north', destinationCountry: 'MD', reasons: [] };
  const times = ['2027-03-01T08:30:00.000Z', '2027-03-01T08:00:00.000Z'];
  for (const at of times) {
    await service.send(messageOf(ReturnStatusChanged, { ...about, from: null, to: 'blocked', at }));
    await service.due();
  }
  expect(dataOf(receiver)).toMatchObject(times.map((occurredAt) => ({ occurredAt, version: null })));
});

test.each([
  ['/api/webhooks', { url: 'https://receiver.example/hook' }, 'secret'],
  ['/api/subscriptions/calendar', {}, 'url'],
])('%s answers a retry identically, and the stored response reveals no secret', async (path, body, secret) => {
  const key = { 'idempotency-key': newId() };
  const first = await service.call('mona.monitor', 'post', path, body, key);
  expect([first.status, first.body[secret]]).toEqual([201, expect.any(String)]);
  expect((await service.call('mona.monitor', 'post', path, body, key)).body).toEqual(first.body);
  const [row] = await service.rows('SELECT answer FROM idempotency_key WHERE key = $1', [key['idempotency-key']]);
  expect(row).toEqual({ answer: { sealed: expect.any(String) } });
  expect(JSON.stringify(row)).not.toContain(first.body[secret]);
  const guess = createHash('sha256')
    .update(`POST ${path}\n${JSON.stringify([null, body])}`)
    .digest('hex');
  expect(await service.rows('SELECT FROM idempotency_key WHERE request_digest = $1', [guess])).toEqual([]);
});

test("audits a commitment to each webhook's URL, and the subscriptions that end with it", async () => {
  const { receiver, webhookId, path } = await subscribedReceiver('mona.monitor', { topics: ['AL-02'] });
  await service.rows(`UPDATE webhook SET state = 'disabled', disabled_reason = 'answer 500', disabled_at = now()`);
  for (const [method, below] of [
    ['post', '/secret'],
    ['post', '/test'],
    ['post', '/activation'],
    ['delete', ''],
  ] as const)
    expect((await service.call('mona.monitor', method, path + below)).status).toBeLessThan(300);
  const logged = await service.rows<{ action: string; detail: Record<string, unknown> }>(
    'SELECT action, detail FROM audit_entry WHERE subject = $1 ORDER BY audit_entry_id',
    [webhookId],
  );
  expect(logged.map(({ action }) => action)).toEqual(['create', 'rotate', 'test', 'activate', 'remove'].map((act) => `webhook.${act}`));
  expect([...new Set(logged.map(({ detail }) => detail['url']))]).toEqual([expect.stringMatching(/^[0-9a-f]{32}$/)]);
  expect(logged[3]?.detail['changes']).toMatchObject({ state: ['disabled', 'active'], disabledReason: ['answer 500', null] });
  expect(logged[4]?.detail['subscriptions']).toHaveLength(1);
  expect(JSON.stringify(logged)).not.toContain(new URL(receiver.url).host);
});

test('sends nothing while the secret cannot be decrypted, and resumes as soon as it is replaced', async () => {
  const { receiver, path } = await subscribedReceiver('mona.monitor');
  await service.rows('UPDATE webhook_secret SET sealed = set_byte(sealed, 20, get_byte(sealed, 20) # 1)');
  await service.send(attention());
  await service.due();
  expect(receiver.received).toEqual([]);
  const { body } = await service.call('mona.monitor', 'post', `${path}/secret`);
  service.clock.advance({ minutes: 2 });
  await service.due();
  expect(receiver.received.map((got) => verified(String(body.secret), got))).toEqual([true]);
});

describe('the address of a webhook', () => {
  const dump = async () => JSON.stringify(await service.rows('SELECT w::text FROM webhook w UNION ALL SELECT d::text FROM delivery d'));
  const listed = async (what: string) => (await service.call('mona.monitor', 'get', `/api/${what}`)).body.items;
  const startWith = (NOTIFICATION_KEYS: string) =>
    Object.assign(service.app.get(SecretBox), new SecretBox({ NOTIFICATION_KEYS } as NotificationConfig));
  const oldKey = () => service.app.get(NotificationConfig).NOTIFICATION_KEYS;
  afterEach(() => startWith(oldKey()));

  test('is shown to its owner but appears in no database dump', async () => {
    const { receiver, path } = await subscribedReceiver('mona.monitor');
    await service.send(attention());
    await service.call('mona.monitor', 'post', `${path}/test`);
    expect(await dump()).not.toContain(receiver.url);
    expect(await listed('webhooks')).toMatchObject([{ url: receiver.url }]);
    expect(await listed('subscriptions')).toMatchObject([{ address: receiver.url }]);
  });

  test('is encrypted if an older version stored it in plain text, and still receives the pending deliveries', async () => {
    const { receiver } = await subscribedReceiver('mona.monitor');
    await service.send(attention());
    await service.rows('UPDATE webhook SET url = $1, sealed_url = NULL', [receiver.url]);
    expect(await listed('webhooks')).toMatchObject([{ url: receiver.url }]);
    await service.due();
    expect(await dump()).not.toContain(receiver.url);
    expect(await listed('webhooks')).toMatchObject([{ url: receiver.url }]);
    expect(receiver.received).toHaveLength(1);
  });

  test('receives no deliveries if it would now fail validation', async () => {
    const { receiver, path } = await subscribedReceiver('mona.monitor');
    await service.rows('UPDATE webhook SET url = $1, sealed_url = NULL', [receiver.url.replace('//', '//user:secret@')]);
    await service.send(attention());
    await service.due();
    expect(receiver.received).toEqual([]);
    expect((await service.call('mona.monitor', 'get', `${path}/deliveries`)).text).toContain('not-public');
  });

  test('survives a start with a wrong key if an older version stored it in clear', async () => {
    const { receiver } = await subscribedReceiver('mona.monitor');
    await service.rows('UPDATE webhook SET url = $1, sealed_url = NULL', [receiver.url]);
    startWith('wrong');
    await service.due();
    startWith(oldKey());
    expect(await listed('webhooks')).toMatchObject([{ url: receiver.url }]);
  });

  test('is encrypted with the new key when the secret is rotated', async () => {
    const { receiver, path } = await subscribedReceiver('mona.monitor');
    startWith(`new,${oldKey()}`);
    await service.call('mona.monitor', 'post', `${path}/secret`);
    startWith('new');
    await service.send(attention());
    await service.due();
    expect(receiver.received).toHaveLength(1);
  });

  test('raises an alert if it cannot be decrypted, and receives the waiting deliveries when the key is back', async () => {
    const { receiver, path } = await subscribedReceiver('mona.monitor', { topics: ['AL-02'] });
    const other = await subscribedReceiver('mona.monitor');
    startWith('wrong');
    expect((await service.call('mona.monitor', 'delete', other.path)).status).toBe(204);
    for (const cure of ['secret', 'activation'])
      expect((await service.call('mona.monitor', 'post', `${path}/${cure}`)).body.type).toBe('/problems/address-lost');
    await service.send(attention());
    for (let hour = 0; hour < 2; hour += 1) {
      await service.due();
      service.clock.advance({ hours: 1 });
    }
    await service.settled();
    expect(await listed('alerts?code=AL-28')).toMatchObject([{ reasons: ['not-delivering'] }]);
    expect(await listed('webhooks')).toMatchObject([{ url: null }]);
    startWith(`wrong,${oldKey()}`);
    await service.due();
    expect(receiver.received).toHaveLength(1);
  });
});

test('signs with both secrets after a rotation, and only with the new one after a day', async () => {
  const { receiver, secret, path } = await subscribedReceiver('mona.monitor');
  const { body } = await service.call('mona.monitor', 'post', `${path}/secret`);
  const renewed = String(body.secret);
  await service.send(attention());
  await service.due();
  expect([verified(secret, receiver.received[0]!), verified(renewed, receiver.received[0]!)]).toEqual([true, true]);
  service.clock.advance({ hours: 25 });
  await service.send(attention({ at: service.clock.now().toISOString() }));
  await service.due();
  expect([verified(secret, receiver.received.at(-1)!), verified(renewed, receiver.received.at(-1)!)]).toEqual([false, true]);
});

test.each([
  ['answers 500', answers(500), 'HTTP 500', 'fails'],
  ['closes mid-response', closesMidResponse, expect.stringMatching(/^HTTP 200 [A-Z_]+$/), 'fails'],
  ['redirects', answers(307, { location: 'http://127.0.0.1:9/' }), 'HTTP 307', 'redirects'],
])('a receiver that %s gets the same event again, with the same id, until it accepts it', async (_, behaviour, failure, reason) => {
  const { receiver, path } = await subscribedReceiver('mona.monitor');
  receiver.behaviour = behaviour;
  await service.send(attention());
  await service.due();
  const log = async () => (await service.call('mona.monitor', 'get', `${path}/deliveries`)).body.items as object[];
  expect(await log()).toMatchObject([{ code: 'AL-02', state: 'pending', attempts: 1, lastFailure: failure, lastFailureReason: reason }]);
  for (const minutes of [1, 2, 6, 16]) {
    service.clock.advance({ minutes });
    await service.due();
  }
  receiver.behaviour = accepts;
  service.clock.advance({ hours: 1 });
  await service.due();
  expect(receiver.received.length).toBeGreaterThan(4);
  expect(new Set(receiver.ids).size).toBe(1);
  expect(new Set(receiver.received.map(({ body }) => body)).size).toBe(1);
  expect(await log()).toMatchObject([{ deliveryId: receiver.ids[0], state: 'sent', lastFailure: null }]);
});

test('receivers that hang, fail or flood delay no others, and all eventually get every event', async () => {
  const bad = await subscribedReceiver('milan.monitor');
  const failing = await subscribedReceiver('milan.monitor');
  const flooding = await subscribedReceiver('milan.monitor');
  const good = await subscribedReceiver('mona.monitor');
  bad.receiver.behaviour = hangs;
  failing.receiver.behaviour = answers(500);
  flooding.receiver.behaviour = floods;
  const codes = ['AL-02', 'AL-03', 'AL-04', 'AL-07', 'AL-08', 'AL-12'] as const;
  await service.send(...codes.flatMap((code) => Array.from({ length: 10 }, () => attention({ code }))));
  let othersDone = false;
  const all = service.due().then(() => (othersDone = true));
  await until(() => good.receiver.received.length === 60);
  expect(othersDone).toBe(false);
  await all;
  for (const { receiver } of [bad, failing, flooding]) receiver.behaviour = accepts;
  for (let hour = 0; hour < 3; hour += 1) {
    service.clock.advance({ hours: 1 });
    await service.due();
  }
  for (const { receiver } of [bad, failing, flooding]) expect(new Set(receiver.ids).size).toBe(60);
  expect(await service.rows(`SELECT FROM delivery WHERE state <> 'sent'`)).toEqual([]);
});

test('resends an event with the same id if the sender dies while sending', async () => {
  const { receiver } = await subscribedReceiver('mona.monitor');
  await service.send(attention());
  await service.due();
  // The sender died after the response, before recording it.
  await service.db.query(`UPDATE delivery SET state = 'pending', sent_at = NULL, attempt_at = '2027-03-01T09:02:00Z'`);
  service.clock.advance({ minutes: 3 });
  await service.due();
  expect(receiver.ids).toHaveLength(2);
  expect(new Set(receiver.ids).size).toBe(1);
});

test('reports a dead receiver through other channels, disables it after days, and sends its backlog when it is enabled again', async () => {
  const { receiver, webhookId, path } = await subscribedReceiver('mona.monitor');
  await service.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: 'm@example.org', topics: ['AL-28'] });
  receiver.behaviour = answers(503);
  await service.send(attention());
  for (let hour = 0; hour < 3; hour += 1) {
    await service.due();
    service.clock.advance({ hours: 1 });
  }
  await service.settled();
  await service.due();
  expect(service.mail.mails.map(subjectCode)).toContain('[safeguard] AL-28');
  expect((await service.call('otto.operator', 'get', '/api/alerts')).body.items).toMatchObject([{ code: 'AL-28', state: 'open' }]);
  service.clock.advance({ days: 4 });
  await service.due();
  const [hook] = (await service.call('mona.monitor', 'get', '/api/webhooks')).body.items as object[];
  expect(hook).toMatchObject({ webhookId, state: 'disabled', disabledReason: 'not-delivering' });
  const before = receiver.received.length;
  service.clock.advance({ days: 2 });
  await service.due();
  expect(receiver.received).toHaveLength(before);
  receiver.behaviour = accepts;
  expect((await service.call('mona.monitor', 'post', `${path}/activation`)).body).toMatchObject({ state: 'active' });
  await service.due();
  await service.due();
  expect(await service.rows(`SELECT FROM delivery WHERE channel = 'webhook' AND state = 'pending'`)).toEqual([]);
});

test.each([
  [429, '600', 10],
  [503, 'Mon, 01 Mar 2027 09:20:00 GMT', 20],
  [503, '86400', 60],
  [503, 'soon', 1],
])('after %i with Retry-After: %s, neither that event nor a new one is sent for %i minutes', async (status, wait, minutes) => {
  const { receiver } = await subscribedReceiver('mona.monitor', { topics: ['AL-02'] });
  receiver.behaviour = answers(status, { 'retry-after': wait });
  await service.send(attention());
  await service.due();
  receiver.behaviour = accepts;
  service.clock.advance({ minutes: minutes - 1 });
  await service.send(attention());
  await service.due();
  expect(receiver.received).toHaveLength(1);
  service.clock.advance({ minutes: 1 });
  await service.due();
  expect(receiver.received).toHaveLength(3);
});

test('disables a webhook whose receiver responds with 410', async () => {
  const { receiver } = await subscribedReceiver('mona.monitor');
  receiver.behaviour = answers(410);
  await service.send(attention());
  await service.due();
  const [hook] = (await service.call('mona.monitor', 'get', '/api/webhooks')).body.items as object[];
  expect(hook).toMatchObject({ state: 'disabled', disabledReason: 'gone' });
});

test('escalates an alert at once if its last possible recipient is a webhook that is gone', async () => {
  const { receiver } = await subscribedReceiver('mona.monitor', { topics: ['AL-19'] });
  receiver.behaviour = answers(410);
  await service.send(attention({ code: 'AL-19', severity: 'critical', audience: [{ role: 'monitor' }] }));
  await service.due();
  await service.due();
  expect(await service.rows(`SELECT escalations FROM alert WHERE code = 'AL-19'`)).toEqual([{ escalations: 1 }]);
});

test("clears a webhook's alert when it is enabled or removed, so that the next failure raises a new one", async () => {
  const { receiver, path } = await subscribedReceiver('mona.monitor', { topics: ['AL-02'] });
  await service.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: 'm@example.org', topics: ['AL-02'] });
  const listed = async () => {
    await service.settled();
    return (await service.call('otto.operator', 'get', '/api/alerts?code=AL-28')).body.items as { alertId: string }[];
  };
  receiver.behaviour = answers(410);
  await service.send(attention());
  await service.due();
  const [first] = await listed();
  await service.call('otto.operator', 'post', `/api/alerts/${first?.alertId ?? ''}/acknowledgement`);
  await service.call('mona.monitor', 'post', `${path}/activation`);
  expect(await listed()).toEqual([]);
  service.clock.advance({ minutes: 1 });
  await service.due();
  expect(await listed()).toMatchObject([{ state: 'open', reasons: ['webhook-disabled'] }]);
  await service.call('mona.monitor', 'delete', path);
  expect(await listed()).toEqual([]);
  expect((await service.call('otto.operator', 'get', '/api/deliveries')).body.failing).toEqual([]);
});

test('delays neither mail nor other organisations while the maximum number of webhooks is being served', async () => {
  const { receiver } = await subscribedReceiver('milan.monitor', { topics: ['AL-03'] });
  await service.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: 'm@example.org', topics: ['AL-02'] });
  receiver.behaviour = hangs;
  const many = await service.rows<{ id: string }>(
    `WITH many AS (INSERT INTO webhook (webhook_id, user_id, organisation, roles, url, created_at)
       SELECT gen_random_uuid(), user_id, organisation, roles, $1, created_at FROM webhook, generate_series(1, 200) RETURNING *)
     INSERT INTO delivery (delivery_id, webhook_id, recipient, occasion, channel, lane, address, language, time_zone, content, created_at, attempt_at)
     SELECT webhook_id, webhook_id, webhook_id, 'test', 'webhook', 'webhook:' || webhook_id, url, 'en', 'UTC', '{"kind":"test"}', created_at, created_at FROM many
     RETURNING webhook_id AS id`,
    [receiver.url],
  );
  await service.app.get(Transactions).run(SYSTEM, async (tx) => {
    for (const { id } of many) await service.app.get(WebhookSecrets).rotate(tx, id, service.clock.now());
  });
  const other = await subscribedReceiver('olga.officer');
  const sender = service.app.get(Sender);
  await sender.begin();
  await service.send(attention({ audience: [{ role: 'monitor' }, { role: 'officer', organisation: 'authority-north' }] }));
  await sender.begin();
  try {
    await until(() => service.mail.mails[0], 10_000, 'the mail');
    await until(() => other.receiver.received[0], 10_000, 'the event');
  } finally {
    await receiver.stop();
    await sender.idle();
  }
});

test('a hanging webhook does not delay another on the same host', async () => {
  const { receiver } = await subscribedReceiver('milan.monitor', { topics: ['AL-02', 'AL-03'] });
  const { webhookId } = (await service.call('mona.monitor', 'post', '/api/webhooks', { url: `${receiver.url}/other` })).body;
  await service.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'webhook', webhookId, topics: ['AL-19'] });
  receiver.behaviour = (response, request) => {
    (request.url === '/hook' ? hangs : accepts)(response, request);
  };
  await service.send(...(['AL-02', 'AL-03'] as const).flatMap((code) => Array.from({ length: 10 }, () => attention({ code }))));
  const sender = service.app.get(Sender);
  try {
    await sender.begin();
    await until(() => receiver.received.length === 20);
    await service.send(attention({ code: 'AL-19', severity: 'critical' }));
    await sender.begin();
    await until(() => receiver.received[20], 10_000, 'the alert');
  } finally {
    await receiver.stop();
    await sender.idle();
  }
});

test('sends test events, pages the delivery log, and hides both from other users', async () => {
  const { receiver, path } = await subscribedReceiver('mona.monitor', { topics: ['AL-03'] });
  for (let index = 0; index < 3; index += 1) {
    expect((await service.call('mona.monitor', 'post', `${path}/test`)).status).toBe(201);
    service.clock.advance({ minutes: 1 });
  }
  await service.due();
  expect(receiver.received.map(({ body }) => (JSON.parse(body) as { type: string }).type)).toEqual(Array(3).fill('webhook.test'));
  const first = (await service.call('mona.monitor', 'get', `${path}/deliveries?limit=2`)).body;
  const second = (await service.call('mona.monitor', 'get', `${path}/deliveries?limit=2&cursor=${String(first.nextCursor)}`)).body;
  expect([first.items.length, second.items.length, second.nextCursor]).toEqual([2, 1, undefined]);
  for (const [method, rest] of [
    ['get', '/deliveries'],
    ['post', '/test'],
    ['post', '/secret'],
    ['post', '/activation'],
    ['delete', ''],
  ] as const) {
    expect((await service.call('milan.monitor', method, `${path}${rest}`)).status).toBe(404);
  }
  expect((await service.call('mona.monitor', 'delete', path)).status).toBe(204);
  expect((await service.call('mona.monitor', 'get', '/api/subscriptions')).body.items).toEqual([]);
});

test.each([
  'http://example.org/hook',
  'https://127.0.0.2/hook',
  'https://localhost/hook',
  'https://printer.local/hook',
  'https://intake/hook',
  'https://10.0.0.1/hook',
  'https://169.254.169.254/latest/meta-data',
  'https://100.64.0.1/hook',
  'https://[::1]/hook',
  'https://[fd00::1]/hook',
  'https://[fe80::1]/hook',
  'https://[::ffff:10.0.0.1]/hook',
  'https://[64:ff9b::10.0.0.1]/hook',
  'https://167772161/hook',
  'https://0x0a.1/hook',
  'https://user:secret@example.org/hook',
  'https://:secret@example.org/hook',
  'https://localhost./hook',
  'https://intake./hook',
  'ftp://127.0.0.1/hook',
  'ftp://example.org/hook',
  'no address',
  'javascript:alert(1)',
])('the address %s is refused', async (url) => {
  const { status, body } = await service.call('mona.monitor', 'post', '/api/webhooks', { url });
  expect([status, body.errors?.[0]?.pointer]).toEqual([422, '#/url']);
  expect(await service.rows('SELECT FROM webhook')).toEqual([]);
});

test('bad input gets a 4xx response, never a 500', async () => {
  expect((await service.call('mona.monitor', 'post', '/api/webhooks', { url: 3 })).status).toBe(422);
  expect((await service.call('mona.monitor', 'get', `/api/webhooks/${newId()}/deliveries`)).status).toBe(404);
  expect((await service.call('mona.monitor', 'post', '/api/webhooks/none/test')).status).toBe(400);
});

test.each([
  ['webhooks', 10, { url: 'https://example.org/hook' }],
  ['subscriptions', 50, { channel: 'in-app' }],
])('a user cannot have more %s than %i, even with concurrent requests', async (path, limit, body) => {
  const ask = async () => (await service.call('mona.monitor', 'post', `/api/${path}`, body)).status;
  for (let kept = 0; kept < limit - 1; kept += 1) expect(await ask()).toBe(201);
  expect((await Promise.all(Array.from({ length: 6 }, ask))).sort()).toEqual([201, 409, 409, 409, 409, 409]);
});
