import { listStepOf } from './list-step.js';

const blocked = { state: 'blocked', reasons: ['SG-01'], turnOf: 'officer', turnAbout: 'safeguard', travelStep: null, statedBars: [] };
const review = (standing: string) => ({ revision: 1, safeguards: { open: [{ code: 'SG-01', effect: 'absolute-bar', standing }] } });
const task = (id: string, status: string, owner = 'officer') => ({ id, status, owner });
const LEFT = [task('identity', 'done'), task('region', 'not-started', 'analyst'), task('health', 'in-progress')];
const WAITING = { state: 'awaiting-support', turnOf: 'partner-coordinator', turnAbout: null };

test.each([
  ['an unanswered bar leads to the first task that can be started', {}, 'unanswered', LEFT, 'task health'],
  ['an adverse bar comes before every task', {}, 'adverse', LEFT, 'refuse'],
  ['a pending bar is named once no task is left', { statedBars: ['SG-20'] }, 'pending', [], 'legal-bar'],
  ['a stop comes before a bar', { turnAbout: 'halted' }, 'adverse', LEFT, 'stop'],
  ['a senior review is no task for an officer', {}, 'pending', [task('senior-review', 'not-started', 'senior-officer')], 'safeguards'],
  ['an open task comes before waiting for a partner', WAITING, 'unanswered', LEFT, 'task health'],
  ['without a task the officer waits for the partner', WAITING, 'unanswered', [], 'wait'],
  ['a protection check is waited for', { turnOf: 'identifier', turnAbout: null, reasons: ['G-08'] }, 'unanswered', LEFT, 'wait'],
  ['an approved return names its travel step', { state: 'approved', turnAbout: 'approved', travelStep: 'notify' }, 'pending', [], 'notify'],
  ['a draft is still to be registered', { state: 'draft', turnAbout: null }, 'pending', [], 'register'],
  ['a closed case needs nothing', { state: 'closed', turnOf: 'nobody', turnAbout: null }, 'adverse', LEFT, 'none'],
])('%s', (_, turn, standing, tasks, expected) => {
  const { action, task: id } = listStepOf({ ...blocked, ...turn } as never, { review: review(standing), tasks } as never, ['officer']);
  expect([action, id].join(' ').trim()).toBe(expected);
});

test('a task step lists the pending legal bars that the return must wait for', () => {
  const step = listStepOf({ ...blocked, statedBars: ['SG-20'] } as never, { review: review('pending'), tasks: LEFT } as never, ['officer']);
  expect(step).toEqual({ action: 'task', task: 'health', awaitedBars: ['SG-20'] });
});
