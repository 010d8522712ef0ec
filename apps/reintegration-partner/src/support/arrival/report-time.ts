import { MINUTE_MS } from '@safeguard/contracts';
import type { ArrivalCondition } from './arrival-condition.js';

interface Report {
  readonly condition: ArrivalCondition;
  readonly at: string;
  readonly handoverAccepted?: boolean;
}

interface AwaitedArrival {
  readonly state: string;
  readonly outside: boolean;
  readonly departedAt: Date;
  readonly handoverRefusedAt: Date | null;
}

/** Two organisations' clocks may differ by this much. A report dated further ahead is a mistake. */
const CLOCK_TOLERANCE_MS = 5 * MINUTE_MS;

export const isInFuture = (at: Date, now: Date): boolean => at.getTime() > now.getTime() + CLOCK_TOLERANCE_MS;

/** Dates an alarm now if its stated time is impossible. A phone's clock may be wrong, and a removal may be dated when it became known. */
export function datedForRecord<R extends Report>(
  { state, outside, departedAt, handoverRefusedAt }: AwaitedArrival,
  report: R,
  now: Date,
): R {
  const at = new Date(report.at);
  // Keeps the report's date, because dating it now would undo a handover refusal that came after it.
  if (report.condition === 'concern' && report.handoverAccepted === true && handoverRefusedAt !== null && at < handoverRefusedAt)
    return report;
  const isAlarm = report.condition !== 'safe' || report.handoverAccepted === false;
  // After a cancellation, a safe meeting is an alarm too, unless it may belong to an earlier journey.
  const isDatedNow = isInFuture(at, now) ? isAlarm || state === 'called-off' : isAlarm && outside && at < departedAt;
  return isDatedNow ? { ...report, at: now.toISOString() } : report;
}

/**
 * Whether the person was reported as not met at a time after their reported arrival. Differences under a minute are ignored, because typed
 * times have no seconds.
 */
export const isContradicted = (arrivedAt: Date | null, notMetAt: Date | null): boolean =>
  arrivedAt !== null && notMetAt !== null && notMetAt.getTime() - arrivedAt.getTime() >= MINUTE_MS;
