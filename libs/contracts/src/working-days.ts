import { instantOf, localTime, nextDay, weekdayOf } from './vocabulary/zone-time.js';

/** An organisation's time zone, weekend and holidays. */
export interface OrganisationCalendar {
  readonly timeZone: string;
  /** 1 Monday … 7 Sunday. */
  readonly weekend: readonly number[];
  readonly holidays: readonly string[];
}

/** The calendar of an organisation that has not configured one. */
export const DEFAULT_CALENDAR: OrganisationCalendar = { timeZone: 'UTC', weekend: [6, 7], holidays: [] };

/** Limits the search for a working day, so that it terminates for a calendar that has none. */
const MAX_DAYS_OFF = 366;

/**
 * Returns the same local time, `count` working days later. For the default calendar, it matches `add_working_days` in intake's database.
 */
export function addWorkingDays(instant: Date, count: number, calendar: OrganisationCalendar = DEFAULT_CALENDAR): Date {
  const start = localTime(instant, calendar.timeZone);
  let day = start.day;
  let daysOff = 0;
  for (let left = count; left > 0 && daysOff < MAX_DAYS_OFF;) {
    day = nextDay(day);
    if (calendar.weekend.includes(weekdayOf(day)) || calendar.holidays.includes(day)) daysOff += 1;
    else left -= 1;
  }
  const seconds = instant.getTime() % 60_000;
  return new Date(instantOf({ day, minute: start.minute }, calendar.timeZone).getTime() + seconds);
}
