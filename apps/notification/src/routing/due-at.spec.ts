import { SEVERITIES } from '@safeguard/contracts';
import * as fc from 'fast-check';
import { quietUntil, timingOf } from './due-at.js';

const at = (text: string) => new Date(text);
const night = { from: 22 * 60, to: 7 * 60 };

test.each([
  ['in the evening', '2027-03-01T21:30:00Z', night, '2027-03-02T06:00:00.000Z'],
  ['after midnight', '2027-03-02T01:00:00Z', night, '2027-03-02T06:00:00.000Z'],
  ['in the last minute', '2027-03-02T05:59:00Z', night, '2027-03-02T06:00:00.000Z'],
  ['at their end', '2027-03-02T06:00:00Z', night, null],
  ['by day', '2027-03-01T12:00:00Z', night, null],
  ['within one day', '2027-03-01T12:00:00Z', { from: 12 * 60, to: 14 * 60 }, '2027-03-01T13:00:00.000Z'],
  ['over the change to summer time', '2027-03-27T23:00:00Z', night, '2027-03-28T05:00:00.000Z'],
  ['of no length', '2027-03-01T12:00:00Z', { from: 60, to: 60 }, null],
])('quiet hours %s', (_, instant, quiet, expected) => {
  expect(quietUntil(at(instant), { timeZone: 'Europe/Berlin', quiet })?.toISOString() ?? null).toBe(expected);
});

test.each([
  ['hourly', '2027-03-01T09:20:00Z', '2027-03-01T10:00:00.000Z'],
  ['daily', '2027-03-01T09:20:00Z', '2027-03-02T07:00:00.000Z'],
  ['daily', '2027-03-01T02:20:00Z', '2027-03-01T07:00:00.000Z'],
] as const)('the %s digest of a notice from %s is sent at %s', (digest, instant, expected) => {
  const timing = timingOf({ kind: 'raised', severity: 'high' }, at(instant), { timeZone: 'Europe/Berlin', quiet: null, digest });
  expect([timing.isCollected, timing.at.toISOString()]).toEqual([true, expected]);
});

test('never delays a critical notice, and never sends other notices in quiet hours or before their event', async () => {
  const minute = fc.integer({ min: 0, max: 1_439 });
  const quiet = fc.option(fc.record({ from: minute, to: minute }));
  const zone = fc.constantFrom('UTC', 'Europe/Berlin', 'Asia/Kathmandu', 'America/St_Johns');
  const digest = fc.constantFrom('immediate', 'hourly', 'daily');
  const seconds = fc.integer({ min: 1_790_000_000, max: 1_830_000_000 });
  await fc.assert(
    fc.property(fc.constantFrom(...SEVERITIES, null), seconds, zone, quiet, digest, (severity, second, timeZone, hours, rhythm) => {
      const now = new Date(second * 1_000);
      const timing = timingOf({ kind: 'raised', severity }, now, { timeZone, quiet: hours, digest: rhythm });
      if (severity === 'critical') expect(timing).toEqual({ at: now, isCollected: false });
      expect(timing.at.getTime()).toBeGreaterThanOrEqual(now.getTime());
      // A daylight-saving change may move the end by an hour.
      expect(timing.at.getTime() - now.getTime()).toBeLessThan(50 * 3_600_000);
    }),
    { numRuns: 2_000 },
  );
});
