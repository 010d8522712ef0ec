import * as fc from 'fast-check';
import { partsOf, shareOf } from './small-cells.js';

test.each([
  [0, 0, { total: 0, count: 0, rate: null }],
  [2, 3, { total: null, count: null, rate: null }],
  [2, 30, { total: 30, count: null, rate: null }],
  [28, 30, { total: 30, count: null, rate: null }],
  [30, 30, { total: 30, count: 30, rate: 1 }],
  [6, 12, { total: 12, count: 6, rate: null }],
  [10, 30, { total: 30, count: 10, rate: 0.333 }],
])('%i of %i', (count, total, expected) => {
  expect(shareOf(count, total)).toEqual(expected);
});

test('no number from 1 to 4 can be read or computed from what is published', async () => {
  const small = (value: number): boolean => value >= 1 && value <= 4;
  await fc.assert(
    fc.property(fc.nat(200), fc.nat(200), (part, rest) => {
      const { total, count, rate } = shareOf(part, part + rest);
      const known = [total, count, total === null || count === null ? null : total - count].filter((value) => value !== null);
      expect(known.filter(small)).toEqual([]);
      expect(rate === null || (total ?? 0) >= 20).toBe(true);
    }),
    { numRuns: 2_000 },
  );
});

test.each([
  [[0, 0], { total: 0, counts: [0, 0] }],
  [[2, 1], { total: null, counts: [null, null] }],
  [[3, 40, 9], { total: 52, counts: [null, 40, null] }],
  [[1, 2, 40, 9], { total: 52, counts: [null, null, 40, null] }],
  [[12, 40, 0], { total: 52, counts: [12, 40, 0] }],
])('%j as parts of a whole', (counts, expected) => {
  expect(partsOf(counts)).toEqual(expected);
});

test('no count from 1 to 4 can be derived from the other counts and the total', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(30), { minLength: 2, maxLength: 6 }), (parts) => {
      const { total, counts } = partsOf(parts);
      const shown = counts.filter((count) => count !== null);
      expect(shown.filter((count) => count >= 1 && count <= 4)).toEqual([]);
      const rest = total === null ? null : total - shown.reduce((sum, count) => sum + count, 0);
      expect(rest !== null && rest >= 1 && rest <= 4).toBe(false);
      expect(counts.filter((count) => count === null)).not.toHaveLength(1);
    }),
    { numRuns: 2_000 },
  );
});
