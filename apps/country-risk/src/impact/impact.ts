import type { OutcomeDifference } from './compare-outcomes.js';

export interface SafeguardImpact {
  readonly code: string;
  readonly gained: number;
  readonly lost: number;
  readonly changed: number;
}
/** What another rulebook does to some of the open returns. */
export interface ImpactPortion {
  readonly open: number;
  readonly affected: number;
  readonly safeguards: readonly SafeguardImpact[];
  readonly levels: Readonly<Record<string, number>>;
  /** The last reference of a full portion; null = there are no more. */
  readonly next: string | null;
}
/** What a rulebook would do to the open returns. */
export interface Impact {
  readonly inForce: string;
  readonly candidate: string;
  readonly open: number;
  readonly affected: number;
  /** Returns whose result differs in any way, such as a safeguard that is newly satisfied. An approval among them is suspended. */
  readonly changedResults: number;
  /** Reviews made to find out: cases that read alike under both rulebooks are judged once. */
  readonly judged: number;
  readonly safeguards: readonly SafeguardImpact[];
  /** `standard → high` and how many. */
  readonly levels: Readonly<Record<string, number>>;
  /** Returns with a different result in the order of their references: the first `limit` after the cursor. */
  readonly returns: readonly ({ readonly caseRef: string } & OutcomeDifference)[];
  /** The last reference of a full page; null = there are no more. */
  readonly next: string | null;
}
