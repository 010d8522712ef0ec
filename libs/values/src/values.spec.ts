import { COUNTRIES, LANGUAGES } from '@safeguard/contracts';
import * as fc from 'fast-check';
import * as values from './index.js';

describe('dates', () => {
  test.each([
    ...['1991-11-23', '1991/11/23', '1991.11.23', '19911123', '23.11.1991', '23. 11. 1991.', '23/11/1991', '11/23/1991', '23111991'],
    ...['23 Nov 1991', 'November 23rd, 1991', 'Saturday, 23 November 1991', '23-NOV-1991', '23 de noviembre de 1991', '23 Kasım 1991'],
    ...[
      '23 ноября 1991 г.',
      '23.11.1991 р.',
      '23 تشرين الثاني 1991',
      '١٩٩١-١١-٢٣',
      '２３．１１．１９９１',
      '23.11.1991 00:00',
      '1991-11-23T00:00:00Z',
    ],
  ])('%s is 23 November 1991', (text) => {
    expect(values.parseDate(text)).toEqual({ date: '1991-11-23' });
  });

  test.each([
    ...['2001', '2001-00-00', '00.00.2001', 'xx.xx.2001', '??/??/2001'].map((text) => [text, '2001']),
    ...['2001-04', '04/2001', '00.04.2001', 'April 2001', 'avr. 2001'].map((text) => [text, '2001-04']),
  ])('%s is the partial date %s', (text, date) => {
    expect(values.parseDate(text)).toEqual({ date });
  });

  test.each([
    '31.02.2001',
    '2005-01-01 or 2010-01-01',
    'about 1990',
    '1990?',
    '3 Apr',
    'Apr 03',
    '36122',
    '23.11.91',
    '1.2.3.2001',
    'Ana',
    '',
  ])('%j is not a date', (text) => {
    expect(values.parseDate(text)).toEqual({ problem: 'not-a-date' });
  });

  test('a date that is valid with day or month first is ambiguous, unless its column or the user determines the order', () => {
    expect(values.parseDate('03.04.1998')).toEqual({ problem: 'ambiguous' });
    expect(values.parseDate('04.04.1998')).toEqual({ date: '1998-04-04' });
    expect(values.parseDate('03/04/1998', { order: 'month-first' })).toEqual({ date: '1998-03-04' });
    expect(values.dateOrderOf(['03.04.1998', '1998-12-31', '23.11.1991'])).toBe('day-first');
    expect(values.dateOrderOf(['03.04.1998', '1998-12-31'])).toBeUndefined();
    expect(values.dateOrderOf(['23/11/1991', '11/23/1991'])).toBeUndefined();
  });

  test('reports what it had to assume', () => {
    expect(values.parseDate('23.11.91', { latestYear: 2027 })).toEqual({ date: '1991-11-23', assumed: 'century' });
    expect(values.parseDate('23-Nov-09', { latestYear: 2027 })).toEqual({ date: '2009-11-23', assumed: 'century' });
    expect(values.parseDate('36122', { serialNumbers: true })).toEqual({ date: '1998-11-23', assumed: 'serial-number' });
    expect(values.parseDate('1998-04-02T22:00:00.000Z')).toEqual({ date: '1998-04-02', assumed: 'time-zone' });
  });

  test('reads every day as CLDR writes it in every input language', async () => {
    const day = fc.date({ min: new Date('1920-01-01'), max: new Date('2090-01-01'), noInvalidDate: true });
    const isReadBack = (date: Date, locale: string, dateStyle: 'medium' | 'long'): void => {
      const text = new Intl.DateTimeFormat(locale, { dateStyle, timeZone: 'UTC' }).format(date);
      expect([text, values.parseDate(text, { order: 'day-first' })]).toEqual([text, { date: date.toISOString().slice(0, 10) }]);
    };
    await fc.assert(fc.property(day, fc.constantFrom(...LANGUAGES), fc.constantFrom('medium', 'long'), isReadBack), {
      numRuns: 400,
    });
  });
});

test('the decimal mark is decided by the column', () => {
  expect([['41,37', '1.234'], ['1.234', '0.5'], ['1.234'], ['12']].map(values.decimalMarkOf)).toEqual([
    'comma',
    'point',
    undefined,
    'point',
  ]);
  expect(['1.234,5', '1\u202f234,5', '١٢٣٤٫٥', '1,2345E+03'].map((text) => values.parseNumber(text, 'comma'))).toEqual(
    Array(4).fill(1234.5),
  );
  expect(values.decimalMarkOf(['4.137E+01'])).toBe('point');
  expect(['12.0', '2,026', '1.000', '1.5'].map(values.parseWholeNumber)).toEqual([12, 2026, undefined, undefined]);
});

