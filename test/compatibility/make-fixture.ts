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
import {
  consentToHandover,
  baselineCase,
  caseOf,
  confirmAllServices,
  dayFrom,
  flightToTirana,
  waitForState,
  createReadyCase,
  registerCase,
  requestFor,
} from '../e2e/cases.js';
import { form, join as acceptInvitation, passkeyChallengeOf } from '../e2e/invitations.js';
import { TestSystem } from '../e2e/test-system.js';
import { FixtureAssessments } from './fixture-assessments.js';
import { CONTACTS, FixtureComplaints } from './fixture-complaints.js';
import { downloadDecisionRecord } from './fixture-decision-record.js';
import { AUTHORITY_STATES, storeGermanCase } from './fixture-german-case.js';
import { FixtureMission } from './fixture-mission.js';
import { setFundingTerms, storePlan } from './fixture-plan.js';
import { FixtureReferrals, REFERRAL_SETTINGS } from './fixture-referrals.js';
import { storeRegisters } from './fixture-register.js';
import { actOn, responseTo } from './fixture-responses.js';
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

let system: TestSystem;
let settings: Readonly<Record<string, string>>;
const data = mkdtempSync(join(tmpdir(), 'safeguard-fixture-'));
beforeAll(async () => {
  for (const name of ['files', 'referrals']) mkdirSync(join(data, name));
  for (const [name, content] of Object.entries(REFERRAL_SETTINGS)) writeFileSync(join(data, 'referrals', name), content);
  writeFileSync(join(data, 'contacts.yaml'), CONTACTS);
  system = await TestSystem.start({
    signIn: true,
    environment: {
      COUNTRY_RISK_DEMONSTRATION: 'false',
      COUNTRY_RISK_AUTHORITY_STATES: AUTHORITY_STATES,
      REINTEGRATION_PARTNER_DEMONSTRATION: 'false',
      INTAKE_CONTACTS_FILE: join(data, 'contacts.yaml'),
      INTAKE_FILES_FOLDER: join(data, 'files'),
      INTAKE_REFERRAL_FOLDER: join(data, 'referrals'),
    },
    beforeStart: (_, environment) => void (settings = environment),
  });
});
afterAll(async () => {
  await system.stop();
  rmSync(data, { recursive: true });
});

async function ok(request: ReturnType<TestSystem['get']>) {
  const response = await request;
  if (response.status >= 300) throw new Error(`${response.request.url}: ${JSON.stringify(response.body)}`);
  return response.body;
}
const post = (user: DemoUserName, path: string, body: object = {}) => ok(system.send(user, 'post', path, body));
const act = (user: DemoUserName, caseRef: string, action: string, body: object = {}) => actOn(system, user, caseRef, action, body);
const moveTo = (instant: string) => system.advance({ minutes: (Date.parse(instant) - system.clock.now().getTime()) / 60_000 });
const person = (given: string, family: string, birthDate: string, ageBand = '21-29') => ({
  persons: [{ role: 'principal', ageBand, identity: { names: [{ given, family }], birthDate } }],
});
const record = (kind: string, issuerRole: string, basis = 'shown') => ({
  ...{ kind, issuerRole, basis, outcome: 'favourable' },
  ...{ validFrom: dayFrom(system, 0), validUntil: dayFrom(system, 29) },
});

async function importIndicators() {
  const today = dayFrom(system, 0);
  const table = [
    'country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source',
    ...Object.entries(INDICATORS).map(([code, value]) => `AL,,${code},${value},Compatibility fixture,${today},${today},${today},CC0,test`),
  ].join('\n');
  const preview = await ok(system.upload('ana.analyst', '/api/indicator-imports?source=analyst-table', 'text/csv', table));
  await post('anton.analyst', `/api/indicator-imports/${preview.importId}/application`, { loweredSeen: preview.loweredDigest });
}

