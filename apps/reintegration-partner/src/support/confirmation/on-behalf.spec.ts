import { AttentionCleared, AttentionRaised, messageOf, ReturnRevised, SupportConfirmed, SupportLapsed } from '@safeguard/contracts';
import { COORDINATOR, EIGHT, facts } from '../../../test/harness.js';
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

  test('an answer counts after a second person has called back', async () => {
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

  test('whoever records the answer again during their call-back is no second person', async () => {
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
    expect(service.left(SupportConfirmed, about(message.caseRef))).toEqual([]);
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

  test('a call-back or telephone answer does not end a newer doubt', async () => {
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
    for (const services of [EIGHT.slice(1), EIGHT.slice(0, 1)]) {
      const { confirmationId } = (await service.confirm(LIAISON, requestId, { onBehalf, services })).body as { confirmationId: string };
      const { body } = await service.call(SECOND, 'get', path);
      expect(body.confirmation).toMatchObject({ confirmationId, state: 'awaiting-call-back' });
      expect(body.caseRef).toBe(services.length === 1 ? message.caseRef : undefined);
      expect((await service.call(SECOND, 'post', `${path}/confirmations/${confirmationId}/call-back`, {})).status).toBe(200);
    }
  });

  test('only those who know the case find a request by its reference', async () => {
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
    expect(service.left(SupportConfirmed, ({ caseRef }) => cases.some((each) => each.message.caseRef === caseRef))).toEqual([]);
    const said = 'SELECT case_ref AS "caseRef", state, said_by AS "saidBy", number_called AS "numberCalled", channel FROM confirmation';
    const { saidBy, numberCalled, channel } = onBehalf;
    expect(await service.rows(said)).toEqual([{ caseRef: message.caseRef, state: 'awaiting-call-back', saidBy, numberCalled, channel }]);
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
    await service.expectLeft(AttentionCleared, ({ dedupeKey }) => dedupeKey === `AL-32:${confirmationId}`);
  });

  test('a liaison employed by a partner cannot answer for that partner', async () => {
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

  test('the database counts no such answer without a call-back', async () => {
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
