import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AttentionCleared, AttentionRaised, DAY_MS } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { PERSON_LANGUAGES } from '@safeguard/contracts';
import { testNow, until } from '@safeguard/testing';
import type { TestUser } from '@safeguard/testing';
import { ActingIntake, APPROVE, REFUSE } from '../../../test/acting-intake.js';
import { addPerson, listPersons } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { ErasureWorker } from '../../privacy/erasure/erasure.worker.js';
import { KeyHousekeepingService } from '../../vault/key-store/key-housekeeping.service.js';
import { KeyStore } from '../../vault/key-store/key-store.service.js';
import { ComplaintInbox } from '../complaint/complaint-inbox.service.js';
import { ComplaintDeadlines } from '../complaint/complaint-deadlines.service.js';
import { KnownCards } from './known-cards.service.js';

const PIN = '402719';
const WORDS = 'The caseworker took my passport.';
const REASONS = 'We spoke to the person alone, with an interpreter.';
const OTHER_MONITOR: TestUser = { sub: 'other.monitor', organisation: 'monitor-ombudsman', roles: ['monitor'] };
const BODY = { role: 'monitor', organisation: 'monitor-rapporteur' };

let intake: ActingIntake;
let address: string;
const folder = mkdtempSync(join(tmpdir(), 'person-page-'));
beforeAll(async () => {
  writeFileSync(join(folder, 'contacts.yaml'), readFileSync('apps/intake/mechanisms/demonstration/contacts.yaml'));
  mkdirSync(join(folder, 'page-languages'));
  const template = readFileSync('apps/intake/rules/page-languages/en.yaml', 'utf8');
  writeFileSync(join(folder, 'page-languages/fa-AF.yaml'), template.replace('name: English\ndirection: ltr', 'name: دری\ndirection: rtl'));
  intake = await ActingIntake.start({ INTAKE_CONTACTS_FILE: join(folder, 'contacts.yaml') });
  address = await intake.app.getUrl();
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});
beforeEach(() => intake.clock.moveTo(testNow()));

interface Shown {
  readonly status: number;
  readonly html: string;
  /** The page's notice. */
  readonly says: string;
}

async function load(path: string, init?: RequestInit): Promise<Shown> {
  const response = await fetch(`${address}${path}`, init);
  const html = await response.text();
  const notice = /<p class="alert"[^>]*>(.*?)<\/p>/s.exec(html)?.[1] ?? '';
  return {
    status: response.status,
    html,
    says: notice
      .replaceAll(/<[^>]*>/g, '')
      .replaceAll(/\s+/g, ' ')
      .trim(),
  };
}

/** Presses a button of the page's form, as a browser without scripts would. */
function press({ html }: Shown, step: string, typed: Record<string, string> = {}): Promise<Shown> {
  expect(html).toContain(`value="${step}"`);
  const hidden = [...html.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value]);
  const body = new URLSearchParams({ ...Object.fromEntries(hidden), ...typed, step });
  return load(/action="([^"]*)"/.exec(html)![1]!, { method: 'POST', body });
}

const enter = async (code: string, step: string) => press(await load('/api/info'), step, { code });
const urgent = async (code: string, text = '') => press(await enter(code, 'urgent'), 'send-urgent', { text });
const status = async (code: string, pin: string) => (await press(await enter(code, 'status'), 'show-status', { pin })).says;
const receiptIn = ({ html }: Shown) => /<code[^>]*>([\d ]{24})</.exec(html)![1]!;
/** Orders by transaction id, because each test sets the clock back. */
const newest = async () => (await rows('SELECT complaint_id AS "complaintId" FROM complaint ORDER BY xmin::text::bigint DESC LIMIT 1'))[0];
const opened = async (complaintId: string) => (await intake.get('mona.monitor', `/api/complaints/${complaintId}`)).body;
const handle = (complaintId: string, action: string, body: object = {}) =>
  intake.post('mona.monitor', `/api/complaints/${complaintId}/${action}`, body);
const rows = async (sql: string, ...values: unknown[]) => (await intake.outside.query(sql, values)).rows;

async function complain(code: string, typed: Record<string, string> = {}) {
  const receipt = receiptIn(await press(await enter(code, 'complain'), 'send-complaint', { subject: 'partner', text: WORDS, ...typed }));
  return { receipt, complaintId: (await newest()).complaintId as string };
}