/** Adds a publisher that covers the destination, so that every stored review depends on it. */
async function addPublisher(): Promise<string> {
  const scores = 'Country,Score\nAlbania,91\nChile,58\nFiji,37\n';
  const { uploadId } = await ok(system.upload('ana.analyst', '/api/publishers/uploads', 'text/csv', scores));
  const { publisherId } = await post('ana.analyst', '/api/publishers', {
    ...{ uploadId, layout: { sheet: '', headerRow: 1, countryColumn: 'A', valueColumn: 'B' } },
    ...{ publisher: 'Invented Institute', title: 'Access to courts', licence: 'CC BY 4.0', address: 'https://institute.example' },
    ...{ dimension: 'D2', direction: 'higher-is-better', scale: { min: 0, max: 100 }, thresholds: { moderate: 60, high: 40, extreme: 20 } },
    ...{ staleAfterMonths: 24, edition: 'first', referenceEnd: dayFrom(system, -30) },
  });
  await post('anton.analyst', `/api/publishers/${publisherId}/confirmation`);
  return publisherId;
}

async function vetPartner(organisation: string, name: string, coordinator: DemoUserName) {
  const [today, later] = [dayFrom(system, 0), dayFrom(system, 365)];
  const { partnerId, version } = await post('otto.operator', '/api/partners', {
    ...{ organisation, name, status: 'vetted', registrationNumber: `AL-${name}`, languages: ['sq', 'en'] },
    ...{ vettingExpiresOn: later, registrationExpiresOn: later, dataProtectionUntil: later },
    ...{ codeOfConductOn: today, conflictDeclaredOn: today, childLicensed: true, childPolicy: true, childStaffVetted: true },
    specialisations: ['trafficking', 'children', 'health', 'protection'],
    places: [{ country: 'AL', label: 'House', premises: ['AL-11'] }],
  });
  await ok(system.send('odile.operator', 'patch', `/api/partners/${partnerId}`, { status: 'vetted' }, version));
  for (const code of SERVICE_CODES) await post(coordinator, `/api/partners/${partnerId}/services`, { code, places: 40 });
}

async function lawyerSignsIn(caseRef: string) {
  const [browser, device, mail] = [new Browser(), new SoftwareAuthenticator(), 'lea@law.example'];
  await post('olga.officer', '/api/invitations', { roles: ['representative'], organisation: 'law-firm', caseRef, email: mail });
  await acceptInvitation(system, { mail, name: 'Lea Lawyer' }, browser, device);
  const page = await browser.navigate(`${system.address}/auth/sign-in?issuer=demonstration`);
  const { options, ceremony } = passkeyChallengeOf(await page.response!.text());
  const answer = await browser.open(page.url, form({ ceremony, answer: device.signIn(options, new URL(page.url).origin) }));
  await browser.navigate(new URL(answer.headers.get('location')!, page.url).href, (url) => url === `${system.address}/`);
  expect((await browser.open(`${system.address}/auth/me`)).status).toBe(200);
}

async function approved(body?: object) {
  const caseRef = await createReadyCase(system, body);
  await act('olga.officer', caseRef, 'decision', { outcome: 'approve', reasons });
  return caseRef;
}

/** Creates an approved forced return. */
async function approvedForced() {
  const facts = { returnBasis: 'forced', returnDecision: 'enforceable', appealStatus: 'exhausted' } as const;
  const base = baselineCase(system, { facts }) as { evidence: object[] };
  return approved({ ...base, evidence: [...base.evidence, record('EV-02', 'counsellor'), record('EV-10', 'lawyer')] });
}

async function approvedFamily() {
  const facts = { childSituation: 'with-parent', bestInterestsOutcome: 'for-return', childHeard: 'yes' } as const;
  const base = baselineCase(system, { facts }) as { evidence: { issuerRole: string }[] };
  const evidence = [
    ...base.evidence.map((each) => (each.issuerRole === 'person' ? { ...each, issuerRole: 'guardian' } : each)),
    ...[record('EV-18', 'panel'), record('EV-21', 'guardian'), record('EV-31', 'nrm-lead')],
  ];
  const mother = await registerCase(system, { ...baselineCase(system), ...person('Drita', 'Shembullë', dayFrom(system, -28 * 366)) });
  const child = await registerCase(system, { ...base, ...person('Çelik', 'Provë', dayFrom(system, -13 * 366), '12-15'), evidence });
  await waitForState(system, child, 'blocked');
  await act('selim.senior', child, 'evidence', { evidence: [{ ...record('EV-34', 'senior-officer', 'issued'), safeguards: ['SG-44'] }] });
  await act('olga.officer', child, 'family', { with: mother, reasons });
  await act('selim.senior', child, 'separation', { parent: mother, separates: false, guardianHeard: 'By telephone, today.', reasons });
  for (const caseRef of [mother, child]) {
    await consentToHandover(system, caseRef);
    await waitForState(system, caseRef, 'awaiting-support');
    await confirmAllServices(system, caseRef);
    await waitForState(system, caseRef, 'ready-for-decision');
  }
  await act('olga.officer', mother, 'decision', { outcome: 'approve', reasons });
  await act('olga.officer', child, 'decision', { outcome: 'approve', reasons, answers: [{ code: 'RF-18', text: reasons }] });
  await act('sara.senior', child, 'second-approval', { reasons });
  return { mother, child };
}

