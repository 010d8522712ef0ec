import type { CaseSignature } from './case-signature.js';
import type { Subject } from './made-review.js';

export type RenewalCause = 'rulebook-changed' | 'profile-changed' | 'crisis-on-the-way' | 'expired';

/** A case whose newest review is no longer current, its row locked by whoever reviews it again. */
export interface Outdated extends Subject {
  /** What intake knows: an approval may rest on it. */
  readonly outcomeDigest: string;
  readonly endsOn: string;
  readonly dueOn: string;
  readonly signature: CaseSignature;
  /** Of its newest review. */
  readonly routeCrisis: string | null;
}

export type RevisionOfCase = Pick<Outdated, 'caseRef' | 'revision'>;
