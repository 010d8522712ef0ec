import { addDays, dayOf, MINUTE_MS, startOf } from '../calendar.js';

/** Wall clock of a time zone: `day` as YYYY-MM-DD, `minute` of the day. */
export interface LocalTime {
  readonly day: string;
  readonly minute: number;
}

const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(timeZone: string): Intl.DateTimeFormat {
  let format = formats.get(timeZone);
  if (format === undefined) {
    format = new Intl.DateTimeFormat('en-CA', { timeZone, hourCycle: 'h23', dateStyle: 'short', timeStyle: 'short' });
    formats.set(timeZone, format);
  }
  return format;
}

export function isTimeZone(name: string): boolean {
  try {
    formatOf(name);
    return true;
  } catch {
    return false;
  }
}

export function localTime(instant: Date, timeZone: string): LocalTime {
  // Asking the formatter takes a hundred times as long, and most deadlines are of organisations that have said nothing.
  if (timeZone === 'UTC') return { day: dayOf(instant), minute: instant.getUTCHours() * 60 + instant.getUTCMinutes() };
  const parts = formatOf(timeZone).formatToParts(instant);
  const part = (type: string): string => parts.find((each) => each.type === type)?.value ?? '0';
  return { day: `${part('year')}-${part('month')}-${part('day')}`, minute: Number(part('hour')) * 60 + Number(part('minute')) };
}

/** The instant at which the clock there shows this; in an hour that summer time leaves out, the moment after it. */
export function instantOf({ day, minute }: LocalTime, timeZone: string): Date {
  const asUtc = startOf(day).getTime() + minute * MINUTE_MS;
  let guess = asUtc;
  for (let round = 0; round < 2; round += 1) {
    const shown = localTime(new Date(guess), timeZone);
    guess += asUtc - (startOf(shown.day).getTime() + shown.minute * MINUTE_MS);
  }
  return new Date(guess);
}

export const nextDay = (day: string): string => addDays(day, 1);

/** 1 Monday … 7 Sunday. */
export const weekdayOf = (day: string): number => startOf(day).getUTCDay() || 7;
