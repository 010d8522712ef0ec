import { accessSync, chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { claimPort } from '../../deploy/local/runtime/ports.mjs';
import { spawnServer, stopChild } from '../../deploy/local/runtime/processes.mjs';
import { librariesIn, unpackedPackages } from '../../deploy/local/servers/debian-packages.mjs';

export interface PgBouncer {
  /** Returns the URL of the same database and role through PgBouncer. */
  through(url: string): string;
  stop(): Promise<void>;
}

/** Starts Debian's PgBouncer with default settings in front of the server that these URLs name, and admits their roles. */
export async function startPgBouncer(mode: 'session' | 'transaction', urls: readonly string[]): Promise<PgBouncer> {
  const program = (root: string): string => join(root, 'usr/sbin/pgbouncer');
  const root = await unpackedPackages(
    { name: 'pgbouncer', title: 'PgBouncer', packages: ['pgbouncer'], withDependencies: true, complete: (at) => accessSync(program(at)) },
    { onProgress: () => undefined, env: process.env },
  );
  const folder = mkdtempSync(join(tmpdir(), 'pgbouncer-'));
  const [port, server] = [await claimPort(), new URL(urls[0] ?? '')];
  const users = urls.map((url) => new URL(url)).map(({ username, password }) => `"${username}" "${decodeURIComponent(password)}"\n`);
  writeFileSync(join(folder, 'users'), users.join(''));
  writeFileSync(
    join(folder, 'pgbouncer.ini'),
    `[databases]
* = host=${server.hostname} port=${server.port || '5432'}
[pgbouncer]
pool_mode = ${mode}
listen_addr = 127.0.0.1
listen_port = ${String(port)}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = ${join(folder, 'users')}
`,
  );
  // PgBouncer refuses to run as root.
  const asUser = process.getuid?.() === 0 ? ['--user=nobody'] : [];
  if (asUser.length > 0) chmodSync(folder, 0o711);
  const env = { PATH: process.env['PATH'], LD_LIBRARY_PATH: librariesIn(root) };
  const child = spawnServer('TERM', program(root), [...asUser, join(folder, 'pgbouncer.ini')], {
    env,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let log = '';
  child.stderr?.on('data', (chunk) => (log += String(chunk)));
  await until(() => log.includes('process up') || child.exitCode !== null);
  if (child.exitCode !== null) throw new Error(`PgBouncer did not start: ${log}`);
  return {
    through: (url) => Object.assign(new URL(url), { host: `127.0.0.1:${String(port)}` }).href,
    stop: async () => {
      await stopChild(child);
      rmSync(folder, { recursive: true });
    },
  };
}
