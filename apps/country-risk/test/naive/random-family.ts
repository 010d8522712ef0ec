import type { Facts } from '@safeguard/contracts';
import type { ExampleInput, ExampleRecord } from '../../src/analysis/worked-example/example-input.js';
import { seededRandom } from './random-case.js';

/** The dates of determinations. There are few, so that some coincide. The first has expired, and the last is in the future. */
const DAYS = ['2025-10-01', '2026-02-01', '2026-02-02', '2026-02-03', '2026-02-04', '2026-02-05', '2026-03-11'];
const AGE_OF = { yes: '16-17', no: '30-59', unknown: 'unknown' } as const;

/**
 * Generates a case that varies only in who travels and what the panel decided for whom. Only one in a hundred thousand fully random cases
 * depends on that.
 * @param like A complete case to start from.
 */
export function randomFamily(seed: number, like: ExampleInput): ExampleInput {
  const next = seededRandom(seed);
  const often = (share: number): boolean => next() < share;
  const pick = <T>(of: readonly T[]): T => of[Math.floor(next() * of.length)] as T;
  const isChild = pick(['no', 'no', 'yes', 'unknown'] as const);
  const principal = { personRef: 'p0', role: 'principal', ageBand: AGE_OF[isChild] } as const;
  const others = ['p1', 'p2'].slice(0, pick([0, 1, 1, 2])).map((personRef) => ({
    personRef,
    role: 'accompanying' as const,
    ageBand: pick(['0-11', 'unknown', '18-20', '60-plus']),
    destinationAdmission: 'national',
    travelFitness: 'fit',
    bestInterestsOutcome: pick(['for-return', 'for-return', 'for-return', 'unknown', 'against-return']),
    childHeard: 'yes',
  }));
  const persons = often(0.1) ? [] : [principal, ...others];
  const determination = (): ExampleRecord => ({
    kind: 'EV-18',
    outcome: pick(['favourable', 'favourable', 'adverse']),
    basis: pick(['issued', 'issued', 'issued', 'stated']),
    validFrom: pick(DAYS),
    ...(often(0.1) ? { validUntil: '2026-03-11' } : {}),
    ...(often(0.8) ? { persons: persons.flatMap(({ personRef }) => (often(0.5) ? [personRef] : [])) } : {}),
  });
  const facts: Facts = {
    ...like.facts,
    isChild,
    ageBand: AGE_OF[isChild],
    childSituation: isChild === 'no' ? 'not-a-child' : 'with-parent',
    dependentChildren: pick(['no', 'yes', 'unknown']),
    bestInterestsOutcome: pick(['for-return', 'for-return', 'unknown', 'against-return']),
  };
  return {
    ...like,
    facts,
    persons,
    evidence: [...(like.evidence ?? []).filter((one) => one !== 'EV-18'), ...Array.from({ length: pick([1, 2, 3, 4]) }, determination)],
    asOf: '2026-03-10',
    travelWindow: { earliest: '2026-03-12', latest: '2026-03-14' },
  };
}
