import type { AlertCode } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import request from 'supertest';
import { attention, NotificationHarness, subjectCode } from '../../test/harness.js';
import { answers, Receiver, accepts } from '../../test/receiver.js';
import { Sender } from './sender.service.js';

let service: NotificationHarness;
let provider: Receiver;

beforeAll(async () => {
  provider = await Receiver.start();
  service = await NotificationHarness.start({
    NOTIFICATION_SMS_URL: provider.url,
    NOTIFICATION_SMS_HEADERS: '{"authorization":"Bearer of-the-provider"}',
    NOTIFICATION_SMS_BODY: '{"messages":[{"destination":"{to}","content":"{text}","id":"{id}"}]}',
  });
});
afterAll(async () => {
  await service.stop();
  await provider.stop();
});
beforeEach(async () => {
  provider.received.length = 0;
  provider.behaviour = accepts;
  await service.reset();
});

const subscribe = async (body: object = {}) => {
  const all = { channel: 'email', address: 'reader@example.org', ...body };
  expect((await service.call('mona.monitor', 'post', '/api/subscriptions', all)).status).toBe(201);
};
const settings = async (body: object) => {
  expect((await service.call('mona.monitor', 'patch', '/api/subscriptions/settings', body)).status).toBe(200);
};
const subjects = () => service.mail.mails.map(subjectCode);
const now = () => service.clock.now().toISOString();

test("holds mail until quiet hours end in the reader's time zone, but sends critical alerts at once", async () => {
  await settings({ timeZone: 'Europe/Chisinau', quietHours: { from: '22:00', to: '07:00' } });
  await subscribe();
  service.clock.set('2027-03-01T21:00:00.000Z');
  await service.send(attention({ at: now() }), attention({ code: 'AL-19', severity: 'critical', at: now() }));
  await service.due();
  expect(subjects()).toEqual(['[safeguard] AL-19']);
  service.clock.set('2027-03-02T04:59:00.000Z');
  await service.due();
  expect(subjects()).not.toContain('[safeguard] AL-02');
  service.clock.set('2027-03-02T05:00:00.000Z');
  await service.due();
  expect(subjects()).toContain('[safeguard] AL-02');
});

test('sends a digest as one bounded mail, most urgent first, and critical alerts separately at once', async () => {
  await subscribe({ digest: 'hourly' });
  const codes: readonly AlertCode[] = ['AL-02', 'AL-03', 'AL-04', 'AL-07'];
  await service.send(...codes.flatMap((code) => Array.from({ length: 15 }, () => attention({ code, severity: 'warning' }))));
  await service.send(attention({ code: 'AL-11', severity: 'high' }), attention({ code: 'AL-19', severity: 'critical' }));
  await service.due();
  expect(subjects()).toEqual(['[safeguard] AL-19']);
  service.clock.set('2027-03-01T10:00:00.000Z');
  await service.due();
  await service.due();
  expect(subjects()).toEqual(['[safeguard] AL-19', '[safeguard] 61 notices']);
  expect(service.mail.mails[1]?.text).toMatch(/^.+\nAL-11 \(high\)/);
  expect(service.mail.mails[1]?.text).toContain('11 more are in the application.');
});

test("writes mail in the reader's language, in HTML too", async () => {
  await settings({ language: 'ar', timeZone: 'Africa/Cairo' });
  await subscribe();
  await service.send(attention());
  await service.due();
  const [mail] = service.mail.mails;
  expect(mail?.text).toContain('مرجع الملف');
  expect(mail?.html).toContain('<html lang="ar" dir="rtl">');
  expect(mail?.headers.get('content-language')).toBe('ar');
});

