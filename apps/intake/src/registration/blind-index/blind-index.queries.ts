import { NIL_UUID } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { SearchToken } from '../../vault/identity-vault/search-words.js';

export interface EncryptedIdentity {
  readonly returnId: string;
  readonly personRef: string;
  readonly sealed: Buffer;
  /** Oldest first. */
  readonly formerTokens: readonly Buffer[];
  readonly mayBeChild: boolean;
}

const IDENTITY_COLUMNS = `return_id AS "returnId", person_ref AS "personRef", sealed, former_tokens AS "formerTokens",
                may_be_child(person_ref) AS "mayBeChild"`;

/**
 * Returns the persons to index from the next batch of returns, in order. `returns` is the batch size. Returns no persons if the index
 * already exists.
 */
export function identitiesToIndex(tx: Tx, after: string | undefined, returns: number): Promise<EncryptedIdentity[]> {
  return tx.query<EncryptedIdentity[]>(`SELECT ${IDENTITY_COLUMNS} FROM identities_to_index($1, $2)`, [after ?? NIL_UUID, returns]);
}

export async function restoreTokens(
  tx: Tx,
  tokens: readonly (SearchToken & Pick<EncryptedIdentity, 'returnId' | 'personRef'>)[],
): Promise<void> {
  await tx.query('SELECT restore_tokens($1)', [JSON.stringify(tokens)]);
}

/** Returns the next persons whose tokens were made by an earlier version of name matching. */
export function identitiesToCatchUp(tx: Tx, most: number): Promise<EncryptedIdentity[]> {
  return tx.query<EncryptedIdentity[]>(`SELECT ${IDENTITY_COLUMNS} FROM identities_to_catch_up($1)`, [most]);
}

/** Marks these persons as indexed, with or without tokens. Cases that turn out to concern one person are linked and put on hold. */
export async function catchUpTokens(
  tx: Tx,
  personRefs: readonly string[],
  tokens: readonly (SearchToken & Pick<EncryptedIdentity, 'personRef'>)[],
): Promise<void> {
  await tx.query('SELECT catch_up_tokens($1, $2)', [personRefs, JSON.stringify(tokens)]);
}
