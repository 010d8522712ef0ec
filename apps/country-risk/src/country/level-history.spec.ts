import { loadRulebook } from '../rulebook/load-rulebook.js';
import type { IndicatorValue } from './dimension-level.js';
import { levelHistory } from './level-history.js';
import type { DatedProfile } from './level-history.js';

const rules = loadRulebook().content.destination;

/** Builds a profile with only a count of deaths. A very high count makes the level extreme, and a lower one leaves it unknown. */
function withDeaths(day: string, value: number): DatedProfile {
  const of = { region: null, publisher: 'p', edition: 'e', licence: 'l', source: 's', importId: 'i', checksum: 'c' };
  const deaths: IndicatorValue = { ...of, indicator: 'ucdp-deaths', value, referencePeriod: '2024', referenceEnd: '2024-12-31' };
  return { day, snapshot: { country: 'GE', version: 1, indicators: [deaths], flags: [], notes: [] } };
}

test('the history lists a day only when new or expired data changes the level', () => {
  const profiles = [withDeaths('2025-02-01', 50), withDeaths('2025-03-01', 5_000), withDeaths('2025-04-01', 6_000)];
  const entered = [
    { day: '2025-03-01', level: 'extreme' },
    { day: '2025-02-01', level: 'unknown' },
  ];
  expect(levelHistory(profiles, rules, '2026-12-31')).toEqual(entered);
  expect(levelHistory(profiles, rules, '2027-01-01')).toEqual([{ day: '2027-01-01', level: 'unknown' }, ...entered]);
  expect(levelHistory([], rules, '2027-01-01')).toEqual([]);
});
