import type { Facts } from '@safeguard/contracts';

/** What is on file of one kind. `stated`: only somebody's word; `adverse`: a finding against, not followed by a later favourable one. */
export type EvidenceState = 'holds' | 'stated' | 'adverse' | 'missing';

export interface EvidenceOnFile {
  /** `safeguard`: the one that asks, for notes that must name what they answer. */
  state(kind: string, safeguard: string | null): EvidenceState;
  /** Whether a finding of that kind stands against the return, whichever safeguard it names. */
  isAgainst(kind: string): boolean;
}

/**
 * How unknowns are read (docs/concepts/risk-review.md#safeguards). `record`: as they stand, cautiously. `optimistic`: every unknown fact
 * reassures and every missing evidence is there. `pending`: besides, everything that waits for somebody's act turned out well.
 */
export type Mode = 'record' | 'optimistic' | 'pending';

/** Everything a condition may look at. Data in; nothing is fetched while evaluating. */
export interface Reading {
  readonly mode: Mode;
  readonly facts: Facts;
  /** `c.<flag>` → yes, no or unknown. */
  readonly flags: Readonly<Record<string, string>>;
  readonly evidence: EvidenceOnFile;
  /** Whether services and deferred booleans count as there when a plain truth is asked for. */
  readonly servicesThere: boolean;
  /** Level of `c.D1` or `r.overall`; undefined = not known. */
  level(name: string): string | undefined;
}

/** Three-valued truth as a number, so that `and` is the lower and `or` the higher of two. */
export const NO = 0;
export const UNKNOWN = 1;
export const YES = 2;
export type Count = typeof NO | typeof UNKNOWN | typeof YES;
