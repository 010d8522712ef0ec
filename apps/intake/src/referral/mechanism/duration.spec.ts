import { FULL_RUN } from '@safeguard/testing';
import * as fc from 'fast-check';
import { deadlineOf, durationFor, lastDayOf, shortestDays, startOfDay, workingDayFrom } from './duration.js';

const [HOUR, DAY] = [3_600_000, 86_400_000];
const RUNS = { numRuns: FULL_RUN ? 20_000 : 400 };
/**
 * These cover offsets of 30 and 45 minutes, both sides of the date line, and summer time that changes at midnight or by half an hour. Use
 * only zones whose rules have not changed lately, because Node's rules may be older than the product's.
 */
const ZONES = [
  ...['UTC', 'Europe/London', 'Europe/Brussels', 'Asia/Tbilisi', 'Asia/Kathmandu', 'America/St_Johns', 'Pacific/Kiritimati'],
  ...['Pacific/Pago_Pago', 'America/Santiago', 'Atlantic/Azores', 'Asia/Beirut', 'Africa/Cairo', 'Australia/Lord_Howe'],
];

/* The expected values come from Intl and plain counting, and from none of the code under test. */
const formats = new Map(
  ZONES.map((timeZone) => [timeZone, new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' })]),
);
const shown = (at: Date | number, zone: string): string => formats.get(zone)?.format(at) ?? '';
const dayAt = (at: Date | number, zone: string): string => shown(at, zone).slice(0, 10);
const plus = (day: string, days: number): string => new Date(Date.parse(day) + days * DAY).toISOString().slice(0, 10);

const zone = fc.constantFrom(...ZONES);
const anyInstant = fc
  .integer({ min: Date.UTC(2026, 0, 1) / 60_000, max: Date.UTC(2033, 0, 1) / 60_000 })
  .map((minutes) => minutes * 60_000);
const nearMonthEnd = fc
  .tuple(fc.integer({ min: 0, max: 83 }), fc.integer({ min: -96, max: 24 }))
  .map(([month, hours]) => Date.UTC(2026, month, 1, hours));
const instant = fc.oneof(anyInstant, nearMonthEnd).map((ms) => new Date(ms));
const weekend = fc.constantFrom([6, 7], [5, 6], [7], []);
const holidayOffsets = fc.array(fc.integer({ min: 0, max: 25 }), { maxLength: 8 });
const plain = (timeZone: string) => ({ timeZone, weekend: [6, 7], holidays: [] });
const isOff = (day: string, off: readonly number[], holidays: readonly string[]) =>
  off.includes(new Date(day).getUTCDay() || 7) || holidays.includes(day);

function expectEndOf(day: string, deadline: Date, timeZone: string): void {
  expect([dayAt(deadline, timeZone), dayAt(deadline.getTime() + 1, timeZone)]).toEqual([day, plus(day, 1)]);
}

test('hours are elapsed time, regardless of clock changes', async () => {
  await fc.assert(
    fc.property(instant, zone, fc.integer({ min: 1, max: 999 }), (start, timeZone, hours) => {
      expect(deadlineOf(start, `${hours}h`, plain(timeZone)).getTime() - start.getTime()).toBe(hours * HOUR);
    }),
    RUNS,
  );
});

test('a period in days excludes the first day and includes the whole last day, even on weekends and holidays', async () => {
  await fc.assert(
    fc.property(instant, zone, fc.integer({ min: 1, max: 400 }), (start, timeZone, days) => {
      const last = plus(dayAt(start, timeZone), days);
      expectEndOf(last, deadlineOf(start, `${days}d`, { ...plain(timeZone), holidays: [last] }), timeZone);
    }),
    RUNS,
  );
});

test('months and years end on the same day of the month, or on the last day of a shorter month', async () => {
  await fc.assert(
    fc.property(instant, zone, fc.integer({ min: 1, max: 13 }), fc.constantFrom('m', 'y'), (start, timeZone, count, unit) => {
      const first = dayAt(start, timeZone);
      const [year = 0, month = 0, day = 0] = first.split('-').map(Number);
      const monthEnd = new Date(Date.UTC(year, month + count * (unit === 'y' ? 12 : 1), 0)).toISOString().slice(0, 10);
      const last = plus(monthEnd, -Math.max(0, Number(monthEnd.slice(8)) - day));
      expectEndOf(last, deadlineOf(start, `${count}${unit}`, plain(timeZone)), timeZone);
      expect(last >= plus(first, shortestDays(`${count}${unit}`))).toBe(true);
    }),
    RUNS,
  );
});

test('working days skip the keeper’s weekend and holidays and keep the local time', async () => {
  await fc.assert(
    fc.property(instant, zone, fc.integer({ min: 1, max: 15 }), weekend, holidayOffsets, (start, timeZone, count, off, offsets) => {
      const first = dayAt(start, timeZone);
      const holidays = offsets.map((offset) => plus(first, offset));
      const last = Array.from({ length: 60 }, (_, index) => plus(first, index + 1)).filter((day) => !isOff(day, off, holidays))[count - 1];
      const due = deadlineOf(start, `${count}wd`, { timeZone, weekend: off, holidays }).getTime();
      const wanted = `${last} ${shown(start, timeZone).slice(11)}`;
      if (shown(due, timeZone) === wanted) return;
      // The local time may differ only if summer time skips it, and then by no more than the skipped interval.
      const around = [-2, -1, -0.5, 0.5, 1, 2].map((hours) => shown(due + hours * HOUR, timeZone));
      expect(around).not.toContain(wanted);
      expect(Math.abs(Date.parse(`${shown(due, timeZone)}Z`) - Date.parse(`${wanted}Z`))).toBeLessThanOrEqual(HOUR);
    }),
    RUNS,
  );
});

test('a window that would end on a day off runs through the next working day', async () => {
  await fc.assert(
    fc.property(instant, weekend, holidayOffsets, (start, off, offsets) => {
      const day = dayAt(start, 'UTC');
      const holidays = offsets.map((offset) => plus(day, offset));
      const expected = Array.from({ length: 40 }, (_, index) => plus(day, index)).find((each) => !isOff(each, off, holidays));
      expect(workingDayFrom(day, { timeZone: 'UTC', weekend: off, holidays })).toBe(expected);
    }),
    RUNS,
  );
});

test.each(ZONES)('every day of 2027 starts at its first instant in %s', (timeZone) => {
  const wrong = Array.from({ length: 365 }, (_, index) => plus('2027-01-01', index)).filter((day) => {
    const start = startOfDay(day, timeZone).getTime();
    return dayAt(start, timeZone) !== day || dayAt(start - 1, timeZone) !== plus(day, -1);
  });
  expect(wrong).toEqual([]);
});

test('detention takes precedence over age, and three months from 30 November end on 29 February', () => {
  const varying = { default: '45d', child: '3m', detained: '31d' } as const;
  const picked = [false, true].flatMap((isDetained) => [false, true].map((isChild) => durationFor(varying, { isChild, isDetained })));
  expect(picked).toEqual(['45d', '3m', '31d', '31d']);
  expect(lastDayOf(new Date('2027-11-29T23:30:00Z'), '3m', plain('Europe/Brussels'))).toBe('2028-02-29');
});
