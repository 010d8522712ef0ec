import { countryOfRegion, regionContains } from '@safeguard/contracts';

/** A stop and a place of risk, of which the latest travel plan (EV-22) did not know both. Where no region was reviewed, the end is a stop too. */
export interface UnplannedStop {
  readonly stop: string;
  readonly place: string;
}

/** Whether the stop lies in that place, or may. */
export const isAtRisk = ({ stop, place }: UnplannedStop): boolean =>
  stop.includes('-') ? regionContains(place, stop) !== 'no' : place.startsWith(stop) || countryOfRegion(place) === stop;
