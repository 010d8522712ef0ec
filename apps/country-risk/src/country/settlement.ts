/** A destination whose open returns have to be compared with its profile. */
export interface Unsettled {
  readonly country: string;
  readonly version: number;
  readonly settledVersion: number;
  /** Whether the profile reads differently today without having changed. */
  readonly hasTurned: boolean;
}

export interface Settled extends Pick<Unsettled, 'country' | 'version'> {
  /** First day on which the profile reads differently by itself; null = none known. */
  readonly until: string | null;
}
