import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  AttentionCleared,
  AttentionRaised,
  caseNumberOf,
  EvidenceLetterQuestion,
  EvidenceLetterUndelivered,
  LetterText,
  messageOf,
} from '@safeguard/contracts';
import { DEMO_USERS } from '@safeguard/identity';
import { html, LANGUAGES } from '@safeguard/pages';
import { Transactions } from '@safeguard/persistence';
import { Portions, Problem } from '@safeguard/platform';
import { baselineEvidence, baselineFacts, baselineWindow, SIGNED, until } from '@safeguard/testing';
import request from 'supertest';
import { ActingIntake, APPROVE, REASONS } from '../../../test/acting-intake.js';
import { addReview, dayFromNow } from '../../../test/case-file.js';
import { pdf } from '../../../test/file-services.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';
import { systemCallerFor } from '../../registration/revision/ageing.service.js';
import { RevisionService } from '../../registration/revision/revision.service.js';
import { LocalAnswers } from './local-answers.service.js';

let intake: ActingIntake;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

const OFFICER = 'olga.officer';
const ASSESSOR = 'aron.assessor';
const PARTNER = 'carla.coordinator';
const { organisation } = DEMO_USERS[PARTNER];
const HARBOUR = {
  partnerId: randomUUID(),
  organisation,
  name: 'Harbour House',
  regions: ['AL-11'],
  languages: ['en'],
  email: 'desk@harbour.example',
};
const HILL = { ...HARBOUR, partnerId: randomUUID(), organisation: 'hill-house', name: 'Hill House', regions: ['AL-01'], languages: ['sq'] };
beforeEach(() => {
  intake.partner.neighbour.localPartners = [HILL, HARBOUR];
});

const SURE = { text: 'We have seen it ourselves.', source: 'own-work', certainty: 'certain' };
const CONSENT = { givenBy: 'person', statement: 'Given in today’s interview, with an interpreter.' };
const FIRST_NAMES = ['Zorvatha', 'Quillona', 'Brenmika', 'Tavrushe', 'Ilmendra', 'Okwendi', 'Fesparia', 'Gundrela', 'Hobrusta', 'Jelvinka'];

/** Registers a reviewed case. Each has its own name, because cases of one person are linked. */
async function registered(others: object[] = []) {
  const given = FIRST_NAMES.pop();
  const identity = { names: [{ given, family: [...given].reverse().join('') }], birthDate: `199${FIRST_NAMES.length}-02-03` };
  const { body } = await intake.post(OFFICER, '/api/returns', {
    facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11' }),
    persons: [{ role: 'principal', identity }, ...others],
    evidence: baselineEvidence(dayFromNow(0)),
    travelWindow: baselineWindow(dayFromNow(0)),
  });
  const { rows } = await intake.outside.query('SELECT return_id AS "returnId" FROM planned_return WHERE case_ref = $1', [body.caseRef]);
  const file = { returnId: rows[0].returnId, caseRef: body.caseRef, personRef: body.persons[0].personRef, given, identity };
  await addReview(intake.projections, file, { revision: 1 });
  return file;
}

const pathOf = ({ caseRef }, more = '') => `/api/returns/${caseRef}/enquiries${more}`;
const viewOf = async ({ caseRef }) => (await intake.get(OFFICER, `/api/returns/${caseRef}`)).body;
const listed = async (file, user = ASSESSOR) => (await intake.get(user, pathOf(file))).body.items;
const tryAsking = (file, more = {}, user = ASSESSOR) =>
  intake.post(user, pathOf(file), { partnerId: HARBOUR.partnerId, questions: [{ topic: 'place' }, { topic: 'protection' }], ...more });

async function ask(file, more = {}, user = ASSESSOR): Promise<string> {
  const { status, body } = await tryAsking(file, more, user);
  expect([status, body]).toMatchObject([201, { status: 'open' }]);
  return body.enquiryId;
}

