import { raised } from '../act/raised.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import type { StandingStop } from '../stop/stop.queries.js';
import { dueAt } from '../time/timers.js';

/**
 * Alerts of acts that still await an answer, for the authority that takes the case over: objections (AL-11) and a person who is missing
 * (AL-20). Under the keys they had, by which the former authority's are closed.
 */
export function stillOpen(standing: CaseStanding, stops: readonly StandingStop[], to: string, at: Date): object[] {
  const there = { ...standing, organisation: to };
  const unanswered = standing.objections.filter(({ takenBack, resolution }) => !takenBack && resolution === null);
  const missing = stops.filter(({ cause }) => cause === 'person-missing');
  return [
    ...unanswered.map(({ objectionId, lodgedAt }) =>
      raised('AL-11', there, { at, subject: objectionId, reasons: ['G-07'], dueAt: dueAt('T-07', lodgedAt) }),
    ),
    ...missing.map(({ stopId }) => raised('AL-20', there, { at, subject: stopId, reasons: ['G-08'] })),
  ];
}
