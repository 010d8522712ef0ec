import type { DestinationLevel } from '@safeguard/contracts';
import type { DestinationRules, DimensionRule, IndicatorRule, KnownLevel } from '../rulebook/rulebook-content.js';
import { staleOn } from './staleness.js';

/** `original`: read from the publisher's own file; `transcribed`: from a re-publisher's copy; `derived`: calculated here. */
export const ORIGINS = ['original', 'transcribed', 'derived'] as const;
export type Origin = (typeof ORIGINS)[number];

/** Two analysts have confirmed that the edition of a value is still the newest. */
export interface EditionExtension {
  /** Added to the indicator's `staleAfterMonths`; the total of all confirmations. */
  readonly months: number;
  /** Day of the latest confirmation. */
  readonly confirmedOn: string;
  /** Where the first analyst checked. */
  readonly source: string;
}

/** One value of one indicator, with its provenance (docs/concepts/destinations.md). */
export interface IndicatorValue {
  readonly indicator: string;
  /** ISO 3166-2; null = the whole country. */
  readonly region: string | null;
  /** A number, or the publisher's class. */
  readonly value: number | string;
  readonly publisher: string;
  readonly edition: string;
  /** The period that the value describes, in the publisher's words, such as a year or a release. */
  readonly referencePeriod: string;
  /** End of the reference period (`YYYY-MM-DD`), from which the value's age is counted. */
  readonly referenceEnd: string;
  readonly licence: string;
  /** The URL or document that the value was taken from. */
  readonly source: string;
  /** Absent if the origin was not stated. */
  readonly origin?: Origin;
  /** The import or analyst's action that added the value. */
  readonly importId: string;
  readonly checksum: string;
  /** For a regional figure, the country's figure from the same import. Absent in older profile versions. */
  readonly countryThen?: number;
  /** Stored in the profile version, so that an extension does not change older versions or their reviews. */
  readonly extension?: EditionExtension;
  /** Set only for an indicator that analysts added. No rulebook holds its rule, so the profile version stores it for replaying reviews. */
  readonly addedRule?: AddedRule;
}

export interface AddedRule extends IndicatorRule {
  readonly dimension: string;
}

export interface ReadIndicator {
  readonly value: IndicatorValue;
  readonly rule: IndicatorRule;
  /** First day on which it is stale. */
  readonly staleOn: string;
  readonly fresh: boolean;
  /** Null if the indicator is for information only, or the value is outside its scale, or it is stale and not a floor. */
  readonly level: KnownLevel | null;
}
export interface ReadDimension {
  readonly code: string;
  readonly level: DestinationLevel;
  /** For an unknown dimension, the worst level of its stale figures. */
  readonly floor?: KnownLevel;
  readonly indicators: readonly ReadIndicator[];
  /** Indicators that analysts added; absent where there is none. They can only raise `level`. */
  readonly added?: readonly ReadIndicator[];
}

/** First day on which a value is no longer used, counting any extension of its edition. */
export const valueStaleOn = ({ referenceEnd, extension }: IndicatorValue, staleAfterMonths: number): string =>
  staleOn(referenceEnd, staleAfterMonths + (extension?.months ?? 0));

const MILDEST_FIRST: readonly KnownLevel[] = ['low', 'moderate', 'high', 'extreme'];
export const worst = (levels: readonly KnownLevel[]): KnownLevel | null =>
  levels.length === 0 ? null : (MILDEST_FIRST[Math.max(...levels.map((level) => MILDEST_FIRST.indexOf(level)))] ?? null);

/** Returns a value's level by the published classes or cut-offs, or null if the value is outside the scale. */
export function levelOfValue(rule: IndicatorRule, value: number | string): KnownLevel | null {
  if (rule.classes !== undefined) return rule.classes[String(value)] ?? null;
  if (typeof value !== 'number' || rule.cutoffs === undefined || isOutOfRange(rule, value)) return null;
  const bounds = Object.entries(rule.cutoffs) as [KnownLevel, number][];
  const reached = bounds.filter(([, bound]) => value >= bound).map(([level]) => level);
  if (rule.direction === 'higher-is-worse') return worst(reached) ?? 'low';
  return MILDEST_FIRST.find((level) => reached.includes(level)) ?? rule.below ?? 'extreme';
}

