import type { EvidenceKind, EvidenceRecord, Facts } from '@safeguard/contracts';
import * as fc from 'fast-check';
import { deriveFacts, FACTS_PER_PERSON, statedFacts, SYSTEM_FACTS } from './derived-facts.js';
import type { PersonStated, Stated } from './derived-facts.js';

const TODAY = '2026-06-15';
const ANNA = '00000000-0000-7000-8000-000000000001';
const BEN = '00000000-0000-7000-8000-000000000002';
const CLEO = '00000000-0000-7000-8000-000000000003';

const record = (kind: EvidenceKind, overrides: Partial<EvidenceRecord> = {}): EvidenceRecord => ({
  kind,
  outcome: 'favourable',
  basis: 'issued',
  issuerRole: kind === 'EV-12' ? 'guardian' : 'lawyer',
  validFrom: '2026-06-01',
  validUntil: '2026-12-31',
  ...overrides,
});
const principal = (overrides: Partial<PersonStated> = {}): PersonStated => ({ personRef: ANNA, role: 'principal', ...overrides });
const companion = (overrides: Partial<PersonStated> = {}): PersonStated => ({ personRef: BEN, role: 'accompanying', ...overrides });

const stated = (overrides: Partial<Stated> = {}): Stated => ({
  facts: {},
  persons: [principal()],
  companionsKnown: true,
  evidence: [],
  travelWindow: { earliest: '2026-07-01', latest: '2026-07-03' },
  asOf: TODAY,
  processStartedOn: TODAY,
  ...overrides,
});
const derive = (overrides: Partial<Stated>): Facts => deriveFacts(stated(overrides)).facts;

describe('F-ID-04 ageBand and F-ID-06 isChild', () => {
  test.each([
    ['2000-01-01', 'no', 'no', '21-29'],
    ['2010-01-01', 'no', 'yes', '16-17'],
    ['2000-01-01', 'yes', 'yes', '21-29'],
    ['2000-01-01', 'unknown', undefined, '21-29'],
    ['2008', 'no', undefined, undefined],
  ])('born %s, age in doubt %s → isChild %s', (bornOn, ageInDoubt, isChild, ageBand) => {
    const facts = derive({ persons: [principal({ bornOn })], facts: { ageInDoubt }, evidence: [record('EV-28')] });
    expect([facts.isChild, facts.ageBand]).toEqual([isChild, ageBand]);
  });

  test('ruling out doubt about age needs a document check (EV-28); without one, the person may be a child', () => {
    const persons = [principal({ bornOn: '2000-01-01' }), companion()];
    expect(derive({ persons: persons.slice(0, 1), facts: { ageInDoubt: 'no' } }).isChild).toBeUndefined();
    const evidence = [record('EV-28', { persons: [BEN] })];
    expect(derive({ persons, facts: { ageInDoubt: 'no' }, evidence }).isChild).toBeUndefined();
  });

  test('a merely stated document check does not rule out doubt about age', () => {
    const evidence = [record('EV-28', { basis: 'stated' })];
    expect(derive({ persons: [principal({ bornOn: '2007-01-01' })], facts: { ageInDoubt: 'no' }, evidence }).isChild).toBeUndefined();
  });

  test("a person who turns 18 during the process keeps a child's safeguards for 6 months", () => {
    const at = (asOf: string): unknown =>
      derive({
        asOf,
        processStartedOn: '2026-01-10',
        persons: [principal({ bornOn: '2008-03-01' })],
        facts: { ageInDoubt: 'no' },
        evidence: [record('EV-28', { validFrom: '2026-01-01', validUntil: '2030-01-01' })],
      }).isChild;
    expect([at('2026-02-28'), at('2026-03-01'), at('2026-08-31'), at('2026-09-01')]).toEqual(['yes', 'yes', 'yes', 'no']);
  });

  test('a person who turned 18 before the process began is not a child', () => {
    const facts = derive({
      processStartedOn: '2026-03-02',
      persons: [principal({ bornOn: '2008-03-01' })],
      facts: { ageInDoubt: 'no' },
      evidence: [record('EV-28')],
    });
    expect(facts.isChild).toBe('no');
  });

  test('a stated age band is used if the birth date is unknown', () => {
    expect(derive({ persons: [principal({ ageBand: '12-15' })] })).toMatchObject({ ageBand: '12-15', isChild: 'yes' });
  });
});

