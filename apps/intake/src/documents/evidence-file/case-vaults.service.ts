import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import { holdKeys, noteSealed, sealedCases } from './case-vaults.queries.js';

/** The vaults of the cases that the caller may open, several by one round trip. */
@Injectable()
export class CaseVaults {
  constructor(
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** Cases that have a key; row-level security decides whose. */
  async open(tx: Tx, returnIds: readonly string[]): Promise<Map<string, CaseVault>> {
    return new Map(await this.vault.openCases(await sealedCases(tx, returnIds)));
  }

  /** All of them: a case of which nothing was sealed so far gets its key now. */
  async openOrCreate(tx: Tx, returnIds: readonly string[]): Promise<Map<string, CaseVault>> {
    await holdKeys(tx, returnIds);
    const vaults = await this.open(tx, returnIds);
    const missing = returnIds.filter((id) => !vaults.has(id));
    if (missing.length === 0) return vaults;
    const made = await this.vault.vaultsOf(missing);
    // After the key store has answered: the note keeps whoever locks the case waiting.
    await noteSealed(tx, missing, this.clock.now());
    return new Map([...vaults, ...made]);
  }

  /** That of one case, with the keys of these persons of it. */
  async withPersons(tx: Tx, returnId: string, personRefs: readonly string[]): Promise<CaseVault> {
    const vault = (await this.openOrCreate(tx, [returnId])).get(returnId);
    if (vault === undefined) throw new Error('a case without a vault');
    return this.vault.including(vault, personRefs);
  }

  /** What is sealed of these persons alone. */
  ofPersons(personRefs: readonly string[]): Promise<CaseVault> {
    return this.vault.openPersons(personRefs);
  }
}
