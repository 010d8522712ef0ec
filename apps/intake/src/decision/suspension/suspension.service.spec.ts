import { randomUUID } from 'node:crypto';
import { ArrivalConfirmed, AttentionCleared, AttentionRaised, messageOf, ReturnDeparted } from '@safeguard/contracts';
import { Portions } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { actAs, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { DueService } from '../../case/due/due.service.js';
import { RestoreService } from './restore.service.js';
import { RestoreWorker } from './restore.worker.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const REASONS = 'The ministry has suspended returns for the time being.';
const LEFT = { by: 'person', knownThrough: 'person', account: 'Left alone.' };
const order = (user: Parameters<ActingIntake['post']>[0], body: object) =>
  intake.post(user, '/api/suspensions', { source: 'authority', reasons: REASONS, ...body });
const end = (user: Parameters<ActingIntake['post']>[0], id: string, body: object = {}) =>
  intake.post(user, `/api/suspensions/${id}/end`, { reasons: 'The ministry has taken it back in writing.', ...body });

async function arrives(file: CaseFile): Promise<void> {
  await intake.clock.advance({ minutes: 1 });
  const met = { caseRef: file.caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
  await intake.partner.publish(messageOf(ArrivalConfirmed, { ...met, condition: 'safe', handoverAccepted: true }));
  await until(async () => (await intake.stateOf(file)) === 'arrived');
}

test("an order suspends all of the authority's approvals at once and blocks new ones; ending it restores none automatically", async () => {
  const [approved, ready] = [await intake.given(), await intake.given()];
  await intake.act('olga.officer', approved, 'decision', APPROVE);
  const { status, body } = await order('sara.senior', {});
  expect([status, body.returns >= 2]).toEqual([201, true]);
  expect(await intake.stateOf(approved)).toBe('suspended');
  const refused = await intake.act('olga.officer', ready, 'decision', APPROVE);
  expect([refused.status, refused.body.obstacles]).toEqual([409, expect.arrayContaining([{ guard: 'G-08', code: 'authority' }])]);
  const alert = await until(() => intake.notification.neighbour.of(AttentionRaised, null).find(({ code }) => code === 'AL-08'));
  expect(alert).toMatchObject({
    reasons: ['G-08'],
    audience: expect.arrayContaining([{ role: 'officer', organisation: 'authority-north' }]),
  });
  expect((await end('sara.senior', body.suspensionId)).status).toBe(200);
  expect((await end('sara.senior', body.suspensionId)).body.type).toBe('/problems/suspension-ended');
  expect(await intake.stateOf(approved)).toBe('suspended');
  const again = await intake.act('olga.officer', approved, 'reconfirmation', {
    reasons: 'We looked at the whole file again and it holds.',
  });
  expect(again.body).toMatchObject({ state: 'approved' });
  expect((await intake.act('olga.officer', ready, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
});

test('a monitor suspends a destination for every authority; only the same body ends the order, and a court order needs a document', async () => {
  const file = await intake.given();
  const { body } = await order('mona.monitor', { source: 'court', country: 'NG', document: 'C 12/26' });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).status).toBe(409);
  expect((await end('sara.senior', body.suspensionId, { document: 'x' })).status).toBe(403);
  expect((await end('olga.officer', body.suspensionId, { document: 'x' })).status).toBe(403);
  for (const without of [{}, { document: null }, { document: ' ' }])
    expect((await end('milan.monitor', body.suspensionId, without)).body.errors).toMatchObject([{ pointer: '#/document' }]);
  expect((await end('milan.monitor', body.suspensionId, { document: 'C 12/26-3' })).status).toBe(200);
  await intake.drain();
  expect(await intake.stateOf(file)).toBe('ready-for-decision');
});

test('rejects an order for a misspelt authority, because it would block no return', async () => {
  await intake.given();
  const about = async (organisation: string) => (await order('mona.monitor', { source: 'monitor', country: 'TL', organisation })).body;
  expect((await about('Authority-North')).errors).toMatchObject([{ pointer: '#/organisation', rule: 'matches' }]);
  expect((await about('authority-nort')).errors).toMatchObject([{ pointer: '#/organisation', rule: 'known-authority' }]);
  expect((await end('mona.monitor', (await about('authority-north')).suspensionId)).status).toBe(200);
});

test('suspension orders are rejected if the role is not authorised or a field is invalid', async () => {
  const refused = [
    await order('olga.officer', {}),
    await order('otto.operator', {}),
    await order('sara.senior', { organisation: 'authority-south' }),
    await order('mona.monitor', { source: 'monitor' }),
    await order('sara.senior', { reasons: 'Because.' }),
    await order('sara.senior', { country: 'ZZ' }),
  ];
  expect(refused.map(({ status }) => status)).toEqual([403, 403, 422, 422, 422, 422]);
  const { rows } = await intake.outside.query(`SELECT FROM suspension_order WHERE reasons = 'Because.' OR country = 'ZZ'`);
  expect(rows).toEqual([]);
});

test("an authority lists the orders that bind it, page by page, and does not see other authorities' orders", async () => {
  const south = await order('salma.senior', {});
  const north = await order('sara.senior', { country: 'AM' });
  const seen = (await intake.get('olga.officer', '/api/suspensions?standing=true')).body.items as { suspensionId: string }[];
  expect(seen.map(({ suspensionId }) => suspensionId)).toContain(north.body.suspensionId);
  expect(seen.map(({ suspensionId }) => suspensionId)).not.toContain(south.body.suspensionId);
  const { rows } = await intake.outside.query<{ shown: string[] }>(
    `SELECT detail -> 'shown' AS shown FROM audit_entry WHERE action = 'suspension.read' AND actor LIKE '%olga%' ORDER BY audit_entry_id DESC LIMIT 1`,
  );
  expect(seen.map(({ suspensionId }) => suspensionId)).toEqual(expect.arrayContaining(rows[0]?.shown ?? ['nothing on record']));
  const first = (await intake.get('mona.monitor', '/api/suspensions?limit=1')).body;
  const second = (await intake.get('mona.monitor', `/api/suspensions?limit=1&cursor=${first.next as string}`)).body;
  expect([first.items[0].suspensionId, second.items[0].suspensionId]).toEqual([north.body.suspensionId, south.body.suspensionId]);
  expect((await intake.get('mona.monitor', '/api/suspensions?cursor=e30')).body.type).toBe('/problems/bad-cursor');
  await Promise.all([end('salma.senior', south.body.suspensionId), end('sara.senior', north.body.suspensionId)]);
});

test('the suspension alert (AL-08) is critical if a person is in transit', async () => {
  const severityOf = async (): Promise<unknown> => {
    const { suspensionId } = (await order('sara.senior', {})).body;
    await end('sara.senior', suspensionId);
    const raised = () => intake.notification.neighbour.of(AttentionRaised, null);
    return (await until(() => raised().find(({ dedupeKey }) => dedupeKey === `AL-08:${suspensionId}`)))['severity'];
  };
  const file = await intake.given();
  expect(await severityOf()).toBe('high');
  await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
  expect(await severityOf()).toBe('critical');
});

test('a departed person is not counted as held, and is not counted at all for another authority', async () => {
  const counted = async (user: 'mona.monitor' | 'salma.senior') => {
    const { body } = await order(user, { country: 'NG', source: user === 'mona.monitor' ? 'monitor' : 'authority' });
    await end(user, body.suspensionId);
    return body as { returns: number; held: number; onTheWay: number };
  };
  const file = await intake.given();
  const { returns, held, onTheWay } = await counted('mona.monitor');
  await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
  expect(await counted('mona.monitor')).toMatchObject({ returns, held: held - 1, onTheWay: onTheWay + 1 });
  expect(await counted('salma.senior')).toMatchObject({ returns: 0, held: 0, onTheWay: 0 });
  await arrives(file);
  expect(await counted('mona.monitor')).toMatchObject({ returns, held: held - 1, onTheWay });
});

test('tells the authority of a person in transit which case is affected, until the suspension ends', async () => {
  const file = await intake.given();
  await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
  const { country } = await intake.alert('AL-16', file);
  const { suspensionId } = (await order('mona.monitor', { source: 'monitor', country })).body;
  await intake.app.get(DueService).deriveDue(new Portions());
  const alert = await intake.alert('AL-08', file);
  await end('mona.monitor', suspensionId);
  await intake.app.get(DueService).deriveDue(new Portions());
  expect(alert).toMatchObject({
    severity: 'critical',
    authority: 'authority-north',
    audience: [{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }],
  });
  await until(() =>
    intake.notification.neighbour.events.some(
      ({ type, data }) => type === AttentionCleared.type && data['dedupeKey'] === alert['dedupeKey'],
    ),
  );
});

describe('a transfer to another authority', () => {
  const ofNorth = { source: 'monitor', organisation: 'authority-north' };
  const handOver = (file: CaseFile) => intake.act('sara.senior', file, 'hand-over', { to: 'authority-south', reasons: REASONS });
  beforeAll(() => intake.get('oskar.officer', '/api/returns'));

  test.each([null, 'GH'])(
    "cannot evade a country's moratorium by temporarily setting the destination to %s",
    async (destinationCountry) => {
      const file = (await intake.post('olga.officer', '/api/returns', { facts: { destinationCountry: 'NG' } })).body;
      const { body } = await order('mona.monitor', { ...ofNorth, country: 'NG' });
      const revised = await intake.send(
        'patch',
        'olga.officer',
        `/api/returns/${file.caseRef}`,
        { facts: { destinationCountry } },
        { revision: 1 },
      );
      const handed = await intake.act('sara.senior', file, 'hand-over', { to: 'authority-south', reasons: REASONS }, { revision: 2 });
      await end('mona.monitor', body.suspensionId);
      expect([revised.status, handed.body.type]).toEqual([200, '/problems/not-handed-over']);
    },
  );

  async function under(user: 'mona.monitor' | 'sara.senior', ordered: object, file: CaseFile) {
    const { suspensionId } = (await order(user, ordered)).body;
    const handed = await handOver(file);
    expect((await end(user, suspensionId, { document: 'C 12/26-3' })).status).toBe(200);
    return handed;
  }

  test.each([
    ['mona.monitor', ofNorth],
    ['sara.senior', { source: 'court', country: 'NG', document: 'C 12/26' }],
  ] as const)('is rejected while an order that %s recorded as %j is active', async (user, ordered) => {
    const file = await intake.given();
    const { body } = await under(user, ordered, file);
    expect(body).toMatchObject({ type: '/problems/not-handed-over', detail: expect.stringContaining('moratorium') });
    expect((await handOver(file)).status).toBe(200);
  });

  test.each([
    ['binds the other authority too', 'mona.monitor', { source: 'monitor', country: 'NG' }],
    ['is about another destination', 'mona.monitor', { ...ofNorth, country: 'AL' }],
    ['the authority chose for itself', 'sara.senior', {}],
  ] as const)('is not blocked by an order that %s', async (_, user, ordered) => {
    expect((await under(user, ordered, await intake.given())).status).toBe(200);
  });

  test('cannot commit ahead of a suspension order that is still being written', async () => {
    const [one, other] = [await intake.given(), await intake.given()];
    const [first, file] = one.returnId < other.returnId ? [one, other] : [other, one];
    await intake.acts.query('BEGIN');
    await intake.acts.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [first.returnId]);
    const ordering = order('mona.monitor', ofNorth);
    const waiting = `SELECT FROM pg_stat_activity
      WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE 'INSERT INTO "suspension_order"%'`;
    await until(async () => (await intake.outside.query(waiting)).rowCount === 1);
    const meanwhile = await handOver(file);
    await intake.acts.query('ROLLBACK');
    const [ordered, again] = [await ordering, await handOver(file)];
    await end('mona.monitor', ordered.body.suspensionId);
    expect([meanwhile.status, ordered.status, again.status]).toEqual([503, 201, 409]);
  });

  test('of a person who has arrived is not blocked by any order', async () => {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
    await arrives(file);
    expect((await under('mona.monitor', ofNorth, file)).status).toBe(200);
  });
});

test('starting on a restored dump suspends every authority once, until an external monitor ends the suspension', async () => {
  const file = await intake.given();
  await intake.act('olga.officer', file, 'decision', APPROVE);
  const withoutReturns = { sub: 'wanda', organisation: 'authority-west', roles: ['officer'] };
  await intake.get(withoutReturns, '/api/returns');
  const start = () => intake.app.get(RestoreService).onApplicationBootstrap();
  const asFromElsewhere = () => intake.outside.query(`UPDATE database_copy SET mark = 'another server'`);
  const activeSuspensions = async (user: Parameters<ActingIntake['get']>[0]) =>
    (await intake.get(user, '/api/suspensions?standing=true')).body.items;
  await start();
  expect(await intake.stateOf(file)).toBe('approved');

  await asFromElsewhere();
  await Promise.all([start(), start()]);
  await asFromElsewhere(); // Simulates an interrupted start.
  await start();
  expect(await intake.stateOf(file)).toBe('suspended');
  const orders = await activeSuspensions('sara.senior');
  expect(orders).toMatchObject([{ organisation: 'authority-north', orderedOrganisation: 'system', mayEnd: false }]);
  const [{ suspensionId }] = orders;
  expect(await activeSuspensions('mona.monitor')).toContainEqual(expect.objectContaining({ suspensionId, mayEnd: true }));
  const elsewhere = await intake.act('sara.senior', file, 'hand-over', { to: 'authority-west', reasons: REASONS });
  expect(elsewhere.body).toMatchObject({ type: '/problems/not-handed-over', detail: expect.stringContaining('restored') });
  expect(await activeSuspensions(withoutReturns)).toMatchObject([{ organisation: 'authority-west' }]);
  const insider = { sub: 'ines', organisation: 'authority-north', roles: ['monitor'] };
  for (const user of ['sara.senior', 'salma.senior', insider] as const) expect((await end(user, suspensionId)).status).toBe(403);
  await intake.acts.query(`BEGIN; SET LOCAL app.roles = 'monitor'`);
  const ending = 'INSERT INTO suspension_order_end (suspension_order_id, ended_by, reasons, ended_at) VALUES ($1, $2, $3, guard_now())';
  await expect(intake.acts.query(ending, [suspensionId, OLGA.user, REASONS])).rejects.toThrow('row-level security');
  await intake.acts.query('ROLLBACK');

  expect((await end('mona.monitor', suspensionId)).status).toBe(200);
  await start();
  expect([await activeSuspensions('sara.senior'), await intake.stateOf(file)]).toEqual([[], 'suspended']);
  expect((await intake.act('olga.officer', file, 'reconfirmation', { reasons: REASONS })).body).toMatchObject({ state: 'approved' });
});

test('a new PostgreSQL timeline on the same server blocks departures and suspends every authority without a restart', async () => {
  const file = await intake.given();
  await intake.act('olga.officer', file, 'decision', APPROVE);
  const recovered = `UPDATE database_copy SET mark = replace(mark, '/' || left(pg_walfile_name(pg_current_wal_lsn()), 8), '/00000000')`;
  const departs = `INSERT INTO departure (return_id, outside) VALUES ('${file.returnId}', false)`;
  await expect(intake.outside.query(`${recovered}; ${departs}`)).rejects.toMatchObject({ constraint: 'departure_after_restore' });
  await intake.outside.query(recovered);
  await intake.app.get(RestoreWorker).runDue();
  expect(await intake.stateOf(file)).toBe('suspended');
});

test('after a restore, a departure event has a higher version than any lost event', async () => {
  const file = await intake.given();
  await intake.outside.query(`UPDATE database_copy SET mark = 'another server'`);
  await intake.app.get(RestoreWorker).runDue();
  await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
  const departed = await until(() => intake.partner.neighbour.of(ReturnDeparted, file.caseRef)[0]);
  expect(departed['version']).toBeGreaterThan(1_000_000);
});

test('after a restore, a return that was a draft in the backup also gets event versions above any lost event', async () => {
  const { caseRef } = (await intake.post('olga.officer', '/api/returns', { draft: true, persons: [{ ageBand: '21-29' }] })).body;
  await intake.outside.query(`UPDATE database_copy SET mark = 'another server'`);
  await intake.app.get(RestoreWorker).runDue();
  await intake.post('olga.officer', `/api/returns/${caseRef}/submission`, {});
  await intake.post('olga.officer', `/api/returns/${caseRef}/departure-outside`, LEFT);
  const departed = await until(() => intake.partner.neighbour.of(ReturnDeparted, caseRef)[0]);
  expect(departed['version']).toBeGreaterThan(1_000_000);
});
