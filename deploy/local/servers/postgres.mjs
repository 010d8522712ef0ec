/**
 * A PostgreSQL of our own: loopback only, ended with its parent.
 */
import { randomBytes, createHash } from 'node:crypto';
import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { claimPort, claimThisPort } from '../runtime/ports.mjs';
import { postgresPrograms } from './postgres-programs.mjs';
import { ended, endProcess, isOurs, pause, runToEnd, spawnServer, stopChild } from '../runtime/processes.mjs';

/** People's data: every commit is on disk before it is answered. */
const DURABLE = { fsync: 'on', synchronous_commit: 'on', full_page_writes: 'on', shared_buffers: '64MB', max_connections: '200' };
/** Test data: gone with the run, so nothing waits for the disk, and the copy of a template is not logged. */
const THROW_AWAY = {
  fsync: 'off',
  synchronous_commit: 'off',
  full_page_writes: 'off',
  wal_level: 'minimal',
  max_wal_senders: '0',
  shared_buffers: '128MB',
  max_connections: '300',
};

const DATA_OF_ROOT = '/var/lib/return-safeguard';

const isRoot = () => process.getuid?.() === 0;

/** PostgreSQL refuses to run as root: it then runs as system user `postgres`, made when missing. */
async function identity() {
  if (!isRoot()) return {};
  const id = async (flag) => Number((await runToEnd('id', [flag, 'postgres'])).trim());
  try {
    return { uid: await id('-u'), gid: await id('-g') };
  } catch {
    await runToEnd('/usr/sbin/groupadd', ['--system', '--force', 'postgres']);
    const add = ['--system', '--gid', 'postgres', '--no-create-home', '--shell', '/usr/sbin/nologin', 'postgres'];
    await runToEnd('/usr/sbin/useradd', add).catch(() => undefined); // somebody else was faster, or the next line says what is missing
    return { uid: await id('-u'), gid: await id('-g') };
  }
}

/** The first folder that others may not pass through, looking from the top. */
function closedFolder(path) {
  for (let folder = dirname(resolve(path)); ; folder = dirname(folder)) {
    if (existsSync(folder) && (statSync(folder).mode & 0o001) === 0) return folder;
    if (folder === dirname(folder)) return undefined;
  }
}

/**
 * A temporary folder of ours is private (mode 700): as root, user `postgres` could not reach data below it. Letting others
 * pass (not look) keeps the data where its maker will delete it.
 */
function letPassTemporary(path) {
  const top = resolve(tmpdir());
  if (!isRoot() || !resolve(path).startsWith(`${top}/`)) return;
  for (let folder = dirname(resolve(path)); folder !== top; folder = dirname(folder)) {
    if (!existsSync(folder)) continue;
    const { uid, mode } = statSync(folder);
    if (uid === 0) chmodSync(folder, (mode & 0o777) | 0o011);
  }
}

/**
 * Where data of this name really lies. As root a folder below a closed one (a clone under /root) cannot be reached by user
 * `postgres`; it then lies under /var/lib, named after the wanted place, instead of opening somebody's folders.
 */
export function dataFolder(wanted) {
  if (!isRoot() || closedFolder(wanted) === undefined) return resolve(wanted);
  const digest = createHash('sha256').update(resolve(wanted)).digest('hex').slice(0, 16);
  return join(DATA_OF_ROOT, digest);
}

async function initialise(programs, dataDir, who, password) {
  const passwordFile = join(mkdtempSync(join(tmpdir(), 'safeguard-init-')), 'password');
  writeFileSync(passwordFile, `${password}\n`, { mode: 0o600 });
  if (who.uid !== undefined) [dirname(passwordFile), passwordFile].forEach((path) => chownSync(path, who.uid, who.gid));
  try {
    await runToEnd(
      join(programs.bin, 'initdb'),
      [
        `--pgdata=${dataDir}`,
        '--auth=scram-sha-256',
        '--username=postgres',
        `--pwfile=${passwordFile}`,
        '--encoding=UTF8',
        '--locale=C.UTF-8',
        '--data-checksums',
      ],
      { ...who, env: { ...process.env, ...programs.env, LC_ALL: 'C.UTF-8', TZ: 'UTC' }, cwd: '/' },
    );
  } finally {
    rmSync(dirname(passwordFile), { recursive: true, force: true });
  }
}

