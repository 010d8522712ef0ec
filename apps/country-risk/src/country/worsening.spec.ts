import { loadRulebook } from '../rulebook/load-rulebook.js';
import type { IndicatorValue } from './dimension-level.js';
import { readProfile } from './profile.js';
import type { ProfileSnapshot } from './profile.js';
import type { RegionOverride } from './region-override.js';
import { staleOn } from './staleness.js';
import { withWorsenings } from './worsening.js';

const rules = loadRulebook().content.destination;
const TODAY = '2026-02-10';
const DEATHS = { low: 3, moderate: 30, high: 300, extreme: 1_500 };
const deaths = (level: keyof typeof DEATHS, region: string | null = null, referenceEnd = '2025-12-31'): IndicatorValue => ({
  ...{ indicator: 'ucdp-deaths', region, value: DEATHS[level], referencePeriod: referenceEnd.slice(0, 4), referenceEnd },
  ...{ publisher: 'p', edition: 'e', licence: 'l', source: 's', importId: 'i', checksum: 'c' },
});
const profile = (indicators: IndicatorValue[], ...overrides: RegionOverride[]): ProfileSnapshot => ({
  ...{ country: 'PH', version: 1, flags: [], notes: [] },
  ...{ indicators, overrides },
});
const override = (effect: RegionOverride['effect'], region: string, from: string, until: string | null = null): RegionOverride => ({
  ...{ dimension: 'D1', level: 'high', source: 's' },
  ...{ effect, region, from, until },
});
const since = (of: ProfileSnapshot, region: string | null, today = TODAY) => readProfile(of, rules, today, region).worseSince;

test.each([
  ['moderate', 'high', TODAY],
  ['high', 'extreme', TODAY],
  ['high', 'unknown', TODAY],
  ['extreme', 'unknown', TODAY],
  ['unknown', 'extreme', TODAY],
  ['low', 'moderate', undefined],
  ['high', 'high', undefined],
  ['extreme', 'high', undefined],
  ['unknown', 'high', undefined],
] as const)('a dimension that goes from %s to %s is worse since %s', (from, to, expected) => {
  const at = (level: typeof from | typeof to) => profile(level === 'unknown' ? [] : [deaths(level)]);
  const next = withWorsenings(at(from), at(to), rules, TODAY);
  expect([since(next, null), since(next, 'PH-13')]).toEqual([expected, expected]);
});

test('a country’s first profile is compared with the unknown profile, so an extreme level counts as a worsening', () => {
  const first = (level: keyof typeof DEATHS, region?: string) => withWorsenings(undefined, profile([deaths(level, region)]), rules, TODAY);
  expect([since(first('extreme'), 'PH-13'), since(first('high'), 'PH-13')]).toEqual([TODAY, undefined]);
  expect(['PH-13', 'PH-14'].map((region) => since(first('extreme', 'PH-13'), region))).toEqual([TODAY, undefined]);
});

test("a region's worsening applies to its subregions and to an unknown region, but not to a neighbouring one", () => {
  const quiet = [deaths('low'), deaths('extreme', 'PH-01')];
  const next = withWorsenings(profile(quiet), profile(quiet, override('raise', 'PH-14', '2026-01-01')), rules, TODAY);
  expect(['PH-14', 'PH-LAS', null, 'PH-13'].map((region) => since(next, region))).toEqual([TODAY, TODAY, TODAY, undefined]);
});

test("a country's worsening is not hidden by its worst region, and does not apply to a region with its own figure", () => {
  const own = [deaths('extreme', 'PH-01'), deaths('low', 'PH-13')];
  const next = withWorsenings(profile([deaths('low'), ...own]), profile([deaths('high'), ...own]), rules, TODAY);
  expect(['PH-14', null, 'PH-13', 'PH-01'].map((region) => since(next, region))).toEqual([TODAY, TODAY, undefined, undefined]);
});

test('later versions keep the day of a worsening, even for a region that they no longer name', () => {
  const quiet = profile([deaths('low')]);
  const raised = withWorsenings(quiet, profile([deaths('low'), deaths('high', 'PH-13')]), rules, TODAY);
  const later = withWorsenings(withWorsenings(raised, quiet, rules, '2026-02-11'), quiet, rules, '2026-02-12');
  expect(['PH-13', 'PH-14'].map((region) => since(later, region, '2026-02-12'))).toEqual([TODAY, undefined]);
});

test('a worsening from an override starting or ending, or a figure going stale, counts even after the data is replaced', () => {
  const raised = profile([deaths('low')], override('raise', 'PH-13', TODAY));
  const lowered = profile([deaths('extreme')], override('lower', 'PH-13', '2026-01-01', '2026-02-09'));
  for (const one of [raised, lowered])
    expect([since(one, 'PH-13', one === raised ? '2026-02-05' : '2026-02-09'), since(one, 'PH-13')]).toEqual([undefined, TODAY]);
  const rule = rules.dimensions.flatMap(({ indicators }) => indicators).find(({ code }) => code === 'ucdp-deaths');
  const stale = staleOn('2025-12-31', rule!.staleAfterMonths);
  const aged = profile([deaths('high')]);
  const renewed = withWorsenings(aged, profile([deaths('high', null, stale)]), rules, stale);
  expect([since(aged, null), since(aged, null, stale), since(renewed, null, stale)]).toEqual([undefined, stale, stale]);
});

test("for an unknown region, one region's worsening over time is not hidden by another that is already extreme", () => {
  const hidden = profile([deaths('low'), deaths('extreme', 'PH-01')], override('raise', 'PH-13', TODAY));
  expect([since(hidden, null, '2026-02-05'), since(hidden, null)]).toEqual([undefined, TODAY]);
});

test('a figure that is stale on import neither counts as a new gap nor hides a gap left by an expired figure', () => {
  const old = profile([deaths('low', null, '2015-12-31')]);
  const filled = withWorsenings(profile([]), old, rules, TODAY);
  const ofRegion = withWorsenings(profile([deaths('high')]), profile([deaths('high'), deaths('low', 'PH-13', '2015-12-31')]), rules, TODAY);
  const first = withWorsenings(undefined, old, rules, TODAY);
  expect([since(filled, null), since(ofRegion, 'PH-13'), since(first, null)]).toEqual([undefined, undefined, undefined]);
  const lessOld = withWorsenings(old, profile([deaths('low', null, '2018-12-31')]), rules, TODAY);
  expect([since(old, null), since(lessOld, null)]).toEqual([expect.any(String), since(old, null)]);
  expect(since(ofRegion, 'PH-13', '2040-01-01')).toBe(since(profile([deaths('high')]), null, '2040-01-01'));
});

test("a worsening is timed at the change, at midnight if caused by time, and at the day's end if only the day is stored", () => {
  const at = (of: ProfileSnapshot) => readProfile(of, rules, '2026-02-11', 'PH-13').worseAt;
  const noon = `${TODAY}T12:00:00.000Z`;
  const high = profile([deaths('high')]);
  const risen = withWorsenings(profile([deaths('low')]), high, rules, noon);
  expect([since(risen, null), at(risen), at(withWorsenings(risen, high, rules, '2026-02-11T08:00:00.000Z'))]).toEqual([TODAY, noon, noon]);
  expect(at(profile([deaths('low')], override('raise', 'PH-13', TODAY)))).toBe(`${TODAY}T00:00:00.000Z`);
  expect(at({ ...high, worsened: { elsewhere: TODAY } })).toBe(`${TODAY}T23:59:59.999Z`);
});
