/** A case that another service's reply refers to. */
export interface AnsweredCase {
  readonly return_id: string;
  readonly case_ref: string;
}

/** Returns the requested references that match no return. A reply about such a reference can never be recorded. */
export function unknownCases(asked: readonly string[], found: readonly AnsweredCase[]): string[] {
  const known = new Set(found.map(({ case_ref }) => case_ref));
  return [...new Set(asked)].filter((caseRef) => !known.has(caseRef.toLowerCase()));
}
