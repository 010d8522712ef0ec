/**
 * `npm run bench:alerts`: from the message that leaves with the commit of an alert's cause to the alert's arrival in connected streams and at a
 * webhook receiver. Notification and gateway run as under `npm start`, on a PostgreSQL and a RabbitMQ of their own. Every alert is for
 * one of many organisations, five streams of which are open, and for one webhook that gets them all. Afterwards streams are opened until
 * there are ALERTS_OPEN, and the gateway's memory is read.
 *
 * ALERTS_PER_SECOND (200), ALERTS_SECONDS (20), ALERTS_STREAMS (1000), ALERTS_OPEN (10000).
 */
import { spawn } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from 'amqplib';
import { auditKeyFile, makeAuditKey } from '../../deploy/local/runtime/audit-keys.mjs';
import { DATABASE_ROLES, DATABASES, environmentOf, NODE_MEMORY_ENV } from '../../deploy/local/runtime/services.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { databaseUrl, provision } from '../../deploy/local/provision.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { call } from './load.mjs';
import { startIssuer } from './review-issuer.mjs';
import { residentMb } from './memory.mjs';

const REPOSITORY = fileURLToPath(new URL('../../', import.meta.url));
const dist = (path) => import(new URL(`../../dist/${path}`, import.meta.url).href);
await import('reflect-metadata');
const { envelopeHeaders } = await dist('libs/messaging/src/envelope.js');
const { ALERT_CODES, AttentionRaised } = await dist('libs/contracts/src/index.js');

const setting = (name, usual) => Number(process.env[name] ?? usual);
const perSecond = setting('ALERTS_PER_SECOND', 200);
const seconds = setting('ALERTS_SECONDS', 20);
const streams = setting('ALERTS_STREAMS', 1_000);
const open = setting('ALERTS_OPEN', 10_000);
const STREAMS_EACH = 5;
const COUNTRIES = ['MD', 'AL', 'RO', 'UA', 'BG', 'NG', 'VN', 'PH', 'ET', 'ER'];
const PORTS = { gateway: 18_080, notification: 18_084 };
const WITHOUT_LIMITS = { GATEWAY_STREAMS: '20000', GATEWAY_STREAMS_PER_CALLER: '20000', GATEWAY_OPEN_RATE_PER_MINUTE: '1000000' };

const quantile = (values, q) => [...values].sort((a, b) => a - b)[Math.min(values.length - 1, Math.floor(q * values.length))] ?? NaN;
const organisationOf = (index) => `authority-${String(index)}`;

/** When each alert's cause left, and when the alert arrived where. */
class Arrivals {
  sent = new Map();
  byStream = [];
  byWebhook = [];
  webhookIds = new Set();
  inStream(caseRef) {
    const at = this.sent.get(caseRef);
    if (at !== undefined) this.byStream.push(performance.now() - at);
  }
  atWebhook(id, caseRef) {
    const at = this.sent.get(caseRef);
    if (at === undefined || this.webhookIds.has(id)) return;
    this.webhookIds.add(id);
    this.byWebhook.push(performance.now() - at);
  }
}

function startService(service, world, folder, more) {
  const output = openSync(join(folder, `${service}.log`), 'a');
  const env = { ...process.env, ...NODE_MEMORY_ENV, LOG_LEVEL: 'warn', ...environmentOf(service, world), ...more };
  const main = `dist/apps/${service}/src/main.js`;
  return spawn(process.execPath, [main], { cwd: REPOSITORY, env, stdio: ['ignore', output, output] });
}

async function untilReady(address, child) {
  for (;;) {
    if (child.exitCode !== null) throw new Error(`${address} ended`);
    const { status } = await call('GET', `${address}/health/ready`).catch(() => ({ status: 0 }));
    if (status === 200) return;
    await pause(200);
  }
}

