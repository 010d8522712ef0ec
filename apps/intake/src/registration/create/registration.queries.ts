import type { Tx } from '@safeguard/persistence';
import { insertCaseRows, source } from '../case-rows.queries.js';
import type { RegistrationRows } from './registration-rows.js';
import type { Row } from '../revision/revision-rows.js';

const RETURN_COLUMNS = {
  return_id: 'uuid',
  case_ref: 'uuid',
  organisation: 'text',
  party_id: 'uuid',
  revision: 'int',
  event_version: 'int',
  state: 'text',
  state_reasons: 'text[]',
  state_as_of: 'timestamptz',
  state_since: 'timestamptz',
  next_change_at: 'timestamptz',
  due_at: 'timestamptz',
  turn_of: 'text',
  turn_about: 'text',
  announced_state: 'text',
  attention: 'text[]',
  registered_at: 'timestamptz',
  submitted_at: 'timestamptz',
  responsible_officer: 'text',
  deputy: 'text',
  deputy_from: 'date',
  deputy_until: 'date',
  team: 'text',
};
const PARTY_COLUMNS = { party_id: 'uuid', organisation: 'text', kind: 'text', created_at: 'timestamptz' };

async function insert(tx: Tx, table: string, columns: Readonly<Record<string, string>>, rows: readonly Row[]): Promise<void> {
  if (rows.length === 0) return;
  const { names, select } = source(columns, 1);
  await tx.query(`INSERT INTO ${table} (${names}) ${select}`, [JSON.stringify(rows)]);
}

/** Inserts any number of new returns, with all their related rows, in two statements. */
export async function insertRegistrations(tx: Tx, rows: RegistrationRows): Promise<void> {
  await insert(tx, 'party', PARTY_COLUMNS, rows.parties);
  await insert(tx, 'planned_return', RETURN_COLUMNS, rows.returns);
  await insertCaseRows(tx, rows);
}

const SUBMITTED = [
  'party_id',
  'revision',
  'state',
  'state_reasons',
  'state_as_of',
  'state_since',
  'next_change_at',
  'due_at',
  'turn_of',
  'turn_about',
  'announced_state',
  'attention',
  'submitted_at',
  'responsible_officer',
  'deputy',
  'deputy_from',
  'deputy_until',
  'team',
];

/** Turns a draft into a return. Updates its existing row and deletes its encrypted contents. */
export async function submitDraftRows(tx: Tx, rows: RegistrationRows): Promise<void> {
  await insert(tx, 'party', PARTY_COLUMNS, rows.parties);
  const { select } = source(RETURN_COLUMNS, 1);
  await tx.query(
    `UPDATE planned_return p SET ${SUBMITTED.map((name) => `${name} = d.${name}`).join(', ')},
            event_version = p.event_version + d.event_version -- After a restore, the event version of a draft is not 0.
       FROM (${select}) d
      WHERE p.return_id = d.return_id AND p.submitted_at IS NULL`,
    [JSON.stringify(rows.returns)],
  );
  // A file number may be both attached to the draft and listed in its contents.
  await tx.query(
    `DELETE FROM external_reference e USING json_to_recordset($1::json) AS r (return_id uuid, system text, number text)
      WHERE (e.return_id, e.system, e.number) = (r.return_id, r.system, r.number)`,
    [JSON.stringify(rows.references)],
  );
  await insertCaseRows(tx, rows);
  await tx.query('DELETE FROM draft WHERE return_id = ANY ($1::uuid[])', [rows.returns.map((row) => row['return_id'])]);
}

/** Returns the ids of those returns that the database put on hold because the same person has an earlier case. */
export async function heldReturns(tx: Tx, returnIds: readonly string[]): Promise<string[]> {
  const held = await tx.query<{ return_id: string }[]>(
    `SELECT return_id FROM stop WHERE return_id = ANY ($1::uuid[]) AND cause = 'same-person'`,
    [returnIds],
  );
  return held.map((row) => row.return_id);
}

/**
 * Returns the given family groups in which the organisation currently has a return. A group's creator may have handed over all of its
 * returns.
 */
export async function ownParties(tx: Tx, organisation: string, partyIds: readonly string[]): Promise<ReadonlySet<string>> {
  const found = await tx.query<{ party_id: string }[]>(
    'SELECT party_id FROM planned_return WHERE organisation = $1 AND party_id = ANY ($2::uuid[])',
    [organisation, partyIds],
  );
  return new Set(found.map((row) => row.party_id));
}
