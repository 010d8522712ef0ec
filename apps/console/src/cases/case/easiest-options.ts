import type { components } from '../../shared/api/schema.js';

export type Step = components['schemas']['StepView'];

type Way = readonly Step[];
interface WaysOf {
  readonly code: string;
  readonly ways: readonly Way[];
}

/** A question is answered sooner than a paper is written. */
const EFFORT: Readonly<Partial<Record<Step['kind'], number>>> = { obtain: 4, 'confirm-support': 2 };

export const papersOf = (way: Way): readonly string[] => way.flatMap(({ evidence }) => evidence ?? []);

/** In this order, where those papers are there anyway. */
function ordered(ways: readonly Way[], anyway: ReadonlySet<string>): readonly Way[] {
  const effortOf = (way: Way): number =>
    way.reduce((sum, { kind, evidence }) => sum + (evidence !== undefined && anyway.has(evidence) ? 0 : (EFFORT[kind] ?? 1)), 0);
  return [...ways].sort((one, other) => effortOf(one) - effortOf(other));
}

/**
 * The ways of each safeguard, the easiest first for whoever has to satisfy all of them: a paper that another one needs as well is no
 * further work.
 */
export function easiestOptions(safeguards: readonly WaysOf[]): ReadonlyMap<string, readonly Way[]> {
  const indispensable = safeguards.flatMap(({ ways: [first = [], ...others] }) =>
    papersOf(first).filter((paper) => others.every((way) => papersOf(way).includes(paper))),
  );
  const chosen = safeguards.flatMap(({ ways }) => papersOf(ordered(ways, new Set(indispensable))[0] ?? []));
  const anyway = new Set([...indispensable, ...chosen]);
  return new Map(safeguards.map(({ code, ways }) => [code, ordered(ways, anyway)]));
}
