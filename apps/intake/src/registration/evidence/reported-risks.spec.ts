import { MAY_HAPPEN_AGAIN } from '@safeguard/contracts';
import { baselineFacts, SIGNED } from '@safeguard/testing';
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
  record,
  register,
  registered,
  rows,
  says,
  setUpReturns,
  today,
  toldBy,
  viewOf,
  withdraws,
} from '../../../test/returns-setup.js';
import type { ReturnView } from '../../casework/returns/return-view.dto.js';
import { DANGERS } from './new-risks.js';

setUpReturns();

describe('reported risks', () => {
  const warnedOf = (pointer: string) => ({ errors: [{ pointer, rule: 'warned-of' }] });
  const measure = warnedOf('#/facts/interimMeasure');

  test('are cleared only by newer evidence that stays on file', async () => {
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

  test('cannot be cleared by an identifier or another invited user', async () => {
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

  test.each(['konrad.counsellor', 'olga.officer'] as const)(
    'threats entered by %s outdate the assessment and safety plan',
    async (user) => {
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
    },
  );

  const known = { place: 'AL-01' };
  const recruitedThere = [...(baselineFacts().traffickingPlaces as object[]), { country: 'AL', region: 'AL-11', stage: 'recruitment' }];
  test.each([
    ['a further place of risk', { placesOfRisk: [known, { place: 'AL-02' }] }, {}],
    ['word that she was recruited where she returns', {}, { traffickingPlaces: recruitedThere }],
  ])('%s outdates the assessment and safety plan despite a repeated "done"', async (_what, news, facts) => {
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

  test('first places of risk outdate no evidence of the same day', async () => {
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

  test('refiling an old safety plan does not cover a new place', async () => {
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
  ] as const)('threats that %s reports again count as new', async (user, rule) => {
    const { caseRef } = await saying({ threatsReceived: 'yes' });
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    const done = { facts: { assessmentStatus: 'done' } };
    const papers = [record({ kind: 'EV-01', issuerRole: 'assessor' }), record({ kind: 'EV-02', issuerRole: 'counsellor' })];
    for (const plans of [['EV-02'], ['EV-02', 'EV-02']]) {
      expect(await says(caseRef, { ...done, evidence: papers })).toMatchObject({ changed: true });
      expect(await says(caseRef, again, user)).toMatchObject({ changed: true });
      const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
      expect([facts.assessmentStatus, ...evidence.filter(({ counts }) => !counts).map(({ kind }) => kind)]).toEqual(['outdated', ...plans]);
      expect(await says(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
      expect(await says(caseRef, { facts: { threatsReceived: 'no' } })).toMatchObject({ errors: [{ rule }] });
    }
    // The first threat has not become theirs to correct.
    expect(await says(caseRef, { facts: { threatsReceived: 'no' } }, user)).toMatchObject({ errors: [{ rule: 'grave-fact' }] });
    expect(JSON.stringify(await rows('SELECT detail FROM audit_entry WHERE subject = $1', [caseRef]))).not.toContain('threatsReceived');
  });

  test.each(['no', 'unknown'])('a recurrence counts once where case and request say %s', async (threatsReceived) => {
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
  });

  test('the audit log does not name a retracted risk', async () => {
    const { caseRef } = await registered();
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    await says(caseRef, { facts: { threatsReceived: 'yes' } }, 'konrad.counsellor');
    const answer = { facts: { threatsReceived: 'no' }, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] };
    expect(await says(caseRef, answer, 'sara.senior')).toMatchObject({ changed: true });
    expect(JSON.stringify(await rows('SELECT detail FROM audit_entry WHERE subject = $1', [caseRef]))).not.toContain('threatsReceived');
  });

  test('a recurrence needs a risk fact and an entitled user', async () => {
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

  test('SG-23: later counselling does not validate consent signed under possible coercion', async () => {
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

  test('SG-23: retracting that counselling does not validate it', async () => {
    const { caseRef } = await registered();
    await says(caseRef, { facts: { coercionSigns: 'yes' } });
    const counselling = record({ kind: 'EV-13', issuerRole: 'counsellor', validFrom: dayFromNow(0) });
    const { evidenceIds } = await says(caseRef, { facts: { coercionSigns: 'no' }, evidence: [counselling] });
    await withdraws(caseRef, evidenceIds[0] as string);
    const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
    expect(evidence.map(({ evidenceId }) => evidenceId)).not.toContain(evidenceIds[0]);
    expect([facts['timeToDecide'], evidence.find(({ kind }) => kind === 'EV-12')?.counts]).toEqual([undefined, false]);
  });

  test('SG-23: clearing the coercion without evidence does not validate it', async () => {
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

  test('SG-41: a further passport needs its own marking check', async () => {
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

  test('SG-41: an emergency document needs its own valid check', async () => {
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
  ])('filling in a blank a day later on a case that began as %s leaves %j', async (returnBasis, left) => {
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

  test('SG-29: a specialist’s opinion covers only its dates and route', async () => {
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
  ])('%s needs a newer %s', async (name, kind, issuerRole) => {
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

  test('RF-07: evidence is outdated when a child loses the parent', async () => {
    const facts = baselineFacts({ childSituation: 'with-parent' });
    const { caseRef } = await registered(baseline({ facts, persons: [{ role: 'principal', ageBand: '12-15' }] }));
    const papers = [record({ kind: 'EV-18', issuerRole: 'panel' }), record({ kind: 'EV-21', issuerRole: 'guardian' })];
    await says(caseRef, { evidence: papers });
    expect(await assessmentAfter(caseRef, { facts: { childSituation: 'unaccompanied' } })).toBe('outdated');
    expect(await assessmentAfter(caseRef, assessedAnew(...papers, record({ kind: 'EV-22', issuerRole: 'officer' })))).toBe('done');
    expect((await notCountingAfter(caseRef, {})).sort()).toEqual(['EV-12', 'EV-18', 'EV-21', 'EV-22']);
  });

  test.each(['no', 'unknown'])('RF-07, RF-18: an adult found to be a child is reassessed (doubt: %s)', async (ageInDoubt) => {
    const { caseRef } = await saying({ assessmentStatus: 'none', ageInDoubt });
    const done = { facts: { assessmentStatus: 'done' } };
    expect(await assessmentAfter(caseRef, { ...done, persons: [{ role: 'principal', ageBand: '16-17' }] })).toBe('outdated');
    expect(await says(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    expect(await assessmentAfter(caseRef, assessedAnew())).toBe('done');
  });

  test('F-PR-02: each joining child is assessed once', async () => {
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
  ])('threats in a blank that began as %s leave a same-day assessment %s', async (threatsReceived, status, ended) => {
    const { caseRef } = await saying({ threatsReceived });
    await says(caseRef, { facts: { threatsReceived: 'unknown' }, evidence: [record({ kind: 'EV-02', issuerRole: 'counsellor' })] });
    expect(await assessmentAfter(caseRef, { facts: { threatsReceived: 'yes' } })).toBe(status);
    expect(await notCountingAfter(caseRef, {})).toEqual(ended);
  });

  test('SG-35: journey evidence is outdated when the escort is removed', async () => {
    const { caseRef } = await registered();
    expect(await notCountingAfter(caseRef, { escortType: 'social' }, record({ kind: 'EV-35', issuerRole: 'specialist' }))).toEqual([]);
    expect(await notCountingAfter(caseRef, { escortType: 'none' })).toEqual(['EV-22', 'EV-35']);
    expect(await notCountingAfter(caseRef, { escortType: 'medical' })).toEqual([]);
    for (const escortType of ['social', 'none']) expect(await notCountingAfter(caseRef, { escortType })).toEqual(['EV-22', 'EV-35']);
    expect(await notCountingAfter(caseRef, { escortType: 'medical' })).toEqual([]);
  });

  test('SG-02: transit through a country of nationality needs a new assessment', async () => {
    const { caseRef } = await registered();
    expect(await notCountingAfter(caseRef, { nationalities: ['AL', 'RS'], transitCountries: ['AL', 'ME'] })).toEqual(['EV-22']);
    expect(await notCountingAfter(caseRef, { transitCountries: ['RS'] })).toEqual(['EV-01', 'EV-22']);
    const anew = record({ kind: 'EV-01', issuerRole: 'assessor' });
    expect(await notCountingAfter(caseRef, {}, anew)).toEqual(['EV-01', 'EV-22']);
  });

  test('refiling evidence does not make it newer than the threats', async () => {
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

  test('places of recruitment can be extended but not replaced', async () => {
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

  test('any physician may warn against travel, but only a specialist clears it', async () => {
    const { caseRef } = await registered();
    const opinion = (outcome: string) => add(caseRef, record({ kind: 'EV-35', issuerRole: 'physician', outcome }));
    expect((await opinion('favourable')).body).toMatchObject({ errors: [{ rule: 'evidence-issuerRole' }] });
    expect((await opinion('adverse')).status).toBe(201);
  });

  test('belong to the reporter even if an officer entered them first', async () => {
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
  ])('cannot be cleared without evidence: %s', async (_, said, facts, name) => {
    const { caseRef } = await toldBy('rita.representative', said);
    expect(await says(caseRef, { facts })).toMatchObject(warnedOf(`#/facts/${name}`));
  });

  test.each([
    ['asylumStatus', 'pending', 'protected'],
    ['pregnancy', 'late', 'early'],
    ['pregnancy', 'early', 'no'],
  ])('cannot be downgraded: %s from %s to %s', async (name, said, milder) => {
    const { caseRef } = await toldBy('rita.representative', { [name]: said });
    expect(await says(caseRef, { facts: { [name]: milder } })).toMatchObject(warnedOf(`#/facts/${name}`));
  });

  test('return when their answer is retracted', async () => {
    const { caseRef } = await registered();
    const act = { whose: 'representative' };
    await says(caseRef, { facts: { interimMeasure: 'yes' }, act });
    const { evidenceIds } = await says(caseRef, { ...lifted, act, evidence: [lawyers('EV-10', { validUntil: today() })] });
    const now = intake.clock.now();
    intake.clock.set(new Date(now.getTime() + 86_400_000).toISOString());
    await withdraws(caseRef, evidenceIds[0] as string).finally(() => intake.clock.set(now.toISOString()));
    expect((await viewOf(caseRef)).facts.interimMeasure).toBe('yes');
  });

  test('an age doubt is ended by a senior officer or its only author', async () => {
    const [doubt, none] = [{ ageInDoubt: 'yes' }, { facts: { ageInDoubt: 'no' } }];
    const { caseRef } = await registered(baseline({ facts: { destinationCountry: 'AL', ...doubt } }));
    await says(caseRef, { facts: doubt }, 'ida.identifier');
    expect(await says(caseRef, none, 'ida.identifier')).toMatchObject({ type: '/problems/senior-required' });
    const hers = await toldBy('gabor.guardian', doubt, baseline({ facts: { destinationCountry: 'AL', ageInDoubt: 'no' } }));
    expect(await says(hers.caseRef, none, 'gabor.guardian')).toMatchObject({ changed: true });
  });

  test('raising an age doubt does not permit a change of age', async () => {
    const girl = baseline({ facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal', ageBand: '16-17' }] });
    const { caseRef } = await registered(girl);
    expect(await says(caseRef, { facts: { ageInDoubt: 'yes' } }, 'ida.identifier')).toMatchObject({ changed: true });
    expect(await says(caseRef, { persons: [{ role: 'principal', ageBand: '21-29' }] })).toMatchObject({
      type: '/problems/senior-required',
    });
  });

  test('an officer cannot make an adult of a child whose best interests oppose return', async () => {
    const mother = { role: 'principal', ageBand: '21-29' };
    const child = { role: 'accompanying', bestInterestsOutcome: 'against-return' };
    const { caseRef, persons } = await registered(baseline({ facts: { destinationCountry: 'AL' }, persons: [mother, child] }));
    const aged = (ageBand: string) => says(caseRef, { persons: [mother, { ...child, personRef: persons[1]?.personRef, ageBand }] });
    expect(await aged('21-29')).toMatchObject({ type: '/problems/senior-required' });
    expect(await aged('16-17')).toMatchObject({ changed: true });
  });

  test('a graver risk returns when the evidence that downgraded it is retracted', async () => {
    const { caseRef } = await registered();
    await invite(caseRef, 'rita.representative', 'representative');
    await says(caseRef, { facts: { asylumStatus: 'pending' }, act: { whose: 'representative' } });
    const { body } = await add(caseRef, lawyers('EV-09'));
    expect(await says(caseRef, { facts: { asylumStatus: 'protected' } }, 'rita.representative')).toMatchObject({ changed: true });
    expect(await says(caseRef, { facts: { asylumStatus: 'none' } })).toMatchObject(warnedOf('#/facts/asylumStatus'));
    await withdraws(caseRef, body.evidenceIds[0] as string);
    expect((await viewOf(caseRef)).facts.asylumStatus).toBe('pending');
  });

  test('no invited user can override a recorded refusal with a fact', async () => {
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

  test.each(['konrad.counsellor', 'rita.representative'] as const)('%s can record the person’s disclosures', async (user) => {
    const { caseRef } = await toldBy(user, { lgbti: 'yes' });
    expect((await viewOf(caseRef)).facts.exposedGroup).toBe('yes');
    expect(await says(caseRef, { facts: { lgbti: null } }, user)).toMatchObject({
      errors: [{ pointer: '#/facts/lgbti', rule: 'not-yours' }],
    });
  });

  test('are not answered by evidence about another country', async () => {
    const { caseRef } = await toldBy('konrad.counsellor', { threatsReceived: 'yes' });
    const facts = { destinationCountry: 'GE', destinationRegion: null, threatsReceived: 'no' };
    expect(await says(caseRef, { facts, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] })).toMatchObject({
      changed: true,
    });
    await says(caseRef, { facts: { destinationCountry: 'AL', destinationRegion: 'AL-11', threatsReceived: 'no' } });
    expect((await viewOf(caseRef)).facts.threatsReceived).toBe('yes');
  });

  test('a refusal told to a counsellor is not overridden by old consent evidence', async () => {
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

  test('about a companion are answered only by evidence about that companion', async () => {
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

  test.each(['at once', 'later'])('follow a child who is removed and added again %s', async (when) => {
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

  test('follow a child who is added again before being removed', async () => {
    const { caseRef, persons } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, withChild());
    const along = (personRef: unknown) => ({ role: 'accompanying', personRef });
    const twice = [principal, along(persons[1]?.personRef), { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' }];
    const again = (await says(caseRef, { persons: twice })).persons[2].personRef;
    expect(await says(caseRef, { persons: [principal, along(again)] }, 'sara.senior')).toMatchObject(
      warnedOf('#/persons/1/bestInterestsOutcome'),
    );
  });

  test.each(['against-return', 'pending'])('a guardian’s “%s” on a mother’s return applies to the child', async (bestInterestsOutcome) => {
    const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome }, withChild());
    expect((await viewOf(caseRef)).facts).toMatchObject({ bestInterestsOutcome });
    await says(caseRef, { facts: { bestInterestsOutcome: 'for-return' } }, 'gabor.guardian');
    expect((await viewOf(caseRef)).persons).toContainEqual(
      expect.objectContaining({ role: 'accompanying', bestInterestsOutcome: 'for-return' }),
    );
  });

  test('a guardian’s statement applies to the child while the mother’s age is unknown', async () => {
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
  ])('a guardian cannot retract an earlier statement: %s, then %s and %s', async (stood, first, second) => {
    const along = baseline({ persons: [principal, { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: stood }] });
    const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: first }, along);
    await says(caseRef, { facts: { bestInterestsOutcome: second } }, 'gabor.guardian');
    expect(await ofChild(caseRef)).toBe('against-return');
  });

  test('a guardian cannot retract another guardian’s statement by repeating it', async () => {
    const { caseRef } = await registered(withChild());
    await says(caseRef, { facts: { bestInterestsOutcome: 'against-return' }, act: { whose: 'guardian' } });
    await invite(caseRef, 'gabor.guardian', 'guardian');
    for (const bestInterestsOutcome of ['for-return', 'against-return', 'pending', 'for-return']) {
      await says(caseRef, { facts: { bestInterestsOutcome } }, 'gabor.guardian');
      expect(await ofChild(caseRef)).toBe('against-return');
    }
  });

  test('a guardian can state the first best-interests result for a child', async () => {
    const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'for-return' }, withChild());
    expect(await ofChild(caseRef)).toBe('for-return');
  });

  test('a statement in favour for a child mother does not cover her baby', async () => {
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

  test('a statement against reaches the baby of a mother who counts as a child', async () => {
    const persons = [
      { role: 'principal', ageBand: '16-17' },
      { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' },
    ];
    const young = baseline({ facts: { destinationCountry: 'AL' }, persons, evidence: [] });
    const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, young);
    expect(await ofChild(caseRef)).toBe('against-return');
  });

  test('a statement against a child’s return is not registered as the mother’s', async () => {
    const { body } = await register({ ...withChild(), facts: baselineFacts({ bestInterestsOutcome: 'against-return' }) });
    expect(body.errors).toMatchObject([{ pointer: '#/facts/bestInterestsOutcome', rule: 'contradiction' }]);
  });

  test('need new evidence when reported again', async () => {
    const threats = { threatsReceived: 'yes' };
    const { caseRef } = await toldBy('konrad.counsellor', threats);
    await add(caseRef, record({ kind: 'EV-01', issuerRole: 'assessor' }));
    expect(await says(caseRef, { facts: threats }, 'konrad.counsellor')).toMatchObject({ changed: true });
    expect(await says(caseRef, { facts: { threatsReceived: 'no' } })).toMatchObject(warnedOf('#/facts/threatsReceived'));
  });

  test('a restored risk does not replace a graver one in the same request', async () => {
    const child = baseline({ facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal', ageBand: '12-15' }], evidence: [] });
    const { caseRef } = await toldBy('gabor.guardian', { bestInterestsOutcome: 'pending' }, child);
    await says(caseRef, { facts: { bestInterestsOutcome: 'for-return' }, evidence: [record({ kind: 'EV-18', issuerRole: 'panel' })] });
    expect((await viewOf(caseRef)).facts.bestInterestsOutcome).toBe('for-return');
    await says(caseRef, { facts: { destinationCountry: 'GE', bestInterestsOutcome: 'against-return' } });
    expect((await viewOf(caseRef)).facts.bestInterestsOutcome).toBe('against-return');
  });
});
