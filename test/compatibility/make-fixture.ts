/** Stores a small installation through the public API and writes it to FIXTURE_FOLDER. See README.md. */
import { ED25519, encodeVerifierKey, verifierKey } from '@safeguard/audit';
import { SERVICE_CODES } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { Browser, DATABASE_ROLES, SoftwareAuthenticator, until } from '@safeguard/testing';
import { zipSync } from 'fflate';
import { execFileSync } from 'node:child_process';
import { createPublicKey } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { agreedToHandover, baselineCase, caseOf, confirmed, dayFrom, flightToTirana, inState, ready, registered } from '../e2e/cases.js';
import { form, join as acceptInvitation, questionOf } from '../e2e/invited.js';
import { Mesh } from '../e2e/mesh.js';
import { FixtureReferrals, REFERRAL_SETTINGS } from './fixture-referrals.js';
import { storeStaff } from './fixture-staff.js';

const DATABASES = Object.keys(DATABASE_ROLES) as (keyof typeof DATABASE_ROLES)[];
const LOGS = DATABASES.filter((name) => name !== 'intake-keys');
const INDICATORS = {
  ...{ 'wgi-political-stability': 30, 'wgi-rule-of-law': 45, 'tip-tier': 2, 'missing-treaties': 0, 'gender-inequality-index': 0.3 },
  ...{ 'human-development-index': 0.75, 'inform-access-to-health-care': 4, 'inform-risk-class': 'Medium', 'displaced-per-thousand': 2 },
  ...{ 'travel-warning-ca': 1, 'conflicts-looked-up': 'yes', 'disasters-looked-up': 'yes' },
  ...{ 'advisories-looked-up': 'yes', 'suspensions-looked-up': 'yes' },
};
const DOCUMENT = `%PDF-1.7\n% Medical certificate of an invented person\n${' '.repeat(1_000)}%%EOF\n`;
const reasons = 'Written down for the compatibility fixture.';

let mesh: Mesh;
let settings: Readonly<Record<string, string>>;
const data = mkdtempSync(join(tmpdir(), 'safeguard-fixture-'));
beforeAll(async () => {
  for (const name of ['files', 'referrals']) mkdirSync(join(data, name));
  for (const [name, content] of Object.entries(REFERRAL_SETTINGS)) writeFileSync(join(data, 'referrals', name), content);
  mesh = await Mesh.start({
    signIn: true,
    environment: {
      COUNTRY_RISK_DEMONSTRATION: 'false',
      REINTEGRATION_PARTNER_DEMONSTRATION: 'false',
      INTAKE_FILES_FOLDER: join(data, 'files'),
      INTAKE_REFERRAL_FOLDER: join(data, 'referrals'),
    },
    beforeStart: (_, environment) => void (settings = environment),
  });
});
afterAll(async () => {
  await mesh.stop();
  rmSync(data, { recursive: true });
});

async function ok(request: ReturnType<Mesh['get']>) {
  const response = await request;
  if (response.status >= 300) throw new Error(`${response.request.url}: ${JSON.stringify(response.body)}`);
  return response.body;
}
const post = (user: DemoUserName, path: string, body: object = {}) => ok(mesh.send(user, 'post', path, body));
const act = async (user: DemoUserName, caseRef: string, action: string, body: object = {}) =>
  ok(mesh.send(user, 'post', `/api/returns/${caseRef}/${action}`, body, (await caseOf(mesh, caseRef)).body.revision));
const moveTo = (instant: string) => mesh.advance({ minutes: (Date.parse(instant) - mesh.clock.now().getTime()) / 60_000 });
const person = (given: string, family: string, birthDate: string, ageBand = '21-29') => ({
  persons: [{ role: 'principal', ageBand, identity: { names: [{ given, family }], birthDate } }],
});
const record = (kind: string, issuerRole: string, basis = 'shown') => ({
  ...{ kind, issuerRole, basis, outcome: 'favourable' },
  ...{ validFrom: dayFrom(mesh, 0), validUntil: dayFrom(mesh, 29) },
});

