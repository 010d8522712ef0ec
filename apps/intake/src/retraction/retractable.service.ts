import { mayDoPart } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { retractionRefusal } from './retraction-refusal.js';
import type { RetractionRefusal } from './retraction-refusal.js';
import { findActs } from './retraction.queries.js';
import type { StoredAct } from './retraction.queries.js';

/** Why this caller does not take back this act of a case of that authority, or null. */
export function refusalTo({ userId, organisation, roles }: Caller, act: StoredAct, authority: string): RetractionRefusal | null {
  if (act.final) return 'not-retractable';
  return retractionRefusal(act, {
    ...{ userId, organisation, authority },
    isMonitor: roles.includes('monitor'),
    isSenior: mayDoPart('take-decision-back', roles),
  });
}

/** Those of these acts that the caller could take back, so that nothing is offered that would be refused. */
export async function retractableBy(
  tx: Tx,
  caller: Caller,
  { returnId, authority }: { readonly returnId: string; readonly authority: string },
  actIds: readonly string[],
): Promise<string[]> {
  const acts = actIds.length === 0 ? [] : await findActs(tx, returnId, actIds);
  return acts.filter((act) => refusalTo(caller, act, authority) === null).map(({ actId }) => actId);
}
