import { EVIDENCE_ISSUERS, EVIDENCE_KIND_CODES, FACTS, PENDING_VALUES } from '@safeguard/contracts';
import type { EvidenceRecord, FactName, Facts, Tri } from '@safeguard/contracts';
import { sampleSize } from '@safeguard/testing';
import fc from 'fast-check';
import { flagsTogether } from '../country/profile.js';
import type { DestinationReading } from '../country/profile.js';
import { evaluateReview } from '../review/evaluate-review.js';
import type { ReviewCase } from '../review/review-case.js';
import { loadRulebook } from '../rulebook/load-rulebook.js';
import { loadWrittenCases } from '../worked-example/written-case.loader.js';
import { decisiveAnswers } from './decisive-answers.js';
import { areContradictory, reconciled } from './reconcile.js';
import { betweenOthers } from './between-others.service.js';
import { atOnce } from './in-parts.js';
import { returnWays } from './return-ways.js';
import type { Helpful, Step, Way } from './step.js';
import type { ReviewedCase } from './supposed-case.js';

const rulebook = loadRulebook();
const FULL = process.env['TEST_FULL'] === '1';
const RUNS = sampleSize(30, 400);
/** `npm run test:full` looks longer. */
const PATIENCE_MS = FULL ? 3_600_000 : 120_000;
const TODAY = '2026-01-15';

const READ = (Object.keys(FACTS) as FactName[]).filter((name) => ['tri', 'enum', 'integer', 'region'].includes(FACTS[name].kind));
function valueOf(name: FactName): fc.Arbitrary<string | number | undefined> {
  const declared = FACTS[name];
  if (declared.kind === 'tri') return fc.constantFrom('yes', 'no', undefined);
  if (declared.kind === 'enum') return fc.constantFrom(...declared.values, undefined);
  return declared.kind === 'integer' ? fc.constantFrom(1, 9, undefined) : fc.constantFrom('GE-TB', undefined);
}
const facts = fc
  .record(Object.fromEntries(READ.map((name) => [name, valueOf(name)])))
  .map((one): Facts => Object.fromEntries(Object.entries(one).filter(([, value]) => value !== undefined)))
  .filter((one) => !areContradictory(one));
const record = (kind: (typeof EVIDENCE_KIND_CODES)[number], rest: Partial<EvidenceRecord> = {}): EvidenceRecord => ({
  kind,
  outcome: 'favourable',
  basis: 'shown',
  // For a child as for anybody: her consent is the guardian's to give.
  issuerRole: EVIDENCE_ISSUERS[kind].at(-1) ?? 'officer',
  validFrom: TODAY,
  validUntil: null,
  ...rest,
});
const evidence = fc.array(
  fc.record({
    kind: fc.constantFrom(...EVIDENCE_KIND_CODES),
    basis: fc.constantFrom('shown' as const, 'stated' as const),
    outcome: fc.constantFrom('favourable' as const, 'favourable' as const, 'favourable' as const, 'adverse' as const),
  }),
  { maxLength: 40 },
);
const flag = fc.constantFrom<Tri>('no', 'no', 'unknown', 'yes');
const level = fc.constantFrom('low' as const, 'moderate' as const, 'high' as const, 'unknown' as const);
const destination = fc
  .record({
    level,
    D2: level,
    D3: level,
    flags: fc.record({
      crisisEvent: flag,
      regionAffected: flag,
      nonReturnAdvisory: flag,
      returnsSuspended: flag,
      profileIncomplete: flag,
      placeWarned: flag,
    }),
  })
  .map(({ level: overall, D2, D3, flags }): DestinationReading => ({
    ...{ level: overall, dimensions: { D2, D3 }, read: [], flags, notes: [], changesOn: null, crisisSince: null, crisisNow: null },
  }));
const windows = fc.constantFrom({ earliest: TODAY, latest: TODAY }, { earliest: TODAY, latest: TODAY }, null);
/** Without the rulebook, so that a counterexample can be read. */
type Given = Pick<ReviewedCase, 'review' | 'destination'>;
const cases = fc.tuple(facts, evidence, destination, windows).map(([known, papers, at, travelWindow]): Given => {
  const review: ReviewCase = { facts: known, evidence: papers.map(({ kind, ...rest }) => record(kind, rest)), travelWindow, persons: [] };
  return { review, destination: at };
});
/** Flags as a profile has them. */
const settled = (at: DestinationReading): DestinationReading => ({ ...at, flags: flagsTogether(at.flags, rulebook.content.destination) });
const reviewed = ({ review, destination: at }: Given): ReviewedCase => ({ review, destination: settled(at), rulebook, today: TODAY });

