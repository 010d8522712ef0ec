import { choiceOfVisits } from './choice-of-visits.js';
import type { WordsOnVisits } from './choice-of-visits.js';

const hour = (of: number) => new Date(Date.UTC(2027, 2, 23, of));
const left = (revision: number, at = 8) => ({ revision, departedAt: hour(at).toISOString() });

/** A no at revision 2, which revision 3 took out of the facts before she left at eight. */
const LAPSED: WordsOnVisits = {
  revision: 3,
  choiceRevision: 2,
  choiceDeclined: true,
  choiceAt: hour(7),
  stoppedAt: null,
  departedAt: hour(8),
  departures: [left(3)],
};
const YES = { choiceDeclined: false, choiceAt: hour(10) };

test.each<[string, string, Partial<WordsOnVisits>]>([
  ['a no that left the facts before she left', 'visited', {}],
  ['a no that the newest facts have', 'declined', { revision: 2 }],
  ['a no that she left with, gone before a diversion', 'ended', { departures: [left(2), left(3)] }],
  ['a no after the departure', 'ended', { revision: 2, departures: [left(1), left(2)] }],
  ['a no after a departure that was recorded late', 'ended', { choiceAt: hour(9) }],
  ['a no of a journey that was called off', 'visited', { departures: [left(2, 7), left(3)] }],
  ['a yes before her no to the partner', 'ended', { ...YES, stoppedAt: hour(11) }],
  ['a yes of the same moment', 'visited', { ...YES, stoppedAt: hour(10) }],
  ['no answer but her no to the partner', 'ended', { ...YES, choiceAt: null, stoppedAt: hour(9) }],
  ['her no to the partner of an earlier journey', 'ended', { stoppedAt: hour(6) }],
])('CN-05: %s → %s', (_, expected, change) => {
  const { departures: heard, ...words } = { ...LAPSED, ...change };
  for (const departures of [heard, heard.toReversed(), [...heard, ...heard]])
    expect(choiceOfVisits({ ...words, departures })).toBe(expected);
});
