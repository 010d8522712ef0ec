import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { addDays, COUNTRIES, dayOf } from '@safeguard/contracts';
import { baselineEvidence, baselineFacts, baselineWindow, MailHost, SIGNED, until } from '@safeguard/testing';
import { RunningSystem } from './running-system.js';

const MB = 1_048_576;
const TIMEOUT_MS = 900_000;
const today = dayOf(new Date());
/** For each service, a cheap read request that it serves without calling another service. */
const PROBES = {
  intake: ['olga.officer', '/api/returns/imports/mappings'],
  'country-risk': ['ana.analyst', '/api/indicator-imports/sources'],
  'reintegration-partner': ['otto.operator', '/api/partners'],
} as const;

let system: RunningSystem;
let mail: MailHost;
beforeAll(async () => {
  mail = await MailHost.start();
  system = await RunningSystem.start({ env: { NOTIFICATION_SMTP_URL: mail.url } });
}, TIMEOUT_MS);
afterAll(async () => {
  await system.remove();
  await mail.stop();
}, TIMEOUT_MS);

/** Sends a GET, or a POST if there is a body. A plain object is sent as JSON. */
async function ask(user: string | null, path: string, body?: object, type = 'application/octet-stream') {
  const isJson = body !== undefined && !Buffer.isBuffer(body) && !(body instanceof FormData);
  const headers = {
    ...(user === null ? {} : { authorization: `Bearer ${await system.token(user)}` }),
    ...(body === undefined || body instanceof FormData
      ? {}
      : { 'content-type': isJson ? 'application/json' : type, 'idempotency-key': randomUUID() }),
  };
  const sent = body === undefined ? {} : { method: 'POST', body: isJson ? JSON.stringify(body) : body };
  const response = await fetch(system.address + path, { headers, ...sent });
  const isAnswerJson = response.headers.get('content-type')?.includes('json') === true;
  return { status: response.status, body: isAnswerJson ? await response.json() : await response.text() };
}

/** Runs `work` while another user keeps sending requests to the service. Every such request must succeed, and no process may restart. */
async function whileAnswering<T>(service: keyof typeof PROBES, work: () => Promise<T>): Promise<T> {
  const pids = () => [system.pid('gateway'), system.pid(service)];
  const [before, statuses, waits] = [pids(), new Set<number>(), [] as number[]];
  const running = work();
  const ended = Promise.allSettled([running]);
  do {
    const start = performance.now();
    statuses.add((await ask(PROBES[service][0], PROBES[service][1])).status);
    waits.push(Math.round(performance.now() - start));
  } while ((await Promise.race([ended, sleep(100, 'running')])) === 'running');
  process.stdout.write(
    `${expect.getState().currentTestName}: ${waits.length} answers meanwhile, the slowest in ${Math.max(...waits)} ms\n`,
  );
  expect({ statuses: [...statuses], pids: pids() }).toEqual({ statuses: [200], pids: before });
  return running;
}

/** Builds a table with as many rows as fit into `bytes`, up to `most`. */
function table(header: string, most: number, bytes: number, rowOf: (index: number) => string): Buffer {
  const file = Buffer.alloc(bytes);
  let size = file.write(`${header}\n`);
  for (let index = 0; index < most; index += 1) {
    const line = `${rowOf(index)}\n`;
    if (size + Buffer.byteLength(line) > bytes) break;
    size += file.write(line, size);
  }
  return file.subarray(0, size);
}
const padded = (start: string, bytes: number): Buffer => Buffer.from(start.padEnd(bytes));
const slow = (name: string, run: () => Promise<void>) => test(name, run, TIMEOUT_MS);

