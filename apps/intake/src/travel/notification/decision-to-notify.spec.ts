import { FIRST, NOW, readyCase } from '../../../test/snapshots.js';
import { decisionToNotify } from './decision-to-notify.js';

test('a case that was closed after only the first signature of an approval still has its refusal to notify', () => {
  const decisions = [{ ...FIRST, outcome: 'refuse' } as const, { ...FIRST, revision: 2 }];
  expect(decisionToNotify(readyCase({ revision: 2, decisions, closedAt: NOW }))).toMatchObject({ revision: 1, outcome: 'refuse' });
});
