import { exampleDay, withYearFirst } from './typed-day.js';

test.each([
  ['30.04.1998', '1998-04-30'],
  [' 3. 4. 1998 ', '1998-04-03'],
  ['4.1998', '1998-04'],
  ...['1998-04-30', '1998', '03/04/1998', '03.04.98', ''].map((text) => [text, text]),
])('"%s" is sent as "%s"', (typed, sent) => {
  expect(withYearFirst(typed)).toBe(sent);
});

test('the example has dots only in a language that writes dates with dots', () => {
  expect(['de', 'en', 'fr'].map((language) => exampleDay('1998-04-30', language))).toEqual(['30.04.1998', '1998-04-30', '1998-04-30']);
});
