const DAY_MS = 86_400_000;
/** As behind a link: no wrong month or year is this near. */
const RECENT_DAYS = 14;

/** Whole days; NaN for what is no date yet. */
export const daysSince = (date: string): number => Math.floor((Date.now() - Date.parse(date)) / DAY_MS);

/** Too far back to take for news without asking: in January people type last year. */
export const isLongAgo = (day: string): boolean => daysSince(day) > RECENT_DAYS;
