import { HOUR_MS, instantOf, localTime, nextDay } from '@safeguard/contracts';
import type { Notice } from '../text/notice.js';

/** Minutes of the day on the reader's clock; over midnight when `to` is before `from`. */
export interface QuietHours {
  readonly from: number;
  readonly to: number;
}

export const DIGESTS = ['immediate', 'hourly', 'daily'] as const;
export type DigestRhythm = (typeof DIGESTS)[number];

export interface Wishes {
  readonly timeZone: string;
  readonly quiet: QuietHours | null;
  readonly digest: DigestRhythm;
}

export interface Timing {
  readonly at: Date;
  /** Sent together with what else is due then. */
  readonly isCollected: boolean;
}

/** Daily digests come when a working day begins. */
const DIGEST_MINUTE = 8 * 60;

/** When something may be told. What is critical, or high and not taken on in time, is told now, whatever was asked for. */
export function timingOf({ kind, severity }: Pick<Notice, 'kind' | 'severity'>, at: Date, wishes: Wishes): Timing {
  if (severity === 'critical' || (severity === 'high' && kind === 'escalated')) return { at, isCollected: false };
  if (wishes.digest === 'immediate') return { at: quietUntil(at, wishes) ?? at, isCollected: false };
  const due = wishes.digest === 'hourly' ? new Date((Math.floor(at.getTime() / HOUR_MS) + 1) * HOUR_MS) : nextMorning(at, wishes.timeZone);
  return { at: quietUntil(due, wishes) ?? due, isCollected: true };
}

function nextMorning(at: Date, timeZone: string): Date {
  const { day, minute } = localTime(at, timeZone);
  return instantOf({ day: minute < DIGEST_MINUTE ? day : nextDay(day), minute: DIGEST_MINUTE }, timeZone);
}

/** The end of the quiet hours that `at` lies in; null outside of them. */
export function quietUntil(at: Date, { timeZone, quiet }: Pick<Wishes, 'timeZone' | 'quiet'>): Date | null {
  if (quiet === null || quiet.from === quiet.to) return null;
  const { day, minute } = localTime(at, timeZone);
  const isOverMidnight = quiet.to < quiet.from;
  const isQuiet = isOverMidnight ? minute >= quiet.from || minute < quiet.to : minute >= quiet.from && minute < quiet.to;
  if (!isQuiet) return null;
  return instantOf({ day: isOverMidnight && minute >= quiet.from ? nextDay(day) : day, minute: quiet.to }, timeZone);
}
