import { isReasons } from './is-reasons.js';

test.each([
  ['Every safeguard is satisfied.', true],
  ['Հիմնավորումը՝ ամեն ինչ ստուգված է', true],
  ['理由：すべての保護措置が満たされている。確認済み', true],
  [' '.repeat(30), false],
  ['\u200b'.repeat(30), false],
  ['\u202e'.repeat(30), false],
  ['.'.repeat(30), false],
  ['too short', false],
  [7, false],
])('%j is accepted as reasons: %s', (text, expected) => {
  expect(isReasons(text, 20, 4000)).toBe(expected);
});
