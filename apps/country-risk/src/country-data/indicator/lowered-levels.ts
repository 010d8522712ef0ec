import type { IndicatorValue } from '../../country/dimension-level.js';
import { isWorseValue, worst } from '../../country/dimension-level.js';
import { isSameEdition } from '../../country/edition-extension.js';
import { isInvented } from '../../country/invented-values.js';
import { ELSEWHERE } from '../../country/profile.js';
import type { ProfileSnapshot } from '../../country/profile.js';
import { readRegion } from '../../country/region-override.js';
import type { DestinationRules, KnownLevel } from '../../rulebook/rulebook-content.js';
import { canonicalJson, digestOf } from '../../rulebook/canonical.js';

export interface LoweredLevel {
  readonly country: string;
  /** Null for the whole country. A region is listed only if its level drops lower than the country's level. */
  readonly region: string | null;
  readonly dimension: string;
  readonly from: KnownLevel;
  readonly to: KnownLevel;
}

const keyOf = ({ indicator, region }: IndicatorValue): string => `${indicator} ${region ?? ''}`;

/**
 * Returns the levels that would drop if these values replaced the values in use. A truncated table passes validation and just yields lower
 * counts. No check can distinguish that from a real improvement, so the analyst who applies it must see the drops.
 */
export function loweredLevels(
  { country, indicators: inUse, overrides = [] }: ProfileSnapshot,
  values: readonly IndicatorValue[],
  rules: DestinationRules,
  today: string,
): LoweredLevel[] {
  // Ignores added indicators, which could hide another indicator's drop. That drop would take effect unnoticed once the added indicator is
  // stale or withdrawn.
  const indicators = inUse.filter(
    ({ indicator, addedRule }) => addedRule === undefined || values.some((one) => one.indicator === indicator),
  );
  const newest = new Map<string, IndicatorValue>();
  for (const value of [...indicators, ...values]) {
    const known = newest.get(keyOf(value));
    // A corrected value in an extended edition stays valid for as long as the value that it replaces.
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
  const isCoveredByCountry = ({ dimension, to }: LoweredLevel): boolean =>
    whole.some((one) => one.dimension === dimension && worst([one.to, to]) === to);
  return [...whole, ...regions.flatMap(loweredIn).filter((region) => !isCoveredByCountry(region))];
}

/**
 * Returns a country's new values that need a second analyst because they would lower a level. Worse values are not held back, unless the
 * values left to apply would still lower a level.
 */
export function loweringValues<Value extends IndicatorValue>(
  profile: ProfileSnapshot,
  values: readonly Value[],
  rules: DestinationRules,
  today: string,
): readonly Value[] {
  const lowered = new Set(loweredLevels(profile, values, rules, today).map(({ dimension }) => dimension));
  if (lowered.size === 0) return [];
  const inUse = new Map(profile.indicators.map((value) => [keyOf(value), value.value]));
  const ofLowered = rules.dimensions.filter(({ code }) => lowered.has(code)).flatMap(({ indicators }) => indicators);
  const mayLower = (next: Value): boolean => {
    const rule = lowered.has(next.addedRule?.dimension ?? '') ? next.addedRule : ofLowered.find(({ code }) => code === next.indicator);
    const current = inUse.get(keyOf(next));
    return rule !== undefined && (current === undefined || !isWorseValue(rule, next.value, current));
  };
  const remaining = values.filter((value) => !mayLower(value));
  return loweredLevels(profile, remaining, rules, today).length > 0 ? values : values.filter(mayLower);
}

/** Returns the digest that an analyst sends to confirm what the preview showed. The preview itself is recalculated for every reader. */
export const digestOfLowered = (lowered: readonly LoweredLevel[]): string => digestOf(canonicalJson(lowered));
