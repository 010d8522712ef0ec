import {
  ArrivalConfirmed,
  ArrivalMissed,
  AttentionCleared,
  AttentionRaised,
  ConcernRaised,
  FollowUpOverdue,
  FollowUpRecorded,
  messageOf,
  ReturnApproved,
  ReturnClosed,
  ReturnDeparted,
  ReturnHourChanged,
  ReturnRefused,
  ReturnRelated,
  ReturnReopened,
  ReturnRevised,
  ReturnSuspended,
  SupportConfirmed,
  SupportLapsed,
  SupportStandingQuestion,
} from '@safeguard/contracts';
import { newId, Portions } from '@safeguard/platform';
import { until, untilWaitingForLock } from '@safeguard/testing';
import { whileBroken } from '../../../test/broken-case.js';
import { COORDINATOR, EIGHT, facts, OPERATOR, OTHER, PartnerHarness } from '../../../test/harness.js';
import { FreshnessCheckService } from '../confirmation/freshness-check.service.js';
import { ReturnEventService } from '../return-event/return-event.service.js';
import { IntakeFactsService } from '../support-request/intake-facts.service.js';
import type { PartnerView } from '../support-request/offer-view.js';
import { ArrivalService } from './arrival.service.js';
import { RestoreService } from './restore.service.js';

let service: PartnerHarness;
const CASEWORKER = 'casper.caseworker';
const DEPARTED = '2027-03-23T08:00:00.000Z';
const LANDS = '2027-03-23T14:00:00.000Z';

beforeAll(async () => {
  service = await PartnerHarness.start();
  await service.watch(
    ArrivalConfirmed,
    ArrivalMissed,
    FollowUpRecorded,
    FollowUpOverdue,
    ConcernRaised,
    AttentionRaised,
    AttentionCleared,
    SupportConfirmed,
    SupportLapsed,
  );
});
afterAll(() => service.stop());
beforeEach(async () => {
  service.clock.set('2027-03-01T09:00:00.000Z');
  await service.emptyDirectory();
});

const about = (caseRef: string) => (message: { caseRef: string | null }) => message.caseRef === caseRef;
const alarm = (caseRef: string, code: string, severity?: string) =>
  service.expectLeft(
    AttentionRaised,
    (each) => each.caseRef === caseRef && each.code === code && (severity === undefined || each.severity === severity),
  );

/** What the live answer about a related case names. */
const liveAnswer = (caseRef: string) => {
  const question = messageOf(SupportStandingQuestion, { caseRef: newId(), revision: 1, confirmationIds: [], related: [caseRef] });
  return service.app.get(FreshnessCheckService).answer(question);
};
const lastDanger = async (caseRef: string) => (await liveAnswer(caseRef)).dangers?.[0]?.version;

const departed = (caseRef: string, overrides: Partial<ReturnDeparted> = {}) =>
  messageOf<ReturnDeparted>(ReturnDeparted, {
    caseRef,
    revision: 1,
    version: 7,
    authority: 'authority-north',
    destinationCountry: 'MD',
    at: DEPARTED,
    departedAt: DEPARTED,
    scheduledArrivalAt: LANDS,
    outside: false,
    child: false,
    level: 'standard',
    ...overrides,
  });

const said = (caseRef: string, version: number) => ({
  ...{ caseRef, version, revision: 1, authority: 'authority-north', destinationCountry: 'MD' },
  at: service.clock.now().toISOString(),
});

/** A case confirmed by ngo-harbour whose person is on the way. */
async function onTheWay(overrides: Partial<ReturnDeparted> = {}, change: Parameters<typeof facts>[0] = {}): Promise<string> {
  if ((await service.rows('SELECT FROM partner')).length === 0) await service.partner('ngo-harbour');
  service.clock.set('2027-03-01T09:00:00.000Z');
  const message = facts(change);
  const { requestId } = await service.requested(message);
  const [{ services } = { services: [] as string[] }] = await service.rows<{ services: string[] }>(
    'SELECT services FROM offer WHERE case_ref = $1',
    [message.caseRef],
  );
  expect((await service.confirm(COORDINATOR, requestId, { services })).status).toBe(201);
  await service.send(departed(message.caseRef, overrides));
  await until(async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1', [message.caseRef])).length === 1);
  service.clock.set(DEPARTED);
  return message.caseRef;
}

const arrive = (caseRef: string, body: object, user: Parameters<PartnerHarness['call']>[0] = CASEWORKER) =>
  service.call(user, 'post', `/api/returns/${caseRef}/arrival`, body);
const report = (id: string, body: object = {}, user: Parameters<PartnerHarness['call']>[0] = CASEWORKER) =>
  service.call(user, 'post', `/api/follow-ups/${id}/report`, { contact: 'in-person', safety: 'safe', retrafficking: 'none', ...body });
const followUps = async (caseRef: string) =>
  service.rows<{ id: string; month: number; due: string; state: string }>(
    'SELECT follow_up_id AS id, month, due_at::date::text AS due, state FROM follow_up WHERE case_ref = $1 ORDER BY position',
    [caseRef],
  );

test('after a restore, and not after a mere start, a report has a version that no forgotten one can have had', async () => {
  const versionAfterStart = async (): Promise<number> => {
    const caseRef = await onTheWay();
    service.clock.set(LANDS);
    await service.app.get(RestoreService).onModuleInit();
    await arrive(caseRef, { condition: 'concern', at: LANDS });
    const { version } = await service.expectLeft(ArrivalConfirmed, about(caseRef));
    expect(await lastDanger(caseRef)).toBe(version);
    return version;
  };
  expect(await versionAfterStart()).toBe(1);
  await service.db.query(`UPDATE database_copy SET mark = 'another server'`);
  const restored = await versionAfterStart();
  await service.db.query('UPDATE database_copy SET counts_from = 0');
  expect(restored).toBeGreaterThan(1_000_000);
});

test('a liaison, also one whom it employs, says for no partner with an account that she arrived or is well', async () => {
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

test('of those on the way, only who waits for a word of the partner is open', async () => {
  const [caseRef] = [await onTheWay(), await onTheWay()];
  await service.send(messageOf(ReturnHourChanged, { caseRef, authority: 'authority-north', arrivesAt: LANDS, at: DEPARTED }));
  await service.settled();
  expect((await service.call(COORDINATOR, 'get', '/api/support-requests?arriving=true&open=true')).body.items).toMatchObject([{ caseRef }]);
});

const phaseOf = async (caseRef: string) =>
  (await service.rows<{ phase: string }>('SELECT phase FROM support_case WHERE case_ref = $1', [caseRef]))[0]?.phase;
const EVENTS = {
  departed: (caseRef: string, version: number) => departed(caseRef, { version }),
  withdrawn: (caseRef: string, version: number) => messageOf(ReturnClosed, said(caseRef, version)),
  refused: (caseRef: string, version: number) => messageOf(ReturnRefused, said(caseRef, version)),
  open: (caseRef: string, version: number) => messageOf(ReturnReopened, said(caseRef, version)),
  suspended: (caseRef: string, version: number) => messageOf(ReturnSuspended, { ...said(caseRef, version), causes: ['G-08'] }),
  approved: (caseRef: string, version: number) =>
    messageOf(ReturnApproved, { ...said(caseRef, version), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }),
};

test('an intake that has forgotten her departure, and approves again, does not end the wait for her', async () => {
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
] as const)('events %j leave a return %s, in every order', async (events, phase) => {
  const orders = ['012', '021', '102', '120', '201', '210'].map((order) => ({ order, caseRef: newId() }));
  for (const step of events.keys()) {
    for (const { order, caseRef } of orders) await service.send(EVENTS[events[Number(order[step])]!](caseRef, 7 + Number(order[step])));
    await service.settled();
  }
  for (const { order, caseRef } of orders) expect([order, await phaseOf(caseRef)]).toEqual([order, phase]);
});

test('the leading partner confirms the arrival, and the follow-ups of T-11 are planned', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T15:00:00.000Z');
  const answer = await arrive(caseRef, { condition: 'safe', at: '2027-03-23T16:40:00+02:00' });
  expect([answer.status, answer.body.followUps]).toEqual([201, ['2027-04-23', '2027-06-23', '2027-09-23', '2028-03-23']]);
  expect(await service.expectLeft(ArrivalConfirmed, about(caseRef))).toMatchObject({
    version: 1,
    condition: 'safe',
    handoverAccepted: true,
    at: '2027-03-23T14:40:00.000Z',
  });
  service.clock.set('2027-03-25T15:00:00.000Z');
  await service.due();
  await service.settled();
  expect(service.left(AttentionRaised, about(caseRef))).toEqual([]);
});

test.each([
  ['high level', { level: 'high' as const }],
  ['child', { child: true }],
  ['unknown level', { level: null }],
])('T-11: a %s gets the extra follow-ups', async (_, overrides) => {
  const caseRef = await onTheWay(overrides);
  service.clock.set('2027-03-23T15:00:00.000Z');
  const { body } = await arrive(caseRef, { condition: 'safe', at: LANDS });
  expect(body.followUps).toEqual(['2027-03-30', '2027-04-23', '2027-05-23', '2027-06-23', '2027-09-23', '2028-03-23']);
});

test('monitoring declined: the arrival is confirmed, no follow-up is planned', async () => {
  const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS })).body.followUps).toEqual([]);
});

test('monitoring declined: no follow-up is planned either when the departure has overtaken the facts', async () => {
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

test('a partner without an account: its silence reaches the liaison, who records what it tells by telephone', async () => {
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

describe('a shelter without an account beside the partner that leads', () => {
  const [liaison, second] = ['leo.liaison', { sub: 'lena.liaison', organisation: 'operations', roles: ['partner-liaison'] }] as const;
  const told = { saidBy: 'Head of house', channel: 'phone' };
  async function leftFor(hasAccount: boolean): Promise<{ caseRef: string; requestId: string; lead: string; shelter: string }> {
    const [housing, rest] = [['SV-02'], EIGHT.filter((code) => code !== 'SV-02')];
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
  ])('says through the liaison that she is in danger, and a lead that %s is not told', async (_, hasAccount) => {
    const { caseRef, shelter } = await leftFor(hasAccount);
    const say = (body: object) => service.call(liaison, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed', ...body });
    expect((await say({ partnerId: shelter })).body.errors).toMatchObject([{ pointer: '#/told', rule: 'on-behalf' }]);
    expect((await say({ partnerId: newId(), told })).status).toBe(404);
    expect((await say({ partnerId: shelter.toUpperCase(), told })).status).toBe(201);
    const { audience, reasons } = await alarm(caseRef, 'AL-19', 'critical');
    expect(audience.filter(({ role }) => role.startsWith('partner'))).toEqual([
      { role: 'partner-coordinator', organisation: 'ngo-village' },
      { role: 'partner-liaison' },
    ]);
    expect(reasons).toEqual(['not-safe']);
    expect(await service.expectLeft(ConcernRaised, about(caseRef))).toMatchObject({ partnerId: shelter, organisation: 'ngo-village' });
    // Danger is not refused for want of saying whose word it is.
    expect((await say({ told })).status).toBe(201);
  });

  test('is not spoken for once it must let go, nor is a lead that speaks for itself', async () => {
    const { caseRef, lead, shelter } = await leftFor(true);
    const say = (partnerId: string) =>
      service.call(liaison, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed', partnerId, told });
    await service.db.query(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [shelter]);
    expect([(await say(lead)).status, (await say(shelter)).status]).toEqual([404, 404]);
  });

  test('is heard when its word comes after it had to let go, and is told nothing more', async () => {
    const { caseRef, shelter } = await leftFor(false);
    await service.db.query(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [shelter]);
    const said = await service.call(liaison, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed', partnerId: shelter, told });
    expect(said.status).toBe(201);
    expect((await alarm(caseRef, 'AL-19', 'critical')).audience.map(({ role }) => role)).toEqual(['monitor', 'identifier', 'officer']);
    expect(await service.expectLeft(ConcernRaised, about(caseRef))).toMatchObject({
      organisation: 'ngo-village',
      safety: 'harmed',
      harm: true,
    });
  });

  test('is not asked whether she arrived: its word would count as that of whoever was to meet her', async () => {
    const { requestId, lead, shelter } = await leftFor(false);
    const read = async (path: string) => (await service.call(liaison, 'get', `/api/support-requests${path}`)).body;
    expect((await read('?arriving=true')).items).toMatchObject([{ partnerId: lead }]);
    expect(await read(`/${requestId}?partnerId=${shelter}`)).toMatchObject({ hasLeft: true, scheduledArrivalAt: null });
  });
});

test('AL-33: a departure that cannot be read here is a critical alert for the authority until an operator settles it', async () => {
  const message = departed(newId());
  await service.probe.sendEvent(message, { headers: { 'cloudEvents:time': 'yesterday' } });
  expect(await alarm(message.caseRef, 'AL-33', 'critical')).toMatchObject({
    audience: [{ role: 'operator' }, { role: 'officer', organisation: 'authority-north' }],
    reasons: ['reintegration-partner', 'return-departed'],
  });
  const path = '/api/dead-letters/reintegration-partner';
  const { body } = await service.call('otto.operator', 'get', path);
  const [{ deadLetterId }] = body.items as [{ deadLetterId: string }];
  await service.call('otto.operator', 'post', `${path}/${deadLetterId}/discard`, {
    why: 'The authority has told the partner by telephone.',
  });
  await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey.startsWith('AL-33:') && dedupeKey.includes(message.caseRef));
});

test('AL-33: a bar that did not reach her family is told to the authority, although the message names none', async () => {
  const caseRef = await onTheWay();
  const lost = (message: object) => service.probe.sendEvent(message, { exchange: '', key: 'reintegration-partner.dead' });
  await lost(messageOf(ReturnRelated, { caseRef, partnerId: newId(), related: [newId()] }));
  expect((await alarm(caseRef, 'AL-33')).audience).toEqual([{ role: 'operator' }, { role: 'officer', organisation: 'authority-north' }]);
  // What is lost may be the very word that another authority has the case.
  await lost(departed(caseRef, { authority: 'authority-south' }));
  expect((await alarm(caseRef, 'AL-33', 'critical')).audience).toContainEqual({ role: 'officer', organisation: 'authority-south' });
});

test('T-10: a case that cannot be written keeps nobody else from being missed', async () => {
  const [broken, other] = [await onTheWay(), await onTheWay()];
  service.clock.set('2027-03-24T02:00:00.000Z');
  await whileBroken(service, 'arrival', broken, () => service.due());
  await alarm(other, 'AL-17', 'high');
});

test('T-10: silence is high after 12 hours, critical after 24; a late word closes both', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-24T01:59:00.000Z');
  await service.due();
  await service.settled();
  expect(service.left(ArrivalMissed, about(caseRef))).toEqual([]);
  service.clock.set('2027-03-24T02:00:00.000Z');
  await service.due();
  expect(await service.expectLeft(ArrivalMissed, about(caseRef))).toMatchObject({ cause: 'no-answer', version: 1 });
  expect(await alarm(caseRef, 'AL-17', 'high')).toMatchObject({
    audience: [
      { role: 'partner-coordinator', organisation: 'ngo-harbour' },
      { role: 'officer', organisation: 'authority-north' },
      { role: 'monitor' },
    ],
  });
  service.clock.set('2027-03-24T14:00:00.000Z');
  await service.due();
  await service.due();
  const critical = await alarm(caseRef, 'AL-17', 'critical');
  expect((await arrive(caseRef, { condition: 'safe', at: '2027-03-24T13:00:00Z' })).status).toBe(201);
  await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === critical.dedupeKey);
  expect(service.left(ArrivalMissed, about(caseRef))).toHaveLength(1);
});

test('the alarm is for the authority that the case was handed to on the way', async () => {
  const caseRef = await onTheWay();
  await service.send(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2, authority: 'authority-south' }));
  await until(async () => (await service.rows('SELECT FROM support_case WHERE case_ref = $1 AND revision = 2', [caseRef])).length === 1);
  service.clock.set('2027-03-24T02:00:00.000Z');
  await service.due();
  expect((await alarm(caseRef, 'AL-17')).audience).toContainEqual({ role: 'officer', organisation: 'authority-south' });
});

test.each([
  ['the departure comes after the hand-over', ['north', 'south', 'left']],
  ['a diversion does', ['north', 'left', 'south', 'diverted']],
  ['the hand-over is the first of the facts to come', ['left', 'south', 'north']],
  ['facts from before the hand-over come after the departure', ['leftSouth', 'north']],
] as const)('the former authority does not get a case back when %s', async (_, order) => {
  const north = facts();
  const { caseRef } = north;
  const since = { revision: 2, authority: 'authority-south' };
  const messages = {
    north,
    south: messageOf(ReturnRevised, { ...north, ...since }),
    left: departed(caseRef),
    leftSouth: departed(caseRef, since),
    diverted: departed(caseRef, { version: 8 }),
  };
  for (const name of order) {
    await service.send(messages[name]);
    await service.settled();
  }
  service.clock.set('2027-03-24T02:00:00.000Z');
  await service.due();
  expect((await alarm(caseRef, 'AL-17')).authority).toBe('authority-south');
});

test('an authority that takes a case over while the person is missed is told so too', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-25T03:00:00.000Z');
  await service.due();
  const { dedupeKey } = await alarm(caseRef, 'AL-17', 'critical');
  await service.requested(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2, authority: 'authority-south' }));
  await service.due();
  await service.expectLeft(AttentionRaised, (each) => each.dedupeKey === dedupeKey && each.authority === 'authority-south');
});

