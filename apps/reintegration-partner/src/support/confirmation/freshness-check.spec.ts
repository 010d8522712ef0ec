import { randomUUID } from 'node:crypto';
import {
  BarsChanged,
  PartnerKeptAway,
  PartnerOut,
  AttentionCleared,
  AttentionRaised,
  messageOf,
  PartnerBarred,
  ReturnApproved,
  ReturnSubmitted,
  ReturnReopened,
  ReturnRelated,
  ReturnRefused,
  ReturnRevised,
  StandingAnswer,
  SupportConfirmed,
  SupportDeclined,
  SupportLapsed,
  SupportStandingQuestion,
} from '@safeguard/contracts';
import { RabbitMqClient } from '@safeguard/messaging';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { COORDINATOR, BASELINE_SERVICES, facts, OPERATOR, OTHER, person, TODAY } from '../../../test/harness.js';
import { PartnerNameConsumer } from '../../directory/partner/partner-name.consumer.js';
import { FreshnessCheckService } from './freshness-check.service.js';
import { about, event, held, service, useConfirmationFixture } from '../../../test/confirmation-fixture.js';

useConfirmationFixture();

describe('conditions for the authority', () => {
  const MEDICINE = 'medicine-for-30-days' as const;
  async function given() {
    await service.partner('ngo-harbour');
    await service.partner('ngo-lighthouse');
    const message = facts();
    const { caseRef } = message;
    const { requestId } = await service.requested(message);
    const led = await service.confirm(COORDINATOR, requestId, { services: BASELINE_SERVICES.filter((code) => code !== 'SV-01') });
    const other = await service.confirm(OTHER, requestId, { services: ['SV-01'], conditions: [MEDICINE] });
    const confirmationIds = [led.body.confirmationId, other.body.confirmationId] as string[];
    const ask = async (overrides: object) => {
      const question = messageOf(SupportStandingQuestion, {
        heardConditions: [],
        departing: false,
        caseRef,
        revision: 1,
        confirmationIds,
        ...overrides,
      });
      const { stands: isValid, reasons } = await service.app.get(RabbitMqClient).ask(question, StandingAnswer, { timeoutMs: 5_000 });
      return isValid ? 'stands' : reasons;
    };
    const publishedVersion = (version: number) =>
      service.expectPublished(SupportConfirmed, (each) => each.confirmationId === confirmationIds[1] && each.version === version);
    return { message, caseRef, ask, told: publishedVersion };
  }

  test('block departure until intake knows them, and are sent again', async () => {
    const { message, caseRef, ask, told: publishedVersion } = await given();
    expect(await ask({ heardConditions: [{ caseRef, conditions: [] }] })).toEqual(['conditions-not-heard']);
    for (const version of [1, 2]) expect(await publishedVersion(version)).toMatchObject({ lead: false, authorityConditions: [MEDICINE] });
    expect(await ask({ heardConditions: [{ caseRef, conditions: [MEDICINE] }] })).toBe('stands');
    // This is the check for a relative's departure.
    expect(await ask({ caseRef: newId(), heardConditions: [{ caseRef, conditions: [] }] })).toContain('conditions-not-heard');
    expect(await ask({})).toBe('stands');
    await service.send(messageOf(ReturnApproved, { ...event(message, 4), outcomeDigest: 'a'.repeat(64), level: 'standard' as const }));
    await until(async () => (await service.rows(`SELECT FROM support_case WHERE phase = 'approved'`)).length === 1);
    // The freshness check before a decision does not check conditions.
    expect(await ask({ heardConditions: [] })).toBe('stands');
  });

  test('are published again for a confirmation stored by an earlier software version', async () => {
    const { told: publishedVersion } = await given();
    const versions = () => service.rows('SELECT version FROM confirmation ORDER BY lead');
    await service.due();
    expect(await versions()).toEqual([{ version: 1 }, { version: 1 }]);
    await service.db.query('UPDATE confirmation SET conditions_told = DEFAULT');
    await service.due();
    await service.due();
    expect(await publishedVersion(2)).toMatchObject({ authorityConditions: [MEDICINE] });
    expect(await versions()).toEqual([{ version: 2 }, { version: 1 }]);
  });
});

