import { countryOfRegion } from '@safeguard/contracts';
import type { ToldLeg } from './itinerary.js';

/** Where a journey begins, passes and ends, and when: what is on record of its legs in the clear, for the guard that comes last. */
export interface Route {
  /** The country of departure, and where each leg ends. */
  readonly countries: readonly string[];
  /** Region where it ends, if it is said. */
  readonly region: string | null;
  /** Local days of the first departure and the last arrival. */
  readonly firstDay: string;
  readonly lastDay: string;
}

/** What the current revision says of the way and the days of travel: that is what was reviewed, and what support is confirmed for. */
export interface ReviewedPlan {
  readonly window: { readonly earliest: string; readonly latest: string } | null;
  readonly destinationCountry: string | null;
  readonly destinationRegion: string | null;
  readonly transitCountries: readonly string[];
}

export function routeOf(legs: readonly ToldLeg[]): Route | null {
  const [first, last] = [legs.at(0), legs.at(-1)];
  if (first === undefined || last === undefined) return null;
  return {
    countries: [first.fromCountry, ...legs.map(({ toCountry }) => toCountry)],
    region: last.toRegion ?? null,
    firstDay: first.departsLocal.slice(0, 10),
    lastDay: last.arrivesLocal.slice(0, 10),
  };
}

/** Where each leg but the last ends: the region, or the country where none is said. */
export const stopsOf = (legs: readonly ToldLeg[]): string[] => legs.slice(0, -1).map(({ toRegion, toCountry }) => toRegion ?? toCountry);

/**
 * Does it end where it was found safe to return to, and pass only where somebody looked? Elsewhere traffickers may wait, or a border
 * guard. Inside the countries of departure and of destination it may stop on its way; departure asks whether such a stop `isAtRisk`.
 */
function isReviewedWay({ countries, region }: Route, { destinationCountry, destinationRegion, transitCountries }: ReviewedPlan): boolean {
  const known = [countries[0], destinationCountry, ...transitCountries];
  return (
    countries.length > 1 &&
    countries.at(-1) === destinationCountry &&
    (region === null || countryOfRegion(region) === destinationCountry) &&
    (destinationRegion === null || region === destinationRegion) &&
    countries.slice(1, -1).every((country) => known.includes(country))
  );
}

/**
 * Does it lie inside the days of travel, by the local days of its first departure and last arrival? Support is confirmed for arrival on
 * every day of the window and for no other, so both ends count (docs/concepts/departure.md).
 */
function isInsideWindow({ firstDay, lastDay }: Route, { window }: ReviewedPlan): boolean {
  return window !== null && firstDay >= window.earliest && lastDay <= window.latest;
}

export type RouteRefusal = 'outside-window' | 'way-not-reviewed';

/** Why nobody travels this way by the plan as it stands now. Asked when a journey is planned, changed and taken: the plan may change between. */
export function routeRefusals(route: Route | null, plan: ReviewedPlan): RouteRefusal[] {
  return [
    ...(route !== null && isReviewedWay(route, plan) ? [] : (['way-not-reviewed'] as const)),
    ...(route !== null && isInsideWindow(route, plan) ? [] : (['outside-window'] as const)),
  ];
}
