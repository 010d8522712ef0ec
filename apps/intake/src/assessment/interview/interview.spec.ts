import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  dayOf,
  EvidenceLetterQuestion,
  LetterText,
  messageOf,
  PERSON_LANGUAGES,
  OWN_REQUEST_RULES,
  replacedKinds,
  unmetConditions,
} from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { baselineInterview, baselineWindow } from '@safeguard/testing';
import request from 'supertest';
import { ActingIntake } from '../../../test/acting-intake.js';
import { pdf } from '../../../test/file-services.js';
import { DraftExpiry } from './form/draft-expiry.service.js';

let intake: ActingIntake;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

const COUNSELLOR = 'konrad.counsellor';
const OFFICER = 'olga.officer';
const today = () => dayOf(intake.clock.now());
const http = () => request(intake.app.getHttpServer());
const bearer = async (user: DemoUserName) => ({ authorization: `Bearer ${await intake.issuer.token(user)}` });
const measureFor = (risk: string) => ({ risk, measure: 'An invented measure.', takenBy: 'person', due: 'arrival', isAgreed: true });

/** Registers what the officer states, and invites the counsellor. Returns the case's path. */
async function registered(more: object = {}): Promise<string> {
  const facts = {
    returnBasis: 'assisted-voluntary',
    destinationCountry: 'RO',
    destinationRegion: 'RO-IS',
    destinationAdmission: 'national',
    ageInDoubt: 'no',
    detained: 'no',
    returnDecision: 'none',
    disclosureToOrigin: 'none',
    ...more,
  };
  const travelWindow = baselineWindow(today());
  const check = {
    kind: 'EV-28',
    outcome: 'favourable',
    basis: 'issued',
    issuerRole: 'officer',
    validFrom: today(),
    validUntil: '2099-01-01',
  };
  const persons = [{ role: 'principal', ageBand: '21-29' }];
  const { body } = await intake.post(OFFICER, '/api/returns', { facts, persons, companionsKnown: true, evidence: [check], travelWindow });
  const path = `/api/returns/${body.caseRef}`;
  const userId = `${intake.issuer.issuers[0]!.issuer}|${COUNSELLOR}`;
  expect((await intake.post(OFFICER, `${path}/access`, { userId, role: 'counsellor' })).status).toBe(201);
  return path;
}
const upload = async (user: DemoUserName, path: string): Promise<string> =>
  (
    await http()
      .post(`${path}/files`)
      .set(await bearer(user))
      .type('application/pdf')
      .send(pdf('form'))
  ).body.fileId;
const file = async (user: DemoUserName, path: string, answers = {}, more = {}) =>
  (await intake.post(user, `${path}/interview`, baselineInterview(answers, more))).body;
const viewOf = async (path: string) => (await intake.get(OFFICER, path)).body;
const interviewOf = async (path: string, user: DemoUserName = OFFICER) => (await intake.get(user, `${path}/interview`)).body.interview;
const rowsOf = async (path: string, sql: string) =>
  (
    await intake.outside.query(`${sql} WHERE return_id = (SELECT return_id FROM planned_return WHERE case_ref = $1) ORDER BY 1`, [
      path.split('/').at(-1),
    ])
  ).rows;
const recordsOf = async (path: string) =>
  (await rowsOf(path, "SELECT concat_ws(' ', kind, basis, outcome) AS record FROM evidence")).map(({ record }) => record);

