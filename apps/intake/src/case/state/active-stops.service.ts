import type { Tx } from '@safeguard/persistence';
import type { CaseSnapshot } from './case-snapshot.js';
import { liftedStops, activeStops } from './active-stops.queries.js';
import type { LiftedStop, ActiveStop } from './active-stops.queries.js';

export { liftedStops, activeStops };
export type { LiftedStop, ActiveStop };

/** Skips the query for a case without holds, which is the usual case. */
export const stopsOf = (tx: Tx, { returnId, halts }: CaseSnapshot): Promise<ActiveStop[]> =>
  halts.length === 0 ? Promise.resolve([]) : activeStops(tx, returnId);
