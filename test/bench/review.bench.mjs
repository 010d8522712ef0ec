/**
 * `npm run bench:review`: one review of all safeguards, factors and levels, with its trace, rules loaded, on one core; beside an empty loop over
 * the same cases, and with the digests that are stored of it. Cases are generated: a realistic spread of facts, evidence and destinations.
 *
 * REVIEW_CASES (20000), REVIEW_ROUNDS (5)
 */
import { randomUUID } from 'node:crypto';
import { DESTINATIONS, generatedReturn, randomOf } from './generated-returns.mjs';

const cases = Number(process.env.REVIEW_CASES ?? 20_000);
const rounds = Number(process.env.REVIEW_ROUNDS ?? 5);
await import('reflect-metadata');
const dist = (path) => import(new URL(`../../dist/${path}`, import.meta.url).href);
const { loadRulebook } = await dist('apps/country-risk/src/rulebook/load-rulebook.js');
const { evaluateReview } = await dist('apps/country-risk/src/review/evaluate-review.js');
const { computeVerdict } = await dist('apps/country-risk/src/review/made-review.js');
const { reviewCaseOf } = await dist('apps/country-risk/src/review/review-case.js');
const { signatureOf } = await dist('apps/country-risk/src/review/case-signature.js');
const { readProfile } = await dist('apps/country-risk/src/country/profile.js');

const rulebook = loadRulebook();
const today = new Date().toISOString().slice(0, 10);
const random = randomOf(11);
const LEVELS = ['low', 'moderate', 'high', 'extreme', 'unknown'];

/** Destinations of every level, some in a crisis, some under an advisory. */
function destination(index) {
  const empty = readProfile({ country: null, version: 0, indicators: [], flags: [], notes: [] }, rulebook.content.destination, today, null);
  const level = LEVELS[index % LEVELS.length];
  const flags = { ...empty.flags, crisisEvent: index % 7 === 0 ? 'yes' : 'no', regionAffected: index % 14 === 0 ? 'yes' : 'no', nonReturnAdvisory: index % 11 === 0 ? 'yes' : 'no', returnsSuspended: 'no', profileIncomplete: 'no' }; // prettier-ignore
  return {
    ...empty,
    level,
    flags,
    dimensions: Object.fromEntries(Object.keys(empty.dimensions).map((code, at) => [code, LEVELS[(index + at) % LEVELS.length]])),
  };
}
const destinations = DESTINATIONS.map((_, index) => destination(index));
const inputs = Array.from({ length: cases }, (_, index) => ({
  review: reviewCaseOf(generatedReturn(randomUUID(), index, random)),
  destination: destinations[index % destinations.length],
}));

let kept = 0;
/**
 * Microseconds of a case: processor time over all rounds but the first, which warms up (collecting garbage included, other programs not), and of
 * the last round the time by the clock.
 */
function measure(work) {
  const each = new Float64Array(cases);
  let total = 0;
  for (let round = 0; round <= rounds; round += 1) {
    const began = process.cpuUsage();
    for (let index = 0; index < cases; index += 1) {
      const before = performance.now();
      kept += work(inputs[index]);
      each[index] = (performance.now() - before) * 1000;
    }
    const { user, system } = process.cpuUsage(began);
    if (round > 0) total += user + system;
  }
  each.sort();
  return { mean: total / (rounds * cases), p50: each[Math.floor(cases * 0.5)], p99: each[Math.floor(cases * 0.99)] };
}

const line = (name, { mean, p50, p99 }) =>
  console.log(
    `  ${name.padEnd(46)} processor ${mean.toFixed(2).padStart(7)} µs, by the clock p50 ${p50.toFixed(1).padStart(6)}  p99 ${p99.toFixed(1).padStart(6)}`,
  );
console.log(
  `${String(cases)} cases, ${String(rounds)} rounds after one to warm up; ${String(rulebook.safeguards.length)} safeguards, ${String(rulebook.factors.length)} factors`,
);
line(
  'an empty loop over the same cases',
  measure(({ review }) => review.evidence.length),
);
const review = measure(({ review: input, destination: at }) => evaluateReview(input, at, rulebook, today).safeguards.length);
line('a review with its trace', review);
line('a review with its trace and both digests', measure(({ review: input, destination: at }) => computeVerdict(input, { destination: at, rulebook, today }).outcomeDigest.length)); // prettier-ignore
line(
  'the signature of a case',
  measure(({ review: input }) => signatureOf(input, rulebook, today).signature.length),
);
console.log(review.mean < 100 ? '  under 100 µs a review' : '  NOT under 100 µs a review');
process.exitCode = review.mean < 100 && kept > 0 ? 0 : 1;
