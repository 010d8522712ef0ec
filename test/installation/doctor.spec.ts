import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer as createTlsServer } from 'node:tls';
import { declareTopology } from '@safeguard/messaging';
import { inFullRun, MailHost, testDatabase, testIssuer, testVhost } from '@safeguard/testing';
import { REGULAR_CHECKS } from '../../apps/cli/src/doctor/country-data.service.js';
import { runCheck } from '../../apps/cli/src/doctor/doctor.service.js';
import { endOfLife } from '../../apps/cli/src/doctor/end-of-life.js';
import { SCHEMA as NOTIFICATION } from '../../apps/notification/src/database/index.js';
import { SCHEMA as PARTNERS } from '../../apps/reintegration-partner/src/database/index.js';
import { SCHEMA } from '../../apps/country-risk/src/database/index.js';
import { queryOnce } from '../../apps/cli/src/database.client.js';
import { dataLayout, makeDataFolder, secretsOf } from '../../deploy/local/runtime/data-folder.mjs';
import { claimPort } from '../../deploy/local/runtime/ports.mjs';

const NOW = new Date('2027-03-01T12:00:00Z');
const layout = dataLayout({ SAFEGUARD_DATA: mkdtempSync(join(tmpdir(), 'safeguard-doctor-')) });
/** An address that is reserved for this test, and on which nothing listens. */
let closed: string;
beforeAll(async () => {
  makeDataFolder(layout);
  secretsOf(layout);
  closed = `127.0.0.1:${String(await claimPort())}`;
});
afterAll(() => rmSync(layout.root, { recursive: true }));

/** Returns the doctor's findings as lines of text. `url` is used as the address of every server. */
async function findings(topic, settings = {}, { url = '', ...more }: Record<string, unknown> = {}): Promise<string> {
  const server = () => Promise.resolve(url as string);
  const servers = { running: undefined, databaseUrl: server, roleUrl: server, amqpUrl: server };
  const found = await runCheck(topic, { layout, settings, servers, now: NOW, ...more });
  return found.map((each) => `${each.status}: ${each.text}${'fix' in each ? ` Fix: ${each.fix}` : ''}`).join('\n');
}

async function portOf(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return String((server.address() as AddressInfo).port);
}

test('database: the report on a wrong password names the setting, but does not show the password', async () => {
  const url = new URL(process.env['TEST_DATABASE_URL']!);
  expect(await findings('Database', {}, { url: url.href })).toMatch(/^ok: PostgreSQL \d+/);
  url.password = 'not-to-be-shown';
  const report = await findings('Database', {}, { url: url.href });
  expect(report).toMatch(/^failed: password authentication failed.* Fix: .*DATABASE_URL/);
  expect(report).not.toContain(url.password);
});

test('broker: reports whether it is unreachable, lacks its queues, or is ready', async () => {
  expect(await findings('Broker', {}, { url: `amqp://${closed}` })).toMatch(/^failed: .*ECONNREFUSED.* Fix: .*AMQP_URL/);
  const vhost = await testVhost();
  expect(await findings('Broker', {}, { url: vhost.url })).toMatch(/^failed: The queues do not exist\. Fix: Start/);
  await declareTopology(vhost.url);
  expect(await findings('Broker', {}, { url: vhost.url })).toMatch(/^ok: RabbitMQ \d/);
  await vhost.remove();
});

test.each([
  ['Node', '26.15.1', '2027-01-04', undefined],
  ['Node', '26.15.1', '2029-03-01', 'only until 2029-04-30'],
  ['Node', '26.15.1', '2029-05-01', 'no longer gets fixes'],
  ['Node', '28.0.0', '2027-11-01', undefined],
  ['PostgreSQL', '15', '2027-01-04', undefined],
  ['PostgreSQL', '15', '2027-11-12', 'no longer gets fixes'],
  ['RabbitMQ', '3.10.8', '2027-01-04', 'no longer gets fixes'],
  ['RabbitMQ', '4.10.0', '2027-01-04', undefined],
])('versions: %s %s on %s', (program, version, today, text) => {
  const warned = { status: 'warning', text: expect.stringContaining(text ?? ''), fix: expect.stringContaining('install.md#versions') };
  expect(endOfLife(program, version, today)).toEqual(text === undefined ? [] : [warned]);
});

