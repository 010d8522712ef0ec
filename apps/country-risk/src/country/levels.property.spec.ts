import { DESTINATION_LEVELS, LONGEST_JOURNEY_HOURS } from '@safeguard/contracts';
import type { DestinationLevel } from '@safeguard/contracts';
import * as fc from 'fast-check';
import { loadRulebook } from '../rulebook/load-rulebook.js';
import { destinationLevel } from './destination-level.js';
import { levelOfValue, readDimension } from './dimension-level.js';
import type { IndicatorValue } from './dimension-level.js';
import { staleIndicators } from '../country-data/indicator/stale-indicators.js';
import { readProfile } from './profile.js';
import type { FlagEntry, ProfileSnapshot } from './profile.js';
import { staleOn } from './staleness.js';

const rules = loadRulebook().content.destination;
const dimension = (code: string) => rules.dimensions.find((one) => one.code === code)!;
const indicator = (code: string) => rules.dimensions.flatMap(({ indicators }) => indicators).find((one) => one.code === code)!;
const allAt = (level: DestinationLevel): Record<string, DestinationLevel> =>
  Object.fromEntries(rules.dimensions.map(({ code }) => [code, level]));

describe('destination level', () => {
  test.each<[Record<string, DestinationLevel>, DestinationLevel]>([
    [{}, 'low'],
    [{ D6: 'moderate', D7: 'moderate' }, 'low'],
    [{ D6: 'moderate', D7: 'moderate', D8: 'moderate' }, 'moderate'],
    [{ D9: 'high' }, 'moderate'],
    [{ D9: 'extreme' }, 'moderate'],
    [{ D9: 'unknown' }, 'moderate'],
    [{ D6: 'extreme', D7: 'extreme' }, 'high'],
    [{ D4: 'high', D5: 'high' }, 'high'],
    [{ D4: 'high', D5: 'unknown' }, 'high'],
    [{ D4: 'unknown', D5: 'unknown' }, 'high'],
    [{ D5: 'extreme' }, 'high'],
    [{ D1: 'high' }, 'high'],
    [{ D1: 'extreme' }, 'extreme'],
    [{ D2: 'extreme', D5: 'extreme' }, 'extreme'],
    [{ D2: 'extreme' }, 'high'],
    [{ D1: 'unknown' }, 'unknown'],
    [{ D2: 'unknown' }, 'unknown'],
    [{ D3: 'unknown' }, 'unknown'],
    [{ D6: 'unknown', D7: 'unknown', D8: 'unknown' }, 'unknown'],
    [{ D1: 'extreme', D2: 'unknown', D3: 'unknown' }, 'extreme'],
  ])('all low but %j → %s', (others, expected) => {
    expect(destinationLevel({ ...allAt('low'), ...others }, rules)).toBe(expected);
  });

  test('the level is unknown when no dimension is known', () => {
    expect(destinationLevel({}, rules)).toBe('unknown');
  });

  test('property: a worse dimension never gives a milder level, and unknown ranks with extreme', async () => {
    const RANK: Record<DestinationLevel, number> = { low: 0, moderate: 1, high: 2, extreme: 3, unknown: 3 };
    const known = DESTINATION_LEVELS.filter((level) => level !== 'unknown');
    await fc.assert(
      fc.property(
        fc.record(Object.fromEntries(rules.dimensions.map(({ code }) => [code, fc.constantFrom(...DESTINATION_LEVELS)]))),
        fc.constantFrom(...rules.dimensions.map(({ code }) => code)),
        fc.constantFrom(...known),
        (levels, code, worse) => {
          const before = levels[code]!;
          if (before === 'unknown' || RANK[worse] < RANK[before]) return;
          expect(RANK[destinationLevel({ ...levels, [code]: worse }, rules)]).toBeGreaterThanOrEqual(RANK[destinationLevel(levels, rules)]);
        },
      ),
      { numRuns: 5_000 },
    );
  });
});

