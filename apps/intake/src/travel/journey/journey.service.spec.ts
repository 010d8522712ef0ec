import { randomUUID } from 'node:crypto';
import { AttentionRaised, ReturnHourChanged } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { becomes, dayFromNow, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { confirmationMessage } from '../../../test/running-intake.js';
import { JourneyPlanningService } from './journey-planning.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => becomes(intake.acts, OLGA));

const contact = { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' };
const legs = (day = dayFromNow(21)) => [
  {
    ...{ from: 'VIE', fromCountry: 'AT', to: 'IST', toCountry: 'TR', departsLocal: `${day}T08:00`, departsZone: 'Europe/Vienna' },
    ...{ arrivesLocal: `${day}T12:00`, arrivesZone: 'Europe/Istanbul', carrier: 'XX 1', contact },
  },
  {
    ...{ from: 'IST', fromCountry: 'TR', to: 'LOS', toCountry: 'NG', departsLocal: `${day}T14:00`, departsZone: 'Europe/Istanbul' },
    ...{ arrivesLocal: `${day}T19:00`, arrivesZone: 'Africa/Lagos', carrier: 'XX 2', contact },
  },
];
const plan = (files: readonly Pick<CaseFile, 'caseRef'>[], body: object = {}) =>
  intake.post('olga.officer', '/api/journeys', { legs: legs(), returns: files.map(({ caseRef }) => caseRef), ...body });
const change = (journeyId: string, body: object, revision: number, user: 'olga.officer' | 'oskar.officer' = 'olga.officer') =>
  intake.send('patch', user, `/api/journeys/${journeyId}`, body, { revision });

test('serves many returns, moves freely inside the window without a revision, and tells every contact (AL-27)', async () => {
  const files = [await intake.given(), await intake.given()];
  for (const file of files) await intake.act('olga.officer', file, 'decision', APPROVE);
  const planned = await plan(files);
  expect([planned.status, planned.body.version, planned.body.returns.length]).toEqual([201, 1, 2]);
  const moved = await change(planned.body.journeyId, { legs: legs(dayFromNow(22)) }, 1);
  expect(moved.body).toMatchObject({ version: 2 });
  for (const file of files) {
    expect(await intake.alert('AL-27', file)).toMatchObject({ severity: 'warning' });
    expect(await intake.stateOf(file)).toBe('approved');
    expect(await intake.count('return_revision', file)).toBe(1);
    expect(await intake.count('act', file, `kind IN ('plan-journey', 'change-journey')`)).toBe(2);
  }
  const path = `/api/journeys/${planned.body.journeyId}`;
  const read = await intake.get('olga.officer', `${path}?purpose=support`);
  expect(read.body).toMatchObject({ version: 2, departsAt: moved.body.departsAt, legs: legs(dayFromNow(22)) });
  // Whom to call is for those who may have to: others, and who does not say what for, read the organisation.
  const untold = legs(dayFromNow(22)).map((leg) => ({ ...leg, contact: { organisation: contact.organisation, name: null, phone: null } }));
  expect((await intake.get('mona.monitor', `${path}?purpose=oversight`)).body).toMatchObject({ version: 2, legs: untold });
  const prospect = await intake.get('olga.officer', `/api/returns/${files[0]?.caseRef ?? ''}/departure`);
  expect(prospect.body.journeys[0].legs).toEqual(untold);
  expect(prospect.body.journeys[0].returns).toEqual(planned.body.returns);
  const overseen = await intake.get('mona.monitor', `/api/returns/${files[0]?.caseRef ?? ''}/departure`);
  expect(overseen.body.journeys[0]).not.toHaveProperty('returns');
  expect((await intake.get('olga.officer', path)).status).toBe(422);
  const { rows } = await intake.outside.query<{ said: string; subject: string }>(
    `SELECT concat_ws(' ', split_part(actor, '|', 2), action, detail ->> 'purpose') AS said, subject FROM audit_entry WHERE detail @> '{"what": "journey"}'`,
  );
  const said = ['olga.officer return.read-identity support', 'mona.monitor return.read oversight'];
  const entries = files.flatMap(({ caseRef }) => said.map((each) => `${each} ${caseRef}`));
  expect(rows.map(({ said: each, subject }) => `${each} ${subject}`).sort()).toEqual(entries.sort());
  // Answers to writes are remembered: they name nobody.
  expect([planned.body.legs, moved.body.legs]).toEqual([undefined, undefined]);
});

test('AL-27: another airport at the same hour is told, by a change and by a second journey alike', async () => {
  const [changed, doubled, fresh] = [await intake.given(), await intake.given(), await intake.given()];
  const toAbuja = legs().map((leg) => (leg.to === 'LOS' ? { ...leg, to: 'ABV' } : leg));
  await change((await plan([changed])).body.journeyId, { legs: toAbuja }, 1);
  await plan([doubled]);
  expect((await plan([fresh, doubled], { legs: toAbuja })).status).toBe(201);
  for (const file of [changed, doubled])
    expect((await intake.alert('AL-27', file))['audience']).toContainEqual(expect.objectContaining({ role: 'partner-coordinator' }));
  expect(intake.notification.neighbour.of(AttentionRaised, fresh.caseRef).map(({ code }) => code)).not.toContain('AL-27');
});

test('outside the window of one of them it is refused: revise first', async () => {
  const near = await intake.given();
  const far = await intake.given({ window: [dayFromNow(30), dayFromNow(31)] });
  const { status, body } = await plan([near, far]);
  expect([status, body.type, body.returns]).toEqual([
    409,
    '/problems/outside-window',
    [{ caseRef: far.caseRef, refusal: 'outside-window' }],
  ]);
  const noWindow = await intake.given({ window: null });
  expect((await plan([noWindow])).body).toMatchObject({ type: '/problems/outside-window' });
  const planned = await plan([near]);
  expect((await change(planned.body.journeyId, { legs: legs(dayFromNow(24)) }, 1)).body).toMatchObject({
    type: '/problems/outside-window',
  });
});

test('to or through a country at which nobody looked it is refused, when it is planned and when it is changed', async () => {
  const file = await intake.given();
  const [toIstanbul, toLagos] = legs() as [object, object];
  const ways = [
    [toIstanbul],
    [
      { ...toIstanbul, to: 'TIP', toCountry: 'LY' },
      { ...toLagos, from: 'TIP', fromCountry: 'LY' },
    ],
  ];
  const { body } = await plan([file]);
  for (const way of ways) {
    const refused = { type: '/problems/way-not-reviewed', returns: [{ caseRef: file.caseRef, refusal: 'way-not-reviewed' }] };
    expect((await plan([file], { legs: way })).body).toMatchObject(refused);
    expect((await change(body.journeyId, { legs: way }, 1)).body).toMatchObject(refused);
  }
});

test('every impossible field is named; a time that has passed is none', async () => {
  const file = await intake.given();
  const wrong = legs();
  wrong[0] = { ...wrong[0]!, departsZone: 'Europe/Nowhere', arrivesLocal: '2026-02-30T10:00' };
  const { status, body } = await plan([file], { legs: wrong });
  expect(status).toBe(422);
  expect(body.errors.map(({ pointer }: { pointer: string }) => pointer)).toEqual(['#/legs/0/departsZone', '#/legs/0/arrivesLocal']);
  expect((await plan([file], { legs: legs(dayFromNow(-1)) })).body.errors[0].rule).toBe('departs-later');
  expect((await plan([file], { legs: [] })).status).toBe(422);
  expect((await plan([], {})).status).toBe(422);
});

test('a leg says who receives the person at its end', async () => {
  const { status, body } = await plan([await intake.given()], { legs: legs().map((leg) => ({ ...leg, contact: undefined })) });
  expect([status, body.errors?.[0]]).toMatchObject([422, { pointer: '#/legs/0/contact' }]);
});

test('a leg that was stored without saying so is read as naming nobody', async () => {
  const file = await intake.given();
  const journeys = intake.app.get(JourneyPlanningService);
  const asBefore = journeys.plan.bind(journeys);
  journeys.plan = (caller, { returns }) => {
    journeys.plan = asBefore;
    return asBefore(caller, { returns, legs: legs().map((leg) => ({ ...leg, contact: undefined as never })) });
  };
  const { journeyId } = (await plan([file])).body;
  const nobody = legs().map(() => ({ contact: { organisation: '', name: null, phone: null } }));
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}/departure`)).body).toMatchObject({ journeys: [{ legs: nobody }] });
  for (const user of ['olga.officer', 'mona.monitor'] as const)
    expect((await intake.get(user, `/api/journeys/${journeyId}?purpose=oversight`)).body).toMatchObject({ legs: nobody });
});

test('T-03: no date is set for somebody unfit to travel', async () => {
  const file = await intake.given();
  await intake.outside.query(`UPDATE return_revision SET facts = facts || '{"travelFitness": "unfit"}' WHERE return_id = $1`, [
    file.returnId,
  ]);
  expect((await plan([file])).body).toMatchObject({ type: '/problems/unfit-to-travel' });
});

test('of another authority: not there, neither the journey nor its returns', async () => {
  const own = await intake.given();
  const south = await intake.connectionsOf('authority-south');
  const foreign = await intake.givenBy(south, 'authority-south');
  expect((await plan([own, foreign])).status).toBe(404);
  const planned = await plan([own]);
  expect((await change(planned.body.journeyId, { reason: 'Mine now.' }, 1, 'oskar.officer')).status).toBe(404);
  expect((await intake.get('oskar.officer', `/api/journeys/${planned.body.journeyId}?purpose=support`)).status).toBe(404);
  expect((await intake.post('mona.monitor', '/api/journeys', { legs: legs(), returns: [own.caseRef] })).status).toBe(403);
  expect((await plan([{ caseRef: randomUUID() }])).status).toBe(404);
});

test('two changes of one version: one is too late; a cancelled journey stays cancelled', async () => {
  const file = await intake.given();
  const { body } = await plan([file]);
  const both = await Promise.all([22, 23].map((day) => change(body.journeyId, { legs: legs(dayFromNow(day)) }, 1)));
  expect(both.map(({ status }) => status).sort()).toEqual([200, 412]);
  const cancelled = await intake.send('delete', 'olga.officer', `/api/journeys/${body.journeyId}`, { reason: 'Strike.' }, { revision: 2 });
  expect(cancelled.body).toMatchObject({ cancelled: true, version: 3 });
  expect((await intake.get('olga.officer', `/api/journeys/${body.journeyId}?purpose=support`)).body.legs).toHaveLength(2);
  expect((await change(body.journeyId, { legs: legs() }, 3)).body).toMatchObject({ type: '/problems/journey-cancelled' });
});

test('who is taken off a journey is told too', async () => {
  const [stays, goes] = [await intake.given(), await intake.given()];
  const { body } = await plan([stays, goes]);
  await change(body.journeyId, { returns: [stays.caseRef] }, 1);
  expect(await intake.alert('AL-27', goes)).toBeDefined();
  const { rows } = await intake.outside.query(
    `SELECT payload ->> 'serves' AS serves FROM act WHERE return_id = $1 AND kind = 'change-journey'`,
    [goes.returnId],
  );
  expect(rows).toEqual([{ serves: 'false' }]);
});

test('the side of who is taken off learns nothing of the new hours, not even that they are near', async () => {
  const given = () => intake.given({ window: [dayFromNow(2), dayFromNow(5)] });
  const [she, he] = [await given(), await given()];
  const access = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|rita.representative`, role: 'representative' };
  await intake.act('olga.officer', he, 'access', access, {});
  const { journeyId, arrivesAt } = (await plan([she, he], { legs: legs(dayFromNow(5)) })).body;
  const journey = () => intake.get('rita.representative', `/api/journeys/${journeyId}?purpose=legal-claim`);
  expect((await journey()).body.returns).toEqual([he.caseRef]);
  const moved = (await change(journeyId, { returns: [she.caseRef], legs: legs(dayFromNow(2)) }, 1)).body;
  expect((await journey()).status).toBe(404);
  for (const part of ['', '/timeline', '/departure']) {
    const { status, text } = await intake.get('rita.representative', `/api/returns/${he.caseRef}${part}`);
    expect([part, status]).toEqual([part, 200]);
    for (const hour of [moved.departsAt, moved.arrivesAt]) expect(text).not.toContain(hour);
  }
  await until(async () => (await intake.heard(intake.partner, ReturnHourChanged, he))['cancelled'] === true);
  expect(await intake.heard(intake.partner, ReturnHourChanged, he)).toMatchObject({ arrivesAt });
  expect(await intake.alert('AL-27', she)).toMatchObject({ severity: 'critical' });
  expect(await intake.alert('AL-27', he)).toMatchObject({ severity: 'warning' });
});

