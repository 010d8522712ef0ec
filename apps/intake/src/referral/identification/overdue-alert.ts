import type { ReferralAlert } from '../file/referral-rule.js';

const isOverdueWork = ({ code, dueAt }: ReferralAlert): boolean => code === 'AL-52' && dueAt !== undefined;

/**
 * Merges all overdue work on a referral into one alert, which a new one replaces whenever the overdue work changes. It also replaces the
 * alert for the referral's arrival.
 */
export function withOneOverdueAlert(active: readonly ReferralAlert[]): readonly ReferralAlert[] {
  const overdue = active.filter(isOverdueWork);
  if (overdue.length === 0) return active;
  const times = overdue.map((alert) => Number(alert.dueAt));
  const subject = `overdue-${String(times.length)}-${Math.max(...times).toString(36)}`;
  const reasons = [...new Set(overdue.flatMap((alert) => alert.reasons ?? []))];
  return [{ code: 'AL-52', subject, dueAt: new Date(Math.min(...times)), reasons }, ...active.filter(({ code }) => code !== 'AL-52')];
}
