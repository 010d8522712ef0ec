import { dayIn, startOfDay } from '../mechanism/duration.js';

/** A quarter such as `2027-Q1`, or a year such as `2027`, in the mechanism's time zone. */
export interface Period {
  readonly name: string;
  readonly kind: 'quarter' | 'year';
  readonly from: Date;
  readonly before: Date;
  readonly timeZone: string;
}

/**
 * Returns the last four completed quarters and the last completed year. A service that was stopped for months still counts what it missed.
 */
export function completedPeriods(now: Date, timeZone: string): Period[] {
  const [year = 0, month = 0] = dayIn(now, timeZone).split('-').map(Number);
  const startOf = (quarter: number): Date =>
    startOfDay(`${String(Math.floor(quarter / 4))}-${String((quarter % 4) * 3 + 1).padStart(2, '0')}-01`, timeZone);
  const quarters = [1, 2, 3, 4].map((back): Period => {
    const quarter = year * 4 + Math.floor((month - 1) / 3) - back;
    const name = `${String(Math.floor(quarter / 4))}-Q${String((quarter % 4) + 1)}`;
    return { name, kind: 'quarter', from: startOf(quarter), before: startOf(quarter + 1), timeZone };
  });
  return [...quarters, { name: String(year - 1), kind: 'year', from: startOf((year - 1) * 4), before: startOf(year * 4), timeZone }];
}
