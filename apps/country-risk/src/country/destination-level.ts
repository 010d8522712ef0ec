import type { DestinationLevel } from '@safeguard/contracts';
import type { DestinationRules, DimensionCount } from '../rulebook/rulebook-content.js';
import { worst } from './dimension-level.js';
import type { ReadDimension } from './dimension-level.js';
import { firstMatch } from './first-match.js';

/** Level of each dimension, D1 to D10. */
export type Dimensions = Readonly<Record<string, DestinationLevel>>;

function levelByLadder(dimensions: Dimensions, rules: DestinationRules, read: readonly ReadDimension[]): DestinationLevel {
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
 * See docs/concepts/destinations.md: first match. An unknown dimension counts as one high, and also as its floor in `read`. Floors never
 * make an unknown level known.
 */
export function destinationLevel(dimensions: Dimensions, rules: DestinationRules, read: readonly ReadDimension[] = []): DestinationLevel {
  const level = levelByLadder(dimensions, rules, []);
  return level === 'unknown' || read.every(({ floor }) => floor === undefined) ? level : levelByLadder(dimensions, rules, read);
}
