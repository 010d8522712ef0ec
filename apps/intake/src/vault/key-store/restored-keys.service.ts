import { Injectable } from '@nestjs/common';
import { InjectTransactions, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { keyCommitment, readCaseKeys, renewed } from '../identity-vault/case-keys.js';
import { isUnreadable, KeyStore } from './key-store.service.js';
import { erasedParts, lockUnusedKey, noteKeyGone, noteKeysBack } from './restored-keys.queries.js';
import type { ErasedPart } from './restored-keys.queries.js';

const PAGE = 200;

function isAmong(keys: ReadonlyMap<string, Buffer>, { returnId, part, commitment }: ErasedPart): boolean {
  const bytes = keys.get(returnId);
  const key = bytes === undefined ? null : readCaseKeys(bytes)[part];
  return key !== null && keyCommitment(returnId, key) === commitment;
}

/** A backup of the key store brings back keys of disclosures and health reports. No purge finds them: they lie with the key of their file. */
@Injectable()
export class RestoredKeys {
  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly keys: KeyStore,
    private readonly clock: Clock,
  ) {}

  /** Returns how many. One that has sealed something since goes with that, and its erasure is shown as unfinished until then. */
  async destroyAgain(): Promise<number> {
    let destroyed = 0;
    for (let after: string | undefined; ;) {
      const page = await this.transactions.run(SYSTEM, (tx) => erasedParts(tx, after, PAGE));
      if (page.length === 0) return destroyed;
      destroyed += await this.settleReadable(page);
      after = page.at(-1)?.erasureId;
    }
  }

  /** One damaged key must not keep the others alive. */
  private async settleReadable(parts: readonly ErasedPart[]): Promise<number> {
    try {
      return await this.settle(parts);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      if (parts.length === 1) return 0;
      const half = Math.floor(parts.length / 2);
      return (await this.settleReadable(parts.slice(0, half))) + (await this.settleReadable(parts.slice(half)));
    }
  }

  private async settle(parts: readonly ErasedPart[]): Promise<number> {
    const keys = await this.keys.open(parts.map(({ returnId }) => returnId));
    const back = parts.filter((each) => isAmong(keys, each));
    if (back.length > 0) await this.transactions.run(SYSTEM, (tx) => noteKeysBack(tx, back));
    let destroyed = 0;
    for (const each of parts) {
      const isGoneAgain = back.includes(each) ? await this.destroyUnused(each) : each.isKeyBack;
      if (isGoneAgain && (await this.finish(each))) destroyed += 1;
    }
    return destroyed;
  }

  private async destroyUnused(erased: ErasedPart): Promise<boolean> {
    const replace = await this.keys.prepareChange(erased.returnId, (keys) => renewed(keys, erased.part));
    return this.transactions.run(SYSTEM, async (tx) => (await lockUnusedKey(tx, erased)) && replace());
  }

  private finish({ erasureId, caseRef, organisation, part, commitment }: ErasedPart): Promise<boolean> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      if (!(await noteKeyGone(tx, erasureId, at))) return false;
      const detail = { erasureId, part, commitment, again: true };
      await recordAudit(tx, { action: 'person.erase', caller: { ...SYSTEM, organisation }, subject: caseRef, detail }, at);
      return true;
    });
  }
}
