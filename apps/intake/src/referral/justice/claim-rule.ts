import { addDays } from '@safeguard/contracts';
import type { ReferralRule } from '../file/referral-rule.js';
import { startOfDay } from '../mechanism/duration.js';
import { claimsOf } from './claims.js';

const WARNING_DAYS = [90, 30, 7];

/**
 * Raises the limitation alert (AL-55) before an unlodged claim's limitation date. Each alert replaces the previous one. An open claim keeps
 * the referral open.
 */
export const claimRule: ReferralRule = (file) => {
  const claims = claimsOf(file);
  const alerts = claims.flatMap(({ claimId, state, limitationDate }) => {
    if (state !== 'considered' || limitationDate === null) return [];
    const before = (days: number): Date => startOfDay(addDays(limitationDate, -days), file.mechanism.description.timeZone);
    return WARNING_DAYS.map((days, index) => {
      const next = WARNING_DAYS[index + 1];
      return {
        code: 'AL-55' as const,
        subject: `${claimId.slice(-12)}-${addDays(limitationDate, -days)}`,
        from: before(days),
        ...(next !== undefined && { until: before(next) }),
        dueAt: before(0),
        reasons: ['limitation'],
      };
    });
  });
  return { alerts, closingBlocks: claims.some(({ isFinal }) => !isFinal) ? ['claim-open'] : [] };
};
