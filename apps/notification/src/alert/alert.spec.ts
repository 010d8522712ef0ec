import {
  AlertAcknowledged,
  AlertEscalated,
  AlertRaised,
  BarsChanged,
  messageOf,
  ReturnHandedOver,
  ReturnHourChanged,
  ReturnInvited,
} from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { attention, cleared } from '../../test/harness.js';
import { alerts, service, useAlertFixture } from '../../test/alert-fixture.js';

useAlertFixture();

test('an alert condition becomes one alert, visible only to its audience', async () => {
  const raised = attention();
  await service.send(raised);
  expect(await alerts('olga.officer')).toMatchObject([
    {
      code: 'AL-02',
      severity: 'high',
      state: 'open',
      caseRef: raised.caseRef,
      country: 'MD',
      reasons: ['SG-01'],
      acknowledgeBy: '2027-03-02T09:00:00.000Z',
    },
  ]);
  expect(await alerts('mona.monitor')).toHaveLength(1);
  for (const other of ['oskar.officer', 'sara.senior', 'carla.coordinator', 'ana.analyst'] as const)
    expect(await alerts(other)).toEqual([]);
  expect(service.published(AlertRaised).find((each) => each.caseRef === raised.caseRef)).toMatchObject({
    version: 1,
    audience: raised.audience,
  });
});

test('deduplicates open alerts by key, also across concurrent senders', async () => {
  const raised = attention();
  await service.send(raised, raised, attention({ ...raised, severity: 'critical' }));
  await Promise.all(Array.from({ length: 50 }, () => service.probe.sendEvent(raised)));
  await service.settled();
  expect(await alerts('mona.monitor')).toHaveLength(1);
  expect(service.published(AlertRaised).filter((each) => each.caseRef === raised.caseRef)).toHaveLength(1);
});

test('clearing closes an alert, and raising again opens a new one', async () => {
  const raised = attention();
  await service.sendInOrder(raised, cleared(raised.dedupeKey));
  expect(await alerts('mona.monitor')).toEqual([]);
  expect(await alerts('mona.monitor', '?state=closed')).toHaveLength(1);
  expect(service.published(AlertAcknowledged).find((each) => each.caseRef === raised.caseRef)).toMatchObject({ version: 2 });
  await service.send(attention({ ...raised, at: '2027-03-01T11:00:00.000Z' }));
  expect(await alerts('mona.monitor')).toHaveLength(1);
});

test('a partner learns of a suspended approval, but not of its reasons', async () => {
  const audience = [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }, { role: 'monitor' }];
  await service.send(attention({ code: 'AL-07', audience, reasons: ['G-11', 'SG-29'] }));
  expect(await alerts('carla.coordinator')).toMatchObject([{ code: 'AL-07', reasons: [] }]);
  expect(await alerts('mona.monitor')).toMatchObject([{ reasons: ['G-11', 'SG-29'] }]);
});

test('a clearing that arrives before its alert still applies', async () => {
  const raised = attention();
  await service.sendInOrder(cleared(raised.dedupeKey), raised);
  expect(await alerts('mona.monitor', '?state=open,acknowledged,closed')).toEqual([]);
});

test('remembers a clearing for as long as a dead letter could contradict it', async () => {
  const [waiting, other] = [attention(), attention()];
  for (const { dedupeKey } of [waiting, other]) {
    await service.db.query(`INSERT INTO attention_cleared VALUES ($1, '2026-01-01', '2026-01-01')`, [dedupeKey]);
  }
  await service.db.query(
    `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at, alert_key)
     SELECT gen_random_uuid(), s, 'q', 't', 'r', 'e', 1, jsonb_build_object('cloudEvents:subject', s), '', now(), now(), 'told' FROM unnest($1::text[]) s`,
    [[waiting.dedupeKey]],
  );
  await service.due();
  const left = `SELECT dedupe_key AS key FROM attention_cleared WHERE recorded_at = '2026-01-01'`;
  expect(await service.rows(left)).toEqual([{ key: waiting.dedupeKey }]);
  await service.db.query('DELETE FROM dead_letter');
});

test('a clearing older than the alert closes nothing', async () => {
  const raised = attention({ at: '2027-03-01T12:00:00.000Z' });
  await service.sendInOrder(raised, cleared(raised.dedupeKey));
  expect(await alerts('mona.monitor')).toHaveLength(1);
});

