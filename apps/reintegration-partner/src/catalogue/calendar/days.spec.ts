import { addDays, addMonths, daysBetween } from '@safeguard/contracts';
import { weeksAround } from './days.js';

test('days are counted over month and year ends', () => {
  expect(addDays('2027-12-31', 1)).toBe('2028-01-01');
  expect(addDays('2028-03-01', -1)).toBe('2028-02-29');
  expect(daysBetween('2027-12-30', '2028-01-02')).toBe(3);
});

test.each([
  ['2027-01-31T10:00:00Z', 1, '2027-02-28T10:00:00.000Z'],
  ['2027-11-30T10:00:00Z', 3, '2028-02-29T10:00:00.000Z'],
  ['2027-05-15T10:00:00Z', 12, '2028-05-15T10:00:00.000Z'],
])('%s plus %i months is %s', (from, months, expected) => {
  expect(addMonths(new Date(from), months).toISOString()).toBe(expected);
});

test('a planned date is shown as the weeks around it, Monday to Sunday', () => {
  expect(weeksAround({ earliest: '2027-01-06', latest: '2027-01-11' })).toEqual({ from: '2027-01-04', to: '2027-01-17' });
  expect(weeksAround({ earliest: '2027-01-04', latest: '2027-01-10' })).toEqual({ from: '2027-01-04', to: '2027-01-10' });
});
