import { isUnavailable } from './failure.js';
import { problemOf } from './problem-of.js';

test.each([
  ['ENOSPC', 503, false],
  ['EDQUOT', 503, false],
  ['EROFS', 503, false],
  ['EMFILE', 503, true],
  ['ENFILE', 503, true],
  ['ENOENT', 500, false],
])('%s is answered with %i; other work waits for it: %s', (code, status, waits) => {
  const error = new Error('wrapped', { cause: { code } });
  expect([problemOf(error).status, isUnavailable(error)]).toEqual([status, waits]);
});
