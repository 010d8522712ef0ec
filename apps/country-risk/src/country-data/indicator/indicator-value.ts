import { isOutOfRange } from '../../country/dimension-level.js';
import type { DestinationRules, IndicatorRule } from '../../rulebook/rulebook-content.js';
import { numberOf } from './source/cell.js';

export type IndicatorRules = ReadonlyMap<string, IndicatorRule>;
export const indicatorRules = (rules: DestinationRules): IndicatorRules =>
  new Map(rules.dimensions.flatMap((dimension) => dimension.indicators.map((rule) => [rule.code, rule])));

/** Checks whether an indicator is a count. Uses the unit, so that it also works for rulebooks that are already in force. */
export const isCounted = ({ unit }: IndicatorRule): boolean => ['deaths', 'inhabitants', 'treaties'].includes(unit);

/** Parses a text as one of the indicator's classes or a number in its range. Returns null if it is neither. */
export function readValue(rule: IndicatorRule, text: string): number | string | null {
  if (rule.classes !== undefined) return Object.hasOwn(rule.classes, text) ? text : null;
  const value = numberOf(text);
  return value === null || isOutOfRange(rule, value) ? null : value;
}

export function expectedOf({ classes, range }: IndicatorRule): string {
  if (classes !== undefined) return `one of ${Object.keys(classes).join(', ')}`;
  return range === undefined ? 'a number' : `a number from ${String(range[0])} to ${String(range[1])}`;
}
