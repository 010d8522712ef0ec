import { randomUUID } from 'node:crypto';
import { FollowUpRecorded, MAY_HAPPEN_AGAIN, messageOf } from '@safeguard/contracts';
import type { FactsOnRecord } from '@safeguard/contracts';
import { StalledLog } from '@safeguard/messaging';
import type { DemoUserName } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { CLIENT_NETWORK_HEADER } from '@safeguard/platform';
import { baselineEvidence, baselineFacts, baselineWindow, SIGNED } from '@safeguard/testing';
import supertest from 'supertest';
import { dayFromNow } from '../../../test/case-file.js';
import { confirmationMessage, received, RunningIntake, withdrawalMessage } from '../../../test/running-intake.js';
import { ArrivalService } from '../../case/projections/arrival/arrival.service.js';
import { SupportService } from '../../case/projections/support/support.service.js';
import { loadCaseSnapshots } from '../../case/state/case-snapshot.queries.js';
import { DANGERS } from '../../registration/evidence/new-risks.js';
import { listReturns } from './return-list.queries.js';
import type { ReturnView } from './return-view.dto.js';

let intake: RunningIntake;
let http: ReturnType<typeof supertest>;
const tokens = new Map<string, string>();
const today = (): string => intake.clock.now().toISOString().slice(0, 10);

beforeAll(async () => {
  intake = await RunningIntake.start();
  http = supertest(intake.app.getHttpServer());
  await intake.listen();
});
afterAll(() => intake.stop());
beforeEach(() => intake.forget());

async function as(user: DemoUserName): Promise<Record<string, string>> {
  const token = tokens.get(user) ?? (await intake.issuer.token(user));
  tokens.set(user, token);
  return { authorization: `Bearer ${token}`, 'idempotency-key': randomUUID() };
}

const baseline = (overrides: Record<string, unknown> = {}): Record<string, unknown> => ({
  facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11' }),
  persons: [{ role: 'principal', ageBand: '21-29' }],
  evidence: baselineEvidence(today()),
  travelWindow: baselineWindow(today()),
  ...overrides,
});

async function register(body: Record<string, unknown> = baseline(), user: DemoUserName = 'olga.officer'): Promise<supertest.Response> {
  return http
    .post('/api/returns')
    .set(await as(user))
    .send(body);
}
async function registered(body?: Record<string, unknown>): Promise<{ caseRef: string; persons: { personRef: string }[] }> {
  const response = await register(body);
  expect([response.status, response.body]).toEqual([201, expect.objectContaining({ revision: 1 })]);
  return response.body;
}
const rows = async (sql: string, values: unknown[] = []): Promise<Record<string, unknown>[]> =>
  (await intake.outside.query(sql, values)).rows;

describe('registration', () => {
  test('V-0 goes in whole: one revision, what travels and what stays, and who is told', async () => {
    const birthDate = `${String(Number(today().slice(0, 4)) - 25)}-02-03`;
    const response = await register(
      baseline({
        persons: [{ role: 'principal', identity: { names: [{ given: 'Zoë', family: 'Example' }], birthDate } }],
        externalReferences: [{ system: 'files', number: 'N-1' }],
      }),
    );
    expect(response.status).toBe(201);
    const { caseRef } = response.body as { caseRef: string };
    expect(response.body).toEqual({
      caseRef,
      revision: 1,
      state: 'under-review',
      reasons: expect.arrayContaining(['G-02']),
      persons: [{ personRef: expect.any(String), role: 'principal' }],
    });
    const said = await intake.said();
    expect(said.map(({ type }) => type)).toEqual(['return.submitted', 'return.status-changed', 'attention.raised']);
    const [submitted, changed, alert] = said.map(({ body }) => body);
    expect(submitted).toMatchObject({
      caseRef,
      revision: 1,
      authority: 'authority-north',
      destinationCountry: 'AL',
      facts: {
        ageBand: '21-29',
        isChild: 'no',
        timeToDecide: 'yes',
        recruitedInReturnRegion: 'no',
        dependentChildren: 'no',
        exposedGroup: 'not-disclosed',
      },
      persons: [{ role: 'principal', ageBand: '21-29', travelFitness: 'fit', destinationAdmission: 'national' }],
    });
    expect((submitted!['evidence'] as unknown[]).length).toBe(20);
    expect(changed).toMatchObject({ from: null, to: 'under-review', version: 1 });
    expect(alert).toMatchObject({ code: 'AL-01', caseRef });
    const outbox = JSON.stringify(said);
    for (const secret of ['Zoë', 'Example', birthDate, 'N-1']) expect(outbox).not.toContain(secret);
  });

  test('nothing known at all is enough: every question stays open, and an unknown basis is not an own wish', async () => {
    const { caseRef } = await registered({});
    const [row] = await rows(
      'SELECT facts, own_wish, destination_country, persons FROM return_revision JOIN planned_return USING (return_id) WHERE case_ref = $1',
      [caseRef],
    );
    expect(row).toMatchObject({ facts: { exposedGroup: 'not-disclosed' }, own_wish: false, destination_country: null });
  });

  test('identity lies sealed: no byte of it is readable in any table', async () => {
    const secret = 'Quxelphia';
    const { caseRef } = await registered(
      baseline({
        persons: [
          {
            role: 'principal',
            identity: {
              names: [{ full: `${secret} Two` }],
              numbers: [{ kind: 'passport', number: `${secret}9` }],
              contact: { address: secret },
            },
          },
        ],
        evidence: [
          {
            kind: 'EV-28',
            outcome: 'favourable',
            basis: 'shown',
            issuerRole: 'officer',
            issuer: { name: secret },
            validFrom: today(),
            validUntil: '2199-01-01',
          },
        ],
        placesOfRisk: [{ place: 'AL-02', reason: secret }],
      }),
    );
    const tables = await rows(
      "SELECT table_name FROM information_schema.tables WHERE table_schema = 'public' AND table_type = 'BASE TABLE'",
    );
    for (const { table_name: table } of tables) {
      const [{ found } = { found: 0 }] = await rows(
        `SELECT count(*)::int AS found FROM "${String(table)}" t WHERE t::text ILIKE '%${secret}%'`,
      );
      expect([table, found]).toEqual([table, 0]);
    }
    const identity = await http
      .get(`/api/returns/${caseRef}/identity`)
      .query({ purpose: 'safeguard-review' })
      .set(await as('olga.officer'));
    expect(identity.body).toMatchObject({
      persons: [{ identity: { names: [{ full: `${secret} Two` }] } }],
      issuers: [{ kind: 'EV-28', name: secret }],
      placesOfRisk: [{ place: 'AL-02', reason: secret }],
    });
    expect((await intake.said('return.submitted'))[0]!.body['excludedPlaces']).toEqual(['AL-02']);
    expect(await rows("SELECT detail FROM audit_entry WHERE action = 'return.read-identity' AND subject = $1", [caseRef])).toEqual([
      { detail: { purpose: 'safeguard-review', client: '127.0.0.0/24' } },
    ]);
  });

  test('disclosures stay in intake: others learn exposedGroup and nothing more', async () => {
    const { caseRef } = await registered(baseline({ facts: baselineFacts({ lgbti: 'yes' }) }));
    const [submitted] = await intake.said('return.submitted');
    expect(submitted!.body['facts']).toMatchObject({ exposedGroup: 'yes' });
    expect(JSON.stringify(submitted!.body)).not.toMatch(/lgbti|minorityAtRisk/);
    const [row] = await rows('SELECT facts FROM return_revision JOIN planned_return USING (return_id) WHERE case_ref = $1', [caseRef]);
    expect(JSON.stringify(row)).not.toMatch(/lgbti/);
  });

  test('whoever keeps the audit log from growing is noticed within two minutes, and told of once, also after a failed commit (AL-23)', async () => {
    const log = intake.app.get(StalledLog);
    const lock = `hashtext('return-safeguard-audit-log')`;
    await intake.outside.query(`SELECT pg_advisory_lock(${lock})`);
    await registered();
    await intake.forget();
    await log.look();
    await intake.outside.query(`CREATE FUNCTION no_commit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION ''lost''; END';
      CREATE CONSTRAINT TRIGGER no_commit AFTER INSERT ON outbox INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION no_commit()`);
    await log.look();
    await intake.outside.query('DROP FUNCTION no_commit CASCADE');
    expect(await intake.said('attention.raised')).toEqual([]);
    await log.look();
    await log.look();
    await intake.outside.query(`SELECT pg_advisory_unlock(${lock})`);
    expect((await intake.said('attention.raised')).map(({ body }) => [body['code'], body['reasons']])).toEqual([
      ['AL-23', ['intake', 'audit-log']],
    ]);
  });

  test('AL-04 at once for a child, and a mother with children is one return of several persons', async () => {
    await registered(
      baseline({
        facts: baselineFacts({ childSituation: 'unaccompanied', pregnancy: 'unknown', loneParent: 'unknown', soleCarerInHost: 'unknown' }),
        persons: [{ ageBand: '12-15' }],
      }),
    );
    expect((await intake.said('attention.raised')).map(({ body }) => body['code'])).toEqual(['AL-01', 'AL-04']);
    await intake.forget();
    const family = await registered(
      baseline({
        persons: [
          { role: 'principal', ageBand: '30-59' },
          {
            role: 'accompanying',
            key: 'first',
            relation: 'child',
            ageBand: '0-11',
            bestInterestsOutcome: 'for-return',
            travelFitness: 'fit',
            destinationAdmission: 'national',
          },
          {
            role: 'accompanying',
            key: 'second',
            relation: 'child',
            ageBand: '12-15',
            bestInterestsOutcome: 'against-return',
            travelFitness: 'fit',
            destinationAdmission: 'national',
          },
        ],
        evidence: [
          ...baselineEvidence(today()),
          { kind: 'EV-18', outcome: 'favourable', basis: 'shown', issuerRole: 'panel', validFrom: today(), persons: ['first'] },
        ],
      }),
    );
    const [submitted] = await intake.said('return.submitted');
    expect(submitted!.body['facts']).toMatchObject({ dependentChildren: 'yes', bestInterestsOutcome: 'against-return' });
    expect(family.persons).toHaveLength(3);
  });

  test.each<[string, Record<string, unknown>, [string, string][]]>([
    ['a wrong type', { facts: 7 }, [['#/facts', 'facts']]],
    ['an unknown code', { facts: { pregnancy: 'maybe' } }, [['#/facts/pregnancy', 'fact-value']]],
    ['an unknown fact', { facts: { moonPhase: 'full' } }, [['#/facts/moonPhase', 'fact-name']]],
    [
      'a fact the system derives',
      { facts: { isChild: 'no', timeToDecide: 'yes' } },
      [
        ['#/facts/isChild', 'fact-derived'],
        ['#/facts/timeToDecide', 'fact-derived'],
      ],
    ],
    ['an impossible date', { travelWindow: { earliest: '2026-02-30', latest: '2026-03-01' } }, [['#/travelWindow/earliest', 'is-day']]],
    [
      'a window that ends before it begins',
      { travelWindow: { earliest: '2027-03-02', latest: '2027-03-01' } },
      [['#/travelWindow/latest', 'window-order']],
    ],
    [
      'a window that no partner can promise',
      { travelWindow: { earliest: '2027-04-01', latest: '2027-05-31' } },
      [['#/travelWindow/latest', 'window-length']],
    ],
    ['an unknown field', { colour: 'blue', facts: {} }, [['#/colour', 'unknown-field']]],
    ['two principals', { persons: [{}, {}] }, [['#/persons', 'one-principal']]],
    ['no principal', { persons: [{ role: 'accompanying' }] }, [['#/persons', 'one-principal']]],
    [
      'a birth date beside another age',
      { persons: [{ ageBand: '0-11', identity: { birthDate: '1990-01-01' } }] },
      [['#/persons/0/ageBand', 'contradiction']],
    ],
    [
      'the birth date that older systems write for an unknown one',
      { persons: [{ identity: { birthDate: '1900-01-01' } }] },
      [['#/persons/0/identity/birthDate', 'birth-date']],
    ],
    [
      'a personal reference of somebody',
      { persons: [{ personRef: '00000000-0000-7000-8000-000000000001' }] },
      [['#/persons/0/personRef', 'person-new']],
    ],
    [
      'contradictory facts',
      { facts: { stateless: 'yes', nationalities: ['AL'] } },
      [
        ['#/facts/stateless', 'contradiction'],
        ['#/facts/nationalities', 'contradiction'],
      ],
    ],
    [
      'a child that is none',
      { facts: { childSituation: 'not-a-child' }, persons: [{ ageBand: '12-15' }] },
      [
        ['#/facts/childSituation', 'contradiction'],
        ['#/facts/isChild', 'contradiction'],
      ],
    ],
    ['a service nobody offers', { addedServices: ['SV-99'] }, [['#/addedServices/0', 'is-in']]],
  ])('%s is 422, names field and rule, and changes nothing', async (_what, body, expected) => {
    const [before] = await rows('SELECT count(*)::int AS n FROM planned_return');
    const response = await register(body);
    expect([response.status, response.headers['content-type']]).toEqual([422, 'application/problem+json; charset=utf-8']);
    expect(response.body.errors.map(({ pointer, rule }: { pointer: string; rule: string }) => [pointer, rule])).toEqual(expected);
    expect(await rows('SELECT count(*)::int AS n FROM planned_return')).toEqual([before]);
    expect(await intake.said()).toEqual([]);
  });

  test.each<[string, Record<string, unknown>, string]>([
    ['issued by somebody else’s account', { kind: 'EV-17', basis: 'issued', issuerRole: 'physician' }, 'evidence-basis'],
    ['valid for longer than its kind', { kind: 'EV-17', validUntil: '2199-01-01' }, 'evidence-validUntil'],
    ['without an end where one is due', { kind: 'EV-17', validUntil: null }, 'evidence-validUntil'],
    ['that ends before it begins', { kind: 'EV-17', validUntil: '2001-01-01' }, 'evidence-validUntil'],
    ['that ends on no day', { kind: 'EV-17', validUntil: 'soon' }, 'evidence-validUntil'],
    ['a document check without its end', { kind: 'EV-28' }, 'evidence-validUntil'],
    ['a document check that never ends', { kind: 'EV-28', issuerRole: 'officer', validUntil: null }, 'evidence-validUntil'],
    ['of no kind at all', { kinds: [], outcome: 'adverse' }, 'array-min-size'],
    ['by somebody whose name cannot be seen', { kind: 'EV-17', issuer: { name: '\u200b\u3164' } }, 'length'],
    ['dated in the future', { kind: 'EV-17', validFrom: '2199-01-01' }, 'evidence-validFrom'],
    ['about nobody', { kind: 'EV-17', persons: ['somebody'] }, 'evidence-persons'],
    ['of a physician, made by an officer', { kind: 'EV-17', issuerRole: 'officer' }, 'evidence-issuerRole'],
    ['of the person, made by an officer', { kind: 'EV-12', issuerRole: 'officer' }, 'evidence-issuerRole'],
    ['a senior note on paper', { kind: 'EV-34', issuerRole: 'senior-officer', safeguards: ['SG-10'] }, 'evidence-basis'],
    ['a senior note that answers nothing', { kind: 'EV-34', issuerRole: 'senior-officer' }, 'evidence-safeguards'],
    ['a senior note by an officer', { kind: 'EV-34', issuerRole: 'officer', safeguards: ['SG-10'] }, 'evidence-issuerRole'],
    ['naming safeguards where none belong', { kind: 'EV-17', safeguards: ['SG-10'] }, 'evidence-safeguards'],
    ['of a kind that is none', { kind: 'EV-99' }, 'is-in'],
    ['of two ways to say its kind', { kind: 'EV-11', kinds: ['EV-27'] }, 'evidence-kind'],
  ])('evidence %s is refused', async (_what, record, rule) => {
    const evidence = [{ outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom: today(), ...record }];
    const response = await register({ evidence });
    expect(response.status).toBe(422);
    expect(response.body.errors.map((error: { rule: string }) => error.rule)).toContain(rule);
  });

  test('one document may serve several kinds; the end of each follows from its kind', async () => {
    const { caseRef } = await registered({
      evidence: [{ kinds: ['EV-09', 'EV-11', 'EV-27'], outcome: 'favourable', basis: 'shown', issuerRole: 'lawyer', validFrom: today() }],
    });
    const found = await rows(
      'SELECT kind, valid_until - valid_from AS days FROM evidence JOIN planned_return USING (return_id) WHERE case_ref = $1 ORDER BY kind',
      [caseRef],
    );
    expect(found).toEqual([
      { kind: 'EV-09', days: 30 },
      { kind: 'EV-11', days: 180 },
      { kind: 'EV-27', days: 180 },
    ]);
  });

  test('an adverse finding sets its fact, and to state otherwise beside it is refused', async () => {
    const adverse = { kind: 'EV-17', outcome: 'adverse', basis: 'shown', issuerRole: 'physician', validFrom: today() };
    await registered({ evidence: [adverse] });
    expect((await intake.said('return.submitted'))[0]!.body['facts']).toMatchObject({ travelFitness: 'unfit' });
    const response = await register({ facts: { travelFitness: 'fit' }, evidence: [adverse] });
    expect([response.status, response.body.errors[0]]).toEqual([
      422,
      expect.objectContaining({ pointer: '#/facts/travelFitness', rule: 'adverse-finding' }),
    ]);
  });

  test('a file number is taken once in an organisation', async () => {
    await registered({ externalReferences: [{ system: 'files', number: 'T-1' }] });
    const again = await register({ externalReferences: [{ system: 'files', number: 'T-1' }] });
    expect([again.status, again.body.type]).toEqual([409, '/problems/reference-taken']);
    const elsewhere = await register({ externalReferences: [{ system: 'files', number: 'T-1' }] }, 'oskar.officer');
    expect(elsewhere.status).toBe(201);
  });

  test('the same key with the same body answers the same and registers once; with another body it is refused', async () => {
    const headers = await as('olga.officer');
    const first = await http
      .post('/api/returns')
      .set(headers)
      .send({ facts: { detained: 'no' } });
    const second = await http
      .post('/api/returns')
      .set(headers)
      .send({ facts: { detained: 'no' } });
    expect([second.status, second.body]).toEqual([201, first.body]);
    const other = await http
      .post('/api/returns')
      .set(headers)
      .send({ facts: { detained: 'yes' } });
    expect([other.status, other.body.type]).toEqual([409, '/problems/idempotency-key-reused']);
    expect(await intake.said('return.submitted')).toHaveLength(1);
  });

  test('of many at once, one that is refused fails alone', async () => {
    await registered({ externalReferences: [{ system: 'crowd', number: '7' }] });
    await intake.forget();
    const answers = await Promise.all(
      Array.from({ length: 40 }, async (_, index) => register({ externalReferences: [{ system: 'crowd', number: String(index) }] })),
    );
    expect(answers.filter(({ status }) => status === 201)).toHaveLength(39);
    expect(answers[7]!.body.type).toBe('/problems/reference-taken');
    const refs = (await intake.said('return.submitted')).map(({ body }) => body['caseRef']);
    expect(new Set(refs).size).toBe(39);
  });

  test('of many at once, each is on record with the network it came from, and its message goes on with its own trace', async () => {
    const requests = Array.from({ length: 30 }, (_, index) => ({
      client: `198.51.${String(index % 2)}.0/24`,
      traceId: randomUUID().replaceAll('-', ''),
    }));
    const sent = await Promise.all(
      requests.map(async ({ client, traceId }) => {
        const from = { [CLIENT_NETWORK_HEADER]: client, traceparent: `00-${traceId}-b7ad6b7169203331-01` };
        const { body } = await http
          .post('/api/returns')
          .set({ ...(await as('olga.officer')), ...from })
          .send({});
        return body.caseRef as string;
      }),
    );
    const onRecord = await rows(
      `SELECT a.detail ->> 'client' AS client, split_part(s.traceparent, '-', 2) AS "traceId"
         FROM unnest($1::text[]) WITH ORDINALITY AS c (ref, place) JOIN audit_entry a ON a.subject = c.ref
         JOIN said s ON s.type = 'return.submitted' AND s.body ->> 'caseRef' = c.ref ORDER BY c.place`,
      [sent],
    );
    expect(onRecord).toEqual(requests);
  });

  test.each<[string, DemoUserName | undefined, number]>([
    ['nobody', undefined, 401],
    ['a monitor', 'mona.monitor', 403],
    ['a partner', 'carla.coordinator', 403],
  ])('%s does not register', async (_who, user, status) => {
    const headers = user !== undefined ? await as(user) : { 'idempotency-key': randomUUID() };
    expect((await http.post('/api/returns').set(headers).send({})).status).toBe(status);
  });
});

