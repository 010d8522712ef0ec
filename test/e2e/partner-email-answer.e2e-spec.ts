import { until } from '@safeguard/testing';
import {
  consentToHandover,
  baselineCase,
  changeVettedPartner,
  confirmAllServices,
  waitForState,
  createReadyCase,
  dayFrom,
  registerCase,
  requestFor,
} from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start({ environment: { NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org' } });
});
afterAll(() => system.stop());

test('a partner confirms by e-mail link and then withdraws, which suspends the return and asks other partners', async () => {
  const { body: partners } = await system.get('otto.operator', '/api/partners');
  const harbour = (partners.items as { partnerId: string; organisation: string; version: number }[]).find(
    ({ organisation }) => organisation === 'ngo-harbour',
  )!;
  const contact = { contactEmail: 'desk@harbour.example', languages: ['sq', 'en'] };
  await changeVettedPartner(system, harbour, contact);

  const caseRef = await registerCase(system, baselineCase(system));
  await waitForState(system, caseRef, 'awaiting-support');
  const letter = await until(() => system.mail.mails[0], 20_000, 'the letter');
  expect(letter.text).toContain('Shqipëri');
  const [, path] = /https:\/\/safeguard\.example\.org(\/api\/answers\/\S+)/.exec(letter.text!)!;
  const page = await system.visitor(path!);
  expect({ status: page.status, policy: page.headers['content-security-policy'] }).toEqual({
    status: 200,
    policy: expect.stringContaining("form-action 'self'"),
  });
  const yes = { fields: { act: 'confirm' } };
  expect((await system.visitor(path!, yes)).status).toBe(200);
  expect((await system.visitor(path!, yes)).status).toBe(410);
  await waitForState(system, caseRef, 'ready-for-decision');
  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, 1)).body).toMatchObject({
    state: 'approved',
  });

  const { id } = await requestFor(system, caseRef);
  expect((await system.send('carla.coordinator', 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'capacity' })).status).toBe(
    200,
  );
  await waitForState(system, caseRef, 'suspended');
  await requestFor(system, caseRef, 'celia.coordinator');

  // A partner that is no longer allowed to work also loses its confirmations, without withdrawing them itself.
  const another = await createReadyCase(system);
  expect((await system.send('olga.officer', 'post', `/api/returns/${another}/decision`, approve, 1)).body.state).toBe('approved');
  const { version } = (await system.get('otto.operator', `/api/partners/${harbour.partnerId}`)).body as { version: number };
  const suspended = await system.send('otto.operator', 'patch', `/api/partners/${harbour.partnerId}`, { status: 'suspended' }, version);
  expect(suspended.status).toBe(200);
  await waitForState(system, another, 'suspended');
  await requestFor(system, another, 'celia.coordinator');

  // This matters even if the partner confirmed nothing, because evidence that names no partner may have come from it.
  const later = await registerCase(system, baselineCase(system));
  await consentToHandover(system, later);
  await confirmAllServices(system, later, 'celia.coordinator');
  await waitForState(system, later, 'ready-for-decision');
  const refused = await system.send('olga.officer', 'post', `/api/returns/${later}/decision`, approve, 1);
  expect(refused.body.obstacles).toMatchObject([{ code: 'papers-in-doubt' }]);

  // The link grants access to its holder, so its secret must not be stored or shown anywhere.
  const secret = path!.split('.').at(-1)!;
  for (const service of ['reintegration-partner', 'notification'] as const) {
    const [{ found }] = (await system.rows<{ found: number }>(
      service,
      `SELECT count(*)::integer AS found FROM information_schema.tables t
       WHERE t.table_schema = 'public' AND t.table_type = 'BASE TABLE'
         AND query_to_xml(format('SELECT * FROM %I', t.table_name), true, true, '')::text LIKE '%' || $1 || '%'`,
      [secret],
    )) as [{ found: number }];
    expect({ service, found }).toEqual({ service, found: 0 });
  }
});

test('a partner without an account arranges a call by e-mail link, and a danger heard in it holds the return', async () => {
  const facts = { destinationCountry: 'GE', destinationRegion: 'GE-TB', languages: ['en'] };
  const caseRef = await registerCase(system, baselineCase(system, { facts }));
  const path = `/api/returns/${caseRef}`;
  const mailed = (link: RegExp) =>
    until(() => system.mail.mails.flatMap(({ to, text }) => (/village/.test(JSON.stringify(to)) && link.exec(text)?.[0]) || [])[0], 20_000);
  await consentToHandover(system, caseRef);
  await system.visitor(await mailed(/\/api\/answers\/[\w.-]+/), { fields: { act: 'confirm' } });
  await waitForState(system, caseRef, 'ready-for-decision');
  expect((await system.send('olga.officer', 'post', `${path}/call/request`)).status).toBe(200);

  const link = await mailed(/\/api\/call-links\/[\w.-]+/);
  const times = { act: 'times', time: `${dayFrom(system, 2)}T14:00`, zone: 'Asia/Tbilisi', contact: 'Duty desk, +995 32 000000' };
  expect((await system.visitor(link, { fields: times })).status).toBe(200);
  await system.settled();
  expect((await system.get('olga.officer', `/api/alerts?caseRef=${caseRef}&code=AL-163`)).body.items).toHaveLength(1);
  const callAt = `${dayFrom(system, 2)}T10:00:00Z`;
  expect((await system.send('olga.officer', 'post', `${path}/call/choice`, { callAt })).status).toBe(200);

  await system.visitor(link, { fields: { act: 'report', tookPlace: 'yes', changes: 'The recruiter is back.', danger: 'yes' } });
  expect(await waitForState(system, caseRef, 'blocked')).toMatchObject({
    facts: { assessmentStatus: 'outdated' },
    warnings: [{ statement: 'The recruiter is back.', partner: expect.stringContaining('Village') }],
  });
  await system.settled();
  expect((await requestFor(system, caseRef, 'leo.liaison')).body.paused).toBe(true);
});