test('an alert raised and cleared concurrently ends up closed', async () => {
  const raised = attention();
  await service.send(raised);
  await service.db.query('INSERT INTO attention_cleared VALUES ($1, $2, $2)', [raised.dedupeKey, '2027-03-01T09:00:00.000Z']);
  await service.due();
  expect(await alerts('mona.monitor')).toEqual([]);
});

test('many concurrent alerts and clearings leave no cleared alert open', async () => {
  const causes = Array.from({ length: 120 }, () => attention());
  await Promise.all(causes.flatMap((cause) => [service.probe.sendEvent(cause), service.probe.sendEvent(cleared(cause.dedupeKey))]));
  await service.settled();
  await service.due();
  expect(await service.rows(`SELECT FROM alert WHERE state <> 'closed'`)).toEqual([]);
});

test('stores hundreds of concurrent alerts once each', async () => {
  const all = Array.from({ length: 400 }, () => attention({ code: 'AL-01', severity: 'info', audience: [{ role: 'monitor' }] }));
  await Promise.all([...all, ...all].map((each) => service.probe.sendEvent(each)));
  await service.settled();
  expect(await service.rows('SELECT count(*)::int AS count FROM alert WHERE NOT is_group')).toEqual([{ count: 400 }]);
  expect(await service.rows('SELECT FROM dead_letter')).toEqual([]);
});

test('the first acknowledgement notifies the other recipients and stops escalation, and a repeat changes nothing', async () => {
  const raised = attention();
  await service.send(raised);
  const [alert] = await alerts('olga.officer');
  const path = `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`;
  expect((await service.call('oskar.officer', 'post', path)).status).toBe(404);
  const first = await service.call('olga.officer', 'post', path);
  expect([first.status, first.body.state, first.body.acknowledgedOrganisation]).toEqual([200, 'acknowledged', 'authority-north']);
  expect((await service.call('olga.officer', 'post', path)).body.version).toBe(2);
  await service.settled();
  expect(service.published(AlertAcknowledged).filter((each) => each.caseRef === raised.caseRef)).toHaveLength(1);
  service.clock.advance({ days: 30 });
  await service.due();
  expect(await service.rows('SELECT escalations, state FROM alert')).toEqual([{ escalations: 0, state: 'acknowledged' }]);
  expect(await service.rows(`SELECT action FROM audit_entry WHERE subject = $1`, [raised.caseRef])).toEqual([
    { action: 'alert.acknowledge' },
  ]);
});

test('concurrent acknowledgements all succeed and count once for each organisation', async () => {
  await service.send(attention());
  const [alert] = await alerts('mona.monitor');
  const path = `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`;
  const answers = await Promise.all(
    (['mona.monitor', 'milan.monitor', 'olga.officer'] as const).map((user) => service.call(user, 'post', path)),
  );
  expect(answers.map((answer) => answer.status)).toEqual([200, 200, 200]);
  expect(await service.rows('SELECT version FROM alert')).toEqual([{ version: 3 }]);
});

test('escalates until somebody acknowledges', async () => {
  const raised = attention();
  await service.send(raised);
  expect(await alerts('sara.senior')).toEqual([]);
  service.clock.set('2027-03-02T09:00:01.000Z');
  await service.due();
  expect(await alerts('sara.senior')).toMatchObject([{ escalatedTo: 'senior-officer', state: 'open' }]);
  expect(await alerts('salma.senior')).toEqual([]);
  await service.settled();
  expect(service.published(AlertEscalated).find((each) => each.caseRef === raised.caseRef)).toMatchObject({
    to: 'senior-officer',
    version: 2,
  });
  await service.due();
  expect(await service.rows(`SELECT escalations FROM alert WHERE code <> 'AL-28'`)).toEqual([{ escalations: 1 }]);
  for (let day = 3; day < 20; day += 1) {
    service.clock.set(`2027-03-${String(day).padStart(2, '0')}T23:00:00.000Z`);
    await service.due();
  }
  const [row] = await service.rows<{ escalations: number; acknowledge_by: Date }>(
    `SELECT escalations, acknowledge_by FROM alert WHERE code = 'AL-02'`,
  );
  expect(row?.escalations).toBeGreaterThan(9);
  expect(row?.acknowledge_by.getTime()).toBeGreaterThan(service.clock.now().getTime());
  expect(await alerts('mona.monitor', '?code=AL-02')).toMatchObject([{ escalatedTo: 'oversight-body' }]);
});

