import { Injectable } from '@nestjs/common';
import type { ReviewedSafeguard } from '@safeguard/contracts';
import { roomFor } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import type { Verdict } from './made-review.js';
import { keep } from './renewal.js';

/** Two kilobytes each, and a fifth of one. Destinations that look alike to the rules share them. */
const VERDICTS_KEPT = 15_000;
const OUTCOMES_KEPT = 100_000;
const SAYINGS_KEPT = 5_000;

/** Verdicts of cases that read alike, as long as there is room. */
@Injectable()
export class VerdictStore {
  private readonly verdicts = new LRUCache<string, Verdict>(roomFor(VERDICTS_KEPT));
  private readonly outcomes = new LRUCache<string, string>(roomFor(OUTCOMES_KEPT));
  private readonly said = new LRUCache<string, ReviewedSafeguard>(roomFor(SAYINGS_KEPT));

  get(key: string): Verdict | undefined {
    return this.verdicts.get(key);
  }

  /** Digest of what comes out, known longer than the verdict itself. */
  outcomeOf(key: string): string | undefined {
    return this.outcomes.get(key);
  }

  /** Of a verdict that nobody will be told: what comes out is enough. */
  rememberOutcome(key: string, { outcomeDigest }: Verdict): void {
    this.outcomes.set(key, outcomeDigest);
  }

  remember(key: string, verdict: Verdict): Verdict {
    this.rememberOutcome(key, verdict);
    const kept = keep(verdict, (safeguard) => this.saidOnce(safeguard));
    this.verdicts.set(key, kept);
    return kept;
  }

  private saidOnce(safeguard: ReviewedSafeguard): ReviewedSafeguard {
    const saying = JSON.stringify(safeguard);
    const known = this.said.get(saying);
    if (known === undefined) this.said.set(saying, safeguard);
    return known ?? safeguard;
  }
}
