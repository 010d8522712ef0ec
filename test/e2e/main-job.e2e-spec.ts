import { until } from '@safeguard/testing';
import { baselineCase, caseOf, confirmed, dayFrom, inState, ready, registered, requestFor, takenAway } from './cases.js';
import { Mesh } from './mesh.js';
import { stepByStepAlerts } from './step-by-step-alerts.js';

let mesh: Mesh;
beforeAll(async () => {
  mesh = await Mesh.start();
});
afterAll(() => mesh.stop());

const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
const decide = (caseRef: string, body: object = APPROVE) => mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, body, 1);
const act = (user: Parameters<Mesh['send']>[0], caseRef: string, path: string, body: object) =>
  mesh.send(user, 'post', `/api/returns/${caseRef}/${path}`, body, 1);
const alertsOf = async (user: Parameters<Mesh['get']>[0], caseRef: string): Promise<string[]> =>
  (await mesh.get(user, `/api/alerts?caseRef=${caseRef}&state=open,acknowledged,closed`)).body.items.map(
    (alert: { code: string }) => alert.code,
  );

test('registered, reviewed, supported and only then approved', async () => {
  const caseRef = await registered(mesh, baselineCase(mesh));
  // Neither review nor support is there yet: whoever is quickest is refused.
  expect((await decide(caseRef)).status).toBe(409);

  const waiting = await inState(mesh, caseRef, 'awaiting-support');
  expect(waiting.openSafeguards).toEqual([expect.objectContaining({ code: 'SG-34', effect: 'absolute-bar', standing: 'unanswered' })]);
  expect(waiting.turn).toMatchObject({ whose: 'partner-coordinator' });
  const refused = await decide(caseRef);
  expect(refused).toMatchObject({ status: 409, body: { type: '/problems/not-cleared' } });
  expect(JSON.stringify(refused.body.obstacles)).toContain('SG-34');

  await confirmed(mesh, caseRef);
  await inState(mesh, caseRef, 'ready-for-decision');
  expect((await decide(caseRef)).body).toMatchObject({ state: 'approved' });
  expect(await until(async () => ((await alertsOf('mona.monitor', caseRef)).includes('AL-01') ? 'told' : undefined))).toBe('told');
});

test('who turned 18 on an earlier file is not approved as an adult on a new one, however quick the officer is', async () => {
  const yesterday = dayFrom(mesh, -1).replace('-02-29', '-02-28');
  const identity = {
    names: [{ given: 'Just', family: 'Eighteen' }],
    birthDate: `${Number(yesterday.slice(0, 4)) - 18}${yesterday.slice(4)}`,
  };
  const file = { ...baselineCase(mesh), persons: [{ role: 'principal', identity }] };
  const first = await registered(mesh, file);
  await act('olga.officer', first, 'withdrawal', { by: 'authority', reasons: 'No longer planned by anybody.' });
  await mesh.rows(
    'intake',
    `BEGIN; SET LOCAL session_replication_role = replica;
     UPDATE planned_return SET submitted_at = submitted_at - interval '1 week' WHERE case_ref = '${first}'; COMMIT`,
  );
  const second = await registered(mesh, file);
  await confirmed(mesh, second);
  await inState(mesh, second, 'ready-for-decision');
  expect((await decide(second)).body).toMatchObject({ type: '/problems/not-cleared', obstacles: [{ code: 'G-02' }] });
  expect(await inState(mesh, second, 'blocked')).toMatchObject({ revision: 2, facts: { isChild: 'yes' } });
});

test('what an adult does not want, nobody has to promise: also the partners’ own answer at the decision knows of it', async () => {
  const caseRef = await registered(mesh, baselineCase(mesh));
  const { id, body } = await requestFor(mesh, caseRef);
  const services = body.services.map(({ code }: { code: string }) => code).filter((code: string) => code !== 'SV-16');
  const promise = { services, coversFrom: dayFrom(mesh, 21), coversTo: dayFrom(mesh, 23), caseworker: 'On duty', alternate: 'Alternate' };
  expect((await mesh.send('carla.coordinator', 'post', `/api/support-requests/${id}/confirmation`, promise)).status).toBe(201);
  await act('olga.officer', caseRef, 'service-choices', { service: 'SV-16', choice: 'declined-after-counselling', document: 'Form 7' });
  await inState(mesh, caseRef, 'ready-for-decision');
  expect((await decide(caseRef)).body).toMatchObject({ state: 'approved' });
});

