import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { DataSource } from 'typeorm';
import { intakeDatabase } from '../../../test/database.js';
import { addPerson, approve, actAs, Connections, givenCase, OLGA, SARA } from '../../../test/case-file.js';
import { departureRows } from '../../../test/departure-rows.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import { JourneyService } from '../journey/journey.service.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { ReceptionService } from '../reception/reception.service.js';
import { DepartureService } from './departure.service.js';

const database = await intakeDatabase();
const connections = new Connections(database);
const acts = await connections.open('intake_acts');
const projections = await connections.open('intake_projections');
const outside = await connections.open('super');
const source = await new DataSource({ type: 'postgres', url: database.url('intake_acts') }).initialize();
afterAll(async () => {
  await source.destroy();
  await connections.close();
  await database.drop();
});

const { hours, clockAt, boarding, told, recheck, travels, depart } = departureRows(() => ({ acts, outside }));

// The guards only read, so they need neither keys nor a broker.
const unused = undefined as never;
const states = new CaseStateService(unused, {} as never);
const journeys = new JourneyService(unused, unused, unused);
const reception = new ReceptionService(unused, journeys, unused, unused);
const departures = new DepartureService(
  new CaseActService(unused, states, unused, unused, unused),
  unused,
  unused,
  unused,
  journeys,
  reception,
);

/** Generates the first value most of the time, so that many cases fail at most one check. */
const mostly = <const T>(usual: T, ...others: T[]): fc.Arbitrary<T> =>
  fc.oneof({ withCrossShrink: true }, { weight: 9, arbitrary: fc.constant(usual) }, { weight: 1, arbitrary: fc.constantFrom(...others) });

/** Times are hours from the planned departure. */
const check = fc.record({ at: mostly<number | null>(-20, -71, -73, null), outcome: mostly<string>('holds', 'holds', 'holds', 'fails') });
const CHECKS = ['consent', 'fitness', 'litigation', 'papers-and-plan'];
const world = fc.record({
  ownWish: fc.boolean(),
  level: fc.constantFrom('standard', 'high'),
  isIdentified: mostly<boolean>(true, false),
  notifiedAt: mostly<number | null>(-24 * 19, -24 * 9, -24 * 3, null),
  understood: mostly<boolean>(true, false),
  checks: fc.array(check, { minLength: CHECKS.length, maxLength: CHECKS.length }),
  countries: mostly<string[]>(['AT', 'NG'], ['AT', 'TR', 'NG'], ['AT', 'LY', 'NG'], ['AT', 'GH']),
  journeyPlannedAt: mostly<number>(-80, -10),
  departedAt: mostly<number>(0, -11, -13, 5, 7),
  recordedAfter: mostly<number>(0, -1, 30, 73),
  relative: fc.constantFrom('none', 'none', 'none', 'ready', 'ready', 'unchecked', 'on-no-journey'),
});
type World = typeof world extends fc.Arbitrary<infer T> ? T : never;

async function approvedCase({ ownWish, level, isIdentified }: Pick<World, 'ownWish' | 'level' | 'isIdentified'>, partyId?: string) {
  await actAs(acts, OLGA);
  const file = await givenCase(acts, projections, { ownWish, level, ...(partyId === undefined ? {} : { partyId }) });
  if (isIdentified) await addPerson(acts, file);
  return { file, approvalId: await approve(acts, file, level === 'high' ? [OLGA, SARA] : [OLGA]) };
}

async function write(w: World) {
  await clockAt('0');
  const partyId = w.relative === 'none' ? undefined : randomUUID();
  if (partyId !== undefined)
    await acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', guard_now())`, [
      partyId,
    ]);
  const own = await approvedCase(w, partyId);
  if (partyId !== undefined) {
    const { file } = await approvedCase({ ownWish: true, level: 'standard', isIdentified: true }, partyId);
    await told(file);
    if (w.relative !== 'unchecked') await recheck(file);
  }
  await actAs(acts, OLGA);
  if (w.notifiedAt !== null) await told(own.file, ['person'], { at: hours(w.notifiedAt), understood: w.understood });
  await travels(own.file, { countries: w.countries, plannedAt: hours(w.journeyPlannedAt) }, w.relative === 'on-no-journey');
  for (const [index, { at, outcome }] of w.checks.entries())
    if (at !== null) await recheck(own.file, [CHECKS[index]!], { at: hours(at), outcome });
  return own;
}

function judgedByService(returnId: string, moment: { now: Date; departedAt: Date }): Promise<string[]> {
  return source.transaction(async (tx) => {
    await tx.query(
      `SELECT set_config('app.organisation', 'authority-north', true), set_config('app.user_id', $1, true), set_config('app.roles', 'officer', true)`,
      [OLGA.user],
    );
    const snapshot = (await states.load(tx, [returnId]))[0]!;
    const taken = await journeys.takenBy(tx, returnId);
    const record = await departures.recordOf(tx, snapshot, taken[0], moment);
    const obstacles = await departures.obstacles(tx, snapshot, deriveState(snapshot, moment.now), record, taken, moment);
    return obstacles.flatMap(({ guard, about }) => [guard, ...about]);
  });
}

/** The database stops at its first failing trigger, so it names only some of the service's codes. */
const SHARED_CODES = /G-1[1-4]|not-identified|way-not-reviewed|not-the-journey-planned/g;

test('the service and the database clear the same departures', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(world, async (w) => {
      const { file, approvalId } = await write(w);
      const [departedAt, now] = [hours(w.departedAt), hours(w.departedAt + w.recordedAfter)];
      await boarding(now);
      const service = await judgedByService(file.returnId, { now: new Date(now), departedAt: new Date(departedAt) });
      const refusal = await depart(file, approvalId, departedAt).then(
        () => null,
        (error: unknown) => String(error),
      );
      expect({ service, refusal }).toEqual({
        service: refusal === null ? [] : expect.arrayContaining([expect.any(String), ...(refusal.match(SHARED_CODES) ?? [])]),
        refusal: service.length === 0 ? null : expect.stringContaining('The departure is not cleared'),
      });
      for (const code of refusal === null ? ['cleared'] : service) seen.add(code);
    }),
    { numRuns: process.env['TEST_FULL'] === '1' ? 1_000 : 80 },
  );
  // The comparison is meaningful only if both cleared and blocked departures occur.
  expect([...seen]).toEqual(expect.arrayContaining(['cleared', 'G-11', 'G-12', 'G-14']));
}, 900_000);