test('partners and alerts: each organisation that nobody can reach is named, and a partner without languages does not count', async () => {
  const [alerts, partners] = await Promise.all([
    testDatabase('notification', NOTIFICATION),
    testDatabase('reintegration-partner', PARTNERS),
  ]);
  const servers = { roleUrl: (role: string) => Promise.resolve(role === 'notification_owner' ? alerts.ownerUrl : partners.ownerUrl) };
  const found = (topic: string) => findings(topic, { ISSUER_STAFF: '{"ministry":["officer"],"ombudsman":["monitor"]}' }, { servers });
  const unguarded = (sql: string) => queryOnce(partners.superUrl, `SET session_replication_role = replica; ${sql}`);
  await queryOnce(
    alerts.superUrl,
    `INSERT INTO account_presence (user_id, organisation, roles, seen_on) VALUES ('a', 'legal-aid', '{representative}', '2027-02-28'),
       ('b', 'ministry', '{officer}', '2027-02-28'), ('c', 'south', '{officer}', '2027-02-28');
     INSERT INTO duty_contact VALUES ('ministry', 'officer', 1, 'email', 'desk@ministry.example', 'en', 'UTC')`,
  );
  await unguarded(
    `INSERT INTO partner (partner_id, organisation, name, status, vetting_expires_on, registration_expires_on, data_protection_until,
                          code_of_conduct_on, conflict_declared_on, created_at, updated_at)
     VALUES (gen_random_uuid(), 'ngo-new', 'New', 'vetted', '2028-01-01', '2028-01-01', '2028-01-01', '2027-01-01', '2027-01-01', now(), now());
     INSERT INTO partner_service (partner_service_id, partner_id, partner_place_id, code, places, capacity_confirmed_at)
     SELECT partner_id, partner_id, partner_id, 'SV-01', 5, now() FROM partner`,
  );
  const unreached = async () => (await found('Alerts')).match(/(?<=^failed: Nobody at )\S+/gm);
  expect(await unreached()).toEqual(['legal-aid', 'ngo-new', 'ombudsman', 'south']);
  expect(await found('Partners')).toMatch(/^failed: No vetted partner.* Fix: Under Partners/);
  await unguarded("UPDATE partner SET languages = '{ro}', contact_email = 'desk@new.example'");
  expect(await unreached()).toEqual(['legal-aid', 'ombudsman', 'south']);
  // The last accounts are deactivated, at one authority with a duty contact and one without.
  await queryOnce(alerts.superUrl, "UPDATE account_presence SET removed_at = '2027-02-28T12:00Z' WHERE user_id IN ('b', 'c')");
  expect(await unreached()).toEqual(['legal-aid', 'ministry', 'ombudsman', 'south']);
  expect(await found('Alerts')).toMatch(/Nobody at ministry .* Fix: It has no account/);
  expect(await found('Partners')).toMatch(/^ok: .*: 1\./);
  await Promise.all([alerts.drop(), partners.drop()]);
});

test('mail: reports whether the server is not set, unreachable or reachable, without sending anything', async () => {
  const mail = await MailHost.start();
  const withUrl = (url: string) => findings('Mail', { NOTIFICATION_SMTP_URL: url, NOTIFICATION_MAIL_FROM: 'a@b.example' });
  expect(await withUrl('')).toMatch(/^failed: .*only saved.* Fix: Set NOTIFICATION_SMTP_URL/);
  expect(await withUrl(`smtp://${closed}`)).toMatch(/^failed: .*ECONNREFUSED.* Fix: .*NOTIFICATION_SMTP_URL/);
  expect([await withUrl(mail.url), mail.mails]).toEqual([expect.stringMatching(/^ok/), []]);
  await mail.stop();
});

test('sign-in: reports demonstration mode, an unreachable provider, and each wrong claim', async () => {
  expect(await findings('Sign-in')).toMatch(/^failed: .*anybody can sign in.* Fix: .*init/);
  const unreachable = JSON.stringify([{ issuer: `http://${closed}`, audience: 'safeguard' }]);
  expect(await findings('Sign-in', { OIDC_ISSUERS: unreachable })).toMatch(
    /^failed: .*ECONNREFUSED.*\nfailed: Invited users cannot sign in/,
  );
  const provider = await testIssuer();
  const lastWith = async (forgery: object) => {
    const token = await provider.forgedToken('olga.officer', forgery);
    return (await findings('Sign-in', { OIDC_ISSUERS: JSON.stringify(provider.issuers) }, { token })).split('\n').at(-1);
  };
  expect(await lastWith({})).toBe('ok: The token is accepted as officer of authority-north.');
  expect(await lastWith({ claims: { aud: 'another' } })).toMatch(/^failed: .*aud/);
  expect(await lastWith({ claims: { roles: ['return-officer'] } })).toMatch(/^failed: .*roleNames/);
  expect(await lastWith({ claims: { organisation: ['a', 'b'] } })).toMatch(/^failed: .*organisation/);
  expect(await lastWith({ without: ['auth_time'] })).toMatch(/^failed: .* Fix: Add the auth_time claim/);
  await provider.close();
});

test('keys: reports files that are readable by others, damaged or missing', async () => {
  expect(await findings('Keys')).toMatch(/^ok/);
  chmodSync(layout.personKeyFile, 0o644);
  writeFileSync(layout.issuerKeyFile, 'cut off');
  rmSync(join(layout.secrets, 'audit-intake.key'));
  expect(await findings('Keys')).toMatch(
    /chmod 600 \S+intake-person.key\n.*issuer.key is unreadable.*Restore.*\n.*audit-intake.key is missing/,
  );
});

