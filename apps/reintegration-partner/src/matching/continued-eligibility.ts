import type { ServiceCode } from '@safeguard/contracts';
import type { SupportNeed } from '../catalogue/need/support-need.js';
import type { Candidate } from './candidate.js';
import { partnerObstacles } from './partner-eligibility.js';
import { admissionObstacle, isCompetent, isNearExcludedPlace, servesPlace, speaks } from './suitability.js';

/**
 * Why a partner cannot keep what it promised for these people at this place; empty = it can. The hard criteria of
 * docs/concepts/support.md#matching hold as long as a promise counts, not only when it is asked for. What is kept for them is not asked for
 * again.
 */
export function lastingObstacles(place: Candidate, need: SupportNeed, services: readonly ServiceCode[]): string[] {
  const obstacles = new Set<string>();
  if (!servesPlace(place, need)) obstacles.add('place');
  if (isNearExcludedPlace(place, need)) obstacles.add('place-excluded');
  if (need.childCapable && !place.childCapable) obstacles.add('child-capable');
  if (!speaks(place, need)) obstacles.add('language');
  if (!isCompetent(place, need)) obstacles.add('competence');
  for (const code of services) {
    const service = place.services.get(code) ?? place.closed.find((each) => each.code === code);
    // One that is not needed any more matters to nobody.
    if (service === undefined || !need.services.some((needed) => needed.code === code)) continue;
    const obstacle = admissionObstacle(service, code, need);
    if (obstacle !== null) obstacles.add(obstacle);
  }
  return [...obstacles];
}

/**
 * Why a promise does not count any more. Before the journey the partner's papers must reach its last day. Whoever is on the way is met by
 * those who promised it, whatever has changed, for nobody else is there in time; but no child is left with who may receive none.
 */
export function promiseObstacles(
  place: Candidate,
  { need, hasLeft }: { readonly need: SupportNeed; readonly hasLeft: boolean },
  services: readonly ServiceCode[],
  today: string,
): string[] {
  if (hasLeft) return need.childCapable && !place.childCapable ? ['child-capable'] : [];
  return [...partnerObstacles(place, today, need.window?.latest), ...lastingObstacles(place, need, services)];
}
