import { HOUR_MS, LONGEST_JOURNEY_HOURS } from '@safeguard/contracts';
import type { AttentionRaised } from '@safeguard/contracts';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { arrivalOf, endOf } from '../state/return-state.js';
import { expectedAt } from '../state/overdue-arrival.js';
import { raised, thisTime } from './alert-messages.js';

/** The hour from which AL-17 counts; null where it watches nothing. */
function awaitedAt(standing: CaseSnapshot): Date | null {
  if (endOf(standing) === 'closed' || arrivalOf(standing) !== null) return null;
  return standing.departure === null ? standing.bookedArrivalAt : expectedAt(standing.departure);
}

function howEnded(before: CaseSnapshot, after: CaseSnapshot, at: Date, hasJourneyLeft: boolean): string | null {
  const [was, is] = [awaitedAt(before), awaitedAt(after)];
  if (was === null || arrivalOf(after) !== null) return null;
  if (before.departure !== null && after.departure === null) return 'departure-undone';
  if (is !== null && is <= was) return null;
  if (endOf(after) === 'closed') return was.getTime() - at.getTime() <= LONGEST_JOURNEY_HOURS * HOUR_MS ? 'case-closed' : null;
  if (before.departure !== null) return 'arrival-put-off';
  // AL-16 tells of a removal.
  return (hasJourneyLeft || was <= at) && after.departure?.outside !== true ? 'booking-undone' : null;
}

/**
 * AL-40. Once she may have left, one officer's word that she did not, or comes later, ends AL-17 although nobody else has seen her.
 * Judged by what an act did to the case, not by its kind: many have that effect. Nothing clears it; a monitor takes it on.
 */
export function waitEnded(before: CaseSnapshot, after: CaseSnapshot, at: Date, { hasJourneyLeft = false } = {}): AttentionRaised[] {
  const how = howEnded(before, after, at, hasJourneyLeft);
  return how === null ? [] : [raised('AL-40', after, { at, subject: thisTime(at), reasons: [how] })];
}
