import { randomBytes, randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import request from 'supertest';
import { ActingIntake } from '../../../test/acting-intake.js';
import {
  activeAlerts,
  attempt,
  bodyOf,
  decide,
  fileOf,
  invite,
  passTo,
  record,
  refer,
  refusalOf,
  WHY,
} from '../../../test/referral-setup.js';
import { createEnvelope } from './envelope.js';
import type { Envelope } from './envelope.js';
import { PackageInbox } from './package-inbox.service.js';
import { PackageWorker } from './package.worker.js';
import { keysFrom } from './package-keys.js';
import type { OpenedPackageView, PackageListView, ReceivedPackageListView, ReceivedPackageView } from './package.dto.js';
import { loadRecipients } from './recipients.loader.js';

const IDA = 'ida.identifier';
const LAWYER = 'rita.representative';
const START = new Date('2027-05-10T09:00:00Z');
const ALL = ['identity', 'status', 'needs', 'claims'];
const INBOX = '/api/referral-packages';
const third = keysFrom(() => randomBytes(32));

const root = mkdtempSync(join(tmpdir(), 'packages-'));
/** Two installations, each with its own databases and keys. */
let britain: ActingIntake;
let georgia: ActingIntake;
let georgiaKeys: { signingKey: string; encryptionKey: string };

async function install(mechanism: object) {
  const folder = mkdtempSync(join(root, 'folder-'));
  writeFileSync(join(folder, 'installation.yaml'), JSON.stringify({ mechanisms: [mechanism] }));
  const intake = await ActingIntake.start({ INTAKE_REFERRAL_FOLDER: folder });
  const [{ signingKey, encryptionKey, country }] = bodyOf<ReceivedPackageListView>(await intake.get(IDA, INBOX)).focalPoints;
  const entry = { signingKey, encryptionKey, country, authority: true, url: `${await intake.app.getUrl()}/api/referral-deliveries` };
  return {
    intake,
    entry,
    register: (recipients: object[]) => writeFileSync(join(folder, 'recipients.yaml'), JSON.stringify({ recipients })),
  };
}

beforeAll(async () => {
  const [gb, ge] = await Promise.all([
    install({ id: 'gb', use: 'GB', bodies: { authority: 'authority-north' } }),
    install({ id: 'ge', use: 'GE', bodies: { 'state-fund': 'authority-north' } }),
  ]);
  const ngo = {
    id: 'ngo',
    name: 'An NGO',
    country: 'GE',
    authority: false,
    signingKey: third.signingKey,
    encryptionKey: third.encryptionKey,
  };
  gb.register([{ id: 'fund', name: 'State Fund', ...ge.entry }, ngo]);
  ge.register([{ id: 'britain', name: 'Competent authority', ...gb.entry }, ngo]);
  [britain, georgia, georgiaKeys] = [gb.intake, ge.intake, ge.entry];
});
afterAll(async () => {
  await Promise.all([britain.stop(), georgia.stop()]);
  rmSync(root, { recursive: true });
});
beforeEach(() => Promise.all([britain, georgia].map(({ clock }) => clock.moveTo(START))));

async function consenting(form: object = {}, consent: object = {}): Promise<string> {
  const id = await refer(britain, form);
  await invite(britain, id, LAWYER);
  await record(britain, LAWYER, id, 'package-consents', { recipient: 'fund', parts: ALL, ...consent });
  return id;
}

const create = (id: string, parts = ALL, recipient = 'fund') => attempt(britain, IDA, id, 'packages', { recipient, parts });
const deliver = (id: string, packageId: string, channel: string) =>
  attempt(britain, IDA, id, `packages/${packageId}/deliveries`, { channel });
const logOf = async (id: string, user = IDA, intake = britain) =>
  bodyOf<PackageListView>(await intake.get(user, `/api/referrals/${id}/packages`));
const inboxEntry = async (packageId: string) =>
  bodyOf<ReceivedPackageListView>(await georgia.get(IDA, INBOX)).items.find((each) => each.packageId === packageId);
const answer = (inboxId: string, given: string) => georgia.post(IDA, `${INBOX}/${inboxId}/answer`, { answer: given });

async function exported(id: string, parts = ALL, recipient = 'fund') {
  const { recordId: packageId } = bodyOf(await create(id, parts, recipient));
  return { packageId, envelope: bodyOf<{ envelope: Envelope }>(await deliver(id, packageId, 'file')).envelope };
}

const importFile = async (intake: ActingIntake, content: Buffer | object) =>
  request(intake.app.getHttpServer())
    .post(INBOX)
    .set({ authorization: `Bearer ${await intake.issuer.token(IDA)}`, 'content-type': 'application/octet-stream' })
    .send(Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content)));

