import type { InParts } from './in-parts.js';
import { reconciled } from './reconcile.js';
import { safeguardWays } from './safeguard-ways.js';
import type { SafeguardWays } from './safeguard-ways.js';
import { keyOf, shortest } from './step.js';
import type { Way } from './step.js';
import { isClosed, pruned, suppose } from './supposed-case.js';
import type { ReviewedCase } from './supposed-case.js';

/** Sets shown of the whole return; combinations kept, and ways looked at of each safeguard, while they are put together. */
const MOST_SETS = 4;
const MOST_KEPT = 4;
const MOST_CHOICES = 4;

/** What would have to change for a return. */
export interface ReturnWays {
  /** Every safeguard that stands or waits for services. */
  readonly safeguards: readonly SafeguardWays[];
  /** Those that nothing closes but a change of what is established: the return cannot be approved. */
  readonly incurable: readonly string[];
  /** Those that close only by something that contradicts every way found for the others. */
  readonly conflicting: readonly string[];
  /** Minimal sets of steps that together close all others, shortest first. */
  readonly sets: readonly Way[];
  /** There may be further or shorter ways or sets than are shown. */
  readonly isCapped: boolean;
}

interface Combined {
  readonly ways: readonly Way[];
  readonly conflicting: readonly string[];
  readonly isCapped: boolean;
}

/** One way of each safeguard put together, those with the fewest new steps first. */
function* combined(of: ReviewedCase, curable: readonly SafeguardWays[]): InParts<Combined> {
  let isCapped = false;
  let ways: readonly Way[] = [[]];
  const conflicting: string[] = [];
  // What has one way only is needed in any case, and makes other ways cheaper.
  for (const one of [...curable].sort((a, b) => a.ways.length - b.ways.length)) {
    yield;
    const together = ways.flatMap((base) => withOneOf(of, base, one.ways));
    if (together.length === 0) {
      conflicting.push(one.code);
      continue;
    }
    const next = shortest(together, MOST_KEPT);
    isCapped ||= next.isCapped || one.ways.length > MOST_CHOICES;
    ways = next.ways;
  }
  return { ways, conflicting, isCapped };
}

/** The base with each of the ways that add least to it and do not contradict it. */
function withOneOf(of: ReviewedCase, base: Way, ways: readonly Way[]): readonly Way[] {
  const has = new Set(base.map(keyOf));
  const more = (way: Way): number => way.filter((step) => !has.has(keyOf(step))).length;
  if (ways.some((way) => more(way) === 0)) return [base];
  const together: Way[] = [];
  for (const way of [...ways].sort((a, b) => more(a) - more(b))) {
    const both = reconciled(of, [...base, ...way]);
    if (both !== null) together.push(both);
    if (together.length === MOST_CHOICES) break;
  }
  return together;
}

/** What would have to change: for each safeguard that stands, and for the whole return. */
export function* returnWays(of: ReviewedCase): InParts<ReturnWays> {
  const now = suppose(of, []);
  const standing = of.rulebook.safeguards.filter((safeguard) => !isClosed(safeguard, now));
  const safeguards: SafeguardWays[] = [];
  for (const safeguard of standing) safeguards.push(yield* safeguardWays(of, safeguard));
  const curable = safeguards.filter(({ ways }) => ways.length > 0);
  const advisory = standing.filter(({ effect }) => effect === 'advisory').map(({ code }) => code);
  const together = yield* combined(of, curable);
  const wanted = standing.filter(({ code }) => curable.some((one) => one.code === code) && !together.conflicting.includes(code));
  const closing: Way[] = [];
  for (const way of together.ways) {
    const kept = yield* pruned(of, wanted, way);
    if (kept !== null) closing.push(kept);
  }
  const sets = shortest(closing, MOST_SETS);
  return {
    safeguards,
    incurable: safeguards.filter(({ code, ways }) => ways.length === 0 && !advisory.includes(code)).map(({ code }) => code),
    conflicting: together.conflicting,
    sets: wanted.length === 0 ? [] : sets.ways,
    isCapped: sets.isCapped || together.isCapped || safeguards.some((one) => one.isCapped),
  };
}
