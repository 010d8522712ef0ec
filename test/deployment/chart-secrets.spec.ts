import { existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readBackupKey } from '../../apps/cli/src/backup/backup-key.store.js';
import { BROKER_CLIENTS, DATABASE_ROLES, DATABASES, SERVICES } from '../../deploy/local/runtime/services.mjs';
import { chartSecrets, contentOf, SERVERS } from './chart-secrets.js';

const root = mkdtempSync(join(tmpdir(), 'chart-secrets-'));
const folder = join(root, 'keys');
const secrets = chartSecrets([folder, '--new']);
afterAll(() => rmSync(root, { recursive: true }));

test('each service gets the passwords of its own roles only, on the same server and with the same TLS options', () => {
  const passwords = JSON.parse(contentOf(secrets, 'safeguard-migration-env')['DATABASE_PASSWORDS']!);
  expect(Object.keys(passwords)).toEqual(DATABASE_ROLES);
  for (const name of SERVICES) {
    const expected = DATABASES.filter(({ service }) => [name, `${name}-keys`].includes(service)).flatMap(({ database, roles }) =>
      roles.slice(1).map((role) => `postgres://${role}:${passwords[role]}@db.invalid:5432/${database}?sslmode=verify-full`),
    );
    const given = Object.values(contentOf(secrets, `safeguard-${name}-env`)).filter((value) => value.startsWith('postgres'));
    expect(given.toSorted()).toEqual(expected.toSorted());
  }
});

test('each service gets its own keys only', () => {
  expect(Object.fromEntries(SERVICES.map((name) => [name, Object.keys(contentOf(secrets, `safeguard-${name}-keys`))]))).toEqual({
    intake: ['audit-intake.key', 'intake-person.key'],
    gateway: ['audit-gateway.key', 'gateway-session.key', 'gateway-client.secret'],
    issuer: ['audit-issuer.key', 'issuer.key', 'gateway-client.secret'],
    'country-risk': ['audit-country-risk.key'],
    'reintegration-partner': ['audit-reintegration-partner.key'],
    notification: ['audit-notification.key'],
  });
  expect(statSync(join(folder, 'secrets')).mode & 0o777).toBe(0o700);
});

test('each service gets a separate broker account, unless no URL is set for the broker’s management API', () => {
  const accounts = JSON.parse(contentOf(secrets, 'safeguard-migration-env')['AMQP_ACCOUNTS']!);
  const shared = chartSecrets([folder], { ...SERVERS, AMQP_MANAGEMENT_URL: undefined });
  for (const name of BROKER_CLIENTS) {
    expect(accounts[name]).toMatch(new RegExp(`^amqps://safeguard-${name}:[^@]{20,}@broker.invalid/safeguard\\?declare=false$`));
    expect(contentOf(secrets, `safeguard-${name}-env`)['AMQP_URL']).toBe(accounts[name]);
    expect(contentOf(shared, `safeguard-${name}-env`)['AMQP_URL']).toBe(SERVERS.AMQP_URL);
  }
});

test('the backup gets a valid key, and not the database administrator’s password', async () => {
  const { identity } = await readBackupKey(join(folder, 'secrets/backup.key'));
  expect(contentOf(secrets, 'safeguard-backup-keys')['backup.key']).toBe(`${identity}\n`);
  expect(contentOf(secrets, 'safeguard-backup-env')['DATABASE_URL']).toBe('postgres://db.invalid:5432/postgres?sslmode=verify-full');
});

test('a second run replaces no key, even with --new', () => {
  expect(chartSecrets([folder, '--new'])).toEqual(secrets);
});

test('creates no keys in a mistyped folder', () => {
  expect(() => chartSecrets([join(root, 'kyes')])).toThrow('add --new');
  expect(existsSync(join(root, 'kyes'))).toBe(false);
});

test('names a missing server address', () => {
  expect(() => chartSecrets([folder], { ...SERVERS, AMQP_URL: undefined })).toThrow('Set AMQP_URL');
});

test('does not replace a lost key with a new one', () => {
  rmSync(join(folder, 'secrets/intake-person.key'));
  expect(() => chartSecrets([folder, '--new'])).toThrow('intake-person.key is gone');
});
