import { addDays, addMonths, dayOf, daysBetween, startOf } from './calendar.js';
import { addWorkingDays } from './working-days.js';

test.each([
  ['Monday morning and three', '2026-03-02T09:00:00Z', 3, '2026-03-05T09:00:00Z'],
  ['Friday noon and one: Monday noon', '2026-03-06T12:00:00Z', 1, '2026-03-09T12:00:00Z'],
  ['Saturday and one: Monday', '2026-03-07T00:30:00Z', 1, '2026-03-09T00:30:00Z'],
  ['ten are two weeks', '2026-03-02T09:00:00Z', 10, '2026-03-16T09:00:00Z'],
  ['none is now', '2026-03-07T00:30:00Z', 0, '2026-03-07T00:30:00Z'],
])('working days: %s', (_, since, days, expected) => {
  expect(addWorkingDays(new Date(since), days)).toEqual(new Date(expected));
});

test('adding months stops at the last day of a shorter month', () => {
  expect(addMonths(new Date('2026-01-31T10:00:00Z'), 1)).toEqual(new Date('2026-02-28T10:00:00Z'));
  expect(addMonths(new Date('2026-03-15T10:00:00Z'), 12)).toEqual(new Date('2027-03-15T10:00:00Z'));
});

test('days are counted in UTC', () => {
  expect(dayOf(new Date('2026-03-02T23:59:59.999Z'))).toBe('2026-03-02');
  expect(dayOf(startOf('2026-03-02'))).toBe('2026-03-02');
});

test('days are counted forward and back, across a leap day and before 1970', () => {
  expect([addDays('2028-02-28', 2), addDays('1970-01-01', -1)]).toEqual(['2028-03-01', '1969-12-31']);
  expect(daysBetween('2028-03-01', '2028-02-28')).toBe(-2);
});
