import { Repetitions } from './repetitions.js';

test('the first refusal counts, then the tenth and the hundredth; another thing and another account count for themselves', () => {
  const repetitions = new Repetitions();
  const counted = Array.from({ length: 150 }, () => repetitions.count('olga', 'return.read a')?.times);
  expect(counted.filter((times) => times !== undefined)).toEqual([1, 10, 100]);
  expect(repetitions.count('olga', 'return.read b')).toEqual({ times: 1, isSummary: false });
  expect(repetitions.count('pat', 'return.read a')).toEqual({ times: 1, isSummary: false });
});

test('whoever tries ten thousand things leaves a hundred entries and two that say so', () => {
  const repetitions = new Repetitions();
  const counted = Array.from({ length: 10_000 }, (_, at) => repetitions.count('olga', `return.read ${String(at)}`));
  const entries = counted.filter((each) => each !== undefined);
  expect(entries).toHaveLength(102);
  expect(entries.slice(100)).toEqual([
    { times: 1_000, isSummary: true },
    { times: 10_000, isSummary: true },
  ]);
});

test('entries that were not written use up none of the hundred, and a summary is made up for too', () => {
  const repetitions = new Repetitions();
  for (let time = 0; time < 150; time += 1) repetitions.unrecorded('olga', 'a', repetitions.count('olga', 'a')!);
  expect(repetitions.count('olga', 'a')).toEqual({ times: 151, isSummary: false });
  for (let at = 2; at < 1_000; at += 1) repetitions.count('olga', String(at));
  repetitions.unrecorded('olga', 'b', repetitions.count('olga', 'b')!);
  expect([repetitions.count('olga', 'c'), repetitions.count('olga', 'd')]).toEqual([{ times: 1_001, isSummary: true }, undefined]);
});
