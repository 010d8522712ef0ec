/**
 * What the audit log costs of real work through the public door of the mesh, with the log and, in turns, without any of it: whole cases,
 * and the lightest act there is, a file number that is put on a case, from which nothing follows.
 */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { mkdirSync } from 'node:fs';
import pg from 'pg';
import { databaseUrl } from '../../deploy/local/provision.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { completeFile } from './complete-file.mjs';
import { cpuSeconds } from './cpu.mjs';
import { call, drive } from './load.mjs';
import { startMesh } from './mesh.mjs';

const LOGGED = ['intake', 'country_risk', 'reintegration_partner', 'notification'];

/** Without the log an entry is dropped as it comes: no row, no index, no number, hash or signature. */
const WITHOUT = `
CREATE OR REPLACE FUNCTION drop_audit_entry() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE OR REPLACE TRIGGER a_dropped BEFORE INSERT ON audit_entry FOR EACH ROW EXECUTE FUNCTION drop_audit_entry();
ALTER TABLE audit_entry DISABLE TRIGGER audit_entry_queued;`;
const WITH = 'DROP TRIGGER IF EXISTS a_dropped ON audit_entry; ALTER TABLE audit_entry ENABLE TRIGGER audit_entry_queued;';

async function everywhere(adminUrl, sql) {
  for (const name of LOGGED) {
    const client = new pg.Client({ connectionString: databaseUrl(adminUrl, `safeguard_${name}`) });
    await client.connect();
    await client.query(sql);
    await client.end();
  }
}

const middle = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

const AT_ONCE = 64;
const ACTS_A_CASE = 8;

/** Acts a second, each writer on a case of its own. */
async function putNumbers({ address, authority }, caseRefs, count) {
  const began = performance.now();
  let left = count;
  const put = async (caseRef) => {
    while ((left -= 1) >= 0) {
      const headers = { authorization: authority, 'idempotency-key': randomUUID() };
      const body = { system: 'bench', number: caseRef };
      const { status, text } = await call('PUT', `${address}/api/returns/${caseRef}/external-references`, { headers, body });
      if (status !== 200) throw new Error(`${String(status)} ${text}`);
    }
  };
  await Promise.all(caseRefs.map(put));
  return (count * 1_000) / (performance.now() - began);
}

/** `work` does `count` things and answers how many a second. */
async function inTurns({ name, count, work }, { adminUrl, used, turns }) {
  const turn = async (sql) => {
    await everywhere(adminUrl, sql);
    const before = used();
    const throughput = await work();
    return { throughput, cpu: ((used() - before) * 1_000) / count };
  };
  await work(); // warm-up
  const [less, more] = [[], []];
  for (let each = 0; each < turns; each += 1) {
    // Tables grow from turn to turn: neither is always the later one.
    const both = [() => turn(WITHOUT).then((one) => less.push(one)), () => turn(WITH).then((one) => more.push(one))];
    for (const one of each % 2 === 0 ? both : both.reverse()) await one();
    const said = ({ throughput, cpu }) => `${throughput.toFixed(1)} a second (${cpu.toFixed(2)} ms of processor each)`;
    console.log(`  turn ${String(each + 1)}: ${said(less.at(-1))} without the log, ${said(more.at(-1))} with it`);
  }
  const share = (of, sign) => (100 * sign * (middle(more.map(of)) / middle(less.map(of)) - 1)).toFixed(1);
  console.log(
    `${name}: the log costs ${share(({ throughput }) => throughput, -1)} % of the rate (below 10), ${share(({ cpu }) => cpu, 1)} % more processor time`,
  );
}

export async function compareCases(server, folder, { cases, turns }) {
  const broker = await startBroker({ dataDir: join(folder, 'rabbitmq') });
  const data = join(folder, 'mesh');
  mkdirSync(data);
  await createVhost('safeguard', broker.control);
  const payload = Buffer.from(JSON.stringify(completeFile()));
  const system = await startMesh({ adminUrl: server.url, amqpUrl: `${broker.url}/safeguard`, folder: data, payload });
  const roots = { ...system.pids, database: server.process.pid, broker: broker.process.pid };
  const used = () => Object.values(cpuSeconds(roots)).reduce((sum, seconds) => sum + seconds, 0);
  const measured = { adminUrl: server.url, used, turns };
  try {
    const whole = async () => (await drive({ system, count: cases, atOnce: AT_ONCE })).throughput;
    await inTurns({ name: 'whole cases', count: cases, work: whole }, measured);
    const caseRefs = await Promise.all(Array.from({ length: AT_ONCE }, async () => (await system.register()).caseRef));
    const count = cases * ACTS_A_CASE;
    await inTurns({ name: 'the lightest act', count, work: () => putNumbers(system, caseRefs, count) }, measured);
  } finally {
    await system.stop();
    await broker.kill();
  }
}
