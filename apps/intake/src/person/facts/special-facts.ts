import { FACT_NAMES, FACTS } from '@safeguard/contracts';

const SPECIAL = new Set<string>(['disclosures', ...FACT_NAMES.filter((name) => FACTS[name].dataClass === 'B')]);

/** Whether a fact is sensitive (class B). Logging that it changed would nearly reveal its value, and the audit log cannot be erased. */
export const isSpecial = (name: string): boolean => SPECIAL.has(name);
