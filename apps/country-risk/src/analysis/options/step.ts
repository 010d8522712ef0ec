import type { EvidenceKind, FactName } from '@safeguard/contracts';

/**
 * One action that helps to close an outstanding safeguard. No step changes an established fact. A step obtains evidence, establishes an
 * unknown fact, awaits a pending procedure, confirms support, completes a profile or sets travel dates.
 */
export type Step =
  | {
      readonly kind: 'obtain';
      readonly evidence: EvidenceKind;
      /** The safeguard that the note must name, for notes that address only the safeguards they name. */
      readonly names?: string;
      /** Evidence dated earlier would expire before the last day of travel. Absent if evidence dated today is enough. */
      readonly notBefore?: string;
    }
  | {
      /** Establish the unknown fact. This helps if the answer is in `helpful`. */
      readonly kind: 'establish';
      readonly fact: FactName;
      readonly helpful: HelpfulAnswers;
    }
  | {
      /**
       * Await a pending procedure, whose progress the fact shows (docs/concepts/risk-review.md#safeguards). This helps if the result is in
       * `helpful`.
       */
      readonly kind: 'await';
      readonly fact: FactName;
      readonly now: string;
      readonly helpful: HelpfulAnswers;
    }
  | {
      readonly kind: 'confirm-support';
      /** Any one of these services. `[]` means every required service. */ readonly services: readonly string[];
    }
  | { readonly kind: 'complete-profile'; /** An unknown flag or dimension of the destination. */ readonly entry: string }
  | { readonly kind: 'set-travel-window' };

/** The reassuring answers: a list of values, a maximum number, or any known value. */
export type HelpfulAnswers = { readonly values: readonly string[] } | { readonly atMost: number } | 'any';

const keys = new WeakMap<Step, string>();

/** Returns a step's identity. Steps with the same key are the same step. */
export function keyOf(step: Step): string {
  let key = keys.get(step);
  if (key === undefined) keys.set(step, (key = serialise(step)));
  return key;
}

function serialise(step: Step): string {
  switch (step.kind) {
    case 'obtain':
      return `obtain ${step.evidence} ${step.names ?? ''}`;
    case 'establish':
    case 'await':
      return `${step.kind} ${step.fact} ${JSON.stringify(step.helpful)}`;
    case 'confirm-support':
      return `confirm-support ${step.services.join(' ')}`;
    case 'complete-profile':
      return `complete-profile ${step.entry}`;
    case 'set-travel-window':
      return step.kind;
    default:
      return step satisfies never;
  }
}

/** A set of steps that together close a safeguard, without duplicates and ordered by key. */
export type ResolutionOption = readonly Step[];

export function optionOf(steps: readonly Step[]): ResolutionOption {
  const byKey = new Map(steps.map((step) => [keyOf(step), step]));
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, step]) => step);
}

/** Sorts options shortest first, and drops any that contains another. */
export function shortestOptions(
  options: readonly ResolutionOption[],
  atMost: number,
): { readonly ways: readonly ResolutionOption[]; readonly isCapped: boolean } {
  const kept: ResolutionOption[] = [];
  for (const option of [...options].sort((a, b) => a.length - b.length)) {
    const asked = new Set(option.map(keyOf));
    if (kept.some((other) => other.every((step) => asked.has(keyOf(step))))) continue;
    if (kept.length === atMost) return { ways: kept, isCapped: true };
    kept.push(option);
  }
  return { ways: kept, isCapped: false };
}
