import { newestOfEachCase } from './newest-of-each-case.js';

test('of a batch the newest of each case counts, in whatever order they come and however its reference is written', () => {
  const [newest, other] = [
    { caseRef: 'A', version: 3 },
    { caseRef: 'b', version: 1 },
  ];
  const batch = [{ caseRef: 'a', version: 1 }, other, newest, { caseRef: 'a', version: 2 }];
  expect(newestOfEachCase(batch, (one, than) => one.version > than.version)).toEqual([newest, other]);
});