const stored = async () =>
  (
    await georgia.outside.query<{ files: number; packages: number }>(
      'SELECT (SELECT count(*) FROM referral)::int AS files, (SELECT count(*) FROM referral_package)::int AS packages',
    )
  ).rows[0];

test('a package opens exactly one referral, however often it is sent and accepted', async () => {
  const identity = {
    names: [{ given: 'Thị Canary', family: 'Nguyễn' }],
    birthDate: '1994-05',
    contact: { address: '1 Shelter Road', safeWay: 'Call after six' },
  };
  const id = await consenting({ identity, exploitationTypes: ['ForcedCriminality'] });
  await decide(britain, id, 'initial', 'positive');
  await record(britain, LAWYER, id, 'claims', {
    route: 'civil',
    country: 'GB',
    currency: 'GBP',
    limitationDate: 'unknown',
    amountClaimed: 1_200_000,
  });
  const before = await stored();
  const { packageId, envelope } = await exported(id);
  for (const sent of await Promise.all([deliver(id, packageId, 'api'), deliver(id, packageId, 'api')])) expect(sent.status).toBe(201);
  const saved = Buffer.from(`\ufeff${JSON.stringify(envelope, null, 2).replace(/.{76}/g, '$&\r\n')}`, 'utf16le');
  expect((await importFile(georgia, saved)).body).toEqual({ packageId, message: 'referral', isNew: false });
  expect(refusalOf(await create(id))).toBe('409 package-state');

  const { inboxId } = await inboxEntry(packageId);
  const { content } = bodyOf<OpenedPackageView>(await georgia.get(IDA, `${INBOX}/${inboxId}`));
  expect(content).toMatchObject({
    identity: { prs_FirstName: 'Thị Canary', prs_Gender: 'Feminine' },
    status: { vic_TypeOfExploitation: ['Other'] },
  });
  expect(JSON.stringify(content)).not.toMatch(/Shelter Road|claims/);
  const outsider = { sub: 'other', organisation: 'authority-south', roles: ['identifier'] };
  expect((await georgia.get(outsider, `${INBOX}/${inboxId}`)).status).toBe(404);

  const answers = await Promise.all([answer(inboxId, 'accepted'), answer(inboxId, 'accepted')]);
  const [referralId, again] = answers.map((each) => bodyOf<ReceivedPackageView>(each).referralId);
  expect(again).toBe(referralId);
  await deliver(id, packageId, 'api');
  expect(await stored()).toEqual({ files: before.files + 1, packages: before.packages + 1 });
  expect(await fileOf(georgia, referralId)).toMatchObject({ state: 'referred', referrerKind: 'foreign' });
  expect(JSON.stringify(await fileOf(georgia, referralId))).toContain('Nguyễn');
  expect((await logOf(referralId, IDA, georgia)).received).not.toHaveProperty('claims');
  await invite(georgia, referralId, LAWYER);
  expect((await logOf(referralId, LAWYER, georgia)).received).toMatchObject({ peer: 'britain', claims: [{ amountClaimed: 1_200_000 }] });

  expect((await fileOf(britain, id)).closingBlocks).toContain('package-pending');
  for (const _ of [1, 2]) bodyOf(await georgia.post(IDA, `${INBOX}/${inboxId}/deliveries`, { channel: 'api' }));
  const [logged] = (await logOf(id)).items;
  expect(logged).toMatchObject({ packageId, state: 'accepted', peerName: 'State Fund', parts: ALL });
  expect(logged.deliveries.map(({ channel }) => channel)).toEqual(['file', 'api', 'api', 'api']);
  for (const { outside } of [britain, georgia]) {
    const { rows } = await outside.query(
      'SELECT r::text FROM referral_record r UNION ALL SELECT p::text FROM referral_package p UNION ALL SELECT a::text FROM audit_entry a',
    );
    expect(JSON.stringify(rows)).not.toContain('Canary');
  }
});

