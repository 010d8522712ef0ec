import type { QueryClient } from '@tanstack/react-query';
import { problemOf } from './problem.js';

/** Not theirs, not there, or closed by a rule. A lost network, a failure and the end of a session say nothing of what may be seen. */
export const isRefused = (error: unknown): boolean => [403, 404, 409].includes(problemOf(error)?.status ?? 0);

/**
 * From now on an answer is forgotten when its question is refused: the library would keep it, for whoever reads `data` and to show it
 * again at the next failure. What an act of one's own takes out of sight goes once that act is done, whose form has still to say so.
 */
export function forgetRefused(queries: QueryClient): void {
  const cache = queries.getQueryCache();
  const forget = (): void => {
    if (queries.isMutating() > 0) return;
    for (const query of cache.getAll())
      if (query.state.data !== undefined && isRefused(query.state.error)) query.setState({ data: undefined });
  };
  cache.subscribe((event) => {
    if (event.type === 'updated' && event.action.type === 'error') forget();
  });
  queries.getMutationCache().subscribe(({ type }) => {
    if (type === 'updated') forget();
  });
}