test('keys: reports whether the transit engine refuses or accepts the token', async () => {
  const engine = createServer(({ url, headers }, response) =>
    response.writeHead(url === '/v1/transit/keys/k' && headers['x-vault-token'] === 'right' ? 200 : 403).end('{}'),
  );
  const file = join(layout.root, 'token');
  const settings = {
    INTAKE_TRANSIT_URL: `http://127.0.0.1:${await portOf(engine)}/v1/transit`,
    INTAKE_TRANSIT_KEY: 'k',
    INTAKE_TRANSIT_TOKEN_FILE: file,
  };
  writeFileSync(file, 'wrong\n');
  expect(await findings('Key store', settings)).toMatch(/^failed: .*403.* Fix: .*INTAKE_TRANSIT_TOKEN_FILE/);
  writeFileSync(file, 'right\n');
  expect(await findings('Key store', settings)).toMatch(/^ok/);
  engine.close();
});

test('country data: reports that nothing is loaded, that no checks exist, and that a feed has failed', async () => {
  const database = await testDatabase('country-risk', SCHEMA);
  await queryOnce(
    database.superUrl,
    "INSERT INTO feed_state (source, due_at, attempted_at, failure, failure_detail, unassigned) VALUES ('gdacs', now(), now(), 'failed', 'It answered 403.', '{}')",
  );
  expect(await findings('Country data', { COUNTRY_RISK_FEEDS: 'true' }, { url: database.ownerUrl })).toMatch(
    /No country figures.*\n.*No destination has current checks.*Readiness.*\nfailed: Feed gdacs: It answered 403\. Fix: .*HTTPS_PROXY/,
  );
  await database.drop();
});

test('authorities: names each authority that has officers but no State', async () => {
  const database = await testDatabase('country-risk', SCHEMA);
  const ISSUER_STAFF = JSON.stringify({ north: ['officer'], south: ['officer'], operations: ['operator'] });
  const report = (states: object) =>
    findings('Authorities', { ISSUER_STAFF, COUNTRY_RISK_AUTHORITY_STATES: JSON.stringify(states) }, { url: database.ownerUrl });
  expect(await report({ north: 'IT' })).toMatch(/^failed: No State is set for south,.* Fix: .*COUNTRY_RISK_AUTHORITY_STATES/);
  expect(await report({ north: 'IT', south: 'FR' })).toMatch(/^ok/);
  expect(await findings('Authorities', {}, { url: database.ownerUrl })).toMatch(/^failed: No State is set for any authority/);
  await database.drop();
});

test.each(REGULAR_CHECKS)('country data: $indicator expires as in the rulebook', ({ indicator, months }) => {
  const rulebook = readFileSync('apps/country-risk/rulebook/core/destination.yaml', 'utf8');
  expect(new RegExp(`code: ${indicator}\\n[^]*?staleAfterMonths: (\\d+)`).exec(rulebook)?.[1]).toBe(String(months));
});

test('backup: reports whether the last backup is missing, too old or recent', async () => {
  const madeAt = (createdAt: string) => {
    writeFileSync(join(layout.root, 'last-backup.json'), JSON.stringify({ createdAt }));
    return findings('Backup');
  };
  expect(await findings('Backup')).toMatch(/^failed: No backup.* Fix: Run "return-safeguard backup/);
  expect(await madeAt('2027-02-28T09:00:00Z')).toMatch(/^failed: .*2027-02-28 09:00 UTC/);
  expect(await madeAt('2027-02-28T11:00:00Z')).toMatch(/^ok/);
});

// Needs openssl. The command runs as a process, because Node reads NODE_EXTRA_CA_CERTS only at its start.
inFullRun('certificates: a private authority is trusted through the settings file, and a near expiry is reported', async () => {
  const [key, cert] = [join(layout.root, 'key.pem'), join(layout.root, 'ca.pem')];
  const request =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 5 -subj /CN=localhost -addext subjectAltName=DNS:localhost';
  execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', cert], { stdio: 'ignore' });
  const proxy = createTlsServer({ key: readFileSync(key), cert: readFileSync(cert) }, (socket) => socket.on('error', () => undefined));
  const address = `https://localhost:${await portOf(proxy)}`;
  expect(await findings('Certificates', { GATEWAY_PUBLIC_URL: address })).toMatch(/^failed: .*self-signed.* Fix: .*NODE_EXTRA_CA_CERTS/);

  const settings = [
    `GATEWAY_PUBLIC_URL=${address}`,
    'NODE_EXTRA_CA_CERTS=ca.pem',
    `DATABASE_URL=postgres://${closed}/x`,
    `AMQP_URL=amqp://${closed}`,
  ];
  writeFileSync(layout.settingsFile, settings.join('\n'));
  const [status, stdout] = await new Promise<[unknown, string]>((resolve) =>
    execFile(process.execPath, ['deploy/local/return-safeguard.mjs', 'doctor'], { env: { SAFEGUARD_DATA: layout.root } }, (error, out) =>
      resolve([error?.code, out]),
    ),
  );
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/ok +Certificates +The authorities in \S+ca\.pem are trusted.*\nFAILED .*expires on.*\n +Fix: Renew/),
  ]);
  proxy.close();
});
