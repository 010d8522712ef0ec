import { Injectable } from '@nestjs/common';
import type { ReviewedSafeguard } from '@safeguard/contracts';
import { lruCapacity } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import type { Verdict } from './made-review.js';
import { withoutTrace } from './renewal.js';

/** A verdict takes about 2 kB and an outcome about 200 bytes. Destinations that are equivalent for the rules share entries. */
const MAX_VERDICTS = 15_000;
const MAX_OUTCOMES = 100_000;
const MAX_INTERNED = 5_000;

/** A bounded cache of the verdicts that equivalent cases share. */
@Injectable()
export class VerdictStore {
  private readonly verdicts = new LRUCache<string, Verdict>(lruCapacity(MAX_VERDICTS));
  private readonly outcomes = new LRUCache<string, string>(lruCapacity(MAX_OUTCOMES));
  private readonly interned = new LRUCache<string, ReviewedSafeguard>(lruCapacity(MAX_INTERNED));

  get(key: string): Verdict | undefined {
    return this.verdicts.get(key);
  }

  /** Returns the outcome digest, which is cached for longer than the verdict itself. */
  outcomeOf(key: string): string | undefined {
    return this.outcomes.get(key);
  }

  /** Caches only the outcome, which is enough for a verdict that will not be published. */
  rememberOutcome(key: string, { outcomeDigest }: Verdict): void {
    this.outcomes.set(key, outcomeDigest);
  }

  remember(key: string, verdict: Verdict): Verdict {
    this.rememberOutcome(key, verdict);
    const kept = withoutTrace(verdict, (safeguard) => this.intern(safeguard));
    this.verdicts.set(key, kept);
    return kept;
  }

  private intern(safeguard: ReviewedSafeguard): ReviewedSafeguard {
    const serialised = JSON.stringify(safeguard);
    const known = this.interned.get(serialised);
    if (known === undefined) this.interned.set(serialised, safeguard);
    return known ?? safeguard;
  }
}
