import type { Query, QueryClient } from '@tanstack/react-query';

/** The pause between two fetches of the same query. It doubles while changes keep coming. */
const FIRST_PAUSE_MS = 50;
const LONGEST_PAUSE_MS = 2_000;

/** For each query that is being refetched: whether something has changed since its last fetch began. */
const isOutdated = new WeakMap<Query, boolean>();

/**
 * Ensures that `query` is fetched once more after this call, but never twice at a time. An import or country event changes hundreds of
 * returns a second, and one request per change would delay a stop.
 */
export async function refetchQueries(queries: QueryClient, query: Query): Promise<void> {
  const isRefetching = isOutdated.has(query);
  isOutdated.set(query, true);
  if (isRefetching) return;
  for (let pauseMs = FIRST_PAUSE_MS; isOutdated.get(query) === true; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
    // Wait for a request in flight: it may predate the change, and the library does not restart a query's first fetch.
    if (query.state.fetchStatus !== 'idle') await Promise.allSettled([query.promise]);
    isOutdated.set(query, false);
    await queries.invalidateQueries({ predicate: (each) => each === query });
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  isOutdated.delete(query);
}
