import { regionContains, SUBDIVISIONS } from '@safeguard/contracts';
import type { DestinationRules } from '../rulebook/rulebook-content.js';
import { ANYWHERE, ELSEWHERE, isWorse, readProfile } from './profile.js';
import type { ProfileSnapshot } from './profile.js';

/**
 * The next version of a profile with the day on which each place last became worse: today where this change does it, else the day that
 * the version before knew, since the values that tell it may be gone now. One day a place at most, so it does not grow with time.
 */
export function withWorsenings(
  before: ProfileSnapshot | undefined,
  entered: ProfileSnapshot,
  rules: DestinationRules,
  today: string,
): ProfileSnapshot {
  const next = { ...entered, madeOn: today };
  if (before === undefined) return next;
  const dayAt = (region: string | null): string | null => {
    const was = readProfile(before, rules, today, region);
    return isWorse(was.read, readProfile(next, rules, today, region).read) ? today : (was.worseSince ?? null);
  };
  const elsewhere = dayAt(ELSEWHERE);
  const apart = regionsApart(before, next).flatMap((region) => {
    const day = dayAt(region);
    return day === elsewhere ? [] : [[region, day] as const];
  });
  const worsened = { ...Object.fromEntries(apart), [ELSEWHERE]: elsewhere, [ANYWHERE]: dayAt(null) };
  return Object.values(worsened).every((day) => day === null) ? next : { ...next, worsened };
}

/** Regions that may read otherwise than the rest of the country: those that either version names, and what lies in or around them. */
function regionsApart(before: ProfileSnapshot, next: ProfileSnapshot): string[] {
  const said = [before, next].flatMap(({ indicators, overrides = [] }) => [...indicators, ...overrides]);
  const named = [...new Set(said.flatMap(({ region }) => region ?? []))];
  const country = next.country ?? '';
  const all = (SUBDIVISIONS[country]?.split(' ') ?? []).map((part) => `${country}-${part}`);
  return all.filter((region) => before.worsened?.[region] !== undefined || named.some((one) => regionContains(one, region) !== 'no'));
}
