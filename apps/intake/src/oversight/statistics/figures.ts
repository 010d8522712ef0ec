/** A number that may be told; null: it may not, being small or giving away a small one. */
type Told = number | null;

export interface Parts {
  readonly total: Told;
  readonly parts: readonly { readonly code: string; readonly count: Told }[];
}

/** What is kept and published of a quarter. */
export interface Figures {
  readonly registered: Told;
  readonly outcomes: Parts;
  readonly reviewed: Told;
  readonly safeguards: readonly { readonly code: string; readonly count: Told; readonly rate: Told }[];
  readonly decided: Parts;
  readonly answered: Parts;
}