/** Returns the alerts about a complaint or urgent request that reached the notification service. */
async function alertsOf(complaintId: string, message: { type: string } = AttentionRaised) {
  await intake.drain();
  const { events } = intake.notification.neighbour;
  return events
    .filter(({ type, data }) => type === message.type && String(data['dedupeKey']).endsWith(complaintId))
    .map(({ data }) => data);
}

async function approvedWithCard(facts: object = {}) {
  const file = await intake.given();
  const personRef = await addPerson(intake.acts, file);
  await listPersons(intake.outside, file);
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).status).toBe(200);
  await rows('UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1', file.returnId, facts);
  const { body } = await intake.act('olga.officer', file, 'cards', { personRef, pin: PIN });
  return { ...file, personRef, code: body.code as string, cardId: body.cardId as string };
}

const endStop = async (file: CaseFile) =>
  expect((await intake.act('sara.senior', file, 'stop/end', { reasons: REASONS })).status).toBeLessThan(300);

describe('the page', () => {
  test.each([...PERSON_LANGUAGES, 'fa-AF'])('in %s is small and neutral, and needs no script or cookie', async (language) => {
    const response = await fetch(`${address}/api/info`, { headers: { 'accept-language': `xx, ${language.slice(0, 2)};q=0.5` } });
    const html = await response.text();
    expect(html).toContain(`<html lang="${language}" dir="${['ar', 'fa-AF'].includes(language) ? 'rtl' : 'ltr'}">`);
    expect(html).toContain('href="tel:+15550130"');
    expect(Buffer.byteLength(html)).toBeLessThan(30_000);
    expect(html).not.toMatch(/<script|safeguard|traffick/i);
    expect([response.headers.get('set-cookie'), response.headers.get('cache-control')]).toEqual([null, 'no-store']);
  });

  test('reads a code in any script, and reports an unknown or cancelled code', async () => {
    const card = await approvedWithCard();
    const arabic = (digits: string) => digits.replaceAll(/\d/g, (digit) => '٠١٢٣٤٥٦٧٨٩'[Number(digit)]!);
    expect(await status(`\u200f${arabic(card.code)} `, arabic(PIN))).toBe('Your return has been approved.');
    const unknown = { status: 404, says: expect.stringContaining('not known, and nothing was sent') };
    expect(await enter('1'.repeat(20), 'urgent')).toMatchObject(unknown);

    const cancel = (user: DemoUserName) => intake.act(user, card, `cards/${card.cardId}/cancellation`, {});
    expect([(await cancel('sara.senior')).status, (await cancel('mona.monitor')).status]).toEqual([403, 201]);
    expect(await enter(card.code, 'urgent')).toMatchObject(unknown);
  });

  test('a complaint repeated within two minutes gets its receipt, and a later repeat neither shows it nor denies it', async () => {
    const { code, caseRef } = await approvedWithCard();
    const [pinForm, complaintForm] = [await enter(code, 'status'), await enter(code, 'complain')];
    const send = () => press(complaintForm, 'send-complaint', { subject: 'escort', text: WORDS });
    const [first, second] = await Promise.all([send(), send()]);
    expect(receiptIn(second)).toBe(receiptIn(first));
    expect((await press(pinForm, 'show-status', { pin: '000000' })).says).toBe('No news.');
    expect((await press(pinForm, 'show-status', { pin: PIN })).status).toBe(409);
    await intake.clock.moveTo(new Date(intake.clock.now().getTime() + 60_000));
    expect(receiptIn(await send())).toBe(receiptIn(first));
    await intake.clock.advance({ minutes: 2 });
    const late = await send();
    expect(late).toMatchObject({ status: 409, html: expect.not.stringContaining(receiptIn(first)) });
    expect(late.says).toMatch(/already received still counts/);
    expect(await rows('SELECT FROM complaint WHERE case_ref = $1', caseRef)).toHaveLength(1);
  });

  test('the status and the replies can be reloaded for two minutes only', async () => {
    const { code } = await approvedWithCard();
    const { complaintId, receipt } = await complain(code);
    await handle(complaintId, 'entries', { kind: 'reply', text: 'We will visit you.' });
    const [pinForm, home] = [await enter(code, 'status'), await load('/api/info')];
    for (const [send, secret] of [
      [() => press(pinForm, 'show-status', { pin: PIN }), 'has been approved'],
      [() => press(home, 'status', { code: receipt }), 'We will visit you.'],
    ] as const) {
      expect([(await send()).html, (await send()).html]).toEqual([expect.stringContaining(secret), expect.stringContaining(secret)]);
      await intake.clock.advance({ minutes: 3 });
      expect(await send()).toMatchObject({ status: 409, html: expect.not.stringContaining(secret) });
    }
  });

  test('a rejected form’s text or receipt cannot be reloaded from the browser history', async () => {
    const { receipt } = await complain('', { authority: 'authority-south' });
    const [complaintForm, messageForm] = [await enter('', 'complain'), await enter(receipt, 'status')];
    for (const [send, secret] of [
      [() => press(complaintForm, 'send-complaint', { text: WORDS }), WORDS],
      [() => press(messageForm, 'send-message', { text: ' ' }), receipt.replaceAll(' ', '')],
    ] as const) {
      expect(await send()).toMatchObject({ status: 422, html: expect.stringContaining(secret) });
      await intake.clock.advance({ minutes: 3 });
      expect(await send()).toMatchObject({ status: 409, html: expect.not.stringContaining(secret) });
    }
  });

  test('keeps a mistyped code once for correction, and says when the code is missing', async () => {
    const home = await load('/api/info');
    const send = () => press(home, 'urgent', { code: '12345678901234567890' });
    expect(await send()).toMatchObject({ status: 404, html: expect.stringContaining('value="1234 5678 9012 3456 7890"') });
    expect((await send()).status).toBe(404);
    await intake.clock.advance({ minutes: 3 });
    expect(await send()).toMatchObject({ status: 409, html: expect.not.stringContaining('1234 5678') });
    expect(await enter(' ', 'urgent')).toMatchObject({ status: 422, says: expect.stringContaining('The number is missing') });
  });

  test('the status of a refused voluntary return does not forbid travel, and says where to get support', async () => {
    const card = await approvedWithCard();
    expect((await intake.act('omar.officer', card, 'decision', REFUSE)).status).toBe(200);
    expect(await status(card.code, PIN)).toMatch(/will not arrange your return.*not forbidden to travel.*find support/);
  });

  test('repeating a wrong PIN counts as one attempt', async () => {
    const { code } = await approvedWithCard();
    const pinForm = await enter(code, 'status');
    for (let tap = 0; tap < 6; tap += 1) expect((await press(pinForm, 'show-status', { pin: '111111' })).says).toBe('No news.');
    expect(await status(code, PIN)).toContain('has been approved');
  });

  test('five wrong PINs in a row lock only the status page, for 24 hours', async () => {
    const card = await approvedWithCard();
    const guess = async (times: number) => {
      for (let count = 0; count < times; count += 1) expect(await status(card.code, '111111')).toBe('No news.');
    };
    await guess(4);
    expect(await status(card.code, PIN)).toContain('approved');
    await guess(4);
    expect(await status(card.code, PIN)).toContain('approved');
    await guess(5);
    await intake.clock.advance({ hours: 23 });
    expect(await status(card.code, PIN)).toBe('No news.');
    expect((await urgent(card.code)).says).toContain('Received.');
    await intake.clock.advance({ hours: 1 });
    expect(await status(card.code, PIN)).toBe('Your return is on hold.');
  });

  test('shows the last day to object once the person was notified, and does not itself count as notification', async () => {
    const card = await approvedWithCard();
    expect(await status(card.code, PIN)).toBe('Your return has been approved.');
    expect(await intake.count('notified', card)).toBe(0);
    await intake.act('olga.officer', card, 'notified', { told: ['person'], language: 'fr', understood: true, copyHandedOver: true });
    expect(await status(card.code, PIN)).toBe('Your return has been approved. The last day to object is 23 November 2026.');
  });
});

