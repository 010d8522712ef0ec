import { messageOf, ReturnErased, ReturnInvited } from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { attention, cleared, NotificationHarness, NOW } from '../../test/harness.js';

let harness: NotificationHarness;
beforeAll(async () => {
  harness = await NotificationHarness.start();
});
afterAll(() => harness.stop());

async function told(caseRef: string, left: LeftOfCase): Promise<void> {
  for (let twice = 0; twice < 2; twice += 1) await harness.probe.sendEvent(messageOf(ReturnErased, { caseRef, left, at: NOW }));
  await until(async () => (await harness.rows('SELECT FROM erased_case WHERE case_ref = $1 AND left_of_case = $2', [caseRef, left]))[0]);
  harness.clock.set(new Date(harness.clock.now().getTime() + 120_000));
  await harness.due();
}
const alerts = (caseRef: string) => harness.rows('SELECT code, country, reasons FROM alert WHERE case_ref = $1', [caseRef]);

/** An alert that cannot be read, and is given up; its own key does not say whose it is. */
async function lost(caseRef: string, more: Parameters<typeof attention>[0] = {}): Promise<void> {
  const alert = attention({ caseRef, dedupeKey: `AL-10:${newId()}`, ...more });
  await harness.probe.sendEvent(alert, { content: Buffer.from(JSON.stringify({ ...alert, severity: 'unheard-of' })) });
}
const lettersOf = (caseRef: string) => harness.rows(`SELECT FROM dead_letter WHERE position($1::bytea IN body) > 0`, [caseRef]);
const isTold = (caseRef: string) =>
  until(async () => (await harness.rows(`SELECT FROM dead_letter WHERE alert_key LIKE '%' || $1 || '%'`, [caseRef]))[0]);

test('alerts that were given up go with their person too, also those that come later; those of others stay', async () => {
  const [caseRef, other, last] = [newId(), newId(), newId()];
  await lost(caseRef);
  await lost(other);
  await Promise.all([caseRef, other].map(isTold));
  await told(caseRef, 'codes');
  expect([(await lettersOf(caseRef)).length, (await lettersOf(other)).length]).toEqual([0, 1]);
  await lost(caseRef);
  await lost(last); // after it in the queue
  await isTold(last);
  expect(await lettersOf(caseRef)).toEqual([]);
});

test('but not that she is in danger, or that a partner has to delete', async () => {
  const caseRef = newId();
  await lost(caseRef, { code: 'AL-19', reasons: ['not-safe'] });
  await lost(caseRef, { code: 'AL-15', reasons: ['handover-over'] });
  await until(async () => (await lettersOf(caseRef)).length === 2);
  await isTold(caseRef);
  await told(caseRef, 'codes');
  expect(await lettersOf(caseRef)).toHaveLength(2);
});

test('an alert that comes after the erasure of its person is not kept', async () => {
  const [late, other] = [attention(), attention()];
  await told(late.caseRef!, 'codes');
  await harness.sendInOrder(late, other);
  expect([(await alerts(late.caseRef!)).length, (await alerts(other.caseRef!)).length]).toEqual([0, 1]);
});

test('a partner is still told to delete what it was handed, whether word of the erasure comes after that or before', async () => {
  const toDelete = { code: 'AL-15', country: null, reasons: ['handover-over'] } satisfies Parameters<typeof attention>[0];
  const [early, late] = [attention(toDelete), attention(toDelete)];
  await harness.send(early);
  for (const { caseRef } of [early, late]) await told(caseRef!, 'codes');
  await harness.send(late);
  expect([await alerts(early.caseRef!), await alerts(late.caseRef!)]).toEqual([[toDelete], [toDelete]]);
});

test('that an erased person is not safe is an alarm all the same, which does not say where she is', async () => {
  const danger = attention({ code: 'AL-19', severity: 'critical', reasons: ['not-safe'] });
  await told(danger.caseRef!, 'facts');
  await harness.send(danger);
  expect(await alerts(danger.caseRef!)).toEqual([{ code: 'AL-19', country: null, reasons: ['not-safe'] }]);
});

test('alerts lose where the case led with its person, and go with its record', async () => {
  const raised = attention();
  const caseRef = raised.caseRef!;
  await harness.probe.sendEvent(raised);
  await until(async () => (await alerts(caseRef))[0]);
  await harness.send(attention({ ...raised, at: '2027-03-01T09:10:00.000Z' }));
  await told(caseRef, 'codes');
  const left = JSON.stringify(await harness.rows('SELECT * FROM alert WHERE case_ref = $1', [caseRef]));
  expect(left).not.toMatch(new RegExp(`SG-01|${raised.country!}`));
  expect(await alerts(caseRef)).toEqual([{ code: 'AL-02', country: null, reasons: [] }]);
  await told(caseRef, 'nothing');
  expect(await alerts(caseRef)).toEqual([]);
  expect(
    await harness.rows(`SELECT detail FROM audit_entry WHERE action = 'case.reduce' AND subject = $1 ORDER BY audit_entry_id`, [caseRef]),
  ).toEqual([{ detail: { left: 'codes' } }, { detail: { left: 'nothing' } }]);
});

