import type { Facts } from '@safeguard/contracts';
import { destinationFacts } from './destination-facts.js';

const RULES = { asylumRulesNeedState: true };
const of = (facts: Facts, state?: string) =>
  destinationFacts({ facts: { destinationCountry: 'IT', ...facts }, persons: [], ...(state === undefined ? {} : { state }) }, RULES);

test.each([
  [{ destinationAdmission: 'national' }, 'yes'],
  [{ destinationAdmission: 'temporary-right', nationalities: ['NG', 'IT'] }, 'yes'],
  [{ destinationAdmission: 'permanent-right', stateless: 'yes' }, 'yes'],
  [{ destinationAdmission: 'permanent-right', nationalities: ['NG'] }, 'unknown'],
  [{ destinationAdmission: 'temporary-right', stateless: 'yes' }, 'unknown'],
  [{ destinationAdmission: 'permanent-right', stateless: 'yes', ownCountry: 'no' }, 'no'],
])('%j: own country is %s', (facts, expected) => {
  expect(of(facts).ownCountry).toBe(expected);
});

test('the destination counts as a national’s own country, although their child has only a temporary right there', () => {
  const principal = { role: 'principal', destinationAdmission: 'national' } as never;
  expect(destinationFacts({ facts: { destinationAdmission: 'temporary-right' }, persons: [principal] }, RULES).ownCountry).toBe('yes');
});

test.each([
  ['DE', 'IT', 'yes'],
  [undefined, 'CH', 'unknown'],
  [undefined, 'AL', 'no'],
  ['DE', 'AL', 'no'],
  ['GB', 'FR', 'no'],
  ['DE', 'unknown', 'unknown'],
])('from %s to %s, the EU asylum rules apply: %s', (state, destinationCountry, expected) => {
  expect(of({ destinationCountry }, state).euAsylumRules).toBe(expected);
});

test.each([
  ['recruitment NG, exploitation IT', 'yes'],
  ['recruitment IT, exploitation DE', 'no'],
  ['recruitment NG, transit IT, exploitation DE', 'no'],
  ['exploitation DE, exploitation unknown', 'unknown'],
  ['recruitment IT', 'unknown'],
  ['recruitment NG', 'no'],
])('%s: exploited in Italy is %s', (places, expected) => {
  const traffickingPlaces = places.split(', ').map((place) => ({ stage: place.split(' ')[0], country: place.split(' ')[1] }));
  expect(of({ traffickingPlaces } as Facts).exploitedAtDestination).toBe(expected);
});

test('exploitation at the destination is unknown if no place is recorded', () => {
  expect([of({}), of({ traffickingPlaces: [] })].map((facts) => facts.exploitedAtDestination)).toEqual(['unknown', 'unknown']);
});

test('an older rulebook still assumes the EU asylum rules without a State, so that its reviews replay', () => {
  expect(destinationFacts({ facts: { destinationCountry: 'CH' }, persons: [] }, {}).euAsylumRules).toBe('yes');
});
