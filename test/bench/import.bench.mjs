/**
 * `npm run bench:import`: the CTDC synthetic file (../shared/data/ctdc, 91,043 rows, no real persons) previewed, imported and all
 * of it reviewed, through the public door of the mesh as `npm start` runs it. The file carries no destination and no dates: for
 * this load run only, the generator below, labelled as such, gives them. Prints rates, the largest memory of every service, and how long
 * those wait who work beside it; then the same while a crisis in every destination renews all the reviews.
 *
 * IMPORT_ROWS (91043), IMPORT_LIMIT_MB (400), IMPORT_FORMAT=xlsx (the rows come as a workbook, and as CSV the second time).
 */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import pg from 'pg';
import writeXlsx from 'write-excel-file/node';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl } from '../../deploy/local/provision.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { listAlerts, strikeDestinations, workBeside } from './beside-import.mjs';
import { completeFile } from './complete-file.mjs';
import { startMesh } from './mesh.mjs';
import { residentMb } from './memory.mjs';

const rows = Number(process.env.IMPORT_ROWS ?? 91_043);
const limitMb = Number(process.env.IMPORT_LIMIT_MB ?? 400);
const format = process.env.IMPORT_FORMAT ?? 'csv';
const FILE = fileURLToPath(new URL('../../../shared/data/ctdc/ctdc_v2025_north_america_reexpanded.csv.gz', import.meta.url));
const DAY_MS = 86_400_000;
const GENERATED_DESTINATIONS = ['AL', 'NG', 'MX', 'PH', 'VN', 'RO', 'IN', 'HN'];

const day = (offset) => new Date(Date.now() + offset * DAY_MS).toISOString().slice(0, 10);

/** Generated for the load run: nothing in the file says where anybody goes, or when. */
function withGenerated(csv) {
  const [header, ...lines] = csv.split(/\r?\n/).filter((line) => line !== '');
  const generated = lines.slice(0, rows).map((line, index) => {
    const earliest = 20 + (index % 60);
    return `${line},${GENERATED_DESTINATIONS[index % GENERATED_DESTINATIONS.length]},${day(earliest)},${day(earliest + 2)}`;
  });
  return Buffer.from([`${header},destinationCountry,travelEarliest,travelLatest`, ...generated].join('\n'));
}

