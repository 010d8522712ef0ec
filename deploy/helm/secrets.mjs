/**
 * Prints the Secrets that the Helm chart expects, for `kubectl apply`. The keys stay in a folder laid out as under `npm start`,
 * so the same backup and rotation procedures apply. Needs no installed dependencies.
 */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { makeKey } from '../local/runtime/atomic-file.mjs';
import { auditKeyFile } from '../local/runtime/audit-keys.mjs';
import { dataLayout, secretsOf } from '../local/runtime/data-folder.mjs';
import { brokerAccounts, DATABASE_ROLES, DATABASES, environmentOf, SERVICES } from '../local/runtime/services.mjs';

const USAGE = 'Usage: node deploy/helm/secrets.mjs <release> <folder> [--new]';
const SERVERS = {
  DATABASE_URL: ['postgres:', 'postgresql:'],
  AMQP_URL: ['amqp:', 'amqps:'],
  NOTIFICATION_SMTP_URL: ['smtp:', 'smtps:'],
};
/** The settings that hold a password or a key. The chart sets all others. */
const SECRET_SETTING = /(DATABASE|AMQP|SMTP)_URL$|^NOTIFICATION_KEYS$/;

function checkServers(env) {
  const management = env.AMQP_MANAGEMENT_URL ? { AMQP_MANAGEMENT_URL: ['http:', 'https:'] } : {};
  for (const [name, protocols] of Object.entries({ ...SERVERS, ...management })) {
    if (!URL.canParse(env[name]) || !protocols.includes(new URL(env[name]).protocol))
      throw new Error(`Set ${name} to an address that starts with ${protocols.join('// or ')}//.`);
  }
}

/** New keys only on request: after a mistyped folder, they would replace the cluster's keys. */
function openFolder(folder, isNew) {
  const layout = dataLayout({ SAFEGUARD_DATA: folder });
  if (!isNew && !existsSync(layout.passwordsFile))
    throw new Error(`${layout.secrets} holds no keys. Name the folder of your installation, or add --new for a first installation.`);
  mkdirSync(layout.secrets, { recursive: true, mode: 0o700 });
  return layout;
}

function secretSettings(service, passwords, amqpAccounts, env) {
  const database = (role) => {
    const url = new URL(env.DATABASE_URL);
    url.pathname = `/${DATABASES.find(({ roles }) => roles.includes(role)).database}`;
    url.username = role;
    url.password = encodeURIComponent(passwords[role]);
    return url.toString();
  };
  const all = environmentOf(service, {
    database,
    amqpUrl: env.AMQP_URL,
    amqpAccounts,
    smtpUrl: env.NOTIFICATION_SMTP_URL,
    notificationKeys: passwords['notification-keys'],
    ports: {},
    issuers: [],
    at: () => '',
    auditKeyFile: () => '',
  });
  return Object.entries(all).filter(([name]) => SECRET_SETTING.test(name));
}

/** A service's own keys, and the files that the operator put in the subfolder with its name. */
function keyFiles(service, layout) {
  const own = {
    intake: [layout.personKeyFile],
    gateway: [layout.sessionKeyFile, layout.clientSecretFile],
    issuer: [layout.issuerKeyFile, layout.clientSecretFile],
  };
  const subfolder = join(layout.secrets, service);
  const added = existsSync(subfolder) ? readdirSync(subfolder).map((name) => join(subfolder, name)) : [];
  return [...added, auditKeyFile(layout.secrets, service), ...(own[service] ?? [])].map((file) => [basename(file), readFileSync(file)]);
}

/** A new age identity, which is 32 random bytes in Bech32 (BIP 173). The age library may not be installed here. */
function newBackupKey() {
  const prefix = 'age-secret-key-';
  const bits = [...randomBytes(32)].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  const words = bits.match(/.{1,5}/g).map((word) => Number.parseInt(word.padEnd(5, '0'), 2));
  const codes = [...Buffer.from(prefix)];
  const generators = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
  const step = (sum, word) =>
    generators.reduce((next, each, bit) => ((sum >> (25 + bit)) & 1 ? next ^ each : next), ((sum & 0x1ffffff) << 5) ^ word);
  const sum = [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31), ...words, 0, 0, 0, 0, 0, 0].reduce(step, 1) ^ 1;
  const checksum = [25, 20, 15, 10, 5, 0].map((shift) => (sum >> shift) & 31);
  return `${prefix}1${[...words, ...checksum].map((word) => 'qpzry9x8gf2tvdw0s3jn54khce6mua7l'[word]).join('')}\n`.toUpperCase();
}

/** The keys that a backup saves, and the key that encrypts it. */
function backupKeyFiles(layout) {
  const backupKey = join(layout.secrets, 'backup.key');
  makeKey(backupKey, newBackupKey);
  const { personKeyFile, sessionKeyFile, issuerKeyFile, clientSecretFile } = layout;
  const auditKeys = SERVICES.map((service) => auditKeyFile(layout.secrets, service));
  return [backupKey, personKeyFile, sessionKeyFile, issuerKeyFile, clientSecretFile, ...auditKeys].map((file) => [
    basename(file),
    readFileSync(file),
  ]);
}

/** The server's address, without the administrator's password. */
function withoutCredentials(address) {
  return Object.assign(new URL(address), { username: '', password: '' }).toString();
}

function secrets(release, layout, env) {
  const passwords = secretsOf(layout);
  const rolePasswords = JSON.stringify(Object.fromEntries(DATABASE_ROLES.map((role) => [role, passwords[role]])));
  const { AMQP_MANAGEMENT_URL } = env;
  const accounts = AMQP_MANAGEMENT_URL ? brokerAccounts(env.AMQP_URL, passwords) : undefined;
  if (!accounts) console.error('AMQP_MANAGEMENT_URL is not set, so all services share one broker account. Set it to give each its own.');
  const secret = (name, entries) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `${release}-${name}` },
    data: Object.fromEntries(entries.map(([key, value]) => [key, Buffer.from(value).toString('base64')])),
  });
  return [
    secret('migration-env', [
      ['DATABASE_URL', env.DATABASE_URL],
      ['AMQP_URL', env.AMQP_URL],
      ['DATABASE_PASSWORDS', rolePasswords],
      ...(accounts ? Object.entries({ AMQP_MANAGEMENT_URL, AMQP_ACCOUNTS: JSON.stringify(accounts) }) : []),
    ]),
    secret('backup-env', [
      ['DATABASE_URL', withoutCredentials(env.DATABASE_URL)],
      ['DATABASE_PASSWORDS', rolePasswords],
      ['NOTIFICATION_KEYS', passwords['notification-keys']],
    ]),
    secret('backup-keys', backupKeyFiles(layout)),
    ...SERVICES.flatMap((service) => [
      secret(`${service}-env`, secretSettings(service, passwords, accounts, env)),
      secret(`${service}-keys`, keyFiles(service, layout)),
    ]),
  ];
}

try {
  const { values, positionals } = parseArgs({ options: { new: { type: 'boolean' } }, allowPositionals: true });
  const [release, folder] = positionals;
  if (positionals.length !== 2 || !folder) throw new Error(USAGE);
  checkServers(process.env);
  const items = secrets(release, openFolder(folder, values.new), process.env);
  console.log(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
