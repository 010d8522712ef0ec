import { MutationObserver, QueryClient } from '@tanstack/react-query';
import { forgetRefused } from './forget-refused.js';

const problem = (status: number): Error => Object.assign(new Error('not answered'), { type: '/problems/invented', status });

/** A name that was read, and is asked for again. */
function nameRead() {
  const kept = { gcTime: Infinity };
  const queries = new QueryClient({ defaultOptions: { queries: kept, mutations: kept } });
  forgetRefused(queries);
  const queryKey = ['name'];
  queries.setQueryData(queryKey, 'Invented');
  return {
    queries,
    shown: () => queries.getQueryData(queryKey),
    fails: (error: Error) => queries.query({ queryKey, queryFn: () => Promise.reject(error) }).catch(() => undefined),
  };
}

test.each([403, 404, 409])('what is refused with %i is forgotten, and does not come back when the network goes', async (status) => {
  const name = nameRead();
  await name.fails(problem(status));
  await name.fails(new TypeError('Failed to fetch'));
  expect(name.shown()).toBeUndefined();
});

test('what only could not be fetched anew stays', async () => {
  const name = nameRead();
  for (const error of [new TypeError('Failed to fetch'), problem(401), problem(429), problem(503)]) await name.fails(error);
  expect(name.shown()).toBe('Invented');
});

test('what an act of one’s own takes out of sight goes once that act is done', async () => {
  const name = nameRead();
  const meanwhile = await new MutationObserver(name.queries, { mutationFn: () => name.fails(problem(404)).then(name.shown) }).mutate();
  expect([meanwhile, name.shown()]).toEqual(['Invented', undefined]);
});
