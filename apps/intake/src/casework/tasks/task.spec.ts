import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  addDays,
  dayOf,
  DEFAULT_CALENDAR,
  EvidenceLetterDue,
  EvidenceLetterQuestion,
  LetterText,
  messageOf,
  SAFEGUARD_CODES,
} from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { baselineEvidence, baselineFacts, baselineWindow, until } from '@safeguard/testing';
import request from 'supertest';
import { ActingIntake } from '../../../test/acting-intake.js';
import { pdf } from '../../../test/file-services.js';
import { allMatch, valuesOf } from '../../registration/task-form/situation.js';
import { earliestDepartureOf } from './earliest-departure.js';
import type { TaskFile } from './task-file.js';
import { likelyDocumentsOf, otherTasksOf, progressOf, tasksOf } from './task-list.js';

let intake: ActingIntake;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

const day = (days = 0): string => addDays(dayOf(intake.clock.now()), days);
const USUAL = ['identity', 'identification', 'legal', 'counselling', 'risk', 'health', 'consent', 'travel'];
const BASICS = { gender: 'masculine', destinationCountry: 'GE', destinationRegion: 'GE-TB', returnBasis: 'assisted-voluntary' };
const ADULT = { role: 'principal', ageBand: '30-59' };
const CHILD = { role: 'accompanying', relation: 'child', ageBand: '0-11' };
const COUNSELLED = { independentCounselling: 'yes', disclosureOpportunity: 'yes', canDecide: 'yes', coercionSigns: 'no' };
const AGREED = {
  consentStatus: 'given',
  consentUnderstood: 'yes',
  shareWithPartner: 'yes',
  shareWithOriginAuthorities: 'no',
  monitoringChoice: 'accepted',
};

async function registered(facts: object = {}, persons: object[] = [ADULT]) {
  const body = { facts: { ...BASICS, ...facts }, persons, companionsKnown: true, travelWindow: baselineWindow(day()) };
  const { caseRef, persons: made } = (await intake.post('olga.officer', '/api/returns', body)).body;
  const path = `/api/returns/${caseRef}`;
  const view = async () => (await intake.get('olga.officer', path)).body;
  const list = async () => (await intake.get('olga.officer', `${path}/tasks`)).body;
  return {
    ...{ caseRef, path, view, list, refs: made.map(({ personRef }) => personRef) as string[] },
    task: async (id: string) => list().then(({ items, otherItems }) => [...items, ...otherItems].find((task) => task.id === id)),
    save: async (id: string, answers: object, user: DemoUserName = 'olga.officer') =>
      intake.post(user, `${path}/tasks/${id}`, answers, { revision: (await view()).revision }),
  };
}
type Case = Awaited<ReturnType<typeof registered>>;

const doc = (part: string, days = 0, more: object = {}) => ({ part, date: day(days), reference: 'file 7', ...more });
const questionsIn = ({ parts }) => parts.flatMap(({ questions }) => questions.flatMap(({ facts }) => facts));
const recordsIn = ({ evidence }) => evidence.map(({ kind, outcome }) => `${kind} ${outcome}`);

async function advised({ save }: Case, days: number): Promise<void> {
  await save('legal', { facts: { legalAidGiven: 'yes' }, documents: [doc('legal-advice', days - 1)] });
  await save('counselling', { facts: COUNSELLED, documents: [doc('counselling-record', days)] });
}

const complete = (review: TaskFile['review'], facts: object = {}): TaskFile => {
  const evidence = baselineEvidence(day(), ['EV-06', 'EV-25']);
  return {
    facts: { ...baselineFacts(BASICS), ageBand: '30-59', isChild: 'no', dependentChildren: 'no', timeToDecide: 'yes', ...facts },
    ...{ persons: [], travelWindow: baselineWindow(day()), today: day(), evidence, asked: [], requested: [], missingContent: [], review },
    ...{ state: 'blocked', revision: 3, reasons: review?.safeguards.open.map(({ code }) => code) ?? [] },
    filed: evidence.map(({ kind }) => ({ kind, revision: 2 })),
  };
};
const reviewed = (revision: number, ...codes: string[]): TaskFile['review'] => ({
  revision,
  safeguards: {
    ...{ met: [], residual: [], na: SAFEGUARD_CODES.filter((code) => !codes.includes(code)) },
    open: codes.map((code) => ({ code, effect: 'blocks', standing: 'unanswered' })),
  },
});
const unfinished = (file: TaskFile) => tasksOf(file).flatMap(({ id, status }) => (status === 'done' ? [] : `${id} ${status}`));

