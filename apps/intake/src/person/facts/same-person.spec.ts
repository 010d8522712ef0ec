import { referenceNamesOf, isPersonOnFile, isSamePerson } from './same-person.js';

const anna = {
  names: [{ given: 'Olena', family: 'Invented' }],
  birthDate: '1990-03-04',
  documents: [{ kind: 'passport', number: 'AB 123' }],
};

test.each([
  ['a typing error', { ...anna, names: [{ given: 'Ollena', family: 'Invented' }] }],
  ['another script, written in one', { ...anna, names: [{ full: 'Инвентед Олена' }] }],
  ['a name that the person is known by', { ...anna, names: [...anna.names, { kind: 'known-as' as const, full: 'Little Bird' }] }],
  ['a new passport', { ...anna, documents: [{ kind: 'passport', number: 'CD 456' }] }],
  ['a doubt', { ...anna, inDoubt: true }],
])('%s keeps the evidence with the same person', (_what, after) => {
  expect(isPersonOnFile(anna, after)).toBe(true);
});

test.each([
  ['another name', anna, { ...anna, names: [{ given: 'Quite', family: 'Another' }] }],
  ['a name added as an official one', anna, { ...anna, names: [...anna.names, { full: 'Quite Another' }] }],
  ['no name any more', anna, { birthDate: anna.birthDate, documents: anna.documents }],
  ['another birth date', anna, { ...anna, birthDate: '1992-03-04' }],
  ['a birth date that says less, so that the next one may say something else', anna, { ...anna, birthDate: '1990' }],
  ['a name that sounds alike, and another passport', anna, { ...anna, names: [{ given: 'Alina', family: 'Invented' }], documents: [] }],
  ['another accent, and another passport', anna, { ...anna, names: [{ given: 'Oléna', family: 'Invented' }], documents: [] }],
  ['a number in place of the only thing known', { documents: anna.documents }, { documents: [{ kind: 'passport', number: 'CD 456' }] }],
])('%s counts as a different person', (_what, before, after) => {
  expect(isPersonOnFile(before, after)).toBe(false);
});

test.each([
  ['Abdul Rahman Khan', 'Abdulrahman Khan', true],
  ['Abd al-Rahman Al Masri', 'Almasri Abdelrahman', true],
  ['Abdul Rahman', 'Abdulrahman', true],
  ['عبد الرحمن خالد', 'Abdulrahman Khaled', true],
  ['Xiao Yu Wang', 'Wang Xiaoyu', true],
  ['Ольга Кузнецова', 'Olha Kuznetsova', true],
  ['Abdul Rahman Khan', 'Abdulrahman', false],
  ['Abdul Rahman Khan', 'Abdulkarim Khan', false],
  ['Aya Mohamed', 'Mia Mohamed', false],
  ['Mia Hassan', 'Emma Hassan', false],
  ['ⴰⵎⵉⵏⴰ ⵜⴰⵣⵉ', 'ⵜⴰⵣⵉ ⴰⵎⵉⵏⴰ', true],
  ['ⴰⵎⵉⵏⴰ ⵜⴰⵣⵉ', 'ⴼⴰⵟⵎⴰ ⵜⴰⵣⵉ', false],
])('spacing and passport spelling neither create nor hide a different person: %s is %s: %s', (one, other, isSame) => {
  const called = (full: string) => ({ ...anna, names: [{ full }] });
  expect([isPersonOnFile(called(one), called(other)), isPersonOnFile(called(other), called(one))]).toEqual([isSame, isSame]);
});

test('a person entered with a partial name or only a birth year is the same when completed later', () => {
  expect(isPersonOnFile({ names: [{ kind: 'known-as', full: 'Olena' }], birthDate: '1990' }, anna)).toBe(true);
  expect(isPersonOnFile(undefined, anna)).toBe(true);
});

test('corrections are compared with the first official name, or with an alias until there is an official name', () => {
  const [bird, corrected] = [[{ kind: 'known-as', full: 'Little Bird' }] as const, [{ full: 'Ollena Invented' }]];
  expect([referenceNamesOf(undefined, bird), referenceNamesOf(bird, [{ ...bird[0], full: 'Littlebird' }])]).toEqual([bird, bird]);
  expect([referenceNamesOf(bird, [...bird, ...anna.names]), referenceNamesOf(anna.names, corrected)]).toEqual([anna.names, anna.names]);
});

test('an approval continues after a changed telephone number, but not for a person who is named only afterwards', () => {
  const contact = { phones: ['+1 555 0199'] };
  expect([isSamePerson(anna, { ...anna, contact }), isSamePerson(undefined, { contact }), isSamePerson(undefined, undefined)]).toEqual([
    true,
    true,
    true,
  ]);
  expect([isSamePerson(undefined, anna), isSamePerson(undefined, { birthDate: anna.birthDate })]).toEqual([false, false]);
});
