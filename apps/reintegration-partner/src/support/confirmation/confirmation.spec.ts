import { randomUUID } from 'node:crypto';
import { mock } from 'node:test';
import {
  BarsChanged,
  PartnerKeptAway,
  PartnerOut,
  AttentionCleared,
  AttentionRaised,
  messageOf,
  OrganisationCalendarArranged,
  PartnerBarred,
  ReturnApproved,
  ReturnClosed,
  ReturnDeparted,
  ReturnSubmitted,
  ReturnReopened,
  ReturnHourChanged,
  ReturnRelated,
  ReturnRefused,
  ReturnRevised,
  ReturnWithdrawn,
  StandingAnswer,
  SupportConfirmed,
  SupportDeclined,
  SupportLapsed,
  SupportRequested,
  SupportStandingQuestion,
  SupportWithdrawn,
} from '@safeguard/contracts';
import { OtherEyes, RabbitMqClient } from '@safeguard/messaging';
import { newId } from '@safeguard/platform';
import { until, untilWaitingForLock } from '@safeguard/testing';
import pg from 'pg';
import { COORDINATOR, EIGHT, facts, OPERATOR, OTHER, PartnerHarness, person, TODAY } from '../../../test/harness.js';
import { CapacityService } from '../../directory/capacity/capacity.service.js';
import { PartnerNameConsumer } from '../../directory/partner/partner-name.consumer.js';
import { FreshnessCheckService } from './freshness-check.service.js';
import { callBackKey, hourAskedKey, hourRefusedKey, hourToldOf } from '../support-request/support-messages.js';

let service: PartnerHarness;
/** Intake knows who is behind accounts: its answer whether two are one person. */
const intake = { same: false };

beforeAll(async () => {
  service = await PartnerHarness.start();
  await service.probe.answerFor('intake', intake);
  await service.watch(
    BarsChanged,
    PartnerKeptAway,
    PartnerOut,
    PartnerBarred,
    SupportRequested,
    SupportConfirmed,
    SupportDeclined,
    SupportLapsed,
    SupportWithdrawn,
    AttentionRaised,
    AttentionCleared,
  );
});
afterAll(() => service.stop());
beforeEach(async () => {
  intake.same = false;
  service.clock.set(`${TODAY}T09:00:00.000Z`);
  await service.emptyDirectory();
});

const about = (caseRef: string) => (message: { caseRef: string | null }) => message.caseRef === caseRef;
/** On the fullest day. */
const held = async (code: string): Promise<number> =>
  (
    await service.rows<{ held: number }>(
      `SELECT coalesce(max(h), 0) AS held FROM capacity_month c JOIN partner_service s USING (partner_service_id), unnest(c.held) AS h WHERE s.code = $1`,
      [code],
    )
  )[0]?.held ?? -1;

/** Lets something happen while a call-back waits to hear whether it is made by a second person. */
const duringCallBack = (happen: () => Promise<unknown>) =>
  mock.method(service.app.get(OtherEyes), 'areTwo', () => happen().then(() => true), { times: 1 });

test('a yes to everything: capacity is held, the others are released, intake is told', async () => {
  await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse');
  const message = facts();
  const { requestId } = await service.requested(message);
  const answer = await service.confirm(COORDINATOR, requestId, {
    caseworker: 'C. Worker',
    alternate: 'A. Other',
    conditions: ['arrival-by-day'],
  });
  expect(answer.status).toBe(201);
  expect(answer.body).toMatchObject({
    state: 'standing',
    lead: true,
    services: EIGHT,
    validUntil: '2027-03-27T23:59:59.000Z',
    reaffirmBy: null,
  });
  const confirmed = await service.expectLeft(SupportConfirmed, about(message.caseRef));
  expect(confirmed).toMatchObject({
    confirmationId: answer.body.confirmationId,
    version: 1,
    revision: 1,
    lead: true,
    organisation: 'ngo-harbour',
  });
  expect(JSON.stringify(confirmed)).not.toContain('Worker');
  expect(await held('SV-23')).toBe(1);
  expect(await service.rows('SELECT organisation, state FROM offer ORDER BY organisation')).toEqual([
    { organisation: 'ngo-harbour', state: 'confirmed' },
    { organisation: 'ngo-lighthouse', state: 'released' },
  ]);
  expect((await service.call(OTHER, 'get', `/api/support-requests/${requestId}`)).status).toBe(404);
});

test('200 answers at once against 50 places: exactly 50 are taken, the others learn what is left', async () => {
  await service.partner('ngo-harbour', { places: 50, services: EIGHT });
  const requests = await Promise.all(Array.from({ length: 50 }, () => service.requested(facts())));
  // The others were asked while there were places: the last place is decided at the confirmation.
  await service.db.query(`UPDATE partner_service SET places = 200`);
  const more = await Promise.all(Array.from({ length: 150 }, () => service.requested(facts())));
  await service.db.query(`UPDATE partner_service SET places = 50`);
  const answers = await Promise.all([...requests, ...more].map(({ requestId }) => service.confirm(COORDINATOR, requestId)));
  const statuses = answers.map((answer) => answer.status);
  expect(statuses.filter((status) => status === 201)).toHaveLength(50);
  const refused = answers.filter((answer) => answer.status === 409);
  expect(refused).toHaveLength(150);
  for (const { body } of refused) {
    expect(body).toMatchObject({
      type: '/problems/capacity-exhausted',
      left: expect.arrayContaining([{ service: 'SV-23', free: 0 }]),
    });
  }
  expect(await Promise.all(EIGHT.map(held))).toEqual(EIGHT.map(() => 50));
  expect(await service.rows(`SELECT count(*)::int AS count FROM confirmation WHERE state = 'standing'`)).toEqual([{ count: 50 }]);
  await service.settled();
});

test('of many answers at once, each is passed on with the trace of its own request', async () => {
  await service.partner('ngo-harbour');
  const cases = Array.from({ length: 12 }, () => facts());
  const requests = await Promise.all(cases.map(async (each) => ({ caseRef: each.caseRef, ...(await service.requested(each)) })));
  const traceOf = (caseRef: string): string => caseRef.replaceAll('-', '');
  const passedOn = await service.probe.tap('safeguard.events', SupportConfirmed.type);
  await Promise.all(
    requests.map(({ requestId, caseRef }) =>
      service.confirm(COORDINATOR, requestId, {}, { traceparent: `00-${traceOf(caseRef)}-b7ad6b7169203331-01` }),
    ),
  );
  await until(() => passedOn.length === requests.length);
  for (const { content, properties } of passedOn) {
    const { caseRef } = JSON.parse(content.toString()) as SupportConfirmed;
    expect(properties.headers?.['traceparent']).toContain(traceOf(caseRef));
  }
});

test('an answer waits for no answer of somebody else', async () => {
  await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse');
  const [one, two] = [await service.requested(facts()), await service.requested(facts())];
  const elsewhere = await service.db.connect();
  const answers: Promise<{ status: number }>[] = [];
  try {
    await elsewhere.query('BEGIN');
    await elsewhere.query('SELECT FROM support_case WHERE support_request_id = $1 FOR UPDATE', [one.requestId]);
    answers.push(service.confirm(COORDINATOR, one.requestId));
    await untilWaitingForLock(service.db);
    answers.push(service.confirm(OTHER, two.requestId));
    await until(async () => (await service.rows('SELECT FROM confirmation')).length === 1, 10_000);
  } finally {
    await elsewhere.query('COMMIT');
    elsewhere.release();
  }
  expect((await Promise.all(answers)).map(({ status }) => status)).toEqual([201, 201]);
});

test('the last bed of a night is taken once, whatever the order of the nights', async () => {
  const shelter = { facts: { ...facts().facts, safeHousing: 'no' as const } };
  await service.partner('ngo-harbour', { services: [...EIGHT, 'SV-03', 'SV-04'], places: 100 });
  await service.db.query(`UPDATE partner_service SET places = 5 WHERE code = 'SV-03'`);
  const cases = [];
  for (let index = 0; index < 12; index += 1) {
    await service.db.query(`UPDATE directory_version SET version = version + 1`);
    cases.push(await service.requested(facts(shelter)));
  }
  const answers = await Promise.all(
    cases.map(({ requestId }, index) =>
      service.confirm(COORDINATOR, requestId, {
        services: [...EIGHT, 'SV-03', 'SV-04'],
        coversFrom: index % 2 === 0 ? '2027-03-20' : '2027-03-22',
        coversTo: index % 2 === 0 ? '2027-03-24' : '2027-03-30',
      }),
    ),
  );
  expect(answers.filter((answer) => answer.status === 201)).toHaveLength(5);
  expect(answers.filter((answer) => answer.status === 409)).toHaveLength(7);
  expect(await held('SV-03')).toBe(5);
});

test('the database refuses more than there is, whoever writes, and nobody writes what is held but its own count', async () => {
  await service.partner('ngo-harbour', { places: 1 });
  const { requestId } = await service.requested(facts());
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  const again = `INSERT INTO reservation (reservation_id, confirmation_id, case_ref, partner_service_id, code, units, held_from, held_until)
    SELECT gen_random_uuid(), confirmation_id, gen_random_uuid(), partner_service_id, code, units, held_until, held_until + 1 FROM reservation`;
  await expect(service.db.query(again)).rejects.toMatchObject({ constraint: 'capacity_month_capacity' });
  const app = new pg.Client({ connectionString: service.database.url('reintegration_partner_app') });
  await app.connect();
  await app.query(`SELECT set_config('app.organisation', 'system', false), set_config('app.roles', 'system', false)`);
  for (const write of [
    'UPDATE capacity_month SET held = held',
    'DELETE FROM reservation',
    'UPDATE reservation SET units = 1',
    `SELECT hold_places(gen_random_uuid(), '2027-01-01', '2027-01-01', 1)`,
  ])
    await expect(app.query(write)).rejects.toMatchObject({ code: '42501' });
  await app.end();
});

test('units count heads: a mother with three children takes four places at arrival, four beds and one line', async () => {
  const services = [...EIGHT, 'SV-03', 'SV-04', 'SV-14'];
  await service.partner('ngo-harbour', {
    services,
    partner: { childLicensed: true, childPolicy: true, childStaffVetted: true },
  });
  const children = ['0-11', '0-11', '12-15'].map((ageBand) => person({ role: 'accompanying', ageBand }));
  const { requestId } = await service.requested(
    facts({ persons: [person(), ...children], facts: { ...facts().facts, dependentChildren: 'yes', safeHousing: 'no' } }),
  );
  expect((await service.confirm(COORDINATOR, requestId, { services })).status).toBe(201);
  expect([await held('SV-01'), await held('SV-03'), await held('SV-14'), await held('SV-24')]).toEqual([4, 4, 3, 1]);
});

test('8.5: a yes that cannot be taken for want of places tells nothing of the days or of how many travel', async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour');
  const alone = await service.requested(facts());
  const persons = [person(), person({ role: 'accompanying' })];
  const two = await service.requested(facts({ persons, travelWindow: { earliest: '2027-03-25', latest: '2027-03-26' } }));
  for (const [code, free] of Object.entries({ 'SV-01': 1, 'SV-24': 0 })) {
    const path = `/api/partners/${partnerId}/services/${serviceIds[code]!}/free-places`;
    expect((await service.call(COORDINATOR, 'post', path, { free })).status).toBe(200);
  }
  const left = [
    { service: 'SV-01', free: 1 },
    { service: 'SV-24', free: 0 },
  ];
  for (const { requestId } of [alone, two]) {
    const { body } = await service.confirm(COORDINATOR, requestId, { services: ['SV-01', 'SV-24'], coversTo: '2027-03-24' });
    expect([body.type, body.left]).toEqual(['/problems/capacity-exhausted', left]);
  }
});

test('the same Idempotency-Key gives the same answer and takes nothing twice; with another body it is refused', async () => {
  await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts());
  const headers = { 'idempotency-key': newId() };
  const [first, second] = await Promise.all([
    service.confirm(COORDINATOR, requestId, {}, headers),
    service.confirm(COORDINATOR, requestId, {}, headers),
  ]);
  const third = await service.confirm(COORDINATOR, requestId, {}, headers);
  expect([first.status, second.status, third.status]).toEqual([201, 201, 201]);
  expect(new Set([first, second, third].map((each) => each.body.confirmationId)).size).toBe(1);
  expect(await held('SV-01')).toBe(1);
  const other = await service.confirm(COORDINATOR, requestId, { services: ['SV-01'] }, headers);
  expect([other.status, other.body.type]).toEqual([409, '/problems/idempotency-key-reused']);
});

test('two partners cover a case together: each service once, exactly one leads', async () => {
  await service.partner('ngo-harbour', { services: ['SV-01', 'SV-02', 'SV-23', 'SV-24', 'SV-26'] });
  await service.partner('ngo-lighthouse', { services: ['SV-01', 'SV-05', 'SV-08', 'SV-16', 'SV-23'] });
  const message = facts();
  const { requestId } = await service.requested(message);
  const offers = await service.rows<{ organisation: string; services: string[] }>(
    'SELECT organisation, services FROM offer ORDER BY organisation',
  );
  expect(offers.flatMap((offer) => offer.services).sort()).toEqual([...EIGHT].sort());
  for (const [user, offer] of [
    [COORDINATOR, offers[0]],
    [OTHER, offers[1]],
  ] as const) {
    expect((await service.confirm(user, requestId, { services: offer?.services })).status).toBe(201);
  }
  await until(() => service.left(SupportConfirmed, about(message.caseRef)).length === 2);
  expect(service.left(SupportConfirmed, about(message.caseRef)).filter((each) => each.lead)).toHaveLength(1);
});

test('a partial yes leaves the rest to others; what is confirmed is not confirmed twice', async () => {
  await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse');
  const { requestId } = await service.requested(facts());
  expect((await service.confirm(COORDINATOR, requestId, { services: ['SV-01', 'SV-23'] })).status).toBe(201);
  const again = await service.confirm(OTHER, requestId, { services: ['SV-01', 'SV-23'] });
  expect([again.status, again.body.type, again.body.services]).toEqual([409, '/problems/already-covered', ['SV-01', 'SV-23']]);
  const rest = EIGHT.filter((code) => code !== 'SV-01' && code !== 'SV-23');
  // One tap says yes to all that was asked.
  const answer = await service.confirm(OTHER, requestId);
  expect([answer.status, answer.body.lead, answer.body.services, await held('SV-01')]).toEqual([201, false, rest, 1]);
  const { body } = await service.call(OTHER, 'get', `/api/support-requests/${requestId}`);
  expect(body.services.map(({ code }: { code: string }) => code).sort()).toEqual(rest);
});

