import {
  AUTHORITY_CONDITIONS,
  DANGERS,
  DECLINE_REASONS,
  ENQUIRY_OUTCOMES,
  EVIDENCE_ISSUERS,
  FACTS,
  FOLLOW_UP_ACTIONS,
  OBSERVATION_FINDINGS,
  PENDING_VALUES,
  PLAN_ENDINGS,
  SAFETIES,
  TRAFFICKING_SIGNS,
  URGENCIES,
  WARNINGS,
} from '@safeguard/contracts';
import { POLICY } from '@safeguard/identity';
import { SIGNED } from '@safeguard/testing';
import { isAdverse, statedConcerns, statedLacks } from '../../apps/console/src/cases/case/assessment.js';
import { STOP_CAUSES } from '../../apps/intake/src/decision/stop/stop.dto.js';
import { PROCESS_RULES } from '../../apps/intake/src/person/rules/process-rules.js';
import { RECHECK_KINDS } from '../../apps/intake/src/travel/pre-departure-check/recheck-kind.js';
import { referralForm } from '../../apps/intake/test/referral-setup.js';
import { ARRIVAL_CONDITIONS } from '../../apps/reintegration-partner/src/support/arrival/arrival-condition.js';
import { submitPage } from '../compatibility/person-page.js';
import {
  baselineCase,
  caseOf,
  confirmAllServices,
  consentToHandover,
  dayFrom,
  flightToTirana,
  makeFirstVisitDue,
  recordEarlyRemoval,
  registerCase,
  requestFor,
  uniqueIdentity,
} from './cases.js';
import { TestSystem } from './test-system.js';

/*
 * Sends every code with which somebody can report a danger, each on its own case, and checks who is alerted. The rows come from the
 * product's vocabularies, so a new code fails until it has recipients here or is declared to be no danger.
 */

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start({ environment: { REINTEGRATION_PARTNER_DEMONSTRATION_PLACES: '1000' } });
});
afterAll(() => system.stop());

const OFFICER = 'olga.officer';
const SENIOR = 'sara.senior';
const MONITOR = 'mona.monitor';
const LAWYER = 'rita.representative';
const PARTNER = 'carla.coordinator';
const IDENTIFIER = 'ida.identifier';
const USERS = {
  officer: OFFICER,
  'senior-officer': SENIOR,
  monitor: MONITOR,
  representative: LAWYER,
  guardian: 'gabor.guardian',
  counsellor: 'konrad.counsellor',
  assessor: 'asha.assessor',
  'partner-coordinator': PARTNER,
  'partner-caseworker': 'casper.caseworker',
};
const INVITED = ['representative', 'guardian', 'counsellor', 'assessor'];
const WORDS = 'The recruiter has come back to the village and asks about her.';

/** Marks a code that reports no danger to the person. It is not sent. */
const NO_DANGER = 'no danger';
const AUTHORITY = [OFFICER, MONITOR];
const EVERYBODY = [OFFICER, SENIOR, MONITOR, LAWYER];

interface Report {
  readonly name: string;
  /** The users who must get an alert. Undefined if nobody has classified the code. */
  readonly reaches: readonly string[] | undefined;

  readonly send: (caseRef: string) => Promise<unknown>;
}

type Recipients = readonly string[] | typeof NO_DANGER;

function reports(
  name: string,
  codes: readonly string[],
  recipients: Readonly<Record<string, Recipients>> | ((code: string) => Recipients),
  send: (caseRef: string, code: string) => Promise<unknown>,
): Report[] {
  return codes.flatMap((code) => {
    const reaches = typeof recipients === 'function' ? recipients(code) : recipients[code];
    return reaches === NO_DANGER ? [] : [{ name: `${name} ${code}`, reaches, send: (caseRef) => send(caseRef, code) }];
  });
}

/** Sends a write that must succeed. A change to a case names its current revision. */
async function post(user: string, path: string, body: object, method = 'post') {
  const caseRef = /^returns\/([^/]+)(\/(decision|evidence|rechecks))?$/.exec(path)?.[1];
  const revision = caseRef === undefined ? undefined : (await caseOf(system, caseRef)).body.revision;
  const answer = await system.send(user, method, `/api/${path}`, body, revision);
  if (answer.status >= 300) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
  return answer.body;
}

/** Returns the role's user, and gives it access to the case if it needs an invitation. */
async function userOn(caseRef: string, role: string): Promise<string> {
  const user = USERS[role];
  if (INVITED.includes(role)) await post(OFFICER, `returns/${caseRef}/access`, { userId: system.userIdOf(user), role });
  return user;
}