describe('the task list', () => {
  test('gives a man who travels alone eight tasks, repeats no required question and asks nothing about children or pregnancy', async () => {
    const { list, view, caseRef } = await registered({ detained: 'yes' });
    const { items, progress } = await list();
    expect(items.map(({ id }) => id)).toEqual(USUAL);
    const asked = items.flatMap(questionsIn);
    // The partner’s optional home visit may correct what the assessor knew about the family.
    expect(asked.filter((fact, index) => asked.indexOf(fact) < index)).toEqual(['familySupport']);
    expect(asked.filter((fact) => /child|pregnancy|guardian|treatmentAccessible|relocation|loneParent|appeal/i.test(fact))).toEqual([]);
    expect(items.find(({ id }) => id === 'consent')).toMatchObject({
      ...{ owner: 'person', status: 'cannot-start-yet', decisionDays: 7, notBefore: null },
      waitsFor: ['identity', 'legal', 'counselling'],
    });
    expect(progress).toEqual({ done: 0, total: 8, assessment: 'in-progress' });
    expect((await view()).progress).toEqual(progress);
    expect((await intake.get('olga.officer', `/api/returns?q=${caseRef}`)).body.items).toMatchObject([{ progress }]);
  });

  test('offers a right of entry only for a principal who is a national, and records no implied answer that was not sent', async () => {
    const admissions = async ({ task }: Case) =>
      (await task('identity')).parts.flatMap(({ questions }) =>
        questions.flatMap(({ id, implied }) => (id === 'destinationAdmission' ? [implied] : [])),
      );
    const national = await registered({ nationalities: ['GE'] }, [ADULT, CHILD]);
    expect(await admissions(national)).toEqual(['national', undefined]);
    expect(await admissions(await registered({ nationalities: ['ML'] }))).toEqual([undefined]);
    expect(await admissions(await registered())).toEqual([undefined]);
    expect((await national.save('legal', { documents: [doc('legal-advice')] })).status).toBeLessThan(300);
    expect((await national.view()).facts).not.toHaveProperty('legalAidGiven');
  });

  test('asks for the basics that the registration left out', async () => {
    const { caseRef } = (await intake.post('olga.officer', '/api/returns', {})).body;
    const basics = async () =>
      (await intake.get('olga.officer', `/api/returns/${caseRef}/tasks`)).body.items[0].parts[0].questions.map(({ id }) => id);
    expect(await basics()).toEqual(expect.arrayContaining(['ageBand', 'companions', 'destinationCountry', 'returnBasis']));
    const answers = { facts: { ...BASICS, ageBand: '30-59' }, travelsAlone: true };
    expect((await intake.post('olga.officer', `/api/returns/${caseRef}/tasks/identity`, answers, { revision: 1 })).body).toMatchObject({
      changed: true,
    });
    expect(await basics()).toEqual(['nationalities', 'languages']);
  });

  test('marks the assessment adverse for a stated threat without a document, but never for an unknown fact', async () => {
    const { save, view } = await registered();
    await save('risk', { facts: { threatsReceived: 'unknown', retrafficked: 'unknown' } });
    expect(await view()).toMatchObject({
      progress: { assessment: 'in-progress' },
      asked: [{ fact: 'retrafficked' }, { fact: 'threatsReceived' }],
    });
    await save('risk', { facts: { threatsReceived: 'yes' } });
    expect((await view()).progress).toEqual({ done: 0, total: 8, assessment: 'adverse' });
  });

  test.each([
    ['a foreigner without a right of entry', { destinationAdmission: 'none' }, ['ownCountry', 'onwardRiskAssessed']],
    ['a foreigner whose right of entry is not known', { destinationAdmission: 'unknown' }, ['ownCountry', 'onwardRiskAssessed']],
    ['a national by the document check', { destinationAdmission: 'national' }, []],
    ['a national by the registration', { destinationAdmission: 'unknown', nationalities: ['GE'] }, []],
    ['a foreigner who chooses to go', { destinationAdmission: 'none', returnBasis: 'voluntary', asylumStatus: 'none' }, []],
    [
      'an asylum seeker who agrees to a transfer',
      { destinationAdmission: 'none', returnBasis: 'voluntary', asylumStatus: 'pending', responsibleStateTransfer: 'yes' },
      ['ownCountry'],
    ],
  ])('asks the third-country questions where the review needs them: %s', (_, facts, expected) => {
    const file = complete(null, { returnBasis: 'forced', nationalities: ['ML'], ...facts });
    const asked = tasksOf(file)
      .flatMap(({ parts }) => parts.flatMap(({ questions }) => questions))
      .flatMap((question) => (allMatch(question.showIf, valuesOf(file)) ? question.facts : []));
    expect(asked.filter((fact) => ['ownCountry', 'onwardRiskAssessed'].includes(fact))).toEqual(expected);
  });

  test('adds a task when the review applies the task’s safeguard, unless the review predates the documents', () => {
    expect(progressOf(complete(reviewed(3)))).toEqual({ done: 8, total: 8, assessment: 'complete' });
    expect(unfinished(complete(reviewed(3, 'SG-05', 'SG-38', 'SG-44')))).toEqual(
      ['safety-plan', 'witness', 'conference', 'senior-review'].map((id) => expect.stringContaining(id)),
    );
    expect(unfinished(complete(reviewed(1, 'SG-05', 'SG-44')))).toEqual([]);
  });

  test('asks a partner about protection on a forced return, because the assessor’s form cites nothing', () => {
    const asked = (returnBasis: string) =>
      tasksOf(complete(reviewed(3, 'SG-10'), { returnBasis }))
        .flatMap(({ parts }) => parts)
        .flatMap(({ id, document }) => (document?.records.some(({ kind }) => kind === 'EV-03') ? [[id, document.issuers]] : []));
    expect(asked('voluntary')).toEqual([['risk-assessment', ['assessor']]]);
    expect(asked('forced')).toEqual([['local-protection', ['partner']]]);
  });

  test('reopens the travel plan after a change of partner', () => {
    expect(unfinished({ ...complete(reviewed(3)), state: 'suspended', toRenew: ['EV-22'] })).toEqual(['travel in-progress']);
  });

  test('flags a task whose record lacks the content that a forced return needs', () => {
    expect(unfinished({ ...complete(reviewed(3)), state: 'blocked', missingContent: ['EV-01'] })).toEqual(['risk attention']);
  });

  test('reopens an outdated safety plan while the new risk assessment is awaited', () => {
    const file = complete(reviewed(3, 'SG-05'), { assessmentStatus: 'outdated' });
    const tasks = tasksOf({ ...file, filed: [...file.filed, { kind: 'EV-02', revision: 2 }] });
    expect(tasks.find(({ id }) => id === 'safety-plan')).toMatchObject({ status: 'cannot-start-yet', waitsFor: ['risk'] });
  });

  test('flags the task whose safeguard is still open, and reopens a task whose document expires before travel', () => {
    expect(unfinished(complete(reviewed(3, 'SG-40'), { remedyStatus: 'undecided' }))).toEqual(['legal attention']);
    const later = { ...complete(reviewed(3)), travelWindow: { earliest: day(28), latest: day(29) } };
    expect(unfinished(later)).toEqual(['identity in-progress', 'legal in-progress', 'health in-progress']);
  });
});

