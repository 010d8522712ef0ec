import {
  AlertAcknowledged,
  AlertEscalated,
  AlertRaised,
  AttentionCleared,
  BarsChanged,
  messageOf,
  PartnerKeptAway,
  ReturnHandedOver,
  ReturnInvited,
} from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { untilWaitingForLock } from '@safeguard/testing';
import { attention, cleared, NotificationHarness } from '../../test/harness.js';
import { answers, Receiver } from '../../test/receiver.js';
import { DigestService } from '../delivery/digest.service.js';
import { AlertService } from './alert.service.js';
import { NewcomerService } from './newcomer.service.js';
import { notePartnersOut } from './bar.queries.js';

let service: NotificationHarness;

beforeAll(async () => {
  service = await NotificationHarness.start();
  await service.watch(AlertRaised, AlertAcknowledged, AlertEscalated);
});
afterAll(() => service.stop());
beforeEach(() => service.reset());

const alerts = async (user: Parameters<NotificationHarness['call']>[0], query = '') =>
  (await service.call(user, 'get', `/api/alerts${query}`)).body.items as {
    alertId: string;
    code: string;
    state: string;
    caseRef: string;
  }[];

test('attention becomes one alert for those it is addressed to, and for nobody else', async () => {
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
  expect(service.left(AlertRaised).find((each) => each.caseRef === raised.caseRef)).toMatchObject({
    version: 1,
    audience: raised.audience,
  });
});

test('the same key is one alert while it is open, also within one batch and from many senders', async () => {
  const raised = attention();
  await service.send(raised, raised, attention({ ...raised, severity: 'critical' }));
  await Promise.all(Array.from({ length: 50 }, () => service.probe.sendEvent(raised)));
  await service.settled();
  expect(await alerts('mona.monitor')).toHaveLength(1);
  expect(service.left(AlertRaised).filter((each) => each.caseRef === raised.caseRef)).toHaveLength(1);
});

test('a cause that is gone closes its alert; one that comes back is a new alert', async () => {
  const raised = attention();
  await service.sendInOrder(raised, cleared(raised.dedupeKey));
  expect(await alerts('mona.monitor')).toEqual([]);
  expect(await alerts('mona.monitor', '?state=closed')).toHaveLength(1);
  expect(service.left(AlertAcknowledged).find((each) => each.caseRef === raised.caseRef)).toMatchObject({ version: 2 });
  await service.send(attention({ ...raised, at: '2027-03-01T11:00:00.000Z' }));
  expect(await alerts('mona.monitor')).toHaveLength(1);
});

test('a partner hears that an approval fell, and not for which claim or illness', async () => {
  const audience = [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }, { role: 'monitor' }];
  await service.send(attention({ code: 'AL-07', audience, reasons: ['G-11', 'SG-29'] }));
  expect(await alerts('carla.coordinator')).toMatchObject([{ code: 'AL-07', reasons: [] }]);
  expect(await alerts('mona.monitor')).toMatchObject([{ reasons: ['G-11', 'SG-29'] }]);
});

test('a clearing that comes before its raise stands', async () => {
  const raised = attention();
  await service.sendInOrder(cleared(raised.dedupeKey), raised);
  expect(await alerts('mona.monitor', '?state=open,acknowledged,closed')).toEqual([]);
});