/** Takes the steps as people would: records put on file, facts answered by `pick`, a profile completed, a window set. */
function taken(of: ReviewedCase, way: Way, pick: (values: readonly string[]) => string): ReviewedCase {
  const known: Record<string, unknown> = { ...of.review.facts };
  const papers = [...of.review.evidence];
  const { flags, dimensions } = structuredClone({ flags: of.destination.flags, dimensions: of.destination.dimensions });
  let { travelWindow } = of.review;
  for (const step of way) {
    if (step.kind === 'obtain') {
      // What answers a finding of today is dated later; nothing else is on file of the day after.
      const others = papers.filter(({ kind }) => kind !== step.evidence || step.names !== undefined);
      papers.splice(0, papers.length, ...others, record(step.evidence, step.names === undefined ? {} : { safeguards: [step.names] }));
    } else if (step.kind === 'establish' || step.kind === 'await') {
      known[step.fact] = step.helpful === 'any' ? 'GE-AJ' : 'atMost' in step.helpful ? step.helpful.atMost : pick(step.helpful.values);
    } else if (step.kind === 'complete-profile') {
      if (step.entry in dimensions) Object.assign(dimensions, { [step.entry]: 'low' });
      else Object.assign(flags, { [step.entry]: 'no' });
    } else if (step.kind === 'set-travel-window') travelWindow = { earliest: TODAY, latest: TODAY };
  }
  const review: ReviewCase = { ...of.review, facts: known, evidence: papers, travelWindow };
  return { ...of, review, destination: settled({ ...of.destination, flags, dimensions }) };
}

/** Codes that still stand, by the review itself; support counts as confirmed where the way asks for it. */
function standing(of: ReviewedCase, way: Way): string[] {
  const groups = new Set(way.flatMap((step) => (step.kind === 'confirm-support' ? [step.services.join(' ')] : [])));
  const { safeguards } = evaluateReview(of.review, of.destination, rulebook, TODAY);
  return safeguards.flatMap(({ code, status, residual }) => {
    if (status === 'open') return [code];
    if (residual === undefined) return [];
    const isConfirmed =
      residual.requiredServices === true
        ? groups.has('')
        : residual.alternatives?.some((needs) => needs.every((services) => groups.has(services.join(' '))));
    return isConfirmed === true ? [] : [code];
  });
}
const first = (values: readonly string[]): string => values[0] ?? '';
const last = (values: readonly string[]): string => values.at(-1) ?? '';

/** Whether a step leaves everything that is established as it is. */
function isHonest({ review }: ReviewedCase, step: Step): boolean {
  const known = review.facts as Record<string, string | undefined>;
  if (step.kind === 'establish') return known[step.fact] === undefined;
  if (step.kind === 'await') return PENDING_VALUES[step.fact]?.includes(known[step.fact] ?? '') === true;
  return true;
}

test(
  'every way closes its safeguard whichever helpful answer comes, no part of it does, and none changes what is established',
  () => {
    fc.assert(
      fc.property(cases, (given) => {
        const of = reviewed(given);
        for (const { code, ways } of atOnce(returnWays(of)).safeguards) {
          for (const way of ways) {
            expect(way.filter((step) => !isHonest(of, step))).toEqual([]);
            for (const pick of [first, last]) expect(standing(taken(of, way, pick), way)).not.toContain(code);
            for (const left of way) {
              const less = way.filter((step) => step !== left);
              expect(standing(taken(of, less, first), less)).toContain(code);
            }
          }
        }
      }),
      { numRuns: RUNS },
    );
  },
  PATIENCE_MS,
);

test(
  'every set closes all that can be cured and opens nothing; no part of it does',
  () => {
    fc.assert(
      fc.property(cases, (given) => {
        const of = reviewed(given);
        const { sets, safeguards, ...found } = atOnce(returnWays(of));
        const left = new Set([...safeguards.filter(({ ways }) => ways.length === 0).map(({ code }) => code), ...found.conflicting]);
        expect(sets.length > 0).toBe(safeguards.length > left.size);
        for (const way of sets) {
          expect(way.filter((step) => !isHonest(of, step))).toEqual([]);
          expect(standing(taken(of, way, first), way).filter((code) => !left.has(code))).toEqual([]);
          for (const step of way) {
            const less = way.filter((other) => other !== step);
            expect(standing(taken(of, less, first), less).filter((code) => !left.has(code))).not.toEqual([]);
          }
        }
      }),
      { numRuns: RUNS / 2 },
    );
  },
  PATIENCE_MS,
);

