import * as fc from 'fast-check';
import { levelOfValue } from '../../country/dimension-level.js';
import { readProfile, UNKNOWN_DESTINATION } from '../../country/profile.js';
import { loweredLevels } from '../indicator/lowered-levels.js';
import { loadRulebook } from '../../rulebook/load-rulebook.js';
import { DIRECTIONS, ruleOf, settingsOf } from './publisher-rule.js';
import type { IndicatorSettings } from './publisher-rule.js';

const rules = loadRulebook().content.destination;
const RANKS = ['low', 'moderate', 'high', 'extreme'];
const SOURCE = {
  region: null,
  publisher: 'p',
  edition: 'e',
  referencePeriod: 'r',
  licence: 'l',
  source: 's',
  importId: 'i',
  checksum: 'c',
};
const settings = (direction: IndicatorSettings['direction'], hasExtreme = true, dimension = 'D2'): IndicatorSettings => {
  const [moderate, extreme] = direction === 'higher-is-worse' ? [25, 75] : [75, 25];
  const thresholds = { moderate, high: 50, extreme: hasExtreme ? extreme : null };
  return { publisher: 'p', title: 't', dimension, direction, thresholds, scale: { min: 0, max: 100 }, staleAfterMonths: 12 };
};

test.each([
  ['higher-is-worse', true, 'low moderate moderate high high extreme'],
  ['higher-is-worse', false, 'low moderate moderate high high high'],
  ['higher-is-better', true, 'extreme high high moderate moderate low'],
  ['higher-is-better', false, 'high high high moderate moderate low'],
] as const)('thresholds of a scale that is %s (extreme: %s) begin where the form says', (direction, hasExtreme, levels) => {
  const rule = ruleOf('added', settings(direction, hasExtreme));
  expect([24.9, 25, 49.9, 50, 74.9, 75].map((value) => levelOfValue(rule, value)).join(' ')).toBe(levels);
  expect(settingsOf(rule)).toEqual(settings(direction, hasExtreme));
});

test('an added indicator does not hide that a file lowers another indicator’s level', () => {
  const of = (indicator: string, value: number) => ({ ...SOURCE, indicator, value, referenceEnd: '2026-12-01' });
  const indicators = [of('wgi-rule-of-law', 1), { ...of('added', 99), addedRule: ruleOf('added', settings('higher-is-worse')) }];
  const lowered = loweredLevels({ ...UNKNOWN_DESTINATION, indicators }, [of('wgi-rule-of-law', 99)], rules, '2027-01-03');
  expect(lowered).toMatchObject([{ dimension: 'D2', to: 'low' }]);
});

test('an added indicator never lowers a level, fills an unknown dimension or sets a flag', async () => {
  const referenceEnd = fc.constantFrom('2026-12-01', '2020-12-31');
  const ofRulebook = rules.dimensions
    .flatMap(({ indicators }) => indicators)
    .map(({ code, classes, range = [0, 2_000] }) => {
      const value =
        classes === undefined ? fc.double({ min: range[0], max: range[1], noNaN: true }) : fc.constantFrom(...Object.keys(classes));
      return fc.option(fc.record({ indicator: fc.constant(code), value, referenceEnd }), { freq: 4 });
    });
  const dimension = fc.constantFrom(...rules.dimensions.map(({ code }) => code));
  const addedRule = fc.tuple(fc.constantFrom(...DIRECTIONS), fc.boolean(), dimension).map((of) => ruleOf('added', settings(...of)));
  const added = fc.record({ indicator: fc.constant('added'), value: fc.integer({ min: 0, max: 100 }), referenceEnd, addedRule });
  const read = (values: readonly object[]) =>
    readProfile(
      { ...UNKNOWN_DESTINATION, indicators: values.map((value) => ({ ...SOURCE, ...value })) as never },
      rules,
      '2027-01-03',
      null,
    );
  let raised = 0;
  await fc.assert(
    fc.property(fc.oneof(fc.constant([]), fc.tuple(...ofRulebook)), fc.array(added, { minLength: 1, maxLength: 3 }), (values, more) => {
      const core = values.filter((value) => value !== null);
      const [before, after] = [read(core), read([...core, ...more])];
      expect(after.flags).toEqual(before.flags);
      for (const [code, level] of Object.entries(before.dimensions)) {
        expect(after.dimensions[code] === 'unknown').toBe(level === 'unknown');
        expect(RANKS.indexOf(after.dimensions[code]!)).toBeGreaterThanOrEqual(RANKS.indexOf(level));
        if (after.dimensions[code] !== level) raised += 1;
      }
      // An unknown destination has the same rank as an extreme one.
      const rank = (level: string): number => RANKS.indexOf(level === 'unknown' ? 'extreme' : level);
      expect(rank(after.level)).toBeGreaterThanOrEqual(rank(before.level));
    }),
    { seed: 74, numRuns: 300 },
  );
  expect(raised).toBeGreaterThan(10);
});
