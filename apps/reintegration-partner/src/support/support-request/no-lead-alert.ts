import type { FollowedCase } from '../follow-up/followed-case.js';
import type { LeadChange, Step } from './case-effects.js';
import { noLeadKey, attentionCleared, attentionRaised } from './support-messages.js';

/**
 * Raises an alert when a departed person's partner is excluded and no other has taken over, even if lost support was reported earlier. It
 * is skipped if the loss is being reported at the same time.
 */
export function noLeadAlerts(steps: readonly Step[], lost: readonly string[], handed: readonly LeadChange[], at: Date): object[] {
  return handed.flatMap(({ caseRef, from, to }) => {
    if (to !== null) return from === null ? [attentionCleared(noLeadKey(caseRef), at)] : [];
    const of = steps.find((step) => step.of.caseRef === caseRef)?.of;
    if (of === undefined || (lost.includes(caseRef) && !of.supportLost)) return [];
    return [noLeadAlarm({ caseRef, authority: of.authority, country: of.need.country }, at)];
  });
}

export function noLeadAlarm({ caseRef, authority, country }: Pick<FollowedCase, 'caseRef' | 'authority' | 'country'>, at: Date): object {
  const audience = [{ role: 'officer', organisation: authority }, { role: 'monitor' }];
  const about = { caseRef, authority, country, audience, reasons: ['no-lead-partner'] };
  return attentionRaised({ code: 'AL-10', severity: 'critical', dedupeKey: noLeadKey(caseRef), ...about }, at);
}
