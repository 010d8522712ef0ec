import { messageOf, ReturnRelated } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { removedRelativesAround } from './removed-relatives.queries.js';

/**
 * Builds the messages that tell reintegration-partner which cases must not share a partner with these returns. With `orNone`, also reports
 * the returns that have no removed relative, which ends an earlier separation of their partners.
 */
export async function removedRelativeMessages(tx: Tx, returnIds: readonly string[], { orNone = false } = {}): Promise<ReturnRelated[]> {
  const cases = await removedRelativesAround(tx, returnIds, orNone);
  return cases.map((each) => messageOf(ReturnRelated, { ...each, related: [] }));
}
