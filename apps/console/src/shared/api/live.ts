import { useQueryClient } from '@tanstack/react-query';
import type { Query, QueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { forgetAsked } from './prefetched-requests.js';
import { refetchQueries } from './refetch.js';
import { problemOf } from './problem.js';

/** For a stream to open, to come back, or to be late with its heartbeat. */
const PATIENCE_MS = 10_000;
/** While no news comes. */
const ASKED_EVERY_MS = 15_000;

/** Of the gateway's stream: that something changed, not what it says. */
interface LiveEvent {
  readonly caseRef?: string | null;
  readonly alertId?: string;
}

type Named = Readonly<Record<string, unknown>>;

/** Each search is on record as a look at whom it found: it is not repeated in somebody's name for a case that it does not show. */
const hasFound = (found: unknown, caseRef: string): boolean =>
  (found as { items: readonly Named[] } | undefined)?.items.some((item) => item['caseRef'] === caseRef) ?? false;

/** Queries have the method, the path and its parameters as their key. */
function namedBy(queryKey: Query['queryKey']): Named {
  const init = queryKey[2] as { params?: { path?: Named; query?: Named } } | undefined;
  return { ...init?.params?.query, ...init?.params?.path };
}

const LISTS = /^\/api\/(returns|support-requests|follow-ups|referral-matches)/;

/** A query for which a case is named concerns that case only. */
function isAbout(event: LiveEvent, { queryKey, state }: Pick<Query, 'queryKey' | 'state'>): boolean {
  const [, path] = queryKey as [string, string?];
  if (path === undefined) return false;
  const named = namedBy(queryKey);
  if (event.alertId !== undefined && path.startsWith('/api/alerts')) return named['id'] === undefined || named['id'] === event.alertId;
  if (typeof event.caseRef !== 'string' || path.startsWith('/api/alerts')) return false;
  if (path === '/api/referrals') return event.alertId !== undefined && named['names'] !== true;
  if (path === '/api/returns/search') return hasFound(state.data, event.caseRef);
  // The header of a case asks for its one row, with the name.
  if (path === '/api/returns' && named['q'] !== undefined) return named['q'] === event.caseRef;
  // An alert names a referral by its `caseRef`.
  const subject = named['caseRef'] ?? named['referralId'];
  return subject === undefined ? LISTS.test(path) : subject === event.caseRef && !path.endsWith('/comparison');
}

/** Whether the person may be returned, and what stands in the way: fetched before the rest of the page, which would make it wait. */
const isCase = ({ queryKey }: Query): boolean => queryKey[1] === '/api/returns/{caseRef}';

/** Fetches anew what an event is about. */
export async function hear(queries: QueryClient, event: LiveEvent): Promise<void> {
  forgetAsked();
  const about = queries.getQueryCache().findAll({ predicate: (query) => isAbout(event, query) });
  const cases = about.filter(isCase);
  for (const query of cases) void refetchQueries(queries, query);
  await Promise.allSettled(cases.flatMap(({ promise }) => promise ?? []));
  for (const query of about) if (!isCase(query)) void refetchQueries(queries, query);
}

/** A draft comes with its names, and nobody stops one. */
const isDraft = (data: unknown): boolean => (data as { state?: unknown } | null | undefined)?.state === 'draft';

/** Not the names that a consent or an emergency opens: only asking again shows that those are closed. */
const NAMES = /\/(search|identity|handover|\{journeyId\}|first-rows|comparison|\{referralId\}|subject-export\/others)$/;

/** On record as a look at somebody. */
const isLook = ({ queryKey, state }: Query): boolean => NAMES.test(String(queryKey[1])) || isDraft(state.data);

/**
 * Whatever was asked before may have changed while nobody listened: on the first time too, when it was asked for ahead. Streams are
 * renewed all day: unless this one `wasInterrupted`, a look is repeated only where its case turns out to have changed.
 */
export async function catchUp(queries: QueryClient, wasInterrupted = false): Promise<void> {
  forgetAsked();
  const cache = queries.getQueryCache();
  const isDue = (query: Query): boolean => wasInterrupted || !isLook(query);
  const cases = cache.findAll({ predicate: isCase }).map((query) => ({ query, before: query.state.data }));
  const spared = cache.findAll({ predicate: (query) => !isDue(query) });
  for (const query of cache.findAll({ fetchStatus: 'fetching', predicate: isDue })) void refetchQueries(queries, query);
  // Without waiting for what is on its way, which may be lost with the stream.
  await queries.invalidateQueries({ predicate: (query) => isDue(query) && query.state.dataUpdatedAt > 0 });
  for (const { query, before } of cases) {
    // The library keeps the object that it has for an answer that says the same.
    if (before === undefined || before === query.state.data) continue;
    const caseRef = String(namedBy(query.queryKey)['caseRef']);
    for (const look of spared) if (isAbout({ caseRef }, look)) void refetchQueries(queries, look);
  }
}

/** Where things stand, and who is called. No names and no searches: each look at those is on record. */
const STANDING = /^\/api\/(alerts|returns|support-requests|follow-ups)(\/\{\w+\}(\/departure|\/decision)?)?$/;

/** Not reached, or told to wait: the news for which it was fetched is not sent again. */
function wentUnanswered({ state: { error } }: Query): boolean {
  const status = problemOf(error)?.status ?? 503;
  return error !== null && (status >= 500 || status === 429);
}

function askWhereThingsStand(queries: QueryClient, isDue: (query: Query) => boolean = () => true): void {
  // A tab whose session has ended would be turned away all night.
  if (problemOf(queries.getQueryState(['get', '/auth/me', {}])?.error)?.status === 401) return;
  void queries.invalidateQueries({ predicate: (query) => STANDING.test(String(query.queryKey[1])) && !isLook(query) && isDue(query) });
}

/** Listens until what it answers is called. Only a heartbeat shows that news would arrive: a dead connection looks like a quiet day. */
export function listen(queries: QueryClient, sayLive: (isLive: boolean) => void): () => void {
  let silence: ReturnType<typeof setTimeout> | undefined;
  let asking: ReturnType<typeof setInterval> | undefined;
  let stream: EventSource | undefined;
  let isBeating = false;
  const ask = (): void => askWhereThingsStand(queries);
  const setLive = (isLive: boolean): void => {
    sayLive(isLive);
    if (isLive) {
      clearInterval(asking);
      asking = undefined;
      askWhereThingsStand(queries, wentUnanswered);
    } else if (asking === undefined) {
      ask();
      asking = setInterval(ask, ASKED_EVERY_MS);
    }
  };
  const awaitBeat = (dueInMs = 0): void => {
    isBeating = dueInMs > 0;
    clearTimeout(silence);
    silence = setTimeout(() => {
      setLive(false);
      connect();
    }, dueInMs + PATIENCE_MS);
  };
  const connect = (): void => {
    stream?.close();
    stream = new EventSource('/api/alerts/stream');
    awaitBeat();
    for (const kind of ['alert.raised', 'alert.acknowledged', 'alert.escalated', 'return.status-changed', 'return.updated']) {
      stream.addEventListener(kind, ({ data }: MessageEvent<string>) => void hear(queries, JSON.parse(data) as LiveEvent));
    }
    stream.addEventListener('resync', () => void catchUp(queries, asking !== undefined));
    stream.addEventListener('heartbeat', ({ data }: MessageEvent<string>) => {
      const { live, seconds } = JSON.parse(data) as { live: boolean; seconds: number };
      setLive(live);
      awaitBeat(seconds * 1_000);
    });
    // Every stream ends after some minutes, and the browser comes back by itself. Attempts that fail win it no more time.
    stream.addEventListener('error', () => {
      if (isBeating) awaitBeat();
    });
  };
  const rest = (): void => {
    clearTimeout(silence);
    clearInterval(asking);
    asking = undefined;
    stream?.close();
  };
  // Over HTTP/1.1 a browser has six connections for all its tabs: with a stream on each, not even a stop would get out.
  const followTab = (): void => (document.hidden ? rest() : connect());
  document.addEventListener('visibilitychange', followTab);
  followTab();
  return () => {
    document.removeEventListener('visibilitychange', followTab);
    rest();
  };
}

/** While somebody is signed in, whatever changes in the mesh is fetched anew where it is shown. False while news does not arrive. */
export function useLiveUpdates(): boolean {
  const queries = useQueryClient();
  const [isLive, setLive] = useState(true);
  useEffect(() => listen(queries, setLive), [queries]);
  return isLive;
}
