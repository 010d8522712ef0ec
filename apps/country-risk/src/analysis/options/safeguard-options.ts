import type { Condition } from '@safeguard/rules';
import type { CompiledSafeguard } from '../../rulebook/compile-rulebook.js';
import { atomOptions } from './atom-options.js';
import type { OptionSearch } from './atom-options.js';
import type { PausableWork } from './pausable-work.js';
import { reconcile } from './reconcile.js';
import { shortestOptions, optionOf } from './step.js';
import type { ResolutionOption } from './step.js';
import { prune, simulateSteps } from './hypothetical-case.js';
import type { ReviewedCase } from './hypothetical-case.js';

/** The maximum number of options shown per safeguard, tried per safeguard, and kept for each part of a safeguard's condition. */
const MAX_OPTIONS = 8;
const MAX_TRIED = 12;
const MAX_PARTIAL = 24;

/** The options for closing one outstanding safeguard. */
export interface SafeguardOptions {
  readonly code: string;
  /** Ordered shortest first, and no option contains another. Empty if the safeguard cannot be closed. */
  readonly ways: readonly ResolutionOption[];
  /** Whether more options exist than are shown. */
  readonly isCapped: boolean;
}

interface Found {
  readonly ways: readonly ResolutionOption[];
  readonly isCapped: boolean;
}

/**
 * Returns the options that give a condition the truth value `wanted`. An "and" needs all operands to become true, but only one to become
 * false.
 */
function conditionOptions(node: Condition['root'], wanted: boolean, search: OptionSearch): Found {
  switch (node.op) {
    case 'atom':
      return { ways: atomOptions(node, wanted, search), isCapped: false };
    case 'constant':
      return { ways: node.value === wanted ? [[]] : [], isCapped: false };
    case 'and':
    case 'or': {
      const parts = node.operands.map((operand) => conditionOptions(operand, wanted, search));
      const isCapped = parts.some((part) => part.isCapped);
      if ((node.op === 'and') !== wanted) {
        const either = shortestOptions(
          parts.flatMap(({ ways: options }) => options),
          MAX_PARTIAL,
        );
        return { ways: either.ways, isCapped: isCapped || either.isCapped };
      }
      return parts.reduce<Found>(
        (all, part) => {
          const both = shortestOptions(
            all.ways.flatMap((option) => part.ways.map((other) => optionOf([...option, ...other]))),
            MAX_PARTIAL,
          );
          return { ways: both.ways, isCapped: all.isCapped || both.isCapped };
        },
        { ways: [[]], isCapped },
      );
    }
    default:
      return node satisfies never;
  }
}

/**
 * Finds the shortest options that close a safeguard, by satisfying it or by making it no longer apply. Each is verified to close it and to
 * have no unneeded step.
 */
export function* findSafeguardOptions(of: ReviewedCase, safeguard: CompiledSafeguard): PausableWork<SafeguardOptions> {
  const search: OptionSearch = { of, safeguard, at: simulateSteps(of, []) };
  const met = conditionOptions(safeguard.met.root, true, search);
  const notApplying = conditionOptions(safeguard.applies.root, false, search);
  const candidates = shortestOptions([...met.ways, ...notApplying.ways], MAX_TRIED);
  const tried: ResolutionOption[] = [];
  for (const option of candidates.ways) {
    const one = reconcile(of, option);
    const kept = one === null ? null : yield* prune(of, [safeguard], one);
    if (kept !== null) tried.push(kept);
  }
  const { ways: options, isCapped } = shortestOptions(tried, MAX_OPTIONS);
  return { code: safeguard.code, ways: options, isCapped: isCapped || candidates.isCapped || met.isCapped || notApplying.isCapped };
}
