export interface Letterhead {
  readonly name: string;
  readonly address: string;
  /** Telephone number, mail address or website. */
  readonly contact: string | null;
}

export interface ForcedRemedies {
  /** The remedy and its time limit. */
  readonly appeal: string;
  /** Whether an appeal suspends the removal. */
  readonly suspension: string;
  readonly urgentRelief: string;
  /** The court or other body that hears the appeal. */
  readonly body: string;
  readonly address: string;
}

/** The notice of remedies for each kind of decision. A text that is not set is null. */
export interface Remedies {
  readonly forced: ForcedRemedies | null;
  readonly voluntary: string | null;
  readonly refusal: string | null;
}

/** What an authority prints on each of its decisions: plain text with line breaks, in its own language. */
export interface DecisionTexts extends Remedies {
  readonly letterhead: Letterhead | null;
}

export const NO_DECISION_TEXTS: DecisionTexts = { letterhead: null, forced: null, voluntary: null, refusal: null };

export const isComplete = ({ letterhead, forced, voluntary, refusal }: DecisionTexts): boolean =>
  [letterhead, forced, voluntary, refusal].every((part) => part !== null);
