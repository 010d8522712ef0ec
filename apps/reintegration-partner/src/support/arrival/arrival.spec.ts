import {
  ArrivalConfirmed,
  AttentionRaised,
  ConcernRaised,
  messageOf,
  ReturnApproved,
  ReturnClosed,
  ReturnHourChanged,
  ReturnRefused,
  ReturnReopened,
  ReturnSuspended,
} from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { until, untilWaitingForLock } from '@safeguard/testing';
import { COORDINATOR, BASELINE_SERVICES, facts, OTHER, PartnerHarness } from '../../../test/harness.js';
import type { PartnerView } from '../support-request/offer-view.js';
import { RestoreService } from './restore.service.js';
import {
  about,
  alarm,
  arrive,
  CASEWORKER,
  departed,
  DEPARTED,
  firstVisit,
  followUps,
  LANDS,
  lastDanger,
  onTheWay,
  report,
  returnEvent,
  service,
  useArrivalFixture,
} from '../../../test/arrival-fixture.js';

useArrivalFixture();

test('report versions jump ahead after a restore, but not after a restart', async () => {
  const versionAfterStart = async (): Promise<number> => {
    const caseRef = await onTheWay();
    service.clock.set(LANDS);
    await service.app.get(RestoreService).onModuleInit();
    await arrive(caseRef, { condition: 'concern', at: LANDS });
    const { version } = await service.expectPublished(ArrivalConfirmed, about(caseRef));
    expect(await lastDanger(caseRef)).toBe(version);
    return version;
  };
  expect(await versionAfterStart()).toBe(1);
  await service.db.query(`UPDATE database_copy SET mark = 'another server'`);
  const restored = await versionAfterStart();
  await service.db.query('UPDATE database_copy SET counts_from = 0');
  expect(restored).toBeGreaterThan(1_000_000);
});

test('a liaison cannot report for a partner that has an account', async () => {
  const liaison = { sub: 'lara.liaison', organisation: 'ngo-harbour', roles: ['partner-liaison'] };
  const [caseRef, told] = [await onTheWay(), { saidBy: 'Head of house', channel: 'phone' }];
  service.clock.set(LANDS);
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS, told }, liaison)).status).toBe(404);
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS })).status).toBe(201);
  service.clock.advance({ days: 31 });
  const { id } = (await followUps(caseRef))[0]!;
  for (const body of [{ told }, { told, wish: 'stop' }]) expect((await report(id, body, liaison)).status).toBe(404);
  expect((await report(id)).status).toBe(201);
});

test('lists as open only the arrivals that await the partner’s reply', async () => {
  const [caseRef] = [await onTheWay(), await onTheWay()];
  await service.send(messageOf(ReturnHourChanged, { caseRef, authority: 'authority-north', arrivesAt: LANDS, at: DEPARTED }));
  await service.settled();
  expect((await service.call(COORDINATOR, 'get', '/api/support-requests?arriving=true&open=true')).body.items).toMatchObject([{ caseRef }]);
});

const phaseOf = async (caseRef: string) =>
  (await service.rows<{ phase: string }>('SELECT phase FROM support_case WHERE case_ref = $1', [caseRef]))[0]?.phase;
const EVENTS = {
  departed: (caseRef: string, version: number) => departed(caseRef, { version }),
  withdrawn: (caseRef: string, version: number) => messageOf(ReturnClosed, returnEvent(caseRef, version)),
  refused: (caseRef: string, version: number) => messageOf(ReturnRefused, returnEvent(caseRef, version)),
  open: (caseRef: string, version: number) => messageOf(ReturnReopened, returnEvent(caseRef, version)),
  suspended: (caseRef: string, version: number) => messageOf(ReturnSuspended, { ...returnEvent(caseRef, version), causes: ['G-08'] }),
  approved: (caseRef: string, version: number) =>
    messageOf(ReturnApproved, { ...returnEvent(caseRef, version), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }),
};

test('keeps awaiting the arrival when a restored intake approves again', async () => {
  const caseRef = await onTheWay();
  await service.send(EVENTS.approved(caseRef, 30_000_000));
  await service.settled();
  expect(await phaseOf(caseRef)).toBe('departed');
  service.clock.set('2027-03-24T09:00:00.000Z');
  await service.due();
  await alarm(caseRef, 'AL-17');
});

