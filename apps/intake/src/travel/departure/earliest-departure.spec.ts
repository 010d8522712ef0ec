import { USUAL_CALENDAR } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { after, CURRENT, DAY, EIGHT, NOW, OBJECTION, readyCase } from '../../../test/standing.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { supportCover } from '../../case/projections/support/support-cover.js';
import { earliestDeparture } from './earliest-departure.js';

const request = (...services: ServiceCode[]) => ({ supportRequestId: 'any', partnersAsked: 1, services: [...EIGHT, ...services] });
const ends = { 'EV-01': '2026-05-30', 'EV-07': null, 'EV-17': '2026-04-15', 'EV-28': '2026-02-28' };

/** On Monday, 2 March 2026; the journey is planned for 23 to 25 March, and support is promised from the 20th. */
test.each<[string, string, string, Partial<CaseSnapshot>, Date | null]>([
  ['when it is planned for, if nothing else takes longer', '2026-03-23', 'travel-window', {}, null],
  ['when support begins, if no day is planned', '2026-03-20', 'support', { current: { ...CURRENT, window: null } }, null],
  ['after the notice that a service needs, counted in days', '2026-05-01', 'SV-22', { supportRequest: request('SV-22') }, null],
  ['after the longest notice of several', '2026-04-01', 'SV-21', { supportRequest: request('SV-10', 'SV-21') }, null],
  ['after the objection is resolved and the time to object is over', '2026-03-28', 'T-08', { objections: [OBJECTION, { ...OBJECTION, lodgedAt: after(4 * DAY) }] }, null], // prettier-ignore
  ['after a time of rest and the time to object', '2026-04-09', 'T-08', {}, new Date('2026-04-01T09:00:00Z')],
])('somebody leaves at the earliest %s', (_, day, hold, differences, coolingOffEnd) => {
  const standing = readyCase(differences);
  const times = { cover: supportCover(standing, NOW), toObject: null, calendar: USUAL_CALENDAR, coolingOffEnd };
  const earliest = earliestDeparture(standing, times, NOW);
  expect({ day: earliest.day, hold: earliest.holds[0] }).toEqual({ day, hold: { code: hold, day } });
  expect(earliest.isAfterWindow).toBe(standing.current?.window !== null && day > '2026-03-25');
});

test('a service that needs working days is ready after the weekend, and papers that end before the journey are to be renewed', () => {
  const friday = after(4 * DAY);
  const standing = readyCase({ current: { ...CURRENT, evidenceEnds: ends }, supportRequest: request('SV-22'), confirmations: [] });
  const earliest = earliestDeparture(
    standing,
    { cover: supportCover(standing, friday), toObject: null, calendar: USUAL_CALENDAR, coolingOffEnd: null },
    friday,
  );
  expect(earliest.holds).toContainEqual({ code: 'SV-01', day: '2026-03-10' });
  expect(earliest.holds.filter(({ code }) => code.startsWith('SV-'))).toHaveLength(EIGHT.length + 1);
  expect(earliest).toMatchObject({ day: '2026-05-05', renew: [{ kind: 'EV-17', endsOn: '2026-04-15' }] });
});
