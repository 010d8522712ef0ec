import type { IndicatorValue } from '../country/dimension-level.js';
import { worst } from '../country/dimension-level.js';
import { isSameEdition } from '../country/edition-extension.js';
import { isInvented } from '../country/invented-values.js';
import { ELSEWHERE } from '../country/profile.js';
import type { ProfileSnapshot } from '../country/profile.js';
import { readRegion } from '../country/region-override.js';
import type { DestinationRules, KnownLevel } from '../rulebook/rulebook-content.js';
import { canonicalJson, digestOf } from '../rulebook/canonical.js';

export interface LoweredLevel {
  readonly country: string;
  /** null: the country; its regions are named unless it falls too, at least as low. */
  readonly region: string | null;
  readonly dimension: string;
  readonly from: KnownLevel;
  readonly to: KnownLevel;
}

const keyOf = ({ indicator, region }: IndicatorValue): string => `${indicator} ${region ?? ''}`;

/**
 * Where a country would read safer with these values in place of those in use. A table that ends early breaks no rule and only counts
 * less: no check can tell that from peace, so whoever applies it has to see it.
 */
export function loweredLevels(
  { country, indicators: inUse, overrides = [] }: ProfileSnapshot,
  values: readonly IndicatorValue[],
  rules: DestinationRules,
  today: string,
): LoweredLevel[] {
  // An added indicator must not hide a lowering of another: it would take effect unseen once the added one is stale or withdrawn.
  const indicators = inUse.filter(
    ({ indicator, addedRule }) => addedRule === undefined || values.some((one) => one.indicator === indicator),
  );
  const newest = new Map<string, IndicatorValue>();
  for (const value of [...indicators, ...values]) {
    const known = newest.get(keyOf(value));
    // A corrected value of an extended edition counts as long as the value that it replaces.
    const extended = known?.extension !== undefined && isSameEdition(known, value) ? { extension: known.extension } : {};
    if (known === undefined || isInvented(known) || value.referenceEnd >= known.referenceEnd)
      newest.set(keyOf(value), { ...value, ...extended });
  }
  const next = [...newest.values()];
  const loweredIn = (region: string | null): LoweredLevel[] => {
    const read = (all: readonly IndicatorValue[]) => readRegion(all, overrides, rules, today, region ?? ELSEWHERE);
    const after = read(next);
    return read(indicators).flatMap(({ code, level: from }, index) => {
      const to = after[index]?.level ?? 'unknown';
      if (from === 'unknown' || to === 'unknown' || worst([from, to]) === to) return [];
      return [{ country: country ?? '', region, dimension: code, from, to }];
    });
  };
  const whole = loweredIn(null);
  const regions = [...new Set(next.flatMap(({ region }) => region ?? []))];
  const isTold = ({ dimension, to }: LoweredLevel): boolean =>
    whole.some((one) => one.dimension === dimension && worst([one.to, to]) === to);
  return [...whole, ...regions.flatMap(loweredIn).filter((region) => !isTold(region))];
}

/** By which whoever applies a file says what its preview showed: the preview itself is worked out anew for every reader. */
export const digestOfLowered = (lowered: readonly LoweredLevel[]): string => digestOf(canonicalJson(lowered));