test('she gets off a journey that another could not be booked on any more, and on one of her own', async () => {
  const [she, he] = [await intake.given(), await intake.given()];
  const { journeyId } = (await plan([she, he])).body;
  await intake.outside.query(`UPDATE return_revision SET facts = facts || '{"travelFitness": "unfit"}' WHERE return_id = $1`, [
    he.returnId,
  ]);
  const returns = [he.caseRef];
  expect((await change(journeyId, { returns, legs: legs(dayFromNow(22)) }, 1)).body).toMatchObject({ type: '/problems/unfit-to-travel' });
  expect((await change(journeyId, { returns }, 1)).body).toMatchObject({ version: 2, returns });
  expect((await plan([she])).body).toMatchObject({ returns: [she.caseRef] });
});

test('a yes on conditions holds the first hour until it is accepted, also when an earlier version speaks of it again', async () => {
  const file = await intake.given();
  const { arrivesAt } = (await plan([file])).body as { arrivesAt: string };
  const isHeldAfter = async (version: number, said: object): Promise<boolean> => {
    const promise = { confirmationId: file.confirmationId, version, ...said };
    await intake.partner.say(confirmationMessage(file.caseRef, [dayFromNow(15), dayFromNow(40)], promise));
    await until(async () => (await intake.count('support_confirmation', file, `version = ${String(version)}`)) === 1);
    const obstacles = (await intake.act('olga.officer', file, 'departure', {})).body.obstacles as { code: string }[];
    return obstacles.some(({ code }) => code === 'arrival-hour');
  };
  expect(await isHeldAfter(2, {})).toBe(false);
  expect(await isHeldAfter(3, { conditional: true })).toBe(true);
  expect(await isHeldAfter(4, {})).toBe(true);
  expect(await isHeldAfter(5, { conditional: true, acceptedArrivalAt: arrivesAt })).toBe(false);
});

