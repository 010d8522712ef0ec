import { isWishWithdrawn } from './withdrawn-wish.js';

test.each([
  ['withdrawn', 'assisted-voluntary', 'safeguard', null, true],
  ['given', 'assisted-voluntary', 'safeguard', null, false],
  ['withdrawn', 'forced', 'safeguard', null, false],
  ['withdrawn', 'voluntary', 'halted', null, false],
  ['withdrawn', 'voluntary', 'safeguard', 'adverse', false],
])('consent %s, return %s, turn %s, bar %s: the withdrawal comes first: %s', (consentStatus, returnBasis, about, bar, expected) => {
  expect(isWishWithdrawn({ facts: { consentStatus, returnBasis }, turn: { about }, openSafeguards: [{ bar }] } as never)).toBe(expected);
});
