/**
 * `npm run bench:saga`: complete files (V-0 of apps/country-risk/rulebook/cases/worked.yaml, about 8 kB) from registration to ready,
 * through the public door of the mesh with everything on – token check, validation, rules, trace, audit entry, alert – and beside it, in
 * the same run on the same servers, the raw floor of test/bench/floor. Prints throughput and register→reviewed, register→ready for each: as
 * fast as it can, at half its own maximum, and at 100 returns a second; then the ratios. The floor is a reference, not a target.
 *
 * SAGA_WARM_UP (2000) cases before anything is measured, SAGA_CASES (6000), SAGA_SECONDS (20) of each fixed rate, SAGA_ONLY=floor|mesh, SAGA_STATEMENTS=20 (the most expensive
 * statements and functions of each run).
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { completeFile } from './complete-file.mjs';
import { cpuSeconds, perCase } from './cpu.mjs';
import { startFloor } from './floor/floor.mjs';
import { drive } from './load.mjs';
import { startMesh } from './mesh.mjs';
import { printStatements, resetStatements, STATEMENT_STATISTICS } from './statements.mjs';

const cases = Number(process.env.SAGA_CASES ?? 6_000);
const seconds = Number(process.env.SAGA_SECONDS ?? 20);
const only = process.env.SAGA_ONLY;
const statements = Number(process.env.SAGA_STATEMENTS ?? 0);
const warmUp = Number(process.env.SAGA_WARM_UP ?? 2_000);

const ms = (value) => `${value.toFixed(value < 100 ? 1 : 0)} ms`.padStart(9);
const line = (name, { p50, p95, p99 }) => `${name} p50 ${ms(p50)}  p95 ${ms(p95)}  p99 ${ms(p99)}`;

async function measure(system, label, load, roots) {
  if (statements > 0) await resetStatements(database.url);
  const before = cpuSeconds(roots);
  const result = await drive({ system, ...load });
  console.log(`  ${system.name} ${label}: ${result.throughput.toFixed(0)} cases/s`);
  console.log(`    ${line('register → reviewed', result.reviewed)}`);
  console.log(`    ${line('register → ready   ', result.ready)}`);
  console.log(`    CPU, ms a case: ${JSON.stringify(perCase(before, cpuSeconds(roots), load.count))}`);
  if (statements > 0) await printStatements(database.url, { cases: load.count, limit: statements });
  return result;
}

async function measureAll(system, servers) {
  const roots = { ...system.pids, ...servers };
  await drive({ system, count: warmUp });
  const fast = await measure(system, 'as fast as it can', { count: cases }, roots);
  const half = Math.max(1, Math.round(fast.throughput / 2));
  const atHalf = await measure(system, `at half of its own maximum (${String(half)}/s)`, { count: half * seconds, perSecond: half }, roots);
  const at100 = await measure(system, 'at 100/s', { count: 100 * seconds, perSecond: 100 }, roots);
  return { fast, atHalf, at100 };
}

function printRatios(floor, mesh) {
  const slower = (rate) => (mesh[rate].ready.p99 / floor[rate].ready.p99).toFixed(1);
  console.log(`throughput: ${((100 * mesh.fast.throughput) / floor.fast.throughput).toFixed(0)} % of the floor's`);
  console.log(`p99 register → ready at half load: ${slower('atHalf')} × the floor's`);
  console.log(`p99 register → ready at 100/s: ${slower('at100')} × the floor's`);
}

const folder = mkdtempSync(join(tmpdir(), 'safeguard-saga-'));
const payload = Buffer.from(JSON.stringify(completeFile()));
const settings = statements > 0 ? STATEMENT_STATISTICS : {};
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), settings });
const broker = await startBroker({ dataDir: join(folder, 'rabbitmq') });
const servers = { database: database.process.pid, broker: broker.process.pid };
try {
  console.log(
    `payload ${String(payload.length)} bytes, ${String(cases)} cases as fast as possible, ${String(seconds)} s at each fixed rate`,
  );
  let floor;
  let mesh;
  if (only !== 'mesh') {
    await createVhost('floor', broker.control);
    const system = await startFloor({ adminUrl: database.url, amqpUrl: `${broker.url}/floor`, payload });
    floor = await measureAll(system, servers);
    await system.stop();
  }
  if (only !== 'floor') {
    await createVhost('safeguard', broker.control);
    const data = join(folder, 'mesh');
    mkdirSync(data);
    const system = await startMesh({ adminUrl: database.url, amqpUrl: `${broker.url}/safeguard`, folder: data, payload });
    try {
      mesh = await measureAll(system, servers);
    } finally {
      await system.stop();
    }
  }
  if (floor && mesh) printRatios(floor, mesh);
} finally {
  await database.stop();
  await broker.kill();
  rmSync(folder, { recursive: true, force: true });
}
