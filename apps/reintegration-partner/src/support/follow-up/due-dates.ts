import { addMonths, DAY_MS } from '@safeguard/contracts';
import type { Timers } from '../../catalogue/service-catalogue.js';

export interface PlannedFollowUp {
  readonly position: number;
  /** Months after arrival; 0 for the extra ones. */
  readonly month: number;
  readonly dueAt: Date;
  /** T-12: afterwards it is overdue. */
  readonly overdueAt: Date;
}

/**
 * The follow-up plan of T-11: 1, 3, 6, 12 months after arrival; 7 days and 2 months besides for `high`,
 * `critical` and children (`more`).
 */
export function followUpPlan(arrivedAt: Date, more: boolean, timers: Pick<Timers, 'followUps' | 'overdue'>): PlannedFollowUp[] {
  const { months, extraDays, extraMonths } = timers.followUps;
  const regular = months.map((month) => ({ month, dueAt: addMonths(arrivedAt, month) }));
  const extra = [
    ...extraDays.map((days) => ({ month: 0, dueAt: new Date(arrivedAt.getTime() + days * DAY_MS) })),
    ...extraMonths.map((month) => ({ month: 0, dueAt: addMonths(arrivedAt, month) })),
  ];
  return [...regular, ...(more ? extra : [])]
    .sort((a, b) => a.dueAt.getTime() - b.dueAt.getTime())
    .map(({ month, dueAt }, index) => ({
      position: index + 1,
      month,
      dueAt,
      overdueAt: overdueFrom(dueAt, timers),
    }));
}

/**
 * From when a visit may be reported: ten days early for each month after arrival, a month at most, and the extra ones three days (ours).
 * "All is well" on the day of arrival says nothing of the first month, the most dangerous one, and nobody would be missed in it.
 */
export function reportableFrom({ month, dueAt }: Pick<PlannedFollowUp, 'month' | 'dueAt'>): Date {
  const daysEarly = month === 0 ? 3 : Math.min(10 * month, 32);
  return new Date(dueAt.getTime() - daysEarly * DAY_MS);
}

/** T-12. */
export function overdueFrom(dueAt: Date, timers: Pick<Timers, 'overdue'>): Date {
  return new Date(dueAt.getTime() + timers.overdue.graceDays * DAY_MS);
}
