import { AlertAcknowledged, AlertRaised, messageOf, ReturnInvited, SEVERITIES } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { pagesReadBy, until, untilWaitingForLock } from '@safeguard/testing';
import { attention, cleared, NotificationHarness } from '../../test/harness.js';
import { listAlerts } from './alert.queries.js';
import { AlertService } from './alert.service.js';
import { EscalationService } from './escalation.service.js';
import { settleGroups } from './storm.queries.js';

let service: NotificationHarness;

beforeAll(async () => {
  service = await NotificationHarness.start();
  await service.watch(AlertRaised, AlertAcknowledged);
});
afterAll(() => service.stop());
beforeEach(() => service.reset());

interface Item {
  readonly alertId: string;
  readonly caseRef: string | null;
  readonly version: number;
  readonly count: number;
  readonly state: string;
  readonly groupId: string | null;
}
const alerts = async (user: Parameters<NotificationHarness['call']>[0], query = '') =>
  (await service.call(user, 'get', `/api/alerts${query}`)).body.items as Item[];
const storm = (length: number, country = 'MD') =>
  Array.from({ length }, () => attention({ code: 'AL-07', country, at: service.clock.now().toISOString() }));
const send = async (all: readonly object[]) => {
  await Promise.all(all.map((each) => service.probe.sendEvent(each)));
  await service.settled();
};

test('groups two hundred alerts of one kind into one with a member list, and leaves other alerts standalone', async () => {
  const other = attention({ code: 'AL-07', country: 'AL' });
  const many = storm(214);
  await send([...many, other]);
  const listed = await until(async () => {
    const found = await alerts('mona.monitor', '?code=AL-07&limit=100');
    return found.some(({ count }) => count === 214) && found.length === 2 ? found : undefined;
  });
  expect(listed.map(({ count, caseRef }) => [count, caseRef]).sort()).toEqual(
    [
      [1, other.caseRef],
      [214, null],
    ].sort(),
  );
  const group = listed.find(({ count }) => count === 214);
  const members: Item[] = [];
  for (let path = `/api/alerts/${group?.alertId ?? ''}/members?limit=100`; ;) {
    const { body } = await service.call('olga.officer', 'get', path);
    members.push(...(body.items as Item[]));
    if (body.nextCursor === undefined) break;
    path = `/api/alerts/${group?.alertId ?? ''}/members?limit=100&cursor=${String(body.nextCursor)}`;
  }
  expect(new Set(members.map(({ caseRef }) => caseRef))).toEqual(new Set(many.map(({ caseRef }) => caseRef)));
  expect((await service.call('oskar.officer', 'get', `/api/alerts/${group?.alertId ?? ''}/members`)).status).toBe(404);
  const [one] = many;
  expect(await alerts('olga.officer', `?caseRef=${one?.caseRef ?? ''}`)).toMatchObject([{ groupId: group?.alertId, count: 1 }]);
});

test('listing alerts does not read the members of groups', async () => {
  await send(storm(30));
  await send(storm(300));
  // Refreshes the statistics, because the query plan would otherwise use those left by an earlier test.
  await service.db.query('ANALYZE alert, alert_audience');
  const monitor = { userId: 'mona', organisation: 'rapporteur', roles: ['monitor'] };
  const everything = { states: ['open'], severities: SEVERITIES, codes: null, country: null, caseRef: null, byInvitation: false };
  const READ = `SELECT (seq_tup_read + idx_tup_fetch)::int AS rows FROM pg_stat_xact_user_tables WHERE relname = 'alert_audience'`;
  await service.app.get(Transactions).run(monitor, async (tx) => {
    const [before] = await tx.query(READ);
    expect(await listAlerts(tx, { ...everything, tags: ['monitor'] }, null, 50)).toMatchObject([{ count: 330 }]);
    const [after] = await tx.query(READ);
    expect(after.rows - before.rows).toBeLessThan(100);
  });
});

