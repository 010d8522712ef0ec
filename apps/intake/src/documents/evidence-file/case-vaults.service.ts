import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import { lockKeysShared, recordCaseKeys, casesWithKey } from './case-vaults.queries.js';

/** Loads the vaults of the cases that the caller may decrypt, several in one round trip. */
@Injectable()
export class CaseVaults {
  constructor(
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** Returns the vaults of the cases that have a key. Row-level security decides which vaults the caller gets. */
  async open(tx: Tx, returnIds: readonly string[]): Promise<Map<string, CaseVault>> {
    return new Map(await this.vault.openCases(await casesWithKey(tx, returnIds)));
  }

  /** Returns a vault for every case, and creates a key for each case that has none yet. */
  async openOrCreate(tx: Tx, returnIds: readonly string[]): Promise<Map<string, CaseVault>> {
    await lockKeysShared(tx, returnIds);
    const vaults = await this.open(tx, returnIds);
    const missing = returnIds.filter((id) => !vaults.has(id));
    if (missing.length === 0) return vaults;
    const made = await this.vault.vaultsOf(missing);
    // Records the keys only after the key store has responded, because the insert blocks any transaction that locks the case.
    await recordCaseKeys(tx, missing, this.clock.now());
    return new Map([...vaults, ...made]);
  }

  /** Returns the vault of one case, including the keys of the given persons. */
  async withPersons(tx: Tx, returnId: string, personRefs: readonly string[]): Promise<CaseVault> {
    const vault = (await this.openOrCreate(tx, [returnId])).get(returnId);
    if (vault === undefined) throw new Error('a case without a vault');
    return this.vault.including(vault, personRefs);
  }

  /** Returns a vault with only these persons' keys. */
  ofPersons(personRefs: readonly string[]): Promise<CaseVault> {
    return this.vault.openPersons(personRefs);
  }
}
