/**
 * The status of a person's earlier case, as far as it affects a later one. `suspended` also covers a case that ended with an open question.
 */
export const EARLIER_OUTCOMES = ['open', 'refused', 'suspended'] as const;
export type EarlierOutcome = (typeof EARLIER_OUTCOMES)[number];

/** Another case of the same person. It shows the case's existence, authority and status, but never its contents. */
export interface LinkedCase {
  readonly fileRef: string;
  readonly relation: 'earlier' | 'later';
  readonly authority: string;
  /** Null if the case belongs to another authority. */
  readonly caseRef: string | null;
  /** Null if the case ended without an open question, or the person has travelled. */
  readonly outcome: EarlierOutcome | null;
  /** An opaque token for the case's current open questions, which does not reveal them. */
  readonly questions: string;
  /** True if the case needs no further review for this return. */
  readonly named: boolean;
}

export interface ReviewedCase {
  readonly fileRef: string;
  readonly outcome: EarlierOutcome;
  /** The token as it was shown to the reviewer. */
  readonly questions: string;
}

/** Whether a review matches the case's current status. A review covers only what was shown, not later changes. */
export const isAsShown = (file: LinkedCase, named: ReviewedCase): boolean =>
  file.fileRef === named.fileRef && file.outcome === named.outcome && file.questions === named.questions;

/** Returns the linked cases that a review omits, or that have changed since they were shown. */
export function unreviewedCases(files: readonly LinkedCase[], named: readonly ReviewedCase[]): LinkedCase[] {
  return files.filter((file) => !file.named && !named.some((each) => isAsShown(file, each)));
}
