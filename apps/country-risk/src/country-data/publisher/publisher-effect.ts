import type { DestinationLevel } from '@safeguard/contracts';
import type { AddedRule, IndicatorValue } from '../../country/dimension-level.js';
import { ELSEWHERE } from '../../country/profile.js';
import type { ProfileSnapshot } from '../../country/profile.js';
import { readRegion } from '../../country/region-override.js';
import type { DestinationRules, KnownLevel } from '../../rulebook/rulebook-content.js';

/** The effect of one value of an added indicator on the country's dimension. */
export interface CountryEffect {
  readonly country: string;
  readonly value: number | string;
  readonly edition: string;
  readonly referenceEnd: string;
  /** The level based only on this value, or null if the value is stale. */
  readonly level: KnownLevel | null;
  readonly dimensionWithout: DestinationLevel;
  readonly dimensionWith: DestinationLevel;
}

export function effectOf(
  value: IndicatorValue & { readonly country: string },
  { code, dimension }: AddedRule,
  profile: ProfileSnapshot | undefined,
  rules: DestinationRules,
  today: string,
): CountryEffect {
  const others = (profile?.indicators ?? []).filter(({ indicator }) => indicator !== code);
  const [before, after] = [others, [...others, value]].map((values) =>
    readRegion(values, profile?.overrides ?? [], rules, today, ELSEWHERE).find((read) => read.code === dimension),
  );
  return {
    country: value.country,
    value: value.value,
    edition: value.edition,
    referenceEnd: value.referenceEnd,
    level: after?.added?.find(({ rule }) => rule.code === code)?.level ?? null,
    dimensionWithout: before?.level ?? 'unknown',
    dimensionWith: after?.level ?? 'unknown',
  };
}