async function importIndicators() {
  const today = dayFrom(mesh, 0);
  const table = [
    'country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source',
    ...Object.entries(INDICATORS).map(([code, value]) => `AL,,${code},${value},Compatibility fixture,${today},${today},${today},CC0,test`),
  ].join('\n');
  const preview = await ok(mesh.upload('ana.analyst', '/api/indicator-imports?source=analyst-table', 'text/csv', table));
  await post('anton.analyst', `/api/indicator-imports/${preview.importId}/application`, { loweredSeen: preview.loweredDigest });
}

/** It covers the destination, so every stored review depends on it. */
async function addPublisher(): Promise<string> {
  const scores = 'Country,Score\nAlbania,91\nChile,58\nFiji,37\n';
  const { uploadId } = await ok(mesh.upload('ana.analyst', '/api/publishers/uploads', 'text/csv', scores));
  const { publisherId } = await post('ana.analyst', '/api/publishers', {
    ...{ uploadId, layout: { sheet: '', headerRow: 1, countryColumn: 'A', valueColumn: 'B' } },
    ...{ publisher: 'Invented Institute', title: 'Access to courts', licence: 'CC BY 4.0', address: 'https://institute.example' },
    ...{ dimension: 'D2', direction: 'higher-is-better', scale: { min: 0, max: 100 }, thresholds: { moderate: 60, high: 40, extreme: 20 } },
    ...{ staleAfterMonths: 24, edition: 'first', referenceEnd: dayFrom(mesh, -30) },
  });
  await post('anton.analyst', `/api/publishers/${publisherId}/confirmation`);
  return publisherId;
}

async function vetPartner() {
  const [today, later] = [dayFrom(mesh, 0), dayFrom(mesh, 365)];
  const { partnerId, version } = await post('otto.operator', '/api/partners', {
    ...{ organisation: 'ngo-harbour', name: 'Harbour', status: 'vetted', registrationNumber: 'AL-1', languages: ['sq', 'en'] },
    ...{ vettingExpiresOn: later, registrationExpiresOn: later, dataProtectionUntil: later },
    ...{ codeOfConductOn: today, conflictDeclaredOn: today, childLicensed: true, childPolicy: true, childStaffVetted: true },
    specialisations: ['trafficking', 'children', 'health', 'protection'],
    places: [{ country: 'AL', label: 'House', premises: ['AL-11'] }],
  });
  await ok(mesh.send('odile.operator', 'patch', `/api/partners/${partnerId}`, { status: 'vetted' }, version));
  for (const code of SERVICE_CODES) await post('carla.coordinator', `/api/partners/${partnerId}/services`, { code, places: 30 });
}

async function lawyerSignsIn(caseRef: string) {
  const [browser, device, mail] = [new Browser(), new SoftwareAuthenticator(), 'lea@law.example'];
  await post('olga.officer', '/api/invitations', { roles: ['representative'], organisation: 'law-firm', caseRef, email: mail });
  await acceptInvitation(mesh, { mail, name: 'Lea Lawyer' }, browser, device);
  const page = await browser.navigate(`${mesh.address}/auth/sign-in?issuer=demonstration`);
  const { options, ceremony } = questionOf(await page.response!.text());
  const answer = await browser.open(page.url, form({ ceremony, answer: device.signIn(options, new URL(page.url).origin) }));
  await browser.navigate(new URL(answer.headers.get('location')!, page.url).href, (url) => url === `${mesh.address}/`);
  expect((await browser.open(`${mesh.address}/auth/me`)).status).toBe(200);
}

async function approved(body?: object) {
  const caseRef = await ready(mesh, body);
  await act('olga.officer', caseRef, 'decision', { outcome: 'approve', reasons });
  return caseRef;
}

