import { messageOf, ReturnErased, ReturnInvited } from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { attention, cleared, NotificationHarness, NOW } from '../../../test/harness.js';

let harness: NotificationHarness;
beforeAll(async () => {
  harness = await NotificationHarness.start();
});
afterAll(() => harness.stop());

async function erase(caseRef: string, left: LeftOfCase): Promise<void> {
  for (let twice = 0; twice < 2; twice += 1) await harness.probe.sendEvent(messageOf(ReturnErased, { caseRef, left, at: NOW }));
  await until(async () => (await harness.rows('SELECT FROM erased_case WHERE case_ref = $1 AND left_of_case = $2', [caseRef, left]))[0]);
  harness.clock.set(new Date(harness.clock.now().getTime() + 120_000));
  await harness.due();
}
const alerts = (caseRef: string) => harness.rows('SELECT code, country, reasons FROM alert WHERE case_ref = $1', [caseRef]);

/** Sends an unreadable alert, which becomes a dead letter. Its dedupe key does not name the case. */
async function sendUnreadable(caseRef: string, more: Parameters<typeof attention>[0] = {}): Promise<void> {
  const alert = attention({ caseRef, dedupeKey: `AL-10:${newId()}`, ...more });
  await harness.probe.sendEvent(alert, { content: Buffer.from(JSON.stringify({ ...alert, severity: 'unheard-of' })) });
}
const deadLettersOf = (caseRef: string) => harness.rows(`SELECT FROM dead_letter WHERE position($1::bytea IN body) > 0`, [caseRef]);
const waitForDeadLetterAlert = (caseRef: string) =>
  until(async () => (await harness.rows(`SELECT FROM dead_letter WHERE alert_key LIKE '%' || $1 || '%'`, [caseRef]))[0]);

test('deletes an erased person’s dead-lettered alerts, including later arrivals, and keeps other cases’ dead letters', async () => {
  const [caseRef, other, last] = [newId(), newId(), newId()];
  await sendUnreadable(caseRef);
  await sendUnreadable(other);
  await Promise.all([caseRef, other].map(waitForDeadLetterAlert));
  await erase(caseRef, 'codes');
  expect([(await deadLettersOf(caseRef)).length, (await deadLettersOf(other)).length]).toEqual([0, 1]);
  await sendUnreadable(caseRef);
  await sendUnreadable(last); // queued after the previous one
  await waitForDeadLetterAlert(last);
  expect(await deadLettersOf(caseRef)).toEqual([]);
});

test("keeps dead letters that report danger to the person or a partner's duty to delete", async () => {
  const caseRef = newId();
  await sendUnreadable(caseRef, { code: 'AL-19', reasons: ['not-safe'] });
  await sendUnreadable(caseRef, { code: 'AL-15', reasons: ['handover-over'] });
  await until(async () => (await deadLettersOf(caseRef)).length === 2);
  await waitForDeadLetterAlert(caseRef);
  await erase(caseRef, 'codes');
  expect(await deadLettersOf(caseRef)).toHaveLength(2);
});

test('an alert that comes after the erasure of its person is not kept', async () => {
  const [late, other] = [attention(), attention()];
  await erase(late.caseRef!, 'codes');
  await harness.sendInOrder(late, other);
  expect([(await alerts(late.caseRef!)).length, (await alerts(other.caseRef!)).length]).toEqual([0, 1]);
});

test('still tells a partner to delete its data, whether the erasure arrives before or after that alert', async () => {
  const toDelete = { code: 'AL-15', country: null, reasons: ['handover-over'] } satisfies Parameters<typeof attention>[0];
  const [early, late] = [attention(toDelete), attention(toDelete)];
  await harness.send(early);
  for (const { caseRef } of [early, late]) await erase(caseRef!, 'codes');
  await harness.send(late);
  expect([await alerts(early.caseRef!), await alerts(late.caseRef!)]).toEqual([[toDelete], [toDelete]]);
});

test('still raises an alert that an erased person is not safe, but without the country', async () => {
  const danger = attention({ code: 'AL-19', severity: 'critical', reasons: ['not-safe'] });
  await erase(danger.caseRef!, 'facts');
  await harness.send(danger);
  expect(await alerts(danger.caseRef!)).toEqual([{ code: 'AL-19', country: null, reasons: ['not-safe'] }]);
});

test("removes an alert's destination when the person is erased, and deletes the alert with the record", async () => {
  const raised = attention();
  const caseRef = raised.caseRef!;
  await harness.probe.sendEvent(raised);
  await until(async () => (await alerts(caseRef))[0]);
  await harness.send(attention({ ...raised, at: '2027-03-01T09:10:00.000Z' }));
  await erase(caseRef, 'codes');
  const left = JSON.stringify(await harness.rows('SELECT * FROM alert WHERE case_ref = $1', [caseRef]));
  expect(left).not.toMatch(new RegExp(`SG-01|${raised.country!}`));
  expect(await alerts(caseRef)).toEqual([{ code: 'AL-02', country: null, reasons: [] }]);
  await erase(caseRef, 'nothing');
  expect(await alerts(caseRef)).toEqual([]);
  expect(
    await harness.rows(`SELECT detail FROM audit_entry WHERE action = 'case.reduce' AND subject = $1 ORDER BY audit_entry_id`, [caseRef]),
  ).toEqual([{ detail: { left: 'codes' } }, { detail: { left: 'nothing' } }]);
});

