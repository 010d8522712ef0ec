import type { ReturnState } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import type { StandingStop } from '../state/active-stops.service.js';
import { recordedMarks } from './change-tokens.queries.js';

/**
 * One mark for each thing that bears on a decision and raises no revision. A list and no digest: only what is added has to be read, not
 * what goes away, and the reader can be shown which it is.
 */
export async function marksOf(
  tx: Tx,
  { returnId, partyId, review, approval }: CaseSnapshot,
  { state, stops, reader }: { readonly state: ReturnState; readonly stops: readonly StandingStop[]; readonly reader: string },
): Promise<string[]> {
  return [
    ...(await recordedMarks(tx, returnId, partyId, reader)),
    ...stops.map(({ actId }) => `stop:${actId}`),
    ...(review === null ? [] : [`review:${review.outcomeDigest}`]),
    ...(state === 'suspended' && approval !== null ? [`suspension:${approval.approvalId}`] : []),
  ];
}
