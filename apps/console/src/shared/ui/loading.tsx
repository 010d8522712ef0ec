import { Center, Loader } from '@mantine/core';
import type { UseQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { isRefused } from '../api/drop-refused-data.js';
import { problemOf } from '../api/problem.js';
import type { Paged } from './all-pages.js';
import { ProblemNotice } from './problem-notice.js';

/** Marks a part of the page that has not loaded, so that `PrintButton` prints nothing incomplete. */
export const Missing = () => <span className="missing-part" hidden />;

export function Loading() {
  const { t } = useTranslation();
  return (
    <Center p="xl" role="status" aria-label={t('loading')}>
      <Loader />
      <Missing />
    </Center>
  );
}

interface Props<T> {
  readonly query: UseQueryResult<T, unknown>;
  readonly children: (data: T) => ReactNode;
}

/** This status means that the session has ended, which the page reports once for all queries. */
const SIGNED_OUT = 401;

/**
 * Renders a query's data, or its loading state or error. Earlier data remains during a refetch, with a notice if the refetch fails, but is
 * dropped once access is refused (`dropRefusedData`). A failure to load the next page is reported at the end of the list.
 */
export function Loaded<T>({ query, children }: Props<T>) {
  const { data, error, isPending } = query;
  const { isFetchNextPageError = false, fetchNextPage } = query as Partial<Paged>;
  const status = problemOf(error)?.status;
  const isGone = isRefused(error);
  const notice = (
    <>
      <ProblemNotice error={error} retry={() => void query.refetch()} isOld={data !== undefined && !isGone} />
      {data === undefined && <Missing />}
    </>
  );
  if (data === undefined) return isPending ? <Loading /> : notice;
  const isStale = error !== null && status !== SIGNED_OUT && !isGone && !isFetchNextPageError;
  return (
    <>
      {isStale && notice}
      {children(data)}
      {isFetchNextPageError && <ProblemNotice error={error} retry={() => void fetchNextPage?.()} />}
    </>
  );
}

/**
 * Reports failures of secondary queries that the page does not wait for, so that missing data does not read as "there is none". `children`
 * say what is missing.
 */
export function QueryErrors({
  queries,
  children,
}: {
  readonly queries: readonly UseQueryResult<unknown, unknown>[];
  readonly children?: ReactNode;
}) {
  const failed = queries.filter(({ error }) => error !== null && problemOf(error)?.status !== SIGNED_OUT);
  const [first] = failed;
  if (first === undefined) return null;
  return (
    <>
      {children}
      {failed.some(({ data }) => data === undefined) && <Missing />}
      <ProblemNotice error={first.error} retry={() => failed.forEach(({ refetch }) => void refetch())} />
    </>
  );
}
