/**
 * `npm run bench:saga`: complete files (V-0 of apps/country-risk/rulebook/cases/worked.yaml, about 8 kB) from registration to ready,
 * through the public door of the mesh with everything on – token check, validation, rules, trace, audit entry, alert – and beside it, in
 * the same run on the same servers, the raw floor of test/bench/floor. Prints throughput and register→reviewed, register→ready for each: as
 * fast as it can, at half its own maximum, and at 100 returns a second; then the ratios, with exit code 1 where one is missed.
 *
 * SAGA_WARM_UP (2000) cases before anything is measured, SAGA_CASES (6000), SAGA_SECONDS (20) of each fixed rate, SAGA_ONLY=floor|mesh, SAGA_STATEMENTS=20 (the most expensive
 * statements and functions of each run).
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl } from '../../deploy/local/provision.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { completeFile } from './complete-file.mjs';
import { cpuSeconds, perCase } from './cpu.mjs';
import { startFloor } from './floor/floor.mjs';
import { drive } from './load.mjs';
import { startMesh } from './mesh.mjs';

const cases = Number(process.env.SAGA_CASES ?? 6_000);
const seconds = Number(process.env.SAGA_SECONDS ?? 20);
const only = process.env.SAGA_ONLY;
const statements = Number(process.env.SAGA_STATEMENTS ?? 0);
const warmUp = Number(process.env.SAGA_WARM_UP ?? 2_000);

const REPORTED_AFTER_MS = 11_000;

const ms = (value) => `${value.toFixed(value < 100 ? 1 : 0)} ms`.padStart(9);
const line = (name, { p50, p95, p99 }) => `${name} p50 ${ms(p50)}  p95 ${ms(p95)}  p99 ${ms(p99)}`;

async function measure(system, label, load, roots) {
  await withDatabase(forgetStatements);
  const before = cpuSeconds(roots);
  const result = await drive({ system, ...load });
  console.log(`  ${system.name} ${label}: ${result.throughput.toFixed(0)} cases/s`);
  console.log(`    ${line('register → reviewed', result.reviewed)}`);
  console.log(`    ${line('register → ready   ', result.ready)}`);
  console.log(`    CPU, ms a case: ${JSON.stringify(perCase(before, cpuSeconds(roots), load.count))}`);
  await withDatabase((client) => printStatements(client, load.count));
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

async function withDatabase(work, name = 'postgres') {
  if (statements === 0) return;
  const client = new pg.Client({ connectionString: databaseUrl(database.url, name) });
  await client.connect();
  await work(client);
  await client.end();
}

/** Each database counts its functions by itself, and an idle connection reports them only after ten seconds. */
async function forgetStatements(client) {
  await pause(REPORTED_AFTER_MS);
  await client.query('CREATE EXTENSION IF NOT EXISTS pg_stat_statements; SELECT pg_stat_statements_reset()');
  const { rows } = await client.query("SELECT datname FROM pg_database WHERE datname LIKE 'safeguard%'");
  for (const { datname } of rows) await withDatabase((each) => each.query('SELECT pg_stat_reset()'), datname);
}

async function printStatements(client, count) {
  const { rows } = await client.query(
    `SELECT round((total_exec_time + total_plan_time)::numeric / $1, 3) AS ms, round(total_plan_time::numeric / $1, 3) AS planning,
       calls, d.datname, regexp_replace(query, '\\s+', ' ', 'g') AS query
     FROM pg_stat_statements s JOIN pg_database d ON d.oid = s.dbid ORDER BY total_exec_time + total_plan_time DESC LIMIT $2`,
    [count, statements],
  );
  for (const { ms: cost, planning, calls, datname, query } of rows)
    console.log(`    ${cost} ms a case (${planning} planning), ${calls} calls, ${datname}: ${query.slice(0, 220)}`);
  await pause(REPORTED_AFTER_MS);
  for (const name of new Set(rows.map(({ datname }) => datname).filter((each) => each.startsWith('safeguard'))))
    await printFunctions(name, count);
}

/** Triggers and guards, whose time is in that of the statements. */
async function printFunctions(name, count) {
  await withDatabase(async (client) => {
    const { rows } = await client.query(
      'SELECT funcname, calls, round((self_time / $1)::numeric, 3) AS ms FROM pg_stat_user_functions ORDER BY self_time DESC LIMIT $2',
      [count, statements],
    );
    for (const { funcname, calls, ms: cost } of rows) console.log(`    ${cost} ms a case, ${calls} calls, ${name}: ${funcname}()`);
  }, name);
}

/** A promise each: broken ones are marked, and the run ends with exit code 1. */
function judge(floor, mesh) {
  const share = (100 * mesh.fast.throughput) / floor.fast.throughput;
  const slower = (rate) => mesh[rate].ready.p99 / floor[rate].ready.p99;
  const promises = [
    [floor.fast.throughput >= 900, `the floor: ${floor.fast.throughput.toFixed(0)} cases/s (below 900 it is a defective one)`],
    [share >= 50, `throughput: ${share.toFixed(0)} % of the floor's (at least 50 %)`],
    [slower('atHalf') <= 3, `p99 register → ready at half load: ${slower('atHalf').toFixed(1)} × the floor's (at most 3)`],
    [slower('at100') <= 3, `p99 register → ready at 100/s: ${slower('at100').toFixed(1)} × the floor's (at most 3)`],
  ];
  for (const [isKept, text] of promises) console.log(`${isKept ? '✓' : '✗'} ${text}`);
  if (promises.some(([isKept]) => !isKept)) process.exitCode = 1;
}

const folder = mkdtempSync(join(tmpdir(), 'safeguard-saga-'));
const payload = Buffer.from(JSON.stringify(completeFile()));
const settings =
  statements > 0
    ? { shared_preload_libraries: 'pg_stat_statements', 'pg_stat_statements.track_planning': 'on', track_functions: 'all' }
    : {};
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
  if (floor && mesh) judge(floor, mesh);
} finally {
  await database.stop();
  await broker.kill();
  rmSync(folder, { recursive: true, force: true });
}
