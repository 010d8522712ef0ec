/** What became of an hour of arrival that a partner is asked to accept. */
export const HOUR_STATES = ['asked', 'awaiting-call-back', 'accepted', 'refused'] as const;
export type HourState = (typeof HOUR_STATES)[number];

export interface ArrivalHour {
  readonly arrivesAt: string;
  readonly state: HourState;
}

/** A plain yes stands for the first hour that is planned, whichever it is; a yes on conditions stands for none before the partner has seen it. */
export const isAskedOf = (lead: { readonly conditions: readonly string[] }, hour: { readonly first: boolean }): boolean =>
  !hour.first || lead.conditions.length > 0;

/** The same in SQL, of `confirmation k` and `arrival_hour h`. */
export const IS_HOUR_ASKED = `(NOT h.is_first OR k.conditions <> '{}')`;
