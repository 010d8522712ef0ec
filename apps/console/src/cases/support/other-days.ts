import { lastDayAllowed } from '@safeguard/vocabulary/window-length';
import type { components } from '../../shared/api/schema.js';

type TravelWindow = NonNullable<components['schemas']['ReturnView']['travelWindow']>;
/** The first and last day of arrival that a partner proposed. */
interface Proposed {
  readonly from: string;
  readonly until: string;
}

/** Checks whether the planned dates already lie within the proposal. */
export const isWithin = (planned: TravelWindow | null, { from, until }: Proposed): boolean =>
  planned !== null && planned.earliest >= from && planned.latest <= until;

/**
 * Moves the travel window into the proposed dates. It keeps as many planned days as possible, because other partners may have confirmed
 * support for them.
 */
export function movedTo(planned: TravelWindow | null, { from, until }: Proposed): TravelWindow {
  const earliest = planned === null || planned.earliest < from ? from : planned.earliest;
  const latest = planned === null || planned.latest > until ? until : planned.latest;
  const moved = earliest <= latest ? { earliest, latest } : { earliest: from, latest: until };
  const last = lastDayAllowed(moved.earliest);
  return moved.latest > last ? { ...moved, latest: last } : moved;
}
