import { addDaysTo, addMonths, addWorkingDays, HOUR_MS, SOUGHT_DAYS } from '@safeguard/contracts';

interface TimerDeclaration {
  readonly what: string;
  /** Who runs it: each service runs the timers of what it owns (design 10, ruling 2). */
  readonly runBy: 'intake' | 'country-risk' | 'reintegration-partner' | 'notification' | 'fact';
  readonly after?: { readonly hours: number } | { readonly days: number } | { readonly workingDays: number };
  /** Second value: `critical`, reminder or long variant. */
  readonly then?: { readonly hours: number } | { readonly days: number } | { readonly workingDays: number };
  readonly months?: readonly number[];
}

/** Timers of domain reference 3.5, in its words. `fact`: not a clock but a fact that somebody records. */
export const TIMERS = {
  'T-01': { what: 'review after submit or revise', runBy: 'intake', after: { hours: 1 } },
  'T-02': { what: 'validity of a completed review', runBy: 'country-risk', after: { days: 30 } },
  'T-03': { what: 'new medical examination when unfit', runBy: 'intake', after: { days: 14 } },
  'T-04': { what: 'partner answer to an offer', runBy: 'reintegration-partner', after: { workingDays: 5 }, then: { workingDays: 3 } },
  'T-05': { what: 're-matching after loss of support', runBy: 'reintegration-partner', after: { workingDays: 1 } },
  'T-06': { what: 'second approval after the first', runBy: 'intake', after: { workingDays: 3 } },
  'T-07': { what: 'resolution of an objection', runBy: 'intake', after: { workingDays: 10 } },
  'T-08': {
    what: 'objection window between approval and departure',
    runBy: 'intake',
    after: { workingDays: 5 },
    then: { workingDays: 10 },
  },
  'T-09': { what: 'cooling-off after withdrawn consent', runBy: 'intake', after: { days: 30 } },
  'T-10': { what: 'arrival confirmation', runBy: 'reintegration-partner', after: { hours: 12 }, then: { hours: 24 } },
  'T-11': { what: 'follow-ups', runBy: 'reintegration-partner', after: { days: 7 }, months: [1, 3, 6, 12] },
  'T-12': { what: 'follow-up grace', runBy: 'reintegration-partner', after: { days: 10 } },
  'T-13': { what: 'decision time between full information and consent', runBy: 'fact', after: { days: 7 } },
  'T-14': { what: 'untraceable: closing after attempts', runBy: 'intake', after: { days: SOUGHT_DAYS } },
  'T-15': { what: 'recovery and reflection period', runBy: 'fact', after: { days: 30 } },
  'T-16': { what: 'approval expiry without departure', runBy: 'intake', after: { days: 30 } },
  'T-17': { what: 'voluntary departure period', runBy: 'fact', after: { days: 7 }, then: { days: 30 } },
  'T-18': { what: 'alert acknowledgement', runBy: 'notification' },
} as const satisfies Record<`T-${string}`, TimerDeclaration>;

export type TimerCode = keyof typeof TIMERS;

/** When a timer that was started at `since` is due. */
export function dueAt(timer: TimerCode, since: Date, variant: 'after' | 'then' = 'after'): Date {
  const declaration: TimerDeclaration = TIMERS[timer];
  const length = declaration[variant];
  if (length === undefined) throw new Error(`${timer} has no ${variant}`);
  if ('hours' in length) return new Date(since.getTime() + length.hours * HOUR_MS);
  return 'days' in length ? addDaysTo(since, length.days) : addWorkingDays(since, length.workingDays);
}

/** T-11: the first follow-up is due a week after arrival for `high`, `critical` and a child, else after a month. */
export function firstFollowUpDueAt(arrivedAt: Date, extra: boolean): Date {
  return extra ? dueAt('T-11', arrivedAt) : addMonths(arrivedAt, TIMERS['T-11'].months[0]);
}

/** AL-25 warns this many days before evidence ends that ends before the planned date. */
export const EVIDENCE_WARNING_DAYS = 14;
/** AL-05 warns this many days before the planned date while a safeguard is open. */
export const PLANNED_DATE_WARNING_DAYS = 7;
/** AL-10 is critical this close to the planned date. */
export const CRITICAL_BEFORE_TRAVEL_HOURS = 72;
