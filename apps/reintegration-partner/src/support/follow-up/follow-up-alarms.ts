import { FollowUpOverdue, messageOf } from '@safeguard/contracts';
import type { Audience } from '@safeguard/contracts';
import { authorityAudience, partnerAudience, attentionRaised } from '../support-request/support-messages.js';
import type { Findings } from './follow-up-findings.js';
import type { FollowedCase } from './followed-case.js';

interface Visit extends FollowedCase {
  readonly followUpId: string;
  readonly dueAt: Date;
}

export const overdueKey = (followUpId: string): string => `AL-18:${followUpId}`;
/**
 * Returns the dedupe key of a missed visit's alert. Each missed visit has its own key, because the user who acknowledged the first alert
 * has not seen the next.
 */
export const missedKey = (followUpId: string): string => `AL-19:${followUpId}:missed`;

export const adverseAlarm = (of: Visit, at: Date): object =>
  criticalAlarm(of, `AL-19:${of.followUpId}`, ['adverse-follow-up'], at, authorityAudience(of.authority));
export const twoMissedAlarm = (of: Visit, at: Date): object => criticalAlarm(of, missedKey(of.followUpId), ['two-missed', 'T-12'], at);

/**
 * Builds the alert that follow-up ended early (AL-44). Someone who wants the person forgotten could falsely report a refusal of visits. The
 * refusal is honoured anyway. Nothing clears the alert; a monitor must acknowledge it.
 */
export function visitsEndedAlarm(of: Pick<FollowedCase, 'caseRef' | 'authority' | 'country'>, at: Date): object {
  const dedupeKey = `AL-44:${of.caseRef}:${at.getTime().toString(36)}`;
  return attentionRaised({ ...of, code: 'AL-44', severity: 'high', dedupeKey, audience: [{ role: 'monitor' }], reasons: ['CN-05'] }, at);
}

/**
 * Builds the alert that the partner asks for a case conference or more support (AL-45). It is raised even alongside AL-19.
 * No later visit clears it; an officer must acknowledge it.
 */
export function askedAlerts({ followUpId, caseRef, authority, country }: Visit, { action }: Findings, at: Date): object[] {
  if (action !== 'case-conference' && action !== 'more-support') return [];
  const about = { caseRef, authority, country, audience: [{ role: 'officer', organisation: authority }], reasons: [action] };
  return [attentionRaised({ ...about, code: 'AL-45', severity: 'warning', dedupeKey: `AL-45:${followUpId}` }, at)];
}

/** Returns the messages for an overdue visit (T-12): an event for the case history, alert AL-18, and AL-19 for the second in a row. */
export function overdueMessages(overdue: Visit & { readonly missedBefore: boolean }, version: number, at: Date): object[] {
  const { caseRef, followUpId, partnerId, authority, country, dueAt } = overdue;
  const missed = { caseRef, version, at: at.toISOString(), followUpId, dueAt: dueAt.toISOString(), secondInARow: overdue.missedBefore };
  return [
    ...(partnerId === null ? [] : [messageOf(FollowUpOverdue, { ...missed, partnerId })]),
    attentionRaised(
      {
        code: 'AL-18',
        severity: 'warning',
        dedupeKey: overdueKey(followUpId),
        caseRef,
        authority,
        country,
        dueAt,
        audience: partnerId === null ? [{ role: 'officer', organisation: authority }, { role: 'monitor' }] : answersIfAny(overdue),
        reasons: [partnerId === null ? 'no-lead-partner' : 'T-12'],
      },
      at,
    ),
    ...(overdue.missedBefore ? [twoMissedAlarm(overdue, at)] : []),
  ];
}

const answersIfAny = ({ organisation, byLiaison }: Visit): Audience[] =>
  organisation === null ? [] : partnerAudience({ organisation, byLiaison });

function criticalAlarm(of: Visit, dedupeKey: string, reasons: readonly string[], at: Date, others: readonly Audience[] = []): object {
  const { caseRef, authority, country } = of;
  const audience = [...answersIfAny(of), { role: 'monitor' }, { role: 'identifier' }, ...others];
  return attentionRaised({ code: 'AL-19', severity: 'critical', dedupeKey, caseRef, authority, country, audience, reasons }, at);
}
