import { generateKeyPairSync } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TestAuditLog } from '../../test/test-audit-log.js';
import type { Checkpoint } from '../note/checkpoint.js';
import { cosign } from '../note/cosignature.js';
import { parseNote } from '../note/note.js';
import { COSIGNATURE_V1, verifierKey } from '../note/verifier-key.js';
import { readSigned } from './check-checkpoint.js';
import { DatabaseSource } from './database-source.js';
import { exportLog } from './export-log.js';
import type { Finding } from './log-source.js';
import { openSource } from './open-source.js';
import { randomTampering } from '../../test/tampering.js';
import { verifyLog } from './verify-log.js';

const CHANGES = process.env['TEST_FULL'] === '1' ? 1_000 : 24;

describe('changes made by a superuser', () => {
  let log: TestAuditLog;
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const witness = verifierKey('witness.example/w1', COSIGNATURE_V1, publicKey);
  beforeAll(async () => {
    log = await TestAuditLog.start();
    for (const count of [5, 250, 200, 150]) {
      await log.record(count);
      await log.sequence();
    }
    for (const { size, note } of await log.rows<{ size: string; note: string }>('SELECT size, note FROM audit_checkpoint'))
      await log.superuser.query('INSERT INTO audit_cosignature VALUES ($1, $2, $3)', [
        size,
        witness.name,
        cosign(parseNote(note)?.text ?? '', witness, privateKey, new Date(log.at)),
      ]);
    await log.superuser.query('SET session_replication_role = replica');
  });
  afterAll(() => log.stop());

  const findingsIn = async (kept: readonly Checkpoint[] = []): Promise<Finding[]> => {
    const source = await DatabaseSource.open(log.database.superUrl);
    const findings: Finding[] = [];
    try {
      await verifyLog(source, { log: log.keys.verifiers, witnesses: [witness] }, kept, (finding) => findings.push(finding));
    } finally {
      await source.close();
    }
    return findings;
  };

  test('finds nothing in an unchanged log', async () => {
    expect(await findingsIn()).toEqual([]);
  });

  test(`finds each of ${String(CHANGES)} random changes and names what it touched`, async () => {
    const random = mulberry(20_270_301);
    await log.record(3); // These entries stay pending.
    for (let change = 0; change < CHANGES; change += 1) {
      const { what, apply, undo, names } = await randomTampering(log.superuser, random);
      await apply();
      const found = await findingsIn();
      const report = found.map(({ place, fault }) => `${place}: ${fault}`).join('\n');
      for (const name of names) expect(`${what}\n${report}`).toMatch(new RegExp(`\n.*${name}(?!\\d)`));
      await undo();
    }
    expect(await findingsIn()).toEqual([]);
    await log.superuser.query(
      'DELETE FROM audit_entry e USING audit_pending p WHERE p.audit_entry_id = e.audit_entry_id; DELETE FROM audit_pending',
    );
  });

  const withTablesRestored = async (tables: readonly string[], change: () => Promise<void>): Promise<void> => {
    for (const table of tables) await log.superuser.query(`CREATE TABLE kept_${table} AS TABLE ${table}`);
    try {
      await change();
    } finally {
      for (const table of tables)
        await log.superuser.query(
          `DELETE FROM ${table}; INSERT INTO ${table} OVERRIDING SYSTEM VALUE TABLE kept_${table}; DROP TABLE kept_${table}`,
        );
    }
  };

  test.each([
    ['is not signed by the log', 'audit_checkpoint', `note = replace(note, E'\\n605\\n', E'\\n604\\n')`],
    ['the hash kept beside it was changed', 'audit_leaf', 'leaf_hash = sha256(leaf_hash) WHERE leaf_index = 7'],
    ['its bytes are not those that were hashed', 'audit_leaf', "entry = 'other', audit_entry_id = 777777 WHERE leaf_index = 7"],
    ['is not in its place', 'audit_leaf', 'entry = (SELECT entry FROM audit_leaf WHERE leaf_index = 9) WHERE leaf_index = 7'],
    ['is not one of the tree above it', 'audit_tile', 'above = set_byte(above, 0, get_byte(above, 0) # 1)'],
  ])('reports the fault: %s', (fault, table, change) =>
    withTablesRestored([table], async () => {
      await log.superuser.query(`UPDATE ${table} SET ${change}`);
      expect((await findingsIn()).map((finding) => finding.fault)).toContainEqual(expect.stringContaining(fault));
    }),
  );

  test('verification stops at the end of the log when a forged checkpoint claims a larger size', () =>
    withTablesRestored(['audit_checkpoint'], async () => {
      await log.superuser.query(`UPDATE audit_checkpoint SET size = 100000, note = 'forged' WHERE size = 605`);
      expect((await findingsIn()).slice(0, 4).map(({ fault }) => fault)).toEqual([
        'is not signed by the log',
        'the log breaks off at 605',
        `is missing, but ${witness.name} cosigned it`,
      ]);
    }));

  test('compares every saved checkpoint, even after two of the same size', async () => {
    const sizes = [0, 100, 100, 200, 255, 255];
    const found = await findingsIn(sizes.map((size) => ({ origin: log.keys.origin, size, root: Buffer.alloc(32) })));
    expect(found.map(({ place }) => place)).toEqual(sizes.map((size) => `kept checkpoint of size ${String(size)}`));
  });

  test('a checkpoint saved elsewhere reveals a log that was rewritten and signed with the log’s own key', async () => {
    const [{ note } = { note: '' }] = await log.rows<{ note: string }>('SELECT note FROM audit_checkpoint WHERE size = 255');
    const kept = readSigned(note, log.keys.verifiers);
    if (kept === undefined) throw new Error('not signed');
    expect(await findingsIn([kept])).toEqual([]);
    await withTablesRestored(['audit_entry', 'audit_leaf', 'audit_tile', 'audit_checkpoint', 'audit_cosignature'], async () => {
      await log.superuser.query("UPDATE audit_entry SET actor = 'somebody-else' WHERE audit_entry_id = 7");
      await log.superuser.query(
        'DELETE FROM audit_leaf; DELETE FROM audit_tile; DELETE FROM audit_checkpoint; DELETE FROM audit_cosignature',
      );
      await log.superuser.query('INSERT INTO audit_pending SELECT audit_entry_id FROM audit_entry');
      await log.sequence();
      expect(await findingsIn()).toEqual([]);
      expect(await findingsIn([kept])).toEqual([
        { place: 'kept checkpoint of size 255', fault: 'the log had another root then: what came before was changed' },
      ]);
    });
    expect(await findingsIn([kept])).toEqual([]);
  });

  test('rejects on a lost connection instead of crashing with the exit code of a finding', async () => {
    const source = await DatabaseSource.open(`${log.database.superUrl}?application_name=cut-off`);
    await log.superuser.query(`SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE application_name = 'cut-off'`);
    await expect(verifyLog(source, { log: log.keys.verifiers, witnesses: [] }, [], () => undefined)).rejects.toThrow(/connection/i);
    await source.close();
  });

  test('verifies an exported log without the database, and reports a changed byte', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'audit-export-'));
    const database = await DatabaseSource.open(log.database.superUrl);
    expect(await exportLog(database, folder)).toBe(605);
    await database.close();
    const findings = async (): Promise<Finding[]> => {
      const found: Finding[] = [];
      const source = await openSource({ folder }, undefined);
      await verifyLog(source, { log: log.keys.verifiers, witnesses: [] }, [], (finding) => found.push(finding));
      return found;
    };
    expect(await findings()).toEqual([]);
    const bytes = await readFile(join(folder, 'tile/entries/001'));
    bytes[100] = (bytes[100] ?? 0) ^ 1;
    await writeFile(join(folder, 'tile/entries/001'), bytes);
    expect((await findings()).map(({ place }) => place)).toContainEqual(expect.stringContaining('leaf 256'));
    await rm(folder, { recursive: true });
  });
});

/** A small seeded generator, so that a failure can be reproduced. */
function mulberry(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296) * below);
  };
}
