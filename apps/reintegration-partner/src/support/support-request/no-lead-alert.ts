import type { FollowedCase } from '../follow-up/followed-case.js';
import type { HandedOver, Step } from './case-effects.js';
import { aloneKey, attentionCleared, attentionRaised } from './support-messages.js';

/**
 * Somebody abroad whose partner must not come near them any more has nobody until another one takes over: people are told, also those
 * who know already that support was lost. Not where that loss is told at this moment.
 */
export function noLeadAlerts(steps: readonly Step[], lost: readonly string[], handed: readonly HandedOver[], at: Date): object[] {
  return handed.flatMap(({ caseRef, from, to }) => {
    if (to !== null) return from === null ? [attentionCleared(aloneKey(caseRef), at)] : [];
    const of = steps.find((step) => step.of.caseRef === caseRef)?.of;
    if (of === undefined || (lost.includes(caseRef) && !of.supportLost)) return [];
    return [aloneAlarm({ caseRef, authority: of.authority, country: of.need.country }, at)];
  });
}

export function aloneAlarm({ caseRef, authority, country }: Pick<FollowedCase, 'caseRef' | 'authority' | 'country'>, at: Date): object {
  const audience = [{ role: 'officer', organisation: authority }, { role: 'monitor' }];
  const about = { caseRef, authority, country, audience, reasons: ['no-lead-partner'] };
  return attentionRaised({ code: 'AL-10', severity: 'critical', dedupeKey: aloneKey(caseRef), ...about }, at);
}
