import * as fc from 'fast-check';
import { addWorkingDays } from './working-days.js';
import { instantOf, localTime } from './vocabulary/zone-time.js';

const calendar = (overrides: object = {}) => ({ timeZone: 'Europe/Berlin', weekend: [6, 7], holidays: [] as string[], ...overrides });

test.each([
  ['over a weekend', '2026-11-27T09:00:00Z', 1, {}, '2026-11-30T09:00:00.000Z'],
  ['over a holiday', '2026-12-24T09:00:00Z', 1, { holidays: ['2026-12-25'] }, '2026-12-28T09:00:00.000Z'],
  ['where Friday and Saturday are the weekend', '2026-11-26T09:00:00Z', 1, { weekend: [5, 6] }, '2026-11-29T09:00:00.000Z'],
  ['into summer time: the same time on the clock', '2027-03-26T09:00:00Z', 1, {}, '2027-03-29T08:00:00.000Z'],
  ['late in the evening, when it is tomorrow in UTC', '2026-11-26T23:30:00Z', 1, {}, '2026-11-29T23:30:00.000Z'],
  ['on the clock of everybody, from a Friday', '2027-01-01T09:00:00Z', 5, { timeZone: 'UTC' }, '2027-01-08T09:00:00.000Z'],
  ['raised on a Sunday', '2026-11-29T09:00:00Z', 2, {}, '2026-12-01T09:00:00.000Z'],
])('%s', (_, from, count, overrides, expected) => {
  expect(addWorkingDays(new Date(from), count, calendar(overrides)).toISOString()).toBe(expected);
});

test('adding working days terminates even for a calendar without working days', () => {
  expect(addWorkingDays(new Date('2026-01-01T00:00:00Z'), 1, calendar({ weekend: [1, 2, 3, 4, 5, 6, 7] })).getTime()).toBeGreaterThan(0);
});

test('converting between an instant and its local time is consistent in every time zone', async () => {
  const zones = ['UTC', 'Europe/Berlin', 'Asia/Kathmandu', 'America/St_Johns', 'Pacific/Apia'];
  await fc.assert(
    fc.property(fc.constantFrom(...zones), fc.integer({ min: 1_700_000_000, max: 2_000_000_000 }), (zone, seconds) => {
      const local = localTime(new Date(Math.floor(seconds / 60) * 60_000), zone);
      expect(localTime(instantOf(local, zone), zone)).toEqual(local);
    }),
    { numRuns: 500 },
  );
});
