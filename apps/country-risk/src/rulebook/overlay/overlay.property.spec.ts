import { EVIDENCE_ISSUERS, EVIDENCE_KIND_CODES, FACTS, INDIVIDUAL_LEVELS, OVERALL_LEVELS } from '@safeguard/contracts';
import type { FactName, Facts, Tri } from '@safeguard/contracts';
import { RuleError } from '@safeguard/rules';
import * as fc from 'fast-check';
import type { DestinationReading } from '../../country/profile.js';
import { evaluateReview } from '../../review/evaluate-review.js';
import type { Review } from '../../review/evaluate-review.js';
import type { ReviewCase } from '../../review/review-case.js';
import { compileRulebook } from '../compile-rulebook.js';
import { loadRulebook } from '../load-rulebook.js';
import type { OverlayRules, SafeguardRule } from '../rulebook-content.js';

const FULL = process.env['TEST_FULL'] === '1';
const OVERLAYS = FULL ? 1_000 : 40;
const CASES_OF_EACH = FULL ? 100 : 20;
/** `npm run test:full` runs more cases and needs longer. */
const TIMEOUT_MS = FULL ? 1_800_000 : 120_000;
const TODAY = '2026-01-15';
const { overlays: _, ...core } = loadRulebook().content;
const EFFECTS = ['advisory', 'senior-review', 'blocks', 'absolute-bar'] as const;
const LIFTS = ['none', 'senior-note', 'L1'] as const;

const APPLIES = [
  'maybe(f.detained)',
  "may(f.pregnancy, ['late'])",
  'enforced',
  'notshown(f.safeHousing)',
  'maybe(c.crisisEvent)',
  "atLeast(r.overall, 'high')",
  'over(f.yearsAway, 2)',
];
const MET = ["ev('EV-13')", "is(f.arrivalMet, ['yes'])", "svc('SV-18')", "ev('EV-34')", "is(f.travelFitness, ['fit']) || ev('EV-35')"];
const joined = (of: readonly string[]): fc.Arbitrary<string> =>
  fc
    .tuple(fc.subarray([...of], { minLength: 1, maxLength: 2 }), fc.constantFrom(' && ', ' || '))
    .map(([parts, by]) => parts.map((part) => `(${part})`).join(by));
const sources: SafeguardRule['sources'] = [{ instrument: 'XX L' }];
/** Generates mostly stricter values, and sometimes any value, to test that milder overlays are rejected. */
const mostly = <T>(strict: readonly T[], all: readonly T[]): fc.Arbitrary<T> =>
  fc.oneof({ weight: 15, arbitrary: fc.constantFrom(...strict) }, { weight: 1, arbitrary: fc.constantFrom(...all) });
const strengthened = fc.constantFrom(...core.safeguards).chain((rule) =>
  fc.record(
    {
      code: fc.constant(rule.code),
      reason: fc.constant('The law says so.'),
      sources: fc.constant(sources),
      effect: mostly<SafeguardRule['effect']>([rule.effect, rule.effect, ...EFFECTS.slice(EFFECTS.indexOf(rule.effect))], EFFECTS),
      lift: mostly<SafeguardRule['lift']>(['none'], LIFTS),
      // Omits `alsoApplies` for a safeguard that always applies, and `alsoMet` for a safeguard that is never met, because neither could
      // make it stricter.
      ...(rule.applies === true ? {} : { alsoApplies: joined(APPLIES) }),
      ...(rule.met === false ? {} : { alsoMet: joined(MET) }),
    },
    { requiredKeys: ['code', 'reason', 'sources'] },
  ),
);
/** The core's validity in days of some evidence kinds, a few of which are required by a single condition. */
const VALID = { 'EV-12': 60, 'EV-17': 30, 'EV-23': 60, 'EV-24': 90, 'EV-25': 60 };
const validDays = fc.constantFrom(...Object.entries(VALID)).chain(([kind, days]) =>
  fc.record({
    [kind]: fc.oneof({ weight: 2, arbitrary: fc.integer({ min: 1, max: days }) }, { weight: 1, arbitrary: fc.constant(days + 60) }),
  }),
);
const overlay: fc.Arbitrary<OverlayRules> = fc.record({
  title: fc.constant('Invented'),
  bibliography: fc.constant({ 'XX L': { title: 'A law' } }),
  strengthens: fc.uniqueArray(strengthened, { minLength: 1, maxLength: 3, selector: ({ code }) => code }),
  adds: fc.option(
    fc
      .record({ applies: joined(APPLIES), met: joined(MET), effect: fc.constantFrom('blocks' as const, 'absolute-bar' as const) })
      .map((rule): SafeguardRule[] => [
        {
          ...rule,
          code: 'SG-XX-01',
          group: 'P1',
          groupTitle: '',
          title: 'T',
          question: 'Q?',
          explanation: 'E',
          remedy: 'R',
          lift: 'none',
          sources,
        },
      ]),
    { nil: [] },
  ),
  validDays: fc.oneof(fc.constant({}), validDays),
});

