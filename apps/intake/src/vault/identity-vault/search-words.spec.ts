import { inLatin, soundOf } from './name-sounds.js';
import { queryCompounds, searchCompounds } from './search-words.js';

const identity = {
  names: [{ given: 'Zoë Maria', family: 'Example' }],
  birthDate: '1990-02-03',
  numbers: [{ kind: 'passport', number: 'X 12-345' }],
} as const;
const found = searchCompounds(identity).map(({ text }) => text);
const finds = (query: string): boolean => queryCompounds(query).some((compound) => found.includes(compound));

test.each(['zoe example', 'EXAMPLE Zoë', 'maria example', 'x12345', 'X 12 345', '1990-02-03', 'Зое Ексампле', 'Example, Zoe 1990-12-31'])(
  '%j finds the person',
  (query) => {
    expect(finds(query)).toBe(true);
  },
);
test.each([
  'Example 1990-02-03',
  '3.2.1990',
  '02/03/1990',
  '3 Feb 1990',
  'Example, 3 février 1990',
  '03.02.1990 EXAMPLE',
  'Example February 3, 1990',
  'Example ٣/٢/١٩٩٠',
])('%j finds the person by a typed birth date', (query) => {
  expect(finds(query)).toBe(true);
});
test.each([
  'Example 4.2.1990',
  'Sample 3.2.1990',
  'Example 1990',
  'Example',
  'zoe',
  'zoe sample',
  'x1234',
  '1990-02-04',
  'zoe example 1991-02-03',
  '',
])('%j does not find the person', (query) => {
  expect(finds(query)).toBe(false);
});

test.each([
  ['Mohammed Ahmed', 'محمد أحمد'],
  ['Muhammad Ahmad', 'محمد أحمد'],
  ['Yusuf Khaled', 'يوسف خالد'],
  ['Olena Shevchenko', 'Олена Шевченко'],
  ['Julia Ivanova', 'Юлия Иванова'],
  ['Iuliia Ivanova', 'Юлія Іванова'],
  ['Giannis Papadopoulos', 'Γιάννης Παπαδόπουλος'],
  ['Nguyen Thi Minh', 'Nguyễn Thị Minh'],
  ['Anna Petrova', 'Ана Петрова'],
  ['Anna Petrova', 'An\u200bna Pe\u00adtro\u2060va'],
])('%s is the same name as %s', (latin, other) => {
  const sounds = (name: string): string[] => inLatin(name).split(' ').map(soundOf);
  expect(sounds(other)).toEqual(sounds(latin));
});

test('names with a birth year, or a number, identify a person, but names without either do not', () => {
  const identifying = (of: Parameters<typeof searchCompounds>[0]): string[] =>
    searchCompounds(of).flatMap((compound) => (compound.identifying ? [compound.text] : []));
  expect(identifying({ names: identity.names })).toEqual([]);
  // Three word pairs, two pairs with a joined word, and the number. The full birth date adds the whole name as one word and three loose
  // pairs.
  expect(identifying(identity)).toHaveLength(10);
  expect(identifying({ ...identity, birthDate: '1990', numbers: [] })).toEqual(identifying({ ...identity, numbers: [] }).slice(0, -4));
  expect(identifying({ numbers: [{ kind: 'file', number: '17' }] })).toEqual([]);
});

test.each([
  ['Abdul Rahman Khan', 'Abdulrahman Khan', true],
  ['Abd al-Rahman Ali Khan', 'Khan Abdelrahman', true],
  ['Abdul Rahman Al Masri', 'Abdulrahman Almasri', true],
  ['Abdul Karim Abdul Rahman', 'Abdulkarim Abdulrahman', true],
  ['Abdul Rahman', 'Abdulrahman', true],
  ['Mary-Jane Smith', 'Maryjane Smith', true],
  ['Ana Maria Rosa Teresa Lopez de la Cruz', 'Anamaria Delacruz', true],
  ['عبد الرحمن خالد', 'Abdulrahman Khaled', true],
  ['Ольга Кузнецова', 'Olga Kuznetsova', true],
  ['ОЛЬГА ХАРЧЕНКО', 'Olha Kharchenko', true],
  ['Христина Цветкова', 'Hristina Tsvetkova', true],
  ['Снежана Јовановић', 'Snežana Jovanović', true],
  ['Olena \u0420etrova', 'Olena Petrova', true],
  ['Olena Petro\u03bda', 'Olena Petrova', true],
  ['Ольга Пет\u0070ова', 'Olha Petrova', true],
  ['ⴰⵎⵉⵏⴰ ⵜⴰⵣⵉ', 'ⵜⴰⵣⵉ, ⴰⵎⵉⵏⴰ', true],
  ['𞤀𞤥𞤭𞤲𞤢 𞤄𞤢𞤪𞤭', '𞤢𞤥𞤭𞤲𞤢 𞤦𞤢𞥄𞤪𞤭', true],
  ['ߊߡߌߣߊ', 'ߊߡߌߣߊ', true],
  ['ᲜᲘᲜᲝ ᲑᲔᲠᲘᲫᲔ', 'ნინო ბერიძე', true],
  ['Olena Peⵜtrova', 'Olena Petrova', true],
  ['Sukarno \u3164', 'Sukarno', true],
  ['ⴰⵎⵉⵏⴰ ⵜⴰⵣⵉ', 'ⴼⴰⵟⵎⴰ ⵜⴰⵣⵉ', false],
  ['Olga Petrova', 'Olha Retrova', false],
  ['Abdul Rahman Khan', 'Abdulrahman Malik', false],
  ['Abdul Rahman Khan', 'Abdulrahman', false],
  ['Abdul Rahman Khan', 'Abdulkarim Khan', false],
])('with joined or split words, or in another script, %s matches %s: %s', (one, other, isSame) => {
  const of = (full: string) => searchCompounds({ names: [{ full }], birthDate: '1990-02-03' });
  const meets = of(one).some(({ text, identifying }) => identifying && of(other).some((each) => each.text === text));
  const isFound = (query: string, full: string) => of(full).some(({ text }) => queryCompounds(query).includes(text));
  expect([meets, isFound(one, other), isFound(other, one)]).toEqual([isSame, isSame, isSame]);
});

