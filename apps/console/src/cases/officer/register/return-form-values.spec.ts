import { toReturnBody, toFormValues } from './return-form-values.js';

const draftOf = (...names: readonly object[]) => ({ persons: [{ role: 'principal', identity: { names, birthDate: '1998' } }] });
const known = [
  { kind: 'former', given: 'Maria', family: 'Ionescu' },
  { kind: 'known-as', full: 'Mia' },
];

test.each([
  ['left as it was, in one piece', { full: 'Maria Popescu' }, {}, { full: 'Maria Popescu' }],
  ['left as it was, in parts', { kind: 'official', given: 'Maria' }, {}, { kind: 'official', given: 'Maria' }],
  ['typed in its parts', { kind: 'official', full: 'M Popescu' }, { family: 'Popescu' }, { kind: 'official', family: 'Popescu' }],
  ['taken away', { given: 'Maria' }, { given: '' }, undefined],
])('when the name in an imported draft is %s, the other names are kept', (_, name, typed, expected) => {
  const draft = draftOf(name, ...known);
  const { persons } = toReturnBody({ ...toFormValues(draft), ...typed }, draft);
  expect(persons?.[0]?.identity).toEqual({ names: [...(expected === undefined ? [] : [expected]), ...known], birthDate: '1998' });
});

test('a date of birth may be typed with dots', () => {
  const draft = draftOf();
  const { persons } = toReturnBody({ ...toFormValues(draft), birthDate: '3.4.1998' }, draft);
  expect(persons?.[0]?.identity).toEqual({ birthDate: '1998-04-03' });
});

test('an empty form adds no name', () => {
  const draft = draftOf();
  expect(toReturnBody(toFormValues(draft), draft).persons?.[0]?.identity).toEqual({ birthDate: '1998' });
});