/** Compares numbers by the direction of their scale, even within one level. Compares classes by their levels. */
export function isWorseValue(rule: IndicatorRule, value: number | string, than: number | string): boolean {
  if (typeof value === 'number' && typeof than === 'number') return rule.direction === 'higher-is-worse' ? value > than : value < than;
  const rank = (one: number | string): number => MILDEST_FIRST.indexOf(levelOfValue(rule, one) ?? 'low');
  return rank(value) > rank(than);
}

export function isOutOfRange(rule: IndicatorRule, value: number): boolean {
  return !Number.isFinite(value) || (rule.range !== undefined && (value < rule.range[0] || value > rule.range[1]));
}

/** Returns whether `earlier` is too old to contradict `later`. Both may be fresh, yet a war may have begun between them. */
export const outranks = (later: ReadIndicator, earlier: ReadIndicator): boolean =>
  later.rule.outranksOlder === true && later.value.referenceEnd > earlier.value.referenceEnd;

/**
 * Resolves a level that needs confirmation by a second indicator, such as deaths per inhabitant. If that indicator contradicts it, the
 * rule's milder level applies.
 */
function confirmedLevel(first: ReadIndicator, others: readonly ReadIndicator[]): KnownLevel | null {
  const { rule, level, value } = first;
  if (rule.confirm === undefined || level !== rule.confirm.level) return level;
  const { indicator, atLeast, otherwise } = rule.confirm;
  const second = others.find(
    (other) => other.rule.code === indicator && other.value.region === value.region && (other.fresh || !first.fresh),
  );
  const known = second?.value.value;
  // If the second indicator is missing or outside its scale, the worse level applies.
  if (second === undefined || typeof known !== 'number' || isOutOfRange(second.rule, known)) return level;
  // Import ids are ordered by time. A rate imported before the count for the same period was calculated from an outdated count.
  const isCorrected =
    rule.correctionsCount === true && value.referenceEnd === second.value.referenceEnd && value.importId > second.value.importId;
  return known >= atLeast || outranks(first, second) || isCorrected ? level : otherwise;
}

export function readIndicator(value: IndicatorValue, rule: IndicatorRule, today: string, staleIsFloor: boolean): ReadIndicator {
  const ends = valueStaleOn(value, rule.staleAfterMonths);
  const fresh = today < ends;
  const level = rule.shownOnly === true ? null : levelOfValue(rule, value.value);
  return { value, rule, staleOn: ends, fresh, level: fresh || (staleIsFloor && level !== 'low') ? level : null };
}

/**
 * Returns whether a later country-wide count supersedes a stale count. This is needed because later editions omit regions without deaths.
 */
const isSuperseded = (one: ReadIndicator, all: readonly ReadIndicator[]): boolean =>
  !one.fresh && all.some((other) => other.rule === one.rule && other.value.region === null && outranks(other, one));

export const levelsOf = (indicators: readonly ReadIndicator[]): KnownLevel[] => indicators.flatMap(({ level }) => level ?? []);

/**
 * Computes a dimension's level as the worst level of its indicators. Without a fresh indicator, the level is unknown. Stale indicators
 * count only if `staleIsFloor` is set.
 */
export function readDimension(rule: DimensionRule, values: readonly IndicatorValue[], today: string, staleIsFloor = false): ReadDimension {
  const read = rule.indicators.flatMap((indicator) =>
    values.filter((value) => value.indicator === indicator.code).map((value) => readIndicator(value, indicator, today, staleIsFloor)),
  );
  const indicators = read.map((one) => ({ ...one, level: isSuperseded(one, read) ? null : confirmedLevel(one, read) }));
  const level = worst(levelsOf(indicators));
  if (level === null) return { code: rule.code, level: 'unknown', indicators };
  const isKnown = indicators.some((one) => one.fresh && one.level !== null);
  return { code: rule.code, ...(isKnown ? { level } : { level: 'unknown', floor: level }), indicators };
}

export function readDimensions(values: readonly IndicatorValue[], rules: DestinationRules, today: string): ReadDimension[] {
  return rules.dimensions.map((rule) => readDimension(rule, values, today, rules.staleIsFloor));
}
