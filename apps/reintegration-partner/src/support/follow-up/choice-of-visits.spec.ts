import { choiceOfVisits } from './choice-of-visits.js';
import type { VisitConsentHistory } from './choice-of-visits.js';

const hour = (of: number) => new Date(Date.UTC(2027, 2, 23, of));
const left = (revision: number, at = 8) => ({ revision, departedAt: hour(at).toISOString() });

/** A refusal in revision 2, which revision 3 removed from the facts before the departure at 08:00. */
const LAPSED: VisitConsentHistory = {
  revision: 3,
  choiceRevision: 2,
  choiceDeclined: true,
  choiceAt: hour(7),
  stoppedAt: null,
  departedAt: hour(8),
  departures: [left(3)],
};
const CONSENT = { choiceDeclined: false, choiceAt: hour(10) };

test.each<[string, string, Partial<VisitConsentHistory>]>([
  ['a refusal removed from the facts before departure', 'visited', {}],
  ['a refusal in the latest facts', 'declined', { revision: 2 }],
  ['a refusal in force at departure and removed before a diversion', 'ended', { departures: [left(2), left(3)] }],
  ['a refusal after departure', 'ended', { revision: 2, departures: [left(1), left(2)] }],
  ['a refusal after a departure that was recorded late', 'ended', { choiceAt: hour(9) }],
  ['a refusal on a journey that was called off', 'visited', { departures: [left(2, 7), left(3)] }],
  ['consent before a refusal given to the partner', 'ended', { ...CONSENT, stoppedAt: hour(11) }],
  ['consent at the same moment as a refusal given to the partner', 'visited', { ...CONSENT, stoppedAt: hour(10) }],
  ['no answer except a refusal given to the partner', 'ended', { ...CONSENT, choiceAt: null, stoppedAt: hour(9) }],
  ['a refusal given to the partner of an earlier journey', 'ended', { stoppedAt: hour(6) }],
])('consent to visits (CN-05): %s → %s', (_, expected, change) => {
  const { departures: received, ...history } = { ...LAPSED, ...change };
  for (const departures of [received, received.toReversed(), [...received, ...received]])
    expect(choiceOfVisits({ ...history, departures })).toBe(expected);
});
