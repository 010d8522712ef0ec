import { isDeepStrictEqual } from 'node:util';
import type { FactName, Facts, FactValue } from '@safeguard/contracts';
import { isRiskIndicator } from '../../person/facts/risk-indicators.js';

/** The facts and evidence that linked referrals have added to a return. For a list fact, `facts` holds only the added items. */
export interface FilledContent {
  readonly facts: Facts;
  readonly evidenceIds: readonly string[];
}

export const NOTHING_FILLED: FilledContent = { facts: {}, evidenceIds: [] };

export const itemsOf = (value: FactValue | undefined): readonly unknown[] => (Array.isArray(value) ? (value as readonly unknown[]) : []);

export const includesItem = (list: readonly unknown[], item: unknown): boolean => list.some((each) => isDeepStrictEqual(each, item));

/** Whether a single value counts against the return or delays it. */
export const warns = (name: FactName, value: FactValue | undefined): boolean =>
  typeof value === 'string' && isRiskIndicator({ name, value, companion: null });

/** Returns the names of the referral-filled facts that `facts` still holds. */
export function filledFacts(filled: FilledContent, facts: Facts): FactName[] {
  return (Object.keys(filled.facts) as FactName[]).filter((name) => {
    const value = filled.facts[name];
    return Array.isArray(value) ? itemsOf(value).every((item) => includesItem(itemsOf(facts[name]), item)) : value === facts[name];
  });
}

/** Returns the filled facts that only the referral may change: its risk indicators and its list items. */
export const referralOwnedFacts = (filled: FilledContent, facts: Facts): FactName[] =>
  filledFacts(filled, facts).filter((name) => Array.isArray(filled.facts[name]) || warns(name, filled.facts[name]));
