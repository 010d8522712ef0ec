/**
 * `npm run bench:console`: the console in a real Chromium, on a PostgreSQL and a RabbitMQ of its own, with a million returns in intake. As on a
 * cheap phone on a bad day (the processor slowed down four times, Lighthouse's slow 4G): when something is seen first, for each role and mailed link, and how long
 * people wait after a click or a key. And the worklist, by an office network: from the click to its first page, never fetched before, and how evenly it scrolls.
 * And how soon an open case page shows what somebody else did to the case.
 *
 * CONSOLE_RETURNS (1000000), CONSOLE_RUNS (5), CONSOLE_CHANGES (20), CONSOLE_DATA: a folder that is kept, so that the next run finds the returns there;
 * CONSOLE_ONLY=fill only makes them.
 */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { chromium as browsers } from 'playwright-core';
import { chromium } from '../../deploy/local/servers/chromium.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl } from '../../deploy/local/provision.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { completeFile } from './complete-file.mjs';
import { callsOf, liveChanges } from './console-live.mjs';
import { firstPage, firstPaint, interactions, scrolling, signedIn } from './console-timings.mjs';
import { fillReturns } from './many-returns.mjs';
import { startMesh } from './mesh.mjs';

const returns = Number(process.env.CONSOLE_RETURNS ?? 1_000_000);
const runs = Number(process.env.CONSOLE_RUNS ?? 5);
const changes = Number(process.env.CONSOLE_CHANGES ?? 20);
const kept = process.env.CONSOLE_DATA;

const quantile = (values, q) => [...values].sort((a, b) => a - b)[Math.min(values.length - 1, Math.floor(q * values.length))] ?? NaN;
function say(what, value, budget = Infinity) {
  if (!(value < budget)) process.exitCode = 1;
  const verdict = budget === Infinity ? '' : value < budget ? `  ✓ under ${String(budget)} ms` : `  ✗ over ${String(budget)} ms`;
  console.log(`  ${what.padEnd(58)} ${value.toFixed(0).padStart(6)} ms${verdict}`);
}

/** A case for the assessor's list. */
const UNASSESSED = { facts: { destinationCountry: 'AL', returnBasis: 'forced' }, persons: [{ role: 'principal' }] };
const MAIL_WITHIN_MS = 120_000;

/** Asks for an interview and for a physician's report by e-mail, and returns the paths of their pages. */
async function mailedLinks({ register, mailFolder }, officer, senior) {
  const { caseRef } = await register();
  const email = `${randomUUID()}@counselling.example`;
  await senior.post('/api/counselling-organisations', { name: 'Invented counselling centre', email, language: 'en' });
  const dueOn = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  const linkFor = async (kind, issuerRole, link) => {
    const earlier = readdirSync(mailFolder);
    await officer.post(`/api/returns/${caseRef}/evidence-requests`, { kinds: [kind], issuerRole, email, language: 'en', dueOn });
    for (const began = Date.now(); Date.now() - began < MAIL_WITHIN_MS; await pause(200)) {
      const mails = readdirSync(mailFolder).filter((name) => name.endsWith('.html') && !earlier.includes(name));
      const [path] = link.exec(mails.map((name) => readFileSync(join(mailFolder, name), 'utf8')).join()) ?? [];
      if (path !== undefined) return path;
    }
    throw new Error(`No e-mail asked for ${kind}.`);
  };
  return {
    'interview form': await linkFor('EV-36', 'counsellor', /\/api\/interview-links\/[\w.~-]+/),
    'evidence form': await linkFor('EV-17', 'physician', /\/api\/evidence-links\/[\w.~-]+/),
  };
}