describe('the short task list', () => {
  const SHORT = ['checks', 'journey', 'interview'];
  const idsOf = (tasks) => tasks.map(({ id }) => id);

  test('takes the officer’s two forms without a date or a reference', async () => {
    const { list, save, task, view, refs } = await registered({ nationalities: ['GE'] });
    expect(await list()).toMatchObject({ list: 'own-request', progress: { done: 0, total: 3 } });
    const usualIn = async (id: string) =>
      Object.fromEntries(
        (await task(id)).parts.flatMap(({ questions }) =>
          questions.flatMap(({ facts, usual }) => (usual ? facts.map((fact) => [fact, usual]) : [])),
        ),
      );
    const { destinationAdmission, ...facts } = await usualIn('checks');
    const persons = { [refs[0]!]: { destinationAdmission } };
    await save('checks', { facts, persons, documents: [{ part: 'officer-checks', validUntil: day(900) }] });
    await save('journey', { facts: await usualIn('journey'), documents: [{ part: 'journey' }] });
    expect((await list()).items.map(({ id, status }) => `${id} ${status}`)).toEqual([
      'checks done',
      'journey done',
      'interview not-started',
    ]);
    const filed = (await view()).evidence.map(({ kind, basis, validFrom }) => `${kind} ${basis} ${validFrom}`);
    expect(filed.sort()).toEqual([`EV-22 issued ${day()}`, `EV-28 issued ${day()}`]);
    await save('checks', { facts: { disclosureToOrigin: 'with-consent' } });
    expect(idsOf((await list()).items)).toEqual(['checks', 'disclosure', 'journey', 'interview']);
  });

  test('still saves the tasks of the full procedure, whose first counselling or legal document opens its list', async () => {
    const { list, save } = await registered();
    expect([idsOf((await list()).items), idsOf((await list()).otherItems)]).toEqual([SHORT, USUAL]);
    expect((await save('identity', { facts: { disclosureToOrigin: 'none' }, documents: [doc('disclosure-check')] })).status).toBe(200);
    expect((await save('counselling', { facts: COUNSELLED, documents: [{ part: 'counselling-record' }] })).status).toBe(422);
    await save('counselling', { facts: COUNSELLED, documents: [doc('counselling-record')] });
    expect([idsOf((await list()).items), idsOf((await list()).otherItems)]).toEqual([USUAL, SHORT]);
  });

  /** The officer's two forms and the interview are filed, and the review leaves these safeguards open. */
  function interviewed(facts: object = {}, open: string[] = [], kinds = ['EV-36', 'EV-13', 'EV-30', 'EV-12']): TaskFile {
    const record = (kind) => ({
      kind,
      outcome: 'favourable',
      basis: 'issued',
      issuerRole: 'counsellor',
      validFrom: day(),
      validUntil: day(60),
    });
    const file = complete(reviewed(3, ...open), {
      returnDecision: 'none',
      legalAidGiven: 'no',
      legalAidDeclined: 'yes',
      waitingWaived: 'yes',
      ...facts,
    });
    return {
      ...file,
      evidence: [...kinds, 'EV-28', 'EV-22'].map(record),
      filed: [...kinds.map((kind) => ({ kind, revision: 3 })), { kind: 'EV-28', revision: 2 }, { kind: 'EV-22', revision: 2 }],
    } as TaskFile;
  }
  const kindsIn = ({ parts }) => parts.flatMap(({ document }) => document?.records.map(({ kind }) => kind) ?? []);

  test.each([
    ['no risk', {}, [], []],
    ['a wish for a lawyer', { legalAidDeclined: 'no' }, [], ['legal EV-11 EV-09 EV-27 EV-05']],
    ['an illness', { seriousIllness: 'yes' }, ['SG-28', 'SG-37'], ['health EV-16 EV-17 EV-23']],
    ['a disability', { disability: 'yes' }, ['SG-37'], ['health EV-16 EV-17']],
    ['an open referral', { identificationStatus: 'reasonable-grounds' }, ['SG-17'], ['identification EV-07 EV-08']],
    ['traffickers nearby', { traffickersAtDestination: 'yes' }, ['SG-03', 'SG-09', 'SG-44'], ['safety-plan EV-02', 'local-answer EV-03']],
  ])('after an interview with %s, calls in only that specialist', (_, facts, open, expected) => {
    const tasks = tasksOf(interviewed(facts, open));
    expect(tasks.slice(0, 3).map(({ id, status }) => `${id} ${status}`)).toEqual(SHORT.map((id) => `${id} done`));
    expect(tasks.slice(3).map((task) => [task.id, ...kindsIn(task)].join(' '))).toEqual(expected);
  });

  test.each([
    ['no', false],
    [undefined, true],
  ])('with recruitment in the region of return %s, the identification task asks for the place: %s', (recruitedInReturnRegion, isAsked) => {
    const tasks = tasksOf(interviewed({ identificationStatus: 'reasonable-grounds', recruitedInReturnRegion }, ['SG-17']));
    expect(questionsIn(tasks.find(({ id }) => id === 'identification')!).includes('traffickingPlaces')).toBe(isAsked);
  });

  test('is in progress while it waits for the physician, and adverse once a grave danger is reported', () => {
    expect(progressOf(interviewed({ seriousIllness: 'yes' }, ['SG-28'])).assessment).toBe('in-progress');
    expect(progressOf(interviewed({ threatsReceived: 'yes' })).assessment).toBe('adverse');
  });

  test('asks about special needs once the physician has reported', () => {
    const examined = interviewed({ disability: 'yes' }, ['SG-37'], ['EV-36', 'EV-13', 'EV-30', 'EV-12', 'EV-16', 'EV-17']);
    expect(unfinished(examined)).toEqual(['care not-started']);
  });

  test('asks for consent seven days after the interview, unless the person asked not to wait', () => {
    const consentIf = (waitingWaived: string) => tasksOf(interviewed({ waitingWaived }, [], ['EV-36', 'EV-13', 'EV-30'])).at(-1);
    expect(consentIf('no')).toMatchObject({ id: 'consent', status: 'cannot-start-yet', notBefore: day(7) });
    expect(consentIf('yes')).toMatchObject({ id: 'consent', status: 'in-progress', notBefore: day() });
  });

  test.each(['yes', 'unknown'])('opens the full list if threats are %s, and keeps what the interview filed', (threatsReceived) => {
    const tasks = tasksOf(interviewed({ threatsReceived, timeToDecide: undefined }));
    expect(idsOf(tasks)).toEqual(['risk', ...USUAL.filter((id) => id !== 'risk')]);
    expect(tasks.find(({ id }) => id === 'consent')).toMatchObject({ notBefore: null, parts: [{ document: { state: 'too-early' } }] });
    expect(idsOf(tasks.filter(({ status }) => status === 'done'))).toEqual(['counselling', 'travel']);
  });

  test('stays until the officer has made the checks, and asks for an expired interview again', () => {
    const unchecked = interviewed({ detained: undefined });
    expect(idsOf(tasksOf(unchecked))).toEqual(SHORT);
    expect(idsOf(tasksOf({ ...unchecked, asked: ['detained'] }))).toEqual(USUAL);
    expect(unfinished({ ...interviewed(), today: day(61) })).toContain('interview in-progress');
  });

  test('names the open tasks on the case, and leaves it off the assessors’ list until a condition fails', async () => {
    const { view, save, caseRef } = await registered({ nationalities: ['GE'] });
    const queue = async () => (await intake.get('aron.assessor', `/api/returns?queue=assessment&q=${caseRef}`)).body.items;
    expect([idsOf((await view()).progress.openTasks), await queue()]).toEqual([SHORT, []]);
    await save('checks', { facts: { detained: 'yes' } });
    expect([(await view()).progress.openTasks, await queue()]).toMatchObject([undefined, [{ assessmentNeed: 'missing' }]]);
  });

  test('counts the earliest day of departure from what is still awaited, by the authority’s calendar', () => {
    const now = new Date('2027-03-01T09:00:00Z');
    const daysOf = (file: TaskFile, holidays: string[] = []) => {
      const evidence = file.evidence.map((record) => ({ ...record, validFrom: '2027-03-01', validUntil: '2027-04-30' }));
      const monday = { ...file, evidence, today: '2027-03-01', travelWindow: null, interviewFiledAt: new Date('2027-02-28T09:00:00Z') };
      const { waiting, notWaiting } = earliestDepartureOf(monday, tasksOf(monday), { ...DEFAULT_CALENDAR, holidays }, now)!;
      return [waiting?.day, notWaiting?.day];
    };
    const undecided = interviewed({ waitingWaived: 'no' }, [], ['EV-36', 'EV-13', 'EV-30']);
    expect(daysOf(interviewed({}, [], []))).toEqual(['2027-03-16', '2027-03-03']);
    expect(daysOf(interviewed())).toEqual([undefined, '2027-03-02']);
    expect(daysOf(undecided)).toEqual(['2027-03-16', undefined]);
    expect(daysOf(undecided, ['2027-03-10'])).toEqual(['2027-03-17', undefined]);
    expect(daysOf(interviewed({ returnBasis: 'forced' }, [], []))).toEqual(['2027-03-09', undefined]);
  });

  test('is not offered on a forced return, which lists the likely documents from the first day', () => {
    const likely = (facts: object) => {
      const file = {
        ...complete(reviewed(1, ...SAFEGUARD_CODES)),
        facts: { ...BASICS, returnBasis: 'forced', ...facts },
        evidence: [],
        filed: [],
      };
      expect(otherTasksOf(file)).toEqual([]);
      return likelyDocumentsOf(file, tasksOf(file)).map(({ kind, issuer }) => `${kind} ${issuer}`);
    };
    const usual = ['EV-02 counsellor', 'EV-03 partner', 'EV-06 analyst', 'EV-31 nrm-lead', 'EV-34 senior-officer'];
    expect(likely({ entryBan: 'no' })).toEqual(usual);
    expect(likely({ seriousIllness: 'yes' })).toEqual(expect.arrayContaining([...usual, 'EV-23 physician', 'EV-33 prosecutor']));
    const assessed = complete(reviewed(3), { returnBasis: 'forced' });
    expect(likelyDocumentsOf(assessed, tasksOf(assessed))).toEqual([]);
  });
});

