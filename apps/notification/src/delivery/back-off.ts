import type { Outgoing } from '../channel/outgoing.js';
import type { FailureMeaning } from '../channel/send-failure.js';
import { URGENCY, urgencyOf } from './urgency.js';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
/** Growing waits between attempts; the last one repeats. */
const WAITS_MS: readonly number[] = [10 * SECOND, MINUTE, 5 * MINUTE, 15 * MINUTE, 60 * MINUTE, 4 * 60 * MINUTE];
/** These attempts take about three days. After that the delivery is marked as failed. */
const MAX_ATTEMPTS = 22;

const waitAfter = (failures: number): number => WAITS_MS[Math.min(failures, WAITS_MS.length) - 1] ?? MINUTE;

/** Urgent mail and text messages are retried every minute for an hour, then every 15 minutes for three days. */
const URGENT_ATTEMPTS = { quick: 60, most: 60 + 3 * 24 * 4 };
/** Limits how long a delivery waits for a failing host. A host that reports a failure may still send, and charge for, each attempt. */
const KEPT_FOR_HOST_MS = 7 * 24 * 60 * MINUTE;
/** After this time a failing delivery is presumed undelivered. It is longer than greylisting or a restart takes. */
const PRESUMED_UNDELIVERED_AFTER_MS = 15 * MINUTE;

export interface AttemptedDelivery extends Pick<Outgoing, 'channel' | 'content' | 'createdAt'> {
  readonly attempts: number;
  /** The number of earlier attempts that may have arrived. */
  readonly unanswered: number;
  /** Whether its receiver's last attempt failed. */
  readonly failing: boolean;
}

/** Returns when to retry a delivery that has just failed, or null to give up. */
export function nextAttempt(
  { channel, content, attempts, unanswered, failing, createdAt }: AttemptedDelivery,
  { of, isUnanswered = false, mayTakeOthers = false, retryAfterMs = 0 }: FailureMeaning,
  at: Date,
): Date | null {
  if (of === 'address') return null;
  // Backs off and limits retries of a message that may have arrived, because each retry may be a duplicate that is charged for.
  if (isUnanswered) return unanswered + 1 >= MAX_ATTEMPTS ? null : new Date(at.getTime() + waitAfter(unanswered + 1));
  const isShared = channel !== 'webhook';
  const isUrgent = isShared && urgencyOf(content) !== URGENCY.usual;
  // Probing a failing host every minute must not use up the attempts of the waiting deliveries.
  const isProbe = isShared && of === 'host' && (failing || mayTakeOthers) && at.getTime() - createdAt.getTime() < KEPT_FOR_HOST_MS;
  if (!isProbe && attempts >= (isUrgent ? URGENT_ATTEMPTS.most : MAX_ATTEMPTS)) return null;
  const urgentWait = attempts < URGENT_ATTEMPTS.quick ? MINUTE : 15 * MINUTE;
  return new Date(at.getTime() + Math.max(retryAfterMs, Math.min(waitAfter(attempts), isUrgent ? urgentWait : Infinity)));
}

/** Whether a delivery that has just failed should be presumed undelivered, although it is still retried. */
export function isPresumedUndelivered(
  { channel, content, attempts, createdAt }: AttemptedDelivery,
  { of, isRefused = false }: FailureMeaning,
  at: Date,
): boolean {
  // An unavailable host raises one alert for operators, not one for every letter.
  if (channel === 'webhook' || (channel === 'letter' && of === 'host')) return false;
  // An unavailable host also does not escalate non-urgent alerts, or the alert about its own failure (AL-28).
  if (of === 'host' && (content.kind === 'digest' || content.code === 'AL-28' || urgencyOf(content) === URGENCY.usual)) return false;
  return isRefused || (attempts > 1 && at.getTime() - createdAt.getTime() >= PRESUMED_UNDELIVERED_AFTER_MS);
}

/**
 * A refused message counts against a working host only on its first attempt, and never if it is a channel failure alert (AL-28). Otherwise
 * one bad mailbox would raise AL-28 every hour: the mail to operators ends the failure, and the next retry starts another.
 */
export function countsAgainstHost(
  { content, attempts, failing }: AttemptedDelivery,
  { of }: FailureMeaning,
  acceptedOthers: boolean,
): boolean {
  if (of !== 'message') return of === 'host';
  const isFirstRefusal = attempts === 1 && (content.kind === 'digest' || content.code !== 'AL-28');
  return !acceptedOthers && (failing || isFirstRefusal);
}

/** The longest pause for a failing webhook, so that its recovery is noticed within an hour, however long it was down. */
const LONGEST_BLOCK_MS = 60 * MINUTE;

/** With a correct clock, no receiver and no attempted delivery ever waits this long. */
export const IMPOSSIBLE_WAIT_MS = { receiver: LONGEST_BLOCK_MS + MINUTE, delivery: Math.max(...WAITS_MS) + MINUTE };

/** A sender that neither settles nor renews its deliveries within this time is presumed dead. */
export const LEASE_MS = 2 * MINUTE;

/** Returns how long to pause a receiver after this many failures. A shared receiver pauses for a minute at most. */
export const blockMs = (failures: number, isShared: boolean): number => Math.min(waitAfter(failures), isShared ? MINUTE : LONGEST_BLOCK_MS);

/** A receiver that accepts nothing for this long is reported through another channel. */
export const DEAD_AFTER_MS = 60 * MINUTE;
/** A webhook that accepts nothing for this long is disabled until its owner enables it again. */
export const DISABLED_AFTER_MS = 3 * 24 * 60 * MINUTE;
