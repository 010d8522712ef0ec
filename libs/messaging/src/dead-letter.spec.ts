import { AttentionCleared, AttentionRaised, messageOf, ReturnErased, RiskReviewsRenewed } from '@safeguard/contracts';
import { IdentityModule } from '@safeguard/identity';
import { PersistenceModule, SYSTEM, Transactions } from '@safeguard/persistence';
import { createService, newId } from '@safeguard/platform';
import { baselineEvidence, baselineFacts, testDatabase, testIssuer, testVhost, until } from '@safeguard/testing';
import type { TestDatabase, TestIssuer, TestUser, TestVhost } from '@safeguard/testing';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import type { ConsumeMessage } from 'amqplib';
import pg from 'pg';
import request from 'supertest';
import { CountryRiskConsumer, FAST, Probe, readyToSend, Script, submitted, TEST_SCHEMA, plain } from '../test/harness.js';
import { DeadLetterAlerts } from './dead-letter-alerts.service.js';
import { MessagingModule, RabbitMqServer, Reject } from './index.js';

let vhost: TestVhost;
let database: TestDatabase;
let issuer: TestIssuer;
let app: NestFastifyApplication;
let script: Script;
let db: pg.Pool;
let probe: Probe;
let operator: Record<string, string>;
let officer: Record<string, string>;

const PATH = '/api/dead-letters/country-risk';

beforeAll(async () => {
  vhost = await testVhost();
  issuer = await testIssuer();
  database = await testDatabase('country-risk', TEST_SCHEMA);
  db = new pg.Pool({ connectionString: database.superUrl });
  app = await createService({
    name: 'country-risk',
    module: {
      module: CountryRiskConsumer,
      imports: [
        PersistenceModule.forRoot({ url: database.ownerUrl, entities: [] }),
        MessagingModule.forRoot({ service: 'country-risk', url: vhost.url, tuning: FAST }),
        IdentityModule.forRoot(issuer.issuers),
      ],
      controllers: [CountryRiskConsumer],
      providers: [Script],
    },
    strategy: (created) => ({ strategy: created.get(RabbitMqServer) }),
  });
  await app.startAllMicroservices();
  await readyToSend(app);
  script = app.get(Script);
  probe = await Probe.open(vhost.url);
  const bearer = async (sub: string, role: string): Promise<Record<string, string>> => {
    const user: TestUser = { sub, organisation: 'operations', roles: [role] };
    return { authorization: `Bearer ${await issuer.token(user)}` };
  };
  operator = await bearer('otto', 'operator');
  officer = await bearer('olga', 'officer');
});

afterAll(async () => {
  await app.close();
  await db.end();
  await probe.close();
  await issuer.close();
  await database.drop();
  await vhost.remove();
});

beforeEach(async () => {
  await db.query('TRUNCATE dead_letter, dead_letter_act, inbox, outbox');
  script.events = () => {
    throw new Reject('no rule for it');
  };
});

const http = () => request(app.getHttpServer());
const open = (count: number): Promise<{ deadLetterId: string }[]> =>
  until(async () => {
    const { body } = await http().get(PATH).set(operator).expect(200);
    const { items } = body as { items: { deadLetterId: string }[] };
    return items.length === count && items;
  });

async function oneDeadLetter(message = submitted()): Promise<string> {
  await probe.sendEvent(message);
  const [letter] = await open(1);
  return letter?.deadLetterId ?? '';
}

/** Collects the alerts that are published from now on. */
async function alerts(): Promise<{ raised: () => AttentionRaised[]; cleared: () => string[] }> {
  const [raised, cleared] = [
    await probe.tap('safeguard.events', AttentionRaised.type),
    await probe.tap('safeguard.events', AttentionCleared.type),
  ];
  const read = <T>(seen: readonly ConsumeMessage[]): T[] => seen.map(({ content }) => JSON.parse(content.toString()) as T);
  return { raised: () => read(raised), cleared: () => read<AttentionCleared>(cleared).map(({ dedupeKey }) => dedupeKey) };
}
const settle = (deadLetterId: string, as: 'replay' | 'discard') =>
  http().post(`${PATH}/${deadLetterId}/${as}`).set(operator).send({ why: 'looked into and dealt with' }).expect(204);

