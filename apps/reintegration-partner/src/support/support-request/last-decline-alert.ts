import type { ServiceCode } from '@safeguard/contracts';
import type { SupportCase } from './support-case.js';
import { attentionCleared, attentionRaised } from './support-messages.js';

type Asked = Pick<SupportCase, 'caseRef' | 'authority' | 'need' | 'offers'>;

/**
 * Alerts the case's officers when a partner has declined and no other is left to ask, and clears that alert once one is. The alert about
 * the destination is not enough, because it names no case and is raised only once.
 */
export function lastDeclineAlerts({ caseRef, authority, need, offers }: Asked, nobodyFor: readonly ServiceCode[], at: Date): object[] {
  if (!offers.some(({ declineReason }) => declineReason !== null)) return [];
  const dedupeKey = `AL-09:declined:${caseRef}`;
  if (nobodyFor.length === 0) return [attentionCleared(dedupeKey, at)];
  const about = { caseRef, authority, country: need.country, audience: [{ role: 'officer', organisation: authority }] };
  return [attentionRaised({ ...about, code: 'AL-09', severity: 'high', dedupeKey, reasons: ['last-declined', ...nobodyFor] }, at)];
}
