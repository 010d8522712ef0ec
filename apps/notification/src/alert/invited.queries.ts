import { ALERT_CODES, ALERTS, AttentionRaised, INVITED_AS, MOST_AUDIENCE, REMOVAL_ALERT, TOLD_BY_INVITATION } from '@safeguard/contracts';
import type { InvitedAccount } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { AudienceEntry } from './audience.js';
import type { ForInvited } from './newcomer.queries.js';

const BY_CODE: ForInvited = ALERT_CODES.flatMap((code) => {
  const audience: readonly string[] = ALERTS[code].audience;
  return INVITED_AS.filter((role) => audience.includes(role)).map((role) => ({ role, code, named: TOLD_BY_INVITATION.includes(role) }));
});

export const FOR_INVITED: ForInvited = [
  ...BY_CODE,
  ...REMOVAL_ALERT.invited.map((role) => ({ role, code: REMOVAL_ALERT.code, reason: REMOVAL_ALERT.reason, named: true })),
];

interface InvitedNow {
  readonly caseRef: string;
  readonly invited: readonly InvitedAccount[];
  readonly saidAt: Date;
}

const invitedFor = ({ code, reasons }: AttentionRaised): ForInvited =>
  FOR_INVITED.filter((each) => each.code === code && (each.reason === undefined || reasons.includes(each.reason)));

/** Identifiers are those of the case's authority and those who were let in: another State's may be of the country she was sent to. */
function withOwnIdentifiers({ audience, authority = null }: AttentionRaised): AudienceEntry[] {
  return audience.flatMap((entry) => {
    if (entry.role !== 'identifier' || entry.organisation !== undefined) return [entry];
    return authority === null || entry.account !== undefined ? [] : [{ role: entry.role, organisation: authority }];
  });
}

function audienceNow(alert: AttentionRaised, now: InvitedNow | undefined): AudienceEntry[] {
  const audience = withOwnIdentifiers(alert);
  if (now === undefined) return audience;
  const known = invitedFor(alert).filter(({ named }) => !named || now.saidAt >= new Date(alert.at));
  return [
    ...audience.filter((entry) => !known.some(({ role, named }) => named && role === entry.role)),
    ...now.invited.filter((entry) => known.some(({ role }) => role === entry.role)),
  ].slice(0, MOST_AUDIENCE);
}

/**
 * What was raised before somebody came or went is for those who are invited now. Asked before anybody is told, since a mail cannot be taken
 * back. What would be left for nobody is for the monitor.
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