function watch(address, authorization, hear) {
  return new Promise((resolve, reject) => {
    const request = get(`${address}/api/alerts/stream`, { headers: { authorization }, agent: false }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`a stream was answered ${String(response.statusCode)}`));
      let rest = '';
      response.setEncoding('utf8').on('data', (chunk) => {
        const lines = (rest + chunk).split('\n');
        rest = lines.pop();
        for (const line of lines) {
          const caseRef = line.startsWith('data: {"kind":"alert.raised"') && /"caseRef":"([^"]+)"/.exec(line)?.[1];
          if (caseRef) hear(caseRef);
        }
      });
      response.on('error', () => undefined);
      resolve(request);
    });
    request.on('error', reject);
  });
}

async function openStreams(count, address, issuer, hear) {
  const opened = [];
  const tokens = new Map();
  for (let index = 0; index < count; index += 1) {
    const organisation = organisationOf(Math.floor((index % streams) / STREAMS_EACH));
    if (!tokens.has(organisation)) tokens.set(organisation, await issuer.token({ sub: organisation, organisation, roles: ['officer'] }));
    opened.push(watch(address, `Bearer ${tokens.get(organisation)}`, hear));
    if (opened.length % 50 === 0) await Promise.all(opened);
  }
  return Promise.all(opened);
}