async function approvedFamily() {
  const facts = { childSituation: 'with-parent', bestInterestsOutcome: 'for-return', childHeard: 'yes' } as const;
  const base = baselineCase(mesh, { facts }) as { evidence: { issuerRole: string }[] };
  const evidence = [
    ...base.evidence.map((each) => (each.issuerRole === 'person' ? { ...each, issuerRole: 'guardian' } : each)),
    ...[record('EV-18', 'panel'), record('EV-21', 'guardian'), record('EV-31', 'nrm-lead')],
  ];
  const mother = await registered(mesh, { ...baselineCase(mesh), ...person('Drita', 'Shembullë', dayFrom(mesh, -28 * 366)) });
  const child = await registered(mesh, { ...base, ...person('Çelik', 'Provë', dayFrom(mesh, -13 * 366), '12-15'), evidence });
  await inState(mesh, child, 'blocked');
  await act('selim.senior', child, 'evidence', { evidence: [{ ...record('EV-34', 'senior-officer', 'issued'), safeguards: ['SG-44'] }] });
  await act('olga.officer', child, 'family', { with: mother, reasons });
  await act('selim.senior', child, 'separation', { parent: mother, separates: false, guardianHeard: 'By telephone, today.', reasons });
  for (const caseRef of [mother, child]) {
    await agreedToHandover(mesh, caseRef);
    await inState(mesh, caseRef, 'awaiting-support');
    await confirmed(mesh, caseRef);
    await inState(mesh, caseRef, 'ready-for-decision');
  }
  await act('olga.officer', mother, 'decision', { outcome: 'approve', reasons });
  await act('olga.officer', child, 'decision', { outcome: 'approve', reasons, answers: [{ code: 'RF-18', text: reasons }] });
  await act('sara.senior', child, 'second-approval', { reasons });
  return { mother, child };
}

/** Notifies the persons and books one flight for them, on the first day of their travel window. */
async function book(hour: number, ...returns: string[]) {
  const notice = { told: ['person', 'guardian', 'representative'], language: 'sq', understood: true, copyHandedOver: true };
  for (const caseRef of returns) await act('olga.officer', caseRef, 'notified', notice);
  return post('olga.officer', '/api/journeys', { legs: [flightToTirana(dayFrom(mesh, 21), hour)], returns });
}

async function checkBeforeDeparture(...returns: string[]) {
  for (const caseRef of returns)
    for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
      await act('olga.officer', caseRef, 'rechecks', { kind, outcome: 'holds' });
}

