import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { baselineEvidence, baselineFacts, baselineWindow, Browser, until } from '@safeguard/testing';
import pg from 'pg';
import { writeArchive } from '../../apps/cli/src/backup/archive.store.js';
import { readBackupKey } from '../../apps/cli/src/backup/backup-key.store.js';
import { checkBackupAge } from '../../apps/cli/src/doctor/backup-age.service.js';
import { ok } from '../../apps/cli/src/doctor/finding.js';
import { locateInstallation } from '../../apps/cli/src/installation.js';
import { referralForm } from '../../apps/intake/test/referral-setup.js';
import { DATABASES } from '../../deploy/local/runtime/services.mjs';
import { dataFolder, newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { register, tally } from './load.js';
import { RunningSystem } from './running-system.js';

const DOCUMENT = `%PDF-1.7\n% Medical certificate of an invented person\n${' '.repeat(1_000)}%%EOF\n`;
const IDENTITY = { names: [{ given: 'Invented', family: 'Voltolini' }], birthDate: '2001-05-06' };
const SETTINGS = `REINTEGRATION_PARTNER_DEMONSTRATION_PLACES=5000\nINTAKE_REFERRAL_FOLDER=${resolve('apps/intake/test/mechanisms')}\n`;
const LOGS = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'gateway', 'issuer'];