describe('bad bodies', () => {
  test.each<[string, string | Buffer, number]>([
    ['no JSON', '{"facts":', 400],
    ['broken UTF-8', Buffer.from('{"persons":[{"identity":{"names":[{"full":"Zoë"}]}}]}', 'latin1'), 400],
    ['a list', '[]', 422],
    ['a text', '"x"', 422],
    ['null', 'null', 422],
    ['ten megabytes', JSON.stringify({ facts: {}, x: 'y'.repeat(10_485_760) }), 413],
    ['a NUL', '{"persons":[{"identity":{"names":[{"full":"a\\u0000"}]}}]}', 422],
  ])('%s is answered with 4xx', async (_what, body, status) => {
    const response = await http
      .post('/api/returns')
      .set({ ...(await as('olga.officer')), 'content-type': 'application/json' })
      .serialize((bytes) => bytes as unknown as string)
      .send(body as string);
    expect(response.status).toBe(status);
  });

  test('another media type is 415, no key 400', async () => {
    const headers = await as('olga.officer');
    expect(
      (
        await http
          .post('/api/returns')
          .set({ ...headers, 'content-type': 'text/plain' })
          .send('x')
      ).status,
    ).toBe(415);
    const without = { authorization: headers['authorization']! };
    expect((await http.post('/api/returns').set(without).send({})).status).toBe(400);
  });
});

const patch = async (caseRef: string, revision: number | undefined, body: Record<string, unknown>, user: DemoUserName = 'olga.officer') =>
  http
    .patch(`/api/returns/${caseRef}`)
    .set({ ...(await as(user)), ...(revision === undefined ? {} : { 'if-match': `"${String(revision)}"` }) })
    .send(body);

