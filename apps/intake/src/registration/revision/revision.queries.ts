import type { SafetyMeasures } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { SearchToken } from '../../vault/identity-vault/search-words.js';

export async function raiseRevision(tx: Tx, returnId: string, revision: number): Promise<void> {
  await tx.query('UPDATE planned_return SET revision = $2 WHERE return_id = $1', [returnId, revision]);
}

export async function replaceIdentities(
  tx: Tx,
  rows: readonly {
    personRef: string;
    returnId: string;
    sealed: Buffer;
    tokens: readonly SearchToken[];
    formerTokens: readonly Buffer[];
    firstNames: Buffer | null;
    firstBirthDate: Buffer | null;
    formerNumbers: Buffer | null;
    at: Date;
  }[],
): Promise<void> {
  for (const row of rows) {
    await tx.query(
      `INSERT INTO person_identity (person_ref, return_id, sealed, changed_at) VALUES ($1, $2, $3, $4)
       ON CONFLICT (person_ref) DO UPDATE SET sealed = excluded.sealed, changed_at = excluded.changed_at,
         former_tokens = person_identity.former_tokens || $5::bytea[], first_names = $6, former_numbers = $7, first_birth_date = $8`,
      [row.personRef, row.returnId, row.sealed, row.at, row.formerTokens, row.firstNames, row.formerNumbers, row.firstBirthDate],
    );
    await tx.query(
      `INSERT INTO person_token (token, return_id, person_ref, identifying, tentative)
       SELECT t.token, $1, $2, t.identifying, t.tentative FROM json_to_recordset($3::json) AS t (token bigint, identifying boolean, tentative boolean)
       ON CONFLICT DO NOTHING`,
      [row.returnId, row.personRef, JSON.stringify(row.tokens)],
    );
  }
}

/**
 * Marks persons as removed from the return. Their encrypted data is retained for a while, as a closed case's data is, and is then erased
 * automatically.
 */
export async function markPersonsRemoved(tx: Tx, returnId: string, personRefs: readonly string[], at: Date): Promise<void> {
  await tx.query('UPDATE person SET left_at = $3 WHERE return_id = $1 AND person_ref = ANY ($2::uuid[])', [returnId, personRefs, at]);
}

export async function removePlaces(tx: Tx, returnId: string, actId: string, except: readonly string[]): Promise<void> {
  await tx.query('UPDATE place_of_risk SET removed_by = $2 WHERE return_id = $1 AND removed_by IS NULL AND place_id <> ALL ($3)', [
    returnId,
    actId,
    except,
  ]);
}

export async function retractEvidence(
  tx: Tx,
  returnId: string,
  evidenceIds: readonly string[],
  revision: number,
  actId: string,
): Promise<void> {
  await tx.query(
    `INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id)
     SELECT $1, e.evidence_id, $3, $4 FROM unnest($2::uuid[]) AS e (evidence_id)`,
    [returnId, evidenceIds, revision, actId],
  );
}

/** Retracts the evidence about a replaced principal, including records that others issued, because it concerns a different person. */
export async function retractReplacedPrincipalEvidence(tx: Tx, returnId: string, revision: number, actId: string): Promise<void> {
  await tx.query('SELECT retract_replaced_principal_evidence($1, $2, $3)', [returnId, revision, actId]);
}

/** Returns what the newest written safety plan expects of partners. */
export async function safetyMeasuresOf(tx: Tx, returnId: string): Promise<SafetyMeasures> {
  const [plan] = await tx.query<{ measures: SafetyMeasures }[]>(
    `SELECT e.measures FROM evidence e
      WHERE e.return_id = $1 AND e.measures IS NOT NULL
        AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = $1 AND x.evidence_id = e.evidence_id)
      ORDER BY e.revision DESC LIMIT 1`,
    [returnId],
  );
  return plan?.measures ?? { onArrival: [], onFollowUp: [] };
}
