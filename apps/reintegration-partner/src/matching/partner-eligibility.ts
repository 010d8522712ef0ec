import { daysBetween } from '@safeguard/contracts';
import type { PartnerVetting } from './candidate.js';

/**
 * The conflicts of interest that concern the partner itself (docs/concepts/support.md). Kinship and similar conflicts are declared with
 * each confirmation.
 */
export const PARTNER_CONFLICTS = [
  'linked-to-traffickers',
  'police-border-or-removal-service',
  'paid-per-removal',
  'employer-creditor-landlord',
  'misconduct-inquiry',
] as const;
export type PartnerConflict = (typeof PARTNER_CONFLICTS)[number];

/** A conflict declaration is valid for a year (docs/concepts/support.md). */
export const DECLARATION_DAYS = 366;

/**
 * Returns why a partner may get no offers on `today` for support that begins by `until`; empty if it may. No rank outweighs these reasons.
 * Missing data counts against the partner.
 */
export function vettingBlockers(partner: PartnerVetting, today: string, until: string = today): string[] {
  const last = until > today ? until : today;
  const obstacles: string[] = [];
  const check = (holds: boolean, reason: string): void => {
    if (!holds) obstacles.push(reason);
  };
  const covers = (end: string | null): boolean => end !== null && end >= last;
  check(partner.status !== 'suspended', 'suspended');
  check(partner.status !== 'invited' && partner.vettingExpiresOn !== null, 'not-vetted');
  check(partner.vettingExpiresOn === null || covers(partner.vettingExpiresOn), 'vetting-expired');
  check(covers(partner.registrationExpiresOn), 'registration-expired');
  check(partner.codeOfConductOn !== null && partner.codeOfConductOn <= today, 'no-code-of-conduct');
  check(covers(partner.dataProtectionUntil), 'no-data-protection-agreement');
  check(partner.conflicts.length === 0, 'conflict-of-interest');
  const declared = partner.conflictDeclaredOn;
  check(declared !== null && declared <= today && daysBetween(declared, last) <= DECLARATION_DAYS, 'conflict-not-declared');
  return obstacles;
}

/** Whether the partner is excluded from all cases. Expired documents do not count as an exclusion. */
export const isExcludedPartner = ({ status, conflicts }: Pick<PartnerVetting, 'status' | 'conflicts'>): boolean =>
  status === 'suspended' || conflicts.length > 0;
