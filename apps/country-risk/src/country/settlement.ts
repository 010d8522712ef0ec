/** A destination whose open returns have to be compared with its profile. */
export interface Unsettled {
  readonly country: string;
  readonly version: number;
  readonly settledVersion: number;
  /** Whether the passing of time has changed the profile's reading, without a new version. */
  readonly hasTurned: boolean;
}

export interface Settled extends Pick<Unsettled, 'country' | 'version'> {
  /** The first day on which the profile's reading changes only because time has passed, or null if no such day is known. */
  readonly until: string | null;
}
