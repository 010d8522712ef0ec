import { ALERTS, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';
import { thisTime } from '../act/raised.js';
import type { CaseStanding } from './case-standing.js';
import { audienceOf } from './state-change.js';

export interface ChildOnTheWay {
  readonly caseRef: string;
  readonly organisation: string;
  readonly country: string | null;
}

const COUNTED_ON: readonly (ReturnState | null)[] = ['approved', 'under-review', 'departed'];

/** Whether a child may have left in the belief that this one of its family comes along. Once she is known not to, nothing of her is news. */
export const mayBeCountedOn = ({ partyId, stored }: CaseStanding): boolean =>
  partyId !== null && COUNTED_ON.includes(stored.announcedState);

/** AL-36 on the child's own case: it was cleared without guardian, care arrangement and placement (SG-31, SG-32). */
export function withoutParent({ caseRef, organisation, country }: ChildOnTheWay, at: Date): AttentionRaised {
  return messageOf(AttentionRaised, {
    code: 'AL-36',
    severity: ALERTS['AL-36'].severity,
    dedupeKey: `AL-36:${thisTime(at)}:${caseRef}`,
    caseRef,
    country,
    dueAt: null,
    audience: audienceOf('AL-36', { organisation, partnerOrganisations: [], partnersByLiaison: [] }),
    authority: organisation,
    reasons: ['without-parent'],
    at: at.toISOString(),
  });
}
