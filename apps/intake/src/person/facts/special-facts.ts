import { FACT_NAMES, FACTS } from '@safeguard/contracts';

const SPECIAL = new Set<string>(['disclosures', ...FACT_NAMES.filter((name) => FACTS[name].dataClass === 'B')]);

/** Class B. That such a fact changed all but says what it is, and the audit log cannot be erased. */
export const isSpecial = (name: string): boolean => SPECIAL.has(name);
