import type { Mechanism } from '../mechanism/mechanism.js';
import { assess } from './self-assessment.js';

const MECHANISM: Mechanism = {
  ...{ state: 'GB', timeZone: 'Europe/London', keeper: 'police', bodies: { police: { kind: 'police' } }, referrers: ['police'] },
  steps: [
    { id: 'statement', by: ['police'], after: 'referral', needsCooperation: true },
    { id: 'final', by: ['police'], after: 'statement', gives: 'confirmed' },
  ],
  reflection: { from: 'referral', minimum: '30d' },
  checklist: {
    1: { answer: 'yes', source: 'A leaflet' },
    13: { answer: 'partly', source: 'Legal Aid Act, section 4' },
    16: { answer: 'no', source: 'Evaluation report' },
  },
  unverified: ['checklist.13'],
};

const [ngos, deadline, cooperation, ...rest] = assess(MECHANISM);

test('the description takes precedence over the checklist', () => {
  expect(ngos).toMatchObject({ answer: 'no', computedFrom: 'referrers', source: null });
  expect(deadline).toMatchObject({ answer: 'no', computedFrom: 'steps.final.within' });
});

test('the co-operation question is answered no if a step before the confirmation requires co-operation', () => {
  expect(cooperation.answer).toBe('no');
});

test('the checklist supplies the answers that the description does not give', () => {
  expect(rest.filter(({ answer }) => answer !== 'unknown')).toEqual([
    { question: 13, pillar: 'justice', answer: 'partly', computedFrom: null, unverified: true, source: 'Legal Aid Act, section 4' },
    { question: 16, pillar: 'justice', answer: 'no', computedFrom: null, unverified: false, source: 'Evaluation report' },
  ]);
});
