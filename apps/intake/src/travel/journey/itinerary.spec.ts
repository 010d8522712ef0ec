import { itineraryTimes, itineraryProblems } from './itinerary.js';
import type { Leg } from './itinerary.js';

const leg = (overrides: Partial<Leg> = {}): Leg => ({
  from: 'VIE',
  fromCountry: 'AT',
  to: 'IST',
  toCountry: 'TR',
  departsLocal: '2026-05-04T22:00',
  departsZone: 'Europe/Vienna',
  arrivesLocal: '2026-05-05T01:20',
  arrivesZone: 'Europe/Istanbul',
  carrier: 'XX 123',
  contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  ...overrides,
});
const onward = leg({
  from: 'IST',
  fromCountry: 'TR',
  to: 'LOS',
  toCountry: 'NG',
  departsLocal: '2026-05-05T03:00',
  departsZone: 'Europe/Istanbul',
  arrivesLocal: '2026-05-05T08:10',
  arrivesZone: 'Africa/Lagos',
});

test('legs are compared by instants, not by local times', () => {
  expect(itineraryProblems([leg(), onward])).toEqual([]);
  expect(itineraryProblems([leg({ arrivesLocal: '2026-05-04T22:30', arrivesZone: 'Europe/Istanbul' })])).toMatchObject([
    { rule: 'leg-order', pointer: '#/legs/0/arrivesLocal' },
  ]);
  expect(itineraryTimes([leg(), onward])).toEqual({
    departsAt: new Date('2026-05-04T20:00:00Z'),
    arrivesAt: new Date('2026-05-05T07:10:00Z'),
  });
});

test('a journey longer than three days, such as one with a mistyped year, is refused', () => {
  const ends = (arrivesLocal: string) => itineraryProblems([leg(), { ...onward, arrivesLocal }]);
  expect(ends('2026-05-07T21:00')).toEqual([]);
  expect(ends('2027-05-05T08:10')).toMatchObject([{ pointer: '#/legs/1/arrivesLocal', rule: 'journey-length' }]);
});

test('reports a problem for each impossible field', () => {
  const problems = itineraryProblems([
    leg({ departsZone: '+02:00', arrivesLocal: '2026-02-30T10:00' }),
    { ...onward, from: 'SAW', fromCountry: 'GR', toRegion: 'TR-34' },
  ]);
  expect(problems.map(({ pointer, rule }) => [pointer, rule])).toEqual([
    ['#/legs/0/departsZone', 'zone'],
    ['#/legs/0/arrivesLocal', 'local-time'],
    ['#/legs/1/from', 'leg-gap'],
    ['#/legs/1/fromCountry', 'leg-gap'],
    ['#/legs/1/toRegion', 'region'],
  ]);
  expect(itineraryProblems([leg(), { ...onward, departsLocal: '2026-05-05T01:00' }])).toMatchObject([{ rule: 'leg-order' }]);
  expect(itineraryProblems([leg({ toCountry: 'RS', toRegion: 'RS-KM' })])).toMatchObject([{ pointer: '#/legs/0/toRegion' }]);
});
