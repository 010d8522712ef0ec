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

/** One value of one indicator, with where it comes from (docs/concepts/destinations.md: every value keeps these). */
export interface IndicatorValue {
  readonly indicator: string;
  /** ISO 3166-2; null = the whole country. */
  readonly region: string | null;
  /** A number, or the publisher's class. */
  readonly value: number | string;
  readonly publisher: string;
  readonly edition: string;
  /** What it describes, in the publisher's words: a year, a release. */
  readonly referencePeriod: string;
  /** End of the reference period, `YYYY-MM-DD`: age runs from here. */
  readonly referenceEnd: string;
  readonly licence: string;
  /** Address or document it was taken from. */
  readonly source: string;
  /** Absent where nobody stated it. */
  readonly origin?: Origin;
  /** Import or act that brought it. */
  readonly importId: string;
  readonly checksum: string;
  /** Of a region's figure: that of its country which came with it. Older versions of a profile do not say. */
  readonly countryThen?: number;
  /** Part of the profile version, so older versions and their reviews read as before. */
  readonly extension?: EditionExtension;
  /** Only of an indicator that analysts added. The profile version holds the rule, because no rulebook does, so that reviews replay. */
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
  /** null: shown only, no value of its scale, or stale without being a floor. */
  readonly level: KnownLevel | null;
}
export interface ReadDimension {
  readonly code: string;
  readonly level: DestinationLevel;
  /** Of an unknown dimension: the worst level of its stale figures. */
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

/** Level of a value by the published classes or cut-offs; null when it is no value of the scale. */
export function levelOfValue(rule: IndicatorRule, value: number | string): KnownLevel | null {
  if (rule.classes !== undefined) return rule.classes[String(value)] ?? null;
  if (typeof value !== 'number' || rule.cutoffs === undefined || isOutOfRange(rule, value)) return null;
  const bounds = Object.entries(rule.cutoffs) as [KnownLevel, number][];
  const reached = bounds.filter(([, bound]) => value >= bound).map(([level]) => level);
  if (rule.direction === 'higher-is-worse') return worst(reached) ?? 'low';
  return MILDEST_FIRST.find((level) => reached.includes(level)) ?? rule.below ?? 'extreme';
}

/** Numbers by the direction of their scale, also within a level; classes by their levels. */
export function isWorseValue(rule: IndicatorRule, value: number | string, than: number | string): boolean {
  if (typeof value === 'number' && typeof than === 'number') return rule.direction === 'higher-is-worse' ? value > than : value < than;
  const rank = (one: number | string): number => MILDEST_FIRST.indexOf(levelOfValue(rule, one) ?? 'low');
  return rank(value) > rank(than);
}

export function isOutOfRange(rule: IndicatorRule, value: number): boolean {
  return !Number.isFinite(value) || (rule.range !== undefined && (value < rule.range[0] || value > rule.range[1]));
}

/** Whether a figure is too old to speak against another: both may be fresh, and a war may have begun between them. */
export const outranks = (later: ReadIndicator, earlier: ReadIndicator): boolean =>
  later.rule.outranksOlder === true && later.value.referenceEnd > earlier.value.referenceEnd;

/** A level that needs a second indicator to stand, such as deaths per inhabitant; without it the milder one, never none. */
function confirmed(first: ReadIndicator, others: readonly ReadIndicator[]): KnownLevel | null {
  const { rule, level, value } = first;
  if (rule.confirm === undefined || level !== rule.confirm.level) return level;
  const { indicator, atLeast, otherwise } = rule.confirm;
  const second = others.find(
    (other) => other.rule.code === indicator && other.value.region === value.region && (other.fresh || !first.fresh),
  );
  const known = second?.value.value;
  // Nothing known of the second, or no value of its scale: the worse level stands.
  if (second === undefined || typeof known !== 'number' || isOutOfRange(second.rule, known)) return level;
  // Ids are in order of time: a rate that came before the count of its period was worked out from another one.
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

/** A region without deaths is missing from later editions, so its stale count ends with a later count for the country. */
const isSuperseded = (one: ReadIndicator, all: readonly ReadIndicator[]): boolean =>
  !one.fresh && all.some((other) => other.rule === one.rule && other.value.region === null && outranks(other, one));

export const levelsOf = (indicators: readonly ReadIndicator[]): KnownLevel[] => indicators.flatMap(({ level }) => level ?? []);

/** A dimension takes the worst level of its indicators; without a fresh one it is unknown. Stale ones count only if `staleIsFloor`. */
export function readDimension(rule: DimensionRule, values: readonly IndicatorValue[], today: string, staleIsFloor = false): ReadDimension {
  const read = rule.indicators.flatMap((indicator) =>
    values.filter((value) => value.indicator === indicator.code).map((value) => readIndicator(value, indicator, today, staleIsFloor)),
  );
  const indicators = read.map((one) => ({ ...one, level: isSuperseded(one, read) ? null : confirmed(one, read) }));
  const level = worst(levelsOf(indicators));
  if (level === null) return { code: rule.code, level: 'unknown', indicators };
  const isKnown = indicators.some((one) => one.fresh && one.level !== null);
  return { code: rule.code, ...(isKnown ? { level } : { level: 'unknown', floor: level }), indicators };
}

export function readDimensions(values: readonly IndicatorValue[], rules: DestinationRules, today: string): ReadDimension[] {
  return rules.dimensions.map((rule) => readDimension(rule, values, today, rules.staleIsFloor));
}
