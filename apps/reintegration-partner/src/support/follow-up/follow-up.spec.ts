import { loadCatalogue } from '../../catalogue/catalogue.loader.js';
import { followUpPlan, reportableFrom } from './due-dates.js';
import { contradiction, isAdverse } from './follow-up-findings.js';

const { timers } = loadCatalogue();
const days = (plan: ReturnType<typeof followUpPlan>) => plan.map((each) => [each.month, each.dueAt.toISOString().slice(0, 10)]);

test('plans follow-ups after 1, 3, 6 and 12 months (T-11)', () => {
  expect(days(followUpPlan(new Date('2027-01-31T10:00:00Z'), false, timers))).toEqual([
    [1, '2027-02-28'],
    [3, '2027-04-30'],
    [6, '2027-07-31'],
    [12, '2028-01-31'],
  ]);
});

test('adds visits after 7 days and 2 months for children and high or critical risk, in date order (T-11)', () => {
  const plan = followUpPlan(new Date('2027-01-10T10:00:00Z'), true, timers);
  expect(days(plan).slice(0, 4)).toEqual([
    [0, '2027-01-17'],
    [1, '2027-02-10'],
    [0, '2027-03-10'],
    [3, '2027-04-10'],
  ]);
  expect(plan.map((each) => each.position)).toEqual([1, 2, 3, 4, 5, 6]);
});

test('no visit can be reported before the previous one was due', () => {
  const plan = followUpPlan(new Date('2027-01-10T10:00:00Z'), true, timers);
  const from = plan.map((each) => reportableFrom(each).toISOString().slice(0, 10));
  expect(from).toEqual(['2027-01-14', '2027-01-31', '2027-03-07', '2027-03-11', '2027-06-08', '2027-12-09']);
});

test('a visit is overdue ten days after it was due (T-12)', () => {
  const [first] = followUpPlan(new Date('2027-01-10T10:00:00Z'), false, timers);
  expect(first?.overdueAt.toISOString()).toBe('2027-02-20T10:00:00.000Z');
});

test.each([
  [{ contact: 'call', safety: 'safe', retrafficking: 'none' }, false],
  [{ contact: 'call', safety: 'unknown', retrafficking: 'none' }, true],
  [{ contact: 'call', safety: 'threatened', retrafficking: 'none' }, true],
  [{ contact: 'call', safety: 'safe', retrafficking: 'suspected' }, true],
  [{ contact: 'call', safety: 'safe', retrafficking: 'unknown' }, true],
  [{ contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' }, true],
] as const)('%j is adverse: %s', (findings, expected) => {
  expect(isAdverse(findings)).toBe(expected);
});

test('a person who was not reached cannot be reported as safe', () => {
  expect(contradiction({ contact: 'not-reached', safety: 'safe', retrafficking: 'none' })).toMatch(/not-reached/);
});

test('a person who was not reached cannot be reported as asking to end the visits', () => {
  const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' } as const;
  expect(contradiction(silence)).toBeNull();
  expect(contradiction({ ...silence, wish: 'stop' })).toMatch(/wish/);
});