test('parses yes and no in several languages, and rejects unclear values', () => {
  for (const text of ['Yes', 'TRUE', 'ja.', 'Sí', 'Да', 'نعم', 'x', '✓', '1.0'])
    expect([text, values.parseYesNo(text)]).toEqual([text, true]);
  for (const text of ['NO', 'Nein', 'HAYIR', 'ні', '0']) expect([text, values.parseYesNo(text)]).toEqual([text, false]);
  for (const text of ['no?', 'maybe', '10', '-1']) expect([text, values.parseYesNo(text)]).toEqual([text, undefined]);
});

test('parses gender from words and letters in several languages', () => {
  expect(['Female', 'W', 'жен.', 'Männlich', 'divers', 'F?'].map(values.parseGender)).toEqual([
    ...['feminine', 'feminine', 'feminine', 'masculine', 'non-conforming', undefined],
  ]);
  expect(values.genderLetters(['H', 'M'])).toEqual({ h: 'masculine', m: 'feminine' });
  expect(values.genderLetters(['F', 'M'])).toEqual({});
});

test('a name or a country code is never read as "not known"', () => {
  for (const text of ['n/a', 'Unknown', 'k. A.', '–', '?', 'н/д']) expect([text, values.isNotKnown(text, true)]).toEqual([text, true]);
  for (const text of ['NA', 'Nan', '#N/A', '??????']) expect([text, values.isNotKnown(text, true)]).toEqual([text, false]);
  expect(values.isNotKnown('NA')).toBe(true);
});

describe('countries', () => {
  test.each([
    ...Object.entries({ 'Ivory Coast': 'CI', 'DR Congo': 'CD', 'Congo, Democratic Republic of the': 'CD', 'Congo-Brazzaville': 'CG' }),
    ...Object.entries({ Albanie: 'AL', RUMÄNIEN: 'RO', Україна: 'UA', المغرب: 'MA', 'Moldova (MD)': 'MD', UK: 'GB', mex: 'MX' }),
    ...Object.entries({ Niger: 'NE', Nigeria: 'NG', nigérienne: 'NE', nigériane: 'NG', rumänisch: 'RO', colombiana: 'CO' }),
  ])('%s is %s', (text, country) => {
    expect(values.parseCountry(text)).toBe(country);
  });

  test('ambiguous names, misspelt names and names with a question mark resolve to no single country', () => {
    expect(values.countriesMeant('Congo')).toEqual(['CD', 'CG']);
    for (const text of ['Nigeria?', 'Nigera', 'No', 'Niger (NG)', 'Mali;5'])
      expect([text, values.countriesMeant(text)]).toEqual([text, []]);
  });

  test.each(LANGUAGES)('no name in %s is read as another country', (language) => {
    const names = new Intl.DisplayNames(language, { type: 'region' });
    expect(COUNTRIES.filter(([code]) => !values.countriesMeant(names.of(code)!).includes(code))).toEqual([]);
  });
});

test.each([
  ...Object.entries({ Edo: 'bin', Romanian: 'ro', română: 'ro', Französisch: 'fr', русский: 'ru', Yoruba: 'yo' }),
  ...['Pidgin', 'Naija', 'Pidgin-Englisch', 'Nigerianisches Pidgin', 'pixhin nigerian', 'pcm'].map((name) => [name, 'pcm']),
  ...Object.entries({ RO: 'ro', ron: 'ro', pt_br: 'pt-BR', 'sr-latn': 'sr-Latn', ish: 'ish' }),
])('the language %s is %s', (text, code) => {
  expect(values.parseLanguage(text)).toEqual({ code, isUnlisted: false });
});

test('a country code is not a listed language', () => {
  expect([values.parseLanguage('MD'), values.parseLanguage('Klingonese')]).toEqual([{ code: 'md', isUnlisted: true }, undefined]);
});

test.each([
  ['(+373) 60 000111', [{ number: '+373 60 000111' }]],
  ['+234\u00a0800\u2011000', [{ number: '+234 800-000' }]],
  ['٠٦٩٠٠٠٠١١٣', [{ number: '0690000113' }]],
  ['060 000 111; 060 000 112', [{ number: '060 000 111' }, { number: '060 000 112' }]],
  ['+373 22 000111 ext. 5', [{ number: '+37322000111', extension: '5' }]],
  ['+373 60 000111 (mother)', undefined],
  ['3.736E+10', undefined],
])('the telephone %s', (text, phones) => {
  expect(values.parsePhones(text)).toEqual(phones);
});

test('digits and letters lost in saving a file are detected', () => {
  expect(['2.004E+12', '4.711E+03', '4711.0', '007', '12E5'].map(values.restoreDigits)).toEqual([undefined, '4711', '4711', '007', '12E5']);
  expect(['??????', '?tefan', 'RenÃ©', 'René', 'Åsa', 'Ana?'].map(values.hasLostLetters)).toEqual([true, true, true, false, false, false]);
});