test('listing open alerts does not read settled ones', async () => {
  await service.db.query(
    `WITH old AS (INSERT INTO alert (alert_id, dedupe_key, code, severity, reasons, audience, raised_at)
       SELECT gen_random_uuid(), n, 'AL-08', 'high', '{}', '[]', '2026-01-01' FROM generate_series(1, 2000) n RETURNING *)
     INSERT INTO alert_audience (tag, raised_at, alert_id, severity)
     SELECT CASE dedupe_key::int % 2 WHEN 0 THEN 'monitor' ELSE 'operator' END, raised_at, alert_id, severity FROM old;
     UPDATE alert SET state = 'closed' WHERE dedupe_key::int % 4 = 0`,
  );
  await service.db.query(
    `UPDATE alert SET state = 'acknowledged', acknowledged_by = 'mona' WHERE dedupe_key::int % 4 = 2 AND dedupe_key <> '2'`,
  );
  await service.db.query('VACUUM ANALYZE alert, alert_audience');
  const client = await service.db.connect();
  const open = {
    tags: ['monitor'],
    states: ['open'],
    severities: SEVERITIES,
    codes: null,
    country: null,
    caseRef: null,
    byInvitation: false,
  };
  const pages = await pagesReadBy(client, () => listAlerts(client as unknown as Tx, open, null, 50));
  client.release();
  expect(pages).toBeLessThan(300);
  expect(await alerts('mona.monitor', '?state=open')).toHaveLength(1);
  expect(await alerts('mona.monitor')).toHaveLength(50);
});

test('lists an alert individually if its group was acknowledged while it was being raised', async () => {
  await send(storm(30));
  const acknowledging = await service.db.connect();
  await acknowledging.query(`BEGIN; UPDATE alert SET state = 'acknowledged', acknowledged_by = 'mona'`);
  const [newAlert] = storm(1);
  await service.probe.sendEvent(newAlert!);
  await untilWaitingForLock(service.db);
  await acknowledging.query('COMMIT');
  acknowledging.release();
  await service.settled();
  expect(await alerts('mona.monitor', '?state=open')).toMatchObject([{ caseRef: newAlert!.caseRef, groupId: null }]);
});

test('a group’s member count is zero for a user who may not see the group', async () => {
  await send(storm(30));
  const [group] = await alerts('mona.monitor');
  const stranger = { userId: 'carla', organisation: 'ngo-harbour', roles: ['partner-coordinator'] };
  const counted = service.app.get(Transactions).run(stranger, (tx) => tx.query('SELECT members_not_closed($1) AS count', [group?.alertId]));
  expect(await counted).toEqual([{ count: 0 }]);
});

test.each([
  ['guardian', 'AL-04'],
  ['identifier', 'AL-20'],
] as const)("a %s who is invited to one of the cases sees only that case's alert", async (role, code) => {
  const many = Array.from({ length: 30 }, () => attention({ code, audience: [{ role: 'monitor' }] }));
  await send(many);
  const [greta, caseRef] = [{ sub: 'greta', organisation: 'guardians-east', roles: [role] }, many[7]!.caseRef!];
  await send([messageOf(ReturnInvited, { caseRef, invited: [{ role, account: service.pseudonymOf('greta') }], at: many[7]!.at })]);
  expect(await alerts(greta)).toMatchObject([{ caseRef, count: 1 }]);
  expect(await alerts('mona.monitor')).toMatchObject([{ caseRef: null, count: 30 }]);
});

test('a user who loses access to one case still sees the other alerts, but not that case’s alert or the group', async () => {
  const guardian = { role: 'guardian', account: service.pseudonymOf('greta') };
  const many = Array.from({ length: 30 }, () => attention({ code: 'AL-04', audience: [{ role: 'monitor' }, guardian] }));
  await send(many);
  const [greta, caseRef] = [{ sub: 'greta', organisation: 'guardians-east', roles: [guardian.role] }, many[7]!.caseRef!];
  expect(await alerts(greta)).toMatchObject([{ caseRef: null, count: 30 }]);
  await send([messageOf(ReturnInvited, { caseRef, invited: [], at: many[7]!.at })]);
  const seen = (await alerts(greta)).map((each) => each.caseRef).sort();
  expect(seen).toEqual(many.flatMap((each) => (each.caseRef === caseRef ? [] : [each.caseRef])).sort());
  expect(await alerts('mona.monitor')).toMatchObject([{ caseRef: null, count: 30 }]);
});

