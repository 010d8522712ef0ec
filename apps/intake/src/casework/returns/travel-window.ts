import type { TravelWindow } from '@safeguard/contracts';

/** The days as they are stored, apart, as one window; null while nobody has said when. */
export const windowOf = (earliest: string | null, latest: string | null): TravelWindow | null =>
  earliest === null || latest === null ? null : { earliest, latest };
