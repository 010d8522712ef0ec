import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { baselineEvidence, baselineFacts, baselineWindow, inFullRun, testIssuer, until } from '@safeguard/testing';
import { parseAllDocuments } from 'yaml';
import { writeArchive } from '../../apps/cli/src/backup/archive.store.js';
import { readBackupKey } from '../../apps/cli/src/backup/backup-key.store.js';
import { build, buildIsCurrent } from '../../deploy/local/install.mjs';
import { dropDatabases } from '../../deploy/local/provision.mjs';
import { claimPort } from '../../deploy/local/runtime/ports.mjs';
import { stopChild } from '../../deploy/local/runtime/processes.mjs';
import { startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { FORBIDDEN, outcomeOf } from './broker-refusals.js';
import { chartSecrets, contentOf, SERVERS } from './chart-secrets.js';
import { composeContainer, LocalEngine, makeEnv } from './local-containers.js';
import { kubernetesPrograms } from './programs.js';

// Runs the containers of docker-compose.yml and the Helm chart as local processes, from dist/. The tests share one installation, in order.

const DOCUMENT = `%PDF-1.7\n% Medical certificate of an invented person\n${' '.repeat(1_000)}%%EOF\n`;
const IDENTITY = { names: [{ given: 'Invented', family: 'Voltolini' }], birthDate: '2001-05-06' };

const root = mkdtempSync(join(tmpdir(), 'safeguard-containers-'));
const settings = makeEnv(root);
const service = (name: string, project = 'first') => composeContainer(name, settings, join(root, project));
const archivesIn = (folder: string) => readdirSync(join(root, folder)).map((name) => join(root, folder, name));
let database, broker, issuer, stored;
let engine: LocalEngine;

/** Starts intake for the length of `work`, which gets a function that calls it as an officer. */
async function withIntake(project: string, work, more = {}) {
  const PORT = String(await claimPort());
  const container = service('intake', project);
  const intake = engine.start({ ...container, env: { ...container.env, PORT, ...more } });
  const call = async (path: string, body?: string, headers = {}) => {
    const authorization = `Bearer ${await issuer.token('olga.officer')}`;
    const response = await fetch(`http://127.0.0.1:${PORT}/api/${path}`, {
      headers: { authorization, 'content-type': 'application/json', 'idempotency-key': randomUUID(), ...headers },
      ...(body === undefined ? {} : { method: 'POST', body }),
    });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response;
  };
  try {
    const health = () =>
      fetch(`http://127.0.0.1:${PORT}/health/ready`).then(
        (response) => response.json(),
        () => ({}),
      );
    await until(async () => (await health()).status === 'ready', 90_000, 'intake to be ready');
    return await work(call);
  } finally {
    await stopChild(intake);
  }
}

async function expectStoredCase(call) {
  const { persons } = await (await call(`returns/${stored.caseRef}/identity?purpose=safeguard-review`)).json();
  expect(persons).toMatchObject([{ identity: IDENTITY }]);
  expect(await (await call(`returns/${stored.caseRef}/files/${stored.fileId}?purpose=safeguard-review`)).text()).toBe(DOCUMENT);
}

beforeAll(async () => {
  if (!buildIsCurrent()) await build();
  const managementPort = await claimPort();
  [database, broker, issuer] = await Promise.all([
    startPostgres({ dataDir: join(root, 'postgres'), password: settings['POSTGRES_PASSWORD']!, durable: false }),
    startBroker({ dataDir: join(root, 'rabbitmq'), user: 'safeguard', password: settings['BROKER_PASSWORD']!, managementPort }),
    testIssuer(),
  ]);
  await createVhost('safeguard', broker.control);
  settings['OIDC_ISSUERS'] = JSON.stringify(issuer.issuers);
  engine = new LocalEngine({ 'postgres:5432': database.port, 'rabbitmq:5672': broker.port, 'rabbitmq:15672': managementPort });
  await engine.run(service('provision'));
});

afterAll(async () => {
  await Promise.all([database?.stop(), broker?.stop(), issuer?.close()]);
  for (const path of [database?.dataDir ?? root, root]) rmSync(path, { recursive: true, force: true });
});

test.each(FORBIDDEN)('under Compose, %s may not %s', async (name, _what, attempt) => {
  expect(await outcomeOf(engine.localised(service(name)).env['AMQP_URL']!, attempt)).toContain('ACCESS_REFUSED');
});

async function rowsOfNotification(sql: string) {
  const client = new pg.Client(database.url.replace(/\/postgres$/, '/safeguard_notification'));
  await client.connect();
  return (await client.query(sql).finally(() => client.end())).rows;
}

test('a first backup that cannot write ends its container, and names the fix', async () => {
  const backup = service('backup');
  const args = backup.args.map((arg) => (arg === '/backups' ? join(root, 'not-mounted') : arg));
  await expect(engine.run({ ...backup, args })).rejects.toThrow('chown 1000:1000');
});

test('Compose backs up a running installation at once, and reports the backup to the gateway', async () => {
  await withIntake('first', async (call) => {
    const today = new Date().toISOString().slice(0, 10);
    const registration = {
      facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', languages: ['sq'] }),
      persons: [{ role: 'principal', ageBand: '21-29', identity: IDENTITY }],
      evidence: baselineEvidence(today),
      travelWindow: baselineWindow(today),
    };
    const { caseRef } = await (await call('returns', JSON.stringify(registration))).json();
    const pdf = { 'content-type': 'application/pdf', 'content-disposition': 'attachment; filename="certificate.pdf"' };
    stored = { caseRef, fileId: (await (await call(`returns/${caseRef}/files`, DOCUMENT, pdf)).json()).fileId };
    await rowsOfNotification(`INSERT INTO scheduled_backup (made_at) VALUES ('2020-01-01')`);
    const backup = engine.start(service('backup'));
    const lastBackupFile = engine.localised(service('gateway')).env['GATEWAY_LAST_BACKUP_FILE']!;
    try {
      await until(() => existsSync(lastBackupFile), 90_000, 'the first backup');
    } finally {
      await stopChild(backup);
    }
  });
  expect(await rowsOfNotification(`SELECT made_at > now() - interval '1 hour' AS "isNew" FROM scheduled_backup`)).toEqual([
    { isNew: true },
  ]);
  expect([archivesIn('first/backups/data').length, archivesIn('first/key-backups').length]).toEqual([1, 1]);
});

test('the Compose backup is restored into new volumes only, and names and files can be read', async () => {
  const args = [archivesIn('first/backups/data')[0], '--keys-from', join(root, 'first/key-backups')];
  await dropDatabases(database.url);
  await expect(engine.run(service('restore'), ...args)).rejects.toThrow('Set a new COMPOSE_PROJECT_NAME');
  const backupKey = join(root, 'first/backup-key/backup.key');
  const output = await engine.run(service('restore', 'second'), ...args, '--backup-key', backupKey);
  expect(output).toContain('Now run "docker compose up --wait"');
  expect(output).not.toContain('Warning');
  expect(readFileSync(join(root, 'second/backup-key/backup.key'))).toEqual(readFileSync(backupKey));
  await engine.run(service('provision', 'second'));
  await withIntake('second', expectStoredCase);
});

inFullRun(
  'the chart’s CronJob backs up and deletes expired archives, and its backup is restored into a key folder',
  async () => {
    const folder = join(root, 'chart');
    for (const volume of ['keys', 'session-keys', 'audit-keys', 'issuer'])
      cpSync(join(root, 'second', volume), join(folder, 'secrets'), { recursive: true });
    writeFileSync(join(folder, 'secrets/passwords.json'), service('provision').env['DATABASE_PASSWORDS']!);
    const secrets = chartSecrets([folder], { ...SERVERS, DATABASE_URL: database.url });
    const values = [
      '--values',
      'deploy/helm/example-values.yaml',
      '--set',
      'networkIsEncrypted=true',
      '--show-only',
      'templates/backup.yaml',
    ];
    const rendered = execFileSync((await kubernetesPrograms()).helm, ['template', 'safeguard', 'deploy/helm/return-safeguard', ...values]);
    const cronJob = parseAllDocuments(String(rendered))
      .map((each) => each.toJS())
      .find(({ kind }) => kind === 'CronJob');
    const { containers, volumes } = cronJob.spec.jobTemplate.spec.template.spec;
    const [{ args, env, envFrom, volumeMounts }] = containers;
    for (const { name, secret, persistentVolumeClaim } of volumes) {
      mkdirSync(join(root, 'pod', name), { recursive: true });
      for (const [key, text] of Object.entries(secret ? contentOf(secrets, secret.secretName) : {}))
        writeFileSync(join(root, 'pod', name, key), text);
      if (persistentVolumeClaim?.claimName === 'evidence') cpSync(join(root, 'second/files'), join(root, 'pod', name), { recursive: true });
    }
    const backupKey = join(folder, 'secrets/backup.key');
    const eightDaysAgo = new Date(Date.now() - 8 * 86_400_000).toISOString();
    await writeArchive(
      join(root, 'pod/backups/data'),
      { kind: 'data', createdAt: eightDaysAgo, postgres: 15 },
      {},
      await readBackupKey(backupKey),
    );
    const output = await engine.run({
      args,
      env: { ...contentOf(secrets, envFrom[0].secretRef.name), ...Object.fromEntries(env.map(({ name, value }) => [name, value])) },
      mounts: Object.fromEntries(volumeMounts.map(({ name, mountPath }) => [mountPath, join(root, 'pod', name)])),
    });
    expect(output).toContain('Deleted the expired data archive');

    await dropDatabases(database.url);
    const restored = join(root, 'restored');
    await engine.run(
      { args: ['deploy/local/return-safeguard.mjs', 'restore'], env: { SAFEGUARD_DATA: restored, DATABASE_URL: database.url }, mounts: {} },
      ...[archivesIn('pod/backups/data')[0], '--keys-from', join(root, 'pod/key-backups'), '--backup-key', backupKey],
    );
    const after = chartSecrets([restored], { ...SERVERS, DATABASE_URL: database.url });
    expect(contentOf(after, 'safeguard-backup-env')).toEqual(contentOf(secrets, 'safeguard-backup-env'));
    expect(contentOf(after, 'safeguard-backup-keys')).toEqual(contentOf(secrets, 'safeguard-backup-keys'));
    const own = { INTAKE_PERSON_KEY_FILE: join(restored, 'secrets/intake-person.key'), INTAKE_FILES_FOLDER: join(restored, 'files') };
    await withIntake('second', expectStoredCase, own);
  },
  900_000,
);
