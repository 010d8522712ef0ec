import { addDaysTo, addHours, HOUR_MS, LATEST_ARRIVAL_HOURS, SOUGHT_DAYS } from '@safeguard/contracts';
import type { Timers } from '../../catalogue/service-catalogue.js';

/** T-10 counts from the scheduled arrival; where none is known, from the departure. */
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

/** When the critical alarm calls again: without an arrival no visit is planned, and nothing else would ask after her. null: no more. */
export function dueAgain({ departedAt }: { readonly departedAt: Date }, at: Date): Date | null {
  const next = addDaysTo(at, AGAIN_DAYS);
  return next < addDaysTo(departedAt, SOUGHT_DAYS) ? next : null;
}

/** Alerts of an arrival: each is one of its own, or it would change nothing while the first is open, or taken on. */
export const arrivalKeys = (caseRef: string) => ({
  high: `AL-17:${caseRef}`,
  critical: `AL-17:${caseRef}:critical`,
  'not-met': `AL-17:${caseRef}:not-met`,
  'handover-refused': `AL-17:${caseRef}:handover-refused`,
  'met-too-early': `AL-17:${caseRef}:met-too-early`,
});

/** A flight lands early by minutes, and she is met after the border. */
const EARLY_MS = HOUR_MS;

/**
 * A confirmed arrival ends the watch over somebody on the way (AL-17, AL-36) and cannot be taken back, and a departure may be recorded
 * half a day before take-off. The hour of a removal outside clearance is hearsay.
 */
export const isTooEarly = (
  { outside, scheduledArrivalAt }: { readonly outside: boolean; readonly scheduledArrivalAt: Date | null },
  at: Date,
): boolean => !outside && scheduledArrivalAt !== null && at.getTime() < scheduledArrivalAt.getTime() - EARLY_MS;

/** That somebody was not met is undone only by a later word that she arrives later; not where it is not known which was first. */
export function isStillNotMet(
  { reportedAt }: { readonly reportedAt: Date | null },
  said: { readonly at: string; readonly scheduledArrivalAt: string | null } | undefined,
): boolean {
  if (reportedAt === null || said === undefined) return true;
  return reportedAt >= new Date(said.at) || reportedAt >= new Date(said.scheduledArrivalAt ?? said.at);
}
