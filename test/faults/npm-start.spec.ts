import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess, SpawnSyncReturns } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Browser, FULL_RUN, inFullRun, until } from '@safeguard/testing';
import { dataFolder, newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { commandLine, ended, isAlive, pause } from '../../deploy/local/runtime/processes.mjs';
import { createVhost, evaluate, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { shellBlocksOf } from '../docs/markdown.js';
import { describeCrashes } from './crashes-under-load.js';
import { describeLimitedBroker } from './limited-broker.js';
import { listenersOf } from './listeners.js';
import { RunningSystem } from './running-system.js';
import type { Part } from './running-system.js';
import { observeShutdownOrder } from './shutdown-order.js';

const SERVICES: readonly Part[] = ['gateway', 'intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer'];
const PARTS: readonly Part[] = [...SERVICES, 'postgres', 'rabbitmq'];
/** Runs a test that needs curl and jq. On a minimal machine without them, the test runs only in the full run. */
const withCurlAndJq = spawnSync('sh', ['-c', 'command -v curl && command -v jq']).status === 0 ? test : inFullRun;

/** Lists the processes whose command line names the folder, such as a leftover database or broker. */
function processesOf(folder: string): string[] {
  return readdirSync('/proc')
    .filter((entry) => /^\d+$/.test(entry))
    .flatMap((pid) => {
      try {
        const line = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
        return line.includes(folder) ? [line] : [];
      } catch {
        return []; // The process has exited in the meantime.
      }
    });
}

/** Runs one of the launcher's programs without a terminal. */
function runLauncher(program: string, env: NodeJS.ProcessEnv, ...args: string[]): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, [`deploy/local/${program}`, ...args], {
    env: { ...process.env, NODE_OPTIONS: '', ...env },
    encoding: 'utf8',
  });
}

/** Runs `npm start -- --reset` with a simulated terminal, and gives this answer to its prompt. */
function resetWithAnswer(answer: string, env: NodeJS.ProcessEnv): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, ['--import', 'data:text/javascript,process.stdin.isTTY=true', 'deploy/local/start.mjs', '--reset'], {
    env: { ...process.env, NODE_OPTIONS: '', DATABASE_URL: '', AMQP_URL: '', ...env },
    input: `${answer}\n`,
    encoding: 'utf8',
    timeout: 120_000, // Without a timeout, a run that unexpectedly starts the system would never return.
  });
}

describe('npm start in a new clone', () => {
  /** Stands in for npm: waits for the file `fail` beside it, and then fails. */
  const WAITING_NPM = `
    import { existsSync } from 'node:fs';
    import { setTimeout as pause } from 'node:timers/promises';
    while (!existsSync(new URL('fail', import.meta.url))) await pause(100);
    throw new Error('The registry is down.');`;

  inFullRun('starts the servers during the installation, and stops them when it fails or is interrupted', async () => {
    const clone = mkdtempSync(join(tmpdir(), 'safeguard-clone-'));
    for (const path of ['deploy/local', 'package.json', 'package-lock.json']) cpSync(path, join(clone, path), { recursive: true });
    mkdirSync(join(clone, 'apps'));
    writeFileSync(join(clone, 'npm.js'), WAITING_NPM);
    const env = {
      ...process.env,
      NODE_OPTIONS: '',
      DATABASE_URL: '',
      AMQP_URL: '',
      SAFEGUARD_DATA: '',
      npm_execpath: join(clone, 'npm.js'),
    };
    const startUntil = async (end: (start: ChildProcess) => void): Promise<unknown[]> => {
      const start = spawn(process.execPath, ['deploy/local/start.mjs'], { cwd: clone, env });
      const output = text(start.stdout);
      await until(() => processesOf(join(clone, '.data/rabbitmq')).length > 0, 120_000, 'the broker');
      end(start);
      await ended(start);
      return [start.exitCode, await output, processesOf(clone), existsSync(join(clone, 'node_modules'))];
    };
    expect(await startUntil((start) => start.kill('SIGINT'))).toEqual([130, expect.stringContaining('Stopped.'), [], false]);
    const failed = await startUntil(() => {
      writeFileSync(join(clone, 'fail'), '');
    });
    expect(failed).toEqual([1, expect.stringMatching(/Not started\.[^]*The registry is down\./), [], false]);
    for (const path of [dataFolder(join(clone, '.data/postgres')), clone]) rmSync(path, { recursive: true, force: true });
  });
});

