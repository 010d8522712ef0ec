import { expiringChecks } from './expiring-checks.js';

const destination = (country: string, openReturns: number, days: object) => ({
  ...{ country, openReturns, transitReturns: 0 },
  checks: Object.entries(days).map(([check, staleOn]) => ({ check, staleOn })),
});

test('groups checks that expire within 60 days by expiry date, and marks destinations with open returns', () => {
  const destinations = [
    destination('MD', 5, { conflict: '2027-03-05', disasters: '2027-03-02', treaties: '2027-03-06' }),
    destination('RO', 0, { conflict: '2027-03-02', disasters: '2027-01-04', treaties: null }),
  ];
  expect(expiringChecks(destinations, '2027-01-04')).toEqual([
    { on: '2027-03-02', checks: ['disasters', 'conflict'], countries: ['MD', 'RO'], withReturns: ['MD'] },
    { on: '2027-03-05', checks: ['conflict'], countries: ['MD'], withReturns: ['MD'] },
  ]);
});
