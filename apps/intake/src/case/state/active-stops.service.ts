import type { Tx } from '@safeguard/persistence';
import type { CaseSnapshot } from './case-snapshot.js';
import { standingStops } from './active-stops.queries.js';
import type { StandingStop } from './active-stops.queries.js';

export { standingStops };
export type { StandingStop };

/** Most cases have no halt, and nothing is asked for those. */
export const stopsOf = (tx: Tx, { returnId, halts }: CaseSnapshot): Promise<StandingStop[]> =>
  halts.length === 0 ? Promise.resolve([]) : standingStops(tx, returnId);
