import { addMonths, DAY_MS } from '@safeguard/contracts';
import type { Timers } from '../../catalogue/service-catalogue.js';

export interface PlannedFollowUp {
  readonly position: number;
  /** Months after arrival, or 0 for an extra visit. */
  readonly month: number;
  readonly dueAt: Date;
  /** The end of the grace period (T-12), after which the visit is overdue. */
  readonly overdueAt: Date;
}

/**
 * Plans visits 1, 3, 6 and 12 months after arrival (T-11). With `more`, for children and the levels `high` and `critical`, it adds visits
 * after 7 days and 2 months.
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
 * Returns the earliest time at which a visit may be reported. By project policy that is ten days early per month after arrival, at most a
 * month, and three days for extra visits. A report on arrival day would say nothing about the first, most dangerous month, and a
 * disappearance would go unnoticed.
 */
export function reportableFrom({ month, dueAt }: Pick<PlannedFollowUp, 'month' | 'dueAt'>): Date {
  const daysEarly = month === 0 ? 3 : Math.min(10 * month, 32);
  return new Date(dueAt.getTime() - daysEarly * DAY_MS);
}

/** Returns the end of a visit's grace period (T-12). */
export function overdueFrom(dueAt: Date, timers: Pick<Timers, 'overdue'>): Date {
  return new Date(dueAt.getTime() + timers.overdue.graceDays * DAY_MS);
}
