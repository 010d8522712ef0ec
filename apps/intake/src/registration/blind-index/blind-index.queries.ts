import { NIL_UUID } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { SearchToken } from '../../vault/identity-vault/search-words.js';

export interface SealedIdentity {
  readonly returnId: string;
  readonly personRef: string;
  readonly sealed: Buffer;
  /** Oldest first. */
  readonly formerTokens: readonly Buffer[];
  readonly mayBeChild: boolean;
}

const SEALED = `return_id AS "returnId", person_ref AS "personRef", sealed, former_tokens AS "formerTokens",
                may_be_child(person_ref) AS "mayBeChild"`;

/** Everybody on the next `returns` returns, in their order; nobody while the index is there. */
export function identitiesToIndex(tx: Tx, after: string | undefined, returns: number): Promise<SealedIdentity[]> {
  return tx.query<SealedIdentity[]>(`SELECT ${SEALED} FROM identities_to_index($1, $2)`, [after ?? NIL_UUID, returns]);
}

export async function restoreTokens(
  tx: Tx,
  tokens: readonly (SearchToken & Pick<SealedIdentity, 'returnId' | 'personRef'>)[],
): Promise<void> {
  await tx.query('SELECT restore_tokens($1)', [JSON.stringify(tokens)]);
}

/** The next of those whose tokens were made by an earlier way of comparing names. */
export function identitiesToCatchUp(tx: Tx, most: number): Promise<SealedIdentity[]> {
  return tx.query<SealedIdentity[]>(`SELECT ${SEALED} FROM identities_to_catch_up($1)`, [most]);
}

/** These persons are done, with or without a token; files that turn out to be of one person are linked, and halted. */
export async function catchUpTokens(
  tx: Tx,
  personRefs: readonly string[],
  tokens: readonly (SearchToken & Pick<SealedIdentity, 'personRef'>)[],
): Promise<void> {
  await tx.query('SELECT catch_up_tokens($1, $2)', [personRefs, JSON.stringify(tokens)]);
}