async function whileNoAlertCanBeRaised(work: () => Promise<void>): Promise<void> {
  await db.query('ALTER TABLE dead_letter ADD CONSTRAINT untold CHECK (alert_key IS NULL OR settled_at IS NOT NULL) NOT VALID');
  try {
    await work();
  } finally {
    await db.query('ALTER TABLE dead_letter DROP CONSTRAINT untold');
  }
}

test('AL-33 alerts operators and the authority once per case, using only codes, until all its dead letters are resolved', async () => {
  const { raised, cleared } = await alerts();
  const [message, other] = [submitted(), submitted()];
  for (const each of [message, message, message, other]) await probe.sendEvent(each);
  await probe.sendEvent(submitted(), { content: Buffer.from([0xff]) });
  await open(5);
  await until(() => raised().length === 3);
  const key = `AL-33:country-risk:return.submitted:${message.caseRef}`;
  expect(raised().find(({ caseRef }) => caseRef === message.caseRef)).toEqual({
    ...{ code: 'AL-33', severity: 'high', dedupeKey: key, caseRef: message.caseRef, country: null, dueAt: null },
    audience: [{ role: 'operator' }, { role: 'officer', organisation: 'authority-north' }],
    reasons: ['country-risk', 'return-submitted'],
    at: expect.any(String) as string,
  });
  expect(raised().map(({ audience }) => audience.length)).toEqual(expect.arrayContaining([1, 2, 2]));

  const behind = async (): Promise<string[]> => {
    const { rows } = await db.query<{ id: string }>('SELECT dead_letter_id AS id FROM dead_letter WHERE alert_key = $1 ORDER BY died_at', [
      key,
    ]);
    return rows.map(({ id }) => id);
  };
  // An alert may be raised before its last dead letter is attached to it.
  const [discarded, failing, handled] = (await until(async () => {
    const all = await behind();
    return all.length === 3 && all;
  })) as [string, string, string];
  await settle(discarded, 'replay');
  await settle(await until(async () => (await behind()).find((id) => ![discarded, failing, handled].includes(id))), 'discard');
  await settle(failing, 'replay');
  // The replay failed and became a new dead letter, which replaces the original.
  const again = await until(async () => (await behind()).find((id) => ![discarded, failing, handled].includes(id)));
  script.events = () => undefined;
  await settle(handled, 'replay');
  await until(async () => JSON.stringify(await behind()) === JSON.stringify([again]));
  expect(cleared()).toEqual([]);
  await settle(again, 'replay');
  await until(() => cleared().length > 0);
  expect([cleared(), raised().length]).toEqual([[key], 3]);
});

test('AL-33 is raised once for a dead-lettered alert and causes no loop', async () => {
  const { raised } = await alerts();
  const dies = (message: object) => probe.sendEvent(message, { exchange: '', key: 'country-risk.dead' });
  const lost = { code: 'AL-17', severity: 'critical', dedupeKey: 'AL-17:x', caseRef: newId(), country: null, dueAt: null } as const;
  const audience = [{ role: 'monitor' }, { role: 'officer', organisation: 'authority-north' }];
  await dies(messageOf(AttentionRaised, { ...lost, audience, reasons: [], at: '2026-03-01T10:00:00.000Z' }));
  await until(() => raised().length === 1);
  expect(raised()[0]).toMatchObject({ severity: 'critical', caseRef: lost.caseRef, audience: [{ role: 'operator' }, audience[1]] });
  await dies(messageOf(AttentionRaised, raised()[0]!));
  await until(async () => (await db.query('SELECT FROM dead_letter WHERE alert_key IS NOT NULL')).rowCount === 2);
  await until(async () => (await db.query('SELECT FROM outbox')).rowCount === 0);
  expect(raised()).toHaveLength(1);
});

test.each(['replay', 'discard'] as const)('AL-33 is cleared even if a failed replay is settled (%s) before it has an alert', async (as) => {
  const { raised, cleared } = await alerts();
  const first = await oneDeadLetter();
  const { dedupeKey } = await until(() => raised()[0]);
  await whileNoAlertCanBeRaised(async () => {
    await settle(first, 'replay');
    const [again] = await open(1);
    let handled = 0;
    script.events = () => (handled += 1);
    await settle(again?.deadLetterId ?? '', as);
    await until(() => as === 'discard' || handled === 1);
  });
  await until(() => cleared().length > 0);
  expect(cleared()).toEqual([dedupeKey]);
});

