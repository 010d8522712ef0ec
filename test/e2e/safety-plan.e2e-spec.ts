import type { DemoUserName } from '@safeguard/identity';
import { SIGNED, until } from '@safeguard/testing';
import {
  baselineCase,
  caseOf,
  confirmAllServices,
  consentToHandover,
  dayFrom,
  makeFirstVisitDue,
  recordEarlyRemoval,
  registerCase,
  requestFor,
  waitForState,
} from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
let caseRef: string;
beforeAll(async () => {
  system = await TestSystem.start();
});
afterAll(() => system.stop());

const PARTNER = 'carla.coordinator';
const read = async (user: DemoUserName, path: string) => (await system.get(user, `/api/returns/${caseRef}/${path}`)).body;
const act = async (user: DemoUserName, path: string, body: object) =>
  system.send(user, 'post', `/api/returns/${caseRef}/${path}`, body, (await caseOf(system, caseRef)).body.revision);
const alertsOf = async (user: DemoUserName) => {
  await system.settled();
  return (await system.get(user, `/api/alerts?caseRef=${caseRef}&code=AL-120`)).body.items.map(({ reasons }) => reasons).sort();
};

const ofPartner = (risk: string, service: string, more: object) => ({ risk, takenBy: 'partner', service, isAgreed: true, ...more });
const MEASURES = [
  ofPartner('threatsReceived', 'SV-18', { measure: 'Liaison, because the madam phoned.', due: 'arrival', noteForPartner: 'Call daily.' }),
  ofPartner('debtOutstanding', 'SV-19', {
    ...{ measure: 'Advice on the madam’s claim.', due: 'first-follow-up' },
    ...{ isAgreed: false, noteForPartner: 'Offer it again.' },
  }),
];
const PLAN = { outcome: 'favourable', measures: MEASURES };

// The tests share one case and run in order.
test('a forced return is cleared by a written safety plan and senior review, once the partner confirms the plan’s services', async () => {
  const forced = { returnBasis: 'forced', returnDecision: 'enforceable', appealStatus: 'exhausted' } as const;
  const base = baselineCase(system, { facts: { ...forced, threatsReceived: 'yes', debtOutstanding: 'yes' } }) as { evidence: object[] };
  const shown = { outcome: 'favourable', basis: 'shown', validFrom: dayFrom(system, 0) };
  const more = [
    { ...shown, kind: 'EV-10', issuerRole: 'lawyer' },
    { ...shown, kind: 'EV-31', issuerRole: 'nrm-lead' },
  ];
  caseRef = await registerCase(system, { ...base, evidence: [...base.evidence, ...more] });
  await waitForState(system, caseRef, 'blocked');
  await act('olga.officer', 'access', { userId: system.userIdOf('konrad.counsellor'), role: 'counsellor' });
  expect(await read('konrad.counsellor', 'safety-plan')).toEqual({ risks: ['threatsReceived', 'debtOutstanding'], plan: null });
  const incomplete = await act('konrad.counsellor', 'safety-plan', { ...PLAN, measures: MEASURES.slice(0, 1) });
  expect(incomplete.body.errors).toMatchObject([{ rule: 'measure-missing', detail: expect.stringContaining('debtOutstanding') }]);
  expect((await act('konrad.counsellor', 'safety-plan', PLAN)).body).toMatchObject({ revision: 2, evidenceIds: [expect.any(String)] });

  const { items: tasks } = await until(async () => read('olga.officer', 'tasks').then((list) => !list.underReview && list));
  const safeguards: string[] = tasks.find(({ id }) => id === 'senior-review').parts[0].document.safeguards;
  const bare = { ...shown, kind: 'EV-34', basis: 'issued', issuerRole: 'senior-officer', safeguards };
  await act('selim.senior', 'evidence', bare);
  expect(await waitForState(system, caseRef, 'blocked')).toMatchObject({ turn: { about: 'content-missing', codes: ['EV-34'] } });
  const review = (answers: object[]) => act('selim.senior', 'senior-review', { outcome: 'favourable', answers });
  const same = ['SG-10', 'SG-44'].map((safeguard) => ({ safeguard, reasons: 'Considered; no real risk arises.' }));
  expect((await review(same)).body.errors).toMatchObject([{ pointer: '#/answers/1/reasons', rule: 'answer-identical' }]);
  expect((await review([{ safeguard: 'SG-44', reasons: ' '.repeat(30) }])).status).toBe(422);
  const answers = safeguards.map((safeguard) => ({ safeguard, reasons: `The madam is in prison, which answers ${safeguard}.` }));
  expect((await review(answers)).status).toBe(201);
  expect((await read('olga.officer', 'senior-review')).items).toMatchObject([{ answers }]);

  await consentToHandover(system, caseRef);
  expect((await waitForState(system, caseRef, 'awaiting-support')).reasons).toContain('SV-19');
  await confirmAllServices(system, caseRef);
  await waitForState(system, caseRef, 'ready-for-decision');
  expect((await read('olga.officer', 'safety-plan')).plan.measures).toMatchObject(MEASURES.map((row) => ({ ...row, isConfirmed: true })));
});

