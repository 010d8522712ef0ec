import type { ReturnEvent, ReturnState } from '@safeguard/contracts';
import type { MatchStatus } from './match-status.js';

export interface MatchedTravel {
  readonly matchId: string;
  /** Whether the matched person was replaced or removed from the return. */
  readonly hasLeft: boolean;
  readonly state: ReturnState;
  readonly earliest: string | null;
  readonly latest: string | null;
  readonly bookedOn: string | null;
  readonly departedOn: string | null;
  /** Whether the departure happened without clearance. */
  readonly outside: boolean;
}

export interface ReturnNews {
  /** `possibly-removed`: no identifier has compared the identities yet. */
  readonly event: ReturnEvent | 'possibly-removed';
  /** An event is announced only once while its key stays the same. */
  readonly key: string;
  readonly travelDate?: string;
}

const ENDED: readonly ReturnState[] = ['withdrawn', 'closed'];

export const bookedDayOf = ({ state, bookedOn }: MatchedTravel): string | null => (ENDED.includes(state) ? null : bookedOn);

/** Returns the current events on this return that the people acting for the referred person must know. */
export function newsOf(
  { status, personRole }: { readonly status: MatchStatus; readonly personRole: string },
  travel: MatchedTravel,
): ReturnNews[] {
  const { hasLeft, state, departedOn, outside } = travel;
  const news = (event: ReturnNews['event']): ReturnNews => ({ event, key: event });
  if (status !== 'linked') return status === 'open' && outside && !hasLeft ? [news('possibly-removed')] : [];
  if (hasLeft) return personRole === 'principal' ? [news('replaced')] : [];
  if (departedOn !== null) return [{ ...news(outside ? 'removed' : 'departed'), travelDate: departedOn }];
  const bookedOn = bookedDayOf(travel);
  return [
    ...(state === 'approved' ? [news('approved')] : []),
    ...(bookedOn === null ? [] : [{ event: 'booked', key: `booked-${bookedOn}`, travelDate: bookedOn } as const]),
  ];
}