describe('F-CO-05 timeToDecide', () => {
  const timeToDecideFor = (advice: string, counselling: string, consent: string): unknown =>
    derive({
      evidence: [
        record('EV-11', { validFrom: advice }),
        record('EV-13', { validFrom: counselling }),
        record('EV-12', { validFrom: consent }),
      ],
    }).timeToDecide;

  test.each([
    ['2026-06-01', '2026-06-03', '2026-06-10', 'yes'],
    ['2026-06-03', '2026-06-01', '2026-06-10', 'yes'],
    ['2026-06-01', '2026-06-04', '2026-06-10', 'no'],
    ['2026-06-10', '2026-06-10', '2026-06-09', 'no'],
  ])('time to decide (T-13): advice %s, counselling %s, consent %s → %s', (advice, counselling, consent, expected) => {
    expect(timeToDecideFor(advice, counselling, consent)).toBe(expected);
  });

  test('is unknown if advice, counselling or consent is missing', () => {
    expect(derive({ evidence: [record('EV-11'), record('EV-12')] }).timeToDecide).toBeUndefined();
  });

  test('new counselling is not enough to restore consent that was signed before coercion was found', () => {
    const before = [record('EV-11'), record('EV-13'), record('EV-12', { validFrom: '2026-06-09' })];
    const found = record('EV-13', { outcome: 'adverse', validFrom: '2026-06-10' });
    expect(derive({ evidence: before }).timeToDecide).toBe('yes');
    expect(derive({ evidence: [...before, found, record('EV-13', { validFrom: '2026-06-11' })] }).timeToDecide).toBe('no');
  });

  test("a guardian's signature is not consent for a person who is no longer a child", () => {
    const evidence = [
      record('EV-11'),
      record('EV-13'),
      record('EV-28'),
      record('EV-12', { validFrom: '2026-06-09', issuerRole: 'guardian' }),
    ];
    const persons = [principal({ ageBand: '21-29' })];
    expect(derive({ evidence, persons, facts: { ageInDoubt: 'yes' } }).timeToDecide).toBe('yes');
    expect(derive({ evidence, persons, facts: { ageInDoubt: 'no' } }).timeToDecide).toBeUndefined();
  });

  test('a child’s later signature does not make up for a guardian who had no time to decide', () => {
    const evidence = [
      record('EV-11'),
      record('EV-13'),
      record('EV-12'),
      record('EV-12', { validFrom: '2026-06-09', issuerRole: 'person' }),
    ];
    expect(derive({ evidence, persons: [principal({ ageBand: '12-15' })] }).timeToDecide).toBe('no');
  });

  test('renewed counselling does not reset the time to decide', () => {
    const evidence = [
      record('EV-11', { validFrom: '2026-05-01' }),
      record('EV-13', { validFrom: '2026-05-01' }),
      record('EV-12', { validFrom: '2026-05-20' }),
      record('EV-13', { validFrom: '2026-06-14' }),
    ];
    expect(derive({ evidence }).timeToDecide).toBe('yes');
  });

  test("a companion's advice and counselling do not count for the principal", () => {
    const persons = [principal(), companion()];
    const ofBen = (['EV-11', 'EV-13'] as const).map((kind) => record(kind, { persons: [BEN], validFrom: '2026-06-01' }));
    const ofAnna = (['EV-11', 'EV-13', 'EV-12'] as const).map((kind) => record(kind, { persons: [ANNA], validFrom: '2026-06-09' }));
    expect(derive({ persons, evidence: [...ofBen, ...ofAnna] }).timeToDecide).toBe('no');
    expect(derive({ persons, evidence: [...ofBen, ...ofAnna.slice(2)] }).timeToDecide).toBeUndefined();
  });

  test('expired counselling does not count', () => {
    const evidence = [
      record('EV-11', { validFrom: '2026-05-01' }),
      record('EV-13', { validFrom: '2026-03-01', validUntil: '2026-04-30' }),
      record('EV-12', { validFrom: '2026-05-20' }),
    ];
    expect(derive({ evidence }).timeToDecide).toBeUndefined();
  });
});

