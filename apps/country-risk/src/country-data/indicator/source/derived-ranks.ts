import type { ImportProblem } from '../import-format.js';
import type { Observation } from './observation-collector.js';

/**
 * The minimum number of economies, because a rank depends on which other economies are ranked. The World Bank has covered more than 200
 * since 2004.
 */
const MIN_ECONOMIES = 190;
const LABEL = 'rank derived from the estimates, not published';

const groupOf = ({ indicator, provenance }: Observation): string => `${indicator} ${provenance.referenceEnd}`;

/**
 * Turns estimates into percentile ranks: 100 × (economies at or below this one − 1) / (economies − 1), within one indicator and period.
 * @param wanted The estimates to rank.
 * @param all Every estimate of the file, including earlier periods.
 */
export function derivedRanks(
  wanted: readonly Observation[],
  all: readonly Observation[],
): { ranks: Observation[]; problems: ImportProblem[] } {
  const groups = new Map<string, number[]>();
  for (const observation of all) {
    const group = groups.get(groupOf(observation)) ?? [];
    group.push(Number(observation.value));
    groups.set(groupOf(observation), group);
  }
  const problems = new Map<string, ImportProblem>();
  const ranks = wanted.map((observation): Observation => {
    const { indicator, value, provenance, at } = observation;
    const estimates = groups.get(groupOf(observation)) ?? [];
    if (estimates.length < MIN_ECONOMIES) {
      const found = `${indicator} has ${String(estimates.length)} estimates for ${provenance.referencePeriod}`;
      const detail = `${found}, and a rank needs at least ${String(MIN_ECONOMIES)}: import the file with all economies`;
      problems.set(groupOf(observation), { pointer: at, rule: 'rows', detail });
    }
    const below = estimates.filter((other) => other <= Number(value)).length - 1;
    return {
      ...observation,
      value: Number(((100 * below) / Math.max(estimates.length - 1, 1)).toFixed(5)),
      provenance: { ...provenance, edition: `${provenance.edition}; ${LABEL}`, origin: 'derived' },
    };
  });
  return { ranks, problems: [...problems.values()] };
}
