import { randomUUID } from 'node:crypto';
import { FollowUpRecorded, messageOf } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { StalledLog } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { CLIENT_NETWORK_HEADER } from '@safeguard/platform';
import { baselineEvidence, baselineFacts } from '@safeguard/testing';
import { dayFromNow } from '../../../test/case-file.js';
import { as, baseline, http, intake, register, registered, rows, setUpReturns, today } from '../../../test/returns-setup.js';
import { confirmationMessage, received, withdrawalMessage } from '../../../test/running-intake.js';
import { ArrivalService } from '../../case/projections/arrival/arrival.service.js';
import { SupportService } from '../../case/projections/support/support.service.js';
import { listReturns } from '../../casework/returns/return-list.queries.js';

setUpReturns();

describe('registration', () => {
  test('registers a complete return as one revision and publishes it', async () => {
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
    const messages = await intake.sentMessages();
    expect(messages.map(({ type }) => type)).toEqual(['return.submitted', 'return.status-changed', 'attention.raised']);
    const [submitted, changed, alert] = messages.map(({ body }) => body);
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
    const outbox = JSON.stringify(messages);
    for (const secret of ['Zoë', 'Example', birthDate, 'N-1']) expect(outbox).not.toContain(secret);
  });

  test('accepts a return with no known facts', async () => {
    const { caseRef } = await registered({});
    const [row] = await rows(
      'SELECT facts, own_wish, destination_country, persons FROM return_revision JOIN planned_return USING (return_id) WHERE case_ref = $1',
      [caseRef],
    );
    expect(row).toMatchObject({ facts: { exposedGroup: 'not-disclosed' }, own_wish: false, destination_country: null });
  });

  test('stores the identity encrypted in every table', async () => {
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
    expect((await intake.sentMessages('return.submitted'))[0]!.body['excludedPlaces']).toEqual(['AL-02']);
    expect(await rows("SELECT detail FROM audit_entry WHERE action = 'return.read-identity' AND subject = $1", [caseRef])).toEqual([
      { detail: { purpose: 'safeguard-review', client: '127.0.0.0/24' } },
    ]);
  });

  test('publishes only exposedGroup, not the disclosures behind it', async () => {
    const { caseRef } = await registered(baseline({ facts: baselineFacts({ lgbti: 'yes' }) }));
    const [submitted] = await intake.sentMessages('return.submitted');
    expect(submitted!.body['facts']).toMatchObject({ exposedGroup: 'yes' });
    expect(JSON.stringify(submitted!.body)).not.toMatch(/lgbti|minorityAtRisk/);
    const [row] = await rows('SELECT facts FROM return_revision JOIN planned_return USING (return_id) WHERE case_ref = $1', [caseRef]);
    expect(JSON.stringify(row)).not.toMatch(/lgbti/);
  });

  test('raises AL-23 once when the audit log is blocked', async () => {
    const log = intake.app.get(StalledLog);
    const lock = `hashtext('return-safeguard-audit-log')`;
    await intake.outside.query(`SELECT pg_advisory_lock(${lock})`);
    await registered();
    await intake.clearMessages();
    await log.check();
    await intake.outside.query(`CREATE FUNCTION no_commit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION ''lost''; END';
      CREATE CONSTRAINT TRIGGER no_commit AFTER INSERT ON outbox INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION no_commit()`);
    await log.check();
    await intake.outside.query('DROP FUNCTION no_commit CASCADE');
    expect(await intake.sentMessages('attention.raised')).toEqual([]);
    await log.check();
    await log.check();
    await intake.outside.query(`SELECT pg_advisory_unlock(${lock})`);
    expect((await intake.sentMessages('attention.raised')).map(({ body }) => [body['code'], body['reasons']])).toEqual([
      ['AL-23', ['intake', 'audit-log']],
    ]);
  });

  test('raises AL-04 for a child and registers a mother with children as one return', async () => {
    await registered(
      baseline({
        facts: baselineFacts({ childSituation: 'unaccompanied', pregnancy: 'unknown', loneParent: 'unknown', soleCarerInHost: 'unknown' }),
        persons: [{ ageBand: '12-15' }],
      }),
    );
    expect((await intake.sentMessages('attention.raised')).map(({ body }) => body['code']).sort()).toEqual(['AL-01', 'AL-04']);
    await intake.clearMessages();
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
    const [submitted] = await intake.sentMessages('return.submitted');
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
      'a travel window that no partner can confirm',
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
  ])('rejects %s with 422, naming field and rule', async (_what, body, expected) => {
    const [before] = await rows('SELECT count(*)::int AS n FROM planned_return');
    const response = await register(body);
    expect([response.status, response.headers['content-type']]).toEqual([422, 'application/problem+json; charset=utf-8']);
    expect(response.body.errors.map(({ pointer, rule }: { pointer: string; rule: string }) => [pointer, rule])).toEqual(expected);
    expect(await rows('SELECT count(*)::int AS n FROM planned_return')).toEqual([before]);
    expect(await intake.sentMessages()).toEqual([]);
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
    ['that is a senior note filed as a document', { kind: 'EV-34', issuerRole: 'senior-officer', safeguards: ['SG-10'] }, 'evidence-basis'],
    ['a senior note that answers nothing', { kind: 'EV-34', issuerRole: 'senior-officer' }, 'evidence-safeguards'],
    ['a senior note by an officer', { kind: 'EV-34', issuerRole: 'officer', safeguards: ['SG-10'] }, 'evidence-issuerRole'],
    ['naming safeguards where none belong', { kind: 'EV-17', safeguards: ['SG-10'] }, 'evidence-safeguards'],
    ['of a kind that is none', { kind: 'EV-99' }, 'is-in'],
    ['of two ways to say its kind', { kind: 'EV-11', kinds: ['EV-27'] }, 'evidence-kind'],
  ])('rejects evidence %s', async (_what, record, rule) => {
    const evidence = [{ outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom: today(), ...record }];
    const response = await register({ evidence });
    expect(response.status).toBe(422);
    expect(response.body.errors.map((error: { rule: string }) => error.rule)).toContain(rule);
  });

  test('accepts one document for several evidence kinds', async () => {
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

  test('derives a fact from an adverse finding and rejects a contradiction', async () => {
    const adverse = { kind: 'EV-17', outcome: 'adverse', basis: 'shown', issuerRole: 'physician', validFrom: today() };
    await registered({ evidence: [adverse] });
    expect((await intake.sentMessages('return.submitted'))[0]!.body['facts']).toMatchObject({ travelFitness: 'unfit' });
    const response = await register({ facts: { travelFitness: 'fit' }, evidence: [adverse] });
    expect([response.status, response.body.errors[0]]).toEqual([
      422,
      expect.objectContaining({ pointer: '#/facts/travelFitness', rule: 'adverse-finding' }),
    ]);
  });

  test('rejects a duplicate file number within an organisation', async () => {
    await registered({ externalReferences: [{ system: 'files', number: 'T-1' }] });
    const again = await register({ externalReferences: [{ system: 'files', number: 'T-1' }] });
    expect([again.status, again.body.type]).toEqual([409, '/problems/reference-taken']);
    const elsewhere = await register({ externalReferences: [{ system: 'files', number: 'T-1' }] }, 'oskar.officer');
    expect(elsewhere.status).toBe(201);
  });

  test('replays the response for a repeated idempotency key, and rejects the key with a different body', async () => {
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
    expect(await intake.sentMessages('return.submitted')).toHaveLength(1);
  });

  test('rejects only the invalid request among concurrent registrations', async () => {
    await registered({ externalReferences: [{ system: 'crowd', number: '7' }] });
    await intake.clearMessages();
    const answers = await Promise.all(
      Array.from({ length: 40 }, async (_, index) => register({ externalReferences: [{ system: 'crowd', number: String(index) }] })),
    );
    expect(answers.filter(({ status }) => status === 201)).toHaveLength(39);
    expect(answers[7]!.body.type).toBe('/problems/reference-taken');
    const refs = (await intake.sentMessages('return.submitted')).map(({ body }) => body['caseRef']);
    expect(new Set(refs).size).toBe(39);
  });

  test('keeps the network and trace of each concurrent registration', async () => {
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
  ])('forbids registration by %s', async (_who, user, status) => {
    const headers = user !== undefined ? await as(user) : { 'idempotency-key': randomUUID() };
    expect((await http.post('/api/returns').set(headers).send({})).status).toBe(status);
  });
});

describe('malformed requests', () => {
  test.each<[string, string | Buffer, number]>([
    ['no JSON', '{"facts":', 400],
    ['broken UTF-8', Buffer.from('{"persons":[{"identity":{"names":[{"full":"Zoë"}]}}]}', 'latin1'), 400],
    ['a list', '[]', 422],
    ['a text', '"x"', 422],
    ['null', 'null', 422],
    ['ten megabytes', JSON.stringify({ facts: {}, x: 'y'.repeat(10_485_760) }), 413],
    ['a NUL', '{"persons":[{"identity":{"names":[{"full":"a\\u0000"}]}}]}', 422],
  ])('answers %s with 4xx', async (_what, body, status) => {
    const response = await http
      .post('/api/returns')
      .set({ ...(await as('olga.officer')), 'content-type': 'application/json' })
      .serialize((bytes) => bytes as unknown as string)
      .send(body as string);
    expect(response.status).toBe(status);
  });

  test('returns 415 for an unsupported media type and 400 without an idempotency key', async () => {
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

describe('external references', () => {
  const put = async (caseRef: string, body: Record<string, unknown>, user: DemoUserName = 'olga.officer') =>
    http
      .put(`/api/returns/${caseRef}/external-references`)
      .set(await as(user))
      .send(body);

  test('finds an upper-case UUID as it was written', async () => {
    const reference = { system: 'files', number: '3F2504E0-4F89-41D3-9A0C-0305E82C3301' };
    const { caseRef } = await registered({ externalReferences: [reference] });
    const found = await http
      .get('/api/returns')
      .query(reference)
      .set(await as('olga.officer'));
    expect(found.body.items).toMatchObject([{ caseRef }]);
  });

  test('stores a number once, rejects another case’s number and frees a removed one', async () => {
    const [one, other] = [await registered(), await registered()];
    const reference = { system: 'files', number: 'PUT-1' };
    const keys = () => rows('SELECT FROM case_key JOIN planned_return USING (return_id) WHERE case_ref = $1', [one.caseRef]);
    expect(await keys()).toHaveLength(0);
    for (const expected of [200, 200]) expect((await put(one.caseRef, reference)).status).toBe(expected);
    // Nothing else was encrypted, but a key is still created for the audit log's commitment.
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
    // Within a case, the same number always gives the same commitment, which does not reveal the number. The commitment differs between
    // cases.
    expect([...new Set(logged.map((entry) => entry['number']))]).toEqual([expect.stringMatching(/^[0-9a-f]{32}$/)]);
  });
});

describe('drafts', () => {
  test('encrypts, replaces and submits a draft under its reference', async () => {
    const created = await register({
      draft: true,
      facts: { stateless: 'yes', nationalities: ['AL'] },
      persons: [{ identity: { names: [{ full: 'Draftia Two' }] } }],
    });
    expect([created.status, created.body.state]).toEqual([201, 'draft']);
    const { caseRef } = created.body;
    expect(await intake.sentMessages()).toEqual([]);
    const shown = await http.get(`/api/returns/${caseRef}`).set(await as('omar.officer'));
    expect(shown.body).toMatchObject({ state: 'draft', draft: { facts: { stateless: 'yes' } } });
    expect((await http.get(`/api/returns/${caseRef}/access`).set(await as('olga.officer'))).body.isDraft).toBe(true);
    expect((await http.get(`/api/returns/${caseRef}`).set(await as('mona.monitor'))).status).toBe(404);
    // A victim identifier sees the case but not the identity. Opening the draft is logged.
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
    // A user who read an earlier version can neither overwrite nor submit the draft.
    const stale = { draftVersion: shown.body.draftVersion };
    await http
      .put(`/api/returns/${caseRef}/draft`)
      .set(await as('olga.officer'))
      .send(baseline())
      .expect(428);
    await http
      .delete(`/api/returns/${caseRef}`)
      .set(await as('olga.officer'))
      .expect(428);
    await http
      .delete(`/api/returns/${caseRef}`)
      .query(stale)
      .set(await as('olga.officer'))
      .expect(412);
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
    // A number already attached to the draft does not count as taken by another case.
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
    expect((await intake.sentMessages()).map(({ type }) => type)).toContain('return.submitted');
    expect(await rows('SELECT 1 FROM draft JOIN planned_return USING (return_id) WHERE case_ref = $1', [caseRef])).toEqual([]);
    expect((await http.post(`/api/returns/${caseRef}/submission`).set(await as('olga.officer'))).status).toBe(409);
    expect((await http.delete(`/api/returns/${caseRef}`).set(await as('olga.officer'))).status).toBe(409);
  });

  test('rejects a senior note in a draft', async () => {
    const note = { kind: 'EV-34', outcome: 'favourable', basis: 'issued', issuerRole: 'senior-officer', validFrom: today() };
    const { body } = await register({ draft: true, ...baseline({ evidence: [{ ...note, safeguards: ['SG-10'] }] }) }, 'sara.senior');
    expect(body.errors).toMatchObject([{ pointer: '#/evidence', rule: 'evidence-kind' }]);
  });

  test('a draft cannot hold its filer’s own risk assessment, so submitting it changes no assessment’s author', async () => {
    const assessment = { kind: 'EV-01', outcome: 'favourable', basis: 'issued', validFrom: today() };
    for (const [issuerRole, rule] of [
      ['assessor', 'evidence-basis'],
      ['officer', 'evidence-issuerRole'],
    ]) {
      const { body } = await register({ draft: true, ...baseline({ evidence: [{ ...assessment, issuerRole }] }) }, 'sara.senior');
      expect(body.errors).toMatchObject([{ rule }]);
    }
  });

  test('deletes a discarded draft and rejects a malformed one', async () => {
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

  test('shows the next step without the identity', async () => {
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

  test.each(['newest', 'due'])('pages by cursor, %s first, without duplicates', async (order) => {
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

  test('sorts cases by who must act next, then by due date', async () => {
    const turns = ['physician', 'officer', 'nobody', 'senior-officer', 'officer', 'system', 'officer', 'nobody', 'senior-officer'];
    const given = { facts: { destinationCountry: 'EE' }, persons: [{ identity: { names: [{ given: 'Ordra', family: 'Turnell' }] } }] };
    const made: { caseRef: string; turnOf: string; due: number }[] = [];
    for (const [index, turnOf] of turns.entries()) {
      const { caseRef } = await registered(given);
      const due = (index * 5) % 4; // some share a due date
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
      // Senior officers can be responsible for cases too. Their officer tasks come after the tasks that only seniors may do.
      const order = [role, role === 'senior-officer' ? 'officer' : role, 'others', 'nobody'];
      const rank = (turnOf: string): number => order.indexOf(order.includes(turnOf) ? turnOf : 'others');
      // Returns due on the same day are ordered by id, which is their order of creation.
      const wanted = [...made].sort((a, b) => rank(a.turnOf) - rank(b.turnOf) || (a.due === b.due ? 0 : a.due - b.due));
      for (const isSearched of role === 'monitor' ? [false] : [false, true])
        expect((await pages(user, isSearched)).map(({ caseRef }) => caseRef)).toEqual(wanted.map(({ caseRef }) => caseRef));
    }
    // Olga is responsible for these cases, so it is another officer's turn only if they are her deputy.
    const yours = async (user: DemoUserName): Promise<number> => (await pages(user, false)).filter(({ yourTurn }) => yourTurn).length;
    expect([await yours('olga.officer'), await yours('omar.officer'), await yours('sara.senior')]).toEqual([3, 0, 2]);
    await rows(
      `UPDATE planned_return SET deputy = replace(responsible_officer, 'olga', 'omar'), deputy_from = $2::date - 1, deputy_until = $2
        WHERE case_ref = ANY ($1::uuid[])`,
      [made.map(({ caseRef }) => caseRef), today()],
    );
    expect([await yours('olga.officer'), await yours('omar.officer')]).toEqual([0, 3]);
    // An officer's own cases, including those held as a deputy, come before colleagues' cases that are due earlier.
    const ofOfficers = made.filter(({ turnOf }) => turnOf === 'officer').sort((a, b) => (a.due === b.due ? 0 : a.due - b.due));
    const [soon, later, last] = ofOfficers.map(({ caseRef }) => caseRef);
    await rows('UPDATE planned_return SET deputy_from = deputy_from - 9, deputy_until = deputy_until - 9 WHERE case_ref = $1', [later]);
    for (const isSearched of [false, true]) {
      const first = async (user: DemoUserName) => (await pages(user, isSearched)).slice(0, 3).map(({ caseRef }) => caseRef);
      expect(await first('olga.officer')).toEqual([later, soon, last]);
      expect(await first('omar.officer')).toEqual([soon, last, later]);
    }
    // A senior officer who is responsible for the cases also gets the officer's steps.
    await rows(
      `UPDATE planned_return SET responsible_officer = replace(responsible_officer, 'olga.officer', 'sara.senior'), deputy = NULL, deputy_from = NULL,
              deputy_until = NULL WHERE case_ref = ANY ($1::uuid[])`,
      [made.map(({ caseRef }) => caseRef)],
    );
    expect([await yours('olga.officer'), await yours('sara.senior'), await yours('selim.senior')]).toEqual([0, 5, 2]);
  });

  test('uses the index for later pages under row-level security', async () => {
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

  test('returns the same total when counting and listing with a filter', async () => {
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

  test('shows changes since the last visit and keeps filters for each account', async () => {
    const { caseRef } = await registered();
    const newsFor = async (user: DemoUserName): Promise<unknown> => {
      const { body } = await http.get('/api/returns').set(await as(user));
      return (body.items as { caseRef: string; news: unknown }[]).find((row) => row.caseRef === caseRef)?.news;
    };
    const readCase = async (user: DemoUserName) => {
      await http.get(`/api/returns/${caseRef}`).set(await as(user));
      // Moves both clocks, because the service's clock is frozen and the database's clock dates the stop.
      await intake.moveTo(new Date(intake.clock.now().getTime() + 1_000));
    };
    expect([await newsFor('omar.officer'), await newsFor('olga.officer')]).toEqual([null, null]);
    const given = await http
      .put(`/api/returns/${caseRef}/assignment`)
      .set({ ...(await as('olga.officer')), 'if-match': '"1"' })
      .send({ officer: `${intake.issuer.issuers[0]!.issuer}|omar.officer` });
    expect([given.status, await newsFor('omar.officer')]).toEqual([200, ['never-opened']]);
    await readCase('omar.officer');
    expect(await newsFor('omar.officer')).toEqual([]);
    await http
      .patch(`/api/returns/${caseRef}`)
      .set({ ...(await as('olga.officer')), 'if-match': '"1"' })
      .send({ facts: { detained: 'yes' } });
    expect(await newsFor('omar.officer')).toContain('revise');
    await readCase('omar.officer');
    expect(await newsFor('omar.officer')).toEqual([]);
    // A partner's message also counts as news, even if it leaves the state unchanged.
    const confirmation = confirmationMessage(caseRef, [dayFromNow(21), dayFromNow(23)]);
    await intake.app.get(SupportService).confirmed([received(confirmation)]);
    expect(await newsFor('omar.officer')).toEqual(['support-confirmed']);
    await readCase('omar.officer');
    await intake.app.get(SupportService).ended([received(withdrawalMessage(confirmation))]);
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

  test('searches by file number, reference, two names or document number', async () => {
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
    const { caseNumber } = (await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'))).body;
    expect(caseNumber).toMatch(/^R-\d{4}-\d{4}-\d{4}$/);
    for (const q of [caseNumber, caseNumber.slice(2).replaceAll('-', ' ')]) expect([q, await found({ q })]).toEqual([q, [caseRef]]);
    expect(await found({ q: caseNumber }, 'oskar.officer')).toEqual([]);
    for (const q of ['exampleska', 'FIND_42', 'anna exampleskb', '%%']) expect([q, await found({ q })]).toEqual([q, []]);
    expect(await found({ system: 'files', number: 'FIND/42%' })).toEqual([caseRef]);
    const inAddress = (q: string) => http.get('/api/returns').query({ q });
    expect((await inAddress('FIND/42').set(await as('olga.officer'))).body.items).toHaveLength(1);
    expect((await inAddress('exampleska anna').set(await as('olga.officer'))).body.items).toEqual([]); // names must not appear in a URL
    expect(await found({ q: 'exampleska anna' }, 'oskar.officer')).toEqual([]);
    expect(await found({ q: 'exampleska anna' }, 'mona.monitor')).toEqual([]);
    // A search with very many matches checks only some of them, and reports that the result is partial.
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

  test('audits a search’s purpose and results but not its terms', async () => {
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
  ])('answers the bad query %j with %i', async (query, status) => {
    expect(
      (
        await http
          .get('/api/returns')
          .query(query)
          .set(await as('olga.officer'))
      ).status,
    ).toBe(status);
  });

  test('returns 4xx for an invalid id', async () => {
    expect((await http.get('/api/returns/nonsense').set(await as('olga.officer'))).status).toBe(400);
    expect((await http.get(`/api/returns/${randomUUID()}`).set(await as('olga.officer'))).status).toBe(404);
  });
});
