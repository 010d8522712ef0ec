import { dueAt, firstFollowUpDueAt } from './timers.js';

test('due dates are calculated from the timers’ declared durations', () => {
  const since = new Date('2026-03-02T09:00:00Z');
  expect(dueAt('T-01', since)).toEqual(new Date('2026-03-02T10:00:00Z'));
  expect(dueAt('T-07', since)).toEqual(new Date('2026-03-16T09:00:00Z'));
  expect(dueAt('T-16', since)).toEqual(new Date('2026-04-01T09:00:00Z'));
  expect(firstFollowUpDueAt(since, true)).toEqual(new Date('2026-03-09T09:00:00Z'));
  expect(firstFollowUpDueAt(since, false)).toEqual(new Date('2026-04-02T09:00:00Z'));
});
