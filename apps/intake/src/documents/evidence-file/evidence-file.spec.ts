import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { AttentionRaised } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { Portions } from '@safeguard/platform';
import { baselineFacts, SIGNED, until } from '@safeguard/testing';
import { zipSync } from 'fflate';
import request from 'supertest';
import type { Response } from 'supertest';
import { ActingIntake } from '../../../test/acting-intake.js';
import type { CaseFile } from '../../../test/case-file.js';
import { EICAR, pdf, testClamd } from '../../../test/file-services.js';
import type { TestClamd } from '../../../test/file-services.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { KeyStore } from '../../vault/key-store/key-store.service.js';
import { RestoredKeys } from '../../vault/key-store/restored-keys.service.js';
import { DOCX, ODT } from './file-kind.js';
import { CaseVaults } from './case-vaults.service.js';
import { EvidenceFileService } from './evidence-file.service.js';
import { newFileKey, encryptFile } from './file-encryption.js';
import { FileStore } from './file-store.js';
import { FileMaintenance } from './file-maintenance.service.js';
import { ReceivedFiles } from './received-files.service.js';
import { Scan } from './virus-scanner.client.js';

let intake: ActingIntake;
let clamd: TestClamd;
let port: number;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  clamd = await testClamd();
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder, INTAKE_CLAMD: clamd.address });
  ({ port } = intake.app.getHttpServer().address() as AddressInfo);
});
afterAll(async () => {
  await intake.stop();
  await clamd.close();
  rmSync(folder, { recursive: true });
});

interface Sending {
  readonly type?: string;
  readonly query?: string;
  readonly name?: string;
}
async function upload(
  user: DemoUserName,
  { caseRef }: Pick<CaseFile, 'caseRef'>,
  content: Buffer,
  sending: Sending = {},
): Promise<Response> {
  return request(intake.app.getHttpServer())
    .post(`/api/returns/${caseRef}/files${sending.query ?? ''}`)
    .set('authorization', `Bearer ${await intake.issuer.token(user)}`)
    .set('content-type', sending.type ?? 'application/octet-stream')
    .set('content-disposition', `attachment; filename="${sending.name ?? 'report.pdf'}"`)
    .send(content);
}
/** Fetches a response as raw bytes. */
const bytesAt = async (user: DemoUserName, path: string): Promise<Response> =>
  request(intake.app.getHttpServer())
    .get(path)
    .set('authorization', `Bearer ${await intake.issuer.token(user)}`)
    .buffer(true)
    .parse((response, done) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('end', () => done(null, Buffer.concat(parts)));
    });
const read = (
  user: DemoUserName,
  { caseRef }: Pick<CaseFile, 'caseRef'>,
  fileId: string,
  query = '?purpose=safeguard-review',
): Promise<Response> => bytesAt(user, `/api/returns/${caseRef}/files/${fileId}${query}`);
/** Reads an archive's files through its central directory, and verifies each checksum. */
function unzipped(archive: Buffer): Map<string, Buffer> {
  const end = archive.length - 22;
  expect(archive.readUInt32LE(end)).toBe(0x06054b50);
  const files = new Map<string, Buffer>();
  for (let at = archive.readUInt32LE(end + 16), left = archive.readUInt16LE(end + 10); left > 0; left -= 1) {
    const [crc, bytes, length, from] = [at + 16, at + 24, at + 28, at + 42].map((each, index) =>
      index === 2 ? archive.readUInt16LE(each) : archive.readUInt32LE(each),
    ) as [number, number, number, number];
    const content = archive.subarray(from + 30 + length, from + 30 + length + bytes);
    expect([archive.readUInt32LE(from), crc32(content)]).toEqual([0x04034b50, crc]);
    files.set(archive.toString('utf8', at + 46, at + 46 + length), content);
    at += 46 + length;
  }
  return files;
}
/** Lists every file in the storage folder, regardless of its owner. */
const onDisk = (): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
const rows = async (sql: string, values: unknown[] = []): Promise<Record<string, unknown>[]> =>
  (await intake.outside.query<Record<string, unknown>>(sql, values)).rows;
const RECORD = { kinds: ['EV-05', 'EV-11'], outcome: 'favourable', basis: 'shown', issuerRole: 'lawyer', validFrom: '2026-01-05' };
async function records(file: CaseFile): Promise<string[]> {
  const answer = await intake.act(
    'olga.officer',
    file,
    'evidence',
    { ...RECORD, validFrom: intake.clock.now().toISOString().slice(0, 10) },
    {},
  );
  return (answer.body as { evidenceIds: string[] }).evidenceIds;
}

test('an assessor reads the files with a logged purpose, and a health report only while the person consents', async () => {
  const persons = [{ role: 'principal', identity: { names: [{ full: 'Ines Invented' }], birthDate: '1990-01-02' } }];
  const file = (await intake.post('olga.officer', '/api/returns', { persons, facts: baselineFacts() })).body;
  const path = `/api/returns/${file.caseRef}`;
  const validFrom = intake.clock.now().toISOString().slice(0, 10);
  const medical = await intake.act(
    'olga.officer',
    file,
    'evidence',
    { ...RECORD, kinds: ['EV-16'], issuerRole: 'physician', validFrom },
    {},
  );
  const toReport = { query: `?evidence=${medical.body.evidenceIds[0]}`, name: 'illness.pdf' };
  const report = (await upload('olga.officer', file, pdf('A diagnosis'), toReport)).body.fileId;
  const opinion = (await upload('olga.officer', file, pdf('An opinion'), { query: `?evidence=${(await records(file))[0]}` })).body.fileId;
  const [{ personRef }] = file.persons;
  const consent = (given: boolean) => intake.post('olga.officer', `${path}/consents`, { personRef, code: 'CN-12', given, ...SIGNED });
  const listed = async () => (await intake.get('aron.assessor', `${path}/files`)).body.items.find(({ fileId }) => fileId === report);
  const statuses = () => Promise.all([opinion, report].map(async (fileId) => (await read('aron.assessor', file, fileId)).status));

  expect(await statuses()).toEqual([200, 403]);
  expect(await listed()).toMatchObject({ state: 'clean', name: null, needsConsentOf: [personRef] });
  expect((await read('asha.assessor', file, opinion)).status).toBe(404);
  expect((await intake.get('aron.assessor', `${path}/letter?purpose=safeguard-review`)).status).toBe(403);
  await intake.acts.query(`BEGIN; SET LOCAL app.roles = 'assessor'`);
  const keys = await intake.acts.query('SELECT file_id FROM evidence_file_key WHERE file_id = ANY ($1)', [[opinion, report]]);
  await intake.acts.query('ROLLBACK');
  expect(keys.rows).toEqual([{ file_id: opinion }]);

  expect((await consent(true)).status).toBe(201);
  expect(await statuses()).toEqual([200, 200]);
  expect((await listed()).name).toBe('illness.pdf');
  await consent(false);
  expect(await statuses()).toEqual([200, 403]);
  const own = await upload('aron.assessor', file, pdf('A report that the person brought'), toReport);
  expect((await read('aron.assessor', file, own.body.fileId)).status).toBe(200);
  const logged = `SELECT roles, detail ->> 'purpose' AS purpose FROM audit_entry WHERE action = 'return.read-file' AND detail ->> 'fileId' = $1`;
  expect(await rows(logged, [report])).toEqual([{ roles: ['assessor'], purpose: 'safeguard-review' }]);
});