describe('an urgent request', () => {
  const RECEIVED = 'Received. If you are travelling, tell the escort and call this number: +1 555 0100';

  test('creates one stop and one alert when sent twice on an approved voluntary return', async () => {
    const card = await approvedWithCard({ returnBasis: 'voluntary' });
    const lawyer = { userId: `${intake.issuer.issuers[0]!.issuer}|rita.representative`, role: 'representative' };
    expect((await intake.act('olga.officer', card, 'access', lawyer)).status).toBeLessThan(300);
    expect([(await urgent(card.code)).says, (await urgent(card.code, WORDS)).says]).toEqual([RECEIVED, RECEIVED]);

    expect([await intake.count('stop', card), await intake.count('consent', card), await intake.stateOf(card)]).toEqual([
      1,
      0,
      'suspended',
    ]);
    await intake.alert('AL-07', card);
    const { complaintId, entries } = await opened((await newest()).complaintId);
    expect(entries).toMatchObject([
      { text: null, effect: 'stopped' },
      { text: WORDS, effect: 'stopped' },
    ]);
    // The notification service keeps one alert for each key until it is acknowledged.
    const alerts = await alertsOf(complaintId);
    expect(new Set(alerts.map(({ dedupeKey }) => dedupeKey)).size).toBe(1);
    expect(alerts[0]).toMatchObject({ code: 'AL-59', caseRef: card.caseRef, audience: [BODY, { role: 'representative' }] });
    expect([await status(card.code, PIN), await status(card.code, '000000')]).toEqual(['Your return is on hold.', 'No news.']);

    const { stops } = (await intake.get('olga.officer', `/api/returns/${card.caseRef}`)).body;
    expect(stops).toMatchObject([{ whose: 'card', reasons: null }]);
    await endStop(card);
    await urgent(card.code);
    expect(await intake.count('stop', card)).toBe(2);
  });

  test('stops a forced return only once, and then asks the monitor to decide', async () => {
    const card = await approvedWithCard({ returnBasis: 'forced' });
    await urgent(card.code);
    await endStop(card);
    expect((await urgent(card.code)).says).toBe(RECEIVED);
    expect(await intake.count('stop', card)).toBe(1);
    const alerts = await alertsOf((await newest()).complaintId);
    expect(alerts.map(({ reasons }) => reasons[0])).toEqual(['stopped', 'not-stopped']);
    expect(alerts[1]!['dedupeKey']).not.toBe(alerts[0]!['dedupeKey']);
  });

  test('stops the return of a person in transit, but after arrival is only sent to the complaints body', async () => {
    const [travelling, arrived] = [await approvedWithCard(), await approvedWithCard()];
    for (const card of [travelling, arrived])
      await intake.act('olga.officer', card, 'departure-outside', { by: 'police', knownThrough: 'representative', account: REASONS });
    await urgent(travelling.code);
    await intake.alert('AL-36', travelling);
    expect(await status(travelling.code, PIN)).toContain('has been stopped during the journey');

    await rows(
      `INSERT INTO arrival_event VALUES ($1, 1, 'confirmed', NULL, $2, '{"handoverAccepted": true}', $2)`,
      arrived.returnId,
      intake.clock.now(),
    );
    await intake.drain();
    const before = intake.notification.neighbour.of(AttentionRaised, arrived.caseRef).length;
    expect((await urgent(arrived.code, WORDS)).says).toBe(RECEIVED);
    expect(await alertsOf((await newest()).complaintId)).toMatchObject([{ code: 'AL-59', caseRef: null, audience: [BODY] }]);
    expect(intake.notification.neighbour.of(AttentionRaised, arrived.caseRef)).toHaveLength(before);
    expect([await intake.count('stop', arrived), await status(arrived.code, PIN)]).toEqual([0, 'You are recorded as having travelled.']);
  });

  test('stops the return but loses its text if the key store is down; a complaint shows "Not sent" and keeps its text', async () => {
    const card = await approvedWithCard();
    const keys = Object.assign(intake.app.get(KeyStore), { save: () => Promise.reject(new Error('down')) });
    const answers = [await urgent(card.code, WORDS), await press(await enter(card.code, 'complain'), 'send-complaint', { text: WORDS })];
    Reflect.deleteProperty(keys, 'save');
    expect(answers).toMatchObject([{ says: RECEIVED }, { status: 503, says: expect.stringContaining('Not sent.') }]);
    expect(answers[1]!.html).toContain(WORDS);
    expect(await intake.stateOf(card)).toBe('suspended');
    expect((await opened((await newest()).complaintId)).entries).toMatchObject([{ text: null, isTextLost: true }]);
  });
});

