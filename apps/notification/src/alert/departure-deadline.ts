import { HOUR_MS } from '@safeguard/contracts';
import type { AlertWrite } from './alert-write.js';

/** Returns the last moment for a first acknowledgement. It leaves an hour for the escalation, or half of the time if that is less. */
export const lastMomentBefore = (departsAt: Date, now: Date): Date =>
  new Date(Math.max(departsAt.getTime() - HOUR_MS, (now.getTime() + departsAt.getTime()) / 2));

export const noLaterThan = (deadline: Date | null, limit: Date | undefined): Date | null =>
  deadline !== null && limit !== undefined && limit < deadline ? limit : deadline;

/** A partner's time to delete data is the only deadline of a case that does not concern its departure. */
export const DUE_REGARDLESS_OF_DEPARTURE = 'AL-15';

/** Moves an alert's deadlines before the departure that is booked for its case. */
export function dueBeforeDeparture(row: AlertWrite, departsAt: Date | undefined, now: Date): AlertWrite {
  if (departsAt === undefined) return row;
  const isDueLater = row.dueAt !== null && row.code !== DUE_REGARDLESS_OF_DEPARTURE && new Date(row.dueAt) > departsAt;
  const acknowledgeBy = noLaterThan(row.acknowledgeBy, lastMomentBefore(departsAt, now));
  return { ...row, acknowledgeBy, dueAt: isDueLater ? departsAt.toISOString() : row.dueAt };
}
