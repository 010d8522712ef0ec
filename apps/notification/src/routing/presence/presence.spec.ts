import request from 'supertest';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { attention, NotificationHarness, subjectCode } from '../../../test/harness.js';
import { DigestService } from '../../delivery/digest.service.js';
import { SubscriptionService } from '../subscription/subscription.service.js';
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
const textOf = (subject: string) => service.mail.mails.find((mail) => subjectCode(mail) === `[safeguard] ${subject}`)?.text;
type User = Parameters<NotificationHarness['call']>[0];
const alerts = async (user: User, code: string) => {
  await service.settled();
  return (await service.call(user, 'get', `/api/alerts?code=${code}`)).body.items as {
    alertId: string;
    state: string;
    reasons: string[];
  }[];
};
const silences = async (user: User) => (await alerts(user, 'AL-34')).map(({ reasons }) => reasons);
const remove = async (by: User, sub: string) =>
  (await service.call(by, 'post', '/api/subscriptions/subscribers/removal', { account: service.pseudonymOf(sub) })).status;
/** Whether Mara is mailed when a new alert is raised for the authority's officers. */
const isMailed = async () => {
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

test('stops mail and the calendar feed after five weeks without a sign-in, and resumes both at the next sign-in', async () => {
  const calendar = await subscribed();
  expect([await isMailed(), await calendar()]).toEqual([true, 200]);
  service.clock.advance({ days: 34 });
  expect([await isMailed(), await calendar()]).toEqual([true, 200]);
  service.clock.advance({ days: 10 });
  expect([await isMailed(), await calendar()]).toEqual([false, 404]);
  await service.call(MARA, 'get', '/api/alerts');
  expect([await isMailed(), await calendar()]).toEqual([true, 200]);
});

test('a machine account is never absent and never counts as a reader', async () => {
  await subscribed();
  service.clock.advance({ days: 7 });
  const [account] = await service.rows<Caller>(
    `SELECT user_id AS "userId", organisation, roles FROM account_presence WHERE user_id LIKE '%|mara'`,
  );
  const presence = service.app.get(Presence);
  await presence.record({ ...account!, machine: true });
  service.clock.advance({ days: 400 });
  expect(await isMailed()).toBe(true);
  expect(textOf('AL-34')).toBeUndefined();
  expect(await service.app.get(Transactions).run(SYSTEM, (tx) => presence.readers(tx))).toEqual([]);
});

test('warns and notifies an absent user, and alerts the organisation (AL-34) until the user returns', async () => {
  await subscribed();
  await service.due();
  expect(textOf('AL-34')).toBeUndefined();
  service.clock.advance({ days: 30 });
  await service.due();
  await service.due();
  expect(textOf('AL-34')).toContain('Unless you do within a week');
  expect(service.mail.mails).toHaveLength(1);
  const receivedBy = async (user: Parameters<NotificationHarness['call']>[0]) => {
    await service.settled();
    return ((await service.call(user, 'get', '/api/alerts?code=AL-34')).body.items as object[]).length;
  };
  expect(await receivedBy('sara.senior')).toBe(0);
  service.mail.mails.length = 0;
  service.clock.advance({ days: 6 });
  await service.due();
  await service.due();
  expect(textOf('AL-34')).toContain('get no more alerts');
  expect([await receivedBy('otto.operator'), await receivedBy('sara.senior'), await receivedBy('oskar.officer')]).toEqual([1, 1, 0]);
  expect(await silences('sara.senior')).toEqual([['not-signed-in', service.pseudonymOf('mara')]]);
  await service.call(MARA, 'get', '/api/alerts');
  await service.due();
  expect(await receivedBy('sara.senior')).toBe(0);
});

test('sends an absent user a critical alert without case details, and escalates it at once', async () => {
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
  expect(whole.map(subjectCode)).toEqual(['[safeguard] Escalated: AL-17']);
  service.clock.advance({ days: 330 });
  service.mail.mails.length = 0;
  await service.send(attention({ ...OFFICERS, code: 'AL-17', severity: 'critical', at: service.clock.now().toISOString() }));
  await service.due();
  expect(textOf('AL-17')).toBeUndefined();
});

test('escalates a critical alert at its deadline if a colleague is active, but at once if only the partner concerned is', async () => {
  await subscribed();
  service.clock.advance({ days: 40 });
  await service.call('olga.officer', 'get', '/api/alerts');
  await service.call('carla.coordinator', 'get', '/api/alerts');
  const at = service.clock.now().toISOString();
  const of = (organisation: string) =>
    attention({ code: 'AL-17', severity: 'critical', audience: [{ role: 'officer', organisation }, PARTNER], at });
  const [seen, unseen] = [of('authority-north'), of('authority-nowhere')];
  const escalated = async () => {
    await service.due();
    const rows = await service.rows<{ caseRef: string }>(
      `SELECT case_ref AS "caseRef" FROM alert WHERE code = 'AL-17' AND escalations > 0`,
    );
    return rows.map(({ caseRef }) => caseRef).sort();
  };
  await service.send(seen, unseen);
  expect(await escalated()).toEqual([unseen.caseRef]);
  service.clock.advance({ minutes: 61 });
  expect(await escalated()).toEqual([seen.caseRef, unseen.caseRef].sort());
});

test.each([
  ['another role', { ...MARA, roles: ['analyst'] }],
  ['another organisation', { ...MARA, organisation: 'ngo-harbour' }],
])('a user who signs in with %s stops receiving the earlier alerts', async (_, now) => {
  await subscribed();
  expect(await isMailed()).toBe(true);
  await service.call(now, 'get', '/api/alerts');
  expect(await isMailed()).toBe(false);
  expect(await silences('sara.senior')).toEqual([['account-changed', service.pseudonymOf('mara')]]);
});

describe('with several replicas', () => {
  const replica = () =>
    new Presence(service.app.get(Transactions), service.app.get(SubscriptionService), service.app.get(Outbox), service.clock);
  const token = (userId: string, role: 'officer' | 'analyst', issuedAt: number): Caller => ({
    issuer: 'i',
    name: userId,
    userId,
    organisation: 'authority-of-replicas',
    roles: [role],
    issuedAt,
  });
  const rolesOf = (userId: string) => service.rows('SELECT roles FROM account_presence WHERE user_id = $1', [userId]);

  test.each([
    ['at once by a newer token', 2, 0],
    ['after a minute by one as old', 1, 1],
  ])('corrects what another replica recorded %s', async (userId, issuedAt, minutes) => {
    const one = replica();
    await one.record(token(userId, 'officer', 1));
    await replica().record(token(userId, 'analyst', 1));
    service.clock.advance({ minutes });
    await one.record(token(userId, 'officer', issuedAt));
    expect(await rolesOf(userId)).toEqual([{ roles: ['officer'] }]);
  });

  test('an older token restores no role, and an equivalent token causes no reload of subscriptions', async () => {
    await replica().record(token('older', 'analyst', 1));
    const version = await service.rows('SELECT version FROM subscription_version');
    await replica().record(token('older', 'analyst', 3));
    await replica().record(token('older', 'officer', 2));
    expect(await rolesOf('older')).toEqual([{ roles: ['analyst'] }]);
    expect(await service.rows('SELECT version FROM subscription_version')).toEqual(version);
  });

  test("records a removed user's return on any later day, not only in another week", async () => {
    await replica().record(token('back', 'officer', 1));
    for (const days of [1, 1]) {
      await service.rows("UPDATE account_presence SET removed_at = $1 WHERE user_id = 'back'", [service.clock.now()]);
      service.clock.advance({ days });
      await replica().record(token('back', 'officer', 1));
      expect(await service.rows("SELECT FROM account_presence WHERE user_id = 'back' AND seen_on > removed_at")).toHaveLength(1);
    }
  });

  test.each([9e9, Infinity])('a token issued at %d does not outrank the next', async (issuedAt) => {
    const userId = String(issuedAt);
    await replica().record(token(userId, 'officer', issuedAt));
    await replica().record(token(userId, 'analyst', Date.now() / 1_000));
    expect(await rolesOf(userId)).toEqual([{ roles: ['analyst'] }]);
  });
});

test('lists one recently active officer to represent all, but every identifier, because their invitations differ', async () => {
  for (const role of ['officer', 'identifier'])
    for (const name of ['one', 'other'])
      await service.call({ sub: `${name}-${role}`, organisation: 'nrm-office', roles: [role] }, 'get', '/api/alerts');
  const lately = await service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(Presence).readers(tx));
  const readers = lately.filter(({ organisation }) => organisation === 'nrm-office');
  expect(readers.flatMap(({ roles }) => roles).sort()).toEqual(['identifier', 'identifier', 'officer']);
});

