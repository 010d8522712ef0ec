import { possibleActions } from './possible-actions.js';

test.each([
  ['departed', false, true],
  ['suspended', true, true],
  ['approved', true, true],
  ['withdrawn', true, true],
  ['suspended', false, false],
  ['approved', false, false],
] as const)('%s, and the server takes a late refusal: %s → a refused entry is offered: %s', (state, lateRefusalPossible, isOffered) => {
  expect(possibleActions({ state, lateRefusalPossible, party: null, facts: {} }, false).includes('entry-refused')).toBe(isOffered);
});
