import { addWorkingDays, instantOf, localTime, nextDay, USUAL_CALENDAR } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import type { DecisionWeight } from '../../case/approval-rules/required-signatures.js';
import { matches, PROCESS_RULES } from '../../person/rules/process-rules.js';

/** T-08: working days between the notification of an approval and departure. SQL counterpart: `days_to_object`. */
export function objectionWindowWorkingDays(weight: Pick<DecisionWeight, 'level' | 'child' | 'lifted'>): number {
  const { usual, long, longFor } = PROCESS_RULES.objectionPeriod;
  return matches(longFor, weight) ? long : usual;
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
