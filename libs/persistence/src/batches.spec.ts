import { currentTrace, runInTrace, traceFrom } from '@safeguard/platform';
import type { AccessContext } from './access-context.js';
import { Batches } from './batches.js';

interface Entry {
  readonly caller: AccessContext;
  readonly text: string;
}

const from = (userId: string, text: string, roles = ['officer']): Entry => ({ caller: { organisation: 'north', userId, roles }, text });
const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Creates batches whose handler waits to be released, and records what it was given. */
function pausedBatches(): { queue: Batches<Entry, string>; given: string[][]; letAllGo: () => Promise<void> } {
  const given: string[][] = [];
  const waiting: (() => void)[] = [];
  const queue = new Batches<Entry, string>(async (entries) => {
    const texts = entries.map(({ text }) => text);
    given.push(texts);
    await new Promise<void>((resolve) => waiting.push(resolve));
    if (texts.includes('breaks')) throw new Error('rolled back');
    return texts.map((text) => (text === 'refused' ? { error: new Error(text) } : { value: text.toUpperCase() }));
  });
  const releaseAll = async (): Promise<void> => {
    for (; waiting.length > 0; await nextTurn()) waiting.shift()?.();
  };
  return { queue, given, letAllGo: releaseAll };
}

test('entries that arrive during a batch form the next batch of at most 128, and a single entry does not wait', async () => {
  const { queue, given, letAllGo: releaseAll } = pausedBatches();
  const texts = Array.from({ length: 131 }, (_, index) => `entry ${String(index)}`);
  const answers = Promise.all(texts.map((text) => queue.add(from('olga', text))));
  expect(given).toEqual([['entry 0']]);
  await releaseAll();
  expect(given.map(({ length }) => length)).toEqual([1, 128, 2]);
  expect(await answers).toEqual(texts.map((text) => text.toUpperCase()));
});

test.each([
  ['is refused', 'refused', []],
  ['rolls its batch back', 'breaks', [['good'], ['breaks'], ['better']]],
])('an entry that %s fails alone, and the rest of its batch is handled', async (_, bad, oneByOne) => {
  const { queue, given, letAllGo: releaseAll } = pausedBatches();
  const results = Promise.allSettled(['first', 'good', bad, 'better'].map((text) => queue.add(from('olga', text))));
  await releaseAll();
  expect((await results).map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected', 'fulfilled']);
  expect(given.slice(2)).toEqual(oneByOne);
});

test('different callers or roles never share a batch or wait for each other', async () => {
  const { queue, given, letAllGo: releaseAll } = pausedBatches();
  const entries = [from('olga', 'a0'), from('olga', 'a1'), from('otto', 'b0'), from('olga', 'c0', ['dpo']), from('olga', 'a2')];
  const answers = Promise.all(entries.map((entry) => queue.add(entry)));
  expect(given).toEqual([['a0'], ['b0'], ['c0']]);
  await releaseAll();
  await answers;
  expect(given.slice(3)).toEqual([['a1', 'a2']]);
});

test('a batch runs in the trace of its own requests, even after waiting for other batches', async () => {
  const queue = new Batches<Entry, string | undefined>(async (entries) => {
    await nextTurn();
    return entries.map(() => ({ value: currentTrace()?.client }));
  });
  const clients = Array.from({ length: 20 }, (_, index) => `198.51.${String(index % 10)}.0/24`);
  const seen = clients.map((client, index) =>
    runInTrace({ ...traceFrom(undefined), client }, () => queue.add(from(`user ${String(index % 5)}`, 'text'))),
  );
  expect(await Promise.all(seen)).toEqual(clients);
});
