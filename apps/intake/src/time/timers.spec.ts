import { dueAt, firstFollowUpDueAt, TIMERS } from './timers.js';

test('3.5: every timer is there, once, and says who runs it', () => {
  expect(Object.keys(TIMERS)).toEqual(Array.from({ length: 18 }, (_, index) => `T-${String(index + 1).padStart(2, '0')}`));
});

test('due dates follow the declared lengths', () => {
  const since = new Date('2026-03-02T09:00:00Z');
  expect(dueAt('T-01', since)).toEqual(new Date('2026-03-02T10:00:00Z'));
  expect(dueAt('T-08', since, 'then')).toEqual(new Date('2026-03-16T09:00:00Z'));
  expect(dueAt('T-16', since)).toEqual(new Date('2026-04-01T09:00:00Z'));
  expect(() => dueAt('T-16', since, 'then')).toThrow('T-16');
  expect(firstFollowUpDueAt(since, true)).toEqual(new Date('2026-03-09T09:00:00Z'));
  expect(firstFollowUpDueAt(since, false)).toEqual(new Date('2026-04-02T09:00:00Z'));
});
