import { withFailedCheck } from './failed-check.js';

test.each([
  ['G-11 SG-23', 'wish-withdrawn'],
  ['G-11 SG-29', 'check-failed SG-29'],
  ['G-11 look-failed SG-23', 'look-failed SG-23'],
  ['G-04 SG-23', 'G-04 SG-23'],
])('a suspension for %s is worded as %s', (causes, worded) => {
  expect(withFailedCheck(causes.split(' '))).toEqual(worded.split(' '));
});
