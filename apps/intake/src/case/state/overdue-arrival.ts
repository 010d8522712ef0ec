import { HOUR_MS, LATEST_ARRIVAL_HOURS } from '@safeguard/contracts';
import { dueAt } from '../time/timers.js';
import type { CaseSnapshot, ActiveDeparture } from './case-snapshot.js';

/**
 * Returns when a missing arrival report raises an alert (AL-17). The partner service raises it when the confirmation is overdue (T-10).
 * Intake raises it an hour later under the same key, in case the departure message never reached the partner.
 */
export function arrivalOverdueAt(departure: ActiveDeparture): Date {
  return new Date(dueAt('T-10', expectedArrivalAt(departure)).getTime() + HOUR_MS);
}

export function expectedArrivalAt({ departedAt, scheduledArrivalAt }: ActiveDeparture): Date {
  const latest = departedAt.getTime() + LATEST_ARRIVAL_HOURS * HOUR_MS;
  return new Date(Math.min((scheduledArrivalAt ?? departedAt).getTime(), latest));
}

/**
 * Returns when a booked journey without a recorded departure raises an alert (AL-17). The person may have been sent anyway, even despite a
 * hold or refusal. Nobody would then expect them, and the arrival timer (T-10) would not run.
 */
export function departureUnrecordedAt({ bookedArrivalAt, departure, closedAt }: CaseSnapshot): Date | null {
  return bookedArrivalAt === null || departure !== null || closedAt !== null ? null : new Date(bookedArrivalAt.getTime() + HOUR_MS);
}
