import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DemoUserName } from '@safeguard/identity';
import { unzipSync } from 'fflate';
import request from 'supertest';
import type { ActingIntake } from '../../../test/acting-intake.js';
import { pdf } from '../../../test/file-services.js';
import {
  attempt,
  bodyOf,
  decide,
  fileOf,
  invite,
  passTo,
  record,
  refer,
  refusalOf,
  startWithMechanisms,
  WHY,
} from '../../../test/referral-setup.js';
import { FileMaintenance } from './file-maintenance.service.js';

let intake: ActingIntake;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  intake = await startWithMechanisms({ INTAKE_FILES_FOLDER: folder });
  await passTo(intake, '2027-09-01T10:00:00Z');
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

const [IDA, RITA, KONRAD] = ['ida.identifier', 'rita.representative', 'konrad.counsellor'] as const;
const PASSPORT = pdf('Passport of Zuberi');
const reasons = WHY;

const upload = async (user: DemoUserName, id: string, content = PASSPORT, name = 'Zuberi passport.pdf') =>
  request(intake.app.getHttpServer())
    .post(`/api/referrals/${id}/files`)
    .set('authorization', `Bearer ${await intake.issuer.token(user)}`)
    .set({ 'content-type': 'application/octet-stream', 'content-disposition': `attachment; filename="${name}"` })
    .send(content);
const added = async (...given: Parameters<typeof upload>) => bodyOf<{ fileId: string }>(await upload(...given)).fileId;
const download = async (user: DemoUserName, id: string, path: string) =>
  request(intake.app.getHttpServer())
    .get(`/api/referrals/${id}/${path}`)
    .set('authorization', `Bearer ${await intake.issuer.token(user)}`)
    .responseType('blob');
const listed = async (user: DemoUserName, id: string, path: 'files' | 'notes') =>
  bodyOf<{ items: Record<string, string>[] }>(await intake.get(user, `/api/referrals/${id}/${path}`)).items.map(
    (each) => each['name'] ?? each['text'],
  );
const note = (user: DemoUserName, id: string, text: string, more: object = {}) =>
  record(intake, user, id, 'notes', { kind: 'call', text, ...more });
