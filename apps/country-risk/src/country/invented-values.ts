import { addDays } from '@safeguard/contracts';
import type { DestinationRules } from '../rulebook/rulebook-content.js';
import { readDimensions } from './dimension-level.js';
import type { IndicatorValue, Origin } from './dimension-level.js';

/** The publisher of every invented value, including those that earlier releases stored. */
export const DEMONSTRATION = 'demonstration';

export const isInvented = ({ publisher }: Pick<IndicatorValue, 'publisher'>): boolean => publisher === DEMONSTRATION;

/** The label that profiles and reviews show beside a value. */
export const originShown = (value: IndicatorValue): { origin?: Origin | 'invented' } => (isInvented(value) ? { origin: 'invented' } : {});

/**
 * Returns one country's values for a demonstration, using an invented value only where the real one is missing or stale. The invented value
 * takes over a day early, because profiles are refreshed every few hours and not at midnight.
 */
export function withGapsFilled<T extends IndicatorValue>(
  real: readonly T[],
  invented: readonly T[],
  rules: DestinationRules,
  today: string,
): T[] {
  const read = readDimensions(real, rules, addDays(today, 1)).flatMap(({ indicators }) => indicators);
  const covered = new Set(read.filter(({ fresh, value }) => fresh && value.region === null).map(({ rule }) => rule.code));
  const fillers = invented.filter(({ indicator }) => !covered.has(indicator));
  const isReplaced = ({ indicator, region }: T): boolean => region === null && fillers.some((filler) => filler.indicator === indicator);
  return [...real.filter((value) => !isReplaced(value)), ...fillers];
}
