import { byCase } from './alerts-by-case.js';

const alert = (alertId: string, caseRef: string | null, severity: 'info' | 'high' = 'info', count = 1) => ({
  alertId,
  caseRef,
  severity,
  count,
});
const grouped = (...alerts: ReturnType<typeof alert>[]) => byCase(alerts).map((group) => group.alerts.map(({ alertId }) => alertId));

test('orders cases by their first alert, and each case’s alerts by severity', () => {
  expect(grouped(alert('1', 'a'), alert('2', 'b'), alert('3', 'a', 'high'))).toEqual([['3', '1'], ['2']]);
});

test('an alert that two requests returned is listed once', () => {
  expect(grouped(alert('1', 'a'), alert('2', 'a'), alert('1', 'a'))).toEqual([['1', '2']]);
});

test('alerts without a case, and alerts that cover many cases, are not grouped', () => {
  expect(grouped(alert('1', null), alert('2', null), alert('3', 'a', 'high', 12), alert('4', 'a'))).toEqual([['1'], ['2'], ['3'], ['4']]);
});