test(
  'an adverse safeguard has no way, and one with a way is not adverse',
  () => {
    fc.assert(
      fc.property(cases, (given) => {
        const of = reviewed(given);
        const { safeguards } = evaluateReview(of.review, of.destination, rulebook, TODAY);
        const adverse = safeguards
          .filter(({ standing: why, effect }) => why === 'adverse' && effect !== 'advisory')
          .map(({ code }) => code);
        const { incurable } = atOnce(returnWays(of));
        // An advisory safeguard never prevents approval.
        expect(incurable).not.toContain('SG-51');
        expect(adverse.filter((code) => !incurable.includes(code))).toEqual([]);
      }),
      { numRuns: RUNS },
    );
  },
  PATIENCE_MS,
);

test(
  'a decisive answer is about an unknown fact and closes what it says, with its paper',
  () => {
    fc.assert(
      fc.property(cases, (given) => {
        const of = reviewed(given);
        const before = standing(of, []);
        for (const { fact, evidence: kind, couldClose } of atOnce(decisiveAnswers(of))) {
          expect((of.review.facts as Record<string, unknown>)[fact]).toBeUndefined();
          expect(before).toEqual(expect.arrayContaining([...couldClose]));
          const declared = FACTS[fact];
          const values: readonly (string | number)[] =
            declared.kind === 'tri'
              ? ['yes', 'no']
              : declared.kind === 'enum'
                ? declared.values
                : declared.kind === 'integer'
                  ? [0, 150]
                  : ['GE-AJ'];
          const closed = values.flatMap((value) => {
            const helpful = typeof value === 'number' ? { atMost: value } : { values: [value] };
            const steps: Step[] = [
              { kind: 'establish', fact, helpful },
              ...(kind === null ? [] : [{ kind: 'obtain' as const, evidence: kind }]),
            ];
            const after = standing(taken(of, steps, first), []);
            return couldClose.filter((code) => !after.includes(code));
          });
          expect([...new Set(closed)].sort()).toEqual(couldClose);
        }
      }),
      { numRuns: Math.ceil(RUNS / 10) },
    );
  },
  PATIENCE_MS,
);

test('asked first is what a bar hangs on, then what blocks; a question that changes nothing by itself is not named', () => {
  const whole = loadWrittenCases(rulebook).find(({ id }) => id === 'V-0')?.input.facts ?? {};
  const unasked: readonly string[] = ['debtOutstanding', 'otherDebts', 'realRiskOfHarm'];
  const known: Facts = Object.fromEntries(Object.entries(whole).filter(([name]) => !unasked.includes(name)));
  const of = reviewed({
    review: {
      facts: known,
      evidence: EVIDENCE_KIND_CODES.map((kind) => record(kind)),
      travelWindow: { earliest: TODAY, latest: TODAY },
      persons: [],
    },
    destination: {
      ...{
        level: 'moderate',
        dimensions: { D2: 'moderate', D3: 'moderate' },
        read: [],
        notes: [],
        changesOn: null,
        crisisSince: null,
        crisisNow: null,
      },
      flags: {
        crisisEvent: 'no',
        regionAffected: 'no',
        nonReturnAdvisory: 'no',
        returnsSuspended: 'no',
        profileIncomplete: 'no',
        placeWarned: 'no',
      },
    },
  });
  expect(atOnce(decisiveAnswers(of)).map(({ fact, couldClose, couldMakeAdverse }) => [fact, couldClose, couldMakeAdverse])).toEqual([
    ['realRiskOfHarm', ['SG-01'], ['SG-01']],
    ['debtOutstanding', ['SG-04'], []],
  ]);
});

test('others are answered while the ways of a case of which nothing is known are worked out, and they are the same', async () => {
  const of = reviewed({
    review: { facts: {}, evidence: [], travelWindow: null, persons: [] },
    destination: { level: 'unknown', dimensions: {}, read: [], flags: {}, notes: [], changesOn: null, crisisSince: null, crisisNow: null },
  });
  let turns = 0;
  const others = setInterval(() => (turns += 1), 1);
  const ways = await betweenOthers(returnWays(of));
  clearInterval(others);
  expect(turns).toBeGreaterThan(2);
  expect(ways).toEqual(atOnce(returnWays(of)));
});

test.each<[FactName, Helpful, Helpful]>([
  ['yearsAway', { atMost: 2 }, { atMost: 4 }],
  ['destinationRegion', { values: ['GE-TB'] }, 'any'],
])('of two steps about %s the narrower stays, in either order', (fact, narrow, wide) => {
  const steps = [narrow, wide].map((helpful): Step => ({ kind: 'establish', fact, helpful }));
  const review: ReviewCase = { facts: {}, persons: [], evidence: [], travelWindow: null };
  for (const way of [steps, steps.toReversed()]) expect(reconciled({ review } as ReviewedCase, way)).toEqual([steps[0]]);
});
