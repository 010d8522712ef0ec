import type { Rulebook } from '../../rulebook/compile-rulebook.js';
import { coverRules } from './rule-coverage.js';

/** Prints one line per rule and one per coverage gap. Returns whether there is no gap. */
export function printCoverage(rulebook: Rulebook, out: (line: string) => void, folder?: string): boolean {
  const rules = coverRules(rulebook, folder);
  out('rule          fires  quiet  branches');
  for (const { code, fires, quiet, branches, hit, missing } of rules) {
    out(`${code.padEnd(12)}${String(fires).padStart(7)}${String(quiet).padStart(7)}${`${String(hit)}/${String(branches)}`.padStart(10)}`);
    for (const gap of missing) out(`              ${gap}`);
  }
  const gaps = rules.reduce((sum, { missing }) => sum + missing.length, 0);
  out(gaps === 0 ? `${String(rules.length)} rules: every branch is shown both ways` : `${String(gaps)} things that no case shows`);
  return gaps === 0;
}
