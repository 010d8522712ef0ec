import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { baselineEvidence, baselineFacts, Browser, dumpOf, SIGNED, until } from '@safeguard/testing';
import pg from 'pg';
import { dataFolder } from '../../deploy/local/servers/postgres.mjs';
import { RunningSystem } from '../faults/running-system.js';
import type { Part } from '../faults/running-system.js';
import { writeAssessmentCanaries } from './assessment-canary.js';
import { writeEnquiryCanaries } from './enquiry-canary.js';
import { writeMissionCanaries } from './mission-canary.js';
import { writeEvidenceCanaries } from './evidence-canary.js';
import { writeExternalUserCanaries } from './external-user-canary.js';
import { writeComplaintCanaries } from './complaints.js';
import { readAsMonitor } from './monitor-reads.js';
import { fillPlan } from './plans.js';
import { writeReferralCanaries } from './referral-canary.js';
import { SECRET_LOCATIONS, secretsOfRun } from './secrets-of-run.js';
import { encodingsOf, tracesBelow } from './traces.js';

/** Canary values that occur in no language or numbering. Finding one anywhere means that personal data leaked there. */
const CANARY_TEXT = 'zqxjkvbwyp';
const NUMBER = '7391846205';
const BORN = '1931-02-17';
/** The mailbox name of external recipients. It may appear only in the e-mails sent to them. */
const MAILBOX = 'vqhzkxjwgf';
/** An authority's own file number, which is not secret. Finding it proves that the search can read the stored data. */
const PUBLIC_FILE_NUMBER = 'openfilenumber';
const CASES = process.env['TEST_FULL'] === '1' ? 100 : 4;
const SERVICES: readonly Part[] = ['gateway', 'intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer'];

/**
 * Disables compression, which would hide canaries in values above two kilobytes, including rows that are soon deleted. Locks one table at a
 * time, to avoid deadlocks with the running services.
 */
const DISABLE_COMPRESSION = `
DO $$ DECLARE long record; BEGIN
  FOR long IN SELECT a.attrelid::regclass AS name, a.attname AS part FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid
               WHERE c.relkind = 'r' AND c.relnamespace = 'public'::regnamespace AND a.attstorage = 'x' AND NOT a.attisdropped
  LOOP EXECUTE format('ALTER TABLE %s ALTER %I SET STORAGE EXTERNAL', long.name, long.part); COMMIT; END LOOP;
END $$`;

test('the search finds a value in every supported encoding', () => {
  const folder = mkdtempSync(join(tmpdir(), 'traces-'));
  mkdirSync(join(folder, 'below'));
  const around = (bytes: Buffer): Buffer => Buffer.concat([Buffer.from('{"a":"'), bytes, Buffer.from('"}')]);
  for (const [name, bytes] of encodingsOf(CANARY_TEXT)) writeFileSync(join(folder, 'below', name), around(bytes));
  for (const before of [7, 8, 9])
    writeFileSync(
      join(folder, `sentence${String(before)}`),
      Buffer.from(`${'.'.repeat(before)}${CANARY_TEXT} and more`).toString('base64'),
    );
  // The value's first byte is the last byte of an all-zero block.
  writeFileSync(join(folder, 'after-nothing'), Buffer.concat([Buffer.alloc(8_191), Buffer.from(CANARY_TEXT, 'utf16le').swap16()]));
  const found = tracesBelow(folder, [CANARY_TEXT])
    .map(({ file }) => file)
    .join('\n');
  for (const name of [...encodingsOf(CANARY_TEXT).keys(), 'sentence7', 'sentence8', 'sentence9', 'after-nothing'])
    expect(found).toContain(name);
  writeFileSync(join(folder, 'harmless'), 'nothing here');
  expect(found).not.toContain('harmless');
  rmSync(folder, { recursive: true });
});