test.each([
  ['services that were not asked for', { services: ['SV-03'] }, 409, 'not-offered', []],
  ['days that do not cover the window', { coversFrom: '2027-03-23', coversTo: '2027-03-28' }, 409, 'window-not-covered', []],
  ['a conflict of interest', { conflictOfInterest: true }, 409, 'conflict-of-interest', []],
  ['days the wrong way round', { coversFrom: '2027-03-28', coversTo: '2027-03-22' }, 422, 'invalid-fields', ['#/coversTo covers-to']],
  [
    'more days than anybody keeps free',
    { coversFrom: '2027-01-01', coversTo: '2027-12-31' },
    422,
    'invalid-fields',
    ['#/coversTo covers-to'],
  ],
  ['a day that does not exist', { coversFrom: '2027-02-30' }, 422, 'invalid-fields', ['#/coversFrom is-day']],
  ['an unknown service', { services: ['SV-99'] }, 422, 'invalid-fields', ['#/services is-in']],
  ['no services', { services: [] }, 422, 'invalid-fields', ['#/services array-not-empty']],
  ['the wrong types', { services: 'SV-01', coversTo: 5 }, 422, 'invalid-fields', ['#/services is-array', '#/coversTo is-day']],
  ['fields nobody knows', { note: 'she has a scar' }, 422, 'invalid-fields', ['#/note unknown-field']],
  ['free text as condition', { conditions: ['only if she is pregnant'] }, 422, 'invalid-fields', ['#/conditions is-in']],
])('%s is refused and changes nothing', async (_, body, status, slug, fields) => {
  await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts());
  const answer = await service.confirm(COORDINATOR, requestId, body);
  expect([answer.status, answer.body.type]).toEqual([status, `/problems/${slug}`]);
  const named = (answer.body.errors ?? []).map(({ pointer, rule }: { pointer: string; rule: string }) => `${pointer} ${rule}`);
  expect(named).toEqual(expect.arrayContaining(fields));
  expect(await service.rows('SELECT FROM confirmation')).toHaveLength(0);
  expect(await held('SV-01')).toBe(0);
});

test('after the window, for a superseded request or a closed case it is too late', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  const moved = { travelWindow: { earliest: '2027-04-05', latest: '2027-04-07' } };
  const next = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, ...moved }));
  const stale = await service.confirm(COORDINATOR, requestId);
  expect([stale.status, stale.body.type, stale.body.current]).toEqual([412, '/problems/request-superseded', next.requestId]);
  service.clock.set('2027-04-08T09:00:00Z');
  const late = await service.confirm(COORDINATOR, next.requestId, { coversFrom: '2027-04-05', coversTo: '2027-04-11' });
  expect([late.status, late.body.type]).toEqual([409, '/problems/window-passed']);
});

test('a partner suspended after it was asked confirms nothing, and loses what it holds', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const first = facts();
  const second = facts();
  const [one, two] = [await service.requested(first), await service.requested(second)];
  await service.confirm(COORDINATOR, one.requestId);
  await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' });
  const refused = await service.confirm(COORDINATOR, two.requestId);
  expect([refused.status, refused.body.type, refused.body.reasons]).toEqual([409, '/problems/partner-not-eligible', ['suspended']]);
  await service.due();
  expect(await service.expectLeft(SupportLapsed, about(first.caseRef))).toMatchObject({ services: EIGHT, partnerOut: true });
  // For the cases in which it has promised nothing.
  await service.expectLeft(PartnerOut, ({ country }) => country === 'MD');
  expect(await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-10' && each.caseRef === first.caseRef)).toMatchObject({
    severity: 'high',
    audience: [{ role: 'officer' }],
  });
  expect(await held('SV-23')).toBe(0);
  expect(await service.rows(`SELECT DISTINCT state FROM offer`)).toEqual([{ state: 'released' }]);
});

test('a partner that moves near a place of risk loses who was to come there, and takes nobody else who is in danger there', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const inDanger = { excludedPlaces: ['MD-CU'] };
  const [first, second, unconcerned] = [facts(inDanger), facts(inDanger), facts()];
  const [one, two, three] = [await service.requested(first), await service.requested(second), await service.requested(unconcerned)];
  for (const { requestId } of [one, three]) expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  const path = `/api/partners/${partnerId}`;
  const { places } = (await service.call(OPERATOR, 'get', path)).body as { places: object[] };
  const moved = { places: places.map((place) => ({ ...place, premises: ['MD-CU'] })) };
  expect((await service.call(OPERATOR, 'patch', path, moved, { 'if-match': '1' })).status).toBe(200);
  const refused = await service.confirm(COORDINATOR, two.requestId);
  expect([refused.status, refused.body.type, refused.body.reasons]).toEqual([409, '/problems/partner-not-eligible', ['place']]);
  await service.due();
  await service.expectLeft(SupportLapsed, about(first.caseRef));
  await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-10' && each.caseRef === first.caseRef);
  expect(await service.rows(`SELECT case_ref AS "caseRef" FROM confirmation WHERE state = 'standing'`)).toEqual([
    { caseRef: unconcerned.caseRef },
  ]);
});

describe('a shelter whose premises change', () => {
  const HOUSED = [...EIGHT, 'SV-03', 'SV-04'];
  const move = (premises: string[]) => service.db.query('UPDATE partner_place SET premises = $1', [premises]);
  const stands = ({ caseRef, confirmationId }: SupportConfirmed) =>
    service.app
      .get(RabbitMqClient)
      .ask(messageOf(SupportStandingQuestion, { caseRef, revision: 1, confirmationIds: [confirmationId] }), StandingAnswer, {
        timeoutMs: 5_000,
      });
  const confirm = async (requestId: string, services = HOUSED) => {
    const { status, body } = await service.confirm(COORDINATOR, requestId, { services });
    expect(status).toBe(201);
    return service.expectLeft(SupportConfirmed, ({ confirmationId }) => confirmationId === body.confirmationId);
  };
  const housed = async (premises = ['MD-BA', 'MD-OR'], excludedPlaces: string[] = []) => {
    await service.partner('ngo-harbour', { services: HOUSED, place: { premises } });
    const { requestId } = await service.requested(facts({ facts: { ...facts().facts, safeHousing: 'no' }, excludedPlaces }));
    return confirm(requestId);
  };

  test('loses its promises of a bed and no others, and is asked again for the new site', async () => {
    const before = await housed();
    const atHome = await confirm((await service.requested(facts())).requestId, EIGHT);
    await service.due();
    await move(['MD-BA', 'MD-OR', 'MD-SO']);
    await service.due();
    await service.expectLeft(SupportLapsed, about(before.caseRef));
    await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-10' && each.caseRef === before.caseRef);
    expect([atHome.siteId, (await stands(atHome)).stands]).toEqual([null, true]);
    const after = await confirm(before.supportRequestId);
    expect([before.siteId, after.siteId]).toEqual([expect.any(String), expect.any(String)]);
    expect(after.siteId).not.toBe(before.siteId);
    expect(await stands(after)).toMatchObject({ stands: true });
  });

  test.each([
    [['MD-SO'], false],
    [[], false],
    [['MD-OR', 'MD-BA'], true],
    [['MD-OR'], true],
  ])('G-10: to %j, before any round has looked: stands %s', async (premises, expected) => {
    const promise = await housed();
    await move(premises);
    expect(await stands(promise)).toMatchObject({ stands: expected });
  });

  test('its first districts are no move', async () => {
    const promise = await housed([]);
    await move(['MD-BA']);
    expect(await stands(promise)).toMatchObject({ stands: true });
  });

  test.each([
    ['a move within its district', ['MD-BA'], { premises: ['MD-BA'], moved: true }, false],
    ['nothing of its districts', ['MD-BA'], {}, true],
  ])('the operator states %s', async (_, premises, said, expected) => {
    const promise = await housed(premises);
    const path = `/api/partners/${promise.partnerId}`;
    const { version, places } = (await service.call(OPERATOR, 'get', path)).body;
    const place = { placeId: places[0].placeId, country: 'MD', label: 'House', ...said };
    const { body } = await service.call(OPERATOR, 'patch', path, { places: [place] }, { 'if-match': String(version) });
    expect(body).toMatchObject({ proposed: null, places: [{ premises: ['MD-BA'] }] });
    expect(await stands(promise)).toMatchObject({ stands: expected });
    const logged = await service.rows(`SELECT FROM audit_entry WHERE subject = $1 AND detail ? 'moved'`, [promise.partnerId]);
    expect(logged).toHaveLength(expected ? 0 : 1);
  });

  test('shortly before the journey says why, also to its partner, under a key that intake’s alert to the other partners does not swallow', async () => {
    const { caseRef, supportRequestId } = await housed();
    service.clock.set('2027-03-20T09:00:00Z');
    await move(['MD-SO']);
    await service.due();
    const dedupeKey = `AL-10:${caseRef}`;
    const alert = await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-10' && each.caseRef === caseRef);
    expect(alert).toMatchObject({ dedupeKey, severity: 'critical', reasons: expect.arrayContaining(['site-changed', 'SV-03']) });
    expect(alert.audience).toContainEqual({ role: 'partner-coordinator', organisation: 'ngo-harbour' });
    await confirm(supportRequestId);
    await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  });

  test('near a place of risk of somebody who has left is told to her officers and the monitor', async () => {
    const { caseRef } = await housed(['MD-BA'], ['MD-CU']);
    await service.db.query(`UPDATE support_case SET phase = 'departed' WHERE case_ref = $1`, [caseRef]);
    await move(['MD-CU']);
    await service.due();
    const alert = await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-10' && each.caseRef === caseRef);
    expect(alert.severity).toBe('critical');
    expect(alert.audience).toEqual(expect.arrayContaining([{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }]));
  });

  test('keeps whoever has left', async () => {
    const { caseRef } = await housed();
    await service.db.query(`UPDATE support_case SET phase = 'departed' WHERE case_ref = $1`, [caseRef]);
    await move(['MD-SO']);
    await service.due();
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'standing' }]);
  });
});

test.each([
  ['receives people near a place of risk', { premises: ['MD-CU'] }],
  ['serves the region no more', { regions: ['MD-BA'] }],
])('who was asked and now %s sees the request no more, and another is asked at once', async (_, change) => {
  const { partnerId } = await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts({ excludedPlaces: ['MD-CU'] }));
  await service.partner('ngo-lighthouse');
  const path = `/api/partners/${partnerId}`;
  const { places } = (await service.call(OPERATOR, 'get', path)).body as { places: object[] };
  const moved = { places: places.map((place) => ({ ...place, ...change })) };
  expect((await service.call(OPERATOR, 'patch', path, moved, { 'if-match': '1' })).status).toBe(200);
  await service.due();
  expect(await service.rows('SELECT organisation, state FROM offer ORDER BY organisation')).toEqual([
    { organisation: 'ngo-harbour', state: 'released' },
    { organisation: 'ngo-lighthouse', state: 'open' },
  ]);
  expect((await service.call(COORDINATOR, 'get', `/api/support-requests/${requestId}`)).status).toBe(404);
});

test('a no passes the request on to the next, who may be the last', async () => {
  await service.partner('ngo-harbour', { services: EIGHT });
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.partner('ngo-lighthouse');
  const answer = await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/decline`, { reason: 'capacity' });
  expect([answer.status, answer.body.declined]).toEqual([200, EIGHT]);
  expect(await service.expectLeft(SupportDeclined, about(message.caseRef))).toMatchObject({
    version: 1,
    reason: 'capacity',
    services: EIGHT,
  });
  expect(await service.rows('SELECT organisation, state FROM offer ORDER BY organisation')).toEqual([
    { organisation: 'ngo-harbour', state: 'declined' },
    { organisation: 'ngo-lighthouse', state: 'open' },
  ]);
  await service.call(OTHER, 'post', `/api/support-requests/${requestId}/decline`, { reason: 'funding' });
  expect(await service.expectLeft(SupportRequested, (each) => each.caseRef === message.caseRef && each.partnersAsked === 0)).toMatchObject({
    version: 2,
  });
  expect((await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/decline`, { reason: 'why not' })).status).toBe(422);
});

test('a withdrawal frees the places, tells intake and the people, and asks others at once', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId);
  await service.partner('ngo-lighthouse');
  service.clock.set('2027-03-20T09:00:00Z');
  const answer = await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'safety' });
  expect([answer.status, answer.body.withdrawn]).toEqual([200, EIGHT]);
  expect(await service.expectLeft(SupportWithdrawn, about(message.caseRef))).toMatchObject({ version: 2, reason: 'safety' });
  const alert = await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-10' && each.caseRef === message.caseRef);
  expect(alert).toMatchObject({
    severity: 'critical',
    audience: expect.arrayContaining([{ role: 'officer', organisation: 'authority-north' }]),
  });
  expect(await service.rows('SELECT organisation, state FROM offer ORDER BY organisation')).toEqual([
    { organisation: 'ngo-harbour', state: 'withdrawn' },
    { organisation: 'ngo-lighthouse', state: 'open' },
  ]);
  expect(await held('SV-23')).toBe(0);
  // As if it had said no at first: with a conflict of interest it is never asked again, whatever becomes of the need.
  expect(
    await service.rows('SELECT state, decline_reason FROM offer WHERE support_request_id = $1 AND state = $2', [requestId, 'withdrawn']),
  ).toEqual([{ state: 'withdrawn', decline_reason: 'safety' }]);
  const twice = await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'safety' });
  expect(twice.status).toBe(404);
  expect((await service.confirm(OTHER, requestId)).status).toBe(201);
  expect(await service.rows('SELECT support_lost FROM support_case')).toEqual([{ support_lost: false }]);
});

test('T-04 is counted in the working days of the partner that is asked: its holidays, its weekend', async () => {
  const calendar = { organisation: 'ngo-harbour', timeZone: 'UTC', weekend: [6, 7], holidays: ['2027-03-02', '2027-03-08'] };
  const arranged = (calendarVersion: number, more: object = {}) =>
    messageOf(OrganisationCalendarArranged, { ...calendar, calendarVersion, ...more });
  // The latest counts, in whatever order they come.
  for (const message of [arranged(2), arranged(1, { holidays: [] })]) await service.send(message);
  await service.settled();
  for (const organisation of ['ngo-harbour', 'ngo-lighthouse']) await service.partner(organisation);
  await service.requested(facts());
  const dueAt = () =>
    service.rows('SELECT organisation, due_at AS "remindAt", answer_due_at AS "answerDueAt" FROM offer ORDER BY organisation');
  const at = (day: string) => new Date(`2027-03-${day}T09:00:00.000Z`);
  expect(await dueAt()).toEqual([
    { organisation: 'ngo-harbour', remindAt: at('05'), answerDueAt: at('10') },
    { organisation: 'ngo-lighthouse', remindAt: at('04'), answerDueAt: at('08') },
  ]);
  // What it arranges later counts for whoever asks later.
  await service.send(arranged(3, { weekend: [1, 2, 3, 4, 5], holidays: [] }));
  await service.settled();
  await service.requested(facts());
  expect(await dueAt()).toContainEqual({ organisation: 'ngo-harbour', remindAt: at('13'), answerDueAt: at('20') });
  await service.db.query('TRUNCATE organisation_calendar');
});

test('T-04: a silent partner is reminded, then the request is passed on; its late yes still counts', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.partner('ngo-lighthouse');
  service.clock.set('2027-03-04T10:00:00Z');
  await service.due();
  expect(await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-09' && each.reasons.includes('reminder'))).toMatchObject({
    caseRef: null,
  });
  service.clock.set('2027-03-08T10:00:00Z');
  await service.due();
  await service.due();
  expect(await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-09' && each.caseRef === message.caseRef)).toMatchObject({
    audience: [{ role: 'officer', organisation: 'authority-north' }],
  });
  expect(await service.rows('SELECT organisation, state FROM offer ORDER BY organisation')).toEqual([
    { organisation: 'ngo-harbour', state: 'silent' },
    { organisation: 'ngo-lighthouse', state: 'open' },
  ]);
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
});

test('8.2: a confirmation lapses by itself after the window, at once when the service was down meanwhile', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId);
  service.clock.set('2027-03-27T23:00:00Z');
  await service.due();
  expect(service.left(SupportLapsed, about(message.caseRef))).toEqual([]);
  service.clock.set('2027-03-28T00:00:00Z');
  await service.due();
  expect(await service.expectLeft(SupportLapsed, about(message.caseRef))).toMatchObject({ version: 2 });
  expect(await held('SV-01')).toBe(0);
});

