import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Problem } from '@safeguard/platform';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { Mission } from './mission.queries.js';

const KEY_BYTES = 32;

type Keyed = Pick<Mission, 'missionId' | 'cases' | 'keys'>;

const keyLost = (): Problem => new Problem('identity-unreadable', 503, 'The key of this mission is not in the key store.');

/**
 * Encrypts a mission's texts. A note on a case uses that case's key, and is erased with the case. All other texts use the mission key. Each
 * case holds a copy of that key, so those texts are erased with the last case.
 */
export class MissionCipher {
  constructor(
    private readonly vault: IdentityVault,
    private readonly missionId: string,
    private readonly vaults: ReadonlyMap<string, CaseVault>,
    private readonly key: Buffer | undefined,
  ) {}

  encrypt(id: string, returnId: string | null, text: string): Buffer {
    const label = `mission:${this.missionId}:${id}` as const;
    const sealed =
      returnId === null ? this.key && this.vault.encryptRow(this.key, label, text) : this.vaults.get(returnId)?.encrypt(label, text);
    if (sealed === undefined) throw keyLost();
    return sealed;
  }

  /** Returns null if the key is lost. */
  decrypt(id: string, returnId: string | null, sealed: Buffer): string | null {
    const label = `mission:${this.missionId}:${id}` as const;
    const decrypted = (): string | undefined =>
      returnId === null
        ? this.key && (this.vault.decryptRow(this.key, label, sealed) as string)
        : this.vaults.get(returnId)?.decrypt(label, sealed);
    return unlessLost(decrypted) ?? null;
  }

  /** Returns a copy of the mission key for each case that has none yet. */
  copiesFor({ cases, keys }: Omit<Keyed, 'missionId'>): { returnId: string; sealed: Buffer }[] {
    const { key } = this;
    return cases.flatMap(({ returnId }) => {
      const vault = this.vaults.get(returnId);
      if (key === undefined || vault === undefined || keys.some((held) => held.returnId === returnId)) return [];
      return [{ returnId, sealed: vault.encrypt(`mission:${this.missionId}`, key.toString('base64')) }];
    });
  }
}

/** Loads and creates mission keys. Call its methods outside a transaction, because the key service may be remote. */
@Injectable()
export class MissionKeys {
  constructor(private readonly vault: IdentityVault) {}

  /**
   * Returns the mission's cipher, skipping cases without a key. Every case booked on a journey gets a key, so a missing key means that the
   * case was erased.
   */
  async of({ missionId, cases, keys }: Keyed): Promise<MissionCipher> {
    const vaults = await this.vault.openCases([...new Set([...cases, ...keys].map(({ returnId }) => returnId))]);
    for (const { returnId, sealed } of keys) {
      const key = unlessLost(() => vaults.get(returnId)?.decrypt(`mission:${missionId}`, Buffer.from(sealed, 'base64')));
      if (key !== undefined) return new MissionCipher(this.vault, missionId, vaults, Buffer.from(key, 'base64'));
    }
    return new MissionCipher(this.vault, missionId, vaults, undefined);
  }

  /**
   * Creates a new mission's cipher. If `isBooked` is set, cases without a key were erased and are skipped. A case without a journey may not
   * have a key yet, so a key is created.
   */
  async create(missionId: string, returnIds: readonly string[], isBooked: boolean): Promise<MissionCipher> {
    const vaults = await (isBooked ? this.vault.openCases(returnIds) : this.vault.vaultsOf(returnIds));
    return new MissionCipher(this.vault, missionId, vaults, randomBytes(KEY_BYTES));
  }

  /** Returns ciphers for the notes on one case, whichever missions they belong to. */
  async ofCase(returnId: string): Promise<(missionId: string) => MissionCipher> {
    const vaults = await this.vault.openCases([returnId]);
    return (missionId) => new MissionCipher(this.vault, missionId, vaults, undefined);
  }
}
