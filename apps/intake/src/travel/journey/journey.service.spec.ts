import { randomUUID } from 'node:crypto';
import { AttentionRaised, ReturnHourChanged } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { actAs, dayFromNow, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { confirmationMessage } from '../../../test/running-intake.js';
import { JourneyPlanningService } from './journey-planning.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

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

test('a journey serves many returns, changes within the window without a revision, and alerts every contact (AL-27)', async () => {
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
  // Only users who may have to call a receiver see the name and number. Others, and reads without a purpose, get only the organisation.
  const redactedLegs = legs(dayFromNow(22)).map((leg) => ({
    ...leg,
    contact: { organisation: contact.organisation, name: null, phone: null },
  }));
  expect((await intake.get('mona.monitor', `${path}?purpose=oversight`)).body).toMatchObject({ version: 2, legs: redactedLegs });
  const departureView = await intake.get('olga.officer', `/api/returns/${files[0]?.caseRef ?? ''}/departure`);
  expect(departureView.body.journeys[0].legs).toEqual(redactedLegs);
  expect(departureView.body.journeys[0].returns).toEqual(planned.body.returns);
  const overseen = await intake.get('mona.monitor', `/api/returns/${files[0]?.caseRef ?? ''}/departure`);
  expect(overseen.body.journeys[0]).not.toHaveProperty('returns');
  expect((await intake.get('olga.officer', path)).status).toBe(422);
  const { rows } = await intake.outside.query<{ said: string; subject: string }>(
    `SELECT concat_ws(' ', split_part(actor, '|', 2), action, detail ->> 'purpose') AS said, subject FROM audit_entry WHERE detail @> '{"what": "journey"}'`,
  );
  const expectedReads = ['olga.officer return.read-identity support', 'mona.monitor return.read oversight'];
  const entries = files.flatMap(({ caseRef }) => expectedReads.map((each) => `${each} ${caseRef}`));
  expect(rows.map(({ said: each, subject }) => `${each} ${subject}`).sort()).toEqual(entries.sort());
  // Responses to writes are stored, so they name no person.
  expect([planned.body.legs, moved.body.legs]).toEqual([undefined, undefined]);
});

test('AL-27: another airport at the same time raises an alert, whether by a change or by a second journey', async () => {
  const [changed, doubled, fresh] = [await intake.given(), await intake.given(), await intake.given()];
  const toAbuja = legs().map((leg) => (leg.to === 'LOS' ? { ...leg, to: 'ABV' } : leg));
  await change((await plan([changed])).body.journeyId, { legs: toAbuja }, 1);
  await plan([doubled]);
  expect((await plan([fresh, doubled], { legs: toAbuja })).status).toBe(201);
  for (const file of [changed, doubled])
    expect((await intake.alert('AL-27', file))['audience']).toContainEqual(expect.objectContaining({ role: 'partner-coordinator' }));
  expect(intake.notification.neighbour.of(AttentionRaised, fresh.caseRef).map(({ code }) => code)).not.toContain('AL-27');
});

test('a journey outside the travel window of any of its returns is refused', async () => {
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

test('a journey to or through an unreviewed country is refused, both when planned and when changed', async () => {
  const file = await intake.given();
  const [toIstanbul, toLagos] = legs() as [object, object];
  const itineraries = [
    [toIstanbul],
    [
      { ...toIstanbul, to: 'TIP', toCountry: 'LY' },
      { ...toLagos, from: 'TIP', fromCountry: 'LY' },
    ],
  ];
  const { body } = await plan([file]);
  for (const way of itineraries) {
    const refused = { type: '/problems/way-not-reviewed', returns: [{ caseRef: file.caseRef, refusal: 'way-not-reviewed' }] };
    expect((await plan([file], { legs: way })).body).toMatchObject(refused);
    expect((await change(body.journeyId, { legs: way }, 1)).body).toMatchObject(refused);
  }
});

test('reports every impossible field, and rejects a departure in the past', async () => {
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

test('a leg must name who receives the person at its end', async () => {
  const { status, body } = await plan([await intake.given()], { legs: legs().map((leg) => ({ ...leg, contact: undefined })) });
  expect([status, body.errors?.[0]]).toMatchObject([422, { pointer: '#/legs/0/contact' }]);
});

test('a leg that was stored without a contact is read with an empty contact', async () => {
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

test('T-03: no journey can be booked for a person who is unfit to travel', async () => {
  const file = await intake.given();
  await intake.outside.query(`UPDATE return_revision SET facts = facts || '{"travelFitness": "unfit"}' WHERE return_id = $1`, [
    file.returnId,
  ]);
  expect((await plan([file])).body).toMatchObject({ type: '/problems/unfit-to-travel' });
});

test('another authority’s journeys and returns are not found', async () => {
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

test('one of two concurrent changes is refused, and a cancelled journey stays cancelled', async () => {
  const file = await intake.given();
  const { body } = await plan([file]);
  const both = await Promise.all([22, 23].map((day) => change(body.journeyId, { legs: legs(dayFromNow(day)) }, 1)));
  expect(both.map(({ status }) => status).sort()).toEqual([200, 412]);
  const cancelled = await intake.send('delete', 'olga.officer', `/api/journeys/${body.journeyId}`, { reason: 'Strike.' }, { revision: 2 });
  expect(cancelled.body).toMatchObject({ cancelled: true, version: 3 });
  expect((await intake.get('olga.officer', `/api/journeys/${body.journeyId}?purpose=support`)).body.legs).toHaveLength(2);
  expect((await change(body.journeyId, { legs: legs() }, 3)).body).toMatchObject({ type: '/problems/journey-cancelled' });
});

test('a return that is removed from a journey is alerted too', async () => {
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

test('the alerts of a removed return reveal nothing about the new times, not even that they are near', async () => {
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
  await until(async () => (await intake.lastMessage(intake.partner, ReturnHourChanged, he))['cancelled'] === true);
  expect(await intake.lastMessage(intake.partner, ReturnHourChanged, he)).toMatchObject({ arrivesAt });
  expect(await intake.alert('AL-27', she)).toMatchObject({ severity: 'critical' });
  expect(await intake.alert('AL-27', he)).toMatchObject({ severity: 'warning' });
});

test('a person can be moved to another journey even if a fellow traveller could no longer be booked', async () => {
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

test('a conditional confirmation blocks the first arrival time until it is accepted, even if a later message omits the condition', async () => {
  const file = await intake.given();
  const { arrivesAt } = (await plan([file])).body as { arrivesAt: string };
  const isHeldAfter = async (version: number, expectedReads: object): Promise<boolean> => {
    const confirmationFields = { confirmationId: file.confirmationId, version, ...expectedReads };
    await intake.partner.publish(confirmationMessage(file.caseRef, [dayFromNow(15), dayFromNow(40)], confirmationFields));
    await until(async () => (await intake.count('support_confirmation', file, `version = ${String(version)}`)) === 1);
    const obstacles = (await intake.act('olga.officer', file, 'departure', {})).body.obstacles as { code: string }[];
    return obstacles.some(({ code }) => code === 'arrival-hour');
  };
  expect(await isHeldAfter(2, {})).toBe(false);
  expect(await isHeldAfter(3, { conditional: true })).toBe(true);
  expect(await isHeldAfter(4, {})).toBe(true);
  expect(await isHeldAfter(5, { conditional: true, acceptedArrivalAt: arrivesAt })).toBe(false);
});

test('cancelling an alternative journey sends the partner the first journey’s arrival time again', async () => {
  const file = await intake.given();
  const first = await plan([file]);
  // The first time is always sent, because a conditional confirmation may come later.
  expect(await intake.lastMessage(intake.partner, ReturnHourChanged, file)).toMatchObject({ arrivesAt: first.body.arrivesAt, first: true });
  const other = await plan([file], {
    legs: legs(dayFromNow(22)).map((leg, at) => (at === 1 ? { ...leg, arrivesZone: 'Africa/Accra' } : leg)),
  });
  const asked = async () => (await intake.lastMessage(intake.partner, ReturnHourChanged, file))['arrivesAt'] as string;
  await until(async () => (await asked()) === other.body.arrivesAt);
  expect(await intake.lastMessage(intake.partner, ReturnHourChanged, file)).toMatchObject({ timeZone: 'Africa/Accra' });
  await intake.send('delete', 'olga.officer', `/api/journeys/${other.body.journeyId}`, { reason: 'Not needed.' }, { revision: 1 });
  await until(async () => (await asked()) === first.body.arrivesAt);
  expect(await intake.lastMessage(intake.partner, ReturnHourChanged, file)).toMatchObject({ first: false, timeZone: 'Africa/Lagos' });
  // The partner is no longer asked about an arrival that is cancelled.
  await intake.send('delete', 'olga.officer', `/api/journeys/${first.body.journeyId}`, { reason: 'Not needed.' }, { revision: 1 });
  await until(async () => (await intake.lastMessage(intake.partner, ReturnHourChanged, file))['cancelled'] === true);
});