test('8.2: given far ahead, it lapses on day 30 unless re-affirmed', async () => {
  await service.partner('ngo-harbour');
  const ahead = { travelWindow: { earliest: '2027-04-20', latest: '2027-04-22' } };
  const yes = { coversFrom: '2027-04-19', coversTo: '2027-04-25' };
  const [kept, lost] = [facts(ahead), facts(ahead)];
  const [one, two] = [await service.requested(kept), await service.requested(lost)];
  expect((await service.confirm(COORDINATOR, one.requestId, yes)).body.reaffirmBy).toBe('2027-03-31T23:59:59.000Z');
  await service.confirm(COORDINATOR, two.requestId, yes);
  service.clock.set('2027-03-30T09:00:00Z');
  expect((await service.call(COORDINATOR, 'post', `/api/support-requests/${one.requestId}/reaffirmation`, {})).status).toBe(200);
  service.clock.set('2027-04-01T09:00:00Z');
  await service.due();
  expect(await service.expectLeft(SupportLapsed, about(lost.caseRef))).toMatchObject({ services: EIGHT });
  await service.settled();
  expect(service.left(SupportLapsed, about(kept.caseRef))).toEqual([]);
});

test('8.2: "it still stands", said before the partner is reminded, counts like a new yes and not as the word of day 30', async () => {
  await service.partner('ngo-harbour');
  const message = facts({ travelWindow: { earliest: '2027-05-20', latest: '2027-05-22' } });
  const { requestId } = await service.requested(message);
  const path = `/api/support-requests/${requestId}`;
  await service.confirm(COORDINATOR, requestId, { coversFrom: '2027-05-17', coversTo: '2027-05-23' });
  const reaffirmedOn = async (day: string): Promise<unknown> => {
    service.clock.set(`${day}T09:00:00Z`);
    expect((await service.call(COORDINATOR, 'post', `${path}/reaffirmation`, {})).status).toBe(200);
    return (await service.rows<{ by: Date | null }>('SELECT reaffirm_by AS by FROM confirmation'))[0]?.by;
  };
  expect(await reaffirmedOn('2027-03-02')).toEqual(new Date('2027-04-01T23:59:59Z'));
  expect(await reaffirmedOn('2027-03-30')).toBeNull();
});

