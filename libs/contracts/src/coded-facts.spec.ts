import { evidenceProblems } from './coded-evidence.js';
import { factProblems, shareableFacts } from './coded-facts.js';
import { FACTS, FACT_NAMES, PENDING_VALUES } from './vocabulary/facts.js';
import type { FactDeclaration } from './vocabulary/facts/declaration.js';

describe('coded facts', () => {
  test('an empty set of facts is valid, because an omitted fact is unknown', () => {
    expect(factProblems({})).toEqual([]);
  });

  test.each([
    [{ pregnancy: 'maybe' }, '/pregnancy', 'fact-value'],
    [{ threatsReceived: true }, '/threatsReceived', 'fact-value'],
    [{ yearsAway: -1 }, '/yearsAway', 'fact-value'],
    [{ yearsAway: 2.5 }, '/yearsAway', 'fact-value'],
    [{ nationalities: ['XX'] }, '/nationalities', 'fact-value'],
    [{ destinationRegion: 'MD-XX' }, '/destinationRegion', 'fact-value'],
    [{ lgbti: 'no' }, '/lgbti', 'fact-value'],
    [{ lgbti: 'unknown' }, '/lgbti', 'fact-value'],
    [{ traffickingPlaces: [{ country: 'MD', stage: 'elsewhere' }] }, '/traffickingPlaces', 'fact-value'],
    [{ traffickingPlaces: [{ country: 'MD', stage: 'transit', street: 'x' }] }, '/traffickingPlaces', 'fact-value'],
    [{ firstName: 'x' }, '/firstName', 'fact-name'],
    [{ toString: 'yes' }, '/toString', 'fact-name'],
    [{ 'a/b~c': 'yes' }, '/a~1b~0c', 'fact-name'],
  ])('%j is refused at %s by rule %s', (facts, pointer, rule) => {
    expect(factProblems(facts)).toEqual([expect.objectContaining({ pointer, rule })]);
  });

  test.each([[null], ['text'], [[]]])('%j is not a set of facts', (facts) => {
    expect(factProblems(facts)).toHaveLength(1);
  });

  test('every violation is reported, not only the first', () => {
    expect(factProblems({ pregnancy: 'maybe', disability: 1, x: 1 })).toHaveLength(3);
  });

  test('disclosures that must stay in intake are removed before facts are shared', () => {
    expect(shareableFacts({ lgbti: 'yes', minorityAtRisk: 'yes', exposedGroup: 'yes', detained: 'no' })).toEqual({
      exposedGroup: 'yes',
      detained: 'no',
    });
  });
});

describe('the vocabulary', () => {
  test('codes are unique, and every fact except a disclosure accepts unknown', () => {
    const codes = FACT_NAMES.map((name) => FACTS[name].code);
    expect(new Set(codes).size).toBe(codes.length);
    for (const name of FACT_NAMES) {
      expect(factProblems({ [name]: 'unknown' })).toHaveLength(FACTS[name].kind === 'disclosure' ? 1 : 0);
    }
  });

  test('every pending value is a value of its fact', () => {
    for (const [name, values] of Object.entries(PENDING_VALUES)) {
      const declaration: FactDeclaration = FACTS[name as keyof typeof FACTS];
      for (const value of values) expect(factProblems({ [name]: value })).toEqual([]);
      expect(['tri', 'enum']).toContain(declaration.kind);
    }
  });
});

describe('evidence records', () => {
  const record = {
    kind: 'EV-01',
    outcome: 'favourable',
    basis: 'issued',
    issuerRole: 'assessor',
    validFrom: '2026-11-01',
    validUntil: null,
  };

  test('a complete record is well formed', () => {
    expect(evidenceProblems([record])).toEqual([]);
  });

  test.each([
    [{ kind: 'EV-99' }, '/0/kind'],
    [{ kind: 'constructor' }, '/0/kind'],
    [{ outcome: 'good' }, '/0/outcome'],
    [{ validFrom: '2026-02-30' }, '/0/validFrom'],
    [{ validFrom: '20261101' }, '/0/validFrom'],
    [{ validUntil: '2026-10-31' }, '/0/validUntil'],
    [{ validUntil: undefined }, '/0/validUntil'],
    [{ safeguards: ['SG-99'] }, '/0/safeguards'],
    [{ persons: ['someone'] }, '/0/persons'],
    [{ writtenAt: '2026-11-01T12:00:00+02:00' }, '/0/writtenAt'],
    [{ issuerName: 'x' }, '/0/issuerName'],
  ])('%j is refused at %s', (difference, pointer) => {
    expect(evidenceProblems([{ ...record, ...difference }])).toContainEqual(expect.objectContaining({ pointer }));
  });
});