const TYPES = { csv: 'text/csv', xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet' };
const cellOf = (text) => (/^\d$/.test(text) ? Number(text) : text || null);
const workbookOf = (csv) => writeXlsx(parse(csv).map((cells) => cells.map(cellOf))).toBuffer();

/** Samples the resident memory of every service ten times a second; the peaks by name. */
function watchMemory(pids) {
  const peaks = Object.fromEntries(Object.keys(pids).map((name) => [name, 0]));
  const timer = setInterval(() => {
    for (const [name, pid] of Object.entries(pids)) peaks[name] = Math.max(peaks[name], residentMb(pid));
  }, 100);
  return () => {
    clearInterval(timer);
    return peaks;
  };
}

function send(method, url, { headers, body }) {
  return new Promise((resolve, reject) => {
    const outgoing = request(url, { method, headers: { ...headers, ...(body ? { 'content-length': body.length } : {}) } }, (response) => {
      const chunks = [];
      response.on('data', (chunk) => chunks.push(chunk)).on('error', reject);
      response.on('end', () => {
        const text = Buffer.concat(chunks).toString();
        if (response.statusCode >= 300) reject(new Error(`${method} ${url} ${response.statusCode} ${text.slice(0, 500)}`));
        else resolve(JSON.parse(text));
      });
    });
    outgoing.on('error', reject).end(body);
  });
}

const seconds = (since) => (performance.now() - since) / 1000;
const rate = (count, since) => `${seconds(since).toFixed(1)} s, ${(count / seconds(since)).toFixed(0)} rows/s`;

async function countReviewed(client) {
  const { rows: found } = await client.query(
    `SELECT count(DISTINCT return_id)::int AS reviewed FROM risk_review JOIN external_reference USING (return_id) WHERE system = 'import:ctdc'`,
  );
  return found[0].reviewed;
}

async function run(system, client) {
  const { address, authority } = system;
  const headers = () => ({ authorization: authority, 'idempotency-key': randomUUID() });
  console.log(
    `${format} of ${String(rows)} rows, ${(file.length / 1_048_576).toFixed(1)} MB; destinations and windows generated for this run`,
  );
  const began = performance.now();
  const url = `${address}/api/returns/imports?source=ctdc`;
  const job = await send('POST', url, { headers: { ...headers(), 'content-type': TYPES[format] }, body: file });
  console.log(`  previewed ${JSON.stringify(job.rows)}: ${rate(rows, began)}`);
  const applied = performance.now();
  await send('POST', `${address}/api/jobs/intake/${job.jobId}/application`, { headers: headers() });
  let state = job;
  while (!['done', 'failed', 'cancelled'].includes(state.status)) {
    await pause(500);
    state = await send('GET', `${address}/api/jobs/intake/${job.jobId}`, { headers: headers() });
  }
  console.log(`  imported ${JSON.stringify(state.rows)} (${state.status}): ${rate(state.rows.applied, applied)}`);
  let reviewed = await countReviewed(client);
  for (let still = 0; reviewed < state.rows.applied && still < 120;) {
    await pause(500);
    const now = await countReviewed(client);
    still = now > reviewed ? 0 : still + 1;
    reviewed = now;
  }
  console.log(`  reviewed ${String(reviewed)} of ${String(state.rows.applied)}: ${rate(reviewed, applied)} from the start of the import`);
  const again = await send('POST', url, { headers: { ...headers(), 'content-type': TYPES.csv }, body: csv });
  console.log(`  the same rows again: ${String(again.rows.known)} of ${String(again.rows.accepted)} rows known`);
  return state.rows.applied === rows && reviewed === rows && again.rows.known === rows;
}

if (!existsSync(FILE)) throw new Error(`The CTDC file is not at ${FILE}: see ../shared/data/ctdc/README.md`);
const csv = withGenerated(gunzipSync(readFileSync(FILE)).toString('utf8'));
const file = format === 'xlsx' ? await workbookOf(csv) : csv;
const folder = mkdtempSync(join(tmpdir(), 'safeguard-import-'));
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword() });
const broker = await startBroker({ dataDir: join(folder, 'rabbitmq') });
let holds = false;
try {
  await createVhost('safeguard', broker.control);
  const data = join(folder, 'mesh');
  mkdirSync(data);
  const system = await startMesh({
    nodeOptions: '',
    adminUrl: database.url,
    amqpUrl: `${broker.url}/safeguard`,
    folder: data,
    payload: Buffer.from(JSON.stringify(completeFile())),
  });
  const poolOf = (service) => new pg.Pool({ connectionString: databaseUrl(database.url, `safeguard_${service}`) });
  const pools = { intake: poolOf('intake'), notification: poolOf('notification') };
  const peaks = watchMemory(system.pids);
  try {
    const running = run(system, pools.intake);
    [holds] = await Promise.all([running, workBeside(system, pools, running)]);
    await listAlerts(system);
    await workBeside(system, pools, strikeDestinations(system, pools.intake, GENERATED_DESTINATIONS));
  } finally {
    const largest = peaks();
    console.log(
      `  largest memory: ${Object.entries(largest)
        .map(([name, mb]) => (Number.isNaN(mb) ? `${name} ENDED` : `${name} ${mb.toFixed(0)} MB`))
        .join(', ')} (at most ${String(limitMb)} MB)`,
    );
    holds &&= Object.values(largest).every((mb) => mb <= limitMb);
    await Promise.all([pools.intake.end(), pools.notification.end()]);
    await system.stop();
  }
} finally {
  await database.stop();
  await broker.kill();
  rmSync(folder, { recursive: true, force: true });
}
console.log(holds ? 'holds' : 'DOES NOT HOLD');
process.exitCode = holds ? 0 : 1;