test('only operators have access', async () => {
  const id = await oneDeadLetter();
  for (const call of [
    http().get(PATH),
    http().get(`${PATH}/${id}`),
    http().post(`${PATH}/${id}/replay`).send({ why: 'a reason long enough' }),
    http().post(`${PATH}/${id}/discard`).send({ why: 'a reason that is long enough' }),
    http().post(`${PATH}/replays`).send({ why: 'a reason long enough' }),
  ]) {
    await call.set(officer).expect(403);
  }
  await http().get(PATH).expect(401);
  expect((await db.query('SELECT 1 FROM dead_letter_act')).rowCount).toBe(0);
});

test('the list shows reason, type and age, filters by each, and pages by cursor', async () => {
  for (let i = 0; i < 5; i += 1) await probe.sendEvent(submitted());
  await probe.sendEvent(submitted(), { content: Buffer.from('{') });
  await open(6);
  const { body: unreadable } = await http().get(`${PATH}?reason=unreadable`).set(operator).expect(200);
  expect(unreadable.items).toEqual([
    expect.objectContaining({
      reason: 'unreadable',
      type: 'return.submitted',
      attempts: 0,
      queue: 'country-risk.events',
      error: 'the body is not JSON',
    }),
  ]);
  const { body: typed } = await http().get(`${PATH}?type=return.revised`).set(operator).expect(200);
  expect(typed.items).toEqual([]);
  await db.query(`UPDATE dead_letter SET died_at = died_at - interval '2 hours' WHERE reason = 'unreadable'`);
  const { body: old } = await http().get(`${PATH}?olderThanMinutes=60`).set(operator).expect(200);
  expect(old.items).toMatchObject([{ diedAt: new Date(Date.parse(unreadable.items[0].diedAt) - 2 * 3_600_000).toISOString() }]);

  const seen: string[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const { body }: { body: { items: { deadLetterId: string }[]; next: string | null } } = await http()
      .get(`${PATH}?limit=4${cursor === '' ? '' : `&cursor=${cursor}`}`)
      .set(operator)
      .expect(200);
    seen.push(...body.items.map(({ deadLetterId }) => deadLetterId));
    cursor = body.next;
  }
  expect(new Set(seen).size).toBe(6);
  expect(seen).toHaveLength(6);
});

test.each(['?reason=none', '?type=x', '?limit=0', '?olderThanMinutes=-1', '?colour=red'])(
  '%s names the field that is wrong',
  async (query) => {
    const { body } = await http().get(`${PATH}${query}`).set(operator).expect(422);
    expect(body.errors).toHaveLength(1);
  },
);

test.each(['x', Buffer.from('["a","b"]').toString('base64url'), Buffer.from('["2026-03-01T00:00:00.000000Z"]').toString('base64url')])(
  'a cursor that is %s is refused',
  async (cursor) => {
    await http().get(`${PATH}?cursor=${cursor}`).set(operator).expect(400);
  },
);

test('the detail shows field names and case codes but no fact or evidence values, and the access is logged', async () => {
  const message = submitted({ facts: baselineFacts({ seriousIllness: 'yes' }), evidence: baselineEvidence('2026-03-01') });
  const id = await oneDeadLetter(message);
  const { body } = await http().get(`${PATH}/${id}`).set(operator).expect(200);
  expect(body).toMatchObject({
    deadLetterId: id,
    reason: 'rejected',
    settledAs: null,
    headers: { 'cloudEvents:subject': message.caseRef, 'x-safeguard-reason': 'rejected' },
    payload: {
      fields: {
        caseRef: message.caseRef,
        revision: 1,
        destinationCountry: 'string',
        travelWindow: { earliest: 'string', latest: 'string' },
        evidence: `list of ${String(message.evidence.length)}`,
        facts: { undeclared: 0 },
      },
    },
    acts: [{ act: 'shown', why: null }],
  });
  expect(body.payload.fields.facts.names).toContain('seriousIllness');
  const text = JSON.stringify(body.payload);
  for (const value of ['"yes"', '"NG"', 'EV-01', 'authority-north', '2026-04-01']) expect(text).not.toContain(value);
  const { rows } = await db.query('SELECT act, acted_by, organisation FROM dead_letter_act');
  expect(rows).toEqual([{ act: 'shown', acted_by: expect.stringContaining('|otto') as string, organisation: 'operations' }]);
});

