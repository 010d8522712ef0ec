import { randomUUID } from 'node:crypto';
import { SAFEGUARD_CODES } from '@safeguard/contracts';
import type { Residual, ServiceCode } from '@safeguard/contracts';
import { testNow } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import * as fc from 'fast-check';
import type pg from 'pg';
import { DataSource } from 'typeorm';
import { intakeDatabase } from '../../../test/database.js';
import { act, addReview, actAs, Connections, givenCase, revise, SARA, SELIM } from '../../../test/case-file.js';
import { BASELINE_SAFEGUARDS } from '../../../test/snapshots.js';
import { loadCaseSnapshots } from '../state/case-snapshot.queries.js';
import type { ReviewedSafeguards } from '../projections/risk-review/reviewed-safeguards.js';
import { clearance, codesOf } from './clearance.js';

let database: TestDatabase;
let connections: Connections;
let acts: pg.Client;
let projections: pg.Client;
let source: DataSource;

beforeAll(async () => {
  database = await intakeDatabase();
  connections = new Connections(database);
  [acts, projections] = await Promise.all([connections.open('intake_acts'), connections.open('intake_projections')]);
  source = await new DataSource({ type: 'postgres', url: database.url('intake_projections'), entities: [] }).initialize();
});
afterAll(async () => {
  await source.destroy();
  await connections.close();
  await database.drop();
});

/** Only a few services, so that groups, required services and confirmed services often overlap. */
const SERVICES: ServiceCode[] = ['SV-01', 'SV-03', 'SV-12', 'SV-18', 'SV-23'];
const services = fc.subarray(SERVICES);
const today = testNow().toISOString().slice(0, 10);
const day = (offset: number): string => new Date(Date.parse(`${today}T00:00:00Z`) + offset * 86_400_000).toISOString().slice(0, 10);

const residual: fc.Arbitrary<Residual> = fc
  .record({
    requiredServices: fc.option(fc.constant(true as const), { nil: undefined }),
    alternatives: fc.option(fc.array(fc.array(fc.subarray(SERVICES), { maxLength: 2 }), { maxLength: 3 }), { nil: undefined }),
  })
  .map(({ requiredServices, alternatives }) => ({
    ...(requiredServices === undefined ? {} : { requiredServices }),
    ...(alternatives === undefined ? {} : { alternatives }),
    standingUnasked: 'unanswered',
    standingDeclined: 'adverse',
  }));

const seldom = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | null> =>
  fc.oneof({ weight: 9, arbitrary: fc.constant(null) }, { weight: 1, arbitrary });

const effect = fc.constantFrom('absolute-bar', 'blocks', 'senior-review', 'advisory') as fc.Arbitrary<'blocks'>;
const TROUBLED = ['SG-03', 'SG-04', 'SG-06', 'SG-10', 'SG-22', 'SG-23', 'SG-33', 'SG-34', 'SG-AT-01'];

const safeguards: fc.Arbitrary<ReviewedSafeguards> = fc
  .record({
    open: fc.oneof({ weight: 3, arbitrary: fc.constant<string[]>([]) }, { weight: 2, arbitrary: fc.subarray(TROUBLED, { maxLength: 2 }) }),
    waiting: fc.subarray(TROUBLED, { maxLength: 3 }),
    effects: fc.array(effect, { minLength: 5, maxLength: 5 }),
    residuals: fc.array(residual, { minLength: 3, maxLength: 3 }),
    dropped: seldom(fc.constantFrom(...SAFEGUARD_CODES)),
    doubled: seldom(fc.constantFrom(...SAFEGUARD_CODES)),
  })
  .map(({ open, waiting, effects, residuals, dropped, doubled }) => {
    const residualCodes = waiting.filter((code) => !open.includes(code));
    const rest = SAFEGUARD_CODES.filter((code) => !open.includes(code) && !residualCodes.includes(code) && code !== dropped);
    return {
      open: open.map((code, index) => ({ code, effect: effects[index]!, standing: 'adverse' as const })),
      residual: residualCodes.map((code, index) => ({ code, effect: effects[index + 2]!, residual: residuals[index]! })),
      met: [...rest.filter((code) => BASELINE_SAFEGUARDS.includes(code)), ...(doubled === null ? [] : [doubled])],
      na: rest.filter((code) => !BASELINE_SAFEGUARDS.includes(code)),
    };
  });