/** A receiver that takes everything; its events count by their id, once. */
async function receiver(arrivals) {
  const server = createServer((request, response) => {
    let body = '';
    request.setEncoding('utf8').on('data', (chunk) => (body += chunk));
    request.on('end', () => {
      arrivals.atWebhook(request.headers['webhook-id'], JSON.parse(body).data.caseRef);
      response.writeHead(204).end();
    });
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { url: `http://127.0.0.1:${String(server.address().port)}/`, stop: () => server.close() };
}

async function subscribeWebhook(address, issuer, url) {
  const authorization = `Bearer ${await issuer.token({ sub: 'mona', organisation: 'monitors', roles: ['monitor'] })}`;
  const post = async (path, body) => {
    const { status, text } = await call('POST', `${address}${path}`, { headers: { authorization, 'idempotency-key': randomUUID() }, body });
    if (status !== 201) throw new Error(`${path} ${String(status)} ${text}`);
    return JSON.parse(text);
  };
  const { webhookId } = await post('/api/webhooks', { url });
  await post('/api/subscriptions', { channel: 'webhook', webhookId });
}

/** As an owner's outbox publishes right after its commit. */
async function raise(amqpUrl, arrivals, count) {
  const connection = await connect(amqpUrl, { noDelay: true });
  const channel = await connection.createConfirmChannel();
  const began = performance.now();
  for (let index = 0; index < count; index += 1) {
    const early = began + (index * 1_000) / perSecond - performance.now();
    if (early > 1) await pause(early);
    const caseRef = randomUUID();
    const code = ALERT_CODES[index % ALERT_CODES.length];
    const audience = [{ role: 'officer', organisation: organisationOf(index % (streams / STREAMS_EACH)) }, { role: 'monitor' }];
    const message = Object.assign(new AttentionRaised(), { code, severity: 'high', dedupeKey: `${code}:${caseRef}`, caseRef, country: COUNTRIES[index % COUNTRIES.length], dueAt: null, audience, reasons: [], at: new Date().toISOString() }); // prettier-ignore
    const headers = envelopeHeaders({ id: randomUUID(), messageClass: AttentionRaised, message, service: 'intake', at: new Date(), trace: { traceId: randomBytes(16).toString('hex'), spanId: randomBytes(8).toString('hex') } }); // prettier-ignore
    arrivals.sent.set(caseRef, performance.now());
    channel.publish('safeguard.events', AttentionRaised.type, Buffer.from(JSON.stringify(message)), {
      headers, persistent: true, messageId: headers['cloudEvents:id'], type: AttentionRaised.type, contentType: 'application/json', timestamp: Date.now() }); // prettier-ignore
  }
  await channel.waitForConfirms();
  await connection.close();
}

const line = (name, values, expected) =>
  `  ${name}: p50 ${quantile(values, 0.5).toFixed(1)} ms, p99 ${quantile(values, 0.99).toFixed(1)} ms, ${String(expected - values.length)} of ${String(expected)} lost`;

const folder = mkdtempSync(join(tmpdir(), 'safeguard-alerts-'));
const taken = new Set();
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), taken });
const broker = await startBroker({ dataDir: join(folder, 'rabbitmq'), taken });
const issuer = await startIssuer();
const children = [];
try {
  await createVhost('safeguard', broker.control);
  const amqpUrl = `${broker.url}/safeguard`;
  const passwords = Object.fromEntries(DATABASE_ROLES.map((role) => [role, newPassword()]));
  const keyFile = join(folder, 'key');
  writeFileSync(keyFile, `${randomBytes(32).toString('base64')}\n`, { mode: 0o600 });
  for (const service of Object.keys(PORTS)) makeAuditKey(auditKeyFile(folder, service));
  await provision({
    DATABASE_URL: database.url,
    DATABASE_PASSWORDS: JSON.stringify(passwords),
    INTAKE_PERSON_KEY_FILE: keyFile,
    AMQP_URL: amqpUrl,
  });
  const at = (service) => `http://127.0.0.1:${String(PORTS[service] ?? 1)}`;
  const ofRole = (role) => databaseUrl(database.url, DATABASES.find(({ roles }) => roles.includes(role)).database, role, passwords[role]);
  const world = { ports: PORTS, at, amqpUrl, issuers: issuer.issuers, database: ofRole, personKeyFile: keyFile, sessionKeyFile: keyFile, publicUrl: at('gateway'), auditKeyFile: (service) => auditKeyFile(folder, service), notificationKeys: newPassword(), smtpUrl: 'smtp://127.0.0.1:9', demonstration: false }; // prettier-ignore
  const notification = startService('notification', world, folder, { NOTIFICATION_WEBHOOK_PRIVATE_HOSTS: '127.0.0.1' });
  children.push(notification);
  const gateway = startService('gateway', world, folder, WITHOUT_LIMITS);
  children.push(gateway);
  await untilReady(at('notification'), notification);
  await untilReady(at('gateway'), gateway);

  const arrivals = new Arrivals();
  const hook = await receiver(arrivals);
  await subscribeWebhook(at('gateway'), issuer, hook.url);
  const hear = (caseRef) => arrivals.inStream(caseRef);
  const requests = await openStreams(streams, at('gateway'), issuer, hear);
  await raise(amqpUrl, arrivals, perSecond * 3); // warm
  await pause(2_000);
  Object.assign(arrivals, new Arrivals());
  const count = perSecond * seconds;
  await raise(amqpUrl, arrivals, count);
  for (let waited = 0; waited < 100 && (arrivals.byStream.length < count * STREAMS_EACH || arrivals.byWebhook.length < count); waited += 1)
    await pause(100);
  console.log(
    `${String(perSecond)} alerts/s for ${String(seconds)} s, each to ${String(STREAMS_EACH)} of ${String(streams)} streams and one webhook`,
  );
  console.log(line('streams', arrivals.byStream, count * STREAMS_EACH));
  console.log(line('webhook', arrivals.byWebhook, count));
  requests.push(...(await openStreams(open - streams, at('gateway'), issuer, hear)));
  await pause(2_000);
  console.log(`  gateway with ${String(requests.length)} open streams: ${residentMb(gateway.pid).toFixed(0)} MB`);
  for (const request of requests) request.destroy();
  hook.stop();
} catch (error) {
  console.error(error);
  for (const service of ['notification', 'gateway']) console.error(readFileSync(join(folder, `${service}.log`), 'utf8').slice(-2_000));
  process.exitCode = 1;
} finally {
  for (const child of children) child.kill('SIGTERM');
  issuer.stop();
  await pause(1_000);
  await database.stop();
  await broker.kill();
  rmSync(folder, { recursive: true, force: true });
}
process.exit();