async function arrive(caseRef: string) {
  await until(async () => (await mesh.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length > 0);
  await post('carla.coordinator', `/api/returns/${caseRef}/arrival`, { condition: 'safe', at: mesh.clock.now().toISOString() });
  await inState(mesh, caseRef, 'arrived');
}

/** Returns each case with the state that it ends in. */
async function storeCases(): Promise<Record<string, [caseRef: string, state: string]>> {
  const followed = await approved();
  await lawyerSignsIn(followed);
  await moveTo((await book(10, followed)).departsAt);
  await checkBeforeDeparture(followed);
  await act('olga.officer', followed, 'departure');
  await mesh.advance({ hours: 2 });
  await arrive(followed);

  await mesh.advance({ days: 12 });
  await importIndicators();
  const [departed, arrived, { mother, child }] = [await approved(), await approved(), await approvedFamily()];
  await book(16, mother, child);
  await moveTo((await book(10, departed, arrived)).departsAt);
  await checkBeforeDeparture(departed, arrived, mother, child);
  for (const caseRef of [departed, arrived]) await act('olga.officer', caseRef, 'departure');
  await mesh.advance({ hours: 2 });
  await arrive(arrived);
  const { items } = await ok(mesh.get('carla.coordinator', '/api/follow-ups'));
  const { followUpId } = items.find((each: { caseRef: string }) => each.caseRef === followed);
  const report = { contact: 'in-person', safety: 'safe', retrafficking: 'none', wish: 'go-on' };
  await post('carla.coordinator', `/api/follow-ups/${followUpId}/report`, report);

  const [suspended, withdrawn, outside] = [await approved(), await ready(mesh), await registered(mesh, baselineCase(mesh))];
  await act('mona.monitor', suspended, 'stop', { reasons });
  await act('olga.officer', withdrawn, 'withdrawal', { by: 'authority', reasons });
  await act('olga.officer', outside, 'departure-outside', { by: 'police', knownThrough: 'representative', account: reasons });

  const samePerson = { ...baselineCase(mesh), ...person('Олена', 'Вигадана', '1999-03-04') };
  const refused = await ready(mesh, samePerson);
  await act('olga.officer', refused, 'decision', { outcome: 'refuse', reasons });

  const [closed, erased] = [await registered(mesh, baselineCase(mesh)), await registered(mesh, baselineCase(mesh))];
  for (const caseRef of [closed, erased]) await act('sara.senior', caseRef, 'closing', { reason: 'transferred', explanation: reasons });
  await post('dina.dpo', `/api/returns/${erased}/erasure`, { reasons });
  await until(async () => (await ok(mesh.get('dina.dpo', '/api/erasures'))).items[0]?.keyDestroyedAt);

  return {
    draft: [await registered(mesh, { ...baselineCase(mesh), draft: true }), 'draft'],
    blocked: [await registered(mesh, baselineCase(mesh, { facts: { threatsReceived: 'yes' } })), 'blocked'],
    awaitingSupport: [await registered(mesh, baselineCase(mesh)), 'awaiting-support'],
    ready: [await ready(mesh), 'ready-for-decision'],
    approved: [await approved(), 'approved'],
    mother: [mother, 'approved'],
    child: [child, 'approved'],
    suspended: [suspended, 'suspended'],
    refused: [refused, 'refused'],
    linkedToRefused: [await registered(mesh, samePerson), 'blocked'],
    withdrawn: [withdrawn, 'withdrawn'],
    departed: [departed, 'departed'],
    departedOutside: [outside, 'departed-outside'],
    arrived: [arrived, 'arrived'],
    inFollowUp: [followed, 'in-follow-up'],
    closed: [closed, 'closed'],
    erased: [erased, 'closed'],
  };
}

/** What a later release must still answer for a case: stored facts and codes, but no wording. */
async function answersFor(caseRef: string, state: string) {
  const { body: view } = await caseOf(mesh, caseRef);
  if (view.state !== state) throw new Error(`not ${state}: ${JSON.stringify(view)}`);
  const fields = ['state', 'revision', 'travelWindow', 'facts', 'persons', 'evidence', 'consents', 'stops', 'party', 'relatedFiles'];
  const identity = await mesh.get('olga.officer', `/api/returns/${caseRef}/identity?purpose=safeguard-review`);
  const reviews = await mesh.get('mona.monitor', `/api/risk-reviews?caseRef=${caseRef}`);
  return {
    caseRef,
    view: Object.fromEntries([...fields, 'review', 'approval', 'draft', 'halts', 'fromReferral'].map((field) => [field, view[field]])),
    identity: { status: identity.status, body: identity.ok ? identity.body : { type: identity.body.type } },
    reviews: reviews.body.items ?? [],
  };
}

/** Whole responses, by a name for the test. */
async function responsesTo(requests: Record<string, [user: DemoUserName, path: string]>) {
  const responses: Record<string, object> = {};
  for (const [name, [user, path]] of Object.entries(requests)) responses[name] = { user, path, body: await ok(mesh.get(user, path)) };
  return responses;
}

/** No dump holds what waits in the broker, and only signed audit entries can be verified. */
async function waitUntilIdle() {
  for (let round = 0; round < 3; round += 1)
    for (const service of LOGS) {
      const unsigned = 'SELECT FROM audit_entry OFFSET (SELECT coalesce(max(size), 0) FROM audit_checkpoint)';
      await until(async () => (await mesh.rows(service, unsigned)).length === 0);
      if (service === 'gateway' || service === 'issuer') continue;
      await until(async () => (await mesh.rows(service, 'SELECT FROM outbox')).length === 0);
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
}

test('makes the fixture', async () => {
  const folder = process.env['FIXTURE_FOLDER']!;
  await importIndicators();
  const publisherId = await addPublisher();
  await vetPartner();
  await post('milan.monitor', '/api/subscriptions', { channel: 'email', address: 'milan@monitors.invalid' });
  const referrals = new FixtureReferrals(mesh);
  await referrals.begin();
  const stored = await storeCases();
  const { linked, held } = await referrals.finish();
  Object.assign(stored, { linkedToReferral: [linked, 'blocked'], heldByReferral: [held, 'blocked'] });
  const notes = `/api/returns/${stored['blocked']![0]}/notes`;
  await post('olga.officer', notes, { kind: 'call', happenedOn: dayFrom(mesh, -1), text: 'Called the shelter in Durrës.\nNo answer.' });
  await post('sara.senior', notes, { kind: 'meeting', text: reasons });
  const headers = { 'content-type': 'application/pdf', 'content-disposition': 'attachment; filename="certificate.pdf"' };
  const { fileId } = await ok(mesh.raw('olga.officer', 'post', `/api/returns/${stored['blocked']![0]}/files`, DOCUMENT, headers));
  await waitUntilIdle();
  const cases: Record<string, object> = {};
  for (const [name, [caseRef, state]] of Object.entries(stored)) cases[name] = await answersFor(caseRef, state);
  const file = (state: string) => `/api/referrals/${referrals.ids[state]}`;
  const responses = await responsesTo({
    ...Object.fromEntries(Object.keys(referrals.ids).map((state) => [`referral "${state}"`, ['ida.identifier', file(state)]])),
    'the compensation claim': ['rita.representative', `${file('confirmed')}/justice`],
    'the link to a return': ['ida.identifier', `${file('confirmed')}/matches`],
    'the unanswered match': ['ida.identifier', `${file('referred')}/matches`],
    'the list of case notes': ['olga.officer', notes],
    'the added publisher': ['ana.analyst', `/api/publishers/${publisherId}`],
  });
  for (const state of Object.keys(referrals.ids)) expect(responses[`referral "${state}"`]).toMatchObject({ body: { state } });
  const officer = await storeStaff({
    DATABASE_URL: mesh.database('issuer').url('issuer_app'),
    ISSUER_KEY_FILE: settings['ISSUER_KEY_FILE']!,
    AUDIT_KEY_FILE: settings['AUDIT_KEY_FILE']!,
  });
  const { items: alerts } = await ok(mesh.get('mona.monitor', '/api/alerts?limit=100'));
  await waitUntilIdle();
  for (const service of ['gateway', 'intake', 'country-risk', 'reintegration-partner', 'notification'] as const)
    await mesh.stopService(service);

  const logs: Record<string, object> = {};
  for (const service of LOGS) {
    const [newest] = await mesh.rows<{ note: string }>(service, 'SELECT note FROM audit_checkpoint ORDER BY size DESC LIMIT 1');
    const key = verifierKey(newest!.note.split('\n')[0]!, ED25519, createPublicKey(readFileSync(settings['AUDIT_KEY_FILE']!)));
    logs[service] = { key: encodeVerifierKey(key), checkpoint: newest!.note };
  }
  const expected = {
    storedAt: mesh.clock.now(),
    cases,
    responses,
    officer,
    file: { fileId, content: DOCUMENT },
    alerts: alerts.map(({ alertId, code, caseRef }: Record<string, unknown>) => ({ alertId, code, caseRef })),
    logs,
  };
  const entries: Record<string, Uint8Array> = {
    'expected.json': Buffer.from(JSON.stringify(expected, null, 2)),
    'keys/person.key': readFileSync(settings['INTAKE_PERSON_KEY_FILE']!),
    'keys/session.key': readFileSync(settings['GATEWAY_SESSION_KEY_FILE']!),
    'keys/issuer.key': readFileSync(settings['ISSUER_KEY_FILE']!),
    'keys/audit.key': readFileSync(settings['AUDIT_KEY_FILE']!),
    'keys/notification.key': Buffer.from(settings['NOTIFICATION_KEYS']!),
  };
  for (const name of readdirSync(data, { recursive: true, encoding: 'utf8' }))
    if (statSync(join(data, name)).isFile()) entries[name] = readFileSync(join(data, name));
  for (const name of DATABASES) {
    // INSERT statements, and none of psql's own commands: any client can load the dump.
    const dump = execFileSync('pg_dump', ['--rows-per-insert=1000', mesh.database(name).superUrl], { encoding: 'utf8', maxBuffer: 1e8 });
    entries[`databases/${name}.sql`] = Buffer.from(dump.replaceAll(/^\\(un)?restrict .*\n/gm, ''));
  }
  writeFileSync(join(folder, 'installation.zip'), zipSync(entries, { level: 9 }));
}, 600_000);
