import { RECURRING_FACTS } from '@safeguard/contracts';
import { baselineFacts, SIGNED } from '@safeguard/testing';
import { dayFromNow } from '../../../test/case-file.js';
import {
  add,
  as,
  baseline,
  http,
  intake,
  invite,
  lawyerRecord,
  MEASURE_LIFTED,
  record,
  register,
  registered,
  rows,
  patchLatest,
  setUpReturns,
  today,
  reportedBy,
  viewOf,
  retractRecord,
} from '../../../test/returns-setup.js';
import type { ReturnView } from '../../casework/returns/return-view.dto.js';
import { DANGERS } from './new-risks.js';

setUpReturns();

describe('reported risks', () => {
  const reportedRiskError = (pointer: string) => ({ errors: [{ pointer, rule: 'warned-of' }] });
  const measure = reportedRiskError('#/facts/interimMeasure');

  test('are cleared only by newer evidence that stays on file', async () => {
    const { caseRef } = await reportedBy('rita.representative', { interimMeasure: 'yes' });
    expect(await patchLatest(caseRef, MEASURE_LIFTED)).toMatchObject(measure);
    expect(await patchLatest(caseRef, { facts: { interimMeasure: 'unknown' } })).toMatchObject(measure);
    expect(await patchLatest(caseRef, { ...MEASURE_LIFTED, evidence: [lawyerRecord('EV-10', { basis: 'stated' })] })).toMatchObject(
      measure,
    );
    const { evidenceIds } = await patchLatest(caseRef, { ...MEASURE_LIFTED, evidence: [lawyerRecord('EV-10')] });
    await retractRecord(caseRef, evidenceIds[0] as string);
    expect((await viewOf(caseRef)).facts.interimMeasure).toBe('yes');
    expect(await patchLatest(caseRef, MEASURE_LIFTED)).toMatchObject(measure);
    // The reporter may correct their own report, and the officer may then change the fact again.
    await patchLatest(caseRef, MEASURE_LIFTED, 'rita.representative');
    await patchLatest(caseRef, { facts: { interimMeasure: 'unknown' } });
    expect(await patchLatest(caseRef, MEASURE_LIFTED)).toMatchObject({ changed: true });
  });

  test('cannot be cleared by an identifier or another invited user', async () => {
    const { caseRef } = await reportedBy('rita.representative', { realRiskOfHarm: 'yes' });
    const safe = { facts: { realRiskOfHarm: 'no' } };
    const harm = reportedRiskError('#/facts/realRiskOfHarm');
    expect(await patchLatest(caseRef, safe, 'ida.identifier')).toMatchObject(harm);
    // Repeating the report does not make the identifier its only author.
    await patchLatest(caseRef, { facts: { realRiskOfHarm: 'yes' } }, 'ida.identifier');
    expect(await patchLatest(caseRef, safe, 'ida.identifier')).toMatchObject(harm);
    await add(caseRef, record({ kind: 'EV-01', issuerRole: 'assessor' }));
    expect(await patchLatest(caseRef, safe, 'ida.identifier')).toMatchObject({ changed: true });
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
      const { evidenceIds: first } = await patchLatest(caseRef, { evidence: [plan] });
      await patchLatest(caseRef, { facts: { threatsReceived: 'yes' } }, user);
      await patchLatest(caseRef, { facts: { otherDebts: 'yes' } });
      expect(await onFile()).toEqual(['outdated', false]);
      const done = { facts: { assessmentStatus: 'done' } };
      expect(await patchLatest(caseRef, done)).toMatchObject({ errors: [{ pointer: '#/facts/assessmentStatus', rule: 'new-danger' }] });
      const { evidenceIds } = await patchLatest(caseRef, { ...done, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' }), plan] });
      expect(await onFile()).toEqual(['done', false, true]);
      await retractRecord(caseRef, evidenceIds[0] as string);
      await retractRecord(caseRef, first[0] as string);
      expect(await onFile()).toEqual(['outdated', true]);
    },
  );

  const known = { place: 'AL-01' };
  const recruitedThere = [...(baselineFacts().traffickingPlaces as object[]), { country: 'AL', region: 'AL-11', stage: 'recruitment' }];
  test.each([
    ['a further place of risk', { placesOfRisk: [known, { place: 'AL-02' }] }, {}],
    ['a report of recruitment at the place of return', {}, { traffickingPlaces: recruitedThere }],
  ])('%s outdates the assessment and safety plan despite a repeated "done"', async (_what, update, facts) => {
    const { caseRef } = await registered(baseline({ placesOfRisk: [known] }));
    const plan = record({ kind: 'EV-02', issuerRole: 'counsellor' });
    const onFile = async () => {
      const view = (await viewOf(caseRef)) as ReturnView;
      return [view.facts['assessmentStatus'], ...view.evidence.filter(({ kind }) => kind === 'EV-02').map(({ counts }) => counts)];
    };
    const done = { assessmentStatus: 'done' };
    await patchLatest(caseRef, { evidence: [plan] });
    await patchLatest(caseRef, { placesOfRisk: [known, { place: 'IT-21' }] });
    expect(await onFile()).toEqual(['done', true]);
    expect(await patchLatest(caseRef, { ...update, facts: { ...facts, ...done } })).toMatchObject({ changed: true });
    expect(await onFile()).toEqual(['outdated', false]);
    expect(await patchLatest(caseRef, { facts: done })).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    await patchLatest(caseRef, { facts: done, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' }), plan] });
    await patchLatest(caseRef, { facts: { otherDebts: 'yes' } });
    expect(await onFile()).toEqual(['done', false, true]);
  });

  test('adding the first places of risk does not outdate evidence filed on the same day', async () => {
    const { caseRef } = await registered();
    const assessmentWith = async (placesOfRisk: object[]) => {
      await patchLatest(caseRef, { placesOfRisk });
      await patchLatest(caseRef, { facts: { otherDebts: placesOfRisk.length === 0 ? 'no' : 'yes' } });
      return ((await viewOf(caseRef)) as ReturnView).facts.assessmentStatus;
    };
    expect([await assessmentWith([known]), await assessmentWith([])]).toEqual(['done', 'done']);
    expect(await assessmentWith([{ place: 'AL-02' }])).toBe('outdated');
    expect(await patchLatest(caseRef, { facts: { assessmentStatus: 'done' } })).toMatchObject({ errors: [{ rule: 'new-danger' }] });
  });

  test('refiling an old safety plan does not cover a new place', async () => {
    const { caseRef } = await registered(baseline({ placesOfRisk: [known] }));
    const [evidence, placesOfRisk] = [
      [record({ kind: 'EV-02', issuerRole: 'counsellor', validFrom: dayFromNow(-2) })],
      [known, { place: 'AL-02' }],
    ];
    const { evidenceIds } = await patchLatest(caseRef, { evidence });
    await patchLatest(caseRef, { placesOfRisk });
    await retractRecord(caseRef, evidenceIds[0] as string);
    for (const change of [{ placesOfRisk: [known] }, { placesOfRisk }, { evidence }]) await patchLatest(caseRef, change);
    expect(((await viewOf(caseRef)) as ReturnView).evidence.filter(({ kind }) => kind === 'EV-02')).toMatchObject([{ counts: false }]);
  });

  const again = { happenedAgain: ['threatsReceived'] };
  const registeredWithFacts = (facts: Record<string, string>) => registered(baseline({ facts: baselineFacts(facts) }));

  test.each([
    ['konrad.counsellor', 'warned-of'],
    ['omar.officer', 'grave-fact'],
  ] as const)('threats that %s reports again count as new', async (user, rule) => {
    const { caseRef } = await registeredWithFacts({ threatsReceived: 'yes' });
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    const done = { facts: { assessmentStatus: 'done' } };
    const records = [record({ kind: 'EV-01', issuerRole: 'assessor' }), record({ kind: 'EV-02', issuerRole: 'counsellor' })];
    for (const plans of [['EV-02'], ['EV-02', 'EV-02']]) {
      expect(await patchLatest(caseRef, { ...done, evidence: records })).toMatchObject({ changed: true });
      expect(await patchLatest(caseRef, again, user)).toMatchObject({ changed: true });
      const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
      expect([
        facts.assessmentStatus,
        ...evidence
          .filter(({ counts }) => !counts)
          .map(({ kind }) => kind)
          .sort(),
      ]).toEqual(['outdated', ...plans, 'EV-03']);
      expect(await patchLatest(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
      expect(await patchLatest(caseRef, { facts: { threatsReceived: 'no' } })).toMatchObject({ errors: [{ rule }] });
    }
    // Reporting a recurrence does not entitle the user to correct the first threat.
    expect(await patchLatest(caseRef, { facts: { threatsReceived: 'no' } }, user)).toMatchObject({ errors: [{ rule: 'grave-fact' }] });
    expect(JSON.stringify(await rows('SELECT detail FROM audit_entry WHERE subject = $1', [caseRef]))).not.toContain('threatsReceived');
  });

  test.each(['no', 'unknown'])('a recurrence counts once where case and request say %s', async (threatsReceived) => {
    const { caseRef } = await registeredWithFacts({ threatsReceived });
    const body = { ...again, facts: { threatsReceived, assessmentStatus: 'done' } };
    const headers = { ...(await as('olga.officer')), 'if-match': '1' };
    const send = async () => (await http.patch(`/api/returns/${caseRef}`).set(headers).send(body)).body;
    expect([await send(), await send()]).toMatchObject([{ revision: 2 }, { revision: 2 }]);
    expect((await viewOf(caseRef)).facts).toMatchObject({ threatsReceived: 'yes', assessmentStatus: 'outdated' });
    expect(await patchLatest(caseRef, { facts: { assessmentStatus: 'done' } })).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    // No evidence remains to be outdated, but an approval still does not carry over to the new revision.
    expect(await patchLatest(caseRef, body)).toMatchObject({ revision: 3 });
    const { entries } = (await http.get(`/api/returns/${caseRef}/timeline`).set(await as('olga.officer'))).body;
    expect(entries).toContainEqual(expect.objectContaining({ changed: { ...again, revision: 3, changed: [], additive: false } }));
  });

  test('the audit log does not name a retracted risk', async () => {
    const { caseRef } = await registered();
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    await patchLatest(caseRef, { facts: { threatsReceived: 'yes' } }, 'konrad.counsellor');
    const answer = { facts: { threatsReceived: 'no' }, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] };
    expect(await patchLatest(caseRef, answer, 'sara.senior')).toMatchObject({ changed: true });
    expect(JSON.stringify(await rows('SELECT detail FROM audit_entry WHERE subject = $1', [caseRef]))).not.toContain('threatsReceived');
  });

  test('reporting a recurrence requires a risk fact and an authorised user', async () => {
    const { caseRef } = await registered();
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    expect(
      (await patchLatest(caseRef, { happenedAgain: ['threats', 'safeHousing', 'detained'] }, 'konrad.counsellor')).errors,
    ).toMatchObject([
      { pointer: '#/happenedAgain/0', rule: 'fact-name' },
      { pointer: '#/happenedAgain/1', rule: 'fact-name' },
      { pointer: '#/happenedAgain/2', rule: 'fact-author' },
    ]);
    const outdating = DANGERS.filter(({ value }) => value === 'yes').map(({ name }) => name);
    const lasting = ['isChild', 'dependentChildren', 'recruitedInReturnRegion', 'boundByOath', 'exposedGroup'];
    expect(new Set([...RECURRING_FACTS, ...lasting])).toEqual(new Set(outdating));
  });

  test('SG-23: later counselling does not validate consent signed under possible coercion', async () => {
    const afterCounselling = async (before: object) => {
      const { caseRef } = await registered();
      await patchLatest(caseRef, { facts: before });
      const counselling = record({ kind: 'EV-13', issuerRole: 'counsellor', validFrom: dayFromNow(0) });
      await patchLatest(caseRef, { facts: { coercionSigns: 'no' }, evidence: [counselling] });
      const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
      return [facts['coercionSigns'], facts['timeToDecide'], evidence.find(({ kind }) => kind === 'EV-12')?.counts];
    };
    expect(await afterCounselling({ otherDebts: 'yes' })).toEqual(['no', 'yes', true]);
    expect(await afterCounselling({ coercionSigns: 'yes' })).toEqual(['no', undefined, false]);
  });

  test('SG-23: retracting the later counselling does not validate consent signed under possible coercion', async () => {
    const { caseRef } = await registered();
    await patchLatest(caseRef, { facts: { coercionSigns: 'yes' } });
    const counselling = record({ kind: 'EV-13', issuerRole: 'counsellor', validFrom: dayFromNow(0) });
    const { evidenceIds } = await patchLatest(caseRef, { facts: { coercionSigns: 'no' }, evidence: [counselling] });
    await retractRecord(caseRef, evidenceIds[0] as string);
    const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
    expect(evidence.map(({ evidenceId }) => evidenceId)).not.toContain(evidenceIds[0]);
    expect([facts['timeToDecide'], evidence.find(({ kind }) => kind === 'EV-12')?.counts]).toEqual([undefined, false]);
  });

  test('SG-23: clearing the signs of coercion without evidence does not validate consent signed under them', async () => {
    const { caseRef } = await registered();
    await patchLatest(caseRef, { facts: { coercionSigns: 'yes' } });
    const { evidenceIds } = await patchLatest(caseRef, {
      evidence: [record({ kind: 'EV-12', issuerRole: 'person', validFrom: dayFromNow(0) })],
    });
    await patchLatest(caseRef, { facts: { coercionSigns: 'unknown' } });
    await patchLatest(caseRef, { facts: { coercionSigns: 'no' } });
    const { evidence } = (await viewOf(caseRef)) as ReturnView;
    expect(evidence.filter(({ counts }) => !counts).map(({ evidenceId }) => evidenceId)).toEqual(evidenceIds);
  });

  test('SG-41: an additional passport needs a separate document marking check', async () => {
    const principalEntry = { names: [{ given: 'Mirela', family: 'Renewed' }], birthDate: '1999-04-05' };
    const { caseRef } = await registered(baseline({ persons: [{ role: 'principal', identity: principalEntry }] }));
    const markingWith = async (numbers: string[], documentMarking = 'no', list = 'documents') => {
      const identity = { ...principalEntry, [list]: numbers.map((number) => ({ kind: 'passport', number })) };
      const answer = await patchLatest(caseRef, { persons: [{ role: 'principal', identity }], facts: { documentMarking } });
      const { facts } = (await viewOf(caseRef)) as ReturnView;
      expect([answer, facts.isChild]).toMatchObject([{ changed: true }, 'no']);
      return facts.documentMarking;
    };
    const unmarked = (...evidence: object[]) => patchLatest(caseRef, { facts: { documentMarking: 'no' }, evidence });
    const check = (document: string) => record({ kind: 'EV-28', issuerRole: 'officer', validUntil: dayFromNow(90), document });
    expect([await markingWith(['RN 4101']), await markingWith(['RN4101'])]).toEqual(['no', 'no']);
    // Correcting a digit resets the fact to unknown, but requires no new check.
    expect([await markingWith(['RN4107']), await markingWith(['RN4107'])]).toEqual([undefined, 'no']);
    expect(await markingWith(['RN4202'])).toBeUndefined();
    expect(await unmarked()).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    expect(await unmarked(check('second'))).toMatchObject({ changed: true });
    expect([await markingWith([]), await markingWith(['RN4303'])]).toEqual(['no', undefined]);
    await unmarked(check('third'));
    expect(await markingWith(['RN4505'], 'no', 'numbers')).toBeUndefined();
    expect(await markingWith(['RN4404'], 'yes')).toBe('yes');
  });

  test('SG-21: a new return decision outdates the litigation record, unless it was entered in error', async () => {
    const { caseRef } = await registered(baseline({ facts: baselineFacts({ returnDecision: 'none' }) }));
    const countingAfter = async (change: Record<string, unknown>) => {
      expect(await patchLatest(caseRef, change)).toMatchObject({ changed: true });
      return ((await viewOf(caseRef)) as ReturnView).evidence.filter(({ kind, counts }) => kind === 'EV-10' && counts).length > 0;
    };
    const issued = { facts: { returnDecision: 'issued' } };
    expect([await countingAfter({ evidence: [lawyerRecord('EV-10')] }), await countingAfter(issued)]).toEqual([true, false]);
    expect([await countingAfter({ enteredInError: ['returnDecision'] }), await countingAfter(issued)]).toEqual([true, false]);
    expect(await countingAfter({ evidence: [lawyerRecord('EV-10', { document: 'new' })] })).toBe(true);
  });

  test('a hostile family outdates the assessment, also where an earlier release recorded it', async () => {
    const [fresh, stored] = [await registered(), await registered()];
    await patchLatest(fresh.caseRef, { facts: { familySupport: 'hostile' } });
    await patchLatest(stored.caseRef, { facts: { otherDebts: 'yes' } });
    await rows(
      `UPDATE return_revision v SET facts = facts || '{"familySupport": "hostile"}' FROM planned_return p
        WHERE p.case_ref = $1 AND v.return_id = p.return_id AND v.revision = 2`,
      [stored.caseRef],
    );
    await patchLatest(stored.caseRef, { facts: { otherDebts: 'no' } });
    for (const { caseRef } of [fresh, stored]) expect((await viewOf(caseRef)).facts.assessmentStatus).toBe('outdated');
  });

  test('SG-41: an emergency travel document needs a separate, valid marking check', async () => {
    const { caseRef } = await registered();
    for (const travelDocument of ['none', 'emergency']) await patchLatest(caseRef, { facts: { travelDocument } });
    expect((await viewOf(caseRef)).facts.isChild).toBe('no');
    const unmarked = (...ends: string[]) =>
      patchLatest(caseRef, {
        facts: { documentMarking: 'no' },
        evidence: ends.map((validUntil) => record({ kind: 'EV-28', issuerRole: 'officer', validUntil })),
      });
    for (const ends of [[], [today()]]) expect(await unmarked(...ends)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    expect(await unmarked(dayFromNow(90))).toMatchObject({ changed: true });
  });

  test.each([
    ['unknown', ['done', 'waived', true]],
    ['voluntary', ['outdated', undefined, false]],
  ])('filling in an unknown fact a day later, on a case that began as %s, leaves %j', async (returnBasis, left) => {
    const begun = baselineFacts({ returnBasis, travelDocument: 'unknown', remedyStatus: 'waived' });
    const { caseRef } = await registered(baseline({ facts: begun }));
    await patchLatest(caseRef, { facts: { returnBasis: 'unknown' } });
    const now = intake.clock.now();
    intake.clock.set(new Date(now.getTime() + 86_400_000).toISOString());
    await patchLatest(caseRef, { facts: { returnBasis: 'forced', travelDocument: 'emergency' } }).finally(() =>
      intake.clock.set(now.toISOString()),
    );
    const { facts, evidence } = (await viewOf(caseRef)) as ReturnView;
    expect([facts.assessmentStatus, facts.remedyStatus, evidence.every(({ counts }) => counts)]).toEqual(left);
    expect(facts).toMatchObject({ returnBasis: 'forced', documentMarking: 'no' });
  });

  test('SG-29: a specialist’s opinion covers only its dates and route', async () => {
    const { caseRef } = await registered();
    const countsFor = async (days: number, transitCountries: string[], ...evidence: object[]) => {
      await patchLatest(caseRef, {
        travelWindow: { earliest: dayFromNow(10), latest: dayFromNow(days) },
        facts: { transitCountries },
        evidence,
      });
      return ((await viewOf(caseRef)) as ReturnView).evidence.find(({ kind }) => kind === 'EV-35')?.counts;
    };
    expect(await countsFor(12, ['TR'], record({ kind: 'EV-35', issuerRole: 'specialist' }))).toBe(true);
    expect([await countsFor(20, ['TR']), await countsFor(12, ['MA']), await countsFor(11, [])]).toEqual([false, false, true]);
  });

  const outdatedKindsAfter = async (caseRef: string, facts: object, ...evidence: object[]) => {
    await patchLatest(caseRef, { facts, evidence });
    return ((await viewOf(caseRef)) as ReturnView).evidence.filter(({ counts }) => !counts).map(({ kind }) => kind);
  };

  test.each([
    ['traffickersCanLocate', 'EV-02', 'counsellor', ['EV-03', 'EV-06']],
    ['debtOutstanding', 'EV-02', 'counsellor', []],
    ['soleCarerInHost', 'EV-15', 'officer', []],
  ])('%s needs a newer %s', async (name, kind, issuerRole, others) => {
    const { caseRef } = await registered();
    const evidenceRecord = record({ kind, issuerRole });
    expect(await outdatedKindsAfter(caseRef, { familyInHostCountry: 'yes' }, evidenceRecord)).toEqual([]);
    expect(await outdatedKindsAfter(caseRef, { [name]: 'yes' })).toEqual([kind, ...others]);
    await patchLatest(caseRef, { evidence: [evidenceRecord] });
    const { evidence } = (await viewOf(caseRef)) as ReturnView;
    expect(evidence.filter((each) => each.kind === kind).map(({ counts }) => counts)).toEqual([false, true]);
  });

  const reassessment = (...more: object[]) => ({
    facts: { assessmentStatus: 'done' },
    evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' }), ...more],
  });
  const assessmentAfter = async (caseRef: string, patch: Record<string, unknown>) => {
    expect(await patchLatest(caseRef, patch, 'sara.senior')).toMatchObject({ changed: true });
    return ((await viewOf(caseRef)) as ReturnView).facts.assessmentStatus;
  };

  test('RF-07: evidence is outdated when a child loses the parent', async () => {
    const facts = baselineFacts({ childSituation: 'with-parent' });
    const { caseRef } = await registered(baseline({ facts, persons: [{ role: 'principal', ageBand: '12-15' }] }));
    const records = [record({ kind: 'EV-18', issuerRole: 'panel' }), record({ kind: 'EV-21', issuerRole: 'guardian' })];
    await patchLatest(caseRef, { evidence: records });
    expect(await assessmentAfter(caseRef, { facts: { childSituation: 'unaccompanied' } })).toBe('outdated');
    expect(await assessmentAfter(caseRef, reassessment(...records, record({ kind: 'EV-22', issuerRole: 'officer' })))).toBe('done');
    expect((await outdatedKindsAfter(caseRef, {})).sort()).toEqual(['EV-12', 'EV-18', 'EV-21', 'EV-22']);
  });

  test.each(['no', 'unknown'])('RF-07, RF-18: an adult found to be a child is reassessed (doubt: %s)', async (ageInDoubt) => {
    const { caseRef } = await registeredWithFacts({ assessmentStatus: 'none', ageInDoubt });
    const done = { facts: { assessmentStatus: 'done' } };
    expect(await assessmentAfter(caseRef, { ...done, persons: [{ role: 'principal', ageBand: '16-17' }] })).toBe('outdated');
    expect(await patchLatest(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    expect(await assessmentAfter(caseRef, reassessment())).toBe('done');
  });

  test('F-PR-02: each joining child is assessed once', async () => {
    const principalEntry = { role: 'principal', ageBand: '30-59' };
    const child = (given: string) => ({
      ...{ role: 'accompanying', relation: 'child', ageBand: '0-11' },
      identity: { names: [{ given, family: 'Joining' }] },
    });
    const { caseRef } = await registered(baseline({ persons: [principalEntry, child('Mirela')] }));
    const { personRef } = ((await viewOf(caseRef)) as ReturnView).persons[1]!;
    const first = { ...child('Mirella'), personRef };
    const done = { facts: { assessmentStatus: 'done' } };
    const assessmentWithCompanions = (...others: object[]) =>
      assessmentAfter(caseRef, { ...done, persons: [principalEntry, ...others], act: { reasons: 'As she has told us today.' } });
    expect(await assessmentWithCompanions(first, { role: 'accompanying', ageBand: '30-59' })).toBe('done');
    expect(await assessmentWithCompanions(first, child('Arben'))).toBe('outdated');
    expect(await assessmentWithCompanions(first, { role: 'accompanying' })).toBe('outdated');
    expect(await assessmentWithCompanions(first)).toBe('done');
    expect(await assessmentWithCompanions(child('Drita'))).toBe('outdated');
    expect(await patchLatest(caseRef, done)).toMatchObject({ errors: [{ rule: 'new-danger' }] });
    expect(await assessmentAfter(caseRef, reassessment())).toBe('done');
    expect(await assessmentAfter(caseRef, { facts: { otherDebts: 'yes' } })).toBe('done');
  });

  test.each([
    ['unknown', 'done', []],
    ['no', 'outdated', ['EV-02', 'EV-03']],
  ])('threats entered in an unknown fact that began as %s leave a same-day assessment %s', async (threatsReceived, status, ended) => {
    const { caseRef } = await registeredWithFacts({ threatsReceived });
    await patchLatest(caseRef, { facts: { threatsReceived: 'unknown' }, evidence: [record({ kind: 'EV-02', issuerRole: 'counsellor' })] });
    expect(await assessmentAfter(caseRef, { facts: { threatsReceived: 'yes' } })).toBe(status);
    expect(await outdatedKindsAfter(caseRef, {})).toEqual(ended);
  });

  test('SG-35: journey evidence is outdated when the escort is removed', async () => {
    const { caseRef } = await registered();
    expect(await outdatedKindsAfter(caseRef, { escortType: 'social' }, record({ kind: 'EV-35', issuerRole: 'specialist' }))).toEqual([]);
    expect(await outdatedKindsAfter(caseRef, { escortType: 'none' })).toEqual(['EV-22', 'EV-35']);
    expect(await outdatedKindsAfter(caseRef, { escortType: 'medical' })).toEqual([]);
    for (const escortType of ['social', 'none']) expect(await outdatedKindsAfter(caseRef, { escortType })).toEqual(['EV-22', 'EV-35']);
    expect(await outdatedKindsAfter(caseRef, { escortType: 'medical' })).toEqual([]);
  });

  test('SG-02: transit through a country of nationality needs a new assessment', async () => {
    const { caseRef } = await registered();
    expect(await outdatedKindsAfter(caseRef, { nationalities: ['AL', 'RS'], transitCountries: ['AL', 'ME'] })).toEqual(['EV-22']);
    expect(await outdatedKindsAfter(caseRef, { transitCountries: ['RS'] })).toEqual(['EV-01', 'EV-22']);
    const newAssessment = record({ kind: 'EV-01', issuerRole: 'assessor' });
    expect(await outdatedKindsAfter(caseRef, {}, newAssessment)).toEqual(['EV-01', 'EV-22']);
  });

  test('refiling evidence does not make it newer than the threats', async () => {
    const { caseRef } = await registered();
    await patchLatest(caseRef, { facts: { threatsReceived: 'yes' } });
    const { evidenceId, validFrom } = ((await viewOf(caseRef)) as ReturnView).evidence.find(({ kind }) => kind === 'EV-01')!;
    await retractRecord(caseRef, evidenceId);
    const doneOn = (day: string) =>
      patchLatest(caseRef, {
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
    const { caseRef } = await reportedBy('konrad.counsellor', { ...recruitedIn('NG-ED', 'GH'), familySupport: 'none' });
    const elsewhere = { facts: recruitedIn('NG-LA', 'GH') };
    for (const body of [elsewhere, { facts: recruitedIn('NG', 'GH') }, { facts: { traffickingPlaces: 'unknown' } }])
      expect(await patchLatest(caseRef, body)).toMatchObject(reportedRiskError('#/facts/traffickingPlaces'));
    expect(await patchLatest(caseRef, { facts: { familySupport: 'supportive' } })).toMatchObject(
      reportedRiskError('#/facts/familySupport'),
    );
    expect(await patchLatest(caseRef, { facts: recruitedIn('NG-ED', 'GH-AA', 'NG-LA') })).toMatchObject({ changed: true });
    expect(await patchLatest(caseRef, elsewhere, 'konrad.counsellor')).toMatchObject({ changed: true });
    const identified = record({ kind: 'EV-07', issuerRole: 'competent-authority' });
    const { evidenceIds } = await patchLatest(caseRef, { facts: recruitedIn('GH'), evidence: [identified] });
    // A place that was already removed does not block adding another.
    await retractRecord(caseRef, evidenceIds[0] as string);
    expect(await patchLatest(caseRef, { facts: recruitedIn('GH', 'NG-BO') })).toMatchObject({ changed: true });
  });

  test('any physician may warn against travel, but only a specialist clears it', async () => {
    const { caseRef } = await registered();
    const opinion = (outcome: string) => add(caseRef, record({ kind: 'EV-35', issuerRole: 'physician', outcome }));
    expect((await opinion('favourable')).body).toMatchObject({ errors: [{ rule: 'evidence-issuerRole' }] });
    expect((await opinion('adverse')).status).toBe(201);
  });

  test('a risk is attributed to its reporter even if an officer entered it first', async () => {
    const reported = { interimMeasure: 'yes' };
    const { caseRef } = await reportedBy('rita.representative', reported, baseline({ facts: baselineFacts(reported) }));
    expect(await patchLatest(caseRef, { facts: reported }, 'rita.representative')).toMatchObject({ changed: false });
    expect(await patchLatest(caseRef, MEASURE_LIFTED)).toMatchObject(measure);
  });

  test.each([
    ['a claim for compensation', { remedyStatus: 'claim-pending' }, { remedyStatus: 'concluded' }, 'remedyStatus'],
    [
      'an asylum claim, by a transfer',
      { asylumStatus: 'pending' },
      { responsibleStateTransfer: 'yes', destinationAdmission: 'temporary-right', nationalities: ['SN'] },
      'asylumStatus',
    ],
  ])('cannot be cleared without evidence: %s', async (_, reported, facts, name) => {
    const { caseRef } = await reportedBy('rita.representative', reported);
    expect(await patchLatest(caseRef, { facts })).toMatchObject(reportedRiskError(`#/facts/${name}`));
  });

  test.each([
    ['asylumStatus', 'pending', 'protected'],
    ['pregnancy', 'late', 'early'],
    ['pregnancy', 'early', 'no'],
  ])('cannot be downgraded: %s from %s to %s', async (name, reported, milder) => {
    const { caseRef } = await reportedBy('rita.representative', { [name]: reported });
    expect(await patchLatest(caseRef, { facts: { [name]: milder } })).toMatchObject(reportedRiskError(`#/facts/${name}`));
  });

  test('are restored when the evidence that cleared them is retracted', async () => {
    const { caseRef } = await registered();
    const act = { whose: 'representative' };
    await patchLatest(caseRef, { facts: { interimMeasure: 'yes' }, act });
    const { evidenceIds } = await patchLatest(caseRef, {
      ...MEASURE_LIFTED,
      act,
      evidence: [lawyerRecord('EV-10', { validUntil: today() })],
    });
    const now = intake.clock.now();
    intake.clock.set(new Date(now.getTime() + 86_400_000).toISOString());
    await retractRecord(caseRef, evidenceIds[0] as string).finally(() => intake.clock.set(now.toISOString()));
    expect((await viewOf(caseRef)).facts.interimMeasure).toBe('yes');
  });

  test('an age doubt can be cleared by a senior officer or by its only author', async () => {
    const [doubt, none] = [{ ageInDoubt: 'yes' }, { facts: { ageInDoubt: 'no' } }];
    const { caseRef } = await registered(baseline({ facts: { destinationCountry: 'AL', ...doubt } }));
    await patchLatest(caseRef, { facts: doubt }, 'ida.identifier');
    expect(await patchLatest(caseRef, none, 'ida.identifier')).toMatchObject({ type: '/problems/senior-required' });
    const guardianCase = await reportedBy('gabor.guardian', doubt, baseline({ facts: { destinationCountry: 'AL', ageInDoubt: 'no' } }));
    expect(await patchLatest(guardianCase.caseRef, none, 'gabor.guardian')).toMatchObject({ changed: true });
  });

  test('raising an age doubt does not permit a change of age', async () => {
    const girl = baseline({ facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal', ageBand: '16-17' }] });
    const { caseRef } = await registered(girl);
    expect(await patchLatest(caseRef, { facts: { ageInDoubt: 'yes' } }, 'ida.identifier')).toMatchObject({ changed: true });
    expect(await patchLatest(caseRef, { persons: [{ role: 'principal', ageBand: '21-29' }] })).toMatchObject({
      type: '/problems/senior-required',
    });
  });

  test("an officer cannot change a child's age to adult if the child's best interests oppose return", async () => {
    const mother = { role: 'principal', ageBand: '21-29' };
    const child = { role: 'accompanying', bestInterestsOutcome: 'against-return' };
    const { caseRef, persons } = await registered(baseline({ facts: { destinationCountry: 'AL' }, persons: [mother, child] }));
    const aged = (ageBand: string) => patchLatest(caseRef, { persons: [mother, { ...child, personRef: persons[1]?.personRef, ageBand }] });
    expect(await aged('21-29')).toMatchObject({ type: '/problems/senior-required' });
    expect(await aged('16-17')).toMatchObject({ changed: true });
  });

  test('a graver risk returns when the evidence that downgraded it is retracted', async () => {
    const { caseRef } = await registered();
    await invite(caseRef, 'rita.representative', 'representative');
    await patchLatest(caseRef, { facts: { asylumStatus: 'pending' }, act: { whose: 'representative' } });
    const { body } = await add(caseRef, lawyerRecord('EV-09'));
    expect(await patchLatest(caseRef, { facts: { asylumStatus: 'protected' } }, 'rita.representative')).toMatchObject({ changed: true });
    expect(await patchLatest(caseRef, { facts: { asylumStatus: 'none' } })).toMatchObject(reportedRiskError('#/facts/asylumStatus'));
    await retractRecord(caseRef, body.evidenceIds[0] as string);
    expect((await viewOf(caseRef)).facts.asylumStatus).toBe('pending');
  });

  test('no invited user can override a recorded refusal with a fact', async () => {
    const { caseRef, persons } = await registered();
    await invite(caseRef, 'konrad.counsellor', 'counsellor');
    const refusal = { personRef: persons[0]?.personRef, code: 'CN-02', given: false };
    await http
      .post(`/api/returns/${caseRef}/consents`)
      .set(await as('olga.officer'))
      .send(refusal)
      .expect(201);
    const overridden = await patchLatest(caseRef, { facts: { shareWithPartner: 'yes' } }, 'konrad.counsellor');
    expect(overridden).toMatchObject({ type: '/problems/word-of-the-person' });
  });

  test.each(['konrad.counsellor', 'rita.representative'] as const)('%s can record the person’s disclosures', async (user) => {
    const { caseRef } = await reportedBy(user, { lgbti: 'yes' });
    expect((await viewOf(caseRef)).facts.exposedGroup).toBe('yes');
    expect(await patchLatest(caseRef, { facts: { lgbti: null } }, user)).toMatchObject({
      errors: [{ pointer: '#/facts/lgbti', rule: 'not-yours' }],
    });
  });

  test('are not cleared by evidence about another country', async () => {
    const { caseRef } = await reportedBy('konrad.counsellor', { threatsReceived: 'yes' });
    const facts = { destinationCountry: 'GE', destinationRegion: null, threatsReceived: 'no' };
    expect(await patchLatest(caseRef, { facts, evidence: [record({ kind: 'EV-01', issuerRole: 'assessor' })] })).toMatchObject({
      changed: true,
    });
    await patchLatest(caseRef, { facts: { destinationCountry: 'AL', destinationRegion: 'AL-11', threatsReceived: 'no' } });
    expect((await viewOf(caseRef)).facts.threatsReceived).toBe('yes');
  });

  test('a refusal told to a counsellor is not overridden by old consent evidence', async () => {
    const { caseRef, persons } = await reportedBy('konrad.counsellor', { shareWithPartner: 'no' });
    intake.clock.advance({ minutes: 1 }); // If consent and refusal have the same timestamp, the refusal wins.
    const consent = { ...SIGNED, personRef: persons[0]?.personRef, code: 'CN-02', given: true };
    const { body } = await http
      .post(`/api/returns/${caseRef}/consents`)
      .set(await as('olga.officer'))
      .send(consent);
    expect(body.type).toBe('/problems/word-of-the-person');
  });

  const principal = { role: 'principal', ageBand: '21-29' };
  const withChild = () => baseline({ persons: [principal, { role: 'accompanying', ageBand: '0-11', travelFitness: 'fit' }] });

  test('a risk about a companion is cleared only by evidence about that companion', async () => {
    const { caseRef, persons } = await registered(withChild());
    const [mother, child] = persons.map(({ personRef }) => personRef);
    const is = (travelFitness: string) => ({ persons: [principal, { role: 'accompanying', personRef: child, travelFitness }] });
    expect(await patchLatest(caseRef, { ...is('unfit'), act: { whose: 'guardian' } })).toMatchObject({ changed: true });
    const unfit = reportedRiskError('#/persons/1/travelFitness');
    expect(await patchLatest(caseRef, is('fit'))).toMatchObject(unfit);
    expect(await patchLatest(caseRef, { ...is('fit'), evidence: [record({ persons: [mother] })] })).toMatchObject(unfit);
    const { evidenceIds } = await patchLatest(caseRef, { ...is('fit'), evidence: [record({ persons: [child] })] });
    expect((await viewOf(caseRef)).facts.travelFitness).toBe('fit');
    await retractRecord(caseRef, evidenceIds[0] as string);
    expect((await viewOf(caseRef)).facts.travelFitness).toBe('unfit');
  });

  test.each(['at once', 'later'])('follow a child who is removed and added again %s', async (when) => {
    const { caseRef } = await reportedBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, withChild());
    if (when === 'later') expect(await patchLatest(caseRef, { persons: [principal] }, 'sara.senior')).toMatchObject({ changed: true });
    const persons = [principal, { key: 'child', role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' }];
    const determined = (validFrom: string) => ({
      persons,
      evidence: [record({ kind: 'EV-18', issuerRole: 'panel', persons: ['child'], validFrom })],
    });
    expect(await patchLatest(caseRef, determined(dayFromNow(-2)), 'sara.senior')).toMatchObject(
      reportedRiskError('#/persons/1/bestInterestsOutcome'),
    );
    expect(await patchLatest(caseRef, determined(today()), 'sara.senior')).toMatchObject({ changed: true });
  });

  test('still apply to a child who is entered a second time before the first entry is removed', async () => {
    const { caseRef, persons } = await reportedBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, withChild());
    const assessmentWithCompanions = (personRef: unknown) => ({ role: 'accompanying', personRef });
    const twice = [
      principal,
      assessmentWithCompanions(persons[1]?.personRef),
      { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' },
    ];
    const again = (await patchLatest(caseRef, { persons: twice })).persons[2].personRef;
    expect(await patchLatest(caseRef, { persons: [principal, assessmentWithCompanions(again)] }, 'sara.senior')).toMatchObject(
      reportedRiskError('#/persons/1/bestInterestsOutcome'),
    );
  });

  test.each(['against-return', 'pending'])('a guardian’s “%s” on a mother’s return applies to the child', async (bestInterestsOutcome) => {
    const { caseRef } = await reportedBy('gabor.guardian', { bestInterestsOutcome }, withChild());
    expect((await viewOf(caseRef)).facts).toMatchObject({ bestInterestsOutcome });
    await patchLatest(caseRef, { facts: { bestInterestsOutcome: 'for-return' } }, 'gabor.guardian');
    expect((await viewOf(caseRef)).persons).toContainEqual(
      expect.objectContaining({ role: 'accompanying', bestInterestsOutcome: 'for-return' }),
    );
  });

  test('a guardian’s statement applies to the child while the mother’s age is unknown', async () => {
    const child = { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'pending' };
    const early = baseline({ persons: [principal, child], evidence: [record({ kind: 'EV-18', issuerRole: 'panel' })] });
    const { caseRef, persons } = await reportedBy('gabor.guardian', { bestInterestsOutcome: 'pending' }, early);
    const cleared = { persons: [principal, { ...child, personRef: persons[1]?.personRef, bestInterestsOutcome: 'for-return' }] };
    expect(await patchLatest(caseRef, cleared)).toMatchObject(reportedRiskError('#/persons/1/bestInterestsOutcome'));
  });

  const childOutcomeOf = async (caseRef: string): Promise<unknown> =>
    (await viewOf(caseRef)).persons.find(({ role }: { role: string }) => role === 'accompanying').bestInterestsOutcome;

  test.each([
    ['against-return', 'against-return', 'for-return'],
    ['against-return', 'against-return', 'pending'],
    ['pending', 'against-return', 'for-return'],
  ])('a guardian cannot retract an earlier statement: %s, then %s and %s', async (initial, first, second) => {
    const assessmentWithCompanions = baseline({
      persons: [principal, { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: initial }],
    });
    const { caseRef } = await reportedBy('gabor.guardian', { bestInterestsOutcome: first }, assessmentWithCompanions);
    await patchLatest(caseRef, { facts: { bestInterestsOutcome: second } }, 'gabor.guardian');
    expect(await childOutcomeOf(caseRef)).toBe('against-return');
  });

  test('a guardian cannot retract another guardian’s statement by repeating it', async () => {
    const { caseRef } = await registered(withChild());
    await patchLatest(caseRef, { facts: { bestInterestsOutcome: 'against-return' }, act: { whose: 'guardian' } });
    await invite(caseRef, 'gabor.guardian', 'guardian');
    for (const bestInterestsOutcome of ['for-return', 'against-return', 'pending', 'for-return']) {
      await patchLatest(caseRef, { facts: { bestInterestsOutcome } }, 'gabor.guardian');
      expect(await childOutcomeOf(caseRef)).toBe('against-return');
    }
  });

  test('a guardian can state the first best-interests result for a child', async () => {
    const { caseRef } = await reportedBy('gabor.guardian', { bestInterestsOutcome: 'for-return' }, withChild());
    expect(await childOutcomeOf(caseRef)).toBe('for-return');
  });

  test('a statement in favour of the return of an underage mother does not cover her baby', async () => {
    const persons = [
      { role: 'principal', ageBand: '16-17' },
      { role: 'accompanying', ageBand: '0-11' },
    ];
    const young = baseline({ facts: { destinationCountry: 'AL' }, persons, evidence: [] });
    const { caseRef } = await reportedBy('gabor.guardian', { bestInterestsOutcome: 'for-return' }, young);
    expect(await childOutcomeOf(caseRef)).toBe('unknown');
    // A statement that the guardian made about both is retracted for both.
    for (const bestInterestsOutcome of ['pending', 'for-return']) {
      await patchLatest(caseRef, { facts: { bestInterestsOutcome } }, 'gabor.guardian');
      expect(await childOutcomeOf(caseRef)).toBe(bestInterestsOutcome);
    }
  });

  test('a statement against return applies to the baby of a mother who counts as a child', async () => {
    const persons = [
      { role: 'principal', ageBand: '16-17' },
      { role: 'accompanying', ageBand: '0-11', bestInterestsOutcome: 'for-return' },
    ];
    const young = baseline({ facts: { destinationCountry: 'AL' }, persons, evidence: [] });
    const { caseRef } = await reportedBy('gabor.guardian', { bestInterestsOutcome: 'against-return' }, young);
    expect(await childOutcomeOf(caseRef)).toBe('against-return');
  });

  test('rejects a registration that records a statement against a child’s return as a fact about the mother', async () => {
    const { body } = await register({ ...withChild(), facts: baselineFacts({ bestInterestsOutcome: 'against-return' }) });
    expect(body.errors).toMatchObject([{ pointer: '#/facts/bestInterestsOutcome', rule: 'contradiction' }]);
  });

  test('need new evidence when reported again', async () => {
    const threats = { threatsReceived: 'yes' };
    const { caseRef } = await reportedBy('konrad.counsellor', threats);
    await add(caseRef, record({ kind: 'EV-01', issuerRole: 'assessor' }));
    expect(await patchLatest(caseRef, { facts: threats }, 'konrad.counsellor')).toMatchObject({ changed: true });
    expect(await patchLatest(caseRef, { facts: { threatsReceived: 'no' } })).toMatchObject(reportedRiskError('#/facts/threatsReceived'));
  });

  test('a restored risk does not overwrite a graver risk set in the same request', async () => {
    const child = baseline({ facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal', ageBand: '12-15' }], evidence: [] });
    const { caseRef } = await reportedBy('gabor.guardian', { bestInterestsOutcome: 'pending' }, child);
    await patchLatest(caseRef, {
      facts: { bestInterestsOutcome: 'for-return' },
      evidence: [record({ kind: 'EV-18', issuerRole: 'panel' })],
    });
    expect((await viewOf(caseRef)).facts.bestInterestsOutcome).toBe('for-return');
    await patchLatest(caseRef, { facts: { destinationCountry: 'GE', bestInterestsOutcome: 'against-return' } });
    expect((await viewOf(caseRef)).facts.bestInterestsOutcome).toBe('against-return');
  });
});
