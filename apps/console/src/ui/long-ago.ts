const MONTH_MS = 30 * 86_400_000;

/** Too far back to take for news without asking: in January people type last year. */
export const isLongAgo = (day: string): boolean => Date.now() - Date.parse(day) > MONTH_MS;
