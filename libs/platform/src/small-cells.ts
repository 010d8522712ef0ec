/** Counts below this could be somebody (docs/concepts/data-protection.md). */
const SMALLEST = 5;
/** Of fewer than this a rate says more about chance than about a place. */
const LEAST_FOR_RATE = 20;

/** How many of a whole; null = suppressed. */
export interface Share {
  readonly total: number | null;
  readonly count: number | null;
  readonly rate: number | null;
}

export const isSmall = (count: number): boolean => count > 0 && count < SMALLEST;

/** For who may ask again and again: a small cell that is merely hidden follows from two answers, and from a total. */
export const roundedUp = (count: number): number => Math.ceil(count / SMALLEST) * SMALLEST;

/**
 * A part of a whole without small cells: neither the part nor what remains may be read, or computed from the two. No sums over
 * several places or periods are published, so nothing follows from totals either.
 */
export function shareOf(count: number, total: number): Share {
  if (isSmall(total)) return { total: null, count: null, rate: null };
  if (isSmall(count) || isSmall(total - count)) return { total, count: null, rate: null };
  return { total, count, rate: total < LEAST_FOR_RATE ? null : Math.round((count / total) * 1_000) / 1_000 };
}

/**
 * How a whole falls into parts, without small cells. Where the whole is published too, one hidden part follows from the others: then
 * the next smallest is hidden with it, until what is hidden together is no small number either. null = suppressed.
 */
export function partsOf(counts: readonly number[]): { readonly total: number | null; readonly counts: readonly (number | null)[] } {
  const total = counts.reduce((sum, count) => sum + count, 0);
  if (isSmall(total)) return { total: null, counts: counts.map(() => null) };
  const hidden = new Set(counts.flatMap((count, at) => (isSmall(count) ? [at] : [])));
  const sumHidden = (): number => [...hidden].reduce((sum, at) => sum + (counts[at] ?? 0), 0);
  while (hidden.size === 1 || isSmall(sumHidden())) {
    const [next] = counts
      .flatMap((count, at) => (count === 0 || hidden.has(at) ? [] : [{ count, at }]))
      .sort((one, other) => one.count - other.count);
    if (next === undefined) break;
    hidden.add(next.at);
  }
  return { total, counts: counts.map((count, at) => (hidden.has(at) ? null : count)) };
}