describe('8.2: days that move within what an old promise covers', () => {
  async function promisedFor(earliest: string, coversTo: string) {
    await service.partner('ngo-harbour');
    const message = facts({ travelWindow: { earliest, latest: earliest } });
    const { requestId } = await service.requested(message);
    expect((await service.confirm(COORDINATOR, requestId, { coversFrom: earliest, coversTo })).status).toBe(201);
    let { revision } = message;
    const move = async (on: string, to: string, latest = to) => {
      service.clock.set(`${on}T09:00:00Z`);
      revision += 1;
      await service.requested(messageOf(ReturnRevised, { ...message, revision, travelWindow: { earliest: to, latest } }));
      await service.due();
      return service.rows('SELECT state, reaffirm_by AS by FROM confirmation');
    };
    return { caseRef: message.caseRef, requestId, move };
  }

  test('ask nothing more of who has given the word of day 30', async () => {
    const { requestId, move } = await promisedFor('2027-05-20', '2027-05-26');
    service.clock.set('2027-03-30T09:00:00Z');
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/reaffirmation`, {});
    expect(await move('2027-05-15', '2027-05-21')).toEqual([{ state: 'standing', by: null }]);
  });

  test('leave no time beyond the eve of travel', async () => {
    const { move } = await promisedFor('2027-03-31', '2027-04-06');
    expect(await move('2027-04-02', '2027-04-03')).toEqual([{ state: 'standing', by: new Date('2027-04-02T23:59:59Z') }]);
  });

  test('nor when the first day alone moves', async () => {
    const { move } = await promisedFor('2027-03-31', '2027-04-06');
    await move('2027-04-01', '2027-04-06');
    expect(await move('2027-04-01', '2027-04-03', '2027-04-06')).toEqual([{ state: 'standing', by: new Date('2027-04-02T23:59:59Z') }]);
  });

  test.each(['2027-04-05', '2027-04-06'])('back to within 30 days of it await no word, and end the reminder (until %s)', async (latest) => {
    const { move } = await promisedFor('2027-03-31', '2027-04-06');
    expect(await move('2027-03-29', '2027-04-05')).toEqual([{ state: 'standing', by: expect.any(Date) }]);
    expect(await move('2027-03-30', '2027-03-31', latest)).toEqual([{ state: 'standing', by: null }]);
    const [promise] = await service.rows<{ id: string }>('SELECT confirmation_id AS id FROM confirmation');
    await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey === `AL-09:reaffirm:${promise!.id}`);
  });

  test.each([false, true])('to this very day keep it, in doubt until the partner speaks (asked before: %s)', async (wasAsked) => {
    const { move } = await promisedFor('2027-03-31', '2027-04-06');
    if (wasAsked) await move('2027-04-01', '2027-04-04');
    await move('2027-04-02', '2027-04-02', '2027-04-04');
    const promise = () => service.rows('SELECT state, in_doubt, reaffirm_by IS NOT NULL AS awaited FROM confirmation');
    expect(await promise()).toEqual([{ state: 'standing', in_doubt: true, awaited: true }]);
    const [{ supportRequestId }] = (await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items;
    const path = `/api/support-requests/${String(supportRequestId)}`;
    const { seen } = (await service.call(COORDINATOR, 'get', path)).body.confirmation.doubt;
    await service.call(COORDINATOR, 'post', `${path}/reaffirmation`, { seen });
    await move('2027-04-02', '2027-04-02');
    expect(await promise()).toEqual([{ state: 'standing', in_doubt: false, awaited: false }]);
  });

  test('leave who has not three days after a reminder, which no further move prolongs', async () => {
    const { caseRef, move } = await promisedFor('2027-03-31', '2027-04-06');
    const awaited = [{ state: 'standing', by: new Date('2027-04-04T23:59:59Z') }];
    expect(await move('2027-04-01', '2027-04-05')).toEqual(awaited);
    await service.expectLeft(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('reaffirmation'));
    expect(await move('2027-04-03', '2027-04-06')).toEqual(awaited);
    service.clock.set('2027-04-05T00:00:00Z');
    await service.due();
    await service.expectLeft(SupportLapsed, about(caseRef));
  });
});

test('8.2: the partner is reminded three days before it has to re-affirm', async () => {
  await service.partner('ngo-harbour');
  const message = facts({ travelWindow: { earliest: '2027-04-20', latest: '2027-04-22' } });
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId, { coversFrom: '2027-04-19', coversTo: '2027-04-25' });
  service.clock.set('2027-03-29T09:00:00Z');
  await service.due();
  const reminder = await service.expectLeft(
    AttentionRaised,
    (each) => each.caseRef === message.caseRef && each.reasons.includes('reaffirmation'),
  );
  expect(reminder).toMatchObject({
    dueAt: '2027-03-31T23:59:59.000Z',
    audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }],
  });
  expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'standing' }]);
});

test('places that were given back are offered to those who found none', async () => {
  await service.partner('ngo-harbour', { places: 1 });
  const first = await service.requested(facts());
  expect((await service.confirm(COORDINATOR, first.requestId)).status).toBe(201);
  const waiting = facts();
  await service.requested(waiting);
  expect(await service.rows('SELECT FROM offer WHERE case_ref = $1', [waiting.caseRef])).toEqual([]);
  await service.due();
  await service.call(COORDINATOR, 'post', `/api/support-requests/${first.requestId}/withdrawal`, { reason: 'other' });
  service.clock.advance({ minutes: 2 });
  await service.due();
  expect(await service.rows('SELECT state FROM offer WHERE case_ref = $1', [waiting.caseRef])).toEqual([{ state: 'open' }]);
});

const event = (message: ReturnType<typeof facts>, version: number, revision = 1) => ({
  caseRef: message.caseRef,
  revision,
  version,
  authority: 'authority-north',
  destinationCountry: 'MD',
  at: '2027-03-02T09:00:00.000Z',
});

test.each(['refused', 'withdrawn'] as const)('a %s return lets go of its support; later answers are refused', async (end) => {
  await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId);
  await service.send(
    end === 'refused'
      ? messageOf(ReturnRefused, event(message, 3))
      : messageOf(ReturnWithdrawn, { ...event(message, 3), by: 'authority' as const }),
  );
  await service.expectLeft(SupportLapsed, about(message.caseRef));
  expect(await held('SV-23')).toBe(0);
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(404);
  await service.settled();
  expect(service.left(AttentionRaised, about(message.caseRef))).toEqual([]);
  const next = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2 }));
  expect((await service.confirm(COORDINATOR, next.requestId)).status).toBe(end === 'refused' ? 201 : 404);
});

test.each(['before', 'after'])(
  'her word leaves a return refused, whose refusal is heard of %s it, until that is taken back',
  async (when) => {
    await service.partner('ngo-harbour');
    const message = facts();
    await service.requested(message);
    const both = [messageOf(ReturnRefused, event(message, 3)), messageOf(ReturnRevised, { ...message, revision: 2, refusedRevision: 1 })];
    const offersAfter = async (messages: readonly object[]) => {
      for (const each of messages) {
        await service.send(each);
        await service.settled();
      }
      return service.rows(`SELECT FROM offer WHERE state = 'open'`);
    };
    expect(await offersAfter(when === 'before' ? both : both.toReversed())).toHaveLength(0);
    expect(await offersAfter([messageOf(ReturnReopened, event(message, 5, 2))])).toHaveLength(1);
  },
);

test('a withdrawal that comes before the facts stands: nobody is asked', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  await service.send(messageOf(ReturnWithdrawn, { ...event(message, 2), by: 'person' as const }));
  await until(async () => (await service.rows(`SELECT FROM support_case WHERE phase = 'withdrawn'`)).length === 1);
  await service.requested(message);
  expect(await service.expectLeft(SupportRequested, about(message.caseRef))).toMatchObject({ partnersAsked: 0 });
  expect(await service.rows('SELECT FROM offer')).toHaveLength(0);
});

test('an older event after a newer one changes nothing', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  await service.requested(message);
  await service.send(messageOf(ReturnWithdrawn, { ...event(message, 5), by: 'authority' as const }));
  await until(async () => (await service.rows<{ phase: string }>('SELECT phase FROM support_case'))[0]?.phase === 'withdrawn');
  await service.send(messageOf(ReturnApproved, { ...event(message, 4), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }));
  await service.settled();
  expect(await service.rows('SELECT phase FROM support_case')).toEqual([{ phase: 'withdrawn' }]);
});

describe('conditions that the authority has to meet', () => {
  const MEDICINE = 'medicine-for-30-days' as const;
  async function given() {
    await service.partner('ngo-harbour');
    await service.partner('ngo-lighthouse');
    const message = facts();
    const { caseRef } = message;
    const { requestId } = await service.requested(message);
    const led = await service.confirm(COORDINATOR, requestId, { services: EIGHT.filter((code) => code !== 'SV-01') });
    const other = await service.confirm(OTHER, requestId, { services: ['SV-01'], conditions: [MEDICINE] });
    const confirmationIds = [led.body.confirmationId, other.body.confirmationId] as string[];
    const ask = async (said: object) => {
      const question = messageOf(SupportStandingQuestion, { caseRef, revision: 1, confirmationIds, ...said });
      const { stands, reasons } = await service.app.get(RabbitMqClient).ask(question, StandingAnswer, { timeoutMs: 5_000 });
      return stands ? 'stands' : reasons;
    };
    const told = (version: number) =>
      service.expectLeft(SupportConfirmed, (each) => each.confirmationId === confirmationIds[1] && each.version === version);
    return { message, caseRef, ask, told };
  }

  test('hold a departure until intake has heard of them, and are told again', async () => {
    const { message, caseRef, ask, told } = await given();
    expect(await ask({ heardConditions: [{ caseRef, conditions: [] }] })).toEqual(['conditions-not-heard']);
    for (const version of [1, 2]) expect(await told(version)).toMatchObject({ lead: false, authorityConditions: [MEDICINE] });
    expect(await ask({ heardConditions: [{ caseRef, conditions: [MEDICINE] }] })).toBe('stands');
    // At the departure of a relative.
    expect(await ask({ caseRef: newId(), heardConditions: [{ caseRef, conditions: [] }] })).toContain('conditions-not-heard');
    expect(await ask({})).toBe('stands');
    await service.send(messageOf(ReturnApproved, { ...event(message, 4), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }));
    await until(async () => (await service.rows(`SELECT FROM support_case WHERE phase = 'approved'`)).length === 1);
    // An intake of an earlier version checks none; a decision asks about none.
    expect([await ask({}), await ask({ heardConditions: [] })]).toEqual([['conditions-not-heard'], 'stands']);
  });

  test('are told once more, unasked, where an earlier version took the promise', async () => {
    const { told } = await given();
    const versions = () => service.rows('SELECT version FROM confirmation ORDER BY lead');
    await service.due();
    expect(await versions()).toEqual([{ version: 1 }, { version: 1 }]);
    await service.db.query('UPDATE confirmation SET conditions_told = DEFAULT');
    await service.due();
    await service.due();
    expect(await told(2)).toMatchObject({ authorityConditions: [MEDICINE] });
    expect(await versions()).toEqual([{ version: 2 }, { version: 1 }]);
  });
});

describe('does this confirmation still stand', () => {
  const ask = async (caseRef: string, revision: number, confirmationIds: string[], related: string[] = []) => {
    const { stands, reasons } = await service.app
      .get(RabbitMqClient)
      .ask(messageOf(SupportStandingQuestion, { caseRef, revision, confirmationIds, related }), StandingAnswer, { timeoutMs: 5_000 });
    return { stands, reasons };
  };
  const confirmed = async () => {
    const { partnerId } = await service.partner('ngo-harbour');
    const message = facts();
    const { requestId } = await service.requested(message);
    const { body } = await service.confirm(COORDINATOR, requestId);
    return { message, requestId, partnerId, id: String(body.confirmationId) };
  };

  test('yes, while it covers everything', async () => {
    const { message, id } = await confirmed();
    expect(await ask(message.caseRef, 1, [id])).toEqual({ stands: true, reasons: [] });
  });

  test('no, once the return is refused', async () => {
    const { message, id } = await confirmed();
    await service.send(messageOf(ReturnRefused, event(message, 9)));
    await service.settled();
    expect(await ask(message.caseRef, 1, [id])).toEqual({ stands: false, reasons: ['request-closed'] });
  });

  test('no, for days to which it was moved, until its partner has spoken', async () => {
    const { message, id } = await confirmed();
    const travelWindow = { earliest: '2027-04-26', latest: '2027-04-28' };
    const { requestId } = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    expect(await ask(message.caseRef, 2, [id])).toEqual({ stands: false, reasons: ['confirmation-ended', ...EIGHT] });
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/reaffirmation`);
    expect((await ask(message.caseRef, 2, [id])).stands).toBe(true);
  });

  test('no, where it keeps too few places and nothing has ended it yet', async () => {
    const { message, id } = await confirmed();
    await service.rows('UPDATE support_request SET persons = 2, adults = 2');
    expect(await ask(message.caseRef, 1, [id])).toEqual({ stands: false, reasons: ['units', ...EIGHT] });
  });

  test('of somebody who has left: yes whatever the partner speaks now, no once it is suspended', async () => {
    const { message, id } = await confirmed();
    await service.rows(`UPDATE support_case SET phase = 'departed'`);
    await service.rows(`UPDATE partner SET languages = '{ka}'`);
    expect((await ask(message.caseRef, 1, [id])).stands).toBe(true);
    await service.rows(`UPDATE partner SET status = 'suspended'`);
    expect((await ask(message.caseRef, 1, [id])).stands).toBe(false);
  });

  test.each([
    ['no, where it keeps a place for each adult', ['SV-21' as const], false],
    ['yes, where nothing of it is counted by adults', [], true],
  ])('once a companion has turned 18: %s', async (_, addedServices, stands) => {
    const services = [...EIGHT, 'SV-14', ...addedServices];
    await service.partner('ngo-harbour', { services, partner: { childLicensed: true, childPolicy: true, childStaffVetted: true } });
    const [mother, daughter] = [person(), person({ role: 'accompanying', ageBand: '16-17' })];
    const message = facts({ persons: [mother, daughter], facts: { ...facts().facts, dependentChildren: 'yes' }, addedServices });
    const { body } = await service.confirm(COORDINATOR, (await service.requested(message)).requestId, { services });
    const persons = [mother, { ...daughter, ageBand: '18-20' as const }];
    const { requestId } = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, persons }));
    expect((await ask(message.caseRef, 2, [body.confirmationId])).stands).toBe(stands);
    if (stands) return;
    expect((await service.confirm(COORDINATOR, requestId, { services })).status).toBe(201);
    expect(await held('SV-21')).toBe(2);
  });

  const firstWordOfAnother = () => service.rows(`UPDATE partner SET checked_by = 'another' WHERE status = 'suspended'`);
  const outOf = async (caseRef: string, related: string[] = [], papers: object = { issuersNamed: true }) =>
    (
      await service.app.get(FreshnessCheckService).answer({ caseRef, revision: 1, confirmationIds: [], related, ...papers })
    ).partnersOut?.sort();

  test('names a suspended partner that had promised on another file of hers: its papers may have been filed again', async () => {
    const { message: first, partnerId } = await confirmed();
    await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' });
    const second = facts();
    await service.requested(second);
    expect([await outOf(second.caseRef), await outOf(second.caseRef, [first.caseRef])]).toEqual([[], [partnerId]]);
  });

  test('names a suspended partner that promised nothing, unless every paper is known to be of another', async () => {
    const [{ partnerId }, other] = [await service.partner('ngo-asked'), await service.partner('ngo-harbour')];
    await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' });
    await service.expectLeft(PartnerOut, (out) => out.partnerId === partnerId);
    const message = facts();
    await service.requested(message);
    const out = (issuerId: string, issuersNamed: boolean) => outOf(message.caseRef, [], { issuerIds: [issuerId], issuersNamed });
    expect(await out(other.partnerId, true)).toEqual([]);
    expect(await out(other.partnerId, false)).toEqual([partnerId]);
    expect(await out(partnerId, true)).toEqual([partnerId]);
    expect(await out(randomUUID(), true)).toEqual([partnerId]);
    expect(await outOf(message.caseRef, [], {})).toEqual([partnerId]);
    await firstWordOfAnother();
    await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'vetted' }, { 'if-match': '2' });
    await service.expectLeft(PartnerOut, (back) => back.partnerId === partnerId && back.admitted === true);
    for (const isOut of [true, false])
      await service.expectLeft(PartnerKeptAway, (said) => said.organisation === 'ngo-asked' && said.isOut === isOut);
  });

  test('repeats who keeps away, for whoever has not heard', async () => {
    const { partnerId } = await service.partner('ngo-unheard');
    await service.rows(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [partnerId]);
    await service.due();
    await service.expectLeft(PartnerKeptAway, ({ organisation, isOut }) => organisation === 'ngo-unheard' && isOut);
  });

  test('repeats that one is back of which nothing says when it went out', async () => {
    const { partnerId } = await service.partner('ngo-back');
    await service.rows(`UPDATE partner SET version = version + 1 WHERE partner_id = $1`, [partnerId]);
    await service.due();
    await service.expectLeft(PartnerKeptAway, ({ organisation, isOut }) => organisation === 'ngo-back' && !isOut);
  });

  test('says when a partner last went out, by the moment in the message that tells of it', async () => {
    const [{ partnerId }, message] = [await service.partner('ngo-harbour'), facts()];
    const { requestId } = await service.requested(message);
    const { caseRef } = message;
    const lastOut = async () =>
      (await service.app.get(FreshnessCheckService).answer({ caseRef, revision: 1, confirmationIds: [] })).lastOutAt;
    let version = 0;
    const change = async (body: object) => {
      service.clock.advance({ minutes: 1 });
      await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, body, { 'if-match': String((version += 1)) });
      return lastOut();
    };
    const first = await change({ status: 'suspended' });
    await service.expectLeft(PartnerOut, (out) => out.partnerId === partnerId && out.at === first);
    expect(await change({ name: 'Renamed House' })).toEqual(first);
    await firstWordOfAnother();
    expect(await change({ status: 'vetted' })).toBeUndefined();
    const second = await change({ conflicts: ['paid-per-removal'] });
    service.clock.advance({ minutes: 1 });
    await service.call('olga.officer', 'post', `/api/support-requests/${requestId}/bar`, { partnerId });
    expect([second! > first!, (await lastOut())! > second!]).toEqual([true, true]);
  });

  test('names who has to keep away, also where support stands without them; not a suspended one that was merely asked', async () => {
    const [barred, conflicted, former, asked] = [
      await service.partner('ngo-barred'),
      await service.partner('ngo-lighthouse'),
      await service.partner('ngo-harbour'),
      await service.partner('ngo-asked'),
    ];
    const message = facts();
    const { requestId } = await service.requested(message);
    const out = () => outOf(message.caseRef);
    const path = `/api/support-requests/${requestId}`;
    await service.call('olga.officer', 'post', `${path}/bar`, { partnerId: barred.partnerId });
    await service.call('celia.coordinator', 'post', `${path}/decline`, { reason: 'conflict-of-interest' });
    expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
    expect(await out()).toEqual([barred.partnerId, conflicted.partnerId].sort());
    const mayBeAsked = async ({ partnerId }: { partnerId: string }) =>
      (await service.app.get(PartnerNameConsumer).answer({ partnerId, caseRef: message.caseRef })).mayBeAsked;
    expect(await Promise.all([barred, conflicted, { partnerId: randomUUID() }, asked].map(mayBeAsked))).toEqual([
      false,
      false,
      false,
      true,
    ]);
    await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason: 'capacity' });
    for (const { partnerId } of [former, asked])
      await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' });
    expect(await out()).toEqual([barred.partnerId, conflicted.partnerId, former.partnerId].sort());
    expect(await service.expectLeft(BarsChanged, about(message.caseRef))).toMatchObject({ partnerIds: [barred.partnerId] });
  });

  const barredIn = async () =>
    new Set(
      (await service.rows<{ ref: string }>(`SELECT case_ref AS ref FROM support_case WHERE barred_partners <> '{}'`)).map(({ ref }) => ref),
    );

  test('a bar passes both ways between related cases, also into another authority’s, and not back where a senior ended it', async () => {
    const { message: mother, id, partnerId } = await confirmed();
    const [child, elsewhere] = [facts(), { ...facts(), authority: 'authority-south' }];
    const { requestId } = await service.requested(child);
    await service.requested(messageOf(ReturnSubmitted, elsewhere));
    const change = (user: 'olga.officer' | 'sara.senior', how: string) =>
      service.call(user, 'post', `/api/support-requests/${requestId}/${how}`, { partnerId });
    expect((await change('olga.officer', 'bar')).status).toBe(200);
    const others = [mother.caseRef, elsewhere.caseRef];
    expect((await ask(child.caseRef, 1, [], others)).reasons).toEqual(['partner-barred']);
    expect(await barredIn()).toEqual(new Set([child.caseRef, ...others]));
    expect((await ask(mother.caseRef, 1, [id], [child.caseRef])).reasons).toContain('confirmation-ended');
    expect((await change('sara.senior', 'bar/end')).status).toBe(200);
    expect((await ask(child.caseRef, 1, [], others)).reasons).not.toContain('partner-barred');
    // A bar that was ended before intake answered takes no admission back.
    await service.send(messageOf(ReturnRelated, { caseRef: child.caseRef, partnerId, related: [...others, child.caseRef] }));
    await service.settled();
    expect(await barredIn()).toEqual(new Set(others));
    const said = (ref: string) => service.left(BarsChanged).flatMap((each) => (each.caseRef === ref ? [each.organisations] : []));
    await until(() => Promise.resolve(said(child.caseRef).length === 2));
    expect([child.caseRef, ...others].map(said)).toEqual([[['ngo-harbour'], []], [['ngo-harbour']], [['ngo-harbour']]]);
    const admissions = service.left(BarsChanged).flatMap((each) => (each.caseRef === child.caseRef ? [each.admitted] : []));
    expect(admissions).toEqual([false, true]);
    // What she says later is not answered by what a senior officer ended before.
    await service.send(messageOf(ReturnRelated, { caseRef: elsewhere.caseRef, partnerId, related: [child.caseRef] }));
    await until(async () => (await barredIn()).has(child.caseRef));
  });

  test('a partner that is kept from a related case is never asked, whether the facts or the news of the bar come first', async () => {
    const { message: mother, requestId, partnerId } = await confirmed();
    await service.partner('ngo-lighthouse');
    await service.call('olga.officer', 'post', `/api/support-requests/${requestId}/bar`, { partnerId });
    const [later, overtaken, erased] = [facts({ related: [mother.caseRef] }), facts(), newId()];
    await service.db.query(`INSERT INTO erased_case VALUES ($1, 'nothing', now(), now())`, [erased]);
    await service.requested(later);
    await service.send(messageOf(ReturnRelated, { caseRef: mother.caseRef, partnerId, related: [overtaken.caseRef, erased] }));
    await until(async () => (await barredIn()).has(overtaken.caseRef));
    await service.requested(overtaken);
    const asked = 'SELECT o.organisation, c.authority FROM offer o JOIN support_case c USING (case_ref) WHERE case_ref = $1';
    for (const { caseRef } of [later, overtaken])
      expect(await service.rows(asked, [caseRef])).toEqual([{ organisation: 'ngo-lighthouse', authority: 'authority-north' }]);
    expect(await barredIn()).toEqual(new Set([mother.caseRef, later.caseRef, overtaken.caseRef]));
  });

  test.each(['withdrawal', 'decline'])(
    'a %s for a conflict of interest keeps the partner from her child and her next file',
    async (how) => {
      const { message: child, id, partnerId } = await confirmed();
      const mother = facts();
      const path = `/api/support-requests/${(await service.requested(mother)).requestId}`;
      expect((await service.call(COORDINATOR, 'post', `${path}/${how}`, { reason: 'conflict-of-interest' })).status).toBe(200);
      const next = facts({ related: [mother.caseRef] });
      await service.requested(next);
      expect(await service.rows('SELECT FROM offer WHERE case_ref = $1', [next.caseRef])).toEqual([]);
      expect((await ask(child.caseRef, 1, [id], [mother.caseRef])).reasons).toEqual(['partner-barred']);
      expect(await barredIn()).toEqual(new Set([child.caseRef, next.caseRef]));
      expect(await service.expectLeft(PartnerBarred, about(mother.caseRef))).toMatchObject({ partnerId });
    },
  );

  test.each(['superseded', 'not offered', 'confirmed', 'declined', 'released'])(
    'a conflict of interest is heard of what was %s',
    async (what) => {
      const { partnerId } = await service.partner('ngo-harbour');
      const message = facts();
      const { requestId } = await service.requested(message);
      const path = `/api/support-requests/${requestId}/decline`;
      const travelWindow = { earliest: '2027-04-05', latest: '2027-04-07' };
      if (what === 'superseded') await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
      if (what === 'confirmed') await service.confirm(COORDINATOR, requestId);
      if (what === 'declined') await service.call(COORDINATOR, 'post', path, { reason: 'capacity' });
      if (what === 'released') await service.db.query(`UPDATE offer SET state = 'released', due_at = NULL`);
      const body = { reason: 'conflict-of-interest', ...(what === 'not offered' ? { services: ['SV-22'] } : {}) };
      expect((await service.call('celia.coordinator', 'post', path, body)).status).toBe(404);
      expect((await service.call(COORDINATOR, 'post', path, body)).body).toMatchObject({ supportRequestId: requestId });
      expect(await service.expectLeft(PartnerBarred, about(message.caseRef))).toMatchObject({ partnerId });
      expect(await service.rows('SELECT state, decline_reason FROM offer')).toEqual([{ state: 'declined', decline_reason: body.reason }]);
      expect(await held('SV-01')).toBe(0);
    },
  );

  test('a withdrawal for a conflict of interest by a partner that had promised nothing is told to intake, as a no', async () => {
    const { partnerId } = await service.partner('ngo-harbour');
    const message = facts();
    const { requestId } = await service.requested(message);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'conflict-of-interest' });
    expect(await service.expectLeft(SupportDeclined, about(message.caseRef))).toMatchObject({ partnerId, reason: 'conflict-of-interest' });
  });

  test('where a revision brings a bar along, nobody is asked for the place that it gives up', async () => {
    const { message: mother, requestId, partnerId } = await confirmed();
    const child = facts();
    await service.confirm(COORDINATOR, (await service.requested(child)).requestId);
    await service.call('olga.officer', 'post', `/api/support-requests/${requestId}/bar`, { partnerId });
    await service.partner('ngo-lighthouse');
    const elsewhere = { revision: 2, destinationCountry: 'NG', destinationRegion: null, related: [mother.caseRef] };
    await service.send(messageOf(ReturnRevised, { ...child, ...elsewhere }));
    await until(async () => (await barredIn()).has(child.caseRef));
    expect(await service.rows('SELECT organisation FROM offer WHERE case_ref = $1', [child.caseRef])).toEqual([
      { organisation: 'ngo-harbour' },
    ]);
  });

  test('no, when it does not cover everything, names something else, or nothing is known', async () => {
    const { message, id } = await confirmed();
    expect((await ask(message.caseRef, 1, [])).reasons).toEqual(EIGHT);
    expect((await ask(message.caseRef, 1, [id, newId()])).reasons).toEqual(['confirmation-ended']);
    expect(await ask(message.caseRef, 2, [id])).toEqual({ stands: false, reasons: ['revision-not-current'] });
    expect(await ask(newId(), 1, [id])).toEqual({ stands: false, reasons: ['no-support-request'] });
  });

  test('no, once the day to re-affirm it is past, also while due work is behind', async () => {
    await service.partner('ngo-harbour');
    const message = facts({ travelWindow: { earliest: '2027-04-20', latest: '2027-04-22' } });
    const { requestId } = await service.requested(message);
    const { body } = await service.confirm(COORDINATOR, requestId, { coversFrom: '2027-04-19', coversTo: '2027-04-25' });
    service.clock.set('2027-03-31T23:00:00Z');
    expect((await ask(message.caseRef, 1, [body.confirmationId])).stands).toBe(true);
    service.clock.set('2027-04-01T09:00:00Z');
    expect((await ask(message.caseRef, 1, [body.confirmationId])).reasons).toContain('confirmation-lapsed');
  });

  test('no, once the partner withdrew, was suspended, or the time is over', async () => {
    const { message, id, requestId, partnerId } = await confirmed();
    service.clock.set('2027-03-28T01:00:00Z');
    expect((await ask(message.caseRef, 1, [id])).reasons).toContain('confirmation-lapsed');
    service.clock.set(`${TODAY}T10:00:00Z`);
    await service.db.query(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [partnerId]);
    expect((await ask(message.caseRef, 1, [id])).reasons).toContain('suspended');
    await service.db.query(`UPDATE partner SET status = 'vetted' WHERE partner_id = $1`, [partnerId]);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' });
    expect((await ask(message.caseRef, 1, [id])).stands).toBe(false);
  });
});

