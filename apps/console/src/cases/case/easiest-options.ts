import type { components } from '../../shared/api/schema.js';

export type Step = components['schemas']['StepView'];

type SafeguardOption = readonly Step[];
interface SafeguardOptions {
  readonly code: string;
  readonly ways: readonly SafeguardOption[];
}

/** Answering a question takes less effort than obtaining a document. */
const EFFORT: Readonly<Partial<Record<Step['kind'], number>>> = { obtain: 4, 'confirm-support': 2 };

export const evidenceKindsOf = (option: SafeguardOption): readonly string[] => option.flatMap(({ evidence }) => evidence ?? []);

/** Sorts the options by effort. Documents in `alreadyNeeded` add no effort. */
function sortByEffort(options: readonly SafeguardOption[], alreadyNeeded: ReadonlySet<string>): readonly SafeguardOption[] {
  const effortOf = (option: SafeguardOption): number =>
    option.reduce((sum, { kind, evidence }) => sum + (evidence !== undefined && alreadyNeeded.has(evidence) ? 0 : (EFFORT[kind] ?? 1)), 0);
  return [...options].sort((one, other) => effortOf(one) - effortOf(other));
}

/**
 * Sorts each safeguard's options, easiest first, assuming that all safeguards must be satisfied. A document that another safeguard also
 * needs adds no effort.
 */
export function easiestOptions(safeguards: readonly SafeguardOptions[]): ReadonlyMap<string, readonly SafeguardOption[]> {
  const indispensable = safeguards.flatMap(({ ways: [first = [], ...others] }) =>
    evidenceKindsOf(first).filter((evidenceKind) => others.every((option) => evidenceKindsOf(option).includes(evidenceKind))),
  );
  const chosen = safeguards.flatMap(({ ways: options }) => evidenceKindsOf(sortByEffort(options, new Set(indispensable))[0] ?? []));
  const alreadyNeeded = new Set([...indispensable, ...chosen]);
  return new Map(safeguards.map(({ code, ways: options }) => [code, sortByEffort(options, alreadyNeeded)]));
}
