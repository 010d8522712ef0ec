import {
  ALERT_CODES,
  ALERTS,
  AttentionRaised,
  INVITED_AS,
  MAX_AUDIENCE,
  REMOVAL_ALERT,
  NOTIFIED_BY_INVITATION,
  OWN_OR_INVITED,
} from '@safeguard/contracts';
import type { InvitedAccount } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { AudienceEntry } from '../routing/audience.js';
import type { InvitationAlertRules } from './newcomer.queries.js';

const BY_CODE: InvitationAlertRules = ALERT_CODES.flatMap((code) => {
  const audience: readonly string[] = ALERTS[code].audience;
  return INVITED_AS.filter((role) => audience.includes(role)).map((role) => ({ role, code, named: NOTIFIED_BY_INVITATION.includes(role) }));
});

export const FOR_INVITED: InvitationAlertRules = [
  ...BY_CODE,
  ...REMOVAL_ALERT.invited.map((role) => ({ role, code: REMOVAL_ALERT.code, reason: REMOVAL_ALERT.reason, named: true })),
];

interface InvitedNow {
  readonly caseRef: string;
  readonly invited: readonly InvitedAccount[];
  readonly saidAt: Date;
}

const invitedFor = ({ code, reasons }: AttentionRaised): InvitationAlertRules =>
  FOR_INVITED.filter((each) => each.code === code && (each.reason === undefined || reasons.includes(each.reason)));

/**
 * Addresses only those identifiers and assessors who belong to the case's authority or were invited. Others could belong to the country
 * that the person was sent to.
 */
function withOwnStaff({ audience, authority = null }: AttentionRaised): AudienceEntry[] {
  return audience.flatMap((entry) => {
    if (!OWN_OR_INVITED.includes(entry.role) || entry.organisation !== undefined) return [entry];
    return authority === null || entry.account !== undefined ? [] : [{ role: entry.role, organisation: authority }];
  });
}

function audienceNow(alert: AttentionRaised, now: InvitedNow | undefined): AudienceEntry[] {
  const audience = withOwnStaff(alert);
  if (now === undefined) return audience;
  const known = invitedFor(alert).filter(({ named }) => !named || now.saidAt >= new Date(alert.at));
  return [
    ...audience.filter((entry) => !known.some(({ role, named }) => named && role === entry.role)),
    ...now.invited.filter((entry) => known.some(({ role }) => role === entry.role)),
  ].slice(0, MAX_AUDIENCE);
}

/**
 * Addresses alerts to the currently invited users, even if access changed after the raise. It runs before any notification, because a mail
 * cannot be recalled. An alert with no remaining recipient goes to the monitor.
 */
export async function forInvitedNow(tx: Tx, raised: readonly AttentionRaised[]): Promise<readonly AttentionRaised[]> {
  const caseRefs = raised.flatMap((each) => (invitedFor(each).length > 0 ? (each.caseRef ?? []) : []));
  if (caseRefs.length === 0) return raised;
  const rows = await tx.query<InvitedNow[]>(
    'SELECT case_ref AS "caseRef", invited, said_at AS "saidAt" FROM invited_now WHERE case_ref = ANY ($1)',
    [caseRefs],
  );
  const known = new Map(rows.map((row) => [row.caseRef, row]));
  return raised.map((each) => {
    if (invitedFor(each).length === 0) return each;
    const audience = audienceNow(each, known.get(each.caseRef?.toLowerCase() ?? ''));
    return Object.assign(new AttentionRaised(), each, { audience: audience.length === 0 ? [{ role: 'monitor' }] : audience });
  });
}
