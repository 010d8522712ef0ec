import { FIRST, NOW, readyCase } from '../../../test/standing.js';
import { decisionToTell } from './decision-to-notify.js';

test('a case that was closed after half an approval still has its refusal to tell', () => {
  const decisions = [{ ...FIRST, outcome: 'refuse' } as const, { ...FIRST, revision: 2 }];
  expect(decisionToTell(readyCase({ revision: 2, decisions, closedAt: NOW }))).toMatchObject({ revision: 1, outcome: 'refuse' });
});