test('the certificate that is missing is asked of a physician by link, and closes what it was missing for', async () => {
  const caseRef = await registered(mesh, baselineCase(mesh, { without: ['EV-17'] }));
  const blocked = await inState(mesh, caseRef, 'blocked');
  expect(blocked.openSafeguards.map(({ code }: { code: string }) => code)).toContain('SG-29');
  // The list says whose turn it is, as the case does.
  const turnOf = async () => (await mesh.get('olga.officer', `/api/returns?q=${caseRef}`)).body.items[0].turnOf as string;
  expect([blocked.turn.whose, await turnOf()]).toEqual(['officer', 'officer']);
  const ask = { kinds: ['EV-17'], issuerRole: 'physician', language: 'sq', email: 'ada@practice.example', dueOn: dayFrom(mesh, 3) };
  expect((await act('olga.officer', caseRef, 'evidence-requests', ask)).status).toBe(201);
  expect([(await caseOf(mesh, caseRef)).body.turn.whose, await turnOf()]).toEqual(['physician', 'physician']);
  const [link = ''] = /\/api\/evidence-links\/\S+/.exec(await mesh.mail.textTo(ask.email)) ?? [];
  const page = await mesh.visitor(link);
  expect([page.status, page.text.includes('Vërtetim i aftësisë për të udhëtuar')]).toEqual([200, true]);
  expect(page.headers['content-security-policy']).toContain("form-action 'self'");

  const file = Buffer.concat([Buffer.from('%PDF-1.7\n'), Buffer.alloc(3_000_000, 32)]);
  const signature = { name: 'Dr. A. Example', body: 'Harbour practice', register: 'MED 1', independent: 'yes', truth: 'yes' };
  const fields = { outcome: 'favourable', date: dayFrom(mesh, 0), ...signature };
  expect((await mesh.visitor(link, { fields, file })).status).toBe(200);
  expect((await mesh.visitor(link, { fields, file })).status).toBe(410);
  await inState(mesh, caseRef, 'awaiting-support');
  expect(await turnOf()).toBe('partner-coordinator');

  const { body: files } = await mesh.get('olga.officer', `/api/returns/${caseRef}/files`);
  const read = await mesh.get('olga.officer', `/api/returns/${caseRef}/files/${files.items[0].fileId}?purpose=safeguard-review&show=true`);
  expect((read.body as Buffer).equals(file)).toBe(true);
  expect(read.headers).toMatchObject({ 'content-type': 'application/pdf', 'x-content-type-options': 'nosniff' });
  expect(read.headers['content-security-policy']).toMatch(/^sandbox; default-src 'none'/);
  const upload = () => mesh.upload('olga.officer', `/api/returns/${caseRef}/files`, 'application/pdf', file);
  const [copy, again] = [await upload(), await upload()];
  expect(copy.body.fileId).not.toBe(files.items[0].fileId);
  expect([again.status, again.body.fileId]).toEqual([201, copy.body.fileId]);
});

test('the partner is shown what it must know and nothing of the person', async () => {
  const given = baselineCase(mesh) as { persons: object[] };
  const identity = {
    names: [{ given: 'Qwzyx', family: 'Vrubel' }],
    birthDate: '2001-02-03',
    numbers: [{ kind: 'passport', number: 'PX99871' }],
  };
  const caseRef = await registered(mesh, { ...given, persons: [{ role: 'principal', identity }] });
  const { body } = await requestFor(mesh, caseRef);
  const shown = JSON.stringify(body);
  for (const hidden of [caseRef, 'Qwzyx', 'Vrubel', '2001-02-03', 'PX99871', 'assisted', 'identificationStatus', 'trafficking'])
    expect(shown).not.toContain(hidden);
  // Nor is any of it outside intake's sealed table.
  for (const service of ['country-risk', 'reintegration-partner', 'notification'] as const) {
    const tables = await mesh.rows<{ name: string }>(
      service,
      "SELECT format('%I', tablename) AS name FROM pg_tables WHERE schemaname = 'public'",
    );
    for (const { name } of tables) {
      const rows = await mesh.rows<{ text: string }>(service, `SELECT t::text AS text FROM ${name} t`);
      expect(rows.filter(({ text }) => /Qwzyx|Vrubel|2001-02-03|PX99871/.test(text))).toEqual([]);
    }
  }
});

