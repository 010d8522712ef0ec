import { isLongAgo } from './long-ago.js';

test.each([
  [13, false],
  [28, true],
  [365, true],
])('a date %i days ago needs confirmation: %s', (days, isAsked) => {
  expect(isLongAgo(new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10))).toBe(isAsked);
});
