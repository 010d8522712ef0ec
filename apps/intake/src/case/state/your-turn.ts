import type { Signing } from '../approval-rules/required-signatures.js';

/** Who has the next step of a case. */
export interface NextStep {
  /** A role, an issuer of evidence, `system` or `nobody`. */
  readonly turnOf: string;
  /** The responsible officer, or the deputy while that one is away; null where that is nobody who is at work. */
  readonly actsInPerson: string | null;
  /** Accounts that may not take it, because they stood on another side of the case: at least those of `actsInPerson` and the reader. */
  readonly barred: readonly string[];
}

/**
 * Whether it is this account that has to do something. What officers have to do is for whoever answers for the case, senior or not, unless
 * they may not; everything else for all who have the role and may.
 */
export function isTurnOf({ roles, userId }: Signing, { turnOf, actsInPerson, barred }: NextStep): boolean {
  if (turnOf === 'officer' && actsInPerson !== null && !barred.includes(actsInPerson)) return actsInPerson === userId;
  return roles.some((role) => role === turnOf) && !barred.includes(userId);
}
