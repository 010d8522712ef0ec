import { newestOfEachCase } from './newest-of-each-case.js';

test("picks each case's newest message in a batch, regardless of order and of the reference's letter case", () => {
  const [newest, other] = [
    { caseRef: 'A', version: 3 },
    { caseRef: 'b', version: 1 },
  ];
  const batch = [{ caseRef: 'a', version: 1 }, other, newest, { caseRef: 'a', version: 2 }];
  expect(newestOfEachCase(batch, (one, than) => one.version > than.version)).toEqual([newest, other]);
});
