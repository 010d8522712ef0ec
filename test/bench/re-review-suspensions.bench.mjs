/**
 * `npm run bench:suspensions`: complete files registered, confirmed and approved through the public door; then a disaster strikes where they
 * lead. Prints how long after the event was entered the last of them was suspended in intake, and what it cost.
 *
 * SUSPENSIONS_CASES (1000); SUSPENSIONS_BY: `crisis`, `order` for a general stop, or `papers` for the suspension of a partner that may have issued some and promised nothing
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from 'amqplib';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { demoToken } from '../../deploy/local/runtime/running-system.mjs';
import { completeFile } from './complete-file.mjs';
import { cpuSeconds, perCase } from './cpu.mjs';
import { call, drive } from './load.mjs';
import { startMesh } from './mesh.mjs';

const count = Number(process.env.SUSPENSIONS_CASES ?? 1_000);

/** Suspensions as they are announced, by the time of the first and the last. */
async function watchSuspensions(amqpUrl) {
  const connection = await connect(amqpUrl, { noDelay: true });
  connection.on('error', () => undefined); // a run that fails ends the broker under it, and has its own reason to tell
  const channel = await connection.createChannel();
  const { queue } = await channel.assertQueue('', { exclusive: true, durable: false, autoDelete: true });
  await channel.bindQueue(queue, 'safeguard.events', 'return.suspended');
  const seen = { cases: new Set(), first: 0, last: 0 };
  await channel.consume(
    queue,
    (message) => {
      seen.first ||= performance.now();
      seen.last = performance.now();
      seen.cases.add(JSON.parse(message.content).caseRef);
    },
    { noAck: true },
  );
  return { seen, close: () => connection.close() };
}

async function approveAll(system, caseRefs, authorization) {
  const waiting = [...caseRefs];
  const approve = async (caseRef) => {
    const headers = { authorization, 'if-match': '1', 'idempotency-key': randomUUID() };
    const body = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
    const { status, text } = await call('POST', `${system.address}/api/returns/${caseRef}/decision`, { headers, body });
    if (status === 429 || status === 503) {
      await pause(500);
      return approve(caseRef);
    }
    if (status >= 300) throw new Error(`not approved: ${String(status)} ${text}`);
  };
  const one = async () => {
    for (let caseRef = waiting.shift(); caseRef !== undefined; caseRef = waiting.shift()) await approve(caseRef);
  };
  await Promise.all(Array.from({ length: 16 }, one));
}

async function act(system, user, method, path, body, more = {}) {
  const headers = { authorization: `Bearer ${await demoToken(system.issuer, user)}`, 'idempotency-key': randomUUID(), ...more };
  const { status, text } = await call(method, `${system.address}${path}`, { headers, body });
  if (status >= 300) throw new Error(`${path}: ${String(status)} ${text}`);
  return JSON.parse(text);
}

async function measured(what, roots, work) {
  const [began, before] = [performance.now(), cpuSeconds(roots)];
  await work();
  console.log(`${what} in ${((performance.now() - began) / 1000).toFixed(1)} s`);
  console.log(`  CPU, ms a case: ${JSON.stringify(perCase(before, cpuSeconds(roots), count))}`);
}

const CAUSES = {
  async crisis(system) {
    const event = { country: 'AL', flag: 'crisisEvent', value: 'yes', source: 'generated for a load run' };
    await act(system, 'ana.analyst', 'POST', '/api/country-events', { ...event, from: new Date().toISOString().slice(0, 10) });
  },
  async order(system) {
    const began = performance.now();
    await act(system, 'sara.senior', 'POST', '/api/suspensions', { source: 'authority', reasons: 'Generated for a load run.' });
    console.log(`The general stop was answered, with every approval suspended, after ${(performance.now() - began).toFixed(0)} ms`);
  },
  async papers(system) {
    const partner = {
      organisation: 'ngo-generated',
      name: 'Generated for a load run',
      languages: ['sq'],
      places: [{ country: 'AL', label: 'House' }],
    };
    const { partnerId } = await act(system, 'otto.operator', 'POST', '/api/partners', partner);
    await act(system, 'otto.operator', 'PATCH', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' });
  },
};

const folder = mkdtempSync(join(tmpdir(), 'safeguard-suspensions-'));
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword() });
const broker = await startBroker({ dataDir: join(folder, 'rabbitmq') });
try {
  await createVhost('safeguard', broker.control);
  const amqpUrl = `${broker.url}/safeguard`;
  const data = join(folder, 'mesh');
  mkdirSync(data);
  const system = await startMesh({ adminUrl: database.url, amqpUrl, folder: data, payload: Buffer.from(JSON.stringify(completeFile())) });
  try {
    const caseRefs = [];
    const register = async () => {
      const answer = await system.register();
      if (answer.caseRef !== undefined) caseRefs.push(answer.caseRef);
      return answer;
    };
    const roots = { ...system.pids, database: database.process.pid, broker: broker.process.pid };
    await measured('Registered and confirmed', roots, () => drive({ system: { ...system, register }, count, atOnce: 32 }));
    await system.giveContent();
    const officer = `Bearer ${await demoToken(system.issuer, 'olga.officer')}`;
    await measured('Approved', roots, () => approveAll(system, caseRefs, officer));
    const { seen, close } = await watchSuspensions(amqpUrl);
    const before = cpuSeconds(roots);
    const began = performance.now();
    await CAUSES[process.env.SUSPENSIONS_BY ?? 'crisis'](system);
    while (seen.cases.size < count) {
      if (performance.now() - began > 300_000) throw new Error(`only ${String(seen.cases.size)} of ${String(count)} suspended`);
      await pause(20);
    }
    const after = (at) => `${((at - began) / 1000).toFixed(1)} s`;
    console.log(`${String(count)} approved returns: the first suspended after ${after(seen.first)}, the last after ${after(seen.last)}`);
    const cpu = cpuSeconds(roots);
    console.log(`  CPU, s: ${JSON.stringify(Object.fromEntries(Object.keys(cpu).map((name) => [name, Number((cpu[name] - before[name]).toFixed(1))])))}`); // prettier-ignore
    await close();
  } finally {
    await system.stop();
  }
} finally {
  await database.stop();
  await broker.kill();
  rmSync(folder, { recursive: true, force: true });
}
