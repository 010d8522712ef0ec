import { newId } from '@safeguard/platform';
import { attention, NotificationHarness } from '../../../test/harness.js';

let service: NotificationHarness;
beforeAll(async () => {
  service = await NotificationHarness.start();
});
afterAll(() => service.stop());
beforeEach(() => service.reset());

/** An officer in a separate authority, with an e-mail address in the token. */
function officer(claims = {}) {
  const sub = newId();
  return { sub, organisation: `authority-${sub}`, roles: ['officer'], claims: { email: 'own@work.example', ...claims } };
}
const signIn = async (user) => {
  service.clock.advance({ minutes: 2 });
  return (await service.call(user, 'get', '/api/subscriptions')).body.items;
};
async function mailsAfter({ organisation, roles: [role] }, alert = {}) {
  service.mail.mails.length = 0;
  await service.send(attention({ audience: [{ role, organisation }], ...alert }));
  await service.due();
  return service.mail.mails;
}
const reachOf = async ({ organisation }) =>
  (await service.call('otto.operator', 'get', '/api/subscriptions/reach')).body.items.find((each) => each.organisation === organisation);

test('an existing account gets alerts and waiting work in its language, but no backlog and no routine news', async () => {
  const user = officer({ locale: 'fr-BE' });
  await signIn({ ...user, claims: {} });
  expect(await mailsAfter(user)).toEqual([]);
  expect(await reachOf(user)).toMatchObject({ people: { officer: 1 }, subscribers: 0, dutyContacts: 0 });

  expect(await signIn(user)).toMatchObject([{ address: 'own@work.example', isDefault: true }]);
  await service.due();
  expect(service.mail.mails).toEqual([]);
  expect(await reachOf(user)).toMatchObject({ subscribers: 1 });
  expect(await mailsAfter(user)).toMatchObject([{ text: expect.stringContaining('Connectez-vous') }]);
  expect(await mailsAfter(user, { code: 'AL-05', severity: 'warning' })).toHaveLength(1);
  expect(await mailsAfter(user, { code: 'AL-85', severity: 'info' })).toHaveLength(1);
  expect(await mailsAfter(user, { code: 'AL-01', severity: 'info' })).toEqual([]);
});

test('the default subscription uses the token’s current address, and is not recreated after the user deletes it', async () => {
  const user = officer();
  await signIn(user);
  const moved = { ...user, claims: { email: 'new@work.example' } };
  const [{ subscriptionId, address }] = await signIn(moved);
  expect(address).toBe('new@work.example');
  await service.call(moved, 'delete', `/api/subscriptions/${subscriptionId}`);
  expect([await signIn(moved), await signIn(user), await mailsAfter(user)]).toEqual([[], [], []]);
});

test("the default gives way to the user's own subscription, so that no alert comes twice", async () => {
  const [earlier, later] = [officer(), officer()];
  await service.call({ ...earlier, claims: {} }, 'post', '/api/subscriptions', { channel: 'email', address: 'desk@work.example' });
  expect(await signIn(earlier)).toMatchObject([{ address: 'desk@work.example', isDefault: false }]);
  await service.call(later, 'post', '/api/subscriptions', { channel: 'email', address: 'Own@work.example' });
  expect(await mailsAfter(later)).toHaveLength(1);
});

test.each([{ email_verified: false }, { email: 'no address' }, { machine: true }])('nothing is subscribed for %j', async (claims) => {
  expect(await signIn(officer(claims))).toEqual([]);
});

test('a refused address is shown to its subscriber or organisation, and does not count as reached', async () => {
  const user = { ...officer(), roles: ['senior-officer'] };
  const contacts = [{ channel: 'email', address: 'dutty@work.example' }];
  await service.call(user, 'post', '/api/subscriptions/duty', { role: 'senior-officer', contacts });
  service.mail.refusing = 550;
  await mailsAfter(user);
  expect(await signIn(user)).toMatchObject([{ isRefused: true }]);
  expect((await service.call(user, 'get', '/api/subscriptions/duty')).body.refused).toEqual(['dutty@work.example']);
  expect(await reachOf(user)).toMatchObject({ subscribers: 0, dutyContacts: 0 });
  service.mail.refusing = null;
  service.clock.advance({ minutes: 2 });
  await mailsAfter(user);
  expect(await reachOf(user)).toMatchObject({ subscribers: 1, dutyContacts: 1 });
});

test('only the other operator is mailed about a waiting invitation, and its alert closes when it expires', async () => {
  const [first, second] = ['first', 'second'].map((name) => ({ ...officer({ email: `${name}@work.example` }), roles: ['operator'] }));
  for (const each of [first, second]) await signIn(each);
  const audience = [{ role: 'operator' }, { role: 'operator', account: service.pseudonymOf(first.sub) }];
  const mails = await mailsAfter(first, { code: 'AL-86', severity: 'info', audience, dueAt: '2027-03-04T09:00:00.000Z' });
  expect(mails).toMatchObject([{ to: { text: 'second@work.example' } }]);
  service.clock.advance({ days: 3 });
  await service.due();
  await service.settled();
  expect((await service.call(second, 'get', '/api/alerts?code=AL-86')).body.items).toEqual([]);
});

test('the default subscription is paused for an account that has been away for five weeks', async () => {
  const user = officer();
  await signIn(user);
  service.clock.advance({ days: 44 });
  expect((await mailsAfter(user)).filter(({ subject }) => subject.includes('AL-02'))).toEqual([]);
});
