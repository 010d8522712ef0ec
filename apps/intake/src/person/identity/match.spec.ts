import { searchCompounds } from '../../vault/identity-vault/search-words.js';
import { compareIdentities } from './match.js';

/** Takes "Given/Family" or a full name. All names are invented. */
function person(name: string, birthDate?: string, passport?: string) {
  const [given, family] = name.split('/');
  return {
    names: [family === undefined ? { full: name } : { given, family }],
    ...(birthDate === undefined ? {} : { birthDate }),
    ...(passport === undefined ? {} : { documents: [{ kind: 'passport', number: passport }] }),
  };
}
type Person = ReturnType<typeof person>;
const areCandidates = (one: Person, other: Person, mayBeChild = false) =>
  searchCompounds(one, { mayBeChild }).some((x) =>
    searchCompounds(other).some((y) => x.text === y.text && (x.tentative || y.tentative || (x.identifying && y.identifying))),
  );
const DAY = '1995-03-04';

test.each<[string, Person, Person, string]>([
  ['the same name and birthday', person('Thi Lan/Nguyen', DAY), person('Nguyễn Thị Lan', DAY), 'strong'],
  ['another passport', person('Thi Lan/Nguyen', DAY, 'B1234567'), person('Thi Lan/Nguyen', DAY, 'C7654321'), 'strong'],
  ['transliterations of both names', person('Osman/Hoxha', DAY), person('Uthman/Hodja', DAY), 'strong'],
  ['Arabic script', person('Mohammed Ahmed Haddad', DAY), person('محمد أحمد حداد', DAY), 'strong'],
  ['Cyrillic', person('Olha/Kuznetsova', DAY), person('Ольга Кузнецова', DAY), 'strong'],
  ['a joined name', person('Abdul Rahman Khan', DAY), person('Abdulrahman Khan', DAY), 'strong'],
  ['a typing error', person('Natakia/Ciobotaru', DAY), person('Natalia/Ciobotaru', DAY), 'strong'],
  ['a middle name left out', person('Ana Maria/Ciobotaru', DAY), person('Ana/Ciobotaru', DAY), 'strong'],
  ['day and month swapped', person('Drita/Xhaferri', DAY), person('Drita/Xhaferri', '1995-04-03'), 'strong'],
  ['a rare name with another birthday', person('Efosa/Igbinade', DAY), person('Efosa/Igbinade', '1995-10-24'), 'strong'],
  ['a number alone', { names: [], documents: person('', DAY, 'B1234567').documents }, person('Lan/Pham', DAY, 'B 123-4567'), 'strong'],
  ['a common name with another birthday', person('Thi Lan/Nguyen', DAY), person('Thi Lan/Nguyen', '1995-10-24'), 'weak'],
  ['a very common name with the year', person('Mohammed Ahmed Ali', '1995'), person('Ali Muhammad Ahmad', DAY), 'weak'],
  ['a common name on 1 January', person('Amina/Hassan', '1995-01-01'), person('Amina/Hassan', '1995-01-01'), 'weak'],
  ['a variant spelling with another birthday', person('Osman/Hoxha', DAY), person('Uthman/Hodja', '1995-10-24'), 'weak'],
  ['a name without a birth date', person('Efosa/Igbinade'), person('Efosa/Igbinade', DAY), 'weak'],
  ['a married name on one passport', person('Luminita/Ciobotaru', DAY, 'A1234567'), person('Luminita/Zamfir', DAY, 'A1234567'), 'strong'],
  [
    'one passport under another identity',
    person('Joy/Okafor', DAY, 'A1234567'),
    person('Efosa/Igbinade', '1989-10-24', 'A1234567'),
    'weak',
  ],
])('finds %s', (_, one, other, strength) => {
  expect([areCandidates(one, other), compareIdentities(one, other).strength]).toEqual([true, strength]);
  expect(compareIdentities(other, one)).toEqual(compareIdentities(one, other));
});

