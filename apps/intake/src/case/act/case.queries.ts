import type { ReturnState } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export interface FoundCase {
  readonly returnId: string;
  readonly authority: string;
  readonly state: ReturnState;
}

/** Finds a return's internal id and authority by its public reference, if the caller may see it. */
export async function findCase(tx: Tx, caseRef: string): Promise<FoundCase | undefined> {
  const rows = await tx.query<FoundCase[]>(
    'SELECT return_id AS "returnId", organisation AS authority, state FROM planned_return WHERE case_ref = $1',
    [caseRef],
  );
  return rows[0];
}

/** Returns every return in the same party, including this one. Returns that depart together are locked together. */
export async function partyOf(tx: Tx, returnId: string): Promise<string[]> {
  const rows = await tx.query<{ return_id: string }[]>(
    `SELECT p.return_id FROM planned_return p
      WHERE p.return_id = $1 OR p.party_id = (SELECT o.party_id FROM planned_return o WHERE o.return_id = $1)
      ORDER BY p.return_id`,
    [returnId],
  );
  return rows.map((row) => row.return_id);
}

/** Filters the given cases to those with encrypted data that the caller may decrypt, and lists every person named in each case. */
export function casesWithEncryptedData(
  tx: Tx,
  returnIds: readonly string[],
): Promise<{ readonly returnId: string; readonly persons: string[] }[]> {
  return tx.query(
    `SELECT k.return_id AS "returnId", ARRAY(SELECT i.person_ref FROM person_identity i WHERE i.return_id = k.return_id) AS persons
       FROM case_key k WHERE k.return_id = ANY ($1::uuid[])`,
    [returnIds],
  );
}

/** Returns the roles in which the account is currently invited to the case. */
export async function invitedAs(tx: Tx, returnId: string, userId: string): Promise<string[]> {
  const rows = await tx.query<{ role: string }[]>(
    'SELECT role FROM case_access WHERE return_id = $1 AND user_id = $2 AND ended_at IS NULL',
    [returnId, userId],
  );
  return rows.map(({ role }) => role);
}

/** Returns whether the organisation has an active support confirmation for the case. */
export async function isSupporting(tx: Tx, returnId: string, organisation: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM support_confirmation WHERE return_id = $1 AND organisation = $2 AND status = 'standing' LIMIT 1`,
    [returnId, organisation],
  );
  return rows.length > 0;
}

/**
 * Returns a person's role, or undefined if they are not on this return. A person who has left the return counts as accompanying, so their
 * statements still count but they no longer speak for the return.
 */
export async function personRole(tx: Tx, returnId: string, personRef: string): Promise<'principal' | 'accompanying' | undefined> {
  const rows = await tx.query<{ role: 'principal' | 'accompanying' }[]>(
    `SELECT CASE WHEN left_at IS NULL THEN role ELSE 'accompanying' END AS role FROM person WHERE return_id = $1 AND person_ref = $2`,
    [returnId, personRef],
  );
  return rows[0]?.role;
}

/** Returns the persons who are currently on the return. */
export async function travellers(tx: Tx, returnId: string): Promise<string[]> {
  const rows = await tx.query<{ personRef: string }[]>(
    `SELECT p ->> 'personRef' AS "personRef" FROM planned_return JOIN return_revision v USING (return_id, revision), jsonb_array_elements(v.persons) p
      WHERE v.return_id = $1`,
    [returnId],
  );
  return rows.map(({ personRef }) => personRef);
}
