import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { mock } from 'node:test';
import { catchUp, refetchAffected, listen } from './live.js';

const CASE = '018f0000-0000-7000-8000-000000000001';
const OTHER = '018f0000-0000-7000-8000-000000000002';

/** Simulates a screen with one query, whose responses the test supplies. */
function screenOf(queryKey: readonly unknown[]) {
  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } });
  const asked: ((answer: unknown) => void)[] = [];
  const observer = new QueryObserver(queries, { queryKey, queryFn: () => new Promise((resolve) => asked.push(resolve)) });
  observer.subscribe(() => undefined);
  const turn = () => new Promise((resolve) => setTimeout(resolve));
  return {
    asked,
    shown: () => observer.getCurrentResult().data,
    changes: async (caseRef = CASE) => {
      void refetchAffected(queries, { caseRef });
      await turn();
    },
    listens: () => void catchUp(queries),
    answer: async (index: number, answer: unknown) => {
      while (asked.length <= index) await turn();
      asked[index]?.(answer);
      await turn();
    },
  };
}

test.each([
  ['/api/returns', { query: { state: ['blocked'] } }, true],
  ['/api/returns/{caseRef}', { path: { caseRef: CASE } }, true],
  ['/api/returns/{caseRef}', { path: { caseRef: OTHER } }, false],
  ['/api/returns/assignees', {}, true], // A user's name appears in this list after their first action.
  ['/api/risk-reviews', { query: { caseRef: CASE } }, true],
  ['/api/risk-reviews', { query: { caseRef: OTHER } }, false],
  ['/api/risk-reviews/{reviewId}', { path: { reviewId: OTHER } }, false],
  ['/api/alerts', {}, false],
])('a case change refetches %s with %j: %s', async (path, params, isFetched) => {
  const screen = screenOf(['get', path, { params }]);
  await screen.answer(0, 'as it was');
  await screen.changes();
  expect(screen.asked).toHaveLength(isFetched ? 2 : 1);
});

test('a burst of changes refetches a list one request at a time, shows every response, and ends with a final refetch', async () => {
  const screen = screenOf(['get', '/api/returns', {}]);
  await screen.answer(0, 'as it was');
  for (let count = 0; count < 100; count += 1) await screen.changes();
  expect(screen.asked).toHaveLength(2);
  await screen.answer(1, 'after the first');
  expect(screen.shown()).toBe('after the first');
  await screen.answer(2, 'after all');
  expect([screen.shown(), screen.asked.length]).toEqual(['after all', 3]);
});

test.each(['changes', 'listens'] as const)('a case is refetched if an event arrives during its first fetch: %s', async (meanwhile) => {
  const screen = screenOf(['get', '/api/returns/{caseRef}', { params: { path: { caseRef: CASE } } }]);
  await screen[meanwhile]();
  await screen.answer(0, 'approved');
  expect(screen.asked).toHaveLength(2);
  await screen.answer(1, 'suspended');
  expect(screen.shown()).toBe('suspended');
});

test('a search, which is logged, is repeated only for a case in its results', async () => {
  const screen = screenOf(['post', '/api/returns/search', { body: { q: 'Invented' } }]);
  await screen.answer(0, { items: [{ caseRef: CASE }] });
  await screen.changes(OTHER);
  expect(screen.asked).toHaveLength(1);
  await screen.changes(CASE);
  expect(screen.asked).toHaveLength(2);
});

