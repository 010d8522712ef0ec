import { isDeepStrictEqual } from 'node:util';
import type { FactName, Facts, FactValue } from '@safeguard/contracts';
import { isWarning } from '../../person/facts/risk-indicators.js';

/** What linked referrals have put on a return. For a list, `facts` holds only the items that they added. */
export interface Filled {
  readonly facts: Facts;
  readonly evidenceIds: readonly string[];
}

export const NOTHING_FILLED: Filled = { facts: {}, evidenceIds: [] };

export const itemsOf = (value: FactValue | undefined): readonly unknown[] => (Array.isArray(value) ? (value as readonly unknown[]) : []);

export const includesItem = (list: readonly unknown[], item: unknown): boolean => list.some((each) => isDeepStrictEqual(each, item));

/** Whether a single value speaks against the return, or makes it wait. */
export const warns = (name: FactName, value: FactValue | undefined): boolean =>
  typeof value === 'string' && isWarning({ name, value, companion: null });

/** The filled facts that `facts` still holds. */
export function filledFacts(filled: Filled, facts: Facts): FactName[] {
  return (Object.keys(filled.facts) as FactName[]).filter((name) => {
    const value = filled.facts[name];
    return Array.isArray(value) ? itemsOf(value).every((item) => includesItem(itemsOf(facts[name]), item)) : value === facts[name];
  });
}

/** Those of them that only the referral may change: its warnings and its list items. */
export const keptFacts = (filled: Filled, facts: Facts): FactName[] =>
  filledFacts(filled, facts).filter((name) => Array.isArray(filled.facts[name]) || warns(name, filled.facts[name]));