test("pages through a manager's colleagues and audits who was shown on each page", async () => {
  const organisation = 'authority-of-pages';
  for (const sub of ['a', 'b', 'c']) {
    for (const role of ['officer', 'monitor'])
      await service.call({ sub: `${role}-${sub}`, organisation, roles: [role] }, 'get', '/api/alerts');
  }
  const lead = { sub: 'lead-of-pages', organisation, roles: ['senior-officer'] };
  const page = async (query = '') => (await service.call(lead, 'get', `/api/subscriptions/subscribers?limit=2${query}`)).body;
  const [one, two, three] = ['a', 'b', 'c'].map((sub) => service.pseudonymOf(`officer-${sub}`)).sort();
  const first = await page();
  expect(first.items).toMatchObject([{ account: one }, { account: two }]);
  expect(await page(`&cursor=${first.next}`)).toMatchObject({ items: [{ account: three }], next: null });
  const logged = `SELECT detail -> 'shown' AS shown FROM audit_entry WHERE action = 'subscriber.list' AND subject = '${organisation}' ORDER BY audit_entry_id`;
  expect(await service.rows(logged)).toEqual([{ shown: [one, two] }, { shown: [three] }]);
});

test("a manager's removal stops all deliveries at once, is audited, and notifies the user and the operators", async () => {
  const calendar = await subscribed();
  await service.call(MARA, 'post', '/api/subscriptions', { channel: 'email', address: 'mara@home.example', digest: 'daily' });
  expect((await service.call(MARA, 'post', '/api/webhooks', { url: 'https://mara.example/hook' })).status).toBe(201);
  expect(await isMailed()).toBe(true);
  const account = service.pseudonymOf('mara');
  const { body } = await service.call('sara.senior', 'get', '/api/subscriptions/subscribers');
  expect(body.items).toContainEqual(expect.objectContaining({ account, addresses: ['mara@home.example'] }));
  expect(await remove('sara.senior', 'mara')).toBe(204);
  await service.due();
  expect(textOf('AL-34')).toContain('Another user has ended the alerts');
  for (const user of [MARA, 'otto.operator'] as const) expect(await silences(user)).toEqual([['subscriber-removed', account]]);
  expect([await isMailed(), await calendar()]).toEqual([false, 404]);
  expect(await service.rows(`SELECT FROM webhook UNION ALL SELECT FROM delivery WHERE state = 'collected'`)).toEqual([]);
  expect(await service.rows(`SELECT FROM audit_entry WHERE action = 'subscriber.remove'`)).toHaveLength(1);
});