const now = () => system.clock.now().toISOString();
const principalOf = async (caseRef: string) => (await caseOf(system, caseRef)).body.persons[0].personRef;

const stopBy = async (caseRef: string, role: string) => post(await userOn(caseRef, role), `returns/${caseRef}/stop`, { reasons: WORDS });
const STOPPING_ROLES = Object.keys(POLICY['return.stop'].who);
const isOfAuthority = (role: string) => role === 'officer' || role === 'senior-officer';

/** Facts without which a value would contradict the baseline case. */
const IMPLIED = {
  soleCarerInHost: { familyInHostCountry: 'yes' },
  presenceNeeded: { proceedings: 'trial' },
  childSituation: { ageInDoubt: 'yes' },
};

/** States `fact=value` as the first external role that may, or as the officer who passes a report on. */
async function state(caseRef: string, statement: string) {
  const [fact, value] = statement.split('=');
  const role = FACTS[fact].by.map((each) => (each === 'lawyer' ? 'representative' : each)).find((each) => INVITED.includes(each));
  const user = await userOn(caseRef, fact in IMPLIED ? 'officer' : (role ?? 'officer'));
  return post(user, `returns/${caseRef}`, { facts: { ...IMPLIED[fact], [fact]: value } }, 'patch');
}

/** Every value that speaks against a return, except steps of the procedure that are merely pending. */
const RISK_INDICATORS = [...WARNINGS].flatMap(([fact, values]) =>
  values.filter((value) => PENDING_VALUES[fact]?.includes(value) !== true).map((value) => `${fact}=${value}`),
);
const CHOICES_AND_LEGAL_STATUS = [
  ...['shareWithPartner=no', 'shareWithOriginAuthorities=no', 'monitoringChoice=declined', 'responsibleStateTransfer=no'],
  ...['stateless=yes', 'ownCountry=no', 'decisionWeighedChild=no', 'receptionVerifiedFirst=no', 'newParent=yes', 'returnDecision=annulled'],
  ...['departurePeriodInterrupted=yes', 'illegalEmploymentIndicated=yes', 'prosecutorAgreement=refused', 'witnessUnitAgreement=refused'],
  ...['waitingWaived=no', 'legalAidDeclined=no'],
];

function adverseEvidence(caseRef: string, kind: string) {
  const [issuerRole] = EVIDENCE_ISSUERS[kind];
  const isSenior = issuerRole === 'senior-officer';
  const record = { kind, issuerRole, outcome: 'adverse', basis: isSenior ? 'issued' : 'shown', validFrom: dayFrom(system, 0) };
  const required = { 'EV-28': { validUntil: dayFrom(system, 29) }, 'EV-34': { safeguards: ['SG-10'] } };
  const evidence = [{ ...record, ...required[kind] }];
  return post(isSenior ? 'selim.senior' : OFFICER, `returns/${caseRef}/evidence`, { evidence });
}

const PARTNERS_REASONS = {
  safety: EVERYBODY,
  'staff-safety': NO_DANGER,
  capacity: NO_DANGER,
  competence: NO_DANGER,
  'conflict-of-interest': NO_DANGER,
  funding: NO_DANGER,
  other: NO_DANGER,
};
const answerRequest = async (caseRef: string, action: string, body: object) =>
  post(PARTNER, `support-requests/${(await requestFor(system, caseRef)).id}/${action}`, body);

async function answerEnquiry(caseRef: string, topic: string, outcome: string) {
  const [{ partnerId }] = (await system.get(PARTNER, '/api/partners')).body.items;
  const { enquiryId } = await post(OFFICER, `returns/${caseRef}/enquiries`, { partnerId, questions: [{ topic }] });
  const answers = [{ question: 1, outcome, text: WORDS, source: 'visit', certainty: 'likely' }];
  return post(PARTNER, `enquiries/${enquiryId}/answers`, { answers });
}
/** An adverse answer on another topic than protection goes to the asker, who weighs it. */
const localAnswers = (topic: string, adverse: Recipients): Report[] =>
  reports(
    `a local answer on ${topic}:`,
    ENQUIRY_OUTCOMES,
    { danger: EVERYBODY, adverse, favourable: NO_DANGER, unknown: NO_DANGER },
    (caseRef, outcome) => answerEnquiry(caseRef, topic, outcome),
  );