test('V-2: a removal before identification is blocked for everybody, and the monitor learns it', async () => {
  const caseRef = await registered(
    mesh,
    baselineCase(mesh, {
      facts: {
        returnBasis: 'forced',
        identificationStatus: 'reasonable-grounds',
        reflectionStatus: 'not-offered',
        detained: 'yes',
        returnDecision: 'issued',
        appealStatus: 'time-limit-running',
      },
    }),
  );
  const blocked = await inState(mesh, caseRef, 'blocked');
  const open = blocked.openSafeguards.map((each: { code: string }) => each.code);
  expect(open).toEqual(expect.arrayContaining(['SG-16', 'SG-18', 'SG-21']));
  for (const user of ['olga.officer', 'sara.senior', 'sonja.senior'] as const) {
    const answer = await mesh.send(user, 'post', `/api/returns/${caseRef}/decision`, APPROVE, 1);
    expect(answer).toMatchObject({ status: 409, body: { type: '/problems/not-cleared' } });
  }
  expect(await until(async () => ((await alertsOf('mona.monitor', caseRef)).includes('AL-02') ? 'told' : undefined))).toBe('told');
  expect((await decide(caseRef, { outcome: 'refuse', reasons: 'Identification is open; protection is due first.' })).body).toMatchObject({
    state: 'refused',
  });
});

test('no approval while country-risk cannot say that its review still stands', async () => {
  const caseRef = await ready(mesh);
  await mesh.stopService('country-risk');
  try {
    const answer = await decide(caseRef);
    expect(answer).toMatchObject({ status: 503, body: { type: '/problems/standing-unknown' } });
    expect(answer.headers['content-type']).toMatch(/^application\/problem\+json/);
    expect((await caseOf(mesh, caseRef)).body.state).toBe('ready-for-decision');
  } finally {
    await mesh.startService('country-risk');
  }
  await mesh.restartService('gateway');
  expect((await decide(caseRef)).body).toMatchObject({ state: 'approved' });
});

test('a partner that she names is kept from her sisters too: from one who has left, one who is registered later, one who is found to be hers', async () => {
  const naming = await registered(mesh, { ...baselineCase(mesh), party: { kind: 'family' } });
  const { partyId } = (await caseOf(mesh, naming)).body.party;
  const abroad = await ready(mesh, { ...baselineCase(mesh), party: { partyId } });
  await takenAway(mesh, abroad);
  const handover = async () => (await mesh.get('carla.coordinator', `/api/returns/${abroad}/handover`)).status;
  expect(await handover()).toBe(200);
  const promised = 'SELECT partner_id AS "partnerId" FROM confirmation WHERE case_ref = $1';
  const [partner] = await mesh.rows<{ partnerId: string }>('reintegration-partner', promised, [abroad]);
  const { id } = await requestFor(mesh, naming);
  expect((await mesh.send('olga.officer', 'post', `/api/support-requests/${id}/bar`, partner)).status).toBe(200);
  await until(async () => (await handover()) === 404);

  const later = await registered(mesh, { ...baselineCase(mesh), party: { partyId } });
  await confirmed(mesh, later, 'celia.coordinator');
  const asked = 'SELECT FROM offer WHERE case_ref = $1 AND partner_id = $2';
  expect(await mesh.rows('reintegration-partner', asked, [later, partner?.partnerId])).toEqual([]);

  const found = await ready(mesh);
  const tie = { with: naming, reasons: 'They are sisters, as both have said.' };
  expect((await mesh.send('olga.officer', 'post', `/api/returns/${found}/family`, tie)).status).toBe(200);
  // Her file holds a partner’s word on her family.
  await inState(mesh, found, 'blocked');
  await until(async () => (await caseOf(mesh, found)).body.openSafeguards.length > 0);
  expect((await caseOf(mesh, found)).body).toMatchObject({ halts: ['papers-in-doubt'], openSafeguards: [{ code: 'SG-34' }] });
});

