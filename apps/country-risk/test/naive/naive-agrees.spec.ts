import { FIRST_SEED, sampleSize } from '@safeguard/testing';
import { environmentOf } from '../../src/rulebook/compile-rulebook.js';
import { loadRulebook } from '../../src/rulebook/load-rulebook.js';
import type { ExampleInput } from '../../src/analysis/worked-example/example-input.js';
import { loadServiceNeed } from '../../src/analysis/worked-example/service-need.loader.js';
import { evaluateExample } from '../../src/analysis/worked-example/evaluate-example.js';
import { loadWrittenCases } from '../../src/analysis/worked-example/written-case.loader.js';
import { naiveReview } from './naive-review.js';
import { randomCase } from './random-case.js';
import { randomFamily } from './random-family.js';
import { toNaiveCase } from './to-naive-case.js';

const rulebook = loadRulebook();
const needOf = loadServiceNeed(environmentOf(rulebook.content));
/** The reference implementation covers only the core. Overlays are tested separately. */
const cases = loadWrittenCases(rulebook).filter(({ input }) => input.state === undefined);
const complete = cases.find(({ id }) => id === 'V-0')?.input ?? {};
const baseline = complete.facts ?? {};
const FULL = process.env['TEST_FULL'] === '1';
const CASES = sampleSize(1_500, 30_000);
const FAMILIES = sampleSize(700, 5_000);

function compare(from: (seed: number) => ExampleInput, count: number): void {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + count; seed += 1) {
    const input = from(seed);
    const [naive, ours] = [naiveReview(toNaiveCase(input)), evaluateExample(input, rulebook, needOf)];
    if (JSON.stringify(naive) === JSON.stringify(ours)) continue;
    expect({ seed, result: ours }).toEqual({ seed, result: naive });
  }
}

test.each(
  cases
    .filter(({ input }) => input.declined?.length === 0 && input.destination?.indicators === undefined)
    .map((one) => [one.id, one] as const),
)('written case %s: the naive reference implementation gives the same result', (_, { input }) => {
  expect(naiveReview(toNaiveCase(input))).toEqual(evaluateExample(input, rulebook, needOf));
});

test(
  'random cases: the rulebook and the naive reference implementation agree in every field',
  () => {
    compare((seed) => randomCase(seed, baseline), CASES);
  },
  FULL ? 7_200_000 : 300_000,
);

test(
  'random families: both agree on the persons whom a determination is for or against',
  () => {
    compare((seed) => randomFamily(seed, complete), FAMILIES);
  },
  FULL ? 3_600_000 : 300_000,
);

test('random families: answering whether the person is a child, or has accompanying children, never opens SG-30', () => {
  const isOpen = (input: ExampleInput): boolean => evaluateExample(input, rulebook, needOf).open.includes('SG-30');
  for (let seed = FIRST_SEED; seed < FIRST_SEED + FAMILIES; seed += 1) {
    const input = randomFamily(seed, complete);
    if (isOpen(input)) continue;
    const { facts = {}, persons = [] } = input;
    const grownUp = {
      ...input,
      facts: { ...facts, isChild: 'no', ageBand: '30-59', childSituation: 'not-a-child' },
      persons: persons.map((person) => (person.role === 'principal' ? { ...person, ageBand: '30-59' } : person)),
    };
    const answered = [
      ...(facts.isChild === 'unknown' ? [grownUp] : []),
      ...(facts.dependentChildren === 'unknown' ? ['yes', 'no'] : []).map((answer) => ({
        ...input,
        facts: { ...facts, dependentChildren: answer },
      })),
    ];
    expect({ seed, opened: answered.filter(isOpen) }).toEqual({ seed, opened: [] });
  }
}, 3_600_000);