describe('a complaint', () => {
  test('leaves no trace for the authority, its data protection officer, the lawyer or the partner', async () => {
    const card = await approvedWithCard();
    await intake.drain();
    const stored = async () => {
      const tables = await rows(
        `SELECT table_name AS name FROM information_schema.columns WHERE column_name = 'return_id' AND table_schema = 'public'`,
      );
      const all = [];
      for (const { name } of tables) all.push(await rows(`SELECT t::text FROM ${name} t WHERE return_id = $1 ORDER BY 1`, card.returnId));
      return [all, await rows('SELECT * FROM audit_entry WHERE subject = $1 OR organisation = $2', card.caseRef, 'authority-north')];
    };
    const before = await stored();
    const { complaintId, receipt } = await complain(card.code, { contact: 'My sister' });
    await opened(complaintId);
    await handle(complaintId, 'entries', { kind: 'reply', text: 'We will visit you.' });
    await press(await enter(receipt, 'status'), 'send-message', { text: WORDS });
    await handle(complaintId, 'closing', { outcome: 'upheld', reasons: REASONS });
    await intake.drain();
    expect(await stored()).toEqual(before);

    const ofCase = ['', '/timeline', '/cards'].map((path) => ['olga.officer', `/api/returns/${card.caseRef}${path}`] as const);
    const ofDpo = ['/subject-export', '/subject-export/page', '/legal-hold'].map((path) => `/api/returns/${card.caseRef}${path}`);
    const lists = ['/api/audit/intake/entries?limit=200', '/api/erasures', '/api/identity-accesses'];
    for (const [user, path] of [...ofCase, ...[...ofDpo, ...lists].map((each) => ['dina.dpo', each] as const)]) {
      const { status: code, text } = await intake.get(user, path);
      expect([path, code]).toEqual([path, 200]);
      expect(text).not.toMatch(new RegExp(`${complaintId}|${WORDS}|complaint\\.|AL-60`));
    }
    const logged = await rows(
      'SELECT DISTINCT organisation, detail - $2 AS detail FROM audit_entry WHERE subject = $1',
      complaintId,
      'client',
    );
    expect(logged).toEqual([{ organisation: 'monitor-rapporteur', detail: {} }]);
    const dump = JSON.stringify(
      await rows(
        'SELECT t::text FROM complaint t UNION ALL SELECT t::text FROM person_card t UNION ALL SELECT t::text FROM idempotency_key t',
      ),
    );
    for (const secret of [receipt, card.code]) expect(dump.replaceAll(' ', '')).not.toContain(secret.replaceAll(' ', ''));
  });

  test('filed about the partner on 07-05 at 10:00 has deadlines on 07-12 and 09-03, and belongs to one complaints body', async () => {
    const card = await approvedWithCard();
    await intake.clock.moveTo(new Date('2027-07-05T10:00:00Z'));
    const { complaintId } = await complain(card.code);
    expect(await opened(complaintId)).toMatchObject({
      ...{ subject: 'partner', caseRef: card.caseRef, entries: [{ text: WORDS }] },
      ...{ replyDueAt: expect.stringMatching(/^2027-07-12T10:00:/), outcomeDueAt: '2027-09-03T23:59:59.999Z' },
    });
    expect(await alertsOf(complaintId)).toMatchObject([{ code: 'AL-60', caseRef: null, country: null, audience: [BODY] }]);
    const answers = [];
    for (const user of ['olga.officer', 'carla.coordinator', 'dina.dpo', OTHER_MONITOR] as const)
      answers.push((await intake.get(user, `/api/complaints/${complaintId}`)).status);
    // A role without the permission gets 403 for every id, whether or not it exists.
    expect(answers).toEqual([403, 403, 403, 404]);
    expect((await intake.get(OTHER_MONITOR, '/api/complaints')).body).toEqual({ items: [], nextCursor: null, authorities: [] });

    const overdueAt = async (instant: string) => {
      await intake.clock.moveTo(new Date(instant));
      await intake.app.get(ComplaintDeadlines).alertOverdue();
      return (await alertsOf(complaintId)).length - 1;
    };
    const instants = ['2027-07-12T09:59Z', '2027-07-12T10:02Z', '2027-09-03T23:58Z', '2027-09-04T00:01Z', '2027-10-01T00:00Z'];
    const counts = [];
    for (const instant of instants) counts.push(await overdueAt(instant));
    expect(counts).toEqual([0, 1, 1, 2, 2]);
    await handle(complaintId, 'closing', { outcome: 'not-upheld', reasons: REASONS });
    const keysOf = async (message: { type: string }) => (await alertsOf(complaintId, message)).map(({ dedupeKey }) => dedupeKey);
    expect(await keysOf(AttentionCleared)).toEqual(expect.arrayContaining(await keysOf(AttentionRaised)));
  });

  test('needs no card, and its receipt shows replies but never the sender’s messages or internal notes', async () => {
    const incomplete = await press(await enter('', 'complain'), 'send-complaint', { subject: 'officer', text: '<b>Help</b>' });
    expect(incomplete).toMatchObject({ status: 422, html: expect.stringContaining('&#60;b&#62;Help') });
    const { complaintId, receipt } = await complain('', { authority: 'authority-south', contact: 'My sister' });
    await handle(complaintId, 'entries', { kind: 'note', text: 'An internal remark.' });
    await handle(complaintId, 'entries', { kind: 'reply', text: 'Meant for somebody else.' });
    await handle(complaintId, `entries/${(await opened(complaintId)).entries.at(-1).entryId}/retraction`);
    expect(await opened(complaintId)).toMatchObject({ authority: 'authority-south', caseRef: null, repliedAt: null });
    await handle(complaintId, 'entries', { kind: 'reply', text: 'We will visit on Monday.\nاتصل على +1 555 0110' });
    expect((await press(await enter(receipt, 'status'), 'send-message', { text: 'Tuesday is safer.' })).says).toBe('Received.');
    const { html } = await enter(receipt, 'status');
    for (const line of ['We will visit on Monday.', 'اتصل على \u2066+1 555 0110\u2069']) expect(html).toContain(line);
    expect(html).not.toMatch(/passport|sister|Tuesday|internal|somebody else/);
    expect(await opened(complaintId)).toMatchObject({ hasNews: true, repliedAt: expect.any(String) });

    expect((await urgent(receipt)).says).toMatch(/^Received\. No return was stopped.*call your lawyer or a helpline/);
    expect(await rows(`SELECT kind FROM complaint WHERE follows = $1`, complaintId)).toEqual([{ kind: 'urgent' }]);
  });

  test('taken by telephone gets a receipt, and is passed on only with consent', async () => {
    const taken = { authority: 'authority-north', subject: 'escort', text: WORDS };
    expect((await intake.post(OTHER_MONITOR, '/api/complaints', taken)).status).toBe(422);
    const { complaintId } = (await intake.post('mona.monitor', '/api/complaints', taken)).body;
    const [lost, { receipt }] = [(await handle(complaintId, 'receipt')).body, (await handle(complaintId, 'receipt')).body];
    expect((await enter(lost.receipt, 'status')).status).toBe(404);
    const refer = async () => (await handle(complaintId, 'closing', { outcome: 'referred', reasons: REASONS })).body.type;
    expect(await refer()).toBe('/problems/complaint-needs-consent');
    await handle(complaintId, 'entries', { kind: 'consent', text: 'To the prosecutor; said on the telephone.' });
    expect([await refer(), await refer()]).toEqual([undefined, '/problems/complaint-closed']);
    expect((await enter(receipt, 'status')).says).toContain('it was passed to another body');
  });

  test('outlasts its case and card, and is erased 12 months after the complaint is closed', async () => {
    const card = await approvedWithCard();
    const { complaintId, receipt } = await complain(card.code);
    const exported = await intake.get('dina.dpo', `/api/returns/${card.caseRef}/subject-export`);
    expect(exported.body.files[0].cards).toMatchObject([{ issuerRole: 'officer', cancelled: null }]);
    await intake.act('sara.senior', card, 'closing', { reason: 'registered-in-error', explanation: REASONS });
    expect((await intake.post('dina.dpo', `/api/returns/${card.caseRef}/erasure`, { reasons: REASONS })).status).toBe(202);
    await intake.app.get(ErasureWorker).runDue();
    expect([await intake.count('person_card', card), (await enter(card.code, 'urgent')).status]).toEqual([0, 404]);
    expect((await opened(complaintId)).entries).toMatchObject([{ text: WORDS }]);

    await handle(complaintId, 'closing', { outcome: 'upheld', reasons: REASONS });
    const leftAfter = async (days: number) => {
      await intake.clock.advance({ days });
      await intake.app.get(ComplaintDeadlines).eraseExpired();
      return [(await enter(receipt, 'status')).status, (await intake.app.get(KeyStore).open([complaintId])).size];
    };
    expect([await leftAfter(364), await leftAfter(2)]).toEqual([
      [200, 1],
      [404, 0],
    ]);
  });
});