describe('the freshness check', () => {
  const ask = async (caseRef: string, revision: number, confirmationIds: string[], related: string[] = []) => {
    const { stands: isValid, reasons } = await service.app
      .get(RabbitMqClient)
      .ask(
        messageOf(SupportStandingQuestion, { heardConditions: [], departing: false, caseRef, revision, confirmationIds, related }),
        StandingAnswer,
        { timeoutMs: 5_000 },
      );
    return { stands: isValid, reasons };
  };
  const confirmed = async () => {
    const { partnerId } = await service.partner('ngo-harbour');
    const message = facts();
    const { requestId } = await service.requested(message);
    const { body } = await service.confirm(COORDINATOR, requestId);
    return { message, requestId, partnerId, id: String(body.confirmationId) };
  };

  test('passes while the confirmation covers everything', async () => {
    const { message, id } = await confirmed();
    expect(await ask(message.caseRef, 1, [id])).toEqual({ stands: true, reasons: [] });
  });

  test('fails once the return is refused', async () => {
    const { message, id } = await confirmed();
    await service.send(messageOf(ReturnRefused, event(message, 9)));
    await service.settled();
    expect(await ask(message.caseRef, 1, [id])).toEqual({ stands: false, reasons: ['request-closed'] });
  });

  test('fails after a change of travel dates until the partner reaffirms', async () => {
    const { message, id } = await confirmed();
    const travelWindow = { earliest: '2027-04-26', latest: '2027-04-28' };
    const { requestId } = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, travelWindow }));
    expect(await ask(message.caseRef, 2, [id])).toEqual({ stands: false, reasons: ['confirmation-ended', ...BASELINE_SERVICES] });
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/reaffirmation`);
    expect((await ask(message.caseRef, 2, [id])).stands).toBe(true);
  });

  test('fails when too few places are reserved', async () => {
    const { message, id } = await confirmed();
    await service.rows('UPDATE support_request SET persons = 2, adults = 2');
    expect(await ask(message.caseRef, 1, [id])).toEqual({ stands: false, reasons: ['units', ...BASELINE_SERVICES] });
  });

  test('after departure, ignores a change of languages but not a suspension', async () => {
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
  ])('is still valid once a companion has turned 18: %s', async (_, addedServices, isValid) => {
    const services = [...BASELINE_SERVICES, 'SV-14', ...addedServices];
    await service.partner('ngo-harbour', { services, partner: { childLicensed: true, childPolicy: true, childStaffVetted: true } });
    const [mother, daughter] = [person(), person({ role: 'accompanying', ageBand: '16-17' })];
    const message = facts({ persons: [mother, daughter], facts: { ...facts().facts, dependentChildren: 'yes' }, addedServices });
    const { body } = await service.confirm(COORDINATOR, (await service.requested(message)).requestId, { services });
    const persons = [mother, { ...daughter, ageBand: '18-20' as const }];
    const { requestId } = await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, persons }));
    expect((await ask(message.caseRef, 2, [body.confirmationId])).stands).toBe(isValid);
    if (isValid) return;
    expect((await service.confirm(COORDINATOR, requestId, { services })).status).toBe(201);
    expect(await held('SV-21')).toBe(2);
  });

  const setFirstOperator = () => service.rows(`UPDATE partner SET checked_by = 'another' WHERE status = 'suspended'`);
  const excludedPartners = async (caseRef: string, related: string[] = [], evidenceIssuers: object = { issuersNamed: true }) =>
    (
      await service.app
        .get(FreshnessCheckService)
        .answer({ heardConditions: [], departing: false, caseRef, revision: 1, confirmationIds: [], related, ...evidenceIssuers })
    ).partnersOut.sort();

  test('names a suspended partner that confirmed for a linked case', async () => {
    const { message: first, partnerId } = await confirmed();
    await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' });
    const second = facts();
    await service.requested(second);
    expect([await excludedPartners(second.caseRef), await excludedPartners(second.caseRef, [first.caseRef])]).toEqual([[], [partnerId]]);
  });

  test('names any suspended partner unless all evidence is known to be from others', async () => {
    const [{ partnerId }, other] = [await service.partner('ngo-asked'), await service.partner('ngo-harbour')];
    await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'suspended' }, { 'if-match': '1' });
    await service.expectPublished(PartnerOut, (out) => out.partnerId === partnerId);
    const message = facts();
    await service.requested(message);
    const out = (issuerId: string, issuersNamed: boolean) => excludedPartners(message.caseRef, [], { issuerIds: [issuerId], issuersNamed });
    expect(await out(other.partnerId, true)).toEqual([]);
    expect(await out(other.partnerId, false)).toEqual([partnerId]);
    expect(await out(partnerId, true)).toEqual([partnerId]);
    expect(await out(randomUUID(), true)).toEqual([partnerId]);
    expect(await excludedPartners(message.caseRef, [], {})).toEqual([partnerId]);
    await setFirstOperator();
    await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, { status: 'vetted' }, { 'if-match': '2' });
    await service.expectPublished(PartnerOut, (back) => back.partnerId === partnerId && back.admitted === true);
    for (const isOut of [true, false])
      await service.expectPublished(PartnerKeptAway, (overrides) => overrides.organisation === 'ngo-asked' && overrides.isOut === isOut);
  });

  test('republishes which partners are excluded', async () => {
    const { partnerId } = await service.partner('ngo-unheard');
    await service.rows(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [partnerId]);
    await service.due();
    await service.expectPublished(PartnerKeptAway, ({ organisation, isOut }) => organisation === 'ngo-unheard' && isOut);
  });

  test('republishes a reinstatement whose exclusion time is unknown', async () => {
    const { partnerId } = await service.partner('ngo-back');
    await service.rows(`UPDATE partner SET version = version + 1 WHERE partner_id = $1`, [partnerId]);
    await service.due();
    await service.expectPublished(PartnerKeptAway, ({ organisation, isOut }) => organisation === 'ngo-back' && !isOut);
  });

  test('gives the time of a partner’s latest exclusion', async () => {
    const [{ partnerId }, message] = [await service.partner('ngo-harbour'), facts()];
    const { requestId } = await service.requested(message);
    const { caseRef } = message;
    const lastOut = async () =>
      (
        await service.app
          .get(FreshnessCheckService)
          .answer({ heardConditions: [], departing: false, caseRef, revision: 1, confirmationIds: [] })
      ).lastOutAt;
    let version = 0;
    const change = async (body: object) => {
      service.clock.advance({ minutes: 1 });
      await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, body, { 'if-match': String((version += 1)) });
      return lastOut();
    };
    const first = await change({ status: 'suspended' });
    await service.expectPublished(PartnerOut, (out) => out.partnerId === partnerId && out.at === first);
    expect(await change({ name: 'Renamed House' })).toEqual(first);
    await setFirstOperator();
    expect(await change({ status: 'vetted' })).toBeUndefined();
    const second = await change({ conflicts: ['paid-per-removal'] });
    service.clock.advance({ minutes: 1 });
    await service.call('olga.officer', 'post', `/api/support-requests/${requestId}/bar`, { partnerId });
    expect([second! > first!, (await lastOut())! > second!]).toEqual([true, true]);
  });

  test('names excluded partners, but not a suspended partner that was only asked', async () => {
    const [barred, conflicted, former, asked] = [
      await service.partner('ngo-barred'),
      await service.partner('ngo-lighthouse'),
      await service.partner('ngo-harbour'),
      await service.partner('ngo-asked'),
    ];
    const message = facts();
    const { requestId } = await service.requested(message);
    const out = () => excludedPartners(message.caseRef);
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
    expect(await service.expectPublished(BarsChanged, about(message.caseRef))).toMatchObject({ partnerIds: [barred.partnerId] });
  });

  const barredIn = async () =>
    new Set(
      (await service.rows<{ ref: string }>(`SELECT case_ref AS ref FROM support_case WHERE barred_partners <> '{}'`)).map(({ ref }) => ref),
    );

  test('copies a bar on a partner to linked cases, unless a senior officer ended the bar', async () => {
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
    // A bar that was ended before intake replied does not undo the readmission.
    await service.send(messageOf(ReturnRelated, { caseRef: child.caseRef, partnerId, related: [...others, child.caseRef] }));
    await service.settled();
    expect(await barredIn()).toEqual(new Set(others));
    const overrides = (ref: string) => service.published(BarsChanged).flatMap((each) => (each.caseRef === ref ? [each.organisations] : []));
    await until(() => Promise.resolve(overrides(child.caseRef).length === 2));
    expect([child.caseRef, ...others].map(overrides)).toEqual([[['ngo-harbour'], []], [['ngo-harbour']], [['ngo-harbour']]]);
    const admissions = service.published(BarsChanged).flatMap((each) => (each.caseRef === child.caseRef ? [each.admitted] : []));
    expect(admissions).toEqual([false, true]);
    // A senior officer's earlier decision does not end a bar from the person's later statement.
    await service.send(messageOf(ReturnRelated, { caseRef: elsewhere.caseRef, partnerId, related: [child.caseRef] }));
    await until(async () => (await barredIn()).has(child.caseRef));
  });

  test('never asks a partner barred from a linked case, in any message order', async () => {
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

  test.each(['withdrawal', 'decline'])('a %s for a conflict of interest bars the partner from linked cases', async (how) => {
    const { message: child, id, partnerId } = await confirmed();
    const mother = facts();
    const path = `/api/support-requests/${(await service.requested(mother)).requestId}`;
    expect((await service.call(COORDINATOR, 'post', `${path}/${how}`, { reason: 'conflict-of-interest' })).status).toBe(200);
    const next = facts({ related: [mother.caseRef] });
    await service.requested(next);
    expect(await service.rows('SELECT FROM offer WHERE case_ref = $1', [next.caseRef])).toEqual([]);
    expect((await ask(child.caseRef, 1, [id], [mother.caseRef])).reasons).toEqual(['partner-barred']);
    expect(await barredIn()).toEqual(new Set([child.caseRef, next.caseRef]));
    expect(await service.expectPublished(PartnerBarred, about(mother.caseRef))).toMatchObject({ partnerId });
  });

  test.each(['superseded', 'not offered', 'confirmed', 'declined', 'released'])(
    'accepts a conflict of interest on a request that was %s',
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
      expect(await service.expectPublished(PartnerBarred, about(message.caseRef))).toMatchObject({ partnerId });
      expect(await service.rows('SELECT state, decline_reason FROM offer')).toEqual([{ state: 'declined', decline_reason: body.reason }]);
      expect(await held('SV-01')).toBe(0);
    },
  );

  test('treats a withdrawal for a conflict of interest as a decline if there is no confirmation', async () => {
    const { partnerId } = await service.partner('ngo-harbour');
    const message = facts();
    const { requestId } = await service.requested(message);
    await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason: 'conflict-of-interest' });
    expect(await service.expectPublished(SupportDeclined, about(message.caseRef))).toMatchObject({
      partnerId,
      reason: 'conflict-of-interest',
    });
  });

  test('asks nobody for a place given up by a revision that brings a bar', async () => {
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

  test('fails for incomplete, foreign or unknown confirmations', async () => {
    const { message, id } = await confirmed();
    expect((await ask(message.caseRef, 1, [])).reasons).toEqual(BASELINE_SERVICES);
    expect((await ask(message.caseRef, 1, [id, newId()])).reasons).toEqual(['confirmation-ended']);
    expect(await ask(message.caseRef, 2, [id])).toEqual({ stands: false, reasons: ['revision-not-current'] });
    expect(await ask(newId(), 1, [id])).toEqual({ stands: false, reasons: ['no-support-request'] });
  });

  test('fails once a reaffirmation is overdue, even before the worker runs', async () => {
    await service.partner('ngo-harbour');
    const message = facts({ travelWindow: { earliest: '2027-04-20', latest: '2027-04-22' } });
    const { requestId } = await service.requested(message);
    const { body } = await service.confirm(COORDINATOR, requestId, { coversFrom: '2027-04-19', coversTo: '2027-04-25' });
    service.clock.set('2027-03-31T23:00:00Z');
    expect((await ask(message.caseRef, 1, [body.confirmationId])).stands).toBe(true);
    service.clock.set('2027-04-01T09:00:00Z');
    expect((await ask(message.caseRef, 1, [body.confirmationId])).reasons).toContain('confirmation-lapsed');
  });

  test('fails after a withdrawal, suspension or expiry', async () => {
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

describe('a confirmation whose basis changed', () => {
  const CHILD = { ...facts().facts, isChild: 'yes', ageBand: '12-15', childSituation: 'with-parent' } as never;
  const SERVICES = ['SV-01', 'SV-02', 'SV-03', 'SV-04', 'SV-05', 'SV-08', 'SV-11', 'SV-14', 'SV-15', 'SV-16', 'SV-23', 'SV-24', 'SV-26'];
  const isValid = async (caseRef: string, revision: number, id: string, overrides: { recordedAt?: string } = {}) => {
    const question = messageOf(SupportStandingQuestion, {
      heardConditions: [],
      departing: false,
      caseRef,
      revision,
      confirmationIds: [id],
      ...overrides,
    });
    return service.app.get(RabbitMqClient).ask(question, StandingAnswer, { timeoutMs: 5_000 });
  };
  const confirmedCase = async (message = facts()) => {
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

  test('is invalid for a revision number that was reused after a database restore', async () => {
    const { caseRef, message, id } = await confirmedCase();
    const again = new Date(Date.parse(message.recordedAt) + 1).toISOString();
    expect(await isValid(caseRef, 1, id, { recordedAt: again })).toEqual({ stands: false, reasons: ['other-facts'] });
    expect(await isValid(caseRef, 1, id, { recordedAt: message.recordedAt })).toEqual({ stands: true, reasons: [] });
  });

  test('is invalid for a child once the partner may not receive children', async () => {
    const { caseRef, partnerId, id } = await confirmedCase(facts({ persons: [person({ ageBand: '12-15' })], facts: CHILD }));
    await service.partner('ngo-lighthouse', {
      services: SERVICES,
      partner: { childLicensed: true, childPolicy: true, childStaffVetted: true },
    });
    expect(await isValid(caseRef, 1, id)).toMatchObject({ stands: true });
    const left = { childLicensed: false, childStaffVetted: false };
    expect((await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, left, { 'if-match': '1' })).status).toBe(200);
    expect(await isValid(caseRef, 1, id)).toMatchObject({ stands: false, reasons: expect.arrayContaining(['child-capable']) as unknown });
    await service.expectPublished(SupportLapsed, about(caseRef));
    expect(await service.rows(`SELECT organisation FROM offer WHERE case_ref = $1 AND state = 'open'`, [caseRef])).toEqual([
      { organisation: 'ngo-lighthouse' },
    ]);
  });

  test('treats a person who counts as a child at 18 as a child, except abroad', async () => {
    const companions = [{ ageBand: '0-11' }, { ageBand: '18-20', countsAsChild: 'yes' as const }, { ageBand: '18-20' }];
    const persons = [person({ ageBand: '18-20' }), ...companions.map((each) => person({ role: 'accompanying', ...each }))];
    const { message } = await confirmedCase(facts({ persons, facts: { ...(CHILD as object), ageBand: '18-20' } }));
    expect(await held('SV-14')).toBe(3);
    await service.db.query(`UPDATE support_case SET phase = 'departed'`);
    const all = persons.map((each) => ({ ...each, countsAsChild: 'yes' as const }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, persons: all }));
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'standing' }]);
  });

  test('is invalid once the partner shares no language with the person', async () => {
    const { caseRef, partnerId, id } = await confirmedCase();
    const noCommonLanguage = { languages: ['ja'], interpreterPaid: false };
    expect((await service.call(OPERATOR, 'patch', `/api/partners/${partnerId}`, noCommonLanguage, { 'if-match': '1' })).status).toBe(200);
    expect(await isValid(caseRef, 1, id)).toMatchObject({ stands: false, reasons: expect.arrayContaining(['language']) as unknown });
  });

  test('stays valid when the service closes to new cases', async () => {
    const { caseRef, partnerId, serviceIds, id } = await confirmedCase();
    const path = `/api/partners/${partnerId}/services/${serviceIds['SV-23'] ?? ''}`;
    expect((await service.call(COORDINATOR, 'patch', path, { active: false }, { 'if-match': '1' })).status).toBe(200);
    expect(await isValid(caseRef, 1, id)).toMatchObject({ stands: true });
  });

  const closedToWomen = { active: false, genders: ['masculine'] };
  test.each([
    ['no longer speaks the person’s language', () => '', { languages: ['ja'], interpreterPaid: false }],
    ['is registered only until before the journey', () => '', { registrationExpiresOn: '2027-03-10' }],
    ['closes a service and keeps it for men', (ids: Record<string, string>) => `/services/${ids['SV-23'] ?? ''}`, closedToWomen],
  ])('ends by itself when the partner %s', async (_, within, change) => {
    const { caseRef, partnerId, serviceIds } = await confirmedCase();
    await service.due();
    const [who, path] = [change === closedToWomen ? COORDINATOR : OPERATOR, `/api/partners/${partnerId}${within(serviceIds)}`] as const;
    expect((await service.call(who, 'patch', path, change, { 'if-match': '1' })).status).toBe(200);
    await service.due();
    await service.expectPublished(SupportLapsed, about(caseRef));
  });

  test.each([
    ['no', 'unknown', 'yes', false],
    ['no', 'yes', 'yes', true],
    ['unknown', 'no', 'no', false],
  ])('is kept when isChild changes from %s to %s with safe housing %s; in doubt: %s', async (was, isChild, safeHousing, doubted) => {
    const { message } = await confirmedCase(facts({ facts: { ...facts().facts, isChild: was, safeHousing } }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, isChild } }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: doubted }]);
  });

  test.each([
    [{ traffickersCanLocate: 'yes' }, 'no', ['protection']],
    [{ pregnancy: 'late' }, 'no', ['infant']],
    [{ traffickersCanLocate: 'yes' }, 'yes', []],
  ])('after %j with safe housing %s, a shelter is asked again and told only %j', async (change, safeHousing, shelterNeeds) => {
    const { message } = await confirmedCase(
      facts({ facts: { ...facts().facts, threatsReceived: 'yes', pregnancy: 'early', safeHousing } }),
    );
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, ...change } }));
    const { items } = (await service.call(COORDINATOR, 'get', '/api/support-requests')).body;
    expect(items).toMatchObject([{ shelterNeeds, confirmation: { state: 'standing', inDoubt: shelterNeeds.length > 0 } }]);
    expect(JSON.stringify(items)).not.toMatch(/traffickers|pregnancy"/);
  });

  test('ends when it reserves too few places for children', async () => {
    const persons = [person({ ageBand: '18-20' }), person({ role: 'accompanying', ageBand: '0-11' })];
    const { message } = await confirmedCase(facts({ persons, facts: { ...facts().facts, dependentChildren: 'yes' } }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, isChild: 'yes' } }));
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'released' }]);
  });

  test.each([
    ['21-29', 'masculine', true],
    ['0-11', 'masculine', true],
    ['0-11', 'feminine', false],
  ])('for beds, when a female companion of %s is replaced by a %s adult, is in doubt: %s', async (ageBand, gender, doubted) => {
    const companions = (who: object) => [person(), person({ role: 'accompanying', ...who })];
    const { message } = await confirmedCase(facts({ persons: companions({ ageBand }), facts: { ...facts().facts, safeHousing: 'no' } }));
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, persons: companions({ gender }) }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: doubted }]);
  });

  test.each([
    [{ disability: 'yes' }, 'open', true],
    [{ languages: ['ja'] }, 'departed', true],
    [{ languages: ['ja', 'ro'] }, 'departed', false],
  ])('for reception, after %j in a case that is %s, is in doubt: %s', async (change, phase, doubted) => {
    const { message } = await confirmedCase();
    await service.db.query('UPDATE support_case SET phase = $1', [phase]);
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, ...change } }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: doubted }]);
  });

  test('a further doubt abroad alerts again, but a revision that adds no doubt does not', async () => {
    const { message, caseRef } = await confirmedCase();
    await service.db.query(`UPDATE support_case SET phase = 'departed'`);
    for (const [index, change] of [{}, {}, { disability: 'yes' } as const].entries()) {
      const revised = { ...message.facts, languages: ['ja'], ...change };
      await service.requested(messageOf(ReturnRevised, { ...message, revision: index + 2, facts: revised }));
    }
    expect(await service.rows('SELECT times_doubted FROM confirmation')).toEqual([{ times_doubted: 2 }]);
    const calls = () => service.published(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('promise-in-doubt'));
    await until(() => calls().length === 4);
    expect(calls().slice(2)).toMatchObject([{ callsAgain: true }, { callsAgain: true }]);
  });

  const housedThen = async (change: object, phase = 'open') => {
    const { message, caseRef, id } = await confirmedCase(facts({ facts: { ...facts().facts, safeHousing: 'no' } }));
    await service.db.query('UPDATE support_case SET phase = $1', [phase]);
    const revised = messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, ...change } });
    return { caseRef, id, revised, ...(await service.requested(revised)) };
  };

  test.each([{ gender: 'masculine' }, { disability: 'yes' }])('a bed is invalid after %j until the partner reaffirms', async (change) => {
    const { caseRef, id, requestId } = await housedThen(change);
    expect((await isValid(caseRef, 2, id)).reasons).toContain('promise-in-doubt');
    const { dedupeKey } = await service.expectPublished(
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
    const isListedFor = async (organisation: string, roles = ['officer']): Promise<boolean> =>
      (await service.call({ sub: 'any.user', organisation, roles }, 'get', '/api/support-requests/in-doubt')).body.caseRefs.includes(
        caseRef,
      );
    expect([await isListedFor('authority-north'), await isListedFor('authority-south')]).toEqual([true, false]);
    expect(await isListedFor('authority-north', ['partner-coordinator'])).toBe(false);
    expect((await service.call(COORDINATOR, 'post', `${path}/reaffirmation`, { seen })).status).toBe(200);
    expect([await shownTo('authority-north'), await isListedFor('authority-north')]).toEqual([[], false]);
    expect((await isValid(caseRef, 2, id)).reasons).toEqual('disability' in change ? ['SV-11'] : []);
    await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  });

  test.each([
    ['open', 'lapsed'],
    ['departed', 'standing'],
  ])('an unanswered doubt in a case that is %s leaves it %s', async (phase, state) => {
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
  ])('a bed is kept after %j, but departure needs a reaffirmation and %s', async (change, code) => {
    const { caseRef, id } = await housedThen(change);
    expect(await isValid(caseRef, 2, id)).toMatchObject({ stands: false, reasons: expect.arrayContaining(['promise-in-doubt', code]) });
  });

  test('a bed is in doubt when needed again after a gender correction', async () => {
    const { revised } = await housedThen({ gender: 'masculine', safeHousing: 'yes' });
    expect(await service.rows('SELECT in_doubt FROM confirmation')).toEqual([{ in_doubt: false }]);
    await service.requested(messageOf(ReturnRevised, { ...revised, revision: 3, facts: { ...revised.facts, safeHousing: 'no' } }));
    expect(await service.rows('SELECT state, in_doubt FROM confirmation')).toEqual([{ state: 'standing', in_doubt: true }]);
  });

  test('lapses if still in doubt after an aborted departure', async () => {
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
  ])('in doubt when the dates move, short of places %s: %s', async (isShort, state) => {
    const { revised } = await housedThen({ gender: 'masculine' });
    if (isShort) await service.db.query('UPDATE confirmation SET short_of = ARRAY(SELECT partner_service_id FROM reservation)');
    const travelWindow = { earliest: '2027-04-06', latest: '2027-04-08' };
    await service.requested(messageOf(ReturnRevised, { ...revised, revision: 3, travelWindow }));
    expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state }]);
  });

  test('shows whom a bed is for while its partner is asked for more services', async () => {
    const { requestId } = await housedThen({ gender: 'masculine', disability: 'yes' });
    const { body } = await service.call(COORDINATOR, 'get', `/api/support-requests/${requestId}`);
    expect(body).toMatchObject({ services: [{ code: 'SV-11' }], gender: 'masculine' });
  });

  test('a place in a women’s shelter ends when the gender is corrected', async () => {
    const { message, id } = await confirmedCase();
    await service.db.query(`UPDATE partner_service SET genders = '{feminine}'`);
    await service.db.query('UPDATE directory_version SET version = version + 1, whole_since = version + 1');
    await service.requested(messageOf(ReturnRevised, { ...message, revision: 2, facts: { ...message.facts, gender: 'masculine' } }) as never); // prettier-ignore
    expect(await service.rows('SELECT state FROM confirmation WHERE confirmation_id = $1', [id])).toEqual([{ state: 'released' }]);
  });
});
