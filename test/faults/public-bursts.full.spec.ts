import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { addHours, dayOf } from '@safeguard/contracts';
import { baselineEvidence, baselineFacts, until } from '@safeguard/testing';
import { RunningSystem } from './running-system.js';

const TIMEOUT_MS = 300_000;
const TEXT = 'x'.repeat(250_000);
const DUTY_NUMBER = '+1 555 0100';

/** Runs with the heap size that `npm start` ships. */
let system: RunningSystem;
let pids: unknown[];
const pidsNow = () => (['gateway', 'intake', 'notification'] as const).map((part) => system.pid(part));
beforeAll(async () => {
  system = await RunningSystem.start();
  pids = pidsNow();
}, TIMEOUT_MS);
afterAll(() => system.remove(), TIMEOUT_MS);

async function ask(user: string, path: string, body?: object) {
  const headers = {
    authorization: `Bearer ${await system.token(user)}`,
    'content-type': 'application/json',
    'idempotency-key': randomUUID(),
  };
  const response = await fetch(system.address + path, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
  const answer = await response.json();
  if (!response.ok) throw new Error(`${path}: ${JSON.stringify(answer)}`);
  return answer;
}

/** Posts a form as a browser would. */
async function post(path: string, fields: Record<string, string>) {
  const body = new URLSearchParams({ token: randomUUID(), ...fields });
  const response = await fetch(system.address + path, {
    method: 'POST',
    body,
    headers: { accept: 'text/html' },
    signal: AbortSignal.timeout(30_000),
  });
  return { status: response.status, page: await response.text() };
}

/** Registers a case that flies in two hours, with its card and its escort's sheet. */
async function traveller() {
  const inHours = (hours: number) => addHours(new Date(), hours).toISOString().slice(0, 16);
  const today = dayOf(new Date());
  const { caseRef } = await ask('olga.officer', '/api/returns', {
    facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', languages: ['sq'] }),
    persons: [{ role: 'principal', ageBand: '21-29' }],
    evidence: baselineEvidence(today),
    travelWindow: { earliest: today, latest: inHours(48).slice(0, 10) },
  });
  const path = `/api/returns/${caseRef}`;
  const flight = {
    ...{ from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 123' },
    ...{ departsLocal: inHours(2), departsZone: 'UTC', arrivesLocal: inHours(4), arrivesZone: 'UTC' },
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: DUTY_NUMBER },
  };
  await ask('olga.officer', '/api/journeys', { legs: [flight], returns: [caseRef] });
  const { code } = await ask('olga.officer', `${path}/cards`, { personRef: (await ask('olga.officer', path)).persons[0].personRef });
  const { sheets } = await ask('olga.officer', `${path}/gate-sheets`);
  return { caseRef, path, code: code as string, sheet: sheets[0].path as string };
}
const stopsOf = async ({ path }: { path: string }) => (await ask('olga.officer', path)).stops.map(({ whose }) => whose).sort();

const report = (figures: object) => process.stdout.write(`${expect.getState().currentTestName}: ${JSON.stringify(figures)}\n`);
const peakMegabytes = (pid: unknown) =>
  Math.round(Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${String(pid)}/status`, 'utf8'))![1]) / 1_024);
async function timed<T>(work: Promise<T>): Promise<[T, number]> {
  const start = performance.now();
  return [await work, Math.round(performance.now() - start)];
}

/**
 * Sends `count` requests, `atOnce` at a time. After a tenth of them, another case is stopped by an officer, through a person's card and
 * through an escort's sheet.
 */
async function burst(count: number, atOnce: number, send: () => Promise<{ status: number }>): Promise<Record<number, number>> {
  const other = await traveller();
  const statuses: Record<number, number> = {};
  let [started, answered] = [0, 0];
  const sender = async () => {
    while (started++ < count) {
      const { status } = await send();
      statuses[status] = (statuses[status] ?? 0) + 1;
      answered += 1;
    }
  };
  const sending = timed(Promise.all(Array.from({ length: atOnce }, sender)));
  await until(() => answered >= count / 10);
  const answeredBefore = answered;
  const stops = await Promise.all([
    timed(ask('olga.officer', `${other.path}/stop`, { reasons: 'A relative reports threats.' })),
    timed(post('/api/info', { code: other.code, step: 'send-urgent' })),
    timed(post(other.sheet, { action: 'stop' })),
  ]);
  const [, ms] = await sending;
  expect(pidsNow()).toEqual(pids);
  report({ statuses, ms, answeredBefore, stopMs: stops.map(([, each]) => each), peakMegabytes: pids.map(peakMegabytes) });
  expect([stops[1][0].status, stops[2][0].page]).toEqual([200, expect.stringContaining('data-outcome="stopped"')]);
  expect(await stopsOf(other)).toEqual(['card', 'escort', 'officer']);
  return statuses;
}

const slow = (name: string, run: () => Promise<void>) => test(name, run, TIMEOUT_MS);
const inboxOf = async (caseRef: string) => (await ask('mona.monitor', '/api/complaints')).items.filter((item) => item.caseRef === caseRef);

slow('390 urgent requests of 250 kB from one card are accepted, and their thread opens', async () => {
  const { caseRef, code } = await traveller();
  const send = () => post('/api/info', { code, text: TEXT, step: 'send-urgent' });
  await send();
  expect(await burst(389, 32, send)).toEqual({ 200: 389 });
  const [{ complaintId }] = await inboxOf(caseRef);
  let [entries, slowestMs] = [0, 0];
  for (let query: string | null = ''; query !== null;) {
    const [page, ms] = await timed(ask('mona.monitor', `/api/complaints/${complaintId}?limit=200${query}`));
    [entries, slowestMs] = [entries + Number(page.entries.length), Math.max(slowestMs, ms)];
    query = page.nextCursor === null ? null : `&cursor=${page.nextCursor}`;
  }
  report({ slowestPageMs: slowestMs });
  expect([entries, pidsNow()]).toEqual([390, pids]);
});

slow('1,100 complaints from one card are one entry, below the urgent requests', async () => {
  const { caseRef, code } = await traveller();
  expect(await burst(1_100, 32, () => post('/api/info', { code, text: TEXT.slice(0, 20_000), step: 'send-complaint' }))).toEqual({
    200: 1_100,
  });
  const [{ items }, inboxMs] = await timed(ask('mona.monitor', '/api/complaints'));
  report({ inboxMs });
  expect(items.filter(({ kind }) => kind !== 'urgent')).toMatchObject([{ caseRef, moreFromCard: 1_099 }]);
  expect(items.at(-1).caseRef).toBe(caseRef);
});

slow('620 empty complaints from the escorts’ address block none of 24 sheets checked at once', async () => {
  const charter = [];
  for (let seat = 0; seat < 24; seat += 1) charter.push(await traveller());
  expect(Object.keys(await burst(620, 8, () => post('/api/info/complaint', {})))).toEqual(['422', '429']);
  const [pages, charterMs] = await timed(Promise.all(charter.map(({ sheet }) => post(sheet, { action: 'check' }))));
  report({ charterMs });
  // None of these returns is approved.
  expect(pages.map(({ page }) => /data-outcome="([\w-]+)"/.exec(page)?.[1])).toEqual(charter.map(() => 'stop'));
});

slow('while intake is frozen, the escort and the card’s holder get the duty number, and the card’s stop arrives afterwards', async () => {
  const held = await traveller();
  const intake = system.pid('intake')!;
  process.kill(intake, 'SIGSTOP');
  const [[gate, gateMs], [card, cardMs]] = await Promise.all([
    timed(post(held.sheet, { action: 'check' })),
    timed(post('/api/info', { code: held.code, authority: 'authority-north', step: 'send-urgent' })),
  ]).finally(() => process.kill(intake, 'SIGCONT'));
  report({ gateMs, cardMs });
  expect([gate.page, card.page]).toEqual([expect.stringContaining('Do not proceed.'), expect.stringContaining('We cannot tell whether')]);
  for (const { page } of [gate, card]) expect(page).toContain(DUTY_NUMBER);
  await until(async () => (await stopsOf(held)).includes('card'));
});