test.each([
  [['departed', 'suspended', 'approved'], 'departed'],
  [['withdrawn', 'suspended', 'approved'], 'withdrawn'],
  [['refused', 'suspended', 'approved'], 'refused'],
  [['departed', 'open', 'approved'], 'approved'],
  [['withdrawn', 'open', 'suspended'], 'suspended'],
  [['approved', 'departed', 'open'], 'open'],
  [['open', 'approved', 'suspended'], 'suspended'],
] as const)('events %j leave a return %s in any order', async (events, phase) => {
  const orders = ['012', '021', '102', '120', '201', '210'].map((order) => ({ order, caseRef: newId() }));
  for (const step of events.keys()) {
    for (const { order, caseRef } of orders) await service.send(EVENTS[events[Number(order[step])]!](caseRef, 7 + Number(order[step])));
    await service.settled();
  }
  for (const { order, caseRef } of orders) expect([order, await phaseOf(caseRef)]).toEqual([order, phase]);
});

test('the lead partner confirms the arrival, which plans the follow-ups (T-11)', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T15:00:00.000Z');
  const answer = await arrive(caseRef, { condition: 'safe', at: '2027-03-23T16:40:00+02:00' });
  expect([answer.status, answer.body.followUps]).toEqual([201, ['2027-04-23', '2027-06-23', '2027-09-23', '2028-03-23']]);
  expect(await service.expectPublished(ArrivalConfirmed, about(caseRef))).toMatchObject({
    version: 1,
    condition: 'safe',
    handoverAccepted: true,
    at: '2027-03-23T14:40:00.000Z',
  });
  service.clock.set('2027-03-25T15:00:00.000Z');
  await service.due();
  await service.settled();
  expect(service.published(AttentionRaised, about(caseRef))).toEqual([]);
});

test.each([
  ['high level', { level: 'high' as const }],
  ['child', { child: true }],
  ['unknown level', { level: null }],
])('a %s gets the extra follow-ups (T-11)', async (_, overrides) => {
  const caseRef = await onTheWay(overrides);
  service.clock.set('2027-03-23T15:00:00.000Z');
  const { body } = await arrive(caseRef, { condition: 'safe', at: LANDS });
  expect(body.followUps).toEqual(['2027-03-30', '2027-04-23', '2027-05-23', '2027-06-23', '2027-09-23', '2028-03-23']);
});

test('plans no follow-ups when monitoring is declined', async () => {
  const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS })).body.followUps).toEqual([]);
});

test('plans no follow-ups when the refusal of monitoring becomes known only after departure', async () => {
  await service.partner('ngo-harbour');
  const message = facts({ facts: { ...facts().facts, monitoringChoice: 'declined' } });
  const { caseRef } = message;
  await service.send(departed(caseRef));
  await service.settled();
  const { requestId } = await service.requested(message);
  const [offer] = await service.rows<{ services: string[] }>('SELECT services FROM offer WHERE case_ref = $1', [caseRef]);
  expect((await service.confirm(COORDINATOR, requestId, { services: offer?.services })).status).toBe(201);
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS })).body.followUps).toEqual([]);
});

test('a liaison is alerted and reports for a partner without an account', async () => {
  const [liaison, second] = ['leo.liaison', { sub: 'lena.liaison', organisation: 'operations', roles: ['partner-liaison'] }] as const;
  const { partnerId } = await service.partner('ngo-village', { partner: { hasAccount: false } });
  const message = facts();
  const { caseRef } = message;
  const { requestId } = await service.requested(message);
  const told = { saidBy: 'Head of house', channel: 'phone' };
  const confirmed = await service.confirm(liaison, requestId, { onBehalf: { partnerId, ...told } });
  await service.probe.answerFor('intake', { same: false });
  const callBack = `/api/support-requests/${requestId}/confirmations/${String(confirmed.body.confirmationId)}/call-back`;
  expect((await service.call(second, 'post', callBack, {})).status).toBe(200);
  await service.send(departed(caseRef));
  await until(async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length === 1);

  service.clock.set('2027-03-24T02:00:00.000Z');
  await service.due();
  expect((await alarm(caseRef, 'AL-17')).audience).toContainEqual({ role: 'partner-liaison' });
  const arrival = { condition: 'safe', at: LANDS };
  expect((await arrive(caseRef, arrival, liaison)).status).toBe(422);
  expect((await arrive(caseRef, { ...arrival, told }, liaison)).status).toBe(201);
  service.clock.set('2027-05-04T14:00:00.000Z');
  await service.due();
  expect((await alarm(caseRef, 'AL-18')).audience).toContainEqual({ role: 'partner-liaison' });
  const { body } = await service.call(liaison, 'get', '/api/follow-ups');
  expect((await report(String(body.items[0].followUpId), { told }, liaison)).status).toBe(201);
});

