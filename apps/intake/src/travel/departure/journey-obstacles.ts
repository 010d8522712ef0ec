import { HOUR_MS } from '@safeguard/contracts';
import type { GuardObstacle } from '../../case/clearance/guard-table.js';
import { routeRefusals } from '../journey/route.js';
import type { ReviewedPlan, Route, RouteRefusal } from '../journey/route.js';

/**
 * How many hours before its scheduled time a departure can be recorded, since boarding closes early. An earlier departure belongs to
 * another journey.
 */
export const EARLY_HOURS = 12;

interface Journey {
  readonly departsAt: string;
  readonly arrivesAt: string;
  readonly route: Route | null;
}

const CODES: Readonly<Record<RouteRefusal, string>> = {
  'outside-window': 'journey-outside-window',
  'way-not-reviewed': 'way-not-reviewed',
};

/** Whether a person who left at that time can be on this journey. */
export const matchesDepartureTime = ({ departsAt, arrivesAt }: Omit<Journey, 'route'>, departedAt: Date): boolean =>
  departedAt.getTime() >= Date.parse(departsAt) - EARLY_HOURS * HOUR_MS && departedAt < new Date(arrivesAt);

/**
 * Requires a recorded journey that matches the time of departure. The arrival time limit (T-10) and the reception depend on its schedule,
 * so a changed flight must be recorded first. The route is checked again, because destination, transit and dates may have been revised
 * since booking.
 */
export function journeyObstacles(journeys: readonly Journey[], plan: ReviewedPlan, departedAt: Date): GuardObstacle[] {
  const [journey, ...others] = journeys;
  if (journey === undefined) return [{ guard: 'case', about: ['no-journey'] }];
  if (others.length > 0) return [{ guard: 'case', about: ['several-journeys'] }];
  const about = [
    ...(matchesDepartureTime(journey, departedAt) ? [] : ['not-the-journey-planned']),
    ...routeRefusals(journey.route, plan).map((refusal) => CODES[refusal]),
  ];
  return about.length === 0 ? [] : [{ guard: 'case', about }];
}
