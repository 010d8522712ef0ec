import { levelsOf, readIndicator, worst } from './dimension-level.js';
import type { AddedRule, IndicatorValue, ReadDimension, ReadIndicator } from './dimension-level.js';

/** An added indicator's rule, and whether its publisher is active. */
export interface AddedIndicator {
  readonly rule: AddedRule;
  readonly isActive: boolean;
}

/** Attaches each active added publisher's rule to its values, and drops the values of withdrawn publishers. */
export function withAddedRules<V extends IndicatorValue>(values: readonly V[], added: readonly AddedIndicator[]): V[] {
  const byCode = new Map(added.map((one) => [one.rule.code, one]));
  return values.flatMap((value) => {
    const one = byCode.get(value.indicator);
    if (one === undefined) return [value];
    return one.isActive ? [{ ...value, addedRule: one.rule }] : [];
  });
}

/**
 * Raises a dimension by the indicators that analysts added. This runs after the rulebook's indicators and the region overrides, so an
 * added indicator never lowers a level and never makes an unknown dimension known.
 */
export function raisedByAdded(
  dimension: ReadDimension,
  values: readonly IndicatorValue[],
  today: string,
  staleIsFloor = false,
): ReadDimension {
  const added = values.flatMap((value) =>
    value.addedRule?.dimension === dimension.code ? [readIndicator(value, value.addedRule, today, staleIsFloor)] : [],
  );
  if (added.length === 0) return dimension;
  if (dimension.level !== 'unknown') return { ...dimension, added, level: worst([dimension.level, ...levelsOf(added)]) ?? dimension.level };
  const floor = staleIsFloor ? worst(levelsOf([...dimension.indicators, ...added])) : null;
  return { ...dimension, added, ...(floor === null ? {} : { floor }) };
}

/** Every indicator behind a dimension's level: the rulebook's, then the added ones. */
export const indicatorsOf = ({ indicators, added = [] }: ReadDimension): ReadIndicator[] => [...indicators, ...added];
