import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, open, readdir, readFile, rm } from 'node:fs/promises';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SYSTEM } from '@safeguard/persistence';
import { SystemClock } from '@safeguard/platform';
import { TestAuditLog } from '../../test/test-audit-log.js';
import { latestCheckpoint } from '../log/audit-log.queries.js';
import { checkpointText } from '../note/checkpoint.js';
import { signText, writeNote } from '../note/note.js';
import { COSIGNATURE_V1, encodeVerifierKey, verifierKey } from '../note/verifier-key.js';
import type { VerifierKey } from '../note/verifier-key.js';
import { checkCheckpoint } from '../verify/check-checkpoint.js';
import { CheckpointSender } from './checkpoint-sender.service.js';
import { parseSubmission, writeSubmission } from './submission.js';
import { Witness } from './witness.js';
import { witnessServer } from './witness-server.js';

let log: TestAuditLog;
let folder: string;
let server: Server;
let witness: Witness;
const { privateKey, publicKey } = generateKeyPairSync('ed25519');
const key = verifierKey('monitor.example/w1', COSIGNATURE_V1, publicKey);
const unexpected: unknown[] = [];
const reportedFiles: string[] = [];

beforeAll(async () => {
  log = await TestAuditLog.start();
  folder = await mkdtemp(join(tmpdir(), 'witness-'));
  witness = new Witness(folder, log.keys.verifiers, key, privateKey, (name) => reportedFiles.push(name));
  server = witnessServer(witness, new SystemClock(), (error) => unexpected.push(error));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterAll(async () => {
  server.close();
  await log.stop();
  await rm(folder, { recursive: true });
  expect(unexpected).toEqual([]);
});

const senderOf = (to = server) =>
  new CheckpointSender(log.transactions, [key], [`http://127.0.0.1:${String((to.address() as AddressInfo).port)}/monitor`]);
const cosigned = () =>
  log.rows<{ size: number; witness: string }>('SELECT size::int AS size, witness FROM audit_cosignature ORDER BY size');
const storedNote = async (): Promise<string> => readFile(join(folder, (await readdir(folder))[0] ?? ''), 'utf8');

test('a witness stores and cosigns the newest checkpoint, even if the sender does not know what it sent before', async () => {
  await log.record(3);
  await log.sequence();
  const sender = senderOf();
  await sender.send();
  await log.record(700);
  await log.sequence();
  await sender.send();
  await log.record(5);
  await log.sequence();
  await senderOf().send();
  expect(await cosigned()).toEqual([3, 703, 708].map((size) => ({ size, witness: key.name })));
  const [{ note } = { note: '' }] = await log.rows<{ note: string }>('SELECT note FROM audit_checkpoint WHERE size = 708');
  expect(await storedNote()).toBe(note);
});

test('a witness does not sign a checkpoint that it could not sync to disk', async () => {
  const submission = writeSubmission({ old: 708, path: [], note: await storedNote() });
  const handle = await open(folder);
  await handle.close();
  const ofNode = Object.getPrototypeOf(handle) as { sync: () => Promise<void> };
  const { sync } = ofNode;
  ofNode.sync = () => Promise.reject(new Error('EIO'));
  await expect(witness.add(submission, new Date()).finally(() => (ofNode.sync = sync))).rejects.toThrow('EIO');
});

test('the verifier reports what each witness vouches for, and fails for a witness that it could not check', () => {
  const verify = (...witnesses: VerifierKey[]) => {
    const command = ['dist/libs/audit/src/verify/audit.command.js', 'verify', '--database', log.database.superUrl];
    const keys = [
      '--key',
      encodeVerifierKey(log.keys.verifiers[0]),
      ...witnesses.flatMap((each) => ['--witness', encodeVerifierKey(each)]),
    ];
    return spawnSync(process.execPath, [...command, ...keys], { encoding: 'utf8' });
  };
  expect(verify(key, verifierKey('silent.example', COSIGNATURE_V1, publicKey))).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('w1 cosigned up to size 708\n0 kept checkpoints and 3 cosignatures checked'),
    stderr: expect.stringMatching(/^silent.example cosigned none/),
  });
  expect(verify(log.keys.verifiers[0])).toMatchObject({ status: 2, stderr: expect.stringContaining('is not that of a witness') });
});

