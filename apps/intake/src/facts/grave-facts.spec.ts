import { GRAVE_FACTS, graveFactsGone } from './grave-facts.js';
import { isWarning, paperFor } from './warnings.js';

test.each(Object.entries(GRAVE_FACTS))('%s is a warning that some paper can answer', (name, values) => {
  expect(values.filter((value) => !isWarning({ name, companion: null, value }))).toEqual([]);
  expect(paperFor(name)).toMatch(/^EV-/);
});

test('each person’s own value counts, and growing up takes nothing off', () => {
  const of = (companion: string, value: string) => ({ name: 'bestInterestsOutcome', companion, value });
  const before = ['a', 'b', 'c'].map((child) => of(child, 'against-return'));
  expect(graveFactsGone(before, [of('a', 'against-return'), of('b', 'pending'), of('c', 'not-a-child')])).toEqual([before[1]]);
});