describe('npm start', () => {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-one-command-'));
  let system: RunningSystem;
  let otherSystem: RunningSystem | undefined;
  const pids = (): number[] => PARTS.map((part) => system.pid(part) ?? 0);
  const countCases = async (at = system): Promise<number> => {
    const headers = { authorization: `Bearer ${await at.token('olga.officer')}` };
    const response = await fetch(`${at.address}/api/returns`, { headers });
    return ((await response.json()) as { items: unknown[] }).items.length;
  };

  beforeAll(async () => {
    [system, otherSystem] = await Promise.all([RunningSystem.start({ folder }), FULL_RUN ? RunningSystem.start() : undefined]);
  });
  afterAll(async () => {
    await otherSystem?.remove();
    await (system as RunningSystem | undefined)?.remove(); // It is undefined if the start failed.
    rmSync(folder, { recursive: true, force: true });
  });

  inFullRun('two systems started in the same second both run, each with its own services', async () => {
    const secondSystem = otherSystem as RunningSystem;
    await Promise.all([system.ready(), secondSystem.ready()]);
    expect(secondSystem.address).not.toBe(system.address);
    expect(secondSystem.issuer).not.toBe(system.issuer);
    const otherSystemHeaders = { authorization: `Bearer ${await secondSystem.token('olga.officer')}` };
    expect((await fetch(`${system.address}/api/returns`, { headers: otherSystemHeaders })).status).toBe(401);
    expect((await fetch(`${secondSystem.address}/api/returns`, { headers: otherSystemHeaders })).status).toBe(200);
    await secondSystem.remove();
    otherSystem = undefined;
    await system.ready();
  });

  test('starts all services, and prints the address, the users and commands to try', async () => {
    await system.ready();
    expect(pids().every((pid) => pid > 0 && isAlive(pid))).toBe(true);
    const output = system.terminal();
    for (const part of [system.address, 'olga.officer', 'carla.coordinator', 'npm run demo', '/api/returns', '/openapi.json']) {
      expect(output).toContain(part);
    }
  });

  test('the suggested commands work as printed', async () => {
    const printed = /curl -s -H .*\/api\/returns$/m.exec(system.terminal())?.[0] ?? '';
    // A minimal machine has no curl, so the shell prints the arguments that curl would get.
    const tried = spawnSync('sh', ['-c', printed.replace('curl -s -H', "printf '%s\\n'")], {
      env: { ...process.env, NODE_OPTIONS: '', SAFEGUARD_DATA: folder },
      encoding: 'utf8',
    });
    const [header = '', url = ''] = tried.stdout.split('\n');
    expect((await fetch(url, { headers: [header.split(': ') as [string, string]] })).status).toBe(200);
  });

  test('a browser can sign in, and the issuer refuses tokens without the secret that it shares with the gateway', async () => {
    const browser = new Browser();
    const { url } = await browser.navigate(`${system.address}/auth/sign-in?issuer=demonstration`);
    const chosen = await browser.open(url, { method: 'POST', body: new URLSearchParams({ user: 'olga.officer' }) });
    await browser.navigate(chosen.headers.get('location') ?? '');
    expect((await browser.open(`${system.address}/api/returns`)).status).toBe(200);
    const body = new URLSearchParams({ client_id: 'safeguard-gateway', grant_type: 'refresh_token', refresh_token: 'any' });
    expect((await fetch(new URL('/token', url), { method: 'POST', body })).status).toBe(401);
  });

  test('only the owner can read secrets and data', () => {
    const mode = (path: string): string => (statSync(join(folder, path)).mode & 0o777).toString(8);
    expect(mode('secrets')).toBe('700');
    for (const file of readdirSync(join(folder, 'secrets'))) expect({ file, mode: mode(`secrets/${file}`) }).toEqual({ file, mode: '600' });
    for (const path of ['logs', 'mail', 'rabbitmq']) expect(mode(path)).toBe('700');
    expect(['700', '711']).toContain(mode('.')); // The mode is 711 under root, so that the postgres user can traverse the folder.
  });

  test('no process can be reached from another machine', () => {
    const listeners = listenersOf(system.supervisor.pid ?? 0);
    expect(listeners.filter(({ isLoopback }) => !isLoopback)).toEqual([]);
    expect(listeners.length).toBeGreaterThan(PARTS.length); // The mail host listens too.
  });

  test('each service’s log appears in the terminal under its name', async () => {
    for (const part of SERVICES) appendFileSync(join(folder, `logs/${part}.log`), `said by ${part}\n`);
    const isShown = (part: Part): boolean => new RegExp(`^${part} +│ said by ${part}$`, 'm').test(system.terminal());
    await until(() => SERVICES.every(isShown), undefined, 'the lines of every service');
  });

  test('the bundled services offer the documented API', async () => {
    const offered = await (await fetch(`${system.address}/api/openapi.json`)).json();
    const { paths, components } = JSON.parse(readFileSync('docs/openapi.json', 'utf8')) as Record<string, unknown>;
    expect(offered).toMatchObject({ paths, components });
  });

  test.each([[[]], [['--reset', '--yes']]])('a second start names the running process, and starts and deletes nothing: %j', (args) => {
    const second = runLauncher('start.mjs', { SAFEGUARD_DATA: folder }, ...args);
    expect(existsSync(join(folder, 'secrets/passwords.json'))).toBe(true);
    expect(second.status).toBe(1);
    expect(second.stdout).toContain(`running already (process ${String(system.supervisor.pid)}`);
    expect(second.stdout).toContain(system.address);
  });

  test('npm run demo approves one return, and refuses another that no user can approve', async () => {
    const { status, stdout } = runLauncher('demo.mjs', { SAFEGUARD_DATA: folder });
    const printed = (what: RegExp): string[] => [...stdout.matchAll(what)].map(([, answer = '']) => answer);
    expect([status, status === 0 ? '' : stdout]).toEqual([0, '']);
    expect(printed(/(\S+) approves revision/g)).toEqual(['olga.officer']);
    expect(printed(/tries to approve it: (\d+ \S+)\./g)).toEqual(Array(2).fill('409 /problems/not-cleared'));
    expect(printed(/(\S+) refuses it/g)).toEqual(['omar.officer']);
    expect(stdout).toMatch(/The return is held\.[^]*identificationStatus: confirmed, reflectionStatus: running/);
    expect(stdout).toMatch(/The gate check says STOP[^]*2 observations and the gate check \(STOP\)[^]*sara\.senior must answer/);
    const [gatePage] = printed(/Open the escort's page yourself: (\S+)/g);
    expect(await (await fetch(gatePage)).text()).toContain('Stop this return');
    // The cases concern different people, so refusing one does not put the other on hold.
    const headers = { authorization: `Bearer ${await system.token('olga.officer')}` };
    const { items } = (await (await fetch(`${system.address}/api/returns`, { headers })).json()) as { items: { state: string }[] };
    expect(items.map(({ state }) => state)).toEqual(['approved', 'blocked', 'refused', 'approved']);
  });

  test('an e-mail to a partner without an account is saved, and the terminal says where', async () => {
    const savedMails = (): string[] => [...system.terminal().matchAll(/^E-mail saved: .* \((.+)\.html\)$/gm)].map(([, name = '']) => name);
    const file = await until(() => savedMails().find((name) => /^To: .*village/m.test(readFileSync(`${name}.eml`, 'utf8'))));
    expect(file).toContain(join(folder, 'mail'));
    expect(readFileSync(`${file}.html`, 'utf8')).toContain(`href="${system.address}/`);
  });

  withCurlAndJq('the commands of the integration quickstart register, review and revise a return', () => {
    const script = shellBlocksOf(readFileSync('docs/integration/quickstart.md', 'utf8')).join('\n');
    const { status, stdout, stderr } = spawnSync('bash', ['-e', '-o', 'pipefail', '-c', script], {
      env: { ...process.env, NODE_OPTIONS: '', SAFEGUARD_DATA: folder, SAFEGUARD_URL: system.address },
      encoding: 'utf8',
      timeout: 120_000,
    });
    expect([status, status === 0 ? '' : stdout + stderr]).toEqual([0, '']);
    expect(stdout).toMatch(/"state": "blocked"[^]*"code": "SG-\d\d"[^]*"revision": 2[^]*"guard": "G-\d\d"/);
  });

  test('--reset deletes after confirmation; without an available broker it names both alternatives and leaves nothing running', () => {
    const bare = mkdtempSync(join(tmpdir(), 'safeguard-bare-'));
    writeFileSync(join(bare, 'apt-get'), '#!/bin/sh\nexit 127\n', { mode: 0o755 });
    const env = { SAFEGUARD_DATA: join(bare, 'data'), SAFEGUARD_CACHE: join(bare, 'cache'), PATH: `${bare}:${process.env['PATH'] ?? ''}` };
    mkdirSync(join(bare, 'data/mail'), { recursive: true });
    writeFileSync(join(bare, 'data/mail/old.eml'), '');
    const { status, stdout } = resetWithAnswer('delete', env);
    expect(existsSync(join(bare, 'data/mail/old.eml'))).toBe(false);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/Two ways out:[^]*docker compose up[^]*DATABASE_URL=\S+[^]* AMQP_URL=/)]);
    expect(processesOf(bare)).toEqual([]);
    for (const path of [dataFolder(join(bare, 'data/postgres')), bare]) rmSync(path, { recursive: true, force: true });
  });

  test('under npm one Ctrl-C counts once, and a later signal sent only to npm ends a server that hangs while starting', async () => {
    const early = mkdtempSync(join(tmpdir(), 'safeguard-early-'));
    const env = { ...process.env, NODE_OPTIONS: '', DATABASE_URL: '', AMQP_URL: '', NO_COLOR: '1', SAFEGUARD_DATA: early };
    const npm = spawn('npm', ['start'], { env, detached: true });
    let output = '';
    npm.stdout.on('data', (chunk) => (output += String(chunk)));
    const noted = join(early, 'rabbitmq/vm.json');
    const broker = Number(await until(() => existsSync(noted) && /"pid":(\d+)/.exec(readFileSync(noted, 'utf8'))?.[1]));
    process.kill(broker, 'SIGSTOP');
    process.kill(-Number(npm.pid), 'SIGINT');
    await until(() => output.includes('Stopping (SIGINT)'));
    await pause(1_100); // An earlier signal would count as the same Ctrl-C.
    expect(output).not.toContain('Stopping at once.');
    npm.kill('SIGTERM');
    await until(() => output.includes('Stopped.'));
    expect([output, await commandLine(broker)]).toEqual([expect.stringContaining('Stopping at once.'), undefined]);
    await until(() => processesOf(early).length === 0);
    for (const path of [dataFolder(join(early, 'postgres')), early]) rmSync(path, { recursive: true, force: true });
  });

  inFullRun('configured external servers are used instead of the bundled ones, and --reset clears them', async () => {
    const yours = mkdtempSync(join(tmpdir(), 'safeguard-yours-'));
    const [database, broker] = await Promise.all([
      startPostgres({ dataDir: join(yours, 'postgres'), password: newPassword() }),
      startBroker({ dataDir: join(yours, 'rabbitmq') }),
    ]);
    await createVhost('yours', broker.control);
    const env = { DATABASE_URL: database.url, AMQP_URL: `${broker.url}/yours` };
    const guest = await RunningSystem.start({ env });
    await guest.ready();
    expect(['postgres', 'rabbitmq'].filter((name) => existsSync(join(guest.folder, name)))).toEqual([]);
    expect(runLauncher('demo.mjs', { SAFEGUARD_DATA: guest.folder }).status).toBe(0);
    await guest.stop();
    const queues = async (): Promise<string[]> =>
      (await evaluate(broker.control, '[erlang:phash2(Id) || {_, Id} <- ra_directory:list_registered(quorum_queues)].')).match(/\d+/g) ??
      [];
    const former = await queues();
    const cleared = await RunningSystem.start({ folder: guest.folder, env, args: ['--reset', '--yes'] });
    expect(await countCases(cleared)).toBe(0);
    expect(former).not.toEqual([]);
    expect((await queues()).filter((queue) => former.includes(queue))).toEqual([]);
    await cleared.remove();
    await Promise.all([database.stop(), broker.stop()]);
    for (const path of [database.dataDir, yours]) rmSync(path, { recursive: true, force: true });
  });

  inFullRun('the system survives a crash of all services at once', async () => {
    // crashes-under-load.ts crashes each service, the broker and the database in turn, under load.
    await Promise.all(SERVICES.map((part) => system.crash(part)));
    await system.ready();
  });

  // These tests must run after the tests that count cases. To run only these: npm test -- test/faults -t 'kill -9'
  describe('the bundled broker', () => describeLimitedBroker(() => system));
  // The load comes last, or the broker's tests would resend all its messages.
  describeCrashes(() => system);

  let listedBeforeStop: number;
  test('Ctrl-C stops everything in order, and --reset deletes nothing without confirmation', async () => {
    listedBeforeStop = await countCases();
    const before = pids();
    expect(await observeShutdownOrder(system, SERVICES)).toEqual({
      first: ['gateway'],
      stillThere: ['rabbitmq', 'postgres'],
      exitCode: 130,
    });
    expect(before.filter(isAlive)).toEqual([]);
    expect(processesOf(folder)).toEqual([]);
    const unanswered = runLauncher('start.mjs', { SAFEGUARD_DATA: folder }, '--reset');
    expect([unanswered.status, unanswered.stdout]).toEqual([1, expect.stringContaining('without a terminal add --yes')]);
    const declined = resetWithAnswer('yes', { SAFEGUARD_DATA: folder });
    expect(declined.stdout).toContain(`Delete everything in ${folder}?`);
    expect([declined.status, declined.stdout]).toEqual([1, expect.stringContaining('Nothing was deleted.')]);
  });

  inFullRun('the second start has the same users and their data', async () => {
    const { address, issuer } = system;
    await otherSystem?.stop(); // Frees the default ports, if the other system had them.
    system = await RunningSystem.start({ folder });
    expect([system.address, system.issuer]).toEqual([address, issuer]);
    expect(listedBeforeStop).toBeGreaterThan(0);
    expect(await countCases()).toBe(listedBeforeStop);
  });

  inFullRun('killing the supervisor ends all its processes, and the next start ends any that hang', async () => {
    const before = pids();
    const hanging = Number(system.pid('gateway'));
    process.kill(hanging, 'SIGSTOP');
    system.supervisor.kill('SIGKILL');
    await ended(system.supervisor);
    await until(() => before.every((pid) => pid === hanging || !isAlive(pid)));
    system = await RunningSystem.start({ folder });
    expect(await commandLine(hanging)).toBeUndefined();
    await system.ready();
  });

  inFullRun('npm start -- --reset --yes starts with no data', async () => {
    expect(await countCases()).toBe(listedBeforeStop);
    await system.stop();
    system = await RunningSystem.start({ folder, args: ['--reset', '--yes'] });
    await system.ready();
    expect(await countCases()).toBe(0);
  });
});
