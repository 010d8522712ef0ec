import { addDays } from '../calendar.js';

/**
 * The maximum length of a travel window. It is limited because one confirmation covers every day of it, and capacity reserved for one
 * person is unavailable to others.
 */
export const LONGEST_WINDOW_DAYS = 56;

/** The longest period that partners are asked to cover: the longest travel window, extended to whole weeks from Monday to Sunday. */
export const LONGEST_COVER_DAYS = LONGEST_WINDOW_DAYS + 6;

export const lastDayAllowed = (earliest: string): string => addDays(earliest, LONGEST_WINDOW_DAYS);
