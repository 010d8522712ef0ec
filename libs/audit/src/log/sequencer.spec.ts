import { recordAudit, SYSTEM } from '@safeguard/persistence';
import pg from 'pg';
import { TestAuditLog, OLGA } from '../../test/test-audit-log.js';
import { leafHash, rootOfRow } from '../merkle/hash.js';
import { parseCheckpoint } from '../note/checkpoint.js';
import { isSigned, parseNote } from '../note/note.js';
import { entryBytes, ENTRY_COLUMNS } from './entry-bytes.js';
import type { EntryRow } from './entry-bytes.js';
import { Sequencer } from './sequencer.service.js';

describe('Sequencer', () => {
  let log: TestAuditLog;
  beforeAll(async () => {
    log = await TestAuditLog.start();
  });
  afterAll(() => log.stop());

  const newest = async (): Promise<{ size: number; root: Buffer }> => {
    const [row] = await log.rows<{ note: string }>('SELECT note FROM audit_checkpoint ORDER BY size DESC LIMIT 1');
    const note = parseNote(row?.note ?? '');
    const checkpoint = parseCheckpoint(note?.text ?? '');
    if (note === undefined || checkpoint === undefined || !isSigned(note, log.keys.verifiers)) throw new Error('no signed checkpoint');
    return checkpoint;
  };

  /** Computes the root from only the entries, like a verifier that trusts nothing else in the database. */
  const rootFromEntries = async (): Promise<Buffer> => {
    const rows = await log.rows<EntryRow>(
      `SELECT ${ENTRY_COLUMNS} FROM audit_leaf l JOIN audit_entry e USING (audit_entry_id) ORDER BY leaf_index`,
    );
    return rootOfRow(Buffer.concat(rows.map((row) => leafHash(entryBytes(row)))));
  };

  test('numbers committed entries without gaps and signs their tree', async () => {
    await log.record(1);
    expect(await log.sequencer.sequence()).toBe(1);
    expect(await newest()).toMatchObject({ size: 1, root: await rootFromEntries() });
    await log.record(600);
    expect(await log.sequence()).toBe(600);
    expect(await newest()).toMatchObject({ size: 601, root: await rootFromEntries() });
    expect(await log.rows('SELECT level, tile_index::int AS index FROM audit_tile ORDER BY 1, 2')).toEqual([
      { level: 0, index: 0 },
      { level: 0, index: 1 },
    ]);
    expect(await log.sequencer.sequence()).toBe(0);
    expect(await log.rows('SELECT FROM audit_pending')).toEqual([]);
  });

  test('numbers a late entry once when it commits, and never numbers a rolled-back entry', async () => {
    const before = (await newest()).size;
    const late = new pg.Client({ connectionString: log.database.url('notification_app') });
    await late.connect();
    const insert = `INSERT INTO audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
      VALUES (now(), 'return.object', 'issuer|late', 'o', '{}', $1, '{}')`;
    await late.query('BEGIN');
    await late.query(insert, ['late']);
    await log.record(10, 'early');
    expect(await log.sequence()).toBe(10);
    await late.query('COMMIT');
    await late.query('BEGIN');
    await late.query(insert, ['never']);
    await late.query('ROLLBACK');
    await late.end();
    expect(await log.sequence()).toBe(1);
    const places = await log.rows<{ index: number }>(
      "SELECT leaf_index::int AS index FROM audit_leaf JOIN audit_entry USING (audit_entry_id) WHERE subject IN ('late', 'never')",
    );
    expect(places).toEqual([{ index: before + 10 }]);
    expect((await newest()).root).toEqual(await rootFromEntries());
  });

  test('numbers each entry once with concurrent sequencers and writers', async () => {
    const before = (await newest()).size;
    const writers = Array.from({ length: 4 }, (_, who) => log.record(300, `writer-${String(who)}`));
    const sequencers = Array.from({ length: 3 }, async () => {
      for (let round = 0; round < 20; round += 1) await log.sequencer.sequence();
    });
    await Promise.all([...writers, ...sequencers]);
    await log.sequence();
    expect((await newest()).size).toBe(before + 1_200);
    const [counted] = await log.rows(
      'SELECT count(*)::int AS leaves, count(DISTINCT audit_entry_id)::int AS entries, max(leaf_index)::int + 1 AS size FROM audit_leaf',
    );
    expect(counted).toEqual({ leaves: before + 1_200, entries: before + 1_200, size: before + 1_200 });
    expect((await newest()).root).toEqual(await rootFromEntries());
  });

  test('limits the batch size, continues at once only after a full batch, and numbers checkpoints consecutively', async () => {
    await log.record(2_500);
    expect(await log.sequencer.sequenceDue()).toBe(2_048);
    expect(await log.sequencer.sequenceDue()).toBe(0);
    expect(await log.rows('SELECT FROM audit_pending')).toEqual([]);
    expect((await newest()).root).toEqual(await rootFromEntries());
    const numbers = await log.rows<{ number: number }>('SELECT number::int AS number FROM audit_checkpoint ORDER BY size');
    expect(numbers.map(({ number }) => number)).toEqual(numbers.map((_, at) => at + 1));
  });

  test.each([
    ['UPDATE audit_entry SET action = action', 'audit_entry'],
    ['DELETE FROM audit_entry', 'audit_entry'],
    ['TRUNCATE audit_entry CASCADE', 'audit_entry'],
    ['UPDATE audit_leaf SET entry = entry', 'audit_leaf'],
    ['DELETE FROM audit_leaf', 'audit_leaf'],
    ['TRUNCATE audit_leaf', 'audit_leaf'],
    ['UPDATE audit_tile SET root = root', 'audit_tile'],
    ['DELETE FROM audit_tile', 'audit_tile'],
    ['UPDATE audit_checkpoint SET note = note', 'audit_checkpoint'],
    ['DELETE FROM audit_checkpoint', 'audit_checkpoint'],
    ['UPDATE audit_cosignature SET line = line', 'audit_cosignature'],
    ['DELETE FROM audit_cosignature', 'audit_cosignature'],
    ['INSERT INTO audit_pending (audit_entry_id) VALUES (1)', 'audit_pending'],
  ])('%s: the service lacks the privilege, and the table rejects its owner', async (sql, table) => {
    await expect(log.dataSource.query(sql)).rejects.toMatchObject({ code: '42501' });
    const owner = new pg.Client({ connectionString: log.database.ownerUrl });
    await owner.connect();
    try {
      if (table !== 'audit_pending') await expect(owner.query(sql)).rejects.toMatchObject({ code: '23001' });
    } finally {
      await owner.end();
    }
  });

  test('rejects dequeuing an unlogged entry, and appending a leaf after a gap', async () => {
    await log.record(1, 'waiting');
    await expect(log.transactions.run(SYSTEM, (tx) => tx.query('DELETE FROM audit_pending'))).rejects.toMatchObject({ code: '23001' });
    await expect(
      log.transactions.run(SYSTEM, (tx) =>
        tx.query("INSERT INTO audit_leaf VALUES (999999, 999999, decode(repeat('00', 32), 'hex'), 'x')"),
      ),
    ).rejects.toMatchObject({ code: '23001' });
    expect(await log.sequence()).toBe(1);
  });

  test('hides the log from roles without oversight', async () => {
    const seen = (roles: string[]): Promise<{ leaves: number }[]> =>
      log.transactions.run({ ...OLGA, roles }, (tx) => tx.query('SELECT count(*)::int AS leaves FROM audit_leaf'));
    expect(await seen(['officer'])).toEqual([{ leaves: 0 }]);
    expect((await seen(['auditor']))[0]?.leaves).toBeGreaterThan(0);
  });

  test('leaves nothing to number when an action is rolled back', async () => {
    await expect(
      log.transactions.run(OLGA, async (tx) => {
        await recordAudit(tx, { action: 'a', caller: OLGA, subject: 's', detail: {} }, new Date(0));
        throw new Error('refused');
      }),
    ).rejects.toThrow('refused');
    expect(await log.sequence()).toBe(0);
  });

  test('refuses to sign after the tree, a checkpoint or the numbering was tampered with', async () => {
    const tampered = async (sql: string, expected: string): Promise<void> => {
      await log.record(1);
      await log.superuser.query('SET session_replication_role = replica');
      await log.superuser.query('BEGIN');
      await log.superuser.query(sql);
      await log.superuser.query('COMMIT');
      await expect(log.sequencer.sequence()).rejects.toThrow(expected);
    };
    const copy = (await log.rows<{ leaf_hash: Buffer }>('SELECT leaf_hash FROM audit_leaf ORDER BY leaf_index DESC LIMIT 1'))[0]?.leaf_hash;
    const last = '(SELECT max(leaf_index) FROM audit_leaf)';
    await tampered(
      `UPDATE audit_leaf SET leaf_hash = sha256(leaf_hash) WHERE leaf_index = ${last}`,
      'not the one its last checkpoint signed',
    );
    await log.superuser.query(`UPDATE audit_leaf SET leaf_hash = $1 WHERE leaf_index = ${last}`, [copy]);
    const [{ note } = { note: '' }] = await log.rows<{ note: string }>('SELECT note FROM audit_checkpoint ORDER BY size DESC LIMIT 1');
    await tampered(`UPDATE audit_checkpoint SET note = replace(note, 'notification', 'notificatiom')`, 'not signed by a key');
    await log.superuser.query('UPDATE audit_checkpoint SET note = $1 WHERE size = (SELECT max(size) FROM audit_checkpoint)', [note]);
    const another = new Sequencer(log.transactions, { ...log.keys, origin: 'another.example' });
    await expect(another.sequence()).rejects.toThrow('not signed by a key');
    await expect(another.requireOwnLog()).rejects.toThrow(`AUDIT_ORIGIN would rename the audit log ${log.keys.origin}`);
    await new Sequencer(log.transactions, log.keys).requireOwnLog();
    await tampered(`DELETE FROM audit_leaf WHERE leaf_index = ${last}`, 'does not end where its last checkpoint does');
  });
});