test('only sizes and counts are shown for an unreadable payload or undeclared names', async () => {
  await probe.sendEvent(submitted(), { content: Buffer.from([0xff, 0xfe]) });
  const [unreadable] = await open(1);
  expect(
    (
      await http()
        .get(`${PATH}/${unreadable?.deadLetterId ?? ''}`)
        .set(operator)
    ).body.payload,
  ).toEqual({ bytes: 2 });
  await db.query('TRUNCATE dead_letter');
  const odd = { ...plain(submitted()), facts: { 'Maria Example': 'yes' }, 'Maria Example': 1, revision: 'Maria' };
  await probe.sendEvent(submitted(), { content: Buffer.from(JSON.stringify(odd)) });
  const [letter] = await open(1);
  const { body } = await http()
    .get(`${PATH}/${letter?.deadLetterId ?? ''}`)
    .set(operator);
  expect(body.payload.fields).toMatchObject({ facts: { names: [], undeclared: 1 }, undeclaredFields: 1, revision: 'string' });
  expect(JSON.stringify(body.payload)).not.toContain('Maria');
});

test('a replay goes only to the original queue, resets its attempts, and is logged with the user and reason', async () => {
  const message = submitted();
  const id = await oneDeadLetter(message);
  const others = await probe.tap('safeguard.events', 'return.#');
  const attempts: number[] = [];
  script.events = (batch) => void attempts.push(...batch.map(({ attempt, data }) => (data.caseRef === message.caseRef ? attempt : 0)));
  await http().post(`${PATH}/${id}/replay`).set(operator).send({ why: 'rulebook repaired' }).expect(204);
  await until(() => attempts.length === 1);
  expect(attempts).toEqual([1]);
  expect(others).toEqual([]);
  await open(0);
  await until(async () => (await db.query('SELECT 1 FROM outbox')).rowCount === 0);
  const { rows } = await db.query(
    'SELECT l.settled_as, l.body, a.act, a.why FROM dead_letter l JOIN dead_letter_act a USING (dead_letter_id)',
  );
  expect(rows).toEqual([{ settled_as: 'replayed', body: null, act: 'replayed', why: 'rulebook repaired' }]);
  await http().post(`${PATH}/${id}/replay`).set(operator).send({ why: 'once more please' }).expect(409);
  await http().post(`${PATH}/${id}/discard`).set(operator).send({ why: 'no longer needed at all' }).expect(409);
});

test('a replayed message that fails again becomes a new dead letter with a fresh attempt count', async () => {
  const id = await oneDeadLetter();
  script.events = () => {
    throw new Error('still not');
  };
  await http().post(`${PATH}/${id}/replay`).set(operator).send({ why: 'perhaps it works' }).expect(204);
  await until(async () => (await db.query('SELECT 1 FROM dead_letter WHERE settled_at IS NULL')).rowCount === 1);
  const { rows } = await db.query('SELECT reason, attempts, error FROM dead_letter WHERE settled_at IS NULL');
  expect(rows).toEqual([{ reason: 'retries-exhausted', attempts: 5, error: 'Error: still not' }]);
});

test('a message that the broker dead-lettered at its delivery limit can be replayed', async () => {
  await probe.channel.deleteQueue('country-risk.retry.60ms', { ifUnused: false }).catch(() => undefined);
  const message = submitted();
  const messageId = newId();
  await probe.sendEvent(message, {
    id: messageId,
    exchange: '',
    key: 'country-risk.dead',
    headers: {
      'x-death': [
        {
          count: 1,
          reason: 'delivery_limit',
          queue: 'country-risk.events',
          time: { '!': 'timestamp', value: 1_772_000_000 },
          exchange: 'safeguard.events',
          'routing-keys': ['return.submitted'],
        },
        { count: 1, reason: 'expired', queue: 'country-risk.retry.60ms' },
      ],
      // The message had failed once before and waited for its retry.
      'x-first-death-reason': 'expired',
      'x-first-death-queue': 'country-risk.retry.60ms',
    },
  });
  const [letter] = await open(1);
  expect(letter).toMatchObject({ reason: 'delivery-limit', queue: 'country-risk.events' });
  const seen: string[] = [];
  script.events = (batch) => void seen.push(...batch.map(({ id }) => id));
  await http()
    .post(`${PATH}/${letter?.deadLetterId ?? ''}/replay`)
    .set(operator)
    .send({ why: 'consumer repaired' })
    .expect(204);
  await until(() => seen.length === 1);
  expect(seen).toEqual([messageId]);
});

