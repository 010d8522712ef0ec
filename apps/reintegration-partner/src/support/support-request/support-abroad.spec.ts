import {
  AttentionCleared,
  AttentionRaised,
  messageOf,
  ReturnClosed,
  ReturnRefused,
  ReturnReopened,
  ReturnRevised,
  SupportConfirmed,
  SupportLapsed,
  SupportWithdrawn,
} from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { COORDINATOR, BASELINE_SERVICES, facts, OPERATOR, OTHER } from '../../../test/harness.js';
import { ReturnEventService } from '../return-event/return-event.service.js';
import type { PartnerView } from './offer-view.js';
import { ArrivalService } from '../arrival/arrival.service.js';
import {
  about,
  alarm,
  arrive,
  arrived,
  CASEWORKER,
  departed,
  DEPARTED,
  firstVisit,
  followUps,
  isCleared,
  LANDS,
  onTheWay,
  report,
  returnEvent,
  service,
  states,
  useArrivalFixture,
} from '../../../test/arrival-fixture.js';

useArrivalFixture();

test('asks partners again when a person is removed despite a refusal', async () => {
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

test('a partner that is not the lead sees that the person has left', async () => {
  await service.partner('ngo-harbour', { services: BASELINE_SERVICES.filter((code) => code !== 'SV-16') });
  await service.partner('ngo-lighthouse', { services: ['SV-16'] });
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId, { services: BASELINE_SERVICES.filter((code) => code !== 'SV-16') });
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
  async function confirmOpenRequest(user: typeof COORDINATOR): Promise<number> {
    const [asked] = (await service.call(user, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
    expect(asked).toBeDefined();
    const days = { coversFrom: asked!.plannedWeeks?.from, coversTo: asked!.plannedWeeks?.to };
    return (await service.confirm(user, asked!.supportRequestId, days)).status;
  }

  test('after a revision abroad the partner remains responsible, and another can take over when it withdraws', async () => {
    const caseRef = await onTheWay();
    await service.partner('ngo-lighthouse');
    const { requestId } = await revise(caseRef);
    const withdrawn = await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'funding' });
    expect(withdrawn.status).toBeLessThan(300);
    expect(await confirmOpenRequest(OTHER)).toBe(201);
  });

  test('asks partners again when the revision arrives before the departure', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    await service.confirm(COORDINATOR, (await service.requested(message)).requestId);
    service.clock.set(DEPARTED);
    await revise(message.caseRef);
    await service.send(departed(message.caseRef));
    await service.settled();
    expect(await confirmOpenRequest(COORDINATOR)).toBe(201);
  });
});

