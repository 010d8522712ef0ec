import {
  AttentionCleared,
  AttentionRaised,
  messageOf,
  ReturnApproved,
  ReturnDeparted,
  ReturnReopened,
  ReturnHourChanged,
  ReturnRevised,
  ReturnWithdrawn,
  StandingAnswer,
  SupportConfirmed,
  SupportStandingQuestion,
} from '@safeguard/contracts';
import { RabbitMqClient } from '@safeguard/messaging';
import { until } from '@safeguard/testing';
import { COORDINATOR, BASELINE_SERVICES, facts, OTHER, PartnerHarness, TODAY } from '../../../test/harness.js';
import { callBackKey, arrivalTimeAskedKey, arrivalTimeRefusedKey, arrivalTimeCallBackId } from '../support-request/support-messages.js';
import { about, duringCallBack, event, service, useConfirmationFixture } from '../../../test/confirmation-fixture.js';

useConfirmationFixture();

describe('the arrival time', () => {
  const NOON = '2027-03-23T12:00:00.000Z';
  const NIGHT = '2027-03-23T23:00:00.000Z';
  const changed = (caseRef: string, arrivesAt: string, at: string) =>
    service.send(messageOf(ReturnHourChanged, { caseRef, authority: 'authority-north', arrivesAt, at }));
  const refusalOf = async (path: string) => ({ refusalId: (await service.call(COORDINATOR, 'get', path)).body.arrivalHour.refusalId });
  const stateOf = async (path: string, user: Parameters<PartnerHarness['call']>[0] = COORDINATOR): Promise<string | undefined> =>
    ((await service.call(user, 'get', path)).body.arrivalHour as { state: string } | null)?.state;
  const acceptedFor = (caseRef: string, hour: string | null) =>
    service.expectPublished(SupportConfirmed, (each) => each.caseRef === caseRef && each.version > 1 && each.acceptedArrivalAt === hour);

  test('is accepted or refused by the lead partner, whose reply applies only to that time', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    const { requestId } = await service.requested(message);
    const path = `/api/support-requests/${requestId}`;
    const answerTime = (arrivesAt: string, answer: string, user = COORDINATOR, read = {}) =>
      service.call(user, 'post', `${path}/arrival-hour`, { arrivesAt, answer, ...read });
    await service.confirm(COORDINATOR, requestId);
    const officer = { sub: 'any.officer', organisation: 'authority-north', roles: ['officer'] };
    const shownToOfficer = async () => (await service.call(officer, 'get', `/api/support-requests?caseRef=${caseRef}`)).body.arrivalTime;
    expect([await stateOf(path), await shownToOfficer()]).toEqual([undefined, null]);
    await changed(caseRef, NIGHT, '2027-03-01T10:00:00.000Z');
    const asked = await service.expectPublished(AttentionRaised, (each) => each.code === 'AL-27' && each.caseRef === caseRef);
    // The audience includes the authority, so that a missing reply escalates only to that authority's senior officers.
    expect([asked.audience, asked.reasons]).toEqual([
      [
        { role: 'partner-coordinator', organisation: 'ngo-harbour' },
        { role: 'officer', organisation: 'authority-north' },
      ],
      ['new-hour'],
    ]);
    expect([await stateOf(path), await shownToOfficer()]).toEqual(['asked', 'asked']);

    expect((await answerTime(NIGHT, 'accepted', OTHER)).status).toBe(404);
    expect((await answerTime(NOON, 'accepted')).body.errors).toMatchObject([{ pointer: '#/arrivesAt', rule: 'hour-planned' }]);
    expect((await answerTime(NIGHT, 'refused')).body).toEqual({ arrivesAt: NIGHT, state: 'refused' });
    expect(await shownToOfficer()).toBe('refused');
    const refused = await service.expectPublished(
      AttentionRaised,
      (each) => each.caseRef === caseRef && each.reasons.includes('hour-refused'),
    );
    expect(refused.audience).toEqual([{ role: 'officer', organisation: 'authority-north' }]);
    expect((await answerTime(NIGHT, 'accepted', COORDINATOR, await refusalOf(path))).body).toEqual({ arrivesAt: NIGHT, state: 'accepted' });
    await acceptedFor(caseRef, NIGHT);
    for (const { dedupeKey } of [asked, refused]) await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === dedupeKey);

    await changed(caseRef, NOON, '2027-03-01T11:00:00.000Z');
    await acceptedFor(caseRef, null);
    expect(await stateOf(path)).toBe('asked');
    // An older change that arrives late is ignored.
    await changed(caseRef, NIGHT, '2027-03-01T10:30:00.000Z');
    await service.settled();
    expect((await answerTime(NOON, 'accepted')).body.state).toBe('accepted');

    // The next lead partner has not replied yet.
    await answerTime(NOON, 'refused');
    await service.partner('ngo-lighthouse');
    await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason: 'capacity' });
    expect((await service.confirm(OTHER, requestId)).status).toBe(201);
    expect(await stateOf(path, OTHER)).toBe('asked');
    // Every request to accept a time raises an alert with a key that is not already open. Alerts for requests that no longer apply are
    // cleared.
    const questions = () => service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour'));
    await until(() => questions().length === 3);
    expect(new Set(questions().map(({ dedupeKey }) => dedupeKey)).size).toBe(3);
    await service.call(OTHER, 'post', `${path}/withdrawal`, { reason: 'capacity' });
    const last = questions().find(({ audience }) => audience.some(({ organisation }) => organisation === 'ngo-lighthouse'));
    await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === last?.dedupeKey);
    // A refusal's alert is cleared when the case ends, even without a lead partner.
    const refusals = () => service.published(AttentionCleared, (each) => each.dedupeKey === refused.dedupeKey).length;
    await service.settled();
    const before = refusals();
    await service.send(messageOf(ReturnWithdrawn, { ...event(message, 9), by: 'authority' as const }));
    await until(() => refusals() > before);
  });

  test('is shown in the time zone of the current place of arrival', async () => {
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

  test('is sent for acceptance to a partner that confirms or reaffirms after the time was planned', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    const questions = () =>
      service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour')).length;
    const { requestId } = await service.requested(message);
    await changed(caseRef, NIGHT, '2027-03-01T10:00:00.000Z');
    await service.settled();
    expect(questions()).toBe(0);
    const { confirmationId } = (await service.confirm(COORDINATOR, requestId)).body as { confirmationId: string };
    await until(() => questions() === 1);

    // An unaccepted arrival time blocks nothing until the person is about to depart.
    const question = (departing: boolean) =>
      messageOf(SupportStandingQuestion, { heardConditions: [], departing, caseRef, revision: 1, confirmationIds: [confirmationId] });
    const checkFreshness = (departing = true) =>
      service.app.get(RabbitMqClient).ask(question(departing), StandingAnswer, { timeoutMs: 5_000 });
    expect(await checkFreshness(false)).toMatchObject({ stands: true });
    await service.send(messageOf(ReturnApproved, { ...event(message, 4), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }));
    await until(async () => (await service.rows(`SELECT FROM support_case WHERE phase = 'approved'`)).length === 1);
    expect(await checkFreshness()).toMatchObject({ stands: false, reasons: ['arrival-hour'] });
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/arrival-hour`, { arrivesAt: NIGHT, answer: 'accepted' });
    expect(await checkFreshness()).toMatchObject({ stands: true });

    const travelWindow = { earliest: '2027-04-26', latest: '2027-04-28' };
    const moved = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    await changed(caseRef, '2027-04-27T12:00:00.000Z', '2027-03-01T11:00:00.000Z');
    await service.settled();
    expect(questions()).toBe(1);
    expect((await service.call(COORDINATOR, 'post', `/api/support-requests/${moved.requestId}/reaffirmation`)).status).toBe(200);
    await until(() => questions() === 2);
    await service.send(messageOf(ReturnWithdrawn, { ...event(message, 9), by: 'authority' as const }));
    for (const { dedupeKey } of service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour')))
      await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  });

  test('is cleared when the journey is cancelled, and sent for acceptance again for the next journey', async () => {
    await service.partner('ngo-harbour');
    const message = facts();
    const { caseRef } = message;
    const { requestId } = await service.requested(message);
    const path = `/api/support-requests/${requestId}`;
    const questions = () => service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour'));
    await service.confirm(COORDINATOR, requestId);
    await changed(caseRef, NIGHT, '2027-03-01T10:00:00.000Z');
    await until(() => questions().length === 1);
    const about = { caseRef, authority: 'authority-north', arrivesAt: NIGHT };
    await service.send(messageOf(ReturnHourChanged, { ...about, cancelled: true, at: '2027-03-01T11:00:00.000Z' }));
    await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === questions()[0]?.dedupeKey);
    expect(await stateOf(path)).toBeUndefined();
    expect((await service.call(COORDINATOR, 'post', `${path}/arrival-hour`, { arrivesAt: NIGHT, answer: 'accepted' })).status).toBe(422);
    await changed(caseRef, NIGHT, '2027-03-01T12:00:00.000Z');
    await until(() => questions().length === 2);
    expect(await stateOf(path)).toBe('asked');
  });

  describe('as first planned', () => {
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
          const question = messageOf(SupportStandingQuestion, {
            heardConditions: [],
            departing: true,
            caseRef,
            revision: 1,
            confirmationIds: [confirmationId],
            ...more,
          });
          return (await service.app.get(RabbitMqClient).ask(question, StandingAnswer, { timeoutMs: 5_000 })).reasons;
        },
        say: (answer: string, read = {}) =>
          service.call(COORDINATOR, 'post', `${path}/arrival-hour`, { arrivesAt: NIGHT, answer, ...read }),
        questions: () => service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('new-hour')).length,
      };
    }

    test('must be accepted by a lead partner that set conditions, and blocks departure until then', async () => {
      const { caseRef, requestId, path, planned, approved, inTheWay: blockingReasons, say: answerTime, questions } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId, BY_DAY)).body as { confirmationId: string };
      expect(await service.expectPublished(SupportConfirmed, about(caseRef))).toMatchObject({ conditional: true });
      await approved();
      expect(await blockingReasons(confirmationId)).toEqual(['arrival-hour']);
      await planned();
      await planned();
      expect([questions(), await stateOf(path), await blockingReasons(confirmationId)]).toEqual([1, 'asked', ['arrival-hour']]);
      await answerTime('accepted');
      expect(await acceptedFor(caseRef, NIGHT)).toMatchObject({ conditional: true });
      expect(await blockingReasons(confirmationId)).toEqual([]);
    });

    test('blocks departure once its acceptance is retracted', async () => {
      const { requestId, planned, inTheWay: blockingReasons, say: answerTime } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId, BY_DAY)).body as { confirmationId: string };
      await planned();
      await answerTime('accepted');
      expect(await blockingReasons(confirmationId, { departing: true })).toEqual([]);
      await answerTime('refused');
      expect([await blockingReasons(confirmationId, { departing: false }), await blockingReasons(confirmationId)]).toEqual([
        [],
        ['arrival-hour'],
      ]);
    });

    test('stays refused when an earlier acceptance is resent', async () => {
      const { requestId, path, planned, say: answerTime } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      await answerTime('refused');
      const first = await refusalOf(path);
      expect((await answerTime('accepted', first)).status).toBe(200);
      await answerTime('refused');
      for (const read of [{}, first]) expect((await answerTime('accepted', read)).status).toBe(412);
      expect(await stateOf(path)).toBe('refused');
    });

    test('is listed as an open request only for the lead partner', async () => {
      const { requestId, path, planned, say: answerTime } = await given();
      const waiting = async (user = COORDINATOR) =>
        (await service.call(user, 'get', '/api/support-requests?open=true')).body.items.length as number;
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      expect(await waiting()).toBe(0);
      await planned();
      expect([await waiting(), await waiting(OTHER)]).toEqual([1, 0]);
      for (const answer of ['refused', 'accepted']) {
        expect((await answerTime(answer, await refusalOf(path))).body.state).toBe(answer);
        expect(await waiting()).toBe(0);
      }
    });

    test('is not listed as open after departure', async () => {
      const { requestId, planned, departed } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      await departed(true);
      expect((await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items).toEqual([]);
    });

    test('resends the conditions of a confirmation from before the upgrade', async () => {
      const { caseRef, requestId, planned } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      expect(await acceptedFor(caseRef, null)).toMatchObject({ lead: true, conditional: true });
    });

    test('is sent for acceptance to a later lead with conditions; a lead without conditions clears an earlier refusal', async () => {
      const { caseRef, requestId, path, planned, say: answerTime, questions } = await given();
      await planned();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await until(() => questions() === 1);
      await answerTime('refused');
      await service.partner('ngo-lighthouse');
      await service.call(COORDINATOR, 'post', `${path}/withdrawal`, { reason: 'capacity' });
      await service.settled();
      const cleared = () => service.published(AttentionCleared, (each) => each.dedupeKey === `AL-27:hour-refused:${caseRef}`).length;
      const before = cleared();
      await service.confirm(OTHER, requestId);
      await until(() => cleared() > before);
      expect([questions(), await stateOf(path, OTHER)]).toEqual([1, undefined]);
    });

    describe('with a second partner that is not the lead', () => {
      const READ = { othersConditions: ['arrival-by-day'] };
      async function split() {
        await service.partner('ngo-lighthouse');
        const all = await given();
        const led = await service.confirm(COORDINATOR, all.requestId, { services: BASELINE_SERVICES.filter((code) => code !== 'SV-01') });
        const otherConfirms = async (conditions: string[]) => {
          const { status, body } = await service.confirm(OTHER, all.requestId, { services: ['SV-01'], conditions });
          expect(status).toBe(201);
          return body.confirmationId as string;
        };
        const isHeld = async () => (await all.inTheWay(led.body.confirmationId as string)).includes('arrival-hour');
        return { ...all, otherSays: otherConfirms, isHeld };
      }

      test('is sent for acceptance to the lead partner, which sees only the conditions about the arrival time', async () => {
        const { caseRef, path, planned, approved, otherSays: otherConfirms, isHeld, say: answerTime, questions } = await split();
        await planned();
        await otherConfirms(['medicine-for-30-days', 'arrival-by-day', 'escort-to-arrival-point']);
        await approved();
        expect((await service.call(COORDINATOR, 'get', path)).body.arrivalHour).toMatchObject({ state: 'asked', ...READ });
        expect([await stateOf(path, OTHER), await isHeld()]).toEqual([undefined, true]);
        await until(() => questions() === 1);
        expect(await acceptedFor(caseRef, null)).toMatchObject({ lead: true, conditional: true });
        expect((await answerTime('accepted')).body.errors).toMatchObject([{ rule: 'conditions-read' }]);
        await answerTime('accepted', READ);
        expect(await isHeld()).toBe(false);
      });

      test('a new condition voids an acceptance', async () => {
        const { caseRef, path, approved, otherSays: otherConfirms, isHeld, say: answerTime } = await split();
        await changed(caseRef, NIGHT, AT);
        await until(async () => (await stateOf(path)) === 'asked');
        await answerTime('accepted');
        await otherConfirms(['arrival-by-day']);
        await approved();
        expect([await stateOf(path), await isHeld()]).toEqual(['asked', true]);
        await answerTime('accepted', READ);
        await service.db.query('UPDATE confirmation SET others_conditions = NULL');
        expect(await isHeld()).toBe(true);
        // The journey is saved once more.
        await changed(caseRef, NIGHT, '2027-03-01T11:00:00.000Z');
        await until(async () => (await stateOf(path)) === 'asked');
      });

      test('the lead is asked again to accept a refused time when the condition ends', async () => {
        const { requestId, path, planned, otherSays: otherConfirms, say: answerTime } = await split();
        await otherConfirms(['arrival-by-day']);
        await planned();
        await answerTime('refused');
        await service.call(OTHER, 'post', `${path}/withdrawal`, { reason: 'capacity' });
        expect((await service.confirm(COORDINATOR, requestId, { services: ['SV-01'] })).status).toBe(201);
        expect((await service.call(COORDINATOR, 'get', path)).body.arrivalHour).toMatchObject({ state: 'asked', othersConditions: [] });
      });
    });

    test('is not sent for acceptance after departure, even if its message is delivered late', async () => {
      const { requestId, path, planned, departed, say: answerTime, questions } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await departed();
      await planned();
      expect([questions(), await stateOf(path), (await answerTime('refused')).status]).toEqual([0, undefined, 422]);
    });

    test('leaves no alert or reply behind after a removal without clearance', async () => {
      const { caseRef, requestId, planned, departed, say: answerTime } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId, BY_DAY)).body as { confirmationId: string };
      await planned();
      await answerTime('refused');
      await service.settled();
      const keys = [
        arrivalTimeAskedKey(confirmationId, new Date(NIGHT)),
        arrivalTimeRefusedKey(caseRef),
        callBackKey(arrivalTimeCallBackId(confirmationId)),
      ];
      const cleared = () => keys.map((key) => service.published(AttentionCleared, ({ dedupeKey }) => dedupeKey === key).length);
      const before = cleared();
      service.clock.set(`${TODAY}T10:00:00.000Z`);
      await departed(true);
      await until(() => cleared().every((count, index) => count > (before[index] ?? 0)));
      expect(await service.rows('SELECT refused FROM arrival_hour')).toEqual([{ refused: false }]);
    });

    test.each([
      ['is requested again', `${TODAY}T11:00:00.000Z`, 2],
      ['is not requested again once it has passed', NIGHT, 1],
    ])('%s when a person removed without clearance is back', async (_, now, expected) => {
      const { requestId, planned, departed, back, approved, say: answerTime, questions } = await given();
      await service.confirm(COORDINATOR, requestId, BY_DAY);
      await planned();
      await answerTime('refused');
      await departed(true);
      service.clock.set(now);
      await back();
      await approved(7);
      await service.settled();
      expect(questions()).toBe(expected);
    });

    test('is not sent for acceptance to a lead partner without conditions until the journey is rescheduled', async () => {
      const { caseRef, requestId, path, planned, approved, inTheWay: blockingReasons, say: answerTime, questions } = await given();
      const { confirmationId } = (await service.confirm(COORDINATOR, requestId)).body as { confirmationId: string };
      await approved();
      await planned();
      expect([questions(), await stateOf(path), await blockingReasons(confirmationId)]).toEqual([0, undefined, []]);
      expect((await answerTime('refused')).status).toBe(422);
      // The message about the changed time arrives out of order, and both messages have the same timestamp.
      await changed(caseRef, NIGHT, AT);
      await until(() => questions() === 1);
      await planned();
      expect(await stateOf(path)).toBe('asked');
    });
  });

  test('an acceptance given by telephone counts after a second person’s call-back', async () => {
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
    const response = await service.call(LIAISON, 'post', `${path}/arrival-hour`, { arrivesAt: NIGHT, answer: 'accepted', onBehalf });
    expect(response.body.state).toBe('awaiting-call-back');
    const waiting = await service.call(SECOND, 'get', '/api/support-requests?open=true');
    expect(waiting.body.items).toMatchObject([{ arrivalHour: { state: 'awaiting-call-back' } }]);
    expect((await service.call(SECOND, 'post', `${path}/arrival-hour/call-back`, { arrivesAt: NOON })).status).toBe(412);
    await expect(service.db.query('UPDATE arrival_hour SET called_back_by = told_to')).rejects.toThrow('arrival_hour_second_person');
    expect((await service.call(LIAISON, 'post', `${path}/arrival-hour/call-back`, {})).body.type).toBe('/problems/second-person');
    await service.settled();
    const isAccepted = (each: SupportConfirmed): boolean => each.caseRef === message.caseRef && each.acceptedArrivalAt === NIGHT;
    expect(service.published(SupportConfirmed, isAccepted)).toEqual([]);
    expect((await service.call(SECOND, 'post', `${path}/arrival-hour/call-back`, {})).body.state).toBe('accepted');
    await acceptedFor(message.caseRef, NIGHT);
    const logged = JSON.stringify(await service.rows('SELECT detail FROM audit_entry WHERE subject = $1', [message.caseRef]));
    expect(logged).not.toMatch(new RegExp(`Head of house|${NIGHT}|${partnerId}`));
    expect(await service.rows('SELECT said FROM partner_word WHERE case_ref = $1 ORDER BY action', [message.caseRef])).toEqual([
      { said: { answer: 'accepted', arrivesAt: NIGHT, told: onBehalf } },
      { said: { arrivesAt: NIGHT } },
    ]);

    // A call-back applies only to the time, liaison and confirmation with which it began.
    const relay = async (user: typeof LIAISON | typeof SECOND, arrivesAt: string, at: string) => {
      await changed(message.caseRef, arrivesAt, `${TODAY}T${at}:00.000Z`);
      await service.settled();
      await service.call(user, 'post', `${path}/arrival-hour`, { arrivesAt, answer: 'accepted', onBehalf });
    };
    await relay(LIAISON, NOON, '11:00');
    for (const user of [LIAISON, SECOND] as const) {
      duringCallBack(() => relay(user, NIGHT, '12:00'));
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
