import { accountPseudonym, ALERTS } from '@safeguard/contracts';
import { attentionCleared, attentionRaised } from '../../support/support-request/support-messages.js';
import type { Proposed } from './four-eyes.js';

const CODE = 'AL-86';

interface Entry {
  readonly partnerId: string;
  readonly vettedOnce: boolean;
  readonly proposed: Proposed | null;
}

const isWaiting = (partner: Entry | null): boolean => partner !== null && (partner.vettedOnce || partner.proposed !== null);

/**
 * Raises the second-operator alert (AL-86) when `by` starts a vetting or proposes a change. Clears it when no vetting or proposal is
 * pending.
 */
export function secondOperatorAlert(before: Entry | null, after: Entry, by: { readonly userId: string }, at: Date): object[] {
  if (isWaiting(before) === isWaiting(after)) return [];
  const dedupeKey = `${CODE}:partner:${after.partnerId}`;
  if (!isWaiting(after)) return [attentionCleared(dedupeKey, at)];
  const audience = [{ role: 'operator' }, { role: 'operator', account: accountPseudonym(by) }];
  const reasons = ['partner-waiting', after.partnerId];
  return [attentionRaised({ code: CODE, severity: ALERTS[CODE].severity, dedupeKey, caseRef: null, country: null, audience, reasons }, at)];
}