const FINDINGS = (reaches: readonly string[]) => ({ serious: reaches, met: NO_DANGER, 'not-met': NO_DANGER });
async function observe(caseRef: string, phase: string, finding: string) {
  const { missionId } = await post(MONITOR, 'missions', { caseRef });
  const observation = { caseRef, observedAt: now(), phase, topic: 'health', source: 'seen', finding };
  return post(MONITOR, `missions/${missionId}/observations`, observation);
}

async function urgentRequest(caseRef: string) {
  const { code } = await post(OFFICER, `returns/${caseRef}/cards`, { personRef: await principalOf(caseRef) });
  await submitPage(system, { code, step: 'send-urgent', text: WORDS });
}

async function visit(caseRef: string, findings: object) {
  await makeFirstVisitDue(system, caseRef);
  const first = 'SELECT follow_up_id AS id FROM follow_up WHERE case_ref = $1 AND position = 1';
  const [{ id }] = await system.rows('reintegration-partner', first, [caseRef]);
  return post(PARTNER, `follow-ups/${id}/report`, { contact: 'in-person', safety: 'safe', retrafficking: 'none', ...findings });
}

type Step = (caseRef: string) => Promise<unknown>;
const REQUESTED: Step[] = [(caseRef) => userOn(caseRef, 'representative')];
const CONFIRMED: Step[] = [...REQUESTED, (caseRef) => consentToHandover(system, caseRef), (caseRef) => confirmAllServices(system, caseRef)];
const APPROVED: Step[] = [
  ...CONFIRMED,
  (caseRef) => post(OFFICER, `returns/${caseRef}/decision`, { outcome: 'approve', reasons: 'Every safeguard is satisfied.' }),
];
const book: Step = (caseRef) => post(OFFICER, 'journeys', { legs: [flightToTirana(dayFrom(system, 21), 18)], returns: [caseRef] });
const REMOVED: Step[] = [...CONFIRMED, (caseRef) => recordEarlyRemoval(system, caseRef)];
const ARRIVED: Step[] = [...REMOVED, (caseRef) => post(PARTNER, `returns/${caseRef}/arrival`, { condition: 'safe', at: now() })];

interface Stage {
  readonly stage: string;
  readonly steps: readonly Step[];
  readonly before?: () => Promise<void>;
  /** Whether a decision can still follow, whose page must then show the report. */
  readonly isUndecided?: true;
  readonly reports: readonly Report[];
}

