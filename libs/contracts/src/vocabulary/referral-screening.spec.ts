import { screeningResult } from './referral-screening.js';

const yes = (...indicators: string[]) => Object.fromEntries(indicators.map((indicator) => [indicator, 'yes']));
const EXPLOITED = ['excessive-hours', 'little-pay'];

test.each([
  ['two strong', ['documents-taken', 'confinement'], 'strong-signs'],
  ['one strong and one weak', ['deceived-about-work', 'deceived-about-schooling'], 'strong-signs'],
  ['three medium', ['threats', 'wages-withheld', 'forced-tasks'], 'strong-signs'],
  ['two medium and one weak', ['poverty', 'family-hardship', 'beliefs-abused'], 'strong-signs'],
  ['one strong', ['confinement'], 'some-signs'],
  ['two medium', ['poverty', 'family-hardship'], 'some-signs'],
  ['indicators of different dimensions', ['confinement', 'poverty', 'dependency'], 'some-signs'],
])('exploitation with %s: %j gives %s', (_, others, expected) => {
  expect(screeningResult(yes(...EXPLOITED, ...others), 'adult')).toBe(expected);
});

test('strong signs require exploitation for an adult, but only one indicator of exploitation for a child', () => {
  expect(screeningResult(yes('documents-taken', 'confinement', 'deceived-about-work', 'deceived-about-pay'), 'adult')).toBe('some-signs');
  expect((['adult', 'child', 'in-doubt'] as const).map((age) => screeningResult(yes('schooling-denied'), age))).toEqual([
    'some-signs',
    'strong-signs',
    'strong-signs',
  ]);
  expect(screeningResult({ confinement: 'no', threats: 'unknown' }, 'child')).toBe('none-recorded');
});
