import { allocateClaim } from './claim-allocation.js';

// prettier-ignore
test.each([
  ['a refund before the claim lowers it', [[300, 0], [-100, 0]], 1_000, [200]],
  ['a refund after the claim is credited', [[300, 300], [-100, 0]], 700, [-100]],
  ['a credited refund is not credited again', [[300, 300], [-100, -100]], 800, []],
  ['a refund is credited only as far as the payment was claimed', [[300, 250], [-100, 0]], 0, [-50]],
  ['a refund is offset against a later payment', [[300, 300], [-100, 0], [150, 0]], 700, [50]],
  ['the ceiling cuts the newest payment', [[300, 0], [200, 0]], 400, [300, 100]],
])('%s', (_, amounts, left, expected) => {
  const payments = amounts.map(([amount = 0, claimed = 0], at) => ({ paymentId: `${at}`, lineId: 'rent', amount, claimed, isEligible: true }));
  expect(allocateClaim(payments, left).items.map(({ amount }) => amount)).toEqual(expected);
});