test('ends a subscription with one click, but not on opening the page or with a forged link', async () => {
  await settings({ language: 'ro' });
  await subscribe();
  await service.send(attention());
  await service.due();
  const [mail] = service.mail.mails;
  const list = mail?.headers.get('list') as { unsubscribe?: { url: string }; 'unsubscribe-post'?: { name: string } };
  const path = new URL(list.unsubscribe?.url ?? '').pathname;
  expect(mail?.headerLines.find(({ key }) => key === 'list-unsubscribe-post')?.line).toBe(
    'List-Unsubscribe-Post: List-Unsubscribe=One-Click',
  );
  const http = () => request(service.app.getHttpServer());
  const page = await http()
    .get(path)
    .expect(200)
    .expect('content-type', /^text\/html/);
  expect(page.text).toContain('Doriți să încheiați acest abonament?');
  for (const forged of [`${path}x`, path.replace(/.$/, (last) => (last === 'A' ? 'B' : 'A')), '/api/unsubscribe/none']) {
    expect((await http().post(forged).expect(200)).text).toContain('This link is not valid.');
  }
  expect(await service.rows('SELECT FROM subscription')).toHaveLength(1);
  await http().post(path).type('form').send('List-Unsubscribe=One-Click').expect(200);
  expect(await service.rows('SELECT FROM subscription')).toEqual([]);
  expect((await http().post(path).type('form').send('List-Unsubscribe=One-Click').expect(200)).text).toContain('ended');
});

test('a text message names no case, and its values cannot break out of their template field', async () => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  const raised = attention();
  await service.send(raised);
  await service.due();
  const [got] = provider.received;
  expect(got?.headers.authorization).toBe('Bearer of-the-provider');
  const [message] = (JSON.parse(got?.body ?? '{}') as { messages: { destination: string; content: string; id: string }[] }).messages;
  expect(message?.destination).toBe('+37360123456');
  expect(message?.content).toBe('AL-02 (high). Sign in to read it: https://safeguard.example.org/alerts');
  expect(got?.body).not.toContain(raised.caseRef ?? '-');
});

test('a number that the provider refuses does not delay other numbers', async () => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  provider.behaviour = answers(400);
  await service.send(attention());
  await service.due();
  provider.behaviour = accepts;
  await service.send(attention());
  await service.due();
  expect(await service.rows(`SELECT FROM delivery WHERE state = 'sent' AND occasion LIKE 'raised:%'`)).toHaveLength(1);
});

test('an escalated high alert waits for neither quiet hours nor a digest', async () => {
  await settings({ quietHours: { from: '08:00', to: '20:00' } });
  await subscribe({ digest: 'daily' });
  await service.send(attention({ code: 'AL-07' }));
  service.clock.advance({ hours: 4 });
  await service.due();
  expect(subjects()).toEqual(['[safeguard] Escalated: AL-07']);
});

const texted = () => provider.received.map(({ body }) => /AL-\d+/.exec(body)?.[0]);

test('sends urgent messages before older, less urgent ones', async () => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  await service.send(...Array.from({ length: 30 }, (_, index) => attention({ severity: index < 15 ? 'info' : 'warning' })));
  service.clock.advance({ minutes: 1 });
  await service.send(attention({ code: 'AL-07' }), attention({ code: 'AL-19', severity: 'critical' }));
  await service.send(attention({ code: 'AL-20', severity: 'critical' }));
  await service.due();
  expect(texted().slice(0, 20)).toEqual(expect.arrayContaining(['AL-07', 'AL-19', 'AL-20']));
});

test('notices a recovered provider within a minute, even if it keeps failing on the most urgent message', async () => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  provider.behaviour = answers(502);
  await service.send(attention({ code: 'AL-19', severity: 'critical' }), attention());
  for (const minutes of [0, 1, 1, 5]) {
    service.clock.advance({ minutes });
    await service.due();
  }
  provider.behaviour = (...got) => {
    (texted().at(-1) === 'AL-19' ? answers(502) : accepts)(...got);
  };
  service.clock.advance({ minutes: 1 });
  await service.due();
  expect(await service.rows(`SELECT content ->> 'code' AS code FROM delivery WHERE state = 'sent'`)).toEqual([{ code: 'AL-02' }]);
});

