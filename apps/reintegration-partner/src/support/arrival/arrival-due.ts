import { addDaysTo, addHours, HOUR_MS, LATEST_ARRIVAL_HOURS, SEARCH_PERIOD_DAYS } from '@safeguard/contracts';
import type { Timers } from '../../catalogue/service-catalogue.js';

/** The time to confirm an arrival (T-10) counts from the scheduled arrival, or from the departure if none is known. */
export function arrivalDue(
  departure: { readonly departedAt: Date; readonly scheduledArrivalAt: Date | null },
  warned: 0 | 1,
  timers: Timers['arrival'],
): Date {
  const latest = addHours(departure.departedAt, LATEST_ARRIVAL_HOURS);
  const from = departure.scheduledArrivalAt ?? departure.departedAt;
  return addHours(from < latest ? from : latest, warned === 0 ? timers.warnHours : timers.criticalHours);
}

const AGAIN_DAYS = 7;

/**
 * Returns when the critical alarm repeats, or null if it does not. Without an arrival no visit is planned, so nothing else would ask about
 * the person.
 */
export function dueAgain({ departedAt }: { readonly departedAt: Date }, at: Date): Date | null {
  const next = addDaysTo(at, AGAIN_DAYS);
  return next < addDaysTo(departedAt, SEARCH_PERIOD_DAYS) ? next : null;
}

/**
 * The dedupe keys of an arrival's alerts. Each alert has its own key, because a later alert would otherwise be ignored while the first is
 * open or acknowledged.
 */
export const arrivalKeys = (caseRef: string) => ({
  high: `AL-17:${caseRef}`,
  critical: `AL-17:${caseRef}:critical`,
  'not-met': `AL-17:${caseRef}:not-met`,
  'handover-refused': `AL-17:${caseRef}:handover-refused`,
  'met-too-early': `AL-17:${caseRef}:met-too-early`,
});

/** A flight lands early only by minutes, and the person is met after border control. */
const EARLY_MS = HOUR_MS;

/**
 * Whether a reported arrival is too early to be true. Confirming it would end the monitoring of the journey (AL-17, AL-36),
 * and a departure may be recorded half a day before take-off. Removals without clearance are exempt, because their time is hearsay.
 */
export const isTooEarly = (
  { outside, scheduledArrivalAt }: { readonly outside: boolean; readonly scheduledArrivalAt: Date | null },
  at: Date,
): boolean => !outside && scheduledArrivalAt !== null && at.getTime() < scheduledArrivalAt.getTime() - EARLY_MS;

/**
 * Whether a not-met report still applies. Only a later message that announces a later arrival cancels it. If the order is unknown, the
 * report still applies.
 */
export function isStillNotMet(
  { reportedAt }: { readonly reportedAt: Date | null },
  departure: { readonly at: string; readonly scheduledArrivalAt: string | null } | undefined,
): boolean {
  if (reportedAt === null || departure === undefined) return true;
  return reportedAt >= new Date(departure.at) || reportedAt >= new Date(departure.scheduledArrivalAt ?? departure.at);
}
