import { recordAudit, SYSTEM } from '@safeguard/persistence';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AUDITOR, TestAuditLog, ORIGIN } from '../../test/test-audit-log.js';
import { includes } from '../merkle/proof.js';
import { parseCheckpoint } from '../note/checkpoint.js';
import { expiryNoteText } from '../note/expiry-note.js';
import { parseNote, signText, writeNote } from '../note/note.js';
import { parseTlogProof } from '../note/tlog-proof.js';
import { ED25519, verifierKey } from '../note/verifier-key.js';
import { DatabaseSource } from '../verify/database-source.js';
import { exportLog } from '../verify/export-log.js';
import type { Finding, LogSource } from '../verify/log-source.js';
import { openSource } from '../verify/open-source.js';
import { verifyLog } from '../verify/verify-log.js';
import { AuditLogService } from './audit-log.service.js';
import { EntryRetention } from './entry-retention.service.js';

const YEAR_MS = 366 * 86_400_000;
const clock = { now: () => new Date() };
const { publicKey, privateKey } = generateKeyPairSync('ed25519');
const OTHER_LOG = verifierKey('safeguard.example/api/audit/gateway', ED25519, publicKey);

describe('audit entries older than ten years', () => {
  let log: TestAuditLog;
  let retention: EntryRetention;
  let service: AuditLogService;
  beforeAll(async () => {
    log = await TestAuditLog.start();
    retention = new EntryRetention(log.transactions, log.keys, clock);
    service = new AuditLogService(log.transactions, log.keys, [], clock);
    log.at = Date.now() - 11 * YEAR_MS;
    await log.record(600);
    await log.sequence();
    log.at = Date.now() - 9 * YEAR_MS;
    await log.record(500);
    await log.sequence();
  });
  afterAll(() => log.stop());

  const findingsOf = async (source: LogSource): Promise<Finding[]> => {
    const findings: Finding[] = [];
    await verifyLog(source, { log: [...log.keys.verifiers, OTHER_LOG], witnesses: [] }, [], (finding) => findings.push(finding));
    await source.close();
    return findings;
  };
  const findings = async (): Promise<Finding[]> => findingsOf(await DatabaseSource.open(log.database.superUrl));
  const leavesFrom = async (): Promise<number> =>
    Number((await log.rows<{ first: string }>('SELECT min(leaf_index) AS first FROM audit_leaf'))[0]?.first);
  /** Runs statements as a superuser, bypassing all triggers. */
  const bypassingTriggers = async (...statements: readonly string[]): Promise<void> => {
    await log.superuser.query(['BEGIN', 'SET LOCAL session_replication_role = replica', ...statements, 'COMMIT'].join(';'));
  };

  test('are all kept if one was backdated, because they no longer match the signed tree', async () => {
    await log.superuser.query('CREATE TABLE kept_entry AS SELECT * FROM audit_entry');
    await bypassingTriggers("UPDATE audit_entry SET recorded_at = recorded_at - interval '1 year' WHERE audit_entry_id = 200");
    await expect(retention.deleteOldestTile()).rejects.toThrow('not those it was signed over');
    expect(await leavesFrom()).toBe(0);
    await bypassingTriggers(
      'UPDATE audit_entry e SET recorded_at = k.recorded_at FROM kept_entry k WHERE k.audit_entry_id = e.audit_entry_id',
    );
  });

  test('are deleted in full tiles with an expiry note in the log, and the remaining entries can still be proven', async () => {
    const proofBeforeExpiry = await service.consistency(AUDITOR, 100, 300);
    expect([await retention.deleteOldestTile(), await retention.deleteOldestTile()]).toEqual([256, 256]);
    expect(await leavesFrom()).toBe(512);
    expect(await log.rows('SELECT FROM audit_entry WHERE audit_entry_id <= 512')).toEqual([]);
    expect(await retention.deleteOldestTile()).toBe(0);
    await log.sequence();
    expect(await findings()).toEqual([]);
    const proof = parseTlogProof(await service.proof(AUDITOR, '700', undefined));
    const head = parseCheckpoint(parseNote(proof?.note ?? '')?.text ?? '');
    const [leaf] = await log.rows<{ entry: Buffer }>('SELECT entry FROM audit_leaf WHERE audit_entry_id = 700');
    if (!proof || !head || !leaf) throw new Error('no proof');
    expect(includes(head.root, head.size, proof.index, leaf.entry, proof.path)).toBe(true);
    expect((await service.consistency(AUDITOR, 600, undefined)).hashes).not.toEqual([]);
    // A service with an empty cache also proves consistency between tree sizes inside the deleted range.
    expect(await new AuditLogService(log.transactions, log.keys, [], clock).consistency(AUDITOR, 100, 300)).toEqual(proofBeforeExpiry);
    await expect(service.proof(AUDITOR, '12', undefined)).rejects.toMatchObject({ status: 404 });
    await expect(service.tile(AUDITOR, 'tile/entries/000')).rejects.toMatchObject({ status: 404 });
    expect(await service.tile(AUDITOR, 'tile/0/000.p/7')).toHaveLength(7 * 32);
  });

  test('can be absent from an exported copy that still verifies', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'audit-ended-'));
    const database = await DatabaseSource.open(log.database.superUrl);
    expect(await exportLog(database, folder)).toBe(1_102);
    await database.close();
    expect(await findingsOf(await openSource({ folder }, undefined))).toEqual([]);
    await rm(folder, { recursive: true });
  });

  test('are the only entries that the service or the database owner can delete', async () => {
    const asService = (sql: string): Promise<unknown> => log.dataSource.query(sql);
    await expect(asService('DELETE FROM audit_entry')).rejects.toThrow('permission denied');
    await expect(asService('SELECT end_audit_entries(1024)')).rejects.toThrow('append-only for ten years');
    await expect(asService('SELECT end_audit_entries(600)')).rejects.toThrow('full tiles');
    await expect(log.superuser.query('DELETE FROM audit_entry WHERE audit_entry_id = 1000')).rejects.toThrow('append-only for ten years');
    await expect(log.superuser.query('DELETE FROM audit_leaf WHERE leaf_index = 600')).rejects.toThrow('append-only while its entry');
  });

  test('are reported as missing if a superuser deletes a tile without an expiry note', async () => {
    await bypassingTriggers('DELETE FROM audit_entry WHERE audit_entry_id <= 768', 'DELETE FROM audit_leaf WHERE leaf_index < 768');
    const found = await findings();
    expect(found).toHaveLength(256);
    expect(found[0]).toEqual({ place: 'leaf 512', fault: 'is missing' });
  });

  const expiryNote = (origin: string, key = OTHER_LOG, signing = privateKey, newest = new Date(0)) => {
    const text = expiryNoteText({ origin, below: 768, newest });
    return { note: writeNote(text, [signText(text, key, signing)]) };
  };
  test.each([
    ['with a forged signature', () => expiryNote(ORIGIN, log.keys.verifiers[0]), 256],
    ['of entries that are too young', () => expiryNote(ORIGIN, log.keys.verifiers[0], log.keys.signing, new Date(log.at)), 256],
    ['copied from another log that is believed', () => expiryNote(OTHER_LOG.name), 256],
    ['signed by that log', () => expiryNote(ORIGIN), 256],
    ['of another log that shares its key', () => expiryNote(OTHER_LOG.name, log.keys.verifiers[0], log.keys.signing), 256],
    ['without a note', () => ({}), 256],
    ['signed by this log', () => expiryNote(ORIGIN, log.keys.verifiers[0], log.keys.signing), 0],
  ])('are reported as missing unless the expiry note is valid: %s', async (_, detail, missed) => {
    const end = { action: 'audit.end', caller: SYSTEM, subject: 'audit-log', detail: detail() };
    await log.transactions.run(SYSTEM, (tx) => recordAudit(tx, end, clock.now()));
    await log.sequence();
    expect(await findings()).toHaveLength(missed);
  });
});