describe("an added publisher's table", () => {
  const upload = (file: Buffer) => ask('ana.analyst', '/api/publishers/uploads', file);
  const described = async (file: Buffer) => ask('ana.analyst', `/api/publishers/uploads/${(await upload(file)).body.uploadId}`);

  slow('of 600,000 places is refused with the limit', async () => {
    const file = table('Place,Score', 600_000, 20 * MB, (index) => `Settlement ${index},${index % 100}`);
    const { body } = await whileAnswering('country-risk', () => upload(file));
    expect(body).toMatchObject({ status: 422, errors: [{ detail: expect.stringContaining('400,000 rows') }] });
  });

  slow('at every limit, with no two cells alike, is previewed for three requests at once', async () => {
    const file = table('A,B,C,D,Score', 399_999, 20 * MB, (index) => `Șt ${index},Șu ${index},Șv ${index},w${index},${index}.5`);
    const answers = await whileAnswering('country-risk', () => Promise.all([file, file, file].map(described)));
    expect(answers.map(({ status, body }) => [status, body.unresolved.length])).toEqual(answers.map(() => [200, 300]));
  });

  slow('of 390,000 ordinary rows is previewed', async () => {
    const rowOf = (index: number) =>
      `${COUNTRIES[index % 200][1]},Measure ${Math.floor(index / 6_000)},${1996 + (Math.floor(index / 200) % 30)},${index % 97}`;
    const { body } = await whileAnswering('country-risk', () => described(table('Country,Measure,Year,Value', 390_000, 20 * MB, rowOf)));
    expect(body).toMatchObject({
      layout: { countryColumn: 'A', valueColumn: 'D', filters: ['B'] },
      years: [{ year: '2025', countries: 200 }],
    });
  });
});

slow('64 MB of conflict events are previewed', async () => {
  const header = 'id,year,country_id,adm_1,where_prec,best,note';
  const file = table(header, 999_999, 64 * MB, (index) => `${index},2025,339,Tirana,1,${index % 2},${'x'.repeat(140)}`);
  const { status, body } = await whileAnswering('country-risk', () =>
    ask('ana.analyst', '/api/indicator-imports?source=ucdp-events&edition=test', file),
  );
  expect([status, body.rowsRead > 390_000]).toEqual([201, true]);
});

slow('a register of 64 MB is inspected and previewed, and its refused rows are picked', async () => {
  const rowOf = (index: number) => `F-${index},${index === 0 ? 'Atlantis' : 'AL'},${'x'.repeat(252)}`;
  const file = table('fileNumber,destinationCountry,Unused', 249_999, 64 * MB, rowOf);
  const send = (path: string) => whileAnswering('intake', () => ask('olga.officer', `/api/returns/imports${path}`, file, 'text/csv'));
  expect((await send('/inspection')).status).toBe(200);
  const preview = await send('');
  expect(preview).toMatchObject({ status: 202 });
  expect(JSON.stringify((await send(`/${preview.body.jobId}/refused-rows`)).body)).toContain('Atlantis');
});

async function posted(user: string, path: string, body: object) {
  const answer = await ask(user, path, body);
  expect([path, answer.status < 300 || answer.body]).toEqual([path, true]);
  return answer.body;
}

/** Advances a registered case until its reintegration plan has a payment. Returns the URL for the payment's receipt. */
async function receiptAddress(caseRef: string): Promise<string> {
  const [path, partner] = [`/api/returns/${caseRef}`, 'carla.coordinator'];
  const request = await until(async () => (await ask(partner, '/api/support-requests?open=true')).body.items[0]);
  const { from: coversFrom, to: coversTo } = request.plannedWeeks;
  const services = request.services.map(({ code }) => code);
  const confirmation = { services, coversFrom, coversTo, caseworker: 'Day shift', alternate: 'On call' };
  await posted(partner, `/api/support-requests/${request.supportRequestId}/confirmation`, confirmation);
  const [{ personRef }] = (await ask('olga.officer', path)).body.persons;
  await posted('olga.officer', `${path}/consents`, { personRef, code: 'CN-02', given: true, ...SIGNED });
  await posted('olga.officer', `${path}/departure-outside`, {
    by: 'police',
    knownThrough: 'partner',
    account: 'Put on a plane in the night.',
  });
  await until(async () => (await ask(partner, `${path}/arrival`, { condition: 'safe', at: new Date().toISOString() })).status < 300);
  await until(async () => (await ask(partner, `${path}/plan`)).body.arrivedOn);
  const plan = await posted(partner, `${path}/plan`, {
    lines: [{ service: 'SV-02', amount: 5000, currency: 'EUR', funder: 'donor', donor: 'A fund' }],
  });
  const payment = await posted(partner, `${path}/plan/payments`, {
    lineId: plan.recordIds.at(-1),
    amount: 100,
    noReceiptReason: 'The receipt follows by post.',
  });
  return `${path}/plan/payments/${payment.recordIds[0]}/receipt`;
}