test.each([
  ['officer', 'authority-north', ['officer'], 403],
  ['analyst', 'authority-north', ['analyst'], 403],
  ['senior-officer', 'authority-south', ['officer'], 404],
  ['monitor', 'authority-north', ['monitor', 'dpo'], 404],
  ['senior-officer', 'authority-north', ['guardian'], 404],
  ['operator', 'authority-north', ['monitor'], 404],
  ['monitor', 'authority-north', ['monitor'], 204],
  ['senior-officer', 'authority-north', ['identifier'], 204],
  ['operator', 'authority-north', ['analyst'], 204],
  ['monitor', 'authority-north', ['auditor'], 204],
  ['senior-officer', 'authority-north', ['auditor'], 404],
])('%s of %s who tries to remove %j of authority-north gets %i', async (role, organisation, roles, status) => {
  const sub = `tess-${roles.join('-')}`;
  expect((await service.call({ ...MARA, sub, roles }, 'get', '/api/alerts')).status).toBe(200);
  expect(await remove({ sub: 'lead', organisation, roles: [role] }, sub)).toBe(status);
  await service.settled();
});

test("calls an inactive organisation's contacts without relying on them, and only then lets an operator remove them, with an alert", async () => {
  const organisation = 'former-monitors';
  const contacts = [{ channel: 'email', address: 'night@former.example' }];
  await service.call({ sub: 'fay', organisation, roles: ['monitor'] }, 'post', '/api/subscriptions/duty', { role: 'monitor', contacts });
  const removal = async () => (await service.call('otto.operator', 'post', '/api/subscriptions/duty/removal', { organisation })).status;
  expect(await removal()).toBe(404);
  service.clock.advance({ days: 40 });
  await service.call({ sub: 'guest', organisation, roles: ['guardian'] }, 'get', '/api/alerts');
  await service.send(attention({ code: 'AL-19', severity: 'critical', audience: [{ role: 'monitor' }] }));
  await service.due();
  expect(textOf('AL-19')).toBeDefined();
  expect(await alerts('otto.operator', 'AL-28')).toMatchObject([{ reasons: ['nobody-told'] }]);
  expect(await removal()).toBe(204);
  await service.due();
  expect(textOf('AL-34')).toContain('Another user has ended the alerts');
  expect(await silences('mona.monitor')).toEqual([['contacts-removed', organisation]]);
  expect(await service.rows('SELECT FROM duty_contact')).toEqual([]);
});

