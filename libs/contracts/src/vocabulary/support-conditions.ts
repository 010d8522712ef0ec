export const SUPPORT_CONDITIONS = [
  'arrival-by-day',
  'notice-48h',
  'interpreter-paid',
  'medicine-for-30-days',
  'escort-to-arrival-point',
] as const;
/** The conditions that a confirmation may have. They are coded, because free text could reveal something about the person. */
export type SupportCondition = (typeof SUPPORT_CONDITIONS)[number];

/** The conditions that the authority must meet, each of which is a pre-departure check (G-11). The others concern the arrival time. */
export const AUTHORITY_CONDITIONS = [
  'interpreter-paid',
  'medicine-for-30-days',
  'escort-to-arrival-point',
] as const satisfies readonly SupportCondition[];
export type AuthorityCondition = (typeof AUTHORITY_CONDITIONS)[number];

export const authorityConditionsAmong = (conditions: readonly string[]): AuthorityCondition[] =>
  AUTHORITY_CONDITIONS.filter((each) => conditions.includes(each));
