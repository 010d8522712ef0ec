import { parseAmount, parseNumber, toAmountInput } from './amounts.js';

test.each([
  ['en', 'EUR', '1,200.50', 120_050],
  ['en', 'EUR', '1,200', 120_000],
  ['en', 'EUR', '1.15', 115],
  ['en', 'EUR', '12,5', 1250],
  ['de', 'EUR', '1.200', 120_000],
  ['de', 'EUR', '1.200,50 €', 120_050],
  ['de', 'EUR', '1.200,-', 120_000],
  ['es', 'EUR', '1.200', 120_000],
  ['tr', 'TRY', '1.234.567,89', 123_456_789],
  ['fr', 'EUR', '1\u202f200,5', 120_050],
  ['uk', 'UAH', ' 19.99 ', 1999],
  ['ar', 'EGP', '١٬٢٠٠٫٥٠', 120_050],
  ['en', 'JPY', '1200.00', 1200],
  ['en', 'KWD', '1.250', 1250],
  ['fr', 'TND', '1,250', 1250],
])('%s: %s %s is read exactly', (language, currency, input, amount) => {
  expect(parseAmount(input, currency, language)).toBe(amount);
  expect(parseAmount(toAmountInput(amount, currency, language), currency, language)).toBe(amount);
});

test.each([
  ['en', 'EUR', '1.200'],
  ['de', 'EUR', '1,200'],
  ['de', 'USD', '12 €'],
  ['fr', 'EUR', '1,200'],
  ['fr', 'TND', '1.250'],
  ['en', 'EUR', '0.005'],
  ['en', 'JPY', '12.5'],
  ['en', 'EUR', '1,20,0'],
  ['en', 'EUR', '12 50'],
  ['en', 'EUR', '-5'],
  ['en', 'EUR', '1e3'],
  ['en', 'EUR', '99999999999999999'],
])('%s: %s %s is refused, not guessed or rounded', (language, currency, input) => {
  expect(parseAmount(input, currency, language)).toBeUndefined();
});

test('a whole number keeps its thousands, and has no decimals', () => {
  expect(['2.000', '2.000,-', '2,5'].map((input) => parseNumber(input, 0, 'de'))).toEqual([2000, 2000, undefined]);
});
