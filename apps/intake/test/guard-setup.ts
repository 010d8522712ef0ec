import type { TestDatabase } from '@safeguard/testing';
import type pg from 'pg';
import { intakeDatabase } from './database.js';
import { act, actAs, Connections, givenCase, OLGA } from './case-file.js';
import type { CaseFile, Given } from './case-file.js';
import { safeguards } from './snapshots.js';

let database: TestDatabase;
export let connections: Connections;
export let acts: pg.Client;
export let projections: pg.Client;
export let worker: pg.Client;
export let outside: pg.Client;

/** Registers the hooks for one spec file. A worker loads this module once, so each file assigns the variables above again. */
export function setUpGuards(): void {
  beforeAll(async () => {
    database = await intakeDatabase();
    connections = new Connections(database);
    [acts, projections, worker, outside] = await Promise.all([
      connections.open('intake_acts'),
      connections.open('intake_projections'),
      connections.open('intake_worker'),
      connections.open('super'),
    ]);
  });
  afterAll(async () => {
    await connections.close();
    await database.drop();
  });
  beforeEach(async () => {
    await Promise.all([acts, projections, worker].map((client) => client.query('ROLLBACK')));
    await actAs(acts, OLGA);
  });
}

export const OPEN: Given = { safeguards: safeguards({ open: [{ code: 'SG-01', effect: 'absolute-bar' }] }) };
export const given = (differences: Given = {}): Promise<CaseFile> => givenCase(acts, projections, differences);

interface Seen {
  readonly state: string;
  readonly approvals: number;
  readonly standing: number;
  readonly departed: number;
}

/** Reads the case's status, bypassing row-level security. */
export async function seen({ returnId }: CaseFile): Promise<Seen> {
  const { rows } = await outside.query<Seen>(
    `SELECT p.state, (SELECT count(*)::int FROM approval a WHERE a.return_id = p.return_id) AS approvals,
            (SELECT count(*)::int FROM approval a WHERE a.return_id = p.return_id
               AND NOT EXISTS (SELECT FROM approval n WHERE n.return_id = a.return_id AND n.seq > a.seq)
               AND NOT EXISTS (SELECT FROM approval_suspension s WHERE s.approval_id = a.approval_id)) AS standing,
            (SELECT count(*)::int FROM departure d WHERE d.return_id = p.return_id AND NOT d.outside) AS departed
       FROM planned_return p WHERE p.return_id = $1`,
    [returnId],
  );
  return rows[0]!;
}

export const NOTHING = { approvals: 0, standing: 0, departed: 0 };

/**
 * The errors that count as a rejection by permissions or a guard. An attempt that fails on a typing error or a dropped column proves
 * nothing.
 */
export const BY_RIGHTS_OR_GUARD = /permission denied|must be (owner|superuser)|is not cleared|do not justify the state/;

/** Expects the attempt to fail and to leave the case unchanged. */
export async function refused(attempt: Promise<unknown>, file: CaseFile, by = BY_RIGHTS_OR_GUARD): Promise<void> {
  const before = await seen(file);
  await expect(attempt).rejects.toThrow(by);
  await Promise.all([acts, projections, worker].map((client) => client.query('ROLLBACK')));
  expect(await seen(file)).toEqual(before);
  expect(before).toMatchObject(NOTHING);
}

export const inTransaction = async (client: pg.Client, work: () => Promise<unknown>, begin = 'BEGIN'): Promise<void> => {
  await client.query(begin);
  try {
    await work();
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  }
};

/** Inserts a row for the case, and a new case action that the row refers to. */
export async function record({ returnId }: CaseFile, table: string, row: object): Promise<string> {
  const whole = { ...row, return_id: returnId, act_id: await act(acts, returnId, 'revise') };
  const columns = Object.keys(whole).join();
  await acts.query(`INSERT INTO ${table} (${columns}) SELECT ${columns} FROM json_populate_record(NULL::${table}, $1)`, [whole]);
  return whole.act_id;
}