test('a document supports two records, is encrypted on disk, and every read is logged with its purpose', async () => {
  const file = await intake.given();
  const evidence = await records(file);
  const content = pdf('Lawyer opinion about a person', 300_000);
  const sent = await upload('olga.officer', file, content, { query: `?evidence=${evidence.join(',')}`, name: '../opinion (1).pdf.exe' });
  expect(sent.body).toMatchObject({ state: 'clean', kind: 'application/pdf', bytes: 300_000 });
  expect([...sent.body.evidenceIds].sort()).toEqual([...evidence].sort());
  expect(sent.status).toBe(201);
  const { fileId } = sent.body as { fileId: string };

  const answer = await read('olga.officer', file, fileId);
  expect(answer.status).toBe(200);
  expect((answer.body as Buffer).equals(content)).toBe(true);
  expect(answer.headers).toMatchObject({
    'content-type': 'application/pdf',
    'content-length': '300000',
    'x-content-type-options': 'nosniff',
    'cache-control': 'no-store',
  });
  expect(answer.headers['content-security-policy']).toMatch(/^sandbox; default-src 'none'/);
  expect(answer.headers['content-disposition']).toMatch(/^attachment; /);
  expect((await read('olga.officer', file, fileId, '?purpose=legal-claim&show=true')).headers['content-disposition']).toMatch(/^inline; /);
  expect((await read('olga.officer', file, fileId, '')).status).toBe(422);
  const readings = await rows(
    `SELECT detail ->> 'purpose' AS purpose FROM audit_entry WHERE action = 'return.read-file' AND subject = $1`,
    [file.caseRef],
  );
  expect(readings.map(({ purpose }) => purpose)).toEqual(['safeguard-review', 'legal-claim']);

  const kept = onDisk().find((path) => path.endsWith(fileId));
  expect(readFileSync(kept ?? '').includes('Lawyer')).toBe(false);
  const timeline = await intake.get('olga.officer', `/api/returns/${file.caseRef}/timeline`);
  expect(timeline.body.entries.map(({ kind }: { kind: string }) => kind)).toContain('file-document');
});

test('uploading the same content again, even concurrently, stores one file and links the additional evidence record to it', async () => {
  const file = await intake.given();
  const [first = '', second = ''] = await records(file);
  const content = pdf(randomUUID());
  const before = onDisk().length;
  const both = await Promise.all([first, second].map((id) => upload('olga.officer', file, content, { query: `?evidence=${id}` })));
  const again = await upload('omar.officer', file, content);
  expect(new Set([...both, again].map(({ body }) => body.fileId)).size).toBe(1);
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}/files`)).body.items[0].evidenceIds).toHaveLength(2);
  expect(onDisk()).toHaveLength(before + 1);
});

const archive = (parts: Record<string, string>): Buffer =>
  Buffer.from(zipSync(Object.fromEntries(Object.entries(parts).map(([name, text]) => [name, Buffer.from(text)])), { level: 0 }));
const LONG_PART = '<a/>'.repeat(100_000);

test.each([
  ['docx', DOCX, archive({ 'word/media/scan.xml': LONG_PART, 'word/document.xml': '<w/>', '[Content_Types].xml': '<t/>' })],
  ['odt', ODT, archive({ mimetype: ODT, 'content.xml': LONG_PART })],
  [
    'eml',
    'message/rfc822',
    Buffer.from(`From: a@example.org\r\nSubject: Opinion,\r\n continued\r\n\r\n${'<b>Dear colleague</b> '.repeat(20)}`),
  ],
])('a %s file is stored, and is always downloaded instead of displayed', async (ending, type, content) => {
  const file = await intake.given();
  const { status, body } = await upload('olga.officer', file, content, { type });
  expect(status).toBe(201);
  const fetched = await bytesAt('olga.officer', `/api/returns/${file.caseRef}/files/${body.fileId}?purpose=safeguard-review&show=true`);
  expect(fetched.headers['content-disposition']).toMatch(new RegExp(`^attachment;.*report\\.${ending}$`));
  expect(content.equals(fetched.body)).toBe(true);
});

test('the error for an unsupported file type lists the accepted types', async () => {
  const file = await intake.given();
  const text = Buffer.from('all is well '.repeat(50));
  expect((await upload('olga.officer', file, text, { type: 'application/msword' })).body.detail).toMatch(
    /application\/pdf.*message\/rfc822/,
  );
  expect((await upload('olga.officer', file, text)).body.errors[0].detail).toMatch(/PDF.*DOCX, ODT, EML/);
});

test.each<[string, Buffer, string]>([
  ['a Word document with macros', archive({ 'word/document.xml': LONG_PART, 'word/vbaProject.bin': 'x' }), 'file-type'],
  ['a workbook', archive({ 'xl/workbook.xml': LONG_PART }), 'file-type'],
  ['HTML', Buffer.from(`<!doctype html><script>alert(1)</script>${' '.repeat(500)}`), 'file-type'],
  ['SVG', Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)">${' '.repeat(500)}</svg>`), 'file-type'],
  [
    'an archive, also one that calls itself PDF',
    Buffer.concat([Buffer.from('504b0304', 'hex'), Buffer.alloc(900), Buffer.from('%PDF-1.7')]),
    'file-type',
  ],
  ['a compressed stream', Buffer.concat([Buffer.from('1f8b0800', 'hex'), Buffer.alloc(900)]), 'file-type'],
  ['a program', Buffer.concat([Buffer.from('MZ'), Buffer.alloc(900)]), 'file-type'],
  ['text', Buffer.from('all is well '.repeat(50)), 'file-type'],
  ['nearly nothing', Buffer.from('%PDF-1.7\n%%EOF'), 'file-empty'],
  ['what the scanner knows', Buffer.concat([pdf('infected'), Buffer.from(EICAR)]), 'file-infected'],
])('rejects %s regardless of its declared type, and stores nothing', async (_, content, rule) => {
  const file = await intake.given();
  const before = onDisk();
  const answer = await upload('olga.officer', file, content, { type: 'application/pdf' });
  expect(answer.body).toMatchObject({ type: '/problems/file-refused', errors: [{ rule }] });
  expect(answer.status).toBe(422);
  expect(onDisk()).toEqual(before);
  expect(await intake.count('evidence_file', file)).toBe(0);
});

