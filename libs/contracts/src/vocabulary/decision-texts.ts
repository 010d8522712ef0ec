/** The most characters in the reasons of a decision. */
export const MOST_DECISION_REASONS = 40_000;

/** The most characters in each kind of field of a letterhead or a remedies text. */
export const DECISION_TEXT_LIMITS = { name: 200, address: 500, remedies: 4000 } as const;

/** Whether a text still has a `[[gap]]` of a State's standard text, or what is left of its brackets. */
export const hasGap = (text: string): boolean => /\[\[|\]\]/.test(text);
