import { generateKeyPairSync } from 'node:crypto';
import type { Transactions, Tx } from '@safeguard/persistence';
import { FieldProblems } from '@safeguard/platform';
import { AdjustableClock } from '@safeguard/testing';
import { AUDITOR, TestAuditLog } from '../../test/test-audit-log.js';
import { includes, isConsistent } from '../merkle/proof.js';
import { bundlePath, hashesOf, tilePath, tilesOf } from '../merkle/tile.js';
import { leafHash } from '../merkle/hash.js';
import { parseCheckpoint } from '../note/checkpoint.js';
import type { Checkpoint } from '../note/checkpoint.js';
import { cosign, cosignerOf } from '../note/cosignature.js';
import { isSigned, parseNote } from '../note/note.js';
import { parseTlogProof } from '../note/tlog-proof.js';
import { COSIGNATURE_V1, encodeVerifierKey, verifierKey } from '../note/verifier-key.js';
import { parseBundle } from './entry-bundle.js';
import { AuditLogService } from './audit-log.service.js';

const NOW = new Date('2027-03-01T12:00:00.000Z');
const witnessPair = generateKeyPairSync('ed25519');
const witness = verifierKey('witness.example/w1', COSIGNATURE_V1, witnessPair.publicKey);

describe('AuditLogService', () => {
  let ground: TestAuditLog;
  let service: AuditLogService;
  beforeAll(async () => {
    ground = await TestAuditLog.start();
    service = new AuditLogService(ground.transactions, ground.keys, [witness], new AdjustableClock(NOW.toISOString()));
    for (const [count, subject] of [[3, 'first'], [297, 'second'], [401, 'third']] as const) {
      await ground.record(count, subject);
      await ground.sequence();
    } // prettier-ignore
  });
  afterAll(() => ground.stop());

  const checkpoint = async (note: Promise<string> | string): Promise<Checkpoint> => {
    const parsed = parseNote(await note);
    if (parsed === undefined || !isSigned(parsed, ground.keys.verifiers)) throw new Error('not signed by the log');
    return parseCheckpoint(parsed.text) as Checkpoint;
  };
  const refusal = (slug: string): object => expect.objectContaining({ slug }) as object;

  test('an empty log has no checkpoint yet', async () => {
    const empty = await TestAuditLog.start();
    const asked = new AuditLogService(empty.transactions, empty.keys, [], new AdjustableClock()).checkpoint(AUDITOR, false);
    await expect(asked).rejects.toEqual(refusal('not-found'));
    await empty.stop();
  });

  test('serves every tile and bundle of the tree with the specified bytes', async () => {
    const { size, root } = await checkpoint(service.checkpoint(AUDITOR, false));
    expect(size).toBe(701);
    const entries: Buffer[] = [];
    const hashes: Buffer[] = [];
    for (const tile of tilesOf(size)) {
      const bytes = await service.tile(AUDITOR, tilePath(tile));
      expect(bytes).toHaveLength(tile.width * 32);
      if (tile.level !== 0) continue;
      hashes.push(...hashesOf(bytes));
      entries.push(...(parseBundle(await service.tile(AUDITOR, bundlePath(tile))) ?? []));
    }
    expect(entries.map(leafHash)).toEqual(hashes);
    expect(await ground.rows('SELECT root FROM audit_checkpoint ORDER BY number DESC LIMIT 1')).toEqual([{ root }]);
    for (const path of ['tile/0/000.p/1', 'tile/0/002.p/189', 'tile/1/000.p/2']) await service.tile(AUDITOR, path);
    for (const path of [
      'tile/0/002.p/190',
      'tile/0/002',
      'tile/1/000.p/3',
      'tile/2/000.p/1',
      'tile/entries/003.p/1',
      'tile/x',
      'tile/0/999',
    ])
      await expect(service.tile(AUDITOR, path)).rejects.toEqual(refusal('not-found'));
  });

  test('returns a proof that verifies with only the entry, a checkpoint and the key', async () => {
    const page = await service.entries(AUDITOR, { limit: 200 });
    for (const item of page.items.filter((_, at) => at % 40 === 0)) {
      const proof = parseTlogProof(await service.proof(AUDITOR, String(item.entry), undefined));
      if (proof === undefined) throw new Error('no proof');
      const { size, root } = await checkpoint(proof.note);
      expect(proof.index).toBe(item.leafIndex);
      expect(includes(root, size, proof.index, Buffer.from(String(item.logged)), proof.path)).toBe(true);
      expect(includes(root, size, proof.index, Buffer.from(String(item.logged).replace('refused', 'approved')), proof.path)).toBe(false);
    }
    const older = parseTlogProof(await service.proof(AUDITOR, '1', 3));
    expect((await checkpoint(older?.note ?? '')).size).toBe(3);
    await expect(service.proof(AUDITOR, '100', 3)).rejects.toBeInstanceOf(FieldProblems);
    await expect(service.proof(AUDITOR, '100', 4)).rejects.toEqual(refusal('not-found'));
    await expect(service.proof(AUDITOR, '999999', undefined)).rejects.toEqual(refusal('not-found'));
  });

  test('uses two statements for a proof, or one if its hashes are cached', async () => {
    let statements = 0;
    const counted = (tx: Tx): Tx =>
      new Proxy(tx, {
        get: (target, name) => {
          if (name === 'query') statements += 1;
          const member: unknown = Reflect.get(target, name);
          return typeof member === 'function' ? (member as () => unknown).bind(target) : member;
        },
      });
    const run: Transactions['run'] = (context, work) => ground.transactions.run(context, (tx) => work(counted(tx)));
    const counting = new AuditLogService({ run } as Transactions, ground.keys, [], new AdjustableClock());
    const first = await counting.proof(AUDITOR, '20', undefined);
    expect(statements).toBe(2);
    expect(await counting.proof(AUDITOR, '20', undefined)).toBe(first);
    expect(statements).toBe(3);
    for (const entry of ['21', '77', '256']) {
      const proof = await counting.proof(AUDITOR, entry, undefined);
      expect(proof).toBe(await service.proof(AUDITOR, entry, undefined));
    }
    expect(statements).toBe(9);
  });

  test('an entry that has no number yet has no proof yet', async () => {
    await ground.record(1, 'waiting');
    const [item] = (await service.entries(AUDITOR, { subject: 'waiting' })).items;
    expect(item).toMatchObject({ leafIndex: null, logged: null });
    await expect(service.proof(AUDITOR, String(item?.entry), undefined)).rejects.toEqual(refusal('entry-not-logged'));
  });

  test('proves the consistency of any two checkpoints', async () => {
    const { items, keys } = await service.checkpoints(AUDITOR, {});
    expect(keys).toEqual(ground.keys.verifiers.map(encodeVerifierKey));
    const heads = await Promise.all(items.map(({ note }) => checkpoint(note)));
    for (const older of heads)
      for (const newer of heads.filter(({ size }) => size >= older.size)) {
        const { hashes } = await service.consistency(AUDITOR, older.size, newer.size);
        const path = hashes.map((hash) => Buffer.from(hash, 'base64'));
        expect(isConsistent(older, newer, path)).toBe(true);
      }
    await expect(service.consistency(AUDITOR, 1, 100_000)).rejects.toBeInstanceOf(FieldProblems);
    await expect(service.consistency(AUDITOR, 5, 4)).rejects.toBeInstanceOf(FieldProblems);
  });

  test('pages through lists by cursor and filters by subject, account and time', async () => {
    const all: number[] = [];
    for (let cursor: string | null | undefined; cursor !== null;) {
      const page = await service.entries(AUDITOR, { limit: 150, subject: 'third', ...(cursor === undefined ? {} : { cursor }) });
      all.push(...page.items.map(({ entry }) => entry));
      cursor = page.next;
    }
    expect(all).toHaveLength(401);
    expect(all).toEqual([...all].sort((a, b) => b - a));
    expect((await service.entries(AUDITOR, { actor: 'nobody' })).items).toEqual([]);
    const [newest] = (await service.entries(AUDITOR, { actor: 'issuer|olga', limit: 1 })).items;
    expect((await service.entries(AUDITOR, { until: '2027-03-01T09:00:00Z' })).items).toEqual([]);
    expect((await service.entries(AUDITOR, { from: String(newest?.recordedAt) })).items.map(({ entry }) => entry)).toContain(newest?.entry);
    const first = await service.checkpoints(AUDITOR, { limit: 2 });
    const rest = await service.checkpoints(AUDITOR, { limit: 2, cursor: String(first.next) });
    expect([...first.items, ...rest.items].map(({ number }) => number)).toEqual([3, 2, 1]);
    await expect(service.entries(AUDITOR, { cursor: 'WyJ4IiwxXQ' })).rejects.toEqual(refusal('bad-cursor'));
  });

  test('uses an index instead of scanning the log for a caller who sees one organisation', async () => {
    const own = await TestAuditLog.start();
    await own.record(3);
    let plan = '';
    const explained = (tx: Tx): Tx =>
      ({
        query: async (sql: string, values: unknown[]) => {
          await tx.query('SET LOCAL enable_seqscan = off'); // Services connect with this setting.
          plan = JSON.stringify(await tx.query(`EXPLAIN ${sql}`, values));
          return tx.query(sql, values);
        },
      }) as Tx;
    const run: Transactions['run'] = (context, work) => own.transactions.run(context, (tx) => work(explained(tx)));
    const reading = new AuditLogService({ run } as Transactions, own.keys, [], new AdjustableClock());
    const seenIn = async (organisation: string) =>
      (await reading.entries({ organisation, userId: 'issuer|dina', roles: ['dpo'] }, {})).items.length;
    expect([await seenIn('authority-north'), await seenIn('authority-south')]).toEqual([3, 0]);
    expect(plan).toContain('audit_entry_organisation');
    await own.stop();
  });

  test("shows a configured witness's cosignature with its checkpoint and rejects any other line", async () => {
    await expect(service.checkpoint(AUDITOR, true)).rejects.toEqual(refusal('not-found'));
    const [, { note } = { note: '' }] = (await service.checkpoints(AUDITOR, {})).items;
    const { text } = parseNote(note) ?? { text: '' };
    const line = cosign(text, witness, witnessPair.privateKey, NOW);
    await service.cosign(AUDITOR, 300, `${line}\n`);
    await service.cosign(AUDITOR, 300, line);
    const shown = parseNote(await service.checkpoint(AUDITOR, true));
    expect(shown?.text).toBe(text);
    expect(shown?.signatures.map((each) => cosignerOf(text, each, [witness])?.at)).toEqual([undefined, NOW]);
    const other = generateKeyPairSync('ed25519');
    const stranger = verifierKey(witness.name, COSIGNATURE_V1, other.publicKey);
    for (const [bad, reason] of [
      [cosign(text, stranger, other.privateKey, NOW), 'not-by-a-witness'],
      [cosign(text.replace('300', '301'), witness, witnessPair.privateKey, NOW), 'not-by-a-witness'],
      [cosign(text, witness, witnessPair.privateKey, new Date(NOW.getTime() + 3_600_000)), 'from-the-future'],
      ['— x', 'malformed'],
    ] as const)
      await expect(service.cosign(AUDITOR, 300, bad)).rejects.toMatchObject({ slug: 'cosignature-refused', members: { reason } });
    await expect(service.cosign(AUDITOR, 299, line)).rejects.toEqual(refusal('not-found'));
  });

  test('refuses a proof when three of four hashes are missing, instead of mistaking the remaining hash for their root', async () => {
    await ground.superuser.query('SET session_replication_role = replica; DELETE FROM audit_leaf WHERE leaf_index BETWEEN 696 AND 698');
    const reader = new AuditLogService(ground.transactions, ground.keys, [], new AdjustableClock());
    await expect(reader.proof(AUDITOR, '701', undefined)).rejects.toThrow('lacks a tile');
  });
});