const rarely = fc.integer({ min: 0, max: 5 }).map((value) => value === 0);
const world = fc.record({
  ownWish: fc.boolean(),
  child: fc.boolean(),
  safeguards,
  reviewed: fc.option(fc.constant(true), { nil: null, freq: 10 }),
  required: fc.option(services, { nil: null, freq: 6 }),
  confirmed: fc.array(
    fc.record({ services, from: fc.integer({ min: 15, max: 22 }), to: fc.integer({ min: 22, max: 40 }), standing: fc.boolean() }),
    {
      maxLength: 3,
    },
  ),
  choices: fc.array(
    fc.record({ service: fc.constantFrom(...SERVICES), choice: fc.constantFrom('accepted', 'declined-after-counselling', 'undecided') }),
    { maxLength: 4 },
  ),
  lifts: fc.array(fc.record({ safeguard: fc.constantFrom('SG-04', 'SG-22', 'SG-03'), signer: fc.constantFrom(SARA, SELIM) }), {
    maxLength: 3,
  }),
  window: fc.option(fc.constantFrom([day(21), day(23)] as const, [day(-3), day(-1)] as const, [day(0), day(0)] as const), {
    nil: null,
    freq: 8,
  }),
  evidence: fc.array(
    fc.record({
      kind: fc.constantFrom('EV-01', 'EV-02', 'EV-17', 'EV-20', 'EV-22'),
      until: fc.option(fc.constantFrom(-1, 0, 22, 23, 60), { nil: null }),
    }),
    {
      maxLength: 3,
    },
  ),
  validFor: fc.constantFrom('28 days', '28 days', '28 days', '28 days', '28 days', '-1 second'),
  reviewedDaysAgo: fc.constantFrom(0, 2, 5),
  objected: rarely,
  resolution: fc.constantFrom(null, 'upheld', 'dismissed'),
  stopped: rarely,
  stopEnded: fc.boolean(),
});
type World = typeof world extends fc.Arbitrary<infer T> ? T : never;

