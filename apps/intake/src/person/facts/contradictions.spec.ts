import type { Facts } from '@safeguard/contracts';
import { CONTRADICTIONS, contradictionsIn } from './contradictions.js';

const cases: readonly (readonly [string, string, Facts])[] = [
  ['isChild', 'childSituation', { isChild: 'no', childSituation: 'with-parent' }],
  ['isChild', 'childSituation', { isChild: 'yes', childSituation: 'not-a-child' }],
  ['ageBand', 'isChild', { ageBand: '16-17', isChild: 'no' }],
  ['pregnancy', 'ageBand', { pregnancy: 'late', ageBand: '0-11' }],
  ['loneParent', 'ageBand', { loneParent: 'yes', ageBand: '0-11' }],
  ['soleCarerInHost', 'ageBand', { soleCarerInHost: 'yes', ageBand: '0-11' }],
  ['departurePeriodFrom', 'departurePeriodUntil', { departurePeriodFrom: '2027-03-02', departurePeriodUntil: '2027-03-01' }],
  ['yearsAway', 'ageBand', { yearsAway: 18, ageBand: '16-17' }],
  ['destinationRegion', 'destinationCountry', { destinationRegion: 'AL-11', destinationCountry: 'NG' }],
  ['destinationRegion', 'destinationCountry', { destinationRegion: 'AL-11' }],
  ['destinationRegion', 'destinationCountry', { destinationRegion: 'AL-11', destinationCountry: 'unknown' }],
  ['stateless', 'nationalities', { stateless: 'yes', nationalities: ['AL'] }],
  ['destinationAdmission', 'stateless', { destinationAdmission: 'national', stateless: 'yes' }],
  ['destinationAdmission', 'nationalities', { destinationAdmission: 'national', nationalities: ['AL'], destinationCountry: 'NG' }],
  ['familyInvolved', 'traffickerRelation', { familyInvolved: 'no', traffickerRelation: 'family' }],
  ['soleCarerInHost', 'familyInHostCountry', { soleCarerInHost: 'yes', familyInHostCountry: 'no' }],
  ['presenceNeeded', 'proceedings', { presenceNeeded: 'yes', proceedings: 'none' }],
  ['identificationChallenge', 'identificationStatus', { identificationChallenge: 'court-pending', identificationStatus: 'not-started' }],
  ['responsibleStateTransfer', 'asylumStatus', { responsibleStateTransfer: 'yes', asylumStatus: 'refused-final' }],
  ['consentUnderstood', 'consentStatus', { consentUnderstood: 'yes', consentStatus: 'not-asked' }],
];

test.each(cases)('%s contradicting %s gives an error at both fields that names both', (first, second, facts) => {
  const problems = contradictionsIn(facts);
  expect(problems.map((problem) => problem.pointer).sort()).toEqual([`/${first}`, `/${second}`].sort());
  for (const problem of problems) {
    expect(problem.rule).toBe('contradiction');
    expect(problem.detail).toContain(first);
    expect(problem.detail).toContain(second);
  }
});

test('every entry of the contradiction table has a test case above', () => {
  for (const { between, holds } of CONTRADICTIONS) {
    const tested = cases.some(([, , facts]) => {
      const [a, b] = [facts[between[0]], facts[between[1]]];
      return a !== undefined && b !== undefined && a !== 'unknown' && b !== 'unknown' && holds(a, b);
    });
    expect([between, tested]).toEqual([between, true]);
  }
});

test('an unknown or omitted fact contradicts nothing', () => {
  for (const [, , facts] of cases) {
    for (const name of Object.keys(facts)) {
      if (name === 'destinationCountry' || Object.keys(facts).length < 2 || 'destinationRegion' in facts) continue;
      expect(contradictionsIn({ ...facts, [name]: 'unknown' })).toEqual([]);
      expect(contradictionsIn(Object.fromEntries(Object.entries(facts).filter(([other]) => other !== name)))).toEqual([]);
    }
  }
});
