/** What a change would do to the open returns. Both counts are rounded up to fives, because an analyst sees no cases. */
export interface ChangeImpact {
  readonly changedReturns: number;
  /** null: intake did not answer. */
  readonly suspendedApprovals: number | null;
}

export const NO_IMPACT: ChangeImpact = { changedReturns: 0, suspendedApprovals: 0 };