const READ = (Object.keys(FACTS) as FactName[]).filter((name) => ['tri', 'enum', 'integer', 'region'].includes(FACTS[name].kind));
function valueOf(name: FactName): fc.Arbitrary<string | number | undefined> {
  const declared = FACTS[name];
  if (declared.kind === 'tri') return fc.constantFrom('yes', 'no', 'no', undefined);
  if (declared.kind === 'enum') return fc.constantFrom(...declared.values, undefined);
  return declared.kind === 'integer' ? fc.constantFrom(1, 9, undefined) : fc.constantFrom('GE-TB', undefined);
}
const facts = fc
  .record(Object.fromEntries(READ.map((name) => [name, valueOf(name)])))
  .map((one): Facts => Object.fromEntries(Object.entries(one).filter(([, value]) => value !== undefined)));
const day = fc.integer({ min: 0, max: 100 }).map((ago) => new Date(Date.parse(TODAY) - ago * 86_400_000).toISOString().slice(0, 10));
const evidence = fc.array(
  fc.record({
    kind: fc.constantFrom(...EVIDENCE_KIND_CODES),
    outcome: fc.constantFrom('favourable' as const, 'favourable' as const, 'favourable' as const, 'adverse' as const),
    basis: fc.constantFrom('shown' as const, 'shown' as const, 'stated' as const),
    validFrom: day,
    safeguards: fc.constant(core.safeguards.map(({ code }) => code)),
  }),
  { maxLength: 60 },
);
const flag = fc.constantFrom<Tri>('no', 'unknown', 'yes');
const level = fc.constantFrom('low' as const, 'moderate' as const, 'high' as const, 'unknown' as const);
const destination = fc
  .record({
    ...{ level, D2: level, D3: level },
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
const cases = fc.tuple(facts, evidence, destination).map(([known, generated, at]): { review: ReviewCase; at: DestinationReading } => {
  const records = generated.map((record) => ({
    ...record,
    issuerRole: EVIDENCE_ISSUERS[record.kind][0] ?? ('officer' as const),
    validUntil: null,
  }));
  return { review: { facts: known, evidence: records, travelWindow: { earliest: TODAY, latest: TODAY }, persons: [] }, at };
});

const isOutstanding = (status: string | undefined): boolean => status === 'open' || status === 'residual';
/** Lists what became milder between two reviews. */
function milder(before: Review, after: Review): string[] {
  const now = new Map(after.safeguards.map((one) => [one.code, one]));
  const closed = before.safeguards.filter(({ code, status }) => isOutstanding(status) && !isOutstanding(now.get(code)?.status));
  const eased = before.safeguards.filter(
    ({ code, effect }) => EFFECTS.indexOf(now.get(code)?.effect ?? 'advisory') < EFFECTS.indexOf(effect),
  );
  const lowered = [
    ...(INDIVIDUAL_LEVELS.indexOf(after.levels.individual) < INDIVIDUAL_LEVELS.indexOf(before.levels.individual)
      ? ['individual level']
      : []),
    ...(OVERALL_LEVELS.indexOf(after.levels.overall) < OVERALL_LEVELS.indexOf(before.levels.overall) ? ['overall level'] : []),
  ];
  return [...closed.map(({ code }) => `${code} closed`), ...eased.map(({ code }) => `${code} eased`), ...lowered];
}

test(
  'no accepted overlay closes a safeguard that is open under the core, weakens an effect or lowers a level',
  async () => {
    let accepted = 0;
    let refused = 0;
    for (const written of await fc.sample(overlay, { numRuns: OVERLAYS })) {
      let rulebook;
      try {
        rulebook = compileRulebook({ ...core, overlays: { XX: written } });
      } catch (error) {
        if (!(error instanceof RuleError)) throw error;
        refused += 1;
        continue;
      }
      accepted += 1;
      await fc.assert(
        fc.property(cases, ({ review, at }) => {
          const before = evaluateReview(review, at, rulebook, TODAY);
          const after = evaluateReview({ ...review, state: 'XX' }, at, rulebook, TODAY);
          expect(milder(before, after)).toEqual([]);
        }),
        { numRuns: CASES_OF_EACH },
      );
    }
    expect(accepted).toBeGreaterThan(OVERLAYS / 4);
    expect(refused).toBeGreaterThan(0);
  },
  TIMEOUT_MS,
);