/** Writes the generated case as the services would. */
async function write(w: World): Promise<string> {
  const evidence = w.evidence.map(({ kind, until }) => ({ kind, until: until === null ? null : day(until) }));
  const evidenceEnds: Record<string, string | null> = {};
  for (const { kind, until } of evidence) {
    const known = evidenceEnds[kind];
    if (known === undefined || (known !== null && (until === null || until > known))) evidenceEnds[kind] = until;
  }
  const file = await givenCase(acts, projections, {
    ownWish: w.ownWish,
    review: false,
    required: w.required,
    confirmed: null,
    window: w.window,
    evidence,
    evidenceEnds,
  });
  const { returnId } = file;
  if (w.reviewed !== null) {
    const asOf = testNow(-w.reviewedDaysAgo * 86_400_000);
    await addReview(projections, file, { safeguards: w.safeguards, child: w.child, validFor: w.validFor, asOf });
  }
  for (const { services: codes, from, to, standing } of w.confirmed) {
    const cover = w.window?.[0] === day(21) ? [day(from), day(to)] : [day(from - 22), day(to - 22)];
    await projections.query(
      `INSERT INTO support_confirmation (confirmation_id, return_id, version, status, support_request_id, revision, partner_id, organisation, services, covers_from, covers_to, country, valid_until, lead, received_at)
       VALUES (gen_random_uuid(), $1, 1, $2, gen_random_uuid(), 1, gen_random_uuid(), 'ngo-harbour', $3, $4, $5, 'NG', guard_now() + interval '40 days', false, guard_now())`,
      [returnId, standing ? 'standing' : 'withdrawn', codes, ...cover],
    );
  }
  for (const { service, choice } of w.choices) {
    await acts.query(
      `INSERT INTO service_choice (service_choice_id, return_id, service, choice, chosen_at, act_id) VALUES (gen_random_uuid(), $1, $2, $3, guard_now(), $4)`,
      [returnId, service, choice, await act(acts, returnId, 'choose-service')],
    );
  }
  for (const { safeguard, signer } of w.lifts) {
    await actAs(acts, signer);
    await acts.query(
      `INSERT INTO lift (lift_id, return_id, revision, safeguard, signed_by, signed_role, signed_at, act_id) VALUES (gen_random_uuid(), $1, 1, $2, $3, 'senior-officer', guard_now(), $4) ON CONFLICT DO NOTHING`,
      [returnId, safeguard, signer.user, await act(acts, returnId, 'lift')],
    );
  }
  await actAs(acts, SARA);
  if (w.objected) {
    const objectionId = randomUUID();
    await acts.query(
      `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id) VALUES ($1, $2, 1, 'm', 'monitor', 'm', guard_now(), $3)`,
      [objectionId, returnId, await act(acts, returnId, 'object')],
    );
    if (w.resolution !== null) {
      await acts.query(
        `INSERT INTO objection_resolution (objection_resolution_id, objection_id, return_id, revision, outcome, resolved_by, resolved_role, resolved_at, act_id) VALUES (gen_random_uuid(), $1, $2, 1, $3, $4, 'senior-officer', guard_now(), $5)`,
        [objectionId, returnId, w.resolution, SARA.user, await act(acts, returnId, 'resolve-objection')],
      );
    }
  }
  if (w.stopped) {
    const stopId = randomUUID();
    await acts.query(
      `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, stopped_at, act_id) VALUES ($1, $2, 'm', 'monitor', guard_now(), $3)`,
      [stopId, returnId, await act(acts, returnId, 'stop')],
    );
    if (w.stopEnded) {
      await acts.query(
        `INSERT INTO stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id) VALUES (gen_random_uuid(), $1, $2, $3, 'senior-officer', guard_now(), $4)`,
        [stopId, returnId, SARA.user, await act(acts, returnId, 'end-stop')],
      );
    }
  }
  return returnId;
}

/** Keeps guard, safeguard and service codes. Evidence kinds and stop causes are dropped, because only one implementation reports them. */
const comparable = (codes: readonly string[]): string[] => codes.filter((code) => /^(G|SG|SV)-|^review-incomplete$/.test(code)).sort();

/** A full run can exceed the usual three-minute timeout when other tests run in parallel. */
const WITHIN_MS = 900_000;

test(
  'the database and the pure function compute the same clearance for every case',
  async () => {
    let cleared = 0;
    // Uses a time later than every write, because the database has sub-millisecond precision and its result could differ within the same
    // millisecond.
    const at = testNow(WITHIN_MS);
    await fc.assert(
      fc.property(world, async (w) => {
        const returnId = await write(w);
        const [snapshot] = await source.transaction((tx) => loadCaseSnapshots(tx, [returnId]));
        const mine = codesOf(clearance(snapshot!, at).obstacles);
        const { rows } = await projections.query<{ clearance: string[] }>('SELECT clearance($1, $2)', [returnId, at]);
        const theirs = rows[0]!.clearance;
        if (theirs.length === 0) cleared += 1;
        expect(comparable(mine)).toEqual(comparable(theirs));
        expect(mine.length === 0).toBe(theirs.length === 0);
      }),
      { numRuns: process.env['TEST_FULL'] === '1' ? 4_000 : 200 },
    );
    // Most random cases are blocked. The comparison only means something if some are cleared.
    expect(cleared).toBeGreaterThan(3);
  },
  WITHIN_MS,
);

test('a new revision invalidates the review and support request of the previous one', async () => {
  const file = await givenCase(acts, projections);
  await revise(acts, file.returnId, 2, { additive: true });
  await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
  const [snapshot] = await source.transaction((tx) => loadCaseSnapshots(tx, [file.returnId]));
  expect(snapshot).toMatchObject({ revision: 2, additiveSince: 1, review: null, supportRequest: null });
  const { rows } = await projections.query<{ clearance: string[] }>('SELECT clearance($1, guard_now())', [file.returnId]);
  expect(rows[0]!.clearance).toEqual(['G-02', 'G-06']);
});