describe('a flood from one card', () => {
  const inbox = async (query = '') => (await intake.get('mona.monitor', `/api/complaints?${query}`)).body;
  async function allPages(path: string) {
    const pages = [(await intake.get('mona.monitor', path)).body];
    while (pages.at(-1).nextCursor !== null)
      pages.push((await intake.get('mona.monitor', `${path}&cursor=${pages.at(-1).nextCursor}`)).body);
    return pages;
  }

  test('an urgent request over the stated size limit is truncated, and a complaint over it is rejected', async () => {
    const card = await approvedWithCard();
    const form = await enter(card.code, 'complain');
    expect(form.html).toContain('At most 20,000 characters.');
    const tooLong = { status: 422, says: expect.stringContaining('too long') };
    const refused = await press(form, 'send-complaint', { text: 'x'.repeat(20_001) });
    expect(refused).toMatchObject(tooLong);
    for (const part of ['x'.repeat(20_001), '20,001 (+1)']) expect(refused.html).toContain(part);
    const { receipt } = await complain(card.code, { text: `${'x\r\n'.repeat(9_999)}xx` });
    expect(await press(await enter(receipt, 'status'), 'send-message', { text: 'x'.repeat(20_001) })).toMatchObject(tooLong);
    const shortened = await urgent(card.code, 'x'.repeat(250_000));
    expect(shortened.says).toContain('Received.');
    expect(shortened.html).toContain('250,000 (+230,000)');
    expect(await intake.stateOf(card)).toBe('suspended');
    expect((await opened((await newest()).complaintId)).entries).toMatchObject([{ text: `${'x'.repeat(19_999)}…` }]);
  });

  test('produces one inbox item and one alert, listed below other people’s urgent requests', async () => {
    const [waiting, flooding] = [await approvedWithCard(), await approvedWithCard()];
    await urgent(waiting.code);
    await intake.clock.advance({ minutes: 1 });
    const sent = [await complain(flooding.code), await complain(flooding.code), await complain(flooding.code)];
    const { items } = await inbox('limit=200');
    const kinds = items.map(({ kind }) => kind);
    expect(kinds.lastIndexOf('urgent')).toBe(kinds.indexOf('complaint') - 1);
    const own = items.filter(({ caseRef }) => caseRef === flooding.caseRef);
    expect(own).toMatchObject([{ moreFromCard: 2 }]);
    expect((await allPages('/api/complaints?limit=2')).flatMap((page) => page.items)).toEqual(items);
    const counts = [];
    for (const { complaintId } of sent) counts.push((await alertsOf(complaintId)).length);
    expect(counts).toEqual([3, 0, 0]);

    await urgent(sent[0]!.receipt);
    const regrouped = (await inbox('limit=200')).items.filter(({ caseRef }) => [waiting.caseRef, flooding.caseRef].includes(caseRef));
    expect(regrouped).toMatchObject([{ caseRef: waiting.caseRef }, { kind: 'urgent', moreFromCard: 3 }]);
    expect((await inbox(`sameCardAs=${own[0].complaintId}`)).items).toHaveLength(4);
  });

  test('is returned in pages of limited size, even if its entries were stored without a size limit', async () => {
    await urgent((await approvedWithCard()).code, 'first');
    const { complaintId } = await newest();
    for (let count = 0; count < 8; count += 1) {
      const { entryId, sealed } = await intake.app.get(ComplaintInbox).prepare({ text: String(count).repeat(250_000) }, complaintId);
      const at = new Date(intake.clock.now().getTime() + 1_000);
      await rows(`INSERT INTO complaint_entry VALUES ($1, $2, 'message', NULL, $3, NULL, false, $4)`, entryId, complaintId, at, sealed);
    }
    const starts = async (query: string) =>
      (await allPages(`/api/complaints/${complaintId}?${query}`)).map(({ entries }) => entries.map(({ text }) => text[0]).join(''));
    expect(await starts('limit=200')).toEqual(['f01234', '567']);
    expect(await starts('limit=4&newestFirst=true')).toEqual(['7654', '3210', 'f']);
  });
});