async function measure(mesh, caseRef) {
  const { executablePath, env } = await chromium();
  const browser = await browsers.launch({ executablePath, env: { ...process.env, ...env }, args: ['--disable-gpu', '--disable-quic'] });
  try {
    const sessions = {};
    for (const user of ['olga.officer', 'sara.senior', 'carla.coordinator', 'mona.monitor', 'aron.assessor'])
      sessions[user] = await signedIn(browser, mesh.address, user);
    const officer = await callsOf(browser, sessions['olga.officer'], mesh.address);
    const links = await mailedLinks(mesh, officer, await callsOf(browser, sessions['sara.senior'], mesh.address));
    await officer.post('/api/returns', UNASSESSED);
    console.log('\nslow 4G, processor slowed down 4 times');
    for (const [user, path] of [
      ['olga.officer', '/returns'],
      ['carla.coordinator', '/requests'],
      ['mona.monitor', '/alerts'],
      ['aron.assessor', '/assessments'],
    ]) {
      // prettier-ignore
      const seen = [];
      for (let run = 0; run < runs; run += 1) seen.push(await firstPaint(browser, sessions[user], mesh.address + path));
      say(`first contentful paint, ${user}, nothing cached`, quantile(seen.map(({ painted }) => painted), 0.5), 2_000); // prettier-ignore
      say(`  its first screen is complete`, quantile(seen.map(({ complete }) => complete), 0.5)); // prettier-ignore
    }
    for (const [name, path] of Object.entries(links)) {
      const times = [];
      for (let run = 0; run < runs; run += 1) times.push((await firstPaint(browser, undefined, mesh.address + path)).complete);
      say(`from a mailed link to the whole ${name}`, quantile(times, 0.5), 1_500);
    }
    const waits = await interactions(browser, sessions['olga.officer'], mesh.address, caseRef);
    say(`interaction to next paint, p75 of ${String(waits.length)}`, quantile(waits, 0.75), 200);
    console.log(`\nworklist over ${returns.toLocaleString('en')} returns, processor slowed down 4 times`);
    const pages = await firstPage(browser, sessions['olga.officer'], mesh.address, runs);
    for (const [view, times] of Object.entries(pages)) say(`from the click to the first page, ${view}`, quantile(times, 0.5), 500);
    const slow = await firstPage(browser, sessions['olga.officer'], mesh.address, runs, { isSlow: true });
    for (const [view, times] of Object.entries(slow)) say(`  the same by slow 4G, ${view}`, quantile(times, 0.5), 500);
    const frames = await scrolling(browser, sessions['olga.officer'], mesh.address);
    say(`frame while scrolling, p95 of ${String(frames.length)}`, quantile(frames, 0.95), 50);
    say('  the longest', Math.max(...frames));
    console.log('\nan open case page, while others act');
    const who = {
      officer: sessions['olga.officer'],
      senior: sessions['sara.senior'],
      partner: sessions['carla.coordinator'],
      monitor: sessions['mona.monitor'],
    };
    for (const [change, waited] of Object.entries(await liveChanges(browser, who, mesh, changes))) {
      say(`from the answer until the ${change} is seen, p50 of ${String(waited.length)}`, quantile(waited, 0.5), 1_000);
      say('  the longest', Math.max(...waited), 1_000);
    }
  } finally {
    await browser.close();
  }
}

/** What was made before is found again: its servers, their password, and the case that stays as it was registered. */
function rememberedIn(folder) {
  const file = join(folder, 'bench.json');
  if (!existsSync(file)) writeFileSync(file, JSON.stringify({ password: newPassword() }));
  const remembered = JSON.parse(readFileSync(file, 'utf8'));
  return { ...remembered, keep: (more) => writeFileSync(file, JSON.stringify({ ...remembered, ...more })) };
}

const folder = kept ?? mkdtempSync(join(tmpdir(), 'safeguard-console-'));
mkdirSync(join(folder, 'mesh'), { recursive: true });
const { password, keep, ...remembered } = rememberedIn(folder);
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password });
const broker = await startBroker({ dataDir: join(folder, 'rabbitmq') });
try {
  await createVhost('safeguard', broker.control);
  const payload = Buffer.from(JSON.stringify(completeFile()));
  const mesh = await startMesh({ adminUrl: database.url, amqpUrl: `${broker.url}/safeguard`, folder: join(folder, 'mesh'), payload });
  try {
    const { caseRef } = remembered.caseRef === undefined ? await mesh.register() : remembered;
    keep({ caseRef });
    const url = databaseUrl(database.url, 'safeguard_intake');
    await fillReturns({ url, caseRef, count: returns, onProgress: (done) => console.log(`  ${String(done)} returns`) });
    if (process.env.CONSOLE_ONLY !== 'fill') await measure(mesh, caseRef);
  } finally {
    await mesh.stop();
  }
} finally {
  await database.stop();
  await broker.kill();
  if (kept === undefined) rmSync(folder, { recursive: true, force: true });
}
