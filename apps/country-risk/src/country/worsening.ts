import { regionContains, SUBDIVISIONS } from '@safeguard/contracts';
import type { DestinationRules } from '../rulebook/rulebook-content.js';
import { ANYWHERE, ELSEWHERE, isWorse, readProfile, UNKNOWN_DESTINATION } from './profile.js';
import type { ProfileSnapshot } from './profile.js';

/**
 * The next version of a profile with the moment at which each place last became worse: `now` where this change does it, else the one that
 * the version before knew, since the values that tell it may be gone now. One a place at most, so it does not grow with time.
 */
export function withWorsenings(
  last: ProfileSnapshot | undefined,
  entered: ProfileSnapshot,
  rules: DestinationRules,
  now: string,
): ProfileSnapshot {
  const today = now.slice(0, 10);
  const next = { ...entered, madeOn: today };
  // Returns to a country without a profile are reviewed too, by one that is all gaps.
  const before = last ?? UNKNOWN_DESTINATION;
  const momentAt = (region: string | null): string | null => {
    const was = readProfile(before, rules, today, region);
    return isWorse(was.read, readProfile(next, rules, today, region).read) ? now : (was.worseAt ?? null);
  };
  const elsewhere = momentAt(ELSEWHERE);
  const apart = regionsApart(before, next).flatMap((region) => {
    const moment = momentAt(region);
    return moment === elsewhere ? [] : [[region, moment] as const];
  });
  const worsened = { ...Object.fromEntries(apart), [ELSEWHERE]: elsewhere, [ANYWHERE]: momentAt(null) };
  return Object.values(worsened).every((moment) => moment === null) ? next : { ...next, worsened };
}

/** Regions that may read otherwise than the rest of the country: those that either version names, and what lies in or around them. */
function regionsApart(before: ProfileSnapshot, next: ProfileSnapshot): string[] {
  const said = [before, next].flatMap(({ indicators, overrides = [] }) => [...indicators, ...overrides]);
  const named = [...new Set(said.flatMap(({ region }) => region ?? []))];
  const country = next.country ?? '';
  const all = (SUBDIVISIONS[country]?.split(' ') ?? []).map((part) => `${country}-${part}`);
  return all.filter((region) => before.worsened?.[region] !== undefined || named.some((one) => regionContains(one, region) !== 'no'));
}
