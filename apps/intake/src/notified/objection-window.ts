import { addWorkingDays, instantOf, localTime, nextDay, USUAL_CALENDAR } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import type { DecisionWeight } from '../decision/required-signatures.js';

/** T-08 (ours; effective remedy, ECHR 13 and RD 13): working days between being told of an approval and departure. */
export const OBJECTION_WINDOW_WORKING_DAYS = { usual: 5, long: 10 } as const;

/** The long window goes with `high`, `critical`, a child and a lift. */
export function objectionWindowWorkingDays({ level, child, lifted }: Omit<DecisionWeight, 'refused'>): number {
  const long = child || lifted || level === 'high' || level === 'critical';
  return long ? OBJECTION_WINDOW_WORKING_DAYS.long : OBJECTION_WINDOW_WORKING_DAYS.usual;
}

export interface DaysToObject {
  /** The last of them, where the authority is. */
  readonly lastDay: string;
  /** When it is over: nobody travels before. */
  readonly end: Date;
}

/**
 * Whole working days of the authority after the day on which somebody was told. A calendar never makes them fewer than Monday to Friday do.
 * `end_of_days_to_object` of the database is its twin.
 */
export function daysToObject(toldAt: Date, workingDays: number, calendar: OrganisationCalendar): DaysToObject {
  const { timeZone } = calendar;
  const last = (counted: OrganisationCalendar): string => localTime(addWorkingDays(toldAt, workingDays, counted), timeZone).day;
  const [own, usual] = [last(calendar), last({ ...USUAL_CALENDAR, timeZone })];
  const lastDay = own > usual ? own : usual;
  return { lastDay, end: instantOf({ day: nextDay(lastDay), minute: 0 }, timeZone) };
}

/** What somebody was told does not come nearer, however it would be counted since. */
export const laterOf = (a: DaysToObject, b: DaysToObject): DaysToObject => ({
  lastDay: a.lastDay > b.lastDay ? a.lastDay : b.lastDay,
  end: a.end > b.end ? a.end : b.end,
});