describe('F-TX-12 recruitedInReturnRegion', () => {
  const places = (region: string | undefined, country = 'AL', stage: 'recruitment' | 'transit' = 'recruitment'): Facts => ({
    destinationCountry: 'AL',
    destinationRegion: 'AL-11',
    traffickingPlaces: [{ country, ...(region === undefined ? {} : { region }), stage }],
  });
  const evidence = [record('EV-07', { validUntil: null })];

  test.each([
    [places('AL-11'), 'yes'],
    [places('AL-02'), 'no'],
    [places(undefined), undefined],
    [places(undefined, 'IT'), 'no'],
    [places(undefined, 'unknown'), undefined],
    [places('AL-11', 'AL', 'transit'), undefined],
    [{ ...places('RS-28', 'RS'), destinationCountry: 'XK', destinationRegion: 'unknown' }, undefined],
    [{ ...places('RS-00', 'RS'), destinationCountry: 'XK', destinationRegion: 'unknown' }, 'no'],
    [{ destinationCountry: 'AL' }, undefined],
    [{ ...places('AL-11'), destinationRegion: 'unknown' }, undefined],
    [{ traffickingPlaces: [{ country: 'IT', stage: 'recruitment' as const }] }, undefined],
  ])('%j → %s', (facts, expected) => {
    expect(derive({ facts, evidence }).recruitedInReturnRegion).toBe(expected);
  });

  test('a recruitment region inside the region of return gives yes, and a broader region gives unknown', () => {
    const at = (destinationRegion: string, region: string): unknown =>
      derive({
        facts: { destinationCountry: 'IT', destinationRegion, traffickingPlaces: [{ country: 'IT', region, stage: 'recruitment' }] },
        evidence,
      }).recruitedInReturnRegion;
    expect([at('IT-25', 'IT-MI'), at('IT-MI', 'IT-25'), at('IT-25', 'IT-RM')]).toEqual(['yes', undefined, 'no']);
  });

  test('recruitment elsewhere is concluded only with an identification record (EV-07)', () => {
    expect(derive({ facts: places('AL-02') }).recruitedInReturnRegion).toBeUndefined();
    expect(derive({ facts: places('AL-11') }).recruitedInReturnRegion).toBe('yes');
    const ofBen = { persons: [principal(), companion()], evidence: [record('EV-07', { persons: [BEN], validUntil: null })] };
    expect(derive({ facts: places('AL-02'), ...ofBen }).recruitedInReturnRegion).toBeUndefined();
  });
});

