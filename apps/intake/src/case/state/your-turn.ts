import type { Signer } from '../approval-rules/required-signatures.js';

/** Who has the next step of a case. */
export interface NextStep {
  /** A role, an issuer of evidence, `system` or `nobody`. */
  readonly turnOf: string;
  /** The responsible officer, or the deputy during an absence. Null if that person has no active account. */
  readonly actsInPerson: string | null;
  /**
   * Accounts that may not take the step because of a conflicting role. At least `actsInPerson` and the reader are checked for this list.
   */
  readonly barred: readonly string[];
}

/**
 * Returns whether this account must take the next step. An officer's step goes to the responsible officer of either grade, unless they are
 * barred. Any other step goes to everybody who has the role and is not barred.
 */
export function isTurnOf({ roles, userId }: Signer, { turnOf, actsInPerson, barred }: NextStep): boolean {
  if (turnOf === 'officer' && actsInPerson !== null && !barred.includes(actsInPerson)) return actsInPerson === userId;
  return roles.some((role) => role === turnOf) && !barred.includes(userId);
}
