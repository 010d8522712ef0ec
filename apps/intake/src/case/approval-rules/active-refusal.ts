import type { FactsOnRecord } from '@safeguard/contracts';
import type { CaseSnapshot, Decision } from '../state/case-snapshot.js';

/** The refusal that no revision has opened again. */
export const activeRefusal = ({ decisions, revision }: CaseSnapshot): Decision | undefined =>
  decisions.find((each) => each.outcome === 'refuse' && (each.refusedThrough ?? each.revision) === revision);

export type KeptRefusal = Pick<FactsOnRecord, 'refusedRevision'>;

/** What act and message of a revision say that holds the person's word alone, and so leaves a refused return refused. */
export function keptRefusal(standing: CaseSnapshot): KeptRefusal {
  const refusal = activeRefusal(standing);
  return refusal === undefined ? {} : { refusedRevision: refusal.revision };
}
