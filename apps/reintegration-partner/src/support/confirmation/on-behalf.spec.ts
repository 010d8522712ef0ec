import { AttentionCleared, AttentionRaised, messageOf, ReturnRevised, SupportConfirmed, SupportLapsed } from '@safeguard/contracts';
import { COORDINATOR, BASELINE_SERVICES, facts } from '../../../test/harness.js';
import { CapacityService } from '../../directory/capacity/capacity.service.js';
import { about, duringCallBack, intake, service, useConfirmationFixture } from '../../../test/confirmation-fixture.js';

useConfirmationFixture();

describe('answers on behalf of a partner without an account', () => {
  const LIAISON = 'leo.liaison';
  const SECOND = { sub: 'lena.liaison', organisation: 'operations', roles: ['partner-liaison'] };
  const asked = async () => {
    const { partnerId } = await service.partner('ngo-village', { partner: { hasAccount: false } });
    const message = facts();
    const { requestId } = await service.requested(message);
    return { message, requestId, onBehalf: { partnerId, saidBy: 'Head of house', channel: 'phone', numberCalled: '+373 22 000000' } };
  };

  test('a relayed reply counts after a second person has called back', async () => {
    const { message, requestId, onBehalf } = await asked();
    expect((await service.call(LIAISON, 'get', '/api/support-requests?open=true')).body.items).toHaveLength(1);
    const answer = await service.confirm(LIAISON, requestId, { onBehalf });
    expect([answer.status, answer.body.state]).toEqual([201, 'awaiting-call-back']);
    const waits = (each: { readonly dedupeKey: string }): boolean => each.dedupeKey === `AL-32:${String(answer.body.confirmationId)}`;
    expect(await service.expectPublished(AttentionRaised, waits)).toMatchObject({ caseRef: null, audience: [{ role: 'partner-liaison' }] });
    expect((await service.call(SECOND, 'get', '/api/support-requests?open=true')).body.items).toMatchObject([
      { confirmation: { saidBy: 'Head of house' } },
    ]);
    const path = `/api/support-requests/${requestId}/confirmations/${String(answer.body.confirmationId)}/call-back`;
    expect((await service.call(LIAISON, 'post', path, {})).body.type).toBe('/problems/second-person');
    await service.settled();
    expect(service.published(SupportConfirmed, about(message.caseRef))).toEqual([]);
    intake.same = true;
    expect((await service.call(SECOND, 'post', path, {})).body.type).toBe('/problems/second-person');
    intake.same = false;
    expect((await service.call(SECOND, 'post', path, {})).status).toBe(200);
    expect(await service.expectPublished(SupportConfirmed, about(message.caseRef))).toMatchObject({
      organisation: 'ngo-village',
      lead: true,
      byLiaison: true,
    });
    await service.expectPublished(AttentionCleared, waits);
    expect((await service.call(SECOND, 'get', '/api/support-requests?open=true')).body.items).toEqual([]);
    expect((await service.call(SECOND, 'post', path, {})).body.type).toBe('/problems/not-awaiting-call-back');
  });

  test('a liaison who records the reply again during the call-back is not a second person', async () => {
    const { requestId, onBehalf } = await asked();
    const { body } = await service.confirm(LIAISON, requestId, { onBehalf });
    const path = `/api/support-requests/${requestId}/confirmations/${String(body.confirmationId)}`;
    duringCallBack(() => service.call(SECOND, 'post', `${path}/reaffirmation`, { saidBy: 'Head of house', channel: 'phone' }));
    expect((await service.call(SECOND, 'post', `${path}/call-back`, {})).body.type).toBe('/problems/second-person');
    expect((await service.call(LIAISON, 'post', `${path}/call-back`, {})).status).toBe(200);
  });

  test('intake learns of no confirmation before its call-back', async () => {
    const { message, requestId, onBehalf } = await asked();
    await service.confirm(LIAISON, requestId, { onBehalf });
    const travelWindow = { earliest: '2027-03-24', latest: '2027-03-26' };
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    await service.settled();
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'awaiting-call-back' }]);
    expect(service.published(SupportConfirmed, about(message.caseRef))).toEqual([]);
  });

  test('a call-back is checked against the current needs', async () => {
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

  test('a call-back or a reply by telephone does not resolve a newer doubt', async () => {
    const { partnerId, serviceIds } = await service.partner('ngo-village', { partner: { hasAccount: false } });
    const { requestId } = await service.requested(facts());
    const [path, told] = [`/api/support-requests/${requestId}`, { saidBy: 'Head of house', channel: 'phone' }];
    const { body } = await service.confirm(LIAISON, requestId, { onBehalf: { partnerId, ...told } });
    const caller = { issuer: '', userId: 'link', name: '', organisation: 'ngo-village', roles: ['partner-coordinator' as const] };
    const afterLosing = async (code: string) => {
      await service.app.get(CapacityService).setFree(caller, partnerId, serviceIds[code]!, { free: 0 }, { isOfToday: true });
      return { seen: (await service.call(SECOND, 'get', path)).body.confirmation.doubt.seen as string };
    };
    const postAction = async (act: string, statement: object) =>
      (await service.call(SECOND, 'post', `${path}/confirmations/${String(body.confirmationId)}/${act}`, statement)).status;
    const [first, second] = [await afterLosing('SV-05'), await afterLosing('SV-08')];
    expect([await postAction('call-back', {}), await postAction('call-back', first), await postAction('call-back', second)]).toEqual([
      412, 412, 200,
    ]);
    const third = await afterLosing('SV-23');
    for (const old of [{}, first, second]) expect(await postAction('reaffirmation', { ...told, ...old })).toBe(412);
    expect(await postAction('reaffirmation', { ...told, ...third })).toBe(200);
    expect((await service.call(SECOND, 'get', path)).body.confirmation).toMatchObject({ inDoubt: false, doubt: null });
  });

  test('the liaison can open either partner’s request, by default the lead’s', async () => {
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

  test('a second confirmation is shown while it awaits its call-back', async () => {
    const { message, requestId, onBehalf } = await asked();
    const path = `/api/support-requests/${requestId}`;
    for (const services of [BASELINE_SERVICES.slice(1), BASELINE_SERVICES.slice(0, 1)]) {
      const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf, services })).body as { confirmationId: string };
      const { body } = await service.call(SECOND, 'get', path);
      expect(body.confirmation).toMatchObject({ confirmationId, state: 'awaiting-call-back' });
      expect(body.caseRef).toBe(services.length === 1 ? message.caseRef : undefined);
      expect((await service.call(SECOND, 'post', `${path}/confirmations/${confirmationId}/call-back`, {})).status).toBe(200);
    }
  });

  test('only users who know the case can find a request by the case reference', async () => {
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

  test('the lost-support alert stays open until the call-back', async () => {
    await service.partner('ngo-harbour');
    const { message, requestId, onBehalf } = await asked();
    await service.confirm(COORDINATOR, requestId);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'capacity' });
    const { dedupeKey } = await service.expectPublished(
      AttentionRaised,
      (each) => each.code === 'AL-10' && each.caseRef === message.caseRef,
    );
    const isOver = (each: AttentionCleared): boolean => each.dedupeKey === dedupeKey;
    const confirmation = await service.confirm(LIAISON, requestId, { onBehalf });
    expect([confirmation.status, confirmation.body.state]).toEqual([201, 'awaiting-call-back']);
    await service.settled();
    expect(service.published(AttentionCleared, isOver)).toEqual([]);
    const path = `/api/support-requests/${requestId}/confirmations/${String(confirmation.body.confirmationId)}/call-back`;
    expect((await service.call(SECOND, 'post', path, {})).status).toBe(200);
    await service.expectPublished(AttentionCleared, isOver);
  });

  test('a counter-offer by telephone needs a named source and a call-back', async () => {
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
    expect(service.published(SupportConfirmed, ({ caseRef }) => cases.some((each) => each.message.caseRef === caseRef))).toEqual([]);
    const sourceSql =
      'SELECT case_ref AS "caseRef", state, said_by AS "saidBy", number_called AS "numberCalled", channel FROM confirmation';
    const { saidBy, numberCalled, channel } = onBehalf;
    expect(await service.rows(sourceSql)).toEqual([
      { caseRef: message.caseRef, state: 'awaiting-call-back', saidBy, numberCalled, channel },
    ]);
    expect(await service.rows('SELECT state FROM offer WHERE case_ref = $1', [unknown.caseRef])).toEqual([{ state: 'open' }]);
  });

  test('requires a liaison, a named source and a partner without an account', async () => {
    const { requestId, onBehalf } = await asked();
    expect((await service.confirm(LIAISON, requestId)).status).toBe(422);
    expect((await service.confirm(COORDINATOR, requestId, { onBehalf })).status).toBe(403);
    const { partnerId } = await service.partner('ngo-harbour');
    expect((await service.confirm(LIAISON, requestId, { onBehalf: { ...onBehalf, partnerId } })).status).toBe(404);
  });

  test('an early confirmation can be reaffirmed by telephone', async () => {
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

  test('a moved confirmation needs a new call-back', async () => {
    const { message, requestId, onBehalf } = await asked();
    const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf })).body as { confirmationId: string };
    await service.call(SECOND, 'post', `/api/support-requests/${requestId}/confirmations/${confirmationId}/call-back`, {});
    const travelWindow = { earliest: '2027-04-26', latest: '2027-04-28' };
    const moved = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    const path = `/api/support-requests/${moved.requestId}/confirmations/${confirmationId}`;
    await service.expectPublished(SupportLapsed, about(message.caseRef));
    // The alert that asks for the reaffirmation names the case.
    expect((await service.call(LIAISON, 'get', `/api/support-requests?caseRef=${message.caseRef}`)).body.items).toHaveLength(1);
    const told = { saidBy: 'Head of house', channel: 'phone' };
    expect((await service.call(SECOND, 'post', `${path}/reaffirmation`, told)).body.state).toBe('awaiting-call-back');
    expect((await service.call(SECOND, 'post', `${path}/call-back`, {})).body.type).toBe('/problems/second-person');
    await service.settled();
    const isReconfirmed = (each: SupportConfirmed): boolean =>
      each.caseRef === message.caseRef && each.coversFrom === travelWindow.earliest;
    expect(service.published(SupportConfirmed, isReconfirmed)).toEqual([]);
    expect((await service.call(LIAISON, 'post', `${path}/call-back`, {})).status).toBe(200);
    const [lapsed] = service.published(SupportLapsed, about(message.caseRef));
    expect((await service.expectPublished(SupportConfirmed, isReconfirmed)).version).toBeGreaterThan(lapsed?.version ?? Infinity);
  });

  test('a moved confirmation lapses without a timely call-back', async () => {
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
    await service.expectPublished(AttentionCleared, ({ dedupeKey }) => dedupeKey === `AL-32:${confirmationId}`);
  });

  test('a liaison employed by a partner cannot reply for that partner', async () => {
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
    // If the partner has no account, the liaison sees the request and must name the source of the partner's reply.
    await service.rows('UPDATE offer SET by_liaison = true');
    expect(await answers()).toEqual([200, 404]);
  });

  test('the database refuses to activate a relayed confirmation without a call-back', async () => {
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