test('a service that was stopped meanwhile raises the critical one at once', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-26T09:00:00.000Z');
  await service.due();
  await alarm(caseRef, 'AL-17', 'critical');
  expect(await service.rows('SELECT due_at FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([
    { due_at: new Date('2027-04-02T09:00:00Z') },
  ]);
});

test.each([
  ['nobody speaks', [0, 1, 2, 3, 3]],
  ['she was not met', [0, 1, 2, 3, 3]],
  ['she is met after all', [0, 0, 0, 0, 0]],
])('AL-17 calls again every week for ninety days: where %s, %j times', async (what, expected) => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-24T14:00:00.000Z');
  await service.due();
  if (what !== 'nobody speaks') await arrive(caseRef, { condition: what === 'she was not met' ? 'not-met' : 'safe', at: LANDS });
  const calls = [];
  for (const day of ['03-30', '03-31', '04-07', '06-16', '06-23']) {
    service.clock.set(`2027-${day}T14:00:00.000Z`);
    await service.due();
    await service.settled();
    calls.push(service.left(AttentionRaised, (each) => each.dedupeKey === `AL-17:${caseRef}:critical` && each.callsAgain === true).length);
  }
  expect(calls).toEqual(expected);
});

test('nobody came: the alarm does not wait for T-10, and the person may still be found', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T16:00:00.000Z');
  const answer = await arrive(caseRef, { condition: 'not-met', at: '2027-03-23T15:30:00Z' });
  expect([answer.status, answer.body.state]).toEqual([201, 'not-met']);
  expect(await service.expectLeft(ArrivalMissed, about(caseRef))).toMatchObject({ cause: 'not-met' });
  expect(await alarm(caseRef, 'AL-17', 'critical')).toMatchObject({ reasons: ['not-met'] });
  service.clock.set('2027-03-24T14:00:00.000Z');
  await service.due();
  await service.settled();
  expect(service.left(AttentionRaised, about(caseRef)).map(({ reasons }) => reasons)).toEqual([['not-met'], ['T-10']]);
  expect((await arrive(caseRef, { condition: 'concern', at: '2027-03-24T13:00:00Z' })).status).toBe(201);
  expect(await service.expectLeft(ArrivalConfirmed, about(caseRef))).toMatchObject({ condition: 'concern', version: 2 });
  expect(await alarm(caseRef, 'AL-19')).toMatchObject({ severity: 'critical', reasons: ['arrival-concern'] });
});

test('after silence that somebody took on, “she did not come” is an alert of its own; so is a person whom nobody took over', async () => {
  const [missing, refused] = [await onTheWay(), await onTheWay()];
  service.clock.set('2027-03-24T15:00:00.000Z');
  await service.due();
  const silence = await alarm(missing, 'AL-17', 'critical');
  expect((await arrive(missing, { condition: 'not-met', at: '2027-03-24T14:30:00Z' })).status).toBe(201);
  const left = await arrive(refused, { condition: 'safe', at: '2027-03-24T14:30:00Z', handoverAccepted: false });
  await service.expectLeft<ArrivalMissed>(ArrivalMissed, ({ caseRef, cause }) => caseRef === refused && cause === 'handover-refused');
  expect([left.status, left.body.state, left.body.followUps]).toEqual([201, 'not-met', []]);
  await service.settled();
  const [, gone] = service.left(AttentionRaised, about(missing));
  expect(gone).toMatchObject({ severity: 'critical', reasons: ['not-met'] });
  expect(gone?.dedupeKey).not.toBe(silence.dedupeKey);
  expect(service.left(AttentionRaised, about(refused)).at(-1)).toMatchObject({ severity: 'critical', reasons: ['handover-refused'] });
});

test.each([
  ['confirmed', [], {}, ArrivalConfirmed, 4],
  ['not-met', [], { handoverAccepted: false }, ArrivalMissed, 0],
  ['concern-raised', [{ condition: 'safe', at: LANDS }], {}, ConcernRaised, 4],
])('that one of a family is missing is said to officers too: %s', async (state, before, more, message, visits) => {
  const caseRef = await onTheWay();
  service.clock.set(LANDS);
  for (const body of before) await arrive(caseRef, body);
  expect((await arrive(caseRef, { condition: 'safe', somebodyMissing: true, at: LANDS, ...more })).body.state).toBe(state);
  const { reasons, audience } = await alarm(caseRef, 'AL-19', 'critical');
  expect(reasons).toContain('somebody-missing');
  expect(audience).toContainEqual({ role: 'officer', organisation: 'authority-north' });
  expect(await service.expectLeft<{ caseRef: string }>(message, about(caseRef))).toMatchObject({ somebodyMissing: true });
  expect(await followUps(caseRef)).toHaveLength(visits);
});

test('after a refused handover a worry confirms the arrival only where it says that she was taken over', async () => {
  const caseRef = await onTheWay();
  service.clock.set(LANDS);
  const states: unknown[] = [];
  for (const said of [{ handoverAccepted: false }, {}, { condition: 'safe', somebodyMissing: true }, { handoverAccepted: true }])
    states.push((await arrive(caseRef, { condition: 'concern', at: LANDS, ...said })).body.state);
  expect(states).toEqual(['not-met', 'not-met', 'not-met', 'confirmed']);
});

test('whoever meets a child is told that it goes to a guardian', async () => {
  await service.partner('ngo-harbour', { services: [...EIGHT, 'SV-13'] });
  const [adult, child] = [await onTheWay(), await onTheWay({ child: true }, { addedServices: ['SV-13'] })];
  const items = (await service.call(CASEWORKER, 'get', '/api/support-requests')).body.items as PartnerView[];
  expect([adult, child].map((each) => items.find(({ caseRef }) => caseRef === each)?.toGuardian)).toEqual([false, true]);
});

test('trouble at the arrival is told also where nobody took the person over, and each time as news', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T16:00:00.000Z');
  await arrive(caseRef, { condition: 'concern', at: LANDS, handoverAccepted: false });
  const first = await alarm(caseRef, 'AL-19');
  await arrive(caseRef, { condition: 'concern', at: '2027-03-23T15:30:00Z' });
  await service.expectLeft(
    AttentionRaised,
    (each) => each.caseRef === caseRef && each.code === 'AL-19' && each.dedupeKey !== first.dedupeKey,
  );
});

describe('no alarm is lost', () => {
  const stateOf = async (caseRef: string) => {
    await service.settled();
    return (await service.rows<{ state: string }>('SELECT state FROM arrival WHERE case_ref = $1', [caseRef]))[0]?.state;
  };
  async function notMet(): Promise<string> {
    const caseRef = await onTheWay();
    service.clock.set('2027-03-23T15:00:00.000Z');
    await arrive(caseRef, { condition: 'not-met', at: LANDS });
    service.clock.advance({ hours: 1 });
    return caseRef;
  }

  test('to an earlier report that somebody took on: a later one calls again, one of another kind by itself, a retry not', async () => {
    const caseRef = await notMet();
    const at = '2027-03-23T15:30:00Z';
    for (const said of [{ condition: 'not-met' }, { condition: 'not-met' }, { condition: 'safe', handoverAccepted: false }])
      await arrive(caseRef, { ...said, at });
    await arrive(caseRef, { condition: 'safe', at });
    await service.settled();
    const raised = service.left<AttentionRaised>(AttentionRaised, about(caseRef));
    expect(raised.map(({ dedupeKey, callsAgain }) => [dedupeKey.split(':')[2], callsAgain])).toEqual([
      ['not-met', undefined],
      ['not-met', true],
      ['not-met', undefined],
      ['handover-refused', undefined],
    ]);
    for (const { dedupeKey } of raised) await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  });

  test.each([
    ['14:30', 'before', 1],
    ['14:30', 'after', 1],
    ['15:00', 'before', 0],
    ['15:30', 'after', 0],
  ])('to an arrival at %s, where nobody had come by 15:00 and that was heard %s it: %i left', async (hour, heard, left) => {
    const caseRef = await onTheWay();
    service.clock.set('2027-03-23T16:00:00.000Z');
    const missed = ['2027-03-23T15:00:20Z', LANDS].map((at) => ({ condition: 'not-met', at }));
    const met = { condition: 'safe', at: `2027-03-23T${hour}:00Z` };
    for (const report of heard === 'before' ? [...missed, met] : [met, ...missed]) await arrive(caseRef, report);
    expect(await stateOf(caseRef)).toBe('confirmed');
    const standing = service
      .left<AttentionRaised>(AttentionRaised, about(caseRef))
      .filter(({ dedupeKey }) => service.left(AttentionCleared, (each) => each.dedupeKey === dedupeKey).length === 0);
    const audience = expect.arrayContaining([{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }]);
    expect(standing).toMatchObject(Array(left).fill({ code: 'AL-17', severity: 'critical', reasons: ['arrival-contradicted'], audience }));
  });

  test('to an earlier word against the arrival: a later one calls again, a repeated one does not', async () => {
    const caseRef = await onTheWay();
    service.clock.set('2027-03-23T18:00:00.000Z');
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    for (const hour of [15, 15, 17]) await arrive(caseRef, { condition: 'not-met', at: `2027-03-23T${String(hour)}:00:00Z` });
    await service.settled();
    expect(service.left<AttentionRaised>(AttentionRaised, about(caseRef)).filter(({ callsAgain }) => callsAgain)).toHaveLength(1);
  });

  test('to a worry from before the removal on record, which would count as later than the refused handover', async () => {
    const caseRef = await onTheWay({ outside: true });
    await arrive(caseRef, { condition: 'safe', at: DEPARTED, handoverAccepted: false });
    const earlier = { condition: 'concern', at: '2027-03-22T08:00:00Z', handoverAccepted: true };
    expect((await arrive(caseRef, earlier)).body.state).toBe('concern-raised');
  });

  test('to an arrival that is confirmed while she cannot be there yet; a worry is heard at any hour', async () => {
    const [caseRef, removed] = [await onTheWay(), await onTheWay({ outside: true })];
    expect((await arrive(caseRef, { condition: 'safe', at: DEPARTED })).body.type).toBe('/problems/arrival-too-early');
    expect((await arrive(removed, { condition: 'safe', at: DEPARTED })).body.state).toBe('confirmed');
    expect((await arrive(caseRef, { condition: 'concern', at: DEPARTED })).body.state).toBe('not-met');
    await alarm(caseRef, 'AL-19');
    expect(await alarm(caseRef, 'AL-17', 'critical')).toMatchObject({ reasons: ['met-too-early'] });
    expect((await liveAnswer(caseRef)).arrivals).toMatchObject([{ version: 1, confirmed: false }]);
    service.clock.set(LANDS);
    expect((await arrive(caseRef, { condition: 'safe', at: '2027-03-23T13:00:00Z' })).body.state).toBe('confirmed');
    expect([await lastDanger(caseRef), await lastDanger(removed)]).toEqual([1, undefined]);
    const { version, at } = await service.expectLeft(ArrivalConfirmed, about(caseRef));
    expect((await liveAnswer(caseRef)).arrivals).toEqual([{ caseRef, version, confirmed: true, at }]);
  });

  test('to a word of an hour before she was not taken over', async () => {
    const caseRef = await notMet();
    for (const at of ['2027-03-23T15:30:00Z', LANDS]) await arrive(caseRef, { condition: 'safe', at, handoverAccepted: false });
    const at = '2027-03-23T15:15:00Z';
    expect((await arrive(caseRef, { condition: 'not-met', at })).status).toBe(201);
    expect((await arrive(caseRef, { condition: 'safe', at })).status).toBe(422);
    expect((await arrive(caseRef, { condition: 'concern', at })).body.state).toBe('concern-raised');
    expect(await stateOf(caseRef)).toBe('not-met');
    expect((await arrive(caseRef, { condition: 'safe', at: '2027-03-23T15:45:00Z' })).body.state).toBe('confirmed');
  });

  test('to the file where a worried partner did not take her over', async () => {
    const caseRef = await onTheWay();
    service.clock.set(LANDS);
    await arrive(caseRef, { condition: 'concern', at: LANDS, handoverAccepted: false });
    expect(await service.expectLeft(ArrivalMissed, about(caseRef))).toMatchObject({ condition: 'concern' });
  });

  test('to a diversion by which she should have been there when nobody met her', async () => {
    const caseRef = await notMet();
    await service.send(departed(caseRef, { ...said(caseRef, 8), scheduledArrivalAt: '2027-03-23T14:30:00.000Z' }));
    expect(await stateOf(caseRef)).toBe('not-met');
  });

  test('to a clock that is ahead when she is met after a call-off', async () => {
    const caseRef = await notMet();
    await service.send(messageOf(ReturnClosed, said(caseRef, 8)));
    expect(await stateOf(caseRef)).toBe('called-off');
    expect((await arrive(caseRef, { condition: 'safe', at: '2027-03-23T18:00:00Z' })).status).toBe(201);
    await alarm(caseRef, 'AL-16');
  });

  test('to a death that was recorded by mistake', async () => {
    const caseRef = await notMet();
    await service.send(messageOf(ReturnClosed, said(caseRef, 8)));
    expect(await stateOf(caseRef)).toBe('called-off');
    service.clock.advance({ hours: 1 });
    await service.send(departed(caseRef, said(caseRef, 9)));
    expect(await stateOf(caseRef)).toBe('not-met');
    expect(service.left<AttentionRaised>(AttentionRaised, about(caseRef)).filter(({ code }) => code === 'AL-17')).toHaveLength(2);
    await service.send(messageOf(ReturnClosed, said(caseRef, 10)));
    expect(await stateOf(caseRef)).toBe('called-off');
    await service.send(departed(caseRef, said(caseRef, 11)));
    expect(await stateOf(caseRef)).toBe('not-met');
    expect((await liveAnswer(caseRef)).arrivals).toMatchObject([{ version: 1, confirmed: false }]);
  });

  test.each(['safe', 'concern'])('where the authority says that she never left, and the partner has met her: %s', async (condition) => {
    const caseRef = await notMet();
    const requests = async (): Promise<unknown> =>
      (await service.call(COORDINATOR, 'get', `/api/support-requests?caseRef=${caseRef}`)).body.items;
    expect(await requests()).not.toMatchObject([{ arrivalCalledOff: true }]);
    await service.send(messageOf(ReturnReopened, said(caseRef, 8)));
    expect(await stateOf(caseRef)).toBe('called-off');
    const key = { 'idempotency-key': newId() };
    const say = () => service.call(CASEWORKER, 'post', `/api/returns/${caseRef}/arrival`, { condition, at: LANDS }, key);
    const answers = [await say(), await say()];
    expect(await lastDanger(caseRef)).toBe(2);
    for (const answer of answers) expect(answer).toMatchObject({ status: 201, body: { state: 'called-off', followUps: [] } });
    const { reasons, audience, authority } = await alarm(caseRef, 'AL-16', 'critical');
    expect(reasons).toEqual(['arrived-without-departure']);
    expect(audience).toContainEqual({ role: 'officer', organisation: authority });
    expect(await requests()).toMatchObject([{ arrivalCalledOff: true }]);
    const told = await service.expectLeft<ArrivalMissed>(
      ArrivalMissed,
      (each) => each.caseRef === caseRef && each.cause === 'met-unawaited',
    );
    expect([told.version, told.condition ?? 'safe']).toEqual([2, condition]);
    if (condition === 'concern') await alarm(caseRef, 'AL-19');
  });

  test('to a colleague who has confirmed the arrival, or to a later journey: the worry is a concern', async () => {
    const caseRef = await onTheWay();
    service.clock.set(LANDS);
    const heard = { status: 201, body: { state: 'concern-raised' } };
    expect(await arrive(caseRef, { condition: 'safe', handoverAccepted: false, at: '2027-03-20T14:00:00Z' })).toMatchObject(heard);
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    expect(await arrive(caseRef, { condition: 'concern', at: LANDS })).toMatchObject(heard);
    expect((await arrive(caseRef, { condition: 'concern', at: LANDS }, OTHER)).status).toBe(404);
    expect(await lastDanger(caseRef)).toBe(3);
    await alarm(caseRef, 'AL-19', 'critical');
  });

  test.each([
    ['a phone whose clock is ahead', false, '2027-03-23T16:00:00Z'],
    ['a removal that is dated when it became known', true, '2027-03-22T14:00:00Z'],
  ])('to %s', async (_, outside, at) => {
    const caseRef = await onTheWay({ outside });
    service.clock.set(LANDS);
    expect((await arrive(caseRef, { condition: 'safe', at })).status).toBe(422);
    expect((await arrive(caseRef, { condition: 'not-met', at })).body).toMatchObject({ state: 'not-met', at: LANDS });
    await alarm(caseRef, 'AL-17', 'critical');
  });

  test('where nobody recorded her departure: from the first day of travel, whoever promised may say that she is in danger', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    await service.confirm(COORDINATOR, (await service.requested(message)).requestId);
    const say = async (user: typeof COORDINATOR) =>
      (await service.call(user, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed' })).status;
    expect(await say(COORDINATOR)).toBe(404);
    service.clock.set(LANDS);
    expect([await say(OTHER), await stateOf(caseRef), await say(COORDINATOR)]).toEqual([404, undefined, 201]);
    await alarm(caseRef, 'AL-19', 'critical');
    await service.send(departed(caseRef));
    expect(await stateOf(caseRef)).toBe('expected');
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    expect(await service.expectLeft(ArrivalConfirmed, about(caseRef))).toMatchObject({ version: 2 });
    expect(await lastDanger(caseRef)).toBe(1);
  });
});

describe('the partner of an earlier plan is not told her new country', () => {
  const elsewhere = (caseRef: string) =>
    service.requested(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2, destinationCountry: 'AL', destinationRegion: null }));
  const toHarbour = expect.arrayContaining([{ role: 'partner-coordinator', organisation: 'ngo-harbour' }]);

  test.each([false, true])('by its own concern, which is heard (she has left: %s)', async (hasLeft) => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    await service.confirm(COORDINATOR, (await service.requested(message)).requestId);
    await elsewhere(caseRef);
    if (hasLeft) await service.send(departed(caseRef, { revision: 2, destinationCountry: 'AL' }));
    await service.settled();
    service.clock.set(LANDS);
    expect((await service.call(COORDINATOR, 'post', `/api/returns/${caseRef}/concern`, { safety: 'harmed' })).status).toBe(201);
    expect(await alarm(caseRef, 'AL-19', 'critical')).toMatchObject({ country: null, audience: toHarbour });
  });

  test('by the alarm that its promise is lost', async () => {
    const caseRef = await onTheWay();
    await elsewhere(caseRef);
    expect(await alarm(caseRef, 'AL-10')).toMatchObject({ country: null, audience: toHarbour });
  });
});