test('a cosignature appended to a served or exported checkpoint is checked too', async () => {
  const note = await storedNote();
  const lines = await log.rows<{ line: string }>('SELECT line FROM audit_cosignature ORDER BY size DESC LIMIT 2');
  const keys = { log: log.keys.verifiers, witnesses: [key] };
  expect(lines.map(({ line }) => checkCheckpoint({ size: 708, note: `${note}${line}\n`, cosignatures: [] }, 1, keys))).toMatchObject([
    { cosigners: [{ name: key.name }], faults: [] },
    { cosigners: [], faults: [`the cosignature of ${key.name} is not its own`] },
  ]);
});

test('a history rewritten with the log’s own key is not cosigned, and its checkpoint is stored as proof', async () => {
  const before = await storedNote();
  const rewritten = (size: number): string => {
    const text = checkpointText({ origin: log.keys.origin, size, root: Buffer.alloc(32, 7) });
    return writeNote(text, [signText(text, log.keys.verifiers[0], log.keys.signing)]);
  };
  const offer = async (old: number, note: string) => (await witness.add(writeSubmission({ old, path: [], note }), new Date())).status;
  expect(await offer(708, rewritten(800))).toBe(422);
  expect(await offer(708, rewritten(708))).toBe(422);
  expect(await offer(900, rewritten(800))).toBe(400);
  expect(await witness.add(writeSubmission({ old: 0, path: [], note: rewritten(800) }), new Date())).toEqual({
    status: 409,
    text: '708\n',
    type: 'text/x.tlog.size',
  });
  expect(await storedNote()).toBe(before);
  expect(reportedFiles.map((name) => name.split('.').at(-1))).toEqual(['unproven-800-0707070707070707', 'rewritten-708-0707070707070707']);

  // Anybody can send the real checkpoint with a false proof. That must neither accuse the log nor replace the stored proof.
  expect((await witness.add(writeSubmission({ old: 708, path: [Buffer.alloc(32)], note: before }), new Date())).status).toBe(422);
  expect(await readdir(folder)).toHaveLength(3);
  expect(await readFile(join(folder, reportedFiles[1] ?? ''), 'utf8')).toBe(rewritten(708));
});

test('a witness of two logs rejects one log’s checkpoint signed by the other', async () => {
  const other = generateKeyPairSync('ed25519');
  const ofOther = verifierKey('other.example/log', 1, other.publicKey);
  const ofBoth = new Witness(folder, [...log.keys.verifiers, ofOther], key, privateKey, () => undefined);
  const text = checkpointText({ origin: log.keys.origin, size: 708, root: Buffer.alloc(32) });
  const note = writeNote(text, [signText(text, ofOther, other.privateKey)]);
  expect((await ofBoth.add(writeSubmission({ old: 708, path: [], note }), new Date())).status).toBe(403);
});

test('a log truncated while its service ran is logged as an error, not as a network fault', async () => {
  const sender = senderOf();
  await sender.send();
  const errors: unknown[] = [];
  const cutBack = {
    run: (_: unknown, read: unknown) => (read === latestCheckpoint ? shorter : log.transactions.run(SYSTEM, read as never)),
  };
  const [shorter] = await log.rows('SELECT size::int AS size, note FROM audit_checkpoint WHERE size = 703');
  Object.assign(sender, { transactions: cutBack, logger: { error: (logged: unknown) => errors.push(logged), warn: () => undefined } });
  await expect(sender.send()).rejects.toThrow('answered 409');
  expect(errors).toMatchObject([{ status: 409, known: 708 }]);
});