test('notifies escalation recipients of the acknowledgement and the clearing', async () => {
  const raised = attention({ audience: [{ role: 'monitor' }], authority: 'authority-north' });
  await service.send(raised);
  service.clock.advance({ hours: 25 });
  await service.due();
  const [alert] = await alerts('sara.senior', '?code=AL-02');
  await service.call('mona.monitor', 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`);
  await service.send(cleared(raised.dedupeKey));
  const hints = service.published(AlertAcknowledged).filter((each) => each.caseRef === raised.caseRef);
  const audience = [{ role: 'monitor' }, { role: 'senior-officer', organisation: 'authority-north' }];
  expect(hints).toMatchObject([{ audience }, { audience }]);
});

test('AL-01 needs no acknowledgement', async () => {
  await service.send(attention({ code: 'AL-01', severity: 'info' }));
  service.clock.advance({ days: 60 });
  await service.due();
  expect(await service.rows(`SELECT escalations FROM alert WHERE code <> 'AL-28'`)).toEqual([{ escalations: 0 }]);
});

test('filters and pages newest first, without gaps or duplicates', async () => {
  const at = (index: number) => `2027-02-01T00:00:${String(index % 7).padStart(2, '0')}.000Z`;
  await service.send(
    ...Array.from(
      { length: 30 },
      (_, index) => attention({ at: at(index), country: index % 2 === 0 ? 'MD' : 'AL', severity: index % 3 === 0 ? 'info' : 'high' }), // These are too few to be grouped as a storm.
    ),
  );
  const seen: { alertId: string; raisedAt: string }[] = [];
  for (let path = '/api/alerts?limit=7'; ;) {
    const { body } = await service.call('mona.monitor', 'get', path);
    seen.push(...(body.items as typeof seen));
    if (body.nextCursor === undefined) break;
    path = `/api/alerts?limit=7&cursor=${String(body.nextCursor)}`;
  }
  expect(new Set(seen.map(({ alertId }) => alertId)).size).toBe(30);
  const times = Array.from({ length: 30 }, (_, index) => at(index));
  expect(seen.map(({ raisedAt }) => raisedAt)).toEqual(times.sort().reverse());
  expect(await alerts('mona.monitor', '?country=AL')).toHaveLength(15);
  expect(await alerts('mona.monitor', '?minSeverity=warning')).toHaveLength(20);
  expect(await alerts('mona.monitor', '?code=AL-01,AL-03')).toEqual([]);
  const [first] = await alerts('mona.monitor');
  expect(await alerts('mona.monitor', `?caseRef=${first?.caseRef ?? ''}`)).toHaveLength(1);
});

describe('raised, cleared and raised again, with the clearing delivered last', () => {
  const first = attention();
  const over = cleared(first.dedupeKey, '2027-03-01T09:05:00.000Z');
  const again = attention({ ...first, severity: 'critical', reasons: ['SG-02'], at: '2027-03-01T09:10:00.000Z' });
  const kept = () => service.rows(`SELECT state, severity, reasons FROM alert WHERE code = 'AL-02' ORDER BY raised_at`);
  const ended = { state: 'closed', severity: 'high', reasons: ['SG-01'] };
  const asInOrder = [ended, { state: 'open', severity: 'critical', reasons: ['SG-02'] }];
  async function acknowledgeFirst(): Promise<void> {
    await service.call('olga.officer', 'post', '/api/subscriptions', { channel: 'email', address: 'olga@north.example' });
    await service.send(first);
    await service.due();
    const { alertId } = (await alerts('olga.officer'))[0]!;
    expect((await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`)).body.state).toBe('acknowledged');
  }
  const mails = async () => {
    await service.due();
    return service.mail.mails.filter(({ subject }) => !subject?.includes('Escalated')).length;
  };

  test('stays open until the second alert is cleared', async () => {
    await service.sendInOrder(first, again, over);
    expect(await kept()).toEqual(asInOrder);
    await service.send(cleared(first.dedupeKey, '2027-03-01T09:15:00.000Z'));
    expect(await alerts('mona.monitor')).toEqual([]);
  });

  test('notifies the user who acknowledged the first alert again', async () => {
    await acknowledgeFirst();
    await service.send(again);
    expect(await mails()).toBe(1); // Without a clearing, it is still the same alert.
    await service.sendInOrder(over, over, again, first);
    expect([await kept(), await mails()]).toEqual([asInOrder, 2]);
  });

  test.each([
    ['a bar', BarsChanged, { organisations: ['ngo-named'] }, 'authority-north'],
    ['a hand-over', ReturnHandedOver, { former: 'authority-north', authority: 'authority-south' }, 'authority-south'],
  ])('%s in between keeps the second alert’s severity and audience', async (_, type, fields, authority) => {
    const caseRef = newId();
    const of = { caseRef, dedupeKey: `AL-02:${caseRef}`, authority: 'authority-north' };
    const partner = (organisation: string) => ({ role: 'partner-coordinator', organisation });
    await service.sendInOrder(
      attention({ ...first, ...of, audience: [...first.audience, partner('ngo-named')] }),
      attention({ ...again, ...of, audience: [...first.audience, partner('ngo-harbour')] }),
      Object.assign(new type(), { caseRef, ...fields, at: '2027-03-01T09:20:00.000Z' }),
      cleared(of.dedupeKey, over.at),
    );
    const second = [{ caseRef, state: 'open', severity: 'critical' }];
    expect(await alerts({ sub: 'otto', organisation: authority, roles: ['officer'] })).toMatchObject(second);
    expect(await alerts('carla.coordinator')).toMatchObject(second);
  });

  test('notifies again even if the clearing was stored without closing the alert', async () => {
    await acknowledgeFirst();
    await service.db.query('INSERT INTO attention_cleared VALUES ($1, $2, $2)', [over.dedupeKey, over.at]);
    await service.send(again);
    expect([await mails(), await kept()]).toEqual([2, asInOrder]);
  });
});