test('a clearing is remembered for as long as a dead letter may say otherwise', async () => {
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

test('a clearing older than the raise closes nothing', async () => {
  const raised = attention({ at: '2027-03-01T12:00:00.000Z' });
  await service.sendInOrder(raised, cleared(raised.dedupeKey));
  expect(await alerts('mona.monitor')).toHaveLength(1);
});

test('raised and cleared in the same moment, unseen by each other, it is closed afterwards', async () => {
  const raised = attention();
  await service.send(raised);
  await service.db.query('INSERT INTO attention_cleared VALUES ($1, $2, $2)', [raised.dedupeKey, '2027-03-01T09:00:00.000Z']);
  await service.due();
  expect(await alerts('mona.monitor')).toEqual([]);
});

test('raises and clearings of many causes at once: in the end every cause that is gone has no open alert', async () => {
  const causes = Array.from({ length: 120 }, () => attention());
  await Promise.all(causes.flatMap((cause) => [service.probe.sendEvent(cause), service.probe.sendEvent(cleared(cause.dedupeKey))]));
  await service.settled();
  await service.due();
  expect(await service.rows(`SELECT FROM alert WHERE state <> 'closed'`)).toEqual([]);
});

test('hundreds at once are all there, once', async () => {
  const all = Array.from({ length: 400 }, () => attention({ code: 'AL-01', severity: 'info', audience: [{ role: 'monitor' }] }));
  await Promise.all([...all, ...all].map((each) => service.probe.sendEvent(each)));
  await service.settled();
  expect(await service.rows('SELECT count(*)::int AS count FROM alert WHERE NOT is_group')).toEqual([{ count: 400 }]);
  expect(await service.rows('SELECT FROM dead_letter')).toEqual([]);
});

test('acknowledged by one of those it is for: told to the others, escalated no further, and no second time', async () => {
  const raised = attention();
  await service.send(raised);
  const [alert] = await alerts('olga.officer');
  const path = `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`;
  expect((await service.call('oskar.officer', 'post', path)).status).toBe(404);
  const first = await service.call('olga.officer', 'post', path);
  expect([first.status, first.body.state, first.body.acknowledgedOrganisation]).toEqual([200, 'acknowledged', 'authority-north']);
  expect((await service.call('mona.monitor', 'post', path)).body.version).toBe(2);
  await service.settled();
  expect(service.left(AlertAcknowledged).filter((each) => each.caseRef === raised.caseRef)).toHaveLength(1);
  service.clock.advance({ days: 30 });
  await service.due();
  expect(await service.rows('SELECT escalations, state FROM alert')).toEqual([{ escalations: 0, state: 'acknowledged' }]);
  expect(await service.rows(`SELECT action FROM audit_entry WHERE subject = $1`, [raised.caseRef])).toEqual([
    { action: 'alert.acknowledge' },
  ]);
});

test('two acknowledge at the same moment: one does, both are answered', async () => {
  await service.send(attention());
  const [alert] = await alerts('mona.monitor');
  const path = `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`;
  const answers = await Promise.all(
    (['mona.monitor', 'milan.monitor', 'olga.officer'] as const).map((user) => service.call(user, 'post', path)),
  );
  expect(answers.map((answer) => answer.status)).toEqual([200, 200, 200]);
  expect(await service.rows('SELECT version FROM alert')).toEqual([{ version: 2 }]);
});

test('what nobody acknowledges in time goes up the chain, until somebody has', async () => {
  const raised = attention();
  await service.send(raised);
  expect(await alerts('sara.senior')).toEqual([]);
  service.clock.set('2027-03-02T09:00:01.000Z');
  await service.due();
  expect(await alerts('sara.senior')).toMatchObject([{ escalatedTo: 'senior-officer', state: 'open' }]);
  expect(await alerts('salma.senior')).toEqual([]);
  await service.settled();
  expect(service.left(AlertEscalated).find((each) => each.caseRef === raised.caseRef)).toMatchObject({ to: 'senior-officer', version: 2 });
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

test('those whom it went up to get the hint that it was taken on, and that its cause is gone', async () => {
  const raised = attention({ audience: [{ role: 'monitor' }], authority: 'authority-north' });
  await service.send(raised);
  service.clock.advance({ hours: 25 });
  await service.due();
  const [alert] = await alerts('sara.senior', '?code=AL-02');
  await service.call('mona.monitor', 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`);
  await service.send(cleared(raised.dedupeKey));
  const hints = service.left(AlertAcknowledged).filter((each) => each.caseRef === raised.caseRef);
  const audience = [{ role: 'monitor' }, { role: 'senior-officer', organisation: 'authority-north' }];
  expect(hints).toMatchObject([{ audience }, { audience }]);
});

test('nobody need acknowledge AL-01', async () => {
  await service.send(attention({ code: 'AL-01', severity: 'info' }));
  service.clock.advance({ days: 60 });
  await service.due();
  expect(await service.rows(`SELECT escalations FROM alert WHERE code <> 'AL-28'`)).toEqual([{ escalations: 0 }]);
});

test('filters and pages: nothing twice, nothing missing, newest first', async () => {
  const at = (index: number) => `2027-02-01T00:00:${String(index % 7).padStart(2, '0')}.000Z`;
  await service.send(
    ...Array.from(
      { length: 30 },
      (_, index) => attention({ at: at(index), country: index % 2 === 0 ? 'MD' : 'AL', severity: index % 3 === 0 ? 'info' : 'high' }), // too few for a storm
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

describe('raised, cleared and raised again, and the clearing comes last', () => {
  const first = attention();
  const over = cleared(first.dedupeKey, '2027-03-01T09:05:00.000Z');
  const again = attention({ ...first, severity: 'critical', reasons: ['SG-02'], at: '2027-03-01T09:10:00.000Z' });
  const kept = () => service.rows(`SELECT state, severity, reasons FROM alert WHERE code = 'AL-02' ORDER BY raised_at`);
  const ended = { state: 'closed', severity: 'high', reasons: ['SG-01'] };
  const asInOrder = [ended, { state: 'open', severity: 'critical', reasons: ['SG-02'] }];
  async function takenOn(): Promise<void> {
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

  test('the danger is there, whatever comes late, until it is cleared itself', async () => {
    await service.sendInOrder(first, again, over);
    expect(await kept()).toEqual(asInOrder);
    await service.send(cleared(first.dedupeKey, '2027-03-01T09:15:00.000Z'));
    expect(await alerts('mona.monitor')).toEqual([]);
  });

  test('whoever took on the first alarm is told of the second, once, as it was raised', async () => {
    await takenOn();
    await service.send(again);
    expect(await mails()).toBe(1); // without a clearing it is the same alarm
    await service.sendInOrder(over, over, again, first);
    expect([await kept(), await mails()]).toEqual([asInOrder, 2]);
  });

  test.each([
    ['a bar', BarsChanged, { organisations: ['ngo-named'] }, 'authority-north'],
    ['a hand-over', ReturnHandedOver, { former: 'authority-north', authority: 'authority-south' }, 'authority-south'],
  ])('%s in between leaves the second alarm as grave as it is, and for whom it is', async (_, type, said, authority) => {
    const caseRef = newId();
    const of = { caseRef, dedupeKey: `AL-02:${caseRef}`, authority: 'authority-north' };
    const partner = (organisation: string) => ({ role: 'partner-coordinator', organisation });
    await service.sendInOrder(
      attention({ ...first, ...of, audience: [...first.audience, partner('ngo-named')] }),
      attention({ ...again, ...of, audience: [...first.audience, partner('ngo-harbour')] }),
      Object.assign(new type(), { caseRef, ...said, at: '2027-03-01T09:20:00.000Z' }),
      cleared(of.dedupeKey, over.at),
    );
    const second = [{ caseRef, state: 'open', severity: 'critical' }];
    expect(await alerts({ sub: 'otto', organisation: authority, roles: ['officer'] })).toMatchObject(second);
    expect(await alerts('carla.coordinator')).toMatchObject(second);
  });

  test('also where the clearing did not see the alert', async () => {
    await takenOn();
    await service.db.query('INSERT INTO attention_cleared VALUES ($1, $2, $2)', [over.dedupeKey, over.at]);
    await service.send(again);
    expect([await mails(), await kept()]).toEqual([2, asInOrder]);
  });
});

test('whoever takes a case over is told, and whoever had it is not, in whatever order it is heard', async () => {
  const of = (authority: string, minute: string) =>
    attention({ caseRef, authority, audience: [{ role: 'officer', organisation: authority }], at: `2027-03-01T09:${minute}:00.000Z` });
  let caseRef = newId();
  const [north, over, south] = [
    of('authority-north', '00'),
    cleared(`AL-02:${caseRef}`, '2027-03-01T09:05:00.000Z'),
    of('authority-south', '06'),
  ];
  await service.sendInOrder(north, south, of('authority-north', '01'), over);
  expect([await alerts('olga.officer'), await alerts('oskar.officer')]).toMatchObject([[], [{ caseRef, state: 'open' }]]);

  caseRef = newId();
  const batch = [of('authority-north', '00'), of('authority-south', '06')];
  await service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(AlertService).raise(tx, batch));
  expect([await alerts('olga.officer'), (await alerts('oskar.officer')).length]).toEqual([[], 2]);
});

test('a guardian who comes later sees and is told what is still open of the case and for guardians, in whatever order it is heard', async () => {
  const greta = { sub: 'greta', organisation: 'guardians-east', roles: ['guardian'] };
  await service.call(greta, 'post', '/api/subscriptions', { channel: 'email', address: 'greta@guardians.example' });
  const colleague = { ...greta, sub: 'accomplice' };
  await service.call(colleague, 'post', '/api/subscriptions', { channel: 'email', address: 'accomplice@guardians.example' });
  const [open, closed, late] = [0, 1, 2].map(() => attention({ code: 'AL-04', audience: [{ role: 'monitor' }] }));
  await service.sendInOrder(open!, attention({ caseRef: open!.caseRef }), closed!, cleared(closed!.dedupeKey));
  expect(await alerts(greta)).toEqual([]);
  const invited = [{ role: 'guardian', account: service.markOf('greta') }];
  await service.sendInOrder(
    ...[open!, closed!, late!].map(({ caseRef }) =>
      messageOf(ReturnInvited, { caseRef: caseRef!, invited, at: '2027-03-01T11:00:00.000Z' }),
    ),
    late!,
  );
  await service.due();
  expect((await alerts(greta, '?state=open,acknowledged,closed')).map(({ code, caseRef }) => [code, caseRef]).sort()).toEqual(
    [open!, late!].map(({ caseRef }) => ['AL-04', caseRef]).sort(),
  );
  await service.due();
  const mail = ['greta@guardians.example', '[safeguard] AL-04'];
  expect(service.mail.mails.map(({ to, subject }) => [[to].flat()[0]?.text, subject])).toEqual([mail, mail]);
  // Anybody may be invited into an organisation that has no directory.
  expect(await alerts(colleague, '?state=open,acknowledged,closed')).toEqual([]);
});

test('whoever is shown out of a case has none of its alerts left, in whatever order it is heard; what became of their objection they are told', async () => {
  const caseRef = newId();
  const greta = { sub: 'greta', organisation: 'guardians-east', roles: ['guardian'] };
  const guardian = { role: 'guardian', account: service.markOf('greta') };
  const of = (code: 'AL-04' | 'AL-11', key: string) =>
    attention({ caseRef, code, dedupeKey: `${code}:${key}:${caseRef}`, audience: [{ role: 'monitor' }, guardian] });
  const said = (minute: number, invited: ReturnInvited['invited']) =>
    messageOf(ReturnInvited, { caseRef, invited, at: `2027-03-01T10:0${minute}:00.000Z` });
  await service.sendInOrder(of('AL-04', 'seen'), of('AL-11', 'own'), said(2, []), said(1, [guardian]), of('AL-04', 'late'));
  await service.due();
  expect((await alerts(greta)).map(({ code }) => code)).toEqual(['AL-11']);
  expect(await alerts('mona.monitor')).toHaveLength(3);
  expect(await service.rows(`SELECT DISTINCT audience FROM alert WHERE code = 'AL-04'`)).toEqual([{ audience: [{ role: 'monitor' }] }]);
  await service.send(said(3, [guardian]));
  expect(await alerts(greta)).toHaveLength(3);
});

test.each([0, 2, 400])('an alert that comes %i days late is for the guardian of today, not for one who was shown out', async (days) => {
  const caseRef = newId();
  const [greta, gabor] = ['greta', 'gabor'].map((sub) => ({ sub, organisation: 'guardians-east', roles: ['guardian'] }));
  const guardian = (sub: string) => ({ role: 'guardian', account: service.markOf(sub) });
  await service.send(messageOf(ReturnInvited, { caseRef, invited: [guardian('gabor')], at: '2027-03-01T10:00:00.000Z' }));
  service.clock.advance({ days });
  await service.due();
  for (const who of [greta!, gabor!])
    await service.call(who, 'post', '/api/subscriptions', { channel: 'email', address: `${who.sub}@guardians.example` });
  const raised = attention({ caseRef, code: 'AL-04', audience: [{ role: 'monitor' }, guardian('greta')] });
  await service.send(raised);
  expect(await alerts(greta!)).toEqual([]);
  await service.due();
  expect(service.mail.mails.map(({ to }) => [to].flat()[0]?.text)).toEqual(['gabor@guardians.example']);
  expect([await alerts(gabor!), await alerts('mona.monitor', '?code=AL-04')]).toMatchObject([[{ caseRef }], [{ caseRef }]]);
  // What is raised later says itself whom it is for: she was let in again, and word of that is on its way.
  await service.send(attention({ ...raised, dedupeKey: newId(), at: '2027-03-01T11:00:00.000Z' }));
  expect(await alerts(greta!)).toHaveLength(1);
});

test('a late alert that was for nobody but somebody who is shown out is for the monitor', async () => {
  const caseRef = newId();
  await service.sendInOrder(
    messageOf(ReturnInvited, { caseRef, invited: [], at: '2027-03-01T10:00:00.000Z' }),
    attention({ caseRef, code: 'AL-04', audience: [{ role: 'guardian', account: service.markOf('greta') }] }),
  );
  expect(await service.rows('SELECT tag FROM alert_audience')).toEqual([{ tag: 'monitor' }]);
});

describe('that somebody was harmed after her return', () => {
  const identifier = (sub: string, organisation: string) => ({ sub, organisation, roles: ['identifier'] });
  const [own, guest, foreign] = [identifier('ida', 'authority-north'), identifier('ines', 'nrm-office'), identifier('ivo', 'nrm-office')];
  const harm = (caseRef: string) =>
    attention({ caseRef, code: 'AL-19', severity: 'critical', authority: 'authority-north', audience: [{ role: 'identifier' }] });
  // Before the alert was raised: the partner, who raises it, does not know who was let in.
  const letIn = (caseRef: string, subs: readonly string[], minute = 0) =>
    messageOf(ReturnInvited, {
      caseRef,
      invited: subs.map((sub) => ({ role: 'identifier', account: service.markOf(sub) })),
      at: `2027-02-01T10:0${minute}:00.000Z`,
    });
  const seen = (...who: (typeof own)[]) => Promise.all(who.map(async (each) => (await alerts(each, '?code=AL-19')).length));

  test.each(['before', 'after'])('is for identifiers of her authority and those let in, heard of %s it, and no others', async (order) => {
    const caseRef = newId();
    for (const who of [own, guest, foreign])
      await service.call(who, 'post', '/api/subscriptions', { channel: 'email', address: `${who.sub}@identifiers.example` });
    const messages = [letIn(caseRef, ['ines']), harm(caseRef)];
    await service.sendInOrder(...(order === 'before' ? messages : messages.toReversed()));
    await service.due();
    expect(await seen(own, guest, foreign)).toEqual([1, 1, 0]);
    const told = service.mail.mails.map(({ to }) => [to].flat()[0]?.text);
    expect(told.sort()).toEqual(['ida@identifiers.example', 'ines@identifiers.example']);
    await service.send(letIn(caseRef, [], 1));
    expect(await seen(own, guest)).toEqual([1, 0]);
  });

  test('goes with the case to the identifiers of another authority, and stays with whoever was let in', async () => {
    const caseRef = newId();
    const handed = { caseRef, former: 'authority-north', authority: 'authority-south', at: '2027-03-01T11:00:00.000Z' };
    await service.sendInOrder(letIn(caseRef, ['ines']), harm(caseRef), messageOf(ReturnHandedOver, handed));
    expect(await seen(own, identifier('ilse', 'authority-south'), guest, foreign)).toEqual([0, 1, 1, 0]);
  });
});

describe('a case that is handed over', () => {
  const audience = [{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }];
  const alarm = (caseRef: string, code: 'AL-15' | 'AL-19') =>
    attention({ caseRef, code, dedupeKey: `${code}:${caseRef}`, severity: 'critical', audience, at: '2027-03-01T08:00:00.000Z' });
  const handed = (caseRef: string, former: string, authority: string, at: string) =>
    messageOf(ReturnHandedOver, { caseRef, former, authority, at: `2027-03-01T${at}:00.000Z` });

  test('takes along a report whose call was put off, of which the former authority hears no more', async () => {
    const caseRef = newId();
    await service.send(alarm(caseRef, 'AL-15'));
    for (const { alertId } of await alerts('olga.officer'))
      await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`);
    const further = attention({ ...alarm(caseRef, 'AL-15'), callsAgain: true, reasons: ['SG-23'], at: '2027-03-01T08:05:00.000Z' });
    await service.sendInOrder(further, handed(caseRef, 'authority-north', 'authority-south', '08:08'));
    expect([await alerts('olga.officer'), await alerts('oskar.officer')]).toMatchObject([[], [{ state: 'open', reasons: ['SG-23'] }]]);
  });

  test('takes along a danger that was taken on, not what is seen to, in whatever order hand-overs and its end are heard', async () => {
    const caseRef = newId();
    await service.send(alarm(caseRef, 'AL-19'), alarm(caseRef, 'AL-15'));
    for (const { alertId } of await alerts('olga.officer'))
      expect((await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`, {})).status).toBeLessThan(300);
    await service.sendInOrder(
      handed(caseRef, 'authority-east', 'authority-south', '08:30'),
      handed(caseRef, 'authority-north', 'authority-east', '08:20'),
    );
    expect(await alerts('olga.officer')).toMatchObject([{ code: 'AL-15' }]);
    expect(await alerts('oskar.officer')).toMatchObject([{ code: 'AL-19', severity: 'critical', state: 'open', caseRef }]);
    await service.send(messageOf(AttentionCleared, { dedupeKey: `AL-19:${caseRef}`, at: '2027-03-01T08:10:00.000Z' }));
    expect(await alerts('oskar.officer')).toEqual([]);
  });

  test.each(['AL-14', 'AL-30'] as const)('leaves %s with the authority that has to answer for it', async (code) => {
    const [caseRef, authority] = [newId(), 'authority-north'];
    await service.sendInOrder(
      attention({ caseRef, code, authority, audience: [{ role: 'senior-officer', organisation: authority }] }),
      handed(caseRef, authority, 'authority-south', '09:30'),
    );
    expect(await service.rows('SELECT state, authority FROM alert')).toEqual([{ state: 'open', authority }]);
  });

  const saidAnew = (caseRef: string) =>
    Object.assign(alarm(caseRef, 'AL-15'), {
      authority: 'authority-south',
      audience: [{ role: 'officer', organisation: 'authority-south' }],
      at: '2027-03-01T12:00:00.000Z',
    });

  test.each([
    ['the hand-over', (caseRef: string) => handed(caseRef, 'authority-north', 'authority-south', '12:00')],
    ['the alarm for the new authority', saidAnew],
  ])('takes an alarm along as high as it has gone, with the time that was left, when %s is heard first', async (_, heardFirst) => {
    const caseRef = newId();
    const senior = { sub: 'selma', organisation: 'authority-south', roles: ['senior-officer'] };
    await alerts(senior); // where nobody was here lately it would go further up at once
    await service.send(Object.assign(alarm(caseRef, 'AL-15'), { authority: 'authority-north' }));
    await service.rows(`UPDATE alert SET acknowledge_by = raised_at`);
    await service.due();
    service.clock.set('2027-03-01T12:00:00.000Z');
    await service.send(heardFirst(caseRef));
    expect([await alerts('sara.senior'), await alerts(senior)]).toMatchObject([
      [],
      [{ state: 'open', escalatedTo: 'senior-officer', acknowledgeBy: '2027-03-01T13:00:00.000Z' }],
    ]);
  });

  test('and an alarm that comes afterwards from a service that had not heard of it', async () => {
    const caseRef = newId();
    await service.sendInOrder(handed(caseRef, 'authority-north', 'authority-south', '07:59'), alarm(caseRef, 'AL-19'));
    await service.due();
    expect([await alerts('olga.officer'), await alerts('oskar.officer')]).toMatchObject([[], [{ code: 'AL-19' }]]);
  });
});

test('what waits to be sent to somebody who is shown out of a case is sent no more; to the others it is', async () => {
  const caseRef = newId();
  const greta = { sub: 'greta', organisation: 'guardians-east', roles: ['guardian'] };
  for (const [who, address] of [
    [greta, 'greta@guardians.example'],
    ['mona.monitor', 'mona@monitors.example'],
  ] as const)
    await service.call(who, 'post', '/api/subscriptions', { channel: 'email', address, digest: 'daily' });
  const audience = [{ role: 'monitor' }, { role: 'guardian', account: service.markOf('greta') }];
  await service.send(attention({ caseRef, code: 'AL-04', severity: 'warning', audience }));
  const waiting = () => service.rows(`SELECT address FROM delivery WHERE state = 'collected' ORDER BY 1`);
  expect(await waiting()).toHaveLength(2);
  await service.rows(`UPDATE alert SET acknowledge_by = raised_at`);
  await service.due();
  expect((await waiting()).length).toBeGreaterThan(2);
  await service.send(messageOf(ReturnInvited, { caseRef, invited: [], at: '2027-03-01T11:00:00.000Z' }));
  expect(await waiting()).toEqual(Array(2).fill({ address: 'mona@monitors.example' }));
});

test('for whoever comes alerts are locked in the order of their keys, as for everybody else', async () => {
  const caseRef = newId();
  const of = (key: string, at: string) => attention({ caseRef, code: 'AL-04', dedupeKey: key, audience: [{ role: 'monitor' }], at });
  await service.send(of('AL-04:a', '2027-03-01T09:00:00.000Z'), of('AL-04:b', '2027-03-01T08:00:00.000Z'));
  const other = await service.db.connect();
  await other.query(`BEGIN; SELECT FROM alert WHERE dedupe_key = 'AL-04:a' FOR UPDATE`);
  const invited = [{ role: 'guardian', account: service.markOf('greta') }];
  await service.probe.sendEvent(messageOf(ReturnInvited, { caseRef, invited, at: '2027-03-01T11:00:00.000Z' }));
  await untilWaitingForLock(service.db);
  const isFree = await other.query(`SELECT FROM alert WHERE dedupe_key = 'AL-04:b' FOR UPDATE NOWAIT`).then(
    () => true,
    () => false,
  );
  await other.query('ROLLBACK');
  other.release();
  await service.settled();
  expect(isFree).toBe(true);
});

test.each(['AL-17', 'AL-08', 'AL-07', 'AL-15'] as const)(
  '%s: a partner does not end the search for a person, or an alarm that should keep her here, by taking it on',
  async (code) => {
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
  },
);

test('AL-18: a partner that takes on its overdue visit and makes none does not keep that from the monitor', async () => {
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
])('danger that is taken on by %s goes up all the same, unless they can see to it', async (_, who, state) => {
  const audience = [{ role: 'partner-liaison' }, { role: 'identifier' }, { role: 'monitor' }];
  const caseRef = newId();
  const invited = [{ role: 'identifier', account: service.markOf('somebody') }];
  await service.sendInOrder(
    messageOf(ReturnInvited, { caseRef, invited, at: '2027-03-01T08:00:00.000Z' }),
    attention({ caseRef, code: 'AL-19', severity: 'critical', authority: 'authority-north', audience }),
  );
  const user = { sub: 'somebody', ...who };
  const [alert] = await alerts(user);
  expect((await service.call(user, 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`)).body.state).toBe(state);
  expect(await service.rows('SELECT state FROM alert')).toEqual([{ state }]);
});

test('a new report calls again once the alert was taken on, but not within minutes, and leaves an open one its course', async () => {
  const first = attention({ code: 'AL-17', at: '2027-03-01T08:00:00.000Z' });
  const after = async (time: string, callsAgain = true) => {
    await service.send(attention({ ...first, callsAgain, at: `2027-03-01T${time}:00.000Z` }));
    return alerts('olga.officer');
  };
  const [alert] = await after('08:00');
  await service.call('olga.officer', 'post', `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`);
  expect(await after('08:14')).toMatchObject([{ state: 'acknowledged' }]);
  expect(await after('08:20', false)).toMatchObject([{ state: 'acknowledged' }]);
  const again = await after('08:21');
  expect(again).toMatchObject([{ state: 'open' }]);
  expect(await after('08:50')).toEqual(again);
});

test('a report within those minutes calls when they are over, once; the first one sent twice does not', async () => {
  const began = service.clock.now().getTime();
  const at = (minutes: number) => new Date(began + minutes * 60_000).toISOString();
  const [worse, repeated] = [1, 2].map(() => attention({ code: 'AL-17', callsAgain: true, at: at(0) }));
  const takenOnAfter = async (minutes: number) => {
    service.clock.set(at(minutes));
    await service.due();
    const open = (await alerts('olga.officer')).filter(({ state }) => state === 'open');
    for (const { alertId } of open) await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`);
    return open;
  };
  await service.send(worse!, repeated!);
  expect(await takenOnAfter(3)).toHaveLength(2);
  await service.send(attention({ ...worse, reasons: ['not-met'], at: at(10) }), attention({ ...repeated }));
  expect(await takenOnAfter(14)).toEqual([]);
  expect(await takenOnAfter(15)).toMatchObject([{ caseRef: worse!.caseRef, reasons: ['not-met'] }]);
  expect(await takenOnAfter(40)).toEqual([]);
});

test('identifiers come last in an audience: however many are let in, they crowd out neither monitor nor counsellor', async () => {
  const counsellor = { role: 'counsellor', account: service.markOf('clara') };
  const identifiers = Array.from({ length: 25 }, (_, index) => ({ role: 'identifier', account: service.markOf(`ines-${index}`) }));
  const [caseRef, audience] = [newId(), [counsellor, { role: 'identifier' }, { role: 'monitor' }]];
  await service.sendInOrder(
    messageOf(ReturnInvited, { caseRef, invited: [counsellor, ...identifiers], at: '2027-03-01T09:00:00.000Z' }),
    attention({ caseRef, code: 'AL-20', severity: 'critical', authority: 'authority-north', audience }),
  );
  const ofAuthority = { role: 'identifier', organisation: 'authority-north' };
  expect(await service.rows('SELECT audience FROM alert')).toEqual([
    { audience: [ofAuthority, { role: 'monitor' }, counsellor, ...identifiers.slice(0, 17)] },
  ]);
});

test.each(['representative', 'guardian'])('of AL-16 a %s has the removals, for as long as she is let in', async (role) => {
  const caseRef = newId();
  const entry = (sub: string) => ({ role, account: service.markOf(sub) });
  const raised = (key: string) =>
    ['departed-outside', 'joined-after-departure'].map((reason, index) => {
      const audience = [{ role: 'monitor' }, ...(index === 0 ? [entry('former')] : [])];
      return attention({ caseRef, code: 'AL-16', dedupeKey: `AL-16:${key}:${reason}`, reasons: [reason], audience });
    });
  const changed = messageOf(ReturnInvited, { caseRef, invited: [entry('present')], at: '2027-03-01T11:00:00.000Z' });
  await service.sendInOrder(...raised('early'), changed, ...raised('late'));
  const seenBy = (sub: string) => alerts({ sub, organisation: 'legal-aid', roles: [role] });
  expect(await seenBy('former')).toEqual([]);
  expect(await seenBy('present')).toMatchObject([{ reasons: ['departed-outside'] }, { reasons: ['departed-outside'] }]);
});

test.each(['representative', 'guardian'])('AL-16 that reaches only a %s goes up at once, and she does not end it', async (role) => {
  const hers = { sub: 'hers', organisation: 'legal-aid', roles: [role] };
  await service.call(hers, 'post', '/api/subscriptions', { channel: 'email', address: 'hers@legal-aid.example' });
  const audience = [{ role, account: service.markOf('hers') }];
  await service.send(attention({ code: 'AL-16', severity: 'critical', reasons: ['departed-outside'], audience }));
  await service.due();
  expect(service.mail.mails.map(({ subject }) => subject)).toContain('[safeguard] AL-16');
  const [alert] = await alerts(hers);
  const path = `/api/alerts/${alert?.alertId ?? ''}/acknowledgement`;
  expect((await service.call(hers, 'post', path)).body).toMatchObject({ state: 'open', escalatedTo: 'oversight-body' });
  expect((await service.call('mona.monitor', 'post', path)).body.state).toBe('acknowledged');
});

test.each(['AL-13', 'AL-37'] as const)('%s stays with the monitor when the lawyer takes it on', async (code) => {
  const lawyer = { sub: 'lawyer', organisation: 'legal-aid', roles: ['representative'] };
  await service.send(attention({ code, audience: [{ role: 'monitor' }, { role: 'representative', account: service.markOf('lawyer') }] }));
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
] as const)('%s goes up although a %s takes it on: it may be about what she did', async (code, role) => {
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
])('bad input %s is %i, never 500', async (path, status) => {
  expect((await service.call('mona.monitor', 'get', `/api/alerts${path}`)).status).toBe(status);
});

describe('8.4 a partner that is kept from a case', () => {
  const partner = { sub: 'pia', organisation: 'ngo-named', roles: ['partner-coordinator'] };
  const toPartner = { role: 'partner-coordinator', organisation: partner.organisation };
  const audience = [{ role: 'officer', organisation: 'authority-north' }, toPartner];
  const about = (caseRef: string, more: Parameters<typeof attention>[0] = {}) =>
    attention({ caseRef, code: 'AL-07', dedupeKey: newId(), audience, authority: 'authority-north', ...more });
  const bars = (caseRef: string, organisations: string[], hour = 10) =>
    messageOf(BarsChanged, { caseRef, organisations, at: `2027-03-01T${hour}:00:00.000Z` });
  const out = (isOut: boolean, hour: number, organisation = partner.organisation) =>
    messageOf(PartnerKeptAway, { organisation, isOut, at: `2027-03-01T${hour}:00:00.000Z` });

  test('by a suspension brings back the alarms of the last five weeks, by a bar all', async () => {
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
    expect(await service.app.get(Transactions).run(SYSTEM, (tx) => notePartnersOut(tx, [out(true, 12)]))).toEqual([]);
    await service.send(bars(caseRef, [partner.organisation]));
    expect(await alerts('olga.officer', '?state=open')).toHaveLength(2);
  });

  test('is to be told by the officer what to delete, also after an erasure; no other partner learns that', async () => {
    const [caseRef, reasons] = [newId(), ['handover-over']];
    const toBoth = [toPartner, { ...toPartner, organisation: 'ngo-harbour' }];
    await service.sendInOrder(out(true, 11), about(caseRef, { code: 'AL-15', authority: 'authority-north', reasons, audience: toBoth }));
    await service.app.get(Transactions).run(SYSTEM, (tx) => tx.query(`SELECT reduce_alerts($1, 'codes')`, [[caseRef]]));
    expect(await alerts('olga.officer')).toMatchObject([{ country: null, reasons: [...reasons, 'partner-untold'] }]);
    expect(await alerts('carla.coordinator')).toMatchObject([{ reasons }]);
  });

  test('finds its alerts closed and hears nothing more, while the others go on', async () => {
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

  describe('is sent nothing of it that still waits', () => {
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

    test('nor of any case while it is suspended; the others go on, and so does it when it is back', async () => {
      await called();
      // Whoever enters an authority as a partner, and suspends that, silences no officer.
      await service.sendInOrder(out(true, 11), out(false, 10), out(true, 11, 'authority-north'), about(newId(), { audience: [toPartner] }));
      expect([await waiting('night@named.example'), await alerts(partner)]).toEqual([[], []]);
      expect(await alerts('olga.officer', '?state=open')).toHaveLength(3);
      expect(await waiting('night@north.example')).toHaveLength(3);
      await service.sendInOrder(bars(other, [partner.organisation]), out(false, 12), out(true, 11), about(caseRef), about(other));
      expect([await waiting('night@named.example'), await alerts(partner)]).toMatchObject([[{ ref: caseRef }], [{ caseRef }]]);
    });

    test('nor, once suspended, of an alert that is closed', async () => {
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

    test('and takes no call from others by naming their address', async () => {
      service.mail.refusing = 451;
      await onDuty(partner, toPartner.role, 'night@north.example');
      await onDuty('sara.senior', 'officer', 'night@north.example');
      await service.send(about(caseRef), about(caseRef, { code: 'AL-19', audience: audience.slice(0, 1) }));
      await service.send(out(true, 11));
      const calls = await service.rows(`SELECT content ->> 'code' AS code FROM delivery WHERE state = 'pending' ORDER BY 1`);
      expect(calls).toEqual([{ code: 'AL-07' }, { code: 'AL-19' }]);
    });

    test('by its webhook', async () => {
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
    ])('by a contact %s', async (_, steps) => {
      await called();
      for (const step of steps) await step();
      expect(await waiting('night@named.example')).toEqual([{ ref: other }]);
      const toOfficers = `SELECT FROM delivery d JOIN alert a ON d.occasion = 'raised:' || a.alert_id WHERE d.address = 'night@north.example'
        AND a.audience @> '[{"organisation": "ngo-named"}]'`;
      expect(await service.rows(toOfficers)).toHaveLength(2);
    });
  });

  test('does not keep somebody who is shown out from losing an alert that named them both', async () => {
    const caseRef = newId();
    const counsellor = { role: 'counsellor', account: service.markOf('cora') };
    await service.send(about(caseRef, { code: 'AL-15', audience: [...audience, counsellor] }));
    await service.send(bars(caseRef, [partner.organisation]));
    const invited = messageOf(ReturnInvited, { caseRef, invited: [], at: '2027-03-01T11:00:00.000Z' });
    await service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(NewcomerService).hear(tx, [invited]));
    expect(await service.rows(`SELECT FROM alert_audience WHERE tag LIKE 'counsellor@%'`)).toEqual([]);
  });

  test('leaves nothing to somebody who was shown out before the alert was repeated, though that is heard last', async () => {
    const caseRef = newId();
    const cora = { sub: 'cora', organisation: 'counsellors', roles: ['counsellor'] };
    const first = about(caseRef, { code: 'AL-15', audience: [...audience, { role: 'counsellor', account: service.markOf('cora') }] });
    await service.send(first);
    expect(await alerts(cora)).toHaveLength(1);
    await service.sendInOrder(
      attention({ ...first, audience, at: '2027-03-01T09:10:00.000Z' }),
      bars(caseRef, [partner.organisation]),
      messageOf(ReturnInvited, { caseRef, invited: [], at: '2027-03-01T09:05:00.000Z' }),
    );
    expect([await alerts(cora), await alerts('olga.officer')]).toMatchObject([[], [{ caseRef }]]);
  });

  test('leaves what was for it alone to the officers of the case and the monitor', async () => {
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
  ])('and has no accounts leaves them what %s, too', async (_, isTakenOn) => {
    const caseRef = newId();
    const liaison = { sub: 'lia', organisation: 'liaisons', roles: ['partner-liaison'] };
    await service.send(about(caseRef, { code: 'AL-18', severity: 'warning', audience: [toPartner, { role: 'partner-liaison' }] }));
    const { alertId } = (await alerts(liaison))[0]!;
    if (isTakenOn) expect((await service.call(liaison, 'post', `/api/alerts/${alertId}/acknowledgement`)).status).toBe(200);
    await service.send(bars(caseRef, [partner.organisation]));
    for (const who of ['olga.officer', 'mona.monitor'] as const)
      expect(await alerts(who)).toMatchObject([{ code: 'AL-18', state: 'open' }]);
    expect(await alerts(liaison)).toEqual([]);
  });

  test('does not end a second alarm that overtook the clearing of the first, which an officer took on', async () => {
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

  test('does not end the time in which another partner has to delete, though an officer took that on', async () => {
    const caseRef = newId();
    const dueAt = '2027-03-20T09:00:00.000Z';
    await service.send(about(caseRef, { code: 'AL-15', dueAt, audience: [...audience, { ...toPartner, organisation: 'ngo-harbour' }] }));
    const { alertId } = (await alerts('olga.officer'))[0]!;
    expect((await service.call('olga.officer', 'post', `/api/alerts/${alertId}/acknowledgement`)).body.state).toBe('acknowledged');
    await service.send(bars(caseRef, [partner.organisation]));
    expect([await alerts('carla.coordinator'), await alerts(partner)]).toMatchObject([[{ code: 'AL-15', dueAt }], []]);
  });

  test.each([1, 21])('takes nothing from those an alert has gone up to, and gains it no time: one of %i', async (count) => {
    const caseRef = newId();
    await service.send(about(caseRef), ...Array.from({ length: count - 1 }, () => about(newId())));
    await service.call('sara.senior', 'post', '/api/subscriptions', { channel: 'email', address: 'sara@north.example' });
    service.clock.set('2027-03-01T13:00:00.000Z');
    await service.due();
    expect(await alerts('sara.senior')).toMatchObject([{ count }]);
    service.clock.set('2027-03-01T16:00:00.000Z');
    await service.send(bars(caseRef, [partner.organisation], 16));
    const anew = await alerts('sara.senior', `?caseRef=${caseRef}`);
    expect(anew).toMatchObject([{ state: 'open', escalatedTo: 'senior-officer', acknowledgeBy: '2027-03-01T17:00:00.000Z' }]);
    const told = await service.rows('SELECT address FROM delivery WHERE occasion = $1', [`raised:${anew[0]!.alertId}`]);
    expect(told).toEqual([{ address: 'sara@north.example' }]);
    service.clock.set('2027-03-01T17:00:00.000Z');
    await service.due();
    expect(await alerts('sara.senior', `?caseRef=${caseRef}`)).toMatchObject([{ escalatedTo: 'authority-head' }]);
  });

  test('takes no waiting mail from a guardian of the same organisation', async () => {
    const caseRef = newId();
    const greta = { sub: 'greta', organisation: partner.organisation, roles: ['guardian'] };
    await service.call(greta, 'post', '/api/subscriptions', { channel: 'email', address: 'greta@named.example', digest: 'daily' });
    await service.send(
      about(caseRef, { code: 'AL-04', severity: 'warning', audience: [{ role: 'guardian', account: service.markOf('greta') }] }),
    );
    const waiting = () => service.rows(`SELECT address FROM delivery WHERE state = 'collected'`);
    expect(await waiting()).toHaveLength(1);
    await service.send(bars(caseRef, [partner.organisation]));
    expect(await waiting()).toEqual([{ address: 'greta@named.example' }]);
  });

  test.each([0, 1])('reads nothing of the case in a digest that is put together and not sent, beside %i of others', async (others) => {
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

  test('hears of other cases, and of this one after the bar has ended, in whatever order that is heard', async () => {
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