test.each(['catches up', 'gives up'])('an upload waits for a slow scanner until it %s', async (how) => {
  const slow = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(slow, 'listening');
  const scan = new Scan(connect((slow.address() as AddressInfo).port, '127.0.0.1'));
  const [socket] = (await once(slow, 'connection')) as [Socket];
  slow.close();
  const written = scan.write(Buffer.alloc(32 * 1_048_576));
  expect(await Promise.race([written, setTimeout(50, 'waits')])).toBe('waits');
  if (how === 'gives up') socket.destroy();
  else socket.resume().on('end', () => socket.end('stream: OK\0'));
  await written;
  await scan.write(Buffer.from('the rest'));
  expect(await scan.isClean().catch((error: unknown) => error)).toEqual(
    how === 'gives up' ? expect.objectContaining({ slug: 'scanner-unavailable' }) : true,
  );
});

test('rejects a file for a return that has ended, and rejects JSON as a file', async () => {
  const file = await intake.given();
  expect((await intake.act('olga.officer', file, 'files', {}, {})).status).toBe(415);
  await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'The return is not planned any more.' });
  const open = await intake.given();
  const { fileId } = (await upload('olga.officer', open, pdf('late'))).body as { fileId: string };
  const { body } = await intake.act('olga.officer', open, `files/${fileId}/attachments`, { cases: [{ caseRef: file.caseRef }] }, {});
  expect(body).toMatchObject({ type: '/problems/case-ended', cases: [file.caseRef] });
});

test('an infected file is logged as refused, and a file that could not be scanned is not stored', async () => {
  const file = await intake.given();
  await upload('olga.officer', file, Buffer.concat([pdf('infected'), Buffer.from(EICAR)]));
  const [entry] = await rows(`SELECT detail FROM audit_entry WHERE subject = $1 AND detail ? 'refused'`, [file.caseRef]);
  const { fileId } = entry?.['detail'] as { fileId: string };
  expect(await rows('SELECT state, content_mark FROM stored_file WHERE file_id = $1', [fileId])).toEqual([
    { state: 'refused', content_mark: null },
  ]);
  for (const scannerReply of ['INSTREAM size limit exceeded. ERROR', '']) {
    clamd.says = scannerReply;
    const answer = await upload('olga.officer', file, pdf('unseen'));
    expect(answer.body).toMatchObject({ type: '/problems/scanner-unavailable', status: 503 });
  }
  clamd.says = undefined;
  expect(await intake.count('evidence_file', file)).toBe(0);
});

test('a polyglot file is served as its detected type, with content sniffing disabled', async () => {
  const file = await intake.given();
  const both = Buffer.concat([pdf('<html><script>alert(document.domain)</script>'), Buffer.from('504b0506', 'hex'), Buffer.alloc(18)]);
  const { body } = await upload('olga.officer', file, both, { type: 'application/octet-stream', name: 'x.html' });
  const answer = await read('olga.officer', file, body.fileId, '?purpose=oversight&show=true');
  expect(answer.headers).toMatchObject({ 'content-type': 'application/pdf', 'x-content-type-options': 'nosniff' });
  expect(answer.headers['content-disposition']).toMatch(/document\.pdf.*x\.pdf$/);
});

test('stores nothing for an oversized file, a false length, an aborted upload, a form or a compressed body', async () => {
  const file = await intake.given();
  const before = onDisk();
  const large = await upload('olga.officer', file, pdf('large', 33 * 1_048_576));
  expect(large.body).toMatchObject({ type: '/problems/too-large', status: 413 });
  expect((await upload('olga.officer', file, pdf('form'), { type: 'multipart/form-data; boundary=x' })).status).toBe(415);
  expect((await upload('olga.officer', file, pdf('json'), { type: 'text/html' })).status).toBe(415);
  const authorization = `Bearer ${await intake.issuer.token('olga.officer')}`;
  const path = `/api/returns/${file.caseRef}/files`;
  const headers = { authorization, 'content-type': 'application/pdf' };
  // The client declares more bytes than it sends, then disconnects. Without a length, it stops in the middle of a chunk.
  for (const more of [{ 'content-length': '90000' }, { 'transfer-encoding': 'chunked' }]) {
    const sending = httpRequest({ port, host: '127.0.0.1', method: 'POST', path, headers: { ...headers, ...more } });
    sending.on('error', () => undefined);
    sending.write(pdf('half', 50_000));
    await until(async () => (await rows(`SELECT FROM stored_file WHERE state = 'receiving'`)).length > 0);
    sending.destroy();
    await until(async () => (await rows(`SELECT FROM stored_file WHERE state = 'receiving'`)).length === 0);
  }
  expect(onDisk()).toEqual(before);
  expect(await intake.count('evidence_file', file)).toBe(0);
});

