import { addDaysTo, addMonths, addWorkingDays, HOUR_MS } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import type { TimerCode } from '../../person/rules/process-rules.js';

/** When a timer that was started at `since` is due. */
export function dueAt(timer: TimerCode, since: Date): Date {
  const { after } = PROCESS_RULES.timers[timer];
  if ('hours' in after) return new Date(since.getTime() + after.hours * HOUR_MS);
  return 'days' in after ? addDaysTo(since, after.days) : addWorkingDays(since, after.workingDays);
}

/** T-11: the first follow-up is due sooner (`extra`) for `high`, `critical` and a child. */
export function firstFollowUpDueAt(arrivedAt: Date, extra: boolean): Date {
  return extra ? dueAt('T-11', arrivedAt) : addMonths(arrivedAt, PROCESS_RULES.firstFollowUp.months);
}

/** AL-25 warns this many days before evidence ends that ends before the planned date. */
export const EVIDENCE_WARNING_DAYS = PROCESS_RULES.alertLeadTimes.evidenceDays;
/** AL-05 warns this many days before the planned date while a safeguard is open. */
export const PLANNED_DATE_WARNING_DAYS = PROCESS_RULES.alertLeadTimes.plannedDateDays;
/** AL-10 is critical this close to the planned date. */
export const CRITICAL_BEFORE_TRAVEL_HOURS = PROCESS_RULES.alertLeadTimes.criticalHours;
