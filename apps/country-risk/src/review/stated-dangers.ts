import { NO, YES } from '@safeguard/rules';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import type { Review } from './evaluate-review.js';
import { individualLevel, tally } from './individual-level.js';
import { overallLevel } from './overall-level.js';

const HIGH: readonly string[] = ['high', 'critical', 'extreme'];

/**
 * Lists what makes a case dangerous when unknown factors are not counted. A stated grave factor is always listed. Lesser factors and the
 * destination are listed when together they reach a high overall level. An unknown destination level counts as low.
 */
export function statedDangers({ trace, levels }: Review, rulebook: Rulebook): string[] {
  const tables = rulebook.content.levels;
  const stated = rulebook.factors.filter((_, index) => trace.factors[index]?.truth === YES);
  const counts = tally(
    rulebook,
    trace.factors.map(({ code, truth }) => ({ code, truth: truth === YES ? YES : NO })),
  );
  const destination = levels.destination === 'unknown' ? 'low' : levels.destination;
  const isHigh = HIGH.includes(overallLevel(individualLevel(counts, tables), destination, tables));
  return [
    ...stated.filter(({ weight }) => weight === 'grave' || (isHigh && weight === 'major')).map(({ code }) => code),
    ...(isHigh && HIGH.includes(destination) ? ['destination'] : []),
  ];
}
