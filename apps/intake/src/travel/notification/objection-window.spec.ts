import { DEFAULT_CALENDAR } from '@safeguard/contracts';
import { objectionPeriodFrom, objectionWindowWorkingDays } from './objection-window.js';

test.each([
  ['standard', false, false, 5],
  ['elevated', false, false, 5],
  ['elevated', true, false, 10],
  ['standard', false, true, 10],
  ['high', false, false, 10],
  ['critical', false, false, 10],
] as const)('T-08: level %s, child %s and waiver %s give %i working days', (level, child, lifted, days) => {
  expect(objectionWindowWorkingDays({ level, child, lifted })).toBe(days);
});

const VIENNA = { ...DEFAULT_CALENDAR, timeZone: 'Europe/Vienna' };
test.each([
  ['Monday to Friday where nothing else is known', DEFAULT_CALENDAR, '2026-12-21T10:00:00Z', '2026-12-28', '2026-12-29T00:00:00Z'],
  ['not its holidays', { ...VIENNA, holidays: ['2026-12-24', '2026-12-25'] }, '2026-12-21T10:00:00Z', '2026-12-30', '2026-12-30T23:00:00Z'],
  ['from the day it was there', VIENNA, '2026-12-20T23:30:00Z', '2026-12-28', '2026-12-28T23:00:00Z'],
  ['no fewer where it never rests', { ...DEFAULT_CALENDAR, weekend: [] }, '2026-12-21T10:00:00Z', '2026-12-28', '2026-12-29T00:00:00Z'],
])('the objection period is counted in the authority’s working days: %s', (_, calendar, notifiedAt, lastDay, end) => {
  expect(objectionPeriodFrom(new Date(notifiedAt), 5, calendar)).toEqual({ lastDay, end: new Date(end) });
});