describe('filing', () => {
  test('an interview without risks meets every condition and replaces every document, in one revision', async () => {
    const path = await registered();
    const filed = await file(COUNSELLOR, path, { consentStatus: 'given' }, { fileId: await upload(COUNSELLOR, path) });
    expect(filed).toMatchObject({ revision: 2, next: ['short-procedure'] });
    const { facts, persons } = await viewOf(path);
    expect(unmetConditions(facts)).toEqual([]);
    expect(replacedKinds({ facts, persons, evidence: [] })).toEqual(
      Object.values(OWN_REQUEST_RULES.replaces).flatMap(({ kinds }) => kinds),
    );
    expect(facts).toMatchObject({ waitingWaived: 'yes', consentStatus: 'given', travelFitness: 'fit', shareWithOriginAuthorities: 'no' });
    expect(await recordsOf(path)).toEqual(
      ['EV-12 shown', 'EV-13 issued', 'EV-28 issued', 'EV-30 shown', 'EV-36 issued'].map((record) => `${record} favourable`),
    );
    expect(await rowsOf(path, 'SELECT code FROM consent')).toEqual(['CN-01', 'CN-02', 'CN-04', 'CN-05'].map((code) => ({ code })));
    expect(await rowsOf(path, 'SELECT evidence_id FROM evidence_document')).toHaveLength(4);
    expect(await interviewOf(path)).toMatchObject({ wishes: expect.stringContaining('my sister'), isPaper: false, differs: [] });
  });

  test('a correction reports a threat without the signed form, which is on file', async () => {
    const path = await registered();
    await file(COUNSELLOR, path, { consentStatus: 'given' }, { fileId: await upload(COUNSELLOR, path) });
    const threat = { consentStatus: 'given', threatsReceived: 'yes' };
    expect(await file(COUNSELLOR, path, threat, { measures: [measureFor('threatsReceived')] })).toMatchObject({ next: ['full-procedure'] });
    expect((await recordsOf(path)).filter((record) => record.startsWith('EV-12'))).toHaveLength(1);
  });

  test.each([
    [{ wantsLawyer: 'yes' }, { legalAidDeclined: 'no', legalAidGiven: 'no' }, ['short-procedure', 'lawyer', 'consent-later']],
    [{ legalAidGiven: 'yes' }, { legalAidDeclined: 'no', legalAidGiven: 'yes' }, ['short-procedure', 'consent-later']],
    [{ disability: 'unknown' }, { disability: undefined, travelFitness: undefined }, ['short-procedure', 'physician', 'consent-later']],
    [{ wantsAsylum: 'yes' }, { asylumStatus: 'wishes-to-claim' }, ['full-procedure']],
    [{ rightsExplained: 'no' }, { asylumStatus: undefined, legalAidDeclined: undefined, remedyStatus: undefined }, ['full-procedure']],
    [{ coercionSigns: 'yes' }, { coercionSigns: 'yes' }, ['full-procedure']],
    [{ consentStatus: 'refused' }, { consentStatus: 'refused' }, ['full-procedure']],
  ])('%o is filed as %o', async (answers, expected, next) => {
    const path = await registered();
    expect(await file(COUNSELLOR, path, answers)).toMatchObject({ next });
    const { facts } = await viewOf(path);
    expect(Object.fromEntries(Object.keys(expected).map((name) => [name, facts[name]]))).toEqual(expected);
  });

  test('each reported or unknown risk needs a measure, and a local risk adds protection liaison', async () => {
    const path = await registered();
    const answers = { debtOutstanding: 'yes', traffickersAtDestination: 'unknown' };
    const risks = ['traffickersAtDestination', 'debtOutstanding', 'recruitedInReturnRegion'];
    expect(await file(COUNSELLOR, path, answers, { recruitedIn: 'RO-IS' })).toMatchObject({
      errors: [{ rule: 'measure-missing', detail: expect.stringContaining(risks.join(', ')) }],
    });
    expect((await file(COUNSELLOR, path, answers, { recruitedIn: 'RO-IS', measures: risks.map(measureFor) })).next).toContain(
      'local-answer',
    );
    expect(await viewOf(path)).toMatchObject({ addedServices: ['SV-18'], facts: { recruitedInReturnRegion: 'yes' } });
    expect((await intake.get(OFFICER, `${path}/safety-plan`)).body.plan.measures).toHaveLength(3);
  });

  test('what others stated stays, and a danger in the same interview is filed', async () => {
    const onFile = { debtOutstanding: 'yes', seriousIllness: 'yes', identificationStatus: 'confirmed', asylumStatus: 'refused-final' };
    const path = await registered({ ...onFile, traffickerRelation: 'family' });
    const filed = await file(COUNSELLOR, path, { threatsReceived: 'yes' }, { measures: [measureFor('threatsReceived')] });
    expect(filed.next).toEqual(['full-procedure', 'differs']);
    const { facts } = await viewOf(path);
    expect(facts).toMatchObject({ ...onFile, familyInvolved: 'yes', threatsReceived: 'yes' });
    expect(facts.travelFitness).toBeUndefined();
    expect(await recordsOf(path)).not.toContain('EV-02 issued favourable');
    expect((await interviewOf(path)).differs.toSorted()).toEqual(['debtOutstanding', 'familyInvolved', 'seriousIllness']);
    expect((await interviewOf(path, COUNSELLOR)).differs).toEqual([]);
  });

  test('a new interview corrects its author’s slips', async () => {
    const path = await registered();
    const measures = ['threatsReceived', 'recruitedInReturnRegion'].map(measureFor);
    await file(COUNSELLOR, path, { threatsReceived: 'yes', wantsIdentification: 'yes', 'CN-02': 'no' }, { recruitedIn: 'RO-IS', measures });
    expect((await file(COUNSELLOR, path, { 'CN-05': 'no' })).next).toEqual(['short-procedure', 'consent-later']);
    expect((await viewOf(path)).facts).toMatchObject({
      threatsReceived: 'no',
      identificationStatus: 'not-started',
      traffickingPlaces: [{ country: 'AD', stage: 'recruitment' }],
      shareWithPartner: 'yes',
      monitoringChoice: 'declined',
    });
  });

  test('an officer’s entry is the copy of a paper form, and needs its date and file', async () => {
    const path = await registered();
    expect((await file(OFFICER, path)).errors).toMatchObject([{ pointer: '#/heldOn' }, { pointer: '#/fileId' }]);
    expect(await file(OFFICER, path, {}, { heldOn: today(), fileId: await upload(OFFICER, path) })).toMatchObject({ revision: 2 });
    expect(await recordsOf(path)).toContain('EV-36 shown favourable');
    expect(await rowsOf(path, 'SELECT DISTINCT is_written FROM evidence')).toEqual([{ is_written: false }]);
    expect([await interviewOf(path), await interviewOf(path, COUNSELLOR)]).toMatchObject([{ isPaper: true }, null]);
  });

  test('consent that is signed now needs the signed form, and a person who wants to stay cannot give it', async () => {
    const { errors } = await file(COUNSELLOR, await registered(), { consentStatus: 'given', wantsToStay: 'yes' });
    expect(errors).toMatchObject([{ pointer: '#/answers/consentStatus' }, { pointer: '#/fileId' }]);
  });
});

