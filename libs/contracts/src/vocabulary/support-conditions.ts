export const SUPPORT_CONDITIONS = [
  'arrival-by-day',
  'notice-48h',
  'interpreter-paid',
  'medicine-for-30-days',
  'escort-to-arrival-point',
] as const;
/** What a confirmation may depend on, coded: no free text that could tell of the person. */
export type SupportCondition = (typeof SUPPORT_CONDITIONS)[number];

/** Those that the authority has to meet: each is one of the last looks before departure (G-11). The others are about the hour. */
export const AUTHORITY_CONDITIONS = [
  'interpreter-paid',
  'medicine-for-30-days',
  'escort-to-arrival-point',
] as const satisfies readonly SupportCondition[];
export type AuthorityCondition = (typeof AUTHORITY_CONDITIONS)[number];

export const authorityConditionsAmong = (conditions: readonly string[]): AuthorityCondition[] =>
  AUTHORITY_CONDITIONS.filter((each) => conditions.includes(each));