describe('the stream', () => {
  let streams: EventTarget[];
  let fetched: string[];
  let isLive: boolean;
  let end: () => void;
  let answer: () => unknown;
  const resync = () => streams.at(-1)?.dispatchEvent(new Event('resync'));
  const hide = (hidden: boolean) => Object.assign(document, { hidden }).dispatchEvent(new Event('visibilitychange'));
  const beat = (live = true) =>
    streams.at(-1)?.dispatchEvent(new MessageEvent('heartbeat', { data: JSON.stringify({ live, seconds: 20 }) }));
  const fail = () => streams.at(-1)?.dispatchEvent(new Event('error'));
  const after = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      mock.timers.tick(1_000);
      await new Promise((resolve) => setImmediate(resolve));
    }
    return { isLive, streams: streams.length, fetched: fetched.splice(0) };
  };
  const STATUS_PATHS = ['/api/alerts', '/api/returns/{caseRef}'];
  const NAMES = ['/api/returns/{caseRef}/identity', '/api/returns/search'];

  beforeEach(() => {
    mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
    [streams, fetched] = [[], []];
    class EventSource extends EventTarget {
      readonly number = streams.push(this);
      readonly close = () => undefined;
    }
    Object.assign(globalThis, { EventSource, document: new EventTarget() });
    answer = () => ({ items: [] });
    const queries = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity, initialData: answer() } } });
    for (const path of [...STATUS_PATHS, ...NAMES]) {
      const queryFn = () => {
        fetched.push(path);
        return answer();
      };
      new QueryObserver(queries, { queryKey: ['get', path, { params: { path: { caseRef: CASE } } }], queryFn }).subscribe(() => undefined);
    }
    const draft = {
      queryKey: ['get', '/api/returns/{caseRef}', { params: { path: { caseRef: OTHER } } }],
      initialData: { state: 'draft' },
    };
    new QueryObserver<unknown>(queries, { ...draft, queryFn: () => fetched.push('names in a draft') }).subscribe(() => undefined);
    end = listen(queries, (live) => (isLive = live));
    beat();
  });
  afterEach(() => {
    end();
    mock.timers.reset();
    Reflect.deleteProperty(globalThis, 'EventSource');
    Reflect.deleteProperty(globalThis, 'document');
  });

  test('is reopened when it falls silent; until the next heartbeat the page shows it is not live and polls the status', async () => {
    expect(await after(29)).toEqual({ isLive: true, streams: 1, fetched: [] });
    expect(await after(1)).toEqual({ isLive: false, streams: 2, fetched: STATUS_PATHS });
    expect(await after(15)).toEqual({ isLive: false, streams: 3, fetched: STATUS_PATHS });
    beat();
    expect(await after(29)).toEqual({ isLive: true, streams: 3, fetched: [] });
  });

  test('gets one grace period to reconnect, however often it fails', async () => {
    fail();
    expect(await after(9)).toMatchObject({ isLive: true });
    fail();
    expect(await after(1)).toMatchObject({ isLive: false });
  });

  test.each([
    [undefined, STATUS_PATHS],
    [503, STATUS_PATHS],
    [429, STATUS_PATHS],
    [404, []],
  ])('retries queries that failed with %s at its next heartbeat: %j', async (status, again) => {
    answer = () => Promise.reject(Object.assign(new Error(), status && { type: 'problem', title: 'No', status }));
    resync();
    await after(1);
    answer = () => ({ items: [] });
    beat();
    expect((await after(1)).fetched).toEqual(again);
    beat();
    expect((await after(1)).fetched).toEqual([]);
  });

  test('does not refetch names after a routine renewal, unless their case has changed', async () => {
    resync();
    expect((await after(1)).fetched).toEqual(STATUS_PATHS);
    answer = () => ({ revision: 2 });
    resync();
    expect((await after(1)).fetched).toEqual([...STATUS_PATHS, NAMES[0]]);
  });

  test('refetches everything after an interruption', async () => {
    await after(30);
    resync();
    expect((await after(1)).fetched).toEqual([...STATUS_PATHS, ...NAMES, 'names in a draft']);
  });

  test('is closed while its tab is hidden', async () => {
    hide(true);
    expect(await after(60)).toEqual({ isLive: true, streams: 1, fetched: [] });
    hide(false);
    expect(streams).toHaveLength(2);
  });

  test('stays open but is not relied on when the gateway has lost its broker', async () => {
    beat(false);
    expect(await after(1)).toEqual({ isLive: false, streams: 1, fetched: STATUS_PATHS });
  });
});
