/**
 * `npm run demo`: takes two invented cases (demo-cases.json) through the public API and describes each step. One is approved; the other
 * is blocked and refused. A second run on the same day continues them, because each has a file number and each write an idempotency key.
 * Then it tells two new stories (apps/demonstration): a referral, and a gate check with a monitor's report.
 */
import './build/check-node.mjs';
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { pause } from './runtime/processes.mjs';
import { paint, say } from './runtime/progress.mjs';
import { demoToken, NoDemonstration, runningMesh } from './runtime/running-system.mjs';

const CASES_FILE = fileURLToPath(new URL('./demo-cases.json', import.meta.url));
const { baseline, cases } = JSON.parse(readFileSync(CASES_FILE, 'utf8'));
/** Read from the source, because a clone used with Docker Compose has no build. */
const catalogue = (name) =>
  JSON.parse(readFileSync(new URL(`../../libs/contracts/src/vocabulary/strings/${name}/en.json`, import.meta.url), 'utf8'));
const [TERMS, HISTORY, ALERTS] = ['terms', 'history', 'alert-titles'].map(catalogue);
const DAY_MS = 86_400_000;
const PATIENCE_MS = 30_000;
const REASONS = 'All safeguards are satisfied, support is confirmed, and the person gave informed consent after independent advice.';
const REFUSAL = 'Victim identification is incomplete. He had no legal advice and no recovery and reflection period, and can still appeal.';

const day = (offset) => new Date(Date.now() + offset * DAY_MS).toISOString().slice(0, 10);
const title = (text) => say(`\n${paint(1, text)}`);
const tell = (text) => say(`  ${text}`);
const detail = (text) => say(paint(2, `    ${text}`));

class Refused extends Error {
  constructor(status, problem) {
    super(`${status} ${problem.type ?? ''} ${problem.detail ?? ''} ${JSON.stringify(problem.errors ?? '')}`);
    this.status = status;
    this.problem = problem;
  }
}

/** Calls of one demo user through the gateway. */
class Person {
  #token;

  constructor({ address, issuer }, user) {
    Object.assign(this, { address, issuer, user });
  }

  async call(method, path, body, headers = {}) {
    this.#token ??= await demoToken(this.issuer, this.user);
    const response = await fetch(`${this.address}${path}`, {
      method,
      headers: { authorization: `Bearer ${this.#token}`, ...(body ? { 'content-type': 'application/json' } : {}), ...headers },
      ...(body ? { body: Buffer.isBuffer(body) ? body : JSON.stringify(body) } : {}),
    });
    const text = await response.text();
    const answer = text === '' ? undefined : JSON.parse(text);
    if (!response.ok) throw new Refused(response.status, answer ?? {});
    return answer;
  }

  get(path) {
    return this.call('GET', path);
  }

  /** The key says what is done to what: done twice, it is answered once. */
  write(path, body, key, revision) {
    const ifMatch = revision === undefined ? {} : { 'if-match': `"${revision}"` };
    return this.call('POST', path, body, { 'idempotency-key': key, ...ifMatch });
  }
}

async function waitFor(what, look) {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    if (Date.now() > deadline) throw new Error(`Waited ${PATIENCE_MS / 1000} s for ${what}.`);
    await pause(150);
  }
}

/** The evidence of the baseline without some kinds, dated back from today. */
const evidenceFor = (without) =>
  baseline.evidence
    .filter(({ kind }) => !without.includes(kind))
    .map(({ kind, issuerRole, daysAgo, validDays }) => ({
      kind,
      outcome: 'favourable',
      basis: 'shown',
      document: 'Invented file',
      issuerRole,
      validFrom: day(-daysAgo),
      validUntil: day(validDays - daysAgo),
    }));

const fileNumber = (demoCase) => `DEMO-${demoCase.key}-${day(0)}`;

/** Another one each time: whoever shares two words of a name with somebody who was refused is halted as that person's second file. */
const inventedName = () => `Invented ${Array.from({ length: 10 }, () => `${'bdklmnrs'[randomInt(8)]}a`).join('')}`;

