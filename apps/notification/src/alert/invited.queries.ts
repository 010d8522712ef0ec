import { ALERT_CODES, ALERTS, AttentionRaised, TOLD_BY_INVITATION } from '@safeguard/contracts';
import type { InvitedAccount } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { MOST_AUDIENCE } from './alert-messages.js';
import type { ForInvited } from './newcomer.queries.js';

export const FOR_INVITED: ForInvited = ALERT_CODES.flatMap((code) => {
  const audience: readonly string[] = ALERTS[code].audience;
  return TOLD_BY_INVITATION.filter((role) => audience.includes(role)).map((role) => ({ role, code }));
});

const rolesFor = ({ code }: AttentionRaised): string[] => FOR_INVITED.filter((each) => each.code === code).map(({ role }) => role);

/**
 * What was raised before somebody came or went is for those who are invited now. Asked before anybody is told, since a mail cannot be taken
 * back. What would be left for nobody is for the monitor.
 */
export async function forInvitedNow(tx: Tx, raised: readonly AttentionRaised[]): Promise<readonly AttentionRaised[]> {
  const caseRefs = raised.flatMap((each) => (rolesFor(each).length > 0 ? (each.caseRef ?? []) : []));
  if (caseRefs.length === 0) return raised;
  const rows = await tx.query<{ caseRef: string; invited: InvitedAccount[]; saidAt: Date }[]>(
    'SELECT case_ref AS "caseRef", invited, said_at AS "saidAt" FROM invited_now WHERE case_ref = ANY ($1)',
    [caseRefs],
  );
  const known = new Map(rows.map((row) => [row.caseRef, row]));
  return raised.map((each) => {
    const [roles, now] = [rolesFor(each), known.get(each.caseRef?.toLowerCase() ?? '')];
    if (roles.length === 0 || now === undefined || now.saidAt < new Date(each.at)) return each;
    const audience = [
      ...each.audience.filter(({ role }) => !roles.includes(role)),
      ...now.invited.filter(({ role }) => roles.includes(role)),
    ].slice(0, MOST_AUDIENCE);
    return Object.assign(new AttentionRaised(), each, { audience: audience.length === 0 ? [{ role: 'monitor' }] : audience });
  });
}
