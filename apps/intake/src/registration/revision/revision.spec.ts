import { randomUUID } from 'node:crypto';
import type { FactsOnRecord } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { baselineEvidence, baselineFacts, baselineWindow, SIGNED, testNow } from '@safeguard/testing';
import supertest from 'supertest';
import { dayFromNow } from '../../../test/case-file.js';
import { as, baseline, http, intake, invite, patch, register, registered, rows, setUpReturns, today } from '../../../test/returns-setup.js';

setUpReturns();

describe('revision', () => {
  test('merges facts and publishes each change as a revision', async () => {
    const { caseRef } = await registered();
    await intake.clearMessages();
    const response = await patch(caseRef, 1, { facts: { detained: 'yes', incomePlan: null, safeHousing: 'unknown' } });
    expect([response.status, response.body]).toEqual([200, expect.objectContaining({ revision: 2, changed: true })]);
    const messages = await intake.sentMessages();
    expect(messages.map(({ type }) => type)).toContain('return.revised');
    const facts = messages.find(({ type }) => type === 'return.revised')!.body['facts'] as Record<string, unknown>;
    expect([facts['detained'], facts['incomePlan'], facts['safeHousing'], facts['travelFitness']]).toEqual([
      'yes',
      undefined,
      undefined,
      'fit',
    ]);
    const [act] = await rows("SELECT payload FROM act JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'revise'", [
      caseRef,
    ]);
    expect(act).toEqual({
      payload: { revision: 2, changed: ['coercionSigns', 'detained', 'incomePlan', 'safeHousing'], outdated: ['coercionSigns'] },
    });
  });

  test('returns 412, 428 or 400 for a stale, missing or invalid If-Match', async () => {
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

  test('accepts one of two concurrent revisions', async () => {
    const { caseRef } = await registered();
    const answers = await Promise.all([
      patch(caseRef, 1, { facts: { detained: 'yes' } }),
      patch(caseRef, 1, { facts: { entryBan: 'yes' } }),
    ]);
    expect(answers.map(({ status }) => status).sort()).toEqual([200, 412]);
  });

  test('creates no revision when nothing changes', async () => {
    const { caseRef } = await registered();
    await intake.clearMessages();
    const response = await patch(caseRef, 1, { facts: { detained: 'no' }, travelWindow: baselineWindow(today()) });
    expect([response.status, response.body.revision, response.body.changed]).toEqual([200, 1, false]);
    expect(await intake.sentMessages('return.revised')).toEqual([]);
  });

  test('records an explicit unknown without a new review', async () => {
    const { caseRef } = await registered({ facts: { detained: 'no' } });
    await intake.clearMessages();
    const read = async (user: DemoUserName) => (await http.get(`/api/returns/${caseRef}`).set(await as(user))).body;
    const before = await read('olga.officer');
    const asked = await patch(caseRef, 1, { asked: ['threatsReceived'] });
    expect([asked.status, asked.body.revision, asked.body.changed]).toEqual([200, 1, false]);
    expect(await intake.sentMessages('return.revised')).toEqual([]);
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

    // Clearing a fact that had a value also resets it to not asked.
    for (const [revision, threatsReceived] of [[1, 'yes'] as const, [2, null] as const]) {
      intake.clock.set(new Date(intake.clock.now().getTime() + 1_000));
      expect((await patch(caseRef, revision, { facts: { threatsReceived } })).status).toBe(200);
      expect((await read('olga.officer')).asked).toEqual([]);
    }
  });

  describe('a travel plan', () => {
    const isPlanned = async (caseRef: string, revision: number, change: object): Promise<boolean> => {
      await intake.clearMessages();
      const response = await patch(caseRef, revision, { ...change });
      expect([response.status, response.body.errors]).toEqual([200, undefined]);
      const evidence = (await intake.sentMessages('return.revised'))[0]!.body['evidence'] as { kind: string }[];
      return evidence.some(({ kind }) => kind === 'EV-22');
    };

    test('counts only for the travel dates that it was made for', async () => {
      const { caseRef } = await registered();
      const window = baselineWindow(today());
      expect(await isPlanned(caseRef, 1, { travelWindow: baselineWindow(dayFromNow(-7)) })).toBe(false);
      expect(await isPlanned(caseRef, 2, { travelWindow: { ...window, earliest: window.latest } })).toBe(true);
    });

    test('a travel plan made without travel dates applies to the first dates entered', async () => {
      const { caseRef } = await registered(baseline({ travelWindow: null }));
      expect(await isPlanned(caseRef, 1, { travelWindow: baselineWindow(today()) })).toBe(true);
      const plan = baselineEvidence(today()).find(({ kind }) => kind === 'EV-22');
      expect(await isPlanned(caseRef, 2, { evidence: [{ ...plan, validFrom: today() }] })).toBe(true);
    });
  });

  test('evidence counts only for the place that it was made for', async () => {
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
      await intake.clearMessages();
      const response = await patch(caseRef, revision, { facts: { ...home, ...facts } });
      expect([response.status, response.body.errors]).toEqual([200, undefined]);
      const evidence = (await intake.sentMessages('return.revised'))[0]!.body['evidence'] as { kind: string }[];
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

  test('adds services and never removes required ones', async () => {
    const { caseRef } = await registered(baseline({ addedServices: ['SV-18'] }));
    expect((await patch(caseRef, 1, { addedServices: ['SV-18', 'SV-22'] })).status).toBe(200);
    const fewer = await patch(caseRef, 2, { addedServices: ['SV-22'] });
    expect([fewer.status, fewer.body.errors]).toEqual([422, [expect.objectContaining({ pointer: '#/addedServices', rule: 'only-adds' })]]);
  });

  test.each([
    ['SV-12', 'no-child'],
    ['SV-15', 'choice-of-the-person'],
    ['SV-25', 'choice-of-the-person'],
  ])('rejects %s for an adult travelling alone (%s)', async (service, rule) => {
    const added = { addedServices: ['SV-18', service] };
    const { caseRef } = await registered();
    for (const { status, body } of [await register(baseline(added)), await patch(caseRef, 1, added)])
      expect([status, body.errors]).toMatchObject([422, [{ pointer: '#/addedServices/1', rule }]]);
  });

  test('removes a child service only once no child travels', async () => {
    const { caseRef } = await registered(baseline({ companionsKnown: false, addedServices: ['SV-13'] }));
    expect((await patch(caseRef, 1, { addedServices: [] })).status).toBe(422);
    expect((await patch(caseRef, 1, { addedServices: [], persons: [{ role: 'principal' }], companionsKnown: true })).status).toBe(200);
  });

  describe('family tracing (SV-15)', () => {
    const ACCEPTED = { choice: 'accepted', document: 'Form 7 of the file' };
    const DECLINED = { choice: 'declined-after-counselling', document: 'Form 8 of the file' };
    const act = async (caseRef: string, path: string, body: object, user: DemoUserName = 'olga.officer') => {
      const [{ revision } = {}] = await rows('SELECT revision FROM planned_return WHERE case_ref = $1', [caseRef]);
      return http
        .post(`/api/returns/${caseRef}/${path}`)
        .set({ ...(await as(user)), 'if-match': `"${String(revision)}"` })
        .send(body);
    };
    const chooses = (caseRef: string, choiceBody: object, user?: DemoUserName) =>
      act(caseRef, 'service-choices', { service: 'SV-15', ...choiceBody }, user);
    const retracts = (caseRef: string, { body }: supertest.Response) =>
      act(caseRef, 'retraction', { actId: body.actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' });
    const publishedServices = async () => (await intake.sentMessages('return.revised')).map(({ body }) => body['addedServices']);

    test('requires signed consent and ends when the consent is withdrawn', async () => {
      const { caseRef } = await registered(baseline({ addedServices: ['SV-18'] }));
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      expect((await chooses(caseRef, { choice: 'accepted' })).body.errors).toMatchObject([{ rule: 'document-required' }]);
      expect((await chooses(caseRef, ACCEPTED)).body).toMatchObject({ revision: 2 });
      expect((await patch(caseRef, 2, { addedServices: ['SV-18'] })).body.errors).toMatchObject([{ rule: 'only-adds' }]);
      expect((await chooses(caseRef, { choice: 'undecided' }, 'konrad.counsellor')).body).toMatchObject({ revision: 3 });
      expect(await publishedServices()).toEqual([['SV-18', 'SV-15'], ['SV-18']]);
    });

    test('ignores consent older than a retracted refusal', async () => {
      const { caseRef } = await registered();
      const happenedAt = new Date(intake.clock.now().getTime() - 1_000).toISOString();
      const refusal = await chooses(caseRef, DECLINED);
      expect((await chooses(caseRef, { ...ACCEPTED, happenedAt }, 'sara.senior')).body).toMatchObject({ revision: 1 });
      expect((await retracts(caseRef, refusal)).body).toMatchObject({ revision: 1 });
    });

    test('ends when a refusal is recorded after the consent, even if the refusal is backdated', async () => {
      const { caseRef } = await registered();
      await chooses(caseRef, ACCEPTED);
      await chooses(caseRef, { ...DECLINED, happenedAt: new Date(intake.clock.now().getTime() - 60_000).toISOString() });
      expect(await publishedServices()).toEqual([['SV-15'], []]);
    });

    const OVERRULES = { status: 409, type: '/problems/word-of-the-person' };

    test('after a refusal recorded by a counsellor, only a user who represents the person can resume tracing', async () => {
      const { caseRef } = await registered();
      await invite(caseRef, 'konrad.counsellor', 'counsellor');
      await chooses(caseRef, DECLINED, 'konrad.counsellor');
      for (const user of ['olga.officer', 'sara.senior'] as const)
        expect((await chooses(caseRef, ACCEPTED, user)).body).toMatchObject(OVERRULES);
      expect((await chooses(caseRef, ACCEPTED, 'konrad.counsellor')).body).toMatchObject({ revision: 2 });
      const alerts = (await intake.sentMessages('attention.raised')).filter(({ body }) => body['code'] === 'AL-35');
      expect(alerts).toMatchObject([{ body: { caseRef, reasons: ['SV-15'] } }]);
    });

    test.each([
      ['olga.officer', 'olga.officer', OVERRULES],
      ['sara.senior', 'sara.senior', OVERRULES],
      ['olga.officer', 'sara.senior', { revision: 2 }],
    ] as const)('without a representative, after a retracted refusal to %s and consent to %s: %j', async (first, second, answer) => {
      const { caseRef } = await registered();
      expect((await retracts(caseRef, await chooses(caseRef, DECLINED, first))).status).toBe(200);
      expect((await chooses(caseRef, ACCEPTED, second)).body).toMatchObject(answer);
    });

    test('ends on a refusal, and the published revision still lists the related cases', async () => {
      const sister = await registered(baseline({ party: { kind: 'family' } }));
      const [party] = await rows('SELECT party_id AS "partyId" FROM planned_return WHERE case_ref = $1', [sister.caseRef]);
      const { caseRef } = await registered(baseline({ party }));
      await chooses(caseRef, ACCEPTED);
      await chooses(caseRef, DECLINED);
      expect((await intake.sentMessages('return.revised')).at(-1)?.body).toMatchObject({ addedServices: [], related: [sister.caseRef] });
    });

    test('ends when the consent is retracted', async () => {
      const { caseRef } = await registered();
      await retracts(caseRef, await chooses(caseRef, ACCEPTED));
      expect(await publishedServices()).toEqual([['SV-15'], []]);
    });

    test('does not carry over to a new principal who replaces the consenting person', async () => {
      const named = (given: string, family: string) => ({
        persons: [{ role: 'principal', ageBand: '21-29', identity: { names: [{ given, family }] } }],
      });
      const { caseRef } = await registered(baseline(named('Wanda', 'Traced')));
      await chooses(caseRef, ACCEPTED);
      expect((await patch(caseRef, 2, named('Ifeoma', 'Unasked'), 'sara.senior')).body).toMatchObject({ revision: 3 });
      expect(await publishedServices()).toEqual([['SV-15'], []]);
    });
  });

  test('treats the first entry of a name, or a changed fact, as non-additive', async () => {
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

  test('carries no approval over to another identity', async () => {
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

  test('keeps safe-contact notes and doubts when an identity is resent', async () => {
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

  test('rejects a correction that would change the person', async () => {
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

  test('lets only a senior officer replace the principal, without the old evidence', async () => {
    const identity = { names: [{ full: 'Olena Invented' }], birthDate: '1999-01-01' };
    const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', identity }] }));
    const other = { persons: [{ role: 'principal', identity: { names: [{ full: 'Quite Another' }], birthDate: '1985-05-05' } }] };
    expect((await patch(caseRef, 1, other)).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
    await intake.clearMessages();
    const replaced = await patch(caseRef, 1, other, 'sara.senior');
    expect([replaced.status, replaced.body.persons]).toEqual([200, [{ role: 'principal', personRef: expect.any(String) }]]);
    expect(replaced.body.persons[0].personRef).not.toBe(persons[0]!.personRef);
    expect((await intake.sentMessages('return.revised'))[0]!.body['evidence']).toEqual([]);
    const { body } = await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'));
    expect([body.evidence, body.persons.length]).toEqual([[], 1]);
    expect((await patch(caseRef, 2, { facts: { yearsAway: 9 } })).status).toBe(200);
  });

  test.each(['official', 'known-as'])('rejects a change of person in small steps: %s', async (kind) => {
    const called = (full: string) => ({
      persons: [{ role: 'principal', identity: { names: [{ kind, full }], birthDate: '1999-01-01' } }],
    });
    const { caseRef } = await registered(baseline(called('Lina Haddad')));
    expect((await patch(caseRef, 1, called('Li Na Haddad'))).status).toBe(200);
    expect((await patch(caseRef, 2, called('Haddad Li Na'))).status).toBe(200);
    // "Na Li" is only one more small correction away from "Nila", a different name.
    expect((await patch(caseRef, 3, called('Na Li Haddad'))).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
    expect((await patch(caseRef, 3, called('Leena Haddad'))).status).toBe(200);
  });

  test.each([
    ['Alina', 'AB 1234'],
    ['Olena', 'CD 5678'],
  ])('rejects a change of person through a similar name and a new passport: %s, %s', async (between, passport) => {
    const as = (given: string, number: string, birthPlace = 'Town') => {
      const documents = [{ kind: 'passport', number }];
      const identity = { names: [{ given, family: 'Stepwise' }], birthDate: '1999-01-01', birthPlace, documents };
      return { persons: [{ role: 'principal', identity }] };
    };
    const { caseRef, persons } = await registered(baseline(as('Olena', 'AB 1234')));
    // Sent twice to show that a correction that removes nothing keeps the earlier values.
    for (const revision of [1, 2]) expect((await patch(caseRef, revision, as(between, passport, `Town ${revision}`))).status).toBe(200);
    expect((await patch(caseRef, 3, as('Alina', 'CD 5678'))).body).toMatchObject({ status: 403, type: '/problems/senior-required' });
    // If a senior officer confirms it, the person keeps their evidence, and officers can go on editing the case.
    expect((await patch(caseRef, 3, as('Alina', 'CD 5678'), 'sara.senior')).body).toMatchObject({ revision: 4, persons });
    expect((await patch(caseRef, 4, as('Alina', 'CD 5678', 'Village'))).status).toBe(200);
  });

  test('lets only a senior officer remove a person', async () => {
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

  test('forbids an officer to make a child an adult', async () => {
    const child = { role: 'accompanying', relation: 'child', ageBand: '16-17' };
    const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', ageBand: '30-59' }, child] }));
    const { ageBand: _, ...same } = { ...child, personRef: persons[1]?.personRef };
    const patchAge = (age: object) => patch(caseRef, 1, { persons: [{ role: 'principal' }, { ...same, ...age }] });
    for (const age of [{ ageBand: '21-29' }, { identity: { birthDate: '1999-01-01' } }])
      expect((await patchAge(age)).body.type).toBe('/problems/senior-required');
    expect((await patchAge({ ageBand: '12-15' })).status).toBe(200);
    const doubted = await registered();
    expect((await patch(doubted.caseRef, 1, { facts: { ageInDoubt: 'yes', childSituation: 'unaccompanied' } })).status).toBe(200);
    const dispelled = await patch(doubted.caseRef, 2, { facts: { ageInDoubt: 'no', childSituation: 'not-a-child' } });
    expect(dispelled.body.type).toBe('/problems/senior-required');
  });

  test('lets an officer remove a parent relation but not add one', async () => {
    const relabelled = async (relations: readonly (string | undefined)[], place: 0 | 1, relation: string, bands = ['0-11', '30-59']) => {
      const companions = bands.map((band, index) => ({ role: 'accompanying', relation: relations[index], ageBand: band }));
      const { caseRef, persons } = await registered(baseline({ persons: [{ role: 'principal', ageBand: '21-29' }, ...companions] }));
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
    // This applies among adults too, because the next change may record one of them as a child.
    expect(await relabelled(['sibling', 'carer'], 1, 'parent', ['18-20', '30-59'])).toBe(403);
    expect(await relabelled(['niece', 'friend'], 1, 'carer', ['18-20', '30-59'])).toBe(403);
    expect(await relabelled(['niece', 'friend'], 0, 'daughter', ['18-20', '30-59'])).toBe(403);
    expect(await relabelled(['sibling', 'carer'], 1, 'mother', ['0-11', 'unknown'])).toBe(403);
  });

  test('forbids an officer to give a child principal a carer', async () => {
    const both = [
      { role: 'principal', ageBand: '16-17' },
      { role: 'accompanying', relation: 'spouse', ageBand: '30-59' },
    ];
    const { caseRef, persons } = await registered(baseline({ facts: baselineFacts({ childSituation: 'with-parent' }), persons: both }));
    const calls = async (relation: string) =>
      (await patch(caseRef, 1, { persons: [both[0], { ...both[1], personRef: persons[1]?.personRef, relation }] })).status;
    expect([await calls('parent'), await calls('carer'), await calls('other')]).toEqual([403, 403, 200]);
  });

  test('accepts a birth date that disproves a parent, and blocks the return', async () => {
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

  test('rejects an unknown fact name, even if truncated mid-character', async () => {
    const { caseRef } = await registered();
    expect((await patch(caseRef, 1, { facts: { [`${'a'.repeat(79)}😀`]: null } })).status).toBe(422);
  });

  test('rejects a fact update that would override refused consent', async () => {
    const { caseRef, persons } = await registered();
    const refusal = { personRef: persons[0]?.personRef, code: 'CN-02', given: false };
    expect(
      (
        await http
          .post(`/api/returns/${caseRef}/consents`)
          .set(await as('olga.officer'))
          .send(refusal)
      ).status,
    ).toBe(201);
    expect((await patch(caseRef, 2, { facts: { shareWithPartner: 'yes' } })).body.type).toBe('/problems/word-of-the-person');
  });

  test('raises a separate alert for each withdrawal and disclosure', async () => {
    const { caseRef } = await registered();
    await intake.clearMessages();
    const facts = { consentStatus: 'withdrawn', disclosureToOrigin: 'without-consent' };
    const meanwhile = { consentStatus: 'unknown', disclosureToOrigin: 'unknown' };
    for (const [index, each] of [facts, meanwhile, facts].entries()) {
      expect((await patch(caseRef, index + 1, { facts: each })).status).toBe(200);
      await intake.moveTo(new Date(intake.clock.now().getTime() + 1_000));
    }
    expect(new Set((await intake.sentMessages('attention.raised')).map(({ body }) => body['dedupeKey'])).size).toBe(4);
  });

  test('raises AL-15 on withdrawn consent and AL-14 on disclosure without consent', async () => {
    const { caseRef } = await registered();
    await intake.clearMessages();
    await patch(caseRef, 1, {
      facts: { consentStatus: 'withdrawn', disclosureToOrigin: 'without-consent' },
      act: { channel: 'phone', whose: 'person' },
    });
    expect((await intake.sentMessages('attention.raised')).map(({ body }) => body['code'])).toEqual(['AL-15', 'AL-14']);
    const [act] = await rows(
      "SELECT channel, whose FROM act JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'revise'",
      [caseRef],
    );
    expect(act).toEqual({ channel: 'phone', whose: 'person' });
  });

  test('does not let post-dated evidence supersede an adverse finding that was filed later', async () => {
    const assessment = { kind: 'EV-01', issuerRole: 'assessor', basis: 'shown' };
    const ahead = { ...assessment, outcome: 'favourable', validFrom: dayFromNow(1) };
    const { caseRef } = await registered(baseline());
    expect((await patch(caseRef, 1, { evidence: [ahead] })).status).toBe(200);
    expect((await patch(caseRef, 2, { evidence: [{ ...assessment, outcome: 'adverse', validFrom: today() }] })).status).toBe(200);
    expect((await patch(caseRef, 3, { facts: { otherDebts: 'yes' } })).status).toBe(200);
    const revisions = (await intake.sentMessages())
      .filter(({ type }) => type === 'return.revised')
      .map(({ body }) => body as unknown as FactsOnRecord);
    expect(revisions.map(({ evidence }) => evidence.some(({ validFrom }) => validFrom === ahead.validFrom))).toEqual([true, false, false]);
  });

  test('keeps a repeated place of risk and removes an omitted one', async () => {
    const { caseRef } = await registered(baseline({ placesOfRisk: [{ place: 'AL-02', reason: 'His brother' }, { place: 'AL-03' }] }));
    expect((await patch(caseRef, 1, { placesOfRisk: [{ place: 'AL-02' }, { place: 'AL-11', reason: 'His bar' }] })).status).toBe(200);
    const brother = { place: 'AL-02', reason: 'His brother' };
    expect((await identityOf(caseRef)).placesOfRisk).toEqual([brother, { place: 'AL-11', reason: 'His bar' }]);
    const placesOfRisk = [brother, { place: 'AL-11', reason: 'He is released and lives there' }];
    expect((await patch(caseRef, 2, { placesOfRisk })).body.changed).toBe(true);
    expect((await identityOf(caseRef)).placesOfRisk).toEqual(placesOfRisk);
    expect((await patch(caseRef, 3, { placesOfRisk })).body.changed).toBe(false);
  });

  test('does not treat entering an identity as confirmation that no child accompanies the person', async () => {
    const persons = [{ role: 'principal', identity: { names: [{ full: 'Somebody' }] } }];
    await intake.clearMessages();
    const { caseRef } = await registered(baseline({ persons, companionsKnown: false }));
    const spouse = [...persons, { role: 'accompanying', relation: 'spouse', ageBand: '30-59' }];
    const doubted = await patch(caseRef, 1, { persons: spouse, companionsKnown: false });
    expect(doubted.body.errors).toEqual([expect.objectContaining({ pointer: '#/companionsKnown', rule: 'companions' })]);
    await patch(caseRef, 1, { persons: [{ role: 'principal', identity: { contact: { phones: ['+1 555 0100'] } } }] });
    await patch(caseRef, 2, { persons: [{ role: 'principal' }], companionsKnown: true });
    const messages = [...(await intake.sentMessages('return.submitted')), ...(await intake.sentMessages('return.revised'))];
    expect(messages.map(({ body }) => (body['facts'] as Record<string, unknown>)['dependentChildren'])).toEqual([
      undefined,
      undefined,
      'no',
    ]);
  });

  test('uses the least favourable values when a child joins', async () => {
    const { caseRef, persons } = await registered();
    await intake.clearMessages();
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
    const facts = (await intake.sentMessages('return.revised'))[0]!.body['facts'] as Record<string, unknown>;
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
  ])('rejects %s', async (_what, body, rule) => {
    const { caseRef } = await registered();
    const response = await patch(caseRef, 1, body);
    expect([response.status, response.body.errors?.[0]?.rule]).toEqual([422, rule]);
  });

  test('hides another authority’s case', async () => {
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

describe('consents and invitations', () => {
  const consent = async (caseRef: string, body: Record<string, unknown>, user: DemoUserName = 'olga.officer') =>
    http
      .post(`/api/returns/${caseRef}/consents`)
      .set(await as(user))
      .send({ ...SIGNED, ...body });
  /** After a refusal, new consent must be recorded by a user who represents the person. */
  const agreesAgain = async (caseRef: string, personRef: string): Promise<supertest.Response> => {
    expect((await invite(caseRef, 'konrad.counsellor', 'counsellor')).status).toBe(201);
    return consent(caseRef, { personRef, code: 'CN-01', given: true }, 'konrad.counsellor');
  };

  test('only the guardian can record a child’s consent, but anybody can record a refusal', async () => {
    const child = {
      facts: baselineFacts({ childSituation: 'separated', shareWithOriginAuthorities: undefined }),
      persons: [{ role: 'principal', ageBand: '12-15' }],
    };
    const { caseRef, persons } = await registered(baseline(child));
    const grant = { personRef: persons[0]!.personRef, code: 'CN-03', given: true };
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    await invite(caseRef, 'gabor.guardian', 'guardian');
    for (const [user, whose] of [
      ['olga.officer', 'person'],
      ['konrad.counsellor', undefined],
    ] as const) {
      expect((await consent(caseRef, { ...grant, whose }, user)).body.errors).toMatchObject([
        { pointer: '#/whose', rule: 'guardian-required' },
      ]);
      expect((await consent(caseRef, { ...grant, whose: 'guardian' }, user)).status).toBe(201);
    }
    expect((await consent(caseRef, { ...grant, whose: undefined }, 'gabor.guardian')).status).toBe(201);
    expect((await consent(caseRef, { ...grant, given: false })).status).toBe(201);
  });

  test('after departure, a child’s own consent permits support but not disclosure to the State', async () => {
    const child = { facts: baselineFacts({ childSituation: 'separated' }), persons: [{ role: 'principal', ageBand: '12-15' }] };
    const { caseRef, persons } = await registered(baseline(child));
    const grant = async (code: string) =>
      (await consent(caseRef, { personRef: persons[0]!.personRef, code, given: true, whose: 'person' })).status;
    expect(await grant('CN-02')).toBe(422);
    await http
      .post(`/api/returns/${caseRef}/departure-outside`)
      .set(await as('olga.officer'))
      .send({ by: 'person', knownThrough: 'person', account: 'Left alone.' });
    expect([await grant('CN-02'), await grant('CN-03')]).toEqual([201, 422]);
  });

  test('turns a withdrawal by phone into a revision and AL-15', async () => {
    const { caseRef, persons } = await registered();
    const personRef = persons[0]!.personRef;
    await intake.clearMessages();
    const back = await consent(caseRef, { personRef, code: 'CN-01', given: false, channel: 'phone', whose: 'person', language: 'sq' });
    expect([back.status, back.body.revision]).toEqual([201, 2]);
    expect((await intake.sentMessages('return.revised'))[0]!.body['facts']).toMatchObject({ consentStatus: 'withdrawn' });
    expect((await intake.sentMessages('attention.raised')).map(({ body }) => body['code'])).toContain('AL-15');
    intake.clock.advance({ minutes: 1 }); // If consent and refusal have the same timestamp, the refusal wins.
    // A new consent is recorded but changes no fact on its own, because it counts only with its evidence (EV-12).
    expect((await agreesAgain(caseRef, personRef)).body.revision).toBe(2);
    expect((await consent(caseRef, { personRef, code: 'CN-07', given: true })).body.revision).toBe(2);
    const shown = await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'));
    expect(shown.body.consents.map(({ code, given }: { code: string; given: boolean }) => [code, given])).toEqual([
      ['CN-01', true],
      ['CN-03', false],
      ['CN-07', true],
    ]);
    const acts = await rows(
      "SELECT channel FROM act JOIN planned_return USING (return_id) WHERE case_ref = $1 AND kind = 'record-consent'",
      [caseRef],
    );
    expect(acts.map(({ channel }) => channel)).toEqual(['phone', 'account', 'account']);
  });

  test('SG-23: only evidence signed after a withdrawal restores consent', async () => {
    const { caseRef, persons } = await registered();
    const personRef = persons[0]!.personRef;
    const daysAgo = (days: number): string => testNow(-days * 86_400_000).toISOString();
    const consentNow = async (): Promise<string> =>
      (await http.get(`/api/returns/${caseRef}`).set(await as('olga.officer'))).body.facts.consentStatus;
    await consent(caseRef, { personRef, code: 'CN-01', given: false, happenedAt: daysAgo(2) });
    await consent(caseRef, { personRef, code: 'CN-01', given: true, happenedAt: daysAgo(3) });
    expect(await consentNow()).toBe('withdrawn');
    const restated = await patch(caseRef, 2, { facts: { consentStatus: 'given' } });
    expect(restated.body).toMatchObject({ status: 422, errors: [{ pointer: '#/facts/consentStatus', rule: 'adverse-finding' }] });
    const evidenceRecord = {
      kind: 'EV-12',
      outcome: 'favourable',
      basis: 'shown',
      issuerRole: 'person',
      validFrom: daysAgo(1).slice(0, 10),
    };
    expect((await patch(caseRef, 2, { evidence: [evidenceRecord] })).body.revision).toBe(3);
    expect((await agreesAgain(caseRef, personRef)).status).toBe(201);
    expect(await consentNow()).toBe('given');
  });

  const consentEvidence = (outcome: string, days: number) => ({
    ...{ kind: 'EV-12', outcome, basis: 'shown', issuerRole: 'person' },
    validFrom: new Date(intake.clock.now().getTime() + days * 86_400_000).toISOString().slice(0, 10),
  });
  const lacksConsent = async (caseRef: string) =>
    (await rows('SELECT FROM planned_return WHERE case_ref = $1 AND is_consent_missing(return_id)', [caseRef])).length === 1;

  test('SG-23: earlier evidence does not override a refusal given at registration', async () => {
    const facts = baselineFacts({ consentStatus: 'refused' });
    const { caseRef } = await registered(baseline({ facts, evidence: [consentEvidence('favourable', -9)] }));
    await patch(caseRef, 1, { facts: { consentStatus: 'given' } });
    expect(await lacksConsent(caseRef)).toBe(true);
  });

  test.each([
    ['an earlier consent', () => [consentEvidence('favourable', -9)], 2],
    ['an earlier no that was answered', () => [consentEvidence('adverse', -9), consentEvidence('favourable', -5)], 3],
    ['its own evidence record', () => [consentEvidence('adverse', 0)], 1],
  ])('SG-23: records one finding for a refusal sent with %s', async (_, records, filed) => {
    const { caseRef } = await registered();
    const { body } = await patch(caseRef, 1, { facts: { consentStatus: 'refused' }, evidence: records() });
    expect([body.evidenceIds.length, await lacksConsent(caseRef)]).toEqual([filed, true]);
  });

  test.each([
    ['an evidence record', 'SG-23', () => ({ evidence: [consentEvidence('adverse', 0)] })],
    ['a refusal', 'SG-23', () => ({ facts: { consentStatus: 'refused' } })],
    ['a fact', 'CN-03', () => ({ facts: { shareWithOriginAuthorities: 'no' } })],
  ])('raises AL-15 once when consent is withdrawn by %s (%s)', async (_, reason, change) => {
    const { caseRef } = await registered(baseline({ facts: baselineFacts({ shareWithOriginAuthorities: 'yes' }) }));
    await intake.clearMessages();
    await patch(caseRef, 1, change());
    await patch(caseRef, 2, change());
    expect(await intake.sentMessages('attention.raised')).toMatchObject([{ body: { code: 'AL-15', reasons: [reason] } }]);
  });

  test('SG-23: ignores the refusal of a removed companion', async () => {
    const principal = { role: 'principal', ageBand: '21-29' };
    const { caseRef, persons } = await registered(baseline({ persons: [principal, { role: 'accompanying', ageBand: '30-59' }] }));
    await consent(caseRef, { personRef: persons[1]!.personRef, code: 'CN-01', given: false });
    expect(await lacksConsent(caseRef)).toBe(true);
    expect((await patch(caseRef, 2, { facts: { consentStatus: 'given' } })).status).toBe(422);
    const alone = { persons: [principal], facts: { consentStatus: 'given' } };
    expect((await patch(caseRef, 2, alone, 'sara.senior')).body).toMatchObject({ revision: 3 });
    expect(await lacksConsent(caseRef)).toBe(false);
  });

  test('starts the cooling-off period (T-09) only at the first refusal after a consent', async () => {
    const withdrawnAt = async (caseRef: string) =>
      (await rows('SELECT consent_withdrawn_at(return_id) AS at FROM planned_return WHERE case_ref = $1', [caseRef]))[0]!['at'];
    const enforced = (consentStatus: string) =>
      registered({ persons: [{ role: 'principal' }], facts: { returnBasis: 'forced', consentStatus } });
    const refusal = async ({ caseRef, persons }: Awaited<ReturnType<typeof registered>>): Promise<unknown> => {
      intake.clock.advance({ minutes: 1 });
      expect((await consent(caseRef, { personRef: persons[0]!.personRef, code: 'CN-01', given: false })).status).toBe(201);
      return withdrawnAt(caseRef);
    };
    const [agreed, never] = [await enforced('given'), await enforced('not-asked')];
    const first = await refusal(agreed);
    expect([first, await refusal(agreed)]).toEqual([expect.any(Date), first]);
    expect([await refusal(never), await refusal(never)]).toEqual([null, null]);
    expect((await agreesAgain(agreed.caseRef, agreed.persons[0]!.personRef)).status).toBe(201);
    expect(await refusal(agreed)).not.toEqual(first);
  });

  test.each([
    ['CN-02', { shareWithPartner: 'no' }],
    ['CN-03', { shareWithOriginAuthorities: 'no' }],
    ['CN-05', { monitoringChoice: 'declined' }],
  ])('publishes the withdrawal of %s and notifies its recipients', async (code, fact) => {
    const { caseRef, persons } = await registered(baseline({ facts: baselineFacts({ shareWithOriginAuthorities: undefined }) }));
    const recordConsent = (given: boolean) => consent(caseRef, { personRef: persons[0]!.personRef, code, given });
    await recordConsent(true);
    await intake.clearMessages();
    expect((await recordConsent(false)).status).toBe(201);
    expect((await intake.sentMessages('return.revised'))[0]!.body['facts']).toMatchObject(fact);
    const alerts = (await intake.sentMessages('attention.raised')).map(({ body }) => body);
    expect(alerts.filter((alert) => alert['code'] === 'AL-15')).toMatchObject([{ caseRef, reasons: [code] }]);
  });

  test('rejects a consent for a person on another case or with an unknown code', async () => {
    const [one, other] = [await registered(), await registered()];
    expect((await consent(one.caseRef, { personRef: other.persons[0]!.personRef, code: 'CN-01', given: false })).status).toBe(404);
    expect((await consent(one.caseRef, { personRef: one.persons[0]!.personRef, code: 'CN-99', given: false })).status).toBe(422);
    expect((await consent(one.caseRef, { personRef: one.persons[0]!.personRef, code: 'CN-01', given: 'no' })).status).toBe(422);
  });

  test('shows an invited user as present only after they read the case', async () => {
    const [{ caseRef }, other] = [await registered(), await registered()];
    const read = async (ref: string, user: DemoUserName) => (await http.get(`/api/returns/${ref}`).set(await as(user))).status;
    const presence = async (): Promise<unknown[]> => {
      const { body } = await http.get(`/api/returns/${caseRef}/access`).set(await as('olga.officer'));
      return (body.items as { role: string; hasComeIn: boolean }[]).map(({ role, hasComeIn }) => ({ [role]: hasComeIn }));
    };
    for (const ref of [caseRef, other.caseRef]) await invite(ref, 'konrad.counsellor', 'counsellor');
    await invite(caseRef, 'gabor.guardain' as DemoUserName, 'guardian');
    expect([await read(other.caseRef, 'konrad.counsellor'), await read(caseRef, 'olga.officer')]).toEqual([200, 200]);
    expect(await presence()).toEqual([{ counsellor: false }, { guardian: false }]);
    expect([await read(caseRef, 'konrad.counsellor'), await read(caseRef, 'gabor.guardian')]).toEqual([200, 404]);
    expect(await presence()).toEqual([{ counsellor: true }, { guardian: false }]);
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

  test('limits invitations for each role, also under concurrency', async () => {
    const { caseRef } = await registered();
    const grantAccess = (n: number, path?: string) => invite(caseRef, `invented-${n}` as DemoUserName, 'counsellor', path);
    await grantAccess(0);
    const answers = await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map((n) => grantAccess(n)));
    expect(answers.filter(({ status }) => status !== 201).map(({ body }) => body.type)).toEqual(['/problems/too-many-let-in']);
    const later = [
      await grantAccess(0),
      await invite(caseRef, 'gabor.guardian', 'guardian'),
      await grantAccess(0, 'access/end'),
      await grantAccess(9),
      await grantAccess(0),
    ];
    expect(later.map(({ status }) => status)).toEqual([201, 201, 200, 201, 409]);
    expect((await http.get(`/api/returns/${caseRef}/access`).set(await as('olga.officer'))).body).toMatchObject({
      fullRoles: ['counsellor'],
      isDraft: false,
    });
  });

  test('gives a counsellor access only while invited', async () => {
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
