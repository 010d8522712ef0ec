import { arrow, formatsOf } from './format.js';

/** As somebody sees it: what is isolated is one thing, whatever letters it is in. */
test.each([
  ['en', '\u2068Vienna\u2069 → \u2068Tirana\u2069'],
  ['ar', '\u2068Vienna\u2069 ← \u2068Tirana\u2069'],
])('an arrow leads from one place to the other the way %s is read', (language, said) => {
  expect(arrow('Vienna', 'Tirana', language)).toBe(said);
});

test('a day is a date and a number of days is none, whichever of them a page shows first', () => {
  const [one, other] = [formatsOf('en'), formatsOf('en')];
  expect([one.day('2027-01-15'), one.span(30, 'day')]).toEqual(['Jan 15, 2027', '30 days']);
  expect([other.span(30, 'day'), other.day('2027-01-15')]).toEqual(['30 days', 'Jan 15, 2027']);
});

test('an hour of arrival is that of the place, and names its zone; where that is not known, the zone it is shown in', () => {
  const at = (zone: string | null) => formatsOf('en').zoned('2027-01-15T16:30:00Z', zone);
  expect(at('Asia/Tbilisi')).toMatch(/^Jan 15, 2027.* 8:30\sPM Georgia Standard Time$/);
  for (const unknown of [null, 'Mars/Base']) expect(at(unknown)).toMatch(/:\d\d\s[AP]M \w+/);
});
