import type { ReturnState } from '@safeguard/contracts';

/** The states in which the handover is available: from approval, through travel and follow-up, until the case is closed. */
const HANDOVER_STATES: readonly ReturnState[] = ['approved', 'departed', 'departed-outside', 'arrived', 'in-follow-up'];

export type HandoverRefusal = 'not-approved' | 'CN-02';

/**
 * Returns why name and contact details are withheld from the lead partner (docs/concepts/support.md). Either no approval is valid, or
 * consent is missing or withdrawn. The fact alone is not enough: the consent itself must be on record.
 * @param handed the persons whom the database releases. For a closed case, it does so only while visits are due (`is_handed_over`).
 */
export function handoverRefusals(
  state: ReturnState,
  consent: { readonly shareWithPartner: string | null; readonly consentGiven: boolean | null },
  handed: readonly object[] = [],
): HandoverRefusal[] {
  const isStillVisited = state === 'closed' && handed.length > 0;
  return [
    ...(HANDOVER_STATES.includes(state) || isStillVisited ? [] : (['not-approved'] as const)),
    ...(consent.shareWithPartner === 'yes' && consent.consentGiven === true ? [] : (['CN-02'] as const)),
  ];
}
