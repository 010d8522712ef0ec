import type { Outgoing } from '../channel/outgoing.js';
import type { FailureMeaning } from '../channel/send-failure.js';
import { URGENCY, urgencyOf } from './urgency.js';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
/** Growing waits between attempts; the last one repeats. */
const WAITS_MS: readonly number[] = [10 * SECOND, MINUTE, 5 * MINUTE, 15 * MINUTE, 60 * MINUTE, 4 * 60 * MINUTE];
/** About three days: then nobody expects it to arrive any more, and the delivery says so. */
const MOST_ATTEMPTS = 22;

const waitAfter = (failures: number): number => WAITS_MS[Math.min(failures, WAITS_MS.length) - 1] ?? MINUTE;

/** Urgent mail and text messages: every minute for an hour, then every quarter of an hour for three days. */
const URGENT_ATTEMPTS = { quick: 60, most: 60 + 3 * 24 * 4 };
/** A host that says it failed may send all the same, and be paid for each. */
const KEPT_FOR_HOST_MS = 7 * 24 * 60 * MINUTE;
/** Longer than greylisting or a restart takes. */
const UNHEARD_AFTER_MS = 15 * MINUTE;

export interface Attempted extends Pick<Outgoing, 'channel' | 'content' | 'createdAt'> {
  readonly attempts: number;
  /** How many of the earlier ones may have arrived. */
  readonly unanswered: number;
  /** Its receiver took nothing the last time. */
  readonly failing: boolean;
}

/** When to try again what has just failed; null: never. */
export function nextAttempt(
  { channel, content, attempts, unanswered, failing, createdAt }: Attempted,
  { of, isUnanswered = false, mayTakeOthers = false, retryAfterMs = 0 }: FailureMeaning,
  at: Date,
): Date | null {
  if (of === 'address') return null;
  // Each may be a copy, and paid for.
  if (isUnanswered) return unanswered + 1 >= MOST_ATTEMPTS ? null : new Date(at.getTime() + waitAfter(unanswered + 1));
  const isShared = channel !== 'webhook';
  const isUrgent = isShared && urgencyOf(content) !== URGENCY.usual;
  // Asking every minute whether a host is back must not use up what waits for it.
  const isProbe = isShared && of === 'host' && (failing || mayTakeOthers) && at.getTime() - createdAt.getTime() < KEPT_FOR_HOST_MS;
  if (!isProbe && attempts >= (isUrgent ? URGENT_ATTEMPTS.most : MOST_ATTEMPTS)) return null;
  const urgentWait = attempts < URGENT_ATTEMPTS.quick ? MINUTE : 15 * MINUTE;
  return new Date(at.getTime() + Math.max(retryAfterMs, Math.min(waitAfter(attempts), isUrgent ? urgentWait : Infinity)));
}

/** Whether nobody should count any more on what has just failed, though it is tried again. */
export function isInDoubt(
  { channel, content, attempts, createdAt }: Attempted,
  { of, isRefused = false }: FailureMeaning,
  at: Date,
): boolean {
  // A host that is away is one alert for operators, not one for every letter.
  if (channel === 'webhook' || (channel === 'letter' && of === 'host')) return false;
  // Nor does it send up what can wait, or the word of its own failure.
  if (of === 'host' && (content.kind === 'digest' || content.code === 'AL-28' || urgencyOf(content) === URGENCY.usual)) return false;
  return isRefused || (attempts > 1 && at.getTime() - createdAt.getTime() >= UNHEARD_AFTER_MS);
}

/**
 * A refused message casts doubt on a host that works only the first time, and never if it tells of such doubt. Else one bad mailbox would
 * raise AL-28 every hour: the mail to operators ends the failure, and the next attempt begins another.
 */
export function countsAgainstHost({ content, attempts, failing }: Attempted, { of }: FailureMeaning, tookOthers: boolean): boolean {
  if (of !== 'message') return of === 'host';
  const isNews = attempts === 1 && (content.kind === 'digest' || content.code !== 'AL-28');
  return !tookOthers && (failing || isNews);
}

/** A webhook that is back is found within the hour, however long it was away. */
const LONGEST_BLOCK_MS = 60 * MINUTE;

/** No receiver, and no delivery that was tried, is made to wait for so long by a clock that is right. */
export const BEYOND_ANY_WAIT_MS = { receiver: LONGEST_BLOCK_MS + MINUTE, delivery: Math.max(...WAITS_MS) + MINUTE };

/** A sender that has not said by then what became of its deliveries, or that it still has them, is taken for dead. */
export const LEASE_MS = 2 * MINUTE;

/** How long a receiver that failed so often is left alone; one that everybody shares, a minute at most. */
export const blockMs = (failures: number, isShared: boolean): number => Math.min(waitAfter(failures), isShared ? MINUTE : LONGEST_BLOCK_MS);

/** A receiver that takes nothing for so long is dead: somebody is told through another channel. */
export const DEAD_AFTER_MS = 60 * MINUTE;
/** A webhook that takes nothing for so long is switched off until its owner switches it on again. */
export const DISABLED_AFTER_MS = 3 * 24 * 60 * MINUTE;
