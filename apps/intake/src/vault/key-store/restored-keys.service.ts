import { Injectable } from '@nestjs/common';
import { InjectTransactions, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { keyCommitment, readCaseKeys, withRenewedKey } from '../identity-vault/case-keys.js';
import { isUnreadable, KeyStore } from './key-store.service.js';
import { erasedParts, lockUnusedKey, recordKeyDestroyed, recordRestoredKeys } from './restored-keys.queries.js';
import type { ErasedPart } from './restored-keys.queries.js';

const PAGE = 200;

function isKeyRestored(keys: ReadonlyMap<string, Buffer>, { returnId, part, commitment }: ErasedPart): boolean {
  const bytes = keys.get(returnId);
  const key = bytes === undefined ? null : readCaseKeys(bytes)[part];
  return key !== null && keyCommitment(returnId, key) === commitment;
}

/**
 * Destroys the keys of disclosures and health reports that a restored backup brought back. The purge misses them, because they are stored
 * with their case's key.
 */
@Injectable()
export class RestoredKeys {
  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly keys: KeyStore,
    private readonly clock: Clock,
  ) {}

  /**
   * Destroys the restored keys and returns their number. A key that has since encrypted new data is destroyed only when that data is
   * erased, and its erasure shows as unfinished until then.
   */
  async destroyAgain(): Promise<number> {
    let destroyed = 0;
    for (let after: string | undefined; ;) {
      const page = await this.transactions.run(SYSTEM, (tx) => erasedParts(tx, after, PAGE));
      if (page.length === 0) return destroyed;
      destroyed += await this.destroyReadable(page);
      after = page.at(-1)?.erasureId;
    }
  }

  /** Destroys the restored keys and skips unreadable ones, so that one damaged key does not block the others. */
  private async destroyReadable(parts: readonly ErasedPart[]): Promise<number> {
    try {
      return await this.destroyRestored(parts);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      if (parts.length === 1) return 0;
      const half = Math.floor(parts.length / 2);
      return (await this.destroyReadable(parts.slice(0, half))) + (await this.destroyReadable(parts.slice(half)));
    }
  }

  private async destroyRestored(parts: readonly ErasedPart[]): Promise<number> {
    const keys = await this.keys.open(parts.map(({ returnId }) => returnId));
    const restored = parts.filter((each) => isKeyRestored(keys, each));
    if (restored.length > 0) await this.transactions.run(SYSTEM, (tx) => recordRestoredKeys(tx, restored));
    let destroyed = 0;
    for (const each of parts) {
      const isGoneAgain = restored.includes(each) ? await this.destroyUnused(each) : each.isKeyBack;
      if (isGoneAgain && (await this.finish(each))) destroyed += 1;
    }
    return destroyed;
  }

  private async destroyUnused(erased: ErasedPart): Promise<boolean> {
    const replace = await this.keys.prepareChange(erased.returnId, (keys) => withRenewedKey(keys, erased.part));
    return this.transactions.run(SYSTEM, async (tx) => (await lockUnusedKey(tx, erased)) && replace());
  }

  private finish({ erasureId, caseRef, organisation, part, commitment }: ErasedPart): Promise<boolean> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      if (!(await recordKeyDestroyed(tx, erasureId, at))) return false;
      const detail = { erasureId, part, commitment, again: true };
      await recordAudit(tx, { action: 'person.erase', caller: { ...SYSTEM, organisation }, subject: caseRef, detail }, at);
      return true;
    });
  }
}