test.each([403, 404])('delays no other text and abandons none after %i, which may concern one number or the account', async (status) => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  provider.behaviour = (...got) => {
    (texted().at(-1) === 'AL-19' ? answers(status) : accepts)(...got);
  };
  await service.send(...Array.from({ length: 3 }, () => attention({ code: 'AL-19', severity: 'critical' })));
  await service.due();
  service.clock.advance({ minutes: 1 });
  await service.send(attention({ code: 'AL-20', severity: 'critical' }));
  await service.due();
  expect(texted()).toContain('AL-20');
  await service.db.query('UPDATE delivery SET attempts = 500');
  service.clock.advance({ minutes: 1 });
  await service.due();
  expect(await service.rows(`SELECT FROM delivery WHERE state = 'pending' AND attempts = 501`)).toHaveLength(3);
});

test('a text message that may have arrived is neither sent every minute nor for ever', async () => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  provider.behaviour = (response) => {
    response.destroy();
  };
  await service.send(attention());
  for (let minute = 0; minute < 5; minute += 1) {
    await service.due();
    service.clock.advance({ minutes: 1 });
  }
  expect(provider.received).toHaveLength(3);
  await service.db.query('UPDATE delivery SET unanswered = 21');
  service.clock.advance({ minutes: 5 });
  await service.due();
  expect(await service.rows(`SELECT state FROM delivery WHERE occasion LIKE 'raised:%'`)).toEqual([{ state: 'failed' }]);
});

test('keeps a message leased while a slow provider has not responded', async () => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  let held: Parameters<typeof accepts> | undefined;
  provider.behaviour = (...got) => {
    held = got;
  };
  await service.send(attention());
  const done = service.due();
  const got = await until(() => held);
  service.clock.advance({ minutes: 1 });
  await service.app.get(Sender).begin();
  const leases = await service.rows('SELECT attempt_at FROM delivery');
  accepts(...got);
  await done;
  expect(leases).toEqual([{ attempt_at: new Date('2027-03-01T09:03:00Z') }]);
});

test('reports a dead text message provider by mail', async () => {
  await subscribe({ channel: 'sms', address: '+37360123456' });
  await service.call('otto.operator', 'post', '/api/subscriptions', { channel: 'email', address: 'operator@example.org' });
  provider.behaviour = answers(502);
  await service.send(attention());
  for (let hour = 0; hour < 3; hour += 1) {
    await service.due();
    service.clock.advance({ hours: 1 });
  }
  await service.settled();
  await service.due();
  expect(subjects()).toContain('[safeguard] AL-28');
  provider.behaviour = accepts;
  service.clock.advance({ hours: 2 });
  await service.due();
  await service.settled();
  expect((await service.call('otto.operator', 'get', '/api/alerts')).body.items).toEqual([]);
});

test.each([
  ['a language that we do not speak', { language: 'xx' }],
  ['a time zone that is none', { timeZone: 'Mars/Olympus' }],
  ['hours that are none', { quietHours: { from: '25:00', to: '07:00' } }],
  ['half of quiet hours', { quietHours: { from: '22:00' } }],
  ['what nobody knows', { volume: 11 }],
])('%s is refused', async (_, body) => {
  expect((await service.call('mona.monitor', 'patch', '/api/subscriptions/settings', body)).status).toBe(422);
  expect(await service.rows('SELECT FROM recipient')).toEqual([]);
});

test('keeps settings that a patch omits, and can clear quiet hours', async () => {
  await settings({ language: 'uk', quietHours: { from: '21:30', to: '06:05' } });
  await settings({ timeZone: 'Europe/Kyiv' });
  const read = async () => (await service.call('mona.monitor', 'get', '/api/subscriptions/settings')).body as object;
  expect(await read()).toEqual({ language: 'uk', timeZone: 'Europe/Kyiv', quietHours: { from: '21:30', to: '06:05' } });
  await settings({ quietHours: null });
  expect(await read()).toMatchObject({ quietHours: null });
  expect((await service.call('milan.monitor', 'get', '/api/subscriptions/settings')).body).toEqual({
    language: 'en',
    timeZone: 'UTC',
    quietHours: null,
  });
});