test('while the database hangs, the page says whether a request is kept and gives the duty number, and the stop is recorded once', async () => {
  const known = await approvedWithCard();
  await intake.app.get(KnownCards).refresh();
  const justIssued = await approvedWithCard();
  const forms = [await enter(known.code, 'urgent'), await enter(justIssued.code, 'urgent')];
  await rows('BEGIN');
  await rows('LOCK person_card');
  const pages = await Promise.all(forms.map((form) => press(form, 'send-urgent')));
  await rows('ROLLBACK');
  expect(pages).toMatchObject([
    { status: 202, says: expect.stringMatching(/Your request is saved.* number: \+1 555 0100$/) },
    { status: 503, says: expect.stringMatching(/^We cannot tell whether.* number: \+1 555 0100$/) },
  ]);
  await until(async () => (await intake.count('stop', justIssued)) === 1);
  await intake.drain();
  expect(await intake.count('stop', known)).toBe(1);
});

test('only the complaints body finds a complaint in the audit log', async () => {
  const { complaintId } = await complain((await approvedWithCard()).code);
  await opened(complaintId);
  const counts = [];
  for (const user of ['mona.monitor', OTHER_MONITOR, { sub: 'auditor', organisation: 'audit-office', roles: ['auditor'] }] as const)
    counts.push((await intake.get(user, `/api/audit/intake/entries?subject=${complaintId}`)).body.items.length);
  expect(counts).toEqual([1, 0, 0]);
});