/** Ends what an earlier, killed run left behind in this very folder (its own pid file names the process). */
export async function endLeftoverPostgres(dataDir) {
  const file = join(dataDir, 'postmaster.pid');
  if (!existsSync(file)) return;
  const pid = Number(readFileSync(file, 'utf8').split('\n')[0]);
  if (await isOurs(pid, `-D ${dataDir}`)) await endProcess(pid, { signal: 'SIGINT', graceMs: 30_000 });
}

/** Starts a server in `dataDir` (made when missing); `password` is the superuser's and is only used when making it. */
export async function startPostgres({
  dataDir: wanted,
  port: wantedPort = 0,
  password,
  durable = true,
  settings = {},
  samePort = false,
  programs: given,
  onProgress,
}) {
  letPassTemporary(wanted);
  const dataDir = dataFolder(wanted);
  const programs = given ?? (await postgresPrograms(dataDir, { onProgress }));
  const who = await identity();
  mkdirSync(dirname(dataDir), { recursive: true, mode: 0o711 });
  if (dirname(dataDir) === DATA_OF_ROOT) chmodSync(DATA_OF_ROOT, 0o711); // whatever the umask
  await endLeftoverPostgres(dataDir);
  if (!existsSync(join(dataDir, 'PG_VERSION'))) {
    mkdirSync(dataDir, { recursive: true, mode: 0o700 });
    // Somebody else's, or half of a restore: not ours to delete.
    if (readdirSync(dataDir).length > 0) throw new Error(`${dataDir} is not empty, and has no PG_VERSION. Complete it, or move it away.`);
    if (who.uid !== undefined) chownSync(dataDir, who.uid, who.gid);
    try {
      await initialise(programs, dataDir, who, password);
    } catch (error) {
      rmSync(dataDir, { recursive: true, force: true });
      throw error;
    }
  }
  const port = await (samePort ? claimThisPort : claimPort)(wantedPort);
  const options = {
    ...(durable ? DURABLE : THROW_AWAY),
    ...settings,
    listen_addresses: '127.0.0.1',
    unix_socket_directories: '',
    timezone: 'UTC',
  };
  const log = join(dataDir, 'server.log');
  const output = openSync(log, 'a', 0o600);
  if (who.uid !== undefined) chownSync(log, who.uid, who.gid);
  const args = ['-D', dataDir, '-p', String(port), ...Object.entries(options).flatMap(([name, value]) => ['-c', `${name}=${value}`])];
  const server = spawnServer('INT', join(programs.bin, 'postgres'), args, {
    ...who,
    env: { ...process.env, ...programs.env, LC_ALL: 'C.UTF-8' },
    cwd: '/',
    stdio: ['ignore', output, output],
    detached: true,
  });
  closeSync(output);
  await untilReady(server, dataDir, log);
  return {
    process: server,
    port,
    dataDir,
    url: `postgres://postgres:${password}@127.0.0.1:${port}/postgres`,
    ended: ended(server),
    stop: () => stopChild(server, { signal: 'SIGINT', graceMs: 30_000 }), // SIGINT: fast shutdown, with a checkpoint
    async kill() {
      server.kill('SIGKILL');
      await ended(server);
    },
  };
}

/** `postmaster.pid` says `ready` in its eighth line once connections are taken. */
async function untilReady(server, dataDir, log) {
  const deadline = Date.now() + 120_000; // recovery after a crash may take its time
  for (;;) {
    if (server.exitCode !== null || server.signalCode !== null) {
      throw new Error(`PostgreSQL ended while starting:\n${readFileSync(log, 'utf8').slice(-2_000)}`);
    }
    try {
      const lines = readFileSync(join(dataDir, 'postmaster.pid'), 'utf8').split('\n');
      if (Number(lines[0]) === server.pid && lines[7]?.trim() === 'ready') return;
    } catch {
      // not written yet
    }
    if (Date.now() > deadline) throw new Error('PostgreSQL did not take connections within two minutes.');
    await pause(25);
  }
}

export const newPassword = () => randomBytes(18).toString('base64url');