const answer = (enquiryId: string, body: object, sent = {}) => intake.post(PARTNER, `/api/enquiries/${enquiryId}/answers`, body, sent);
const letterIdOf = async (enquiryId: string) =>
  (await intake.outside.query('SELECT letter_id FROM enquiry WHERE enquiry_id = $1', [enquiryId])).rows[0].letter_id;
const letterOf = async (enquiryId: string) =>
  intake.notification.ask(messageOf(EvidenceLetterQuestion, { letterId: await letterIdOf(enquiryId) }), LetterText);
const linkOf = async (enquiryId: string) => /\/api\/enquiry-links\/[\w.-]+/.exec((await letterOf(enquiryId)).text)[0];
const show = (link: string) => request(intake.app.getHttpServer()).get(link);

function fill(link: string, fields: Record<string, string>, file?: Buffer) {
  const sending = request(intake.app.getHttpServer()).post(link).field(fields);
  return file === undefined ? sending : sending.attach('file', file, 'visit.pdf');
}
const filledIn = (question: number, outcome: string, text: string) => ({
  [`outcome.${question}`]: outcome,
  [`text.${question}`]: text,
  [`source.${question}`]: 'visit',
  [`certainty.${question}`]: 'likely',
});

/** Returns the codes of the enquiry's alerts that are open. */
async function openAlerts(enquiryId: string): Promise<string[]> {
  await intake.drain();
  const own = intake.notification.neighbour.events.filter(({ data }) => String(data['dedupeKey']).includes(enquiryId.slice(-12)));
  const latest = new Map(own.map(({ type, data }) => [String(data['dedupeKey']).slice(0, 6), type]));
  return [...latest].flatMap(([code, type]) => (type === AttentionCleared.type ? [] : [code])).sort();
}

const protectionRecords = async (file) =>
  (
    await intake.outside.query(
      `SELECT outcome, issuer_partner_id FROM evidence WHERE return_id = $1 AND kind = 'EV-03' AND revision > 1 ORDER BY revision`,
      [file.returnId],
    )
  ).rows;

