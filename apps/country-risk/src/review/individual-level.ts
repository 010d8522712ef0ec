import type { IndividualLevel } from '@safeguard/contracts';
import { count, NO, YES } from '@safeguard/rules';
import type { Count, Reading } from '@safeguard/rules';
import { firstMatch } from '../country/first-match.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import type { Counts, LevelTables } from '../rulebook/rulebook-content.js';

export interface CountedFactor {
  readonly code: string;
  readonly truth: Count;
}

/** Evaluates each risk factor once, as yes, no or unknown (docs/reference/generated/rulebook.md#risk-factors). */
export function countFactors(rulebook: Rulebook, reading: Reading): CountedFactor[] {
  return rulebook.factors.map(({ code, condition }) => ({ code, truth: count(condition, reading) }));
}

/** Counts the grave, major and minor factors (docs/concepts/risk-review.md#risk-levels). An unknown factor counts one class lower. */
export function tally(rulebook: Rulebook, counted: readonly CountedFactor[]): Counts {
  const classes = { grave: 0, major: 0, minor: 0, none: 0 };
  for (const [index, { truth }] of counted.entries()) {
    const weight = rulebook.factors[index]?.weight;
    if (weight === undefined || truth === NO) continue;
    classes[truth === YES ? weight : rulebook.content.levels.unknownCountsAs[weight]] += 1;
  }
  return { graves: classes.grave, majors: classes.major, minors: classes.minor };
}

export function individualLevel(counts: Counts, tables: LevelTables): IndividualLevel {
  return firstMatch(tables.individual, (clause: Partial<Counts>) =>
    (['graves', 'majors', 'minors'] as const).every((weight) => counts[weight] >= (clause[weight] ?? 0)),
  );
}
