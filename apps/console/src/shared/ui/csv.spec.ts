import { csvOf } from './csv.js';

test('CSV export uses the separator and decimal mark of the computer’s locale, and escapes text that looks like a formula', () => {
  const rows = [['=1+1', 'a;=2', -1.5]];
  expect(csvOf(rows, 'en-GB')).toBe(`\ufeff"'=1+1","a;=2",-1.5\r\n`);
  expect(csvOf(rows, 'de-DE')).toBe(`\ufeff"'=1+1";"a;=2";-1,5\r\n`);
});
