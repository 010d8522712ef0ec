/** The data folder and the secrets in it: made on the first start, readable by its owner alone, never replaced. */
import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { auditKeyFile, auditKeyFiles, makeAuditKey, makeAuditKeys } from './audit-keys.mjs';
import { REPOSITORY } from '../install.mjs';
import { BROKER_CLIENTS, DATABASE_ROLES } from './services.mjs';
import { dataFolder, newPassword } from '../servers/postgres.mjs';
import { makeKey, replaceFile } from './atomic-file.mjs';

const isRoot = () => process.getuid?.() === 0;

export class MissingSecrets extends Error {}
export class IgnoredSettings extends Error {}
export class ForgottenSettings extends Error {}
export class MovedFolder extends Error {}

/**
 * `.data` beside `node_modules`, in a clone and in a folder that installed the package. A global installation and npx's cache have no
 * such folder, so their data goes to the user's data directory. It is never inside `node_modules`, which npm replaces.
 */
export function defaultDataFolder(program, env) {
  const project = /^(.*?\/)node_modules\//.exec(program)?.[1];
  if (project === undefined) return join(program, '.data');
  if (existsSync(join(project, 'package.json')) && !project.includes('/_npx/')) return join(project, '.data');
  return join(env.XDG_DATA_HOME || join(env.HOME || homedir(), '.local/share'), 'return-safeguard');
}

export function dataLayout(env = process.env) {
  const root = env.SAFEGUARD_DATA ? resolve(env.SAFEGUARD_DATA) : defaultDataFolder(REPOSITORY, env);
  const at = (name) => join(root, name);
  return {
    root,
    settingsFile: at('settings.env'),
    contactsFile: at('contacts.yaml'),
    referralFolder: at('referrals'),
    lastBackupFile: at('last-backup.json'),
    secrets: at('secrets'),
    passwordsFile: at('secrets/passwords.json'),
    personKeyFile: at('secrets/intake-person.key'),
    sessionKeyFile: at('secrets/gateway-session.key'),
    issuerKeyFile: at('secrets/issuer.key'),
    clientSecretFile: at('secrets/gateway-client.secret'),
    demoMachineKeyFile: at('secrets/demo-machine-key.json'),
    formerStartedWithFile: at('started-with'),
    demoCasesPendingFile: at('demo-cases.pending'),
    portsFile: at('ports.json'),
    postgres: at('postgres'),
    rabbitmq: at('rabbitmq'),
    logs: at('logs'),
    mail: at('mail'),
    files: at('files'),
  };
}

/** As root the folder lets others pass through (not look): PostgreSQL runs as user `postgres` below it. */
export function makeDataFolder(layout) {
  mkdirSync(layout.root, { recursive: true });
  chmodSync(layout.root, isRoot() ? 0o711 : 0o700);
  for (const folder of [layout.secrets, layout.logs, layout.mail, layout.files]) mkdirSync(folder, { recursive: true, mode: 0o700 });
}

export function readPasswords({ passwordsFile }) {
  const text = existsSync(passwordsFile) ? readFileSync(passwordsFile, 'utf8') : '{}';
  try {
    return JSON.parse(text);
  } catch {
    // The parser's own message quotes the file.
    throw new MissingSecrets(
      `${passwordsFile} is damaged. Restore it from your backup, or delete it and clear the data: npm start -- --reset`,
    );
  }
}

const writePasswords = ({ passwordsFile }, known) => replaceFile(passwordsFile, `${JSON.stringify(known, undefined, 2)}\n`);

/**
 * Passwords of the database roles and the broker's accounts, the keys that seal personal data and accounts, and those that sign the
 * audit logs. With data on record and no secrets the start stops: a new key would leave every name and birth date unreadable, and every
 * audit log without a signer, without anybody noticing.
 */
export function secretsOf(layout) {
  // The passwords are written last: whoever has them had data, here or on a server of their own.
  const hasData = existsSync(join(dataFolder(layout.postgres), 'PG_VERSION')) || existsSync(layout.passwordsFile);
  const known = readPasswords(layout);
  const ofIssuer = [layout.issuerKeyFile, auditKeyFile(layout.secrets, 'issuer')];
  for (const file of [layout.passwordsFile, layout.personKeyFile, ...auditKeyFiles(layout.secrets), layout.issuerKeyFile]) {
    // Data from before there was an issuer has none of its keys.
    const isNew = ofIssuer.includes(file) && !known.issuer_owner;
    if (hasData && !isNew && !existsSync(file)) {
      throw new MissingSecrets(
        `There is data in ${layout.root}, but ${file} is gone. Restore it from your backup, or clear the data: npm start -- --reset`,
      );
    }
  }
  makeAuditKeys(layout.secrets);
  // Data from before the gateway kept a record has no key of it. With one in the place of a lost one it does not start, and says so.
  makeAuditKey(auditKeyFile(layout.secrets, 'gateway'));
  // The key of sessions, lost, signs everybody out; partners are told to write again what had not left their devices.
  for (const file of [layout.personKeyFile, layout.issuerKeyFile, layout.sessionKeyFile, layout.clientSecretFile])
    makeKey(file, () => `${randomBytes(32).toString('base64')}\n`);
  const ofBroker = ['broker', ...BROKER_CLIENTS.map((service) => `broker-${service}`)];
  const missing = ['postgres', ...ofBroker, 'notification-keys', ...DATABASE_ROLES].filter((name) => !known[name]);
  if (missing.length > 0) {
    for (const name of missing) known[name] = newPassword();
    writePasswords(layout, known);
  }
  for (const file of [layout.passwordsFile, layout.personKeyFile]) chmodSync(file, 0o600);
  return known;
}

