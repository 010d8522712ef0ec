import { LATER_SAFEGUARDS } from '@safeguard/contracts';
import type { Decision } from '@safeguard/rules';
import { digestOf } from '../rulebook/canonical.js';
import type { Review } from './evaluate-review.js';

/**
 * What an approval is given for (docs/concepts/lifecycle.md#states): levels, safeguards with their standing, residuals. Dates are no part
 * of it. Lists in the order of the rulebook, so equal outcomes are equal bytes. A later safeguard is left out where it does not apply, so
 * that adding it suspends no approval that it does not concern.
 */
export function outcomeDigest({ levels, safeguards }: Pick<Review, 'levels' | 'safeguards'>): string {
  const listed = safeguards.filter(({ code, status }) => status !== 'not-applicable' || !LATER_SAFEGUARDS.includes(code));
  return digestOf(
    JSON.stringify([
      [levels.individual, levels.destination, levels.overall],
      listed.map(({ code, status, effect, standing, residual, notedAgainst }) =>
        residual === undefined
          ? [code, status, effect, standing ?? null, ...(notedAgainst === undefined ? [] : [notedAgainst])]
          : [code, status, effect, residual.alternatives ?? residual.requiredServices, residual.standingUnasked, residual.standingDeclined],
      ),
    ]),
  );
}

const bits = (decision: Decision | null): unknown[] =>
  decision === null ? [] : [decision.holds, ...decision.because.map(({ index }) => index)];

/**
 * Everything a review says and why, in short: every truth with the numbers of the atoms that decided it. Together with the rulebook it
 * says as much as the trace that is shown, so replaying to the same digest is replaying to the same bytes. Without dates, so that cases
 * with one signature have one trace; the end of validity is compared beside it.
 */
export function compactTrace(review: Review): string {
  const { trace, levels, counts, factors, child } = review;
  return JSON.stringify([
    [levels.individual, levels.destination, levels.overall],
    [counts.graves, counts.majors, counts.minors],
    factors,
    child,
    trace.factors.map(({ truth }) => truth),
    trace.safeguards.map(({ applies, met }) => [bits(applies), bits(met)]),
    trace.evidence.map(({ kind, safeguard, state }) => [kind, safeguard, state]),
  ]);
}

/** Of a review whose outcome has the digest `outcome`. */
export function traceDigest(review: Review, outcome = outcomeDigest(review)): string {
  return digestOf(outcome + compactTrace(review));
}
