import { instantOf, instantsOf, isZone, wallClock } from './local-time.js';

test.each([
  ['2026-01-15T10:30', 'Europe/Vienna', '2026-01-15T09:30:00.000Z'],
  ['2026-07-15T10:30', 'Europe/Vienna', '2026-07-15T08:30:00.000Z'],
  ['2026-07-15T10:30', 'Asia/Kathmandu', '2026-07-15T04:45:00.000Z'],
  ['2026-07-15T00:05', 'Pacific/Kiritimati', '2026-07-14T10:05:00.000Z'],
  ['2026-07-15T23:00', 'America/Adak', '2026-07-16T08:00:00.000Z'],
  ['2026-07-15T12:00', 'UTC', '2026-07-15T12:00:00.000Z'],
] as const)('%s in %s is %s', (local, zone, instant) => {
  const at = instantOf({ local, zone });
  expect(at?.toISOString()).toBe(instant);
  expect(wallClock(new Date(instant), zone)).toBe(local);
});

test('the hour skipped in spring does not exist, the hour repeated in autumn exists twice', () => {
  expect(instantsOf({ local: '2026-03-29T02:30', zone: 'Europe/Vienna' })).toEqual([]);
  expect(instantsOf({ local: '2026-10-25T02:30', zone: 'Europe/Vienna' }).map((at) => at.toISOString())).toEqual([
    '2026-10-25T00:30:00.000Z',
    '2026-10-25T01:30:00.000Z',
  ]);
});

test.each(['2026-02-31T10:00', '2026-13-01T10:00', '2026-01-15T24:00', '2026-01-15 10:00', ''])('%s is no local time', (local) => {
  expect(instantOf({ local, zone: 'UTC' })).toBeNull();
});

test('a zone is a name of the IANA data base, not an offset', () => {
  expect(isZone('Africa/Lagos')).toBe(true);
  expect(isZone('America/Argentina/Buenos_Aires')).toBe(true);
  for (const zone of ['+02:00', 'Mars/Base', 'GMT+1', '', 7, '../etc']) expect(isZone(zone)).toBe(false);
});
