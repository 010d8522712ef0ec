import type { DestinationRules } from '../../../rulebook/rulebook-content.js';
import type { PublishersCodes, RegionNames } from './places.js';
import type { Given } from './read-period.js';

/** The context that reading a file needs. */
export interface ReadingContext {
  readonly today: string;
  readonly given: Given;
  readonly rules: DestinationRules;
  readonly codes: PublishersCodes;
  readonly regions: RegionNames;
  /** Returns the stored fresh value of a denominator indicator, such as the population. */
  readonly onFile: (indicator: string, country: string) => number | undefined;
}