describe('a promise that rests on nothing any more', () => {
  const CHILD = { ...facts().facts, isChild: 'yes', ageBand: '12-15', childSituation: 'with-parent' } as never;
  const SERVICES = ['SV-01', 'SV-02', 'SV-03', 'SV-04', 'SV-05', 'SV-08', 'SV-11', 'SV-14', 'SV-15', 'SV-16', 'SV-23', 'SV-24', 'SV-26'];
  const stands = async (caseRef: string, revision: number, id: string, said: { recordedAt?: string } = {}) => {
    const question = messageOf(SupportStandingQuestion, { caseRef, revision, confirmationIds: [id], ...said });
    return service.app.get(RabbitMqClient).ask(question, StandingAnswer, { timeoutMs: 5_000 });
  };
  const promised = async (message = facts()) => {
    const { partnerId, serviceIds } = await service.partner('ngo-harbour', {
      services: SERVICES,
      partner: { childLicensed: true, childPolicy: true, childStaffVetted: true },
    });
    const { requestId } = await service.requested(message);
    const [offer] = await service.rows<{ services: string[] }>(`SELECT services FROM offer WHERE case_ref = $1`, [message.caseRef]);
    const { body, status } = await service.confirm(COORDINATOR, requestId, { services: offer?.services ?? [] });
    expect(status).toBe(201);
    return { caseRef: message.caseRef, message, partnerId, serviceIds, id: String(body.confirmationId) };
  };

  test('of a revision that was lost, whose number a restored intake gives again', async () => {
    const { caseRef, message, id } = await promised();
    const again = new Date(Date.parse(message.recordedAt) + 1).toISOString();
    expect(await stands(caseRef, 1, id, { recordedAt: again })).toEqual({ stands: false, reasons: ['other-facts'] });
    expect(await stands(caseRef, 1, id, { recordedAt: message.recordedAt })).toEqual({ stands: true, reasons: [] });
  });

  test('of a child, once the partner may receive none: no, and another partner is asked', async () => {
    const { caseRef, partnerId, id } = await promised(facts({ persons: [person({ ageBand: '12-15' })], facts: CHILD }));
    await service.partner('ngo-lighthouse', {
      services: SERVICES,
      partner: { childLicensed: true, childPolicy: true, childStaffVetted: true },
    });
    expect(await stands(caseRef, 1, id)).toMatchObject({ stands: true });
    const left = { childLicensed: false, childStaffVetted: false };
    expect((await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, left, { 'if-match': '1' })).status).toBe(200);
    expect(await stands(caseRef, 1, id)).toMatchObject({ stands: false, reasons: expect.arrayContaining(['child-capable']) as unknown });
    await service.expectLeft(SupportLapsed, about(caseRef));
    expect(await service.rows(`SELECT organisation FROM offer WHERE case_ref = $1 AND state = 'open'`, [caseRef])).toEqual([
      { organisation: 'ngo-lighthouse' },
    ]);
  });

  test('whoever counts as a child at 18 has a child’s place; nobody abroad loses a promise by coming to count so', async () => {
    const along = [{ ageBand: '0-11' }, { ageBand: '18-20', countsAsChild: 'yes' as const }, { ageBand: '18-20' }];
    const persons = [person({ ageBand: '18-20' }), ...along.map((each) => person({ role: 'accompanying', ...each }))];
    const { message } = await promised(facts({ persons, facts: { ...(CHILD as object), ageBand: '18-20' } }));
    expect(await held('SV-14')).toBe(3);
    await service.db.query(`UPDATE support_case SET phase = 'departed'`);
    const all = persons.map((each) => ({ ...each, countsAsChild: 'yes' as const }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, persons: all }));
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'standing' }]);
  });

  test('of somebody whom nobody there can talk to any more: no', async () => {
    const { caseRef, partnerId, id } = await promised();
    const mute = { languages: ['ja'], interpreterPaid: false };
    expect((await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, mute, { 'if-match': '1' })).status).toBe(200);
    expect(await stands(caseRef, 1, id)).toMatchObject({ stands: false, reasons: expect.arrayContaining(['language']) as unknown });
  });

  test('of a service that takes nobody new: yes, what is promised is kept', async () => {
    const { caseRef, partnerId, serviceIds, id } = await promised();
    const path = `/api/partners/${partnerId}/services/${serviceIds['SV-23'] ?? ''}`;
    expect((await service.call(COORDINATOR, 'patch', path, { active: false }, { 'if-match': '1' })).status).toBe(200);
    expect(await stands(caseRef, 1, id)).toMatchObject({ stands: true });
  });

  const closedToHer = { active: false, genders: ['masculine'] };
  test.each([
    ['speaks her language no more', () => '', { languages: ['ja'], interpreterPaid: false }],
    ['is registered only until before the journey', () => '', { registrationExpiresOn: '2027-03-10' }],
    ['closes a service and keeps it for men', (ids: Record<string, string>) => `/services/${ids['SV-23'] ?? ''}`, closedToHer],
  ])('of a partner that %s: it ends by itself, before anybody asks', async (_, within, change) => {
    const { caseRef, partnerId, serviceIds } = await promised();
    await service.due();
    const [who, path] = [change === closedToHer ? COORDINATOR : OPERATOR, `/api/partners/${partnerId}${within(serviceIds)}`] as const;
    expect((await service.call(who, 'patch', path, change, { 'if-match': '1' })).status).toBe(200);
    await service.due();
    await service.expectLeft(SupportLapsed, about(caseRef));
  });

  test.each([
    ['no', 'unknown', 'yes', false],
    ['no', 'yes', 'yes', true],
    ['unknown', 'no', 'no', false],
  ])('isChild from %s to %s, safely housed %s: it is kept, in doubt %s', async (was, isChild, safeHousing, doubted) => {
    const { message } = await promised(facts({ facts: { ...facts().facts, isChild: was, safeHousing } }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, isChild } }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: doubted }]);
  });

  test('of too few places for children: it ends', async () => {
    const persons = [person({ ageBand: '18-20' }), person({ role: 'accompanying', ageBand: '0-11' })];
    const { message } = await promised(facts({ persons, facts: { ...facts().facts, dependentChildren: 'yes' } }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, isChild: 'yes' } }));
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'released' }]);
  });

  test.each([
    ['21-29', 'masculine', true],
    ['0-11', 'masculine', true],
    ['0-11', 'feminine', false],
  ])('of beds, when a female companion of %s gives way to a %s adult: in doubt %s', async (ageBand, gender, doubted) => {
    const along = (who: object) => [person(), person({ role: 'accompanying', ...who })];
    const { message } = await promised(facts({ persons: along({ ageBand }), facts: { ...facts().facts, safeHousing: 'no' } }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, persons: along({ gender }) }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: doubted }]);
  });

  test.each([
    [{ disability: 'yes' }, 'open', true],
    [{ languages: ['ja'] }, 'departed', true],
    [{ languages: ['ja', 'ro'] }, 'departed', false],
  ])('of a reception, after %j in a case that is %s: in doubt %s', async (change, phase, doubted) => {
    const { message } = await promised();
    await service.db.query('UPDATE support_case SET phase = $1', [phase]);
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, ...change } }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: doubted }]);
  });

  test('a further doubt abroad calls again whoever took on the first; a revision that brings none calls nobody', async () => {
    const { message, caseRef } = await promised();
    await service.db.query(`UPDATE support_case SET phase = 'departed'`);
    for (const [index, change] of [{}, {}, { disability: 'yes' } as const].entries()) {
      const revised = { ...message.facts, languages: ['ja'], ...change };
      await service.requested(messageOf(ReturnRevised, { ...message, revision: index + 2, facts: revised }));
    }
    expect(await service.rows('SELECT times_doubted FROM confirmation')).toEqual([{ times_doubted: 2 }]);
    const calls = () => service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('promise-in-doubt'));
    await until(() => calls().length === 4);
    expect(calls().slice(2)).toMatchObject([{ callsAgain: true }, { callsAgain: true }]);
  });

  const housedThen = async (change: object, phase = 'open') => {
    const { message, caseRef, id } = await promised(facts({ facts: { ...facts().facts, safeHousing: 'no' } }));
    await service.db.query('UPDATE support_case SET phase = $1', [phase]);
    const revised = messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, ...change } });
    return { caseRef, id, revised, ...(await service.requested(revised)) };
  };

  test.each([{ gender: 'masculine' }, { disability: 'yes' }])('of a bed, after %j: no, until the partner says it again', async (change) => {
    const { caseRef, id, requestId } = await housedThen(change);
    expect((await stands(caseRef, 2, id)).reasons).toContain('promise-in-doubt');
    const { dedupeKey } = await service.expectLeft(
      AttentionRaised,
      (each) => each.caseRef === caseRef && each.reasons.includes('promise-in-doubt'),
    );
    expect((await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items).toMatchObject([
      { confirmation: { inDoubt: true } },
    ]);
    const path = `/api/support-requests/${requestId}`;
    expect((await service.call(COORDINATOR, 'post', `${path}/reaffirmation`)).body.type).toBe('/problems/doubt-not-seen');
    const { seen } = (await service.call(COORDINATOR, 'get', path)).body.confirmation.doubt;
    const shownTo = async (organisation: string): Promise<unknown> =>
      (await service.call({ sub: 'any.officer', organisation, roles: ['officer'] }, 'get', `/api/support-requests?caseRef=${caseRef}`)).body
        .servicesInDoubt;
    expect([await shownTo('authority-north'), await shownTo('authority-south')]).toEqual([expect.arrayContaining(['SV-03']), undefined]);
    expect((await service.call(COORDINATOR, 'post', `${path}/reaffirmation`, { seen })).status).toBe(200);
    expect(await shownTo('authority-north')).toEqual([]);
    expect((await stands(caseRef, 2, id)).reasons).toEqual('disability' in change ? ['SV-11'] : []);
    await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  });

  test.each([
    ['open', 'lapsed'],
    ['departed', 'standing'],
  ])('in doubt and unanswered, in a case that is %s: %s, whatever is revised next', async (phase, state) => {
    const { revised } = await housedThen({ gender: 'masculine' }, phase);
    await service.requested(
      messageOf(ReturnRevised, { ...revised, revision: 3, travelWindow: { earliest: '2027-03-23', latest: '2027-03-25' } }),
    );
    service.clock.advance({ days: 10 });
    await service.due();
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state, in_doubt: true }]);
  });

  test.each([
    [{ traffickersCanLocate: 'yes' }, 'SV-18'],
    [{ pregnancy: 'late' }, 'SV-09'],
  ])('of a bed, after %j: it is kept, and nobody leaves without %s', async (change, code) => {
    const { caseRef, id } = await housedThen(change);
    expect(await stands(caseRef, 2, id)).toMatchObject({ stands: false, reasons: [code] });
  });

  test('of a bed that was not needed while the gender was corrected: in doubt once it is again', async () => {
    const { revised } = await housedThen({ gender: 'masculine', safeHousing: 'yes' });
    expect(await service.rows('SELECT in_doubt FROM confirmation')).toEqual([{ in_doubt: false }]);
    await service.requested(messageOf(ReturnRevised, { ...revised, revision: 3, facts: { ...revised.facts, safeHousing: 'no' } }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: true }]);
  });

  test('in doubt when a departure is aborted: it lapses unanswered, and others are asked', async () => {
    const { caseRef, revised } = await housedThen({ gender: 'masculine' }, 'departed');
    await service.partner('ngo-lighthouse', { services: SERVICES });
    const of = { caseRef, authority: revised.authority, destinationCountry: 'MD', at: service.clock.now().toISOString() };
    await service.send(messageOf(ReturnReopened, { ...of, revision: 2, version: 8 }));
    await until(async () => (await service.rows(`SELECT FROM support_case WHERE phase = 'open'`)).length === 1);
    service.clock.advance({ days: 10 });
    await service.due();
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'lapsed' }]);
    expect(await service.rows(`SELECT organisation FROM offer WHERE state = 'open'`)).toContainEqual({ organisation: 'ngo-lighthouse' });
  });

  test.each([
    [false, 'moved'],
    [true, 'released'],
  ])('in doubt when the days move, short of places %s: %s', async (isShort, state) => {
    const { revised } = await housedThen({ gender: 'masculine' });
    if (isShort) await service.db.query('UPDATE confirmation SET short_of = ARRAY(SELECT partner_service_id FROM reservation)');
    const travelWindow = { earliest: '2027-04-06', latest: '2027-04-08' };
    await service.requested(messageOf(ReturnRevised, { ...revised, revision: 3, travelWindow }));
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state }]);
  });

  test('of a bed whose partner is asked for more meanwhile: it reads for whom', async () => {
    const { requestId } = await housedThen({ gender: 'masculine', disability: 'yes' });
    const { body } = await service.call(COORDINATOR, 'get', `/api/support-requests/${requestId}`);
    expect(body).toMatchObject({ services: [{ code: 'SV-11' }], gender: 'masculine' });
  });

  test('of a house for women, for somebody who turns out to be no woman: it ends with the revision', async () => {
    const { message, id } = await promised();
    await service.db.query(`UPDATE partner_service SET genders = '{feminine}'`);
    await service.db.query('UPDATE directory_version SET version = version + 1, whole_since = version + 1');
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, gender: 'masculine' } }) as never); // prettier-ignore
    expect(await service.rows('SELECT state FROM confirmation WHERE confirmation_id = $1', [id])).toEqual([{ state: 'released' }]);
  });
});

test('other days that a partner proposed are over once it says yes to those planned: nobody moves the return for them', async () => {
  await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts());
  const path = `/api/support-requests/${requestId}`;
  const other = { coversFrom: '2027-04-05', coversTo: '2027-04-11', persons: 1 };
  const { noteId } = (await service.call(COORDINATOR, 'post', `${path}/counter-offers`, other)).body as { noteId: string };
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey === `AL-09:note:${noteId}`);
  expect((await service.call('olga.officer', 'get', `${path}/notes`)).body.items).toMatchObject([{ noteId, state: 'lapsed' }]);
  const accepted = await service.call('olga.officer', 'post', `${path}/notes/${noteId}/answer`, { answer: 'accepted' });
  expect(accepted.body.type).toBe('/problems/already-answered');
});

test.each([
  [{ gender: 'masculine' }, 'open'],
  [{ isChild: 'no' }, 'confirmed'],
])('other days that were proposed for a woman of unproven age, after %j: the offer is %s', async (change, state) => {
  await service.partner('ngo-harbour', { partner: { childLicensed: true, childPolicy: true, childStaffVetted: true } });
  const message = facts({ facts: { ...facts().facts, isChild: 'unknown' } });
  const path = `/api/support-requests/${(await service.requested(message)).requestId}`;
  const other = { coversFrom: '2027-04-05', coversTo: '2027-04-11', persons: 1 };
  const { noteId } = (await service.call(COORDINATOR, 'post', `${path}/counter-offers`, other)).body as { noteId: string };
  expect((await service.call('olga.officer', 'post', `${path}/notes/${noteId}/answer`, { answer: 'accepted' })).status).toBe(200);
  const travelWindow = { earliest: '2027-04-06', latest: '2027-04-08' };
  await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow, facts: { ...message.facts, ...change } }));
  await service.due();
  expect(await service.rows('SELECT state FROM offer')).toEqual([{ state }]);
});

