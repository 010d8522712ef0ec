export interface Journey {
  /** `called-off` is set only for the partner that was to meet the person. */
  readonly state: 'left' | 'called-off' | null;
  /** Shown only to the partner that meets the person. It is null if no arrival time is known. */
  readonly arrivesAt: string | null;
  readonly timeZone: string | null;
}
