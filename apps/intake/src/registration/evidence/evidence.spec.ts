import { nextDay } from '@safeguard/contracts';
import { randomUUID } from 'node:crypto';
import type { FactsOnRecord } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { baselineEvidence, baselineFacts, baselineWindow } from '@safeguard/testing';
import { dayFromNow } from '../../../test/case-file.js';
import {
  add,
  as,
  baseline,
  http,
  intake,
  invite,
  lawyers,
  lifted,
  patch,
  record,
  registered,
  rows,
  says,
  setUpReturns,
  today,
  toldBy,
  viewOf,
  withdraws,
} from '../../../test/returns-setup.js';
import { loadCaseSnapshots } from '../../case/state/case-snapshot.queries.js';
import type { ReturnView } from '../../casework/returns/return-view.dto.js';

setUpReturns();

test('rejects evidence on a full case but accepts a consent refusal', async () => {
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

test('treats a renewal as additive and an adverse finding as not', async () => {
  const { caseRef } = await registered();
  const renewed = await add(caseRef, record());
  expect([renewed.status, renewed.body.revision, renewed.body.evidenceIds]).toEqual([201, 2, [expect.any(String)]]);
  await intake.forget();
  expect((await add(caseRef, { evidence: [record({ outcome: 'adverse' })] })).status).toBe(201);
  expect((await intake.said('return.revised'))[0]!.body['facts']).toMatchObject({ travelFitness: 'unfit' });
  expect(
    await rows('SELECT v.revision, additive FROM return_revision v JOIN planned_return USING (return_id) WHERE case_ref = $1 ORDER BY 1', [
      caseRef,
    ]),
  ).toEqual([
    { revision: 1, additive: false },
    { revision: 2, additive: true },
    { revision: 3, additive: false },
  ]);
});

test('keeps a retracted record on file without counting it', async () => {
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

test('restricts who may retract adverse or issued evidence', async () => {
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

test('lets a senior note answer a State’s own safeguard', async () => {
  const { caseRef } = await registered();
  const note = (code: string) => record({ kind: 'EV-34', basis: 'issued', issuerRole: 'senior-officer', safeguards: [code] });
  expect((await add(caseRef, note('SG-64'), 'sara.senior')).status).toBe(422);
  expect((await add(caseRef, note('SG-IT-03'), 'sara.senior')).status).toBe(201);
  expect((await intake.said('return.revised'))[0]!.body['evidence']).toContainEqual(expect.objectContaining({ safeguards: ['SG-IT-03'] }));
});

test('publishes a senior note with the time it was written', async () => {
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

test('publishes a post-dated assessment with the time it was written', async () => {
  const { caseRef } = await registered();
  const validFrom = new Date(intake.clock.now().getTime() + 86_400_000).toISOString().slice(0, 10);
  expect((await add(caseRef, record({ kind: 'EV-01', issuerRole: 'assessor', validFrom }))).status).toBe(201);
  intake.clock.set(new Date(intake.clock.now().getTime() + 1_000).toISOString());
  await add(caseRef, record());
  const revised = (await intake.said('return.revised')).map(({ body }) => body as unknown as FactsOnRecord);
  const { recordedAt } = revised.find(({ revision }) => revision === 2)!;
  expect(revised.map(({ evidence }) => evidence.flatMap(({ writtenAt }) => writtenAt ?? []))).toEqual([[recordedAt], [recordedAt]]);
});

test('rejects a stale If-Match', async () => {
  const { caseRef } = await registered();
  await add(caseRef, record());
  expect((await add(caseRef, record(), 'olga.officer', { 'if-match': '1' })).status).toBe(412);
});

test('lets an invited user add only their own evidence and facts', async () => {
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

describe('reported risks', () => {
  describe('AL-37 when a risk is cleared', () => {
    const alerts = async () => (await intake.said('attention.raised')).map(({ body }) => body).filter(({ code }) => code === 'AL-37');
    const told = async () => (await alerts()).map(({ reasons }) => reasons);

    test('is raised if the authority clears it, not if the reporter corrects it', async () => {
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
    ])('only a senior officer clears registered %s without newer evidence', async (name, value, others, kind) => {
      const { caseRef } = await registered(baseline({ facts: baselineFacts({ [name]: value }) }));
      for (const other of others) expect(await says(caseRef, { facts: { [name]: other } }, 'omar.officer')).toMatchObject(graveFact(name));
      expect(await says(caseRef, { facts: { [name]: others[0] } }, 'sara.senior')).toMatchObject({ changed: true });
      expect(await told()).toEqual([['grave-fact-dropped', kind]]);
    });

    test.each([
      ['identificationStatus', 'reasonable-grounds', 'confirmed', 'EV-07', 'competent-authority'],
      ['reflectionStatus', 'running', 'ended', 'EV-08', 'competent-authority'],
      ['appealStatus', 'time-limit-running', 'none', 'EV-10', 'registry'],
    ])('%s lapses without an alert, but needs evidence on a forced return', async (name, open, over, kind, issuerRole) => {
      const ends = async (returnBasis: string, ...evidence: object[]) => {
        const { caseRef } = await registered(baseline({ facts: baselineFacts({ returnBasis, [name]: open }) }));
        return says(caseRef, { facts: { [name]: over }, evidence }, 'omar.officer');
      };
      expect(await ends('voluntary')).toMatchObject({ changed: true });
      expect(await ends('forced')).toMatchObject(graveFact(name));
      expect(await ends('forced', record({ kind, issuerRole }))).toMatchObject({ changed: true });
      expect(await told()).toEqual([]);
    });

    test('an officer corrects their own entry on the same day, later only with evidence', async () => {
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

    test('a risk returns when its answer is retracted; a corrected entry does not', async () => {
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
    ])('%s returns when its last answer is retracted', async (_, registeredWith, facts, kind, left) => {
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
    ])('a claim cleared in two steps returns without the evidence %j', async (order, between) => {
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

    test('a risk that returns with another destination is not a same-day entry', async () => {
      const { caseRef } = await registered(baseline({ facts: baselineFacts({ threatsReceived: 'yes', destinationCountry: 'AL' }) }));
      const safe = { facts: { threatsReceived: 'no' } };
      await says(caseRef, { ...safe, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] });
      await says(caseRef, { facts: { destinationCountry: 'AM', destinationRegion: null } }, 'omar.officer');
      expect(await says(caseRef, safe, 'omar.officer')).toMatchObject(graveFact('threatsReceived'));
    });

    test('a person of unknown age keeps their risks once found to be an adult', async () => {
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

    test('repeating or changing an entry does not transfer its authorship', async () => {
      const facts = baselineFacts({ interimMeasure: 'yes', asylumStatus: 'pending' });
      const { caseRef } = await toldBy('rita.representative', { interimMeasure: 'yes' }, baseline({ facts }));
      expect(await says(caseRef, lifted, 'rita.representative')).toMatchObject(graveFact('interimMeasure'));
      expect(await says(caseRef, { facts: { asylumStatus: 'appeal-pending' } }, 'omar.officer')).toMatchObject({ changed: true });
      expect(await says(caseRef, { facts: { asylumStatus: 'unknown' } }, 'omar.officer')).toMatchObject(graveFact('asylumStatus'));
    });

    test('is raised if an officer clears a risk they recorded for somebody else', async () => {
      const { caseRef } = await registered();
      await says(caseRef, { facts: { interimMeasure: 'yes' }, act: { whose: 'representative' } });
      await says(caseRef, { ...lifted, evidence: [lawyers('EV-10')] });
      expect(await told()).toEqual([['warning-unsaid', 'EV-10']]);
    });

    test('is raised if somebody else records consent after a refusal to the lawyer', async () => {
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

    test('is raised once for an answered or retracted finding', async () => {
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

    test('is raised for a removed place of risk, without naming it', async () => {
      const { caseRef } = await registered(baseline({ placesOfRisk: [{ place: 'AL-01' }] }));
      await says(caseRef, { placesOfRisk: [{ place: 'AL-01' }, { place: 'AL-02' }] });
      await says(caseRef, { placesOfRisk: [{ place: 'AL-02' }] });
      expect(await told()).toEqual([['place-removed']]);
    });
  });
});

describe('resent evidence', () => {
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

  test('does not count for another country and blocks no adverse news', async () => {
    const { read, send, plans } = await filed();
    const all = (news: object) => send({ facts: { ...GHANA, ...news }, evidence: papers() });
    const answers = [await all({}), await all({}), await all({ threatsReceived: 'yes' })];
    expect(answers.map(({ changed }) => changed)).toEqual([true, false, true]);
    expect([(await read()).evidence.length, await plans()]).toMatchObject([papers().length, [{ counts: false }]]);
  });

  test('returns its original id', async () => {
    const { read, send } = await filed();
    const { evidenceIds } = await send({ evidence: [{ ...plan(), document: 'second' }, plan(), { ...plan(), document: 'third' }] });
    const { evidence } = await read();
    const documents = evidenceIds.map((id: string) => evidence.find(({ evidenceId }) => evidenceId === id)?.document);
    expect(documents).toEqual(['second', 'N/EV-22', 'third']);
  });

  test('covers no later dates or newly added child', async () => {
    const mother = { key: 'mother', role: 'principal', ageBand: '21-29' };
    const evidence = papers().map((one) => (one.kind === 'EV-22' ? { ...one, validUntil: undefined, persons: ['mother'] } : one));
    const { read, send } = await filed({ persons: [mother], evidence });
    const persons = [mother, { role: 'accompanying', relation: 'daughter', ageBand: '0-11' }];
    const travelWindow = baselineWindow(baselineWindow(today()).latest);
    expect(await send({ persons, travelWindow, evidence })).toMatchObject({ changed: true });
    expect((await read()).evidence).toHaveLength(evidence.length);
  });

  test('is recognised however its persons and issuer are written', async () => {
    const { read, send } = await filed();
    const { personRef } = (await read()).persons[0]!;
    const { evidenceIds } = await send({ evidence: [{ ...plan(), persons: [personRef] }] });
    for (const written of [{ persons: [personRef.toUpperCase()] }, { persons: [personRef], issuer: { name: 'A. ISSUER' } }])
      expect(await send({ evidence: [{ ...plan(), ...written }] })).toMatchObject({ changed: false, evidenceIds });
  });

  test('is rejected with another end date, unless the window was shortened', async () => {
    const { send } = await filed();
    const { earliest, latest } = baselineWindow(today());
    const until = (validUntil?: string) => send({ evidence: [{ ...plan(), validUntil }] }, '/evidence');
    for (const end of [earliest, baselineWindow(latest).latest]) expect(await until(end)).toMatchObject({ errors: [{ rule: 'on-file' }] });
    await send({ travelWindow: { earliest, latest: earliest } });
    expect(await until()).toMatchObject({ changed: false });
  });

  test('a travel plan without an end date lasts through the evening of the last travel date in every time zone', async () => {
    const { plans } = await filed({ evidence: [{ ...plan(), validUntil: undefined }] });
    expect(await plans()).toMatchObject([{ validUntil: nextDay(baselineWindow(today()).latest) }]);
  });

  test('is rejected once outdated, until the mistaken entry is retracted', async () => {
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

describe('a resent answer', () => {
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

  test('does not clear a later threat', async () => {
    const { sync } = await synced({ threatsReceived: 'yes' });
    const paper = { kind: 'EV-01', outcome: 'favourable', basis: 'shown', issuerRole: 'assessor', validFrom: today(), document: 'A 1' };
    const whole = { facts: { assessmentStatus: 'done' }, evidence: [paper] };
    expect(await sync(whole)).toMatchObject(whole.facts);
    expect(await sync({ ...whole, happenedAgain: ['threatsReceived'] })).toMatchObject({ assessmentStatus: 'outdated' });
    expect(await sync(whole)).toMatchObject([{ rule: 'new-danger' }]);
    expect(await sync({ ...whole, evidence: [{ ...paper, document: 'A 2' }] })).toMatchObject(whole.facts);
  });

  test('does not clear a new decision until marked as answered again', async () => {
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

  test('does not block a new threat', async () => {
    const { sync, enter } = await synced({ consentUnderstood: 'unknown' });
    await enter({ facts: { consentStatus: 'not-asked' } });
    const facts = { consentStatus: 'given', consentUnderstood: 'yes', threatsReceived: 'yes' };
    expect(await sync({ facts })).toMatchObject({ consentStatus: 'not-asked', threatsReceived: 'yes' });
  });

  test('is named when the rest of the request contradicts the case', async () => {
    const { sync, enter } = await synced({ identificationChallenge: 'none' });
    await enter({ facts: { identificationStatus: 'refused', identificationChallenge: 'court-pending' } });
    const facts = { identificationStatus: 'not-started', identificationChallenge: 'none' };
    expect(await sync({ facts })).toContainEqual(
      expect.objectContaining({ pointer: '#/facts/identificationChallenge', rule: 'answer-anew' }),
    );
    expect(await sync({ facts, answeredAnew: ['identificationChallenge'] })).toMatchObject(facts);
  });

  test('clears a repeated, but not a first, outside report of pregnancy', async () => {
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

  test('does not cover later travel dates sent with it', async () => {
    const facts = { pregnancy: 'early' };
    const { sync, enter } = await synced(facts);
    const moved = await sync({ facts, travelWindow: baselineWindow(baselineWindow(today()).latest) });
    expect([moved.selfHarmRisk, moved.pregnancy]).toEqual(['no', undefined]);
    expect(await enter({ facts })).toMatchObject(facts);
    expect(await enter({ facts: { pregnancy: 'no' } })).toMatchObject({ pregnancy: 'no' });
    expect(await sync({ facts })).toMatchObject(facts);
  });
});
