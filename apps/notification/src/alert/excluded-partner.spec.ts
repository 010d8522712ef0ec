import { BarsChanged, messageOf, PartnerKeptAway, ReturnInvited } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { attention, cleared } from '../../test/harness.js';
import { answers, Receiver } from '../../test/receiver.js';
import { DigestService } from '../delivery/digest.service.js';
import { NewcomerService } from './newcomer.service.js';
import { recordExcludedPartners } from './bar.queries.js';
import { alerts, service, useAlertFixture } from '../../test/alert-fixture.js';

useAlertFixture();

describe('a partner excluded from a case', () => {
  const partner = { sub: 'pia', organisation: 'ngo-named', roles: ['partner-coordinator'] };
  const toPartner = { role: 'partner-coordinator', organisation: partner.organisation };
  const audience = [{ role: 'officer', organisation: 'authority-north' }, toPartner];
  const about = (caseRef: string, more: Parameters<typeof attention>[0] = {}) =>
    attention({ caseRef, code: 'AL-07', dedupeKey: newId(), audience, authority: 'authority-north', ...more });
  const bars = (caseRef: string, organisations: string[], hour = 10) =>
    messageOf(BarsChanged, { caseRef, organisations, at: `2027-03-01T${hour}:00:00.000Z` });
  const out = (isOut: boolean, hour: number, organisation = partner.organisation) =>
    messageOf(PartnerKeptAway, { organisation, isOut, at: `2027-03-01T${hour}:00:00.000Z` });

  test('raises the last five weeks of alerts again if the partner is suspended, and all alerts if it is barred', async () => {
    const caseRef = newId();
    for (const code of ['AL-17', 'AL-19'] as const) {
      await service.send(about(caseRef, { code }));
      await service.call(
        'olga.officer',
        'post',
        `/api/alerts/${(await alerts('olga.officer', '?state=open'))[0]!.alertId}/acknowledgement`,
      );
      service.clock.advance({ days: 20 });
    }
    await service.send(out(true, 11));
    expect(await alerts('olga.officer', '?state=open')).toMatchObject([{ code: 'AL-19' }]);
    expect(await service.app.get(Transactions).run(SYSTEM, (tx) => recordExcludedPartners(tx, [out(true, 12)]))).toEqual([]);
    await service.send(bars(caseRef, [partner.organisation]));
    expect(await alerts('olga.officer', '?state=open')).toHaveLength(2);
  });

  test('is told by the officer what to delete, also after an erasure', async () => {
    const [caseRef, reasons] = [newId(), ['handover-over']];
    const toBoth = [toPartner, { ...toPartner, organisation: 'ngo-harbour' }];
    await service.sendInOrder(out(true, 11), about(caseRef, { code: 'AL-15', authority: 'authority-north', reasons, audience: toBoth }));
    await service.app.get(Transactions).run(SYSTEM, (tx) => tx.query(`SELECT reduce_alerts($1, 'codes')`, [[caseRef]]));
    expect(await alerts('olga.officer')).toMatchObject([{ country: null, reasons: [...reasons, 'partner-untold'] }]);
    expect(await alerts('carla.coordinator')).toMatchObject([{ reasons }]);
  });

  test.each([
    ['barred', (caseRef: string) => bars(caseRef, [partner.organisation])],
    ['suspended', () => out(true, 11)],
  ])('is told only to delete its copy when consent ends while it is %s', async (_, exclusion) => {
    const caseRef = newId();
    await service.send(exclusion(caseRef));
    await service.send(about(caseRef, { code: 'AL-15', reasons: ['CN-05'] }));
    expect(await alerts(partner)).toEqual([]);
    await service.send(about(caseRef, { code: 'AL-15', country: 'NG', reasons: ['CN-02'] }));
    await service.send(bars(caseRef, [partner.organisation], 12));
    expect(await alerts(partner)).toMatchObject([{ code: 'AL-15', caseRef, state: 'open', country: null, reasons: ['handover-over'] }]);
  });

  test('has its alerts closed and receives no new alerts, while other recipients still receive them', async () => {
    const caseRef = newId();
    await service.call(partner, 'post', '/api/subscriptions', { channel: 'email', address: 'pia@named.example', digest: 'daily' });
    const [open, itsOwn, seenTo] = [
      about(caseRef, { severity: 'warning' }),
      about(caseRef, { code: 'AL-27' }),
      about(caseRef, { code: 'AL-15' }),
    ];
    await service.send(open, itsOwn, seenTo);
    for (const [who, code] of [
      [partner, 'AL-27'],
      ['olga.officer', 'AL-15'],
    ] as const) {
      const { alertId } = (await alerts(who, `?code=${code}`))[0]!;
      expect((await service.call(who, 'post', `/api/alerts/${alertId}/acknowledgement`)).status).toBe(200);
    }
    await service.due();
    const itsMail = () => service.rows(`SELECT state FROM delivery WHERE address = 'pia@named.example' AND state <> 'sent'`);
    expect(await itsMail()).toContainEqual({ state: 'collected' });
    await service.send(bars(caseRef, [partner.organisation]));
    expect(await alerts('olga.officer')).toMatchObject([{ state: 'open' }, { state: 'open' }]);
    const seen = () => alerts(partner, '?state=open,acknowledged,closed');
    const before = await seen();
    expect(before.map(({ state }) => state)).toEqual(['closed', 'closed', 'closed']);
    service.mail.mails.length = 0;
    await service.send(about(caseRef), about(caseRef, { audience: [toPartner] }));
    service.clock.set('2027-03-03T09:00:00.000Z');
    await service.due();
    await service.send(cleared(open.dedupeKey));
    expect([await seen(), await itsMail(), service.mail.mails]).toEqual([before, [], []]);
    expect(await alerts('olga.officer')).toHaveLength(3);
  });

  describe('gets no pending delivery', () => {
    let [caseRef, other] = ['', ''];
    beforeEach(() => {
      [caseRef, other] = [newId(), newId()];
    });
    const onDuty = async (who: typeof partner | 'sara.senior', role: string, address: string) => {
      const named = await service.call(who, 'post', '/api/subscriptions/duty', { role, contacts: [{ channel: 'email', address }] });
      expect(named.status).toBe(200);
    };
    const waiting = (to: string) =>
      service.rows(
        `SELECT DISTINCT content ->> 'caseRef' AS ref FROM delivery WHERE state = 'pending' AND $1 IN (address, webhook_id::text)`,
        [to],
      );
    async function called(): Promise<void> {
      service.mail.refusing = 451;
      await onDuty(partner, toPartner.role, 'night@named.example');
      await onDuty('sara.senior', 'officer', 'night@north.example');
      await service.send(about(caseRef), about(other));
      await service.due();
      expect(await waiting('night@named.example')).toHaveLength(2);
    }
    const replaced = () => onDuty(partner, toPartner.role, 'day@named.example');
    const barred = () => service.send(bars(caseRef, [partner.organisation]));

    test('a suspended partner gets no pending delivery for any case', async () => {
      await called();
      // Entering an authority as a partner and suspending it must not silence its officers.
      await service.sendInOrder(out(true, 11), out(false, 10), out(true, 11, 'authority-north'), about(newId(), { audience: [toPartner] }));
      expect([await waiting('night@named.example'), await alerts(partner)]).toEqual([[], []]);
      expect(await alerts('olga.officer', '?state=open')).toHaveLength(3);
      expect(await waiting('night@north.example')).toHaveLength(3);
      await service.sendInOrder(bars(other, [partner.organisation]), out(false, 12), out(true, 11), about(caseRef), about(other));
      expect([await waiting('night@named.example'), await alerts(partner)]).toMatchObject([[{ ref: caseRef }], [{ caseRef }]]);
    });

    test('a suspended partner gets no pending delivery for a closed alert', async () => {
      service.mail.refusing = 451;
      await onDuty(partner, toPartner.role, 'night@named.example');
      await service.call(partner, 'post', '/api/subscriptions', {
        channel: 'email',
        address: 'pia@named.example',
        digest: 'hourly',
        topics: ['AL-09'],
      });
      const raised = [about(caseRef), about(other, { code: 'AL-09', severity: 'warning' })];
      await service.send(...raised);
      service.clock.advance({ hours: 1 });
      await service.app.get(DigestService).collectDue();
      await service.send(...raised.map(({ dedupeKey }) => cleared(dedupeKey)));
      const pending = () => service.rows(`SELECT FROM delivery WHERE state = 'pending'`);
      expect(await pending()).toHaveLength(2);
      await service.send(out(true, 11));
      expect(await pending()).toEqual([]);
    });

    test('an excluded partner cannot cancel other recipients’ deliveries by naming their address', async () => {
      service.mail.refusing = 451;
      await onDuty(partner, toPartner.role, 'night@north.example');
      await onDuty('sara.senior', 'officer', 'night@north.example');
      await service.send(about(caseRef), about(caseRef, { code: 'AL-19', audience: audience.slice(0, 1) }));
      await service.send(out(true, 11));
      const calls = await service.rows(`SELECT content ->> 'code' AS code FROM delivery WHERE state = 'pending' ORDER BY 1`);
      expect(calls).toEqual([{ code: 'AL-07' }, { code: 'AL-19' }]);
    });

    test('by webhook', async () => {
      const receiver = await Receiver.start();
      try {
        receiver.behaviour = answers(503);
        const { webhookId } = (await service.call(partner, 'post', '/api/webhooks', { url: receiver.url })).body as { webhookId: string };
        await service.call(partner, 'post', '/api/subscriptions', { channel: 'webhook', webhookId });
        await service.send(about(caseRef), about(other));
        await service.due();
        expect(await waiting(webhookId)).toHaveLength(2);
        await barred();
        expect(await waiting(webhookId)).toEqual([{ ref: other }]);
      } finally {
        await receiver.stop();
      }
    });

    test.each([
      ['who is on duty', [barred]],
      ['who was replaced', [replaced, barred]],
    ])('through a contact %s', async (_, steps) => {
      await called();
      for (const step of steps) await step();
      expect(await waiting('night@named.example')).toEqual([{ ref: other }]);
      const toOfficers = `SELECT FROM delivery d JOIN alert a ON d.occasion = 'raised:' || a.alert_id WHERE d.address = 'night@north.example'
        AND a.audience @> '[{"organisation": "ngo-named"}]'`;
      expect(await service.rows(toOfficers)).toHaveLength(2);
    });
  });

  test('a bar does not keep a shared alert visible to a user who lost access', async () => {
    const caseRef = newId();
    const counsellor = { role: 'counsellor', account: service.pseudonymOf('cora') };
    await service.send(about(caseRef, { code: 'AL-15', audience: [...audience, counsellor] }));
    await service.send(bars(caseRef, [partner.organisation]));
    const invited = messageOf(ReturnInvited, { caseRef, invited: [], at: '2027-03-01T11:00:00.000Z' });
    await service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(NewcomerService).onInvitationsChanged(tx, [invited]));
    expect(await service.rows(`SELECT FROM alert_audience WHERE tag LIKE 'counsellor@%'`)).toEqual([]);
  });

  test('a bar does not restore a repeated alert to a user who lost access', async () => {
    const caseRef = newId();
    const cora = { sub: 'cora', organisation: 'counsellors', roles: ['counsellor'] };
    const first = about(caseRef, { code: 'AL-15', audience: [...audience, { role: 'counsellor', account: service.pseudonymOf('cora') }] });
    await service.send(first);
    expect(await alerts(cora)).toHaveLength(1);
    await service.sendInOrder(
      attention({ ...first, audience, at: '2027-03-01T09:10:00.000Z' }),
      bars(caseRef, [partner.organisation]),
      messageOf(ReturnInvited, { caseRef, invited: [], at: '2027-03-01T09:05:00.000Z' }),
    );
    expect([await alerts(cora), await alerts('olga.officer')]).toMatchObject([[], [{ caseRef }]]);
  });

  test('a bar redirects alerts addressed only to the partner to the officers and the monitor', async () => {
    const caseRef = newId();
    await service.send(about(caseRef, { code: 'AL-18', severity: 'warning', audience: [toPartner] }));
    await service.send(bars(caseRef, [partner.organisation]));
    for (const who of ['olga.officer', 'mona.monitor'] as const)
      expect(await alerts(who)).toMatchObject([{ code: 'AL-18', state: 'open' }]);
    expect([await alerts(partner), await alerts('oskar.officer')]).toEqual([[], []]);
  });

  test.each([
    ['is open', false],
    ['a liaison took on', true],
  ])('without accounts, also passes on an alert that %s', async (_, isAcknowledged) => {
    const caseRef = newId();
    const liaison = { sub: 'lia', organisation: 'liaisons', roles: ['partner-liaison'] };
    await service.send(about(caseRef, { code: 'AL-18', severity: 'warning', audience: [toPartner, { role: 'partner-liaison' }] }));
    const { alertId } = (await alerts(liaison))[0]!;
    if (isAcknowledged) expect((await service.call(liaison, 'post', `/api/alerts/${alertId}/acknowledgement`)).status).toBe(200);
    await service.send(bars(caseRef, [partner.organisation]));
    for (const who of ['olga.officer', 'mona.monitor'] as const)
      expect(await alerts(who)).toMatchObject([{ code: 'AL-18', state: 'open' }]);
    expect(await alerts(liaison)).toEqual([]);
  });

  test('a bar does not close a second alert that arrived before the first alert’s clearing message', async () => {
    const first = about(newId(), { code: 'AL-27' });
    await service.send(first);
    const { alertId } = (await alerts('olga.officer'))[0]!;
    expect((await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`)).body.state).toBe('acknowledged');
    await service.sendInOrder(
      attention({ ...first, at: '2027-03-01T09:10:00.000Z' }),
      bars(first.caseRef!, [partner.organisation]),
      cleared(first.dedupeKey, '2027-03-01T09:05:00.000Z'),
    );
    expect([await alerts('olga.officer'), await alerts(partner)]).toMatchObject([[{ code: 'AL-27', state: 'open' }], []]);
  });

  test('a bar does not end another partner’s deletion deadline', async () => {
    const caseRef = newId();
    const dueAt = '2027-03-20T09:00:00.000Z';
    await service.send(about(caseRef, { code: 'AL-15', dueAt, audience: [...audience, { ...toPartner, organisation: 'ngo-harbour' }] }));
    const { alertId } = (await alerts('olga.officer'))[0]!;
    expect((await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`)).body.state).toBe('acknowledged');
    await service.send(bars(caseRef, [partner.organisation]));
    expect([await alerts('carla.coordinator'), await alerts(partner)]).toMatchObject([[{ code: 'AL-15', dueAt }], []]);
  });

  test.each([1, 21])('neither removes escalation recipients nor extends the deadline, with %i alerts', async (count) => {
    const caseRef = newId();
    await service.send(about(caseRef), ...Array.from({ length: count - 1 }, () => about(newId())));
    await service.call('sara.senior', 'post', '/api/subscriptions', { channel: 'email', address: 'sara@north.example' });
    service.clock.set('2027-03-01T13:00:00.000Z');
    await service.due();
    expect(await alerts('sara.senior')).toMatchObject([{ count }]);
    service.clock.set('2027-03-01T16:00:00.000Z');
    await service.send(bars(caseRef, [partner.organisation], 16));
    const raisedAgain = await alerts('sara.senior', `?caseRef=${caseRef}`);
    expect(raisedAgain).toMatchObject([{ state: 'open', escalatedTo: 'senior-officer', acknowledgeBy: '2027-03-01T17:00:00.000Z' }]);
    const deliveries = await service.rows('SELECT address FROM delivery WHERE occasion = $1', [`raised:${raisedAgain[0]!.alertId}`]);
    expect(deliveries).toEqual([{ address: 'sara@north.example' }]);
    service.clock.set('2027-03-01T17:00:00.000Z');
    await service.due();
    expect(await alerts('sara.senior', `?caseRef=${caseRef}`)).toMatchObject([{ escalatedTo: 'authority-head' }]);
  });

  test('a bar does not cancel mail to a guardian in the barred organisation', async () => {
    const caseRef = newId();
    const greta = { sub: 'greta', organisation: partner.organisation, roles: ['guardian'] };
    await service.call(greta, 'post', '/api/subscriptions', { channel: 'email', address: 'greta@named.example', digest: 'daily' });
    await service.send(
      about(caseRef, { code: 'AL-04', severity: 'warning', audience: [{ role: 'guardian', account: service.pseudonymOf('greta') }] }),
    );
    const waiting = () => service.rows(`SELECT address FROM delivery WHERE state = 'collected'`);
    expect(await waiting()).toHaveLength(1);
    await service.send(bars(caseRef, [partner.organisation]));
    expect(await waiting()).toEqual([{ address: 'greta@named.example' }]);
  });

  test.each([0, 1])('is sent nothing of the case in a pending digest, beside %i other items', async (others) => {
    const [caseRef, other] = [newId(), newId()];
    for (const [who, address] of [
      [partner, 'pia@named.example'],
      ['olga.officer', 'olga@north.example'],
    ] as const)
      await service.call(who, 'post', '/api/subscriptions', { channel: 'email', address, digest: 'hourly' });
    await service.send(...[caseRef, other].slice(0, others + 1).map((each) => about(each, { code: 'AL-09', severity: 'warning' })));
    service.clock.set('2027-03-01T10:00:00.000Z');
    await service.app.get(DigestService).collectDue();
    await service.send(bars(caseRef, [partner.organisation]));
    const digests = (address: string) =>
      service.rows(`SELECT content FROM delivery WHERE address = $1 AND state = 'pending' AND content ->> 'kind' = 'digest'`, [address]);
    expect(await digests('pia@named.example')).toMatchObject(others === 0 ? [] : [{ content: { total: 1, items: [{ caseRef: other }] } }]);
    expect(await digests('olga@north.example')).toMatchObject([{ content: { total: others + 1 } }]);
  });

  test('a barred partner is alerted for other cases, and for the barred case after the bar ends', async () => {
    const [barred, admitted, other] = [newId(), newId(), newId()];
    const named = [partner.organisation];
    await service.sendInOrder(bars(barred, named, 11), bars(barred, []), bars(admitted, named), bars(admitted, [], 11));
    await service.send(about(barred), about(admitted), about(other));
    expect((await alerts(partner)).map(({ caseRef }) => caseRef).sort()).toEqual([admitted, other].sort());
    const written = service.rows('UPDATE alert SET audience = $2 WHERE case_ref = $1', [barred, JSON.stringify(audience)]);
    await expect(written).rejects.toThrow(/kept from its case/);
    await service.app.get(Transactions).run(SYSTEM, (tx) => tx.query(`SELECT reduce_alerts($1, 'codes')`, [[barred]]));
    expect(await service.rows('SELECT FROM case_bar WHERE case_ref = $1', [barred])).toEqual([]);
  });
});
