import { Center, Loader } from '@mantine/core';
import type { UseQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { isRefused } from '../api/forget-refused.js';
import { problemOf } from '../api/problem.js';
import type { Paged } from './all-pages.js';
import { ProblemNotice } from './problem-notice.js';

export function Loading() {
  const { t } = useTranslation();
  return (
    <Center p="xl" role="status" aria-label={t('loading')}>
      <Loader />
    </Center>
  );
}

interface Props<T> {
  readonly query: UseQueryResult<T, unknown>;
  readonly children: (data: T) => ReactNode;
}

/** The session is over: the page says so as a whole. */
const SIGNED_OUT = 401;

/**
 * What a query answered; until then that it loads, and why it did not. What was there before stays while it is fetched anew, and where
 * that failed it says so. It goes where it is refused by now (`forgetRefused`).
 * That the next part of a list did not come is said where it is missed: at its end.
 */
export function Loaded<T>({ query, children }: Props<T>) {
  const { data, error, isPending } = query;
  const { isFetchNextPageError = false, fetchNextPage } = query as Partial<Paged>;
  const status = problemOf(error)?.status;
  const isGone = isRefused(error);
  const notice = <ProblemNotice error={error} retry={() => void query.refetch()} isOld={data !== undefined && !isGone} />;
  if (data === undefined) return isPending ? <Loading /> : notice;
  const isOld = error !== null && status !== SIGNED_OUT && !isGone && !isFetchNextPageError;
  return (
    <>
      {isOld && notice}
      {children(data)}
      {isFetchNextPageError && <ProblemNotice error={error} retry={() => void fetchNextPage?.()} />}
    </>
  );
}

/** For what only adds to a page, which does not wait for it: that it is missing must not read as "there is none". `children` say what. */
export function Failed({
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
      <ProblemNotice error={first.error} retry={() => failed.forEach(({ refetch }) => void refetch())} />
    </>
  );
}
