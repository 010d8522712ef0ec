import { regionContains } from '@safeguard/contracts';
import type { DestinationLevel } from '@safeguard/contracts';
import type { DestinationRules, KnownLevel } from '../rulebook/rulebook-content.js';
import { raisedByAdded } from './added-indicator.js';
import { isWorseValue, levelOfValue, outranks, readDimensions, worst } from './dimension-level.js';
import type { IndicatorValue, ReadDimension, ReadIndicator } from './dimension-level.js';

/**
 * An analyst's judgement of a region: any dimension raised at once; D1 lowered by two analysts with evidence
 * (docs/concepts/destinations.md).
 */
export interface RegionOverride {
  /** ISO 3166-2. */
  readonly region: string;
  readonly dimension: string;
  readonly effect: 'raise' | 'lower';
  readonly level: KnownLevel;
  readonly source: string;
  readonly from: string;
  /** Last day; null = until ended by an act. */
  readonly until: string | null;
}

const MILDEST_FIRST: readonly KnownLevel[] = ['low', 'moderate', 'high', 'extreme'];

/**
 * The dimensions of a region (null = unknown: the worst of country and regions). What is said of a region counts in all that lies in it or
 * may lie in it. Where a region has a fresh figure of its own of an indicator that decides regions, the values of that dimension for the
 * country, and for what else it lies in, do not count there, unless one of that indicator is of a later period.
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
    const holding = here.filter(
      ({ effect, level }) => effect === 'raise' || rules.reassuresNarrowly !== true || isStepBelow(level, own.level),
    );
    return raisedByAdded({ ...own, level: overridden(own.level, holding, region) }, concerning, today, rules.staleIsFloor);
  });
}

/** A lowering is entered one step below the figures, and so tells which level was judged: of a worse one it says nothing. */
export const isStepBelow = (level: KnownLevel, figures: DestinationLevel): boolean =>
  MILDEST_FIRST[MILDEST_FIRST.indexOf(level) + 1] === figures;

/**
 * Whether a lowering still speaks of the figures after a change. Those before it count too, as they may have gone stale since the last.
 * Above extreme there is no level that would tell of a worsening: there every figure does.
 */
export function outlasts(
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

/** Whatever a second indicator says: what a correction adds counts in a region without it. */
const isExtreme = ({ rule, value, level }: ReadIndicator): boolean => level !== null && levelOfValue(rule, value.value) === 'extreme';

const mayConcern = (said: string, region: string | null): boolean => region === null || regionContains(said, region) !== 'no';

function ownFigure(read: ReadDimension, region: string): ReadDimension {
  const own = read.indicators.find(({ value, rule, fresh }) => rule.decidesRegion === true && value.region === region && fresh);
  if (own === undefined || read.indicators.some((other) => other.rule === own.rule && outranks(other, own))) return read;
  const levels = read.indicators.flatMap(({ value, level }) => (isWithin(value.region, region) && level !== null ? [level] : []));
  return { ...read, level: worst([...levels, ...corrected(own, read)]) ?? 'unknown' };
}

/** What a correction has added to the country's count since is located nowhere, and so counts in every region, as such events do. */
function corrected({ rule, value }: ReadIndicator, { indicators }: ReadDimension): KnownLevel[] {
  const now = indicators.find((other) => other.rule === rule && other.value.region === null)?.value.value;
  if (rule.correctionsCount !== true || value.countryThen === undefined || typeof now !== 'number' || typeof value.value !== 'number')
    return [];
  const level = levelOfValue(rule, value.value + Math.max(0, now - value.countryThen));
  return level === null ? [] : [level];
}

const isWithin = (said: string | null, region: string): boolean =>
  said === region || (said !== null && regionContains(said, region) === 'unknown');

/** Lowered by one step at most, never below moderate, and only in the very region that was judged; what raises comes last, so that it stands. */
function overridden(level: DestinationLevel, overrides: readonly RegionOverride[], region: string | null): DestinationLevel {
  const lowers = overrides.filter(({ effect, region: of }) => effect === 'lower' && of === region).map((one) => one.level);
  const raises = overrides.filter(({ effect }) => effect === 'raise').map((one) => one.level);
  // An unknown level ranks with extreme: only extreme is no milder.
  if (level === 'unknown') return raises.includes('extreme') ? 'extreme' : 'unknown';
  const oneStep = MILDEST_FIRST[Math.max(MILDEST_FIRST.indexOf(level) - 1, MILDEST_FIRST.indexOf('moderate'))] ?? level;
  const lowered =
    lowers.length === 0 || MILDEST_FIRST.indexOf(level) <= MILDEST_FIRST.indexOf('moderate')
      ? level
      : (worst([oneStep, ...lowers]) ?? level);
  const kept = MILDEST_FIRST.indexOf(lowered) < MILDEST_FIRST.indexOf(level) ? lowered : level;
  return worst([kept, ...raises]) ?? kept;
}