describe('cut-offs', () => {
  test.each<[string, number | string, string | null]>([
    ['ucdp-deaths', 24, 'low'],
    ['ucdp-deaths', 25, 'moderate'],
    ['ucdp-deaths', 100, 'high'],
    ['ucdp-deaths', 1000, 'extreme'],
    ['inform-conflict-intensity', 0.9, 'low'],
    ['inform-conflict-intensity', 1, 'moderate'],
    ['inform-conflict-intensity', 4.9, 'moderate'],
    ['inform-conflict-intensity', 5, 'high'],
    ['inform-conflict-intensity', 9, 'extreme'],
    ['wgi-political-stability', 40, 'low'],
    ['wgi-political-stability', 39.9, 'moderate'],
    ['wgi-political-stability', 20, 'moderate'],
    ['wgi-political-stability', 5, 'high'],
    ['wgi-political-stability', 4.99, 'extreme'],
    ['wgi-rule-of-law', 60, 'low'],
    ['wgi-rule-of-law', 30, 'moderate'],
    ['wgi-rule-of-law', 10, 'high'],
    ['wgi-rule-of-law', 9.9, 'extreme'],
    ['tip-tier', '1', 'low'],
    ['tip-tier', '2', 'moderate'],
    ['tip-tier', '2 Watch List', 'high'],
    ['tip-tier', '3', 'extreme'],
    ['tip-tier', 'Special Case', 'extreme'],
    ['tip-tier', 'Auto Downgrade', null],
    ['missing-treaties', 0, 'low'],
    ['missing-treaties', 1, 'moderate'],
    ['missing-treaties', 6, 'high'],
    ['gender-inequality-index', 0.2, 'moderate'],
    ['gender-inequality-index', 0.6, 'extreme'],
    ['human-development-index', 0.8, 'low'],
    ['human-development-index', 0.549, 'extreme'],
    ['inform-access-to-health-care', 3.5, 'moderate'],
    ['inform-access-to-health-care', 6.5, 'extreme'],
    ['inform-risk-class', 'Very Low', 'low'],
    ['inform-risk-class', 'Very High', 'extreme'],
    ['displaced-per-thousand', 20, 'extreme'],
    ['travel-warning-us', 4, 'high'],
    ['travel-warning-ca', 0, 'low'],
    ['gender-inequality-index', 1.1, null],
    ['wgi-rule-of-law', Number.NaN, null],
  ])('%s %s → %s', (code, value, expected) => {
    expect(levelOfValue(indicator(code), value)).toBe(expected);
  });

  const value = (parts: Partial<IndicatorValue>): IndicatorValue => ({
    indicator: 'wgi-rule-of-law',
    region: null,
    value: 70,
    publisher: 'p',
    edition: 'e',
    referencePeriod: '2024',
    referenceEnd: '2024-12-31',
    licence: 'l',
    source: 's',
    importId: 'i',
    checksum: 'c',
    ...parts,
  });

  test('a dimension takes the worst level of its fresh indicators, and is unknown if it has none', () => {
    const both = [value({}), value({ indicator: 'wgi-control-of-corruption', value: 20 })];
    expect(readDimension(dimension('D2'), both, '2026-01-01').level).toBe('high');
    expect(
      readDimension(
        dimension('D2'),
        [both[0]!, value({ indicator: 'wgi-control-of-corruption', value: 20, referenceEnd: '2020-12-31' })],
        '2026-01-01',
      ).level,
    ).toBe('low');
    expect(readDimension(dimension('D2'), both, '2028-01-01').level).toBe('unknown');
    expect(readDimension(dimension('D2'), [], '2026-01-01').level).toBe('unknown');
  });

  test('deaths make a level extreme only at ten per million inhabitants, or while that rate is unknown', () => {
    const deaths = value({ indicator: 'ucdp-deaths', value: 1200 });
    const rate = (per: number) => value({ indicator: 'ucdp-deaths-per-million', value: per });
    expect(readDimension(dimension('D1'), [deaths], '2025-06-01').level).toBe('extreme');
    expect(readDimension(dimension('D1'), [deaths, rate(9.9)], '2025-06-01').level).toBe('high');
    for (const per of [10, Number.NaN, -1]) expect(readDimension(dimension('D1'), [deaths, rate(per)], '2025-06-01').level).toBe('extreme');
  });

  test.each([
    ['2025-03-31', 18, '2026-10-01'],
    ['2024-12-31', 24, '2027-01-01'],
    ['2024-08-31', 18, '2026-03-01'],
    ['2024-02-29', 12, '2025-03-01'],
    ['2026-01-15', 3, '2026-04-16'],
  ])('a value that ends on %s and is valid for %i months goes stale on %s', (end, months, expected) => {
    expect(staleOn(end, months)).toBe(expected);
  });
});

