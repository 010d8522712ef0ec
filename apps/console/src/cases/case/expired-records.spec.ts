import { expiredRecordsOf } from './expired-records.js';

test.each([
  [
    ['G-02', 'SV-01', 'G-07', 'EV-11', 'EV-17'],
    ['EV-11', 'EV-17'],
  ],
  [['G-02'], []],
  [['G-02', 'another-partner', 'EV-11'], []],
])('a case that awaits its review with %j has the expired records %j', (codes, expired) => {
  expect(expiredRecordsOf({ about: 'review', codes })).toEqual(expired);
});