describe('on behalf of a partner without an account (8.2)', () => {
  const LIAISON = 'leo.liaison';
  const SECOND = { sub: 'lena.liaison', organisation: 'operations', roles: ['partner-liaison'] };
  const asked = async () => {
    const { partnerId } = await service.partner('ngo-village', { partner: { hasAccount: false } });
    const message = facts();
    const { requestId } = await service.requested(message);
    return { message, requestId, onBehalf: { partnerId, saidBy: 'Head of house', channel: 'phone', numberCalled: '+373 22 000000' } };
  };

  test('the answer counts after a second person has called back', async () => {
    const { message, requestId, onBehalf } = await asked();
    expect((await service.call(LIAISON, 'get', '/api/support-requests?open=true')).body.items).toHaveLength(1);
    const answer = await service.confirm(LIAISON, requestId, { onBehalf });
    expect([answer.status, answer.body.state]).toEqual([201, 'awaiting-call-back']);
    const waits = (each: { readonly dedupeKey: string }): boolean => each.dedupeKey === `AL-32:${String(answer.body.confirmationId)}`;
    expect(await service.expectLeft(AttentionRaised, waits)).toMatchObject({ caseRef: null, audience: [{ role: 'partner-liaison' }] });
    expect((await service.call(SECOND, 'get', '/api/support-requests?open=true')).body.items).toHaveLength(1);
    const path = `/api/support-requests/${requestId}/confirmations/${String(answer.body.confirmationId)}/call-back`;
    expect((await service.call(LIAISON, 'post', path, {})).body.type).toBe('/problems/second-person');
    await service.settled();
    expect(service.left(SupportConfirmed, about(message.caseRef))).toEqual([]);
    intake.same = true;
    expect((await service.call(SECOND, 'post', path, {})).body.type).toBe('/problems/second-person');
    intake.same = false;
    expect((await service.call(SECOND, 'post', path, {})).status).toBe(200);
    expect(await service.expectLeft(SupportConfirmed, about(message.caseRef))).toMatchObject({
      organisation: 'ngo-village',
      lead: true,
      byLiaison: true,
    });
    await service.expectLeft(AttentionCleared, waits);
    expect((await service.call(SECOND, 'get', '/api/support-requests?open=true')).body.items).toEqual([]);
    expect((await service.call(SECOND, 'post', path, {})).body.type).toBe('/problems/not-awaiting-call-back');
  });

  test('whoever is told the promise anew during their own call-back is no second person', async () => {
    const { requestId, onBehalf } = await asked();
    const { body } = await service.confirm(LIAISON, requestId, { onBehalf });
    const path = `/api/support-requests/${requestId}/confirmations/${String(body.confirmationId)}`;
    duringCallBack(() => service.call(SECOND, 'post', `${path}/reaffirmation`, { saidBy: 'Head of house', channel: 'phone' }));
    expect((await service.call(SECOND, 'post', `${path}/call-back`, {})).body.type).toBe('/problems/second-person');
    expect((await service.call(LIAISON, 'post', `${path}/call-back`, {})).status).toBe(200);
  });

  test('intake hears of no promise before its call-back, also where the days move within it', async () => {
    const { message, requestId, onBehalf } = await asked();
    await service.confirm(LIAISON, requestId, { onBehalf });
    const travelWindow = { earliest: '2027-03-24', latest: '2027-03-26' };
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    await service.settled();
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'awaiting-call-back' }]);
    expect(service.left(SupportConfirmed, about(message.caseRef))).toEqual([]);
  });

  test('a call-back is about what is needed now', async () => {
    const { message, requestId, onBehalf } = await asked();
    const { body } = await service.confirm(LIAISON, requestId, { onBehalf });
    const now = await service.requested(
      messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, gender: 'masculine' } }),
    );
    const callBack = (id: string) =>
      service.call(SECOND, 'post', `/api/support-requests/${id}/confirmations/${String(body.confirmationId)}/call-back`, {});
    expect((await callBack(requestId)).status).toBe(412);
    expect((await callBack(now.requestId)).status).toBe(200);
  });

  test('neither a call-back nor a word by telephone ends a doubt that was raised since the request was read', async () => {
    const { partnerId, serviceIds } = await service.partner('ngo-village', { partner: { hasAccount: false } });
    const { requestId } = await service.requested(facts());
    const [path, told] = [`/api/support-requests/${requestId}`, { saidBy: 'Head of house', channel: 'phone' }];
    const { body } = await service.confirm(LIAISON, requestId, { onBehalf: { partnerId, ...told } });
    const caller = { issuer: '', userId: 'link', name: '', organisation: 'ngo-village', roles: ['partner-coordinator' as const] };
    const afterLosing = async (code: string) => {
      await service.app.get(CapacityService).setFree(caller, partnerId, serviceIds[code]!, { free: 0 }, { isOfToday: true });
      return { seen: (await service.call(SECOND, 'get', path)).body.confirmation.doubt.seen as string };
    };
    const say = async (act: string, word: object) =>
      (await service.call(SECOND, 'post', `${path}/confirmations/${String(body.confirmationId)}/${act}`, word)).status;
    const [first, second] = [await afterLosing('SV-05'), await afterLosing('SV-08')];
    expect([await say('call-back', {}), await say('call-back', first), await say('call-back', second)]).toEqual([412, 412, 200]);
    const third = await afterLosing('SV-23');
    for (const old of [{}, first, second]) expect(await say('reaffirmation', { ...told, ...old })).toBe(412);
    expect(await say('reaffirmation', { ...told, ...third })).toBe(200);
    expect((await service.call(SECOND, 'get', path)).body.confirmation).toMatchObject({ inDoubt: false, doubt: null });
  });

  test('of two partners that are asked for one case the liaison opens either, and without a word the one who leads', async () => {
    const { partnerId: other } = await service.partner('ngo-hamlet', { partner: { hasAccount: false } });
    const { requestId, onBehalf } = await asked();
    const path = `/api/support-requests/${requestId}`;
    const { items } = (await service.call(LIAISON, 'get', '/api/support-requests')).body as { items: { partnerName: string }[] };
    expect(items.map(({ partnerName }) => partnerName).sort()).toEqual(['Partner ngo-hamlet', 'Partner ngo-village']);
    const opened = async (query = ''): Promise<unknown> => (await service.call(LIAISON, 'get', `${path}${query}`)).body.partnerId;
    for (const partnerId of [other, onBehalf.partnerId]) expect(await opened(`?partnerId=${partnerId.toUpperCase()}`)).toBe(partnerId);
    expect((await service.call(LIAISON, 'get', `${path}?partnerId=${requestId}`)).status).toBe(404);
    expect((await service.call(LIAISON, 'get', `${path}?partnerId=village`)).body.errors).toMatchObject([{ rule: 'is-uuid' }]);
    const last = (await opened()) === other ? onBehalf.partnerId : other;
    expect((await service.confirm(LIAISON, requestId, { onBehalf: { ...onBehalf, partnerId: last } })).status).toBe(201);
    expect(await opened()).toBe(last);
  });

  test('a second promise is not hidden behind the first while it awaits its call-back, and the case stays known', async () => {
    const { message, requestId, onBehalf } = await asked();
    const path = `/api/support-requests/${requestId}`;
    for (const services of [EIGHT.slice(1), EIGHT.slice(0, 1)]) {
      const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf, services })).body as { confirmationId: string };
      const { body } = await service.call(SECOND, 'get', path);
      expect(body.confirmation).toMatchObject({ confirmationId, state: 'awaiting-call-back' });
      expect(body.caseRef).toBe(services.length === 1 ? message.caseRef : undefined);
      expect((await service.call(SECOND, 'post', `${path}/confirmations/${confirmationId}/call-back`, {})).status).toBe(200);
    }
  });

  test('a request is found by its case only by who was told the case', async () => {
    await service.partner('ngo-harbour');
    const { message, requestId, onBehalf } = await asked();
    await service.confirm(COORDINATOR, (await service.requested(facts())).requestId);
    const found = async (user: typeof LIAISON | typeof COORDINATOR): Promise<unknown> =>
      (await service.call(user, 'get', `/api/support-requests?caseRef=${message.caseRef}`)).body.items;
    const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf })).body as { confirmationId: string };
    expect([await found(COORDINATOR), await found(LIAISON)]).toEqual([[], []]);
    await service.call(SECOND, 'post', `/api/support-requests/${requestId}/confirmations/${confirmationId}/call-back`, {});
    expect([await found(COORDINATOR), await found(LIAISON)]).toMatchObject([[], [{ supportRequestId: requestId }]]);
  });

  test('the alarm of lost support goes on until what was promised by telephone counts', async () => {
    await service.partner('ngo-harbour');
    const { message, requestId, onBehalf } = await asked();
    await service.confirm(COORDINATOR, requestId);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' });
    const { dedupeKey } = await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-10' && each.caseRef === message.caseRef);
    const isOver = (each: AttentionCleared): boolean => each.dedupeKey === dedupeKey;
    const promise = await service.confirm(LIAISON, requestId, { onBehalf });
    expect([promise.status, promise.body.state]).toEqual([201, 'awaiting-call-back']);
    await service.settled();
    expect(service.left(AttentionCleared, isOver)).toEqual([]);
    const path = `/api/support-requests/${requestId}/confirmations/${String(promise.body.confirmationId)}/call-back`;
    expect((await service.call(SECOND, 'post', path, {})).status).toBe(200);
    await service.expectLeft(AttentionCleared, isOver);
  });

  test('other dates told by telephone await the call-back too; where nobody noted who said them, the partner is asked again', async () => {
    const { message, requestId, onBehalf } = await asked();
    const unknown = facts();
    const cases = [
      { message, requestId },
      { message: unknown, requestId: (await service.requested(unknown)).requestId },
    ];
    for (const each of cases) {
      const path = `/api/support-requests/${each.requestId}`;
      const other = { coversFrom: '2027-04-05', coversTo: '2027-04-11', persons: 1, onBehalf };
      const { noteId } = (await service.call(LIAISON, 'post', `${path}/counter-offers`, other)).body as { noteId: string };
      expect((await service.call('olga.officer', 'post', `${path}/notes/${noteId}/answer`, { answer: 'accepted' })).status).toBe(200);
    }
    await service.db.query('UPDATE offer_note SET on_behalf = NULL WHERE case_ref = $1', [unknown.caseRef]);
    const travelWindow = { earliest: '2027-04-06', latest: '2027-04-08' };
    for (const each of cases) await service.requested(messageOf(ReturnRevised, { ...each.message, revision: 2, travelWindow }));
    await service.due();
    await service.settled();
    expect(service.left(SupportConfirmed, ({ caseRef }) => cases.some((each) => each.message.caseRef === caseRef))).toEqual([]);
    const said = 'SELECT case_ref AS "caseRef", state, said_by AS "saidBy", number_called AS "numberCalled", channel FROM confirmation';
    const { saidBy, numberCalled, channel } = onBehalf;
    expect(await service.rows(said)).toEqual([{ caseRef: message.caseRef, state: 'awaiting-call-back', saidBy, numberCalled, channel }]);
    expect(await service.rows('SELECT state FROM offer WHERE case_ref = $1', [unknown.caseRef])).toEqual([{ state: 'open' }]);
  });

  test('only a liaison, only with the name of who said it, only for a partner without an account', async () => {
    const { requestId, onBehalf } = await asked();
    expect((await service.confirm(LIAISON, requestId)).status).toBe(422);
    expect((await service.confirm(COORDINATOR, requestId, { onBehalf })).status).toBe(403);
    const { partnerId } = await service.partner('ngo-harbour');
    expect((await service.confirm(LIAISON, requestId, { onBehalf: { ...onBehalf, partnerId } })).status).toBe(404);
  });

  test('what was confirmed far ahead stands when the partner says so by telephone', async () => {
    const { partnerId } = await service.partner('ngo-village', { partner: { hasAccount: false } });
    const { requestId } = await service.requested(facts({ travelWindow: { earliest: '2027-05-03', latest: '2027-05-05' } }));
    const onBehalf = { partnerId, saidBy: 'Head of house', channel: 'phone' };
    const { body } = await service.confirm(LIAISON, requestId, { onBehalf, coversFrom: '2027-05-03', coversTo: '2027-05-09' });
    const path = `/api/support-requests/${requestId}/confirmations/${String(body.confirmationId)}`;
    expect((await service.call(SECOND, 'post', `${path}/call-back`, {})).status).toBe(200);
    service.clock.advance({ days: 28 });
    const told = { saidBy: 'Head of house', channel: 'phone' };
    expect((await service.call(LIAISON, 'post', `${path}/reaffirmation`, {})).status).toBe(422);
    expect((await service.call(COORDINATOR, 'post', `${path}/reaffirmation`, told)).status).toBe(403);
    expect((await service.call(LIAISON, 'post', `${path}/reaffirmation`, told)).status).toBe(200);
    service.clock.advance({ days: 10 });
    await service.due();
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'standing' }]);
  });

  test('told by telephone, a promise that was moved to other days awaits the call-back of a second person again', async () => {
    const { message, requestId, onBehalf } = await asked();
    const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf })).body as { confirmationId: string };
    await service.call(SECOND, 'post', `/api/support-requests/${requestId}/confirmations/${confirmationId}/call-back`, {});
    const travelWindow = { earliest: '2027-04-26', latest: '2027-04-28' };
    const moved = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    const path = `/api/support-requests/${moved.requestId}/confirmations/${confirmationId}`;
    await service.expectLeft(SupportLapsed, about(message.caseRef));
    // The alert that asks for its word names the case.
    expect((await service.call(LIAISON, 'get', `/api/support-requests?caseRef=${message.caseRef}`)).body.items).toHaveLength(1);
    const told = { saidBy: 'Head of house', channel: 'phone' };
    expect((await service.call(SECOND, 'post', `${path}/reaffirmation`, told)).body.state).toBe('awaiting-call-back');
    expect((await service.call(SECOND, 'post', `${path}/call-back`, {})).body.type).toBe('/problems/second-person');
    await service.settled();
    const anew = (each: SupportConfirmed): boolean => each.caseRef === message.caseRef && each.coversFrom === travelWindow.earliest;
    expect(service.left(SupportConfirmed, anew)).toEqual([]);
    expect((await service.call(LIAISON, 'post', `${path}/call-back`, {})).status).toBe(200);
    const [lapsed] = service.left(SupportLapsed, about(message.caseRef));
    expect((await service.expectLeft(SupportConfirmed, anew)).version).toBeGreaterThan(lapsed?.version ?? Infinity);
  });

  test('where nobody calls back in time, what was moved lapses', async () => {
    const { message, requestId, onBehalf } = await asked();
    const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf })).body as { confirmationId: string };
    const path = `/api/support-requests/${requestId}/confirmations/${confirmationId}`;
    await service.call(SECOND, 'post', `${path}/call-back`, {});
    const travelWindow = { earliest: '2027-04-26', latest: '2027-04-28' };
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    await service.call(LIAISON, 'post', `${path}/reaffirmation`, { saidBy: 'Head of house', channel: 'phone' });
    service.clock.advance({ days: 8 });
    await service.due();
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'lapsed' }]);
    await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey === `AL-32:${confirmationId}`);
  });

  test('a liaison whom a partner employs speaks for others: what that partner is asked is for its own people', async () => {
    const own = { sub: 'lara.liaison', organisation: 'ngo-harbour', roles: ['partner-liaison'] };
    await service.partner('ngo-harbour');
    const { requestId } = await service.requested(facts());
    const { body } = await service.confirm(COORDINATOR, requestId);
    const path = `/api/support-requests/${requestId}`;
    const told = { saidBy: 'Head of house', channel: 'phone' };
    expect((await service.call(own, 'post', `${path}/confirmations/${String(body.confirmationId)}/reaffirmation`, told)).status).toBe(404);
    expect((await service.call(own, 'post', `${path}/arrival-hour/call-back`, {})).status).toBe(404);
    const answers = async (): Promise<number[]> => [
      (await service.call(own, 'get', path)).status,
      (await service.call(own, 'post', `${path}/reaffirmation`, {})).status,
    ];
    expect(await answers()).toEqual([404, 404]);
    expect((await service.call(COORDINATOR, 'get', path)).status).toBe(200);
    // Where it has no account the liaison sees it, and says who told what.
    await service.rows('UPDATE offer SET by_liaison = true');
    expect(await answers()).toEqual([200, 404]);
  });

  test('the database counts no answer of this kind without a call-back', async () => {
    const { requestId, onBehalf } = await asked();
    await service.confirm(LIAISON, requestId, { onBehalf });
    await expect(service.db.query(`UPDATE confirmation SET state = 'standing'`)).rejects.toMatchObject({
      constraint: 'confirmation_call_back',
    });
    await expect(service.db.query(`UPDATE confirmation SET called_back_by = recorded_by`)).rejects.toMatchObject({
      constraint: 'confirmation_second_person',
    });
  });
});

