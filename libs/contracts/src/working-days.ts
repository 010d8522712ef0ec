import { instantOf, localTime, nextDay, weekdayOf } from './vocabulary/zone-time.js';

/** When an organisation works; days off are its holidays. */
export interface OrganisationCalendar {
  readonly timeZone: string;
  /** 1 Monday … 7 Sunday. */
  readonly weekend: readonly number[];
  readonly holidays: readonly string[];
}

/** Of an organisation that has said nothing. */
export const USUAL_CALENDAR: OrganisationCalendar = { timeZone: 'UTC', weekend: [6, 7], holidays: [] };

/** A year without a working day is no calendar, and must not keep us counting. */
const MOST_DAYS_OFF = 366;

/** Same time of day on the organisation's clock, `count` working days later. In the usual calendar, `add_working_days` of intake's database is its twin. */
export function addWorkingDays(instant: Date, count: number, calendar: OrganisationCalendar = USUAL_CALENDAR): Date {
  const start = localTime(instant, calendar.timeZone);
  let day = start.day;
  let daysOff = 0;
  for (let left = count; left > 0 && daysOff < MOST_DAYS_OFF;) {
    day = nextDay(day);
    if (calendar.weekend.includes(weekdayOf(day)) || calendar.holidays.includes(day)) daysOff += 1;
    else left -= 1;
  }
  const seconds = instant.getTime() % 60_000;
  return new Date(instantOf({ day, minute: start.minute }, calendar.timeZone).getTime() + seconds);
}