async function refusedWithOutcome() {
  const caseRef = await createReadyCase(system);
  await act('olga.officer', caseRef, 'decision', { outcome: 'refuse', reasons, referForProtection: true });
  await act('olga.officer', caseRef, 'notified', { told: ['person'], language: 'sq', understood: true, copyHandedOver: true });
  await act('olga.officer', caseRef, 'protection-outcome', { outcome: 'residence-permit', reasons });
  return caseRef;
}

/** A partner withdraws from one return for safety. It declines another, which is approved once a second partner has confirmed. */
async function storeSafetyAnswers(): Promise<Record<string, [caseRef: string, state: string]>> {
  const withdrawn = await createReadyCase(system);
  const declined = await registerCase(system, baselineCase(system));
  await post('carla.coordinator', `/api/support-requests/${(await requestFor(system, withdrawn)).id}/withdrawal`, { reason: 'safety' });
  await post('carla.coordinator', `/api/support-requests/${(await requestFor(system, declined)).id}/decline`, { reason: 'safety' });
  await vetPartner('ngo-lighthouse', 'Lighthouse', 'celia.coordinator');
  await confirmAllServices(system, declined, 'celia.coordinator');
  await waitForState(system, declined, 'ready-for-decision');
  await act('olga.officer', declined, 'decision', { outcome: 'approve', reasons });
  return { declinedForSafety: [declined, 'approved'], withdrawnForSafety: [withdrawn, 'awaiting-support'] };
}

/** Notifies the persons and books one flight for them, on the first day of their travel window. */
async function book(hour: number, ...returns: string[]) {
  const notice = { told: ['person', 'guardian', 'representative'], language: 'sq', understood: true, copyHandedOver: true };
  for (const caseRef of returns) await act('olga.officer', caseRef, 'notified', notice);
  return post('olga.officer', '/api/journeys', { legs: [flightToTirana(dayFrom(system, 21), hour)], returns });
}

async function checkBeforeDeparture(...returns: string[]) {
  for (const caseRef of returns)
    for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
      await act('olga.officer', caseRef, 'rechecks', { kind, outcome: 'holds' });
}

