import { daysBetween } from '@safeguard/contracts';
import type { PartnerStanding } from './candidate.js';

/** See docs/concepts/support.md that is known of the partner itself; kinship and the like are declared with each confirmation. */
export const PARTNER_CONFLICTS = [
  'linked-to-traffickers',
  'police-border-or-removal-service',
  'paid-per-removal',
  'employer-creditor-landlord',
  'misconduct-inquiry',
] as const;
export type PartnerConflict = (typeof PARTNER_CONFLICTS)[number];

/** "Declared yearly" (docs/concepts/support.md). */
export const DECLARATION_DAYS = 366;

/**
 * Why a partner may not be offered anything on `today` for support that begins by `until`; empty = it may. No rank outweighs
 * one of these. What is not on record counts against the partner.
 */
export function partnerObstacles(partner: PartnerStanding, today: string, until: string = today): string[] {
  const last = until > today ? until : today;
  const obstacles: string[] = [];
  const refuse = (holds: boolean, reason: string): void => {
    if (!holds) obstacles.push(reason);
  };
  const covers = (end: string | null): boolean => end !== null && end >= last;
  refuse(partner.status !== 'suspended', 'suspended');
  refuse(partner.status !== 'invited' && partner.vettingExpiresOn !== null, 'not-vetted');
  refuse(partner.vettingExpiresOn === null || covers(partner.vettingExpiresOn), 'vetting-expired');
  refuse(covers(partner.registrationExpiresOn), 'registration-expired');
  refuse(partner.codeOfConductOn !== null && partner.codeOfConductOn <= today, 'no-code-of-conduct');
  refuse(covers(partner.dataProtectionUntil), 'no-data-protection-agreement');
  refuse(partner.conflicts.length === 0, 'conflict-of-interest');
  const declared = partner.conflictDeclaredOn;
  refuse(declared !== null && declared <= today && daysBetween(declared, last) <= DECLARATION_DAYS, 'conflict-not-declared');
  return obstacles;
}

/** From everybody, unlike one that has only run out of a paper. */
export const mustKeepAway = ({ status, conflicts }: Pick<PartnerStanding, 'status' | 'conflicts'>): boolean =>
  status === 'suspended' || conflicts.length > 0;