test.each([
  ['Olga Petrova', 'Olha Petrova', true],
  ['Oleg Kharchenko', 'Oleh Harchenko', true],
  ['Fatima Noor', 'Nur Fatimah', true],
  ['Olga Ivanova', 'Olha Maria Iwanowa', true],
  ['Ольга Шевченко', 'Olga Schewtschenko', true],
  ['Aisha Rashid', 'Aicha Rachid', true],
  ['Aminah', 'Amina', true],
  ['Amina Aminah', 'Aminah', true],
  ['Olga Petrova', 'Olena Petrova', false],
  ['Fatima Noor', 'Fatiha Noor', false],
])('in another language’s spelling, %s matches %s: %s, by full birth date but never by year alone', (one, other, isSame) => {
  const of = (full: string, birthDate: string) =>
    searchCompounds({ names: [{ full }], birthDate }).flatMap(({ text, identifying }) => (identifying ? [text] : []));
  const meets = (birthDate: string): boolean => of(one, '1990-02-03').some((text) => of(other, birthDate).includes(text));
  expect([meets('1990-02-03'), meets('1990-02-04'), meets('1990')]).toEqual([isSame, false, false]);
});

test('a single name identifies a person with the full birth date, and is tentative with only the birth year', () => {
  for (const full of ['Sukarno', 'Mohammed Muhammad']) {
    // Two words also count as a single name when they are joined.
    const each = (text: RegExp): unknown[] => full.split(' ').map(() => expect.stringMatching(text) as unknown);
    const of = (birthDate?: string) => searchCompounds({ names: [{ full }], ...(birthDate === undefined ? {} : { birthDate }) });
    const texts = (kind: 'identifying' | 'tentative', birthDate?: string) =>
      of(birthDate).flatMap((one) => (one[kind] && !/^(whole|part):/.test(one.text) ? [one.text] : []));
    expect([texts('identifying', '1990-02-03'), texts('tentative', '1990-02-03')]).toEqual([
      [...each(/^born:\S+:1990-02-03$/), expect.stringMatching(/^like:/)],
      [],
    ]);
    expect([texts('identifying', '1990'), texts('tentative', '1990')]).toEqual([[], each(/^born:\S+:1990$/)]);
    expect([texts('identifying'), texts('tentative')]).toEqual([[], each(/^name:\S+$/)]);
    expect(queryCompounds(full).every((compound) => of('1990').some(({ text }) => text === compound))).toBe(true);
  }
});

test('a name without a birth year tentatively matches everybody with that name', () => {
  const undated = (of: Parameters<typeof searchCompounds>[0]): string[] =>
    searchCompounds(of).flatMap((compound) => (compound.tentative && compound.text.startsWith('name:') ? [compound.text] : []));
  const { birthDate: _, ...withoutBirthDate } = identity;
  expect(undated(identity)).toEqual([]);
  expect(undated(withoutBirthDate)).toEqual(found.filter((text) => text.startsWith('name:')));
});

test('long names, other names or many numbers do not push a name out of the index', () => {
  const known = searchCompounds({ names: [{ given: 'Maria', family: 'Ferreira' }], birthDate: '1990' }).filter((one) => one.identifying);
  const padded = searchCompounds({
    names: [
      ...Array.from({ length: 9 }, (_, n) => ({
        kind: 'known-as' as const,
        full: `Alba Bruna Carla Dora Elfa Gerda Z${'bcdfghklm'.charAt(n)}t`,
      })),
      { given: 'Maria da Conceição Aparecida de Jesus', family: 'Silva dos Santos Ferreira' },
    ],
    numbers: Array.from({ length: 20 }, (_, n) => ({ kind: 'file', number: String(10_000 + n) })),
    documents: Array.from({ length: 20 }, (_, n) => ({ kind: 'file', number: String(20_000 + n) })),
    birthDate: '1990-02-03',
  });
  expect(padded).toEqual(expect.arrayContaining(known));
  expect(searchCompounds({ names: [{ given: 'Maria', family: 'Ferreira2' }], birthDate: '1990' })).toEqual(expect.arrayContaining(known));
});

test.each(['KB 123456', 'KV123456'])('a number with a Cyrillic series matches %s', (latin) => {
  const of = (number: string) => searchCompounds({ documents: [{ kind: 'passport', number }] });
  expect(of('КВ 123456')).toEqual(expect.arrayContaining(of(latin)));
});

test.each(['unknown', 'not known', '000000'])('%j in place of a number does not identify a person', (number) => {
  expect(searchCompounds({ numbers: [{ kind: 'national', number }] }).filter(({ identifying }) => identifying)).toEqual([]);
});
