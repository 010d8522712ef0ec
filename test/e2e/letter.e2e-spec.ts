import { until } from '@safeguard/testing';
import { agreedToHandover, baselineCase, changedByTwo, confirmed, inState, ready, registered, requestFor } from './cases.js';
import { Mesh } from './mesh.js';

let mesh: Mesh;
beforeAll(async () => {
  mesh = await Mesh.start({ environment: { NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org' } });
});
afterAll(() => mesh.stop());

test('a partner says yes from its mailbox and changes its mind: the return is suspended by itself, and others are asked', async () => {
  const { body: partners } = await mesh.get('otto.operator', '/api/partners');
  const harbour = (partners.items as { partnerId: string; organisation: string; version: number }[]).find(
    ({ organisation }) => organisation === 'ngo-harbour',
  )!;
  const contact = { contactEmail: 'desk@harbour.example', languages: ['sq', 'en'] };
  await changedByTwo(mesh, harbour, contact);

  const caseRef = await registered(mesh, baselineCase(mesh));
  await inState(mesh, caseRef, 'awaiting-support');
  const letter = await until(() => mesh.mail.mails[0], 20_000, 'the letter');
  expect(letter.text).toContain('Shqipëri');
  const [, path] = /https:\/\/safeguard\.example\.org(\/api\/answers\/\S+)/.exec(letter.text!)!;
  const page = await mesh.visitor(path!);
  expect({ status: page.status, policy: page.headers['content-security-policy'] }).toEqual({
    status: 200,
    policy: expect.stringContaining("form-action 'self'"),
  });
  const yes = { fields: { act: 'confirm' } };
  expect((await mesh.visitor(path!, yes)).status).toBe(200);
  expect((await mesh.visitor(path!, yes)).status).toBe(410);
  await inState(mesh, caseRef, 'ready-for-decision');
  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  expect((await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, 1)).body).toMatchObject({
    state: 'approved',
  });

  const { id } = await requestFor(mesh, caseRef);
  expect((await mesh.send('carla.coordinator', 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'safety' })).status).toBe(200);
  await inState(mesh, caseRef, 'suspended');
  await requestFor(mesh, caseRef, 'celia.coordinator');

  // Not only its own word: a partner that may not work any more takes its promises with it.
  const another = await ready(mesh);
  expect((await mesh.send('olga.officer', 'post', `/api/returns/${another}/decision`, approve, 1)).body.state).toBe('approved');
  const { version } = (await mesh.get('otto.operator', `/api/partners/${harbour.partnerId}`)).body as { version: number };
  const suspended = await mesh.send('otto.operator', 'patch', `/api/partners/${harbour.partnerId}`, { status: 'suspended' }, version);
  expect(suspended.status).toBe(200);
  await inState(mesh, another, 'suspended');
  await requestFor(mesh, another, 'celia.coordinator');

  // Nor does it have to have promised anything: a paper that names no partner may be its.
  const later = await registered(mesh, baselineCase(mesh));
  await agreedToHandover(mesh, later);
  await confirmed(mesh, later, 'celia.coordinator');
  await inState(mesh, later, 'ready-for-decision');
  const refused = await mesh.send('olga.officer', 'post', `/api/returns/${later}/decision`, approve, 1);
  expect(refused.body.obstacles).toMatchObject([{ code: 'papers-in-doubt' }]);

  // The link opens what is there for whoever has it: nobody else keeps it, and nothing that is stored or shown holds it.
  const secret = path!.split('.').at(-1)!;
  for (const service of ['reintegration-partner', 'notification'] as const) {
    const [{ found }] = (await mesh.rows<{ found: number }>(
      service,
      `SELECT count(*)::integer AS found FROM information_schema.tables t
       WHERE t.table_schema = 'public' AND t.table_type = 'BASE TABLE'
         AND query_to_xml(format('SELECT * FROM %I', t.table_name), true, true, '')::text LIKE '%' || $1 || '%'`,
      [secret],
    )) as [{ found: number }];
    expect({ service, found }).toEqual({ service, found: 0 });
  }
}, 120_000);
