import { addDays } from '@safeguard/contracts';
import { readDimensions } from '../country/dimension-level.js';
import type { ProfileSnapshot } from '../country/profile.js';
import type { DestinationRules } from '../rulebook/rulebook-content.js';

/** Somebody has to look again by hand, country by country: there must be time for it before approvals fall. */
export const ANNOUNCED_DAYS = 14;

/** What is known of a whole country and still counts on this day. */
const currentIn = (profile: ProfileSnapshot | undefined, rules: DestinationRules, day: string): ReadonlySet<string> =>
  new Set(
    readDimensions(profile?.indicators ?? [], rules, day)
      .flatMap(({ indicators }) => indicators)
      .filter(({ value, fresh }) => fresh && value.region === null)
      .map(({ rule }) => rule.code),
  );

/**
 * Indicators that have values somewhere, and those that show that somebody watches: the stale ones, and the others. A figure is stale
 * without a single current value; a look that feeds a flag as soon as it ends, within two weeks, for one of `destinations`.
 */
export function staleIndicators(
  profiles: ReadonlyMap<string, ProfileSnapshot>,
  rules: DestinationRules,
  today: string,
  destinations: readonly string[],
): { stale: string[]; fresh: string[] } {
  const seen = new Map<string, boolean>();
  for (const { indicators } of profiles.values()) {
    for (const dimension of readDimensions(indicators, rules, today)) {
      for (const { rule, fresh } of dimension.indicators) seen.set(rule.code, fresh || seen.get(rule.code) === true);
    }
  }
  const soon = addDays(today, ANNOUNCED_DAYS);
  const lookedAt = destinations.map((country) => currentIn(profiles.get(country), rules, soon));
  for (const look of rules.flags.flatMap(({ watchedBy = [] }) => watchedBy)) {
    seen.set(look, seen.get(look) === true && lookedAt.every((current) => current.has(look)));
  }
  const codes = [...seen.keys()].sort();
  return { stale: codes.filter((code) => seen.get(code) !== true), fresh: codes.filter((code) => seen.get(code) === true) };
}
