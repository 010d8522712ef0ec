/**
 * The effect that a change would have on open returns. Both counts are rounded up to a multiple of five, because analysts may not see
 * cases.
 */
export interface ChangeImpact {
  readonly changedReturns: number;
  /** Null if intake did not reply. */
  readonly suspendedApprovals: number | null;
}

export const NO_IMPACT: ChangeImpact = { changedReturns: 0, suspendedApprovals: 0 };
