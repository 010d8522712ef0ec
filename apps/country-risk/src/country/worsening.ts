import { regionContains, SUBDIVISIONS } from '@safeguard/contracts';
import type { DestinationRules } from '../rulebook/rulebook-content.js';
import { ANYWHERE, ELSEWHERE, isWorse, readProfile, UNKNOWN_DESTINATION } from './profile.js';
import type { ProfileSnapshot } from './profile.js';

/**
 * Adds to a new profile version the time at which each place last worsened. That time is `now` if this change worsens the place. Otherwise
 * the previous version's time is carried over, because the values that showed the worsening may be gone. At most one time is kept per
 * place.
 */
export function withWorsenings(
  last: ProfileSnapshot | undefined,
  entered: ProfileSnapshot,
  rules: DestinationRules,
  now: string,
): ProfileSnapshot {
  const today = now.slice(0, 10);
  const next = { ...entered, madeOn: today };
  // Compares a first profile with the unknown profile, because returns to a country without a profile are reviewed against the unknown
  // profile.
  const before = last ?? UNKNOWN_DESTINATION;
  const momentAt = (region: string | null): string | null => {
    const was = readProfile(before, rules, today, region);
    return isWorse(was.read, readProfile(next, rules, today, region).read) ? now : (was.worseAt ?? null);
  };
  const elsewhere = momentAt(ELSEWHERE);
  const regional = distinctRegions(before, next).flatMap((region) => {
    const moment = momentAt(region);
    return moment === elsewhere ? [] : [[region, moment] as const];
  });
  const worsened = { ...Object.fromEntries(regional), [ELSEWHERE]: elsewhere, [ANYWHERE]: momentAt(null) };
  return Object.values(worsened).every((moment) => moment === null) ? next : { ...next, worsened };
}

/**
 * Returns the regions that may read differently from the rest of the country. These are the regions that either version names, with those
 * inside or around them.
 */
function distinctRegions(before: ProfileSnapshot, next: ProfileSnapshot): string[] {
  const entries = [before, next].flatMap(({ indicators, overrides = [] }) => [...indicators, ...overrides]);
  const named = [...new Set(entries.flatMap(({ region }) => region ?? []))];
  const country = next.country ?? '';
  const all = (SUBDIVISIONS[country]?.split(' ') ?? []).map((part) => `${country}-${part}`);
  return all.filter((region) => before.worsened?.[region] !== undefined || named.some((one) => regionContains(one, region) !== 'no'));
}