async function arrive(caseRef: string) {
  await until(async () => (await system.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length > 0);
  await post('carla.coordinator', `/api/returns/${caseRef}/arrival`, { condition: 'safe', at: system.clock.now().toISOString() });
  await waitForState(system, caseRef, 'arrived');
}

/** Returns each case with the state that it ends in. */
async function storeCases(mission: FixtureMission): Promise<Record<string, [caseRef: string, state: string]>> {
  const followed = await approved();
  await lawyerSignsIn(followed);
  await moveTo((await book(10, followed)).departsAt);
  await checkBeforeDeparture(followed);
  await act('olga.officer', followed, 'departure');
  await system.advance({ hours: 2 });
  await arrive(followed);

  await system.advance({ days: 12 });
  await importIndicators();
  const [departed, arrived, { mother, child }] = [await approved(), await approved(), await approvedFamily()];
  await book(16, mother, child);
  const journey = await book(10, departed, arrived);
  await mission.open(journey.journeyId);
  await moveTo(journey.departsAt);
  await checkBeforeDeparture(departed, arrived, mother, child);
  for (const caseRef of [departed, arrived]) await act('olga.officer', caseRef, 'departure');
  await system.advance({ hours: 2 });
  await arrive(arrived);
  await mission.report(departed);
  const { items } = await ok(system.get('carla.coordinator', '/api/follow-ups'));
  const { followUpId } = items.find((each: { caseRef: string }) => each.caseRef === followed);
  const report = { contact: 'in-person', safety: 'safe', retrafficking: 'none', wish: 'go-on' };
  await post('carla.coordinator', `/api/follow-ups/${followUpId}/report`, report);

  const [suspended, withdrawn, outside] = [
    await approved(),
    await createReadyCase(system),
    await registerCase(system, baselineCase(system)),
  ];
  await act('mona.monitor', suspended, 'stop', { reasons });
  await act('olga.officer', withdrawn, 'withdrawal', { by: 'authority', reasons });
  await act('olga.officer', outside, 'departure-outside', { by: 'police', knownThrough: 'representative', account: reasons });

  const samePerson = { ...baselineCase(system), ...person('Олена', 'Вигадана', '1999-03-04') };
  const refused = await createReadyCase(system, samePerson);
  await act('olga.officer', refused, 'decision', { outcome: 'refuse', reasons });

  const [closed, erased] = [await registerCase(system, baselineCase(system)), await registerCase(system, baselineCase(system))];
  for (const caseRef of [closed, erased]) await act('sara.senior', caseRef, 'closing', { reason: 'transferred', explanation: reasons });
  await post('dina.dpo', `/api/returns/${erased}/erasure`, { reasons });
  await until(async () => (await ok(system.get('dina.dpo', '/api/erasures'))).items[0]?.keyDestroyedAt);

  return {
    draft: [await registerCase(system, { ...baselineCase(system), draft: true }), 'draft'],
    blocked: [await registerCase(system, baselineCase(system, { facts: { threatsReceived: 'yes' } })), 'blocked'],
    awaitingSupport: [await registerCase(system, baselineCase(system)), 'awaiting-support'],
    ready: [await createReadyCase(system), 'ready-for-decision'],
    approved: [await approved(), 'approved'],
    forced: [await approvedForced(), 'approved'],
    mother: [mother, 'approved'],
    child: [child, 'approved'],
    suspended: [suspended, 'suspended'],
    refused: [refused, 'refused'],
    linkedToRefused: [await registerCase(system, samePerson), 'blocked'],
    withdrawn: [withdrawn, 'withdrawn'],
    departed: [departed, 'departed'],
    departedOutside: [outside, 'departed-outside'],
    arrived: [arrived, 'arrived'],
    inFollowUp: [followed, 'in-follow-up'],
    closed: [closed, 'closed'],
    erased: [erased, 'closed'],
  };
}

/** Returns what a later release's API must still return for a case: stored facts and codes, but no wording. */
async function answersFor(caseRef: string, state: string) {
  const { body: view } = await caseOf(system, caseRef);
  if (view.state !== state) throw new Error(`not ${state}: ${JSON.stringify(view)}`);
  const fields = ['state', 'revision', 'travelWindow', 'facts', 'persons', 'evidence', 'consents', 'stops', 'party', 'relatedFiles'];
  const identity = await system.get('olga.officer', `/api/returns/${caseRef}/identity?purpose=safeguard-review`);
  const reviews = await system.get('mona.monitor', `/api/risk-reviews?caseRef=${caseRef}`);
  return {
    caseRef,
    view: Object.fromEntries(
      [...fields, 'review', 'approval', 'draft', 'halts', 'fromReferral', 'afterRefusal'].map((field) => [field, view[field]]),
    ),
    identity: { status: identity.status, body: identity.ok ? identity.body : { type: identity.body.type } },
    reviews: reviews.body.items ?? [],
  };
}

/** Returns the whole responses to these requests, keyed by a name for the test. */
async function responsesTo(requests: Record<string, [user: DemoUserName, path: string]>) {
  const responses: Record<string, object> = {};
  for (const [name, [user, path]] of Object.entries(requests)) responses[name] = await responseTo(system, user, path);
  return responses;
}

/** Waits until the services are idle, because a dump omits messages queued in the broker, and only signed audit entries can be verified. */
async function waitUntilIdle() {
  for (let round = 0; round < 3; round += 1)
    for (const service of LOGS) {
      const unsigned = 'SELECT FROM audit_entry OFFSET (SELECT coalesce(max(size), 0) FROM audit_checkpoint)';
      await until(async () => (await system.rows(service, unsigned)).length === 0);
      if (service === 'gateway' || service === 'issuer') continue;
      await until(async () => (await system.rows(service, 'SELECT FROM outbox')).length === 0);
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
}

test('generates the compatibility fixture', async () => {
  const folder = process.env['FIXTURE_FOLDER']!;
  await importIndicators();
  const publisherId = await addPublisher();
  await vetPartner('ngo-harbour', 'Harbour', 'carla.coordinator');
  await post('milan.monitor', '/api/subscriptions', { channel: 'email', address: 'milan@monitors.invalid' });
  await setFundingTerms(system);
  const [referrals, complaints, mission] = [new FixtureReferrals(system), new FixtureComplaints(system), new FixtureMission(system)];
  await referrals.begin();
  const stored = await storeCases(mission);
  const plan = await storePlan(system, stored['arrived']![0]);
  const registers = await storeRegisters(system);
  for (const [name, caseRef] of Object.entries(registers.caseRefs)) {
    await waitForState(system, caseRef, 'blocked');
    stored[name] = [caseRef, 'blocked'];
  }
  stored['stoppedByCard'] = [await approved(), 'suspended'];
  await complaints.store(stored['stoppedByCard'][0]);
  const assessments = new FixtureAssessments(system);
  Object.assign(stored, await assessments.store());
  stored['refusedWithOutcome'] = [await refusedWithOutcome(), 'refused'];
  const germanCase = await storeGermanCase(system);
  Object.assign(stored, await storeSafetyAnswers());
  const { linked, held } = await referrals.finish();
  Object.assign(stored, { linkedToReferral: [linked, 'blocked'], heldByReferral: [held, 'blocked'] });
  const notes = `/api/returns/${stored['blocked']![0]}/notes`;
  await post('olga.officer', notes, { kind: 'call', happenedOn: dayFrom(system, -1), text: 'Called the shelter in Durrës.\nNo answer.' });
  await post('sara.senior', notes, { kind: 'meeting', text: reasons });
  const headers = { 'content-type': 'application/pdf', 'content-disposition': 'attachment; filename="certificate.pdf"' };
  const { fileId } = await ok(system.raw('olga.officer', 'post', `/api/returns/${stored['blocked']![0]}/files`, DOCUMENT, headers));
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
    DATABASE_URL: system.database('issuer').url('issuer_app'),
    ISSUER_KEY_FILE: settings['ISSUER_KEY_FILE']!,
    AUDIT_KEY_FILE: settings['AUDIT_KEY_FILE']!,
  });
  const subjects = { complaints: await complaints.expected(), mission: await mission.expected(), plan, registers: registers.expected };
  const assessed = await assessments.expected();
  const german = await germanCase();
  await waitUntilIdle();
  const decisionRecord = await downloadDecisionRecord(system, stored['assessed']![0]);
  const { items: alerts } = await ok(system.get('mona.monitor', '/api/alerts?limit=100'));
  await waitUntilIdle();
  for (const service of ['gateway', 'intake', 'country-risk', 'reintegration-partner', 'notification'] as const)
    await system.stopService(service);

  const logs: Record<string, object> = {};
  for (const service of LOGS) {
    const [newest] = await system.rows<{ note: string }>(service, 'SELECT note FROM audit_checkpoint ORDER BY size DESC LIMIT 1');
    const key = verifierKey(newest!.note.split('\n')[0]!, ED25519, createPublicKey(readFileSync(settings['AUDIT_KEY_FILE']!)));
    logs[service] = { key: encodeVerifierKey(key), checkpoint: newest!.note };
  }
  const expected = {
    storedAt: system.clock.now(),
    cases,
    responses,
    ...subjects,
    assessments: assessed,
    german,
    settings: { COUNTRY_RISK_AUTHORITY_STATES: AUTHORITY_STATES },
    officer,
    file: { fileId, content: DOCUMENT },
    alerts: alerts.map(({ alertId, code, caseRef }: Record<string, unknown>) => ({ alertId, code, caseRef })),
    logs,
  };
  const entries: Record<string, Uint8Array> = {
    'expected.json': Buffer.from(JSON.stringify(expected, null, 2)),
    ...registers.files,
    ...decisionRecord,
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
    const dump = execFileSync('pg_dump', ['--rows-per-insert=1000', system.database(name).superUrl], { encoding: 'utf8', maxBuffer: 1e8 });
    entries[`databases/${name}.sql`] = Buffer.from(dump.replaceAll(/^\\(un)?restrict .*\n/gm, ''));
  }
  writeFileSync(join(folder, 'installation.zip'), zipSync(entries, { level: 9 }));
});