describe('removal without clearance', () => {
  const REMOVED = '2027-06-10T08:00:00.000Z';
  const removal = (caseRef: string) => departed(caseRef, { outside: true, departedAt: REMOVED, at: REMOVED, scheduledArrivalAt: null });
  const openFor = async (user: typeof COORDINATOR) =>
    ((await service.call(user, 'get', '/api/support-requests?open=true')).body.items as PartnerView[])[0];

  /** The partner confirms what it is shown, meets the person and gets visits to make. */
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
  ])('%s: requests all services for the actual day', async (_, change) => {
    await service.partner('ngo-harbour');
    const message = facts(change);
    const { caseRef } = message;
    await service.requested(message);
    await service.send(messageOf(ReturnRefused, returnEvent(caseRef, 5)));
    await service.settled();
    service.clock.set(REMOVED);
    await service.send(removal(caseRef));
    await takesOver(COORDINATOR, caseRef, '2027-06-07');
  });

  test.each([
    ['is held from that day', 5, '2027-03-02'],
    ['that is not free then is lost, and the authority is notified', 0, undefined],
  ])('before the confirmed days: a place %s', async (_, free, heldFrom) => {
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
    expect(service.published<AttentionRaised>(AttentionRaised, about(message.caseRef)).some(({ code }) => code === 'AL-10')).toBe(
      free === 0,
    );
  });

  test('records that no partner is suitable, and asks a partner that joins later', async () => {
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

  test('alerts and follow-ups use a destination that is named later', async () => {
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

  test('asks a partner that had not replied again after a removal on a planned day', async () => {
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

  test('asks a partner that was full on the planned days', async () => {
    await service.partner('ngo-harbour');
    const message = facts({ travelWindow: { earliest: '2027-09-20', latest: '2027-09-22' } });
    const { requestId } = await service.requested(message);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/decline`, { reason: 'capacity' });
    service.clock.set(REMOVED);
    await service.send(removal(message.caseRef));
    await takesOver(COORDINATOR, message.caseRef, '2027-06-07');
  });

  test('a moved confirmation that is not reaffirmed lapses, and other partners are asked', async () => {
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
    // Only the partner was asked to reaffirm. If it does not reply, the alert escalates only in this authority.
    expect(await alarm(caseRef, 'AL-09')).toMatchObject({ reasons: ['moved'], authority: 'authority-north' });
  });
});

test.each(['barred', 'suspended'])('a partner %s during a departure correction loses access at once', async (how) => {
  const { partnerId } = await service.partner('ngo-harbour');
  const caseRef = await arrived();
  await service.send(messageOf(ReturnReopened, returnEvent(caseRef, 8)));
  await service.settled();
  await service.due();
  const [request] = await service.rows<{ id: string }>('SELECT support_request_id AS id FROM support_case WHERE case_ref = $1', [caseRef]);
  const out = await (how === 'barred'
    ? service.call('olga.officer', 'post', `/api/support-requests/${request!.id}/bar`, { partnerId })
    : service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' }));
  expect(out.status).toBe(200);
  await service.due();
  for (const condition of ['concern', 'safe']) expect((await arrive(caseRef, { condition, at: LANDS })).status).toBe(404);
  await service.send(departed(caseRef, { version: 9 }));
  expect(await states(caseRef)).toBe('planned,planned,planned,planned');
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
  await service.expectPublished(
    AttentionRaised,
    (each) => each.caseRef === caseRef && each.code === 'AL-10' && each.reasons.includes('no-lead-partner'),
  );
});

test('a partner that becomes the lead while a departure is being corrected makes the visits', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const caseRef = await onTheWay();
  service.clock.set(LANDS);
  await arrive(caseRef, { condition: 'safe', at: LANDS });
  await service.partner('ngo-lighthouse');
  await service.send(messageOf(ReturnReopened, returnEvent(caseRef, 8)));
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

test('suspending the lead raises an alert until another partner confirms', async () => {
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

  // No partner is responsible for the visit that falls due meanwhile, so the users who must find a partner are alerted.
  service.clock.set('2027-05-03T14:00:00.000Z');
  await service.due();
  const missed = await alarm(caseRef, 'AL-18');
  expect([missed.audience, missed.reasons]).toEqual([
    [{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }],
    ['no-lead-partner'],
  ]);

  const [asked] = (await service.call(OTHER, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
  const services = asked?.services.map(({ code }) => code).sort();
  // Reception and onward transport are over.
  expect([services, asked?.plannedWeeks]).toEqual([
    ['SV-05', 'SV-08', 'SV-16', 'SV-23', 'SV-26'],
    { from: '2027-05-03', to: '2027-05-09' },
  ]);
  const days = { coversFrom: asked?.plannedWeeks?.from, coversTo: asked?.plannedWeeks?.to };
  await service.settled();
  expect(service.published(AttentionCleared, ({ dedupeKey }) => dedupeKey === lost.dedupeKey)).toEqual([]);
  expect((await service.confirm(OTHER, asked?.supportRequestId ?? '', { services, ...days })).status).toBe(201);
  await service.expectPublished(AttentionCleared, ({ dedupeKey }) => dedupeKey === lost.dedupeKey);
  expect((await report(first?.id ?? '', {}, OTHER)).status).toBe(201);
  // A later revision, such as a change of mind about visits, keeps the new partner in place.
  await service.requested(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2 }));
  await service.due();
  expect((await service.call(OTHER, 'get', '/api/follow-ups')).body.items).toHaveLength(3);
  await service.emptyDirectory();
});

describe('a revision months later, with expired evidence', () => {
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
  ])('with %j the confirmation of a partner for adults is %s and not in doubt', async (change, state) => {
    await revise(await arrived(), 2, change);
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state, in_doubt: false }]);
  });

  test('requests only the new needs, with an alert until they are confirmed', async () => {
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
    await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
    expect(service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.code === 'AL-10')).toHaveLength(1);
  });

  test('requests no visits when declined monitoring becomes unknown', async () => {
    const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
    await revise(caseRef, 2, { monitoringChoice: 'unknown' });
    expect(await asked()).toEqual([]);
    await revise(caseRef, 3, { monitoringChoice: 'accepted' });
    expect(await asked()).toContainEqual(expect.objectContaining({ services: ['SV-26'] }));
  });

  test('requests no visits when declined monitoring becomes unknown while the travel window is still open', async () => {
    const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
    const known = facts({ caseRef, revision: 2, facts: { ...facts().facts, monitoringChoice: 'unknown' } });
    await service.requested(messageOf(ReturnRevised, { ...known }));
    expect(await asked()).toEqual([]);
  });

  test('clears the alert for a new need even if an older need is unmet', async () => {
    const caseRef = await arrived();
    await service.rows(`UPDATE confirmation SET services = array_remove(services, 'SV-26')`);
    await service.partner('ngo-lighthouse', { services: ['SV-18'] });
    const { requestId } = await revise(caseRef, 2, { threatsReceived: 'yes' });
    const { dedupeKey } = await alarm(caseRef, 'AL-10');
    await service.confirm(OTHER, requestId, { services: ['SV-18'], coversFrom: '2027-07-05', coversTo: '2027-07-11' });
    await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  });

  test('keeps the alert while a telephone confirmation awaits its call-back', async () => {
    const caseRef = await arrived();
    const { partnerId } = await service.partner('ngo-village', { services: ['SV-18'], partner: { hasAccount: false } });
    const { requestId } = await revise(caseRef, 2, { threatsReceived: 'yes' });
    const raised = await alarm(caseRef, 'AL-10');
    const onBehalf = { partnerId, saidBy: 'Head of house', channel: 'phone' };
    const answer = { services: ['SV-18'], coversFrom: '2027-07-05', coversTo: '2027-07-11', onBehalf };
    expect((await service.confirm('leo.liaison', requestId, answer)).status).toBe(201);
    expect(await isCleared(raised)).toBe(false);
  });

  test('a lead partner that declines additional services remains the lead, and a partner added later is asked', async () => {
    await service.partner('ngo-harbour', { services: [...BASELINE_SERVICES, 'SV-18'] });
    const caseRef = await arrived();
    const path = `/api/support-requests/${(await revise(caseRef, 2, { threatsReceived: 'yes' })).requestId}`;
    expect((await service.call(COORDINATOR, 'post', `${path}/decline`, { reason: 'capacity' })).status).toBe(200);
    expect((await service.call(COORDINATOR, 'get', path)).body).toMatchObject({ caseRef, confirmation: { state: 'standing' } });
    await service.partner('ngo-lighthouse', { services: ['SV-18'] });
    await service.due();
    expect(await asked()).toEqual([{ organisation: 'ngo-lighthouse', services: ['SV-18'] }]);
  });
});

test('an interim lead that declines for a conflict of interest loses access', async () => {
  const caseRef = await arrived();
  const [{ supportRequestId }] = (await service.call(COORDINATOR, 'get', '/api/support-requests')).body.items;
  await service.call(COORDINATOR, 'post', `/api/support-requests/${supportRequestId as string}/withdrawal`, { reason: 'funding' });
  const { requestId } = await service.requested(messageOf(ReturnRevised, { ...facts(), caseRef, revision: 2, addedServices: ['SV-22'] }));
  const path = `/api/support-requests/${requestId}`;
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).not.toEqual([]);
  expect((await service.call(COORDINATOR, 'post', `${path}/decline`, { reason: 'conflict-of-interest' })).status).toBe(200);
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
  expect((await service.call(COORDINATOR, 'get', path)).status).toBe(404);
  await service.expectPublished(AttentionRaised, ({ dedupeKey }) => dedupeKey === `AL-10:alone:${caseRef}`);
});

test('an officer can end the access of a former lead, but not of the current lead', async () => {
  const caseRef = await arrived();
  const [{ supportRequestId, partnerId }] = (await service.call(COORDINATOR, 'get', '/api/support-requests')).body.items;
  const path = `/api/support-requests/${supportRequestId as string}`;
  const end = async () => (await service.call('olga.officer', 'post', `${path}/former-lead/end`, { partnerId })).status;
  expect(await end()).toBe(422);
  await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason: 'funding' });
  expect((await service.call('olga.officer', 'get', `${path}/matching`)).body).toMatchObject({ formerLead: { partnerId } });
  service.clock.advance({ hours: 1 });
  expect(await end()).toBe(200);
  await service.due();
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
  expect((await service.call(COORDINATOR, 'get', path)).status).toBe(404);
  expect((await service.call('olga.officer', 'get', `${path}/matching`)).body).toMatchObject({ formerLead: null, barred: [] });
  // Intake closes the handover with this message.
  await service.expectPublished(SupportWithdrawn, (each) => each.caseRef === caseRef && each.at === service.clock.now().toISOString());
  await service.expectPublished(AttentionRaised, ({ dedupeKey }) => dedupeKey === `AL-10:alone:${caseRef}`);
});

test('a person found to be a child after arriving gets the extra visits that are still ahead', async () => {
  const caseRef = await arrived();
  await service.requested(messageOf(ReturnRevised, { ...facts({ facts: { ...facts().facts, isChild: 'yes' } }), caseRef, revision: 2 }));
  expect((await followUps(caseRef)).map(({ due }) => due)).toEqual(['2027-04-23', '2027-05-23', '2027-06-23', '2027-09-23', '2028-03-23']);
});

test('an interim lead can withdraw only for a conflict of interest', async () => {
  const caseRef = await arrived();
  const [{ supportRequestId }] = (await service.call(COORDINATOR, 'get', '/api/support-requests')).body.items;
  const path = `/api/support-requests/${supportRequestId as string}`;
  const withdraw = async (reason: string) => (await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason })).status;
  expect([await withdraw('funding'), await withdraw('capacity')]).toEqual([200, 404]);
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).not.toEqual([]);
  expect(await withdraw('conflict-of-interest')).toBe(200);
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toEqual([]);
  expect([(await service.call(COORDINATOR, 'get', path)).status, await withdraw('conflict-of-interest')]).toEqual([404, 404]);
  await service.expectPublished(AttentionRaised, ({ dedupeKey }) => dedupeKey === `AL-10:alone:${caseRef}`);
});

test('a new lead during the journey confirms the arrival', async () => {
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

test('after a new place of risk is recorded, the lead partner remains responsible until another partner confirms', async () => {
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
  // The same applies if the flight is diverted meanwhile.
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

test('a partner barred during the journey loses access without a replacement', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const caseRef = await onTheWay();
  const [request] = await service.rows<{ id: string }>('SELECT support_request_id AS id FROM support_case WHERE case_ref = $1', [caseRef]);
  expect((await service.call('olga.officer', 'post', `/api/support-requests/${request!.id}/bar`, { partnerId })).status).toBe(200);
  await service.expectPublished(SupportLapsed, about(caseRef));
  const { audience } = await alarm(caseRef, 'AL-10', 'critical');
  expect(audience).toEqual([{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }]);
  expect(await service.rows('SELECT partner_id FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([{ partner_id: null }]);
  expect((await service.call(COORDINATOR, 'get', '/api/support-requests')).body.items).toEqual([]);
  expect((await service.call(COORDINATOR, 'post', `/api/returns/${caseRef}/concern`, { safety: 'threatened' })).status).toBe(404);
});

test('a partner barred after an aborted journey learns nothing', async () => {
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

test('a partner with expired documents still meets the person, but a suspended partner does not', async () => {
  const caseRef = await onTheWay();
  const [{ id } = { id: '' }] = await service.rows<{ id: string }>('SELECT partner_id AS id FROM partner');
  const change = (body: object, version: string) => service.call(OPERATOR, 'patch', `/api/partners/${id}`, body, { 'if-match': version });
  expect((await change({ registrationExpiresOn: '2027-03-22' }, '1')).status).toBe(200);
  await service.due();
  const lost = await alarm(caseRef, 'AL-10', 'critical');
  const awaited = () => service.rows<{ organisation: string }>('SELECT organisation FROM arrival WHERE case_ref = $1', [caseRef]);
  expect(await awaited()).toEqual([{ organisation: 'ngo-harbour' }]);
  // The partner still sees whom it is to meet, and intake gives it the person's name and contact details, although its confirmation covers
  // no services.
  const arriving = async () => (await service.call(COORDINATOR, 'get', '/api/support-requests?arriving=true')).body.items as PartnerView[];
  expect(await arriving()).toMatchObject([
    { caseRef, scheduledArrivalAt: expect.anything(), confirmation: { lead: true, state: 'staying' } },
  ]);
  const goesOn = await service.expectPublished(SupportConfirmed, (each) => each.caseRef === caseRef && each.version > 1);
  expect(goesOn).toMatchObject({ lead: true, organisation: 'ngo-harbour', validUntil: DEPARTED });
  expect((await arrive(caseRef, { condition: 'not-met', at: DEPARTED })).status).toBe(201);
  await service.partner('ngo-lighthouse');
  expect((await change({ status: 'suspended' }, '2')).status).toBe(200);
  await service.due();
  expect(await awaited()).toEqual([{ organisation: null }]);
  expect(await arriving()).toEqual([]);
  await service.expectPublished(SupportLapsed, (each) => each.caseRef === caseRef && each.version > goesOn.version);
  expect((await arrive(caseRef, { condition: 'safe', at: DEPARTED })).status).toBe(404);
  // Users who already know of the lost support get a separate alert that there is no lead partner, until a partner takes the lead.
  const alone = await service.expectPublished(AttentionRaised, (each) => each.caseRef === caseRef && each.dedupeKey !== lost.dedupeKey && each.code === 'AL-10'); // prettier-ignore
  const officers = { role: 'officer', organisation: 'authority-north' };
  expect([alone.severity, alone.audience, alone.reasons]).toEqual(['critical', [officers, { role: 'monitor' }], ['no-lead-partner']]);
  const [asked] = (await service.call(OTHER, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
  const services = asked?.services.map(({ code }) => code);
  expect((await service.confirm(OTHER, asked?.supportRequestId ?? '', { services })).status).toBe(201);
  await service.expectPublished(AttentionCleared, ({ dedupeKey }) => dedupeKey === alone.dedupeKey);
});

test('alerts when the partner of a child abroad loses its child licence', async () => {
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

test('each loss of support abroad raises a separate alert', async () => {
  await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse');
  const message = facts();
  const { requestId } = await service.requested(message);
  for (const [user, services] of [
    [OTHER, ['SV-16']],
    [COORDINATOR, BASELINE_SERVICES.filter((code) => code !== 'SV-16')],
  ] as const)
    expect((await service.confirm(user, requestId, { services })).status).toBe(201);
  await service.send(departed(message.caseRef));
  await service.settled();
  service.clock.set(DEPARTED);
  for (const user of [OTHER, COORDINATOR] as const)
    await service.call(user, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' });
  await service.settled();
  const losses = service.published(AttentionRaised, ({ caseRef, code }) => caseRef === message.caseRef && code === 'AL-10');
  expect(new Set(losses.map(({ dedupeKey }) => dedupeKey)).size).toBe(2);
  const alertedFor = (code: string) => losses.find(({ reasons }) => reasons.includes(code))?.audience.map((each) => each.organisation);
  expect(alertedFor('SV-16')).toContain('ngo-harbour');
  expect(alertedFor('SV-23')).not.toContain('ngo-lighthouse');
  await service.send(messageOf(ReturnClosed, returnEvent(message.caseRef, 8)));
  for (const loss of losses) await service.expectPublished(AttentionCleared, ({ dedupeKey }) => dedupeKey === loss.dedupeKey);
});

test.each([
  ['in the air', '2027-03-25T05:00:00.000Z', false, true],
  ['overdue', '2027-03-26T05:00:00.000Z', false, true],
  ['there since yesterday', '2027-03-26T05:00:00.000Z', true, false],
])('reception is needed until the arrival, even after the travel window: %s', async (_, now, isMet, isLost) => {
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
  const losses = service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.code === 'AL-10');
  expect(losses).toMatchObject(isLost ? [{ severity: 'critical', reasons: ['SV-01'] }] : []);
  expect((await service.confirm(COORDINATOR, requestId, { services: ['SV-01'] })).status === 201).toBe(isLost);
});

test('when a partner’s yearly declaration expires, only the services that it still owes are lost', async () => {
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
  const lost = (of: string) => service.published(AttentionRaised, ({ caseRef, code }) => caseRef === of && code === 'AL-10');
  expect([finished, followed].map((caseRef) => lost(caseRef).map(({ reasons }) => reasons))).toEqual([[], [['SV-23', 'SV-26']]]);
});

test('a confirmation does not lapse during the journey', async () => {
  const caseRef = await onTheWay();
  service.clock.set('2027-04-10T09:00:00.000Z');
  await service.due();
  expect(await service.rows('SELECT state FROM confirmation WHERE case_ref = $1', [caseRef])).toEqual([{ state: 'standing' }]);
});

test('a revision that races a removal requests the actual departure day', async () => {
  const known = facts();
  await service.requested(known);
  await service.race(
    (tx) => service.app.get(ReturnEventService).depart(tx, [departed(known.caseRef, { outside: true })]),
    () => service.requested(facts({ caseRef: known.caseRef, revision: 2 })),
  );
  expect(await service.rows('SELECT left_on::text FROM support_request WHERE revision = 2')).toEqual([{ left_on: '2027-03-23' }]);
});

test('a replaced partner keeps no visit that was written concurrently', async () => {
  const { caseRef } = await firstVisit();
  const led = [{ caseRef, partnerId: newId(), organisation: 'ngo-lighthouse' }];
  await service.race(
    (tx) =>
      tx.query(`UPDATE arrival SET version = version + 1;
          INSERT INTO follow_up (follow_up_id, case_ref, authority, partner_id, organisation, by_liaison, position, month, due_at, overdue_at, state, report)
          SELECT gen_random_uuid(), case_ref, authority, partner_id, organisation, false, 0, 0, now(), now(), 'recorded', '{}' FROM arrival`),
    () => service.asSystem((tx) => service.app.get(ArrivalService).reassignLead(tx, led)),
  );
  expect(await service.rows(`SELECT FROM follow_up WHERE organisation = 'ngo-harbour'`)).toEqual([]);
});

test.each(['offer', 'arrival'])('liaisons get the %s written while its partner loses its account', async (table) => {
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