describe('a task form', () => {
  test('records findings and evidence atomically in one revision', async () => {
    const { save, view, task } = await registered();
    const refused = await save('counselling', { facts: COUNSELLED, documents: [doc('counselling-record', 5)] });
    expect([refused.status, refused.body.errors]).toMatchObject([422, [{ pointer: '#/documents/0/date' }]]);
    expect((await view()).revision).toBe(1);
    const saved = await save('counselling', { facts: COUNSELLED, documents: [doc('counselling-record')] });
    expect(saved.body).toMatchObject({
      revision: 2,
      changed: true,
      documents: [{ part: 'counselling-record', evidenceIds: [expect.any(String)] }],
    });
    expect(await view()).toMatchObject({
      facts: COUNSELLED,
      evidence: [{ kind: 'EV-13', basis: 'shown', document: 'file 7' }],
      progress: { done: 1 },
    });
    expect((await task('counselling')).status).toBe('done');
  });

  test('rejects a fact of another task, a task that does not apply, and a stale revision', async () => {
    const { save, path } = await registered();
    expect((await save('health', { facts: { realRiskOfHarm: 'no' } })).body.errors).toMatchObject([{ pointer: '#/facts/realRiskOfHarm' }]);
    expect((await save('child', {})).status).toBe(404);
    expect((await intake.post('olga.officer', `${path}/tasks/risk`, {}, { revision: 9 })).status).toBe(412);
  });

  test.each([
    ['yes', ['EV-01 adverse'], 'adverse'],
    ['no', ['EV-01 favourable'], 'in-progress'],
    ['unknown', [], expect.any(String)],
  ])('takes the outcome of the assessment from the answer %s to a real risk of harm', async (realRiskOfHarm, records, status) => {
    const { save, view, task } = await registered();
    await save('risk', { facts: { realRiskOfHarm }, documents: [doc('risk-assessment')] });
    expect([recordsIn(await view()), (await task('risk')).status]).toEqual([records, status]);
  });

  test('asks about each traveller and records a certificate for each', async () => {
    const { save, view, task, refs } = await registered({ gender: 'feminine' }, [ADULT, CHILD]);
    const [mother = '', child = ''] = refs;
    expect((await task('child')).parts).toMatchObject([{ id: 'best-interests', questions: [{ personRef: child }] }]);
    expect(questionsIn(await task('health'))).toContain('pregnancy');
    const persons = { [mother]: { travelFitness: 'fit' }, [child]: { travelFitness: 'unfit' } };
    await save('health', { persons, documents: [doc('medical-report')] });
    const { evidence, facts } = await view();
    const certificates = evidence.filter(({ kind }) => kind === 'EV-17').map((record) => [record.persons, record.outcome]);
    expect(certificates).toEqual(expect.arrayContaining([[[mother], 'favourable'], [[child], 'adverse']])); // prettier-ignore
    expect([facts.travelFitness, facts.pregnancy]).toEqual(['unfit', undefined]);
  });

  test('rejects consent within the decision time, and records the sharing consents with the signed form', async () => {
    const found = await registered();
    await advised(found, -8);
    expect((await found.task('consent')).notBefore).toBe(day(-1));
    const early = await found.save('consent', { facts: AGREED, documents: [doc('consent-form', -2)] });
    expect(early.body.errors).toMatchObject([{ pointer: '#/documents/0/date', rule: 'consent-too-early' }]);
    await found.save('identity', { facts: { ageInDoubt: 'no' }, documents: [doc('document-check', 0, { validUntil: day(900) })] });
    expect((await found.save('consent', { facts: AGREED, language: 'ka', documents: [doc('consent-form', -1)] })).status).toBe(200);
    const { consents, facts } = await found.view();
    expect(consents.map(({ code, given }) => `${code} ${given}`)).toEqual(['CN-01 true', 'CN-02 true', 'CN-03 false', 'CN-05 true']);
    expect([facts.timeToDecide, (await found.task('consent')).status]).toEqual(['yes', 'done']);
  });

  test('asks for consent to share health data only if there is any, and records it with the signed form', async () => {
    expect(questionsIn(await (await registered()).task('consent'))).not.toContain('shareHealthWithPartner');
    const ill = await registered({ treatmentOngoing: 'yes' });
    expect(questionsIn(await ill.task('consent'))).toContain('shareHealthWithPartner');
    await advised(ill, -8);
    await ill.save('identity', { facts: { ageInDoubt: 'no' }, documents: [doc('document-check', 0, { validUntil: day(900) })] });
    await ill.save('consent', { facts: { ...AGREED, shareHealthWithPartner: 'yes' }, documents: [doc('consent-form', -1)] });
    expect((await ill.view()).consents).toContainEqual(expect.objectContaining({ code: 'CN-13', given: true }));
  });

  test('records a refusal at any time, and does not turn it into consent', async () => {
    const { save, view, task } = await registered({ ageInDoubt: 'no' });
    await save('consent', { facts: { consentStatus: 'refused' } });
    expect(await view()).toMatchObject({ consents: [{ code: 'CN-01', given: false }], progress: { assessment: 'adverse' } });
    expect((await task('consent')).status).toBe('adverse');
    expect((await save('consent', { facts: AGREED, documents: [doc('consent-form')] })).status).toBeGreaterThanOrEqual(409);
    expect((await view()).facts.consentStatus).toBe('refused');
  });
});

