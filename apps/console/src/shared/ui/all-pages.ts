import { useEffect } from 'react';

/** The paging state of an infinite query. */
export interface Paged {
  readonly hasNextPage: boolean;
  readonly dataUpdatedAt: number;
  readonly isFetching: boolean;
  readonly isFetchingNextPage: boolean;
  readonly isFetchNextPageError: boolean;
  readonly fetchNextPage: () => Promise<unknown>;
}

/** Fetches every page of a list that must be shown in full. A failed page is not retried, because that would prolong a rate limit. */
export function useAllPages({ hasNextPage, dataUpdatedAt, isFetching, isFetchNextPageError, fetchNextPage }: Paged, isWanted = true): void {
  // A refresh cancels the request for the next page, possibly before a render, so the request is repeated after every fetch.
  const shouldFetch = isWanted && hasNextPage && !isFetching && !isFetchNextPageError;
  useEffect(() => {
    if (shouldFetch) void fetchNextPage();
  }, [shouldFetch, dataUpdatedAt, fetchNextPage]);
}