test('a tampered, expired, misaddressed or invalid package is refused and changes nothing', async () => {
  const id = await consenting();
  await record(britain, LAWYER, id, 'package-consents', { recipient: 'ngo', parts: ['needs'] });
  const [{ envelope }, forAnother] = [await exported(id), await exported(id, ['needs'], 'ngo')];
  const signedBy = (keys: typeof third, body: object) =>
    createEnvelope({ packageId: randomUUID(), issuedAt: START, expiresAt: new Date('2027-06-01'), body }, keys, georgiaKeys);
  const flipped = `${envelope.ciphertext.startsWith('A') ? 'B' : 'A'}${envelope.ciphertext.slice(1)}`;
  const referral = { con_Consent: true, ageGroup: 'adult' };
  const before = await stored();
  const refusals = [
    [{ ...envelope, ciphertext: flipped }, 'package-tampered'],
    [forAnother.envelope, 'package-misaddressed'],
    [
      await signedBy(
        keysFrom(() => randomBytes(32)),
        { referral },
      ),
      'package-sender-unknown',
    ],
    [await signedBy(third, { referral: { ...referral, con_Consent: false } }), 'invalid-fields'],
    [await signedBy(third, { referral: { ...referral, identity: { prs_Birthdate: '1994-13' } } }), 'invalid-fields'],
    [await signedBy(third, { answer: 'accepted' }), 'package-unknown'],
    [Buffer.from('Name;Country'), 'package-unreadable'],
  ] as const;
  for (const [file, problem] of refusals) expect(refusalOf(await importFile(georgia, file))).toBe(`422 ${problem}`);
  await georgia.clock.moveTo(new Date('2027-06-09T10:00:00Z'));
  expect(refusalOf(await request(georgia.app.getHttpServer()).post('/api/referral-deliveries').send(envelope))).toBe('422 package-expired');
  expect(await stored()).toEqual(before);
});

test('sending needs consent to the recipient and the parts; an origin authority also needs CN-03 and no asylum claim', async () => {
  const id = await refer(britain, { nationalities: ['GE'] });
  await invite(britain, id, LAWYER);
  const obstacles = async (parts = ['needs']) => (await create(id, parts)).body.obstacles;
  expect(await obstacles()).toEqual(['no-consent', 'no-origin-consent', 'asylum']);
  expect((await attempt(britain, IDA, id, 'package-consents', { recipient: 'fund', parts: ALL })).status).toBe(403);
  await record(britain, LAWYER, id, 'package-consents', { recipient: 'fund', parts: ['needs'], toOrigin: true });
  for (const status of ['wish', 'claimed', 'appeal', 'granted']) {
    await record(britain, LAWYER, id, 'asylum', { status });
    expect(await obstacles()).toEqual(['asylum']);
  }
  await record(britain, LAWYER, id, 'asylum', { status: 'none' });
  expect(await obstacles(ALL)).toEqual(['part-not-chosen']);
  const { packageId, envelope } = await exported(id, ['needs']);
  await importFile(georgia, envelope);
  const { content } = bodyOf<OpenedPackageView>(await georgia.get(IDA, `${INBOX}/${(await inboxEntry(packageId)).inboxId}`));
  expect(Object.keys(content).toSorted()).toEqual(['ageGroup', 'con_Consent', 'needs']);

  await record(britain, LAWYER, id, 'asylum', { status: 'wish' });
  expect((await deliver(id, packageId, 'api')).body.obstacles).toEqual(['asylum']);
  expect((await create(await consenting({ nationalities: [] }))).body.obstacles).toEqual(['no-origin-consent', 'asylum']);
});

test.each(['after', 'before'])('a revocation that arrives %s its package prevents it from opening a referral', async (order) => {
  const id = await consenting();
  const { packageId, envelope } = await exported(id);
  if (order === 'after') await importFile(georgia, envelope);
  await record(britain, IDA, id, `packages/${packageId}/outcome`, { outcome: 'revoked', reasons: WHY });
  bodyOf(await deliver(id, packageId, 'api'));
  await importFile(georgia, envelope);
  const { inboxId, state } = await inboxEntry(packageId);
  expect([state, refusalOf(await answer(inboxId, 'accepted'))]).toEqual(['revoked', '409 package-state']);
});