test('AL-17: only a monitor’s acknowledgement stops the escalation', async () => {
  const audience = [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }, { role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }]; // prettier-ignore
  await service.send(attention({ code: 'AL-17', audience }));
  const [alert] = await alerts('mona.monitor');
  const states = [];
  for (const user of ['carla.coordinator', 'olga.officer', 'mona.monitor'] as const)
    states.push((await service.call(user, 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`)).body.state);
  expect(states).toEqual(['open', 'open', 'acknowledged']);
});

test.each(['AL-08', 'AL-07', 'AL-15'] as const)('%s: a partner’s acknowledgement does not stop escalation', async (code) => {
  const audience = [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }, { role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }]; // prettier-ignore
  await service.send(attention({ code, audience }));
  const [alert] = await alerts('carla.coordinator');
  const take = (user: 'carla.coordinator' | 'olga.officer') =>
    service.call(user, 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`);
  expect((await take('carla.coordinator')).body).toMatchObject({ state: 'open', acknowledgedOrganisation: 'ngo-harbour' });
  service.clock.advance({ hours: 30 });
  await service.due();
  expect(await service.rows(`SELECT escalations FROM alert WHERE code <> 'AL-28'`)).toEqual([{ escalations: 1 }]);
  expect((await take('olga.officer')).body).toMatchObject({ state: 'acknowledged', acknowledgedOrganisation: 'authority-north' });
});

test('AL-18: a partner’s acknowledgement does not hide an overdue visit from the monitor', async () => {
  await service.send(attention({ code: 'AL-18', audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }] }));
  const [alert] = await alerts('carla.coordinator');
  await service.call('carla.coordinator', 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`);
  await service.due();
  expect(await alerts('mona.monitor')).toEqual([]);
  service.clock.advance({ days: 6 });
  await service.due();
  expect(await alerts('mona.monitor')).toContainEqual(expect.objectContaining({ code: 'AL-18', state: 'open' }));
});

test.each([
  ['a liaison, who speaks for a partner', { organisation: 'operations', roles: ['partner-liaison'] }, 'open'],
  ['an identifier of another authority who was let in', { organisation: 'authority-south', roles: ['identifier'] }, 'open'],
  ['an identifier of the case’s authority', { organisation: 'authority-north', roles: ['identifier'] }, 'acknowledged'],
])('danger acknowledged by %s escalates unless they can act on it', async (_, who, state) => {
  const audience = [{ role: 'partner-liaison' }, { role: 'identifier' }, { role: 'monitor' }];
  const caseRef = newId();
  const invited = [{ role: 'identifier', account: service.pseudonymOf('somebody') }];
  await service.sendInOrder(
    messageOf(ReturnInvited, { caseRef, invited, at: '2027-03-01T08:00:00.000Z' }),
    attention({ caseRef, code: 'AL-19', severity: 'critical', authority: 'authority-north', audience }),
  );
  const user = { sub: 'somebody', ...who };
  const [alert] = await alerts(user);
  expect((await service.call(user, 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`)).body.state).toBe(state);
  expect(await service.rows('SELECT state FROM alert')).toEqual([{ state }]);
});

