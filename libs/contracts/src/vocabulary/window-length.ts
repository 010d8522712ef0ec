import { addDays } from '../calendar.js';

/** From the first to the last day of travel: one promise covers them all, and what is kept free for one person is not there for another. */
export const LONGEST_WINDOW_DAYS = 56;

/** Partners are asked for whole weeks: from Monday to Sunday around the longest window. */
export const LONGEST_COVER_DAYS = LONGEST_WINDOW_DAYS + 6;

export const lastDayAllowed = (earliest: string): string => addDays(earliest, LONGEST_WINDOW_DAYS);
