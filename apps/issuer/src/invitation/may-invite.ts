import type { Role } from '@safeguard/contracts';

/** Roles of external users. All others are staff roles: they decide on a return, oversee it or run the system. */
export const INVITED_ROLES = ['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor'] as const;
export type InvitedRole = (typeof INVITED_ROLES)[number];

export const isStaffRole = (role: string): boolean => !(INVITED_ROLES as readonly string[]).includes(role);

/** Those who look after one person, and see that one case. */
const OF_ONE_CASE: readonly Role[] = ['representative', 'guardian', 'counsellor'];

/** Who may let whom in. An inviter's roles are looked at one by one, so that no account mixes what belongs apart. */
const MAY_GIVE: Readonly<Record<string, readonly Role[]>> = {
  operator: ['partner-coordinator'],
  'partner-coordinator': ['partner-coordinator', 'partner-caseworker'],
  officer: OF_ONE_CASE,
  'senior-officer': OF_ONE_CASE,
  identifier: OF_ONE_CASE,
};

export interface Inviter {
  readonly organisation: string;
  readonly roles: readonly string[];
}

export interface Wanted {
  readonly roles: readonly Role[];
  readonly organisation: string;
  readonly caseRef?: string | undefined;
  readonly referralId?: string | undefined;
}

export type InvitationRefusal =
  | 'role-not-yours-to-give'
  | 'one-role-for-a-case'
  | 'case-required'
  | 'case-not-expected'
  | 'own-organisation-only'
  | 'closed-organisation'
  | 'one-role-for-staff';

type StaffRoles = ReadonlyMap<string, readonly Role[]>;

function staffRefusal(inviter: Inviter, { roles, organisation, caseRef, referralId }: Wanted, staff: StaffRoles): InvitationRefusal | null {
  if (!inviter.roles.includes('operator') || !roles.every((role) => staff.get(organisation)?.includes(role)))
    return 'role-not-yours-to-give';
  if (roles.length > 1) return 'one-role-for-staff';
  return caseRef === undefined && referralId === undefined ? null : 'case-not-expected';
}

/**
 * Why this person may not send this invitation; null when they may. `closed`: organisations that have a directory of their own,
 * authorities first of all. Whoever is let into one of them would see its cases. `staff`: organisations whose staff sign in here.
 */
export function invitationRefusal(
  inviter: Inviter,
  wanted: Wanted,
  closed: { has(organisation: string): boolean },
  staff: StaffRoles = new Map(),
): InvitationRefusal | null {
  if (wanted.roles.some(isStaffRole)) return staffRefusal(inviter, wanted, staff);
  const by = inviter.roles.find((role) => wanted.roles.every((each) => MAY_GIVE[role]?.includes(each)));
  if (by === undefined) return 'role-not-yours-to-give';
  const isOfOneCase = wanted.roles.some((role) => OF_ONE_CASE.includes(role));
  if (isOfOneCase && wanted.roles.length > 1) return 'one-role-for-a-case';
  // An identifier invites to a referral, and an officer to a return.
  const [file, otherFile] = by === 'identifier' ? [wanted.referralId, wanted.caseRef] : [wanted.caseRef, wanted.referralId];
  if (isOfOneCase && file === undefined) return 'case-required';
  if (otherFile !== undefined || (!isOfOneCase && file !== undefined)) return 'case-not-expected';
  if (closed.has(wanted.organisation) || staff.has(wanted.organisation)) return 'closed-organisation';
  const isOwn = wanted.organisation === inviter.organisation;
  if (by === 'partner-coordinator') return isOwn ? null : 'own-organisation-only';
  return isOwn ? 'closed-organisation' : null;
}

/** Whether an account or invitation is this person's to see and to end: their organisation sent it, or they run its partner. Only operators manage staff. */
export function looksAfter(
  caller: Inviter,
  of: { readonly organisation: string; readonly invitedOrganisation: string; readonly roles: readonly string[] },
): boolean {
  if (caller.roles.includes('operator')) return true;
  if (of.roles.some(isStaffRole)) return false;
  if (of.invitedOrganisation === caller.organisation) return true;
  const isColleague = of.organisation === caller.organisation && !of.roles.some((role) => OF_ONE_CASE.includes(role as Role));
  return isColleague && caller.roles.includes('partner-coordinator');
}
