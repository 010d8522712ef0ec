import { bodyOf, typedOf } from './typed-return.js';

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
])('a name on the draft of another system is %s, and the other names stay', (_, name, typed, expected) => {
  const draft = draftOf(name, ...known);
  const { persons } = bodyOf({ ...typedOf(draft), ...typed }, draft);
  expect(persons?.[0]?.identity).toEqual({ names: [...(expected === undefined ? [] : [expected]), ...known], birthDate: '1998' });
});

test('nobody is given a name by an empty form', () => {
  const draft = draftOf();
  expect(bodyOf(typedOf(draft), draft).persons?.[0]?.identity).toEqual({ birthDate: '1998' });
});
