import { existsSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { copyFile, cp, chmod, mkdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { dropDatabases, prepareDatabases } from '#local/provision.mjs';
import { dataLayout, makeDataFolder } from '#local/runtime/data-folder.mjs';
import type { Layout } from '#local/runtime/data-folder.mjs';
import { lockHolder } from '#local/runtime/lock.mjs';
import { DATABASES } from '#local/runtime/services.mjs';
import { readSettingsFile, settingsOf } from '#local/runtime/settings-file.mjs';
import { dataFolder } from '#local/servers/postgres.mjs';
import type { Installation } from '../installation.js';
import { withServers } from '../servers.js';
import type { Servers } from '../servers.js';
import { archivesIn, MANIFEST, membersOf, unpack, verifyArchive } from './archive.store.js';
import { defaultKeyFile, readBackupKey } from './backup-key.store.js';
import type { BackupKey } from './backup-key.store.js';
import { analyse, existingDatabases, serverVersion } from './backup.queries.js';
import type { Report } from './backup.service.js';
import { dumpName, SECRETS } from './contents.js';
import { findTools, load } from './postgres-tools.client.js';

export interface RestoreOptions {
  readonly keysFrom?: string;
  readonly backupKey?: string;
  readonly acceptOlderKeys?: boolean;
  readonly check?: boolean;
}

/** A verified pair of archives. */
interface Backup {
  readonly dataArchive: string;
  readonly keyArchive: string;
  readonly key: BackupKey;
  readonly createdAt: string;
  readonly postgres: number;
}

async function findKeyArchive(path: string): Promise<string> {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  const found = isFolder === true ? (await archivesIn(path, 'keys')).at(-1) : path;
  if (isFolder !== undefined && found !== undefined) return found;
  throw new Error(`There is no key archive at ${path}. Name one, or its folder, with --keys-from.`);
}

async function verifyBackup(layout: Layout, dataArchive: string, options: RestoreOptions): Promise<Backup> {
  const key = await readBackupKey(options.backupKey ?? defaultKeyFile(layout));
  const data = await verifyArchive(dataArchive, 'data', key);
  const keyArchive = await findKeyArchive(options.keysFrom ?? resolve(dirname(dataArchive), '../keys'));
  const keys = await verifyArchive(keyArchive, 'keys', key);
  if (keys.createdAt < data.createdAt && options.acceptOlderKeys !== true)
    throw new Error(
      `The keys (${keys.createdAt}) are older than the data (${data.createdAt}), so persons registered in between would be unreadable. ` +
        'Name a newer key archive with --keys-from. If there is none, add --accept-older-keys.',
    );
  return { dataArchive, keyArchive, key, createdAt: data.createdAt, postgres: Math.max(data.postgres, keys.postgres) };
}

const stagingOf = ({ root }: Layout): Layout => dataLayout({ SAFEGUARD_DATA: join(root, 'restoring') });

async function refuseUsedFolder(layout: Layout): Promise<void> {
  const running = await lockHolder(layout.root);
  if (running)
    throw new Error(`The installation in ${layout.root} is running (process ${String(running.pid)}). Stop it, and move the folder away.`);
  const { passwordsFile, personKeyFile, settingsFile, postgres, rabbitmq, files } = layout;
  const parts = [passwordsFile, personKeyFile, settingsFile, dataFolder(postgres), rabbitmq, join(files, 'kept'), stagingOf(layout).root];
  const found = parts.find((path) => existsSync(path));
  if (found !== undefined)
    throw new Error(
      `The data folder is not empty: ${found} exists. Restoring overwrites nothing. Move it away, or set SAFEGUARD_DATA to a new folder.`,
    );
}

/** Refuses servers that are already in use, which the backup's settings may name. Runs before anything is changed. */
async function refuseUsedServers({ settings }: Installation, servers: Servers): Promise<void> {
  const url = await servers.databaseUrl();
  const names = DATABASES.map(({ database }) => database);
  const existing = await existingDatabases(url, names);
  if (existing.length > 0)
    throw new Error(
      `The server ${new URL(url).host} is not empty: it has ${existing.join(', ')}. Restoring overwrites nothing. ` +
        'Rename or drop those databases, or set DATABASE_URL to another server.',
    );
  const { AMQP_URL } = settings;
  if (AMQP_URL && (await (await import('@safeguard/messaging')).hasConsumers(AMQP_URL)))
    throw new Error(`Services are running on the broker ${new URL(AMQP_URL).host}. Stop them, or set AMQP_URL to another virtual host.`);
}

async function restoreContents(installation: Installation, servers: Servers, backup: Backup, report: Report): Promise<void> {
  const { layout, settings } = installation;
  const url = await servers.databaseUrl();
  const version = await serverVersion(url);
  const tools = await findTools(installation, Math.max(version, backup.postgres));
  try {
    await prepareDatabases({
      DATABASE_URL: url,
      DATABASE_PASSWORDS_FILE: layout.passwordsFile,
      INTAKE_PERSON_KEY_FILE: layout.personKeyFile,
    });
    for (const archive of [backup.keyArchive, backup.dataArchive])
      for await (const [name, content] of membersOf(archive, backup.key, (each) => each !== MANIFEST && each !== SECRETS)) {
        const target = DATABASES.find(({ database }) => dumpName(database) === name);
        if (target === undefined) await unpack(content, layout.files);
        else {
          const ownerUrl = await servers.roleUrl(target.roles[0] ?? '');
          await load(tools, ownerUrl, content);
          await analyse(ownerUrl);
          report(`Restored ${target.database}`);
        }
      }
    // Clear the queues, because their messages describe changes made after the backup. The services resend the messages that the backup
    // contains.
    if (settings['AMQP_URL']) await (await import('@safeguard/messaging')).clearQueues(settings['AMQP_URL']);
  } catch (error) {
    await dropDatabases(url).catch(() => undefined); // If this also fails, the next attempt reports the remaining databases.
    throw error;
  }
}

/** Moves the passwords file last, so that an interrupted restore cannot be started as an installation. */
async function putSecretsInPlace(layout: Layout, staging: Layout, key: BackupKey): Promise<void> {
  if (resolve(key.file) !== defaultKeyFile(layout)) await copyFile(key.file, defaultKeyFile(layout));
  await chmod(defaultKeyFile(layout), 0o600);
  for (const file of ['settingsFile', 'contactsFile'] as const) if (existsSync(staging[file])) renameSync(staging[file], layout[file]);
  if (existsSync(staging.referralFolder)) await cp(staging.referralFolder, layout.referralFolder, { recursive: true });
  const passwords = basename(layout.passwordsFile);
  for (const name of [...readdirSync(staging.secrets).filter((each) => each !== passwords), passwords])
    renameSync(join(staging.secrets, name), join(layout.secrets, name));
}

async function restoreInto({ layout, settings: environment }: Installation, backup: Backup, report: Report): Promise<void> {
  const staging = stagingOf(layout);
  makeDataFolder(layout);
  await mkdir(staging.root, { mode: 0o700 });
  const created: string[] = [];
  try {
    for await (const [, content] of membersOf(backup.keyArchive, backup.key, (name) => name === SECRETS))
      await unpack(content, staging.root);
    const { passwordsFile, personKeyFile } = staging;
    const staged = { layout: { ...layout, passwordsFile, personKeyFile }, settings: settingsOf(staging, environment) };
    await withServers(staged, async (servers) => {
      created.push(dataFolder(layout.postgres), join(layout.files, 'kept'));
      await refuseUsedServers(staged, servers);
      await restoreContents(staged, servers, backup, report);
      await putSecretsInPlace(layout, staging, backup.key);
    });
  } catch (error) {
    for (const path of created) rmSync(path, { recursive: true, force: true });
    throw error;
  } finally {
    rmSync(staging.root, { recursive: true, force: true });
  }
}

/** Warns of servers that the restored settings do not name, and returns the command that starts the installation. */
function finishInFolder({ layout, settings }: Installation, report: Report): string {
  const saved = readSettingsFile(layout);
  for (const name of ['DATABASE_URL', 'AMQP_URL'].filter((each) => settings[each] && settings[each] !== saved[each]))
    report(`Warning: this restore used ${name} from your shell. Put the same value in ${layout.settingsFile}.`);
  return 'return-safeguard start';
}

/** Restores a backup into an empty data folder. A failure leaves the folder and the database server without data. */
export async function restore(
  installation: Installation,
  dataArchive: string,
  options: RestoreOptions,
  report: Report,
  finish: (installation: Installation, report: Report) => string | Promise<string> = finishInFolder,
): Promise<void> {
  const { layout } = installation;
  if (options.check !== true) await refuseUsedFolder(layout);
  const backup = await verifyBackup(layout, dataArchive, options);
  report(`Verified the backup of ${backup.createdAt}, with the keys in ${backup.keyArchive}`);
  if (options.check === true) return;
  await refuseUsedFolder(layout); // Check again, because verification takes time.
  await restoreInto(installation, backup, report);
  const startCommand = await finish(installation, report);
  report(
    `Now run "${startCommand}". Every authority is then suspended until a monitor ends the suspension.\n` +
      `Everything recorded after ${backup.createdAt} is lost, including stops and objections: see docs/operations/backup-restore.md.`,
  );
}
