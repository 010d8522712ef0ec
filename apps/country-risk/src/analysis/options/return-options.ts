import type { PausableWork } from './pausable-work.js';
import { reconcile } from './reconcile.js';
import { findSafeguardOptions } from './safeguard-options.js';
import type { SafeguardOptions } from './safeguard-options.js';
import { keyOf, shortestOptions } from './step.js';
import type { ResolutionOption } from './step.js';
import { isClosed, prune, simulateSteps } from './hypothetical-case.js';
import type { ReviewedCase } from './hypothetical-case.js';

/** The limits on the sets shown for a return, the combinations kept while merging, and the options considered per safeguard. */
const MAX_SETS = 4;
const MAX_COMBINATIONS = 4;
const MAX_CHOICES = 4;

/** What would have to change for a return. */
export interface ReturnOptions {
  /** Every safeguard that is open or awaits services. */
  readonly safeguards: readonly SafeguardOptions[];
  /** Safeguards that only a change of established facts could close, so the return cannot be approved. */
  readonly incurable: readonly string[];
  /** Safeguards whose options contradict every option found for the others. */
  readonly conflicting: readonly string[];
  /** Minimal sets of steps that together close all other safeguards, shortest first. */
  readonly sets: readonly ResolutionOption[];
  /** Whether further or shorter options or sets may exist. */
  readonly isCapped: boolean;
}

interface Combined {
  readonly ways: readonly ResolutionOption[];
  readonly conflicting: readonly string[];
  readonly isCapped: boolean;
}

/** Combines one option per safeguard, preferring those with the fewest new steps. */
function* combineOptions(of: ReviewedCase, curable: readonly SafeguardOptions[]): PausableWork<Combined> {
  let isCapped = false;
  let options: readonly ResolutionOption[] = [[]];
  const conflicting: string[] = [];
  // Safeguards with few options go first. Their steps are needed anyway, and make other options cheaper.
  for (const one of [...curable].sort((a, b) => a.ways.length - b.ways.length)) {
    yield;
    const together = options.flatMap((base) => withOneOf(of, base, one.ways));
    if (together.length === 0) {
      conflicting.push(one.code);
      continue;
    }
    const next = shortestOptions(together, MAX_COMBINATIONS);
    isCapped ||= next.isCapped || one.ways.length > MAX_CHOICES;
    options = next.ways;
  }
  return { ways: options, conflicting, isCapped };
}

/** Extends the base with each of the options that add the fewest steps without contradicting it. */
function withOneOf(of: ReviewedCase, base: ResolutionOption, options: readonly ResolutionOption[]): readonly ResolutionOption[] {
  const has = new Set(base.map(keyOf));
  const more = (option: ResolutionOption): number => option.filter((step) => !has.has(keyOf(step))).length;
  if (options.some((option) => more(option) === 0)) return [base];
  const together: ResolutionOption[] = [];
  for (const option of [...options].sort((a, b) => more(a) - more(b))) {
    const both = reconcile(of, [...base, ...option]);
    if (both !== null) together.push(both);
    if (together.length === MAX_CHOICES) break;
  }
  return together;
}

/** Finds what would have to change, for each outstanding safeguard and for the whole return. */
export function* findReturnOptions(of: ReviewedCase): PausableWork<ReturnOptions> {
  const now = simulateSteps(of, []);
  const outstanding = of.rulebook.safeguards.filter((safeguard) => !isClosed(safeguard, now));
  const safeguards: SafeguardOptions[] = [];
  for (const safeguard of outstanding) safeguards.push(yield* findSafeguardOptions(of, safeguard));
  const curable = safeguards.filter(({ ways: options }) => options.length > 0);
  const advisory = outstanding.filter(({ effect }) => effect === 'advisory').map(({ code }) => code);
  const together = yield* combineOptions(of, curable);
  const wanted = outstanding.filter(({ code }) => curable.some((one) => one.code === code) && !together.conflicting.includes(code));
  const closing: ResolutionOption[] = [];
  for (const option of together.ways) {
    const kept = yield* prune(of, wanted, option);
    if (kept !== null) closing.push(kept);
  }
  const sets = shortestOptions(closing, MAX_SETS);
  return {
    safeguards,
    incurable: safeguards.filter(({ code, ways: options }) => options.length === 0 && !advisory.includes(code)).map(({ code }) => code),
    conflicting: together.conflicting,
    sets: wanted.length === 0 ? [] : sets.ways,
    isCapped: sets.isCapped || together.isCapped || safeguards.some((one) => one.isCapped),
  };
}
