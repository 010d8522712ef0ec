import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import { isSmallCorrection, keepsPerson } from './small-correction.js';

const TODAY = '2027-01-03';
const person = (given: string, birthDate: string, number = 'AB 123456'): Identity => ({
  names: [{ given, family: 'Invented' }],
  birthDate,
  numbers: [{ kind: 'passport', number }],
});
const onFile = person('Natakia', '1995-05-11');

test.each([
  ['a wrong letter', person('Natalia', '1995-05-11'), true],
  ['a wrong day', person('Natakia', '1995-05-17'), true],
  ['day and month swapped', person('Natakia', '1995-11-05'), true],
  ['another given name', person('Svetlana', '1995-05-11'), false],
  ['another birth date', person('Natakia', '1983-07-24'), false],
  ['another passport', person('Natalia', '1995-05-11', 'AB 123457'), false],
  ['no passport', { ...person('Natalia', '1995-05-11'), numbers: [] }, false],
])('%s', (_, corrected, isSmall) => {
  expect(isSmallCorrection(onFile, corrected, TODAY)).toBe(isSmall);
});

test('crossing the age of 18 is never a small correction', () => {
  expect(isSmallCorrection(person('Natalia', '2009-01-04'), person('Natalia', '2009-01-02'), TODAY)).toBe(false);
  expect(isSmallCorrection(person('Natalia', '2009-01-02'), person('Natalia', '2009-01-04'), TODAY)).toBe(false);
});

test('a series of small corrections cannot turn an identity into another person', () => {
  const [second, third] = [person('Natasha', '1995-05-11'), person('Matasha', '1995-05-11')];
  expect(isSmallCorrection(second, third, TODAY)).toBe(true);
  expect(isSmallCorrection(second, third, TODAY, { names: onFile.names ?? [] })).toBe(false);
});

test.each([
  ['the real birthday of that year', '1995-01-01', person('Natalia', '1995-11-23'), true],
  ['a known child’s real birthday', '2012-01-01', person('Natalia', '2012-11-23'), true],
  ['a birthday of another year', '1995-01-01', person('Natalia', '1996-11-23'), false],
  ['a birthday that makes the person a child', '2009-01-01', person('Natalia', '2009-11-23'), false],
  ['a birthday with another passport', '1995-01-01', person('Natalia', '1995-11-23', 'CD 654321'), false],
])('1 January is replaced by %s', (_, placeholder, corrected, isSmall) => {
  expect(isSmallCorrection(person('Natalia', placeholder), corrected, TODAY)).toBe(isSmall);
});

test.each([
  ['one digit', 'Natalia', '1995-05-17', true],
  ['day and month swapped', 'Natalia', '1995-11-05', true],
  ['two digits', 'Natalia', '1996-05-17', false],
  ['a generation', 'Natalia', '1965-05-11', false],
  ['one digit and the name', 'Natasha', '1995-05-17', false],
])('without a document, a birth date that differs by %s keeps the person, or not, and is never small', (_, given, birthDate, keeps) => {
  const [before, after] = [person('Natalia', '1995-05-11'), person(given, birthDate)].map((each) => ({ ...each, numbers: [] }));
  expect([keepsPerson(before, after, TODAY), isSmallCorrection(before, after, TODAY)]).toEqual([keeps, false]);
});
