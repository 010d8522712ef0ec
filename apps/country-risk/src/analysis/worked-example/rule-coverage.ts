import { FACTS } from '@safeguard/contracts';
import { count, holdsBy, NO, UNKNOWN, YES } from '@safeguard/rules';
import type { Atom, Condition, Count } from '@safeguard/rules';
import { environmentOf } from '../../rulebook/compile-rulebook.js';
import type { CompiledSafeguard, Rulebook } from '../../rulebook/compile-rulebook.js';
import { loadServiceNeed } from './service-need.loader.js';
import { examine, truthIn } from './evaluate-example.js';
import type { ExaminedExample } from './evaluate-example.js';
import { loadWrittenCases } from './written-case.loader.js';

/** How well the written cases cover one rule. */
export interface RuleCoverage {
  readonly code: string;
  /** The number of cases in which the safeguard is open or the factor counts. */
  readonly fires: number;
  readonly quiet: number;
  readonly branches: number;
  readonly hit: number;
  /** Descriptions of the gaps. Empty if the rule is fully covered. */
  readonly missing: readonly string[];
}

const WORDS = { [NO]: 'no', [UNKNOWN]: 'unknown', [YES]: 'yes' } as const;

/** Lists the atoms of a condition that the cases do not show as both true and false, regardless of the other atoms. */
function branchesOf(condition: Condition, part: string, cases: readonly ExaminedExample[]): string[] {
  return condition.atoms.flatMap((atom) => {
    const seen = new Set(cases.map((one) => truthIn(one)(atom)));
    return [true, false].filter((truth) => !seen.has(truth)).map((truth) => `${part}: ${atom.text} is never ${String(truth)}`);
  });
}

/**
 * @param all The cases used for branch coverage.
 * @param own The cases of the State that the rule belongs to.
 */
function coverSafeguard(
  code: string,
  { applies, met }: CompiledSafeguard,
  all: readonly ExaminedExample[],
  own: readonly ExaminedExample[] = all,
): RuleCoverage {
  const fires = own.filter((one) => holdsBy(applies, truthIn(one)) && !holdsBy(met, truthIn(one))).length;
  const missing = [...branchesOf(applies, 'applies', all), ...branchesOf(met, 'met', all)];
  const branches = 2 * (applies.atoms.length + met.atoms.length);
  const hit = branches - missing.length;
  if (fires === 0) missing.push('never open');
  if (fires === own.length) missing.push('open in every case');
  return { code, fires, quiet: own.length - fires, branches, hit, missing };
}

/** An undisclosed fact counts as no, so a disclosure is never unknown. */
const truthsOf = ({ subject }: Atom): readonly Count[] =>
  (FACTS as Record<string, { kind: string } | undefined>)[subject]?.kind === 'disclosure' ? [YES, NO] : [YES, NO, UNKNOWN];

function coverFactor(code: string, condition: Condition, cases: readonly ExaminedExample[]): RuleCoverage {
  const counts = cases.map(({ record }) => count(condition, record));
  const missing: string[] = [];
  let branches = 0;
  for (const atom of condition.atoms) {
    const seen = new Set(cases.map(({ record }) => atom.count(record)));
    branches += truthsOf(atom).length;
    for (const truth of truthsOf(atom)) if (!seen.has(truth)) missing.push(`${atom.text} is never ${WORDS[truth]}`);
  }
  const times = (truth: Count): number => counts.filter((one) => one === truth).length;
  return { code, fires: times(YES), quiet: times(NO), branches, hit: branches - missing.length, missing };
}

/** Returns the safeguards that a State adds or strengthens. */
export function ownRules(core: Rulebook, own: Rulebook): CompiledSafeguard[] {
  const written = new Map(core.safeguards.map((rule) => [rule.code, rule]));
  return own.safeguards.filter(({ code, applies, met }) => {
    const before = written.get(code);
    return before?.applies.source !== applies.source || before.met.source !== met.source;
  });
}

/** Measures how the shipped cases cover every rule and branch of the core and the overlays. */
export function coverRules(rulebook: Rulebook, folder?: string): RuleCoverage[] {
  const needOf = loadServiceNeed(environmentOf(rulebook.content));
  const cases = loadWrittenCases(rulebook, folder).map(({ input }) => ({ state: input.state, examined: examine(input, rulebook, needOf) }));
  const all = cases.map(({ examined }) => examined);
  return [
    ...rulebook.safeguards.map((rule) => coverSafeguard(rule.code, rule, all)),
    ...rulebook.factors.map(({ code, condition }) => coverFactor(code, condition, all)),
    ...[...rulebook.ofStates].flatMap(([state, own]) => {
      const there = cases.filter((one) => one.state === state).map(({ examined }) => examined);
      return ownRules(rulebook, own).map((rule) => coverSafeguard(`${state} ${rule.code}`, rule, all, there));
    }),
  ];
}
