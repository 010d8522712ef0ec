import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import type { DerivedState } from '../../case/state/return-state.js';
import { routeRefusals } from './route.js';
import type { ReviewedPlan, Route, RouteRefusal } from './route.js';

export type JourneyRefusal = 'not-before-departure' | 'unfit-to-travel' | RouteRefusal;

/**
 * Returns why this journey cannot serve this return, or null. A journey may change freely within the reviewed route and travel window.
 * Otherwise the plan must be revised first, because support, evidence and decision were for another route or dates
 * (docs/concepts/decisions.md). An unfit person cannot be booked.
 */
export function journeyRefusal(
  route: Route | null,
  plan: ReviewedPlan,
  { state }: Pick<DerivedState, 'state'>,
  fitness: readonly string[],
): JourneyRefusal | null {
  if (!isBeforeDeparture(state)) return 'not-before-departure';
  if (fitness.includes('unfit')) return 'unfit-to-travel';
  return routeRefusals(route, plan)[0] ?? null;
}

/** The API problem for each refusal. */
export const REFUSALS = {
  'not-before-departure': { slug: 'not-before-departure', status: 409, detail: 'A journey can be planned only before departure.' },
  'outside-window': {
    slug: 'outside-window',
    status: 409,
    detail: 'The local dates of the journey fall outside the travel window. Revise the window first.',
  },
  'way-not-reviewed': {
    slug: 'way-not-reviewed',
    status: 409,
    detail:
      'The journey includes a location that the risk review did not cover. Give the region of arrival, or revise the destination or transit countries first.',
  },
  'unfit-to-travel': {
    slug: 'unfit-to-travel',
    status: 409,
    detail: 'No journey can be planned while a traveller is unfit to travel (T-03).',
  },
} as const satisfies Record<JourneyRefusal, { slug: string; status: number; detail: string }>;
