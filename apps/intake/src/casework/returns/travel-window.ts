import type { TravelWindow } from '@safeguard/contracts';

/** Combines the two stored days into a travel window. Returns null if either is unknown. */
export const windowOf = (earliest: string | null, latest: string | null): TravelWindow | null =>
  earliest === null || latest === null ? null : { earliest, latest };