test('an alternative that is cancelled leaves the first journey, of whose hour the partner hears again', async () => {
  const file = await intake.given();
  const first = await plan([file]);
  // Told whatever was promised so far: a yes on conditions may come later.
  expect(await intake.heard(intake.partner, ReturnHourChanged, file)).toMatchObject({ arrivesAt: first.body.arrivesAt, first: true });
  const other = await plan([file], {
    legs: legs(dayFromNow(22)).map((leg, at) => (at === 1 ? { ...leg, arrivesZone: 'Africa/Accra' } : leg)),
  });
  const asked = async () => (await intake.heard(intake.partner, ReturnHourChanged, file))['arrivesAt'] as string;
  await until(async () => (await asked()) === other.body.arrivesAt);
  expect(await intake.heard(intake.partner, ReturnHourChanged, file)).toMatchObject({ timeZone: 'Africa/Accra' });
  await intake.send('delete', 'olga.officer', `/api/journeys/${other.body.journeyId}`, { reason: 'Not needed.' }, { revision: 1 });
  await until(async () => (await asked()) === first.body.arrivesAt);
  expect(await intake.heard(intake.partner, ReturnHourChanged, file)).toMatchObject({ first: false, timeZone: 'Africa/Lagos' });
  // Of an hour that nobody arrives at it is asked no more.
  await intake.send('delete', 'olga.officer', `/api/journeys/${first.body.journeyId}`, { reason: 'Not needed.' }, { revision: 1 });
  await until(async () => (await intake.heard(intake.partner, ReturnHourChanged, file))['cancelled'] === true);
});