test.each([
  [{ code: 'CN-10', recipient: 'fund' }, 'sent'],
  [{ code: 'CN-03' }, 'sent'],
  [{ code: 'CN-10' }, 'revoked'],
  [{ code: 'CN-08' }, 'revoked'],
])('withdrawing %o revokes the package to an origin authority for good, and leaves one to an NGO %s', async (consent, ofNgo) => {
  const id = await consenting({ nationalities: ['GE'] }, { toOrigin: true });
  await record(britain, LAWYER, id, 'asylum', { status: 'none' });
  await record(britain, LAWYER, id, 'package-consents', { recipient: 'ngo', parts: ALL });
  const [{ packageId, envelope }, toNgo] = [await exported(id), await exported(id, ALL, 'ngo')];
  await importFile(georgia, envelope);
  await record(britain, LAWYER, id, 'consents', { ...consent, given: false });
  await record(britain, LAWYER, id, 'package-consents', { recipient: 'fund', parts: ALL, toOrigin: true });
  await britain.app.get(PackageWorker).runDue();
  expect((await logOf(id)).items.map(({ state }) => state)).toEqual([ofNgo, 'revoked']);
  const { inboxId, state } = await inboxEntry(packageId);
  expect([state, refusalOf(await answer(inboxId, 'accepted'))]).toEqual(['revoked', '409 package-state']);
  // The NGO has no address, so the identifier is asked to send it a file.
  const toDeliver = async () => (await activeAlerts(britain, id)).filter((key) => key.includes('package-revoked'));
  expect(await toDeliver()).toEqual(ofNgo === 'sent' ? [] : [`AL-57:package-revoked.${toNgo.packageId}`]);
  bodyOf(await deliver(id, toNgo.packageId, 'file'));
  expect(await toDeliver()).toEqual([]);
});

test('the sender is alerted when a package is declined or expires, and its content is deleted abroad', async () => {
  const [declined, ignored] = [await consenting(), await consenting()];
  const [first, second] = [await exported(declined), await exported(ignored)];
  for (const { envelope } of [first, second]) await importFile(georgia, envelope);
  const { inboxId } = await inboxEntry(first.packageId);
  bodyOf(await answer(inboxId, 'declined'));
  const reply = bodyOf<{ envelope: Envelope }>(await georgia.post(IDA, `${INBOX}/${inboxId}/deliveries`, { channel: 'file' })).envelope;
  expect((await importFile(britain, reply)).body).toMatchObject({ message: 'answer', isNew: true });
  expect(await activeAlerts(britain, declined)).toContain(`AL-57:package-declined.${first.packageId}`);

  const later = new Date('2027-06-10T09:00:00Z');
  await Promise.all([passTo(britain, later), georgia.clock.moveTo(later)]);
  expect(await activeAlerts(britain, ignored)).toContain(`AL-57:package-expired.${second.packageId}`);
  expect(refusalOf(await answer((await inboxEntry(second.packageId)).inboxId, 'accepted'))).toBe('409 package-state');
  await georgia.app.get(PackageInbox).expire();
  expect((await georgia.outside.query('SELECT FROM referral_package WHERE envelope IS NOT NULL')).rowCount).toBe(0);
});

test('a faulty registry is refused with file, line and cause', async () => {
  const entry = `  - id: fund\n    name: Fund\n    country: GE\n    authority: true\n    signingKey: "${third.signingKey}"\n    encryptionKey: "${third.encryptionKey}"\n`;
  const faultIn = (text: string) => {
    writeFileSync(join(root, 'recipients.yaml'), `recipients:\n${text}`);
    return expect(loadRecipients(root)).rejects;
  };
  await faultIn(`${entry}    url: http://fund.example/api\n`).toThrow('recipients.yaml:8: recipients.0.url must be an https address');
  await faultIn(entry + entry).toThrow('recipients.yaml:8: recipients.1.id is used by an earlier recipient');
});
