import { isWithin, movedTo } from './other-days.js';

const proposed = { from: '2027-04-05', until: '2027-04-11' };
const days = (earliest: string, latest: string) => ({ earliest, latest });

test.each([
  ['nothing was planned', null, days('2027-04-05', '2027-04-11')],
  ['all planned days are later', days('2027-04-20', '2027-04-22'), days('2027-04-05', '2027-04-11')],
  ['all planned days are earlier', days('2027-03-20', '2027-03-22'), days('2027-04-05', '2027-04-11')],
  ['the last planned days are covered', days('2027-04-01', '2027-04-07'), days('2027-04-05', '2027-04-07')],
  ['the first planned days are covered', days('2027-04-10', '2027-04-14'), days('2027-04-10', '2027-04-11')],
  ['they are among those planned', days('2027-04-01', '2027-04-30'), days('2027-04-05', '2027-04-11')],
  ['all planned days are covered', days('2027-04-06', '2027-04-08'), days('2027-04-06', '2027-04-08')],
])('moves a return to the dates that a partner proposes when %s', (_, planned, moved) => {
  expect(movedTo(planned, proposed)).toEqual(moved);
  expect(isWithin(moved, proposed)).toBe(true);
  expect(isWithin(planned, proposed)).toBe(planned?.earliest === moved.earliest && planned.latest === moved.latest);
});

test('keeps the first days of a proposal that is longer than the maximum travel window', () => {
  expect(movedTo(null, { from: '2027-04-01', until: '2027-05-31' })).toEqual(days('2027-04-01', '2027-05-27'));
});
