/** A case that an answer of another service is about. */
export interface AnsweredCase {
  readonly return_id: string;
  readonly case_ref: string;
}

/** References among the asked ones that belong to no return here: an answer about them can never be recorded. */
export function unknownCases(asked: readonly string[], found: readonly AnsweredCase[]): string[] {
  const known = new Set(found.map(({ case_ref }) => case_ref));
  return [...new Set(asked)].filter((caseRef) => !known.has(caseRef.toLowerCase()));
}
