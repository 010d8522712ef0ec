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

/** Clocks of two organisations differ; a report from the future beyond this is a mistake. */
const CLOCK_TOLERANCE_MS = 5 * MINUTE_MS;

export const isInFuture = (at: Date, now: Date): boolean => at.getTime() > now.getTime() + CLOCK_TOLERANCE_MS;

/** An alarm counts as of now where its hour cannot be: a phone's clock may be wrong, and a removal be dated when it became known. */
export function datedForRecord<Said extends Report>(
  { state, outside, departedAt, handoverRefusedAt }: AwaitedArrival,
  said: Said,
  now: Date,
): Said {
  const at = new Date(said.at);
  // As of now it would undo a refusal that came after it.
  if (said.condition === 'concern' && said.handoverAccepted === true && handoverRefusedAt !== null && at < handoverRefusedAt) return said;
  const isAlarm = said.condition !== 'safe' || said.handoverAccepted === false;
  // After a call-off a safe meeting is an alarm too, unless it may be that of an earlier journey.
  const isOfNow = isInFuture(at, now) ? isAlarm || state === 'called-off' : isAlarm && outside && at < departedAt;
  return isOfNow ? { ...said, at: now.toISOString() } : said;
}

/** Whether nobody had come at an hour when she is said to have been there. A typed hour has no seconds. */
export const isContradicted = (arrivedAt: Date | null, notMetAt: Date | null): boolean =>
  arrivedAt !== null && notMetAt !== null && notMetAt.getTime() - arrivedAt.getTime() >= MINUTE_MS;