test('a witness that does not know a new key fails the task, but an unreachable witness does not', async () => {
  const former = verifierKey(log.keys.origin, 1, generateKeyPairSync('ed25519').publicKey);
  const outdatedWitness = witnessServer(
    new Witness(folder, [former], key, privateKey, () => undefined),
    new SystemClock(),
    () => undefined,
  );
  await once(outdatedWitness.listen(0, '127.0.0.1'), 'listening');
  const sender = senderOf(outdatedWitness);
  await expect(sender.send().finally(() => outdatedWitness.close().closeAllConnections())).rejects.toThrow('answered 403');
  expect(await sender.send()).toBe(0);
});

test('a shorter checkpoint is stored and reported unless it is merely late, and replays flood neither folder nor output', async () => {
  const [own, named] = [join(folder, 'shorter'), [] as string[]];
  const watching = new Witness(own, log.keys.verifiers, key, privateKey, (name) => named.push(name));
  const noteOf = async (size: number): Promise<string> =>
    (await log.rows<{ note: string }>(`SELECT note FROM audit_checkpoint WHERE size = ${String(size)}`))[0]?.note ?? '';
  const offer = async (size: number, second: number, old = 0): Promise<number> =>
    (await watching.add(writeSubmission({ old, path: [], note: await noteOf(size) }), new Date(second * 1_000))).status;
  expect([await offer(708, 0), await offer(703, 5), named.length]).toEqual([200, 409, 0]);
  // Resending the newest checkpoint does not make the shorter checkpoint count as late.
  expect([await offer(708, 59, 708), await offer(703, 60), named.length]).toEqual([200, 409, 1]);
  await offer(3, 61);
  expect(await readFile(join(own, named[0] ?? ''), 'utf8')).toBe(await noteOf(703));
  await offer(3, 3_660);
  expect([named.length, (await readdir(own)).length]).toEqual([2, 2]);
});

test('an unknown log, a wrong signature and a malformed submission are rejected', async () => {
  const other = generateKeyPairSync('ed25519');
  const offer = async (origin: string, signer = other.privateKey) => {
    const text = checkpointText({ origin, size: 1, root: Buffer.alloc(32) });
    const note = writeNote(text, [signText(text, verifierKey(origin, 1, other.publicKey), signer)]);
    return (await witness.add(writeSubmission({ old: 0, path: [], note }), new Date())).status;
  };
  expect(await offer('other.example/log')).toBe(404);
  expect(await offer(log.keys.origin)).toBe(403);
  for (const bad of ['', 'old 1', 'old 01\n\nx', 'old 1\nAAAA\n\nx', `old 1\n${`${'A'.repeat(43)}=\n`.repeat(64)}\nx`])
    expect((await witness.add(bad, new Date())).status).toBe(400);
});

test('the example of C2SP tlog-witness is parsed', () => {
  const example = `old 20852014
PlRNCrwHpqhGrupue0L7gxbjbMiKA9temvuZZDDpkaw=
jrJZDmY8Y7SyJE0MWLpLozkIVMSMZcD5kvuKxPC3swk=
5+pKlUdi2LeF/BcMHBn+Ku6yhPGNCswZZD1X/6QgPd8=
/6WVhPs2CwSsb5rYBH5cjHV/wSmA79abXAwhXw3Kj/0=

example.com/behind-the-sofa
20852163
CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=

— example.com/behind-the-sofa Az3grlgtzPICa5OS8npVmf1Myq/5IZniMp+ZJurmRDeOoRDe4URYN7u5/Zhcyv2q1gGzGku9nTo+zyWE+xeMcTOAYQ8=
`;
  const submission = parseSubmission(example);
  expect(submission).toMatchObject({ old: 20_852_014, path: { length: 4 }, note: expect.stringMatching(/^example\.com/) });
  expect(submission && writeSubmission(submission)).toBe(example);
});