test.each<[string, (sub: string) => unknown]>([
  ['away', () => service.clock.advance({ days: 36 })],
  ['removed', (sub) => remove('sara.senior', sub)],
  ['elsewhere', (sub) => service.call({ ...MARA, sub, organisation: 'authority-south' }, 'get', '/api/alerts')],
])('reopens a lasting alert when the user who recently acknowledged it is %s', async (sub, leave) => {
  const leaver = { ...MARA, sub };
  const acknowledge = async (code: 'AL-02' | 'AL-17' | 'AL-19') => {
    await service.send(attention({ ...OFFICERS, code }));
    await service.call(leaver, 'post', `/api/alerts/${(await alerts(leaver, code))[0]!.alertId}/acknowledgement`);
  };
  const open = async () => {
    await service.due();
    return alerts('olga.officer', 'AL-02,AL-17,AL-19&state=open');
  };
  await acknowledge('AL-17');
  service.clock.advance({ days: 60 });
  for (const code of ['AL-02', 'AL-19'] as const) await acknowledge(code);
  expect(await open()).toEqual([]);
  await leave(sub);
  expect(await open()).toMatchObject([{ code: 'AL-19' }]);
});

test('also reopens alerts that end with their cause, but not alerts about a single action', async () => {
  const leaver = { ...MARA, sub: 'searcher', roles: ['senior-officer'] };
  const lasting = [
    ['AL-12', 'T-07'],
    ['AL-20', 'G-08'],
    ['AL-36', 'without-parent'],
  ] as const;
  for (const [code, reason] of [...lasting, ['AL-36', 'new-warning'] as const]) {
    await service.send(attention({ code, reasons: [reason], audience: [{ role: 'senior-officer', organisation: MARA.organisation }] }));
    const { alertId } = (await alerts(leaver, `${code}&state=open`))[0]!;
    expect((await service.call(leaver, 'post', `/api/alerts/${alertId}/acknowledgement`)).body.state).toBe('acknowledged');
  }
  expect(await remove('sara.senior', leaver.sub)).toBe(204);
  await service.due();
  const open = await alerts('sara.senior', 'AL-12,AL-20,AL-36&state=open');
  expect(open.flatMap(({ reasons }) => reasons).sort()).toEqual(lasting.map(([, reason]) => reason).sort());
});

