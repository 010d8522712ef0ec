import {
  accountPseudonym,
  ALERTS,
  AttentionCleared,
  AttentionRaised,
  messageOf,
  MAX_AUDIENCE,
  REFERRAL_ALERT_REASON,
} from '@safeguard/contracts';
import type { Audience } from '@safeguard/contracts';
import type { ReferralFile } from './referral-file.js';
import type { ReferralAlert } from './referral-rule.js';

export interface Invited {
  readonly userId: string;
  readonly role: string;
}

export const alertKeyOf = ({ code, subject }: ReferralAlert): string => `${code}:${subject}`;

function audienceOf({ code }: ReferralAlert, keeper: string, invited: readonly Invited[]): Audience[] {
  const roles: readonly string[] = ALERTS[code].audience;
  const identifiers = { role: 'identifier', organisation: keeper };
  const audience = [
    ...(roles.includes('identifier') ? [identifiers] : []),
    ...(roles.includes('monitor') ? [{ role: 'monitor' }] : []),
    ...invited.filter(({ role }) => roles.includes(role)).map(({ role, userId }) => ({ role, account: accountPseudonym({ userId }) })),
  ];
  // Alerts the keeper's identifiers if the person has no counsellor or lawyer.
  return audience.length === 0 ? [identifiers] : audience.slice(0, MAX_AUDIENCE);
}

export const raisedAlert = (file: ReferralFile, alert: ReferralAlert, invited: readonly Invited[], at: Date): AttentionRaised =>
  messageOf(AttentionRaised, {
    code: alert.code,
    severity: ALERTS[alert.code].severity,
    dedupeKey: `${alertKeyOf(alert)}:${file.referralId}`,
    caseRef: file.referralId,
    country: null,
    dueAt: alert.dueAt?.toISOString() ?? null,
    audience: audienceOf(alert, file.organisation, invited),
    authority: file.organisation,
    reasons: [REFERRAL_ALERT_REASON, ...(alert.reasons ?? [])],
    at: at.toISOString(),
  });

export const clearedAlert = ({ referralId }: ReferralFile, key: string, at: Date): AttentionCleared =>
  messageOf(AttentionCleared, { dedupeKey: `${key}:${referralId}`, at: at.toISOString() });
