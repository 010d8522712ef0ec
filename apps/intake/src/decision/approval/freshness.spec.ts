import { isAbout, silentServices, standingObstacles } from './freshness.js';
import type { Standing } from './freshness.js';

const yes = { stands: true, reasons: [] };
const about = {
  caseRef: 'c',
  revision: 1,
  recordedAt: '2026-03-02T09:00:00.000Z',
  reviewId: 'r',
  confirmationIds: ['a', 'b'],
  declined: [],
};
const standing: Standing = { about, riskReview: yes, support: yes };

test('G-10: silence is named by service and is no "no"', () => {
  expect(silentServices(standing)).toEqual([]);
  expect(silentServices({ riskReview: 'no-answer', support: 'no-answer' })).toEqual(['country-risk', 'reintegration-partner']);
  expect(standingObstacles({ ...standing, riskReview: 'no-answer' })).toEqual([]);
});

test('G-10: a "no" carries its reasons', () => {
  expect(standingObstacles({ ...standing, support: { stands: false, reasons: ['lapsed'] } })).toEqual([
    { code: 'G-10', guard: 'G-10', service: 'reintegration-partner', reasons: ['lapsed'] },
  ]);
});

test('G-10: answers about another revision, review or other confirmations than those on record count for nothing', () => {
  expect(isAbout(standing, about)).toBe(true);
  expect(isAbout(standing, null)).toBe(false);
  for (const other of [
    { revision: 2 },
    { reviewId: 's' },
    { confirmationIds: ['a'] },
    { caseRef: 'd' },
    { declined: ['SV-16' as const] },
  ]) {
    expect(isAbout(standing, { ...about, ...other })).toBe(false);
  }
});
