import { isVoluntaryReturnWithdrawn } from './withdrawn-voluntary-return.js';

test.each([
  ['withdrawn', 'assisted-voluntary', 'safeguard', null, true],
  ['given', 'assisted-voluntary', 'safeguard', null, false],
  ['withdrawn', 'forced', 'safeguard', null, false],
  ['withdrawn', 'voluntary', 'halted', null, false],
  ['withdrawn', 'voluntary', 'safeguard', 'adverse', false],
])(
  'with consent %s, return %s, turn %s and bar %s, the withdrawal takes priority: %s',
  (consentStatus, returnBasis, about, bar, expected) => {
    expect(isVoluntaryReturnWithdrawn({ facts: { consentStatus, returnBasis }, turn: { about }, openSafeguards: [{ bar }] } as never)).toBe(
      expected,
    );
  },
);