test('detaches erased alerts from their group, which would reveal the destination', async () => {
  const [first, second, group] = [attention(), attention(), attention()];
  await harness.sendInOrder(first, second, group);
  const both = [[first.caseRef, second.caseRef]];
  await harness.rows(
    `UPDATE alert a SET state = 'closed', closed_at = now(), group_id = g.alert_id, storm_key = g.storm_key FROM alert g
      WHERE a.case_ref = ANY ($1) AND g.case_ref = $2`,
    [...both, group.caseRef],
  );
  for (const { caseRef } of [first, second]) await erase(caseRef!, 'codes');
  const left = await harness.rows('SELECT storm_key, group_id FROM alert WHERE case_ref = ANY ($1)', both);
  expect(left).toEqual(Array(2).fill({ storm_key: null, group_id: null }));
});

test("deletes a case's invitations on erasure and does not store them again", async () => {
  const [caseRef, other] = [newId(), newId()];
  const invitationMessage = (ref: string) => messageOf(ReturnInvited, { caseRef: ref, invited: [], at: NOW });
  const known = () => harness.rows('SELECT case_ref AS ref FROM invited_now');
  await harness.send(invitationMessage(caseRef), invitationMessage(other));
  await erase(caseRef, 'codes');
  expect(await known()).toEqual([{ ref: other }]);
  await harness.send(invitationMessage(caseRef));
  expect(await known()).toEqual([{ ref: other }]);
});

describe('data that could locate the person in a rare case', () => {
  const HOUR = '2027-03-09T23:40:00.000Z';
  const partner = { role: 'partner-coordinator', organisation: 'ngo-harbour' };
  const withPartner = (caseRef: string, more: Parameters<typeof attention>[0] = {}) =>
    attention({
      caseRef,
      code: 'AL-27',
      dedupeKey: `AL-27:hour:${newId()}:${HOUR}`,
      dueAt: HOUR,
      audience: [partner, { role: 'monitor' }],
      ...more,
    });
  const seenBy = async (user: 'mona.monitor' | 'carla.coordinator', caseRef: string) =>
    (await harness.call(user, 'get', `/api/alerts?caseRef=${caseRef}`)).body.items as { alertId: string }[];
  beforeEach(() => harness.reset());

  test('is kept in alerts telling a partner to delete, stop or help, and resending neither duplicates nor restores an alert', async () => {
    const caseRef = newId();
    const toDelete = () => withPartner(caseRef, { code: 'AL-15', dedupeKey: `AL-15:${newId()}`, reasons: ['handover-over'] });
    const over = toDelete();
    const toStop = withPartner(caseRef, { code: 'AL-15', dedupeKey: `AL-15:${newId()}`, reasons: ['tracing-over'] });
    const all = [over, toDelete(), toStop, withPartner(caseRef, { code: 'AL-19', dedupeKey: `AL-19:${newId()}`, reasons: ['not-safe'] })];
    await harness.sendInOrder(...all, cleared(over.dedupeKey));
    await erase(caseRef, 'codes');
    await harness.send(...all);
    expect([(await alerts(caseRef)).length, (await seenBy('carla.coordinator', caseRef)).length]).toEqual([4, 3]);
  });

  test('is removed from sent and waiting deliveries and digests, while an open alert is still delivered', async () => {
    for (const digest of ['immediate', 'hourly'])
      await harness.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: `${digest}@example.org`, digest });
    const about = (caseRef: string, country = 'MD') => withPartner(caseRef, { severity: 'warning', country });
    const [caseRef, other] = [newId(), newId()];
    const [sent, waiting] = [about(caseRef), about(caseRef)];
    await harness.send(sent, about(other, 'GE'));
    harness.clock.advance({ minutes: 61 });
    await harness.due();
    await harness.sendInOrder(waiting, about(caseRef), cleared(sent.dedupeKey), cleared(waiting.dedupeKey));
    await erase(caseRef, 'codes');
    const naming = (ref: string) =>
      harness.rows('SELECT state, content FROM delivery WHERE content::text ~ $1 ORDER BY state, occasion', [ref]);
    const content = { country: null, dueAt: null };
    expect(await naming(caseRef)).toMatchObject([
      { state: 'collected', content },
      { state: 'sent', content },
    ]);
    const whole = { country: 'GE', dueAt: HOUR };
    expect(await naming(other)).toMatchObject([{ content: whole }, { content: { total: 1, items: [whole] } }, { content: whole }]);
  });

  test('is removed from alerts on erasure, while monitors keep seeing those alerts', async () => {
    const caseRef = newId();
    await harness.send(withPartner(caseRef, { audience: [partner] }));
    const [own] = await seenBy('carla.coordinator', caseRef);
    expect((await harness.call('carla.coordinator', 'post', `/api/alerts/${own!.alertId}/acknowledgement`, {})).status).toBe(200);
    const [over, open] = [withPartner(caseRef), withPartner(caseRef)];
    await harness.sendInOrder(over, open, cleared(over.dedupeKey));
    await erase(caseRef, 'codes');
    await harness.send(over, open);
    const left = await Promise.all(['alert', 'alert_audience', 'attention_cleared'].map((table) => harness.rows(`SELECT * FROM ${table}`)));
    expect(JSON.stringify(left)).not.toMatch(/23:40|ngo-harbour|carla/);
    expect(await seenBy('mona.monitor', caseRef)).toMatchObject([{ state: 'open' }]);
  });
});

test('a connection without an access context erases nothing', async () => {
  await expect(harness.rows(`SELECT reduce_alerts('{}', 'nothing')`)).rejects.toThrow('only the service itself');
});

test('only the service itself may reduce alerts', async () => {
  const reducing = harness.app
    .get(Transactions)
    .run({ ...SYSTEM, roles: ['operator'] }, (tx) => tx.query(`SELECT reduce_alerts('{}', 'nothing')`));
  await expect(reducing).rejects.toThrow('only the service itself');
});