test('a new report reopens an acknowledged alert, but not within minutes', async () => {
  const first = attention({ code: 'AL-17', at: '2027-03-01T08:00:00.000Z' });
  const after = async (time: string, callsAgain = true) => {
    await service.send(attention({ ...first, callsAgain, at: `2027-03-01T${time}:00.000Z` }));
    return alerts('mona.monitor');
  };
  const [alert] = await after('08:00');
  await service.call('mona.monitor', 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`);
  expect(await after('08:14')).toMatchObject([{ state: 'acknowledged' }]);
  expect(await after('08:20', false)).toMatchObject([{ state: 'acknowledged' }]);
  const again = await after('08:21');
  expect(again).toMatchObject([{ state: 'open' }]);
});

test('a new report shows on an open alert, keeps its deadline, and must be noted again', async () => {
  const audience = [{ role: 'monitor' }, { role: 'officer', organisation: 'authority-north' }];
  const first = attention({ code: 'AL-17', audience, at: '2027-03-01T08:00:00.000Z' });
  const after = async (time: string, callsAgain = true) => {
    await service.send(attention({ ...first, callsAgain, at: `2027-03-01T${time}:00.000Z` }));
    return alerts('olga.officer');
  };
  const [{ alertId, acknowledgeBy }] = await after('08:00');
  await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`);
  expect(await after('08:02', false)).toMatchObject([{ reportedAgainAt: null, mayAcknowledge: false }]);
  const shown = await after('08:05');
  expect(shown).toMatchObject([{ alertId, acknowledgeBy, reportedAgainAt: '2027-03-01T08:05:00.000Z', mayAcknowledge: true }]);
  expect([await after('08:05'), await after('08:03')]).toEqual([shown, shown]);
});

test('a report within minutes of the last one reopens the alert once the pause is over', async () => {
  const began = service.clock.now().getTime();
  const at = (minutes: number) => new Date(began + minutes * 60_000).toISOString();
  const [worse, repeated] = [1, 2].map(() => attention({ code: 'AL-17', callsAgain: true, at: at(0) }));
  const acknowledgedAfter = async (minutes: number) => {
    service.clock.set(at(minutes));
    await service.due();
    const open = await alerts('mona.monitor', '?state=open');
    for (const { alertId } of open) await service.call('mona.monitor', 'post', `/api/alerts/${alertId}/acknowledgement`);
    return open;
  };
  await service.send(worse!, repeated!);
  expect(await acknowledgedAfter(3)).toHaveLength(2);
  await service.send(attention({ ...worse, reasons: ['not-met'], at: at(10) }), attention({ ...repeated }));
  expect(await acknowledgedAfter(14)).toEqual([]);
  expect(await acknowledgedAfter(15)).toMatchObject([{ caseRef: worse!.caseRef, reasons: ['not-met'] }]);
  expect(await acknowledgedAfter(40)).toEqual([]);
});

test.each(['AL-13', 'AL-37'] as const)('%s stays with the monitor when a lawyer acknowledges it', async (code) => {
  const lawyer = { sub: 'lawyer', organisation: 'legal-aid', roles: ['representative'] };
  await service.send(
    attention({ code, audience: [{ role: 'monitor' }, { role: 'representative', account: service.pseudonymOf('lawyer') }] }),
  );
  const [alert] = await alerts(lawyer);
  const path = `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`;
  expect((await service.call(lawyer, 'post', path)).body.state).toBe('open');
  expect((await service.call('mona.monitor', 'post', path)).body.state).toBe('acknowledged');
});

