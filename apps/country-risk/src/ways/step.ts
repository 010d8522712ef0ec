import type { EvidenceKind, FactName } from '@safeguard/contracts';

/**
 * One thing somebody can do about a safeguard that stands. None of them changes an established fact: a paper is obtained, an unknown fact
 * is established as it is, an act that is awaited is brought to its end, support is confirmed, a profile is completed, a day is set.
 */
export type Step =
  | {
      readonly kind: 'obtain';
      readonly evidence: EvidenceKind;
      /** For notes that answer only what they name. */
      readonly names?: string;
      /** Dated earlier, it would run out before the last day of travel; absent: a paper of today will do. */
      readonly notBefore?: string;
    }
  | {
      /** Find out; it helps if it turns out to be one of `helpful`. */
      readonly kind: 'establish';
      readonly fact: FactName;
      readonly helpful: Helpful;
    }
  | {
      /**
       * The fact says how far an act has come (docs/concepts/risk-review.md#safeguards, pending): it helps when that ends in one of
       * `helpful`.
       */
      readonly kind: 'await';
      readonly fact: FactName;
      readonly now: string;
      readonly helpful: Helpful;
    }
  | { readonly kind: 'confirm-support'; /** Any of them; `[]` = every required service. */ readonly services: readonly string[] }
  | { readonly kind: 'complete-profile'; /** A flag or a dimension of the destination that nobody knows. */ readonly entry: string }
  | { readonly kind: 'set-travel-window' };

/** Values that reassure; a number at most; or whatever it turns out to be. */
export type Helpful = { readonly values: readonly string[] } | { readonly atMost: number } | 'any';

const keys = new WeakMap<Step, string>();

/** Steps with one key are one step. */
export function keyOf(step: Step): string {
  let key = keys.get(step);
  if (key === undefined) keys.set(step, (key = written(step)));
  return key;
}

function written(step: Step): string {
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

/** Steps that belong together, each once, in the order of their keys. */
export type Way = readonly Step[];

export function wayOf(steps: readonly Step[]): Way {
  const byKey = new Map(steps.map((step) => [keyOf(step), step]));
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, step]) => step);
}

/** Without ways that ask for all that another one asks for; the shortest first. */
export function shortest(ways: readonly Way[], atMost: number): { readonly ways: readonly Way[]; readonly isCapped: boolean } {
  const kept: Way[] = [];
  for (const way of [...ways].sort((a, b) => a.length - b.length)) {
    const asked = new Set(way.map(keyOf));
    if (kept.some((other) => other.every((step) => asked.has(keyOf(step))))) continue;
    if (kept.length === atMost) return { ways: kept, isCapped: true };
    kept.push(way);
  }
  return { ways: kept, isCapped: false };
}
