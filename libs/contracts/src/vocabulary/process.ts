export const RETURN_STATES = [
  'draft',
  'closed',
  'withdrawn',
  'in-follow-up',
  'arrived',
  'departed',
  'departed-outside',
  'refused',
  'suspended',
  'approved',
  'under-review',
  'blocked',
  'awaiting-support',
  'ready-for-decision',
] as const;
/** States of a planned return (docs/concepts/lifecycle.md#states), derived by one pure function in intake. */
export type ReturnState = (typeof RETURN_STATES)[number];
/** Submitted, not ended, and nobody is on the way: what is decided, checked, chosen or lifted is so now or never. */
export const BEFORE_DEPARTURE = [
  'suspended',
  'approved',
  'under-review',
  'blocked',
  'awaiting-support',
  'ready-for-decision',
] as const satisfies readonly ReturnState[];

export const ROLES = [
  'officer',
  'senior-officer',
  'identifier',
  'partner-caseworker',
  'partner-coordinator',
  'partner-liaison',
  'monitor',
  'representative',
  'guardian',
  'counsellor',
  'analyst',
  'operator',
  'auditor',
  'dpo',
  'first-responder',
] as const;
/** Roles: docs/concepts/data-protection.md. */
export type Role = (typeof ROLES)[number];

/** Who works on support at the destination: a partner's own people, and liaisons, who speak for partners without an account. */
export const PARTNER_ROLES = ['partner-coordinator', 'partner-caseworker', 'partner-liaison'] as const satisfies readonly Role[];
/** Whom an alert calls inside one partner's organisation; a liaison is of none. */
export const PARTNER_DUTIES: readonly string[] = ['partner-coordinator', 'partner-caseworker', 'leg-contact'];

export const INDIVIDUAL_LEVELS = ['low', 'moderate', 'high', 'extreme'] as const;
export type IndividualLevel = (typeof INDIVIDUAL_LEVELS)[number];

export const DESTINATION_LEVELS = ['low', 'moderate', 'high', 'extreme', 'unknown'] as const;
export type DestinationLevel = (typeof DESTINATION_LEVELS)[number];

export const OVERALL_LEVELS = ['standard', 'elevated', 'high', 'critical'] as const;
export type OverallLevel = (typeof OVERALL_LEVELS)[number];

export const CHANNELS = ['account', 'link', 'phone', 'paper', 'in-person', 'api'] as const;
/** How an act reached the record. */
export type Channel = (typeof CHANNELS)[number];

/** No journey takes longer; an arrival that is said to be later is a slip of the pen, and nobody would miss the person for years (T-10). */
export const LONGEST_JOURNEY_HOURS = 72;

/** A diversion begins a journey anew. However many are recorded, T-10 counts no later than this after the departure. */
export const LATEST_ARRIVAL_HOURS = 2 * LONGEST_JOURNEY_HOURS;

/** T-14: so long is somebody looked for before her case may be closed as untraceable. */
export const SOUGHT_DAYS = 90;

export const DECLINE_REASONS = ['capacity', 'competence', 'conflict-of-interest', 'safety', 'funding', 'other'] as const;
/** See docs/concepts/support.md: a list, no free text on the person. */
export type DeclineReason = (typeof DECLINE_REASONS)[number];
