import { useQueryClient } from '@tanstack/react-query';
import type { Query, QueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { forgetAsked } from './asked.js';
import { fetchAnew } from './fetch-anew.js';

const REOPEN_MS = 10_000;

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

function open(queries: QueryClient): () => void {
  let again: ReturnType<typeof setTimeout> | undefined;
  let stream: EventSource | undefined;
  const connect = (): void => {
    stream = new EventSource('/api/alerts/stream');
    for (const kind of ['alert.raised', 'alert.acknowledged', 'alert.escalated', 'return.status-changed', 'return.updated']) {
      stream.addEventListener(kind, ({ data }: MessageEvent<string>) => void hear(queries, JSON.parse(data) as LiveEvent));
    }
    stream.addEventListener('resync', () => catchUp(queries));
    // A browser comes back by itself, but not after an answer that was no stream.
    stream.addEventListener('error', () => {
      if (stream?.readyState === EventSource.CLOSED) again = setTimeout(connect, REOPEN_MS);
    });
  };
  connect();
  return () => {
    clearTimeout(again);
    stream?.close();
  };
}

/** While somebody is signed in, whatever changes in the mesh is fetched anew where it is shown. */
export function useLiveUpdates(): void {
  const queries = useQueryClient();
  useEffect(() => open(queries), [queries]);
}
