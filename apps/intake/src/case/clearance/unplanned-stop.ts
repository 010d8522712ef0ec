import { countryOfRegion, regionContains } from '@safeguard/contracts';

/**
 * A stopover and a place of risk, at least one of which was unknown when the latest travel plan (EV-22) was made. If no region was
 * reviewed, the final destination also counts as a stopover.
 */
export interface UnplannedStop {
  readonly stop: string;
  readonly place: string;
}

/** Returns whether the stopover lies, or may lie, in the place of risk. */
export const isAtRisk = ({ stop, place }: UnplannedStop): boolean =>
  stop.includes('-') ? regionContains(place, stop) !== 'no' : place.startsWith(stop) || countryOfRegion(place) === stop;