describe('revision', () => {
  test('facts are merged, null makes unknown again, and every change is a revision with its message', async () => {
    const { caseRef } = await registered();
    await intake.forget();
    const response = await patch(caseRef, 1, { facts: { detained: 'yes', incomePlan: null, safeHousing: 'unknown' } });
    expect([response.status, response.body]).toEqual([200, expect.objectContaining({ revision: 2, changed: true })]);
    const said = await intake.said();
    expect(said.map(({ type }) => type)).toContain('return.revised');
    const facts = said.find(({ type }) => type === 'return.revised')!.body['facts'] as Record<string, unknown>;
    expect([facts['detained'], facts['incomePlan'], facts['safeHousing'], facts['travelFitness']]).toEqual([
      'yes',
      undefined,
      undefined,
      'fit',
    ]);
    const [act] = await rows("SELECT payload FROM act JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'revise'", [
      caseRef,
    ]);
    expect(act).toEqual({ payload: { revision: 2, changed: ['coercionSigns', 'detained', 'incomePlan', 'safeHousing'] } });
  });

  test('a stale If-Match is 412, none 428, nonsense 400', async () => {
    const { caseRef } = await registered();
    expect((await patch(caseRef, 1, { facts: { detained: 'yes' } })).status).toBe(200);
    const stale = await patch(caseRef, 1, { facts: { detained: 'no' } });
    expect([stale.status, stale.body.type, stale.body.revision]).toEqual([412, '/problems/revision-changed', 2]);
    expect((await patch(caseRef, undefined, {})).status).toBe(428);
    const nonsense = await http
      .patch(`/api/returns/${caseRef}`)
      .set({ ...(await as('olga.officer')), 'if-match': 'soon' })
      .send({});
    expect(nonsense.status).toBe(400);
  });

  test('of two at once exactly one is taken', async () => {
    const { caseRef } = await registered();
    const answers = await Promise.all([
      patch(caseRef, 1, { facts: { detained: 'yes' } }),
      patch(caseRef, 1, { facts: { entryBan: 'yes' } }),
    ]);
    expect(answers.map(({ status }) => status).sort()).toEqual([200, 412]);
  });

  test('what changes nothing makes no revision', async () => {
    const { caseRef } = await registered();
    await intake.forget();
    const response = await patch(caseRef, 1, { facts: { detained: 'no' }, travelWindow: baselineWindow(today()) });
    expect([response.status, response.body.revision, response.body.changed]).toEqual([200, 1, false]);
    expect(await intake.said('return.revised')).toEqual([]);
  });

  test('that nobody knows is an answer: by whom and when is on record, and nothing is judged anew by it', async () => {
    const { caseRef } = await registered({ facts: { detained: 'no' } });
    await intake.forget();
    const read = async (user: DemoUserName) => (await http.get(`/api/returns/${caseRef}`).set(await as(user))).body;
    const before = await read('olga.officer');
    const asked = await patch(caseRef, 1, { asked: ['threatsReceived'] });
    expect([asked.status, asked.body.revision, asked.body.changed]).toEqual([200, 1, false]);
    expect(await intake.said('return.revised')).toEqual([]);
    const at = intake.clock.now().toISOString();
    const by = `${intake.issuer.issuers[0]!.issuer}|olga.officer`;
    const after = await read('olga.officer');
    expect(after.asked.map((each: { at: string }) => ({ ...each, at: new Date(each.at).toISOString() }))).toEqual([
      { fact: 'threatsReceived', at, whose: 'officer', by },
    ]);
    expect({ ...after, asked: [] }).toEqual(before);
    expect((await read('mona.monitor')).asked).toMatchObject([{ fact: 'threatsReceived', by: null }]);

    const refused = await patch(caseRef, 1, { asked: ['detained', 'isChild', 'lgbti'] });
    expect([refused.status, refused.body.errors.map(({ pointer }: { pointer: string }) => pointer)]).toEqual([
      422,
      ['#/asked/1', '#/asked/2'],
    ]);
    expect((await patch(caseRef, 1, { asked: ['detained'] })).body.errors).toMatchObject([{ pointer: '#/asked/0', rule: 'contradiction' }]);

    // Somebody found it out; that it was not so after all leaves a new question.
    for (const [revision, threatsReceived] of [[1, 'yes'] as const, [2, null] as const]) {
      intake.clock.set(new Date(intake.clock.now().getTime() + 1_000));
      expect((await patch(caseRef, revision, { facts: { threatsReceived } })).status).toBe(200);
      expect((await read('olga.officer')).asked).toEqual([]);
    }
  });

  describe('a travel plan is good for its date only', () => {
    const isPlanned = async (caseRef: string, revision: number, change: object): Promise<boolean> => {
      await intake.forget();
      const response = await patch(caseRef, revision, { ...change });
      expect([response.status, response.body.errors]).toEqual([200, undefined]);
      const evidence = (await intake.said('return.revised'))[0]!.body['evidence'] as { kind: string }[];
      return evidence.some(({ kind }) => kind === 'EV-22');
    };

    test('moved ahead of it the return has none, moved back it has it again', async () => {
      const { caseRef } = await registered();
      const window = baselineWindow(today());
      expect(await isPlanned(caseRef, 1, { travelWindow: baselineWindow(dayFromNow(-7)) })).toBe(false);
      expect(await isPlanned(caseRef, 2, { travelWindow: { ...window, earliest: window.latest } })).toBe(true);
    });

    test('made while nobody knew the day it is of no day, and is made anew once there is one', async () => {
      const { caseRef } = await registered(baseline({ travelWindow: null }));
      expect(await isPlanned(caseRef, 1, { travelWindow: baselineWindow(today()) })).toBe(false);
      const plan = baselineEvidence(today()).find(({ kind }) => kind === 'EV-22');
      expect(await isPlanned(caseRef, 2, { evidence: [{ ...plan, validFrom: today() }] })).toBe(true);
    });
  });

  test('what was assessed and agreed for one place clears no return to another; back there it counts again', async () => {
    const ofHome = (['EV-04', 'EV-20'] as const).map((kind) => ({ ...baselineEvidence(today())[0], kind, issuerRole: 'partner' }));
    const body = baseline({ evidence: [...baselineEvidence(today(), ['EV-04', 'EV-20']), ...ofHome] });
    const { caseRef } = await registered(body);
    const all = (body['evidence'] as { kind: string }[]).map(({ kind }) => kind);
    const {
      destinationCountry,
      destinationRegion,
      nationalities = ['AL'],
      transitCountries = [],
    } = body['facts'] as Record<string, unknown>;
    const home = { destinationCountry, destinationRegion, nationalities, transitCountries };
    const missingAfter = async (revision: number, facts: object): Promise<string[]> => {
      await intake.forget();
      const response = await patch(caseRef, revision, { facts: { ...home, ...facts } });
      expect([response.status, response.body.errors]).toEqual([200, undefined]);
      const evidence = (await intake.said('return.revised'))[0]!.body['evidence'] as { kind: string }[];
      return all.filter((kind) => !evidence.some((record) => record.kind === kind)).sort();
    };
    expect(await missingAfter(1, { transitCountries: ['LY'] })).toEqual(['EV-22']);
    expect(await missingAfter(2, { destinationRegion: 'AL-02' })).toEqual(['EV-01', 'EV-04', 'EV-06', 'EV-20', 'EV-22']);
    const elsewhere = await missingAfter(3, { destinationCountry: 'GH', destinationRegion: 'GH-AA', nationalities: ['GH'] });
    expect(elsewhere).toEqual(expect.arrayContaining(['EV-01', 'EV-12', 'EV-22', 'EV-28']));
    expect(elsewhere).not.toContain('EV-07');
    const shown = (await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'))).body.evidence as {
      kind: string;
      counts: boolean;
    }[];
    expect(shown.filter(({ counts }) => !counts).map(({ kind }) => kind)).toEqual(elsewhere);
    expect(await missingAfter(4, {})).toEqual([]);
  });

  test('services are added and never taken off the list', async () => {
    const { caseRef } = await registered(baseline({ addedServices: ['SV-18'] }));
    expect((await patch(caseRef, 1, { addedServices: ['SV-18', 'SV-22'] })).status).toBe(200);
    const fewer = await patch(caseRef, 2, { addedServices: ['SV-22'] });
    expect([fewer.status, fewer.body.errors]).toEqual([422, [expect.objectContaining({ pointer: '#/addedServices', rule: 'only-adds' })]]);
  });

  test.each([
    ['SV-12', 'no-child'],
    ['SV-15', 'choice-of-the-person'],
    ['SV-25', 'choice-of-the-person'],
  ])('no officer adds %s for an adult who travels alone (%s)', async (service, rule) => {
    const added = { addedServices: ['SV-18', service] };
    const { caseRef } = await registered();
    for (const { status, body } of [await register(baseline(added)), await patch(caseRef, 1, added)])
      expect([status, body.errors]).toMatchObject([422, [{ pointer: '#/addedServices/1', rule }]]);
  });

  test('a service for children is taken off once it is known that none travels, and not before', async () => {
    const { caseRef } = await registered(baseline({ companionsKnown: false, addedServices: ['SV-13'] }));
    expect((await patch(caseRef, 1, { addedServices: [] })).status).toBe(422);
    expect((await patch(caseRef, 1, { addedServices: [], persons: [{ role: 'principal' }], companionsKnown: true })).status).toBe(200);
  });

  describe('her family is sought (SV-15)', () => {
    const YES = { choice: 'accepted', document: 'Form 7 of the file' };
    const NO = { choice: 'declined-after-counselling', document: 'Form 8 of the file' };
    const act = async (caseRef: string, path: string, body: object, user: DemoUserName = 'olga.officer') => {
      const [{ revision } = {}] = await rows('SELECT revision FROM planned_return WHERE case_ref = $1', [caseRef]);
      return http
        .post(`/api/returns/${caseRef}/${path}`)
        .set({ ...(await as(user)), 'if-match': `"${String(revision)}"` })
        .send(body);
    };
    const chooses = (caseRef: string, word: object, user?: DemoUserName) =>
      act(caseRef, 'service-choices', { service: 'SV-15', ...word }, user);
    const retracts = (caseRef: string, { body }: supertest.Response) =>
      act(caseRef, 'retraction', { actId: body.actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' });
    const askedOfPartners = async () => (await intake.said('return.revised')).map(({ body }) => body['addedServices']);

    test('on her signed yes, until she tells anybody otherwise', async () => {
      const { caseRef } = await registered(baseline({ addedServices: ['SV-18'] }));
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      expect((await chooses(caseRef, { choice: 'accepted' })).body.errors).toMatchObject([{ rule: 'document-required' }]);
      expect((await chooses(caseRef, YES)).body).toMatchObject({ revision: 2 });
      expect((await patch(caseRef, 2, { addedServices: ['SV-18'] })).body.errors).toMatchObject([{ rule: 'only-adds' }]);
      expect((await chooses(caseRef, { choice: 'undecided' }, 'konrad.counsellor')).body).toMatchObject({ revision: 3 });
      expect(await askedOfPartners()).toEqual([['SV-18', 'SV-15'], ['SV-18']]);
    });

    test('not on a yes from before her no, even when that no is taken back', async () => {
      const { caseRef } = await registered();
      const happenedAt = new Date(intake.clock.now().getTime() - 1_000).toISOString();
      const no = await chooses(caseRef, NO);
      expect((await chooses(caseRef, { ...YES, happenedAt }, 'sara.senior')).body).toMatchObject({ revision: 1 });
      expect((await retracts(caseRef, no)).body).toMatchObject({ revision: 1 });
    });

    test('not after a no that is recorded later than her yes, whenever she said it', async () => {
      const { caseRef } = await registered();
      await chooses(caseRef, YES);
      await chooses(caseRef, { ...NO, happenedAt: new Date(intake.clock.now().getTime() - 60_000).toISOString() });
      expect(await askedOfPartners()).toEqual([['SV-15'], []]);
    });

    const OVERRULES = { status: 409, type: '/problems/word-of-the-person' };

    test('after a no to her counsellor only on a yes to her own side, of which monitors hear', async () => {
      const { caseRef } = await registered();
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      await chooses(caseRef, NO, 'konrad.counsellor');
      for (const user of ['olga.officer', 'sara.senior'] as const)
        expect((await chooses(caseRef, YES, user)).body).toMatchObject(OVERRULES);
      expect((await chooses(caseRef, YES, 'konrad.counsellor')).body).toMatchObject({ revision: 2 });
      const told = (await intake.said('attention.raised')).filter(({ body }) => body['code'] === 'AL-35');
      expect(told).toMatchObject([{ body: { caseRef, reasons: ['SV-15'] } }]);
    });

    test.each([
      ['olga.officer', 'olga.officer', OVERRULES],
      ['sara.senior', 'sara.senior', OVERRULES],
      ['olga.officer', 'sara.senior', { revision: 2 }],
    ] as const)('with nobody at her side, after a no to %s that was retracted, on a yes to %s: %j', async (first, second, answer) => {
      const { caseRef } = await registered();
      expect((await retracts(caseRef, await chooses(caseRef, NO, first))).status).toBe(200);
      expect((await chooses(caseRef, YES, second)).body).toMatchObject(answer);
    });

    test('no more by a revision that names her relatives, like any other: their bars count for her', async () => {
      const sister = await registered(baseline({ party: { kind: 'family' } }));
      const [party] = await rows('SELECT party_id AS "partyId" FROM planned_return WHERE case_ref = $1', [sister.caseRef]);
      const { caseRef } = await registered(baseline({ party }));
      await chooses(caseRef, YES);
      await chooses(caseRef, NO);
      expect((await intake.said('return.revised')).at(-1)?.body).toMatchObject({ addedServices: [], related: [sister.caseRef] });
    });

    test('not on a yes that is taken back', async () => {
      const { caseRef } = await registered();
      await retracts(caseRef, await chooses(caseRef, YES));
      expect(await askedOfPartners()).toEqual([['SV-15'], []]);
    });

    test('not for somebody who takes her place', async () => {
      const named = (given: string, family: string) => ({
        persons: [{ role: 'principal', ageBand: '21-29', identity: { names: [{ given, family }] } }],
      });
      const { caseRef } = await registered(baseline(named('Wanda', 'Traced')));
      await chooses(caseRef, YES);
      expect((await patch(caseRef, 2, named('Ifeoma', 'Unasked'), 'sara.senior')).body).toMatchObject({ revision: 3 });
      expect(await askedOfPartners()).toEqual([['SV-15'], []]);
    });
  });

  test('neither a first name nor a changed fact is an additive revision: nobody decided on whoever is named later', async () => {
    const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', ageBand: '21-29' }] }));
    const named = await patch(caseRef, 1, {
      persons: [{ role: 'principal', personRef: persons[0]!.personRef, identity: { names: [{ full: 'Somebody Else' }] } }],
    });
    expect([named.status, named.body.revision]).toEqual([200, 2]);
    await patch(caseRef, 2, { facts: { detained: 'yes' } });
    expect(
      await rows(
        'SELECT v.revision, additive FROM return_revision v JOIN planned_return USING (return_id) WHERE case_ref = $1 ORDER BY 1',
        [caseRef],
      ),
    ).toEqual([
      { revision: 1, additive: false },
      { revision: 2, additive: false },
      { revision: 3, additive: false },
    ]);
  });

  const identityOf = async (caseRef: string) =>
    (await http.get(`/api/returns/${caseRef}/identity?purpose=safeguard-review`).set(await as('olga.officer'))).body;

  test('another name, birth date or number is another person: no approval is carried on to one', async () => {
    const identity = { names: [{ full: 'Somebody' }], birthDate: '1999-01-01', contact: { phones: ['+1 555 0100'] } };
    const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', identity }] }));
    const as = (given: object) => ({ persons: [{ role: 'principal', personRef: persons[0]!.personRef, identity: given }] });
    expect((await patch(caseRef, 1, as({ ...identity, contact: { phones: ['+1 555 0199'] } }))).status).toBe(200);
    expect((await patch(caseRef, 2, as({ ...identity, numbers: [{ kind: 'passport', number: 'XQ 123' }] }))).status).toBe(200);
    expect((await patch(caseRef, 3, as({ ...identity, numbers: [{ kind: 'passport', number: 'XQ 123' }], inDoubt: true }))).status).toBe(
      200,
    );
    const found = await rows(
      'SELECT additive FROM return_revision v JOIN planned_return USING (return_id) WHERE case_ref = $1 ORDER BY v.revision',
      [caseRef],
    );
    expect(found.map(({ additive }) => additive)).toEqual([false, true, false, false]);
  });

  test('a system that sends her again changes nothing, and with a new telephone ends neither the safe way to her nor a doubt', async () => {
    const who = { names: [{ full: 'Sent Again' }], birthDate: '1999-01-01' };
    const [safeWay, phones] = ['Message, never call', ['+1 555 0100']];
    const stating = (identity: object) => ({ persons: [{ role: 'principal', identity }] });
    const { caseRef } = await registered(baseline(stating({ ...who, inDoubt: true, contact: { phones, safeWay } })));
    const after = async (revision: number, identity: object): Promise<unknown> => {
      expect((await patch(caseRef, revision, stating(identity))).status).toBe(200);
      return (await identityOf(caseRef)).persons[0].identity;
    };
    expect((await patch(caseRef, 1, stating({ ...who, contact: { phones } }))).body.changed).toBe(false);
    expect(await after(1, who)).toEqual({ ...who, inDoubt: true, contact: { safeWay } });
    expect(await after(2, { contact: { phones } })).toEqual({ ...who, inDoubt: true, contact: { phones, safeWay } });
    const ended = { inDoubt: false, contact: { safeWay: 'Any way' } };
    expect(await after(3, ended)).toEqual({ ...who, ...ended });
  });

  test('what is meant as a correction only makes nobody another person', async () => {
    const born = (birthDate: string) => ({ persons: [{ role: 'principal', identity: { names: [{ full: 'Day Mistyped' }], birthDate } }] });
    const { caseRef, persons } = await registered(baseline(born('1998-04')));
    expect((await patch(caseRef, 1, { ...born('1998-04-03'), correctionOnly: true })).body).toMatchObject({ revision: 2, persons });
    const swapped = { ...born('1998-03-04'), correctionOnly: true };
    expect((await patch(caseRef, 2, swapped)).body.type).toBe('/problems/senior-required');
    const { body } = await patch(caseRef, 2, swapped, 'sara.senior');
    expect(body).toMatchObject({ status: 409, type: '/problems/another-person', persons: [persons[0]!.personRef] });
    expect((await patch(caseRef, 2, { ...swapped, correctionOnly: 'true' }, 'sara.senior')).status).toBe(422);
    expect((await patch(caseRef, 2, { ...swapped, correctionOnly: false }, 'sara.senior')).body.revision).toBe(3);
  });

  test('only a senior officer puts somebody else on a file, and the papers of the first say nothing about the second', async () => {
    const identity = { names: [{ full: 'Olena Invented' }], birthDate: '1999-01-01' };
    const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', identity }] }));
    const other = { persons: [{ role: 'principal', identity: { names: [{ full: 'Quite Another' }], birthDate: '1985-05-05' } }] };
    expect((await patch(caseRef, 1, other)).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
    await intake.forget();
    const replaced = await patch(caseRef, 1, other, 'sara.senior');
    expect([replaced.status, replaced.body.persons]).toEqual([200, [{ role: 'principal', personRef: expect.any(String) }]]);
    expect(replaced.body.persons[0].personRef).not.toBe(persons[0]!.personRef);
    expect((await intake.said('return.revised'))[0]!.body['evidence']).toEqual([]);
    const { body } = await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'));
    expect([body.evidence, body.persons.length]).toEqual([[], 1]);
    expect((await patch(caseRef, 2, { facts: { yearsAway: 9 } })).status).toBe(200);
  });

  test.each(['official', 'known-as'])(
    'nor is she made somebody else in steps, of which each only moves a space or a word: %s',
    async (kind) => {
      const called = (full: string) => ({
        persons: [{ role: 'principal', identity: { names: [{ kind, full }], birthDate: '1999-01-01' } }],
      });
      const { caseRef } = await registered(baseline(called('Lina Haddad')));
      expect((await patch(caseRef, 1, called('Li Na Haddad'))).status).toBe(200);
      expect((await patch(caseRef, 2, called('Haddad Li Na'))).status).toBe(200);
      // From here to Nila is one more space.
      expect((await patch(caseRef, 3, called('Na Li Haddad'))).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
      expect((await patch(caseRef, 3, called('Leena Haddad'))).status).toBe(200);
    },
  );

  test.each([
    ['Alina', 'AB 1234'],
    ['Olena', 'CD 5678'],
  ])('nor by a like name in one step and another passport in another: by way of %s, %s', async (between, passport) => {
    const as = (given: string, number: string, birthPlace = 'Town') => {
      const documents = [{ kind: 'passport', number }];
      const identity = { names: [{ given, family: 'Stepwise' }], birthDate: '1999-01-01', birthPlace, documents };
      return { persons: [{ role: 'principal', identity }] };
    };
    const { caseRef, persons } = await registered(baseline(as('Olena', 'AB 1234')));
    // Twice: a correction that takes nothing off forgets nothing.
    for (const revision of [1, 2]) expect((await patch(caseRef, revision, as(between, passport, `Town ${revision}`))).status).toBe(200);
    expect((await patch(caseRef, 3, as('Alina', 'CD 5678'))).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
    // A senior officer answers for it: she keeps her papers, and officers go on working on her file.
    expect((await patch(caseRef, 3, as('Alina', 'CD 5678'), 'sara.senior')).body).toMatchObject({ revision: 4, persons });
    expect((await patch(caseRef, 4, as('Alina', 'CD 5678', 'Village'))).status).toBe(200);
  });

  test('somebody is taken off a return by a senior officer only, and a revision that only claims to answer is none', async () => {
    const { caseRef } = await registered(
      baseline({
        persons: [
          { role: 'principal', ageBand: '21-29' },
          { role: 'accompanying', relation: 'child', ageBand: '0-11' },
        ],
      }),
    );
    const alone = { persons: [{ role: 'principal', ageBand: '21-29' }] };
    expect((await patch(caseRef, 1, alone)).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
  });

  test('nor does an officer make a child an adult, by another band or by a first birth date', async () => {
    const child = { role: 'accompanying', relation: 'child', ageBand: '16-17' };
    const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', ageBand: '30-59' }, child] }));
    const { ageBand: _, ...same } = { ...child, personRef: persons[1]?.personRef };
    const says = (age: object) => patch(caseRef, 1, { persons: [{ role: 'principal' }, { ...same, ...age }] });
    for (const age of [{ ageBand: '21-29' }, { identity: { birthDate: '1999-01-01' } }])
      expect((await says(age)).body.type).toBe('/problems/senior-required');
    expect((await says({ ageBand: '12-15' })).status).toBe(200);
    const doubted = await registered();
    expect((await patch(doubted.caseRef, 1, { facts: { ageInDoubt: 'yes', childSituation: 'unaccompanied' } })).status).toBe(200);
    const dispelled = await patch(doubted.caseRef, 2, { facts: { ageInDoubt: 'no', childSituation: 'not-a-child' } });
    expect(dispelled.body.type).toBe('/problems/senior-required');
  });

  test('nor does an officer give a child a parent by another word for somebody on file, but may take one away', async () => {
    const relabelled = async (relations: readonly (string | undefined)[], place: 0 | 1, relation: string, bands = ['0-11', '30-59']) => {
      const along = bands.map((band, index) => ({ role: 'accompanying', relation: relations[index], ageBand: band }));
      const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', ageBand: '21-29' }, ...along] }));
      const stated = persons.map(({ personRef }, index) => ({
        role: index === 0 ? 'principal' : 'accompanying',
        personRef,
        ...(index === place + 1 ? { relation } : {}),
      }));
      return (await patch(caseRef, 1, { persons: stated })).status;
    };
    expect(await relabelled(['sibling', 'carer'], 0, 'child')).toBe(403);
    expect(await relabelled(['sibling', 'carer'], 1, 'mother')).toBe(403);
    expect(await relabelled(['other', 'parent'], 0, 'sibling')).toBe(403);
    expect(await relabelled(['child', 'carer'], 0, 'sibling')).toBe(200);
    expect(await relabelled([undefined, 'carer'], 0, 'child')).toBe(200);
    // Among adults too: the next change may say that one of them is a child.
    expect(await relabelled(['sibling', 'carer'], 1, 'parent', ['18-20', '30-59'])).toBe(403);
    expect(await relabelled(['niece', 'friend'], 1, 'carer', ['18-20', '30-59'])).toBe(403);
    expect(await relabelled(['niece', 'friend'], 0, 'daughter', ['18-20', '30-59'])).toBe(403);
    expect(await relabelled(['sibling', 'carer'], 1, 'mother', ['0-11', 'unknown'])).toBe(403);
  });

  test('nor a child who returns herself, whom a carer spares a guardian too', async () => {
    const both = [
      { role: 'principal', ageBand: '16-17' },
      { role: 'accompanying', relation: 'spouse', ageBand: '30-59' },
    ];
    const { caseRef, persons } = await registered(baseline({ facts: baselineFacts({ childSituation: 'with-parent' }), persons: both }));
    const calls = async (relation: string) =>
      (await patch(caseRef, 1, { persons: [both[0], { ...both[1], personRef: persons[1]?.personRef, relation }] })).status;
    expect([await calls('parent'), await calls('carer'), await calls('other')]).toEqual([403, 403, 200]);
  });

  test('a birth date that gives a false parent away is taken, and the guard finds the child without one', async () => {
    const both = [
      { role: 'principal', ageBand: '16-17' },
      { role: 'accompanying', relation: 'parent', ageBand: '21-29' },
    ];
    const { caseRef, persons } = await registered(baseline({ facts: baselineFacts({ childSituation: 'with-parent' }), persons: both }));
    const asked = 'SELECT has_parent_elsewhere(return_id) AS alone FROM planned_return WHERE case_ref = $1';
    const isAlone = async (): Promise<unknown> => (await intake.outside.query(asked, [caseRef])).rows[0].alone;
    expect(await isAlone()).toBe(false);
    const identity = { birthDate: `${String(intake.clock.now().getUTCFullYear() - 22)}-01-01` };
    expect((await patch(caseRef, 1, { persons: [both[0], { ...both[1], personRef: persons[1]?.personRef, identity }] })).status).toBe(200);
    expect(await isAlone()).toBe(true);
  });

  test('a fact that nobody knows is refused, also where its name is cut in the middle of a character', async () => {
    const { caseRef } = await registered();
    expect((await patch(caseRef, 1, { facts: { [`${'a'.repeat(79)}😀`]: null } })).status).toBe(422);
  });

  test('her no is not made a yes by a change of the facts', async () => {
    const { caseRef, persons } = await registered();
    const no = { personRef: persons[0]?.personRef, code: 'CN-02', given: false };
    expect(
      (
        await http
          .post(`/api/returns/${caseRef}/consents`)
          .set(await as('olga.officer'))
          .send(no)
      ).status,
    ).toBe(201);
    expect((await patch(caseRef, 2, { facts: { shareWithPartner: 'yes' } })).body.type).toBe('/problems/word-of-the-person');
  });

  test('each withdrawal and each disclosure is an alert of its own: the first may have been taken on', async () => {
    const { caseRef } = await registered();
    await intake.forget();
    const facts = { consentStatus: 'withdrawn', disclosureToOrigin: 'without-consent' };
    const meanwhile = { consentStatus: 'unknown', disclosureToOrigin: 'unknown' };
    for (const [index, each] of [facts, meanwhile, facts].entries()) {
      expect((await patch(caseRef, index + 1, { facts: each })).status).toBe(200);
      await intake.moveTo(new Date(intake.clock.now().getTime() + 1_000));
    }
    expect(new Set((await intake.said('attention.raised')).map(({ body }) => body['dedupeKey'])).size).toBe(4);
  });

  test('AL-15 when consent is taken back, AL-14 when something was disclosed without it', async () => {
    const { caseRef } = await registered();
    await intake.forget();
    await patch(caseRef, 1, {
      facts: { consentStatus: 'withdrawn', disclosureToOrigin: 'without-consent' },
      act: { channel: 'phone', whose: 'person' },
    });
    expect((await intake.said('attention.raised')).map(({ body }) => body['code'])).toEqual(['AL-15', 'AL-14']);
    const [act] = await rows(
      "SELECT channel, whose FROM act JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'revise'",
      [caseRef],
    );
    expect(act).toEqual({ channel: 'phone', whose: 'person' });
  });

  test('a paper that bears the date of tomorrow answers no finding of today that came after it', async () => {
    const assessment = { kind: 'EV-01', issuerRole: 'assessor', basis: 'shown' };
    const ahead = { ...assessment, outcome: 'favourable', validFrom: dayFromNow(1) };
    const { caseRef } = await registered(baseline());
    expect((await patch(caseRef, 1, { evidence: [ahead] })).status).toBe(200);
    expect((await patch(caseRef, 2, { evidence: [{ ...assessment, outcome: 'adverse', validFrom: today() }] })).status).toBe(200);
    expect((await patch(caseRef, 3, { facts: { otherDebts: 'yes' } })).status).toBe(200);
    const revisions = (await intake.said())
      .filter(({ type }) => type === 'return.revised')
      .map(({ body }) => body as unknown as FactsOnRecord);
    expect(revisions.map(({ evidence }) => evidence.some(({ validFrom }) => validFrom === ahead.validFrom))).toEqual([true, false, false]);
  });

  test('a place of risk that is named again keeps its reason; one that is not is none any more', async () => {
    const { caseRef } = await registered(baseline({ placesOfRisk: [{ place: 'AL-02', reason: 'His brother' }, { place: 'AL-03' }] }));
    expect((await patch(caseRef, 1, { placesOfRisk: [{ place: 'AL-02' }, { place: 'AL-11', reason: 'His bar' }] })).status).toBe(200);
    const brother = { place: 'AL-02', reason: 'His brother' };
    expect((await identityOf(caseRef)).placesOfRisk).toEqual([brother, { place: 'AL-11', reason: 'His bar' }]);
    const placesOfRisk = [brother, { place: 'AL-11', reason: 'He is released and lives there' }];
    expect((await patch(caseRef, 2, { placesOfRisk })).body.changed).toBe(true);
    expect((await identityOf(caseRef)).placesOfRisk).toEqual(placesOfRisk);
    expect((await patch(caseRef, 3, { placesOfRisk })).body.changed).toBe(false);
  });

  test('who only says who the person is has not said that no child travels along', async () => {
    const persons = [{ role: 'principal', identity: { names: [{ full: 'Somebody' }] } }];
    await intake.forget();
    const { caseRef } = await registered(baseline({ persons, companionsKnown: false }));
    const spouse = [...persons, { role: 'accompanying', relation: 'spouse', ageBand: '30-59' }];
    const doubted = await patch(caseRef, 1, { persons: spouse, companionsKnown: false });
    expect(doubted.body.errors).toEqual([expect.objectContaining({ pointer: '#/companionsKnown', rule: 'companions' })]);
    await patch(caseRef, 1, { persons: [{ role: 'principal', identity: { contact: { phones: ['+1 555 0100'] } } }] });
    await patch(caseRef, 2, { persons: [{ role: 'principal' }], companionsKnown: true });
    const said = [...(await intake.said('return.submitted')), ...(await intake.said('return.revised'))];
    expect(said.map(({ body }) => (body['facts'] as Record<string, unknown>)['dependentChildren'])).toEqual([undefined, undefined, 'no']);
  });

  test('a child joins: values of the return become those of the least favourable', async () => {
    const { caseRef, persons } = await registered();
    await intake.forget();
    const response = await patch(caseRef, 1, {
      persons: [
        { role: 'principal', personRef: persons[0]!.personRef },
        { role: 'accompanying', key: 'kid', relation: 'child', ageBand: '0-11' },
      ],
    });
    expect(response.status).toBe(200);
    expect(response.body.persons).toEqual([
      { personRef: persons[0]!.personRef, role: 'principal' },
      { personRef: expect.any(String), role: 'accompanying', key: 'kid' },
    ]);
    const facts = (await intake.said('return.revised'))[0]!.body['facts'] as Record<string, unknown>;
    expect([facts['dependentChildren'], facts['travelFitness'], facts['destinationAdmission']]).toEqual(['yes', undefined, undefined]);
  });

  test.each<[string, Record<string, unknown>, string]>([
    ['a derived fact', { facts: { ageBand: '0-11' } }, 'fact-derived'],
    ['a derived fact taken away', { facts: { isChild: null } }, 'fact-derived'],
    ['a contradiction with what is on record', { facts: { stateless: 'yes' } }, 'contradiction'],
    [
      'somebody else’s person',
      { persons: [{ role: 'principal' }, { role: 'accompanying', personRef: '00000000-0000-7000-8000-00000000000f' }] },
      'person-known',
    ],
    ['an unknown field', { state: 'approved' }, 'unknown-field'],
  ])('%s is refused', async (_what, body, rule) => {
    const { caseRef } = await registered();
    const response = await patch(caseRef, 1, body);
    expect([response.status, response.body.errors?.[0]?.rule]).toEqual([422, rule]);
  });

  test('another authority’s case is not there', async () => {
    const { caseRef } = await registered();
    for (const attempt of [
      patch(caseRef, 1, { facts: { detained: 'yes' } }, 'oskar.officer'),
      http.get(`/api/returns/${caseRef}`).set(await as('oskar.officer')),
      http
        .get(`/api/returns/${caseRef}/identity`)
        .query({ purpose: 'support' })
        .set(await as('oskar.officer')),
    ]) {
      const response = await attempt;
      expect([response.status, response.body.type]).toEqual([404, '/problems/not-found']);
    }
    expect(
      (
        await http
          .get(`/api/returns/${caseRef}/identity`)
          .query({ purpose: 'oversight' })
          .set(await as('mona.monitor'))
      ).status,
    ).toBe(403);
  });
});

describe('evidence', () => {
  const record = (overrides: Record<string, unknown> = {}): Record<string, unknown> => ({
    kind: 'EV-17',
    outcome: 'favourable',
    basis: 'shown',
    issuerRole: 'physician',
    validFrom: today(),
    ...overrides,
  });
  const add = async (
    caseRef: string,
    body: Record<string, unknown>,
    user: DemoUserName = 'olga.officer',
    more: Record<string, string> = {},
  ) =>
    http
      .post(`/api/returns/${caseRef}/evidence`)
      .set({ ...(await as(user)), ...more })
      .send(body);

  test('a file that is full says so, and has room for her no', async () => {
    const { caseRef } = await registered(baseline({ evidence: [] }));
    const findings = (length: number) => ({
      evidence: Array.from({ length }, () => record({ kind: undefined, kinds: ['EV-16', 'EV-17'], outcome: 'adverse' })),
    });
    const noes = (length: number) => ({
      evidence: Array.from({ length }, () => record({ kind: 'EV-12', issuerRole: 'person', outcome: 'adverse' })),
    });
    const answers = [];
    for (const body of [findings(101), findings(100), findings(100), record(), findings(30), findings(1), noes(41)])
      answers.push(await add(caseRef, body));
    expect(answers.map(({ status }) => status)).toEqual([422, 201, 201, 409, 201, 409, 409]);
    expect(answers[5]!.body).toMatchObject({ type: '/problems/too-much-evidence', detail: expect.stringContaining('stop') });
    expect((await patch(caseRef, 4, { facts: { consentStatus: 'withdrawn' } })).status).toBe(200);
    expect((await add(caseRef, noes(39))).status).toBe(201);
  });

  test('a renewal is additive; an adverse finding sets its fact and is not', async () => {
    const { caseRef } = await registered();
    const renewed = await add(caseRef, record());
    expect([renewed.status, renewed.body.revision, renewed.body.evidenceIds]).toEqual([201, 2, [expect.any(String)]]);
    await intake.forget();
    expect((await add(caseRef, { evidence: [record({ outcome: 'adverse' })] })).status).toBe(201);
    expect((await intake.said('return.revised'))[0]!.body['facts']).toMatchObject({ travelFitness: 'unfit' });
    expect(
      await rows(
        'SELECT v.revision, additive FROM return_revision v JOIN planned_return USING (return_id) WHERE case_ref = $1 ORDER BY 1',
        [caseRef],
      ),
    ).toEqual([
      { revision: 1, additive: false },
      { revision: 2, additive: true },
      { revision: 3, additive: false },
    ]);
  });

  test('a record is taken back by an act: it stays on file and counts no more', async () => {
    const { caseRef } = await registered();
    const { body: added } = await add(caseRef, record());
    await intake.forget();
    const back = await http
      .post(`/api/returns/${caseRef}/evidence/${added.evidenceIds[0]}/retraction`)
      .set({ ...(await as('olga.officer')), 'if-match': '2' })
      .send({ reasons: 'Filed with the wrong case.' });
    expect([back.status, back.body.revision]).toEqual([201, 3]);
    const evidence = (await intake.said('return.revised'))[0]!.body['evidence'] as { kind: string }[];
    expect(evidence.filter(({ kind }) => kind === 'EV-17')).toHaveLength(1);
    const again = await http
      .post(`/api/returns/${caseRef}/evidence/${added.evidenceIds[0]}/retraction`)
      .set({ ...(await as('olga.officer')), 'if-match': '3' })
      .send({ reasons: 'Filed with the wrong case.' });
    expect(again.status).toBe(404);
  });

  test('an adverse finding is taken back by a senior officer, and what somebody issued by nobody else', async () => {
    const { caseRef } = await registered();
    const takeBack = async (user: DemoUserName, evidenceId: string, revision: number) =>
      http
        .post(`/api/returns/${caseRef}/evidence/${evidenceId}/retraction`)
        .set({ ...(await as(user)), 'if-match': String(revision) })
        .send({ reasons: 'Filed with the wrong case.' });
    const adverse = (await add(caseRef, record({ outcome: 'adverse' }))).body.evidenceIds[0] as string;
    expect((await takeBack('olga.officer', adverse, 2)).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
    expect((await takeBack('sara.senior', adverse, 2)).status).toBe(201);
    const note = { kind: 'EV-34', basis: 'issued', issuerRole: 'senior-officer', safeguards: ['SG-10'] };
    const issued = (await add(caseRef, record(note), 'sara.senior')).body.evidenceIds[0] as string;
    expect((await takeBack('selim.senior', issued, 4)).body).toMatchObject({ status: 403, type: '/problems/not-own-side' });
    expect((await takeBack('sara.senior', issued, 4)).status).toBe(201);
  });

  test('a senior note may answer a safeguard that a State adds', async () => {
    const { caseRef } = await registered();
    const note = (code: string) => record({ kind: 'EV-34', basis: 'issued', issuerRole: 'senior-officer', safeguards: [code] });
    expect((await add(caseRef, note('SG-64'), 'sara.senior')).status).toBe(422);
    expect((await add(caseRef, note('SG-IT-03'), 'sara.senior')).status).toBe(201);
    expect((await intake.said('return.revised'))[0]!.body['evidence']).toContainEqual(
      expect.objectContaining({ safeguards: ['SG-IT-03'] }),
    );
  });

  test('a senior note travels with the moment it was written, which nobody states and no later revision moves', async () => {
    const { caseRef } = await registered();
    const note = record({ kind: 'EV-34', basis: 'issued', issuerRole: 'senior-officer', safeguards: ['SG-10'] });
    expect((await add(caseRef, { ...note, writtenAt: '2099-01-01T00:00:00.000Z' }, 'sara.senior')).status).toBe(422);
    await add(caseRef, note, 'sara.senior');
    intake.clock.set(new Date(intake.clock.now().getTime() + 1_000).toISOString());
    await add(caseRef, record());
    const revised = (await intake.said('return.revised')).map(({ body }) => body as unknown as FactsOnRecord);
    const written = revised.map(({ evidence }) => evidence.flatMap(({ writtenAt }) => writtenAt ?? []));
    const { recordedAt } = revised.find(({ revision }) => revision === 2)!;
    expect(written).toEqual([[recordedAt], [recordedAt]]);
  });

  test('so does an assessment that was dated ahead', async () => {
    const { caseRef } = await registered();
    const validFrom = new Date(intake.clock.now().getTime() + 86_400_000).toISOString().slice(0, 10);
    expect((await add(caseRef, record({ kind: 'EV-01', issuerRole: 'assessor', validFrom }))).status).toBe(201);
    intake.clock.set(new Date(intake.clock.now().getTime() + 1_000).toISOString());
    await add(caseRef, record());
    const revised = (await intake.said('return.revised')).map(({ body }) => body as unknown as FactsOnRecord);
    const { recordedAt } = revised.find(({ revision }) => revision === 2)!;
    expect(revised.map(({ evidence }) => evidence.flatMap(({ writtenAt }) => writtenAt ?? []))).toEqual([[recordedAt], [recordedAt]]);
  });

  test('a stale If-Match is refused where one is given', async () => {
    const { caseRef } = await registered();
    await add(caseRef, record());
    expect((await add(caseRef, record(), 'olga.officer', { 'if-match': '1' })).status).toBe(412);
  });

  test('who looks after a person brings her own evidence and facts, once invited, and nothing else', async () => {
    const { caseRef } = await registered();
    const lawyer = { kind: 'EV-10', outcome: 'favourable', basis: 'issued', issuerRole: 'lawyer', validFrom: today() };
    expect((await add(caseRef, lawyer, 'rita.representative')).status).toBe(404);
    await invite(caseRef, 'rita.representative', 'representative');
    const hers = await add(caseRef, lawyer, 'rita.representative');
    expect(hers.status).toBe(201);
    const ownOf = async (user: DemoUserName) => (await http.get(`/api/returns/${caseRef}`).set(await as(user))).body.ownEvidence;
    expect(await ownOf('rita.representative')).toEqual(hers.body.evidenceIds);
    for (const other of ['ida.identifier', 'mona.monitor', 'olga.officer'] as const) expect(await ownOf(other)).toEqual([]);
    // What waits for a lawyer is not the officer's turn any more.
    const [known] = await rows('SELECT return_id FROM planned_return WHERE case_ref = $1', [caseRef]);
    const [standing] = await loadCaseSnapshots({ query: rows } as unknown as Tx, [known!['return_id'] as string]);
    expect(standing?.asked).toEqual([{ issuer: 'lawyer', until: null }]);
    const measure = await http
      .patch(`/api/returns/${caseRef}`)
      .set({ ...(await as('rita.representative')), 'if-match': '2' })
      .send({ facts: { interimMeasure: 'yes' } });
    expect([measure.status, measure.body.revision]).toEqual([200, 3]);
    for (const body of [{ facts: { travelFitness: 'fit' } }, { travelWindow: null }, { facts: { returnBasis: 'voluntary' } }]) {
      const response = await http
        .patch(`/api/returns/${caseRef}`)
        .set({ ...(await as('rita.representative')), 'if-match': '3' })
        .send(body);
      expect(response.status).toBe(422);
    }
  });

  describe('what others have warned of', () => {
    const lawyers = (kind: string, more: object = {}) => record({ kind, issuerRole: 'lawyer', ...more });
    const viewOf = async (caseRef: string) => (await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'))).body;
    const says = async (caseRef: string, body: Record<string, unknown>, user?: DemoUserName) =>
      (await patch(caseRef, (await viewOf(caseRef)).revision as number, body, user)).body;
    const warnedOf = (pointer: string) => ({ errors: [{ pointer, rule: 'warned-of' }] });
    const withdraws = async (caseRef: string, evidenceId: string) =>
      http
        .post(`/api/returns/${caseRef}/evidence/${evidenceId}/retraction`)
        .set({ ...(await as('olga.officer')), 'if-match': String((await viewOf(caseRef)).revision) })
        .send({ reasons: 'It was filed on the wrong case.' })
        .expect(201);
    /** A return of which somebody who was let in has said this. */
    async function toldBy(user: DemoUserName, facts: object, body?: Record<string, unknown>) {
      const file = await registered(body);
      await invite(file.caseRef, user, user.split('.')[1] ?? '');
      expect(await says(file.caseRef, { facts }, user)).toMatchObject({ changed: true });
      return file;
    }
    const lifted = { facts: { interimMeasure: 'no' } };
    const measure = warnedOf('#/facts/interimMeasure');

    test('no officer unsays by a paper from before, nor by not knowing; a new paper does, while it is on file', async () => {
      const { caseRef } = await toldBy('rita.representative', { interimMeasure: 'yes' });
      expect(await says(caseRef, lifted)).toMatchObject(measure);
      expect(await says(caseRef, { facts: { interimMeasure: 'unknown' } })).toMatchObject(measure);
      expect(await says(caseRef, { ...lifted, evidence: [lawyers('EV-10', { basis: 'stated' })] })).toMatchObject(measure);
      const { evidenceIds } = await says(caseRef, { ...lifted, evidence: [lawyers('EV-10')] });
      await withdraws(caseRef, evidenceIds[0] as string);
      expect((await viewOf(caseRef)).facts.interimMeasure).toBe('yes');
      expect(await says(caseRef, lifted)).toMatchObject(measure);
      // Her own correction holds, and binds the officer no more.
      await says(caseRef, lifted, 'rita.representative');
      await says(caseRef, { facts: { interimMeasure: 'unknown' } });
      expect(await says(caseRef, lifted)).toMatchObject({ changed: true });
    });

    test('nor does the authority’s own identifier, or anybody else who was let in', async () => {
      const { caseRef } = await toldBy('rita.representative', { realRiskOfHarm: 'yes' });
      const safe = { facts: { realRiskOfHarm: 'no' } };
      const harm = warnedOf('#/facts/realRiskOfHarm');
      expect(await says(caseRef, safe, 'ida.identifier')).toMatchObject(harm);
      // To repeat it does not make it hers alone.
      await says(caseRef, { facts: { realRiskOfHarm: 'yes' } }, 'ida.identifier');
      expect(await says(caseRef, safe, 'ida.identifier')).toMatchObject(harm);
      await add(caseRef, record({ kind: 'EV-01', issuerRole: 'assessor' }));
      expect(await says(caseRef, safe, 'ida.identifier')).toMatchObject({ changed: true });
    });

    test.each(['konrad.counsellor', 'olga.officer'] as const)('threats that %s enters outdate assessment and safety plan', async (user) => {
      const { caseRef } = await registered();
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      const plan = record({ kind: 'EV-02', issuerRole: 'counsellor' });
      const onFile = async () => {
        const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
        return [facts['assessmentStatus'], ...evidence.filter(({ kind }) => kind === 'EV-02').map(({ counts }) => counts)];
      };
      const { evidenceIds: first } = await says(caseRef, { evidence: [plan] });
      await says(caseRef, { facts: { threatsReceived: 'yes' } }, user);
      await says(caseRef, { facts: { otherDebts: 'yes' } });
      expect(await onFile()).toEqual(['outdated', false]);
      const done = { facts: { assessmentStatus: 'done' } };
      expect(await says(caseRef, done)).toMatchObject({ errors: [{ pointer: '#/facts/assessmentStatus', rule: 'new-danger' }] });
      const { evidenceIds } = await says(caseRef, { ...done, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' }), plan] });
      expect(await onFile()).toEqual(['done', false, true]);
      await withdraws(caseRef, evidenceIds[0] as string);
      await withdraws(caseRef, first[0] as string);
      expect(await onFile()).toEqual(['outdated', true]);
    });

    const known = { place: 'AL-01' };
    const recruitedThere = [...(baselineFacts().traffickingPlaces as object[]), { country: 'AL', region: 'AL-11', stage: 'recruitment' }];
    test.each([
      ['a further place of risk', { placesOfRisk: [known, { place: 'AL-02' }] }, {}],
      ['word that she was recruited where she returns', {}, { traffickingPlaces: recruitedThere }],
    ])('%s outdates assessment and safety plan, also beside a repeated "done"', async (_what, news, facts) => {
      const { caseRef } = await registered(baseline({ placesOfRisk: [known] }));
      const plan = record({ kind: 'EV-02', issuerRole: 'counsellor' });
      const onFile = async () => {
        const view = (await viewOf(caseRef)) as ReturnView;
        return [view.facts['assessmentStatus'], ...view.evidence.filter(({ kind }) => kind === 'EV-02').map(({ counts }) => counts)];
      };
      const done = { assessmentStatus: 'done' };
      await says(caseRef, { evidence: [plan] });
      await says(caseRef, { placesOfRisk: [known, { place: 'IT-21' }] });
      expect(await onFile()).toEqual(['done', true]);
      expect(await says(caseRef, { ...news, facts: { ...facts, ...done } })).toMatchObject({ changed: true });
      expect(await onFile()).toEqual(['outdated', false]);
      expect(await says(caseRef, { facts: done })).toMatchObject({ errors: [{ rule: 'new-danger' }] });
      await says(caseRef, { facts: done, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' }), plan] });
      await says(caseRef, { facts: { otherDebts: 'yes' } });
      expect(await onFile()).toEqual(['done', false, true]);
    });

    test('first places of risk are copied from the papers of that day; to empty the list makes none the first again', async () => {
      const { caseRef } = await registered();
      const assessmentWith = async (placesOfRisk: object[]) => {
        await says(caseRef, { placesOfRisk });
        await says(caseRef, { facts: { otherDebts: placesOfRisk.length === 0 ? 'no' : 'yes' } });
        return ((await viewOf(caseRef)) as ReturnView).facts.assessmentStatus;
      };
      expect([await assessmentWith([known]), await assessmentWith([])]).toEqual(['done', 'done']);
      expect(await assessmentWith([{ place: 'AL-02' }])).toBe('outdated');
      expect(await says(caseRef, { facts: { assessmentStatus: 'done' } })).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    });

    test('a safety plan from before a place is the same when both are taken off and filed again', async () => {
      const { caseRef } = await registered(baseline({ placesOfRisk: [known] }));
      const [evidence, placesOfRisk] = [
        [record({ kind: 'EV-02', issuerRole: 'counsellor', validFrom: dayFromNow(-2) })],
        [known, { place: 'AL-02' }],
      ];
      const { evidenceIds } = await says(caseRef, { evidence });
      await says(caseRef, { placesOfRisk });
      await withdraws(caseRef, evidenceIds[0] as string);
      for (const change of [{ placesOfRisk: [known] }, { placesOfRisk }, { evidence }]) await says(caseRef, change);
      expect(((await viewOf(caseRef)) as ReturnView).evidence.filter(({ kind }) => kind === 'EV-02')).toMatchObject([{ counts: false }]);
    });

    const again = { happenedAgain: ['threatsReceived'] };
    const saying = (facts: Record<string, string>) => registered(baseline({ facts: baselineFacts(facts) }));

    test.each([
      ['konrad.counsellor', 'warned-of'],
      ['omar.officer', 'grave-fact'],
    ] as const)('threats of which %s says that they happened again are new each time', async (user, rule) => {
      const { caseRef } = await saying({ threatsReceived: 'yes' });
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      const done = { facts: { assessmentStatus: 'done' } };
      const papers = [record({ kind: 'EV-01', issuerRole: 'assessor' }), record({ kind: 'EV-02', issuerRole: 'counsellor' })];
      for (const plans of [['EV-02'], ['EV-02', 'EV-02']]) {
        expect(await says(caseRef, { ...done, evidence: papers })).toMatchObject({ changed: true });
        expect(await says(caseRef, again, user)).toMatchObject({ changed: true });
        const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
        expect([facts.assessmentStatus, ...evidence.filter(({ counts }) => !counts).map(({ kind }) => kind)]).toEqual([
          'outdated',
          ...plans,
        ]);
        expect(await says(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
        expect(await says(caseRef, { facts: { threatsReceived: 'no' } })).toMatchObject({ errors: [{ rule }] });
      }
      // The first threat has not become theirs to correct.
      expect(await says(caseRef, { facts: { threatsReceived: 'no' } }, user)).toMatchObject({ errors: [{ rule: 'grave-fact' }] });
      expect(JSON.stringify(await rows('SELECT detail FROM audit_entry WHERE subject = $1', [caseRef]))).not.toContain('threatsReceived');
    });

    test.each(['no', 'unknown'])(
      'what happened again is heard where file and request say %s, and once on a retry',
      async (threatsReceived) => {
        const { caseRef } = await saying({ threatsReceived });
        const body = { ...again, facts: { threatsReceived, assessmentStatus: 'done' } };
        const headers = { ...(await as('olga.officer')), 'if-match': '1' };
        const send = async () => (await http.patch(`/api/returns/${caseRef}`).set(headers).send(body)).body;
        expect([await send(), await send()]).toMatchObject([{ revision: 2 }, { revision: 2 }]);
        expect((await viewOf(caseRef)).facts).toMatchObject({ threatsReceived: 'yes', assessmentStatus: 'outdated' });
        expect(await says(caseRef, { facts: { assessmentStatus: 'done' } })).toMatchObject({ errors: [{ rule: 'new-danger' }] });
        // Nothing is left to outdate, and still no approval is carried over it.
        expect(await says(caseRef, body)).toMatchObject({ revision: 3 });
        const { entries } = (await http.get(`/api/returns/${caseRef}/timeline`).set(await as('olga.officer'))).body;
        expect(entries).toContainEqual(expect.objectContaining({ changed: { ...again, revision: 3, changed: [], additive: false } }));
      },
    );

    test('the log, which outlasts her, does not name a danger that is taken back', async () => {
      const { caseRef } = await registered();
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      await says(caseRef, { facts: { threatsReceived: 'yes' } }, 'konrad.counsellor');
      const answer = { facts: { threatsReceived: 'no' }, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] };
      expect(await says(caseRef, answer, 'sara.senior')).toMatchObject({ changed: true });
      expect(JSON.stringify(await rows('SELECT detail FROM audit_entry WHERE subject = $1', [caseRef]))).not.toContain('threatsReceived');
    });

    test('only a danger has happened again, and by the word of who may enter it', async () => {
      const { caseRef } = await registered();
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      expect((await says(caseRef, { happenedAgain: ['threats', 'safeHousing', 'detained'] }, 'konrad.counsellor')).errors).toMatchObject([
        { pointer: '#/happenedAgain/0', rule: 'fact-name' },
        { pointer: '#/happenedAgain/1', rule: 'fact-name' },
        { pointer: '#/happenedAgain/2', rule: 'fact-author' },
      ]);
      const outdating = DANGERS.filter(({ value }) => value === 'yes').map(({ name }) => name);
      expect(new Set([...MAY_HAPPEN_AGAIN, 'isChild', 'dependentChildren', 'recruitedInReturnRegion'])).toEqual(new Set(outdating));
    });

    test('SG-23: what she signed while she may have been coerced is not made good by a later counselling', async () => {
      const afterCounselling = async (before: object) => {
        const { caseRef } = await registered();
        await says(caseRef, { facts: before });
        const counselling = record({ kind: 'EV-13', issuerRole: 'counsellor', validFrom: dayFromNow(0) });
        await says(caseRef, { facts: { coercionSigns: 'no' }, evidence: [counselling] });
        const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
        return [facts['coercionSigns'], facts['timeToDecide'], evidence.find(({ kind }) => kind === 'EV-12')?.counts];
      };
      expect(await afterCounselling({ otherDebts: 'yes' })).toEqual(['no', 'yes', true]);
      expect(await afterCounselling({ coercionSigns: 'yes' })).toEqual(['no', undefined, false]);
    });

    test('SG-23: nor by taking back the counselling that ended the doubt', async () => {
      const { caseRef } = await registered();
      await says(caseRef, { facts: { coercionSigns: 'yes' } });
      const counselling = record({ kind: 'EV-13', issuerRole: 'counsellor', validFrom: dayFromNow(0) });
      const { evidenceIds } = await says(caseRef, { facts: { coercionSigns: 'no' }, evidence: [counselling] });
      await withdraws(caseRef, evidenceIds[0] as string);
      const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
      expect(evidence.map(({ evidenceId }) => evidenceId)).not.toContain(evidenceIds[0]);
      expect([facts['timeToDecide'], evidence.find(({ kind }) => kind === 'EV-12')?.counts]).toEqual([undefined, false]);
    });

    test('SG-23: nor by unsaying the coercion without a paper', async () => {
      const { caseRef } = await registered();
      await says(caseRef, { facts: { coercionSigns: 'yes' } });
      const { evidenceIds } = await says(caseRef, {
        evidence: [record({ kind: 'EV-12', issuerRole: 'person', validFrom: dayFromNow(0) })],
      });
      await says(caseRef, { facts: { coercionSigns: 'unknown' } });
      await says(caseRef, { facts: { coercionSigns: 'no' } });
      const { evidence } = (await viewOf(caseRef)) as ReturnView;
      expect(evidence.filter(({ counts }) => !counts).map(({ evidenceId }) => evidenceId)).toEqual(evidenceIds);
    });

    test('SG-41: whether a further passport is marked is asked anew, and the check of the first still shows her age', async () => {
      const her = { names: [{ given: 'Mirela', family: 'Renewed' }], birthDate: '1999-04-05' };
      const { caseRef } = await registered(baseline({ persons: [{ role: 'principal', identity: her }] }));
      const markingWith = async (numbers: string[], documentMarking = 'no', list = 'documents') => {
        const identity = { ...her, [list]: numbers.map((number) => ({ kind: 'passport', number })) };
        const answer = await says(caseRef, { persons: [{ role: 'principal', identity }], facts: { documentMarking } });
        const { facts } = (await viewOf(caseRef)) as ReturnView;
        expect([answer, facts.isChild]).toMatchObject([{ changed: true }, 'no']);
        return facts.documentMarking;
      };
      expect([await markingWith(['RN 4101']), await markingWith(['RN4101'])]).toEqual(['no', 'no']);
      expect([await markingWith(['RN4202']), await markingWith(['RN4202'])]).toEqual([undefined, 'no']);
      expect([await markingWith([]), await markingWith(['RN4303'])]).toEqual(['no', undefined]);
      expect([await markingWith(['RN4303']), await markingWith(['RN4505'], 'no', 'numbers')]).toEqual(['no', undefined]);
      expect(await markingWith(['RN4404'], 'yes')).toBe('yes');
    });

    test('SG-41: an emergency document takes a check of its own that lasts, and the passport’s still shows her age', async () => {
      const { caseRef } = await registered();
      for (const travelDocument of ['none', 'emergency']) await says(caseRef, { facts: { travelDocument } });
      expect((await viewOf(caseRef)).facts.isChild).toBe('no');
      const unmarked = (...ends: string[]) =>
        says(caseRef, {
          facts: { documentMarking: 'no' },
          evidence: ends.map((validUntil) => record({ kind: 'EV-28', issuerRole: 'officer', validUntil })),
        });
      for (const ends of [[], [today()]]) expect(await unmarked(...ends)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
      expect(await unmarked(dayFromNow(90))).toMatchObject({ changed: true });
    });

    test.each([
      ['unknown', ['done', 'waived', true]],
      ['voluntary', ['outdated', undefined, false]],
    ])('a blank that is filled in a day later, on a file that began as %s, leaves %j', async (returnBasis, left) => {
      const begun = baselineFacts({ returnBasis, travelDocument: 'unknown', remedyStatus: 'waived' });
      const { caseRef } = await registered(baseline({ facts: begun }));
      await says(caseRef, { facts: { returnBasis: 'unknown' } });
      const now = intake.clock.now();
      intake.clock.set(new Date(now.getTime() + 86_400_000).toISOString());
      await says(caseRef, { facts: { returnBasis: 'forced', travelDocument: 'emergency' } }).finally(() =>
        intake.clock.set(now.toISOString()),
      );
      const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
      expect([facts.assessmentStatus, facts.remedyStatus, evidence.every(({ counts }) => counts)]).toEqual(left);
      expect(facts).toMatchObject({ returnBasis: 'forced', documentMarking: 'no' });
    });

    test('SG-29: a specialist’s opinion is for the days and the way of the journey', async () => {
      const { caseRef } = await registered();
      const countsFor = async (days: number, transitCountries: string[], ...evidence: object[]) => {
        await says(caseRef, {
          travelWindow: { earliest: dayFromNow(10), latest: dayFromNow(days) },
          facts: { transitCountries },
          evidence,
        });
        return ((await viewOf(caseRef)) as ReturnView).evidence.find(({ kind }) => kind === 'EV-35')?.counts;
      };
      expect(await countsFor(12, ['TR'], record({ kind: 'EV-35', issuerRole: 'specialist' }))).toBe(true);
      expect([await countsFor(20, ['TR']), await countsFor(12, ['MA']), await countsFor(11, [])]).toEqual([false, false, true]);
    });

    const notCountingAfter = async (caseRef: string, facts: object, ...evidence: object[]) => {
      await says(caseRef, { facts, evidence });
      return ((await viewOf(caseRef)) as ReturnView).evidence.filter(({ counts }) => !counts).map(({ kind }) => kind);
    };

    test.each([
      ['traffickersCanLocate', 'EV-02', 'counsellor'],
      ['debtOutstanding', 'EV-02', 'counsellor'],
      ['soleCarerInHost', 'EV-15', 'officer'],
    ])('%s is answered by no %s from before it, and by the next', async (name, kind, issuerRole) => {
      const { caseRef } = await registered();
      const paper = record({ kind, issuerRole });
      expect(await notCountingAfter(caseRef, { familyInHostCountry: 'yes' }, paper)).toEqual([]);
      expect(await notCountingAfter(caseRef, { [name]: 'yes' })).toEqual([kind]);
      await says(caseRef, { evidence: [paper] });
      const { evidence } = (await viewOf(caseRef)) as ReturnView;
      expect(evidence.filter((each) => each.kind === kind).map(({ counts }) => counts)).toEqual([false, true]);
    });

    const assessedAnew = (...more: object[]) => ({
      facts: { assessmentStatus: 'done' },
      evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' }), ...more],
    });
    const assessmentAfter = async (caseRef: string, patch: Record<string, unknown>) => {
      expect(await says(caseRef, patch, 'sara.senior')).toMatchObject({ changed: true });
      return ((await viewOf(caseRef)) as ReturnView).facts.assessmentStatus;
    };

    test('RF-07: what was made for a child with her parent is made anew when she is alone', async () => {
      const facts = baselineFacts({ childSituation: 'with-parent' });
      const { caseRef } = await registered(baseline({ facts, persons: [{ role: 'principal', ageBand: '12-15' }] }));
      const papers = [record({ kind: 'EV-18', issuerRole: 'panel' }), record({ kind: 'EV-21', issuerRole: 'guardian' })];
      await says(caseRef, { evidence: papers });
      expect(await assessmentAfter(caseRef, { facts: { childSituation: 'unaccompanied' } })).toBe('outdated');
      expect(await assessmentAfter(caseRef, assessedAnew(...papers, record({ kind: 'EV-22', issuerRole: 'officer' })))).toBe('done');
      expect((await notCountingAfter(caseRef, {})).sort()).toEqual(['EV-12', 'EV-18', 'EV-21', 'EV-22']);
    });

    test.each(['no', 'unknown'])(
      'RF-07, RF-18: who was assessed as an adult is assessed anew as a child (doubt: %s)',
      async (ageInDoubt) => {
        const { caseRef } = await saying({ assessmentStatus: 'none', ageInDoubt });
        const done = { facts: { assessmentStatus: 'done' } };
        expect(await assessmentAfter(caseRef, { ...done, persons: [{ role: 'principal', ageBand: '16-17' }] })).toBe('outdated');
        expect(await says(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
        expect(await assessmentAfter(caseRef, assessedAnew())).toBe('done');
      },
    );

    test('F-PR-02: every child that joins is assessed, and none again for a corrected name', async () => {
      const her = { role: 'principal', ageBand: '30-59' };
      const child = (given: string) => ({
        ...{ role: 'accompanying', relation: 'child', ageBand: '0-11' },
        identity: { names: [{ given, family: 'Joining' }] },
      });
      const { caseRef } = await registered(baseline({ persons: [her, child('Mirela')] }));
      const { personRef } = ((await viewOf(caseRef)) as ReturnView).persons[1]!;
      const first = { ...child('Mirella'), personRef };
      const done = { facts: { assessmentStatus: 'done' } };
      const along = (...others: object[]) =>
        assessmentAfter(caseRef, { ...done, persons: [her, ...others], act: { reasons: 'As she has told us today.' } });
      expect(await along(first, { role: 'accompanying', ageBand: '30-59' })).toBe('done');
      expect(await along(first, child('Arben'))).toBe('outdated');
      expect(await along(first, { role: 'accompanying' })).toBe('outdated');
      expect(await along(first)).toBe('done');
      expect(await along(child('Drita'))).toBe('outdated');
      expect(await says(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
      expect(await assessmentAfter(caseRef, assessedAnew())).toBe('done');
      expect(await assessmentAfter(caseRef, { facts: { otherDebts: 'yes' } })).toBe('done');
    });

    test.each([
      ['unknown', 'done', []],
      ['no', 'outdated', ['EV-02']],
    ])('threats in a blank that began as %s leave an assessment of the same day %s', async (threatsReceived, status, ended) => {
      const { caseRef } = await saying({ threatsReceived });
      await says(caseRef, { facts: { threatsReceived: 'unknown' }, evidence: [record({ kind: 'EV-02', issuerRole: 'counsellor' })] });
      expect(await assessmentAfter(caseRef, { facts: { threatsReceived: 'yes' } })).toBe(status);
      expect(await notCountingAfter(caseRef, {})).toEqual(ended);
    });

    test('SG-35: papers on the journey do not outlast its escort', async () => {
      const { caseRef } = await registered();
      expect(await notCountingAfter(caseRef, { escortType: 'social' }, record({ kind: 'EV-35', issuerRole: 'specialist' }))).toEqual([]);
      expect(await notCountingAfter(caseRef, { escortType: 'none' })).toEqual(['EV-22', 'EV-35']);
      expect(await notCountingAfter(caseRef, { escortType: 'medical' })).toEqual([]);
      for (const escortType of ['social', 'none']) expect(await notCountingAfter(caseRef, { escortType })).toEqual(['EV-22', 'EV-35']);
      expect(await notCountingAfter(caseRef, { escortType: 'medical' })).toEqual([]);
    });

    test('SG-02: a way through a country of her own is assessed anew', async () => {
      const { caseRef } = await registered();
      expect(await notCountingAfter(caseRef, { nationalities: ['AL', 'RS'], transitCountries: ['AL', 'ME'] })).toEqual(['EV-22']);
      expect(await notCountingAfter(caseRef, { transitCountries: ['RS'] })).toEqual(['EV-01', 'EV-22']);
      const anew = record({ kind: 'EV-01', issuerRole: 'assessor' });
      expect(await notCountingAfter(caseRef, {}, anew)).toEqual(['EV-01', 'EV-22']);
    });

    test('a paper from before the threats is no newer for being taken back and filed again', async () => {
      const { caseRef } = await registered();
      await says(caseRef, { facts: { threatsReceived: 'yes' } });
      const { evidenceId, validFrom } = ((await viewOf(caseRef)) as ReturnView).evidence.find(({ kind }) => kind === 'EV-01')!;
      await withdraws(caseRef, evidenceId);
      const doneOn = (day: string) =>
        says(caseRef, {
          facts: { assessmentStatus: 'done' },
          evidence: [record({ kind: 'EV-01', issuerRole: 'assessor', validFrom: day })],
        });
      expect(await doneOn(validFrom)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
      expect(await doneOn(dayFromNow(-1))).toMatchObject({ changed: true });
    });

    test('where she was recruited is added to and made more precise, and not replaced', async () => {
      const recruitedIn = (...places: string[]) => ({
        traffickingPlaces: places.map((place) => ({
          stage: 'recruitment',
          country: place.slice(0, 2),
          ...(place.length > 2 && { region: place }),
        })),
      });
      const { caseRef } = await toldBy('konrad.counsellor', { ...recruitedIn('NG-ED', 'GH'), familySupport: 'none' });
      const elsewhere = { facts: recruitedIn('NG-LA', 'GH') };
      for (const body of [elsewhere, { facts: recruitedIn('NG', 'GH') }, { facts: { traffickingPlaces: 'unknown' } }])
        expect(await says(caseRef, body)).toMatchObject(warnedOf('#/facts/traffickingPlaces'));
      expect(await says(caseRef, { facts: { familySupport: 'supportive' } })).toMatchObject(warnedOf('#/facts/familySupport'));
      expect(await says(caseRef, { facts: recruitedIn('NG-ED', 'GH-AA', 'NG-LA') })).toMatchObject({ changed: true });
      expect(await says(caseRef, elsewhere, 'konrad.counsellor')).toMatchObject({ changed: true });
      const identified = record({ kind: 'EV-07', issuerRole: 'competent-authority' });
      const { evidenceIds } = await says(caseRef, { facts: recruitedIn('GH'), evidence: [identified] });
      // What is gone already keeps no further place out.
      await withdraws(caseRef, evidenceIds[0] as string);
      expect(await says(caseRef, { facts: recruitedIn('GH', 'NG-BO') })).toMatchObject({ changed: true });
    });

    test('any physician warns against the journey, and only a specialist finds it safe', async () => {
      const { caseRef } = await registered();
      const opinion = (outcome: string) => add(caseRef, record({ kind: 'EV-35', issuerRole: 'physician', outcome }));
      expect((await opinion('favourable')).body).toMatchObject({ errors: [{ rule: 'evidence-issuerRole' }] });
      expect((await opinion('adverse')).status).toBe(201);
    });

    test('is hers also where the officer had written it down first', async () => {
      const said = { interimMeasure: 'yes' };
      const { caseRef } = await toldBy('rita.representative', said, baseline({ facts: baselineFacts(said) }));
      expect(await says(caseRef, { facts: said }, 'rita.representative')).toMatchObject({ changed: false });
      expect(await says(caseRef, lifted)).toMatchObject(measure);
    });

    test.each([
      ['a claim for compensation', { remedyStatus: 'claim-pending' }, { remedyStatus: 'concluded' }, 'remedyStatus'],
      [
        'an asylum claim, by a transfer',
        { asylumStatus: 'pending' },
        { responsibleStateTransfer: 'yes', destinationAdmission: 'temporary-right', nationalities: ['SN'] },
        'asylumStatus',
      ],
    ])('nor what the return has to wait for: %s', async (_, said, facts, name) => {
      const { caseRef } = await toldBy('rita.representative', said);
      expect(await says(caseRef, { facts })).toMatchObject(warnedOf(`#/facts/${name}`));
    });

    test.each([
      ['asylumStatus', 'pending', 'protected'],
      ['pregnancy', 'late', 'early'],
      ['pregnancy', 'early', 'no'],
    ])('nor is it made milder: %s from %s to %s', async (name, said, milder) => {
      const { caseRef } = await toldBy('rita.representative', { [name]: said });
      expect(await says(caseRef, { facts: { [name]: milder } })).toMatchObject(warnedOf(`#/facts/${name}`));
    });

    test('stands again when its answer is taken back, also after that has run out, and in whosever name it was unsaid', async () => {
      const { caseRef } = await registered();
      const act = { whose: 'representative' };
      await says(caseRef, { facts: { interimMeasure: 'yes' }, act });
      const { evidenceIds } = await says(caseRef, { ...lifted, act, evidence: [lawyers('EV-10', { validUntil: today() })] });
      const now = intake.clock.now();
      intake.clock.set(new Date(now.getTime() + 86_400_000).toISOString());
      await withdraws(caseRef, evidenceIds[0] as string).finally(() => intake.clock.set(now.toISOString()));
      expect((await viewOf(caseRef)).facts.interimMeasure).toBe('yes');
    });

    test('a doubt about her age is ended by a senior officer, or by whoever alone had it', async () => {
      const [doubt, none] = [{ ageInDoubt: 'yes' }, { facts: { ageInDoubt: 'no' } }];
      const { caseRef } = await registered(baseline({ facts: { destinationCountry: 'AL', ...doubt } }));
      await says(caseRef, { facts: doubt }, 'ida.identifier');
      expect(await says(caseRef, none, 'ida.identifier')).toMatchObject({ type: '/problems/senior-required' });
      const hers = await toldBy('gabor.guardian', doubt, baseline({ facts: { destinationCountry: 'AL', ageInDoubt: 'no' } }));
      expect(await says(hers.caseRef, none, 'gabor.guardian')).toMatchObject({ changed: true });
    });

    test('nor does a doubt that is raised for the purpose cover a change of her age', async () => {
      const girl = baseline({ facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal', ageBand: '16-17' }] });
      const { caseRef } = await registered(girl);
      expect(await says(caseRef, { facts: { ageInDoubt: 'yes' } }, 'ida.identifier')).toMatchObject({ changed: true });
      expect(await says(caseRef, { persons: [{ role: 'principal', ageBand: '21-29' }] })).toMatchObject({
        type: '/problems/senior-required',
      });
    });

    test('nor does an officer give a grown age to somebody whose best interests are against the return', async () => {
      const mother = { role: 'principal', ageBand: '21-29' };
      const child = { role: 'accompanying', bestInterestsOutcome: 'against-return' };
      const { caseRef, persons } = await registered(baseline({ facts: { destinationCountry: 'AL' }, persons: [mother, child] }));
      const aged = (ageBand: string) => says(caseRef, { persons: [mother, { ...child, personRef: persons[1]?.personRef, ageBand }] });
      expect(await aged('21-29')).toMatchObject({ type: '/problems/senior-required' });
      expect(await aged('16-17')).toMatchObject({ changed: true });
    });

    test('a milder warning that took a paper is one itself, and the graver one stands again without that paper', async () => {
      const { caseRef } = await registered();
      await invite(caseRef, 'rita.representative', 'representative');
      await says(caseRef, { facts: { asylumStatus: 'pending' }, act: { whose: 'representative' } });
      const { body } = await add(caseRef, lawyers('EV-09'));
      expect(await says(caseRef, { facts: { asylumStatus: 'protected' } }, 'rita.representative')).toMatchObject({ changed: true });
      expect(await says(caseRef, { facts: { asylumStatus: 'none' } })).toMatchObject(warnedOf('#/facts/asylumStatus'));
      await withdraws(caseRef, body.evidenceIds[0] as string);
      expect((await viewOf(caseRef)).facts.asylumStatus).toBe('pending');
    });

    test('a recorded no becomes a yes by no fact, whoever was let in to state it', async () => {
      const { caseRef, persons } = await registered();
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      const no = { personRef: persons[0]?.personRef, code: 'CN-02', given: false };
      await http
        .post(`/api/returns/${caseRef}/consents`)
        .set(await as('olga.officer'))
        .send(no)
        .expect(201);
      const turned = await says(caseRef, { facts: { shareWithPartner: 'yes' } }, 'konrad.counsellor');
      expect(turned).toMatchObject({ type: '/problems/word-of-the-person' });
    });

    test.each(['konrad.counsellor', 'rita.representative'] as const)('%s puts on file what she has disclosed of herself', async (user) => {
      const { caseRef } = await toldBy(user, { lgbti: 'yes' });
      expect((await viewOf(caseRef)).facts.exposedGroup).toBe('yes');
      expect(await says(caseRef, { facts: { lgbti: null } }, user)).toMatchObject({
        errors: [{ pointer: '#/facts/lgbti', rule: 'not-yours' }],
      });
    });

    test('is not answered by a paper about another country', async () => {
      const { caseRef } = await toldBy('konrad.counsellor', { threatsReceived: 'yes' });
      const facts = { destinationCountry: 'GE', destinationRegion: null, threatsReceived: 'no' };
      expect(await says(caseRef, { facts, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] })).toMatchObject({
        changed: true,
      });
      await says(caseRef, { facts: { destinationCountry: 'AL', destinationRegion: 'AL-11', threatsReceived: 'no' } });
      expect((await viewOf(caseRef)).facts.threatsReceived).toBe('yes');
    });

    test('her no, told to her counsellor, is not turned by an officer who records a consent on the old paper', async () => {
      const { caseRef, persons } = await toldBy('konrad.counsellor', { shareWithPartner: 'no' });
      intake.clock.advance({ minutes: 1 }); // of two words at one instant the no counts
      const yes = { ...SIGNED, personRef: persons[0]?.personRef, code: 'CN-02', given: true };
      const { body } = await http
        .post(`/api/returns/${caseRef}/consents`)
        .set(await as('olga.officer'))
        .send(yes);
      expect(body).toMatchObject(warnedOf('#/facts/shareWithPartner'));
    });

    const principal = { role: 'principal', ageBand: '21-29' };
    const withChild = () => baseline({ persons: [principal, { role: 'accompanying', ageBand: '0-11', travelFitness: 'fit' }] });

    test('holds for a companion too, and is answered only by a paper about her', async () => {
      const { caseRef, persons } = await registered(withChild());
      const [mother, child] = persons.map(({ personRef }) => personRef);
      const is = (travelFitness: string) => ({ persons: [principal, { role: 'accompanying', personRef: child, travelFitness }] });
      expect(await says(caseRef, { ...is('unfit'), act: { whose: 'guardian' } })).toMatchObject({ changed: true });
      const unfit = warnedOf('#/persons/1/travelFitness');
      expect(await says(caseRef, is('fit'))).toMatchObject(unfit);
      expect(await says(caseRef, { ...is('fit'), evidence: [record({ persons: [mother] })] })).toMatchObject(unfit);
      const { evidenceIds } = await says(caseRef, { ...is('fit'), evidence: [record({ persons: [child] })] });
      expect((await viewOf(caseRef)).facts.travelFitness).toBe('fit');
      await withdraws(caseRef, evidenceIds[0] as string);
      expect((await viewOf(caseRef)).facts.travelFitness).toBe('unfit');
    });

    test.each(['at once', 'later'])('and for a child who is taken off the return and entered again %s', async (when) => {
      const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, withChild());
      if (when === 'later') expect(await says(caseRef, { persons: [principal] }, 'sara.senior')).toMatchObject({ changed: true });
      const persons = [principal, { key: 'child', role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' }];
      const determined = (validFrom: string) => ({
        persons,
        evidence: [record({ kind: 'EV-18', issuerRole: 'panel', persons: ['child'], validFrom })],
      });
      expect(await says(caseRef, determined(dayFromNow(-2)), 'sara.senior')).toMatchObject(warnedOf('#/persons/1/bestInterestsOutcome'));
      expect(await says(caseRef, determined(today()), 'sara.senior')).toMatchObject({ changed: true });
    });

    test('or who is entered again first, and taken off then', async () => {
      const { caseRef, persons } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, withChild());
      const along = (personRef: unknown) => ({ role: 'accompanying', personRef });
      const twice = [
        principal,
        along(persons[1]?.personRef),
        { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' },
      ];
      const again = (await says(caseRef, { persons: twice })).persons[2].personRef;
      expect(await says(caseRef, { persons: [principal, along(again)] }, 'sara.senior')).toMatchObject(
        warnedOf('#/persons/1/bestInterestsOutcome'),
      );
    });

    test.each(['against-return', 'pending'])('a guardian’s “%s” on a mother’s return is about the child', async (bestInterestsOutcome) => {
      const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome }, withChild());
      expect((await viewOf(caseRef)).facts).toMatchObject({ bestInterestsOutcome });
      await says(caseRef, { facts: { bestInterestsOutcome: 'for-return' } }, 'gabor.guardian');
      expect((await viewOf(caseRef)).persons).toContainEqual(
        expect.objectContaining({ role: 'accompanying', bestInterestsOutcome: 'for-return' }),
      );
    });

    test('also while nobody has shown the mother’s age, and where the officer had said the same of the child', async () => {
      const child = { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'pending' };
      const early = baseline({ persons: [principal, child], evidence: [record({ kind: 'EV-18', issuerRole: 'panel' })] });
      const { caseRef, persons } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'pending' }, early);
      const cleared = { persons: [principal, { ...child, personRef: persons[1]?.personRef, bestInterestsOutcome: 'for-return' }] };
      expect(await says(caseRef, cleared)).toMatchObject(warnedOf('#/persons/1/bestInterestsOutcome'));
    });

    const ofChild = async (caseRef: string): Promise<unknown> =>
      (await viewOf(caseRef)).persons.find(({ role }: { role: string }) => role === 'accompanying').bestInterestsOutcome;

    test.each([
      ['against-return', 'against-return', 'for-return'],
      ['against-return', 'against-return', 'pending'],
      ['pending', 'against-return', 'for-return'],
    ])('what stood before a guardian spoke is not hers to take back: %s, then her %s and her %s', async (stood, first, second) => {
      const along = baseline({ persons: [principal, { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: stood }] });
      const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: first }, along);
      await says(caseRef, { facts: { bestInterestsOutcome: second } }, 'gabor.guardian');
      expect(await ofChild(caseRef)).toBe('against-return');
    });

    test('nor is the word of another guardian, although she has repeated it', async () => {
      const { caseRef } = await registered(withChild());
      await says(caseRef, { facts: { bestInterestsOutcome: 'against-return' }, act: { whose: 'guardian' } });
      await invite(caseRef, 'gabor.guardian', 'guardian');
      for (const bestInterestsOutcome of ['for-return', 'against-return', 'pending', 'for-return']) {
        await says(caseRef, { facts: { bestInterestsOutcome } }, 'gabor.guardian');
        expect(await ofChild(caseRef)).toBe('against-return');
      }
    });

    test('a guardian says what was determined for a child of whom nobody has said anything', async () => {
      const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'for-return' }, withChild());
      expect(await ofChild(caseRef)).toBe('for-return');
    });

    test('but a word for the return of a girl is none for that of her baby', async () => {
      const persons = [
        { role: 'principal', ageBand: '16-17' },
        { role: 'accompanying', ageBand: '0-11' },
      ];
      const young = baseline({ facts: { destinationCountry: 'AL' }, persons, evidence: [] });
      const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'for-return' }, young);
      expect(await ofChild(caseRef)).toBe('unknown');
      // What she said of both, she takes back for both.
      for (const bestInterestsOutcome of ['pending', 'for-return']) {
        await says(caseRef, { facts: { bestInterestsOutcome } }, 'gabor.guardian');
        expect(await ofChild(caseRef)).toBe(bestInterestsOutcome);
      }
    });

    test('a word against reaches the baby of a mother who counts as a child herself, and will not for long', async () => {
      const persons = [
        { role: 'principal', ageBand: '16-17' },
        { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' },
      ];
      const young = baseline({ facts: { destinationCountry: 'AL' }, persons, evidence: [] });
      const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, young);
      expect(await ofChild(caseRef)).toBe('against-return');
    });

    test('nor is a word against a child’s return registered as one about the mother, and lost', async () => {
      const { body } = await register({ ...withChild(), facts: baselineFacts({ bestInterestsOutcome: 'against-return' }) });
      expect(body.errors).toMatchObject([{ pointer: '#/facts/bestInterestsOutcome', rule: 'contradiction' }]);
    });

    test('said again after the paper that answered it, it needs another', async () => {
      const threats = { threatsReceived: 'yes' };
      const { caseRef } = await toldBy('konrad.counsellor', threats);
      await add(caseRef, record({ kind: 'EV-01', issuerRole: 'assessor' }));
      expect(await says(caseRef, { facts: threats }, 'konrad.counsellor')).toMatchObject({ changed: true });
      expect(await says(caseRef, { facts: { threatsReceived: 'no' } })).toMatchObject(warnedOf('#/facts/threatsReceived'));
    });

    test('what stands again does not take the place of something graver that the same request says', async () => {
      const child = baseline({ facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal', ageBand: '12-15' }], evidence: [] });
      const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'pending' }, child);
      await says(caseRef, { facts: { bestInterestsOutcome: 'for-return' }, evidence: [record({ kind: 'EV-18', issuerRole: 'panel' })] });
      expect((await viewOf(caseRef)).facts.bestInterestsOutcome).toBe('for-return');
      await says(caseRef, { facts: { destinationCountry: 'GE', bestInterestsOutcome: 'against-return' } });
      expect((await viewOf(caseRef)).facts.bestInterestsOutcome).toBe('against-return');
    });

    describe('AL-37: monitors and her lawyer are told when it counts no more', () => {
      const alerts = async () => (await intake.said('attention.raised')).map(({ body }) => body).filter(({ code }) => code === 'AL-37');
      const told = async () => (await alerts()).map(({ reasons }) => reasons);

      test('a warning that the authority answers by a paper; not one that its giver corrects', async () => {
        const corrected = await toldBy('rita.representative', { interimMeasure: 'yes' });
        await says(corrected.caseRef, lifted, 'rita.representative');
        const { caseRef } = await toldBy('rita.representative', { interimMeasure: 'yes' });
        await add(caseRef, lawyers('EV-10'));
        expect(await told()).toEqual([]);
        await says(caseRef, lifted);
        expect(await alerts()).toMatchObject([
          { caseRef, reasons: ['warning-unsaid', 'EV-10'], audience: [{ role: 'monitor' }, { role: 'representative' }] },
        ]);
      });

      const graveFact = (name: string) => ({ errors: [{ pointer: `#/facts/${name}`, rule: 'grave-fact' }] });

      test.each([
        ['threatsReceived', 'yes', ['no', 'unknown'], 'EV-01'],
        ['travelFitness', 'unfit', ['fit', 'not-assessed'], 'EV-17'],
        ['identificationStatus', 'reasonable-grounds', ['refused', 'unknown'], 'EV-07'],
        ['reflectionStatus', 'running', ['waived'], 'EV-08'],
        ['asylumStatus', 'protected', ['none'], 'EV-09'],
        ['asylumStatus', 'pending', ['protected'], 'EV-09'],
        ['appealStatus', 'pending', ['time-limit-running'], 'EV-10'],
      ])(
        '%s that the authority registered: without a newer paper only a senior officer takes it off',
        async (name, value, others, kind) => {
          const { caseRef } = await registered(baseline({ facts: baselineFacts({ [name]: value }) }));
          for (const other of others)
            expect(await says(caseRef, { facts: { [name]: other } }, 'omar.officer')).toMatchObject(graveFact(name));
          expect(await says(caseRef, { facts: { [name]: others[0] } }, 'sara.senior')).toMatchObject({ changed: true });
          expect(await told()).toEqual([['grave-fact-dropped', kind]]);
        },
      );

      test.each([
        ['identificationStatus', 'reasonable-grounds', 'confirmed', 'EV-07', 'competent-authority'],
        ['reflectionStatus', 'running', 'ended', 'EV-08', 'competent-authority'],
        ['appealStatus', 'time-limit-running', 'none', 'EV-10', 'registry'],
      ])('%s runs its course without an alert, and takes a paper where she is forced', async (name, open, over, kind, issuerRole) => {
        const ends = async (returnBasis: string, ...evidence: object[]) => {
          const { caseRef } = await registered(baseline({ facts: baselineFacts({ returnBasis, [name]: open }) }));
          return says(caseRef, { facts: { [name]: over }, evidence }, 'omar.officer');
        };
        expect(await ends('voluntary')).toMatchObject({ changed: true });
        expect(await ends('forced')).toMatchObject(graveFact(name));
        expect(await ends('forced', record({ kind, issuerRole }))).toMatchObject({ changed: true });
        expect(await told()).toEqual([]);
      });

      test('an officer’s own slip, on its day; afterwards it takes a newer paper, of which nobody is told', async () => {
        const { caseRef } = await registered();
        await says(caseRef, { facts: { interimMeasure: 'yes', realRiskOfHarm: 'yes' } });
        expect(await says(caseRef, { facts: { realRiskOfHarm: 'no' } })).toMatchObject({ changed: true });
        const now = intake.clock.now();
        intake.clock.set(new Date(now.getTime() + 86_400_000).toISOString());
        expect(await says(caseRef, lifted).finally(() => intake.clock.set(now.toISOString()))).toMatchObject(graveFact('interimMeasure'));
        for (const weak of [{ basis: 'stated' }, { validFrom: dayFromNow(-1) }])
          expect(await says(caseRef, { ...lifted, evidence: [lawyers('EV-10', weak)] }, 'omar.officer')).toMatchObject(
            graveFact('interimMeasure'),
          );
        expect(await says(caseRef, { ...lifted, evidence: [lawyers('EV-10')] }, 'omar.officer')).toMatchObject({ changed: true });
        expect(await told()).toEqual([['grave-fact-dropped', 'EV-01']]);
      });

      test('what a paper took off stands again without it, as guarded as before; a slip does not', async () => {
        const { caseRef } = await registered();
        await says(caseRef, { facts: { threatsReceived: 'yes', retrafficked: 'yes' } }, 'omar.officer');
        await says(caseRef, { facts: { retrafficked: 'no' } }, 'omar.officer');
        const safe = { facts: { threatsReceived: 'no' } };
        const { evidenceIds } = await says(caseRef, { ...safe, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] });
        await withdraws(caseRef, evidenceIds[0] as string);
        expect((await viewOf(caseRef)).facts).toMatchObject({ threatsReceived: 'yes', retrafficked: 'no' });
        expect(await says(caseRef, safe)).toMatchObject(graveFact('threatsReceived'));
      });

      test.each([
        ['a value that only waits', { returnDecision: 'suspended' }, { returnDecision: 'issued' }, 'EV-10', 'suspended'],
        [
          'a transfer',
          { asylumStatus: 'pending', destinationAdmission: 'temporary-right', nationalities: ['SN'] },
          { responsibleStateTransfer: 'yes' },
          'EV-09',
          undefined,
        ],
      ])('nor does %s outlast the last paper that answered', async (_, registeredWith, facts, kind, left) => {
        const { caseRef } = await registered(baseline({ facts: baselineFacts(registeredWith) }));
        const { evidenceIds } = await says(caseRef, { facts, evidence: [lawyers(kind), lawyers(kind, { validUntil: today() })] });
        const now = intake.clock.now();
        intake.clock.set(new Date(now.getTime() + 86_400_000).toISOString());
        await withdraws(caseRef, evidenceIds[0] as string).finally(() => intake.clock.set(now.toISOString()));
        expect((await viewOf(caseRef)).facts).toMatchObject(facts);
        await withdraws(caseRef, evidenceIds[1] as string);
        expect((await viewOf(caseRef)).facts[Object.keys(facts)[0]!]).toBe(left);
      });

      test.each([
        [[0, 1], 'none'],
        [[1, 0], 'protected'],
      ])('a claim that went in two steps is back without their papers %j', async (order, between) => {
        const { caseRef } = await registered(baseline({ facts: baselineFacts({ asylumStatus: 'pending' }) }));
        const papers = [];
        for (const asylumStatus of ['protected', 'none'])
          papers.push((await says(caseRef, { facts: { asylumStatus }, evidence: [lawyers('EV-09')] })).evidenceIds[0]);
        const left = [];
        for (const at of order) {
          await withdraws(caseRef, papers[at] as string);
          left.push((await viewOf(caseRef)).facts.asylumStatus);
        }
        expect(left).toEqual([between, 'pending']);
      });

      test('what comes back with another destination is no slip of whoever chose that', async () => {
        const { caseRef } = await registered(baseline({ facts: baselineFacts({ threatsReceived: 'yes', destinationCountry: 'AL' }) }));
        const safe = { facts: { threatsReceived: 'no' } };
        await says(caseRef, { ...safe, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] });
        await says(caseRef, { facts: { destinationCountry: 'AM', destinationRegion: null } }, 'omar.officer');
        expect(await says(caseRef, safe, 'omar.officer')).toMatchObject(graveFact('threatsReceived'));
      });

      test('somebody of no known age is not called grown; once she is, her dangers come back all the same', async () => {
        const facts = { destinationCountry: 'AL', childSituation: 'unaccompanied', threatsReceived: 'yes', ageInDoubt: 'no' };
        const { caseRef } = await registered(baseline({ facts, persons: [{ role: 'principal' }] }));
        const grown = { childSituation: 'not-a-child' };
        expect(await says(caseRef, { facts: grown }, 'omar.officer')).toMatchObject(graveFact('childSituation'));
        const evidence = [
          record({ kind: 'EV-01', issuerRole: 'assessor' }),
          record({ kind: 'EV-28', issuerRole: 'officer', validUntil: dayFromNow(300) }),
        ];
        for (const body of [
          { facts: { childSituation: 'with-parent', threatsReceived: 'no' }, evidence },
          { facts: grown, persons: [{ role: 'principal', ageBand: '21-29' }] },
          { facts: { destinationCountry: 'GE' } },
        ])
          expect(await says(caseRef, body, 'sara.senior')).toMatchObject({ changed: true });
        expect((await viewOf(caseRef)).facts.threatsReceived).toBe('yes');
      });

      test('to repeat an entry, or to give it another value, does not make it one’s own', async () => {
        const facts = baselineFacts({ interimMeasure: 'yes', asylumStatus: 'pending' });
        const { caseRef } = await toldBy('rita.representative', { interimMeasure: 'yes' }, baseline({ facts }));
        expect(await says(caseRef, lifted, 'rita.representative')).toMatchObject(graveFact('interimMeasure'));
        expect(await says(caseRef, { facts: { asylumStatus: 'appeal-pending' } }, 'omar.officer')).toMatchObject({ changed: true });
        expect(await says(caseRef, { facts: { asylumStatus: 'unknown' } }, 'omar.officer')).toMatchObject(graveFact('asylumStatus'));
      });

      test('a warning that an officer wrote down for its giver, and then answers herself', async () => {
        const { caseRef } = await registered();
        await says(caseRef, { facts: { interimMeasure: 'yes' }, act: { whose: 'representative' } });
        await says(caseRef, { ...lifted, evidence: [lawyers('EV-10')] });
        expect(await told()).toEqual([['warning-unsaid', 'EV-10']]);
      });

      test('her no, told to her lawyer, for which somebody else records a yes', async () => {
        const { caseRef, persons } = await toldBy('rita.representative', { shareWithPartner: 'no' });
        await invite(caseRef, 'konrad.counsellor', 'counsellor');
        intake.clock.advance({ minutes: 1 }); // of two words at one instant the no counts
        const yes = { personRef: persons[0]?.personRef, code: 'CN-02', given: true };
        await http
          .post(`/api/returns/${caseRef}/consents`)
          .set(await as('konrad.counsellor'))
          .send(yes)
          .expect(201);
        expect(await told()).toEqual([['warning-unsaid', 'EV-30']]);
      });

      test('a finding that is answered, once and not at every renewal; one that is taken back', async () => {
        const { caseRef } = await registered(baseline({ evidence: [] }));
        const { body } = await add(caseRef, record({ outcome: 'adverse', validFrom: dayFromNow(-9) }));
        expect(await told()).toEqual([]);
        for (const days of [-2, -1])
          await add(caseRef, record({ validFrom: dayFromNow(days) })).then(({ status }) => expect(status).toBe(201));
        await http
          .post(`/api/returns/${caseRef}/evidence/${body.evidenceIds[0] as string}/retraction`)
          .set({ ...(await as('sara.senior')), 'if-match': '4' })
          .send({ reasons: 'It was filed on the wrong case.' })
          .expect(201);
        expect(await told()).toEqual([
          ['finding-answered', 'EV-17'],
          ['finding-retracted', 'EV-17'],
        ]);
        expect(new Set((await alerts()).map(({ dedupeKey }) => dedupeKey)).size).toBe(2);
      });

      test('a place of risk that is taken off, without saying which', async () => {
        const { caseRef } = await registered(baseline({ placesOfRisk: [{ place: 'AL-01' }] }));
        await says(caseRef, { placesOfRisk: [{ place: 'AL-01' }, { place: 'AL-02' }] });
        await says(caseRef, { placesOfRisk: [{ place: 'AL-02' }] });
        expect(await told()).toEqual([['place-removed']]);
      });
    });
  });
});

async function invite(caseRef: string, user: DemoUserName, role: string, path = 'access'): Promise<supertest.Response> {
  const userId = `${intake.issuer.issuers[0]!.issuer}|${user}`;
  return http
    .post(`/api/returns/${caseRef}/${path}`)
    .set(await as('olga.officer'))
    .send({ userId, role });
}

describe('a paper that is sent again', () => {
  const GHANA = { destinationCountry: 'GH', destinationRegion: 'GH-AA' };
  const papers = () => baselineEvidence(today()).map((one) => ({ ...one, document: `N/${one.kind}`, issuer: { name: 'A. Issuer' } }));
  const plan = () => papers().find(({ kind }) => kind === 'EV-22')!;
  async function filed(overrides: Record<string, unknown> = {}) {
    const path = `/api/returns/${(await registered(baseline({ evidence: papers(), ...overrides }))).caseRef}`;
    const read = async (): Promise<ReturnView> => (await http.get(path).set(await as('olga.officer'))).body;
    const send = async (body: object, part = '') => {
      const headers = { ...(await as('olga.officer')), 'if-match': `"${String((await read()).revision)}"` };
      const request = part === '' ? http.patch(path) : http.post(path + part);
      return (await request.set(headers).send(body)).body;
    };
    const plans = async () => (await read()).evidence.filter(({ kind }) => kind === 'EV-22');
    return { read, send, plans };
  }

  test('does not count for the next country, at once or a night later, and keeps no bad news out', async () => {
    const { read, send, plans } = await filed();
    const all = (news: object) => send({ facts: { ...GHANA, ...news }, evidence: papers() });
    const answers = [await all({}), await all({}), await all({ threatsReceived: 'yes' })];
    expect(answers.map(({ changed }) => changed)).toEqual([true, false, true]);
    expect([(await read()).evidence.length, await plans()]).toMatchObject([papers().length, [{ counts: false }]]);
  });

  test('is answered with its id, among those of new ones', async () => {
    const { read, send } = await filed();
    const { evidenceIds } = await send({ evidence: [{ ...plan(), document: 'second' }, plan(), { ...plan(), document: 'third' }] });
    const { evidence } = await read();
    const documents = evidenceIds.map((id: string) => evidence.find(({ evidenceId }) => evidenceId === id)?.document);
    expect(documents).toEqual(['second', 'N/EV-22', 'third']);
  });

  test('covers no later days and no child who has joined, also where it names somebody by key', async () => {
    const mother = { key: 'mother', role: 'principal', ageBand: '21-29' };
    const evidence = papers().map((one) => (one.kind === 'EV-22' ? { ...one, validUntil: undefined, persons: ['mother'] } : one));
    const { read, send } = await filed({ persons: [mother], evidence });
    const persons = [mother, { role: 'accompanying', relation: 'daughter', ageBand: '0-11' }];
    const travelWindow = baselineWindow(baselineWindow(today()).latest);
    expect(await send({ persons, travelWindow, evidence })).toMatchObject({ changed: true });
    expect((await read()).evidence).toHaveLength(evidence.length);
  });

  test('is known however its persons and its issuer are written', async () => {
    const { read, send } = await filed();
    const { personRef } = (await read()).persons[0]!;
    const { evidenceIds } = await send({ evidence: [{ ...plan(), persons: [personRef] }] });
    for (const written of [{ persons: [personRef.toUpperCase()] }, { persons: [personRef], issuer: { name: 'A. ISSUER' } }])
      expect(await send({ evidence: [{ ...plan(), ...written }] })).toMatchObject({ changed: false, evidenceIds });
  });

  test('alone with another end is refused, but not where its end follows a shorter window', async () => {
    const { send } = await filed();
    const { earliest, latest } = baselineWindow(today());
    const until = (validUntil?: string) => send({ evidence: [{ ...plan(), validUntil }] }, '/evidence');
    for (const end of [earliest, baselineWindow(latest).latest]) expect(await until(end)).toMatchObject({ errors: [{ rule: 'on-file' }] });
    await send({ travelWindow: { earliest, latest: earliest } });
    expect(await until()).toMatchObject({ changed: false });
  });

  test('alone is refused once it counts no more, until the entry that was made under a mistyped country is retracted', async () => {
    const { send, plans } = await filed();
    const again = () => send({ evidence: [plan()] }, '/evidence');
    expect(await again()).toMatchObject({ changed: false, evidenceIds: [(await plans())[0]!.evidenceId] });
    await send({ facts: GHANA });
    expect((await again()).errors).toMatchObject([{ pointer: '#/evidence', rule: 'on-file' }]);
    await send({ reasons: 'It was filed under the wrong country.' }, `/evidence/${(await plans())[0]!.evidenceId}/retraction`);
    await again();
    expect(await plans()).toMatchObject([{ counts: true }]);
  });
});

describe('an answer that a case system repeats', () => {
  async function synced(facts: Parameters<typeof baselineFacts>[0]) {
    const { caseRef } = await registered(baseline({ facts: baselineFacts(facts) }));
    const path = `/api/returns/${caseRef}`;
    const read = async (): Promise<ReturnView> => (await http.get(path).set(await as('olga.officer'))).body;
    const by =
      (claims: Record<string, unknown>) =>
      async (body: object, user: DemoUserName = 'olga.officer') => {
        const authorization = `Bearer ${await intake.issuer.forgedToken(user, { claims })}`;
        const headers = { authorization, 'idempotency-key': randomUUID(), 'if-match': `"${String((await read()).revision)}"` };
        const answer = await http.patch(path).set(headers).send(body);
        return answer.ok ? (await read()).facts : answer.body.errors;
      };
    return { caseRef, sync: by({ machine: true }), enter: by({}) };
  }

  test('is none to the threat of the afternoon, with the assessment of the morning', async () => {
    const { sync } = await synced({ threatsReceived: 'yes' });
    const paper = { kind: 'EV-01', outcome: 'favourable', basis: 'shown', issuerRole: 'assessor', validFrom: today(), document: 'A 1' };
    const whole = { facts: { assessmentStatus: 'done' }, evidence: [paper] };
    expect(await sync(whole)).toMatchObject(whole.facts);
    expect(await sync({ ...whole, happenedAgain: ['threatsReceived'] })).toMatchObject({ assessmentStatus: 'outdated' });
    expect(await sync(whole)).toMatchObject([{ rule: 'new-danger' }]);
    expect(await sync({ ...whole, evidence: [{ ...paper, document: 'A 2' }] })).toMatchObject(whole.facts);
  });

  test('is none to a new decision and keeps no bad news out, until it is named as answered anew', async () => {
    const { sync, enter } = await synced({ returnDecision: 'annulled', appealStatus: 'exhausted' });
    const facts = { returnDecision: 'enforceable', appealStatus: 'exhausted' };
    const refusal = [{ pointer: '#/facts/appealStatus', rule: 'answer-anew' }];
    await sync({ facts });
    expect(await sync({ facts })).toMatchObject(refusal);
    const warned = await sync({ facts: { ...facts, threatsReceived: 'yes' } });
    expect([warned.threatsReceived, warned.appealStatus]).toEqual(['yes', undefined]);
    await enter({ facts: { appealStatus: 'time-limit-running' } });
    expect(await sync({ facts })).toMatchObject(refusal);
    expect(await sync({ facts, answeredAnew: ['appealStatus'] })).toMatchObject(facts);
    expect(await sync({ facts })).toMatchObject(facts);
  });

  test('keeps no threat out by what was said of it', async () => {
    const { sync, enter } = await synced({ consentUnderstood: 'unknown' });
    await enter({ facts: { consentStatus: 'not-asked' } });
    const facts = { consentStatus: 'given', consentUnderstood: 'yes', threatsReceived: 'yes' };
    expect(await sync({ facts })).toMatchObject({ consentStatus: 'not-asked', threatsReceived: 'yes' });
  });

  test('is named where the rest contradicts the file without it', async () => {
    const { sync, enter } = await synced({ identificationChallenge: 'none' });
    await enter({ facts: { identificationStatus: 'refused', identificationChallenge: 'court-pending' } });
    const facts = { identificationStatus: 'not-started', identificationChallenge: 'none' };
    expect(await sync({ facts })).toContainEqual(
      expect.objectContaining({ pointer: '#/facts/identificationChallenge', rule: 'answer-anew' }),
    );
    expect(await sync({ facts, answeredAnew: ['identificationChallenge'] })).toMatchObject(facts);
  });

  test('is not the first word of a pregnancy from outside the authority, but the second', async () => {
    const facts = { pregnancy: 'early' };
    const { caseRef, sync, enter } = await synced(facts);
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    const later = baselineWindow(baselineWindow(today()).latest);
    await enter({ travelWindow: later });
    expect(await sync({ facts })).toMatchObject([{ rule: 'answer-anew' }]);
    expect(await sync({ facts }, 'konrad.counsellor')).toMatchObject(facts);
    expect(await enter({ facts: { pregnancy: 'no' } })).toMatchObject([{ rule: 'warned-of' }]);
    await enter({ travelWindow: baselineWindow(later.latest) });
    expect(await sync({ facts }, 'konrad.counsellor')).toMatchObject([{ rule: 'answer-anew' }]);
  });

  test('is none for the later days that come with it; a person’s is taken, and so is one that warns', async () => {
    const facts = { pregnancy: 'early' };
    const { sync, enter } = await synced(facts);
    const moved = await sync({ facts, travelWindow: baselineWindow(baselineWindow(today()).latest) });
    expect([moved.selfHarmRisk, moved.pregnancy]).toEqual(['no', undefined]);
    expect(await enter({ facts })).toMatchObject(facts);
    expect(await enter({ facts: { pregnancy: 'no' } })).toMatchObject({ pregnancy: 'no' });
    expect(await sync({ facts })).toMatchObject(facts);
  });
});

describe('consents and invitations', () => {
  const consent = async (caseRef: string, body: Record<string, unknown>, user: DemoUserName = 'olga.officer') =>
    http
      .post(`/api/returns/${caseRef}/consents`)
      .set(await as(user))
      .send({ ...SIGNED, ...body });
  /** After a no it takes somebody who speaks for the person. */
  const agreesAgain = async (caseRef: string, personRef: string): Promise<supertest.Response> => {
    expect((await invite(caseRef, 'konrad.counsellor', 'counsellor')).status).toBe(201);
    return consent(caseRef, { personRef, code: 'CN-01', given: true }, 'konrad.counsellor');
  };

  test('for a child a yes is the guardian’s, whoever records it; a no is anybody’s', async () => {
    const child = { facts: baselineFacts({ childSituation: 'separated' }), persons: [{ role: 'principal', ageBand: '12-15' }] };
    const { caseRef, persons } = await registered(baseline(child));
    const yes = { personRef: persons[0]!.personRef, code: 'CN-03', given: true };
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    await invite(caseRef, 'gabor.guardian', 'guardian');
    for (const [user, whose] of [
      ['olga.officer', 'person'],
      ['konrad.counsellor', undefined],
    ] as const) {
      expect((await consent(caseRef, { ...yes, whose }, user)).body.errors).toMatchObject([
        { pointer: '#/whose', rule: 'guardian-required' },
      ]);
      expect((await consent(caseRef, { ...yes, whose: 'guardian' }, user)).status).toBe(201);
    }
    expect((await consent(caseRef, { ...yes, whose: undefined }, 'gabor.guardian')).status).toBe(201);
    expect((await consent(caseRef, { ...yes, given: false })).status).toBe(201);
  });

  test('once a child has left, her own yes opens help, and nothing to the State', async () => {
    const child = { facts: baselineFacts({ childSituation: 'separated' }), persons: [{ role: 'principal', ageBand: '12-15' }] };
    const { caseRef, persons } = await registered(baseline(child));
    const yes = async (code: string) =>
      (await consent(caseRef, { personRef: persons[0]!.personRef, code, given: true, whose: 'person' })).status;
    expect(await yes('CN-02')).toBe(422);
    await http
      .post(`/api/returns/${caseRef}/departure-outside`)
      .set(await as('olga.officer'))
      .send({ by: 'person', knownThrough: 'person', account: 'Left alone.' });
    expect([await yes('CN-02'), await yes('CN-03')]).toEqual([201, 422]);
  });

  test('taken back by phone, it is a fact, a revision and AL-15 at once; given again, a further word', async () => {
    const { caseRef, persons } = await registered();
    const personRef = persons[0]!.personRef;
    await intake.forget();
    const back = await consent(caseRef, { personRef, code: 'CN-01', given: false, channel: 'phone', whose: 'person', language: 'sq' });
    expect([back.status, back.body.revision]).toEqual([201, 2]);
    expect((await intake.said('return.revised'))[0]!.body['facts']).toMatchObject({ consentStatus: 'withdrawn' });
    expect((await intake.said('attention.raised')).map(({ body }) => body['code'])).toContain('AL-15');
    intake.clock.advance({ minutes: 1 }); // of two words at one instant the no counts
    // Said alone, a new yes is on record and changes nothing: a consent counts with its paper (EV-12).
    expect((await agreesAgain(caseRef, personRef)).body.revision).toBe(2);
    expect((await consent(caseRef, { personRef, code: 'CN-07', given: true })).body.revision).toBe(2);
    const shown = await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'));
    expect(shown.body.consents.map(({ code, given }: { code: string; given: boolean }) => [code, given])).toEqual([
      ['CN-01', true],
      ['CN-07', true],
    ]);
    const acts = await rows(
      "SELECT channel FROM act JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'record-consent'",
      [caseRef],
    );
    expect(acts.map(({ channel }) => channel)).toEqual(['phone', 'account', 'account']);
  });

  test('SG-23: what was signed before a consent was taken back does not bring it back; a paper of a later day does', async () => {
    const { caseRef, persons } = await registered();
    const personRef = persons[0]!.personRef;
    const daysAgo = (days: number): string => new Date(Date.now() - days * 86_400_000).toISOString();
    const consentNow = async (): Promise<string> =>
      (await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'))).body.facts.consentStatus;
    await consent(caseRef, { personRef, code: 'CN-01', given: false, happenedAt: daysAgo(2) });
    await consent(caseRef, { personRef, code: 'CN-01', given: true, happenedAt: daysAgo(3) });
    expect(await consentNow()).toBe('withdrawn');
    const restated = await patch(caseRef, 2, { facts: { consentStatus: 'given' } });
    expect(restated.body).toMatchObject({ status: 422, errors: [{ pointer: '#/facts/consentStatus', rule: 'adverse-finding' }] });
    const paper = { kind: 'EV-12', outcome: 'favourable', basis: 'shown', issuerRole: 'person', validFrom: daysAgo(1).slice(0, 10) };
    expect((await patch(caseRef, 2, { evidence: [paper] })).body.revision).toBe(3);
    expect((await agreesAgain(caseRef, personRef)).status).toBe(201);
    expect(await consentNow()).toBe('given');
  });

  const consentPaper = (outcome: string, days: number) => ({
    ...{ kind: 'EV-12', outcome, basis: 'shown', issuerRole: 'person' },
    validFrom: new Date(intake.clock.now().getTime() + days * 86_400_000).toISOString().slice(0, 10),
  });
  const lacksConsent = async (caseRef: string) =>
    (await rows('SELECT FROM planned_return WHERE case_ref = $1 AND is_consent_missing(return_id)', [caseRef])).length === 1;

  test('SG-23: a refusal that came with the registration is answered by no earlier paper', async () => {
    const facts = baselineFacts({ consentStatus: 'refused' });
    const { caseRef } = await registered(baseline({ facts, evidence: [consentPaper('favourable', -9)] }));
    await patch(caseRef, 1, { facts: { consentStatus: 'given' } });
    expect(await lacksConsent(caseRef)).toBe(true);
  });

  test.each([
    ['an earlier consent', () => [consentPaper('favourable', -9)], 2],
    ['an earlier no that was answered', () => [consentPaper('adverse', -9), consentPaper('favourable', -5)], 3],
    ['its own paper', () => [consentPaper('adverse', 0)], 1],
  ])('SG-23: her no is one finding where it comes with %s', async (_, papers, filed) => {
    const { caseRef } = await registered();
    const { body } = await patch(caseRef, 1, { facts: { consentStatus: 'refused' }, evidence: papers() });
    expect([body.evidenceIds.length, await lacksConsent(caseRef)]).toEqual([filed, true]);
  });

  test.each([
    ['a paper', 'SG-23', () => ({ evidence: [consentPaper('adverse', 0)] })],
    ['a refusal', 'SG-23', () => ({ facts: { consentStatus: 'refused' } })],
    ['a fact', 'CN-03', () => ({ facts: { shareWithOriginAuthorities: 'no' } })],
  ])('AL-15 once where a yes is taken back by %s (%s)', async (_, reason, change) => {
    const { caseRef } = await registered(baseline({ facts: baselineFacts({ shareWithOriginAuthorities: 'yes' }) }));
    await intake.forget();
    await patch(caseRef, 1, change());
    await patch(caseRef, 2, change());
    expect(await intake.said('attention.raised')).toMatchObject([{ body: { code: 'AL-15', reasons: [reason] } }]);
  });

  test('SG-23: the no of a companion who was taken off the return says nothing about it any more', async () => {
    const principal = { role: 'principal', ageBand: '21-29' };
    const { caseRef, persons } = await registered(baseline({ persons: [principal, { role: 'accompanying', ageBand: '30-59' }] }));
    await consent(caseRef, { personRef: persons[1]!.personRef, code: 'CN-01', given: false });
    expect(await lacksConsent(caseRef)).toBe(true);
    expect((await patch(caseRef, 2, { facts: { consentStatus: 'given' } })).status).toBe(422);
    const alone = { persons: [principal], facts: { consentStatus: 'given' } };
    expect((await patch(caseRef, 2, alone, 'sara.senior')).body).toMatchObject({ revision: 3 });
    expect(await lacksConsent(caseRef)).toBe(false);
  });

  test('T-09 runs from the no that follows a yes, and neither from the next one nor where nobody ever agreed', async () => {
    const withdrawnAt = async (caseRef: string) =>
      (await rows('SELECT consent_withdrawn_at(return_id) AS at FROM planned_return WHERE case_ref = $1', [caseRef]))[0]!['at'];
    const enforced = (consentStatus: string) =>
      registered({ persons: [{ role: 'principal' }], facts: { returnBasis: 'forced', consentStatus } });
    const no = async ({ caseRef, persons }: Awaited<ReturnType<typeof registered>>): Promise<unknown> => {
      intake.clock.advance({ minutes: 1 });
      expect((await consent(caseRef, { personRef: persons[0]!.personRef, code: 'CN-01', given: false })).status).toBe(201);
      return withdrawnAt(caseRef);
    };
    const [agreed, never] = [await enforced('given'), await enforced('not-asked')];
    const first = await no(agreed);
    expect([first, await no(agreed)]).toEqual([expect.any(Date), first]);
    expect([await no(never), await no(never)]).toEqual([null, null]);
    expect((await agreesAgain(agreed.caseRef, agreed.persons[0]!.personRef)).status).toBe(201);
    expect(await no(agreed)).not.toEqual(first);
  });

  test.each([
    ['CN-02', { shareWithPartner: 'no' }],
    ['CN-03', { shareWithOriginAuthorities: 'no' }],
    ['CN-05', { monitoringChoice: 'declined' }],
  ])('%s taken back reaches the review and the partner as a fact, and whoever holds what it opened is told', async (code, fact) => {
    const { caseRef, persons } = await registered();
    const say = (given: boolean) => consent(caseRef, { personRef: persons[0]!.personRef, code, given });
    await say(true);
    await intake.forget();
    expect((await say(false)).status).toBe(201);
    expect((await intake.said('return.revised'))[0]!.body['facts']).toMatchObject(fact);
    const told = (await intake.said('attention.raised')).map(({ body }) => body);
    expect(told.filter((alert) => alert['code'] === 'AL-15')).toMatchObject([{ caseRef, reasons: [code] }]);
  });

  test('a consent of somebody else’s person, or of no code, is refused', async () => {
    const [one, other] = [await registered(), await registered()];
    expect((await consent(one.caseRef, { personRef: other.persons[0]!.personRef, code: 'CN-01', given: false })).status).toBe(404);
    expect((await consent(one.caseRef, { personRef: one.persons[0]!.personRef, code: 'CN-99', given: false })).status).toBe(422);
    expect((await consent(one.caseRef, { personRef: one.persons[0]!.personRef, code: 'CN-01', given: 'no' })).status).toBe(422);
  });

  test('whoever was let in has not come in until that account has read this case', async () => {
    const [{ caseRef }, other] = [await registered(), await registered()];
    const read = async (ref: string, user: DemoUserName) => (await http.get(`/api/returns/${ref}`).set(await as(user))).status;
    const cameIn = async (): Promise<unknown[]> => {
      const { body } = await http.get(`/api/returns/${caseRef}/access`).set(await as('olga.officer'));
      return (body.items as { role: string; hasComeIn: boolean }[]).map(({ role, hasComeIn }) => ({ [role]: hasComeIn }));
    };
    for (const ref of [caseRef, other.caseRef]) await invite(ref, 'konrad.counsellor', 'counsellor');
    await invite(caseRef, 'gabor.guardain' as DemoUserName, 'guardian');
    expect([await read(other.caseRef, 'konrad.counsellor'), await read(caseRef, 'olga.officer')]).toEqual([200, 200]);
    expect(await cameIn()).toEqual([{ counsellor: false }, { guardian: false }]);
    expect([await read(caseRef, 'konrad.counsellor'), await read(caseRef, 'gabor.guardian')]).toEqual([200, 404]);
    expect(await cameIn()).toEqual([{ counsellor: true }, { guardian: false }]);
  });

  test.each([
    ['a machine lets nobody in, and shows a counsellor out', { machine: true }, 'counsellor', [403, 200, 200]],
    ['a machine shows no lawyer out', { machine: true }, 'representative', [403, 403, 200]],
    ['a machine shows no guardian out', { machine: true }, 'guardian', [403, 403, 200]],
    ['an unattended desk lets nobody in', { auth_time: 1 }, 'guardian', [401, 200, 200]],
  ])('%s', async (_, claims, role, expected) => {
    const { caseRef } = await registered();
    await invite(caseRef, 'konrad.counsellor', role);
    const authorization = `Bearer ${await intake.issuer.forgedToken('sara.senior', { claims })}`;
    const konrad = { userId: `${intake.issuer.issuers[0]!.issuer}|konrad.counsellor`, role };
    const path = `/api/returns/${caseRef}/access`;
    const write = (to: string) => http.post(to).set({ authorization, 'idempotency-key': randomUUID() }).send(konrad);
    const answers = [await write(path), await write(`${path}/end`), await http.get(path).set({ authorization })];
    expect(answers.map(({ status }) => status)).toEqual(expected);
  });

  test('no more are let in than an alert can name, however many are asked for at once; a full role keeps nobody out of another', async () => {
    const { caseRef } = await registered();
    const letIn = (n: number, path?: string) => invite(caseRef, `invented-${n}` as DemoUserName, 'counsellor', path);
    await letIn(0);
    const answers = await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map((n) => letIn(n)));
    expect(answers.filter(({ status }) => status !== 201).map(({ body }) => body.type)).toEqual(['/problems/too-many-let-in']);
    const later = [
      await letIn(0),
      await invite(caseRef, 'gabor.guardian', 'guardian'),
      await letIn(0, 'access/end'),
      await letIn(9),
      await letIn(0),
    ];
    expect(later.map(({ status }) => status)).toEqual([201, 201, 200, 201, 409]);
    expect((await http.get(`/api/returns/${caseRef}/access`).set(await as('olga.officer'))).body).toMatchObject({
      fullRoles: ['counsellor'],
      isDraft: false,
    });
  });

  test('invited, a counsellor sees the case and records consents; uninvited again, it is not there', async () => {
    const { caseRef, persons } = await registered();
    const see = async (): Promise<number> => (await http.get(`/api/returns/${caseRef}`).set(await as('konrad.counsellor'))).status;
    expect(await see()).toBe(404);
    expect((await invite(caseRef, 'konrad.counsellor', 'counsellor')).status).toBe(201);
    expect(await see()).toBe(200);
    expect((await consent(caseRef, { personRef: persons[0]!.personRef, code: 'CN-02', given: false }, 'konrad.counsellor')).status).toBe(
      201,
    );
    const invited = await http.get(`/api/returns/${caseRef}/access`).set(await as('olga.officer'));
    expect(invited.body.items).toEqual([expect.objectContaining({ role: 'counsellor' })]);
    expect((await invite(caseRef, 'konrad.counsellor', 'counsellor', 'access/end')).status).toBe(200);
    expect(await see()).toBe(404);
    expect((await invite(caseRef, 'konrad.counsellor', 'counsellor', 'access/end')).status).toBe(404);
    expect((await invite(caseRef, 'konrad.counsellor', 'officer')).status).toBe(422);
  });
});

describe('external references', () => {
  const put = async (caseRef: string, body: Record<string, unknown>, user: DemoUserName = 'olga.officer') =>
    http
      .put(`/api/returns/${caseRef}/external-references`)
      .set(await as(user))
      .send(body);

  test('one that looks like a UUID in capitals is found as it was written', async () => {
    const reference = { system: 'files', number: '3F2504E0-4F89-41D3-9A0C-0305E82C3301' };
    const { caseRef } = await registered({ externalReferences: [reference] });
    const found = await http
      .get('/api/returns')
      .query(reference)
      .set(await as('olga.officer'));
    expect(found.body.items).toMatchObject([{ caseRef }]);
  });

  test('put once or twice, it is there once; another case’s number is refused; dropped, it is free', async () => {
    const [one, other] = [await registered(), await registered()];
    const reference = { system: 'files', number: 'PUT-1' };
    const keys = () => rows('SELECT FROM case_key JOIN planned_return USING (return_id) WHERE case_ref = $1', [one.caseRef]);
    expect(await keys()).toHaveLength(0);
    for (const expected of [200, 200]) expect((await put(one.caseRef, reference)).status).toBe(expected);
    // Nothing else was sealed: the key that the log's commitment needs is claimed all the same.
    expect(await keys()).toHaveLength(1);
    expect((await put(other.caseRef, reference)).body.type).toBe('/problems/reference-taken');
    expect((await put(one.caseRef, reference, 'oskar.officer')).status).toBe(404);
    expect((await put(one.caseRef, { system: 'files', number: 'a\u0000b' })).status).toBe(422);
    const drop = async (caseRef: string) =>
      (
        await http
          .delete(`/api/returns/${caseRef}/external-references`)
          .set(await as('olga.officer'))
          .send(reference)
      ).status;
    expect([await drop(other.caseRef), await drop(one.caseRef), await drop(one.caseRef)]).toEqual([404, 204, 404]);
    expect((await put(other.caseRef, reference)).status).toBe(200);
    const logged = await rows(
      `SELECT detail ->> 'act' AS act, detail ->> 'number' AS number FROM audit_entry WHERE subject = $1 AND detail ? 'system' ORDER BY audit_entry_id`,
      [one.caseRef],
    );
    expect(logged.map((entry) => entry['act'])).toEqual(['put-reference', 'put-reference', 'drop-reference']);
    // One number, one commitment, which does not tell it; in another case it is another.
    expect([...new Set(logged.map((entry) => entry['number']))]).toEqual([expect.stringMatching(/^[0-9a-f]{32}$/)]);
  });
});

describe('drafts', () => {
  test('a draft is sealed, says nothing, is replaced, submitted under its reference, and is gone', async () => {
    const created = await register({
      draft: true,
      facts: { stateless: 'yes', nationalities: ['AL'] },
      persons: [{ identity: { names: [{ full: 'Draftia Two' }] } }],
    });
    expect([created.status, created.body.state]).toEqual([201, 'draft']);
    const { caseRef } = created.body;
    expect(await intake.said()).toEqual([]);
    const shown = await http.get(`/api/returns/${caseRef}`).set(await as('omar.officer'));
    expect(shown.body).toMatchObject({ state: 'draft', draft: { facts: { stateless: 'yes' } } });
    expect((await http.get(`/api/returns/${caseRef}/access`).set(await as('olga.officer'))).body.isDraft).toBe(true);
    expect((await http.get(`/api/returns/${caseRef}`).set(await as('mona.monitor'))).status).toBe(404);
    // Whoever identifies victims sees the case and not who it is about; whoever opens it is on record.
    expect(JSON.stringify((await http.get(`/api/returns/${caseRef}`).set(await as('ida.identifier'))).body)).not.toContain('Draftia');
    expect(
      await rows(`SELECT actor, detail ->> 'purpose' AS purpose FROM audit_entry WHERE subject = $1 AND action = 'return.read-identity'`, [
        caseRef,
      ]),
    ).toEqual([{ actor: expect.stringContaining('omar.officer'), purpose: 'safeguard-review' }]);
    const contradictory = await http.post(`/api/returns/${caseRef}/submission`).set(await as('olga.officer'));
    expect(contradictory.status).toBe(422);
    const reference = { system: 'drafted', number: 'D-1' };
    const replaced = await http
      .put(`/api/returns/${caseRef}/draft`)
      .query({ draftVersion: shown.body.draftVersion })
      .set(await as('omar.officer'))
      .send({ ...baseline(), externalReferences: [reference] });
    expect(replaced.status).toBe(200);
    // Who read it before neither writes over that nor submits it.
    const stale = { draftVersion: shown.body.draftVersion };
    await http
      .put(`/api/returns/${caseRef}/draft`)
      .query(stale)
      .set(await as('olga.officer'))
      .send(baseline())
      .expect(412);
    await http
      .post(`/api/returns/${caseRef}/submission`)
      .query(stale)
      .set(await as('olga.officer'))
      .expect(412);
    // The number that it holds already is not another case's.
    await http
      .put(`/api/returns/${caseRef}/external-references`)
      .set(await as('olga.officer'))
      .send(reference)
      .expect(200);
    const misplaced = await http
      .post(`/api/returns/${caseRef}/submission`)
      .set(await as('olga.officer'))
      .send({ draftVersion: 1 });
    expect(misplaced.body.errors).toMatchObject([{ pointer: '#/draftVersion', rule: 'unknown-field' }]);
    const submitted = await http.post(`/api/returns/${caseRef}/submission`).set(await as('olga.officer'));
    expect([submitted.status, submitted.body]).toEqual([201, expect.objectContaining({ caseRef, revision: 1, state: 'under-review' })]);
    expect((await intake.said()).map(({ type }) => type)).toContain('return.submitted');
    expect(await rows('SELECT 1 FROM draft JOIN planned_return USING (return_id) WHERE case_ref = $1', [caseRef])).toEqual([]);
    expect((await http.post(`/api/returns/${caseRef}/submission`).set(await as('olga.officer'))).status).toBe(409);
    expect((await http.delete(`/api/returns/${caseRef}`).set(await as('olga.officer'))).status).toBe(409);
  });

  test('a draft holds no senior note: it would become that of a colleague who submits it', async () => {
    const note = { kind: 'EV-34', outcome: 'favourable', basis: 'issued', issuerRole: 'senior-officer', validFrom: today() };
    const { body } = await register({ draft: true, ...baseline({ evidence: [{ ...note, safeguards: ['SG-10'] }] }) }, 'sara.senior');
    expect(body.errors).toMatchObject([{ pointer: '#/evidence', rule: 'evidence-kind' }]);
  });

  test('a discarded draft leaves nothing, and what is malformed is no draft', async () => {
    const { body } = await register({ draft: true });
    expect((await http.delete(`/api/returns/${body.caseRef}`).set(await as('oskar.officer'))).status).toBe(404);
    expect((await http.delete(`/api/returns/${body.caseRef}`).set(await as('olga.officer'))).status).toBe(204);
    expect(await rows('SELECT 1 FROM planned_return WHERE case_ref = $1', [body.caseRef])).toEqual([]);
    expect((await register({ draft: true, facts: { nonsense: 1 } })).status).toBe(422);
    expect((await register({ draft: 'yes' })).status).toBe(422);
  });
});

describe('reading', () => {
  const positionOf = (...values: string[]): string => Buffer.from(JSON.stringify(values)).toString('base64url');

  test('the officer sees whose turn it is and no identity; the monitor sees the case under its reference', async () => {
    const { caseRef } = await registered(
      baseline({
        externalReferences: [{ system: 'files', number: 'SECRET-7' }],
        persons: [{ identity: { names: [{ full: 'Readia Two' }] }, ageBand: '21-29' }],
      }),
    );
    const officer = await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'));
    expect(officer.status).toBe(200);
    expect(officer.body).toMatchObject({
      caseRef,
      state: 'under-review',
      turn: { whose: 'system', sentence: expect.stringContaining('revision 1') },
      externalReferences: [{ system: 'files', number: 'SECRET-7' }],
      persons: [{ ageBand: '21-29' }],
    });
    expect(JSON.stringify(officer.body)).not.toContain('Readia');
    const monitor = await http.get(`/api/returns/${caseRef}`).set(await as('mona.monitor'));
    expect(monitor.status).toBe(200);
    expect(JSON.stringify(monitor.body)).not.toMatch(/Readia|SECRET-7|olga/);
  });

  test.each(['newest', 'due'])('pages by cursor, %s first: every return once', async (order) => {
    const destinationCountry = order === 'due' ? 'CY' : 'MT';
    for (let index = 0; index < 5; index += 1) await registered({ facts: { destinationCountry } });
    const seen: string[] = [];
    let cursor: string | null = null;
    do {
      const query: Record<string, string> = { order, country: destinationCountry, limit: '2', ...(cursor === null ? {} : { cursor }) };
      const page = await http
        .get('/api/returns')
        .query(query)
        .set(await as('olga.officer'));
      expect(page.status).toBe(200);
      seen.push(...page.body.items.map((item: { caseRef: string }) => item.caseRef));
      cursor = page.body.next;
    } while (cursor !== null);
    expect([seen.length, new Set(seen).size]).toEqual([5, 5]);
  });

  test('what waits for the reader comes first, then what waits for others, then the rest; each by when it falls due, every return once', async () => {
    const turns = ['physician', 'officer', 'nobody', 'senior-officer', 'officer', 'system', 'officer', 'nobody', 'senior-officer'];
    const given = { facts: { destinationCountry: 'EE' }, persons: [{ identity: { names: [{ given: 'Ordra', family: 'Turnell' }] } }] };
    const made: { caseRef: string; turnOf: string; due: number }[] = [];
    for (const [index, turnOf] of turns.entries()) {
      const { caseRef } = await registered(given);
      const due = (index * 5) % 4; // some of one day
      await rows(
        "UPDATE planned_return SET turn_of = $2, due_at = nullif($3, 0) * interval '1 day' + timestamptz '2030-01-01' WHERE case_ref = $1",
        [caseRef, turnOf, due],
      );
      made.push({ caseRef, turnOf, due: due === 0 ? Infinity : due });
    }
    const pages = async (user: DemoUserName, isSearched: boolean): Promise<{ caseRef: string; yourTurn: boolean }[]> => {
      const query = { order: 'due', country: 'EE', limit: 2 };
      const listed = [];
      for (let cursor: string | null | undefined; cursor !== null;) {
        const asked = cursor === undefined ? query : { ...query, cursor };
        const sent = isSearched
          ? http.post('/api/returns/search').send({ ...asked, q: 'Ordra Turnell', purpose: 'support' })
          : http.get('/api/returns').query(asked);
        const { body } = await sent.set(await as(user));
        listed.push(...body.items);
        cursor = body.next as string | null;
      }
      return listed;
    };
    for (const [user, role] of [
      ['olga.officer', 'officer'],
      ['sara.senior', 'senior-officer'],
      ['mona.monitor', 'monitor'],
    ] as const) {
      // Senior officers answer for cases too: what officers have to do there comes after what seniors alone may do.
      const order = [role, role === 'senior-officer' ? 'officer' : role, 'others', 'nobody'];
      const rank = (turnOf: string): number => order.indexOf(order.includes(turnOf) ? turnOf : 'others');
      // Of one day in the order of their ids, in which they were made.
      const wanted = [...made].sort((a, b) => rank(a.turnOf) - rank(b.turnOf) || (a.due === b.due ? 0 : a.due - b.due));
      for (const isSearched of role === 'monitor' ? [false] : [false, true])
        expect((await pages(user, isSearched)).map(({ caseRef }) => caseRef)).toEqual(wanted.map(({ caseRef }) => caseRef));
    }
    // Olga answers for these cases: it is not the turn of another officer, unless as her deputy.
    const yours = async (user: DemoUserName): Promise<number> => (await pages(user, false)).filter(({ yourTurn }) => yourTurn).length;
    expect([await yours('olga.officer'), await yours('omar.officer'), await yours('sara.senior')]).toEqual([3, 0, 2]);
    await rows(
      `UPDATE planned_return SET deputy = replace(responsible_officer, 'olga', 'omar'), deputy_from = $2::date - 1, deputy_until = $2
        WHERE case_ref = ANY ($1::uuid[])`,
      [made.map(({ caseRef }) => caseRef), today()],
    );
    expect([await yours('olga.officer'), await yours('omar.officer')]).toEqual([0, 3]);
    // One's own come before those of colleagues that fall due earlier: as a deputy too.
    const ofOfficers = made.filter(({ turnOf }) => turnOf === 'officer').sort((a, b) => (a.due === b.due ? 0 : a.due - b.due));
    const [soon, later, last] = ofOfficers.map(({ caseRef }) => caseRef);
    await rows('UPDATE planned_return SET deputy_from = deputy_from - 9, deputy_until = deputy_until - 9 WHERE case_ref = $1', [later]);
    for (const isSearched of [false, true]) {
      const first = async (user: DemoUserName) => (await pages(user, isSearched)).slice(0, 3).map(({ caseRef }) => caseRef);
      expect(await first('olga.officer')).toEqual([later, soon, last]);
      expect(await first('omar.officer')).toEqual([soon, last, later]);
    }
    // Where a senior officer answers for them, the officer's steps are hers too.
    await rows(
      `UPDATE planned_return SET responsible_officer = replace(responsible_officer, 'olga.officer', 'sara.senior'), deputy = NULL, deputy_from = NULL,
              deputy_until = NULL WHERE case_ref = ANY ($1::uuid[])`,
      [made.map(({ caseRef }) => caseRef)],
    );
    expect([await yours('olga.officer'), await yours('sara.senior'), await yours('selim.senior')]).toEqual([0, 5, 2]);
  });

  test('a later page begins where the one before ended by a look into the index, behind row-level security too', async () => {
    const acts = await intake.connections.open('intake_acts');
    await acts.query('SET enable_seqscan = off; SET enable_sort = off');
    const plan = await listReturns(
      { query: async (sql: string, values: unknown[]) => (await acts.query(`EXPLAIN ${sql}`, values)).rows } as unknown as Tx,
      {
        of: { organisation: 'authority-north' },
        reader: { userId: 'olga.officer', roles: ['officer'] },
        order: 'due',
        after: ['0', '2030-01-01T00:00:00.000000Z', randomUUID()],
        limit: 50,
      },
    );
    const lines = (plan as unknown as { 'QUERY PLAN': string }[]).map((row) => row['QUERY PLAN']);
    for (const index of ['own_turn', 'deputy_turn', 'worklist'])
      expect(lines.join('\n')).toMatch(new RegExp(`planned_return_${index} on planned_return p.*\\n *Index Cond: .*ROW\\(`));
  });

  test('what is narrowed is counted as it is listed, and every row says whose turn it is', async () => {
    for (const team of ['north-7', 'north-7', 'south-1']) await registered({ facts: { destinationCountry: 'IS' }, responsible: { team } });
    const counted = async (query: object): Promise<number> => {
      const { body } = await http
        .get('/api/returns/counts')
        .query(query)
        .set(await as('olga.officer'));
      expect(body.states.every(({ atLeast }: { atLeast: boolean }) => !atLeast)).toBe(true);
      return body.states.reduce((sum: number, { count }: { count: number }) => sum + count, 0);
    };
    for (const [query, count] of [
      [{ country: 'IS' }, 3],
      [{ country: 'IS', team: 'north-7' }, 2],
      [{ country: 'IS', team: 'north-7', responsible: 'somebody' }, 0],
    ] as const) {
      const listed = await http
        .get('/api/returns')
        .query(query)
        .set(await as('olga.officer'));
      expect([listed.body.items.length, await counted(query)]).toEqual([count, count]);
      expect(listed.body.items.every(({ turnOf }: { turnOf: string }) => turnOf === 'system')).toBe(true);
    }
    expect(await counted({})).toBeGreaterThan(3);
    expect((await http.get('/api/returns/counts?country=Atlantis').set(await as('olga.officer'))).status).toBe(422);
  });

  test('a row says what others did since one last looked; filters are kept by name, each for its own account', async () => {
    const { caseRef } = await registered();
    const newsFor = async (user: DemoUserName): Promise<unknown> => {
      const { body } = await http.get('/api/returns').set(await as(user));
      return (body.items as { caseRef: string; news: unknown }[]).find((row) => row.caseRef === caseRef)?.news;
    };
    const look = async (user: DemoUserName) => {
      await http.get(`/api/returns/${caseRef}`).set(await as(user));
      // Both clocks: the service's stands still otherwise, and the database's dates the stop.
      await intake.moveTo(new Date(intake.clock.now().getTime() + 1_000));
    };
    expect([await newsFor('omar.officer'), await newsFor('olga.officer')]).toEqual([null, null]);
    const given = await http
      .put(`/api/returns/${caseRef}/assignment`)
      .set({ ...(await as('olga.officer')), 'if-match': '"1"' })
      .send({ officer: `${intake.issuer.issuers[0]!.issuer}|omar.officer` });
    expect([given.status, await newsFor('omar.officer')]).toEqual([200, ['never-opened']]);
    await look('omar.officer');
    expect(await newsFor('omar.officer')).toEqual([]);
    await http
      .patch(`/api/returns/${caseRef}`)
      .set({ ...(await as('olga.officer')), 'if-match': '"1"' })
      .send({ facts: { detained: 'yes' } });
    expect(await newsFor('omar.officer')).toContain('revise');
    await look('omar.officer');
    expect(await newsFor('omar.officer')).toEqual([]);
    // So is what partners say, also where it leaves the state as it was.
    const promise = confirmationMessage(caseRef, [dayFromNow(21), dayFromNow(23)]);
    await intake.app.get(SupportService).confirmed([received(promise)]);
    expect(await newsFor('omar.officer')).toEqual(['support-confirmed']);
    await look('omar.officer');
    await intake.app.get(SupportService).ended([received(withdrawalMessage(promise))]);
    const followUp = { caseRef, version: 1, partnerId: randomUUID(), followUpId: randomUUID(), at: intake.clock.now().toISOString() };
    const found = messageOf(FollowUpRecorded, { ...followUp, month: 1, adverse: true, last: false, stopped: false });
    await intake.app.get(ArrivalService).other('follow-up', [received(found)]);
    expect(await newsFor('omar.officer')).toEqual(['arrival-follow-up', 'stop', 'support-withdrawn']);
    expect((await http.get('/api/returns?awaitsSecondSignature=true').set(await as('sara.senior'))).body.items).toEqual([]);

    const keep = async (body: object) =>
      http
        .post('/api/returns/saved-filters')
        .set(await as('omar.officer'))
        .send(body);
    const albania = await keep({ name: 'Albania', filter: { country: 'AL' } });
    expect(albania.status).toBe(201);
    expect((await keep({ name: 'Albania', filter: { country: 'AL', state: ['blocked'] } })).body.savedFilterId).toBe(
      albania.body.savedFilterId,
    );
    expect((await keep({ name: 'Bad', filter: { country: 'Atlantis' } })).status).toBe(422);
    const kept = async (user: DemoUserName) => (await http.get('/api/returns/saved-filters').set(await as(user))).body.items;
    expect(await kept('omar.officer')).toEqual([{ ...albania.body, filter: { country: 'AL', state: ['blocked'] } }]);
    expect(await kept('olga.officer')).toEqual([]);
    const drop = async (user: DemoUserName) =>
      http.delete(`/api/returns/saved-filters/${albania.body.savedFilterId as string}`).set(await as(user));
    await drop('olga.officer');
    expect(await kept('omar.officer')).toHaveLength(1);
    await drop('omar.officer');
    expect(await kept('omar.officer')).toEqual([]);
    const { body } = await http.get('/api/returns/assignees').set(await as('olga.officer'));
    expect(body.items.map(({ name }: { name: string }) => name)).toEqual(expect.arrayContaining(['Olga Officer', 'Omar Officer']));
  });

  test('found by file number, reference, two words of a name, or a document number; never by one word', async () => {
    const { caseRef } = await registered(
      baseline({
        externalReferences: [{ system: 'files', number: 'FIND/42%' }],
        persons: [
          {
            ageBand: '21-29',
            identity: { names: [{ given: 'Ánna María', family: 'Exampléska' }], numbers: [{ kind: 'passport', number: 'XQ 123-99' }] },
          },
        ],
      }),
    );
    const found = async (query: Record<string, string>, user: DemoUserName = 'olga.officer'): Promise<string[]> =>
      (
        await http
          .post('/api/returns/search')
          .send({ ...query, purpose: 'support' })
          .set(await as(user))
      ).body.items?.map((item: { caseRef: string }) => item.caseRef);
    for (const q of ['FIND/42', 'find/42%', caseRef, caseRef.slice(-8).toUpperCase(), 'exampleska anna', 'Maria Exampléska', 'xq12399'])
      expect([q, await found({ q })]).toEqual([q, [caseRef]]);
    for (const q of ['exampleska', 'FIND_42', 'anna exampleskb', '%%']) expect([q, await found({ q })]).toEqual([q, []]);
    expect(await found({ system: 'files', number: 'FIND/42%' })).toEqual([caseRef]);
    const inAddress = (q: string) => http.get('/api/returns').query({ q });
    expect((await inAddress('FIND/42').set(await as('olga.officer'))).body.items).toHaveLength(1);
    expect((await inAddress('exampleska anna').set(await as('olga.officer'))).body.items).toEqual([]); // no name belongs in an address
    expect(await found({ q: 'exampleska anna' }, 'oskar.officer')).toEqual([]);
    expect(await found({ q: 'exampleska anna' }, 'mona.monitor')).toEqual([]);
    // Of a name that very many have not all are looked at, and whoever looks for somebody is told.
    const isPartial = async (q: string): Promise<boolean> =>
      (
        await http
          .post('/api/returns/search')
          .send({ q, purpose: 'support' })
          .set(await as('olga.officer'))
      ).body.partial;
    expect(await isPartial('exampleska anna')).toBe(false);
    await rows(`INSERT INTO person_token (token, return_id, person_ref, identifying)
      SELECT t.token, t.return_id, gen_random_uuid(), false FROM person_token t JOIN planned_return p USING (return_id), generate_series(1, 250)
      WHERE p.case_ref = '${caseRef}'`);
    expect(await isPartial('exampleska anna')).toBe(true);
    await rows(`INSERT INTO external_reference (organisation, system, number, return_id)
      SELECT organisation, 'files', 'MANY/' || n, return_id FROM planned_return, generate_series(1, 501) n WHERE case_ref = '${caseRef}'`);
    expect([await isPartial('MANY/'), await isPartial('MANY/1')]).toEqual([true, false]);
  });

  test('a search says what it is for, and its entry what it showed, never what was looked for', async () => {
    const { caseRef } = await registered(
      baseline({ persons: [{ ageBand: '21-29', identity: { names: [{ full: 'Sought Canarypol' }] } }] }),
    );
    const search = async (body: object) =>
      http
        .post('/api/returns/search')
        .send(body)
        .set(await as('olga.officer'));
    expect((await search({ q: 'sought canarypol' })).status).toBe(422);
    for (const q of ['sought canarypol', 'sought nobody', caseRef]) expect((await search({ q, purpose: 'legal-claim' })).status).toBe(200);
    const purpose = 'legal-claim';
    const searched = { action: 'return.search', subject: 'authority-north' };
    const recognised = { action: 'return.read-identity', subject: caseRef, detail: { purpose, what: 'search' } };
    expect(
      await rows(
        `SELECT action, subject, detail - 'client' AS detail FROM audit_entry
          WHERE detail ->> 'purpose' = $1 AND actor LIKE '%olga.officer' ORDER BY audit_entry_id`,
        [purpose],
      ),
    ).toEqual([
      { ...searched, detail: { by: 'person', purpose, shown: [caseRef] } },
      recognised,
      { ...searched, detail: { by: 'person', purpose, shown: [] } },
      { ...searched, detail: { by: 'person', purpose, shown: [caseRef] } },
    ]);
  });

  test.each([
    [{ limit: '0' }, 422],
    [{ limit: '101' }, 422],
    [{ state: 'approved,nonsense' }, 422],
    [{ country: 'ZZ' }, 422],
    [{ cursor: 'nonsense' }, 400],
    [{ cursor: positionOf('x') }, 400],
    [{ order: 'due', cursor: positionOf('0', '2026-02-30T00:00:00.000000Z', randomUUID()) }, 400],
    [{ order: 'due', cursor: positionOf('4', '2026-02-28T00:00:00.000000Z', randomUUID()) }, 400],
    [{ order: 'due', cursor: positionOf('0', 'infinity', 'nobody') }, 400],
    [{ order: 'due', cursor: positionOf('infinity', randomUUID()) }, 400],
    [{ colour: 'blue' }, 422],
    [{ system: 'files' }, 422],
    [{ q: 'a\u0000b' }, 422],
    [{ travelFrom: '2026-02-30' }, 422],
  ])('a bad query %j is %i', async (query, status) => {
    expect(
      (
        await http
          .get('/api/returns')
          .query(query)
          .set(await as('olga.officer'))
      ).status,
    ).toBe(status);
  });

  test('an id that is none is 4xx', async () => {
    expect((await http.get('/api/returns/nonsense').set(await as('olga.officer'))).status).toBe(400);
    expect((await http.get(`/api/returns/${randomUUID()}`).set(await as('olga.officer'))).status).toBe(404);
  });
});
