import { wallClock } from '@safeguard/contracts';
import { instantOf, isZone } from './local-time.js';

test.each([
  ['2026-01-15T10:30', 'Europe/Vienna', '2026-01-15T09:30:00.000Z'],
  ['2026-07-15T10:30', 'Europe/Vienna', '2026-07-15T08:30:00.000Z'],
  ['2026-07-15T10:30', 'Asia/Kathmandu', '2026-07-15T04:45:00.000Z'],
  ['2026-07-15T00:05', 'Pacific/Kiritimati', '2026-07-14T10:05:00.000Z'],
  ['2026-07-15T23:00', 'America/Adak', '2026-07-16T08:00:00.000Z'],
  // Both zones changed their rules in 2026.
  ['2027-01-22T09:00', 'Africa/Casablanca', '2027-01-22T09:00:00.000Z'],
  ['2027-01-22T09:00', 'America/Vancouver', '2027-01-22T16:00:00.000Z'],
  ['2026-07-15T12:00', 'UTC', '2026-07-15T12:00:00.000Z'],
] as const)('%s in %s is %s', (local, zone, instant) => {
  const at = instantOf({ local, zone });
  expect(at?.toISOString()).toBe(instant);
  expect(wallClock(new Date(instant), zone)).toBe(local);
});

test('the hour skipped in spring does not exist, and the hour repeated in autumn resolves to its first occurrence', () => {
  expect(instantOf({ local: '2026-03-29T02:30', zone: 'Europe/Vienna' })).toBeNull();
  expect(instantOf({ local: '2026-10-25T02:30', zone: 'Europe/Vienna' })?.toISOString()).toBe('2026-10-25T00:30:00.000Z');
});

test.each(['2026-02-31T10:00', '2026-13-01T10:00', '2026-01-15T24:00', '2026-01-15 10:00', ''])('%s is not a valid local time', (local) => {
  expect(instantOf({ local, zone: 'UTC' })).toBeNull();
});

test('a zone must be an IANA name, not an offset', () => {
  expect(isZone('Africa/Lagos')).toBe(true);
  expect(isZone('America/Argentina/Buenos_Aires')).toBe(true);
  for (const zone of ['+02:00', 'Mars/Base', 'GMT+1', '', 7, '../etc']) expect(isZone(zone)).toBe(false);
});
