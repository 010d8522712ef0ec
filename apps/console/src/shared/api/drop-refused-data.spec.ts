import { MutationObserver, QueryClient } from '@tanstack/react-query';
import { dropRefusedData } from './drop-refused-data.js';

const problem = (status: number): Error => Object.assign(new Error('not answered'), { type: '/problems/invented', status });

/** Sets up a cached query for a name, which the test then refetches. */
function cachedName() {
  const keepForever = { gcTime: Infinity };
  const queries = new QueryClient({ defaultOptions: { queries: keepForever, mutations: keepForever } });
  dropRefusedData(queries);
  const queryKey = ['name'];
  queries.setQueryData(queryKey, 'Invented');
  return {
    queries,
    shown: () => queries.getQueryData(queryKey),
    fails: (error: Error) => queries.query({ queryKey, queryFn: () => Promise.reject(error) }).catch(() => undefined),
  };
}

test.each([403, 404, 409])('data refused with %i is dropped, and does not reappear after a network failure', async (status) => {
  const name = cachedName();
  await name.fails(problem(status));
  await name.fails(new TypeError('Failed to fetch'));
  expect(name.shown()).toBeUndefined();
});

test('data stays cached if refetching it merely fails', async () => {
  const name = cachedName();
  for (const error of [new TypeError('Failed to fetch'), problem(401), problem(429), problem(503)]) await name.fails(error);
  expect(name.shown()).toBe('Invented');
});

test("data that the user's own action makes inaccessible is dropped only after that action completes", async () => {
  const name = cachedName();
  const meanwhile = await new MutationObserver(name.queries, { mutationFn: () => name.fails(problem(404)).then(name.shown) }).mutate();
  expect([meanwhile, name.shown()]).toEqual(['Invented', undefined]);
});