describe('a shelter without an account that is not the lead partner', () => {
  const [liaison, second] = ['leo.liaison', { sub: 'lena.liaison', organisation: 'operations', roles: ['partner-liaison'] }] as const;
  const told = { saidBy: 'Head of house', channel: 'phone' };
  async function leftFor(hasAccount: boolean): Promise<{ caseRef: string; requestId: string; lead: string; shelter: string }> {
    const [housing, rest] = [['SV-02'], BASELINE_SERVICES.filter((code) => code !== 'SV-02')];
    const { partnerId: lead } = await service.partner('ngo-harbour', { services: rest, partner: { hasAccount } });
    const { partnerId: shelter } = await service.partner('ngo-village', { services: housing, partner: { hasAccount: false } });
    const message = facts();
    const { requestId } = await service.requested(message);
    await service.probe.answerFor('intake', { same: false });
    const telephoned = async (partnerId: string, services: string[]): Promise<void> => {
      const { body } = await service.confirm(liaison, requestId, { services, onBehalf: { partnerId, ...told } });
      const callBack = `/api/support-requests/${requestId}/confirmations/${String(body.confirmationId)}/call-back`;
      expect((await service.call(second, 'post', callBack, {})).status).toBe(200);
    };
    await (hasAccount ? service.confirm(COORDINATOR, requestId, { services: rest }) : telephoned(lead, rest));
    await telephoned(shelter, housing);
    await service.send(departed(message.caseRef));
    await until(async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1', [message.caseRef])).length === 1);
    return { caseRef: message.caseRef, requestId, lead, shelter };
  }

  test.each([
    ['has an account', true],
    ['has none either', false],
  ])('reports danger through a liaison, without alerting a lead that %s', async (_, hasAccount) => {
    const { caseRef, shelter } = await leftFor(hasAccount);
    const reportConcern = (body: object) => service.call(liaison, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed', ...body });
    expect((await reportConcern({ partnerId: shelter })).body.errors).toMatchObject([{ pointer: '#/told', rule: 'on-behalf' }]);
    expect((await reportConcern({ partnerId: newId(), told })).status).toBe(404);
    expect((await reportConcern({ partnerId: shelter.toUpperCase(), told })).status).toBe(201);
    const { audience, reasons } = await alarm(caseRef, 'AL-19', 'critical');
    expect(audience.filter(({ role }) => role.startsWith('partner'))).toEqual([
      { role: 'partner-coordinator', organisation: 'ngo-village' },
      { role: 'partner-liaison' },
    ]);
    expect(reasons).toEqual(['not-safe']);
    expect(await service.expectPublished(ConcernRaised, about(caseRef))).toMatchObject({ partnerId: shelter, organisation: 'ngo-village' });
    // A report of danger is not refused for omitting which partner made it.
    expect((await reportConcern({ told })).status).toBe(201);
  });

  test('a liaison cannot report a concern for the shelter once it is suspended, or for a lead with an account', async () => {
    const { caseRef, lead, shelter } = await leftFor(true);
    const reportConcern = (partnerId: string) =>
      service.call(liaison, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed', partnerId, told });
    await service.db.query(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [shelter]);
    expect([(await reportConcern(lead)).status, (await reportConcern(shelter)).status]).toEqual([404, 404]);
  });

  test('can report danger late after its suspension, and is not alerted', async () => {
    const { caseRef, shelter } = await leftFor(false);
    await service.db.query(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [shelter]);
    const response = await service.call(liaison, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed', partnerId: shelter, told });
    expect(response.status).toBe(201);
    expect((await alarm(caseRef, 'AL-19', 'critical')).audience.map(({ role }) => role)).toEqual([
      'monitor',
      'identifier',
      'officer',
      'senior-officer',
    ]);
    expect(await service.expectPublished(ConcernRaised, about(caseRef))).toMatchObject({
      organisation: 'ngo-village',
      safety: 'harmed',
      harm: true,
    });
  });

  test('is not asked to confirm the arrival', async () => {
    const { requestId, lead, shelter } = await leftFor(false);
    const read = async (path: string) => (await service.call(liaison, 'get', `/api/support-requests${path}`)).body;
    expect((await read('?arriving=true')).items).toMatchObject([{ partnerId: lead }]);
    expect(await read(`/${requestId}?partnerId=${shelter}`)).toMatchObject({ hasLeft: true, scheduledArrivalAt: null });
  });
});

test.each([
  ['in the future', { at: '2027-03-24T09:00:00Z' }, 422],
  ['before the departure', { at: '2027-03-23T07:00:00Z' }, 422],
  ['without an offset', { at: '2027-03-23T14:00:00' }, 422],
  ['on a day that does not exist', { at: '2027-02-30T14:00:00Z' }, 422],
  ['in a condition nobody knows', { condition: 'fine' }, 422],
  ['with fields nobody knows', { name: 'a name' }, 422],
])('rejects an arrival %s', async (_, body, status) => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS, ...body })).status).toBe(status);
  expect(await service.rows('SELECT state FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([{ state: 'expected' }]);
});

test('only the lead partner confirms an arrival, and only once', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T15:00:00.000Z');
  const body = { condition: 'safe', at: LANDS };
  expect((await arrive(caseRef, body, OTHER)).status).toBe(404);
  expect((await arrive(caseRef, body, 'olga.officer')).status).toBe(403);
  expect((await arrive(newId(), body)).status).toBe(404);
  expect((await arrive('no-uuid', body)).status).toBe(400);
  const answers = await Promise.all([arrive(caseRef, body), arrive(caseRef, body, COORDINATOR)]);
  expect(answers.map((answer) => answer.status).sort()).toEqual([201, 409]);
  await service.settled();
  expect(service.published(ArrivalConfirmed, about(caseRef))).toHaveLength(1);
  expect(await followUps(caseRef)).toHaveLength(4);
});

