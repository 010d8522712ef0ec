import { findingOf } from './finding.js';

test.each([
  ['arrival-confirmed', { condition: 'safe' }, undefined],
  ['arrival-confirmed', { condition: 'concern' }, 'concern'],
  ['arrival-missed', { cause: 'not-met' }, 'not-met'],
  ['arrival-missed', { cause: 'not-met', condition: 'concern' }, 'concern'],
  ['arrival-missed', { cause: 'met-unawaited' }, 'met-unawaited'],
  ['arrival-missed', { cause: 'no-answer' }, 'no-answer'],
  ['arrival-confirmed', { condition: 'concern', somebodyMissing: true }, 'somebody-missing'],
  ['arrival-follow-up', { adverse: false, notReached: false }, undefined],
  ['arrival-follow-up', { adverse: true }, 'adverse'],
  ['arrival-follow-up', { adverse: true, notReached: true }, 'not-reached'],
  ['arrival-follow-up', { adverse: true, notReached: true, signsOfDanger: true }, 'feared'],
  ['record-evidence', { adverse: true }, undefined],
])('a history entry %s with %j reports the finding %s', (kind, changed, found) => {
  expect(findingOf({ kind, changed })).toBe(found);
});
