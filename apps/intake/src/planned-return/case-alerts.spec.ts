import type { ReturnState } from '@safeguard/contracts';
import { NOW, readyCase } from '../../test/standing.js';
import { factAlerts } from './case-alerts.js';

const inState = (state: ReturnState) => readyCase({ stored: { ...readyCase().stored, state } });

test('what bars a return calls people at once while the person is on the way, and only then, and only when it is new', () => {
  const ordered = { interimMeasure: 'yes', asylumStatus: 'wishes-to-claim' };
  for (const state of ['departed', 'departed-outside'] as const)
    expect(factAlerts(inState(state), {}, ordered, NOW)).toMatchObject([
      { code: 'AL-36', severity: 'critical', reasons: ['SG-20', 'SG-21'] },
    ]);
  const annulled = { returnDecision: 'annulled', appealStatus: 'pending' };
  expect(factAlerts(inState('departed'), {}, annulled, NOW)).toMatchObject([{ code: 'AL-36', reasons: ['SG-21'] }]);
  expect(factAlerts(inState('departed'), ordered, ordered, NOW)).toEqual([]);
  for (const state of ['approved', 'arrived'] as const) expect(factAlerts(inState(state), {}, ordered, NOW)).toEqual([]);
});