describe('the hour of arrival (3.3)', () => {
  const NOON = '2027-03-23T12:00:00.000Z';
  const NIGHT = '2027-03-23T23:00:00.000Z';
  const changed = (caseRef: string, arrivesAt: string, at: string) =>
    service.send(messageOf(ReturnHourChanged, { caseRef, authority: 'authority-north', arrivesAt, at }));
  const refusalOf = async (path: string) => ({ refusalId: (await service.call(COORDINATOR, 'get', path)).body.arrivalHour.refusalId });
  const stateOf = async (path: string, user: Parameters<PartnerHarness['call']>[0] = COORDINATOR): Promise<string | undefined> =>
    ((await service.call(user, 'get', path)).body.arrivalHour as { state: string } | null)?.state;
  const acceptedFor = (caseRef: string, hour: string | null) =>
    service.expectLeft(SupportConfirmed, (each) => each.caseRef === caseRef && each.version > 1 && each.acceptedArrivalAt === hour);

  test('is accepted or refused by whoever leads, for that hour alone', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    const { requestId } = await service.requested(message);
    const path = `/api/support-requests/${requestId}`;
    const say = (arrivesAt: string, answer: string, user = COORDINATOR, read = {}) =>
      service.call(user, 'post', `${path}/arrival-hour`, { arrivesAt, answer, ...read });
    await service.confirm(COORDINATOR, requestId);
    expect(await stateOf(path)).toBeUndefined();
    await changed(caseRef, NIGHT, '2027-03-01T10:00:00.000Z');
    const asked = await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-27' && each.caseRef === caseRef);
    // With the authority: whoever is above its officers hears of a silence, and nobody else's.
    expect([asked.audience, asked.reasons]).toEqual([
      [
        { role: 'partner-coordinator', organisation: 'ngo-harbour' },
        { role: 'officer', organisation: 'authority-north' },
      ],
      ['new-hour'],
    ]);
    expect(await stateOf(path)).toBe('asked');

    expect((await say(NIGHT, 'accepted', OTHER)).status).toBe(404);
    expect((await say(NOON, 'accepted')).body.errors).toMatchObject([{ pointer: '#/arrivesAt', rule: 'hour-planned' }]);
    expect((await say(NIGHT, 'refused')).body).toEqual({ arrivesAt: NIGHT, state: 'refused' });
    const refused = await service.expectLeft(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('hour-refused'));
    expect(refused.audience).toEqual([{ role: 'officer', organisation: 'authority-north' }]);
    expect((await say(NIGHT, 'accepted', COORDINATOR, await refusalOf(path))).body).toEqual({ arrivesAt: NIGHT, state: 'accepted' });
    await acceptedFor(caseRef, NIGHT);
    for (const { dedupeKey } of [asked, refused]) await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);

    await changed(caseRef, NOON, '2027-03-01T11:00:00.000Z');
    await acceptedFor(caseRef, null);
    expect(await stateOf(path)).toBe('asked');
    // An older change that comes late is over.
    await changed(caseRef, NIGHT, '2027-03-01T10:30:00.000Z');
    await service.settled();
    expect((await say(NOON, 'accepted')).body.state).toBe('accepted');

    // Whoever leads after it has said nothing yet.
    await say(NOON, 'refused');
    await service.partner('ngo-lighthouse');
    await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason: 'capacity' });
    expect((await service.confirm(OTHER, requestId)).status).toBe(201);
    expect(await stateOf(path, OTHER)).toBe('asked');
    // Every question is told: none under the key of one that stands. What is asked of nobody any more is over.
    const questions = () => service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour'));
    await until(() => questions().length === 3);
    expect(new Set(questions().map(({ dedupeKey }) => dedupeKey)).size).toBe(3);
    await service.call(OTHER, 'post', `${path}/withdrawal`, { reason: 'capacity' });
    const last = questions().find(({ audience }) => audience.some(({ organisation }) => organisation === 'ngo-lighthouse'));
    await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === last?.dedupeKey);
    // A refusal is over with the case, also where nobody leads.
    const refusals = () => service.left(AttentionCleared, (each) => each.dedupeKey === refused.dedupeKey).length;
    await service.settled();
    const before = refusals();
    await service.send(messageOf(ReturnWithdrawn, { ...event(message, 9), by: 'authority' as const }));
    await until(() => refusals() > before);
  });

  test('is told with the time zone of the place of arrival, and never with that of an earlier journey', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { requestId } = await service.requested(message);
    await service.confirm(COORDINATOR, requestId);
    const about = { caseRef: message.caseRef, authority: 'authority-north', arrivesAt: NIGHT };
    const shown = async () =>
      (await service.call(COORDINATOR, 'get', `/api/support-requests/${requestId}`)).body.arrivalHour as object | null;
    await service.send(messageOf(ReturnHourChanged, { ...about, timeZone: 'Asia/Tbilisi', at: '2027-03-01T10:00:00.000Z' }));
    await until(async () => (await shown()) !== null);
    expect(await shown()).toMatchObject({ timeZone: 'Asia/Tbilisi' });
    await changed(message.caseRef, NOON, '2027-03-01T11:00:00.000Z');
    await until(async () => (await service.rows(`SELECT FROM arrival_hour WHERE arrives_at = '${NOON}'`)).length === 1);
    expect(await shown()).toMatchObject({ timeZone: null });
  });

  test('that was planned while nobody led is asked of whoever says yes, and of whoever says again that it stands', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    const questions = () => service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour')).length;
    const { requestId } = await service.requested(message);
    await changed(caseRef, NIGHT, '2027-03-01T10:00:00.000Z');
    await service.settled();
    expect(questions()).toBe(0);
    const { confirmationId } = (await service.confirm(COORDINATOR, requestId)).body as { confirmationId: string };
    await until(() => questions() === 1);

    // It is in nobody's way until somebody is about to leave.
    const question = messageOf(SupportStandingQuestion, { caseRef, revision: 1, confirmationIds: [confirmationId] });
    const stands = () => service.app.get(RabbitMqClient).ask(question, StandingAnswer, { timeoutMs: 5_000 });
    expect(await stands()).toMatchObject({ stands: true });
    await service.send(messageOf(ReturnApproved, { ...event(message, 4), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }));
    await until(async () => (await service.rows(`SELECT FROM support_case WHERE phase = 'approved'`)).length === 1);
    expect(await stands()).toMatchObject({ stands: false, reasons: ['arrival-hour'] });
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/arrival-hour`, { arrivesAt: NIGHT, answer: 'accepted' });
    expect(await stands()).toMatchObject({ stands: true });

    const travelWindow = { earliest: '2027-04-26', latest: '2027-04-28' };
    const moved = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    await changed(caseRef, '2027-04-27T12:00:00.000Z', '2027-03-01T11:00:00.000Z');
    await service.settled();
    expect(questions()).toBe(1);
    expect((await service.call(COORDINATOR, 'post', `/api/support-requests/${moved.requestId}/reaffirmation`)).status).toBe(200);
    await until(() => questions() === 2);
    await service.send(messageOf(ReturnWithdrawn, { ...event(message, 9), by: 'authority' as const }));
    for (const { dedupeKey } of service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour')))
      await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  });

  test('is asked about no more when no journey is left, and anew with the next one', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    const { requestId } = await service.requested(message);
    const path = `/api/support-requests/${requestId}`;
    const questions = () => service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour'));
    await service.confirm(COORDINATOR, requestId);
    await changed(caseRef, NIGHT, '2027-03-01T10:00:00.000Z');
    await until(() => questions().length === 1);
    const about = { caseRef, authority: 'authority-north', arrivesAt: NIGHT };
    await service.send(messageOf(ReturnHourChanged, { ...about, cancelled: true, at: '2027-03-01T11:00:00.000Z' }));
    await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === questions()[0]?.dedupeKey);
    expect(await stateOf(path)).toBeUndefined();
    expect((await service.call(COORDINATOR, 'post', `${path}/arrival-hour`, { arrivesAt: NIGHT, answer: 'accepted' })).status).toBe(422);
    await changed(caseRef, NIGHT, '2027-03-01T12:00:00.000Z');
    await until(() => questions().length === 2);
    expect(await stateOf(path)).toBe('asked');
  });

  describe('that was planned first', () => {
    const BY_DAY = { conditions: ['arrival-by-day'] };
    const AT = '2027-03-01T10:00:00.000Z';
    async function given() {
      await service.partner('ngo-harbour');
      const message = facts();
      const { caseRef } = message;
      const { requestId } = await service.requested(message);
      const path = `/api/support-requests/${requestId}`;
      return {
        ...{ caseRef, requestId, path },
        planned: async () => {
          await service.send(
            messageOf(ReturnHourChanged, { caseRef, authority: 'authority-north', arrivesAt: NIGHT, first: true, at: AT }),
          );
          await until(async () => (await service.rows('SELECT FROM arrival_hour')).length === 1);
          await service.settled();
        },
        approved: async (version = 4) => {
          await service.send(
            messageOf(ReturnApproved, { ...event(message, version), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }),
          );
          await until(async () => (await service.rows(`SELECT FROM support_case WHERE phase = 'approved'`)).length === 1);
        },
        back: () => service.send(messageOf(ReturnReopened, event(message, 6))),
        departed: async (outside = false) => {
          await service.send(
            messageOf(ReturnDeparted, {
              ...event(message, 5),
              departedAt: AT,
              scheduledArrivalAt: NIGHT,
              outside,
              child: false,
              level: null,
            }),
          );
          await until(async () => (await service.rows('SELECT FROM arrival')).length === 1);
        },
        inTheWay: async (confirmationId: string, more = {}) => {
          const question = messageOf(SupportStandingQuestion, { caseRef, revision: 1, confirmationIds: [confirmationId], ...more });
          return (await service.app.get(RabbitMqClient).ask(question, StandingAnswer, { timeoutMs: 5_000 })).reasons;
        },
        say: (answer: string, read = {}) =>
          service.call(COORDINATOR, 'post', `${path}/arrival-hour`, { arrivesAt: NIGHT, answer, ...read }),
        questions: () => service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour')).length,
      };
    }

    test('is asked of a partner that leads on conditions, which holds the departure even before the hour is heard of', async () => {
      const { caseRef, requestId, path, planned, approved, inTheWay, say, questions } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId, BY_DAY)).body as { confirmationId: string };
      expect(await service.expectLeft(SupportConfirmed, about(caseRef))).toMatchObject({ conditional: true });
      await approved();
      expect(await inTheWay(confirmationId)).toEqual(['arrival-hour']);
      await planned();
      await planned();
      expect([questions(), await stateOf(path), await inTheWay(confirmationId)]).toEqual([1, 'asked', ['arrival-hour']]);
      await say('accepted');
      expect(await acceptedFor(caseRef, NIGHT)).toMatchObject({ conditional: true });
      expect(await inTheWay(confirmationId)).toEqual([]);
    });

    test('holds a departure once its yes is taken back, also while the approval was not heard of', async () => {
      const { requestId, planned, inTheWay, say } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId, BY_DAY)).body as { confirmationId: string };
      await planned();
      await say('accepted');
      expect(await inTheWay(confirmationId, { departing: true })).toEqual([]);
      await say('refused');
      expect([await inTheWay(confirmationId), await inTheWay(confirmationId, { departing: true })]).toEqual([[], ['arrival-hour']]);
    });

    test('stays refused when an earlier yes is sent again', async () => {
      const { requestId, path, planned, say } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      await say('refused');
      const first = await refusalOf(path);
      expect((await say('accepted', first)).status).toBe(200);
      await say('refused');
      for (const read of [{}, first]) expect((await say('accepted', read)).status).toBe(412);
      expect(await stateOf(path)).toBe('refused');
    });

    test('is among what waits for an answer while it is asked, for whoever leads alone', async () => {
      const { requestId, path, planned, say } = await given();
      const waiting = async (user = COORDINATOR) =>
        (await service.call(user, 'get', '/api/support-requests?open=true')).body.items.length as number;
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      expect(await waiting()).toBe(0);
      await planned();
      expect([await waiting(), await waiting(OTHER)]).toEqual([1, 0]);
      for (const answer of ['refused', 'accepted']) {
        expect((await say(answer, await refusalOf(path))).body.state).toBe(answer);
        expect(await waiting()).toBe(0);
      }
    });

    test('waits for no answer once the person has left', async () => {
      const { requestId, planned, departed } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      await departed(true);
      expect((await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items).toEqual([]);
    });

    test('tells intake of the conditions again, which it does not know of a promise from before the upgrade', async () => {
      const { caseRef, requestId, planned } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      expect(await acceptedFor(caseRef, null)).toMatchObject({ lead: true, conditional: true });
    });

    test('is asked of a yes on conditions that comes later; its refusal is over when another leads without any', async () => {
      const { caseRef, requestId, path, planned, say, questions } = await given();
      await planned();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await until(() => questions() === 1);
      await say('refused');
      await service.partner('ngo-lighthouse');
      await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason: 'capacity' });
      await service.settled();
      const cleared = () => service.left(AttentionCleared, (each) => each.dedupeKey === `AL-27:hour-refused:${caseRef}`).length;
      const before = cleared();
      await service.confirm(OTHER, requestId);
      await until(() => cleared() > before);
      expect([questions(), await stateOf(path, OTHER)]).toEqual([1, undefined]);
    });

    describe('beside a partner that does not lead', () => {
      const READ = { othersConditions: ['arrival-by-day'] };
      async function split() {
        await service.partner('ngo-lighthouse');
        const all = await given();
        const led = await service.confirm(COORDINATOR, all.requestId, { services: EIGHT.filter((code) => code !== 'SV-01') });
        const otherSays = async (conditions: string[]) => {
          const { status, body } = await service.confirm(OTHER, all.requestId, { services: ['SV-01'], conditions });
          expect(status).toBe(201);
          return body.confirmationId as string;
        };
        const isHeld = async () => (await all.inTheWay(led.body.confirmationId as string)).includes('arrival-hour');
        return { ...all, otherSays, isHeld };
      }

      test('is asked of whoever leads, who reads the conditions about the hour and no others', async () => {
        const { caseRef, path, planned, approved, otherSays, isHeld, say, questions } = await split();
        await planned();
        await otherSays(['medicine-for-30-days', 'arrival-by-day', 'escort-to-arrival-point']);
        await approved();
        expect((await service.call(COORDINATOR, 'get', path)).body.arrivalHour).toMatchObject({ state: 'asked', ...READ });
        expect([await stateOf(path, OTHER), await isHeld()]).toEqual([undefined, true]);
        await until(() => questions() === 1);
        expect(await acceptedFor(caseRef, null)).toMatchObject({ lead: true, conditional: true });
        expect((await say('accepted')).body.errors).toMatchObject([{ rule: 'conditions-read' }]);
        await say('accepted', READ);
        expect(await isHeld()).toBe(false);
      });

      test('a yes to an hour is void when a condition comes, also one from before they were passed on', async () => {
        const { caseRef, path, approved, otherSays, isHeld, say } = await split();
        await changed(caseRef, NIGHT, AT);
        await until(async () => (await stateOf(path)) === 'asked');
        await say('accepted');
        await otherSays(['arrival-by-day']);
        await approved();
        expect([await stateOf(path), await isHeld()]).toEqual(['asked', true]);
        await say('accepted', READ);
        await service.db.query('UPDATE confirmation SET others_conditions = NULL');
        expect(await isHeld()).toBe(true);
        // The journey is saved once more.
        await changed(caseRef, NIGHT, '2027-03-01T11:00:00.000Z');
        await until(async () => (await stateOf(path)) === 'asked');
      });

      test('a no is asked again when the condition is over', async () => {
        const { requestId, path, planned, otherSays, say } = await split();
        await otherSays(['arrival-by-day']);
        await planned();
        await say('refused');
        await service.call(OTHER, 'post', `${path}/withdrawal`, { reason: 'capacity' });
        expect((await service.confirm(COORDINATOR, requestId, { services: ['SV-01'] })).status).toBe(201);
        expect((await service.call(COORDINATOR, 'get', path)).body.arrivalHour).toMatchObject({ state: 'asked', othersConditions: [] });
      });
    });

    test('is no question any more once the person has left, nor is an hour that is heard of late', async () => {
      const { requestId, path, planned, departed, say, questions } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await departed();
      await planned();
      expect([questions(), await stateOf(path), (await say('refused')).status]).toEqual([0, undefined, 422]);
    });

    test('leaves no alert that nobody can answer after a departure outside clearance, and no answer for another attempt', async () => {
      const { caseRef, requestId, planned, departed, say } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId, BY_DAY)).body as { confirmationId: string };
      await planned();
      await say('refused');
      await service.settled();
      const keys = [hourAskedKey(confirmationId, new Date(NIGHT)), hourRefusedKey(caseRef), callBackKey(hourToldOf(confirmationId))];
      const cleared = () => keys.map((key) => service.left(AttentionCleared, ({ dedupeKey }) => dedupeKey === key).length);
      const before = cleared();
      service.clock.set(`${TODAY}T10:00:00.000Z`);
      await departed(true);
      await until(() => cleared().every((count, index) => count > (before[index] ?? 0)));
      expect(await service.rows('SELECT refused FROM arrival_hour')).toEqual([{ refused: false }]);
    });

    test.each([
      ['is asked anew', `${TODAY}T11:00:00.000Z`, 2],
      ['is not asked anew once it is past', NIGHT, 1],
    ])('%s when somebody who left outside clearance is back', async (_, now, expected) => {
      const { requestId, planned, departed, back, approved, say, questions } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      await say('refused');
      await departed(true);
      service.clock.set(now);
      await back();
      await approved(7);
      await service.settled();
      expect(questions()).toBe(expected);
    });

    test('is neither asked of nor shown to a plain yes, until the journey was moved away and back', async () => {
      const { caseRef, requestId, path, planned, approved, inTheWay, say, questions } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId)).body as { confirmationId: string };
      await approved();
      await planned();
      expect([questions(), await stateOf(path), await inTheWay(confirmationId)]).toEqual([0, undefined, []]);
      expect((await say('refused')).status).toBe(422);
      // The move itself is overtaken, and the clock has not gone on.
      await changed(caseRef, NIGHT, AT);
      await until(() => questions() === 1);
      await planned();
      expect(await stateOf(path)).toBe('asked');
    });
  });

  test('told by telephone it counts after the call-back of a second person', async () => {
    const LIAISON = 'leo.liaison';
    const SECOND = { sub: 'lena.liaison', organisation: 'operations', roles: ['partner-liaison'] };
    const { partnerId } = await service.partner('ngo-village', { partner: { hasAccount: false } });
    const onBehalf = { partnerId, saidBy: 'Head of house', channel: 'phone' };
    const message = facts();
    const { requestId } = await service.requested(message);
    const path = `/api/support-requests/${requestId}`;
    const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf })).body as { confirmationId: string };
    await service.call(SECOND, 'post', `${path}/confirmations/${confirmationId}/call-back`, {});
    await changed(message.caseRef, NIGHT, '2027-03-01T10:00:00.000Z');
    await until(async () => (await stateOf(path, LIAISON)) === 'asked');
    expect((await service.call(SECOND, 'post', `${path}/arrival-hour/call-back`, {})).body.type).toBe('/problems/not-awaiting-call-back');
    const told = await service.call(LIAISON, 'post', `${path}/arrival-hour`, { arrivesAt: NIGHT, answer: 'accepted', onBehalf });
    expect(told.body.state).toBe('awaiting-call-back');
    const waiting = await service.call(SECOND, 'get', '/api/support-requests?open=true');
    expect(waiting.body.items).toMatchObject([{ arrivalHour: { state: 'awaiting-call-back' } }]);
    await expect(service.db.query('UPDATE arrival_hour SET called_back_by = told_to')).rejects.toThrow('arrival_hour_second_person');
    expect((await service.call(LIAISON, 'post', `${path}/arrival-hour/call-back`, {})).body.type).toBe('/problems/second-person');
    await service.settled();
    const isAccepted = (each: SupportConfirmed): boolean => each.caseRef === message.caseRef && each.acceptedArrivalAt === NIGHT;
    expect(service.left(SupportConfirmed, isAccepted)).toEqual([]);
    expect((await service.call(SECOND, 'post', `${path}/arrival-hour/call-back`, {})).body.state).toBe('accepted');
    await acceptedFor(message.caseRef, NIGHT);
    const logged = JSON.stringify(await service.rows('SELECT detail FROM audit_entry WHERE subject = $1', [message.caseRef]));
    expect(logged).not.toMatch(new RegExp(`Head of house|${NIGHT}|${partnerId}`));
    expect(await service.rows('SELECT said FROM partner_word WHERE case_ref = $1 ORDER BY action', [message.caseRef])).toEqual([
      { said: { answer: 'accepted', arrivesAt: NIGHT, told: onBehalf } },
      { said: { arrivesAt: NIGHT } },
    ]);

    // A call-back is for the hour, the liaison and the promise with which it began.
    const tell = async (user: typeof LIAISON | typeof SECOND, arrivesAt: string, at: string) => {
      await changed(message.caseRef, arrivesAt, `${TODAY}T${at}:00.000Z`);
      await service.settled();
      await service.call(user, 'post', `${path}/arrival-hour`, { arrivesAt, answer: 'accepted', onBehalf });
    };
    await tell(LIAISON, NOON, '11:00');
    for (const user of [LIAISON, SECOND] as const) {
      duringCallBack(() => tell(user, NIGHT, '12:00'));
      expect((await service.call(SECOND, 'post', `${path}/arrival-hour/call-back`, {})).body.type).toBe('/problems/second-person');
    }
    const next = await service.partner('ngo-hamlet', { partner: { hasAccount: false } });
    await service.call(LIAISON, 'post', `${path}/withdrawal`, { reason: 'capacity', onBehalf });
    const { body } = await service.confirm(LIAISON, requestId, { onBehalf: { ...onBehalf, partnerId: next.partnerId } });
    await service.call(SECOND, 'post', `${path}/confirmations/${String(body.confirmationId)}/call-back`, {});
    expect((await service.call(LIAISON, 'post', `${path}/arrival-hour/call-back`, {})).body.type).toBe('/problems/not-awaiting-call-back');
    expect(await stateOf(path, LIAISON)).toBe('asked');
  });
});

test('a partner declines only what it is asked, takes back only what it promised, and asks five questions before its yes', async () => {
  await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts());
  const refusal = async (act: string, body: object): Promise<unknown> =>
    (await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/${act}`, body)).body.type;
  expect(await refusal('decline', { reason: 'capacity', services: ['SV-03'] })).toBe('/problems/not-offered');
  expect(await refusal('withdrawal', { reason: 'capacity' })).toBe('/problems/nothing-confirmed');
  const question = () => refusal('questions', { question: 'funding' });
  for (let asked = 0; asked < 5; asked += 1) expect(await question()).toBeUndefined();
  expect(await question()).toBe('/problems/too-many-open');
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  expect(await question()).toBe('/problems/already-covered');
});