test('sends one mail for a storm', async () => {
  await service.call('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: 'm@example.org' });
  await send(storm(100));
  await service.due();
  expect(service.mail.mails.length).toBeLessThan(20);
  expect(service.mail.mails.filter((mail) => /\d+ alerts of this kind together/.test(mail.text ?? ''))).toHaveLength(1);
});

test('late or re-raised alerts join the announced group, so its mail does not lead to an empty group', async () => {
  const late = storm(25);
  service.clock.advance({ hours: 2 });
  await service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(AlertService).raise(tx, late));
  await service.due();
  expect(await service.rows('SELECT state FROM alert WHERE is_group')).toEqual([{ state: 'open' }]);
  expect(await alerts('olga.officer')).toMatchObject([{ count: 25 }]);
});

test('acknowledging a group acknowledges every member, and later alerts are listed separately', async () => {
  await send(storm(40));
  const [group] = await alerts('mona.monitor');
  expect((await service.call('mona.monitor', 'post', `/api/alerts/${group?.alertId ?? ''}/acknowledgement`)).body.state).toBe(
    'acknowledged',
  );
  expect(await service.rows(`SELECT FROM alert WHERE state = 'open'`)).toEqual([]);
  await send(storm(3));
  expect(await alerts('mona.monitor', '?state=open')).toHaveLength(3);
});

const acknowledge = async ({ alertId, version }: Item): Promise<Item> =>
  (await service.call('mona.monitor', 'post', `/api/alerts/${alertId}/acknowledgement`, { versionSeen: version })).body as Item;
const openCases = () => service.rows(`SELECT case_ref AS "caseRef" FROM alert WHERE state = 'open' AND case_ref IS NOT NULL`);

test('acknowledges only the members that the user saw, and escalates for later members however early they were raised', async () => {
  const [late] = storm(1);
  await send(storm(25));
  const [read] = await alerts('mona.monitor');
  await send([late!]);
  const grown = await acknowledge(read!);
  expect(grown).toMatchObject({ state: 'open', mayAcknowledge: true, acknowledgedOrganisation: expect.any(String) });
  expect(await alerts('olga.officer')).toEqual([grown]);
  expect(await openCases()).toEqual([{ caseRef: late!.caseRef }]);
  service.clock.advance({ hours: 4, minutes: 1 });
  await service.due();
  expect(await alerts('sara.senior')).toMatchObject([{ alertId: read!.alertId, state: 'open' }]);
  // The escalation raised the version but added no member.
  expect([(await acknowledge(grown)).state, await openCases()]).toEqual(['acknowledged', []]);
  await service.settled();
});

describe('a group with one unacknowledged member', () => {
  let late: ReturnType<typeof attention>;
  beforeEach(async () => {
    await send(storm(25));
    const [read] = await alerts('mona.monitor');
    late = storm(1)[0]!;
    await send([late]);
    await acknowledge(read!);
  });
  afterEach(() => service.settled());
  const group = () => service.rows('SELECT state, escalations FROM alert WHERE is_group');
  /** Closes the member without settling its group, as happens when a transaction finds the group locked. */
  const closeUnnoticed = () => service.rows(`UPDATE alert SET state = 'closed', closed_at = now() WHERE state = 'open' AND NOT is_group`);

  test.each([
    ['is taken on', async () => acknowledge((await alerts('mona.monitor', `?caseRef=${late.caseRef}`))[0]!)],
    ['is cleared', () => send([cleared(late.dedupeKey, service.clock.now().toISOString())])],
  ])('is settled once that member %s', async (_, end) => {
    await end();
    expect(await group()).toEqual([{ state: 'acknowledged', escalations: 0 }]);
  });

  test('is not escalated if the closing of that member was missed', async () => {
    await closeUnnoticed();
    service.clock.advance({ hours: 4, minutes: 1 });
    await service.app.get(EscalationService).escalateDue();
    await until(async () => (await alerts('mona.monitor', '?state=open')).length === 0);
    expect(await group()).toEqual([{ state: 'acknowledged', escalations: 0 }]);
  });

  test('does not take in an alert raised while the group is being settled, so the alert keeps its own deadline', async () => {
    const [next] = storm(1);
    await service.app.get(Transactions).run(SYSTEM, async (tx) => {
      await tx.query('SELECT FROM alert WHERE is_group FOR UPDATE');
      await closeUnnoticed();
      await service.probe.sendEvent(next!);
      await untilWaitingForLock(service.db);
      expect(await settleGroups(tx, null, service.clock.now())).toHaveLength(1);
    });
    await service.settled();
    expect(await alerts('mona.monitor', '?state=open')).toMatchObject([{ caseRef: next!.caseRef, acknowledgeBy: expect.any(String) }]);
  });
});