test.each([1, 21])(
  'a user who removes %i colleagues cannot dismiss the alert about it, and they no longer count as active',
  async (count) => {
    const organisation = `authority-of-${count}`;
    const lead = { sub: `lead-${count}`, organisation, roles: ['senior-officer'] };
    for (let each = 0; each < count; each += 1) {
      await service.call({ ...MARA, sub: `${each}-of-${count}`, organisation }, 'get', '/api/alerts');
      expect(await remove(lead, `${each}-of-${count}`)).toBe(204);
    }
    const raisedAlerts = await alerts(lead, 'AL-34');
    expect(raisedAlerts).toMatchObject([{ count }]);
    const acknowledge = async (user: User) =>
      (await service.call(user, 'post', `/api/alerts/${raisedAlerts[0]!.alertId}/acknowledgement`)).body.state;
    expect([await acknowledge(lead), await acknowledge('otto.operator')]).toEqual(['open', 'acknowledged']);
    expect((await service.call(lead, 'get', '/api/subscriptions/subscribers')).body.items).toEqual([]);
    await service.send(attention({ code: 'AL-17', severity: 'critical', audience: [{ role: 'officer', organisation }] }));
    expect(await service.rows(`SELECT FROM alert WHERE code = 'AL-17' AND acknowledge_by = raised_at`)).toHaveLength(1);
  },
);

test.each([false, true])('escalates at once an alert that was waiting only for a removed user; in a digest: %s', async (isDigested) => {
  await service.call(MARA, 'post', '/api/subscriptions', { channel: 'email', address: 'mara@home.example', digest: 'hourly' });
  await service.send(attention({ ...OFFICERS, code: 'AL-09', severity: 'warning' }));
  service.mail.refusing = 451;
  service.clock.advance({ hours: 1 });
  if (isDigested) await service.app.get(DigestService).collectDue();
  await remove('sara.senior', 'mara');
  expect(await alerts('olga.officer', 'AL-09')).toMatchObject([{ acknowledgeBy: service.clock.now().toISOString() }]);
});

test('an alert delivered to another address of a removed user does not count as delivered', async () => {
  for (const address of ['mara@home.example', 'mara@north.example'])
    await service.call(MARA, 'post', '/api/subscriptions', { channel: 'email', address });
  await service.send(attention({ ...OFFICERS, code: 'AL-09', severity: 'warning' }));
  await service.rows(`UPDATE delivery SET state = 'sent', sent_at = created_at, attempt_at = NULL WHERE address = 'mara@home.example'`);
  await remove('sara.senior', 'mara');
  expect(await alerts('olga.officer', 'AL-09')).toMatchObject([{ acknowledgeBy: service.clock.now().toISOString() }]);
});

test("an inactive organisation's contact does not count as reached because others name the same address", async () => {
  const contacts = [{ channel: 'email', address: 'night@shared.example' }];
  const name = (user: User, role: string) => service.call(user, 'post', '/api/subscriptions/duty', { role, contacts });
  await name({ sub: 'gil', organisation: 'gone-monitors', roles: ['monitor'] }, 'monitor');
  service.clock.advance({ days: 40 });
  await name('carla.coordinator', PARTNER.role);
  await name('sara.senior', 'officer');
  await service.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: 'mona@ombud.example' });
  await service.send(attention({ code: 'AL-19', severity: 'critical', audience: [{ role: 'monitor' }, PARTNER] }));
  await service.rows(`UPDATE delivery SET state = 'sent', sent_at = created_at, attempt_at = NULL WHERE called_as IS NOT NULL`);
  service.mail.refusing = 550;
  await service.due();
  await service.due();
  await service.settled();
  expect(await service.rows(`SELECT escalations FROM alert WHERE code = 'AL-19'`)).toEqual([{ escalations: 1 }]);
});
