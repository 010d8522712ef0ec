import { DESTINATION_LEVELS } from '@safeguard/contracts';
import { destinationLevel } from '../../src/country/destination-level.js';
import { readDimensions } from '../../src/country/dimension-level.js';
import { loadRulebook } from '../../src/rulebook/load-rulebook.js';
import { seededRandom } from './random-case.js';
import { INDICATORS, naiveDestinationLevel, naiveDimensions } from './section-6-destination.js';
import type { Measured, Value } from './section-6-destination.js';

const rules = loadRulebook().content.destination;
const FULL = process.env['TEST_FULL'] === '1';
const NOWHERE = { region: null, publisher: '', edition: '', referencePeriod: '', licence: '', source: '', importId: '', checksum: '' };
const TODAY = '2026-03-10';
const CODES = rules.dimensions.map(({ code }) => code);
/** Values on, just below and just above every bound. */
const NUMBERS = rules.dimensions
  .flatMap(({ indicators }) => indicators.flatMap(({ cutoffs, range }) => [...Object.values(cutoffs ?? {}), ...(range ?? [])]))
  .flatMap((bound) => [bound, bound - 0.001, bound + 0.001])
  .concat(0.5, 3, 15, 50, Number.NaN, -1);
const CLASSES = ['1', '2', '2 Watch List', '3', 'Special Case', 'Auto Downgrade', 'Very Low', 'Low', 'Medium', 'High', 'Very High', ''];
const MEASURED = [...Object.keys(INDICATORS), 'ucdp-deaths-per-million', 'cets-197-party'];

/** Picks a reference end that is often fresh and often on a staleness boundary, 3, 18, 24, 36 or 60 months ago, give or take a day. */
function endOf(next: () => number): string {
  const months = [1, 3, 18, 24, 36, 60][Math.floor(next() * 6)] ?? 1;
  return new Date(Date.UTC(2026, 2 - months, 10 + Math.floor(next() * 3) - 1)).toISOString().slice(0, 10);
}

function measure(next: () => number): Measured[] {
  const there = next();
  return MEASURED.flatMap((indicator) => {
    if (next() > there) return [];
    const values: readonly Value[] = indicator === 'tip-tier' || indicator === 'inform-risk-class' ? CLASSES : NUMBERS;
    const value = values[Math.floor(next() * values.length)] ?? 0;
    return [{ indicator, value: indicator === 'cets-197-party' ? 'no' : value, referenceEnd: endOf(next) }];
  });
}

test('dimension levels match the reference implementation for cut-offs, classes, staleness and missing values', () => {
  const next = seededRandom(6);
  for (let run = 0; run < (FULL ? 200_000 : 5_000); run += 1) {
    const measured = measure(next);
    const read = readDimensions(
      measured.map((one) => ({ ...NOWHERE, ...one })),
      rules,
      TODAY,
    );
    const [ours, naive] = [Object.fromEntries(read.map(({ code, level }) => [code, level])), naiveDimensions(measured, TODAY)];
    if (JSON.stringify(ours) !== JSON.stringify(naive)) expect([measured, ours]).toEqual([measured, naive]);
    const [level, naiveLevel] = [destinationLevel(ours, rules, read), naiveDestinationLevel(naive, measured)];
    if (level !== naiveLevel) expect([measured, level]).toEqual([measured, naiveLevel]);
  }
});

test('destination level: matches the reference table for any levels of the ten dimensions', () => {
  const next = seededRandom(7);
  const seen = new Set<string>();
  for (let run = 0; run < (FULL ? 2_000_000 : 50_000); run += 1) {
    const mild = next();
    const levels = Object.fromEntries(
      CODES.map((code) => [code, next() < mild ? 'low' : (DESTINATION_LEVELS[Math.floor(next() * DESTINATION_LEVELS.length)] ?? 'low')]),
    );
    const level = destinationLevel(levels, rules);
    seen.add(level);
    if (level !== naiveDestinationLevel(levels)) expect([levels, level]).toEqual([levels, naiveDestinationLevel(levels)]);
  }
  expect([...seen].sort()).toEqual([...DESTINATION_LEVELS].sort());
});