// The tests share one installation and run in order.
describe('backup and restore', () => {
  const outside = mkdtempSync(join(tmpdir(), 'safeguard-backups-'));
  const keyCopy = join(outside, 'backup.key');
  const restored = mkdtempSync(join(tmpdir(), 'safeguard-restored-'));
  const archives = (kind: string) => readdirSync(join(outside, kind)).map((name) => join(outside, kind, name));
  const restoreInto = (folder: string, env = {}) => command(folder, ['restore', archives('data')[0], '--backup-key', keyCopy], env);
  let system: RunningSystem;
  let stored: { caseRef: string; fileId: string; approved: string };

  async function command(folder: string, args: string[], env = {}) {
    const child = spawn(process.execPath, ['deploy/local/return-safeguard.mjs', ...args], {
      env: { PATH: process.env['PATH'], HOME: process.env['HOME'], SAFEGUARD_DATA: folder, ...env },
    });
    const [[status], stdout, stderr] = await Promise.all([once(child, 'exit'), text(child.stdout), text(child.stderr)]);
    return { status, output: stdout + stderr };
  }
  const succeeded = (output: string) => ({ status: 0, output: expect.stringContaining(output) });
  const refused = (output: string) => ({ status: 1, output: expect.stringContaining(output) });

  async function call(user: string, path: string, body?: object | string, headers = {}) {
    const authorization = `Bearer ${await system.token(user)}`;
    const response = await fetch(`${system.address}/api/${path}`, {
      headers: { authorization, 'content-type': 'application/json', 'idempotency-key': randomUUID(), ...headers },
      ...(body === undefined ? {} : { method: 'POST', body: typeof body === 'string' ? body : JSON.stringify(body) }),
    });
    const content = await response.text();
    if (!response.ok) throw new Error(`${path}: ${content}`);
    return response.headers.get('content-type')?.includes('json') ? JSON.parse(content) : content;
  }

  async function rows(url: string, sql: string) {
    const client = new pg.Client({ connectionString: url });
    await client.connect();
    try {
      return (await client.query(sql)).rows;
    } finally {
      await client.end();
    }
  }

  function registration() {
    const today = new Date().toISOString().slice(0, 10);
    return {
      facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', languages: ['sq'] }),
      persons: [{ role: 'principal', ageBand: '21-29', identity: IDENTITY }],
      evidence: baselineEvidence(today),
      travelWindow: baselineWindow(today),
    };
  }

  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'safeguard-original-'));
    writeFileSync(join(folder, 'settings.env'), SETTINGS);
    system = await RunningSystem.start({ folder });
    await system.ready();
    expect(await command(system.folder, ['demo'])).toMatchObject({ status: 0 });
    const [{ approved }] = await rows(
      system.databaseUrl('safeguard_intake'),
      `SELECT case_ref AS approved FROM planned_return WHERE state = 'approved'`,
    );
    const { caseRef } = await call('olga.officer', 'returns', registration());
    const pdf = { 'content-type': 'application/pdf', 'content-disposition': 'attachment; filename="certificate.pdf"' };
    stored = { caseRef, approved, fileId: (await call('olga.officer', `returns/${caseRef}/files`, DOCUMENT, pdf)).fileId };
  });

  afterAll(async () => {
    await (system as RunningSystem | undefined)?.remove();
    for (const path of [outside, dataFolder(join(restored, 'postgres')), restored]) rmSync(path, { recursive: true, force: true });
  });

  const referralTokens = () => rows(system.databaseUrl('safeguard_intake'), 'SELECT * FROM referral_token ORDER BY token, referral_id');
  let tokensBefore: object[];

  test('a person is referred before the backup', async () => {
    await call('fiona.responder', 'referrals', referralForm());
    tokensBefore = await referralTokens();
    expect(tokensBefore).not.toEqual([]);
  });

  test('every service has signed audit entries before the backup', async () => {
    const browser = new Browser();
    const { url } = await browser.navigate(`${system.address}/auth/sign-in?issuer=demonstration`);
    const chosen = await browser.open(url, { method: 'POST', body: new URLSearchParams({ user: 'olga.officer' }) });
    await browser.navigate(chosen.headers.get('location') ?? '');
    await call('mona.monitor', 'subscriptions', { channel: 'email', address: 'mona@monitors.invalid' });
    await call('olga.officer', 'invitations', {
      roles: ['representative'],
      organisation: 'law-firm',
      caseRef: stored.caseRef,
      email: 'lea@law.invalid',
    });
    for (const service of LOGS) {
      const database = system.databaseUrl(`safeguard_${service.replaceAll('-', '_')}`);
      const newest = async () => (await rows(database, 'SELECT note FROM audit_checkpoint ORDER BY size DESC LIMIT 1')).at(0);
      writeFileSync(join(outside, `${service}.checkpoint`), (await until(newest, 15_000, `a checkpoint of ${service}`)).note);
    }
  });

  test('a backup of a running installation is taken while cases are registered', async () => {
    const backup = command(system.folder, ['backup', outside]);
    const progress = { hasEnded: false };
    void backup.then(() => (progress.hasEnded = true));
    // The folder appears once the snapshots are taken.
    for (let round = 0; !progress.hasEnded && !existsSync(join(outside, 'keys')); round += 1)
      await register(system, `load-${round}`, 4, () => undefined);
    expect(await backup).toEqual(succeeded('Copy it off this machine'));
    expect([archives('data').length, archives('keys').length]).toEqual([1, 1]);
    const installation = locateInstallation({ SAFEGUARD_DATA: system.folder });
    expect(await checkBackupAge({ ...installation, now: new Date() } as never)).toEqual([ok(expect.stringContaining('The last backup'))]);
    copyFileSync(join(system.folder, 'secrets/backup.key'), keyCopy);
  });

  test('`resend` finds the running installation', async () => {
    expect(await command(system.folder, ['resend'])).toEqual(succeeded('Every service is sending'));
  });

  test('restoring refuses a running installation, a folder with data, and a missing key', async () => {
    expect(await restoreInto(system.folder)).toEqual(refused('is running'));
    await system.stop();
    expect(await restoreInto(system.folder)).toEqual(refused('The data folder is not empty'));
    expect(await command(restored, ['restore', archives('data')[0]])).toEqual(refused('--backup-key'));
    expect(readdirSync(restored)).toEqual([]);
  });

  test('the installation is destroyed, and restored into an empty folder', async () => {
    await system.remove();
    expect(await restoreInto(restored)).toEqual(succeeded('Now run "return-safeguard start"'));
    expect(readFileSync(join(restored, 'settings.env'), 'utf8')).toBe(SETTINGS);
    system = await RunningSystem.start({ folder: restored });
    expect(await referralTokens()).toEqual(tokensBefore);
    await system.ready();
  });

  test('identities and files can be decrypted', async () => {
    const { caseRef, fileId } = stored;
    const { persons } = await call('olga.officer', `returns/${caseRef}/identity?purpose=safeguard-review`);
    expect(persons).toMatchObject([{ identity: IDENTITY }]);
    expect(await call('olga.officer', `returns/${caseRef}/files/${fileId}?purpose=safeguard-review`)).toBe(DOCUMENT);
  });

  test('a restored approval is suspended', async () => {
    await until(async () => (await call('olga.officer', `returns/${stored.approved}`)).state === 'suspended');
  });

  test('the services agree on every case that was being registered', async () => {
    const once = { reviewedOtherThanOnce: 0, askedOtherThanOnce: 0, onTheWay: 0, unsent: 0, deadLetters: 0 };
    const agree = async () => Object.entries(await tally(system, 'load')).every(([name, count]) => !(name in once) || count === 0);
    await until(agree, 60_000).catch(() => undefined);
    const { returns, ...rest } = await tally(system, 'load');
    expect(rest).toMatchObject(once);
    expect(returns).toBeGreaterThan(0);
    const reviewed = await rows(system.databaseUrl('safeguard_country_risk'), 'SELECT DISTINCT case_ref FROM risk_review');
    expect(await rows(system.databaseUrl('safeguard_intake'), 'SELECT case_ref FROM planned_return')).toEqual(
      expect.arrayContaining(reviewed),
    );
  });

  test('the blind index is rebuilt, so a new case is linked to a restored case', async () => {
    const { caseRef } = await call('olga.officer', 'returns', registration());
    expect((await call('olga.officer', `returns/${caseRef}/identity-matches`)).items).toMatchObject([{ otherCaseRef: stored.caseRef }]);
  });

  test.each(LOGS)('the audit log of %s verifies, and extends a checkpoint from before the backup', async (service) => {
    const verify = ['audit', 'verify', '--service', service, '--kept', join(outside, `${service}.checkpoint`)];
    expect(await command(restored, verify)).toEqual(succeeded('1 kept checkpoints'));
  });

  test('a stopped installation is backed up with the same key, and expired key archives are deleted', async () => {
    await system.stop();
    const createdAt = new Date(Date.now() - 8 * 86_400_000).toISOString();
    const expired = await writeArchive(join(outside, 'keys'), { kind: 'keys', createdAt, postgres: 15 }, {}, await readBackupKey(keyCopy));
    const withOldKeys = ['restore', archives('data')[0], '--keys-from', expired, '--check'];
    expect(await command(restored, withOldKeys)).toEqual(refused('older than the data'));
    expect(await command(restored, ['backup', outside])).toEqual(succeeded(`Deleted the expired key archive ${expired}`));
    expect([archives('data').length, archives('keys').length]).toEqual([2, 2]);
    expect(await command(restored, ['restore', archives('data')[0], '--check'])).toEqual(succeeded(basename(archives('keys')[1])));
  });

  test('restoring on another server needs no superuser, omits the blind indexes, and overwrites no existing database', async () => {
    const folders = [1, 2].map((number) => join(outside, `installation-${number}`));
    const server = await startPostgres({ dataDir: join(outside, 'postgres'), password: newPassword(), durable: false });
    try {
      await rows(server.url, `CREATE ROLE provisioner LOGIN CREATEDB CREATEROLE PASSWORD 'invented'`);
      const env = { DATABASE_URL: `postgres://provisioner:invented@127.0.0.1:${server.port}/postgres` };
      expect(await restoreInto(folders[0], env)).toEqual(succeeded('Now run'));
      expect(await restoreInto(folders[1], env)).toEqual(refused('Rename or drop those databases'));
      expect(await command(folders[0], ['backup', join(outside, 'second')], env)).toEqual(succeeded('verified'));

      const intake = server.url.replace(/postgres$/, 'safeguard_intake');
      const omitted = await rows(intake, `SELECT tablename FROM pg_tables WHERE tablename ~ '_token$|^idempotency_key$'`);
      expect(omitted.length).toBeGreaterThan(1);
      for (const { tablename } of omitted) expect([tablename, await rows(intake, `SELECT FROM ${tablename}`)]).toEqual([tablename, []]);
      expect(await rows(intake, 'SELECT FROM person_identity')).not.toEqual([]);
      expect(await rows(server.url, `SELECT FROM pg_database WHERE datname LIKE 'safeguard%'`)).toHaveLength(DATABASES.length);
    } finally {
      await server.stop();
      rmSync(server.dataDir, { recursive: true, force: true });
    }
  });
});
