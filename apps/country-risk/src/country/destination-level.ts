import type { DestinationLevel } from '@safeguard/contracts';
import type { DestinationRules, DimensionCount } from '../rulebook/rulebook-content.js';
import { firstMatch } from './first-match.js';

/** Level of each dimension, D1 to D10. */
export type Dimensions = Readonly<Record<string, DestinationLevel>>;

/** See docs/concepts/destinations.md: first match, an unknown dimension counts as one high. */
export function destinationLevel(dimensions: Dimensions, rules: DestinationRules): DestinationLevel {
  const countOf = ({ of, levels }: DimensionCount): number =>
    rules.dimensions.filter(({ code, kind }) => {
      if (of !== 'all' && of !== kind && !of.includes(code)) return false;
      const level = dimensions[code] ?? 'unknown';
      return levels.includes(level) || (level === 'unknown' && levels.includes(rules.unknownDimensionCountsAs));
    }).length;
  return firstMatch(rules.level, (clause: DimensionCount) => countOf(clause) >= clause.atLeast);
}