test('every concern raises a critical alert, at any time', async () => {
  const caseRef = await onTheWay();
  const reportConcern = (user: Parameters<PartnerHarness['call']>[0], body: object) =>
    service.call(user, 'post', `/api/returns/${caseRef}/concern`, body);
  expect((await reportConcern(OTHER, { safety: 'threatened' })).status).toBe(404);
  expect((await reportConcern(CASEWORKER, { safety: 'safe' })).status).toBe(422);
  expect((await reportConcern(CASEWORKER, { safety: 'threatened' })).status).toBe(201);
  expect((await reportConcern(CASEWORKER, { safety: 'contacted-by-traffickers', retrafficking: 'suspected' })).status).toBe(201);
  expect(await alarm(caseRef, 'AL-19', 'critical')).toMatchObject({ reasons: ['not-safe'] });
  await service.settled();
  expect(service.published(AttentionRaised, about(caseRef))).toHaveLength(2);
});

test('a shelter reports danger without alerting the lead partner', async () => {
  const caseRef = await onTheWay();
  await service.partner('ngo-lighthouse');
  await service.db.query(
    `INSERT INTO confirmation (SELECT (jsonb_populate_record(c, jsonb_build_object('confirmation_id', gen_random_uuid(), 'partner_id', p.partner_id, 'organisation', p.organisation, 'lead', false))).*
     FROM confirmation c, partner p WHERE c.case_ref = $1 AND p.organisation = 'ngo-lighthouse')`,
    [caseRef],
  );
  const response = await service.call(OTHER, 'post', `/api/returns/${caseRef}/concern`, { safety: 'contacted-by-traffickers' });
  expect(response.status).toBe(201);
  expect((await alarm(caseRef, 'AL-19', 'critical')).audience).toEqual([
    { role: 'partner-coordinator', organisation: 'ngo-lighthouse' },
    { role: 'monitor' },
    { role: 'identifier' },
    { role: 'officer', organisation: 'authority-north' },
    { role: 'senior-officer', organisation: 'authority-north' },
  ]);
  await service.emptyDirectory();
});

test('lists arrivals by arrival time across pages', async () => {
  await service.partner('ngo-harbour', { places: 10 });
  const atNight = await onTheWay({ scheduledArrivalAt: '2027-03-23T22:00:00.000Z' });
  const inTheAfternoon = await onTheWay();
  const page = async (cursor = ''): Promise<{ items: PartnerView[]; nextCursor: string }> =>
    (await service.call(COORDINATOR, 'get', `/api/support-requests?arriving=true&limit=1${cursor}`)).body;
  const first = await page();
  const second = await page(`&cursor=${first.nextCursor}`);
  expect([...first.items, ...second.items].map(({ caseRef }) => caseRef)).toEqual([inTheAfternoon, atNight]);
});

test.each(['arrival', 'no'])('a report (%s) locks the case before the arrival', async (reportKind) => {
  const { caseRef, id } = reportKind === 'no' ? await firstVisit() : { caseRef: await onTheWay(), id: null };
  service.clock.set(LANDS);
  const { answer } = await service.asSystem(async (tx) => {
    await tx.query('SELECT FROM support_case FOR UPDATE');
    const begun = { answer: id === null ? arrive(caseRef, { condition: 'safe', at: LANDS }) : report(id, { wish: 'stop' }) };
    await untilWaitingForLock(service.db);
    await tx.query('SELECT FROM arrival FOR UPDATE NOWAIT');
    return begun;
  });
  expect((await answer).status).toBe(201);
});

test.each([
  ['arrival_condition_known', `UPDATE arrival SET state = 'confirmed', arrived_at = now()`],
  ['capacity_month_known', 'UPDATE capacity_month SET free[3] = NULL'],
])('check constraints reject null: %s', async (constraint, sql) => {
  await onTheWay();
  await expect(service.rows(sql)).rejects.toMatchObject({ constraint });
});