test('the form shows exactly what the partner reads, and the partner learns nothing of the case', async () => {
  const file = await registered();
  const form = (await intake.get(ASSESSOR, pathOf(file, '/form'))).body;
  expect(form).toMatchObject({ partners: [{ name: 'Harbour House' }, { name: 'Hill House', language: 'sq' }], isPaused: false });
  const enquiryId = await ask(file, { questions: form.questions.map(({ topic }) => ({ topic })) });
  const read = await intake.get(PARTNER, `/api/enquiries/${enquiryId}`);
  expect(read.body).toMatchObject({ subject: form.subject, questions: form.questions, dueOn: form.dueOn });
  const { caseRef: _forDeliveryAlerts, ...letter } = await letterOf(enquiryId);
  expect(letter.address).toBe(HARBOUR.email);
  const link = await linkOf(enquiryId);
  const page = await show(link);
  for (const { text } of form.questions) expect(page.text).toContain(text);
  const key = randomUUID();
  const message = { message: 'Which district do you mean?' };
  const answers = [await answer(enquiryId, message, { key }), await answer(enquiryId, message, { key })];
  expect(answers.map(({ body }) => body)).toEqual(Array(2).fill({ enquiryId, status: 'asked-back' }));
  await intake.drain();
  const alerts = intake.notification.neighbour.of(AttentionRaised, null).filter(({ code }) => code === 'AL-152');
  const seen = [read.text, page.text, JSON.stringify([letter, alerts]), (await intake.get(PARTNER, '/api/enquiries')).text].join();
  expect(seen.replaceAll('Return Safeguard', '')).not.toMatch(
    new RegExp(`${file.caseRef}|${caseNumberOf(file.caseRef)}|${file.returnId}|${file.given}|return`, 'i'),
  );
  expect((await intake.get(PARTNER, `/api/returns/${file.caseRef}`)).status).toBe(403);
  expect((await intake.get('celia.coordinator', `/api/enquiries/${enquiryId}`)).status).toBe(404);
  for (const language of LANGUAGES) expect((await show(`${link}?lang=${language}`)).text).not.toMatch(/undefined|\{\{/);
});

test('names, birth dates and the case number are refused, and consent frees only the person’s own', async () => {
  const companion = { role: 'accompanying', relation: 'spouse', identity: { names: [{ given: 'Drembaku' }], birthDate: '1985-07-09' } };
  const file = await registered([companion]);
  // Consent to be known to monitors is no consent to an enquiry.
  await intake.act(OFFICER, file, 'consents', { personRef: file.personRef, code: 'CN-06', given: true, language: 'sq', ...SIGNED }, {});
  const refusal = async (text: string, more = {}) =>
    (await tryAsking(file, { questions: [{ topic: 'family', text }], ...more })).body.errors;
  const named = [{ pointer: '#/questions/0/text', rule: 'names-person' }];
  for (const text of [`Is ${file.given.toUpperCase()} known there?`, `She was born on ${file.identity.birthDate}.`])
    expect(await refusal(text)).toMatchObject(named);
  expect(await refusal('Is Drembaku known there?', { consent: CONSENT })).toMatchObject(named);
  expect(await refusal(`Our file is ${caseNumberOf(file.caseRef).replaceAll('-', ' ')}.`, { consent: CONSENT })).toMatchObject([
    { rule: 'names-case' },
  ]);
  expect((await tryAsking(file, { background: `About ${file.given}.` })).body.errors).toMatchObject([{ pointer: '#/background' }]);
  const reply = (enquiryId: string) => intake.post(ASSESSOR, pathOf(file, `/${enquiryId}/replies`), { text: `I mean ${file.given}.` });
  expect((await reply(await ask(file))).body.errors).toMatchObject([{ rule: 'names-person' }]);
  const enquiryId = await ask(file, { consent: CONSENT, background: `Please visit the mother of ${file.given}.` });
  expect((await reply(enquiryId)).status).toBe(201);
  expect((await intake.get(PARTNER, `/api/enquiries/${enquiryId}`)).text).not.toContain(CONSENT.statement);
});

test('a pause lets only an enquiry that names nobody go out, and withdrawn consent ends one that names the person', async () => {
  const file = await registered();
  const named = await ask(file, { consent: CONSENT });
  const link = await linkOf(named);
  await intake.act(OFFICER, file, 'stop', { reasons: REASONS }, {});
  expect((await tryAsking(file, { consent: CONSENT })).body.type).toBe('/problems/enquiry-paused');
  const unnamed = await ask(file);
  await intake.act(OFFICER, file, 'consents', { personRef: file.personRef, code: 'CN-02', given: false }, {});
  expect([(await show(link)).status, (await show(await linkOf(unnamed))).status]).toEqual([410, 200]);
  expect(await openAlerts(named)).toEqual(['AL-154']);
});

test('both sides see the whole exchange and whose turn it is, and a monitor reads none of its words', async () => {
  const file = await intake.given();
  const userId = `${intake.issuer.issuers[0].issuer}|konrad.counsellor`;
  await intake.post(OFFICER, `/api/returns/${file.caseRef}/access`, { userId, role: 'counsellor' });
  const asker = 'konrad.counsellor';
  const enquiryId = await ask(file, { questions: [{ topic: 'other', text: 'Is the xylo market watched?' }, { topic: 'shelter' }] }, asker);
  expect(await openAlerts(enquiryId)).toEqual(['AL-152']);
  await answer(enquiryId, { message: 'Which xylo market?' });
  expect(await openAlerts(enquiryId)).toEqual(['AL-153']);
  expect((await intake.alert('AL-153', file))['audience']).toMatchObject([{ role: 'counsellor' }]);
  expect((await intake.get(asker, '/api/enquiries/asked')).body.items).toMatchObject([{ caseRef: file.caseRef, status: 'asked-back' }]);
  await intake.post(asker, pathOf(file, `/${enquiryId}/replies`), { text: 'The old xylo market.' });
  expect(await openAlerts(enquiryId)).toEqual(['AL-152']);
  expect((await answer(enquiryId, { answers: [{ question: 1, outcome: 'adverse' }] })).body.errors).toHaveLength(3);
  const first = { question: 1, outcome: 'adverse', ...SURE, text: 'Recruiters visit the xylo market.' };
  expect((await answer(enquiryId, { answers: [first], mayBeUsedInBrief: true })).body.status).toBe('open');
  expect((await answer(enquiryId, { answers: [{ question: 2, outcome: 'unknown' }] })).body.status).toBe('answered');
  expect(await openAlerts(enquiryId)).toEqual(['AL-153']);
  expect((await intake.get(asker, '/api/enquiries/asked')).body.items).toMatchObject([{ status: 'answered' }]);
  await intake.get(asker, `/api/returns/${file.caseRef}`);
  expect((await intake.get(asker, '/api/enquiries/asked')).body.items).toEqual([]);

  const partners = (await intake.get(PARTNER, `/api/enquiries/${enquiryId}`)).body;
  expect(partners.messages).toMatchObject([{ from: 'partner' }, { text: 'The old xylo market.' }, { answers: [first] }, {}]);
  expect(await listed(file, asker)).toMatchObject([{ ...partners, partnerName: 'Harbour House' }]);
  expect(await listed(file, 'mona.monitor')).toMatchObject([
    { withheld: true, partnerName: null, questions: [{ outcome: 'adverse' }, {}] },
  ]);
  for (const page of ['', '/timeline', '/enquiries'])
    expect((await intake.get('mona.monitor', `/api/returns/${file.caseRef}${page}`)).text).not.toMatch(/xylo|Harbour/);
  const reader = systemCallerFor(DEMO_USERS[OFFICER].organisation, 'enquiries');
  const decrypt = await intake.app.get(Transactions).run(reader, (tx) => intake.app.get(LocalAnswers).of(tx, file.returnId));
  expect(await decrypt()).toMatchObject([
    { question: 'Is the xylo market watched?', text: first.text, mayBeNamed: false, mayBeUsedInBrief: true, isLatest: true },
    { topic: 'shelter', outcome: 'unknown' },
  ]);
});

test('the page keeps what was typed after any error, and records a form that is sent twice once', async () => {
  const file = await registered();
  const enquiryId = await ask(file);
  const link = await linkOf(enquiryId);
  const typed = 'Quiet <b>lately</b>';
  const kept = html`${typed}`.text;
  const form = filledIn(1, 'favourable', typed);
  const failures = [
    await fill(link, { 'text.1': typed }),
    await fill(link, { ...form, message: 'é'.repeat(4_001) }),
    await fill(link, form, Buffer.from('not a document')),
  ];
  intake.partner.neighbour.localPartners = undefined;
  failures.push(await fill(link, form, pdf('visit')));
  intake.partner.neighbour.localPartners = [HARBOUR];
  expect(failures.map(({ status, text }) => [status, text.includes(kept)])).toEqual([422, 422, 422, 503].map((status) => [status, true]));
  await intake.post(ASSESSOR, pathOf(file, `/${enquiryId}/reminder`), {});
  const report = pdf('visit');
  for (const _ of [1, 2]) expect((await fill(link, { ...form, mayBeNamed: 'yes' }, report)).status).toBe(303);
  const [{ messages }] = await listed(file);
  expect(messages).toMatchObject([{ answers: [{ text: typed, source: 'visit', mayBeNamed: true }], file: { name: 'visit.pdf' } }]);
  expect((await intake.get(ASSESSOR, pathOf(file, `/${enquiryId}/files/${messages[0].file.fileId}`))).body).toEqual(report);
  const uploaded = await request(intake.app.getHttpServer())
    .post(`/api/enquiries/${enquiryId}/files`)
    .set({ authorization: `Bearer ${await intake.issuer.token(PARTNER)}`, 'content-type': 'application/pdf' })
    .send(pdf('another'));
  expect([uploaded.body, (await listed(file))[0].messages.length]).toEqual([{ enquiryId, status: 'open' }, 2]);
  await intake.post(ASSESSOR, pathOf(file, `/${enquiryId}/end`), {});
  const late = await fill(link, form);
  expect([late.status, late.text.includes(kept), await openAlerts(enquiryId)]).toEqual([410, true, []]);
});

test('a form that is sent again after later messages records nothing, and its receipt is a page that can be reloaded', async () => {
  const file = await intake.given();
  const enquiryId = await ask(file);
  const link = await linkOf(enquiryId);
  const seenNow = async () => /name="seen" value="(\d+)"/.exec((await show(link)).text)[1];
  const fields = { ...filledIn(2, 'adverse', 'The police do not come.'), message: 'Which district?' };
  const form = { ...fields, seen: await seenNow() };
  const receipt = await show(link + String((await fill(link, form)).headers['location']));
  expect(receipt.text).toMatch(/has been sent.*The police do not come/s);
  await intake.post(ASSESSOR, pathOf(file, `/${enquiryId}/replies`), { text: 'The northern one.' });
  await fill(link, form);
  await fill(link, { ...filledIn(2, 'favourable', 'They come there.'), seen: await seenNow() });
  expect((await fill(link, form)).status).toBe(303);
  expect([(await listed(file))[0].messages.length, (await protectionRecords(file)).length]).toEqual([3, 2]);
  // The same words on a new form are a new answer.
  await fill(link, { ...fields, seen: await seenNow() });
  expect((await listed(file))[0].messages).toHaveLength(4);
});

test('the page can clear a choice, links to its mistakes, and marks replaced answers', async () => {
  const file = await intake.given();
  const link = await linkOf(await ask(file));
  expect((await show(link)).text).toMatch(/name="outcome.1" value=""\s+checked[^>]*><span>Answer later/);
  const mistaken = { 'outcome.1': '', 'text.1': 'Quiet.' };
  const { text } = await fill(link, mistaken);
  for (const part of ['href="#wrong-outcome.1"', 'id="wrong-outcome.1"']) expect(text).toContain(part);
  expect(text).not.toContain('file again');
  expect((await fill(link, mistaken, pdf('visit'))).text).toContain('file again');
  await fill(link, { ...filledIn(1, 'adverse', 'Unsafe.'), 'outcome.2': '' });
  expect((await show(link)).text).not.toContain('Replaced');
  await fill(link, filledIn(1, 'favourable', 'Quiet.'));
  expect((await show(link)).text).toMatch(/Replaced by a later answer.*Unsafe/s);
  expect((await listed(file))[0].questions).toMatchObject([{ outcome: 'favourable' }, { outcome: null }]);
});

test('only a sure, favourable answer on protection at the present destination is filed as a favourable EV-03', async () => {
  const file = await registered();
  const enquiryId = await ask(file);
  const onProtection = (outcome: string, more = {}) => answer(enquiryId, { answers: [{ question: 2, outcome, ...SURE, ...more }] });
  await answer(enquiryId, {
    answers: [
      { question: 1, outcome: 'favourable', ...SURE },
      { question: 2, outcome: 'unknown' },
    ],
  });
  await onProtection('favourable', { certainty: 'uncertain' });
  expect(await protectionRecords(file)).toEqual([]);
  await onProtection('favourable');
  expect((await onProtection('unknown')).body.errors).toMatchObject([{ rule: 'already-answered' }]);
  await onProtection('adverse');
  const { revision } = await viewOf(file);
  const moved = await intake.send(
    'patch',
    OFFICER,
    `/api/returns/${file.caseRef}`,
    { facts: { destinationRegion: 'AL-01' } },
    { revision },
  );
  expect([moved.status, (await onProtection('favourable')).status]).toEqual([200, 201]);
  expect(await protectionRecords(file)).toEqual(
    ['favourable', 'adverse'].map((outcome) => ({ outcome, issuer_partner_id: HARBOUR.partnerId })),
  );
});

test('a danger suspends the approval, and no decision is signed without answering it', async () => {
  const file = await intake.given();
  const link = await linkOf(await ask(file));
  expect((await intake.act(OFFICER, file, 'decision', APPROVE)).body.state).toBe('approved');
  expect((await fill(link, filledIn(1, 'danger', 'The shelter is watched.'))).status).toBe(303);
  const { state, warnings } = await viewOf(file);
  expect([state, warnings]).toMatchObject(['suspended', [{ partner: 'Harbour House', statement: 'The shelter is watched.' }]]);
  expect(await intake.alert('AL-136', file)).toMatchObject({ severity: 'high' });
  await intake.post(ASSESSOR, `/api/returns/${file.caseRef}/warnings/${warnings[0].warningId}/answer`, { answer: REASONS });
  expect((await intake.act('sara.senior', file, 'stop/end', { reasons: REASONS })).status).toBe(200);
  const signed = await intake.act('omar.officer', file, 'reconfirmation', { reasons: REASONS });
  expect(signed.body.obstacles).toMatchObject([{ code: 'unanswered' }]);
});

test('a danger on protection needs no words, is an adverse EV-03 and outdates the risk assessment', async () => {
  const file = await registered();
  expect((await answer(await ask(file), { answers: [{ question: 2, outcome: 'danger' }] })).status).toBe(201);
  expect(await viewOf(file)).toMatchObject({ halts: ['warning'], facts: { assessmentStatus: 'outdated' } });
  expect(await protectionRecords(file)).toMatchObject([{ outcome: 'adverse' }]);
});

test('if the case refuses the EV-03, the partner is not told why, and a danger still holds the return', async () => {
  const file = await intake.given();
  const enquiryId = await ask(file);
  const revisions = intake.app.get(RevisionService);
  revisions.change = () => Promise.reject(new Problem('invalid-fields', 422, 'The asylum claim contradicts this.'));
  try {
    const refused = await answer(enquiryId, { answers: [{ question: 2, outcome: 'adverse', ...SURE }] });
    expect([refused.status, refused.text.includes('asylum')]).toEqual([409, false]);
    expect((await answer(enquiryId, { answers: [{ question: 2, outcome: 'danger' }] })).status).toBe(201);
  } finally {
    Reflect.deleteProperty(revisions, 'change');
  }
  expect((await viewOf(file)).halts).toEqual(['warning']);
});

test('a new address ends the link, and the asker is told of a partner that is no longer vetted or cannot be mailed', async () => {
  const file = await intake.given();
  const lost = await ask(file);
  const link = await linkOf(lost);
  intake.partner.neighbour.localPartners = [{ ...HARBOUR, email: 'new-desk@harbour.example' }];
  expect([(await show(link)).status, (await show(await linkOf(lost))).status]).toEqual([410, 200]);
  intake.partner.neighbour.localPartners = [HILL];
  expect((await intake.get(PARTNER, `/api/enquiries/${lost}`)).status).toBe(409);
  expect((await tryAsking(file)).body.errors).toMatchObject([{ rule: 'partner-out' }]);
  const bounced = await ask(file, { partnerId: HILL.partnerId });
  await intake.notification.publish(messageOf(EvidenceLetterUndelivered, { letterId: await letterIdOf(bounced), undelivered: true }));
  expect([await openAlerts(lost), await openAlerts(bounced)]).toEqual([['AL-154'], ['AL-152', 'AL-154']]);
  expect(await listed(file)).toMatchObject([{ status: 'undelivered' }, { status: 'ended', endCause: 'partner-out' }]);
});

test('the exchange is in the person’s export, and is erased with the case', async () => {
  const file = await registered();
  const enquiryId = await ask(file, { background: 'About the northern district.', consent: CONSENT });
  const link = await linkOf(enquiryId);
  await answer(enquiryId, { answers: [{ question: 1, outcome: 'favourable', ...SURE }] });
  for (const format of ['', '/page']) {
    const exported = (await intake.get('dina.dpo', `/api/returns/${file.caseRef}/subject-export${format}`)).text;
    for (const text of ['northern district', 'How safe is this place', CONSENT.statement, SURE.text]) expect(exported).toContain(text);
  }
  const closing = { reason: 'registered-in-error', explanation: 'Registered under the wrong person.' };
  await intake.act(OFFICER, file, 'withdrawal', { by: 'authority', reasons: closing.explanation }, await viewOf(file));
  expect([(await show(link)).status, await openAlerts(enquiryId)]).toEqual([410, []]);
  await intake.act('sara.senior', file, 'closing', closing, await viewOf(file));
  await intake.outside.query(
    `INSERT INTO erasure (erasure_id, return_id, part, cause, asked_by, asked_at)
     VALUES (gen_random_uuid(), $1, 'file', 'request', 'system', guard_now())`,
    [file.returnId],
  );
  await until(async () => {
    await intake.app.get(ErasureService).eraseDue(new Portions());
    return (await intake.count('enquiry', file)) === 0;
  });
  expect([await intake.count('act', file, 'sealed IS NOT NULL'), await intake.count('enquiry_answer', file)]).toEqual([0, 0]);
});

// These tests move the clock, so they come last.
test('a replaced answer is traced to its warning and its adverse record, and can be confirmed on a later day', async () => {
  const file = await intake.given();
  const enquiryId = await ask(file);
  await answer(enquiryId, { answers: [{ question: 2, outcome: 'danger' }] });
  const adverse = async () => (await viewOf(file)).evidence.filter(({ outcome, counts }) => outcome === 'adverse' && counts);
  const [{ evidenceId }] = await adverse();
  const [{ warningId }] = (await viewOf(file)).warnings;
  expect((await listed(file))[0].findings).toEqual([{ question: 2, evidenceId, warningId, isReplaced: false }]);
  await answer(enquiryId, { answers: [{ question: 2, outcome: 'favourable', ...SURE }] });
  expect((await listed(file, OFFICER))[0].findings).toEqual([{ question: 2, evidenceId, warningId, isReplaced: true }]);
  expect((await intake.get(PARTNER, `/api/enquiries/${enquiryId}`)).text).not.toMatch(new RegExp(`${evidenceId}|${warningId}`));
  await intake.post(ASSESSOR, pathOf(file, `/${enquiryId}/replies`), { text: 'Please confirm your answer tomorrow.' });
  await intake.clock.advance({ days: 1 });
  await answer(enquiryId, { answers: [{ question: 2, outcome: 'favourable', ...SURE }] });
  const { evidence, halts } = await viewOf(file);
  const [{ validFrom }] = await adverse();
  const later = evidence.filter((record) => record.kind === 'EV-03' && record.validFrom > validFrom);
  expect([later, halts]).toMatchObject([[{ outcome: 'favourable', counts: true }], ['warning']]);
});

test('a silent partner is reminded, then the asker is told and is offered another partner first', async () => {
  const file = await intake.given();
  const enquiryId = await ask(file);
  const link = await linkOf(enquiryId);
  await intake.clock.advance({ days: 6 });
  expect(await openAlerts(enquiryId)).toEqual(['AL-152']);
  expect((await letterOf(enquiryId)).text).toContain('is still waiting');
  await intake.clock.advance({ days: 2 });
  expect(await openAlerts(enquiryId)).toEqual(['AL-152', 'AL-154']);
  expect((await intake.alert('AL-154', file))['audience']).toMatchObject([{ role: 'officer' }, { role: 'assessor' }]);
  expect((await intake.get(ASSESSOR, pathOf(file, '/form'))).body.partners).toMatchObject([{ name: 'Hill House' }, { wasAsked: true }]);
  expect([(await listed(file))[0].status, (await show(link)).status]).toEqual(['overdue', 200]);
  await intake.clock.advance({ days: 14 });
  expect((await show(link)).status).toBe(410);
});
