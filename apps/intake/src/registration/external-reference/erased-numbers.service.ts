import type { Tx } from '@safeguard/persistence';
import type { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { erasedDigests, fileNumbersOf, insertErased } from './erased-numbers.queries.js';
import type { OwnedNumber } from './erased-numbers.queries.js';

type FileNumber = Omit<OwnedNumber, 'organisation'>;

const digestOf = (vault: IdentityVault, organisation: string, { system, number }: FileNumber): string =>
  vault.keyedDigests(organisation)(`erased\n${system}\n${number}`).slice(0, 32);

/** Stores a keyed digest of each file number before a case is erased, so that the next import does not register the person again. */
export async function rememberErasedNumbers(tx: Tx, vault: IdentityVault, returnId: string): Promise<void> {
  for (const { organisation, ...number } of await fileNumbersOf(tx, returnId))
    await insertErased(tx, organisation, digestOf(vault, organisation, number));
}

/** Returns the numbers that belonged to an erased case. A number entered without a system matches every source. */
export async function erasedAmong<N extends FileNumber>(
  tx: Tx,
  vault: IdentityVault,
  organisation: string,
  numbers: readonly N[],
): Promise<N[]> {
  if (numbers.length === 0) return [];
  const digests = numbers.map(({ system, number }) =>
    [system, 'file'].map((each) => digestOf(vault, organisation, { system: each, number })),
  );
  const erased = await erasedDigests(tx, organisation, digests.flat());
  return numbers.filter((_, index) => digests[index]?.some((digest) => erased.has(digest)));
}