slow('a document of 32 MB is stored by each route, and a larger one is refused with the limit', async () => {
  const registered = await ask('olga.officer', '/api/returns', {
    facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', languages: ['sq'] }),
    ...{ persons: [{ role: 'principal', ageBand: '21-29' }], evidence: baselineEvidence(today), travelWindow: baselineWindow(today) },
  });
  const path = `/api/returns/${registered.body.caseRef}`;
  const [{ evidenceId }] = (await ask('olga.officer', path)).body.evidence;
  const { callId } = (await ask('mona.monitor', `${path}/document-calls`, { evidenceId, reasons: 'To compare it with the record.' })).body;
  const request = { kinds: ['EV-17'], issuerRole: 'physician', language: 'en', email: 'ada@practice.example', dueOn: addDays(today, 3) };
  expect(await ask('olga.officer', `${path}/evidence-requests`, request)).toMatchObject({ status: 201 });
  const [link] = /\/api\/evidence-links\/\S+/.exec(await mail.textTo(request.email))!;
  const form = new FormData();
  const fields = { outcome: 'favourable', date: today, name: 'Dr. A. Example', body: 'Harbour practice', register: 'MED 1' };
  for (const [name, value] of Object.entries({ ...fields, independent: 'yes', truth: 'yes' })) form.set(name, value);
  form.set('file', new Blob([padded('%PDF-1.7\nform', 32 * MB)]), 'record.pdf');
  const send = (route: string, bytes: number) => ask('olga.officer', path + route, padded(`%PDF-1.7\n${route}`, bytes), 'application/pdf');
  const answers = await whileAnswering('intake', async () => [
    await send('/files', 32 * MB),
    await send(`/document-calls/${callId}/copy?redacted=true`, 32 * MB),
    await ask(null, link, form),
    await send('/files', 70 * MB),
  ]);
  expect(answers.map(({ status }) => (status < 300 ? 'stored' : status))).toEqual(['stored', 'stored', 'stored', 413]);
  expect(answers[3].body.detail).toContain('32 MB');

  const referred = { encounteredAt: new Date().toISOString(), ageGroup: 'adult', identity: { names: [{ full: 'Invented Person' }] } };
  const { referralId } = await posted('ida.identifier', '/api/referrals', {
    ...referred,
    summary: 'Found at a car wash.',
    consent: 'given',
  });
  const receipt = await receiptAddress(registered.body.caseRef);
  const further = await whileAnswering('intake', async () => [
    await ask('ida.identifier', `/api/referrals/${referralId}/files`, padded('%PDF-1.7\nreferral', 32 * MB), 'application/pdf'),
    await ask('carla.coordinator', receipt, padded('%PDF-1.7\nreceipt', 32 * MB), 'application/pdf'),
  ]);
  expect(further.map(({ status, body }) => status < 300 || body)).toEqual([true, true]);
});

slow('a partner directory of 16 MB is previewed', async () => {
  const organisations = Array.from({ length: 2_000 }, (_, index) => ({
    id: randomUUID(),
    name: `Shelter ${index}`,
    description: 'x'.repeat(8_250),
  }));
  const file = padded(JSON.stringify(organisations), 16 * MB);
  expect(await whileAnswering('reintegration-partner', () => ask('otto.operator', '/api/partners/imports', file))).toMatchObject({
    status: 201,
  });
});

slow('a damaged referral package of 256 kB and 10 MB of JSON are refused with their reasons', async () => {
  const file = padded(JSON.stringify({ ciphertext: 'x'.repeat(262_000) }), 256 * 1_024);
  const answers = await whileAnswering('intake', async () => [
    await ask('ida.identifier', '/api/referral-packages', file),
    await ask(null, '/api/referral-deliveries', file),
    await ask('olga.officer', '/api/returns', { note: 'x'.repeat(10 * MB) }),
  ]);
  expect(answers.map(({ status }) => status)).toEqual([422, 422, 413]);
  expect(answers[2].body.detail).toContain('1 MB');
});
