import { contradictionsWithFindings, withFindings } from './adverse-findings.js';
import type { FindingSubject } from './adverse-findings.js';
import type { EvidenceKind, EvidenceRecord } from './vocabulary/evidence.js';
import { ADVERSE_FINDING_FACTS, FACTS } from './vocabulary/facts.js';

const TODAY = '2026-06-15';
const ANNA = '00000000-0000-7000-8000-000000000001';
const BEN = '00000000-0000-7000-8000-000000000002';
const persons: FindingSubject[] = [
  { personRef: ANNA, role: 'principal' },
  { personRef: BEN, role: 'accompanying', travelFitness: 'fit', bestInterestsOutcome: 'for-return' },
];
const adverse = (kind: EvidenceKind, overrides: Partial<EvidenceRecord> = {}): EvidenceRecord => ({
  kind,
  outcome: 'adverse',
  basis: 'shown',
  issuerRole: 'physician',
  validFrom: '2026-06-10',
  validUntil: '2026-07-10',
  ...overrides,
});

test('every fact that an adverse finding sets exists and takes that value', () => {
  for (const set of Object.values(ADVERSE_FINDING_FACTS)) {
    const declaration = FACTS[set[0]];
    expect(declaration.kind === 'tri' ? ['yes', 'no'] : declaration.kind === 'enum' ? declaration.values : []).toContain(set[1]);
  }
});

test('an adverse fitness certificate (EV-17) makes the person unfit, and stating fit is rejected', () => {
  expect(withFindings({ facts: {}, persons }, [adverse('EV-17')], TODAY).facts.travelFitness).toBe('unfit');
  const problems = contradictionsWithFindings({ facts: { travelFitness: 'fit' }, persons: persons.slice(0, 1) }, [adverse('EV-17')], TODAY);
  expect(problems).toEqual([
    expect.objectContaining({ pointer: '/facts/travelFitness', rule: 'adverse-finding', detail: expect.stringContaining('EV-17') }),
  ]);
});

test('a later favourable finding of the same kind about the same persons overrides an adverse finding', () => {
  const answered = [adverse('EV-17'), { ...adverse('EV-17'), outcome: 'favourable' as const, validFrom: '2026-06-12' }];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, answered, TODAY).facts.travelFitness).toBe('fit');
  const aboutBen = [adverse('EV-17'), { ...adverse('EV-17'), outcome: 'favourable' as const, validFrom: '2026-06-12', persons: [BEN] }];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, aboutBen, TODAY).facts.travelFitness).toBe('unfit');
});

test.each([
  ['a statement without a document', { basis: 'stated', validFrom: '2026-06-12' }],
  ['a post-dated evidence record', { validFrom: '2026-06-16' }],
] as const)('%s does not override a specialist’s finding that the person must not travel', (_, answer) => {
  const both = [adverse('EV-35'), adverse('EV-35', { outcome: 'favourable', ...answer })];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, both, TODAY).facts.travelFitness).toBe('unfit');
});

test('a favourable finding does not override an adverse finding of the same day', () => {
  const both = [adverse('EV-17'), { ...adverse('EV-17'), outcome: 'favourable' as const }];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, both, TODAY).facts.travelFitness).toBe('unfit');
});

test('a finding about a companion affects only that companion', () => {
  const about = withFindings({ facts: { bestInterestsOutcome: 'unknown' }, persons }, [adverse('EV-18', { persons: [BEN] })], TODAY);
  expect(about.persons[1]?.bestInterestsOutcome).toBe('against-return');
  expect(about.facts.bestInterestsOutcome).toBe('unknown');
});

test('a determination that names no person applies to everybody', () => {
  const about = withFindings({ facts: {}, persons }, [adverse('EV-18')], TODAY);
  expect([about.facts.bestInterestsOutcome, about.persons[1]?.bestInterestsOutcome]).toEqual(['against-return', 'against-return']);
});