describe('a full run leaks no personal value and no secret', () => {
  let system: RunningSystem;
  const answers: string[] = [];
  /** The bearer secrets that were issued: tokens, cookies, codes and links. */
  const bearers = new Map<string, string>();
  let databases: readonly string[];
  beforeAll(async () => {
    system = await RunningSystem.start({ env: { LOG_LEVEL: 'debug', REINTEGRATION_PARTNER_DEMONSTRATION_PLACES: '5000' } });
    const { rows } = await sql<{ name: string }>('postgres', 'SELECT datname AS name FROM pg_database WHERE NOT datistemplate');
    databases = rows.map(({ name }) => name);
    for (const name of databases) await sql(name, DISABLE_COMPRESSION);
  });
  afterAll(() => (system as RunningSystem | undefined)?.remove());

  async function sql<T extends pg.QueryResultRow>(database: string, text: string): Promise<pg.QueryResult<T>> {
    const client = new pg.Client({ connectionString: system.databaseUrl(database) });
    await client.connect();
    try {
      return await client.query<T>(text);
    } finally {
      await client.end();
    }
  }

  // Generates distinct family names. People with similar names and birth dates would be put on hold as one person, and their support
  // requests paused.
  const familyName = (n: number): string =>
    String.fromCharCode(
      ...createHash('sha256')
        .update(String(n))
        .digest()
        .subarray(0, 10)
        .map((byte) => 97 + (byte % 26)),
    ) + CANARY_TEXT;
  const person = (n: number): object => ({
    names: [{ given: CANARY_TEXT, family: familyName(n) }],
    birthDate: n === 0 || n > CASES ? BORN : new Date(Date.parse(BORN) + n * 123 * 86_400_000).toISOString().slice(0, 10),
    birthPlace: CANARY_TEXT,
    numbers: [{ kind: 'passport', number: `${NUMBER}${String(n)}` }],
    documents: [{ kind: 'travel-document', number: `X${NUMBER}${String(n)}` }],
    contact: {
      emails: [`${CANARY_TEXT}@example.org`],
      phones: [`+${NUMBER}`],
      address: `1 ${CANARY_TEXT} street`,
      safeWay: `ask for ${CANARY_TEXT}`,
    },
  });

  /** Signs in as a browser does, and records every secret that it receives on the way. */
  async function signIn(user: string): Promise<void> {
    const browser = new Browser();
    const { url } = await browser.navigate(`${system.address}/auth/sign-in?issuer=demonstration`);
    const chosen = await browser.open(url, { method: 'POST', body: new URLSearchParams({ user }) });
    const isCallback = (next: string): boolean => next.startsWith(`${system.address}/auth/callback/`);
    const callback = await browser.navigate(new URL(chosen.headers.get('location') ?? '', url).href, isCallback);
    bearers.set('code', new URL(callback.url).searchParams.get('code') ?? '');
    await browser.open(callback.url);
    const me = (await (await browser.open(`${system.address}/auth/me`)).json()) as { csrfToken: string };
    bearers.set('csrf', me.csrfToken);
    for (const origin of [system.address, system.issuer])
      for (const [name, value] of browser.cookies(origin)) if (value !== '') bearers.set(origin + name, value);
    bearers.delete(`${system.address}safeguard-issuer`); // This cookie is a public id, not a credential.
    expect((await browser.open(`${system.address}/api/returns`)).status).toBe(200);
  }

  test(
    'covers registration, drafts, files, search, reads, refusals, exports, emergency access, external users, referrals and whole cases up to closing',
    async () => {
      await system.ready();
      const send = async (user: string, method: string, path: string, body?: object | string, more: Record<string, string> = {}) => {
        const token = await system.token(user);
        bearers.set(user, token.slice(token.lastIndexOf('.') + 1));
        const response = await fetch(`${system.address}${path}`, {
          method,
          headers: {
            authorization: `Bearer ${token}`,
            'idempotency-key': randomUUID(),
            'content-type': typeof body === 'string' ? 'text/csv' : 'application/json',
            ...more,
          },
          ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
        });
        const text = await response.text();
        // An error response must not echo what was sent.
        if (response.status >= 400) answers.push(text);
        return { status: response.status, body: JSON.parse(text === '' ? 'null' : text) as never };
      };
      const places = [{ place: 'AL-11', reason: `her uncle ${CANARY_TEXT} lives there` }];
      const day = (offset: number): string => new Date(Date.now() + offset * 86_400_000).toISOString().slice(0, 10);
      // Every notification goes out by e-mail, which is saved, and to an unreachable webhook, whose deliveries stay stored.
      const hook = await send('mona.monitor', 'POST', '/api/webhooks', { url: 'https://monitors.example/hook' });
      await send('mona.monitor', 'POST', '/api/subscriptions', {
        channel: 'webhook',
        webhookId: (hook.body as { webhookId: string }).webhookId,
      });
      const calendar = await send('mona.monitor', 'POST', '/api/subscriptions/calendar');
      bearers.set('webhook', (hook.body as { secret: string }).secret);
      bearers.set('calendar', (calendar.body as { url: string }).url.split('/').at(-1) ?? '');
      await send('mona.monitor', 'POST', '/api/subscriptions', { channel: 'email', address: 'mona@monitors.example' });
      const refs: string[] = [];
      const principals: string[] = [];
      for (let n = 0; n <= CASES; n += 1) {
        const registered = await send('olga.officer', 'POST', '/api/returns', {
          facts: baselineFacts({ destinationCountry: 'GE', destinationRegion: 'GE-TB', languages: ['en'], lgbti: 'yes' }),
          evidence: baselineEvidence(day(0)).map((record) => ({ ...record, document: `B 1234/26, ${CANARY_TEXT}` })),
          travelWindow: { earliest: day(21), latest: day(23) },
          persons: [{ role: 'principal', identity: person(n) }],
          placesOfRisk: places,
          externalReferences: [{ system: 'own', number: `${PUBLIC_FILE_NUMBER}${String(n)}` }],
        });
        expect(registered.status).toBe(201);
        const { caseRef, persons } = registered.body as { caseRef: string; persons: { personRef: string }[] };
        refs.push(caseRef);
        principals.push(persons[0]?.personRef ?? '');
      }
      const path = `/api/returns/${refs[0] ?? ''}`;
      const draft = await send('olga.officer', 'POST', '/api/returns', { draft: true, persons: [{ identity: person(90_001) }] });
      expect(draft.status).toBe(201);
      const preview = await send(
        'olga.officer',
        'POST',
        '/api/returns/imports',
        `prs_FirstName,prs_Birthdate\n${CANARY_TEXT},${BORN}\n${CANARY_TEXT},never`,
      );
      expect(preview.status).toBe(202);
      await send('olga.officer', 'POST', `/api/jobs/intake/${(preview.body as { jobId: string }).jobId}/application`, {});
      // The second file's values wait for an officer.
      for (const cells of [',', `${CANARY_TEXT},${BORN}`]) {
        const file = `fileNumber,destinationCountry,birthPlace,prs_Birthdate\nR-1,AL,${cells}`;
        const update = await send('olga.officer', 'POST', '/api/returns/imports?mode=update', file);
        const job = `/api/jobs/intake/${(update.body as { jobId: string }).jobId}`;
        await send('olga.officer', 'POST', `${job}/application`, {});
        await until(async () => ((await send('olga.officer', 'GET', job)).body as { status: string }).status === 'done' || undefined);
      }
      expect(JSON.stringify((await send('olga.officer', 'GET', '/api/returns/imports/changes')).body)).toContain(CANARY_TEXT);
      expect((await send('olga.officer', 'GET', `${path}/identity?purpose=support`)).status).toBe(200);
      const found = await send('olga.officer', 'POST', '/api/returns/search', { q: `${NUMBER}0`, purpose: 'support' });
      expect((found.body as { items: object[] }).items).toHaveLength(1);
      await send('olga.officer', 'GET', `/api/returns?q=${CANARY_TEXT}%20${familyName(0)}`);
      /** A monitoring body reads its own texts as it wrote them. */
      const ownWords = `Our monitor heard this from ${CANARY_TEXT} today.`;
      const emergency = { reasons: ownWords };
      expect((await send('mona.monitor', 'POST', `${path}/emergency-access`, emergency)).status).toBe(201);
      expect((await send('mona.monitor', 'GET', `${path}/emergency-access`)).status).toBe(200);
      expect((await send('dina.dpo', 'GET', `${path}/subject-export`)).status).toBe(200);
      // A validation error names the fault, but not the value.
      await send('olga.officer', 'POST', '/api/returns', {
        persons: [{ identity: { names: [{ given: [CANARY_TEXT] }], birthDate: `${BORN}-${CANARY_TEXT}` } }],
      });
      await send('olga.officer', 'POST', '/api/returns', `{"persons": "${CANARY_TEXT}`, { 'content-type': 'application/json' });
      await send('olga.officer', 'GET', `/api/returns/${CANARY_TEXT}/identity?purpose=${CANARY_TEXT}`);
      await send('carla.coordinator', 'GET', `${path}/handover`);
      expect(answers.length).toBeGreaterThanOrEqual(4);
      // Waits until the other services have reviewed the case, requested support and raised alerts.
      await until(
        async () => ((await send('olga.officer', 'GET', path)).body as { state: string }).state !== 'under-review' || undefined,
        60_000,
      );

      // The free text of actions also describes the person, and authorised users read it. One more case is used only for such text.
      const about = `/api/returns/${refs.pop() ?? ''}`;
      const words = `Her uncle ${CANARY_TEXT} waits for her in the village, she says.`;
      const act = async (user: string, at: string, body: object): Promise<Record<string, string>> => {
        const { status, body: answer } = await send(user, 'POST', at, body, { 'if-match': '"1"' });
        expect([at, status < 300 ? 'done' : answer]).toEqual([at, 'done']);
        return answer;
      };
      const receiver = { name: CANARY_TEXT, organisation: CANARY_TEXT, phone: `+${NUMBER}` };
      const flight = {
        from: CANARY_TEXT,
        fromCountry: 'AT',
        departsLocal: `${day(22)}T08:00`,
        departsZone: 'Europe/Vienna',
        carrier: 'XX 1',
      };
      const tbilisi = { to: 'TBS', toCountry: 'GE', toRegion: 'GE-TB', arrivesLocal: `${day(22)}T14:00`, arrivesZone: 'Asia/Tbilisi' };
      const leg = { ...flight, ...tbilisi, contact: receiver };
      const { journeyId } = await act('olga.officer', '/api/journeys', { legs: [leg], returns: [about.split('/').at(-1)] });
      const journey = await send('olga.officer', 'GET', `/api/journeys/${journeyId ?? ''}?purpose=support`);
      expect(journey.body).toMatchObject({ legs: [leg] });
      const missionId = await writeMissionCanaries(send, about.split('/').at(-1) ?? '', ownWords, words);
      const { objectionId } = await act('mona.monitor', `${about}/objections`, { grounds: ownWords });
      await act('sara.senior', `/api/objections/${objectionId ?? ''}/resolution`, { outcome: 'dismissed', reasons: words });
      await act('mona.monitor', `${about}/stop`, { reasons: ownWords, document: ownWords });
      await act('mona.monitor', '/api/countries/NG/passages/search', { q: words });
      await act('mona.monitor', '/api/suspensions', { source: 'court', country: 'TL', document: ownWords, reasons: ownWords });
      const fullName = `${CANARY_TEXT} ${familyName(CASES)}`.toUpperCase();
      await act('sara.senior', '/api/suspensions', { source: 'court', country: 'TV', document: fullName, reasons: words });
      await act('sara.senior', `${about}/stop/end`, { reasons: words });
      const refusal = { outcome: 'refuse', reasons: words, answers: [{ code: 'RF-19', text: words }] };
      const { actId } = await act('olga.officer', `${about}/decision`, refusal);
      const notification = { told: ['person'], language: 'fr', understood: true, copyHandedOver: true };
      await act('olga.officer', `${about}/notified`, { ...notification, interpreter: CANARY_TEXT });
      const consent = { personRef: principals[CASES], code: 'CN-07', given: true, interpreter: CANARY_TEXT, ...SIGNED };
      await act('olga.officer', `${about}/consents`, consent);
      for (const [page, text] of Object.entries({ '/letter?purpose=support': words, '/timeline': words, '': ownWords }))
        expect(JSON.stringify((await send('olga.officer', 'GET', `${about}${page}`)).body)).toContain(text);
      await act('sara.senior', `${about}/retraction`, { actId, reason: 'wrong-details', explanation: words });
      const whom = { caseRef: about.split('/').at(-1) ?? '', personRef: principals[CASES] ?? '' };
      for (const code of await writeComplaintCanaries({ system, send, ...whom, word: CANARY_TEXT })) bearers.set(code, code);
      const world = { system, send, ...whom, word: CANARY_TEXT, mailbox: MAILBOX, dueOn: day(5) };
      const handedOut = [
        ...(await writeExternalUserCanaries(world)),
        ...(await writeAssessmentCanaries(world)),
        ...(await writeEnquiryCanaries(world)),
      ];

      const done = (user: string, at: string, body: object, revision = 1): Promise<unknown> =>
        until(
          async () => ((await send(user, 'POST', at, body, { 'if-match': `"${revision}"` })).status < 300 ? true : undefined),
          60_000,
          at,
        );
      const yes = { coversFrom: day(21), coversTo: day(23) };
      for (const caseRef of refs) {
        const asked = await until(async () => {
          const { body } = await send('olga.officer', 'GET', `/api/support-requests?caseRef=${caseRef}`);
          return (body as { items: { supportRequestId: string; services: { code: string }[] }[] }).items[0];
        }, 60_000);
        const services = asked.services.map(({ code }) => code);
        await done('carla.coordinator', `/api/support-requests/${asked.supportRequestId}/confirmation`, { ...yes, services });
        const agreed = { personRef: principals[refs.indexOf(caseRef)], code: 'CN-02', given: true, ...SIGNED };
        await done('olga.officer', `/api/returns/${caseRef}/consents`, agreed);
        const left = { by: 'police', knownThrough: 'partner', account: words };
        await done('olga.officer', `/api/returns/${caseRef}/departure-outside`, left);
        const handover = await until(async () => {
          const answer = await send('carla.coordinator', 'GET', `/api/returns/${caseRef}/handover`);
          return answer.status === 200 ? JSON.stringify(answer.body) : undefined;
        }, 60_000);
        expect(handover).toContain(CANARY_TEXT);
        for (const user of ['olga.officer', 'carla.coordinator']) {
          await done(user, `/api/returns/${caseRef}/notes`, { kind: 'call', text: words });
          expect((await send(user, 'GET', `/api/returns/${caseRef}/notes`)).body).toMatchObject({ items: [{ text: words }] });
        }
        const elsewhere = { place: CANARY_TEXT, reasons: words, scheduledArrivalAt: new Date(Date.now() + 3_600_000).toISOString() };
        await done('olga.officer', `/api/returns/${caseRef}/diverted`, elsewhere);
        await done('carla.coordinator', `/api/returns/${caseRef}/arrival`, { condition: 'safe', at: new Date().toISOString() });
        if (caseRef === refs[0]) await fillPlan(send, caseRef, words);
        if (caseRef === refs[0]) await writeEvidenceCanaries(send, caseRef, words);
        await done('carla.coordinator', `/api/returns/${caseRef}/concern`, { safety: 'threatened' });
        const end = { reason: 'death', explanation: words };
        const { revision } = (await send('olga.officer', 'GET', `/api/returns/${caseRef}`)).body as { revision: number };
        await done('olga.officer', `/api/returns/${caseRef}/closing`, end, revision);
      }
      // Runs last, because the referral matches these returns and puts them on hold.
      const answerLink = await writeReferralCanaries({ system, send, identity: person(0), word: CANARY_TEXT });
      bearers.set('answer link', answerLink.slice(answerLink.lastIndexOf('.') + 1));

      // The canary is every person's name, and nobody has consented to being named to monitors (CN-06).
      const headers = { authorization: `Bearer ${await system.token('milan.monitor')}` };
      const known = { caseRef: [whom.caseRef, ...refs.slice(0, 2)], journeyId: [journeyId ?? ''], missionId: [missionId] };
      const read = [...(await readAsMonitor((at) => fetch(system.address + at, { headers }), known))];
      const naming = new RegExp(`${CANARY_TEXT}|${NUMBER}|${BORN}`, 'i');
      expect(read.flatMap(([at, text]) => (naming.test(text.replaceAll(ownWords, '')) ? [at] : []))).toEqual([]);
      const masked = read.flatMap(([at, text]) => (text.includes(words.replace(CANARY_TEXT, '[***]')) ? [at] : []));
      const pages = [`${about}/timeline`, `${about}/decision-document?format=docx`, '/api/recommendations/export'];
      expect(masked).toEqual(expect.arrayContaining(pages));
      await until(() => Promise.resolve(readdirSync(join(system.folder, 'mail')).length > CASES || undefined), 60_000, 'mails');

      // Opens the pages that the e-mails link to, as a holder of the link would.
      const mails = readdirSync(join(system.folder, 'mail')).filter((name) => name.endsWith('.html'));
      const texts = mails.map((name) => readFileSync(join(system.folder, 'mail', name), 'utf8'));
      const links = new Set(texts.flatMap((text) => /\/api\/answers\/[\w.~-]+/.exec(text) ?? []));
      expect(links.size).toBeGreaterThanOrEqual(CASES);
      for (const link of links) answers.push(await (await fetch(`${system.address}${link}`)).text());

      await signIn('olga.officer');
      for (const service of SERVICES) {
        answers.push(readFileSync(`/proc/${String(system.pid(service))}/cmdline`, 'utf8'));
        const environment = readFileSync(`/proc/${String(system.pid(service))}/environ`, 'utf8').split('\0');
        const port = environment.find((entry) => entry.startsWith('PORT='))?.slice(5) ?? '';
        const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
        expect(metrics).toContain('process_cpu');
        answers.push(metrics);
      }
      for (const answer of answers) for (const value of [CANARY_TEXT, NUMBER, BORN]) expect(answer.toLowerCase()).not.toContain(value);
      const secrets = [...secretsOfRun(system.folder), ...bearers.values()];
      expect([secrets.length > 30, secrets.filter((secret) => secret.length < 16)]).toEqual([true, []]);
      for (const answer of answers) for (const secret of secrets) expect(answer).not.toContain(secret);
      const dumps = join(system.folder, 'dumps');
      mkdirSync(dumps);
      for (const name of databases) writeFileSync(join(dumps, name), await dumpOf(system.databaseUrl(name)));
      expect(tracesBelow(dumps, [PUBLIC_FILE_NUMBER])).toMatchObject([{ file: join(dumps, 'safeguard_intake') }]);
      // A clean shutdown flushes everything in memory to disk: tables, write-ahead log, queues, logs and e-mails.
      await system.stop();
      const folders = [...new Set([system.folder, dataFolder(join(system.folder, 'postgres'))])];
      const ofLetters = [...[...links, ...handedOut].map((link) => link.slice(link.lastIndexOf('/') + 1)), MAILBOX];
      const traces = folders.flatMap((folder) =>
        tracesBelow(folder, [PUBLIC_FILE_NUMBER, CANARY_TEXT, NUMBER, BORN, ...secrets, ...ofLetters]),
      );
      const tracesOf = (values: readonly string[], homes: readonly string[] = []) =>
        traces.filter(
          ({ value, file }) => values.includes(value) && !homes.some((home) => `${file}/`.startsWith(`${join(system.folder, home)}/`)),
        );
      expect(tracesOf([PUBLIC_FILE_NUMBER])).not.toEqual([]);
      expect(tracesOf([CANARY_TEXT, NUMBER, BORN])).toEqual([]);
      expect(tracesOf(secrets, SECRET_LOCATIONS)).toEqual([]);
      // Links are allowed to appear in e-mails.
      expect(tracesOf(ofLetters, [...SECRET_LOCATIONS, 'mail'])).toEqual([]);
      expect(tracesBelow(join(system.folder, 'mail'), [MAILBOX]).length).toBeGreaterThan(1);
    },
    process.env['TEST_FULL'] === '1' ? 900_000 : 300_000,
  );
});
