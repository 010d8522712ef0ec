import { mayDoPart } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { retractionRefusal } from './retraction-refusal.js';
import type { RetractableAct, RetractionRefusal, Retractor } from './retraction-refusal.js';
import { findActs } from './retraction.queries.js';
import type { StoredAct } from './retraction.queries.js';

const retractor = ({ userId, organisation, roles }: Caller, authority: string): Retractor => ({
  ...{ userId, organisation, authority },
  isMonitor: roles.includes('monitor'),
  isSenior: mayDoPart('take-decision-back', roles),
});

/** Why this caller does not take back this act of a case of that authority, or null. */
export function refusalTo(caller: Caller, act: StoredAct, authority: string): RetractionRefusal | null {
  return act.final ? 'not-retractable' : retractionRefusal(act, retractor(caller, authority));
}

/** Whether it is worth looking up: of most acts their kind and their author say that this caller does not take them back. */
export const mayBeRetractableBy = (caller: Caller, act: RetractableAct, authority: string): boolean =>
  [false, true].some((isInherited) => retractionRefusal({ ...act, isInherited }, retractor(caller, authority)) === null);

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