describe('a task sent by evidence link', () => {
  async function linkFor({ path }: Case, asked: object): Promise<string> {
    const sent = { language: 'en', email: 'ada@practice.example', dueOn: day(5), ...asked };
    const { requestId } = (await intake.post('olga.officer', `${path}/evidence-requests`, sent)).body;
    const { rows } = await intake.outside.query('SELECT letter_id FROM evidence_request WHERE evidence_request_id = $1', [requestId]);
    const letterId = rows[0].letter_id;
    await until(() =>
      intake.notification.neighbour.events.some(({ type, data }) => type === EvidenceLetterDue.type && data.letterId === letterId),
    );
    const { text = '' } = await intake.notification.ask(messageOf(EvidenceLetterQuestion, { letterId }), LetterText);
    return /\/api\/evidence-links\/[\w.-]+/.exec(text)?.[0] ?? '';
  }
  function fill(link: string, answers: Record<string, string | string[]>) {
    const signed = { date: day(), name: 'Ada Example', body: 'Practice', register: 'R 12', independent: 'yes', truth: 'yes' };
    const sending = request(intake.app.getHttpServer()).post(link);
    for (const [name, value] of Object.entries(signed)) void sending.field(name, value);
    for (const [name, value] of Object.entries(answers)) void sending.field(`answer.${name}`, value);
    return sending;
  }
  const LAWYER = { part: 'legal-advice', issuerRole: 'lawyer', kinds: ['EV-11', 'EV-09', 'EV-27', 'EV-05'] };
  const ADVICE = { legalAidGiven: 'yes', asylumStatus: 'none', proceedings: 'none', remedyStatus: 'concluded', legal: 'no' };

  test('lets the physician complete the health task of a family', async () => {
    const found = await registered({ gender: 'feminine' }, [ADULT, CHILD]);
    const persons = found.refs.map((personRef, index) => ({ personRef, label: `Patient ${index}` }));
    const link = await linkFor(found, { part: 'medical-report', issuerRole: 'physician', kinds: ['EV-16', 'EV-17'], persons });
    expect((await found.task('health')).status).toBe('requested');
    const { text } = await request(intake.app.getHttpServer()).get(link);
    expect(text).toContain('Patient 1');
    expect(text).not.toMatch(/ checked|name="outcome"/);
    const fit = Object.fromEntries(found.refs.map((ref) => [`travelFitness.${ref}`, 'fit']));
    expect((await fill(link, { ...fit, pregnancy: 'no' })).status).toBe(422);
    expect((await fill(link, { ...fit, pregnancy: 'unknown', health: 'no', 'health.ticked': ['disability'] })).status).toBe(200);
    const view = await found.view();
    expect(view).toMatchObject({
      facts: { travelFitness: 'fit', disability: 'yes', seriousIllness: 'no' },
      asked: [{ fact: 'pregnancy' }],
    });
    expect(view.evidence.map(({ kind, basis }) => `${kind} ${basis}`)).toEqual(['EV-16 issued', 'EV-17 issued', 'EV-17 issued']);
    expect((await found.task('health')).status).toBe('done');
  });

  test('keeps a recorded risk that the issuer is unaware of, and protects a risk that the issuer reported', async () => {
    const found = await registered({ detained: 'yes' });
    expect((await fill(await linkFor(found, LAWYER), { ...ADVICE, asylumStatus: 'pending' })).status).toBe(200);
    expect((await found.view()).facts).toMatchObject({ detained: 'yes', entryBan: 'no', asylumStatus: 'pending' });
    expect((await found.save('legal', { facts: { asylumStatus: 'none' } })).body.errors).toMatchObject([{ rule: 'warned-of' }]);
  });

  test('keeps the answers and the file even if they produce no evidence record', async () => {
    const found = await registered();
    const link = await linkFor(found, { part: 'counselling-record', issuerRole: 'counsellor', kinds: ['EV-13'] });
    const answer = await fill(link, { ...COUNSELLED, coercionSigns: 'unknown', canDecide: 'no' }).attach('file', pdf('note'), 'note.pdf');
    expect([answer.status, await found.view()]).toMatchObject([200, { facts: { canDecide: 'no' }, evidence: [] }]);
  });

  test('shows a conflict without disclosing the case, and leaves the link open', async () => {
    const found = await registered({ proceedings: 'trial', presenceNeeded: 'yes' });
    const link = await linkFor(found, LAWYER);
    const refused = await fill(link, ADVICE);
    expect([refused.status, refused.text]).toEqual([422, expect.not.stringContaining('presenceNeeded')]);
    expect((await fill(link, { ...ADVICE, proceedings: 'trial' })).status).toBe(200);
  });

  test('rejects a part that does not provide the requested evidence kinds', async () => {
    const { path } = await registered();
    const asked = { ...LAWYER, part: 'medical-report', language: 'en', email: 'ada@practice.example', dueOn: day(5) };
    expect((await intake.post('olga.officer', `${path}/evidence-requests`, asked)).body.errors).toMatchObject([{ pointer: '#/part' }]);
  });
});
