import { DenialCounter } from './denial-counter.js';

test('logs the first, tenth and hundredth denial, separately for each target and account', () => {
  const denials = new DenialCounter();
  const counted = Array.from({ length: 150 }, () => denials.count('olga', 'return.read a')?.times);
  expect(counted.filter((times) => times !== undefined)).toEqual([1, 10, 100]);
  expect(denials.count('olga', 'return.read b')).toEqual({ times: 1, isSummary: false });
  expect(denials.count('pat', 'return.read a')).toEqual({ times: 1, isSummary: false });
});

test('logs a hundred entries and two summaries for an account that tries ten thousand targets', () => {
  const denials = new DenialCounter();
  const counted = Array.from({ length: 10_000 }, (_, at) => denials.count('olga', `return.read ${String(at)}`));
  const entries = counted.filter((each) => each !== undefined);
  expect(entries).toHaveLength(102);
  expect(entries.slice(100)).toEqual([
    { times: 1_000, isSummary: true },
    { times: 10_000, isSummary: true },
  ]);
});

test('does not count unwritten entries towards the limit, and retries an unwritten summary', () => {
  const denials = new DenialCounter();
  for (let time = 0; time < 150; time += 1) denials.markUnwritten('olga', 'a', denials.count('olga', 'a')!);
  expect(denials.count('olga', 'a')).toEqual({ times: 151, isSummary: false });
  for (let at = 2; at < 1_000; at += 1) denials.count('olga', String(at));
  denials.markUnwritten('olga', 'b', denials.count('olga', 'b')!);
  expect([denials.count('olga', 'c'), denials.count('olga', 'd')]).toEqual([{ times: 1_001, isSummary: true }, undefined]);
});
