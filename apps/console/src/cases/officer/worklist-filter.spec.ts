import { countOf } from './worklist-filter.js';

test('of a view that was looked at in part no number is shown before something was found, and then that there are at least so many', () => {
  const states = [
    { state: 'refused', count: 0, atLeast: false },
    { state: 'closed', count: 0, atLeast: true },
    { state: 'under-review', count: 3, atLeast: true },
    { state: 'awaiting-support', count: 2, atLeast: false },
    { state: 'blocked', count: 0, atLeast: false },
  ] as const;
  const counts = { states: [...states], awaitsSecondSignature: 1 };
  expect(countOf('over', counts)).toBeUndefined();
  expect(countOf('waiting', counts)).toEqual({ count: 5, atLeast: true });
  expect(countOf('mine', counts)).toEqual({ count: 0, atLeast: false });
  expect(countOf('second', counts)).toEqual({ count: 1, atLeast: false });
  expect(countOf('second', { ...counts, awaitsSecondSignature: 1_000 })).toEqual({ count: 1_000, atLeast: true });
});
