/** Who may establish a fact (docs/concepts/risk-review.md). `system` = derived by intake or the review, and refused in requests. */
export type FactAuthor =
  | 'officer'
  | 'competent-authority'
  | 'counsellor'
  | 'assessor'
  | 'physician'
  | 'lawyer'
  | 'guardian'
  | 'partner'
  | 'person'
  | 'system';

interface Declared {
  /** Stable code, never reused. */
  readonly code: `F-${string}`;
  readonly by: readonly FactAuthor[];
  /** A reassuring value counts only while this evidence is valid (docs/concepts/risk-review.md). */
  readonly evidence?: `EV-${string}`;
  /** B is special or security-sensitive, C is any other case fact, and D is of low sensitivity. Class A data is never a shared fact. */
  readonly dataClass: 'B' | 'C' | 'D';
}

export type FactDeclaration = Declared &
  (
    | { readonly kind: 'tri' }
    | { readonly kind: 'disclosure' }
    | { readonly kind: 'enum'; readonly values: readonly string[] }
    | { readonly kind: 'integer' }
    | { readonly kind: 'day' }
    // Only `values` are accepted, but older cases and their messages may hold other codes.
    | { readonly kind: 'text'; readonly values: readonly string[] }
    | { readonly kind: 'set'; readonly values: readonly string[] }
    | { readonly kind: 'country' }
    | { readonly kind: 'countries' }
    | { readonly kind: 'region' }
    | { readonly kind: 'languages' }
    | { readonly kind: 'places' }
  );