test.each([
  ['AL-30', 'monitor'],
  ['AL-14', 'senior-officer'],
  ['AL-21', 'senior-officer'],
  ['AL-23', 'operator'],
  ['AL-36', 'officer'],
] as const)('%s escalates even if a %s acknowledges it', async (code, role) => {
  const user = { sub: 'somebody', organisation: 'authority-north', roles: [role] };
  await service.send(attention({ code, audience: [{ role }, { role: 'dpo', organisation: 'authority-north' }] }));
  const [alert] = await alerts(user);
  const path = `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`;
  expect((await service.call(user, 'post', path)).body).toMatchObject({ state: 'open', mayAcknowledge: false });
  expect(await alerts('dina.dpo')).toMatchObject([{ acknowledgedOrganisation: 'authority-north', mayAcknowledge: true }]);
  expect((await service.call('dina.dpo', 'post', path)).body.state).toBe('acknowledged');
});

test.each([
  ['?cursor=x', 400],
  ['?state=perhaps', 422],
  ['?minSeverity=loud', 422],
  ['?country=XX', 422],
  ['?caseRef=1', 422],
  ['?limit=100000', 422],
  ['?anything=else', 422],
  ['/no-uuid', 400],
  [`/${newId()}`, 404],
])('answers bad input %s with %i', async (path, status) => {
  expect((await service.call('mona.monitor', 'get', `/api/alerts${path}`)).status).toBe(status);
});

const acknowledgeAs = (user, alertId) => service.call(user, 'post', `/api/alerts/${alertId}/acknowledgement`, {});
const statesFor = async (...users) => {
  const open = await Promise.all(users.map((user) => alerts(user, '?state=open')));
  const taken = await Promise.all(users.map((user) => alerts(user, '?state=acknowledged')));
  return users.map((_, index) => [...open[index], ...taken[index]].map(({ state }) => state).join());
};

test('each organisation and each invited professional acknowledges for itself', async () => {
  const lea = { sub: 'lea', organisation: 'legal-aid', roles: ['representative'] };
  const lawyer = { role: 'representative', account: service.pseudonymOf('lea') };
  const authority = ['officer', 'senior-officer'].map((role) => ({ role, organisation: 'authority-north' }));
  await service.send(attention({ code: 'AL-87', audience: [{ role: 'monitor' }, lawyer, ...authority] }));
  const everybody = ['mona.monitor', lea, 'olga.officer', 'sara.senior'];
  const [{ alertId }] = await alerts('mona.monitor');
  await acknowledgeAs('mona.monitor', alertId);
  expect(await statesFor(...everybody)).toEqual(['acknowledged', 'open', 'open', 'open']);
  expect(await alerts(lea)).toMatchObject([{ mayAcknowledge: true, escalates: false }]);
  await acknowledgeAs('olga.officer', alertId);
  expect(await statesFor(...everybody)).toEqual(['acknowledged', 'open', 'acknowledged', 'acknowledged']);
  await acknowledgeAs(lea, alertId);
  expect(await statesFor(lea)).toEqual(['acknowledged']);
});

test('an alert that an earlier release acknowledged stays acknowledged for everybody', async () => {
  await service.send(attention());
  await service.db.query(`UPDATE alert SET state = 'acknowledged', acknowledged_by = 'somebody'`);
  expect(await statesFor('mona.monitor', 'olga.officer')).toEqual(['acknowledged', 'acknowledged']);
});

test('an officer cannot take a stop off the senior officers’ list', async () => {
  const audience = ['officer', 'senior-officer'].map((role) => ({ role, organisation: 'authority-north' }));
  await service.send(attention({ code: 'AL-68', audience, authority: 'authority-north' }));
  await acknowledgeAs('olga.officer', (await alerts('olga.officer'))[0].alertId);
  expect(await alerts('sara.senior')).toMatchObject([{ state: 'open', mayAcknowledge: true, escalates: true }]);
});

test('no deadline falls after the booked departure, whether the alert or the booking comes first', async () => {
  const earlier = attention({ dueAt: '2027-03-05T00:00:00.000Z' });
  const { caseRef, at } = earlier;
  const departsAt = '2027-03-01T11:00:00.000Z';
  const booking = messageOf(ReturnHourChanged, { caseRef, authority: 'authority-north', departsAt, arrivesAt: departsAt, at });
  await service.sendInOrder(earlier, booking, attention({ ...earlier, code: 'AL-07', dedupeKey: `AL-07:${caseRef}` }));
  const due = { acknowledgeBy: '2027-03-01T10:00:00.000Z', dueAt: departsAt };
  expect(await alerts('olga.officer')).toMatchObject([due, due]);
});
