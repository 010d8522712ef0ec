import { environmentOf } from '../../src/rulebook/compile-rulebook.js';
import type { CompiledSafeguard } from '../../src/rulebook/compile-rulebook.js';
import { loadRulebook } from '../../src/rulebook/load-rulebook.js';
import { loadServiceNeed } from '../../src/analysis/worked-example/service-need.loader.js';
import type { ExampleInput } from '../../src/analysis/worked-example/example-input.js';
import { ownRules } from '../../src/analysis/worked-example/rule-coverage.js';
import { examine, truthIn } from '../../src/analysis/worked-example/evaluate-example.js';
import type { ExaminedExample } from '../../src/analysis/worked-example/evaluate-example.js';
import { loadWrittenCases } from '../../src/analysis/worked-example/written-case.loader.js';
import { randomCase } from '../naive/random-case.js';
import { areEquivalent } from './equivalence.js';
import { mutantsOf, threeValued, truth } from './mutants.js';
import type { Tree } from './mutants.js';

const RANDOM_CASES = 5_000;

const rulebook = loadRulebook();
const environment = environmentOf(rulebook.content);
const needOf = loadServiceNeed(environment);
const written = loadWrittenCases(rulebook).filter(({ input }) => !Object.hasOwn(rulebook.content.overlays, input.state ?? ''));
const baseline = written.find(({ id }) => id === 'V-0')?.input.facts ?? {};
/**
 * The written cases state their expected results. For the random cases, the naive reference implementation supplies the expected results.
 */
const cases = [
  ...written.map(({ input }) => examine(input, rulebook, needOf)),
  ...Array.from({ length: RANDOM_CASES }, (_, index) => examine(randomCase(index + 1, baseline), rulebook, needOf)),
];
const NOBODY = { safeguard: null, bar: false };

const ALWAYS: Tree = { op: 'constant', value: true };

/** Returns the mutants of a safeguard's conditions that no case detects and that are not equivalent to the original. */
function unnoticed(rule: CompiledSafeguard, among: readonly ExaminedExample[]): string[] {
  const asker = { safeguard: rule.code, bar: rule.effect === 'absolute-bar' };
  const truths = (tree: Tree): boolean[] => among.map((one) => truth(tree, truthIn(one)));
  const [applies, met] = [truths(rule.applies.root), truths(rule.met.root)];
  return (['applies', 'met'] as const).flatMap((part) => {
    // Returns whether any case has a different result. `met` is only evaluated where the safeguard applies.
    const isNoticed = (tree: Tree): boolean =>
      among.some((one, at) => {
        if (part === 'met') return applies[at] === true && truth(tree, truthIn(one)) !== met[at];
        return truth(tree, truthIn(one)) !== applies[at];
      });
    const whenAsked = part === 'met' ? rule.applies.root : ALWAYS;
    return mutantsOf(rule[part], environment, asker)
      .live.filter(({ tree }) => !isNoticed(tree))
      .filter(({ tree }) => !areEquivalent(whenAsked, rule[part].root, tree, environment, needOf))
      .map(({ change }) => `${part}: ${change}`);
  });
}

test.each(rulebook.safeguards.map((rule) => [rule.code, rule] as const))('%s: every mutant of its conditions is detected', (_, rule) => {
  expect(unnoticed(rule, cases)).toEqual([]);
});

const withoutOne = ({ evidence = [], ...input }: ExampleInput): ExampleInput[] =>
  evidence.map((_, left) => ({ ...input, evidence: evidence.toSpliced(left, 1) }));
const ofStates = [...rulebook.ofStates].map(([state, own]) => [state, ownRules(rulebook, own)] as const);
describe.each(ofStates.filter(([, rules]) => rules.length > 0))('%s', (state, rules) => {
  let among: ExaminedExample[];
  beforeAll(() => {
    const all = loadWrittenCases(rulebook).map(({ input }) => input);
    among = [
      ...all,
      // Adds the State's own cases with each record removed in turn, to detect a condition that omits a requirement.
      ...all.filter((input) => input.state === state).flatMap(withoutOne),
      ...Array.from({ length: RANDOM_CASES / 5 }, (_, index) => randomCase(index + 1, baseline)),
    ].map((input) => examine({ ...input, state }, rulebook, needOf));
  });

  test.each(rules.map((rule) => [rule.code, rule] as const))("%s: every mutant of a State's conditions is detected", (_, rule) => {
    expect(unnoticed(rule, among)).toEqual([]);
  });
});

test.each(rulebook.factors.map((rule) => [rule.code, rule] as const))('%s: every mutant of its condition is detected', (code, rule) => {
  // An unknown minor factor counts as absent, so that difference cannot be observed.
  const seen = (tree: Tree, { record }: ExaminedExample): number => {
    const counted = threeValued(tree, (atom) => atom.count(record));
    return rule.weight === 'minor' && counted === 1 ? 0 : counted;
  };
  const { live } = mutantsOf(rule.condition, environment, NOBODY);
  const survivors = live.filter(({ tree }) => cases.every((one) => seen(tree, one) === seen(rule.condition.root, one)));
  expect(survivors.map(({ change }) => `${code}: ${change}`)).toEqual([]);
});