test('nor does the group that they were in say where', async () => {
  const [first, second, group] = [attention(), attention(), attention()];
  await harness.sendInOrder(first, second, group);
  const both = [[first.caseRef, second.caseRef]];
  await harness.rows(
    `UPDATE alert a SET state = 'closed', closed_at = now(), group_id = g.alert_id, storm_key = g.storm_key FROM alert g
      WHERE a.case_ref = ANY ($1) AND g.case_ref = $2`,
    [...both, group.caseRef],
  );
  for (const { caseRef } of [first, second]) await told(caseRef!, 'codes');
  const left = await harness.rows('SELECT storm_key, group_id FROM alert WHERE case_ref = ANY ($1)', both);
  expect(left).toEqual(Array(2).fill({ storm_key: null, group_id: null }));
});

test('who is invited is known until the person is erased, and not again', async () => {
  const [caseRef, other] = [newId(), newId()];
  const said = (ref: string) => messageOf(ReturnInvited, { caseRef: ref, invited: [], at: NOW });
  const known = () => harness.rows('SELECT case_ref AS ref FROM invited_now');
  await harness.send(said(caseRef), said(other));
  await told(caseRef, 'codes');
  expect(await known()).toEqual([{ ref: other }]);
  await harness.send(said(caseRef));
  expect(await known()).toEqual([{ ref: other }]);
});

describe('what leads to the place of a rare case', () => {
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

  test('stays where a partner has to delete, stop or help; said again, that is neither doubled nor brought back', async () => {
    const caseRef = newId();
    const toDelete = () => withPartner(caseRef, { code: 'AL-15', dedupeKey: `AL-15:${newId()}`, reasons: ['handover-over'] });
    const over = toDelete();
    const toStop = withPartner(caseRef, { code: 'AL-15', dedupeKey: `AL-15:${newId()}`, reasons: ['tracing-over'] });
    const all = [over, toDelete(), toStop, withPartner(caseRef, { code: 'AL-19', dedupeKey: `AL-19:${newId()}`, reasons: ['not-safe'] })];
    await harness.sendInOrder(...all, cleared(over.dedupeKey));
    await told(caseRef, 'codes');
    await harness.send(...all);
    expect([(await alerts(caseRef)).length, (await seenBy('carla.coordinator', caseRef)).length]).toEqual([4, 3]);
  });

  test('is taken from what was sent or waits, also in a digest; an open alert is still told', async () => {
    for (const digest of ['immediate', 'hourly'])
      await harness.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: `${digest}@example.org`, digest });
    const about = (caseRef: string, country = 'MD') => withPartner(caseRef, { severity: 'warning', country });
    const [caseRef, other] = [newId(), newId()];
    const [sent, waiting] = [about(caseRef), about(caseRef)];
    await harness.send(sent, about(other, 'GE'));
    harness.clock.advance({ minutes: 61 });
    await harness.due();
    await harness.sendInOrder(waiting, about(caseRef), cleared(sent.dedupeKey), cleared(waiting.dedupeKey));
    await told(caseRef, 'codes');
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

  test('is taken from its alerts by the erasure, which takes none from a monitor', async () => {
    const caseRef = newId();
    await harness.send(withPartner(caseRef, { audience: [partner] }));
    const [own] = await seenBy('carla.coordinator', caseRef);
    expect((await harness.call('carla.coordinator', 'post', `/api/alerts/${own!.alertId}/acknowledgement`, {})).status).toBe(200);
    const [over, open] = [withPartner(caseRef), withPartner(caseRef)];
    await harness.sendInOrder(over, open, cleared(over.dedupeKey));
    await told(caseRef, 'codes');
    await harness.send(over, open);
    const left = await Promise.all(['alert', 'alert_audience', 'attention_cleared'].map((table) => harness.rows(`SELECT * FROM ${table}`)));
    expect(JSON.stringify(left)).not.toMatch(/23:40|ngo-harbour|carla/);
    expect(await seenBy('mona.monitor', caseRef)).toMatchObject([{ state: 'open' }]);
  });
});

test('a connection that never said for whom it acts erases nothing', async () => {
  await expect(harness.rows(`SELECT reduce_alerts('{}', 'nothing')`)).rejects.toThrow('only the service itself');
});

test('the database reduces alerts for nobody but the service', async () => {
  const reducing = harness.app
    .get(Transactions)
    .run({ ...SYSTEM, roles: ['operator'] }, (tx) => tx.query(`SELECT reduce_alerts('{}', 'nothing')`));
  await expect(reducing).rejects.toThrow('only the service itself');
});
