import type { AttentionRaised } from '@safeguard/contracts';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { arrivalOf, endOf } from '../planned-return/return-state.js';
import { expectedAt } from '../planned-return/silence.js';
import { raised, thisTime } from './raised.js';

/** The hour from which AL-17 counts; null where it watches nothing. */
function awaitedAt(standing: CaseStanding): Date | null {
  if (endOf(standing) === 'closed' || arrivalOf(standing) !== null) return null;
  return standing.departure === null ? standing.bookedArrivalAt : expectedAt(standing.departure);
}

const wasMissed = ({ departure, arrivals }: CaseStanding): boolean =>
  departure !== null && arrivals.some(({ kind, at }) => kind === 'missed' && at >= departure.departedAt);

function howEnded(before: CaseStanding, after: CaseStanding, at: Date): string | null {
  const [was, is] = [awaitedAt(before), awaitedAt(after)];
  if (was === null || arrivalOf(after) !== null) return null;
  const isDue = was <= at || wasMissed(before);
  // The hour of a removal is whatever was typed.
  if (before.departure !== null && after.departure === null) return isDue || before.departure.outside ? 'departure-undone' : null;
  if (!isDue || (is !== null && is <= was)) return null;
  if (endOf(after) === 'closed') return 'case-closed';
  if (before.departure !== null) return 'arrival-put-off';
  // AL-16 tells of a removal.
  return after.departure?.outside === true ? null : 'booking-undone';
}

/**
 * AL-40. Once she should be there, one officer's word that she never left, or comes later, ends AL-17 although nobody else has seen her.
 * Judged by what an act did to the case, not by its kind: many have that effect. Nothing clears it; a monitor takes it on.
 */
export function waitEnded(before: CaseStanding, after: CaseStanding, at: Date): AttentionRaised[] {
  const how = howEnded(before, after, at);
  return how === null ? [] : [raised('AL-40', after, { at, subject: thisTime(at), reasons: [how] })];
}