describe('the least favourable value across all persons', () => {
  const family = (
    facts: Facts,
    other: Partial<PersonStated>,
    evidence: EvidenceRecord[] = [record('EV-17'), record('EV-18'), record('EV-28')],
  ) => derive({ facts, persons: [principal({ bornOn: '1990-01-01' }), companion({ bornOn: '2020-01-01', ...other })], evidence });

  test('dependentChildren is yes with a child, unknown until companions are stated, and no with adults only', () => {
    expect(family({}, {}).dependentChildren).toBe('yes');
    expect(derive({ persons: [principal(), companion()] }).dependentChildren).toBeUndefined();
    expect(derive({ companionsKnown: false }).dependentChildren).toBeUndefined();
    expect(derive({ persons: [principal(), companion({ ageBand: '30-59' })] }).dependentChildren).toBe('no');
  });

  test('destinationAdmission is the least secure value among the persons', () => {
    expect(family({ destinationAdmission: 'national' }, { destinationAdmission: 'temporary-right' }).destinationAdmission).toBe(
      'temporary-right',
    );
    expect(family({ destinationAdmission: 'national' }, {}).destinationAdmission).toBeUndefined();
    expect(family({ destinationAdmission: 'national' }, { destinationAdmission: 'none' }).destinationAdmission).toBe('none');
  });

  test('one person who is unfit to travel makes the whole return unfit', () => {
    expect(family({ travelFitness: 'fit' }, { travelFitness: 'unfit' }).travelFitness).toBe('unfit');
    expect(family({ travelFitness: 'unfit' }, { travelFitness: 'fit' }).travelFitness).toBe('unfit');
  });

  test('one negative best-interests determination applies to the whole return, in any order', () => {
    const [first, second] = [
      companion({ ageBand: '0-11', bestInterestsOutcome: 'for-return' }),
      companion({ personRef: CLEO, ageBand: '12-15', bestInterestsOutcome: 'against-return' }),
    ];
    for (const children of [
      [first, second],
      [second, first],
    ]) {
      expect(derive({ persons: [principal({ ageBand: '30-59' }), ...children], evidence: [record('EV-18')] }).bestInterestsOutcome).toBe(
        'against-return',
      );
    }
  });

  test("a favourable value counts as unknown without that person's own evidence (EV-17, EV-18, EV-28)", () => {
    const facts = { travelFitness: 'fit', destinationAdmission: 'national', ageInDoubt: 'no' };
    const other = { travelFitness: 'fit', destinationAdmission: 'national', bestInterestsOutcome: 'for-return' };
    const forAnna = (kind: EvidenceKind): EvidenceRecord => record(kind, { persons: [ANNA] });
    const derived = family(facts, other, [forAnna('EV-17'), forAnna('EV-18'), forAnna('EV-28')]);
    expect([derived.travelFitness, derived.destinationAdmission, derived.bestInterestsOutcome]).toEqual([undefined, undefined, undefined]);
    expect(family(facts, other)).toMatchObject({
      travelFitness: 'fit',
      destinationAdmission: 'national',
      bestInterestsOutcome: 'for-return',
    });
  });

  test('the stated values are used for a child who travels alone', () => {
    const facts = derive({ persons: [principal({ ageBand: '12-15' })], facts: { bestInterestsOutcome: 'pending', childHeard: 'yes' } });
    expect(facts).toMatchObject({ bestInterestsOutcome: 'pending', childHeard: 'yes' });
  });
});

test('a disclosure sets exposedGroup (F-PR-07), and its absence gives not-disclosed', () => {
  expect(derive({ facts: { lgbti: 'yes' } }).exposedGroup).toBe('yes');
  expect(derive({ facts: { minorityAtRisk: 'yes', lgbti: 'not-disclosed' } }).exposedGroup).toBe('yes');
  expect(derive({ facts: {} }).exposedGroup).toBe('not-disclosed');
});

test('the system derives exactly the facts that are declared as system facts', () => {
  expect([...SYSTEM_FACTS].sort()).toEqual(
    [
      'ageBand',
      'departurePeriodStatus',
      'isChild',
      'recruitedInReturnRegion',
      'dependentChildren',
      'timeToDecide',
      'exposedGroup',
      'exploitedAtDestination',
      'euAsylumRules',
    ].sort(),
  );
});

test('derives nothing if nothing is known', () => {
  expect(derive({ companionsKnown: false })).toEqual({ exposedGroup: 'not-disclosed' });
});

const tri = fc.constantFrom('yes', 'no', 'unknown');
const person = (personRef: string, role: 'principal' | 'accompanying'): fc.Arbitrary<PersonStated> =>
  fc.record({
    personRef: fc.constant(personRef),
    role: fc.constant(role),
    ageBand: fc.constantFrom('0-11', '16-17', 'under-18', '30-59', 'unknown'),
    destinationAdmission: fc.constantFrom('national', 'none', 'unknown', 'temporary-right'),
    travelFitness: fc.constantFrom('fit', 'unfit', 'not-assessed', 'unknown'),
    bestInterestsOutcome: fc.constantFrom('none', 'pending', 'for-return', 'against-return', 'unknown'),
    childHeard: tri,
  });

