import { useQueryClient } from '@tanstack/react-query';
import type { Query, QueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { forgetAsked } from './asked.js';
import { fetchAnew } from './fetch-anew.js';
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

/** Queries have the method, the path and its parameters as their key; one for which a case is named concerns that case only. */
function isAbout(event: LiveEvent, { queryKey, state }: Pick<Query, 'queryKey' | 'state'>): boolean {
  const [, path, init] = queryKey as [string, string?, { params?: { path?: Named; query?: Named } }?];
  if (path === undefined) return false;
  const named = { ...init?.params?.query, ...init?.params?.path };
  if (event.alertId !== undefined && path.startsWith('/api/alerts')) return named['id'] === undefined || named['id'] === event.alertId;
  if (typeof event.caseRef !== 'string' || path.startsWith('/api/alerts')) return false;
  if (path === '/api/returns/search') return hasFound(state.data, event.caseRef);
  return named['caseRef'] === undefined ? /^\/api\/(returns|support-requests|follow-ups)/.test(path) : named['caseRef'] === event.caseRef;
}

/** Whether the person may be returned, and what stands in the way: fetched before the rest of the page, which would make it wait. */
const isCase = ({ queryKey }: Query): boolean => queryKey[1] === '/api/returns/{caseRef}';

/** Fetches anew what an event is about. */
export async function hear(queries: QueryClient, event: LiveEvent): Promise<void> {
  forgetAsked();
  const about = queries.getQueryCache().findAll({ predicate: (query) => isAbout(event, query) });
  const cases = about.filter(isCase);
  for (const query of cases) void fetchAnew(queries, query);
  await Promise.allSettled(cases.flatMap(({ promise }) => promise ?? []));
  for (const query of about) if (!isCase(query)) void fetchAnew(queries, query);
}

/** Whatever was asked before may have changed while nobody listened: on the first time too, when it was asked for ahead. */
export function catchUp(queries: QueryClient): void {
  forgetAsked();
  for (const query of queries.getQueryCache().findAll({ fetchStatus: 'fetching' })) void fetchAnew(queries, query);
  // Without waiting for what is on its way, which may be lost with the stream.
  void queries.invalidateQueries({ predicate: ({ state }) => state.dataUpdatedAt > 0 });
}

/** Where things stand, and who is called. No names and no searches: each look at those is on record. */
const STANDING = /^\/api\/(alerts|returns|support-requests|follow-ups)(\/\{\w+\}(\/departure|\/decision)?)?$/;

/** A draft comes with its names, and nobody stops one. */
const isDraft = (data: unknown): boolean => (data as { state?: unknown } | null | undefined)?.state === 'draft';

function askWhereThingsStand(queries: QueryClient): void {
  // A tab whose session has ended would be turned away all night.
  if (problemOf(queries.getQueryState(['get', '/auth/me', {}])?.error)?.status === 401) return;
  void queries.invalidateQueries({ predicate: ({ queryKey, state }) => STANDING.test(String(queryKey[1])) && !isDraft(state.data) });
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
    stream.addEventListener('resync', () => catchUp(queries));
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
  connect();
  return () => {
    clearTimeout(silence);
    clearInterval(asking);
    stream?.close();
  };
}

/** While somebody is signed in, whatever changes in the mesh is fetched anew where it is shown. False while news does not arrive. */
export function useLiveUpdates(): boolean {
  const queries = useQueryClient();
  const [isLive, setLive] = useState(true);
  useEffect(() => listen(queries, setLive), [queries]);
  return isLive;
}