/**
 * Left out, each of these has a stand-in that harms real data: the demonstration, which lets anybody in and loads invented partners and
 * indicators; an empty database, into which waiting messages vanish; an empty broker, in which they are missing.
 */
const WITH_STAND_IN = ['OIDC_ISSUERS', 'DATABASE_URL', 'AMQP_URL'];

/** Their names, not their values. With the passwords, since no restore does without those: a file of its own is left behind. */
export function rememberSettings(layout, env) {
  const known = readPasswords(layout);
  const names = WITH_STAND_IN.filter((name) => env[name]).join(' ') || undefined;
  if (known['started-with'] !== names) writePasswords(layout, { ...known, 'started-with': names });
  rmSync(layout.formerStartedWithFile, { force: true });
}

export function refuseForgottenSettings(layout, env) {
  refuseMissing(layout, env, readPasswords(layout)['started-with'] ?? '', `"started-with" in ${layout.passwordsFile}`);
  const former = layout.formerStartedWithFile;
  if (existsSync(former)) refuseMissing(layout, env, readFileSync(former, 'utf8'), former);
}

function refuseMissing(layout, env, before, place) {
  const forgotten = WITH_STAND_IN.filter((name) => before.includes(name) && !env[name]);
  if (forgotten.length === 0) return;
  throw new ForgottenSettings(
    `The data in ${layout.root} was last started with ${forgotten.join(', ')}, which this shell does not set. ` +
      `Set it again; where you mean to go on without, take its name out of ${place}.`,
  );
}

/** Whoever exports one of these believes that it is in use, and would back up or replace the wrong secret. */
export function refuseIgnoredSettings(layout, env) {
  const usedInstead = {
    NOTIFICATION_KEYS: `"notification-keys" in ${layout.passwordsFile}`,
    INTAKE_PERSON_KEY_FILE: layout.personKeyFile,
    GATEWAY_SESSION_KEY_FILE: layout.sessionKeyFile,
    ISSUER_KEY_FILE: layout.issuerKeyFile,
    AUDIT_KEY_FILE: auditKeyFile(layout.secrets, '<service>'),
    INTAKE_KEYS_DATABASE_URL: 'safeguard_intake_keys beside the other databases',
    INTAKE_FILES_FOLDER: layout.files,
    ISSUER_SMTP_URL: 'NOTIFICATION_SMTP_URL',
  };
  const ignored = Object.entries(usedInstead).filter(([name]) => env[name]);
  if (ignored.length === 0) return;
  throw new IgnoredSettings(ignored.map(([name, used]) => `Unset ${name}: npm start does not read it, and uses ${used}.`).join('\n'));
}

/** Deletes what `npm start` made, and nothing else that may lie in the folder. */
export function clearDataFolder(layout) {
  for (const path of [
    dataFolder(layout.postgres),
    layout.postgres,
    layout.rabbitmq,
    layout.secrets,
    layout.logs,
    layout.mail,
    layout.files,
    layout.formerStartedWithFile,
    layout.demoCasesPendingFile,
    layout.portsFile,
  ]) {
    rmSync(path, { recursive: true, force: true });
  }
}

/**
 * Each queue of the own broker remembers where it was made. Elsewhere it never comes up, and a copy would use the files of the original.
 * Paths with other than plain letters are spelt differently there, and pass.
 */
export function refuseMovedFolder(layout, env) {
  if (env.AMQP_URL) return;
  const queues = join(layout.rabbitmq, 'mnesia/rabbit@localhost/quorum/rabbit@localhost');
  const config = (existsSync(queues) ? readdirSync(queues) : []).map((name) => join(queues, name, 'config')).find(existsSync);
  const madeIn = config && /data_dir =>\s+"([\w /.@+-]+)\/rabbitmq\/mnesia\//.exec(readFileSync(config, 'utf8'))?.[1];
  if (!madeIn || (existsSync(madeIn) && realpathSync(madeIn) === realpathSync(layout.root))) return;
  throw new MovedFolder(
    `The data folder was made at ${madeIn}, and the queues of its broker work only there. Move it back, or ` +
      `delete ${layout.rabbitmq} ("After losing the broker" in docs/operations/incidents.md).`,
  );
}