test('all matching dead letters are replayed in batches and each is logged, while the others remain open', async () => {
  for (let i = 0; i < 250; i += 1) await probe.sendEvent(submitted());
  await probe.sendEvent(submitted(), { content: Buffer.from('{') });
  await until(async () => (await db.query('SELECT 1 FROM dead_letter')).rowCount === 251);
  const seen: string[] = [];
  script.events = (batch) => void seen.push(...batch.map(({ id }) => id));
  const { body } = await http().post(`${PATH}/replays`).set(operator).send({ why: 'rulebook repaired', reason: 'rejected' }).expect(200);
  expect(body).toEqual({ replayed: 250 });
  await until(() => seen.length === 250);
  expect(new Set(seen).size).toBe(250);
  expect((await db.query(`SELECT 1 FROM dead_letter_act WHERE act = 'replayed'`)).rowCount).toBe(250);
  await open(1);
});

test('concurrent replays of one dead letter send it once', async () => {
  const id = await oneDeadLetter();
  const seen: string[] = [];
  script.events = (batch) => void seen.push(...batch.map((message) => message.id));
  const codes = await Promise.all(
    Array.from({ length: 4 }, () =>
      http()
        .post(`${PATH}/${id}/replay`)
        .set(operator)
        .send({ why: 'rulebook repaired' })
        .then(({ status }) => status),
    ),
  );
  expect(codes.sort()).toEqual([204, 409, 409, 409]);
  await until(() => seen.length > 0);
  expect((await db.query('SELECT 1 FROM dead_letter_act')).rowCount).toBe(1);
});

async function expectNeeded(deadLetterId: string): Promise<void> {
  const path = `${PATH}/${deadLetterId}`;
  const { body } = await http().post(`${path}/discard`).set(operator).send({ why: 'the list should be empty' }).expect(409);
  expect(body.type).toBe('/problems/dead-letter-needed');
  expect((await http().get(path).set(operator)).body).toMatchObject({ discardable: false, settledAs: null, acts: [{ act: 'shown' }] });
}

test('a message that a fixed or newer service could handle cannot be discarded without a replay', async () => {
  const erased = messageOf(ReturnErased, { caseRef: newId(), left: 'nothing', at: '2026-03-01T10:00:00.000Z' });
  await probe.sendEvent(submitted());
  await probe.sendEvent(erased, { headers: { 'cloudEvents:dataschema': 'urn:safeguard:message:return.erased:2' } });
  await probe.sendEvent(erased, { content: Buffer.from(JSON.stringify({ ...plain(erased), left: 'less' })) });
  for (const { deadLetterId } of await open(3)) await expectNeeded(deadLetterId);
});

test('a message can be discarded once its replay has failed', async () => {
  const first = await oneDeadLetter();
  await expectNeeded(first);
  await settle(first, 'replay');
  const [again] = await open(1);
  await settle(again?.deadLetterId ?? '', 'discard');
});

test('discarding needs a reason, keeps the record and deletes the payload', async () => {
  await probe.sendEvent(submitted(), { content: Buffer.from('{') });
  const id = (await open(1))[0]?.deadLetterId ?? '';
  await http().post(`${PATH}/${id}/discard`).set(operator).send({ why: 'too short' }).expect(422);
  await http().post(`${PATH}/${id}/discard`).set(operator).send({}).expect(422);
  await http().post(`${PATH}/${id}/discard`).set(operator).send({ why: 'sent by a tool that tests the broker' }).expect(204);
  await open(0);
  const { body } = await http().get(`${PATH}/${id}`).set(operator).expect(200);
  expect(body).toMatchObject({
    settledAs: 'discarded',
    payload: null,
    acts: [{ act: 'discarded', why: 'sent by a tool that tests the broker' }, { act: 'shown' }],
  });
});