test('an officer, a caseworker and somebody unknown answer nothing', async () => {
  await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts());
  for (const user of ['olga.officer', 'casper.caseworker', 'mona.monitor', 'otto.operator'] as const) {
    expect((await service.confirm(user, requestId)).status).toBe(403);
  }
});

describe('family tracing that is over', () => {
  const NINE = [...EIGHT, 'SV-15'];
  const stop = (caseRef: string) => service.expectLeft(AttentionRaised, (alert) => alert.caseRef === caseRef && alert.code === 'AL-15');
  const without = (message: ReturnSubmitted) => service.requested(messageOf(ReturnRevised, { ...message, revision: 2, addedServices: [] }));
  const promises = () => service.rows('SELECT state, services FROM confirmation ORDER BY organisation');

  async function promised({ isApart = false, isAbroad = false } = {}) {
    await service.partner('ngo-harbour', { services: isApart ? EIGHT : NINE });
    if (isApart) await service.partner('ngo-lighthouse', { services: ['SV-15'] });
    const message = facts({ addedServices: ['SV-15'] });
    const { requestId } = await service.requested(message);
    const { body } = await service.confirm(COORDINATOR, requestId, { services: isApart ? EIGHT : NINE });
    if (isApart) expect((await service.confirm(OTHER, requestId, { services: ['SV-15'] })).status).toBe(201);
    if (isAbroad) {
      const at = '2027-03-22T09:00:00.000Z';
      service.clock.set(at);
      await service.send(
        messageOf(ReturnDeparted, {
          ...event(message, 5),
          departedAt: at,
          scheduledArrivalAt: at,
          outside: false,
          child: false,
          level: null,
        }),
      );
      await until(async () => (await service.rows('SELECT FROM arrival')).length === 1);
    }
    return { message, caseRef: message.caseRef, lead: String(body.confirmationId) };
  }

  test.each([false, true])('the partner is told to stop, sees it no more, and keeps the rest (abroad: %s)', async (isAbroad) => {
    const { message, caseRef, lead } = await promised({ isAbroad });
    const { requestId } = await without(message);
    expect(await stop(caseRef)).toMatchObject({
      reasons: ['tracing-over'],
      country: null,
      audience: [{ role: 'officer' }, { role: 'partner-coordinator', organisation: 'ngo-harbour' }],
    });
    const told = await service.expectLeft(SupportConfirmed, ({ confirmationId, version }) => confirmationId === lead && version === 2);
    expect(told).toMatchObject({ services: EIGHT, lead: true });
    const { body } = await service.call(COORDINATOR, 'get', `/api/support-requests/${requestId}`);
    expect(body.confirmation).toMatchObject({ state: 'standing', lead: true });
    expect(JSON.stringify(body)).not.toContain('SV-15');
    expect([await held('SV-15'), await held('SV-23')]).toEqual([0, 1]);
  });

  test.each([false, true])(
    'who promised nothing else is told through its liaison and let go, which is no loss (abroad: %s)',
    async (isAbroad) => {
      const { message, caseRef } = await promised({ isApart: true, isAbroad });
      await service.db.query(`UPDATE offer SET by_liaison = true WHERE organisation = 'ngo-lighthouse'`);
      const { requestId } = await without(message);
      expect((await stop(caseRef)).audience).toContainEqual({ role: 'partner-liaison' });
      expect(await service.expectLeft(SupportLapsed, about(caseRef))).toMatchObject({ services: ['SV-15'] });
      expect(await promises()).toMatchObject([{ state: 'standing', services: EIGHT }, { state: 'released' }]);
      expect((await service.call(OTHER, 'get', `/api/support-requests/${requestId}`)).status).toBe(404);
      expect(await service.rows('SELECT FROM support_case WHERE case_ref = $1 AND support_lost', [caseRef])).toEqual([]);
    },
  );

  test('it is promised anew when she wants it again, which ends the order to stop', async () => {
    const { message, caseRef } = await promised();
    await without(message);
    const order = await stop(caseRef);
    service.clock.advance({ minutes: 1 });
    const { requestId } = await service.requested(messageOf(ReturnRevised, { ...message, revision: 3 }));
    expect((await service.confirm(COORDINATOR, requestId, { services: ['SV-15'] })).status).toBe(201);
    await service.expectLeft(AttentionCleared, ({ dedupeKey, at }) => dedupeKey === order.dedupeKey && at > order.at);
  });

  test.each([
    ['has a conflict of interest', `UPDATE offer SET state = 'declined', decline_reason = 'conflict-of-interest'`, ['officer']],
    [
      'is to be called back, as after the dates moved',
      `UPDATE confirmation SET state = 'moved', said_by = 'Somebody', number_called = '+37322000000'`,
      ['officer', 'partner-liaison'],
    ],
  ])('of a partner that %s others are told', async (_, since, roles) => {
    const { message, caseRef } = await promised();
    await service.db.query(since);
    await without(message);
    expect((await stop(caseRef)).audience.map(({ role }) => role)).toEqual(roles);
  });

  const orders = async (caseRef: string) => {
    await service.settled();
    return service.left(AttentionRaised, (alert) => alert.caseRef === caseRef && alert.code === 'AL-15');
  };

  test.each([
    ['by the rule', [], 0],
    ['by a wish that is taken back', ['SV-15' as const], 1],
  ])('a child’s family was sought %s (%j), is found and supportive: %i orders to keep away from it', async (_, addedServices, count) => {
    const services = [...NINE, 'SV-14'];
    await service.partner('ngo-harbour', { services, partner: { childLicensed: true, childPolicy: true, childStaffVetted: true } });
    const child = { ...facts().facts, isChild: 'yes', childSituation: 'with-parent', familySupport: 'supportive' };
    const message = facts({ facts: { ...child, familyTraced: 'no' }, addedServices });
    const { requestId } = await service.requested(message);
    expect((await service.confirm(COORDINATOR, requestId, { services })).status).toBe(201);
    const evidence = [...message.evidence, { ...message.evidence[0]!, kind: 'EV-04' as const, issuerRole: 'partner' as const }];
    await without(facts({ ...message, evidence, facts: { ...child, familyTraced: 'yes' } }));
    expect([await held('SV-15'), (await orders(message.caseRef)).length]).toEqual([0, count]);
  });

  test('the search of an earlier plan stops when she goes to another country, though she still wants one', async () => {
    const { message, caseRef } = await promised();
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2 }));
    expect(await orders(caseRef)).toEqual([]);
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 3, destinationCountry: 'AL', destinationRegion: null }));
    expect(await orders(caseRef)).toMatchObject([
      { reasons: ['tracing-over'], country: null, audience: [{ role: 'officer' }, { organisation: 'ngo-harbour' }] },
    ]);
  });

  test('a case that is closed abroad orders nobody away from her family', async () => {
    const { message, caseRef } = await promised({ isAbroad: true });
    await service.send(messageOf(ReturnClosed, event(message, 8)));
    expect(await orders(caseRef)).toEqual([]);
  });

  test('a refusal of the return says stop too: her no after it makes no revision', async () => {
    const { message, caseRef } = await promised();
    await service.send(messageOf(ReturnRefused, event(message, 3)));
    expect(await stop(caseRef)).toMatchObject({ reasons: ['tracing-over'] });
  });
});
