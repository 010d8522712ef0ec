import request from 'supertest';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { attention, NotificationHarness } from '../../test/harness.js';
import { Presence } from './presence.service.js';

let service: NotificationHarness;
beforeAll(async () => {
  service = await NotificationHarness.start();
});
afterAll(() => service.stop());
beforeEach(() => service.reset());

const MARA = { sub: 'mara', organisation: 'authority-north', roles: ['officer'] };
const PARTNER = { role: 'partner-coordinator', organisation: 'ngo-harbour' };
const OFFICERS = { audience: [{ role: 'officer', organisation: 'authority-north' }] };
const textOf = (subject: string) => service.mail.mails.find((mail) => mail.subject === `[safeguard] ${subject}`)?.text;
/** Whether she gets a mail when there is something new for officers of the authority. */
const told = async () => {
  service.mail.mails.length = 0;
  await service.send(attention(OFFICERS));
  await service.due();
  return textOf('AL-02') !== undefined;
};
const subscribed = async () => {
  await service.call(MARA, 'post', '/api/subscriptions', { channel: 'email', address: 'mara@home.example' });
  const { body } = await service.call(MARA, 'post', '/api/subscriptions/calendar');
  const { pathname } = new URL((body as { url: string }).url);
  return async () => (await request(service.app.getHttpServer()).get(pathname)).status;
};

test('whoever does not sign in any more is told nothing after five weeks: no mail, no calendar; back from a leave, everything again', async () => {
  const calendar = await subscribed();
  expect([await told(), await calendar()]).toEqual([true, 200]);
  service.clock.advance({ days: 34 });
  expect([await told(), await calendar()]).toEqual([true, 200]);
  service.clock.advance({ days: 10 });
  expect([await told(), await calendar()]).toEqual([false, 404]);
  await service.call(MARA, 'get', '/api/alerts');
  expect([await told(), await calendar()]).toEqual([true, 200]);
});

test('nobody falls silent unnoticed: she is warned and told, her organisation too (AL-34), until she is back', async () => {
  await subscribed();
  await service.due();
  expect(textOf('AL-34')).toBeUndefined();
  service.clock.advance({ days: 30 });
  await service.due();
  await service.due();
  expect(textOf('AL-34')).toContain('Unless you do within a week');
  expect(service.mail.mails).toHaveLength(1);
  const heard = async (user: Parameters<NotificationHarness['call']>[0]) => {
    await service.settled();
    return ((await service.call(user, 'get', '/api/alerts?code=AL-34')).body.items as object[]).length;
  };
  expect(await heard('sara.senior')).toBe(0);
  service.mail.mails.length = 0;
  service.clock.advance({ days: 6 });
  await service.due();
  await service.due();
  expect(textOf('AL-34')).toContain('get no more alerts');
  expect([await heard('otto.operator'), await heard('sara.senior'), await heard('oskar.officer')]).toEqual([1, 1, 0]);
  await service.call(MARA, 'get', '/api/alerts');
  await service.due();
  expect(await heard('sara.senior')).toBe(0);
});

test('what is critical reaches whoever is away without a word of the case, and goes up at once', async () => {
  await subscribed();
  service.clock.advance({ days: 40 });
  await service.call('sara.senior', 'post', '/api/subscriptions', { channel: 'email', address: 'sara@north.example' });
  await service.due();
  service.mail.mails.length = 0;
  const raised = attention({ ...OFFICERS, code: 'AL-17', severity: 'critical', at: service.clock.now().toISOString() });
  await service.send(raised);
  await service.due();
  expect(textOf('AL-17')).toContain('AL-17 (critical)');
  expect(textOf('AL-17')).not.toMatch(new RegExp(`Moldova|${String(raised.caseRef)}`));
  await service.due();
  const whole = service.mail.mails.filter(({ text }) => text?.includes(String(raised.caseRef)) === true);
  expect(whole.map(({ subject }) => subject)).toEqual(['[safeguard] Escalated: AL-17']);
  service.clock.advance({ days: 330 });
  service.mail.mails.length = 0;
  await service.send(attention({ ...OFFICERS, code: 'AL-17', severity: 'critical', at: service.clock.now().toISOString() }));
  await service.due();
  expect(textOf('AL-17')).toBeUndefined();
});

test('what is critical waits its time where a colleague was here lately; where nobody was but the partner it is about, it goes up at once', async () => {
  await subscribed();
  service.clock.advance({ days: 40 });
  await service.call('olga.officer', 'get', '/api/alerts');
  await service.call('carla.coordinator', 'get', '/api/alerts');
  const at = service.clock.now().toISOString();
  const of = (organisation: string) =>
    attention({ code: 'AL-17', severity: 'critical', audience: [{ role: 'officer', organisation }, PARTNER], at });
  const [seen, unseen] = [of('authority-north'), of('authority-nowhere')];
  const wentUp = async () => {
    await service.due();
    const rows = await service.rows<{ caseRef: string }>(
      `SELECT case_ref AS "caseRef" FROM alert WHERE code = 'AL-17' AND escalations > 0`,
    );
    return rows.map(({ caseRef }) => caseRef).sort();
  };
  await service.send(seen, unseen);
  expect(await wentUp()).toEqual([unseen.caseRef]);
  service.clock.advance({ minutes: 61 });
  expect(await wentUp()).toEqual([seen.caseRef, unseen.caseRef].sort());
});

test.each([
  ['another role', { ...MARA, roles: ['analyst'] }],
  ['another organisation', { ...MARA, organisation: 'ngo-harbour' }],
])('whoever signs in with %s is told what that one is told', async (_, now) => {
  await subscribed();
  expect(await told()).toBe(true);
  await service.call(now, 'get', '/api/alerts');
  expect(await told()).toBe(false);
});

test('of those who were here lately one officer stands for her colleagues, and no identifier for another: each is let into other cases', async () => {
  for (const role of ['officer', 'identifier'])
    for (const name of ['one', 'other'])
      await service.call({ sub: `${name}-${role}`, organisation: 'nrm-office', roles: [role] }, 'get', '/api/alerts');
  const lately = await service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(Presence).readers(tx));
  const readers = lately.filter(({ organisation }) => organisation === 'nrm-office');
  expect(readers.flatMap(({ roles }) => roles).sort()).toEqual(['identifier', 'identifier', 'officer']);
});
