import { useEffect } from 'react';

/** Of an infinite query: whether there is more, and how to get it. */
export interface Paged {
  readonly hasNextPage: boolean;
  readonly dataUpdatedAt: number;
  readonly isFetching: boolean;
  readonly isFetchingNextPage: boolean;
  readonly isFetchNextPageError: boolean;
  readonly fetchNextPage: () => Promise<unknown>;
}

/** Fetches what is shown whole or not at all, page after page. One that is refused is not asked for again: that would keep a limit alive. */
export function useAllPages({ hasNextPage, dataUpdatedAt, isFetching, isFetchNextPageError, fetchNextPage }: Paged, isWanted = true): void {
  // A refresh ends the request for the next page, maybe before that was ever drawn: it is made again after whatever was fetched.
  const goesOn = isWanted && hasNextPage && !isFetching && !isFetchNextPageError;
  useEffect(() => {
    if (goesOn) void fetchNextPage();
  }, [goesOn, dataUpdatedAt, fetchNextPage]);
}