test('stated facts can be recovered from a stored revision, and deriving again changes nothing', async () => {
  await fc.assert(
    fc.property(
      person(ANNA, 'principal'),
      fc.option(person(BEN, 'accompanying'), { nil: undefined }),
      tri,
      fc.record({
        travelFitness: fc.constantFrom('fit', 'unfit'),
        bestInterestsOutcome: fc.constantFrom('for-return', 'pending'),
        detained: tri,
      }),
      (first, second, ageInDoubt, facts) => {
        const input = stated({ facts: { ...facts, ageInDoubt }, persons: second === undefined ? [first] : [first, second] });
        const once = deriveFacts(input);
        const again = deriveFacts({ ...input, facts: statedFacts(once.facts, once.persons), persons: once.persons });
        expect(again).toEqual(once);
      },
    ),
    { numRuns: 500 },
  );
});

test('adding a person never makes a value of the return more favourable', async () => {
  await fc.assert(
    fc.property(person(ANNA, 'principal'), person(BEN, 'accompanying'), (first, second) => {
      const facts = Object.fromEntries(FACTS_PER_PERSON.map((name) => [name, first[name] ?? 'unknown']));
      const evidence = [record('EV-17'), record('EV-18'), record('EV-28')];
      const alone = derive({ facts, persons: [first], evidence });
      const together = derive({ facts, persons: [first, second], evidence });
      if (alone.travelFitness !== 'fit') expect(together.travelFitness).not.toBe('fit');
      if (alone.destinationAdmission !== 'national') expect(together.destinationAdmission).not.toBe('national');
      if (second.bestInterestsOutcome === 'against-return' && second.ageBand !== '30-59') {
        expect(together.bestInterestsOutcome).toBe('against-return');
      }
    }),
    { numRuns: 500 },
  );
});

describe('a relation that the birth dates rule out', () => {
  const age = (dateOrBand: string): Partial<PersonStated> => (/^\d{4}/.test(dateOrBand) ? { bornOn: dateOrBand } : { ageBand: dateOrBand });
  const relations = (own: string, companions: Record<string, string>, facts: Facts = {}): unknown[] => {
    const persons = [
      principal(age(own)),
      ...Object.entries(companions).map(([relation, dateOrBand]) => companion({ relation, ...age(dateOrBand) })),
    ];
    const derived = deriveFacts(stated({ persons, facts: { ageInDoubt: 'no', ...facts }, evidence: [record('EV-28')] }));
    return derived.persons.slice(1).map(({ relation }) => relation);
  };

  test.each([
    ['2009-03-01', { father: '2005-01-01' }, ['too-close-in-age']],
    ['2009-03-01', { father: '2000-03-02' }, ['too-close-in-age']],
    ['2009-03-01', { father: '2000-03-01' }, ['father']],
    ['2009', { father: '2000' }, ['father']],
    ['16-17', { father: '2005' }, ['too-close-in-age']],
    ['2009-03-01', { father: '21-29' }, ['father']],
    ['2005-01-01', { daughter: '2009-03-01' }, ['too-close-in-age']],
    ['1997-01-01', { daughter: '2014-01-01' }, ['daughter']],
    ['2021-01-01', { mother: '2002-01-01', sister: '2009-01-01' }, ['mother', 'too-close-in-age']],
    ['2021-01-01', { mother: '2002-01-01', father: '1985', sister: '2009-01-01' }, ['mother', 'father', 'sister']],
    ['2004-01-01', { mother: '2002-01-01', sister: '2020-01-01' }, ['too-close-in-age', 'sister']],
  ])('gives no child a parent: born %s, with %j', (own, companions, expected) => {
    expect(relations(own, companions)).toEqual(expected);
  });

  test('is kept if no child would go without a guardian because of it', () => {
    expect(relations('1990-01-01', { father: '1985', son: '1995' })).toEqual(['father', 'son']);
    expect(relations('2009-03-01', { carer: '2005' }, { childSituation: 'separated' })).toEqual(['carer']);
    expect(relations('2009-03-01', { carer: '2005' }, { childSituation: 'with-parent' })).toEqual(['too-close-in-age']);
  });
});
