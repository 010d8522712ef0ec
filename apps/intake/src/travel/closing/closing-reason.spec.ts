import { RETURN_STATES } from '@safeguard/contracts';
import { CLOSING_REASON_CODES, closingRefusals } from './closing-reason.js';
import type { ClosingCase } from './closing-reason.js';

const now = new Date('2026-12-01T12:00:00Z');
const arrived: ClosingCase = {
  state: 'in-follow-up',
  followUpComplete: false,
  monitoringDeclined: false,
  arrivalSafe: true,
  lastHeardAt: new Date('2026-08-01T12:00:00Z'),
  attempts: [],
};
const attempt = (day: string, way: string) => ({ at: new Date(`${day}T09:00:00Z`), way });

test('follow-up-complete closes only a case whose last follow-up is recorded', () => {
  expect(closingRefusals('follow-up-complete', arrived, now)).toEqual(['follow-up-not-complete']);
  expect(closingRefusals('follow-up-complete', { ...arrived, followUpComplete: true }, now)).toEqual([]);
});

test('a case can be closed for declined monitoring only after a safe arrival', () => {
  expect(closingRefusals('monitoring-declined', { ...arrived, monitoringDeclined: true, arrivalSafe: false }, now)).toEqual([
    'arrival-not-safe',
  ]);
  expect(closingRefusals('monitoring-declined', { ...arrived, monitoringDeclined: true, arrivalSafe: null }, now)).toEqual([
    'arrival-not-safe',
  ]);
  expect(closingRefusals('monitoring-declined', { ...arrived, monitoringDeclined: true }, now)).toEqual([]);
});

test('T-14: untraceable needs 90 days and four attempts by two methods after the last contact', () => {
  const attempts = [
    attempt('2026-08-10', 'call'),
    attempt('2026-09-10', 'call'),
    attempt('2026-10-10', 'visit'),
    attempt('2026-11-10', 'call'),
  ];
  expect(closingRefusals('untraceable', { ...arrived, attempts }, now)).toEqual([]);
  const twice = [...attempts.slice(2), ...attempts.slice(2)];
  expect(closingRefusals('untraceable', { ...arrived, attempts: twice }, now)).toEqual(['T-14-attempts']);
  expect(closingRefusals('untraceable', { ...arrived, attempts: attempts.slice(1) }, now)).toEqual(['T-14-attempts']);
  expect(closingRefusals('untraceable', { ...arrived, attempts: attempts.map(({ at }) => ({ at, way: 'call' })) }, now)).toEqual([
    'T-14-ways',
  ]);
  expect(closingRefusals('untraceable', { ...arrived, attempts, lastHeardAt: new Date('2026-10-01T12:00:00Z') }, now)).toEqual([
    'T-14-days',
    'T-14-attempts',
  ]);
  expect(closingRefusals('untraceable', { ...arrived, attempts, lastHeardAt: null }, now)).toEqual(['T-14-days']);
});

test('a draft or closed case cannot be closed, and a departed one cannot be closed as registered in error', () => {
  for (const reason of CLOSING_REASON_CODES) {
    expect(closingRefusals(reason, { ...arrived, state: 'closed' }, now)).toEqual(['already-closed']);
    expect(closingRefusals(reason, { ...arrived, state: 'draft' }, now)).toEqual(['not-from-this-state']);
  }
  for (const state of RETURN_STATES.filter((each) => ['departed', 'departed-outside', 'arrived', 'in-follow-up'].includes(each))) {
    expect(closingRefusals('registered-in-error', { ...arrived, state }, now)).toEqual(['not-from-this-state']);
  }
});