/** Harm after a return marks the destination and suspends other approvals, so those stages come last. */
const STAGES: Stage[] = [
  {
    stage: 'on the travel day',
    steps: [...APPROVED, book],
    before: async () => {
      const departure = Date.parse(`${dayFrom(system, 21)}T12:00:00Z`);
      await system.advance({ minutes: Math.round((departure - system.clock.now().getTime()) / 60_000) });
    },
    reports: [
      ...reports('a stop by the', ['monitor'], () => EVERYBODY, stopBy),
      ...reports(
        'a stop by the',
        ['escort'],
        () => EVERYBODY,
        async (caseRef) => {
          const { sheets } = (await system.get(OFFICER, `/api/returns/${caseRef}/gate-sheets`)).body;
          await system.visitor(sheets[0].path, { fields: { action: 'stop', reasons: WORDS } });
        },
      ),
      ...reports('an urgent request by the', ['person'], () => EVERYBODY, urgentRequest),
      ...reports('a monitor’s finding', OBSERVATION_FINDINGS, FINDINGS([SENIOR]), (caseRef, finding) =>
        observe(caseRef, 'boarding', finding),
      ),
    ],
  },
  {
    stage: 'before support is confirmed',
    steps: REQUESTED,
    isUndecided: true,
    reports: [
      ...reports('a partner’s decline for', DECLINE_REASONS, PARTNERS_REASONS, (caseRef, reason) =>
        answerRequest(caseRef, 'decline', { reason }),
      ),
      ...reports(
        'a partner’s',
        ['warning'],
        () => EVERYBODY,
        (caseRef) => answerRequest(caseRef, 'warning', { statement: WORDS }),
      ),
      ...localAnswers('place', NO_DANGER),
    ],
  },
  {
    stage: 'after approval',
    steps: APPROVED,
    isUndecided: true,
    reports: [
      ...reports('the answer', RISK_INDICATORS, (code) => (CHOICES_AND_LEGAL_STATUS.includes(code) ? NO_DANGER : AUTHORITY), state),
      ...reports('an adverse', Object.keys(EVIDENCE_ISSUERS), () => AUTHORITY, adverseEvidence),
      ...reports('a stop by the', STOPPING_ROLES, (role) => (isOfAuthority(role) ? AUTHORITY : [...AUTHORITY, SENIOR]), stopBy),
      ...reports(
        'a stop with the cause',
        STOP_CAUSES,
        { stop: EVERYBODY, 'person-missing': [...AUTHORITY, IDENTIFIER, LAWYER] },
        (caseRef, cause) => post(MONITOR, `returns/${caseRef}/stop`, { cause, reasons: WORDS }),
      ),
      ...reports(
        'an objection by the',
        Object.keys(POLICY['return.object'].who),
        () => [...AUTHORITY, SENIOR],
        async (caseRef, role) => post(await userOn(caseRef, role), `returns/${caseRef}/objections`, { grounds: WORDS }),
      ),
      ...reports(
        'a counsellor’s failed check of',
        RECHECK_KINDS,
        (kind) => (AUTHORITY_CONDITIONS.includes(kind) ? NO_DANGER : AUTHORITY),
        async (caseRef, kind) => post(await userOn(caseRef, 'counsellor'), `returns/${caseRef}/rechecks`, { kind, outcome: 'fails' }),
      ),
      ...reports(
        'a danger heard in a call by the',
        Object.keys(POLICY['call.report'].who),
        (role) => (isOfAuthority(role) ? AUTHORITY : [...AUTHORITY, SENIOR]),
        async (caseRef, role) => {
          await post(OFFICER, `returns/${caseRef}/call/request`, {});
          return post(await userOn(caseRef, role), `returns/${caseRef}/call/report`, { tookPlace: true, reportsDanger: true });
        },
      ),
      ...reports('a partner’s withdrawal for', DECLINE_REASONS, PARTNERS_REASONS, (caseRef, reason) =>
        answerRequest(caseRef, 'withdrawal', { reason }),
      ),
      ...localAnswers('protection', AUTHORITY),
    ],
  },
  {
    stage: 'on the way',
    steps: REMOVED,
    reports: [
      ...reports('a stop by the', STOPPING_ROLES, () => [OFFICER, SENIOR, MONITOR], stopBy),
      ...reports('the answer', ['threatsReceived=yes', 'realRiskOfHarm=yes'], () => [OFFICER, SENIOR, MONITOR], state),
      ...reports(
        'the arrival report',
        ARRIVAL_CONDITIONS,
        { safe: NO_DANGER, concern: EVERYBODY, 'not-met': [...AUTHORITY, LAWYER] },
        (caseRef, condition) => post(PARTNER, `returns/${caseRef}/arrival`, { condition, at: now() }),
      ),
      ...reports(
        'the arrival report',
        ['somebodyMissing'],
        () => EVERYBODY,
        (caseRef) => post(PARTNER, `returns/${caseRef}/arrival`, { condition: 'safe', somebodyMissing: true, at: now() }),
      ),
    ],
  },
  {
    stage: 'after arrival',
    steps: ARRIVED,
    reports: [
      ...reports(
        'a partner’s concern:',
        DANGERS,
        () => [OFFICER, SENIOR, MONITOR],
        (caseRef, safety) => post(PARTNER, `returns/${caseRef}/concern`, { safety }),
      ),
      ...reports(
        'a visit’s safety',
        SAFETIES,
        (code) => (code === 'safe' ? NO_DANGER : EVERYBODY),
        (caseRef, safety) => visit(caseRef, { safety }),
      ),
      ...reports(
        'a visit’s signs of trafficking',
        TRAFFICKING_SIGNS,
        (code) => (code === 'none' ? NO_DANGER : EVERYBODY),
        (caseRef, retrafficking) => visit(caseRef, { retrafficking }),
      ),
      ...reports(
        'a visit’s action',
        FOLLOW_UP_ACTIONS,
        { none: NO_DANGER, 'more-support': [OFFICER], 'case-conference': [OFFICER], 'protection-transfer': EVERYBODY },
        (caseRef, action) => visit(caseRef, { action }),
      ),
      ...reports(
        'a final report',
        PLAN_ENDINGS,
        { completed: NO_DANGER, declined: NO_DANGER, moved: NO_DANGER, 'lost-contact': EVERYBODY, died: EVERYBODY },
        (caseRef, ending) => post(PARTNER, `returns/${caseRef}/plan/report`, { ending }),
      ),
      ...reports(
        'the answer',
        [...Object.keys(PROCESS_RULES.newRisks.groups.graveFactors), 'traffickersCanLocate', 'realRiskOfHarm'].map((fact) => `${fact}=yes`),
        () => EVERYBODY,
        state,
      ),
      ...reports('a stop by the', STOPPING_ROLES, (role) => (isOfAuthority(role) ? NO_DANGER : [OFFICER, SENIOR, MONITOR]), stopBy),
      ...reports('a monitor’s check', OBSERVATION_FINDINGS, FINDINGS([OFFICER, SENIOR, MONITOR]), async (caseRef, finding) => {
        const consent = { personRef: await principalOf(caseRef), given: true, language: 'sq', ...SIGNED };
        for (const code of ['CN-05', 'CN-06']) await post(OFFICER, `returns/${caseRef}/consents`, { ...consent, code });
        await observe(caseRef, 'after-return', finding);
      }),
    ],
  },
];

