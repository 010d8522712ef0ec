/** What one officer waits for on an otherwise idle system: opening a case, saving an answer or a task, and approving. */
import { randomUUID } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { demoToken } from '../../deploy/local/runtime/running-system.mjs';
import { call, drive, percentiles } from './load.mjs';

/** Long enough for the messages that follow one action to be handled before the next. */
const BETWEEN_ACTIONS_MS = 60;
const REVIEW_WITHIN_MS = 30_000;
const REVIEWED = 'SELECT FROM risk_review JOIN planned_return p USING (return_id, revision) WHERE p.case_ref = $1';
const ANSWER = { facts: { debtOutstanding: 'yes' } };
const APPROVAL = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };

/** Each action takes a case that is ready for a decision, and throws unless it had its effect. */
export async function officerActions({ address, issuer, pools }) {
  const authorization = `Bearer ${await demoToken(issuer, 'olga.officer')}`;
  const request = async (method, path, body) => {
    const headers = { authorization, ...(body && { 'idempotency-key': randomUUID(), 'if-match': '"1"' }) };
    const { status, text } = await call(method, `${address}/api/returns/${path}`, { headers, body });
    if (status !== 200) throw new Error(`${method} ${path}: ${String(status)} ${text.slice(0, 500)}`);
    return JSON.parse(text);
  };
  const untilReviewed = async (caseRef) => {
    // The console is told when the review arrives and then fetches the case once. Polling the API instead would slow the review.
    const deadline = performance.now() + REVIEW_WITHIN_MS;
    while ((await pools.intake.query({ name: 'reviewed', text: REVIEWED }, [caseRef])).rowCount === 0 && performance.now() < deadline)
      await pause(2);
  };
  const fetchReviewed = async (caseRef) => {
    const { revision, review } = await request('GET', caseRef);
    if (revision !== 2 || review === null) throw new Error(`The new revision of ${caseRef} was not reviewed.`);
  };
  return {
    open: (caseRef) => request('GET', caseRef),
    async patch(caseRef) {
      await request('PATCH', caseRef, ANSWER);
      await untilReviewed(caseRef);
      await fetchReviewed(caseRef);
    },
    /** Release 0.1.0 has no tasks. */
    hasTasks: async (caseRef) =>
      (await call('GET', `${address}/api/returns/${caseRef}/tasks`, { headers: { authorization } })).status !== 404,
    /** The requests of the console's task form. */
    async save(caseRef) {
      await request('POST', `${caseRef}/tasks/risk`, ANSWER);
      await untilReviewed(caseRef);
      await Promise.all([fetchReviewed(caseRef), request('GET', `${caseRef}/tasks`)]);
    },
    async approve(caseRef) {
      const { state } = await request('POST', `${caseRef}/decision`, APPROVAL);
      if (state !== 'approved') throw new Error(`${caseRef} is ${state} after its approval.`);
    },
  };
}

export async function readyCases(system, count) {
  const { caseRefs } = await drive({ system, count, atOnce: 16 });
  await system.giveContent();
  return caseRefs;
}

/** The first fifth of the cases only warms up. */
async function timeEach(caseRefs, action) {
  const times = [];
  for (const caseRef of caseRefs) {
    await pause(BETWEEN_ACTIONS_MS);
    const began = performance.now();
    await action(caseRef);
    times.push(performance.now() - began);
  }
  return percentiles(times.slice(Math.floor(times.length / 5)));
}

/** Percentiles in milliseconds of `turns` runs of each action. Also returns one of the approved cases. */
export async function timeActions(system, turns) {
  const count = Math.ceil(turns * 1.25);
  const [toPatch, toSave, toApprove] = [await readyCases(system, count), await readyCases(system, count), await readyCases(system, count)];
  const { open, patch, hasTasks, save, approve } = await officerActions(system);
  return {
    open: await timeEach(toApprove, open),
    patch: await timeEach(toPatch, patch),
    save: (await hasTasks(toSave[0])) ? await timeEach(toSave, save) : undefined,
    approve: await timeEach(toApprove, approve),
    approved: toApprove[0],
  };
}

/** Turns the server's statement log on or off. */
async function logStatements({ pools }, which) {
  await pools.intake.query("ALTER SYSTEM SET log_line_prefix = '%m %u '");
  await pools.intake.query(`ALTER SYSTEM SET log_statement = '${which}'`);
  await pools.intake.query('SELECT pg_reload_conf()');
  await pause(200);
}

/** SQL round trips that intake makes during one approval: the fewest of five, because its background work is logged too. */
export async function approvalRoundTrips(system) {
  const caseRefs = await readyCases(system, 5);
  const { approve } = await officerActions(system);
  const log = join(system.database.dataDir, 'server.log');
  const counts = [];
  await logStatements(system, 'all');
  for (const caseRef of caseRefs) {
    await pause(BETWEEN_ACTIONS_MS);
    const from = statSync(log).size;
    await approve(caseRef);
    const logged = readFileSync(log).subarray(from).toString();
    counts.push(logged.match(/ intake_\w+ LOG: +(statement|execute)/g).length);
  }
  await logStatements(system, 'none');
  return Math.min(...counts);
}
