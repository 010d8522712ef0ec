import { departureStep, stepOf } from './next-step.js';

const PENDING_BAR = { standing: 'pending', bar: 'pending' };
const FINDING = { standing: 'adverse', bar: null };
const GAP = { standing: 'unanswered', bar: null };

test.each([
  ['safeguard', [GAP], true, 'task'],
  ['safeguard', [GAP], false, 'review'],
  ['safeguard', [FINDING], true, 'task'],
  ['safeguard', [FINDING], false, 'adverse'],
  ['safeguard', [PENDING_BAR], true, 'task'],
  ['safeguard', [PENDING_BAR], false, 'outcome'],
  ['halted', [GAP], true, 'stop'],
  ['support', [], true, 'task'],
  ['support', [], false, 'support'],
  ['decision', [], true, 'check'],
])('turn %s with open safeguards %j and unfinished task %s leads to %s', (about, openSafeguards, hasTask, step) => {
  expect(stepOf({ turn: { about }, openSafeguards } as never, hasTask)).toBe(step);
});

const NOW = Date.parse('2027-03-01T09:00:00Z');
const [AHEAD, LEFT] = [[{ departsAt: '2027-03-03T09:00:00Z' }], [{ departsAt: '2027-03-01T08:00:00Z' }]];

test.each([
  [['G-11 fitness', 'G-12 not-told', 'case no-journey'], [], [], 'notify', 'not-told'],
  [['G-11 fitness', 'G-12 T-08', 'case no-journey'], [], [], 'plan', 'no-journey'],
  [['G-11 fitness', 'G-12 T-08', 'case outside-window', 'case not-the-journey-planned'], [], AHEAD, 'journey', 'checks-later'],
  [['G-11 fitness', 'G-11 arrival-hour'], [], AHEAD, 'journey', 'arrival-hour'],
  [['G-11 fitness'], [{ outcome: null }], AHEAD, 'checks', 'checks-due'],
  [['case not-the-journey-planned'], [{ outcome: 'holds' }], AHEAD, 'journey', 'day-of-travel'],
  [['G-11 fitness'], [{ outcome: null }], LEFT, 'journey', 'has-left'],
  [[], [{ outcome: 'holds' }], AHEAD, 'depart', 'cleared'],
])('chooses the next step after approval when the blocking conditions are %j', (codes, lastLooks, journeys, step, because) => {
  const obstacles = codes.map((each) => ({ guard: each.split(' ')[0], code: each.split(' ')[1] }));
  expect(departureStep({ obstacles, lastLooks, journeys } as never, NOW)).toEqual({ step, because });
});
