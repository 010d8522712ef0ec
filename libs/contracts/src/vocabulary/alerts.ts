import { REVIEW_ALERTS } from './alerts/review.js';
import { DECISION_ALERTS } from './alerts/decision.js';
import { TRAVEL_ALERTS } from './alerts/travel.js';
import { SUPPORT_ALERTS } from './alerts/support.js';
import { REFERRAL_ALERTS } from './alerts/referral.js';
import { OVERSIGHT_ALERTS } from './alerts/oversight.js';
import { SYSTEM_ALERTS } from './alerts/system.js';

export * from './alerts/declaration.js';

/**
 * Roles that look after one person. Users in these roles are notified only of cases to which they were invited. The role itself is not
 * enough.
 */
export const NOTIFIED_BY_INVITATION: readonly string[] = ['representative', 'guardian', 'counsellor'];

/** Roles that see their own authority's cases, and other cases by invitation. */
export const OWN_OR_INVITED: readonly string[] = ['identifier', 'assessor'];

/** The roles in which a user can be granted access to one case (docs/concepts/data-protection.md). */
export const INVITED_AS: readonly string[] = [...NOTIFIED_BY_INVITATION, ...OWN_OR_INVITED];

/**
 * The roles that also receive AL-16 when it reports a removal, because they can go to court. The alert's other causes may be recording
 * errors.
 */
export const REMOVAL_ALERT = { code: 'AL-16', reason: 'departed-outside', invited: ['representative', 'guardian'] } as const;

/** Roles that are notified only within the case's authority. All other roles are notified in any organisation. */
export const AUTHORITY_AUDIENCES: readonly string[] = ['officer', 'senior-officer', 'authority-head', 'dpo'];

/**
 * The alert catalogue (docs/reference/generated/alerts.md). Alert texts carry the code, case reference, country, due time and link, but
 * nothing about the person. The PURE annotations let the bundler leave the catalogue out of the console, which does not use it.
 */
export const ALERTS = /* @__PURE__ */ (() =>
  ({
    ...REVIEW_ALERTS,
    ...DECISION_ALERTS,
    ...TRAVEL_ALERTS,
    ...SUPPORT_ALERTS,
    ...REFERRAL_ALERTS,
    ...OVERSIGHT_ALERTS,
    ...SYSTEM_ALERTS,
  }) as const)();

export type AlertCode = keyof typeof ALERTS;
export const ALERT_CODES = /* @__PURE__ */ (Object.keys(ALERTS) as AlertCode[]).sort((a, b) => Number(a.slice(3)) - Number(b.slice(3)));

/**
 * After this many days without a sign-in, a user gets neither alerts nor cases, because they may have left without anyone reporting it. The
 * period is longer than a holiday.
 */
export const AWAY_AFTER_DAYS = 35;
