import type { DestinationLevel } from '@safeguard/contracts';
import type { DestinationRules, DimensionCount } from '../rulebook/rulebook-content.js';
import { worst } from './dimension-level.js';
import type { ReadDimension } from './dimension-level.js';
import { firstMatch } from './first-match.js';

/** Level of each dimension, D1 to D10. */
export type Dimensions = Readonly<Record<string, DestinationLevel>>;

function levelByTable(dimensions: Dimensions, rules: DestinationRules, read: readonly ReadDimension[]): DestinationLevel {
  const assumed = rules.unknownDimensionCountsAs;
  const countOf = ({ of, levels }: DimensionCount): number =>
    rules.dimensions.filter(({ code, kind }) => {
      if (of !== 'all' && of !== kind && !of.includes(code)) return false;
      const level = dimensions[code] ?? 'unknown';
      if (level !== 'unknown') return levels.includes(level);
      const floor = read.find((one) => one.code === code)?.floor ?? assumed;
      return levels.some((one) => one === level || one === assumed || one === worst([floor, assumed]));
    }).length;
  return firstMatch(rules.level, (clause: DimensionCount) => countOf(clause) >= clause.atLeast);
}

/**
 * Returns the level of the first matching row (docs/concepts/destinations.md). An unknown dimension counts as one high dimension, and also
 * as its floor in `read`. Floors never make an unknown level known.
 */
export function destinationLevel(dimensions: Dimensions, rules: DestinationRules, read: readonly ReadDimension[] = []): DestinationLevel {
  const level = levelByTable(dimensions, rules, []);
  return level === 'unknown' || read.every(({ floor }) => floor === undefined) ? level : levelByTable(dimensions, rules, read);
}

/** Returns whether conflict alone makes a country extreme, while no figure tells its regions apart. */
export function lacksRegionalFigures(dimensions: Dimensions, rules: DestinationRules, read: readonly ReadDimension[]): boolean {
  const conflict = read.find(({ indicators }) => indicators.some(({ rule }) => rule.decidesRegion === true));
  if (conflict?.level !== 'extreme' || conflict.indicators.some(({ value, fresh }) => fresh && value.region !== null)) return false;
  return destinationLevel({ ...dimensions, [conflict.code]: 'high' }, rules, read) !== 'extreme';
}
