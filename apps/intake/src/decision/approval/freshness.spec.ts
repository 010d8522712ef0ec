import { isAbout, silentServices, freshnessObstacles } from './freshness.js';
import type { FreshnessAnswers } from './freshness.js';

const yes = { stands: true, reasons: [] };
const about = {
  caseRef: 'c',
  revision: 1,
  recordedAt: '2026-03-02T09:00:00.000Z',
  reviewId: 'r',
  confirmationIds: ['a', 'b'],
  declined: [],
};
const answers: FreshnessAnswers = { about, riskReview: yes, support: yes };

test('a service that does not reply is reported by name, and does not count as a negative reply (G-10)', () => {
  expect(silentServices(answers)).toEqual([]);
  expect(silentServices({ riskReview: 'no-answer', support: 'no-answer' })).toEqual(['country-risk', 'reintegration-partner']);
  expect(freshnessObstacles({ ...answers, riskReview: 'no-answer' })).toEqual([]);
});

test('a negative reply becomes a blocking condition that lists its reasons (G-10)', () => {
  expect(freshnessObstacles({ ...answers, support: { stands: false, reasons: ['lapsed'] } })).toEqual([
    { code: 'G-10', guard: 'G-10', service: 'reintegration-partner', reasons: ['lapsed'] },
  ]);
});

test('replies about another revision, review or set of confirmations do not count (G-10)', () => {
  expect(isAbout(answers, about)).toBe(true);
  expect(isAbout(answers, null)).toBe(false);
  for (const other of [
    { revision: 2 },
    { reviewId: 's' },
    { confirmationIds: ['a'] },
    { caseRef: 'd' },
    { declined: ['SV-16' as const] },
  ]) {
    expect(isAbout(answers, { ...about, ...other })).toBe(false);
  }
});
