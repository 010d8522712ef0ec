/** Cases whose reviews are outdated for the same cause. */
export type OutdatedGroup = { readonly cause: 'expired' | 'rulebook-changed' } | OutdatedPart;

/** A batch of the returns that a change of one country's profile affects. */
export interface OutdatedPart {
  readonly cause: 'profile-changed' | 'crisis-on-the-way';
  /** The profile version that the returns were compared with. */
  readonly version: number;
  readonly caseRefs: readonly string[];
}