describe('the form', () => {
  /** Everything that a counsellor enters for a person without risks. */
  const ENTRIES = {
    wishes: 'I want to go home to my <b>sister</b>.',
    disclosureOpportunity: 'yes',
    rightsExplained: 'yes',
    ...Object.fromEntries(['wants', 'legal', 'danger', 'health', 'concerns', 'needs', 'sharing'].map((list) => [`none.${list}`, 'yes'])),
    recruitedIn: 'DE',
    'CN-02': 'yes',
    'CN-05': 'yes',
    consentStatus: 'given',
    name: 'Konrad Example',
    organisation: 'Harbour advice',
    truth: 'yes',
  };
  function send(url: string, fields: Record<string, string>, photo?: Buffer, headers = {}) {
    const sending = http().post(url).set(headers).field(fields);
    return photo === undefined ? sending : sending.attach('file', photo, 'consent.pdf');
  }
  const invalidFields = (page: string) => [...new Set([...page.matchAll(/id="wrong-([\w.-]+)"/g)].map(([, name]) => name))];
  const draftsOf = (path: string) => rowsOf(path, 'SELECT sealed FROM interview_draft');

  let listed = 0;
  async function organisation() {
    const body = { name: 'Harbour advice', email: `Desk${String((listed += 1))}@advice.example`, language: 'en' };
    return (await intake.post('sara.senior', '/api/counselling-organisations', body)).body;
  }
  const ask = (path: string, email: string, kinds = ['EV-36']) =>
    intake.post(OFFICER, `${path}/evidence-requests`, {
      kinds,
      issuerRole: 'counsellor',
      email,
      language: 'en',
      dueOn: today(),
      note: 'Ana, Monday',
    });
  async function linkOf(path: string): Promise<string> {
    const [{ letter_id: letterId }] = await rowsOf(path, 'SELECT letter_id FROM evidence_request');
    const { text = '' } = await intake.notification.ask(messageOf(EvidenceLetterQuestion, { letterId }), LetterText);
    return /\/api\/interview-links\/[\w.-]+/.exec(text)?.[0] ?? '';
  }

  test('a link goes only to an organisation that a senior officer has registered, and ends when that is removed', async () => {
    const path = await registered();
    const own = { name: 'My own advice', email: 'olga@private.example', language: 'en' };
    expect((await intake.post(OFFICER, '/api/counselling-organisations', own)).status).toBe(403);
    expect((await ask(path, own.email)).body.errors).toMatchObject([{ rule: 'address-registered' }]);
    const { email, organisationId } = await organisation();
    expect((await ask(path, email, ['EV-36', 'EV-13'])).body.errors).toMatchObject([{ pointer: '#/kinds' }]);
    expect(Object.keys((await ask(path, email)).body)).not.toContain('link');
    const link = await linkOf(path);
    expect((await http().get(link)).text).toContain('Ana, Monday');
    expect((await http().get(link.replace('interview-links', 'evidence-links'))).status).toBe(404);
    await intake.send('delete', 'sara.senior', `/api/counselling-organisations/${organisationId}`, {});
    expect((await http().get(link)).status).toBe(410);
  });

  test.each([
    ['an interview', [], ['RO-VS']],
    ['an officer', [{ country: 'DE', stage: 'recruitment' }], ['DE', 'RO-VS']],
  ])('a new link corrects the place of recruitment only if an interview entered it: %s', async (_, traffickingPlaces, expected) => {
    const path = await registered({
      identificationStatus: 'reasonable-grounds',
      ...(traffickingPlaces.length > 0 && { traffickingPlaces }),
    });
    await file(COUNSELLOR, path, {}, { recruitedIn: 'DE' });
    await ask(path, (await organisation()).email);
    await send(await linkOf(path), { ...ENTRIES, recruitedIn: 'RO-VS' }, pdf('signed')).expect(200);
    const { facts } = await viewOf(path);
    expect(facts.traffickingPlaces.map(({ country, region }) => region ?? country)).toEqual(expected);
    // The answer counts although identification is under way.
    expect(facts.recruitedInReturnRegion).toBe('no');
  });

  test('a counsellor with an account finds their organisation filled in', async () => {
    const { text } = await http()
      .get(`${await registered()}/interview/form`)
      .set(await bearer(COUNSELLOR));
    expect(/<input[^>]*name="organisation"[^>]*>/.exec(text)?.[0]).toMatch(/value="[^"]+"/);
  });

  test('a link saves a draft, loses nothing to a failed upload, files once, and can be reopened for a correction', async () => {
    const path = await registered();
    const { requestId } = (await ask(path, (await organisation()).email)).body;
    const link = await linkOf(path);
    await send(link, { wishes: ENTRIES.wishes, intent: 'save' }).expect(200);
    expect((await draftsOf(path))[0].sealed.includes('sister')).toBe(false);
    expect((await http().get(link)).text).toContain('&#60;b&#62;sister');

    const slip = { ...ENTRIES, threatsReceived: 'yes', 'measure.threatsReceived': 'She tells nobody the date.', 'CN-02': 'no' };
    const refused = await send(link, slip, Buffer.from('This is no photograph.')).expect(422);
    expect(invalidFields(refused.text)).toEqual(['file']);
    expect((await http().get(link)).text).toContain('She tells nobody the date.');
    expect((await send(link, slip, pdf('signed'))).text).toContain('These answers rule out the short procedure');
    expect([(await http().get(link)).status, await draftsOf(path)]).toEqual([410, []]);
    expect(await recordsOf(path)).toContain('EV-36 issued favourable');

    expect((await intake.post(OFFICER, `${path}/evidence-requests/${requestId}/reminder`, {})).status).toBe(200);
    const again = await linkOf(path);
    expect((await http().get(again)).text).toContain('She tells nobody the date.');
    await send(again, { ...slip, threatsReceived: 'no', 'CN-02': 'yes' }, pdf('signed')).expect(200);
    const { facts } = await viewOf(path);
    expect([unmetConditions(facts), facts.shareWithPartner, (await interviewOf(path)).measures]).toEqual([[], 'yes', []]);
  });

  test('a counsellor with an account is shown every mistake at once, and is asked about health data only if there is some', async () => {
    const path = await registered();
    const form = `${path}/interview/form`;
    const { 'none.sharing': _rest, ...withoutRest } = ENTRIES;
    const answers = { ...withoutRest, debtOutstanding: 'unknown', disability: 'yes', wishes: 'Home' };
    const { text } = await send(form, answers, undefined, await bearer(COUNSELLOR)).expect(422);
    expect(invalidFields(text)).toEqual(['wishes', 'measure.debtOutstanding', 'CN-04', 'CN-13', 'CN-06', 'CN-03', 'file']);
    expect((await intake.get(OFFICER, form)).text).not.toContain('>Home<');
    await send(form, ENTRIES, pdf('signed'), await bearer(COUNSELLOR)).expect(200);
    expect(await viewOf(path)).toMatchObject({ revision: 2, facts: { waitingWaived: 'yes' } });
    expect((await viewOf(path)).facts.shareHealthWithPartner).toBeUndefined();
  });

  test('an idle draft is deleted', async () => {
    const idle = await registered();
    const recent = await registered();
    for (const path of [idle, recent])
      await send(`${path}/interview/form`, { intent: 'save' }, undefined, await bearer(OFFICER)).expect(200);
    await rowsOf(
      idle,
      "WITH aged AS (UPDATE interview_draft d SET recorded_at = '2001-01-01' FROM planned_return p WHERE p.return_id = d.return_id AND case_ref = $1) SELECT 1 FROM interview_draft",
    );
    await intake.app.get(DraftExpiry).deleteIdle();
    expect([(await draftsOf(idle)).length, (await draftsOf(recent)).length]).toEqual([0, 1]);
  });

  test('the consent form is printed in the person’s language, and a forced return has no consent to the return', async () => {
    const path = await registered({ languages: ['ig', 'vi'] });
    expect((await intake.get(OFFICER, `${path}/consent-form`)).text).toContain('<html lang="vi"');
    for (const language of PERSON_LANGUAGES)
      expect((await intake.get(COUNSELLOR, `${path}/consent-form?lang=${language}`)).text).not.toMatch(/CN-\d|\{\{|value\.yes/);
    await ask(path, (await organisation()).email);
    const byLink = await http().get(`${(await linkOf(path)).replace('interview-links', 'consent-form-links')}?lang=en`);
    expect(byLink.text).toMatch(/No lawyer has reviewed.*I ask not to wait.*Privacy notice/s);
    const forced = await registered({ returnBasis: 'forced' });
    expect((await intake.get(OFFICER, `${forced}/consent-form`)).text).not.toContain('I ask not to wait');
  });
});
