export const GOAL_AREAS = ['housing', 'income', 'education', 'health', 'psychosocial', 'family', 'legal', 'safety', 'other'] as const;
export const GOAL_ACTORS = ['person', 'partner', 'both', 'other'] as const;
export const GOAL_RESULTS = ['open', 'achieved', 'partly', 'dropped'] as const;
export const PLAN_FUNDERS = ['authority', 'donor'] as const;
export const PLAN_CLAIM_STATES = ['submitted', 'accepted', 'rejected', 'paid'] as const;
export const PLAN_ENDINGS = ['completed', 'declined', 'moved', 'lost-contact', 'died'] as const;

/** The tasks that a plan can wait for. The authority does the last three. Alerts about a plan give one of these tasks as their reason. */
export const PLAN_TASKS = [
  'plan',
  'goal',
  'budget-approval',
  'receipt',
  'claim-submission',
  'rejected-payments',
  'final-report',
  'report-approval',
  'claim-decision',
  'claim-payment',
  'funding-decision',
] as const;
export type PlanTask = (typeof PLAN_TASKS)[number];