/** Registers the case, or finds it where the demonstration ran before on the same day. */
async function register(officer, demoCase) {
  const number = fileNumber(demoCase);
  const { items } = await officer.get(`/api/returns?system=demo&number=${encodeURIComponent(number)}`);
  if (items.length > 0) {
    tell(`Already registered as case ${items[0].caseNumber}; continuing from there.`);
    return items[0].caseRef;
  }
  const { caseRef } = await officer.write(
    '/api/returns',
    {
      facts: { ...baseline.facts, ...demoCase.facts },
      evidence: evidenceFor(demoCase.withoutEvidence),
      persons: [{ role: 'principal', ageBand: demoCase.ageBand, identity: { names: [{ kind: 'known-as', full: inventedName() }] } }],
      travelWindow: { earliest: day(baseline.window.fromDay), latest: day(baseline.window.toDay) },
      externalReferences: [{ system: 'demo', number }],
    },
    `demo-register-${number}`,
  );
  const { caseNumber, evidence } = await officer.get(`/api/returns/${caseRef}`);
  const file = Buffer.from(baseline.document);
  const records = evidence.map(({ evidenceId }) => evidenceId).join();
  await officer.call('POST', `/api/returns/${caseRef}/files?evidence=${records}`, file, { 'content-type': 'application/pdf' });
  tell(`${officer.user} registers the return as case ${caseNumber}.`);
  detail(
    `${Object.keys(baseline.facts).length} facts, ${evidenceFor(demoCase.withoutEvidence).length} evidence records, travel ${day(baseline.window.fromDay)} to ${day(baseline.window.toDay)}`,
  );
  return caseRef;
}

/** The API's sentences cite rule, evidence and service codes, which a first reader does not need. */
const withoutCodes = (text) => text.replaceAll(/ \([A-Z]{1,2}-\d+\)|\b[A-Z]{1,2}-\d+ /g, '');

function tellStatus({ state, turn, openSafeguards, level }) {
  tell(`Status: ${paint(1, TERMS[`state.${state}`])}${level ? ` (${TERMS[`level.${level}`].toLowerCase()})` : ''}.`);
  if (state === 'approved') detail(withoutCodes(turn.sentence));
  for (const { title: name, nextStep } of openSafeguards.slice(0, 12)) detail(`${name}: ${withoutCodes(nextStep)}`);
  if (openSafeguards.length > 12) detail(`… and ${openSafeguards.length - 12} more`);
}

const reviewed = (officer, caseRef) =>
  waitFor('the risk review and the support request', async () => {
    const view = await officer.get(`/api/returns/${caseRef}`);
    return view.state === 'under-review' ? undefined : view;
  });

const inState = (officer, caseRef, states) =>
  waitFor(`state ${states.join(' or ')}`, async () => {
    const view = await officer.get(`/api/returns/${caseRef}`);
    return states.includes(view.state) ? view : undefined;
  });

/** Every coordinator confirms what she is asked for, until nothing is open. */
async function confirmSupport(mesh, caseRef) {
  const officer = new Person(mesh, 'olga.officer');
  const { items } = await officer.get(`/api/support-requests?caseRef=${caseRef}`);
  const wanted = items[0]?.supportRequestId;
  for (const user of ['carla.coordinator', 'celia.coordinator']) {
    const coordinator = new Person(mesh, user);
    const offered = await coordinator.get('/api/support-requests?open=true&limit=200');
    for (const request of offered.items.filter(({ supportRequestId }) => supportRequestId === wanted)) {
      const services = request.services.map(({ code }) => code);
      const confirmation = {
        services,
        coversFrom: request.plannedWeeks.from,
        coversTo: request.plannedWeeks.to,
        caseworker: 'Case work, day shift',
        alternate: 'Case work, on call',
      };
      await coordinator.write(
        `/api/support-requests/${wanted}/confirmation`,
        confirmation,
        `demo-confirm-${wanted}-${request.version}-${user}`,
      );
      tell(`${user} confirms ${services.length} services for arrival between ${confirmation.coversFrom} and ${confirmation.coversTo}.`);
      detail(request.services.map(({ title: name }) => name).join(' · '));
    }
  }
}

