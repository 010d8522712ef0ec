/** What an import costs those who work beside it: an officer whose list is open, a return that is registered meanwhile, a monitor afterwards. */
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { chromium as browsers } from 'playwright-core';
import { chromium } from '../../deploy/local/servers/chromium.mjs';
import { demoToken } from '../../deploy/local/runtime/running-system.mjs';
import { signedIn } from './console-timings.mjs';
import { call } from './load.mjs';

const REGISTER_EVERY_MS = 5_000;
const QUIET_MS = 10_000;
const RENEWED = 'SELECT count(*)::int, max(received_at) AS last FROM risk_review WHERE version > 1 AND received_at >= $1';
const REVIEWED = 'SELECT FROM risk_review JOIN planned_return USING (return_id) WHERE case_ref = $1';
const ALERTED = 'SELECT FROM alert WHERE case_ref = $1';

async function timed(work) {
  const began = performance.now();
  await work();
  return performance.now() - began;
}

function say(what, times) {
  const sorted = times.toSorted((a, b) => a - b);
  console.log(`    ${what}: p50 ${sorted[sorted.length >> 1].toFixed(0)} ms, at most ${sorted.at(-1).toFixed(0)} ms`);
}

async function untilFound(pool, sql, caseRef) {
  while ((await pool.query(sql, [caseRef])).rowCount === 0) await pause(100);
}

/** Works until `ended` resolves, then prints how long everybody waited. */
export async function workBeside(system, { intake, notification }, ended) {
  const { executablePath, env } = await chromium();
  const browser = await browsers.launch({ executablePath, env: { ...process.env, ...env }, args: ['--disable-gpu', '--disable-quic'] });
  try {
    const page = await browser.newPage({ storageState: await signedIn(browser, system.address, 'olga.officer') });
    let requests = 0;
    page.on('request', (request) => (requests += Number(request.url().includes('/api/'))));
    await page.goto(`${system.address}/returns`);
    const waits = { click: [], review: [], alert: [] };
    const over = ended.then(() => true);
    do {
      const began = performance.now();
      const { caseRef, problem } = await system.register();
      if (problem !== undefined) throw new Error(problem);
      await Promise.all([
        untilFound(intake, REVIEWED, caseRef).then(() => waits.review.push(performance.now() - began)),
        untilFound(notification, ALERTED, caseRef).then(() => waits.alert.push(performance.now() - began)),
      ]);
      waits.click.push(await timed(() => page.evaluate(`fetch('/api/returns/${caseRef}').then((answer) => answer.text())`)));
    } while (!(await Promise.race([over, pause(REGISTER_EVERY_MS)])));
    console.log(
      `  beside it, ${String(waits.review.length)} returns registered one by one, and an open list that asked ${String(requests)} times:`,
    );
    say('until its review', waits.review);
    say('until its alert', waits.alert);
    say('until that browser has the case', waits.click);
  } finally {
    await browser.close();
  }
}

/** Enters a crisis for each of the destinations; resolves when intake has had no renewed review for a while. */
export async function strikeDestinations({ address, issuer }, intake, destinations) {
  const authorization = `Bearer ${await demoToken(issuer, 'ana.analyst')}`;
  const began = new Date();
  for (const country of destinations) {
    const body = { country, flag: 'crisisEvent', value: 'yes', source: 'generated for a load run', from: began.toISOString().slice(0, 10) };
    const { status, text } = await call('POST', `${address}/api/country-events`, {
      headers: { authorization, 'idempotency-key': randomUUID() },
      body,
    });
    if (status !== 201) throw new Error(`not entered: ${String(status)} ${text}`);
  }
  for (let before = -1; ;) {
    await pause(QUIET_MS);
    const { count, last } = (await intake.query(RENEWED, [began])).rows[0];
    if (count === before)
      return console.log(`  a crisis renewed ${String(count)} reviews, the last after ${((last - began) / 1000).toFixed(1)} s`);
    before = count;
  }
}

/** Every row has raised alerts, which a few groups stand for. */
export async function listAlerts({ address, issuer }) {
  const headers = { authorization: `Bearer ${await demoToken(issuer, 'mona.monitor')}` };
  const list = async () => {
    const { status, text } = await call('GET', `${address}/api/alerts`, { headers });
    if (status !== 200) throw new Error(`/api/alerts ${String(status)} ${text.slice(0, 500)}`);
  };
  const times = [];
  for (let turn = 0; turn < 9; turn += 1) times.push(await timed(list));
  say('a monitor’s list of alerts afterwards', times);
}
