import { caseNumberDigits, caseNumberOf, caseRefEndings } from './case-number.js';

test.each([
  ['019b83f0-5a1c-7e42-9c3d-ab0000000001', 'R-0000-0000-0001'],
  ['019b83f0-5a1c-7e42-9c3d-ab1cbe991a14', 'R-1234-5678-9012'],
  ['019b83f0-5a1c-7e42-9c3d-abffffffffff', 'R-0995-1162-7775'],
])('the case %s has the number %s', (caseRef, number) => {
  expect(caseNumberOf(caseRef)).toBe(number);
  expect(caseRefEndings(caseNumberDigits(number)!)).toContain(caseRef.slice(-10));
});

test.each([
  'R-1234-5678-9012',
  'r 1234 5678 9012',
  '123456789012',
  'No. R-1234-5678-9012.',
  '(\u200fN-1234-5678-9012)',
  '\u2066R–1234–5678–9012\u2069 ',
])('reads %j as a case number', (text) => {
  expect(caseNumberDigits(text)).toBe('123456789012');
});

test.each(['R-1234-5678', 'R-1234-5678-9012 of 2027', '1234567890123', ''])('does not read %j as a case number', (text) => {
  expect(caseNumberDigits(text)).toBeNull();
});
