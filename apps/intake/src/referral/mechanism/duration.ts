import {
  addDays,
  addHours,
  addMonths,
  addWorkingDays,
  dayOf,
  instantOf,
  localTime,
  nextDay,
  startOf,
  weekdayOf,
} from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';

type Unit = 'h' | 'wd' | 'd' | 'm' | 'y';
export type Duration = `${number}${Unit}`;
export type VaryingDuration = Duration | { readonly default: Duration; readonly child?: Duration; readonly detained?: Duration };

export interface Circumstances {
  readonly isChild: boolean;
  readonly isDetained: boolean;
}

/** Detention takes precedence over age. */
export function durationFor(duration: VaryingDuration, { isChild, isDetained }: Circumstances): Duration {
  if (typeof duration === 'string') return duration;
  return (isDetained ? duration.detained : undefined) ?? (isChild ? duration.child : undefined) ?? duration.default;
}

const partsOf = (duration: Duration): [count: number, unit: Unit] => [Number.parseInt(duration, 10), duration.replace(/^\d+/, '') as Unit];

export const dayIn = (instant: Date, timeZone: string): string => localTime(instant, timeZone).day;

/** Where summer time skips midnight, the day starts at one o'clock. */
export function startOfDay(day: string, timeZone: string): Date {
  const midnight = instantOf({ day, minute: 0 }, timeZone);
  if (dayIn(midnight, timeZone) < day) return addHours(midnight, 1);
  // Where summer time ends at one o'clock, midnight occurs twice.
  const hourBefore = addHours(midnight, -1);
  return dayIn(hourBefore, timeZone) === day ? hourBefore : midnight;
}

/** The first instant after a local day. */
export const afterDay = (day: string, timeZone: string): Date => startOfDay(nextDay(day), timeZone);

/** The last instant of a period. Days, months and years leave out the starting day and include the whole last day. */
export function deadlineOf(start: Date, duration: Duration, calendar: OrganisationCalendar): Date {
  const [count, unit] = partsOf(duration);
  if (unit === 'h') return addHours(start, count);
  if (unit === 'wd') return addWorkingDays(start, count, calendar);
  const first = dayIn(start, calendar.timeZone);
  const last = unit === 'd' ? addDays(first, count) : dayOf(addMonths(startOf(first), unit === 'y' ? 12 * count : count));
  return new Date(afterDay(last, calendar.timeZone).getTime() - 1);
}

export const lastDayOf = (start: Date, duration: Duration, calendar: OrganisationCalendar): string =>
  dayIn(deadlineOf(start, duration, calendar), calendar.timeZone);

export const latestDay = (days: readonly string[]): string => days.reduce((latest, day) => (day > latest ? day : latest));

export function workingDayFrom(day: string, calendar: OrganisationCalendar): string {
  const isDayOff = calendar.weekend.includes(weekdayOf(day)) || calendar.holidays.includes(day);
  return isDayOff ? workingDayFrom(nextDay(day), calendar) : day;
}

const FEWEST_DAYS: Readonly<Record<Unit, number>> = { h: 1 / 24, wd: 1, d: 1, m: 28, y: 365 };

/** The fewest days that a duration can last, whenever it starts. */
export function shortestDays(duration: Duration): number {
  const [count, unit] = partsOf(duration);
  return count * FEWEST_DAYS[unit];
}
