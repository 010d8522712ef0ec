import { nextAction } from './next-action.js';

const now = Date.parse('2027-03-01T09:00:00Z');
const departurePreview = {
  obstacles: [{ guard: 'G-11', code: 'fitness' }],
  lastLooks: [{ outcome: null }],
  journeys: [{ departsAt: '2027-03-03T09:00:00Z' }],
};
const travel = { journeys: [{ answer: null, unacceptedLegs: [] }], objection: { endsAt: '2027-03-02T00:00:00Z' }, toCall: [] };
const receiver = (answer: string | null) => ({ journeys: [{ answer, unacceptedLegs: [0] }] });

test.each([
  ['nothing unusual', {}, false, 'checks'],
  ['dates inside the objection period', { toCall: [{}] }, true, 'dates'],
  ['a flight inside the objection period', { objection: { endsAt: '2027-03-04T00:00:00Z' }, toCall: [{}] }, false, 'rebook'],
  ['another receiver without a reason', receiver(null), false, 'rebook'],
  ['a refused receiver', receiver('refused'), false, 'rebook'],
  ['a receiver for a partner without an account to accept', { ...receiver('awaited'), toCall: [{}] }, false, 'call'],
])('chooses the next action given %s', (_, differences, isTooEarly, step) => {
  expect(nextAction({ prospect: departurePreview, travel: { ...travel, ...differences }, isTooEarly, now } as never).step).toBe(step);
});