describe('flags of a profile', () => {
  const fresh: IndicatorValue = {
    indicator: 'tip-tier',
    region: null,
    value: '1',
    publisher: 'p',
    edition: 'e',
    referencePeriod: 'r',
    referenceEnd: '2026-01-31',
    licence: 'l',
    source: 's',
    importId: 'i',
    checksum: 'c',
  };
  const checkValue = (indicator: string, referenceEnd = '2026-02-01'): IndicatorValue => ({
    ...fresh,
    indicator,
    value: 'yes',
    referenceEnd,
  });
  const CRISES = [checkValue('conflicts-looked-up'), checkValue('disasters-looked-up')];
  const WATCHED = [fresh, ...CRISES, checkValue('advisories-looked-up'), checkValue('suspensions-looked-up')];
  const entry = (parts: Partial<FlagEntry>): FlagEntry => ({
    flag: 'crisisEvent',
    region: null,
    value: 'yes',
    source: 's',
    from: '2026-02-01',
    until: null,
    ...parts,
  });
  const flags = (entries: FlagEntry[], today = '2026-03-01', region: string | null = 'GE-TB', indicators = WATCHED) => {
    const snapshot: ProfileSnapshot = { country: 'GE', version: 1, indicators, flags: entries, notes: [] };
    return readProfile(snapshot, rules, today, region);
  };

  test('a flag without entries is "no" if its check is current, and "unknown" otherwise', () => {
    expect(flags([]).flags).toEqual({
      crisisEvent: 'no',
      regionAffected: 'no',
      nonReturnAdvisory: 'no',
      returnsSuspended: 'no',
      profileIncomplete: 'yes',
      placeWarned: 'no',
    });
    expect(flags([], '2026-03-01', 'GE-TB', []).flags).toMatchObject({
      crisisEvent: 'unknown',
      nonReturnAdvisory: 'unknown',
      returnsSuspended: 'unknown',
      regionAffected: 'unknown',
    });
  });
  test('a flag without entries does not become "no" through an unrelated current figure or an expired check', () => {
    const silent = { crisisEvent: 'unknown', regionAffected: 'unknown', nonReturnAdvisory: 'unknown', returnsSuspended: 'unknown' };
    expect(flags([], '2026-03-01', 'GE-TB', [fresh]).flags).toMatchObject(silent);
    expect(flags([], '2026-03-01', 'GE-TB', [fresh, ...CRISES]).flags).toMatchObject({
      ...silent,
      ...{ crisisEvent: 'no', regionAffected: 'no' },
    });
    // A disaster feed does not cover wars.
    for (const one of CRISES) expect(flags([], '2026-03-01', 'GE-TB', [fresh, one]).flags).toMatchObject(silent);
    const inRegion = CRISES.map((check) => ({ ...check, region: 'GE-TB' }));
    expect(flags([], '2026-03-01', null, [fresh, ...inRegion]).flags).toMatchObject(silent);
    expect(flags([], '2026-04-01').flags['crisisEvent']).toBe('no');
    expect(flags([], '2026-04-02').flags).toMatchObject({ crisisEvent: 'unknown', nonReturnAdvisory: 'no' });
    expect(flags([]).changesOn).toBe('2026-04-02');
  });
  test('a flag entered as "no" counts as a check made on that day, and expires as a check does', () => {
    const calm = ['crisisEvent', 'nonReturnAdvisory', 'returnsSuspended'].map((flag) => entry({ flag, value: 'no' }));
    const unwatched = (today: string, entries = calm) => flags(entries, today, 'GE-TB', [fresh]);
    expect(unwatched('2026-04-01')).toMatchObject({ flags: { crisisEvent: 'no', regionAffected: 'no' }, changesOn: '2026-04-02' });
    expect(unwatched('2026-04-02').flags).toMatchObject({ crisisEvent: 'unknown', nonReturnAdvisory: 'no', returnsSuspended: 'no' });
    expect(unwatched('2026-05-02').flags).toMatchObject({ nonReturnAdvisory: 'unknown', returnsSuspended: 'unknown' });
    const ahead = entry({ value: 'no', from: '2026-06-01', until: '2030-01-01', recordedAt: '2026-02-01T08:00:00.000Z' });
    expect(unwatched('2026-06-01', [ahead]).flags['crisisEvent']).toBe('unknown');
  });
  test('reports a check two weeks before it expires for an open return’s destination, even if other countries are current', () => {
    const profileCheckedOn = (country: string, day: string): [string, ProfileSnapshot] => [
      country,
      { country, version: 1, indicators: WATCHED.map((value) => ({ ...value, referenceEnd: day })), flags: [], notes: [] },
    ];
    const profiles = new Map([profileCheckedOn('GE', '2026-03-01'), profileCheckedOn('AL', '2026-01-10')]);
    const stale = (today: string, destinations: string[]): string[] => staleIndicators(profiles, rules, today, destinations).stale;
    expect(stale('2026-03-01', ['GE'])).not.toContain('conflicts-looked-up');
    expect(stale('2026-02-20', ['GE', 'AL'])).not.toContain('conflicts-looked-up');
    expect(stale('2026-03-01', ['GE', 'AL'])).toContain('conflicts-looked-up');
    expect(stale('2026-03-01', ['GE', 'FR'])).toContain('conflicts-looked-up'); // This destination was never checked.
  });
  test('an unverified entry is unknown, and the worst entry counts', () => {
    expect(flags([entry({ flag: 'nonReturnAdvisory', value: 'unknown' })]).flags['nonReturnAdvisory']).toBe('unknown');
    expect(flags([entry({ value: 'no' }), entry({ value: 'unknown' })]).flags['crisisEvent']).toBe('unknown');
  });
  test('an entry applies from four days before its first day until its last, and the profile gives the day of change', () => {
    const during = entry({ until: '2026-03-01' });
    expect(flags([during]).flags['crisisEvent']).toBe('yes');
    expect(flags([during]).changesOn).toBe('2026-03-02');
    expect(flags([during], '2026-03-02').flags['crisisEvent']).toBe('no');
    expect(flags([during], '2026-01-27').flags['crisisEvent']).toBe('no');
    expect(flags([during], '2026-01-27').changesOn).toBe('2026-01-28');
  });
  test.each(['crisisEvent', 'nonReturnAdvisory', 'returnsSuspended'])(
    '%s applies early to anyone who could arrive on its first day, but a no does not',
    (flag) => {
      const read = (value: FlagEntry['value']) => flags([entry({ flag, value })], '2026-01-28').flags[flag];
      expect([read('yes'), read('unknown')]).toEqual(['yes', 'unknown']);
      expect(flags([entry({ flag, value: 'no' })], '2026-01-31', 'GE-TB', []).flags[flag]).toBe('unknown');
      const { againstAheadDays = 0, ...older } = rules;
      expect(againstAheadDays * 24).toBeGreaterThan(LONGEST_JOURNEY_HOURS);
      const profile: ProfileSnapshot = { country: 'GE', version: 1, indicators: WATCHED, flags: [entry({ flag })], notes: [] };
      expect(readProfile(profile, older, '2026-01-31', 'GE-TB')).toMatchObject({ flags: { [flag]: 'no' }, changesOn: '2026-02-01' });
    },
  );
  test('a future crisis invalidates assessments up to its first day, and no region can be marked unaffected before it', () => {
    expect(flags([entry({}), entry({ flag: 'regionAffected' })], '2026-01-28').crisisSince).toBe('2026-02-01');
    const unaffected = entry({ flag: 'regionAffected', value: 'no', from: '2026-01-29' });
    expect(flags([entry({}), unaffected], '2026-01-30').flags['regionAffected']).toBe('unknown');
  });
  test('an override that raises a region also applies before its first day', () => {
    const raise = {
      region: 'GE-TB',
      dimension: 'D1',
      effect: 'raise',
      level: 'extreme',
      source: '',
      from: '2026-02-01',
      until: null,
    } as const;
    const on = (day: string, madeOn = '2026-01-20') =>
      readProfile({ country: 'GE', version: 1, indicators: [], flags: [], notes: [], overrides: [raise], madeOn }, rules, day, 'GE-TB');
    expect(on('2026-01-27')).toMatchObject({ dimensions: { D1: 'unknown' }, changesOn: '2026-01-28' });
    expect(on('2026-01-28')).toMatchObject({ dimensions: { D1: 'extreme' }, worseSince: '2026-01-28' });
    expect(on('2026-02-02', '2026-01-31').worseSince).toBe('2026-02-01');
  });
  test('regionAffected is unknown until it is entered, and only adverse entries count for an unknown region', () => {
    expect(flags([entry({})]).flags['regionAffected']).toBe('unknown');
    const unaffected = [entry({}), entry({ flag: 'regionAffected', region: 'GE-TB', value: 'no' })];
    expect(flags(unaffected).flags['regionAffected']).toBe('no');
    expect(flags(unaffected, '2026-03-01', 'GE-AJ').flags['regionAffected']).toBe('unknown');
    expect(flags(unaffected, '2026-03-01', null).flags['regionAffected']).toBe('unknown');
    const maybe = [entry({ value: 'unknown' }), entry({ flag: 'regionAffected', region: 'GE-TB', value: 'no' })];
    expect(flags(maybe).flags['regionAffected']).toBe('unknown');
    expect(flags([...maybe, entry({})]).flags['regionAffected']).toBe('no');
    const hit = [entry({ region: 'GE-AJ' })];
    expect(flags(hit).flags['crisisEvent']).toBe('no');
    expect(flags(hit, '2026-03-01', null).flags['crisisEvent']).toBe('yes');
  });
  test('a crisis invalidates an assessment only once the region is affected', () => {
    expect(flags([entry({})]).crisisSince).toBeNull();
    expect(flags([entry({}), entry({ flag: 'regionAffected' })]).crisisSince).toBe('2026-02-01');
    expect(flags([entry({}), entry({ flag: 'regionAffected', region: 'GE-AJ' })]).crisisSince).toBeNull();
  });
  test('an assessment invalidated by a crisis stays invalid when the crisis is over', () => {
    const over = [entry({ until: '2026-02-10' }), entry({ flag: 'regionAffected', from: '2026-02-03', until: '2026-02-10' })];
    expect(flags(over).flags).toMatchObject({ crisisEvent: 'no', regionAffected: 'no' });
    expect(flags(over).crisisSince).toBe('2026-02-03');
    const unaffected = entry({ flag: 'regionAffected', value: 'no', from: '2026-02-01' });
    expect(flags([over[0]!, unaffected, entry({ flag: 'regionAffected', from: '2026-02-20' })]).crisisSince).toBeNull();
  });
  test('a past crisis of unknown reach invalidates an assessment until the region is marked unaffected', () => {
    const over = entry({ until: '2026-02-10' });
    expect(flags([over], '2026-02-10').crisisSince).toBeNull();
    expect(flags([over]).crisisSince).toBe('2026-02-01');
    const unaffected = entry({ flag: 'regionAffected', region: 'GE-TB', value: 'no', from: '2026-02-25' });
    expect(flags([over, unaffected]).crisisSince).toBeNull();
    const doubt = entry({ flag: 'regionAffected', value: 'unknown', from: '2026-02-05' });
    expect(flags([over, unaffected, doubt]).crisisSince).toBe('2026-02-05');
    expect(flags([over, unaffected, { ...doubt, until: '2026-02-07' }, { ...doubt, from: '2026-02-20' }]).crisisSince).toBeNull();
    expect(flags([over, unaffected], '2026-03-01', 'GE-AJ').crisisSince).toBe('2026-02-01');
    expect(flags([over, { ...unaffected, from: '2026-01-20' }]).crisisSince).toBe('2026-02-01');
    expect(flags([over, { ...unaffected, from: '2026-02-02', until: '2026-02-08' }]).crisisSince).toBe('2026-02-01');
  });
  test.each(['yes', 'unknown'] as const)(
    'with regionAffected %s, a crisis counts from the later of the two days, or from its first day under older rulebooks',
    (value) => {
      const since = (from: string, by = rules) => {
        const entered = [entry({ until: '2026-02-20' }), entry({ flag: 'regionAffected', value, from })];
        return readProfile({ country: 'GE', version: 1, indicators: [], flags: entered, notes: [] }, by, '2026-03-01', 'GE-TB').crisisSince;
      };
      const { overtakesOnReaching: _, ...older } = rules;
      expect([since('2026-02-10'), since('2026-01-10'), since('2026-02-10', older)]).toEqual(['2026-02-10', '2026-02-01', '2026-02-01']);
    },
  );
  test('an entry that a region is unaffected stops counting once a crisis reaches the region, even after the crisis ends', () => {
    const unaffected = entry({ flag: 'regionAffected', region: 'GE-TB', value: 'no' });
    const hit = entry({ flag: 'regionAffected', region: 'GE-TB', from: '2026-02-10', until: '2026-02-20' });
    const affected = (...entered: (typeof hit)[]) => flags([entry({}), entry({ value: 'no' }), ...entered]).flags['regionAffected'];
    expect([affected(unaffected), affected(unaffected, hit), affected({ ...unaffected, from: '2026-02-21' }, hit)]).toEqual([
      'no',
      'unknown',
      'no',
    ]);
    const inIgnorance = { ...unaffected, from: '2026-02-11', recordedAt: '2026-02-11T09:00:00.000Z' };
    expect(affected(inIgnorance, { ...hit, recordedAt: '2026-02-12T09:00:00.000Z' })).toBe('unknown');
  });
  test('an entry that a region is unaffected does not cover a later crisis', () => {
    const flood = entry({ from: '2026-01-05', until: '2026-01-20' });
    const unaffected = entry({ flag: 'regionAffected', region: 'GE-TB', value: 'no', from: '2026-01-06' });
    const war = entry({ from: '2026-02-27' });
    expect(flags([flood, unaffected], '2026-01-10').flags['regionAffected']).toBe('no');
    expect(flags([flood, unaffected, war])).toMatchObject({
      flags: { crisisEvent: 'yes', regionAffected: 'unknown' },
      crisisNow: '2026-02-27',
    });
    expect(flags([flood, unaffected, war, { ...unaffected, from: '2026-02-27' }]).flags['regionAffected']).toBe('no');
  });
  test('an entry that a region is unaffected does not cover a crisis that began earlier but was reported later', () => {
    const flood = entry({ from: '2026-02-01', recordedAt: '2026-02-02T08:00:00.000Z' });
    const unaffected = entry({
      flag: 'regionAffected',
      region: 'GE-TB',
      value: 'no',
      from: '2026-02-10',
      recordedAt: '2026-02-10T08:00:00.000Z',
    });
    const war = entry({ from: '2026-02-08', recordedAt: '2026-02-12T08:00:00.000Z' });
    const touched = (...entries: FlagEntry[]) => flags([flood, unaffected, ...entries]).flags['regionAffected'];
    expect([touched(), touched(war), touched(war, { ...unaffected, recordedAt: '2026-02-12T09:00:00.000Z' })]).toEqual([
      'no',
      'unknown',
      'no',
    ]);
    expect(flags([unaffected, { ...war, until: '2026-02-20' }]).crisisSince).toBe('2026-02-08');
  });
  test('marking the country as unaffected does not override a crisis recorded for one of its regions', () => {
    const flood = entry({ region: 'GE-TB' });
    const unaffected = entry({ flag: 'regionAffected', value: 'no' });
    const touched = (region: string | null, ...more: FlagEntry[]) =>
      flags([entry({}), flood, unaffected, ...more], '2026-03-01', region).flags['regionAffected'];
    expect([touched('GE-TB'), touched(null), touched('GE-AJ')]).toEqual(['unknown', 'unknown', 'no']);
    expect(touched('GE-TB', { ...unaffected, region: 'GE-TB' })).toBe('no');
    expect(flags([{ ...flood, until: '2026-02-10' }, unaffected]).crisisSince).toBe('2026-02-01');
    const before: ProfileSnapshot = { country: 'GE', version: 1, indicators: WATCHED, flags: [flood, unaffected], notes: [] };
    expect(readProfile(before, { ...rules, sparesNarrowly: false }, '2026-03-01', 'GE-TB').flags['regionAffected']).toBe('no');
  });
  test('an entry that a region is unaffected does not replace a missing check for other crises', () => {
    const unaffected = [entry({}), entry({ flag: 'regionAffected', region: 'GE-TB', value: 'no' })];
    const touched = (entries: FlagEntry[]) =>
      flags(entries, '2026-03-01', 'GE-TB', [fresh, checkValue('disasters-looked-up')]).flags['regionAffected'];
    expect([touched([]), touched(unaffected), touched([...unaffected, entry({ value: 'no' })])]).toEqual(['unknown', 'unknown', 'no']);
    expect(touched([entry({}), entry({ flag: 'regionAffected' })])).toBe('yes');
  });
  test('a regional entry applies to its subregions, and only an adverse entry applies to places that may lie in the region', () => {
    const entered = (region: string, value: FlagEntry['value'], of: string | null): string | undefined =>
      flags([entry({ flag: 'nonReturnAdvisory', region, value })], '2026-03-01', of).flags['nonReturnAdvisory'];
    expect([entered('PH-14', 'yes', 'PH-LAS'), entered('PH-LAS', 'yes', 'PH-14'), entered('PH-13', 'yes', 'PH-LAS')]).toEqual([
      'yes',
      'yes',
      'no',
    ]);
    expect([entered('PH-14', 'yes', 'PH-14'), entered('PH-14', 'unknown', 'PH-LAS')]).toEqual(['yes', 'unknown']);
    const touched = (region: string, of: string) =>
      flags([entry({}), entry({ flag: 'regionAffected', value: 'no', region })], '2026-03-01', of);
    expect(touched('PH-14', 'PH-LAS').flags['regionAffected']).toBe('no');
    expect(touched('PH-LAS', 'PH-14').flags['regionAffected']).toBe('unknown');
  });
});