test('acknowledging a group skips an alert that was added concurrently, after the version that the user saw', async () => {
  await send(storm(25));
  const other = await service.db.connect();
  const [late] = storm(1);
  await other.query('BEGIN');
  const { rows } = await other.query<Item>(
    'UPDATE alert SET version = version + 1 WHERE is_group RETURNING alert_id AS "alertId", version',
  );
  await service.probe.sendEvent(late!);
  await untilWaitingForLock(service.db);
  await other.query('COMMIT');
  other.release();
  await service.settled();
  await acknowledge(rows[0]!);
  expect(await openCases()).toEqual([{ caseRef: late!.caseRef }]);
});

test("escalates a group as one alert, at its members' earliest deadline", async () => {
  await send(storm(40));
  service.clock.advance({ hours: 4, minutes: 1 });
  await service.due();
  expect(await service.rows('SELECT is_group FROM alert WHERE escalations > 0')).toEqual([{ is_group: true }]);
  expect(await alerts('sara.senior')).toMatchObject([{ count: 40, state: 'open' }]);
  await service.settled(); // the alert that nobody was notified must not leak into the next test
});

test("lowers a group's count as causes are cleared, and closes it with the last", async () => {
  const many = storm(30);
  await send(many);
  await send(many.slice(10).map(({ dedupeKey }) => cleared(dedupeKey)));
  expect(await alerts('mona.monitor')).toMatchObject([{ count: 10 }]);
  await send(many.slice(0, 10).map(({ dedupeKey }) => cleared(dedupeKey)));
  await service.due();
  expect(await service.rows(`SELECT FROM alert WHERE state <> 'closed'`)).toEqual([]);
  await service.settled();
});

test('keeps an alert visible that arrives while the last member of its storm is being closed', async () => {
  const many = storm(30);
  await send(many);
  const [last, ...others] = many;
  await send(others.map(({ dedupeKey }) => cleared(dedupeKey)));
  const raising = await service.db.connect();
  await raising.query('BEGIN; SELECT FROM alert WHERE is_group FOR UPDATE');
  const closing = service.probe.sendEvent(cleared(last?.dedupeKey ?? ''));
  await untilWaitingForLock(service.db);
  await raising.query(`INSERT INTO alert (alert_id, dedupe_key, code, severity, reasons, audience, raised_at, storm_key, group_id)
    SELECT gen_random_uuid(), 'news', code, severity, '{}', audience, raised_at, storm_key, alert_id FROM alert WHERE is_group`);
  await raising.query('COMMIT');
  raising.release();
  await closing;
  await service.settled();
  expect(await alerts('mona.monitor')).toMatchObject([{ count: 1, state: 'open' }]);
});

test('alerts that arrive a few at a time, with pauses, are not grouped', async () => {
  for (let hour = 0; hour < 4; hour += 1) {
    await send(storm(8));
    service.clock.advance({ minutes: 20 });
  }
  expect(await service.rows('SELECT FROM alert WHERE is_group')).toEqual([]);
});
