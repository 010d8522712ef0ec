import { releasedRulebook } from '../../test/released-rulebook.js';
import { loadRulebook } from '../rulebook/load-rulebook.js';
import type { IndicatorValue } from './dimension-level.js';
import { readProfile } from './profile.js';

const rules = loadRulebook().content.destination;
const TODAY = '2027-03-01';
const [FRESH, STALE] = ['2026-12-31', '2019-12-31'];
const figure = (indicator: string, value: number | string, referenceEnd: string, region: string | null = null) =>
  ({ indicator, value, referenceEnd, region, importId: '' }) as IndicatorValue;
const read = (indicators: IndicatorValue[], by = rules, region: string | null = null) =>
  readProfile({ country: 'GM', version: 1, indicators, flags: [], notes: [] }, by, TODAY, region);

test("a stale bad figure keeps its dimension's level from dropping, except under the rulebook of 0.2.0", () => {
  const figures = [figure('inform-conflict-intensity', 6, STALE), figure('ucdp-deaths', 0, FRESH)];
  expect(read(figures).dimensions['D1']).toBe('high');
  expect(read(figures, releasedRulebook().content.destination).dimensions['D1']).toBe('low');
});

test('a stale figure never makes its dimension known', () => {
  const { dimensions, flags } = read([figure('tip-tier', '3', STALE), figure('wgi-rule-of-law', 90, STALE)]);
  expect([dimensions['D2'], dimensions['D3'], flags['profileIncomplete']]).toEqual(['unknown', 'unknown', 'yes']);
});

test('an unknown dimension still counts as extreme if its stale figure was extreme', () => {
  const others = rules.dimensions
    .filter(({ code }) => code !== 'D5')
    .map(({ indicators: [rule] }) =>
      figure(rule!.code, Object.keys(rule!.classes ?? {})[0] ?? rule!.cutoffs!.low ?? rule!.range![0], FRESH),
    );
  const levelWith = (index: number) => read([...others, figure('gender-inequality-index', index, STALE)]).level;
  expect([levelWith(0.1), levelWith(0.7)]).toEqual(['moderate', 'high']);
});

test('a stale death count keeps the level derived from the matching death rate', () => {
  const figures = [
    figure('ucdp-deaths', 2000, STALE),
    figure('ucdp-deaths-per-million', 2, STALE),
    figure('wgi-political-stability', 80, FRESH),
  ];
  expect(read(figures).dimensions['D1']).toBe('high');
});

test("a region's stale count of deaths ends with a later count for its country", () => {
  const regional = figure('ucdp-deaths', 500, STALE, 'GM-B');
  const levelWith = (other: IndicatorValue) => read([regional, other], rules, 'GM-B').dimensions['D1'];
  expect([levelWith(figure('wgi-political-stability', 80, FRESH)), levelWith(figure('ucdp-deaths', 0, FRESH))]).toEqual(['high', 'low']);
});
