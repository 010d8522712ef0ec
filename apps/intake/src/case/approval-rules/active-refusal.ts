import type { FactsOnRecord } from '@safeguard/contracts';
import type { CaseSnapshot, Decision } from '../state/case-snapshot.js';

/** Returns the refusal of the return, unless a later revision has reopened the case. */
export const activeRefusal = ({ decisions, revision }: CaseSnapshot): Decision | undefined =>
  decisions.find((each) => each.outcome === 'refuse' && (each.refusedThrough ?? each.revision) === revision);

export type KeptRefusal = Pick<FactsOnRecord, 'refusedRevision'>;

/**
 * Returns the field that marks a return as still refused. The field is added to the action and message of a revision that only records the
 * person's statement.
 */
export function keptRefusal(snapshot: CaseSnapshot): KeptRefusal {
  const refusal = activeRefusal(snapshot);
  return refusal === undefined ? {} : { refusedRevision: refusal.revision };
}
