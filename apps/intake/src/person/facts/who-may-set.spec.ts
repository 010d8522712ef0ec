import { FACT_NAMES } from '@safeguard/contracts';
import { SYSTEM_FACTS } from './derived-facts.js';
import { factAuthorProblems, visiblePerson } from './who-may-set.js';

test.each([...SYSTEM_FACTS])('%s is derived, so no role may state it', (name) => {
  for (const role of ['officer', 'senior-officer', 'identifier', 'counsellor']) {
    expect(factAuthorProblems([name], [role])).toEqual([expect.objectContaining({ pointer: `/${name}`, rule: 'fact-derived' })]);
  }
});

test('an officer may enter facts that others established', () => {
  expect(
    factAuthorProblems(
      FACT_NAMES.filter((name) => !SYSTEM_FACTS.includes(name)),
      ['officer'],
    ),
  ).toEqual([]);
});

test.each([
  ['identifier', ['identificationStatus', 'reflectionStatus'], []],
  ['identifier', ['returnBasis'], ['/returnBasis']],
  ['representative', ['interimMeasure', 'appealStatus'], []],
  ['representative', ['travelFitness'], ['/travelFitness']],
  ['guardian', ['childHeard', 'bestInterestsOutcome'], []],
  ['counsellor', ['consentStatus', 'coercionSigns', 'lgbti'], []],
  ['counsellor', ['destinationCountry'], ['/destinationCountry']],
  ['monitor', ['detained'], ['/detained']],
])('%s and %j: refused at %j', (role, names, refused) => {
  expect(factAuthorProblems(names, [role]).map((problem) => problem.pointer)).toEqual(refused);
});

test.each([
  ['counsellor', { gender: 'feminine' }],
  ['identifier', { bestInterestsOutcome: 'pending' }],
])('a %s sees what distinguishes a traveller, but no findings of other roles', (role, theirs) => {
  const known = { personRef: 'p-1', role: 'accompanying', relation: 'child', ageBand: '0-11' } as const;
  const found = {
    gender: 'feminine',
    destinationAdmission: 'national',
    travelFitness: 'unfit',
    bestInterestsOutcome: 'pending',
    childHeard: 'no',
  };
  expect(visiblePerson({ ...known, ...found, countsAsChild: 'yes' }, [role])).toEqual({ ...known, ...theirs });
});