test('a monitor sees the services and safeguards but no risk or text, which the person’s export has', async () => {
  const [plan, reviews] = [await read('mona.monitor', 'safety-plan'), await read('mona.monitor', 'senior-review')];
  expect(plan).toMatchObject({ risks: [], plan: { measures: ['SV-18', 'SV-19'].map((service) => ({ service, risk: null })) } });
  expect(reviews.items).toHaveLength(1);
  expect(JSON.stringify([plan, reviews, await read('mona.monitor', 'timeline')])).not.toMatch(/madam|daily/);
  const [{ writtenEvidence }] = (await read('dina.dpo', 'subject-export')).files;
  expect(writtenEvidence).toMatchObject([{ kind: 'EV-02', measures: MEASURES }, { kind: 'EV-34' }]);
});

test('the partner reads a note only with consent CN-04 and the person’s agreement, and never the risk or the measure', async () => {
  await recordEarlyRemoval(system, caseRef);
  expect((await read(PARTNER, 'handover')).safetyNotes).toEqual([]);
  const [{ personRef }] = (await caseOf(system, caseRef)).body.persons;
  await act('olga.officer', 'consents', { personRef, code: 'CN-04', given: true, ...SIGNED });
  const handover = await read(PARTNER, 'handover');
  expect(handover.safetyNotes).toEqual([{ service: 'SV-18', note: 'Call daily.' }]);
  expect(JSON.stringify([handover, await requestFor(system, caseRef)])).not.toContain('madam');
  expect((await system.get(PARTNER, `/api/returns/${caseRef}/safety-plan`)).status).toBe(403);
});

test('a measure that is missing on arrival or at the first follow-up alerts the officer and the monitor', async () => {
  expect((await requestFor(system, caseRef)).body.safetyMeasures).toEqual(['SV-18']);
  const measures = ['SV-18', 'SV-22'].map((service) => ({ service, inPlace: false }));
  const arrival = { condition: 'safe', at: system.clock.now().toISOString(), measures };
  expect((await system.send(PARTNER, 'post', `/api/returns/${caseRef}/arrival`, arrival)).status).toBe(201);
  for (const user of ['olga.officer', 'mona.monitor'] as const) expect(await alertsOf(user)).toEqual([['SV-18']]);

  await makeFirstVisitDue(system, caseRef);
  const visits = async () => (await system.get(PARTNER, '/api/follow-ups')).body.items;
  const [first] = await visits();
  expect(first.safetyMeasures).toEqual(['SV-19']);
  const report = { contact: 'in-person', safety: 'safe', retrafficking: 'none', measures: [{ service: 'SV-19', inPlace: false }] };
  expect((await system.send(PARTNER, 'post', `/api/follow-ups/${first.followUpId}/report`, report)).status).toBe(201);
  for (const user of ['olga.officer', 'mona.monitor'] as const) expect(await alertsOf(user)).toEqual([['SV-18'], ['SV-19']]);
  expect((await visits())[0].safetyMeasures).toEqual([]);
  expect((await read('olga.officer', 'safety-plan')).plan.measures).toMatchObject([{ isInPlace: false }, { isInPlace: false }]);
});

test('the plan for a destitute person’s forced return answers the assessment’s findings, and satisfies SG-52', async () => {
  const forced = { returnBasis: 'forced', returnDecision: 'enforceable', appealStatus: 'exhausted' } as const;
  const alone = { familySupport: 'hostile', networkAtDestination: 'no', criminalisationRisk: 'yes' } as const;
  caseRef = await registerCase(system, baselineCase(system, { facts: { ...forced, ...alone, safeHousing: 'yes', incomePlan: 'yes' } }));
  expect((await waitForState(system, caseRef, 'blocked')).reasons).toContain('SG-52');
  const { risks } = await read('olga.officer', 'safety-plan');
  expect(risks).toEqual(Object.keys(alone));
  expect((await read('olga.officer', 'assessment')).form.flatMap(({ risk }) => risk ?? [])).toEqual(risks);
  const measures = risks.map((risk: string) => ofPartner(risk, 'SV-03', { measure: `A measure for ${risk}.`, due: 'arrival' }));
  const { revision } = (await act('olga.officer', 'safety-plan', { outcome: 'favourable', measures })).body;
  expect(revision).toBe(2);
  const { review } = await until(async () => caseOf(system, caseRef).then(({ body }) => body.state !== 'under-review' && body));
  expect(review.satisfied).toContain('SG-52');
});