test('an operator sees which authorities have a duty number and a complaints body', async () => {
  await intake.get({ sub: 'east.officer', organisation: 'authority-east', roles: ['officer'] }, '/api/returns');
  expect((await intake.get('otto.operator', '/api/authority-contacts')).body.items.slice(0, 2)).toEqual([
    { authority: 'authority-east', dutyNumber: null, complaintsBody: null, hasDecisionTexts: false },
    { authority: 'authority-north', dutyNumber: '+1 555 0100', complaintsBody: 'monitor-rapporteur', hasDecisionTexts: false },
  ]);
});

test('an urgent request is overdue after a day without a reply, and alerts again until it has one', async () => {
  await urgent((await approvedWithCard()).code);
  const { complaintId, receivedAt, replyDueAt, isOverdue } = await opened((await newest()).complaintId);
  expect([Date.parse(replyDueAt) - Date.parse(receivedAt), isOverdue]).toEqual([DAY_MS, false]);
  await intake.clock.moveTo(new Date(Date.parse(replyDueAt) + 60_000));
  expect((await opened(complaintId)).isOverdue).toBe(true);
  await intake.app.get(ComplaintDeadlines).alertOverdue();
  const [, overdue, ...more] = await alertsOf(complaintId);
  expect([overdue, more]).toMatchObject([
    { code: 'AL-59', reasons: ['reply-overdue', expect.any(String)], caseRef: null, audience: [BODY] },
    [],
  ]);
  await handle(complaintId, 'entries', { kind: 'reply', text: 'We will call you.' });
  expect((await opened(complaintId)).isOverdue).toBe(false);
  expect((await alertsOf(complaintId, AttentionCleared)).map(({ dedupeKey }) => dedupeKey)).toContain(overdue!['dedupeKey']);
});

test('an urgent request that was answered in time raises no further alert', async () => {
  await urgent((await approvedWithCard()).code);
  const { complaintId } = await newest();
  await handle(complaintId, 'entries', { kind: 'reply', text: 'We will call you.' });
  await intake.clock.advance({ days: 2 });
  await intake.app.get(ComplaintDeadlines).alertOverdue();
  expect(await alertsOf(complaintId)).toHaveLength(1);
});

test('complaints and urgent requests stay readable after weeks of key housekeeping', async () => {
  const { code } = await approvedWithCard();
  const { complaintId } = await complain(code);
  await urgent(code, WORDS);
  const request = await newest();
  for (const days of [1, 9, 17]) {
    await intake.clock.moveTo(new Date(testNow().getTime() + days * DAY_MS));
    await intake.app.get(KeyHousekeepingService).purgeUnclaimed();
  }
  for (const id of [complaintId, request.complaintId])
    expect((await opened(id)).entries).toMatchObject([{ text: WORDS, isTextLost: false }]);
});