test('an adverse finding does not soften a withdrawn consent to a refused consent', () => {
  expect(withFindings({ facts: { consentStatus: 'withdrawn' }, persons }, [adverse('EV-12')], TODAY).facts.consentStatus).toBe('withdrawn');
});

test('an expired finding no longer sets a fact', () => {
  expect(
    contradictionsWithFindings({ facts: { travelFitness: 'fit' }, persons }, [adverse('EV-17', { validUntil: '2026-06-14' })], TODAY),
  ).toEqual([]);
});

test('an expired finding of incapacity still outweighs an earlier counselling record', () => {
  const found = adverse('EV-32', { validUntil: '2026-06-10' });
  const decides = (validFrom: string) =>
    withFindings({ facts: { canDecide: 'yes' }, persons }, [found, adverse('EV-13', { outcome: 'favourable', validFrom })], TODAY).facts
      .canDecide;
  expect([decides('2026-06-01'), decides('2026-06-12')]).toEqual(['no', 'yes']);
});

test('a finding dated tomorrow, as in a time zone further east, applies at once', () => {
  expect(withFindings({ facts: {}, persons }, [adverse('EV-17', { validFrom: '2026-06-16' })], TODAY).facts.travelFitness).toBe('unfit');
});

test('a later finding about everybody overrides an earlier finding about a companion', () => {
  const about = [adverse('EV-18', { persons: [BEN] }), { ...adverse('EV-18'), outcome: 'favourable' as const, validFrom: '2026-06-12' }];
  expect(withFindings({ facts: {}, persons }, about, TODAY).persons[1]?.bestInterestsOutcome).toBe('for-return');
});

test.each(['EV-01', 'EV-03', 'EV-05', 'EV-12', 'EV-14', 'EV-15', 'EV-22', 'EV-32', 'EV-33'] as const)(
  'an adverse %s about a companion applies to the return until a later favourable one covers that person',
  (kind) => {
    const [name, value] = ADVERSE_FINDING_FACTS[kind]!;
    const found = (...more: EvidenceRecord[]): unknown =>
      withFindings({ facts: {}, persons }, [adverse(kind, { persons: [BEN] }), ...more], TODAY).facts[name];
    const later = (...of: string[]): EvidenceRecord => ({
      ...adverse(kind, { persons: of }),
      outcome: 'favourable',
      validFrom: '2026-06-12',
    });
    expect([found(), found(later(ANNA)), found(later(BEN)), found(later())]).toEqual([value, value, undefined, undefined]);
  },
);

test('a danger found for everybody remains while later evidence clears only one person', () => {
  const later = (personRef: string): EvidenceRecord => ({
    ...adverse('EV-01', { persons: [personRef] }),
    ...{ outcome: 'favourable', validFrom: '2026-06-12' },
  });
  const risk = (...more: EvidenceRecord[]): unknown =>
    withFindings({ facts: {}, persons }, [adverse('EV-01'), ...more], TODAY).facts.realRiskOfHarm;
  expect([risk(later(ANNA)), risk(later(ANNA), later(BEN))]).toEqual(['yes', undefined]);
});

test('denying a danger found for a companion is rejected, even if the request lists no persons', () => {
  const stated = { facts: { realRiskOfHarm: 'no' }, persons: [] } as const;
  expect(contradictionsWithFindings(stated, [adverse('EV-01', { persons: [BEN] })], TODAY, persons)).toEqual([
    expect.objectContaining({ pointer: '/facts/realRiskOfHarm', rule: 'adverse-finding' }),
  ]);
});

test('a removed person’s refusal no longer affects the return, but a danger found for them does', () => {
  const of = (kind: EvidenceKind): unknown =>
    withFindings({ facts: {}, persons: persons.slice(0, 1) }, [adverse(kind, { persons: [BEN] })], TODAY).facts;
  expect([of('EV-12'), of('EV-01')]).toEqual([{}, { realRiskOfHarm: 'yes' }]);
});
