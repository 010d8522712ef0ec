import { deniedByFindings, withFindings } from './adverse-findings.js';
import type { PersonFound } from './adverse-findings.js';
import type { EvidenceKind, EvidenceRecord } from './vocabulary/evidence.js';
import { ADVERSE_SETS, FACTS } from './vocabulary/facts.js';

const TODAY = '2026-06-15';
const ANNA = '00000000-0000-7000-8000-000000000001';
const BEN = '00000000-0000-7000-8000-000000000002';
const persons: PersonFound[] = [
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
  for (const set of Object.values(ADVERSE_SETS)) {
    const declaration = FACTS[set[0]];
    expect(declaration.kind === 'tri' ? ['yes', 'no'] : declaration.kind === 'enum' ? declaration.values : []).toContain(set[1]);
  }
});

test('an adverse EV-17 makes the person unfit, and saying fit beside it is refused by name', () => {
  expect(withFindings({ facts: {}, persons }, [adverse('EV-17')], TODAY).facts.travelFitness).toBe('unfit');
  const problems = deniedByFindings({ facts: { travelFitness: 'fit' }, persons: persons.slice(0, 1) }, [adverse('EV-17')], TODAY);
  expect(problems).toEqual([
    expect.objectContaining({ pointer: '/facts/travelFitness', rule: 'adverse-finding', detail: expect.stringContaining('EV-17') }),
  ]);
});

test('a later favourable finding of the same kind about the same persons answers it', () => {
  const answered = [adverse('EV-17'), { ...adverse('EV-17'), outcome: 'favourable' as const, validFrom: '2026-06-12' }];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, answered, TODAY).facts.travelFitness).toBe('fit');
  const aboutBen = [adverse('EV-17'), { ...adverse('EV-17'), outcome: 'favourable' as const, validFrom: '2026-06-12', persons: [BEN] }];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, aboutBen, TODAY).facts.travelFitness).toBe('unfit');
});

test.each([
  ['somebody’s word', { basis: 'stated', validFrom: '2026-06-12' }],
  ['a paper whose day has not come', { validFrom: '2026-06-16' }],
] as const)('%s does not answer a specialist who says that she must not travel', (_, answer) => {
  const both = [adverse('EV-35'), adverse('EV-35', { outcome: 'favourable', ...answer })];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, both, TODAY).facts.travelFitness).toBe('unfit');
});

test('favourable on the same day answers nothing: the worse of two findings counts', () => {
  const both = [adverse('EV-17'), { ...adverse('EV-17'), outcome: 'favourable' as const }];
  expect(withFindings({ facts: { travelFitness: 'fit' }, persons }, both, TODAY).facts.travelFitness).toBe('unfit');
});

test('a finding about a companion is hers alone', () => {
  const about = withFindings({ facts: { bestInterestsOutcome: 'unknown' }, persons }, [adverse('EV-18', { persons: [BEN] })], TODAY);
  expect(about.persons[1]?.bestInterestsOutcome).toBe('against-return');
  expect(about.facts.bestInterestsOutcome).toBe('unknown');
});

test('a determination that names nobody is about everybody', () => {
  const about = withFindings({ facts: {}, persons }, [adverse('EV-18')], TODAY);
  expect([about.facts.bestInterestsOutcome, about.persons[1]?.bestInterestsOutcome]).toEqual(['against-return', 'against-return']);
});

test('a withdrawn consent is not softened to a refused one', () => {
  expect(withFindings({ facts: { consentStatus: 'withdrawn' }, persons }, [adverse('EV-12')], TODAY).facts.consentStatus).toBe('withdrawn');
});

test('a finding past its validity says nothing any more', () => {
  expect(deniedByFindings({ facts: { travelFitness: 'fit' }, persons }, [adverse('EV-17', { validUntil: '2026-06-14' })], TODAY)).toEqual(
    [],
  );
});

test('but that she cannot decide stands, also run out, against a counselling from before it', () => {
  const found = adverse('EV-32', { validUntil: '2026-06-10' });
  const decides = (validFrom: string) =>
    withFindings({ facts: { canDecide: 'yes' }, persons }, [found, adverse('EV-13', { outcome: 'favourable', validFrom })], TODAY).facts
      .canDecide;
  expect([decides('2026-06-01'), decides('2026-06-12')]).toEqual(['no', 'yes']);
});

test('a finding dated tomorrow, as one of tonight is in Tbilisi, says so at once', () => {
  expect(withFindings({ facts: {}, persons }, [adverse('EV-17', { validFrom: '2026-06-16' })], TODAY).facts.travelFitness).toBe('unfit');
});

test('a later finding about everybody answers an earlier one about a companion', () => {
  const about = [adverse('EV-18', { persons: [BEN] }), { ...adverse('EV-18'), outcome: 'favourable' as const, validFrom: '2026-06-12' }];
  expect(withFindings({ facts: {}, persons }, about, TODAY).persons[1]?.bestInterestsOutcome).toBe('for-return');
});

test.each(['EV-01', 'EV-03', 'EV-05', 'EV-12', 'EV-14', 'EV-15', 'EV-22', 'EV-32', 'EV-33'] as const)(
  'an adverse %s about who travels along is one about the return, until a later one speaks for that person',
  (kind) => {
    const [name, value] = ADVERSE_SETS[kind]!;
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

test('a danger found for everybody stands while a later paper speaks for one of them only', () => {
  const later = (personRef: string): EvidenceRecord => ({
    ...adverse('EV-01', { persons: [personRef] }),
    ...{ outcome: 'favourable', validFrom: '2026-06-12' },
  });
  const risk = (...more: EvidenceRecord[]): unknown =>
    withFindings({ facts: {}, persons }, [adverse('EV-01'), ...more], TODAY).facts.realRiskOfHarm;
  expect([risk(later(ANNA)), risk(later(ANNA), later(BEN))]).toEqual(['yes', undefined]);
});

test('who denies the danger for a companion is refused, also in a request that names nobody', () => {
  const told = { facts: { realRiskOfHarm: 'no' }, persons: [] } as const;
  expect(deniedByFindings(told, [adverse('EV-01', { persons: [BEN] })], TODAY, persons)).toEqual([
    expect.objectContaining({ pointer: '/facts/realRiskOfHarm', rule: 'adverse-finding' }),
  ]);
});

test('the no of somebody who was taken off the return says nothing about it any more; a danger found for her does', () => {
  const of = (kind: EvidenceKind): unknown =>
    withFindings({ facts: {}, persons: persons.slice(0, 1) }, [adverse(kind, { persons: [BEN] })], TODAY).facts;
  expect([of('EV-12'), of('EV-01')]).toEqual([{}, { realRiskOfHarm: 'yes' }]);
});
