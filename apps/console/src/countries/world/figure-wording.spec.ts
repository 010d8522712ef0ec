import { readFileSync } from 'node:fs';
import { formatsOf } from '../../shared/ui/format.js';
import { figureWording } from './figure-wording.js';

const english: Record<string, string> = JSON.parse(readFileSync(new URL('strings/en.json', import.meta.url), 'utf8'));
const wording = figureWording({
  text: (key, values = {}) => english[key]?.replace(/{{(\w+)}}/g, (_, name: string) => values[name] ?? ''),
  format: formatsOf('en'),
  answerOf: (answer) => answer,
});

test.each([
  ['travel-warning-uk', 'avoid-all-travel-to-parts', 'Avoid all travel to some areas'],
  ['travel-warning-ca', 0, 'Take normal precautions'],
  ['travel-warning-ca', 2, 'Avoid non-essential travel'],
  ['travel-warning-us', 2, 'Exercise increased caution'],
  ['inform-access-to-health-care', 9, '9 of 10'],
  ['wgi-rule-of-law', 29.97, '29.9 of 100'],
  ['gender-inequality-index', 0.677, '0.677 of 1'],
  ['ucdp-deaths', 3200, '3,200'],
  ['tip-tier', '2 Watch List', '2 Watch List'],
])('words %s at %s', (indicator, value, expected) => {
  expect(wording.value({ indicator, value })).toBe(expected);
});

test('names the missing treaties beside their count, and not in the edition', () => {
  const edition = '2027-01-05, not a party to cat';
  expect(wording.value({ indicator: 'missing-treaties', value: 1, edition })).toBe('1 (Convention against Torture)');
  expect(wording.edition(edition)).toBe('5 Jan 2027');
});

test.each([
  ['12 months to 2025-03-31', '12 months to 31 Mar 2025'],
  ['release of 2025-08-31', 'As of 31 Aug 2025'],
  ['2025', '2025'],
  ['as of 2025-13-45', 'As of 2025-13-45'],
])('words the period %s', (period, expected) => {
  expect(wording.period(period)).toBe(expected);
});
