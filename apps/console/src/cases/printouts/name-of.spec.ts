import { companionNamesOf } from './name-of.js';

test('the letter names the accompanying persons, but not the principal or a person who was removed from the return', () => {
  const person = (personRef: string, role: string) => ({ personRef, role, identity: { names: [{ given: personRef, family: 'Obi' }] } });
  const current = [person('Ada', 'principal'), person('Joy', 'dependant'), { personRef: 'unnamed', role: 'dependant', identity: null }];
  expect(companionNamesOf({ persons: [...current, person('Removed', 'dependant')] } as never, current)).toEqual(['Joy Obi']);
});
