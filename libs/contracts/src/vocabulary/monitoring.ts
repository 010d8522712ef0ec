/** The phases of a removal that a monitor's report covers, in their order. */
export const JOURNEY_PHASES = ['pick-up', 'waiting', 'boarding', 'travel', 'handover'] as const;
/** `after-return` is the monitor's own check on the partner, and stays out of the report. */
export const OBSERVATION_PHASES = [...JOURNEY_PHASES, 'aborted', 'after-return'] as const;
export type ObservationPhase = (typeof OBSERVATION_PHASES)[number];

export const OBSERVATION_TOPICS = [
  'information',
  'interpreter',
  'lawyer',
  'health',
  'children',
  'force',
  'restraint',
  'property',
  'complaints',
  'last-check',
  'support',
] as const;
export const OBSERVATION_FINDINGS = ['met', 'not-met', 'serious'] as const;
export const OBSERVATION_SOURCES = ['seen', 'told'] as const;
export const RESTRAINT_KINDS = ['handcuffs', 'body-belt', 'leg-restraints', 'physical-hold', 'other'] as const;

export const RECOMMENDATION_ANSWERS = ['accepted', 'partly', 'rejected'] as const;
export const RECOMMENDATION_OUTCOMES = ['implemented', 'not-implemented', 'withdrawn'] as const;
export const RECOMMENDATION_STATES = ['draft', 'open', ...RECOMMENDATION_ANSWERS, ...RECOMMENDATION_OUTCOMES] as const;
export type RecommendationState = (typeof RECOMMENDATION_STATES)[number];

/** Distinguishes a monitor's overdue report from the other causes of AL-64. */
export const MISSION_REPORT_REASON = 'mission-report';
