/* Codes of a referral's justice records (docs/concepts/justice.md). */

export const LEGAL_AID_STATUSES = ['requested', 'granted', 'refused'] as const;
export const ADVICE_TOPICS = ['identification', 'residence', 'asylum', 'return', 'remedies', 'non-punishment', 'proceedings'] as const;
/** The lawyer's conclusion on remedies where no claim is recorded. */
export const REMEDY_FINDINGS = ['undecided', 'waived', 'none-available'] as const;

export const OFFENCE_CATEGORIES = ['immigration', 'documents', 'drugs', 'property', 'prostitution', 'begging', 'other'] as const;
export const OFFENCE_STATUSES = ['charged', 'convicted', 'fined', 'dropped', 'acquitted', 'cleared'] as const;
export const OFFENCE_REVIEWERS = ['prosecutor', 'lawyer'] as const;

/** `owed`: a credible complaint that nobody investigates yet. */
export const PROCEEDINGS_STAGES = ['none', 'owed', 'investigation', 'trial', 'concluded'] as const;
export const PROCEEDINGS_BODIES = ['prosecutor', 'court'] as const;
export const WITNESS_PROTECTION_STATUSES = ['needed', 'in-place', 'not-needed'] as const;

export const CLAIM_ROUTES = ['criminal', 'civil', 'labour', 'state-fund', 'assets'] as const;
export type ClaimRoute = (typeof CLAIM_ROUTES)[number];

/** Final states that end a claim without full payment. They need the representative's reasons. */
export const CLAIM_STATES_WITH_REASONS = ['dismissed-final', 'waived', 'time-barred', 'unrecoverable'] as const;
export const CLAIM_STATES = ['considered', 'lodged', 'awarded', 'dismissed', 'appealed', 'paid', ...CLAIM_STATES_WITH_REASONS] as const;
export type ClaimState = (typeof CLAIM_STATES)[number];
