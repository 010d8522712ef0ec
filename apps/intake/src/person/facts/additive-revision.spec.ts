import type { EvidenceRecord } from '@safeguard/contracts';
import { isAdditive } from './additive-revision.js';
import type { RevisionContent } from './additive-revision.js';

const TODAY = '2026-06-15';
const ev17: EvidenceRecord = {
  kind: 'EV-17',
  outcome: 'favourable',
  basis: 'issued',
  issuerRole: 'physician',
  validFrom: '2026-06-01',
  validUntil: '2026-07-10',
};
const before: RevisionContent = {
  facts: { travelFitness: 'fit', destinationCountry: 'AL', returnBasis: 'voluntary', nationalities: ['AL'] },
  keptFacts: {},
  persons: [
    {
      personRef: '00000000-0000-7000-8000-000000000001',
      role: 'principal',
      ageBand: '21-29',
      gender: 'feminine',
      destinationAdmission: 'national',
      travelFitness: 'fit',
      bestInterestsOutcome: 'unknown',
      childHeard: 'unknown',
    },
  ],
  travelWindow: { earliest: '2026-07-01', latest: '2026-07-03' },
  addedServices: [],
  excludedPlaces: [],
  evidence: [ev17],
};
const after = (changes: Partial<RevisionContent>): RevisionContent => ({ ...before, ...changes });

test('a renewal, further favourable evidence, or a revision without coded changes is additive', () => {
  expect(isAdditive(before, after({ evidence: [ev17, { ...ev17, validFrom: '2026-06-14' }] }), TODAY)).toBe(true);
  expect(isAdditive(before, after({ evidence: [{ ...ev17, kind: 'EV-35' }, ev17] }), TODAY)).toBe(true);
  expect(isAdditive(before, after({}), TODAY)).toBe(true);
});

test.each<[string, Partial<RevisionContent>]>([
  ['a changed fact', { facts: { ...before.facts, travelFitness: 'fit-with-conditions' } }],
  ['a fact that becomes unknown', { facts: { destinationCountry: 'AL', returnBasis: 'voluntary', nationalities: ['AL'] } }],
  ['a fact that becomes known', { facts: { ...before.facts, detained: 'no' } }],
  ['another destination', { facts: { ...before.facts, destinationCountry: 'NG' } }],
  ['another basis', { facts: { ...before.facts, returnBasis: 'forced' } }],
  ['a disclosure', { keptFacts: { lgbti: 'yes' } }],
  ['another window', { travelWindow: { earliest: '2026-07-01', latest: '2026-07-04' } }],
  ['a window taken away', { travelWindow: null }],
  ['another person', { persons: [...before.persons, ...before.persons.map((person) => ({ ...person, personRef: 'x' }))] }],
  ['a person of another age', { persons: before.persons.map((person) => ({ ...person, ageBand: '16-17' })) }],
  ['an added service', { addedServices: ['SV-18'] }],
  ['an excluded place', { excludedPlaces: ['AL-1'] }],
  ['retracted evidence', { evidence: [] }],
  ['evidence replaced', { evidence: [{ ...ev17, validUntil: '2026-07-20' }] }],
  ['an adverse finding', { evidence: [ev17, { ...ev17, kind: 'EV-16', outcome: 'adverse' }] }],
  ['evidence that does not reach the last day of travel', { evidence: [ev17, { ...ev17, kind: 'EV-16', validUntil: '2026-07-02' }] }],
  ['evidence dated tomorrow', { evidence: [ev17, { ...ev17, kind: 'EV-16', validFrom: '2026-06-16' }] }],
])('%s is not additive', (_what, changes) => {
  expect(isAdditive(before, after(changes), TODAY)).toBe(false);
});

test('a revision that drops one of two identical records is not additive', () => {
  expect(isAdditive(after({ evidence: [ev17, ev17] }), before, TODAY)).toBe(false);
});
