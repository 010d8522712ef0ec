import { accountPseudonym, INVITED_AS, PARTNER_DUTIES, PARTNER_ROLES, NOTIFIED_BY_INVITATION } from '@safeguard/contracts';
import type { AlertCode } from '@safeguard/contracts';

/** One recipient: a role in all organisations or in one, or a single account in that role. */
export interface AudienceEntry {
  readonly role: string;
  readonly organisation?: string | undefined;
  readonly account?: string | undefined;
}

export interface Addressee {
  readonly userId: string;
  readonly roles: readonly string[];
  readonly organisation: string;
}

/**
 * Returns a tag such as `monitor`, `officer@authority-north` or `guardian@0123456789abcdef`. Roles and organisations never contain an @.
 */
export function tagOf({ role, organisation, account = organisation }: AudienceEntry): string {
  return account === undefined ? role : `${role}@${account}`;
}

/**
 * Returns every tag that addresses this account. Case-bound roles are addressed only by account, because any authority may invite anybody
 * into their organisations.
 */
export function tagsOf(who: Addressee): string[] {
  return who.roles.flatMap((role) => [
    ...(NOTIFIED_BY_INVITATION.includes(role) ? [] : [role, `${role}@${who.organisation}`]),
    ...(INVITED_AS.includes(role) ? [`${role}@${accountPseudonym(who)}`] : []),
  ]);
}

export function isAddressed(audience: readonly AudienceEntry[], who: Addressee): boolean {
  const tags = new Set(tagsOf(who));
  return audience.some((entry) => tags.has(tagOf(entry)));
}

/**
 * The alerts that a partner cannot resolve. A partner cannot stop a return after a suspension, a country event or withdrawn consent. Alerts
 * on lost support, a missed arrival and later danger or silence concern the partner itself.
 */
const BEYOND_PARTNERS: readonly AlertCode[] = ['AL-07', 'AL-08', 'AL-10', 'AL-15', 'AL-17', 'AL-19'];

/**
 * Also includes an overdue visit (AL-18). The visit is the partner's task, so the partner counts as reached, but only its report closes the
 * alert, not its acknowledgement.
 */
const isBeyondPartners = (code: AlertCode): boolean => BEYOND_PARTNERS.includes(code) || code === 'AL-18';

/**
 * For each alert code, the role whose action the alert may concern. The user who acted must not close the alert, but it does not name them,
 * so no user in that role may close it.
 */
const MAY_BE_ABOUT: Partial<Record<AlertCode, string>> = {
  'AL-14': 'senior-officer', // Made the disclosure to the country of origin.
  'AL-16': 'officer', // Made the record that the alert contradicts.
  'AL-21': 'senior-officer', // Recorded the death.
  'AL-23': 'operator', // Controls the database.
  'AL-30': 'monitor', // Used the emergency access.
  'AL-36': 'officer', // Carries out the return that must be halted.
  'AL-58': 'officer', // Sent the escort.
};

/** For each code, the roles that do not count when checking whether anybody was reached. */
export const ROLES_THAT_CANNOT_ACT: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(BEYOND_PARTNERS.map((code) => [code, [...PARTNER_ROLES, ...PARTNER_DUTIES]])),
  ...Object.fromEntries(Object.entries(MAY_BE_ABOUT).map(([code, role]) => [code, code === 'AL-16' ? [role, ...INVITED_AS] : [role]])),
};

/** Treats a liaison as a partner role, because a liaison only relays messages and can do no more than the partner. */
const isOfPartner = (role: string): boolean => PARTNER_ROLES.some((each) => each === role);

/**
 * These alerts tell a monitor what the authority has set aside, or that the person asks for help. A lawyer must not end them, because the
 * authority chooses whom it invites as lawyer.
 */
const FOR_OVERSIGHT: readonly string[] = ['AL-13', 'AL-37', 'AL-59', 'AL-87', 'AL-88'];

/**
 * Whether the user receives the alert but cannot resolve it. This applies to a user whom the alert may concern, a partner, a lawyer or an
 * external identifier.
 */
export function canOnlyNote(
  who: Addressee,
  {
    code,
    authority,
    audience,
  }: { readonly code: AlertCode; readonly authority: string | null; readonly audience: readonly AudienceEntry[] },
): boolean {
  // The user who stopped others from receiving alerts cannot resolve the resulting AL-34, which names their account.
  if (code === 'AL-34' && audience.some(({ account }) => account === accountPseudonym(who))) return true;
  // Only monitors may resolve a missing-person alert, because the authority and the partner may be why the person is missing.
  if (code === 'AL-17' && audience.some(({ role }) => role === 'monitor')) return !who.roles.includes('monitor');
  // Only a senior officer can answer a stop.
  if (code === 'AL-68') return who.roles.every((role) => role === 'officer');
  if (FOR_OVERSIGHT.includes(code)) return !who.roles.includes('monitor');
  if (who.roles.some((role) => role === MAY_BE_ABOUT[code])) return true;
  // Invited users cannot resolve AL-16 unless they are monitors, because the authority that removed the person chooses whom it invites.
  if (code === 'AL-16' && who.roles.some((role) => NOTIFIED_BY_INVITATION.includes(role))) return !who.roles.includes('monitor');
  const isOutside = authority !== null && authority !== who.organisation;
  return who.roles.every((role) => (isOfPartner(role) ? isBeyondPartners(code) : role === 'identifier' && isOutside));
}

/** Whether a subscription's messages reach an active member of that audience. */
export const reaches = (
  audience: readonly AudienceEntry[],
  to: Addressee & { readonly isAway: boolean; readonly isSwitchedOff: boolean },
): boolean => !to.isAway && !to.isSwitchedOff && isAddressed(audience, to);

/** Returns the recipients who can act on the alert, without those whom it may concern. */
export function audienceThatCanAct(alert: {
  readonly code: AlertCode;
  readonly audience: readonly AudienceEntry[];
}): readonly AudienceEntry[] {
  const { code, audience } = alert;
  return audience.filter(({ role }) => ROLES_THAT_CANNOT_ACT[code]?.includes(role) !== true);
}
