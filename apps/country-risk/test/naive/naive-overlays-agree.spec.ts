import { FIRST_SEED, sampleSize } from '@safeguard/testing';
import { environmentOf } from '../../src/rulebook/compile-rulebook.js';
import { loadRulebook } from '../../src/rulebook/load-rulebook.js';
import { loadServiceNeed } from '../../src/worked-example/service-need.loader.js';
import { workExample } from '../../src/worked-example/work-example.js';
import { loadWrittenCases } from '../../src/worked-example/written-case.loader.js';
import { naiveReview } from './naive-review.js';
import { OF_STATES } from './overlays.js';
import { randomCase } from './random-case.js';
import { writeOut } from './write-out.js';

const rulebook = loadRulebook();
const needOf = loadServiceNeed(environmentOf(rulebook.content));
const cases = loadWrittenCases(rulebook);
const written = cases.map(({ input }) => input);
const baseline = cases.find(({ id }) => id === 'V-0')?.input.facts ?? {};
const CASES = sampleSize(300, 5_000);

test('every State that adds to the core is read naively too', () => {
  expect(Object.keys(OF_STATES).sort()).toEqual([...rulebook.ofStates.keys()].sort());
});

test.each(Object.entries(OF_STATES))(
  '%s: written and random cases come to the same by its overlay and by a naive reading of its sources',
  (state, own) => {
    const plain = written.filter(({ declined = [], destination }) => declined.length === 0 && destination?.indicators === undefined);
    for (let index = -plain.length; index < CASES; index += 1) {
      const seed = FIRST_SEED + index;
      const input = index < 0 ? plain.at(index)! : randomCase(seed, baseline);
      const [naive, ours] = [naiveReview(writeOut({ ...input, state }), own), workExample({ ...input, state }, rulebook, needOf)];
      // Where a State's rules stand among the others is a matter of taste.
      const sorted = { ...ours, notApplicable: [...ours.notApplicable].sort(), satisfied: [...ours.satisfied].sort(), open: [...ours.open].sort() }; // prettier-ignore
      expect({ seed, ...sorted }).toEqual({
        ...{ seed, ...naive, notApplicable: [...naive.notApplicable].sort() },
        ...{ satisfied: [...naive.satisfied].sort(), open: [...naive.open].sort() },
      });
    }
  },
  3_600_000,
);