test.each<[string, Person, Person]>([
  ['another given name', person('Thi Lan/Nguyen', DAY, 'B1234567'), person('Thi Huong/Nguyen', '1995-10-24', 'C7654321')],
  ['twins with a rare family name', person('Taiwo/Igbinade', DAY), person('Kehinde/Igbinade', DAY)],
  ['twins with a long name', person('Hassan Tariq Jaber Dulaimi', DAY), person('Hussein Tariq Jaber Dulaimi', DAY)],
  ['short names that look alike', person('Thi Lan/Nguyen', DAY), person('Thi Loan/Nguyen', DAY)],
  ['another family name', person('Luminita/Ciobotaru', DAY), person('Luminita/Zamfirache', DAY)],
  ['another birth year', person('Efosa/Igbinade', DAY), person('Efosa/Igbinade', '1961-03-04')],
  ['placeholders for a number', person('Joy/Okafor', DAY, '000000'), person('Lan/Pham', DAY, '000000')],
])('does not match %s', (_, one, other) => {
  expect(compareIdentities(one, other).strength).toBe('none');
});

test.each<[string, Person, Person, boolean, string]>([
  ['a child registered as an adult', person('Efosa/Igbinade', '2009-06-05'), person('Efosa/Igbinade', '2008-01-01'), true, 'weak'],
  ['a child with a common name, five years apart', person('Thi Lan/Nguyen', '2011'), person('Nguyễn Thị Lan', '2006-03-04'), true, 'weak'],
  ['a child, six years apart', person('Efosa/Igbinade', '2011-03-04'), person('Efosa/Igbinade', '2005-03-04'), true, 'none'],
  ['a child and a sibling', person('Taiwo/Igbinade', '2011-03-04'), person('Efosa/Igbinade', '2008-03-04'), true, 'none'],
  ['a rare name, the year off by one', person('Efosa/Igbinade', DAY), person('Efosa/Igbinade', '1996-03-04'), false, 'weak'],
  ['a rare name, the year off by two', person('Efosa/Igbinade', DAY), person('Efosa/Igbinade', '1997-03-04'), false, 'none'],
  ['a rare name, another birthday too', person('Efosa/Igbinade', DAY), person('Efosa/Igbinade', '1996-03-05'), false, 'none'],
  ['a rare name on two placeholders', person('Efosa/Igbinade', '1995-01-01'), person('Efosa/Igbinade', '1996-01-01'), false, 'none'],
  ['a common name, the year off by one', person('Thi Lan/Nguyen', DAY), person('Thi Lan/Nguyen', '1996-03-04'), false, 'none'],
])('different birth years: %s', (_, one, other, mayBeChild, strength) => {
  expect([compareIdentities(one, other, { mayBeChild }).strength, compareIdentities(other, one, { mayBeChild }).strength]).toEqual([
    strength,
    strength,
  ]);
  if (strength === 'weak') expect(areCandidates(one, other, mayBeChild)).toBe(true);
});

test('treats similar names in one family as possible twins', () => {
  const [one, other] = [person('Florentin/Ciobotaru', DAY), person('Florentina/Ciobotaru', DAY)];
  expect([compareIdentities(one, other).strength, compareIdentities(one, other, { relatives: true }).strength]).toEqual(['strong', 'weak']);
  expect(compareIdentities(one, one, { relatives: true }).strength).toBe('strong');
});

test('explains a match without revealing any value', () => {
  expect(compareIdentities(person('Efosa/Igbinade', DAY, 'A1234567'), person('Efosa/Igbinadde', '1995-04-03', 'B7654321')).fields).toEqual([
    { field: 'name', agreement: 'similar', counts: 'much' },
    { field: 'birthDate', agreement: 'similar', counts: 'little' },
    { field: 'number', agreement: 'different', counts: 'against' },
  ]);
});

test('people who share only two common name parts and a birth year are not match candidates', () => {
  expect(areCandidates(person('Thi Lan/Nguyen', DAY), person('Thi Huong/Nguyen', '1995-10-24'))).toBe(false);
});

test('stores no search compound that consists of a single name part', () => {
  const texts = (name: string, birthDate?: string) => searchCompounds(person(name, birthDate)).map(({ text }) => text);
  const sharedWith = (other: string[]) => texts('Efosa/Igbinade', DAY).filter((text) => other.includes(text));
  expect([sharedWith(texts('Taiwo/Igbinade', '1995-10-24')), sharedWith(texts('Efosa/Okafor'))]).toEqual([[], []]);
});