test('a partner that finds it has a conflict of interest with her loses her sister too, whose approval falls', async () => {
  const hers = await ready(mesh, { ...baselineCase(mesh), party: { kind: 'family' } });
  const sister = await ready(mesh, { ...baselineCase(mesh), party: { partyId: (await caseOf(mesh, hers)).body.party.partyId } });
  expect((await decide(sister)).body).toMatchObject({ state: 'approved' });
  const { id } = await requestFor(mesh, hers);
  await mesh.send('carla.coordinator', 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'conflict-of-interest' });
  await inState(mesh, sister, 'suspended');
  await until(async () => (await mesh.get('carla.coordinator', `/api/returns/${sister}/handover`)).status === 404);
});

test('a bar that intake has not heard of, of a partner that promised nothing, halts for its papers at the signature', async () => {
  const caseRef = await ready(mesh);
  const bar = `UPDATE support_case SET barred_partners = ARRAY(SELECT partner_id FROM partner WHERE organisation = 'ngo-lighthouse') WHERE case_ref = $1`;
  await mesh.rows('reintegration-partner', bar, [caseRef]);
  expect((await decide(caseRef)).body).toMatchObject({ status: 409, obstacles: [{ code: 'papers-in-doubt' }] });
  expect((await caseOf(mesh, caseRef)).body).toMatchObject({ state: 'blocked', halts: ['papers-in-doubt'] });
});

test('a partner that withdraws after approval suspends it; nothing but a person brings it back', async () => {
  const caseRef = await ready(mesh);
  await decide(caseRef);
  const { id } = await requestFor(mesh, caseRef);
  const withdrawn = await mesh.send('carla.coordinator', 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'capacity' });
  expect(withdrawn.status).toBeLessThan(300);
  await inState(mesh, caseRef, 'suspended');
  expect((await act('olga.officer', caseRef, 'departure', {})).status).toBe(409);
  expect(await until(async () => ((await alertsOf('olga.officer', caseRef)).includes('AL-07') ? 'told' : undefined))).toBe('told');
  await confirmed(mesh, caseRef, 'celia.coordinator');
  await until(async () => ((await caseOf(mesh, caseRef)).body.openSafeguards.length === 0 ? 'covered' : undefined));
  expect((await caseOf(mesh, caseRef)).body.state).toBe('suspended');
  const reasons = 'Another partner confirmed the same services and dates.';
  const reconfirm = async (revision: number) =>
    (await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/reconfirmation`, { reasons }, revision)).body;
  // The reception plan on file names people of the first.
  expect(await reconfirm(1)).toMatchObject({ obstacles: [{ code: 'another-partner' }, { code: 'EV-22' }] });
  const { evidence } = baselineCase(mesh) as { evidence: { kind: string }[] };
  const plan = evidence.filter(({ kind }) => kind === 'EV-22').map((each) => ({ ...each, validFrom: dayFrom(mesh, 0) }));
  expect((await act('olga.officer', caseRef, 'evidence', { evidence: plan })).status).toBe(201);
  await until(async () => (await caseOf(mesh, caseRef)).body.turn.about === 'reconfirmation');
  expect(await reconfirm(2)).toMatchObject({ state: 'approved' });
});

test('a non-return advisory reaches an approved return by itself', async () => {
  const caseRef = await registered(
    mesh,
    baselineCase(mesh, { facts: { destinationCountry: 'MD', destinationRegion: 'MD-CU', languages: ['ro'] } }),
  );
  await inState(mesh, caseRef, 'awaiting-support');
  await confirmed(mesh, caseRef);
  await inState(mesh, caseRef, 'ready-for-decision');
  await decide(caseRef);
  const event = { country: 'MD', flag: 'nonReturnAdvisory', value: 'yes', source: 'invented for this test', from: dayFrom(mesh, 0) };
  expect((await mesh.send('ana.analyst', 'post', '/api/country-events', event)).status).toBeLessThan(300);
  const suspended = await inState(mesh, caseRef, 'suspended');
  expect(suspended.openSafeguards.map((each: { code: string }) => each.code)).toContain('SG-13');
});

test('an objection by the monitor blocks at once', async () => {
  const caseRef = await ready(mesh);
  const lodged = await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, {
    grounds: 'The region is not safe for this person.',
  });
  expect(lodged.status).toBeLessThan(300);
  expect((await decide(caseRef)).status).toBe(409);
  expect((await caseOf(mesh, caseRef)).body).toMatchObject({ state: 'blocked', reasons: expect.arrayContaining(['G-07']) });
});

describe('alerts while a case is entered', () => stepByStepAlerts(() => mesh));
