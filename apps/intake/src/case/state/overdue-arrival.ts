import { HOUR_MS, LATEST_ARRIVAL_HOURS } from '@safeguard/contracts';
import { dueAt } from '../time/timers.js';
import type { CaseSnapshot, LiveDeparture } from './case-snapshot.js';

/**
 * From when on nobody's word about somebody who left is itself an alarm (AL-17). The partner who awaits the person raises it at T-10. Intake
 * does so an hour later under the same key, whether or not the partner ever learned of the departure: that message may have been lost.
 */
export function silentFrom(departure: LiveDeparture): Date {
  return new Date(dueAt('T-10', expectedAt(departure)).getTime() + HOUR_MS);
}

export function expectedAt({ departedAt, scheduledArrivalAt }: LiveDeparture): Date {
  const latest = departedAt.getTime() + LATEST_ARRIVAL_HOURS * HOUR_MS;
  return new Date(Math.min((scheduledArrivalAt ?? departedAt).getTime(), latest));
}

/**
 * From when on a booked journey without a departure is an alarm (AL-17). She may have been put on it all the same, also against a halt or a
 * refusal, and then nobody awaits her and no T-10 runs.
 */
export function unrecordedFrom({ bookedArrivalAt, departure, closedAt }: CaseSnapshot): Date | null {
  return bookedArrivalAt === null || departure !== null || closedAt !== null ? null : new Date(bookedArrivalAt.getTime() + HOUR_MS);
}
