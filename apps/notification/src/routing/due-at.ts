import { HOUR_MS, instantOf, localTime, nextDay } from '@safeguard/contracts';
import type { Notice } from '../text/notice.js';

/** Minutes of the day in the reader's time zone. The period spans midnight if `to` is before `from`. */
export interface QuietHours {
  readonly from: number;
  readonly to: number;
}

export const DIGESTS = ['immediate', 'hourly', 'daily'] as const;
export type DigestFrequency = (typeof DIGESTS)[number];

export interface DeliveryPreferences {
  readonly timeZone: string;
  readonly quiet: QuietHours | null;
  readonly digest: DigestFrequency;
}

export interface Timing {
  readonly at: Date;
  /** Whether the notice is collected into a digest. */
  readonly isCollected: boolean;
}

/** Daily digests are sent at the start of the working day. */
const DIGEST_MINUTE = 8 * 60;

/** Returns when a notice may be sent. Critical alerts and escalated high alerts are sent at once, whatever the user's preferences. */
export function timingOf({ kind, severity }: Pick<Notice, 'kind' | 'severity'>, at: Date, preferences: DeliveryPreferences): Timing {
  if (severity === 'critical' || (severity === 'high' && kind === 'escalated')) return { at, isCollected: false };
  if (preferences.digest === 'immediate') return { at: quietUntil(at, preferences) ?? at, isCollected: false };
  const due =
    preferences.digest === 'hourly' ? new Date((Math.floor(at.getTime() / HOUR_MS) + 1) * HOUR_MS) : nextMorning(at, preferences.timeZone);
  return { at: quietUntil(due, preferences) ?? due, isCollected: true };
}

function nextMorning(at: Date, timeZone: string): Date {
  const { day, minute } = localTime(at, timeZone);
  return instantOf({ day: minute < DIGEST_MINUTE ? day : nextDay(day), minute: DIGEST_MINUTE }, timeZone);
}

/** Returns the end of the quiet hours that contain `at`, or null outside quiet hours. */
export function quietUntil(at: Date, { timeZone, quiet }: Pick<DeliveryPreferences, 'timeZone' | 'quiet'>): Date | null {
  if (quiet === null || quiet.from === quiet.to) return null;
  const { day, minute } = localTime(at, timeZone);
  const isOverMidnight = quiet.to < quiet.from;
  const isQuiet = isOverMidnight ? minute >= quiet.from || minute < quiet.to : minute >= quiet.from && minute < quiet.to;
  if (!isQuiet) return null;
  return instantOf({ day: isOverMidnight && minute >= quiet.from ? nextDay(day) : day, minute: quiet.to }, timeZone);
}
