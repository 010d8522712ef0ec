const DAY_MS = 86_400_000;
/** Dates older than this need confirmation, here and on the evidence link pages. A wrong month or year always exceeds this limit. */
const RECENT_DAYS = 14;

/** Returns whole days, or NaN for an incomplete date. */
export const daysSince = (date: string): number => Math.floor((Date.now() - Date.parse(date)) / DAY_MS);

/** True if a date is old enough to need confirmation. In January, for example, people often type the previous year. */
export const isLongAgo = (day: string): boolean => daysSince(day) > RECENT_DAYS;
