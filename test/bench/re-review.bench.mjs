/**
 * `npm run bench:re-review`: a million open returns over sixty destinations, generated; then the world changes. A crisis in one region of six
 * destinations touches every tenth return and alters the outcome of one in ten of those. A worse trafficking-in-persons tier of the same six
 * makes every one of their reviews come out by other things, though not otherwise. A crisis in one region of every destination touches all.
 * Measured from the first entry to the last review committed and the last message taken, while new returns keep coming and being reviewed.
 *
 * REREVIEW_FOLDER keeps the filled database there and goes on with it the next time; REREVIEW_FILL_SECONDS only fills, so long.
 * REREVIEW_REGION (0) is the first region of ten that a crisis strikes: one that was struck before changes nothing.
 * REREVIEW_RETURNS (1000000), REREVIEW_SITUATIONS (20000) different ones (0 = as many as returns), REREVIEW_PER_SECOND (20) new returns
 * meanwhile, REREVIEW_STATEMENTS=12 (the most expensive statements), REREVIEW_PROFILES (a folder for
 * what the service spent its time on).
 */
import { spawn } from 'node:child_process';
import { generateKeyPairSync, randomBytes, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from 'amqplib';
import pg from 'pg';
import { NODE_MEMORY_ENV } from '../../deploy/local/runtime/services.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl, provision } from '../../deploy/local/provision.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { cpuSeconds } from './cpu.mjs';
import { DESTINATIONS, generatedReturn, randomOf } from './generated-returns.mjs';
import { call } from './load.mjs';
import { fillOpenReturns } from './open-returns.mjs';
import { startIssuer } from './review-issuer.mjs';

const REPOSITORY = fileURLToPath(new URL('../../', import.meta.url));
const dist = (path) => import(new URL(`../../dist/${path}`, import.meta.url).href);
await import('reflect-metadata');
const { loadRulebook } = await dist('apps/country-risk/src/rulebook/load-rulebook.js');
const { envelopeHeaders } = await dist('libs/messaging/src/envelope.js');
const { ReturnSubmitted } = await dist('libs/contracts/src/return.messages.js');

const count = Number(process.env.REREVIEW_RETURNS ?? 1_000_000);
const region = Number(process.env.REREVIEW_REGION ?? 0);
const perSecond = Number(process.env.REREVIEW_PER_SECOND ?? 20);
const port = Number(process.env.REREVIEW_PORT ?? 18_082);
const ANALYST = { sub: 'ana.analyst', organisation: 'analysis-unit', roles: ['analyst'] };
/** Indicators of an ordinary destination, so that its level is known. */
const ORDINARY = {
  'wgi-political-stability': '45',
  'wgi-rule-of-law': '65',
  'wgi-control-of-corruption': '65',
  'tip-tier': '2',
  'human-development-index': '0.75',
  'gender-inequality-index': '0.3',
  'missing-treaties': '0',
};

/** Where nobody has looked for crises, every review reckons with one already, and a real one changes no outcome. */
const LOOKS = ['conflicts-looked-up', 'disasters-looked-up', 'advisories-looked-up', 'suspensions-looked-up'];

/** Nor need a service for a million returns live on what a demonstration has: with 8 MB for what is young it collects a fifth of the time. */
const ROOM = ['--max-old-space-size=1024', '--max-semi-space-size=64'];
const profileFolder = process.env.REREVIEW_PROFILES;
const PROFILE = profileFolder === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${profileFolder}`];

const seconds = (since) => (performance.now() - since) / 1000;
const quantile = (values, q) => [...values].sort((a, b) => a - b)[Math.min(values.length - 1, Math.floor(q * values.length))] ?? NaN;

async function untilReady(address, child) {
  for (;;) {
    if (child.exitCode !== null) throw new Error('country-risk ended');
    const { status } = await call('GET', `${address}/health/ready`).catch(() => ({ status: 0 }));
    if (status === 200) return;
    await pause(200);
  }
}

function startService({ databaseUrl: url, amqpUrl, issuers, folder }) {
  const output = openSync(join(folder, 'country-risk.log'), 'a');
  const auditKeyFile = lasting('audit.key', () => generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }));
  return spawn(process.execPath, [...ROOM, ...PROFILE, 'dist/apps/country-risk/src/main.js'], {
    cwd: REPOSITORY,
    env: { ...process.env, ...NODE_MEMORY_ENV, PORT: String(port), LOG_LEVEL: 'warn', DATABASE_URL: url, AMQP_URL: amqpUrl, OIDC_ISSUERS: JSON.stringify(issuers), AUDIT_KEY_FILE: auditKeyFile, COUNTRY_RISK_SWEEP_MS: '500' }, // prettier-ignore
    stdio: ['ignore', output, output],
  });
}

/** Stands where intake does: takes every completed review, and knows when. */
async function listen(amqpUrl) {
  const connection = await connect(amqpUrl, { noDelay: true });
  const channel = await connection.createChannel();
  await channel.prefetch(500);
  const seen = { count: 0, last: 0, waiting: new Map(), latencies: [] };
  const take = (message) => {
    if (message.fields.routingKey === 'risk-review.renewed') {
      seen.count += JSON.parse(message.content.toString()).cases.length;
      seen.last = performance.now();
    } else if (message.fields.routingKey === 'risk-review.completed') {
      const caseRef = message.properties.headers['cloudEvents:subject'];
      seen.latencies.push(performance.now() - seen.waiting.get(caseRef));
      seen.waiting.delete(caseRef);
    }
    channel.ack(message);
  };
  for (const queue of ['intake.events', 'intake.bulk']) await channel.consume(queue, take);
  // What others are told is not looked at: reading it would take the time of the service that is measured.
  const emptying = setInterval(() => {
    for (const queue of ['notification.events', 'reintegration-partner.events']) channel.purgeQueue(queue).catch(() => undefined);
  }, 500);
  return { seen, connection, stopListening: () => clearInterval(emptying) };
}

/** New returns at a steady rate, as intake would announce them. */
function keepComing(connection, seen) {
  const random = randomOf(99);
  let index = 0;
  let stopped = false;
  const working = (async () => {
    const channel = await connection.createConfirmChannel();
    const began = performance.now();
    while (!stopped) {
      const message = generatedReturn(randomUUID(), index, random);
      const headers = envelopeHeaders({ id: randomUUID(), messageClass: ReturnSubmitted, message, service: 'intake', at: new Date(), trace: { traceId: randomBytes(16).toString('hex'), spanId: randomBytes(8).toString('hex') } }); // prettier-ignore
      seen.waiting.set(message.caseRef, performance.now());
      channel.publish('safeguard.events', ReturnSubmitted.type, Buffer.from(JSON.stringify(message)), {
        headers, persistent: true, messageId: headers['cloudEvents:id'], type: ReturnSubmitted.type, contentType: 'application/json', timestamp: Date.now() }); // prettier-ignore
      index += 1;
      await pause(Math.max(0, (index * 1000) / perSecond - (performance.now() - began)));
    }
    await channel.waitForConfirms();
    await channel.close();
  })();
  return async () => {
    stopped = true;
    await working;
  };
}

async function outdated(client) {
  const { rows } = await client.query('SELECT EXISTS (SELECT FROM country_profile WHERE settled_version < version) AS any');
  return rows[0].any;
}

/** Enters something for each destination and waits until nothing is outdated and nothing under way. Returns how many were told. */
async function change(label, destinations, enter, { client, seen, roots }) {
  const countries = destinations.map(({ country }) => country);
  const { rows } = await client.query('SELECT count(*)::int AS n FROM reviewed_return WHERE country = ANY ($1) AND is_open', [countries]);
  const before = { cpu: cpuSeconds(roots), told: seen.count, reviews: await reviewCount(client) };
  seen.latencies = [];
  const began = performance.now();
  for (const destination of destinations) await enter(destination);
  const entered = seconds(began);
  while (await outdated(client)) await pause(250);
  const committed = seconds(began);
  while (performance.now() - seen.last < 2_000) await pause(200);
  const cpu = cpuSeconds(roots);
  const made = (await reviewCount(client)) - before.reviews - seen.latencies.length;
  const told = seen.count - before.told;
  console.log(
    `${label}: touches ${String(rows[0].n)} returns; ${String(made)} judged again, ${String(told)} came out otherwise and were told`,
  );
  console.log(`  entered after ${entered.toFixed(1)} s, last review committed after ${committed.toFixed(1)} s (at most 60), ${told === 0 ? 'no message' : `last message taken after ${((seen.last - began) / 1000).toFixed(1)} s`}`); // prettier-ignore
  console.log(`  new returns meanwhile: ${String(seen.latencies.length)}, reviewed p50 ${quantile(seen.latencies, 0.5).toFixed(0)} ms, p99 ${quantile(seen.latencies, 0.99).toFixed(0)} ms (at most 250)`); // prettier-ignore
  console.log(`  CPU, s: ${JSON.stringify(Object.fromEntries(Object.keys(cpu).map((name) => [name, Number((cpu[name] - before.cpu[name]).toFixed(1))])))}`); // prettier-ignore
  return told;
}

const today = () => new Date().toISOString().slice(0, 10);

async function post(path, body, { address, authorization }) {
  const { status, text } = await call('POST', `${address}${path}`, { headers: { authorization, 'idempotency-key': randomUUID() }, body });
  if (status !== 201) throw new Error(`${path} ${String(status)} ${text}`);
}
const crisisIn =
  (region, at) =>
  ({ country, regions }) =>
    post(
      '/api/country-events',
      { country, region: regions[region], flag: 'crisisEvent', value: 'yes', source: 'generated for a load run', from: today() },
      at,
    );
const indicator = (country, code, value, referenceEnd, at) =>
  post(`/api/countries/${country}/indicators`, { indicator: code, value, referenceEnd, publisher: 'generated', edition: referenceEnd, referencePeriod: 'load run', licence: 'none', source: 'generated for a load run' }, at); // prettier-ignore

async function reviewCount(client) {
  const { rows } = await client.query('SELECT count(*)::int AS n FROM risk_review');
  return rows[0].n;
}

const folder = mkdtempSync(join(tmpdir(), 'safeguard-re-review-'));
const kept = process.env.REREVIEW_FOLDER ?? folder;
mkdirSync(kept, { recursive: true });
/** What the database was begun with, kept beside it. */
function lasting(file, make) {
  const path = join(kept, file);
  if (!existsSync(path)) writeFileSync(path, make(), { mode: 0o600 });
  return path;
}
const taken = new Set();
const statements = Number(process.env.REREVIEW_STATEMENTS ?? 0);
/** A server for a million returns has some memory. */
const settings = {
  shared_buffers: '1GB',
  ...(statements > 0 ? { shared_preload_libraries: 'pg_stat_statements' } : {}),
};
const password = readFileSync(lasting('password', newPassword), 'utf8');
const database = await startPostgres({ dataDir: join(kept, 'postgres'), password, settings, taken });
const broker = await startBroker({ dataDir: join(folder, 'rabbitmq'), taken });
const issuer = await startIssuer();
let service;
try {
  await createVhost('safeguard', broker.control);
  const amqpUrl = `${broker.url}/safeguard`;
  const { DATABASE_ROLES, DATABASES } = await import('../../deploy/local/runtime/services.mjs');
  const passwords = Object.fromEntries(DATABASE_ROLES.map((role) => [role, newPassword()]));
  const personKeyFile = lasting('person.key', () => randomBytes(32).toString('base64'));
  await provision({ DATABASE_URL: database.url, DATABASE_PASSWORDS: JSON.stringify(passwords), INTAKE_PERSON_KEY_FILE: personKeyFile, AMQP_URL: amqpUrl }); // prettier-ignore
  const { database: name } = DATABASES.find((one) => one.service === 'country-risk');
  const url = databaseUrl(database.url, name, 'country_risk_app', passwords.country_risk_app);
  service = startService({ databaseUrl: url, amqpUrl, issuers: issuer.issuers, folder });
  const address = `http://127.0.0.1:${String(port)}`;
  await untilReady(address, service);
  const authorization = `Bearer ${await issuer.token(ANALYST)}`;
  const door = { address, authorization };
  const client = new pg.Client({ connectionString: databaseUrl(database.url, name) });
  await client.connect();
  const begun = await client.query('SELECT FROM reviewed_return LIMIT 1');
  const lastMonth = new Date(Date.now() - 30 * 86_400_000).toISOString().slice(0, 10);
  for (const [index, { country }] of begun.rowCount > 0 ? [] : DESTINATIONS.entries()) {
    // The first six have little rule of law: a worse tier changes what is seen of them, not how it is judged.
    for (const [code, value] of Object.entries({ ...ORDINARY, ...(index < 6 ? { 'wgi-rule-of-law': '5' } : {}) }))
      await indicator(country, code, value, lastMonth, door);
    for (const look of LOOKS) await indicator(country, look, 'yes', today(), door);
  }
  if (statements > 0) await client.query('CREATE EXTENSION IF NOT EXISTS pg_stat_statements');
  const { rows } = await client.query(
    'SELECT v.country, v.version, v.snapshot FROM country_profile p JOIN profile_version v USING (country, version)',
  );
  const profiles = new Map(rows.map(({ country, snapshot }) => [country, JSON.parse(snapshot)]));
  const filling = performance.now();
  const most = Number(process.env.REREVIEW_FILL_SECONDS ?? Infinity);
  const { returns, ...spread } = await fillOpenReturns({ url: databaseUrl(database.url, name), count, rulebook: loadRulebook(), profiles, seconds: most, copied: true }); // prettier-ignore
  console.log(`${String(returns)} open returns to ${String(DESTINATIONS.length)} destinations, ${JSON.stringify(spread)} different; filled in ${seconds(filling).toFixed(0)} s`); // prettier-ignore
  if (returns < count) throw new Error(`${String(count - returns)} are missing: run it again with the same REREVIEW_FOLDER`);
  if (most < Infinity) throw new Error('filled: run it again with the same REREVIEW_FOLDER and without REREVIEW_FILL_SECONDS to measure');
  const { seen, connection, stopListening } = await listen(amqpUrl);
  const stopComing = keepComing(connection, seen);
  while (await outdated(client)) await pause(500); // what an earlier run left
  await pause(3_000);
  if (statements > 0) await client.query('SELECT pg_stat_statements_reset()');
  const at = { client, seen, roots: { service: service.pid, database: database.process.pid, broker: broker.process.pid } };
  const six = DESTINATIONS.slice(0, 6);
  const told = await change('a crisis in a region of six destinations', six, crisisIn(region, door), at);
  if (told === 0) throw new Error('the crisis changed no outcome: nothing was measured');
  await change('a worse tier of six destinations', six, ({ country }) => indicator(country, 'tip-tier', '2 Watch List', today(), door), at);
  await change('a crisis in a region of every destination', DESTINATIONS, crisisIn(region + 1, door), at);
  await stopComing();
  if (statements > 0) {
    const { rows: most } = await client.query(`SELECT calls, round(total_exec_time::numeric) AS ms, rows, regexp_replace(query, '\\s+', ' ', 'g') AS query FROM pg_stat_statements ORDER BY total_exec_time DESC LIMIT $1`, [statements]); // prettier-ignore
    for (const { calls, ms, rows: touched, query } of most) console.log(`  ${String(ms)} ms, ${String(calls)} calls, ${String(touched)} rows: ${query.slice(0, 160)}`); // prettier-ignore
  }
  stopListening();
  await client.end();
  await connection.close();
} catch (error) {
  console.error(error);
  console.error(readFileSync(join(folder, 'country-risk.log'), 'utf8').slice(-3_000));
  process.exitCode = 1;
} finally {
  service?.kill('SIGTERM');
  issuer.stop();
  await database.stop();
  await broker.kill();
  rmSync(folder, { recursive: true, force: true });
}