test('only users who work on the case can read a file, and a file id from another case is not found', async () => {
  const [own, other] = [await intake.given(), await intake.given()];
  const { fileId } = (await upload('olga.officer', own, pdf(randomUUID()))).body as { fileId: string };
  expect((await read('olga.officer', other, fileId)).status).toBe(404);
  expect((await read('mona.monitor', own, fileId)).status).toBe(403);
  expect((await read('konrad.counsellor', own, fileId)).status).toBe(403);
  expect((await read('rita.representative', own, fileId)).status).toBe(404);
  expect((await upload('rita.representative', own, pdf('x'))).status).toBe(404);
  expect((await upload('olga.officer', own, pdf('x'), { query: `?evidence=${randomUUID()}` })).status).toBe(404);
  const seen = await intake.get('mona.monitor', `/api/returns/${own.caseRef}/files`);
  expect(seen.body.items).toMatchObject([{ fileId, name: null }]);
  const south = await intake.connectionsOf('authority-south');
  for (const table of ['stored_file', 'evidence_file', 'evidence_file_key', 'evidence_document']) {
    expect((await south.query(`SELECT FROM ${table}`)).rowCount).toBe(0);
  }
});

test("an invited user can add and read the case's documents", async () => {
  const file = await intake.given();
  const userId = `${intake.issuer.issuers[0]?.issuer ?? ''}|rita.representative`;
  expect((await intake.act('olga.officer', file, 'access', { userId, role: 'representative' }, {})).status).toBe(201);
  const sent = await upload('rita.representative', file, pdf(randomUUID()));
  expect(sent.status).toBe(201);
  expect((await read('rita.representative', file, sent.body.fileId)).status).toBe(200);
  expect((await read('olga.officer', file, sent.body.fileId)).status).toBe(200);
});

test("the person's representatives cannot see a document whose record was retracted, because it may concern somebody else", async () => {
  const file = await intake.given();
  const [wrong = '', right = ''] = await records(file);
  const sent = async (name: string, query = '') => (await upload('olga.officer', file, pdf(randomUUID()), { name, query })).body.fileId;
  const somebodyElse: string = await sent('Somebody Else.pdf', `?evidence=${wrong}`);
  const shared: string = await sent('shared.pdf', `?evidence=${wrong},${right}`);
  const alone: string = await sent('alone.pdf');
  const taking = { reasons: 'It was filed on the wrong case.' };
  expect((await intake.act('olga.officer', file, `evidence/${wrong}/retraction`, taking, { revision: 2 })).status).toBe(201);

  const invited = ['rita.representative', 'gabor.guardian', 'konrad.counsellor'] as const;
  for (const user of invited) {
    const userId = `${intake.issuer.issuers[0]?.issuer ?? ''}|${user}`;
    const access = { userId, role: user.split('.')[1] };
    expect((await intake.act('olga.officer', file, 'access', access, {})).status).toBe(201);
  }
  const seenBy = async (user: DemoUserName): Promise<string[]> =>
    (await intake.get(user, `/api/returns/${file.caseRef}/files`)).body.items.map(({ fileId }: { fileId: string }) => fileId);
  for (const user of [...invited, 'ida.identifier'] as const)
    expect({ user, sees: await seenBy(user) }).toEqual({ user, sees: [shared, alone] });
  for (const user of ['olga.officer', 'sara.senior', 'mona.monitor'] as const)
    expect({ user, sees: await seenBy(user) }).toEqual({ user, sees: [somebodyElse, shared, alone] });

  // File names can reveal people's names and conditions.
  const names = async (user: DemoUserName) =>
    (await intake.get(user, `/api/returns/${file.caseRef}/files`)).body.items.map(({ name }: { name: string | null }) => name);
  for (const user of ['rita.representative', 'gabor.guardian'] as const) expect(await names(user)).toEqual(['shared.pdf', 'alone.pdf']);
  for (const user of ['konrad.counsellor', 'ida.identifier'] as const) expect(await names(user)).toEqual([null, null]);
  expect((await upload('konrad.counsellor', file, pdf(randomUUID()), { name: 'of hers.pdf' })).body.name).toBe(null);

  const opened = async (user: DemoUserName) => [(await read(user, file, somebodyElse)).status, (await read(user, file, shared)).status];
  for (const user of ['rita.representative', 'gabor.guardian'] as const) expect(await opened(user)).toEqual([404, 200]);
  for (const user of ['olga.officer', 'sara.senior'] as const) expect(await opened(user)).toEqual([200, 200]);
  // A user cannot gain access to the hidden file by attaching it to a valid record.
  const own = { cases: [{ caseRef: file.caseRef, evidenceIds: [right] }] };
  expect((await intake.act('rita.representative', file, `files/${somebodyElse}/attachments`, own, {})).status).toBe(404);
});

