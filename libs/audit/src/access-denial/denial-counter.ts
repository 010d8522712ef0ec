import { HOUR_MS } from '@safeguard/contracts';
import { lruCapacity } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';

const MAX_COUNTERS = 20_000;
/** The number of denial entries that one account may cause within an hour. */
const MAX_ENTRIES_PER_HOUR = 100;

/** What is logged about one denial. */
export interface DenialCount {
  /** The number of denials within the hour. */
  readonly times: number;
  /** True if the account exceeded the entry limit. `times` then counts its denials of any target. */
  readonly isSummary: boolean;
}

const isPowerOfTen = (times: number): boolean => Number.isInteger(Math.log10(times));

/**
 * Keeps a flood of denied requests from filling the append-only log. Within an hour, it logs the first denial, the tenth, the hundredth and
 * so on. Each replica counts separately.
 */
export class DenialCounter {
  private readonly counts = new LRUCache<string, number>({ ...lruCapacity(MAX_COUNTERS), ttl: HOUR_MS, noUpdateTTL: true });
  /** The counters whose entry could not be written. */
  private readonly unwritten = new LRUCache<string, true>(lruCapacity(MAX_COUNTERS));

  /** Counts a denial of `target` to `account`. Returns undefined if it needs no entry. */
  count(account: string, target: string): DenialCount | undefined {
    const key = `${account} ${target}`;
    const times = this.next(key);
    if (!this.unwritten.delete(key) && !isPowerOfTen(times)) return undefined;
    const entries = this.next(account);
    if (entries <= MAX_ENTRIES_PER_HOUR) return { times, isSummary: false };
    return this.unwritten.delete(account) || isPowerOfTen(entries) ? { times: entries, isSummary: true } : undefined;
  }

  /**
   * Marks an entry as not written. The next such denial is logged instead, and the failed entry does not count towards the account's limit.
   */
  markUnwritten(account: string, target: string, { isSummary }: DenialCount): void {
    this.unwritten.set(isSummary ? account : `${account} ${target}`, true);
    const entries = this.counts.get(account) ?? 0;
    if (!isSummary && entries > 0) this.counts.set(account, entries - 1);
  }

  private next(key: string): number {
    const times = (this.counts.get(key) ?? 0) + 1;
    this.counts.set(key, times);
    return times;
  }
}
