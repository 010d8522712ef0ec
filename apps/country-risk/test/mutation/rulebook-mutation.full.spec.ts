import { environmentOf } from '../../src/rulebook/compile-rulebook.js';
import type { CompiledSafeguard } from '../../src/rulebook/compile-rulebook.js';
import { loadRulebook } from '../../src/rulebook/load-rulebook.js';
import { loadServiceNeed } from '../../src/worked-example/service-need.loader.js';
import type { ExampleInput } from '../../src/worked-example/example-input.js';
import { ownRules } from '../../src/worked-example/rule-coverage.js';
import { examine, truthIn } from '../../src/worked-example/work-example.js';
import type { ExaminedExample } from '../../src/worked-example/work-example.js';
import { loadWrittenCases } from '../../src/worked-example/written-case.loader.js';
import { randomCase } from '../naive/random-case.js';
import { areEquivalent } from './equivalence.js';
import { mutantsOf, three, truth } from './mutants.js';
import type { Tree } from './mutants.js';

const RANDOM_CASES = 5_000;

const rulebook = loadRulebook();
const environment = environmentOf(rulebook.content);
const needOf = loadServiceNeed(environment);
const written = loadWrittenCases(rulebook).filter(({ input }) => input.state === undefined);
const baseline = written.find(({ id }) => id === 'V-0')?.input.facts ?? {};
/** The written cases say what must come out; of the random ones the naive reading of the reference says it. */
const cases = [
  ...written.map(({ input }) => examine(input, rulebook, needOf)),
  ...Array.from({ length: RANDOM_CASES }, (_, index) => examine(randomCase(index + 1, baseline), rulebook, needOf)),
];
const NOBODY = { safeguard: null, bar: false };

const ALWAYS: Tree = { op: 'constant', value: true };

/** Mistakes in the conditions of a safeguard that no case notices and that are no other way to say the same. */
function unnoticed(rule: CompiledSafeguard, among: readonly ExaminedExample[]): string[] {
  const asker = { safeguard: rule.code, bar: rule.effect === 'absolute-bar' };
  const truths = (tree: Tree): boolean[] => among.map((one) => truth(tree, truthIn(one)));
  const [applies, met] = [truths(rule.applies.root), truths(rule.met.root)];
  return (['applies', 'met'] as const).flatMap((part) => {
    // Whether some case comes out differently: what does not apply is not asked for more.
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

test.each(rulebook.safeguards.map((rule) => [rule.code, rule] as const))('%s: every mistake in its conditions is noticed', (_, rule) => {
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
      // Its own cases once more without each single paper: what a condition does not ask for is not missed.
      ...all.filter((input) => input.state === state).flatMap(withoutOne),
      ...Array.from({ length: RANDOM_CASES / 5 }, (_, index) => randomCase(index + 1, baseline)),
    ].map((input) => examine({ ...input, state }, rulebook, needOf));
  });

  test.each(rules.map((rule) => [rule.code, rule] as const))('%s: every mistake in what a State adds is noticed', (_, rule) => {
    expect(unnoticed(rule, among)).toEqual([]);
  });
});

test.each(rulebook.factors.map((rule) => [rule.code, rule] as const))('%s: every mistake in its condition is noticed', (code, rule) => {
  // An unknown minor factor is as good as none: nobody sees the difference.
  const seen = (tree: Tree, { record }: ExaminedExample): number => {
    const counted = three(tree, (atom) => atom.count(record));
    return rule.weight === 'minor' && counted === 1 ? 0 : counted;
  };
  const { live } = mutantsOf(rule.condition, environment, NOBODY);
  const survivors = live.filter(({ tree }) => cases.every((one) => seen(tree, one) === seen(rule.condition.root, one)));
  expect(survivors.map(({ change }) => `${code}: ${change}`)).toEqual([]);
});
