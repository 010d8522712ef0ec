import { readPasswords, refuseMovedFolder } from '#local/runtime/data-folder.mjs';
import { lockHolder, takeLock } from '#local/runtime/lock.mjs';
import type { LockHolder } from '#local/runtime/lock.mjs';
import { DATABASES } from '#local/runtime/services.mjs';
import { Undo } from '#local/runtime/shutdown.mjs';
import { BROKER_USER, ownBroker, ownDatabase, VHOST } from '#local/servers/servers.mjs';
import { passwordOf } from './installation.js';
import type { Installation } from './installation.js';

export interface Servers {
  /** The running installation, or undefined if it is stopped. */
  readonly running: LockHolder | undefined;
  /** The URL of the role that may create roles and databases. */
  databaseUrl(): Promise<string>;
  /** The URL of a service's role, such as `intake_owner`, in that role's database. */
  roleUrl(role: string): Promise<string>;
  amqpUrl(): Promise<string>;
  /** Stops the bundled servers that were started for this operation, without waiting for the operation to end. */
  stop(): Promise<void>;
}

function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => (made ??= make());
}

/**
 * Returns the URL of the operator's own server, if there is one. Throws if that setting has gone missing, instead of starting an empty
 * bundled server.
 */
function externalUrl({ layout, settings }: Installation, name: 'DATABASE_URL' | 'AMQP_URL'): string | undefined {
  if (settings[name]) return settings[name];
  if (readPasswords(layout)['started-with']?.includes(name) !== true) return undefined;
  throw new Error(`This installation was last started with ${name}. Set it in this shell, or in ${layout.settingsFile}.`);
}

function serversOf(installation: Installation, running: LockHolder | undefined, undo: Undo): Servers {
  const { layout, settings } = installation;
  const started: { stop(): Promise<void> }[] = [];
  const stop = async (): Promise<void> => {
    await Promise.all(started.splice(0).map((server) => server.stop()));
  };
  undo.add('A server', stop);
  const databaseUrl = once(async () => {
    const external = externalUrl(installation, 'DATABASE_URL');
    if (external !== undefined) return external;
    const password = passwordOf(installation, 'postgres');
    if (running) return `postgres://postgres:${password}@127.0.0.1:${String(running.ports?.['postgres'])}/postgres`;
    const { keeper, url } = await ownDatabase(layout, password);
    started.push(keeper);
    return url;
  });
  const amqpUrl = once(async () => {
    const external = externalUrl(installation, 'AMQP_URL');
    if (external !== undefined) return external;
    const password = passwordOf(installation, 'broker');
    if (running) return `amqp://${BROKER_USER}:${password}@127.0.0.1:${String(running.ports?.['amqp'])}/${VHOST}`;
    refuseMovedFolder(layout, settings);
    const { keeper, url } = await ownBroker(layout, password);
    started.push(keeper);
    return url;
  });
  const roleUrl = async (role: string): Promise<string> => {
    const url = new URL(await databaseUrl());
    url.pathname = `/${DATABASES.find(({ roles }) => roles.includes(role))?.database ?? ''}`;
    url.username = role;
    url.password = encodeURIComponent(passwordOf(installation, role));
    return url.href;
  };
  return { running, databaseUrl, roleUrl, amqpUrl, stop };
}

/**
 * Runs `work` with the installation's database and broker. If the installation is stopped, its data folder is locked during the work. Each
 * bundled server is then started on first use and stopped afterwards.
 */
export async function withServers<T>(installation: Installation, work: (servers: Servers) => Promise<T>): Promise<T> {
  const { root } = installation.layout;
  const running = await lockHolder(root);
  if (running && !running.ports)
    throw new Error(
      `Process ${String(running.pid)} is using ${root}: a start, another command, or an older version. Try again when it has finished.`,
    );
  const undo = new Undo();
  if (!running) {
    const lock = await takeLock(root);
    undo.add('The lock', () => {
      lock.release();
    });
  }
  const interrupt = (): void => void undo.run().then(() => process.exit(130));
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  try {
    return await work(serversOf(installation, running, undo));
  } finally {
    await undo.run();
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  }
}
