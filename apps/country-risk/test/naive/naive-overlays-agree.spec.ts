import { FIRST_SEED, sampleSize } from '@safeguard/testing';
import { environmentOf } from '../../src/rulebook/compile-rulebook.js';
import { loadRulebook } from '../../src/rulebook/load-rulebook.js';
import { loadServiceNeed } from '../../src/analysis/worked-example/service-need.loader.js';
import { evaluateExample } from '../../src/analysis/worked-example/evaluate-example.js';
import { loadWrittenCases } from '../../src/analysis/worked-example/written-case.loader.js';
import { naiveReview } from './naive-review.js';
import { NAIVE_OVERLAYS } from './overlays.js';
import { randomCase } from './random-case.js';
import { toNaiveCase } from './to-naive-case.js';

const rulebook = loadRulebook();
const needOf = loadServiceNeed(environmentOf(rulebook.content));
const cases = loadWrittenCases(rulebook);
const written = cases.map(({ input }) => input);
const baseline = cases.find(({ id }) => id === 'V-0')?.input.facts ?? {};
const CASES = sampleSize(300, 5_000);

test('every State with an overlay also has a naive implementation', () => {
  expect(Object.keys(NAIVE_OVERLAYS).sort()).toEqual([...rulebook.ofStates.keys()].sort());
});

test.each(Object.entries(NAIVE_OVERLAYS))(
  '%s: its overlay and a naive implementation of its sources agree on written and random cases',
  (state, own) => {
    const plain = written.filter(({ declined = [], destination }) => declined.length === 0 && destination?.indicators === undefined);
    for (let index = -plain.length; index < CASES; index += 1) {
      const seed = FIRST_SEED + index;
      const input = index < 0 ? plain.at(index)! : randomCase(seed, baseline);
      const [naive, ours] = [naiveReview(toNaiveCase({ ...input, state }), own), evaluateExample({ ...input, state }, rulebook, needOf)];
      // The position of a State's rules among the others does not matter.
      const sorted = { ...ours, notApplicable: [...ours.notApplicable].sort(), satisfied: [...ours.satisfied].sort(), open: [...ours.open].sort() }; // prettier-ignore
      expect({ seed, ...sorted }).toEqual({
        ...{ seed, ...naive, notApplicable: [...naive.notApplicable].sort() },
        ...{ satisfied: [...naive.satisfied].sort(), open: [...naive.open].sort() },
      });
    }
  },
  3_600_000,
);
