/** Counts below this could identify a person (docs/concepts/data-protection.md). */
const MIN_CELL_SIZE = 5;
/** For smaller totals, a rate says more about chance than about a place. */
const MIN_TOTAL_FOR_RATE = 20;

/** A count out of a total. Null means suppressed. */
export interface Share {
  readonly total: number | null;
  readonly count: number | null;
  readonly rate: number | null;
}

export const isSmall = (count: number): boolean => count > 0 && count < MIN_CELL_SIZE;

/**
 * Rounds a count up for callers who can query repeatedly. A small cell that is only hidden could be derived from two responses or from a
 * total.
 */
export const roundedUp = (count: number): number => Math.ceil(count / MIN_CELL_SIZE) * MIN_CELL_SIZE;

/**
 * Returns a share with small cells suppressed, so that neither a small part nor a small remainder can be read or derived. No sums over
 * several places or periods are published, so totals cannot reveal a suppressed cell.
 */
export function shareOf(count: number, total: number): Share {
  if (isSmall(total)) return { total: null, count: null, rate: null };
  if (isSmall(count) || isSmall(total - count)) return { total, count: null, rate: null };
  return { total, count, rate: total < MIN_TOTAL_FOR_RATE ? null : Math.round((count / total) * 1_000) / 1_000 };
}

/**
 * Splits a total into parts, with small cells suppressed as null. A single hidden part could be derived from the total, so the next
 * smallest parts are also hidden until their sum is no longer small.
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
