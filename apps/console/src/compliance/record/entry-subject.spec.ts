import { casesOf, stateChangeOf } from './entry-subject.js';

const [ONE, TWO] = ['11111111-1111-4111-8111-111111111111', '22222222-2222-4222-8222-222222222222'];

test.each([
  ['return.decide', ONE, {}, [ONE]],
  ['return.read', 'authority-north', { shown: [ONE, TWO] }, [ONE, TWO]],
  ['return.import', ONE, {}, []],
  ['partner.change', ONE, {}, []],
  ['risk-review.what-if', 'supposed-case', {}, []],
])('%s on %s lists only subjects that are cases', (action, subject, detail, cases) => {
  expect(casesOf({ action, subject, detail })).toEqual(cases);
});

test('reports a state change only if the old and new states differ', () => {
  const changeOf = (state: unknown) => stateChangeOf({ action: 'return.decide', subject: ONE, detail: { state } });
  expect([['blocked', 'refused'], ['blocked', 'blocked'], 'standing'].map(changeOf)).toEqual([
    ['blocked', 'refused'],
    undefined,
    undefined,
  ]);
});
