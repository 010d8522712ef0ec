import { ageBandOf, ageBandOn, isPartialDay, addYearsAndMonths, oldestOf, possibleDays } from './age.js';

test.each([
  ['2020-06-01', '2031-05-31', '0-11'],
  ['2010-03-05', '2026-03-04', '12-15'],
  ['2010-03-05', '2026-03-05', '16-17'],
  ['2008-03-05', '2026-03-04', '16-17'],
  ['2008-03-05', '2026-03-05', '18-20'],
  ['1996-01-01', '2026-01-01', '30-59'],
  ['1966-01-02', '2026-01-01', '30-59'],
  ['1966-01-01', '2026-01-01', '60-plus'],
])('age band (F-ID-04): born %s, on %s → %s', (born, day, band) => {
  expect(ageBandOn(day, born)).toBe(band);
});

test.each([
  ['2008', 'unknown', 'the year alone does not say whether somebody is 17 or 18'],
  ['2007', '18-20', 'the whole year is over 18'],
  ['2014', 'under-18', 'across 11 and 12: nothing finer is known'],
  ['2008-01', '18-20', 'the whole month is over 18'],
  ['2008-06', 'unknown', 'the birthday may be before or after the day'],
  ['1966', '60-plus', 'across 59 and 60 the band that asks for more'],
  ['2005', '18-20', 'across 20 and 21 the band that counts as a factor'],
])('a partial birth date (%s) gives %s on 15 June 2026: %s', (born, band) => {
  expect(ageBandOn('2026-06-15', born)).toBe(band);
});

test('a birthday on 29 February falls on 1 March in a common year, so nobody turns 18 a day early', () => {
  expect(ageBandOn('2026-02-28', '2008-02-29')).toBe('16-17');
  expect(ageBandOn('2026-03-01', '2008-02-29')).toBe('18-20');
});

test('a birth date in the future gives no band', () => {
  expect(ageBandOn('2026-06-15', '2031')).toBe('unknown');
});

test.each(['2026-02-30', '2026-13', '1899', '26', '2026-00-01', '2026-4-1', '', 2026, null])('%p is not a day, month or year', (value) => {
  expect(isPartialDay(value)).toBe(false);
});

test.each(['2024-02-29', '2024-02', '1900'])('%s may be a birth date', (value) => {
  expect(isPartialDay(value)).toBe(true);
});

test('the possible days of a month or year end on its last day', () => {
  expect(possibleDays('2024-02')).toEqual({ earliest: '2024-02-01', latest: '2024-02-29' });
  expect(possibleDays('2023')).toEqual({ earliest: '2023-01-01', latest: '2023-12-31' });
});

test('six months after 31 August is the last day of February', () => {
  expect(addYearsAndMonths('2025-08-31', 0, 6)).toBe('2026-02-28');
  expect(addYearsAndMonths('2008-02-29', 18)).toBe('2026-02-28');
});

test('each age band has an oldest age, except the last', () => {
  expect([oldestOf('under-18'), oldestOf('21-29'), oldestOf('60-plus'), oldestOf('unknown')]).toEqual([17, 29, undefined, undefined]);
  expect(ageBandOf(0, 40)).toBe('unknown');
});