/** Runs the work for a few items at a time, and waits until its messages are handled. */
async function forAll<T, R>(items: readonly T[], work: (item: T, index: number) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const queue = items.entries();
  const worker = async () => {
    for (const [index, item] of queue) results[index] = await work(item, index);
  };
  await Promise.all(Array.from({ length: 8 }, worker));
  await system.settled();
  return results;
}

async function alertsOf(user: string, caseRef: string): Promise<{ alertId: string; code: string }[]> {
  const { items } = (await system.get(user, `/api/alerts?caseRef=${caseRef}&limit=100`)).body;
  return items.filter(({ severity }) => severity !== 'info');
}

/** Whether the decision page shows anything against the return, or makes the decider answer it. */
async function isShownToDecider(caseRef: string): Promise<boolean> {
  const planned = (await caseOf(system, caseRef)).body;
  const { obstacles, toAnswer } = (await system.get(SENIOR, `/api/returns/${caseRef}/decision`)).body;
  return (
    toAnswer.length > 0 ||
    obstacles.some(({ guard }) => ['G-03', 'G-04', 'G-05', 'G-07', 'G-08', 'G-11'].includes(guard)) ||
    planned.openSafeguards.some((open) => open.code !== 'SG-34' && isAdverse(open)) ||
    planned.evidence.some(({ outcome, counts }) => outcome === 'adverse' && counts) ||
    statedConcerns(planned).length + statedLacks(planned).length > 0
  );
}

const SILENCE: Report = { name: 'nothing', reaches: [], send: async () => {} };

describe.each(STAGES)('$stage', ({ steps, before, isUndecided, reports: listed }) => {
  const rows = [SILENCE, ...listed];
  let caseRefs: string[];
  let refusals: (string | null)[];
  let earlier: Set<string>;
  const newAlerts = async (user: string, caseRef: string) => (await alertsOf(user, caseRef)).filter(({ alertId }) => !earlier.has(alertId));

  beforeAll(async () => {
    caseRefs = await forAll(rows, () => registerCase(system, baselineCase(system)));
    for (const step of steps) await forAll(caseRefs, step);
    await before?.();
    await system.settled();
    earlier = new Set((await system.rows('notification', 'SELECT alert_id FROM alert')).map((row) => row.alert_id));
    refusals = await forAll(rows, ({ send }, index) => send(caseRefs[index]).then(() => null, String));
  });

  test('a case without a report alerts nobody, and shows the decider nothing', async () => {
    for (const user of EVERYBODY) expect(await newAlerts(user, caseRefs[0])).toEqual([]);
    if (isUndecided) expect(await isShownToDecider(caseRefs[0])).toBe(false);
  });

  test.each(listed)('$name reaches $reaches', async (report) => {
    const { reaches = [] } = report;
    const index = rows.indexOf(report);
    expect({ hasRecipient: reaches.length > 0, refusal: refusals[index] }).toEqual({ hasRecipient: true, refusal: null });
    const alerts = await Promise.all(reaches.map((user) => newAlerts(user, caseRefs[index])));
    const alerted = reaches.filter((_, at) => alerts[at].length > 0);
    const isShown = isUndecided && (await isShownToDecider(caseRefs[index]));
    expect({ alerted, isShown }).toEqual({ alerted: reaches, isShown: isUndecided });
  });
});

test.each(URGENCIES)('a referral with the urgent need %s reaches an identifier', async (need) => {
  const urgent = async (): Promise<number> => (await system.get(IDENTIFIER, '/api/alerts?code=AL-70,AL-75&limit=100')).body.items.length;
  const before = await urgent();
  await post('fiona.responder', 'referrals', referralForm({ mechanism: 'ge', identity: uniqueIdentity(), urgency: [need] }));
  await system.settled();
  expect(await urgent()).toBe(before + 1);
});