const stored = () => readdirSync(join(folder, 'kept'), { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
const pathOf = (fileId: string) => join(folder, 'kept', fileId.slice(-2), fileId);

test('a file is stored encrypted, only authorised users can open it, and each read is logged', async () => {
  const id = await refer(intake);
  for (const user of [RITA, KONRAD]) await invite(intake, id, user);
  const fileId = await added(IDA, id);
  await added(KONRAD, id, PASSPORT, 'Care plan.pdf');
  expect(readFileSync(pathOf(fileId)).includes('Zuberi')).toBe(false);

  const read = await download(RITA, id, `files/${fileId}?show=true`);
  expect([read.body, read.headers['content-security-policy']]).toEqual([PASSPORT, expect.stringContaining('sandbox')]);
  const others = [KONRAD, 'gabor.guardian', 'iris.identifier', 'mona.monitor', 'olga.officer', 'fiona.responder'] as const;
  expect(await Promise.all(others.map(async (user) => (await download(user, id, `files/${fileId}`)).status))).toEqual([
    404, 404, 404, 403, 403, 403,
  ]);
  expect(await listed(RITA, id, 'files')).toEqual(['Zuberi passport.pdf', 'Care plan.pdf']);
  expect([await listed(KONRAD, id, 'files'), await listed('mona.monitor', id, 'files')]).toEqual([['Care plan.pdf'], []]);

  const log = await intake.outside.query(`SELECT roles, detail FROM audit_entry WHERE subject = $1 AND action = 'referral.read-file'`, [
    id,
  ]);
  expect(log.rows).toMatchObject([{ roles: ['representative'], detail: { fileId } }]);
  // The file's key is in the record, but never in a response.
  expect((await fileOf(intake, id)).records.find(({ kind }) => kind === 'document')?.content).toEqual({ name: 'Zuberi passport.pdf' });
});

test('a rejected upload stores nothing, and a repeated upload returns the same file and restores lost bytes', async () => {
  const id = await refer(intake);
  const fileId = await added(IDA, id);
  const before = stored().length;
  expect(refusalOf(await upload(IDA, id, Buffer.from(`<html>${' '.repeat(500)}</html>`)))).toBe('422 file-refused');
  expect(refusalOf(await upload(RITA, id))).toBe('404 not-found');
  expect([(await attempt(intake, RITA, id, 'files', {})).status, (await attempt(intake, IDA, id, 'files', {})).status]).toEqual([404, 415]);
  rmSync(pathOf(fileId));
  expect((await download(IDA, id, `files/${fileId}`)).status).toBe(503);
  expect(await added(IDA, id)).toBe(fileId);
  expect([(await download(IDA, id, `files/${fileId}`)).body, stored().length]).toEqual([PASSPORT, before]);

  const { recordId = '' } = (await fileOf(intake, id)).records.at(-1) ?? {};
  await record(intake, IDA, id, 'retractions', { recordId, reasons });
  expect([await listed(IDA, id, 'files'), (await download(IDA, id, `files/${fileId}`)).status]).toEqual([[], 404]);
});

test('a note is read only by colleagues of the same organisation and role', async () => {
  const id = await refer(intake);
  for (const user of [RITA, KONRAD, 'iris.identifier'] as const) await invite(intake, id, user);
  await note(IDA, id, 'Called the shelter.');
  await note(IDA, id, 'Met the interpreter.', { kind: 'meeting', happenedOn: '2027-08-30' });
  await note(RITA, id, 'Advice on the charge.');
  expect(await listed('ivan.identifier', id, 'notes')).toEqual(['Called the shelter.', 'Met the interpreter.']);
  expect(await listed(RITA, id, 'notes')).toEqual(['Advice on the charge.']);
  for (const user of [KONRAD, 'iris.identifier', 'mona.monitor'] as const) {
    expect(await listed(user, id, 'notes')).toEqual([]);
    expect((await fileOf(intake, id, user)).records.map(({ kind }) => kind)).not.toContain('note');
  }
  expect(refusalOf(await intake.get('olga.officer', `/api/referrals/${id}/notes`))).toBe('403 forbidden');
  const future = { kind: 'call', text: 'Too early.', happenedOn: '2027-12-01' };
  expect(refusalOf(await attempt(intake, IDA, id, 'notes', future))).toBe('422 invalid-fields');
});

test('files and notes carry over when referrals are joined, are exported, and are erased with the referral', async () => {
  const [id, duplicate] = [await refer(intake, { mechanism: 'ge', language: 'uk' }), await refer(intake, { mechanism: 'ge' })];
  const fileId = await added(IDA, duplicate);
  await note(IDA, duplicate, 'Called the shelter.');
  await record(intake, IDA, id, 'attachments', { referralId: duplicate, reasons });
  expect([(await download(IDA, id, `files/${fileId}`)).body, await listed(IDA, id, 'notes')]).toEqual([PASSPORT, ['Called the shelter.']]);

  const archive = unzipSync((await download('dina.dpo', id, 'export/archive')).body);
  const text = (name: string) => Buffer.from(archive[name] ?? []).toString();
  expect(text(`documents/${id.slice(0, 8)}/${fileId} Zuberi passport.pdf`)).toBe(PASSPORT.toString());
  for (const name of ['record.json', 'record.html']) expect(text(name)).toContain('Called the shelter.');
  expect([text('record.json').includes('"secret"'), text('record.html').match(/<span lang="en">[^<]*/g)]).toEqual([false, null]);

  await decide(intake, id, 'status', 'positive', { body: 'law-enforcement', document: 'Order 12' });
  await passTo(intake, '2027-10-05T10:00:00Z');
  await record(intake, IDA, id, 'closing', { reasons });
  expect(refusalOf(await upload(IDA, id))).toBe('409 referral-closed');
  const maintenance = intake.app.get(FileMaintenance);
  expect(await maintenance.removeErased()).toBe(0);
  await record(intake, 'dina.dpo', id, 'erasure', { reasons });
  await intake.drain();
  await maintenance.removeErased();
  expect(stored().map(({ name }) => name)).not.toContain(fileId);
});

test('a file that was added during a wrong join moves to its owner, and is erased with that referral', async () => {
  const [id, attachedId] = [await refer(intake), await refer(intake)];
  const joined = await record(intake, IDA, id, 'attachments', { referralId: attachedId, reasons: WHY });
  const fileId = await added(IDA, id);
  const owners = [{ recordId: (await fileOf(intake, id)).records.at(-1)?.recordId, owner: 'attached' }];
  await record(intake, IDA, id, 'retractions', { recordId: joined.recordId, reasons: WHY, owners });
  expect((await download(IDA, id, `files/${fileId}`)).status).toBe(404);
  expect((await download(IDA, attachedId, `files/${fileId}`)).body).toEqual(PASSPORT);
  const { rows } = await intake.outside.query('SELECT referral_id FROM stored_file WHERE file_id = $1', [fileId]);
  expect(rows).toEqual([{ referral_id: attachedId }]);
});
