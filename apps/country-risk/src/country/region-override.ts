import { regionContains } from '@safeguard/contracts';
import type { DestinationLevel } from '@safeguard/contracts';
import type { DestinationRules, KnownLevel } from '../rulebook/rulebook-content.js';
import { raisedByAdded } from './added-indicator.js';
import { isWorseValue, levelOfValue, outranks, readDimensions, worst } from './dimension-level.js';
import type { IndicatorValue, ReadDimension, ReadIndicator } from './dimension-level.js';

/**
 * An analyst's override of a region's level (docs/concepts/destinations.md). Any dimension can be raised at once. Lowering D1 needs two
 * analysts and evidence.
 */
export interface RegionOverride {
  /** ISO 3166-2. */
  readonly region: string;
  readonly dimension: string;
  readonly effect: 'raise' | 'lower';
  readonly level: KnownLevel;
  readonly source: string;
  readonly from: string;
  /** The last day, or null if the override lasts until a user ends it. */
  readonly until: string | null;
}

const MILDEST_FIRST: readonly KnownLevel[] = ['low', 'moderate', 'high', 'extreme'];

/**
 * Reads the dimensions of a region. A null region gives the worst of the country and its regions. Data on a region applies to every place
 * that lies or may lie in it. A region's own fresh figure for a `decidesRegion` indicator replaces that dimension's values for the country
 * and other containing areas, unless one of those areas has a later figure for that indicator.
 */
export function readRegion(
  values: readonly IndicatorValue[],
  overrides: readonly RegionOverride[],
  rules: DestinationRules,
  today: string,
  region: string | null,
): ReadDimension[] {
  const inForce = overrides.filter(({ from, until }) => from <= today && (until === null || today <= until));
  const concerning = values.filter((value) => value.region === null || mayConcern(value.region, region));
  return readDimensions(concerning, rules, today).map((read) => {
    const own = region === null ? read : ownFigure(read, region);
    const here = inForce.filter(({ dimension, region: of }) => dimension === read.code && mayConcern(of, region));
    const applicable = here.filter(
      ({ effect, level }) => effect === 'raise' || rules.reassuresNarrowly !== true || isStepBelow(level, own.level),
    );
    return raisedByAdded({ ...own, level: overridden(own.level, applicable, region) }, concerning, today, rules.staleIsFloor);
  });
}

/**
 * Returns whether a lowering is exactly one step below the level of the figures. This identifies the level that the analysts assessed, so
 * the lowering does not apply once the figures give a worse level.
 */
export const isStepBelow = (level: KnownLevel, figures: DestinationLevel): boolean =>
  MILDEST_FIRST[MILDEST_FIRST.indexOf(level) + 1] === figures;

/**
 * Returns whether a lowering still matches the figures after a change. The earlier figures are checked too, because they may have gone
 * stale since the last change. No level lies above extreme, so at that level any worse figure counts as a worsening.
 */
export function loweringStillApplies(
  { region, dimension, level }: RegionOverride,
  figures: readonly [before: readonly IndicatorValue[], after: readonly IndicatorValue[]],
  rules: DestinationRules,
  today: string,
): boolean {
  const current = { ...rules, staleIsFloor: false };
  const [before, after] = figures.map((values) => readRegion(values, [], current, today, region).find(({ code }) => code === dimension));
  if (before === undefined || after?.level !== before.level || !isStepBelow(level, after.level)) return false;
  const wasAsBad = ({ rule, value }: ReadIndicator): boolean =>
    before.indicators
      .filter(isExtreme)
      .some((was) => was.rule === rule && was.value.region === value.region && !isWorseValue(rule, value.value, was.value.value));
  return after.level !== 'extreme' || after.indicators.filter(isExtreme).every(wasAsBad);
}

/** Ignores the confirming indicator, because deaths added by a correction count in a region without that confirmation. */
const isExtreme = ({ rule, value, level }: ReadIndicator): boolean => level !== null && levelOfValue(rule, value.value) === 'extreme';

const mayConcern = (area: string, region: string | null): boolean => region === null || regionContains(area, region) !== 'no';

function ownFigure(read: ReadDimension, region: string): ReadDimension {
  const own = read.indicators.find(({ value, rule, fresh }) => rule.decidesRegion === true && value.region === region && fresh);
  if (own === undefined || read.indicators.some((other) => other.rule === own.rule && outranks(other, own))) return read;
  const levels = read.indicators.flatMap(({ value, level }) => (isWithin(value.region, region) && level !== null ? [level] : []));
  return { ...read, level: worst([...levels, ...levelsAfterCorrection(own, read)]) ?? 'unknown' };
}

/**
 * Deaths that a later correction added to the country's count have no location. Like other unlocated events, they count in every region.
 */
function levelsAfterCorrection({ rule, value }: ReadIndicator, { indicators }: ReadDimension): KnownLevel[] {
  const now = indicators.find((other) => other.rule === rule && other.value.region === null)?.value.value;
  if (rule.correctionsCount !== true || value.countryThen === undefined || typeof now !== 'number' || typeof value.value !== 'number')
    return [];
  const level = levelOfValue(rule, value.value + Math.max(0, now - value.countryThen));
  return level === null ? [] : [level];
}

const isWithin = (area: string | null, region: string): boolean =>
  area === region || (area !== null && regionContains(area, region) === 'unknown');

/**
 * Applies overrides to a level. Lowering goes at most one step, never below moderate, and only in the named region. Raising is applied
 * last, so that it prevails.
 */
function overridden(level: DestinationLevel, overrides: readonly RegionOverride[], region: string | null): DestinationLevel {
  const lowers = overrides.filter(({ effect, region: of }) => effect === 'lower' && of === region).map((one) => one.level);
  const raises = overrides.filter(({ effect }) => effect === 'raise').map((one) => one.level);
  // An unknown level ranks with extreme, so only a raise to extreme replaces it.
  if (level === 'unknown') return raises.includes('extreme') ? 'extreme' : 'unknown';
  const oneStep = MILDEST_FIRST[Math.max(MILDEST_FIRST.indexOf(level) - 1, MILDEST_FIRST.indexOf('moderate'))] ?? level;
  const lowered =
    lowers.length === 0 || MILDEST_FIRST.indexOf(level) <= MILDEST_FIRST.indexOf('moderate')
      ? level
      : (worst([oneStep, ...lowers]) ?? level);
  const kept = MILDEST_FIRST.indexOf(lowered) < MILDEST_FIRST.indexOf(level) ? lowered : level;
  return worst([kept, ...raises]) ?? kept;
}
