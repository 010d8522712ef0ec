import { HOUR_MS } from '@safeguard/contracts';
import { roomFor } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';

const REMEMBERED = 20_000;
/** Entries an account may leave within an hour, one for each thing that was refused to it. */
const MOST_ENTRIES = 100;

/** What goes on record of one refusal. */
export interface Counted {
  /** How often within the hour. */
  readonly times: number;
  /** Of an account that tried too much to name each thing: how often it was refused anything. */
  readonly isSummary: boolean;
}

const isRound = (times: number): boolean => Number.isInteger(Math.log10(times));

/**
 * Keeps a flood of refused requests from filling a log that nobody can shorten: the first counts, then the tenth, the hundredth and so
 * on within an hour. Each replica counts for itself.
 */
export class Repetitions {
  private readonly counts = new LRUCache<string, number>({ ...roomFor(REMEMBERED), ttl: HOUR_MS, noUpdateTTL: true });
  /** Counts whose entry could not be written. */
  private readonly owed = new LRUCache<string, true>(roomFor(REMEMBERED));

  /** undefined for what is not worth an entry. `account` is refused `what`. */
  count(account: string, what: string): Counted | undefined {
    const key = `${account} ${what}`;
    const times = this.next(key);
    if (!this.owed.delete(key) && !isRound(times)) return undefined;
    const entries = this.next(account);
    if (entries <= MOST_ENTRIES) return { times, isSummary: false };
    return this.owed.delete(account) || isRound(entries) ? { times: entries, isSummary: true } : undefined;
  }

  /** The entry was not written: the next such refusal makes up for it, and it uses up none of the account's. */
  unrecorded(account: string, what: string, { isSummary }: Counted): void {
    this.owed.set(isSummary ? account : `${account} ${what}`, true);
    const entries = this.counts.get(account) ?? 0;
    if (!isSummary && entries > 0) this.counts.set(account, entries - 1);
  }

  private next(key: string): number {
    const times = (this.counts.get(key) ?? 0) + 1;
    this.counts.set(key, times);
    return times;
  }
}