test('an unknown id gives 404, and a malformed id is rejected', async () => {
  await http().get(`${PATH}/${newId()}`).set(operator).expect(404);
  await http().post(`${PATH}/${newId()}/replay`).set(operator).send({ why: 'rulebook repaired' }).expect(404);
  const { status } = await http().get(`${PATH}/first`).set(operator);
  expect([400, 404, 422]).toContain(status);
});

test('a dead letter with unstorable headers or without a case is stored and alerted, and blocks no other', async () => {
  const [odd, usual] = [newId(), newId()];
  await probe.sendEvent(submitted(), {
    id: odd,
    exchange: '',
    key: 'country-risk.dead',
    content: Buffer.from('{"audience":[{"role":{"toString":1}}]}'),
    headers: {
      'x-safeguard-died-at': '-100000-01-01T00:00:00.000Z',
      'a\u0000b': 'c\u0000d',
      'x-safeguard-attempts': 1e18,
      'x-safeguard-queue': 'q\u0000',
      'x-safeguard-death-id': 'x'.repeat(5_000),
      nested: { deep: ['\u0000'] },
    },
  });
  await probe.sendEvent(submitted(), { id: usual, exchange: '', key: 'country-risk.dead', headers: { 'x-safeguard-reason': 'rejected' } });
  await open(2);
  const { rows } = await db.query('SELECT message_id, attempts, queue FROM dead_letter ORDER BY queue');
  expect(rows).toEqual([
    { message_id: odd, attempts: 0, queue: 'q\uFFFD' },
    { message_id: usual, attempts: 0, queue: 'unknown' },
  ]);
  await until(async () => (await db.query('SELECT FROM dead_letter WHERE alert_key IS NOT NULL')).rowCount === 2);
});

test('deeply nested renewal messages are still split by case, and can be shown, replayed and erased', async () => {
  const [erased, other] = [newId(), newId()];
  const deep = `${'['.repeat(10_000)}${']'.repeat(10_000)}`;
  const content = Buffer.from(`{"more":${deep},"cases":[{"caseRef":"${erased}","revision":${deep}},{"caseRef":"${other}"}]}`);
  await probe.sendEvent(Object.assign(new RiskReviewsRenewed(), { cases: [] }), { exchange: '', key: 'country-risk.dead', content });
  for (const { deadLetterId } of await open(2)) {
    await http().get(`${PATH}/${deadLetterId}`).set(operator).expect(200);
    await settle(deadLetterId, 'replay');
  }
  await open(2);
  await app.get(Transactions).run(SYSTEM, (tx) => app.get(DeadLetterAlerts).deleteForCases(tx, [erased]));
  const { rows } = await db.query(`SELECT DISTINCT headers ->> 'cloudEvents:subject' AS subject FROM dead_letter`);
  expect(rows).toEqual([{ subject: other }]);
});

test('an erasure deletes a failed replay and its original dead letter, even before the failure has an alert', async () => {
  const { raised, cleared } = await alerts();
  const message = submitted();
  const first = await oneDeadLetter(message);
  const { dedupeKey } = await until(() => raised()[0]);
  await whileNoAlertCanBeRaised(async () => {
    await settle(first, 'replay');
    await open(1);
    await app.get(Transactions).run(SYSTEM, (tx) => app.get(DeadLetterAlerts).deleteForCases(tx, [message.caseRef]));
  });
  expect((await db.query('SELECT settled_as FROM dead_letter')).rows).toEqual([]);
  await until(() => cleared().includes(dedupeKey));
});

test('a dead letter waits in its queue while the database is down, and is stored once', async () => {
  await db.query('ALTER TABLE dead_letter RENAME TO dead_letter_away');
  await probe.sendEvent(submitted());
  await until(async () => (await probe.channel.checkQueue('country-risk.dead')).consumerCount === 1);
  await new Promise((resolve) => setTimeout(resolve, 300));
  await db.query('ALTER TABLE dead_letter_away RENAME TO dead_letter');
  await open(1);
  await until(async () => (await probe.depth('country-risk.dead')) === 0);
});