const grantAccess = async (file: Pick<CaseFile, 'caseRef'>, user: DemoUserName): Promise<void> => {
  const access = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|${user}`, role: user.split('.')[1] };
  expect((await intake.act('olga.officer', file, 'access', access, {})).status).toBe(201);
};

test("the person's representatives cannot see the passport of a former principal whom their client replaced", async () => {
  const named = (given: string) => ({
    persons: [{ role: 'principal', identity: { names: [{ given, family: 'Invented' }], birthDate: '1990-01-02' } }],
  });
  const file: CaseFile = (await intake.post('olga.officer', '/api/returns', named('Berta'))).body;
  const lawyersFile: string = (await upload('olga.officer', file, pdf(randomUUID()))).body.fileId;
  const unrelated = await intake.given();
  await upload('olga.officer', unrelated, pdf(randomUUID()));
  await grantAccess(unrelated, 'rita.representative');
  await intake.clock.advance({ minutes: 1 });
  expect((await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, named('Anna'), { revision: 1 })).status).toBe(200);
  await intake.clock.advance({ minutes: 1 });
  const own: string = (await upload('olga.officer', file, pdf(randomUUID()))).body.fileId;
  await grantAccess(file, 'rita.representative');
  expect((await intake.get('rita.representative', `/api/returns/${file.caseRef}/files`)).body.items).toMatchObject([{ fileId: own }]);
  expect([(await read('rita.representative', file, lawyersFile)).status, (await read('olga.officer', file, lawyersFile)).status]).toEqual([
    404, 200,
  ]);
  // Replacing the principal hides no files on another case, from that case's lawyer or principal.
  const ofOther = `/api/returns/${unrelated.caseRef}`;
  const listed = (await intake.get('rita.representative', `${ofOther}/files`)).body.items;
  const exported = (await intake.get('dina.dpo', `${ofOther}/subject-export`)).body.files[0].documents;
  expect([listed.length, exported.length]).toEqual([1, 1]);
});

test('a user who may not read a document cannot attach it to another case, where others could read it', async () => {
  const [file, other] = [await intake.given(), await intake.given()];
  const { fileId } = (await upload('olga.officer', file, pdf(randomUUID()))).body as { fileId: string };
  for (const each of [file, other]) await grantAccess(each, 'konrad.counsellor');
  const attached = await intake.act('konrad.counsellor', file, `files/${fileId}/attachments`, { cases: [{ caseRef: other.caseRef }] }, {});
  expect([attached.status, await intake.count('evidence_file', other)]).toEqual([403, 0]);
});

test("a family's document serves three cases, and is deleted only when the last of them has lost its key", async () => {
  const [first, second, third] = [await intake.given(), await intake.given(), await intake.given()];
  const evidence = await records(second);
  const { fileId } = (await upload('olga.officer', first, pdf(randomUUID()))).body as { fileId: string };
  const to = [{ caseRef: second.caseRef, evidenceIds: evidence }, { caseRef: third.caseRef }];
  const path = `files/${fileId}/attachments`;
  expect((await intake.act('olga.officer', first, path, { cases: to }, {})).body).toEqual({ fileId, cases: 2 });
  expect((await intake.act('olga.officer', first, path, { cases: [{ caseRef: third.caseRef, evidenceIds: evidence }] }, {})).status).toBe(
    404,
  );
  expect((await intake.act('olga.officer', first, path, { cases: [{ caseRef: randomUUID() }] }, {})).status).toBe(404);
  for (const file of [first, second, third]) expect((await read('olga.officer', file, fileId)).status).toBe(200);

  const maintenance = intake.app.get(FileMaintenance);
  const kept = (): boolean => onDisk().some((each) => each.endsWith(fileId));
  const erase = (file: CaseFile): Promise<unknown> => intake.outside.query('DELETE FROM case_key WHERE return_id = $1', [file.returnId]);
  await erase(first);
  await erase(second);
  await maintenance.removeErased();
  expect((await read('olga.officer', first, fileId)).status).toBe(404);
  expect((await read('olga.officer', third, fileId)).status).toBe(200);
  expect(kept()).toBe(true);
  await erase(third);
  await maintenance.removeErased();
  expect(kept()).toBe(false);
});

const recorded = async (file: CaseFile, record: object): Promise<string> => {
  const evidence = [{ outcome: 'favourable', basis: 'shown', validFrom: '2026-01-05', ...record }];
  const answer = await intake.act('olga.officer', file, 'evidence', { evidence });
  expect([answer.status, answer.body.errors]).toEqual([201, undefined]);
  return answer.body.evidenceIds[0];
};

test("only the lawyer controls the lawyer's document; another user who records evidence from it files a copy", async () => {
  const [file, other] = [await intake.given(), await intake.given()];
  const health = await recorded(file, { kind: 'EV-16', issuerRole: 'physician' });
  const healthThere = await recorded(other, { kind: 'EV-16', issuerRole: 'physician' });
  const [first = '', second = ''] = await records(file);
  for (const user of ['rita.representative', 'konrad.counsellor'] as const) await grantAccess(file, user);
  const content = pdf(randomUUID());
  const sent = async (user: DemoUserName, query = ''): Promise<string> => (await upload(user, file, content, { query })).body.fileId;
  const lawyersFile = await sent('rita.representative');
  const attach = async (user: DemoUserName, evidenceIds: string[], from = file, { caseRef } = file): Promise<number> =>
    (await intake.act(user, from, `files/${lawyersFile}/attachments`, { cases: [{ caseRef, evidenceIds }] }, {})).status;
  expect([await attach('olga.officer', [first]), await attach('konrad.counsellor', [first])]).toEqual([403, 403]);
  // Attaching the file through another case, where it was made a health report, is also rejected.
  expect([await attach('olga.officer', [healthThere], file, other), await attach('olga.officer', [], other)]).toEqual([200, 403]);

  const copy = await sent('olga.officer', `?evidence=${health}`);
  expect([await sent('sara.senior', `?evidence=${first}`), await sent('rita.representative')]).toEqual([copy, lawyersFile]);
  const { items } = (await intake.get('rita.representative', `/api/returns/${file.caseRef}/files`)).body;
  expect(items).toMatchObject([{ fileId: lawyersFile, evidenceIds: [] }, { fileId: copy }]);

  expect(await attach('rita.representative', [first])).toBe(200);
  expect([await attach('konrad.counsellor', [second]), await attach('olga.officer', [health])]).toEqual([403, 403]);
  expect(await attach('olga.officer', [second])).toBe(200);
  // A copy of a file that has become a health report is a health report too.
  await sent('konrad.counsellor');
  expect(await rows('SELECT file_id FROM evidence_file_key WHERE return_id = $1 AND NOT is_report', [file.returnId])).toEqual([
    { file_id: lawyersFile },
  ]);
});

test('a health report is erased six months after arrival, including from backups, while the rest of the case is kept', async () => {
  const file = await intake.given();
  const evidence = await recorded(file, { kind: 'EV-16', issuerRole: 'physician' });
  const content = pdf(randomUUID());
  const send = () => upload('olga.officer', file, content, { query: `?evidence=${evidence}` });
  const report = (await send()).body.fileId as string;
  const opinion = (await upload('olga.officer', file, pdf(randomUUID()))).body.fileId as string;
  const [key] = await rows('SELECT sealed FROM evidence_file_key WHERE file_id = $1', [report]);
  const vault = () => intake.app.get(IdentityVault).openCase(file.returnId);
  const [store, restored] = [intake.app.get(KeyStore), intake.app.get(RestoredKeys)];
  const backup = await store.open([file.returnId]);
  expect((await vault()).decrypt(`report:${report}`, key?.['sealed'] as Buffer)).toMatchObject({ key: expect.any(String) });

  const supplied = async (evidenceId: string): Promise<string> => {
    const calls = `/api/returns/${file.caseRef}/document-calls`;
    const { callId } = (await intake.post('mona.monitor', calls, { evidenceId, reasons: 'Drawn in the sample of the month.' })).body;
    await request(intake.app.getHttpServer())
      .post(`${calls}/${callId}/copy?redacted=true`)
      .set({ authorization: `Bearer ${await intake.issuer.token('olga.officer')}`, 'content-type': 'application/pdf' })
      .send(pdf(randomUUID()))
      .expect(201);
    return callId;
  };
  const copyOf = async (callId: string): Promise<number> =>
    (await bytesAt('mona.monitor', `/api/returns/${file.caseRef}/document-calls/${callId}/copy?purpose=oversight`)).status;
  const suppliedAgo = (callId: string, ago: string): Promise<unknown> =>
    rows('UPDATE document_call SET supplied_at = guard_now() - $2::interval WHERE document_call_id = $1', [callId, ago]);
  const [copy, otherCopy] = [await supplied(evidence), await supplied((await records(file))[0] ?? '')];
  await suppliedAgo(copy, '2 months');
  const [copied] = await rows('SELECT file_id, sealed FROM document_call WHERE document_call_id = $1', [copy]);
  expect(await copyOf(copy)).toBe(200);

  const arrived = (ago: string): Promise<unknown> =>
    intake.outside.query(
      `INSERT INTO arrival_event (return_id, version, kind, partner_id, at, detail, received_at)
       VALUES ($1, 1, 'confirmed', $2, guard_now() - $3::interval, '{}', guard_now()) ON CONFLICT (return_id, version) DO UPDATE SET at = excluded.at`,
      [file.returnId, randomUUID(), ago],
    );
  const erasures = intake.app.get(ErasureService);
  // An arrival does not count if its departure was retracted.
  await arrived('7 months');
  await erasures.planRetention();
  const happenedAt = new Date(intake.clock.now().getTime() - 250 * 86_400_000).toISOString();
  await arrived('5 months');
  const outside = { by: 'person', knownThrough: 'person', account: 'Left alone.', happenedAt };
  expect((await intake.act('olga.officer', file, 'departure-outside', outside, {})).status).toBe(200);
  await erasures.planRetention();
  await erasures.eraseDue(new Portions());
  expect((await read('olga.officer', file, report)).status).toBe(200);
  await arrived('7 months');
  await erasures.planRetention();
  await erasures.eraseDue(new Portions());
  // A report filed more than six months after arrival is kept for six months from filing. A report filed earlier gets no extension.
  expect((await read('olga.officer', file, report)).status).toBe(200);
  const filed = `UPDATE act SET recorded_at = guard_now() - interval '2 months', happened_at = guard_now() - interval '2 months' WHERE payload ->> 'fileId' = $1`;
  await rows(filed, [report]);
  await erasures.planRetention();
  await erasures.eraseDue(new Portions());
  expect([(await read('olga.officer', file, report)).status, (await read('olga.officer', file, opinion)).status]).toEqual([404, 200]);
  // The person's archive is complete without the report, even before the file is deleted or while another case keeps it.
  const archive = unzipped((await bytesAt('dina.dpo', `/api/returns/${file.caseRef}/subject-export/archive`)).body as Buffer);
  expect([...archive.keys()].slice(0, -2)).toEqual([expect.stringContaining(opinion)]);
  // The report's data in an earlier dump cannot be decrypted with the remaining keys.
  const left = await vault();
  expect(() => left.decrypt(`report:${report}`, key?.['sealed'] as Buffer)).toThrow();
  await intake.app.get(FileMaintenance).removeErased();
  expect(onDisk().some((each) => each.endsWith(report))).toBe(false);
  // The copy that was given to a monitor is erased with the health report.
  expect([await copyOf(copy), await copyOf(otherCopy)]).toEqual([404, 200]);
  expect(() => left.decrypt(`copy:${copy}`, copied?.['sealed'] as Buffer)).toThrow();
  expect(onDisk().some((each) => each.endsWith(copied?.['file_id'] as string))).toBe(false);
  expect((await intake.get('dina.dpo', '/api/erasures')).body.items).toContainEqual(
    expect.objectContaining({ caseRef: file.caseRef, part: 'reports', commitment: expect.any(String) }),
  );
  // A key restored from a backup is destroyed again, unless it is being used or was used to encrypt a new report.
  const restore = () => store.change(file.returnId, () => backup.get(file.returnId)!);
  await restore();
  const destroyed = [await restored.destroyAgain()];
  await restore();
  const vaults = intake.app.get(CaseVaults);
  const open = vaults.openOrCreate.bind(vaults);
  vaults.openOrCreate = async (tx, returnIds) => {
    vaults.openOrCreate = open;
    const opened = await open(tx, returnIds);
    destroyed.push(await restored.destroyAgain());
    return opened;
  };
  // The same document can be filed again if it is needed later.
  const again = await send();
  expect([...destroyed, await restored.destroyAgain()]).toEqual([1, 0, 0]);
  expect([again.status, again.body.state]).toEqual([201, 'clean']);
  expect(((await read('olga.officer', file, again.body.fileId)).body as Buffer).equals(content)).toBe(true);
  // The refiled report is kept for six months from its new filing date.
  for (const [ago, status] of [
    ['5 months', 200],
    ['7 months', 404],
  ] as const) {
    await rows(
      `UPDATE act SET recorded_at = guard_now() - $2::interval, happened_at = guard_now() - $2::interval WHERE payload ->> 'fileId' = $1`,
      [again.body.fileId, ago],
    );
    await erasures.planRetention();
    await erasures.eraseDue(new Portions());
    expect([ago, (await read('olga.officer', file, again.body.fileId)).status]).toEqual([ago, status]);
  }
  // A supplied copy is also kept for six months, even if the case has no health report.
  const late = await supplied(evidence);
  for (const [ago, status] of [
    ['0 months', 200],
    ['7 months', 404],
  ] as const) {
    await suppliedAgo(late, ago);
    await erasures.planRetention();
    await erasures.eraseDue(new Portions());
    expect([ago, await copyOf(late)]).toEqual([ago, status]);
  }
});

test('a health report is treated as a health report in every case that it is attached to', async () => {
  const [file, other] = [await intake.given(), await intake.given()];
  const evidence = await recorded(file, { kind: 'EV-16', issuerRole: 'physician' });
  const { fileId } = (await upload('olga.officer', file, pdf(randomUUID()), { query: `?evidence=${evidence}` })).body as { fileId: string };
  await intake.act('olga.officer', file, `files/${fileId}/attachments`, { cases: [{ caseRef: other.caseRef }] }, {});
  expect(await intake.count('evidence_file_key', other, 'is_report AND is_apart')).toBe(1);
  expect((await read('olga.officer', other, fileId)).status).toBe(200);
});

test("a filed document stays when its sender discards it after missing the commit's result", async () => {
  const file = await intake.given();
  const { fileId } = (await upload('olga.officer', file, pdf(randomUUID()))).body as { fileId: string };
  const userId = `${intake.issuer.issuers[0]?.issuer ?? ''}|olga.officer`;
  await intake.app.get(ReceivedFiles).discard({ organisation: 'authority-north', userId, roles: ['officer'] }, fileId);
  expect((await read('olga.officer', file, fileId)).status).toBe(200);
});

test('when a document turns out to be a health report, its file key is re-encrypted with the health-report key', async () => {
  const file = await intake.given();
  const content = pdf(randomUUID());
  const { fileId } = (await upload('olga.officer', file, content)).body as { fileId: string };
  const evidence = await recorded(file, { kind: 'EV-16', issuerRole: 'physician' });
  expect((await upload('olga.officer', file, content, { query: `?evidence=${evidence}` })).body.fileId).toBe(fileId);
  const [key] = await rows('SELECT sealed FROM evidence_file_key WHERE file_id = $1', [fileId]);
  const vault = await intake.app.get(IdentityVault).openCase(file.returnId);
  expect(() => vault.decrypt(`file:${fileId}`, key?.['sealed'] as Buffer)).toThrow();
  expect(((await read('olga.officer', file, fileId)).body as Buffer).equals(content)).toBe(true);
});

test('a subject access export includes the documents, in an archive that any device can open', async () => {
  const file = await intake.given();
  const content = pdf(randomUUID());
  const { fileId } = (await upload('olga.officer', file, content, { name: 'Gutachten ü.pdf' })).body as { fileId: string };
  // This record is retracted because it concerned somebody else. The archive must not reveal that person.
  const wrong = await recorded(file, { kind: 'EV-16', issuerRole: 'physician' });
  const wrongly = await upload('olga.officer', file, pdf(randomUUID()), { query: `?evidence=${wrong}`, name: 'Somebody Else.pdf' });
  expect(wrongly.body.evidenceIds).toEqual([wrong]);
  const taking = { reasons: 'It was filed on the wrong case.' };
  expect((await intake.act('olga.officer', file, `evidence/${wrong}/retraction`, taking, { revision: 2 })).status).toBe(201);
  // Adds more than one page of files, some of them erased.
  await intake.outside.query(
    `WITH erased AS (INSERT INTO stored_file SELECT gen_random_uuid(), 'somebody', 'erased', 'application/pdf', 9, 'mark', f.filed_at
                       FROM evidence_file f, generate_series(1, 600) WHERE f.file_id = $1 RETURNING file_id)
     INSERT INTO evidence_file SELECT f.return_id, e.file_id, f.filed_at, f.act_id FROM erased e, evidence_file f WHERE f.file_id = $1`,
    [fileId],
  );
  const archive = (user: DemoUserName) => bytesAt(user, `/api/returns/${file.caseRef}/subject-export/archive`);
  expect((await archive('olga.officer')).status).toBe(403);
  const { status, headers, body } = await archive('dina.dpo');
  expect([status, headers['content-type'], headers['cache-control']]).toEqual([200, 'application/zip', 'no-store']);
  const entries = unzipped(body as Buffer);
  expect([...entries.keys()]).toEqual([
    expect.stringContaining(`documents/${file.caseRef.slice(0, 8)}/${fileId}`),
    'record.json',
    'record.html',
  ]);
  expect([...entries.values()][0]?.equals(content)).toBe(true);
  const record = JSON.parse(entries.get('record.json')?.toString() ?? '') as { files: { documents: object[]; leftOut: string[] }[] };
  expect(record.files[0]?.documents).toHaveLength(601);
  expect(record.files[0]?.documents).toContainEqual(expect.objectContaining({ fileId }));
  expect(record.files[0]?.leftOut).toEqual([expect.stringMatching(/^documents from retracted records/)]);
  const listed = await intake.get('olga.officer', `/api/returns/${file.caseRef}/files`);
  const rest = await intake.get('olga.officer', `/api/returns/${file.caseRef}/files?cursor=${listed.body.next}`);
  expect([listed.body.items.length, rest.body.items.length, rest.body.next]).toEqual([500, 102, null]);
  expect((await upload('olga.officer', file, pdf(randomUUID()))).status).toBe(201);
  expect([...entries.values()].some((each) => each.includes('Somebody Else'))).toBe(false);
});

test('removes crash leftovers after an hour, but not uploads in progress', async () => {
  const [old, young] = [randomUUID(), randomUUID()];
  const now = intake.clock.now();
  const before = new Date(now.getTime() - 2 * 3_600_000);
  for (const [id, at] of [
    [old, before],
    [young, now],
  ] as const) {
    await intake.outside.query(
      `INSERT INTO stored_file (file_id, received_by, state, received_at) VALUES ($1, 'somebody', 'receiving', $2)`,
      [id, at],
    );
    writeFileSync(join(folder, 'incoming', id), 'half');
    utimesSync(join(folder, 'incoming', id), at, at);
  }
  const maintenance = intake.app.get(FileMaintenance);
  await maintenance.removeAbandoned();
  await maintenance.sweepIncoming();
  expect(await rows(`SELECT file_id FROM stored_file WHERE state = 'receiving'`)).toEqual([{ file_id: young }]);
  expect(readdirSync(join(folder, 'incoming'))).toEqual([young]);
});

test('an upload is rejected when the disk is full, and operators are alerted', async () => {
  const file = await intake.given();
  const store = intake.app.get(FileStore);
  store.save = () => Promise.reject(Object.assign(new Error('no space left on device'), { code: 'ENOSPC' }));
  const { status } = await upload('olga.officer', file, pdf(randomUUID())).finally(() => Reflect.deleteProperty(store, 'save'));
  expect(status).toBe(503);
  await intake.drain();
  expect(intake.notification.neighbour.of(AttentionRaised, null)).toContainEqual(
    expect.objectContaining({ code: 'AL-104', audience: [{ role: 'operator' }] }),
  );
});

test('a download reports a lost or altered file as damaged before sending any content', async () => {
  const file = await intake.given();
  const { fileId } = (await upload('olga.officer', file, pdf(randomUUID()))).body as { fileId: string };
  const path = onDisk().find((each) => each.endsWith(fileId)) ?? '';
  const bytes = readFileSync(path);
  bytes[100] = (bytes[100] ?? 0) ^ 1;
  writeFileSync(path, bytes);
  expect((await read('olga.officer', file, fileId)).status).toBe(503);
  rmSync(path);
  expect((await read('olga.officer', file, fileId)).status).toBe(503);
});

test('uploading a document again restores a lost or damaged file exactly, but not an erased one', async () => {
  const file = await intake.given();
  const content = pdf('brought again', 200_000);
  const again = async (): Promise<string> => (await upload('olga.officer', file, content)).body.fileId;
  const fileId = await again();
  const before = onDisk().sort();
  const path = before.find((each) => each.endsWith(fileId))!;
  const encrypted = readFileSync(path);
  for (const harm of [() => truncateSync(path, 150_000), () => rmSync(path)]) {
    harm();
    expect(await again()).toBe(fileId);
    expect([readFileSync(path).equals(encrypted), onDisk().sort()]).toEqual([true, before]);
  }
  await rows('DELETE FROM evidence_file_key WHERE file_id = $1', [fileId]);
  await intake.app.get(FileMaintenance).removeErased();
  expect((await read('olga.officer', file, await again())).status).toBe(200);
  expect(onDisk()).not.toContain(path);
});

test('closes a file if the client disconnects before its first byte', async () => {
  const key = newFileKey();
  const encrypted = Readable.from(encryptFile(key, Readable.from([Buffer.alloc(8_000_000)])), { objectMode: false });
  const store = Object.assign(intake.app.get(FileStore), { open: () => Promise.resolve(encrypted) });
  const content = await intake.app
    .get(EvidenceFileService)
    .contentOf(randomUUID(), key)
    .finally(() => Reflect.deleteProperty(store, 'open'));
  content.destroy();
  await until(() => encrypted.destroyed);
});

test('a damaged document does not block the rest of the export, and the export names that document', async () => {
  const file = await intake.given();
  const ids: string[] = [];
  for (const name of ['gone', 'cut short', 'whole'])
    ids.push((await upload('olga.officer', file, pdf(name, 200_000), { name: `${name}.pdf` })).body.fileId);
  const [gone, short] = ids.map((id) => onDisk().find((path) => path.endsWith(id)) ?? '');
  rmSync(gone!);
  truncateSync(short!, 100_000);
  const entries = unzipped((await bytesAt('dina.dpo', `/api/returns/${file.caseRef}/subject-export/archive`)).body as Buffer);
  const lengths = ids.map((id) => [...entries].find(([name]) => name.includes(id))?.[1].length);
  expect(lengths).toEqual([0, 65_536, pdf('whole', 200_000).length]);
  const { files } = JSON.parse(entries.get('record.json')?.toString() ?? '') as { files: { documents: Record<string, string>[] }[] };
  const stateOf = (id: string) => files[0]?.documents.find(({ fileId }) => fileId === id)?.['state'];
  expect(ids.map(stateOf)).toEqual(['damaged', 'damaged', 'clean']);
  expect(
    entries
      .get('record.html')
      ?.toString()
      .match(/Damaged: /g),
  ).toHaveLength(2);
});

test("after a case's keys are lost, each encrypted item is marked unreadable and the rest stays accessible", async () => {
  const persons = [{ role: 'principal', identity: { names: [{ full: 'Lost Keys' }] } }];
  const record = { kind: 'EV-17', outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom: '2026-01-01' };
  const { body: file } = await intake.post('olga.officer', '/api/returns', {
    facts: { destinationCountry: 'AL', lgbti: 'yes' },
    persons,
    placesOfRisk: [{ place: 'AL-11', reason: 'Her uncle lives there' }],
    evidence: [{ ...record, document: 'A letter', issuer: { name: 'A physician', organisation: 'A practice' } }],
  });
  expect(file.errors).toBeUndefined();
  const path = `/api/returns/${file.caseRef}`;
  await upload('olga.officer', file, pdf('before'));
  await intake.act('olga.officer', file, 'stop', { reasons: 'Her uncle has called.' }, {});
  const { rows } = await intake.outside.query('SELECT return_id FROM planned_return WHERE case_ref = $1', [file.caseRef]);
  await intake.app.get(KeyStore).destroy([rows[0].return_id]);
  await upload('olga.officer', file, pdf('since'));
  const lost = { unreadable: true };
  expect((await intake.get('olga.officer', path)).body.stops).toMatchObject([lost]);
  const encrypted = { placesOfRisk: [lost], issuers: [lost], disclosures: lost };
  expect((await intake.get('olga.officer', `${path}/identity?purpose=support`)).body).toMatchObject({ persons, ...encrypted });
  const entries = unzipped((await bytesAt('dina.dpo', `${path}/subject-export/archive`)).body as Buffer);
  expect(JSON.parse(String(entries.get('record.json'))).files).toMatchObject([
    { ...encrypted, case: { evidence: [lost] }, revisions: [lost], documents: [lost, { name: 'report.pdf' }] },
  ]);

  // Revisions are rejected while the person's disclosures are unreadable, until a closing has recorded that they existed.
  await intake.app.get(KeyStore).destroy([file.persons[0].personRef]);
  const tryAgain = async () => {
    const { revision } = (await intake.get('olga.officer', path)).body;
    return (await intake.send('patch', 'olga.officer', path, { persons }, { revision })).status;
  };
  expect(await tryAgain()).toBe(503);
  const reasons = 'The keys of this case were lost.';
  const { body: closing } = await intake.act('sara.senior', file, 'closing', { reason: 'registered-in-error', explanation: reasons });
  await intake.app.get(ErasureService).eraseDue(new Portions());
  await intake.act('sara.senior', file, 'retraction', { actId: closing.actId, reason: 'wrong-case', explanation: reasons }, {});
  expect(await tryAgain()).toBe(200);
});
