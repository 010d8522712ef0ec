import { REFERRAL_ROLES } from '@safeguard/contracts';
import type { ReferralRole } from '@safeguard/contracts';

interface Account {
  readonly organisation: string;
  readonly roles: readonly string[];
}

/**
 * Returns the account's roles that count on a referral. Its counterpart is `referral_roles` in the database. Monitors, lawyers and
 * guardians must be independent of the keeper. A counsellor need not be, because some keepers run the shelters.
 */
export function rolesOnReferral({ organisation, roles }: Account, keeper: string, invitedAs: readonly string[]): ReferralRole[] {
  const isOwn = organisation === keeper;
  const counts = (role: ReferralRole): boolean => {
    if (role === 'monitor') return !isOwn;
    if (isOwn && role !== 'counsellor') return role === 'identifier' || role === 'dpo';
    return invitedAs.includes(role);
  };
  return REFERRAL_ROLES.filter((role) => roles.includes(role) && counts(role));
}
