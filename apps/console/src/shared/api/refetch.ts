import type { Query, QueryClient } from '@tanstack/react-query';

/** Between two fetches of the same; it doubles for as long as changes keep coming. */
const FIRST_REST_MS = 50;
const LONGEST_REST_MS = 2_000;

/** Of each query that is being fetched anew: whether something has changed since its last fetch began. */
const isOutdated = new WeakMap<Query, boolean>();

/**
 * Sees to it that `query` is fetched once more, beginning after this call, and never twice at a time. An import or an event in a country
 * changes hundreds of returns a second: a request for each would fill the browser, and a stop would have to wait behind them.
 */
export async function refetchQueries(queries: QueryClient, query: Query): Promise<void> {
  const isSeenTo = isOutdated.has(query);
  isOutdated.set(query, true);
  if (isSeenTo) return;
  for (let restMs = FIRST_REST_MS; isOutdated.get(query) === true; restMs = Math.min(2 * restMs, LONGEST_REST_MS)) {
    // What is on its way may have been read before the change, and a first fetch is not begun again by the library.
    if (query.state.fetchStatus !== 'idle') await Promise.allSettled([query.promise]);
    isOutdated.set(query, false);
    await queries.invalidateQueries({ predicate: (each) => each === query });
    await new Promise((resolve) => setTimeout(resolve, restMs));
  }
  isOutdated.delete(query);
}
