import { Browser, SoftwareAuthenticator, until } from '@safeguard/testing';
import { randomUUID } from 'node:crypto';
import { baselineCase, caseOf, waitForState, registerCase } from './cases.js';
import { accept, form, join, passkeyChallengeOf } from './invitations.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start({ signIn: true });
});
afterAll(() => system.stop());

/** Signs in through the gateway like any user, so the browser holds a cookie and no token. */
async function signIn(
  browser: Browser,
  device: SoftwareAuthenticator,
): Promise<{ csrfToken: string; roles: string[]; organisation: string }> {
  const asked = await browser.navigate(`${system.address}/auth/sign-in?issuer=demonstration`);
  const { options, ceremony } = passkeyChallengeOf((await asked.response?.text()) ?? '');
  const answered = await browser.open(asked.url, form({ ceremony, answer: device.signIn(options, new URL(asked.url).origin) }));
  await browser.navigate(new URL(answered.headers.get('location') ?? '', asked.url).href, (url) => url === `${system.address}/`);
  return (await (await browser.open(`${system.address}/auth/me`)).json()) as never;
}

test('a lawyer outside any directory joins through a personal invitation link and lodges an objection that blocks the return', async () => {
  const [caseRef, another] = [await registerCase(system, baselineCase(system)), await registerCase(system, baselineCase(system))];
  const invited = await system.send('olga.officer', 'post', '/api/invitations', {
    roles: ['representative'],
    organisation: 'law-firm',
    caseRef,
    email: 'lea@law.example',
  });
  expect(invited).toMatchObject({ status: 201, body: { state: 'open', caseRef } });

  // An officer cannot issue an invitation for another authority's case.
  const foreign = await system.send('oskar.officer', 'post', '/api/invitations', {
    roles: ['representative'],
    organisation: 'law-firm',
    caseRef,
    email: 'lea@law.example',
  });
  expect(foreign).toMatchObject({ status: 404, body: { type: '/problems/not-found' } });

  const device = new SoftwareAuthenticator();
  const browser = new Browser();
  expect(JSON.stringify(invited.body)).not.toContain('/invitation/');
  await join(system, { mail: 'lea@law.example', name: 'Lea Lawyer' }, browser, device);

  const me = await signIn(browser, device);
  expect(me).toMatchObject({ name: 'Lea Lawyer', roles: ['representative'], organisation: 'law-firm', issuer: 'demonstration' });
  expect((await browser.open(`${system.address}/api/returns/${caseRef}`)).status).toBe(200);
  expect((await browser.open(`${system.address}/api/returns/${another}`)).status).toBe(404);
  // The lawyer may read why the return is blocked, for this case only.
  await waitForState(system, caseRef, 'awaiting-support');
  const reasons = await browser.open(`${system.address}/api/returns/${caseRef}/reasons`);
  expect(await reasons.json()).toMatchObject({
    safeguards: expect.arrayContaining([expect.objectContaining({ code: 'SG-34', awaitsBasis: false })]),
    factors: expect.any(Array),
    destination: { country: 'AL' },
  });
  expect((await browser.open(`${system.address}/api/returns/${another}/reasons`)).status).toBe(404);

  const lodged = await browser.open(`${system.address}/api/returns/${caseRef}/objections`, {
    method: 'POST',
    body: JSON.stringify({ grounds: 'My client was never heard about the people who wait for her there.' }),
    headers: { 'content-type': 'application/json', 'idempotency-key': randomUUID(), origin: system.address, 'x-csrf-token': me.csrfToken },
  });
  expect(lodged.status).toBe(201);
  expect((await caseOf(system, caseRef)).body).toMatchObject({ state: 'blocked', reasons: expect.arrayContaining(['G-07']) });

  // The right to deactivate accounts is not enough to remove a lawyer. That takes a senior officer, and the monitor is alerted.
  const { items: known } = (await system.get('olga.officer', '/api/accounts')).body as { items: { accountId: string; name: string }[] };
  const end = `/api/accounts/${known.find(({ name }) => name === 'Lea Lawyer')?.accountId ?? ''}/end`;
  expect(await system.send('olga.officer', 'post', end)).toMatchObject({ status: 403, body: { type: '/problems/senior-required' } });
  expect((await browser.open(`${system.address}/api/returns/${caseRef}`)).status).toBe(200);
  // Even a senior officer cannot deactivate the account while the lawyer has access to another case.
  const { items: participants } = (await system.get('olga.officer', `/api/returns/${caseRef}/access`)).body as {
    items: { userId: string }[];
  };
  const lea = { userId: participants[0]?.userId, role: 'representative' };
  expect((await system.send('olga.officer', 'post', `/api/returns/${another}/access`, lea)).status).toBe(201);
  expect(await system.send('sara.senior', 'post', end)).toMatchObject({ status: 409, body: { type: '/problems/let-in-elsewhere' } });
  expect((await browser.open(`${system.address}/api/returns/${caseRef}`)).status).toBe(200);
  expect((await system.send('sara.senior', 'post', `/api/returns/${another}/access/end`, lea)).status).toBe(200);
  // Reusing the idempotency key of an earlier revocation must not suppress the alert.
  const access = `/api/returns/${caseRef}/access`;
  const asJson = { 'idempotency-key': 'shown-out-before', 'content-type': 'application/json' };
  expect((await system.raw('sara.senior', 'post', `${access}/end`, JSON.stringify(lea), asJson)).status).toBe(200);
  expect((await system.send('olga.officer', 'post', access, lea)).status).toBe(201);
  expect((await system.raw('sara.senior', 'post', end, '{}', asJson)).status).toBe(200);
  // Access to the case ends at once, and the session within seconds.
  expect([401, 404]).toContain((await browser.open(`${system.address}/api/returns/${caseRef}`)).status);
  const alerts = `/api/alerts?code=AL-31&caseRef=${caseRef}`;
  await until(async () => ((await system.get('mona.monitor', alerts)).body as { items: object[] }).items.length === 2, 30_000, alerts);

  // A user who works on a case cannot grant themselves a conflicting role in it.
  const { items } = (await system.get('olga.officer', '/api/invitations')).body as { items: { invitedBy: string }[] };
  const oneself = { userId: items[0]?.invitedBy, role: 'representative' };
  expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/access`, oneself)).status).toBe(403);
});

test('an invited assessor works on that case alone', async () => {
  const [caseRef, another] = [await registerCase(system, baselineCase(system)), await registerCase(system, baselineCase(system))];
  const invitation = { roles: ['assessor'], organisation: 'support-centre', caseRef, email: 'ama@centre.example' };
  expect((await system.send('olga.officer', 'post', '/api/invitations', invitation)).body).toMatchObject({ state: 'open' });
  const [browser, device] = [new Browser(), new SoftwareAuthenticator()];
  await join(system, { mail: invitation.email, name: 'Ama Assessor' }, browser, device);
  expect(await signIn(browser, device)).toMatchObject({ roles: ['assessor'], organisation: 'external-support-centre' });
  const open = (path: string) => browser.open(`${system.address}/api/returns/${path}`);
  expect(await (await open(`${caseRef}/assessment`)).json()).toMatchObject({ access: 'write' });
  const paths = [caseRef, `${caseRef}/identity?purpose=safeguard-review`, `${caseRef}/reasons`, `${another}/assessment`];
  expect(await Promise.all(paths.map(async (path) => (await open(path)).status))).toEqual([200, 200, 200, 404]);
});

test('an operator deactivates a lawyer who has two cases, and the officers and the monitor are told of each', async () => {
  const cases = [await registerCase(system, baselineCase(system)), await registerCase(system, baselineCase(system))];
  const invitation = { roles: ['representative'], organisation: 'law-firm', caseRef: cases[0], email: 'leo@law.example' };
  const { userId } = (await system.send('olga.officer', 'post', '/api/invitations', invitation)).body;
  await join(system, { mail: invitation.email, name: 'Leo Lawyer' }, new Browser(), new SoftwareAuthenticator());
  await system.send('olga.officer', 'post', `/api/returns/${cases[1]}/access`, { userId, role: 'representative' });
  expect((await system.send('otto.operator', 'post', `/api/accounts/${userId.split('|').at(-1)}/end`)).status).toBe(200);
  for (const caseRef of cases) {
    for (const [user, code] of [
      ['olga.officer', 'AL-110'],
      ['mona.monitor', 'AL-31'],
    ] as const)
      await until(async () => (await system.get(user, `/api/alerts?code=${code}&caseRef=${caseRef}`)).body.items[0], 30_000, code);
    expect((await system.get('olga.officer', `/api/returns/${caseRef}/access`)).body.items).toEqual([]);
  }
});

test.each(['deactivated', 'recovered'])('an officer whose account is %s loses the session and its live stream', async (how) => {
  const [email, browser, device] = [`${how}@north.example`, new Browser(), new SoftwareAuthenticator()];
  const invitation = { roles: ['partner-caseworker'], organisation: 'ngo-harbour', email };
  const { userId } = (await system.send('carla.coordinator', 'post', '/api/invitations', invitation)).body;
  const accountId = userId.split('|').at(-1);
  const page = await accept(/\S+\/invitation\/\S+/.exec(await system.mail.textTo(email))?.[0] ?? '', 'Lou Leaver', browser, device);
  await system.rows('issuer', `UPDATE account SET organisation = 'authority-north', roles = '{officer}' WHERE account_id = $1`, [
    accountId,
  ]);
  await signIn(browser, device);
  const caseRef = await registerCase(system, baselineCase(system));
  const names = () => browser.open(`${system.address}/api/returns/${caseRef}/identity?purpose=safeguard-review`);
  expect((await names()).status).toBe(200);
  const assign = () => system.send('sara.senior', 'put', `/api/returns/${caseRef}/assignment`, { officer: userId }, 1);
  expect((await assign()).status).toBe(200);
  const stream = await browser.open(`${system.address}/api/alerts/stream`);

  if (how === 'deactivated') expect((await system.send('otto.operator', 'post', `/api/accounts/${accountId}/end`)).status).toBe(200);
  else {
    const recovery = /<li><code[^>]*>([^<]+)</.exec(page)?.[1] ?? '';
    const link = (await new Browser().open(`${system.signInIssuer}/recovery`, form({ recovery }))).headers.get('location') ?? '';
    await accept(new URL(link, system.signInIssuer).href, 'Lou Leaver', new Browser(), new SoftwareAuthenticator());
  }
  expect(await stream.text()).toContain('heartbeat');
  expect(await (await names()).json()).toMatchObject({ type: '/problems/session-ended' });
  expect(await system.rows('gateway', 'SELECT FROM session WHERE user_id = $1', [userId])).toEqual([]);

  if (how === 'deactivated')
    await until(async () => (await system.get('sara.senior', '/api/alerts?code=AL-79')).body.items[0], 30_000, 'AL-79');
  expect((await assign()).status).toBe(how === 'deactivated' ? 422 : 200);
});