test('who is diverted to the sixth day is missed after that hour, and needs a reception until then', async () => {
  const caseRef = await onTheWay({ scheduledArrivalAt: '2027-03-28T14:00:00.000Z' });
  await service.partner('ngo-lighthouse');
  service.clock.set('2027-03-28T13:00:00.000Z');
  await service.due();
  expect(await service.rows('SELECT state FROM arrival')).toEqual([{ state: 'expected' }]);
  const [request] = await service.rows<{ id: string }>('SELECT support_request_id AS id FROM support_request');
  await service.call(COORDINATOR, 'post', `/api/support-requests/${request?.id}/withdrawal`, { reason: 'capacity' });
  expect(await service.rows(`SELECT FROM offer WHERE organisation = 'ngo-lighthouse' AND 'SV-01' = ANY (services)`)).toHaveLength(1);
  expect((await alarm(caseRef, 'AL-10', 'critical')).reasons).toContain('SV-01');
  service.clock.set('2027-03-29T03:00:00.000Z');
  await service.due();
  await alarm(caseRef, 'AL-17', 'high');
});

test('an arrival that is scheduled years ahead by mistake is awaited as if it were six days', async () => {
  const caseRef = await onTheWay({ scheduledArrivalAt: '2036-03-23T14:00:00.000Z' });
  service.clock.set('2027-03-30T08:00:00.000Z');
  await service.due();
  await alarm(caseRef, 'AL-17', 'critical');
});

test('turned back or aborted: nobody is awaited any more, until a new departure', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-24T03:00:00.000Z');
  await service.due();
  const first = await alarm(caseRef, 'AL-17', 'high');
  await service.send(
    messageOf(ReturnReopened, {
      caseRef,
      revision: 1,
      version: 8,
      authority: 'authority-north',
      destinationCountry: 'MD',
      at: '2027-03-24T03:00:00.000Z',
    }),
  );
  await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === first.dedupeKey);
  expect((await arrive(caseRef, { condition: 'not-met', at: '2027-03-24T02:00:00Z' })).body.type).toBe('/problems/arrival-called-off');
  await service.send(departed(caseRef, { version: 9, departedAt: '2027-03-25T08:00:00.000Z', scheduledArrivalAt: null }));
  await until(
    async () =>
      (await service.rows<{ state: string }>('SELECT state FROM arrival WHERE case_ref = $1', [caseRef]))[0]?.state === 'expected',
  );
  service.clock.set('2027-03-25T12:00:00.000Z');
  expect((await arrive(caseRef, { condition: 'safe', at: '2027-03-25T11:00:00Z' })).status).toBe(201);
});

test('departed outside clearance without a leading partner: nobody can confirm, and the alarm says so', async () => {
  const message = facts();
  await service.send(departed(message.caseRef, { outside: true }));
  await until(async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1', [message.caseRef])).length === 1);
  service.clock.set('2027-03-24T03:00:00.000Z');
  await service.due();
  expect(await alarm(message.caseRef, 'AL-17', 'high')).toMatchObject({ reasons: ['no-lead-partner'] });
});

test('removed although the return was refused: somebody is asked to meet the person after all', async () => {
  await service.partner('ngo-harbour');
  service.clock.set('2027-03-01T09:00:00.000Z');
  const message = facts();
  await service.requested(message);
  const { caseRef } = message;
  const at = '2027-03-02T09:00:00.000Z';
  await service.send(
    messageOf(ReturnRefused, { caseRef, revision: 1, version: 5, authority: 'authority-north', destinationCountry: 'MD', at, reasons: [] } as never), // prettier-ignore
  );
  const offers = () => service.rows<{ state: string }>('SELECT state FROM offer WHERE case_ref = $1', [caseRef]);
  await until(async () => ((await offers()).every(({ state }) => state === 'released') ? true : undefined));
  await service.send(departed(caseRef, { outside: true, departedAt: at }));
  await until(async () => ((await offers()).some(({ state }) => state === 'open') ? true : undefined));
});

test('a partner that does not lead knows that the person has left, also after the arrival: danger is a concern from then on', async () => {
  await service.partner('ngo-harbour', { services: EIGHT.filter((code) => code !== 'SV-16') });
  await service.partner('ngo-lighthouse', { services: ['SV-16'] });
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId, { services: EIGHT.filter((code) => code !== 'SV-16') });
  expect((await service.confirm(OTHER, requestId, { services: ['SV-16'] })).status).toBe(201);
  const hasLeft = async () => (await service.call(OTHER, 'get', `/api/support-requests/${requestId}`)).body.hasLeft as boolean;
  expect(await hasLeft()).toBe(false);
  await service.send(departed(message.caseRef));
  await until(hasLeft);
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(message.caseRef, { condition: 'safe', at: LANDS })).status).toBe(201);
  expect(await hasLeft()).toBe(true);
});

const NOWHERE = { destinationCountry: null, destinationRegion: null };

describe.each([
  ['days', { travelWindow: null }],
  ['country', NOWHERE],
])('%s made unknown after a cleared departure', (_, change) => {
  const revise = (caseRef: string) => service.requested(messageOf(ReturnRevised, { ...facts(change), caseRef, revision: 2 }));
  async function saysYes(user: typeof COORDINATOR): Promise<number> {
    const [asked] = (await service.call(user, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
    expect(asked).toBeDefined();
    const days = { coversFrom: asked!.plannedWeeks?.from, coversTo: asked!.plannedWeeks?.to };
    return (await service.confirm(user, asked!.supportRequestId, days)).status;
  }

  test('her partner stays, and another can take over', async () => {
    const caseRef = await onTheWay();
    await service.partner('ngo-lighthouse');
    const { requestId } = await revise(caseRef);
    const withdrawn = await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'funding' });
    expect(withdrawn.status).toBeLessThan(300);
    expect(await saysYes(OTHER)).toBe(201);
  });

  test('partners are asked anew where that overtakes the departure', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    await service.confirm(COORDINATOR, (await service.requested(message)).requestId);
    service.clock.set(DEPARTED);
    await revise(message.caseRef);
    await service.send(departed(message.caseRef));
    await service.settled();
    expect(await saysYes(COORDINATOR)).toBe(201);
  });
});

