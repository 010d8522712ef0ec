import type { QueryClient } from '@tanstack/react-query';
import { problemOf } from './problem.js';

/**
 * True if access is forbidden, the item does not exist, or a rule has closed it. Network errors, server failures and an ended session say
 * nothing about access.
 */
export const isRefused = (error: unknown): boolean => [403, 404, 409].includes(problemOf(error)?.status ?? 0);

/**
 * Drops cached data when its request is refused, because the library would keep it in `data` and show it again after the next failure. If
 * the user's own action removes access, the data stays until that action completes, so that its form can report the result.
 */
export function dropRefusedData(queries: QueryClient): void {
  const cache = queries.getQueryCache();
  const dropRefused = (): void => {
    if (queries.isMutating() > 0) return;
    for (const query of cache.getAll())
      if (query.state.data !== undefined && isRefused(query.state.error)) query.setState({ data: undefined });
  };
  cache.subscribe((event) => {
    if (event.type === 'updated' && event.action.type === 'error') dropRefused();
  });
  queries.getMutationCache().subscribe(({ type }) => {
    if (type === 'updated') dropRefused();
  });
}
