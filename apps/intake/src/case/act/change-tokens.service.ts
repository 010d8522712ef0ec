import type { ReturnState } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import type { ActiveStop } from '../state/active-stops.service.js';
import { recordedChangeTokens } from './change-tokens.queries.js';

/**
 * Returns one change token for each item that affects a decision without creating a revision. The result is a list, not a digest, because
 * only newly added items need to be read again, and the reader can be shown which items those are.
 */
export async function changeTokensOf(
  tx: Tx,
  { returnId, partyId, review, approval }: CaseSnapshot,
  { state, stops, reader }: { readonly state: ReturnState; readonly stops: readonly ActiveStop[]; readonly reader: string },
): Promise<string[]> {
  return [
    ...(await recordedChangeTokens(tx, returnId, partyId, reader)),
    ...stops.map(({ actId }) => `stop:${actId}`),
    ...(review === null ? [] : [`review:${review.outcomeDigest}`]),
    ...(state === 'suspended' && approval !== null ? [`suspension:${approval.approvalId}`] : []),
  ];
}