async function playApproval(mesh, demoCase) {
  const officer = new Person(mesh, 'olga.officer');
  const caseRef = await register(officer, demoCase);
  let view = await reviewed(officer, caseRef);
  if (['awaiting-support', 'blocked'].includes(view.state)) {
    tell('The registration triggered a risk review and a support request:');
    tellStatus(view);
    await confirmSupport(mesh, caseRef);
    view = await inState(officer, caseRef, ['ready-for-decision', 'approved']);
  }
  if (view.state === 'ready-for-decision') {
    tellStatus(view);
    const decision = { outcome: 'approve', reasons: REASONS };
    await officer.write(`/api/returns/${caseRef}/decision`, decision, `demo-approve-${caseRef}-${view.revision}`, view.revision);
    tell(`${officer.user} approves revision ${view.revision}; the review and the support were checked again at that moment.`);
  }
  view = await inState(officer, caseRef, ['approved', 'suspended', 'departed', 'arrived', 'in-follow-up', 'closed']);
  tellStatus(view);
  const { entries } = await officer.get(`/api/returns/${caseRef}/timeline`);
  tell('Case history:');
  for (const { recordedAt, kind } of entries) detail(`${recordedAt.slice(0, 19).replace('T', ' ')}  ${HISTORY[`kind.${kind}`] ?? kind}`);
}

async function playRefusal(mesh, demoCase) {
  const officer = new Person(mesh, 'omar.officer');
  const caseRef = await register(officer, demoCase);
  let view = await reviewed(officer, caseRef);
  if (view.state !== 'refused') {
    tell('The review finds these open safeguards:');
    tellStatus(view);
    await tryToApprove(officer, caseRef, view.revision);
    const decision = { outcome: 'refuse', reasons: REFUSAL };
    await officer.write(`/api/returns/${caseRef}/decision`, decision, `demo-refuse-${caseRef}-${view.revision}`, view.revision);
    tell(`${officer.user} refuses it. The person receives the reasons.`);
    view = await inState(officer, caseRef, ['refused']);
  }
  tell(`Status: ${paint(1, TERMS[`state.${view.state}`])}. ${view.turn.sentence}`);
}

/** Shows that neither the officer nor a senior officer can approve it. */
async function tryToApprove(officer, caseRef, revision) {
  const senior = new Person(officer, 'sara.senior');
  for (const person of [officer, senior]) {
    try {
      await person.write(
        `/api/returns/${caseRef}/decision`,
        { outcome: 'approve', reasons: REASONS },
        `demo-try-${person.user}-${caseRef}-${revision}-${Date.now()}`,
        revision,
      );
      throw new Error('A blocked return was approved. Stop using this system and report it.');
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      const { type, detail: why } = error.problem;
      tell(`${person.user} tries to approve it: ${paint(31, `${error.status} ${type}`)}. ${why ?? ''}`);
    }
  }
}

async function tellAlerts(mesh) {
  const monitor = new Person(mesh, 'mona.monitor');
  const { items } = await monitor.get('/api/alerts?limit=10');
  tell(`${monitor.user}, at the monitoring body, sees ${items.length === 10 ? 'at least 10' : items.length} alerts:`);
  for (const { code, severity } of items.slice(0, 6)) detail(`${severity.padEnd(9)}${ALERTS[`alert.${code}`]}`);
}

function playStory({ address, issuer }, story) {
  const program = fileURLToPath(new URL('../../dist/apps/demonstration/src/story.command.js', import.meta.url));
  if (!existsSync(program)) return tell('This story needs a build. Run npm run build, then npm run demo again.');
  if (spawnSync(process.execPath, [program, address, issuer, CASES_FILE, story], { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
}

async function main() {
  const mesh = runningMesh();
  title('Return Safeguard: from registration to the gate, with invented cases');
  tell(`Each step calls the public API at ${mesh.address} as a demonstration user.`);
  for (const [index, demoCase] of cases.entries()) {
    title(`${index + 1}. ${demoCase.title}`);
    tell(demoCase.story);
    await (demoCase.ends === 'approved' ? playApproval : playRefusal)(mesh, demoCase);
  }
  title(`${cases.length + 1}. A referral stops a removal`);
  playStory(mesh, 'referral');
  title(`${cases.length + 2}. The gate check stops a flight, and a monitor reports`);
  playStory(mesh, 'gate');
  title(`${cases.length + 3}. Alerts`);
  await tellAlerts(mesh);
  say();
}

try {
  await main();
} catch (error) {
  say(`\n${paint(31, '✗')} ${error instanceof Refused || error instanceof NoDemonstration || !error.stack ? error.message : error.stack}`);
  process.exitCode = 1;
}
