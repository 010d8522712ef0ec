import { baselineEvidence, baselineFacts, baselineWindow, FULL_RUN } from '@safeguard/testing';
import * as fc from 'fast-check';
import {
  as,
  baseline,
  http,
  intake,
  patch,
  record,
  registered,
  patchLatest,
  setUpReturns,
  today,
  reportedBy,
  viewOf,
} from '../../../test/returns-setup.js';
import type { ReturnView } from '../../casework/returns/return-view.dto.js';

setUpReturns();

const threats = (value: string) => ({ facts: { threatsReceived: value } });
const inError = { enteredInError: ['threatsReceived'] };
const REASON = { act: { reasons: 'The threat was entered on the wrong case.' } };
const assessment = async (caseRef: string) => (await viewOf(caseRef)).facts.assessmentStatus;
const minutesLater = (minutes: number) => intake.moveTo(new Date(intake.clock.now().getTime() + minutes * 60_000));
const countingKindsOf = ({ evidence }: ReturnView) => evidence.filter(({ counts }) => counts).map(({ kind }) => kind);

describe('a fact entered in error', () => {
  test('can be undone by its author, which restores the assessment and safety plan that it outdated', async () => {
    const { caseRef } = await registered();
    await patchLatest(caseRef, { evidence: [record({ kind: 'EV-02', issuerRole: 'counsellor' })] });
    await patchLatest(caseRef, threats('yes'));
    await patchLatest(caseRef, { facts: { otherDebts: 'yes' } });
    expect(await assessment(caseRef)).toBe('outdated');
    await patchLatest(caseRef, threats('no'));
    const view = await viewOf(caseRef);
    expect(view.facts).toMatchObject({ assessmentStatus: 'done', threatsReceived: 'no', otherDebts: 'yes' });
    expect(countingKindsOf(view)).toContain('EV-02');
    const { body } = await http.get(`/api/returns/${caseRef}/corrections`).set(await as('olga.officer'));
    expect(body.corrected).toMatchObject([{ fact: 'threatsReceived', entered: 'yes', previous: 'no' }]);
    expect(body.correctable).toMatchObject([{ fact: 'otherDebts', entered: 'yes', needsSeniorOfficer: false }]);
  });

  test('leaves the assessment outdated while another new risk remains', async () => {
    const { caseRef } = await registered();
    await patchLatest(caseRef, { facts: { threatsReceived: 'yes', familyInvolved: 'yes' } });
    await patchLatest(caseRef, threats('no'));
    expect(await assessment(caseRef)).toBe('outdated');
  });

  test('does not cause a known danger to count as new when that danger is restored', async () => {
    const { caseRef } = await registered(baseline({ facts: baselineFacts({ destinationCountry: 'AL', threatsReceived: 'yes' }) }));
    await patchLatest(caseRef, threats('no'));
    await patchLatest(caseRef, threats('yes'));
    await patchLatest(caseRef, { facts: { otherDebts: 'yes' } });
    expect((await viewOf(caseRef)).facts).toMatchObject({ assessmentStatus: 'done', threatsReceived: 'yes' });
  });

  test('restores the fact values that entering a wrong destination had cleared', async () => {
    const facts = baselineFacts({ destinationCountry: 'AL', shareWithOriginAuthorities: 'yes' });
    const { caseRef } = await registered(baseline({ facts }));
    const before = await viewOf(caseRef);
    await patchLatest(caseRef, { facts: { destinationCountry: 'AM' } });
    expect((await viewOf(caseRef)).facts.shareWithOriginAuthorities).toBeUndefined();
    await patchLatest(caseRef, { facts: { destinationCountry: 'AL' } });
    const after = await viewOf(caseRef);
    expect([after.facts, countingKindsOf(after)]).toEqual([before.facts, countingKindsOf(before)]);
  });

  test("needs a senior officer and a reason if it is another user's", async () => {
    const { caseRef } = await registered();
    await patchLatest(caseRef, threats('yes'));
    expect(await patchLatest(caseRef, { ...inError, ...REASON }, 'omar.officer')).toMatchObject({ status: 403 });
    expect(await patchLatest(caseRef, inError, 'sara.senior')).toMatchObject({ errors: [{ rule: 'reason-required' }] });
    await patchLatest(caseRef, { ...inError, ...REASON }, 'sara.senior');
    expect((await viewOf(caseRef)).facts).toMatchObject({ assessmentStatus: 'done', threatsReceived: 'no' });
  });

  test('is an ordinary change after 15 minutes, unless a senior officer corrects it', async () => {
    const [changed, corrected] = [(await registered()).caseRef, (await registered()).caseRef];
    for (const caseRef of [changed, corrected]) await patchLatest(caseRef, threats('yes'));
    await minutesLater(16);
    await patchLatest(changed, threats('no'));
    expect(await assessment(changed)).toBe('outdated');
    expect(await patchLatest(corrected, { ...inError, ...REASON })).toMatchObject({ status: 403 });
    await patchLatest(corrected, { ...inError, ...REASON }, 'sara.senior');
    expect(await assessment(corrected)).toBe('done');
  });

  test('a consent refusal or a risk that a lawyer reported cannot be marked as entered in error', async () => {
    const { caseRef } = await reportedBy('rita.representative', { interimMeasure: 'yes' });
    await patchLatest(caseRef, { facts: { consentStatus: 'refused' } });
    const refused = async (name: string) => (await patchLatest(caseRef, { enteredInError: [name], ...REASON }, 'sara.senior')).errors;
    expect(await refused('interimMeasure')).toMatchObject([{ rule: 'warned-of' }]);
    expect(await refused('consentStatus')).toMatchObject([{ rule: 'not-correctable' }]);
  });
});