describe('removed outside clearance', () => {
  const REMOVED = '2027-06-10T08:00:00.000Z';
  const removal = (caseRef: string) => departed(caseRef, { outside: true, departedAt: REMOVED, at: REMOVED, scheduledArrivalAt: null });
  const openFor = async (user: typeof COORDINATOR) =>
    ((await service.call(user, 'get', '/api/support-requests?open=true')).body.items as PartnerView[])[0];

  /** Says yes to what it is shown, meets the person, and has visits to make. */
  async function takesOver(user: typeof COORDINATOR, caseRef: string, week: string): Promise<void> {
    const asked = await until(() => openFor(user));
    const services = asked.services.map(({ code }) => code);
    expect([services.length, asked.plannedWeeks?.from]).toEqual([8, week]);
    const days = { coversFrom: asked.plannedWeeks?.from, coversTo: asked.plannedWeeks?.to };
    expect((await service.confirm(user, asked.supportRequestId, { services, ...days })).status).toBe(201);
    const met = await arrive(caseRef, { condition: 'safe', at: service.clock.now().toISOString() }, user);
    expect([met.status, met.body.followUps?.length]).toEqual([201, 4]);
  }

  test.each([
    ['months after the planned days', {}],
    ['months before them', { travelWindow: { earliest: '2027-09-20', latest: '2027-09-22' } }],
    ['without any', { travelWindow: null }],
  ])('%s: partners are asked for everything, for the day on which it happened', async (_, change) => {
    await service.partner('ngo-harbour');
    const message = facts(change);
    const { caseRef } = message;
    await service.requested(message);
    await service.send(messageOf(ReturnRefused, said(caseRef, 5)));
    await service.settled();
    service.clock.set(REMOVED);
    await service.send(removal(caseRef));
    await takesOver(COORDINATOR, caseRef, '2027-06-07');
  });

  test.each([
    ['is held from that day', 5, '2027-03-02'],
    ['that is not free then is lost, and the authority is told', 0, undefined],
  ])('before the days that were promised: a place %s', async (_, free, heldFrom) => {
    const { partnerId, serviceIds } = await service.partner('ngo-harbour');
    const message = facts();
    await service.confirm(COORDINATOR, (await service.requested(message)).requestId);
    const days = { free, from: '2027-03-03', to: '2027-03-04' };
    expect(
      (await service.call(COORDINATOR, 'post', `/api/partners/${partnerId}/services/${serviceIds['SV-05'] ?? ''}/free-places`, days))
        .status,
    ).toBe(200);
    const at = '2027-03-02T08:00:00.000Z';
    service.clock.set(at);
    await service.send(departed(message.caseRef, { outside: true, departedAt: at, at, scheduledArrivalAt: null }));
    await service.settled();
    const held = await service.rows<{ day: string }>(
      `SELECT held_from::text AS day FROM reservation WHERE code = 'SV-05' AND NOT released`,
    );
    expect(held[0]?.day).toBe(heldFrom);
    expect(service.left<AttentionRaised>(AttentionRaised, about(message.caseRef)).some(({ code }) => code === 'AL-10')).toBe(free === 0);
  });

  test('where nobody is suitable the authority is told, and whoever comes later is asked; in whatever order facts and removal come', async () => {
    service.clock.set(REMOVED);
    const message = facts({ travelWindow: null });
    await service.send(removal(message.caseRef));
    await service.settled();
    await service.requested(message);
    expect(await service.rows('SELECT authority, country FROM destination_without_partner')).toEqual([
      { authority: 'authority-north', country: 'MD' },
    ]);
    await service.partner('ngo-harbour');
    await service.due();
    await takesOver(COORDINATOR, message.caseRef, '2027-06-07');
  });

  test('to a country that is named later: alarms and visits are of that country', async () => {
    await service.partner('ngo-harbour');
    const message = facts(NOWHERE);
    const { caseRef } = message;
    await service.requested(message);
    service.clock.set(REMOVED);
    await service.send(departed(caseRef, { outside: true, departedAt: REMOVED, scheduledArrivalAt: null, destinationCountry: null }));
    await service.settled();
    await service.requested(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2 }));
    await takesOver(COORDINATOR, caseRef, '2027-06-07');
    await service.requested(messageOf(ReturnRevised, { ...facts(NOWHERE), caseRef, revision: 3, destinationCountry: 'AL' }));
    expect(await service.rows('SELECT country FROM arrival UNION SELECT country FROM follow_up')).toEqual([{ country: 'MD' }]);
  });

  test('on a planned day: who was silent is asked anew', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    await service.requested(message);
    service.clock.set(DEPARTED);
    await service.due();
    expect(await service.rows('SELECT state FROM offer')).toEqual([{ state: 'silent' }]);
    await service.send(departed(message.caseRef, { outside: true }));
    await service.settled();
    expect(await service.rows('SELECT state, offered_at FROM offer')).toEqual([{ state: 'open', offered_at: new Date(DEPARTED) }]);
  });

  test('who had no room on the planned days is asked for the real one', async () => {
    await service.partner('ngo-harbour');
    const message = facts({ travelWindow: { earliest: '2027-09-20', latest: '2027-09-22' } });
    const { requestId } = await service.requested(message);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/decline`, { reason: 'capacity' });
    service.clock.set(REMOVED);
    await service.send(removal(message.caseRef));
    await takesOver(COORDINATOR, message.caseRef, '2027-06-07');
  });

  test('a promise that was moved and that nobody speaks for lapses all the same, and others are asked', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    expect((await service.confirm(COORDINATOR, (await service.requested(message)).requestId)).status).toBe(201);
    const travelWindow = { earliest: '2027-04-12', latest: '2027-04-14' };
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    await service.partner('ngo-lighthouse');
    service.clock.set('2027-03-02T09:00:00.000Z');
    await service.send(departed(caseRef, { outside: true, departedAt: '2027-03-02T08:00:00.000Z', scheduledArrivalAt: null }));
    await service.settled();
    service.clock.set('2027-03-10T09:00:00.000Z');
    await service.due();
    expect(await service.rows('SELECT state FROM confirmation WHERE case_ref = $1', [caseRef])).toEqual([{ state: 'lapsed' }]);
    expect(await openFor(OTHER)).toMatchObject({ plannedWeeks: { from: '2027-03-08' } });
    // The partner alone was asked for its word: its silence goes up in this authority, and in no other.
    expect(await alarm(caseRef, 'AL-09')).toMatchObject({ reasons: ['moved'], authority: 'authority-north' });
  });
});

test('a diversion closes the alarms of the earlier hour, so that the next silence is news', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-24T15:00:00.000Z');
  await service.due();
  const { dedupeKey } = await alarm(caseRef, 'AL-17', 'critical');
  await service.send(departed(caseRef, { version: 8, scheduledArrivalAt: '2027-03-24T20:00:00.000Z' }));
  await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  service.clock.set('2027-03-25T21:00:00.000Z');
  await service.due();
  await service.expectLeft(AttentionRaised, (each) => each.dedupeKey === dedupeKey && each.at === '2027-03-25T21:00:00.000Z');
});

test.each([
  ['before it, and heard of late, leaves', '2027-03-23T15:00:00.000Z', 'not-met'],
  ['after it ends', '2027-03-23T16:30:00.000Z', 'expected'],
])('“she was not met”: a diversion that was recorded %s the alarm; T-10 counts from the new hour', async (_, at, state) => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T16:00:00.000Z');
  await arrive(caseRef, { condition: 'not-met', at: LANDS });
  const { dedupeKey } = await alarm(caseRef, 'AL-17', 'critical');
  service.clock.set('2027-03-23T17:00:00.000Z');
  await service.send(departed(caseRef, { version: 8, at, scheduledArrivalAt: '2027-03-23T17:30:00.000Z' }));
  await service.settled();
  expect(await service.rows('SELECT state, due_at FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([
    { state, due_at: new Date(state === 'not-met' ? '2027-03-24T17:30:00Z' : '2027-03-24T05:30:00Z') },
  ]);
  expect(service.left(AttentionCleared, (each) => each.dedupeKey === dedupeKey)).toHaveLength(state === 'not-met' ? 0 : 1);
});

test.each([
  ['in the future', { at: '2027-03-24T09:00:00Z' }, 422],
  ['before the departure', { at: '2027-03-23T07:00:00Z' }, 422],
  ['without an offset', { at: '2027-03-23T14:00:00' }, 422],
  ['on a day that does not exist', { at: '2027-02-30T14:00:00Z' }, 422],
  ['in a condition nobody knows', { condition: 'fine' }, 422],
  ['with fields nobody knows', { name: 'a name' }, 422],
])('an arrival %s is refused and changes nothing', async (_, body, status) => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS, ...body })).status).toBe(status);
  expect(await service.rows('SELECT state FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([{ state: 'expected' }]);
});

test('only the leading partner confirms, once, and only who travels', async () => {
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
  expect(service.left(ArrivalConfirmed, about(caseRef))).toHaveLength(1);
  expect(await followUps(caseRef)).toHaveLength(4);
});

test('"not safe" can be said at any time, and every time it is a critical alert', async () => {
  const caseRef = await onTheWay();
  const say = (user: Parameters<PartnerHarness['call']>[0], body: object) =>
    service.call(user, 'post', `/api/returns/${caseRef}/concern`, body);
  expect((await say(OTHER, { safety: 'threatened' })).status).toBe(404);
  expect((await say(CASEWORKER, { safety: 'safe' })).status).toBe(422);
  expect((await say(CASEWORKER, { safety: 'threatened' })).status).toBe(201);
  expect((await say(CASEWORKER, { safety: 'contacted-by-traffickers', retrafficking: 'suspected' })).status).toBe(201);
  expect(await alarm(caseRef, 'AL-19', 'critical')).toMatchObject({ reasons: ['not-safe'] });
  await service.settled();
  expect(service.left(AttentionRaised, about(caseRef))).toHaveLength(2);
});

test('whoever runs the shelter says that she is in danger, although another partner leads, who is not told', async () => {
  const caseRef = await onTheWay();
  await service.partner('ngo-lighthouse');
  await service.db.query(
    `INSERT INTO confirmation (SELECT (jsonb_populate_record(c, jsonb_build_object('confirmation_id', gen_random_uuid(), 'partner_id', p.partner_id, 'organisation', p.organisation, 'lead', false))).*
     FROM confirmation c, partner p WHERE c.case_ref = $1 AND p.organisation = 'ngo-lighthouse')`,
    [caseRef],
  );
  const said = await service.call(OTHER, 'post', `/api/returns/${caseRef}/concern`, { safety: 'contacted-by-traffickers' });
  expect(said.status).toBe(201);
  expect((await alarm(caseRef, 'AL-19', 'critical')).audience).toEqual([
    { role: 'partner-coordinator', organisation: 'ngo-lighthouse' },
    { role: 'monitor' },
    { role: 'identifier' },
    { role: 'officer', organisation: 'authority-north' },
  ]);
  await service.emptyDirectory();
});

describe('follow-ups', () => {
  const arrived = async (): Promise<string> => {
    const caseRef = await onTheWay();
    service.clock.set('2027-03-23T15:00:00.000Z');
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    service.clock.set('2027-04-24T09:00:00.000Z');
    return caseRef;
  };

  test('that all is well in the first week is not the visit of the first month', async () => {
    const [first] = await followUps(await arrived());
    const { reportableFrom } = (await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items[0];
    expect(reportableFrom).toMatch(/^2027-04-13/);
    service.clock.set('2027-03-28T09:00:00.000Z');
    expect((await report(first?.id ?? '')).body).toMatchObject({ type: '/problems/not-yet-due', reportableFrom });
    service.clock.set(reportableFrom);
    expect((await report(first?.id ?? '')).status).toBe(201);
  });

  test('are listed for their partner only, and reported one by one to the last', async () => {
    const caseRef = await arrived();
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups?limit=3')).body.items).toMatchObject([
      { caseRef, month: 1, services: expect.arrayContaining(['SV-01', 'SV-23']) as unknown },
      { month: 3 },
      { month: 6 },
    ]);
    expect((await service.call(OTHER, 'get', '/api/follow-ups')).body.items).toEqual([]);
    const plan = await followUps(caseRef);
    expect((await report(plan[0]?.id ?? '', {}, OTHER)).status).toBe(404);
    const full = { housing: 'stable', services: [{ service: 'SV-05', delivered: 'yes' }], rating: 4, wish: 'go-on', action: 'none' };
    expect((await report(plan[3]?.id ?? '', full)).body.type).toBe('/problems/not-yet-due');
    expect((await report(plan[3]?.id ?? '', { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' })).body.type).toBe(
      '/problems/not-yet-due',
    );
    for (const [index, each] of plan.entries()) {
      service.clock.advance({ days: [0, 70, 90, 180][index] ?? 0 });
      expect((await report(each.id, full)).body).toMatchObject({ adverse: false, last: index === 3, stopped: false });
    }
    expect((await report(plan[0]?.id ?? '')).body.type).toBe('/problems/already-reported');
    await until(() => service.left(FollowUpRecorded, about(caseRef)).length === 4);
    expect(
      service
        .left<FollowUpRecorded>(FollowUpRecorded, about(caseRef))
        .map(({ month, version }) => [month, version])
        .sort(),
    ).toEqual([
      [1, 2],
      [12, 5],
      [3, 3],
      [6, 4],
    ]);
  });

  test.each([
    ['threatened', { safety: 'threatened' }],
    ['of unknown safety', { safety: 'unknown' }],
    ['with signs of re-trafficking', { retrafficking: 'suspected' }],
    ['of whom nobody could say whether they are exploited again', { retrafficking: 'unknown' }],
  ])('AL-19 at once for somebody %s', async (_, body) => {
    const caseRef = await arrived();
    const [first] = await followUps(caseRef);
    expect((await report(first?.id ?? '', body)).body.adverse).toBe(true);
    expect(await alarm(caseRef, 'AL-19')).toMatchObject({
      severity: 'critical',
      audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }, { role: 'monitor' }, { role: 'identifier' }],
    });
    expect(await service.expectLeft(FollowUpRecorded, about(caseRef))).toMatchObject({
      adverse: true,
      harm: !Object.values(body).includes('unknown'),
      ...body,
    });
  });

  test.each([
    [{ action: 'case-conference' }, ['AL-45']],
    [{ action: 'more-support', safety: 'threatened' }, ['AL-19', 'AL-45']],
    [{ action: 'none' }, []],
  ])('what a partner asks for is told to the officer: %j raises %j', async (body, codes) => {
    const caseRef = await arrived();
    expect((await report((await followUps(caseRef))[0]?.id ?? '', body)).status).toBe(201);
    await service.settled();
    const raised = service.left<AttentionRaised>(AttentionRaised, about(caseRef));
    expect(raised.map(({ code }) => code).sort()).toEqual(codes);
    const audience = [{ role: 'officer', organisation: 'authority-north' }];
    for (const each of raised.filter(({ code }) => code === 'AL-45'))
      expect(each).toMatchObject({ severity: 'warning', reasons: [body.action], audience });
  });

  test('a move to a protected place is danger, also after the last visit; a case conference goes on file', async () => {
    const [moved, discussed] = [await arrived(), await arrived()];
    await report((await followUps(discussed))[0]?.id ?? '', { action: 'case-conference' });
    expect(await service.expectLeft(FollowUpRecorded, about(discussed))).toMatchObject({ adverse: false, action: 'case-conference' });
    const [id, action] = [(await followUps(moved))[0]?.id ?? '', 'protection-transfer'];
    await report(id, { action, wish: 'stop' });
    expect(await service.expectLeft(FollowUpRecorded, about(moved))).toMatchObject({ adverse: true, harm: false, action });
    await alarm(moved, 'AL-19');
    await report(id, { action });
    expect(await service.expectLeft(ConcernRaised, about(moved))).toMatchObject({ retrafficking: 'none', action });
  });

  test('that she was taken is heard on any visit, also from others than herself', async () => {
    const caseRef = await arrived();
    const taken = { contact: 'not-reached', safety: 'unknown', retrafficking: 'suspected' };
    expect((await report((await followUps(caseRef))[3]?.id ?? '', taken)).body.adverse).toBe(true);
    await alarm(caseRef, 'AL-19');
    expect(await service.expectLeft(FollowUpRecorded, about(caseRef))).toMatchObject({ notReached: true, signsOfDanger: true, harm: true });
  });

  test('danger that is told before its time uses up no visit: she is still seen, and missed', async () => {
    const caseRef = await arrived();
    const plan = await followUps(caseRef);
    service.clock.set('2027-03-25T09:00:00.000Z');
    for (const safety of ['threatened', 'harmed'])
      expect((await report(plan[0]?.id ?? '', { safety })).body).toMatchObject({ adverse: true, last: false });
    expect((await followUps(caseRef)).filter(({ state }) => state === 'planned')).toEqual(plan);
    service.clock.set('2027-05-03T14:00:00.000Z');
    await service.due();
    await alarm(caseRef, 'AL-18');
    const alarms = service.left<AttentionRaised>(AttentionRaised, (each) => each.caseRef === caseRef && each.code === 'AL-19');
    expect(new Set(alarms.map(({ dedupeKey }) => dedupeKey)).size).toBe(2);
    expect(await lastDanger(caseRef)).toBe(3);
  });

  const twoMissed = async (caseRef: string) => {
    await service.settled();
    return service.left<AttentionRaised>(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('two-missed'));
  };

  test('an extra visit at which nobody was reached is missed in its turn, with the one before it and the one after', async () => {
    const [seen, unseen] = [await arrived(), await arrived()];
    await report((await followUps(seen))[0]?.id ?? '');
    service.clock.set('2027-05-04T09:00:00.000Z');
    await service.due();
    const taken = { contact: 'not-reached', safety: 'unknown', retrafficking: 'suspected' };
    for (const caseRef of [seen, unseen]) await report((await followUps(caseRef))[1]?.id ?? '', taken);
    expect([(await twoMissed(seen)).length, (await twoMissed(unseen)).length]).toEqual([0, 1]);
    expect([seen, unseen].map((each) => service.left<FollowUpRecorded>(FollowUpRecorded, about(each)).at(-1)?.secondInARow)).toEqual([
      false,
      true,
    ]);
    service.clock.set('2027-07-04T14:00:00.000Z');
    await service.due();
    expect(await twoMissed(seen)).toHaveLength(1);
  });

  const isCleared = async ({ dedupeKey }: AttentionRaised) => {
    await service.settled();
    return service.left<AttentionCleared>(AttentionCleared, (each) => each.dedupeKey === dedupeKey).length > 0;
  };

  test.each(['overdue', 'not reached'])('a late "safe" for the seventh day, %s, ends no later silence; finding her does', async (was) => {
    const caseRef = await onTheWay({ level: 'high' });
    service.clock.set('2027-03-30T15:00:00.000Z');
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    const [week, ...months] = (await followUps(caseRef)).map(({ id }) => id);
    const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
    if (was === 'not reached') await report(week!, silence);
    service.clock.set('2027-05-21T09:00:00.000Z');
    await service.due();
    await report(months[1]!, silence);
    const alarms = await twoMissed(caseRef);
    service.clock.advance({ days: 1 });
    expect((await report(week!)).status).toBe(201);
    expect(await Promise.all(alarms.map(isCleared))).toEqual([false, false]);
    expect((await report(months[1]!)).status).toBe(201);
    expect(await Promise.all(alarms.map(isCleared))).toEqual([true, true]);
  });

  test.each([
    ['is listed', false],
    ['was another partner’s', true],
    ['has left the list', true],
    ['lies before an extra one', true],
  ])('where the twelfth month %s, a late "safe" ends every silence: %s', async (twelfth, endsAll) => {
    const caseRef = await arrived();
    const ids = (await followUps(caseRef)).map(({ id }) => id);
    const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
    const isExtra = twelfth === 'lies before an extra one';
    await report(ids[0]!);
    service.clock.set('2028-03-25T09:00:00.000Z');
    await service.due();
    await (isExtra ? report(ids[0]!, { ...silence, retrafficking: 'suspected' }) : report(ids[3]!, silence));
    if (twelfth === 'was another partner’s')
      await service.db.query('UPDATE follow_up SET organisation = NULL WHERE follow_up_id = $1', [ids[3]]);
    service.clock.advance({ days: twelfth === 'has left the list' ? 91 : 1 });
    const alarms = await twoMissed(caseRef);
    expect((await report(ids[isExtra ? 3 : 2]!)).status).toBe(201);
    expect(await Promise.all(alarms.map(isCleared))).toEqual([true, endsAll]);
  });

  describe('a report that says when she was reached', () => {
    const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
    const refusal = (rule: string) => [{ pointer: '#/happenedAt', rule }];

    test('does not find her by a contact from before a colleague missed her, although its danger is heard', async () => {
      const caseRef = await arrived();
      const ids = (await followUps(caseRef)).map(({ id }) => id);
      service.clock.set('2027-06-23T09:00:30.000Z');
      for (const id of ids.slice(0, 2)) await report(id, silence);
      const [missed] = await twoMissed(caseRef);
      service.clock.advance({ days: 1 });
      const happenedAt = '2027-06-20T09:00:00Z';
      expect((await report(ids[1]!, { happenedAt })).body.errors).toMatchObject(refusal('contact-too-old'));
      expect((await report(ids[1]!, { happenedAt, safety: 'threatened' })).body).toMatchObject({ adverse: true });
      expect(await isCleared(missed!)).toBe(false);
      expect((await report(ids[1]!, { happenedAt: '2027-06-23T09:00:00Z' })).status).toBe(201);
      expect(await isCleared(missed!)).toBe(true);
    });

    test('of an earlier threat leaves the seventh day open, to say that she was found', async () => {
      const caseRef = await onTheWay({ level: 'high' });
      service.clock.set('2027-04-04T15:00:00.000Z');
      await arrive(caseRef, { condition: 'safe', at: LANDS });
      const week = (await followUps(caseRef))[0]!.id;
      await report(week, silence);
      await report(week, { safety: 'threatened', happenedAt: '2027-04-02T09:00:00Z' });
      expect((await report(week)).status).toBe(201);
    });

    test('leaves the last visit open until she is reached after every silence on record', async () => {
      const caseRef = await arrived();
      const ids = (await followUps(caseRef)).map(({ id }) => id);
      service.clock.set('2028-03-25T09:00:00.000Z');
      for (const id of ids.slice(0, 3)) await report(id, silence);
      expect((await report(ids[3]!, { happenedAt: '2028-03-24T09:00:00Z' })).body.errors).toMatchObject(refusal('contact-too-old'));
      await report(ids[3]!, { happenedAt: '2028-03-25T09:00:00Z' });
      expect(await Promise.all((await twoMissed(caseRef)).map(isCleared))).toEqual([true, true]);
    });

    test('of danger ends no later silence by the last visit on the list', async () => {
      const caseRef = await arrived();
      const ids = (await followUps(caseRef)).map(({ id }) => id);
      await report(ids[0]!);
      service.clock.set('2028-03-25T09:00:00.000Z');
      await service.due();
      await report(ids[3]!, silence);
      service.clock.advance({ days: 91 });
      const alarms = await twoMissed(caseRef);
      expect((await report(ids[2]!, { safety: 'threatened', happenedAt: '2027-09-24T09:00:00Z' })).status).toBe(201);
      expect(await Promise.all(alarms.map(isCleared))).toEqual([true, false]);
    });

    test.each([
      ['2027-03-24T09:00:00Z', 'contact-too-old'],
      ['2037-04-23T09:00:00Z', 'not-in-future'],
    ])('uses up no visit on %s (%s), and no wrong clock keeps danger or silence out', async (happenedAt, rule) => {
      const id = (await followUps(await arrived()))[0]!.id;
      expect((await report(id, { happenedAt })).body.errors).toMatchObject(refusal(rule));
      expect((await report(id, { happenedAt, safety: 'harmed' })).body).toMatchObject({ adverse: true });
      expect((await report(id, { happenedAt, ...silence })).body).toMatchObject({ followUpId: id });
    });
  });

  test('two in a row are missed also where the partner changed in between', async () => {
    const caseRef = await arrived();
    const [first, second] = await followUps(caseRef);
    const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
    await report(first?.id ?? '', silence);
    // As a hand-over leaves it: shown to neither.
    await service.db.query('UPDATE follow_up SET organisation = NULL WHERE follow_up_id = $1', [first?.id]);
    service.clock.set('2027-06-23T09:00:00.000Z');
    await report(second?.id ?? '', silence);
    expect(await twoMissed(caseRef)).toHaveLength(1);
  });

  test('monitors hear once that visits end early (AL-44), which does not end the alarm of two missed ones', async () => {
    const [early, last] = [await arrived(), await arrived()];
    service.clock.set('2028-03-25T09:00:00.000Z');
    await service.due();
    const [[first], [, , , twelfth]] = [await followUps(early), await followUps(last)];
    for (const visit of [first, twelfth]) expect((await report(visit?.id ?? '', { wish: 'stop' })).status).toBe(201);
    await report(first?.id ?? '', { wish: 'stop', safety: 'threatened' });
    await service.settled();
    const told = [early, last]
      .flatMap((each) => service.left<AttentionRaised>(AttentionRaised, about(each)))
      .filter(({ code }) => code === 'AL-44');
    expect(told).toMatchObject([{ caseRef: early, audience: [{ role: 'monitor' }] }]);
    expect(await twoMissed(early)).not.toEqual([]);
    const keys = (await followUps(early)).map(({ id }) => `AL-19:${id}:missed`);
    expect(service.left<AttentionCleared>(AttentionCleared, ({ dedupeKey }) => keys.includes(dedupeKey))).toEqual([]);
  });

  test('the person who wants no more visits gets none (CN-05)', async () => {
    const caseRef = await arrived();
    const plan = await followUps(caseRef);
    expect((await report(plan[0]?.id ?? '', { wish: 'stop' })).body).toMatchObject({ stopped: true, last: true });
    expect((await followUps(caseRef)).map((each) => each.state)).toEqual(['recorded', 'stopped', 'stopped', 'stopped']);
    for (const [at, slug] of ['already-reported', 'monitoring-stopped'].entries())
      expect((await report(plan[at]?.id ?? '')).body).toMatchObject({ type: `/problems/${slug}`, caseRef });
    // Danger is heard all the same, and nothing else is kept of how she lives.
    for (const [at, danger] of [{ safety: 'harmed' }, { retrafficking: 'suspected' }].entries())
      expect((await report(plan[at]?.id ?? '', { ...danger, housing: 'fragile' })).body).toMatchObject({ adverse: true, last: true });
    await service.settled();
    expect(service.left<AttentionRaised>(AttentionRaised, about(caseRef)).filter(({ code }) => code === 'AL-19')).toHaveLength(2);
    expect(await service.rows('SELECT safety, retrafficking FROM concern WHERE case_ref = $1 ORDER BY 1', [caseRef])).toEqual([
      { safety: 'harmed', retrafficking: 'none' },
      { safety: 'unknown', retrafficking: 'suspected' },
    ]);
    expect((await followUps(caseRef)).map((each) => each.state)).toEqual(['recorded', 'stopped', 'stopped', 'stopped']);
  });

  test('danger and a no are heard on a visit that a colleague has reported already, whose report stays', async () => {
    const caseRef = await arrived();
    const id = (await followUps(caseRef))[0]?.id ?? '';
    await report(id);
    expect((await report(id, { safety: 'threatened' }, OTHER)).status).toBe(404);
    expect((await report(id, { safety: 'threatened' }, COORDINATOR)).body).toMatchObject({ adverse: true, last: false });
    await alarm(caseRef, 'AL-19', 'critical');
    expect(await service.rows('SELECT adverse FROM follow_up WHERE follow_up_id = $1', [id])).toEqual([{ adverse: false }]);
    expect((await report(id, { wish: 'stop' })).body).toMatchObject({ stopped: true, last: true });
  });

  test('danger that waited for a network while the visits passed to another partner is heard as a concern, and so is her no', async () => {
    const caseRef = await arrived();
    const id = (await followUps(caseRef))[0]?.id ?? '';
    await service.db.query(`UPDATE follow_up SET organisation = 'ngo-lighthouse' WHERE case_ref = $1`, [caseRef]);
    expect((await report(id)).status).toBe(404);
    expect((await report(id, { safety: 'harmed' })).body).toMatchObject({ adverse: true, concernId: expect.any(String) as unknown });
    expect(await service.expectLeft(ConcernRaised, about(caseRef))).toMatchObject({ organisation: 'ngo-harbour', safety: 'harmed' });
    expect(await states(caseRef)).toBe('planned,planned,planned,planned');

    // With it her no: a visit of whoever comes now may be what endangers her. Intake hears it each time.
    const no = { safety: 'threatened', wish: 'stop' };
    for (const user of [CASEWORKER, COORDINATOR] as const) expect((await report(id, no, user)).body).toMatchObject({ stopped: true });
    expect(await states(caseRef)).toBe('stopped,stopped,stopped,stopped');
    expect(service.left(FollowUpRecorded, about(caseRef))).toMatchObject([{ stopped: true, adverse: true }, { stopped: true }]);
  });

  test('her no alone is heard from the partner before too, unless that must keep away from her', async () => {
    const caseRef = await arrived();
    const id = (await followUps(caseRef))[0]?.id ?? '';
    expect((await report(id, { wish: 'stop' }, OTHER)).status).toBe(404);
    for (const table of ['arrival', 'follow_up']) await service.db.query(`UPDATE ${table} SET organisation = 'ngo-lighthouse'`);
    await service.db.query('UPDATE support_case SET barred_partners = ARRAY (SELECT partner_id FROM partner)');
    expect((await report(id, { wish: 'stop' })).status).toBe(404);
    await service.db.query(`UPDATE support_case SET barred_partners = '{}'`);
    expect((await report(id, { wish: 'stop' })).body).toEqual({ followUpId: id, adverse: false, last: true, stopped: true });
    expect(await states(caseRef)).toBe('stopped,stopped,stopped,stopped');
    expect(service.left(FollowUpRecorded, about(caseRef))).toMatchObject([{ stopped: true, adverse: false }]);
    expect(service.left(ConcernRaised, about(caseRef))).toEqual([]);
  });

  test('whoever was not reached and is found after all is on record for that month, once, and not after her no', async () => {
    const caseRef = await arrived();
    const ids = (await followUps(caseRef)).map(({ id }) => id);
    const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
    const listed = async (): Promise<unknown> => (await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items;
    service.clock.set('2027-09-23T09:00:00.000Z');
    for (const id of ids.slice(0, 3)) await report(id, silence);
    service.clock.set('2028-06-24T09:00:00.000Z');
    expect(await listed()).toMatchObject([{ month: 12 }]);
    service.clock.set('2028-03-23T09:00:00.000Z');
    expect(await listed()).toMatchObject([{ month: 6, state: 'not-reached' }, { month: 12 }]);
    await report(ids[3]!, silence);
    service.clock.set('2028-06-22T09:00:00.000Z');
    expect(await listed()).toEqual([]);
    service.clock.set('2028-03-25T09:00:00.000Z');
    expect(await listed()).toMatchObject([{ followUpId: ids[3], state: 'not-reached' }]);
    expect((await report(ids[3]!, silence)).status).toBe(409);
    expect((await report(ids[3]!)).status).toBe(201);
    expect(await listed()).toEqual([]);
    const found = await service.expectLeft<FollowUpRecorded>(
      FollowUpRecorded,
      (each) => each.caseRef === caseRef && each.notReached === false,
    );
    expect(found).toMatchObject({ month: 12, last: true, adverse: false });
    expect(await service.rows('SELECT FROM follow_up WHERE not_reached')).toHaveLength(4);
    expect((await report(ids[3]!)).status).toBe(409);
    expect((await report(ids[2]!, { wish: 'stop' })).body).toMatchObject({ stopped: true });
    expect((await report(ids[1]!)).status).toBe(409);
  });

  test('CN-05 taken back at the authority stops the visits too, at home or still on the way, and nobody is reminded of one', async () => {
    const declined = (caseRef: string) => {
      const { facts: known, ...more } = facts();
      return messageOf(ReturnRevised, { ...more, caseRef, revision: 2, facts: { ...known, monitoringChoice: 'declined' } });
    };
    const caseRef = await arrived();
    service.clock.set('2027-05-03T14:00:00.000Z');
    await service.due();
    const overdue = await alarm(caseRef, 'AL-18');
    await service.send(declined(caseRef));
    await until(async () => (await followUps(caseRef)).every(({ state }) => state === 'stopped'));
    await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === overdue.dedupeKey);

    const travelling = await onTheWay();
    await service.send(declined(travelling));
    await until(
      async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1 AND monitoring_declined', [travelling])).length === 1,
    );
    service.clock.set('2027-03-23T15:00:00.000Z');
    expect((await arrive(travelling, { condition: 'safe', at: LANDS })).body.followUps).toEqual([]);
  });

  test('CN-05 given again resumes the visit that is due and those ahead, these also where there never was a plan', async () => {
    const says = (caseRef: string, revision: number, monitoringChoice: string) => {
      const { facts: known, ...more } = facts({ recordedAt: service.clock.now().toISOString() });
      return messageOf(ReturnRevised, { ...more, caseRef, revision, facts: { ...known, monitoringChoice } });
    };
    const states = async (caseRef: string) => (await followUps(caseRef)).map(({ state }) => state);
    const caseRef = await arrived();
    await service.send(says(caseRef, 2, 'declined'));
    await until(async () => (await states(caseRef)).every((state) => state === 'stopped'));
    const travelling = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
    service.clock.set('2027-03-23T15:00:00.000Z');
    expect((await arrive(travelling, { condition: 'safe', at: LANDS })).body.followUps).toEqual([]);

    service.clock.set('2027-05-10T14:00:00.000Z'); // the first visit would have been in April
    await service.send(says(caseRef, 3, 'accepted'));
    await service.send(says(travelling, 2, 'accepted'));
    await until(async () => (await states(caseRef)).includes('planned') && (await states(travelling)).length > 0);
    await service.due(); // nobody was to make it, so it is not overdue
    expect(await states(caseRef)).toEqual(['planned', 'planned', 'planned', 'planned']);
    expect(await alarm(caseRef, 'AL-44')).toMatchObject({ audience: [{ role: 'monitor' }] });
    expect(await states(travelling)).toEqual(['planned', 'planned', 'planned']);
    const [, second] = await followUps(caseRef);
    service.clock.set('2027-06-20T09:00:00.000Z');
    expect((await report(second?.id ?? '')).status).toBe(201);

    // Who told the partner is told of by the authority, and heard again in the same way.
    const [, , third] = await followUps(caseRef);
    expect((await report(third?.id ?? '', { wish: 'stop' })).body).toMatchObject({ stopped: true });
    await service.send(says(caseRef, 4, 'declined'));
    await until(
      async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1 AND monitoring_declined', [caseRef])).length === 1,
    );
    await service.send(says(caseRef, 5, 'accepted'));
    await until(async () => (await states(caseRef)).at(-1) === 'planned');
  });

  test('who ended the visits here and wants them again is visited, also where the authority says both at once', async () => {
    const caseRef = await arrived();
    const [first] = await followUps(caseRef);
    expect((await report(first?.id ?? '', { wish: 'stop' })).body).toMatchObject({ stopped: true });
    const { facts: known, ...more } = facts({ recordedAt: service.clock.now().toISOString() });
    // Of messages that come together the newest is read: nobody hears that the person had declined.
    await service.send(messageOf(ReturnRevised, { ...more, caseRef, revision: 3, facts: { ...known, monitoringChoice: 'accepted' } }));
    await until(async () => (await followUps(caseRef)).at(-1)?.state === 'planned');
  });

  test('a dated no or danger that is sent again is no news; with another hour, another word or no hour it is', async () => {
    const caseRef = await arrived();
    const id = (await followUps(caseRef))[0]?.id ?? '';
    const happenedAt = service.clock.now().toISOString();
    const [danger, no] = [
      { safety: 'threatened', happenedAt },
      { wish: 'stop', happenedAt },
    ];
    const undated = { safety: 'threatened' };
    const unreached = { ...danger, contact: 'not-reached', retrafficking: 'unknown' };
    for (const news of [danger, { ...danger, retrafficking: 'suspected' }, undated, undated, unreached, unreached, no])
      expect((await report(id, news)).status).toBe(201);
    const { facts: known, ...more } = facts({ recordedAt: happenedAt });
    await service.send(messageOf(ReturnRevised, { ...more, caseRef, revision: 3, facts: { ...known, monitoringChoice: 'accepted' } }));
    await until(async () => (await followUps(caseRef)).at(-1)?.state === 'planned');
    for (const old of [danger, no]) expect((await report(id, old)).body.type).toBe('/problems/already-reported');
    expect((await report(id, no, OTHER)).status).toBe(404);
    service.clock.advance({ minutes: 1 });
    expect((await report(id, { ...no, happenedAt: service.clock.now().toISOString() })).body).toMatchObject({ stopped: true });
  });

  const states = async (caseRef: string) => {
    await service.settled();
    return (await followUps(caseRef)).map(({ state }) => state).join();
  };

  test('nobody is sent to somebody who has died; if that was a mistake, the visits go on', async () => {
    const caseRef = await arrived();
    service.clock.set('2027-05-04T09:00:00.000Z');
    await service.due();
    const { dedupeKey } = await alarm(caseRef, 'AL-18');
    await service.send(messageOf(ReturnClosed, said(caseRef, 8)));
    expect(await states(caseRef)).toBe('stopped,stopped,stopped,stopped');
    await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
    expect(await service.rows('SELECT FROM reservation WHERE case_ref = $1 AND NOT released', [caseRef])).toEqual([]);
    await service.send(departed(caseRef, { version: 9 }));
    expect(await states(caseRef)).toBe('planned,planned,planned,planned');
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toHaveLength(4);
    const [asked] = (await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
    expect(asked?.plannedWeeks?.from).toBe('2027-05-03');
    await service.due(); // no mistake of the authority puts the alarm off
    expect(await states(caseRef)).toBe('overdue,planned,planned,planned');
  });

  test.each([
    ['declined', 'accepted', 'planned,planned,planned'],
    ['accepted', 'declined', 'stopped,stopped,stopped,stopped'],
  ] as const)('visits were %s, and are %s while the departure is being corrected: her last word counts', async (first, last, expected) => {
    const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: first } });
    service.clock.set('2027-04-24T09:00:00.000Z');
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    await service.send(messageOf(ReturnReopened, said(caseRef, 8)));
    await service.settled();
    await service.send(
      messageOf(ReturnRevised, { ...facts({ facts: { ...facts().facts, monitoringChoice: last } }), caseRef, revision: 2 }),
    );
    await service.settled();
    await service.send(departed(caseRef, { version: 9, revision: 2 }));
    expect(await states(caseRef)).toBe(expected);
  });

  test.each([
    ['in order', true],
    ['with the retraction still on its way', false],
  ])('who leaves again after an arrival that was confirmed is awaited and visited anew: %s', async (_, isInOrder) => {
    const caseRef = await arrived();
    await report((await followUps(caseRef))[0]?.id ?? '');
    if (isInOrder) {
      await service.send(messageOf(ReturnReopened, said(caseRef, 8)));
      expect(await states(caseRef)).toBe('recorded,stopped,stopped,stopped');
    }
    const again = { version: 9, departedAt: '2027-04-24T08:00:00.000Z', scheduledArrivalAt: null, outside: true };
    await service.send(departed(caseRef, again));
    await service.settled();
    service.clock.set('2027-04-24T21:00:00.000Z');
    await service.due();
    await alarm(caseRef, 'AL-17', 'high');
    expect((await arrive(caseRef, { condition: 'safe', at: '2027-04-24T20:00:00.000Z' })).status).toBe(201);
    expect(await states(caseRef)).toBe('recorded,stopped,stopped,stopped,planned,planned,planned,planned');
  });

  test.each(['barred', 'suspended'])('a partner that is %s while the departure is being corrected lets go at once', async (how) => {
    const { partnerId } = await service.partner('ngo-harbour');
    const caseRef = await arrived();
    await service.send(messageOf(ReturnReopened, said(caseRef, 8)));
    await service.settled();
    await service.due();
    const [request] = await service.rows<{ id: string }>('SELECT support_request_id AS id FROM support_case WHERE case_ref = $1', [
      caseRef,
    ]);
    const out = await (how === 'barred'
      ? service.call('olga.officer', 'post', `/api/support-requests/${request!.id}/bar`, { partnerId })
      : service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' }));
    expect(out.status).toBe(200);
    await service.due();
    for (const condition of ['concern', 'safe']) expect((await arrive(caseRef, { condition, at: LANDS })).status).toBe(404);
    await service.send(departed(caseRef, { version: 9 }));
    expect(await states(caseRef)).toBe('planned,planned,planned,planned');
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
    await service.expectLeft(
      AttentionRaised,
      (each) => each.caseRef === caseRef && each.code === 'AL-10' && each.reasons.includes('no-lead-partner'),
    );
  });

  test('whoever takes the lead while the departure is being corrected makes the visits', async () => {
    const { partnerId } = await service.partner('ngo-harbour');
    const caseRef = await onTheWay();
    service.clock.set(LANDS);
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    await service.partner('ngo-lighthouse');
    await service.send(messageOf(ReturnReopened, said(caseRef, 8)));
    await service.settled();
    await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { registrationExpiresOn: '2027-03-22' }, { 'if-match': '1' });
    await service.due();
    const [asked] = (await service.call(OTHER, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
    expect((await service.confirm(OTHER, asked?.supportRequestId ?? '')).status).toBe(201);
    await service.send(departed(caseRef, { version: 9 }));
    await service.settled();
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
    expect((await service.call(OTHER, 'get', '/api/follow-ups')).body.items).toHaveLength(4);
  });

  test('whoever is suspended loses whom it looks after: nobody does until another has said yes, and that is an alarm', async () => {
    const caseRef = await arrived();
    const [first] = await followUps(caseRef);
    await service.partner('ngo-lighthouse');
    const [{ id } = { id: '' }] = await service.rows<{ id: string }>(
      `SELECT partner_id AS id FROM partner WHERE organisation = 'ngo-harbour'`,
    );
    const suspended = await service.call(OPERATOR, 'patch', `/api/partners/${id}`, { status: 'suspended' }, { 'if-match': '1' });
    expect(suspended.status).toBe(200);
    await service.due();
    const lost = await alarm(caseRef, 'AL-10', 'critical');
    expect(lost.audience).toEqual(expect.arrayContaining([{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }]));
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
    for (const safety of ['safe', 'harmed']) expect((await report(first?.id ?? '', { safety })).status).toBe(404);

    // The visit that falls due meanwhile is missed by nobody in particular: those who must find somebody are told.
    service.clock.set('2027-05-03T14:00:00.000Z');
    await service.due();
    const missed = await alarm(caseRef, 'AL-18');
    expect([missed.audience, missed.reasons]).toEqual([
      [{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }],
      ['no-lead-partner'],
    ]);

    const [asked] = (await service.call(OTHER, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
    const services = asked?.services.map(({ code }) => code).sort();
    // Reception and the way there are over.
    expect([services, asked?.plannedWeeks]).toEqual([
      ['SV-05', 'SV-08', 'SV-16', 'SV-23', 'SV-26'],
      { from: '2027-05-03', to: '2027-05-09' },
    ]);
    const days = { coversFrom: asked?.plannedWeeks?.from, coversTo: asked?.plannedWeeks?.to };
    await service.settled();
    expect(service.left(AttentionCleared, ({ dedupeKey }) => dedupeKey === lost.dedupeKey)).toEqual([]);
    expect((await service.confirm(OTHER, asked?.supportRequestId ?? '', { services, ...days })).status).toBe(201);
    await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey === lost.dedupeKey);
    expect((await report(first?.id ?? '', {}, OTHER)).status).toBe(201);
    // A later revision, as after a change of mind about visits, leaves the new partner in its place.
    await service.requested(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2 }));
    await service.due();
    expect((await service.call(OTHER, 'get', '/api/follow-ups')).body.items).toHaveLength(3);
    await service.emptyDirectory();
  });

  describe('a revision months later, when her papers have expired', () => {
    const LATER = '2027-07-05T09:00:00.000Z';
    const revise = (caseRef: string, revision: number, change: object, addedServices: ReturnRevised['addedServices'] = []) => {
      service.clock.set(LATER);
      const known = facts({ caseRef, revision, addedServices, recordedAt: LATER, facts: { ...facts().facts, ...change } });
      return service.requested(messageOf(ReturnRevised, { ...known }));
    };
    const asked = () => service.rows(`SELECT organisation, services FROM offer WHERE state = 'open'`);

    test.each([
      [{ isChild: 'unknown' }, 'standing'],
      [{ isChild: 'yes', ageInDoubt: 'yes' }, 'lapsed'],
      [{ disability: 'yes' }, 'standing'],
    ])('with %j the promise of a partner for adults is %s, and in no doubt', async (change, state) => {
      await revise(await arrived(), 2, change);
      expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state, in_doubt: false }]);
    });

    test('asks for what she has come to need and nothing else, with an alert until it is promised', async () => {
      const caseRef = await arrived();
      await service.partner('ngo-lighthouse', { services: ['SV-03', 'SV-04', 'SV-18', 'SV-20'] });
      await revise(caseRef, 2, {});
      expect(await asked()).toEqual([]);
      await revise(caseRef, 3, { threatsReceived: 'yes' }, ['SV-03']);
      const { requestId } = await revise(caseRef, 4, { threatsReceived: 'yes' }, ['SV-03']);
      const services = ['SV-03', 'SV-18'];
      expect(await asked()).toEqual([{ organisation: 'ngo-lighthouse', services }]);
      const { dedupeKey, reasons } = await alarm(caseRef, 'AL-10');
      expect(reasons).toEqual(['newly-needed', ...services]);
      expect((await service.confirm(OTHER, requestId, { services, coversFrom: '2027-07-05', coversTo: '2027-07-11' })).status).toBe(201);
      await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
      expect(service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.code === 'AL-10')).toHaveLength(1);
    });

    test('asks nobody to visit her where her no to visits has only become unknown', async () => {
      const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
      await revise(caseRef, 2, { monitoringChoice: 'unknown' });
      expect(await asked()).toEqual([]);
      await revise(caseRef, 3, { monitoringChoice: 'accepted' });
      expect(await asked()).toContainEqual(expect.objectContaining({ services: ['SV-26'] }));
    });

    test('asks nobody to visit her on such a no while the days of her journey still run', async () => {
      const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
      const known = facts({ caseRef, revision: 2, facts: { ...facts().facts, monitoringChoice: 'unknown' } });
      await service.requested(messageOf(ReturnRevised, { ...known }));
      expect(await asked()).toEqual([]);
    });

    test('ends the alert of a new need that is met, though an older one is not', async () => {
      const caseRef = await arrived();
      await service.rows(`UPDATE confirmation SET services = array_remove(services, 'SV-26')`);
      await service.partner('ngo-lighthouse', { services: ['SV-18'] });
      const { requestId } = await revise(caseRef, 2, { threatsReceived: 'yes' });
      const { dedupeKey } = await alarm(caseRef, 'AL-10');
      await service.confirm(OTHER, requestId, { services: ['SV-18'], coversFrom: '2027-07-05', coversTo: '2027-07-11' });
      await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
    });

    test('keeps the alert of a new need while a yes by telephone awaits its call-back', async () => {
      const caseRef = await arrived();
      const { partnerId } = await service.partner('ngo-village', { services: ['SV-18'], partner: { hasAccount: false } });
      const { requestId } = await revise(caseRef, 2, { threatsReceived: 'yes' });
      const raised = await alarm(caseRef, 'AL-10');
      const onBehalf = { partnerId, saidBy: 'Head of house', channel: 'phone' };
      const yes = { services: ['SV-18'], coversFrom: '2027-07-05', coversTo: '2027-07-11', onBehalf };
      expect((await service.confirm('leo.liaison', requestId, yes)).status).toBe(201);
      expect(await isCleared(raised)).toBe(false);
    });

    test('a lead that says no to more keeps her, and a partner that comes later is asked', async () => {
      await service.partner('ngo-harbour', { services: [...EIGHT, 'SV-18'] });
      const caseRef = await arrived();
      const path = `/api/support-requests/${(await revise(caseRef, 2, { threatsReceived: 'yes' })).requestId}`;
      expect((await service.call(COORDINATOR, 'post', `${path}/decline`, { reason: 'capacity' })).status).toBe(200);
      expect((await service.call(COORDINATOR, 'get', path)).body).toMatchObject({ caseRef, confirmation: { state: 'standing' } });
      await service.partner('ngo-lighthouse', { services: ['SV-18'] });
      await service.due();
      expect(await asked()).toEqual([{ organisation: 'ngo-lighthouse', services: ['SV-18'] }]);
    });
  });

  test('whoever only stays until another leads, is asked anew and declines for a conflict of interest, lets go at once', async () => {
    const caseRef = await arrived();
    const [{ supportRequestId }] = (await service.call(COORDINATOR, 'get', '/api/support-requests')).body.items;
    await service.call(COORDINATOR, 'post', `/api/support-requests/${supportRequestId as string}/withdrawal`, { reason: 'funding' });
    const { requestId } = await service.requested(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2, addedServices: ['SV-22'] }));
    const path = `/api/support-requests/${requestId}`;
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).not.toEqual([]);
    expect((await service.call(COORDINATOR, 'post', `${path}/decline`, { reason: 'conflict-of-interest' })).status).toBe(200);
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
    expect((await service.call(COORDINATOR, 'get', path)).status).toBe(404);
    await service.expectLeft(AttentionRaised, ({ dedupeKey }) => dedupeKey === `AL-10:alone:${caseRef}`);
  });

  test('whoever only stays until another leads, and is asked nothing, can declare a conflict of interest and nothing else', async () => {
    const caseRef = await arrived();
    const [{ supportRequestId }] = (await service.call(COORDINATOR, 'get', '/api/support-requests')).body.items;
    const path = `/api/support-requests/${supportRequestId as string}`;
    const withdraw = async (reason: string) => (await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason })).status;
    expect([await withdraw('funding'), await withdraw('capacity')]).toEqual([200, 404]);
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).not.toEqual([]);
    expect(await withdraw('conflict-of-interest')).toBe(200);
    expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
    expect([(await service.call(COORDINATOR, 'get', path)).status, await withdraw('conflict-of-interest')]).toEqual([404, 404]);
    await service.expectLeft(AttentionRaised, ({ dedupeKey }) => dedupeKey === `AL-10:alone:${caseRef}`);
  });

  test('T-12: overdue after ten days (AL-18), two in a row are AL-19; a late report closes the alerts', async () => {
    const caseRef = await arrived();
    const plan = await followUps(caseRef);
    service.clock.set('2027-05-03T13:59:00.000Z');
    await service.due();
    await service.settled();
    expect(service.left(FollowUpOverdue, about(caseRef))).toEqual([]);
    service.clock.set('2027-05-03T14:00:00.000Z');
    await service.due();
    expect(await service.expectLeft(FollowUpOverdue, about(caseRef))).toMatchObject({ followUpId: plan[0]?.id, secondInARow: false });
    const overdue = await alarm(caseRef, 'AL-18');
    expect(overdue).toMatchObject({ severity: 'warning', audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }] });
    service.clock.set('2027-07-04T14:00:00.000Z');
    await service.due();
    expect(
      await service.expectLeft<FollowUpOverdue>(FollowUpOverdue, (each) => each.caseRef === caseRef && each.secondInARow === true),
    ).toMatchObject({
      followUpId: plan[1]?.id,
    });
    const missed = await alarm(caseRef, 'AL-19');
    service.clock.set('2027-10-04T14:00:00.000Z');
    await service.due();
    const again = await service.expectLeft(AttentionRaised, (each) => each.code === 'AL-19' && each.dedupeKey !== missed.dedupeKey && each.caseRef === caseRef); // prettier-ignore
    expect((await report(plan[1]?.id ?? '')).status).toBe(201);
    expect([await isCleared(missed), await isCleared(again)]).toEqual([true, false]);
    expect((await report(plan[2]?.id ?? '')).status).toBe(201);
    expect(await isCleared(again)).toBe(true);
    expect((await report(plan[0]?.id ?? '')).status).toBe(201);
    await service.expectLeft(AttentionCleared, (each) => each.dedupeKey === overdue.dedupeKey);
  });

  test.each([
    ['safe although nobody was reached', { contact: 'not-reached' }],
    ['an unknown value', { safety: 'fine' }],
    ['a rating beyond five', { rating: 6 }],
    ['an unknown service', { services: [{ service: 'SV-99', delivered: 'yes' }] }],
    [
      'the same service twice',
      {
        services: [
          { service: 'SV-01', delivered: 'yes' },
          { service: 'SV-01', delivered: 'no' },
        ],
      },
    ],
    ['free text', { notes: 'she said' }],
  ])('%s is refused with 422', async (_, body) => {
    const caseRef = await arrived();
    const [first] = await followUps(caseRef);
    expect((await report(first?.id ?? '', body)).status).toBe(422);
    expect((await followUps(caseRef))[0]?.state).toBe('planned');
  });
});

test('case management taken over while the person travels: the new leader meets and confirms', async () => {
  const caseRef = await onTheWay();
  await service.partner('ngo-lighthouse');
  const [{ id } = { id: '' }] = await service.rows<{ id: string }>(
    'SELECT support_request_id AS id FROM support_case WHERE case_ref = $1',
    [caseRef],
  );
  await service.call(COORDINATOR, 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'capacity' });
  expect(await alarm(caseRef, 'AL-10', 'critical')).toMatchObject({ caseRef });
  expect((await service.confirm(OTHER, id)).status).toBe(201);
  service.clock.set('2027-03-23T15:00:00.000Z');
  const body = { condition: 'safe', at: LANDS };
  expect((await arrive(caseRef, body, COORDINATOR)).status).toBe(404);
  expect((await arrive(caseRef, body, OTHER)).status).toBe(201);
});

test('a place of risk named on the way: others are asked and people told, and the partner at the airport stays until one says yes', async () => {
  await service.partner('ngo-harbour', { place: { premises: [] } });
  const caseRef = await onTheWay();
  await service.partner('ngo-lighthouse');
  // The days of the journey are past, and nobody has said that the person arrived.
  service.clock.set('2027-03-25T09:00:00.000Z');
  const { requestId } = await service.requested(
    messageOf(ReturnRevised, { ...facts({ excludedPlaces: ['MD-CU'] }), caseRef, revision: 2 }),
  );
  expect((await alarm(caseRef, 'AL-10', 'critical')).audience).toContainEqual({ role: 'monitor' });
  const ended = await service.rows('SELECT end_reason AS reason FROM confirmation WHERE case_ref = $1', [caseRef]);
  expect(ended).toEqual([{ reason: 'revised' }]);
  // Also when the flight is diverted meanwhile.
  await service.send(departed(caseRef, { version: 8, revision: 2, scheduledArrivalAt: '2027-03-23T13:00:00.000Z' }));
  await service.settled();
  expect((await arrive(caseRef, { condition: 'safe', at: LANDS })).status).toBe(201);
  const [asked] = (await service.call(OTHER, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
  expect(asked?.supportRequestId).toBe(requestId);
  const days = { coversFrom: asked?.plannedWeeks?.from, coversTo: asked?.plannedWeeks?.to };
  const services = asked?.services.map(({ code }) => code);
  expect((await service.confirm(OTHER, requestId, { services, ...days })).status).toBe(201);
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
  expect((await service.call(OTHER, 'get', '/api/follow-ups')).body.items).not.toEqual([]);
});

test('a partner that she names on the way does not stay for her, although nobody else has said yes', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const caseRef = await onTheWay();
  const [request] = await service.rows<{ id: string }>('SELECT support_request_id AS id FROM support_case WHERE case_ref = $1', [caseRef]);
  expect((await service.call('olga.officer', 'post', `/api/support-requests/${request!.id}/bar`, { partnerId })).status).toBe(200);
  await service.expectLeft(SupportLapsed, about(caseRef));
  const { audience } = await alarm(caseRef, 'AL-10', 'critical');
  expect(audience).toEqual([{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }]);
  expect(await service.rows('SELECT partner_id FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([{ partner_id: null }]);
  expect((await service.call(COORDINATOR, 'get', '/api/support-requests')).body.items).toEqual([]);
  expect((await service.call(COORDINATOR, 'post', `/api/returns/${caseRef}/concern`, { safety: 'threatened' })).status).toBe(404);
});

test('a partner that is barred after she turned back learns nothing of her by trying', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const caseRef = await onTheWay();
  const turnedBack = { caseRef, revision: 1, version: 8, authority: 'authority-north', destinationCountry: 'MD', at: DEPARTED };
  await service.send(messageOf(ReturnReopened, turnedBack));
  const tries = async (): Promise<number[]> => [
    (await arrive(caseRef, { condition: 'safe', at: DEPARTED })).status,
    (await service.call(COORDINATOR, 'post', `/api/returns/${caseRef}/concern`, { safety: 'threatened' })).status,
  ];
  await until(async () => (await service.rows(`SELECT FROM arrival WHERE case_ref = $1 AND state = 'called-off'`, [caseRef])).length === 1);
  expect(await tries()).toEqual([201, 201]);
  const [request] = await service.rows<{ id: string }>('SELECT support_request_id AS id FROM support_case WHERE case_ref = $1', [caseRef]);
  expect((await service.call('olga.officer', 'post', `/api/support-requests/${request!.id}/bar`, { partnerId })).status).toBe(200);
  expect(await tries()).toEqual([404, 404]);
});

test('who is on the way is listed by when they arrive, not by who was promised first, page after page', async () => {
  await service.partner('ngo-harbour', { places: 10 });
  const atNight = await onTheWay({ scheduledArrivalAt: '2027-03-23T22:00:00.000Z' });
  const inTheAfternoon = await onTheWay();
  const page = async (cursor = ''): Promise<{ items: PartnerView[]; nextCursor: string }> =>
    (await service.call(COORDINATOR, 'get', `/api/support-requests?arriving=true&limit=1${cursor}`)).body;
  const first = await page();
  const second = await page(`&cursor=${first.nextCursor}`);
  expect([...first.items, ...second.items].map(({ caseRef }) => caseRef)).toEqual([inTheAfternoon, atNight]);
});

test('a partner whose registration ends while somebody is in the air meets them; one that is suspended then does not', async () => {
  const caseRef = await onTheWay();
  const [{ id } = { id: '' }] = await service.rows<{ id: string }>('SELECT partner_id AS id FROM partner');
  const change = (body: object, version: string) => service.call(OPERATOR, 'patch', `/api/partners/${id}`, body, { 'if-match': version });
  expect((await change({ registrationExpiresOn: '2027-03-22' }, '1')).status).toBe(200);
  await service.due();
  const lost = await alarm(caseRef, 'AL-10', 'critical');
  const awaited = () => service.rows<{ organisation: string }>('SELECT organisation FROM arrival WHERE case_ref = $1', [caseRef]);
  expect(await awaited()).toEqual([{ organisation: 'ngo-harbour' }]);
  // It sees whom it meets, and intake opens name and contact to it for a promise that covers nothing any more.
  const arriving = async () => (await service.call(COORDINATOR, 'get', '/api/support-requests?arriving=true')).body.items as PartnerView[];
  expect(await arriving()).toMatchObject([
    { caseRef, scheduledArrivalAt: expect.anything(), confirmation: { lead: true, state: 'staying' } },
  ]);
  const goesOn = await service.expectLeft(SupportConfirmed, (each) => each.caseRef === caseRef && each.version > 1);
  expect(goesOn).toMatchObject({ lead: true, organisation: 'ngo-harbour', validUntil: DEPARTED });
  expect((await arrive(caseRef, { condition: 'not-met', at: DEPARTED })).status).toBe(201);
  await service.partner('ngo-lighthouse');
  expect((await change({ status: 'suspended' }, '2')).status).toBe(200);
  await service.due();
  expect(await awaited()).toEqual([{ organisation: null }]);
  expect(await arriving()).toEqual([]);
  await service.expectLeft(SupportLapsed, (each) => each.caseRef === caseRef && each.version > goesOn.version);
  expect((await arrive(caseRef, { condition: 'safe', at: DEPARTED })).status).toBe(404);
  // Those who know that support was lost hear apart that nobody is there any more, until somebody is.
  const alone = await service.expectLeft(AttentionRaised, (each) => each.caseRef === caseRef && each.dedupeKey !== lost.dedupeKey && each.code === 'AL-10'); // prettier-ignore
  const officers = { role: 'officer', organisation: 'authority-north' };
  expect([alone.severity, alone.audience, alone.reasons]).toEqual(['critical', [officers, { role: 'monitor' }], ['no-lead-partner']]);
  const [asked] = (await service.call(OTHER, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
  const services = asked?.services.map(({ code }) => code);
  expect((await service.confirm(OTHER, asked?.supportRequestId ?? '', { services })).status).toBe(201);
  await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey === alone.dedupeKey);
});

test('a child abroad is not left in silence with a partner that may receive none any more', async () => {
  const { partnerId } = await service.partner('ngo-harbour', {
    partner: { childLicensed: true, childPolicy: true, childStaffVetted: true },
  });
  const caseRef = await onTheWay({}, { facts: { ...facts().facts, dependentChildren: 'yes' } });
  await service.due();
  expect((await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { childLicensed: false }, { 'if-match': '1' })).status).toBe(
    200,
  );
  await service.due();
  await alarm(caseRef, 'AL-10', 'critical');
});

test('a further loss of support abroad is an alarm of its own, while the first is not made good', async () => {
  await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse');
  const message = facts();
  const { requestId } = await service.requested(message);
  for (const [user, services] of [
    [OTHER, ['SV-16']],
    [COORDINATOR, EIGHT.filter((code) => code !== 'SV-16')],
  ] as const)
    expect((await service.confirm(user, requestId, { services })).status).toBe(201);
  await service.send(departed(message.caseRef));
  await service.settled();
  service.clock.set(DEPARTED);
  for (const user of [OTHER, COORDINATOR] as const)
    await service.call(user, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' });
  await service.settled();
  const losses = service.left(AttentionRaised, ({ caseRef, code }) => caseRef === message.caseRef && code === 'AL-10');
  expect(new Set(losses.map(({ dedupeKey }) => dedupeKey)).size).toBe(2);
  const toldOf = (code: string) => losses.find(({ reasons }) => reasons.includes(code))?.audience.map((each) => each.organisation);
  expect(toldOf('SV-16')).toContain('ngo-harbour');
  expect(toldOf('SV-23')).not.toContain('ngo-lighthouse');
  await service.send(messageOf(ReturnClosed, said(message.caseRef, 8)));
  for (const loss of losses) await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey === loss.dedupeKey);
});

test.each([
  ['in the air', '2027-03-25T05:00:00.000Z', false, true],
  ['overdue', '2027-03-26T05:00:00.000Z', false, true],
  ['there since yesterday', '2027-03-26T05:00:00.000Z', true, false],
])('a reception is needed until she has come, also after the last planned day: %s', async (_, now, isMet, isLost) => {
  await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse');
  const message = facts();
  const { caseRef } = message;
  const { requestId } = await service.requested(message);
  await service.confirm(OTHER, requestId, { services: ['SV-01'] });
  const [offer] = await service.rows<{ services: string[] }>(`SELECT services FROM offer WHERE organisation = 'ngo-harbour'`);
  await service.confirm(COORDINATOR, requestId, { services: offer?.services.filter((code) => code !== 'SV-01') });
  const [at, scheduledArrivalAt] = ['2027-03-24T22:00:00.000Z', '2027-03-25T07:00:00.000Z'];
  await service.send(departed(caseRef, { at, departedAt: at, scheduledArrivalAt }));
  await service.settled();
  service.clock.set(now);
  if (isMet) await arrive(caseRef, { condition: 'safe', at: scheduledArrivalAt });
  await service.call(OTHER, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' });
  await service.settled();
  const losses = service.left(AttentionRaised, (each) => each.caseRef === caseRef && each.code === 'AL-10');
  expect(losses).toMatchObject(isLost ? [{ severity: 'critical', reasons: ['SV-01'] }] : []);
  expect((await service.confirm(COORDINATOR, requestId, { services: ['SV-01'] })).status === 201).toBe(isLost);
});

test('a yearly declaration that runs out is the loss of what is still owed, and none after the last visit', async () => {
  await service.partner('ngo-harbour', { partner: { conflictDeclaredOn: '2027-03-01' } });
  const change = { travelWindow: { earliest: '2027-03-22', latest: '2027-03-28' } };
  const [finished, followed] = [await onTheWay({}, change), await onTheWay({}, change)];
  service.clock.set(LANDS);
  for (const caseRef of [finished, followed]) await arrive(caseRef, { condition: 'safe', at: LANDS });
  for (const { id, due } of await followUps(finished)) {
    service.clock.set(`${due}T15:00:00.000Z`);
    await report(id);
  }
  await service.due();
  await service.settled();
  const lost = (of: string) => service.left(AttentionRaised, ({ caseRef, code }) => caseRef === of && code === 'AL-10');
  expect([finished, followed].map((caseRef) => lost(caseRef).map(({ reasons }) => reasons))).toEqual([[], [['SV-23', 'SV-26']]]);
});

test('a confirmation that is being used does not lapse while the person travels', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-04-10T09:00:00.000Z');
  await service.due();
  expect(await service.rows('SELECT state FROM confirmation WHERE case_ref = $1', [caseRef])).toEqual([{ state: 'standing' }]);
});

describe('at the same moment', () => {
  test('a revision that waits for her removal asks for the day on which she left', async () => {
    const known = facts();
    await service.requested(known);
    await service.race(
      (tx) => service.app.get(ReturnEventService).depart(tx, [departed(known.caseRef, { outside: true })]),
      () => service.requested(facts({ caseRef: known.caseRef, revision: 2 })),
    );
    expect(await service.rows('SELECT left_on::text FROM support_request WHERE revision = 2')).toEqual([{ left_on: '2027-03-23' }]);
  });

  test.each([
    [[[2, 4]], true],
    [[[4], [2]], true],
    [[[3], [4], [2]], false],
    [[[4], [2], [3]], false],
    [[[3, 4], [2]], false],
  ])('her last word on visits counts, of no (2), yes (3) and none (4) in batches %j', async (batches, declined) => {
    const caseRef = await onTheWay();
    const says = (revision: number) =>
      facts({ caseRef, revision, facts: { ...facts().facts, monitoringChoice: ['declined', 'accepted'][revision - 2] ?? 'unknown' } });
    for (const batch of batches) await service.asSystem((tx) => service.app.get(IntakeFactsService).ask(tx, batch.map(says)));
    expect(await service.rows('SELECT monitoring_declined AS declined FROM arrival')).toEqual([{ declined }]);
    if (declined) await alarm(caseRef, 'AL-44');
  });

  const declinedVisits = () => service.rows('SELECT monitoring_declined AS declined FROM arrival');

  /** Each word is a revision with what it says of visits, or a departure with the revision that it names. */
  async function hear(caseRef: string, story: string, recordedAt = DEPARTED): Promise<void> {
    for (const word of story.split(' ')) {
      const [monitoringChoice, revision] = [word.slice(0, -2), Number(word.at(-1))];
      const revised = facts({ caseRef, revision, recordedAt, facts: { ...facts().facts, monitoringChoice } });
      await service.asSystem((tx) =>
        word.startsWith('left')
          ? service.app.get(ReturnEventService).depart(tx, [departed(caseRef, { revision, version: 7 + revision })])
          : service.app.get(IntakeFactsService).ask(tx, [revised]),
      );
    }
  }

  test.each([
    ['declined-2 unknown-3 left-1', true],
    ['unknown-3 declined-2 left-1', true],
    ['left-1 declined-2 unknown-3 left-3', true],
    ['left-3 unknown-3 declined-2', false],
    ['declined-2 unknown-3 left-3', false],
    ['declined-2 unknown-4 accepted-3 left-1', false],
  ])('a no to visits stands until a yes, unless it left the facts before she left: %s', async (story, declined) => {
    const caseRef = newId();
    await hear(caseRef, `accepted-1 ${story}`);
    expect(await declinedVisits()).toEqual([{ declined }]);
    if (declined) await alarm(caseRef, 'AL-44');
  });

  test.each([
    ['left-1 unknown-3 left-3 declined-2', true],
    ['left-1 declined-2 unknown-4 left-4 accepted-3', false],
  ])('her word on visits from abroad counts also after that of a diversion: %s', async (story, declined) => {
    await hear(newId(), `accepted-1 ${story}`, LANDS);
    expect(await declinedVisits()).toEqual([{ declined }]);
  });

  test.each([
    ['the same departure', DEPARTED, true],
    ['another', '2027-03-23T09:00:00.000Z', false],
  ])('her word on visits that left the facts, when %s follows one that was called off', async (_, departedAt, declined) => {
    const caseRef = newId();
    await hear(caseRef, 'accepted-1 left-1 declined-2 unknown-3');
    const events = service.app.get(ReturnEventService);
    await service.asSystem((tx) => events.follow(tx, [said(caseRef, 9)], 'open'));
    await service.asSystem((tx) => events.depart(tx, [departed(caseRef, { revision: 3, version: 10, departedAt })]));
    expect(await declinedVisits()).toEqual([{ declined }]);
  });

  const orders = (words: string[]): string[][] =>
    words.length === 0 ? [[]] : words.flatMap((word, at) => orders(words.toSpliced(at, 1)).map((rest) => [word, ...rest]));

  test.each([
    ['declined-2 unknown-3 left-3', false],
    ['declined-1 left-1 unknown-2 left-2', true],
    ['left-1 declined-2 accepted-3', false],
  ])('her word on visits is the same in every order, and when the first message comes again: %s', async (story, declined) => {
    const told = orders(story.split(' ')).map((order) => ({ caseRef: newId(), order: [...order, order[0]].join(' ') }));
    for (const { caseRef, order } of told) await hear(caseRef, order);
    const right = await service.rows<{ ref: string }>('SELECT case_ref AS ref FROM arrival WHERE monitoring_declined = $1', [declined]);
    expect(told.filter(({ caseRef }) => !right.some(({ ref }) => ref === caseRef))).toEqual([]);
  });

  test('monitors hear of her word on visits from abroad that overtakes the departure, not of the no that she left with', async () => {
    const [abroad, before] = [newId(), newId()];
    await hear(before, 'left-1 declined-1');
    await hear(abroad, 'accepted-1 declined-2 left-1');
    await alarm(abroad, 'AL-44');
    expect(service.left(AttentionRaised, ({ caseRef, code }) => caseRef === before && code === 'AL-44')).toEqual([]);
  });

  async function firstVisit(): Promise<{ caseRef: string; id: string }> {
    const caseRef = await onTheWay();
    service.clock.set(LANDS);
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    return { caseRef, id: (await followUps(caseRef))[0]!.id };
  }

  test.each(['safe', 'threatened'])('her word on visits, repeated while they are stopped, outweighs a yes between: %s', async (safety) => {
    const { caseRef, id } = await firstVisit();
    await report(id, { wish: 'stop' });
    service.clock.advance({ minutes: 2 });
    expect((await report(id, { wish: 'stop', safety })).body).toMatchObject({ stopped: true });
    await hear(caseRef, 'accepted-3', '2027-03-23T14:01:00.000Z');
    expect(await declinedVisits()).toEqual([{ declined: true }]);
    await service.expectLeft(FollowUpRecorded, (each) => each.caseRef === caseRef && each.at === service.clock.now().toISOString());
  });

  test('her word on visits to the partner ends a yes that a fast clock has dated later', async () => {
    const { caseRef, id } = await firstVisit();
    await hear(caseRef, 'accepted-2', '2027-03-23T14:01:00.000Z');
    await report(id, { wish: 'stop' });
    await hear(caseRef, 'left-2');
    expect(await declinedVisits()).toEqual([{ declined: true }]);
  });

  test.each(['accepted-2', 'unknown-3 accepted-2', 'left-1'])('only a later yes ends her no to the partner: not %s', async (late) => {
    const caseRef = await onTheWay();
    const isVisited = async () => (await followUps(caseRef)).some(({ state }) => state === 'planned');
    service.clock.set(LANDS);
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    await report((await followUps(caseRef))[0]!.id, { wish: 'stop' });
    await hear(caseRef, late);
    expect(await isVisited()).toBe(false);
    await hear(caseRef, 'accepted-5', '2027-03-23T14:01:00.000Z');
    expect(await isVisited()).toBe(true);
  });

  test.each(['arrival', 'no'])('lock order: word of her %s waits for the case without holding the arrival', async (word) => {
    const { caseRef, id } = word === 'no' ? await firstVisit() : { caseRef: await onTheWay(), id: null };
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

  test('lock order: T-10 leaves a case that somebody holds to its next round', async () => {
    await onTheWay();
    service.clock.set('2027-03-30T00:00:00.000Z');
    const raiseDue = () => service.app.get(ArrivalService).raiseDue(new Portions());
    const meanwhile = await service.asSystem((tx) => tx.query('SELECT FROM support_case FOR UPDATE').then(raiseDue));
    expect([meanwhile, await raiseDue()]).toEqual([0, 1]);
  });

  test('what a partner asks for with a repeated no is told to the officer', async () => {
    const { caseRef, id } = await firstVisit();
    await report(id, { wish: 'stop' });
    await report(id, { wish: 'stop', action: 'more-support' });
    expect(await alarm(caseRef, 'AL-45')).toMatchObject({ reasons: ['more-support'] });
  });

  test('lock order: a partner that is replaced keeps no visit that was written meanwhile', async () => {
    const { caseRef } = await firstVisit();
    const led = [{ caseRef, partnerId: newId(), organisation: 'ngo-lighthouse' }];
    await service.race(
      (tx) =>
        tx.query(`UPDATE arrival SET version = version + 1;
          INSERT INTO follow_up (follow_up_id, case_ref, authority, partner_id, organisation, by_liaison, position, month, due_at, overdue_at, state, report)
          SELECT gen_random_uuid(), case_ref, authority, partner_id, organisation, false, 0, 0, now(), now(), 'recorded', '{}' FROM arrival`),
      () => service.asSystem((tx) => service.app.get(ArrivalService).handOver(tx, led)),
    );
    expect(await service.rows(`SELECT FROM follow_up WHERE organisation = 'ngo-harbour'`)).toEqual([]);
  });

  test('a loss is dated after whatever it waited for, which may have ended the same alert', async () => {
    const known = facts();
    await service.partner('ngo-harbour');
    const { requestId } = await service.requested(known);
    await service.confirm(COORDINATOR, requestId);
    await service.race(
      (tx) => tx.query('SELECT FROM support_case FOR UPDATE'),
      () => service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' }),
    );
    expect((await alarm(known.caseRef, 'AL-10')).at).toBe(service.clock.now().toISOString());
  });

  test('an alarm is dated after whatever its timer waited for', async () => {
    const caseRef = await onTheWay();
    service.clock.advance({ days: 1 });
    await service.race(
      (tx) => tx.query('LOCK arrival IN EXCLUSIVE MODE'),
      () => service.app.get(ArrivalService).raiseDue(new Portions()),
    );
    expect((await alarm(caseRef, 'AL-17')).at).toBe(service.clock.now().toISOString());
  });

  test.each([
    ['she was met', (caseRef: string) => arrive(caseRef, { condition: 'safe', at: LANDS })],
    ['she did not leave', (caseRef: string) => service.asSystem((tx) => service.app.get(ArrivalService).callOff(tx, [caseRef]))],
  ])('that %s ends the alarm which was raised while the report waited', async (_, tell) => {
    const caseRef = await onTheWay();
    service.clock.set(LANDS);
    await service.race(
      (tx) => tx.query(`UPDATE arrival SET state = 'missed', warned = 1`),
      () => tell(caseRef),
    );
    const { at } = await service.expectLeft(
      AttentionCleared,
      ({ dedupeKey }) => dedupeKey.startsWith('AL-17') && dedupeKey.includes(caseRef),
    );
    expect(at).toBe(service.clock.now().toISOString());
  });

  test.each(['offer', 'arrival'])('liaisons get the %s that is written while its partner loses its account', async (table) => {
    const known = facts();
    await service.partner('ngo-harbour');
    if (table === 'arrival') await service.confirm(COORDINATOR, (await service.requested(known)).requestId);
    const depart = () => service.asSystem((tx) => service.app.get(ReturnEventService).depart(tx, [departed(known.caseRef)]));
    await service.race(
      (tx) => tx.query('UPDATE partner SET has_account = false'),
      table === 'offer' ? () => service.requested(known) : depart,
    );
    expect(await service.rows(`SELECT by_liaison FROM ${table}`)).toEqual([{ by_liaison: true }]);
  });
});

test.each([
  ['arrival_condition_known', `UPDATE arrival SET state = 'confirmed', arrived_at = now()`],
  ['capacity_month_known', 'UPDATE capacity_month SET free[3] = NULL'],
])('the database lets no null pass for a value: %s', async (constraint, sql) => {
  await onTheWay();
  await expect(service.rows(sql)).rejects.toMatchObject({ constraint });
});
