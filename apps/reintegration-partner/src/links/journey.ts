export interface Journey {
  /** `called-off`: only for the partner that was to meet them. */
  readonly state: 'left' | 'called-off' | null;
  /** Shown only to who meets them; null where nobody said when they arrive. */
  readonly arrivesAt: string | null;
  readonly timeZone: string | null;
}