describe('the order of first entry', () => {
  const ofJourney = (kind: string, issuerRole: string) => record({ kind, issuerRole, validUntil: baselineWindow(today()).latest });

  test('a travel plan binds to the first dates entered, but a specialist opinion counts only if the dates came first', async () => {
    const window = baselineWindow(today());
    const evidence = [ofJourney('EV-22', 'officer'), ofJourney('EV-35', 'specialist')];
    const { caseRef } = await registered(baseline({ travelWindow: undefined, evidence }));
    await patchLatest(caseRef, { travelWindow: { ...window, latest: window.earliest } });
    expect(countingKindsOf(await viewOf(caseRef))).toEqual(['EV-22']);
    await patchLatest(caseRef, { travelWindow: window });
    expect(countingKindsOf(await viewOf(caseRef))).toEqual([]);
  });

  test('a harmless case entered in any order reaches the same result', async () => {
    const facts = baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', gender: 'feminine', pregnancy: 'early' });
    const { consentStatus, consentUnderstood, destinationCountry, destinationRegion, ...others } = facts;
    type Part = { facts?: object; evidence?: object[]; travelWindow?: object };
    const parts: Part[] = [
      // These facts are entered in pairs, because a region requires its country and `consentUnderstood` requires a given consent.
      { facts: { destinationCountry, destinationRegion } },
      { facts: { consentStatus, consentUnderstood } },
      ...Object.entries(others).map(([name, value]) => ({ facts: { [name]: value } })),
      ...baselineEvidence(today()).map((each) => ({ evidence: [each] })),
      { travelWindow: baselineWindow(today()) },
    ];
    const merged = (some: Part[]): Part =>
      some.reduce((all, part) => ({
        ...all,
        ...part,
        facts: { ...all.facts, ...part.facts },
        evidence: [...(all.evidence ?? []), ...(part.evidence ?? [])],
      }));
    const resultOf = async (saves: Part[][]) => {
      const { caseRef } = await registered({ persons: [{ role: 'principal', ageBand: '21-29' }] });
      let revision = 1;
      for (const save of saves) {
        const { status, body } = await patch(caseRef, revision, merged(save));
        expect([status, body.errors]).toEqual([200, undefined]);
        revision = body.revision;
      }
      const view = await viewOf(caseRef);
      return { facts: view.facts, evidence: countingKindsOf(view).sort() };
    };
    const expected = await resultOf([parts]);
    expect(expected.evidence).toHaveLength(baselineEvidence(today()).length);
    const orders = fc.shuffledSubarray(parts, { minLength: parts.length });
    await fc.assert(
      fc.property(orders, async (order) => {
        const saves = Array.from({ length: Math.ceil(order.length / 10) }, (_, index) => order.slice(index * 10, index * 10 + 10));
        expect(await resultOf(saves)).toEqual(expected);
      }),
      { numRuns: FULL_RUN ? 60 : 5, endOnFailure: true },
    );
  });
});

describe('replacing a 1 January placeholder with the real birthday', () => {
  const persons = (birthDate: string) => [
    {
      role: 'principal',
      identity: {
        names: [{ full: 'Amal Placeholder' }],
        birthDate,
        numbers: [{ kind: 'passport', number: `N77${birthDate.slice(0, 4)}` }],
      },
    },
  ];

  test('keeps the person and the evidence', async () => {
    const { caseRef } = await registered(baseline({ persons: persons('1993-01-01') }));
    const before = await viewOf(caseRef);
    expect(await patchLatest(caseRef, { persons: persons('1993-11-23') })).toMatchObject({ revision: 2 });
    const after = await viewOf(caseRef);
    expect(countingKindsOf(before)).not.toEqual([]);
    expect([after.persons, countingKindsOf(after)]).toEqual([before.persons, countingKindsOf(before)]);
  });

  test('sets the evidence aside if the person turns out to be a child', async () => {
    const year = Number(today().slice(0, 4)) - 18;
    const { caseRef } = await registered(baseline({ persons: persons(`${year}-01-01`) }));
    expect(await patchLatest(caseRef, { persons: persons(`${year}-12-31`) }, 'sara.senior')).toMatchObject({ revision: 2 });
    expect(countingKindsOf(await viewOf(caseRef))).toEqual([]);
  });
});
