import type { AlertWrite } from './alert-write.js';
import { withEscalationState } from './escalation-state.js';

const [SOON, LATER] = ['2026-11-27T11:00:00.000Z', '2026-11-27T14:00:00.000Z'];

test.each([
  ['keeps the time that was left', LATER, SOON, SOON],
  ['allows less where what is said now is graver', SOON, LATER, SOON],
  ['needs a new acknowledgement if the earlier one was acknowledged', LATER, null, LATER],
  ['keeps its deadline where what is said now has none', null, LATER, LATER],
])('an alert that is raised again %s', (_, own, left, expected) => {
  const alarm = { acknowledgeBy: own === null ? null : new Date(own) } as AlertWrite;
  expect(withEscalationState(alarm, { escalations: 0, acknowledgeBy: left }).acknowledgeBy).toEqual(new Date(expected));
});
