import type { SupportNeed } from '../catalogue/need/support-need.js';
import type { Candidate } from './candidate.js';

/** A partner without a track record ranks in the middle, so it is neither favoured nor shut out. */
const NEUTRAL_OUTCOME = 0.5;
const NEUTRAL_ANSWER_HOURS = 72;

/** Specialisations that this need asks for. */
export function specialisationsFor(need: SupportNeed): string[] {
  const asked = (...codes: readonly string[]): boolean => need.services.some((service) => codes.includes(service.code));
  return [
    'trafficking',
    ...(need.childCapable ? ['children'] : []),
    ...(asked('SV-06', 'SV-07', 'SV-09', 'SV-10') ? ['health'] : []),
    ...(asked('SV-11') ? ['disability'] : []),
    ...(asked('SV-18') ? ['protection'] : []),
  ];
}

/** The criteria behind a rank, in the published order (docs/concepts/support.md#matching). */
export interface RankReasons {
  readonly specialisations: readonly string[];
  readonly outcomeScore: number;
  readonly answerHours: number;
  readonly lastTakenAt: string;
}

export function rankReasons(candidate: Candidate, need: SupportNeed): RankReasons {
  return {
    specialisations: specialisationsFor(need).filter((name) => candidate.specialisations.includes(name)),
    outcomeScore: candidate.outcomeScore ?? NEUTRAL_OUTCOME,
    answerHours: candidate.answerHours ?? NEUTRAL_ANSWER_HOURS,
    lastTakenAt: candidate.lastTakenAt,
  };
}

/**
 * Compares by specialisation, past outcomes and waiting time, then by longest idle. The id comes last, so that the order is deterministic.
 */
export function compareRanks(a: { partnerId: string; reasons: RankReasons }, b: { partnerId: string; reasons: RankReasons }): number {
  return (
    b.reasons.specialisations.length - a.reasons.specialisations.length ||
    b.reasons.outcomeScore - a.reasons.outcomeScore ||
    a.reasons.answerHours - b.reasons.answerHours ||
    compareText(a.reasons.lastTakenAt, b.reasons.lastTakenAt) ||
    compareText(a.partnerId, b.partnerId)
  );
}

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
