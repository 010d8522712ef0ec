import { createHash, randomUUID } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import {
  AttentionRaised,
  BarsChanged,
  caseNumberOf,
  EvidenceLetterDue,
  EvidenceLetterUndelivered,
  EvidenceLetterQuestion,
  LetterText,
  messageOf,
  PartnerOut,
  SupportDeclined,
} from '@safeguard/contracts';
import { LANGUAGES } from '@safeguard/pages';
import { Problem } from '@safeguard/platform';
import { baselineEvidence, baselineFacts, baselineWindow, SIGNED, until } from '@safeguard/testing';
import request from 'supertest';
import type { Response, Test } from 'supertest';
import { ReceivedFiles } from '../evidence-file/received-files.service.js';
import { VirusScanner } from '../evidence-file/virus-scanner.client.js';
import { SupportService } from '../../case/projections/support/support.service.js';
import { ActingIntake } from '../../../test/acting-intake.js';
import { addReview } from '../../../test/case-file.js';
import { EICAR, pdf, testClamd } from '../../../test/file-services.js';
import { confirmationMessage, received, withdrawalMessage } from '../../../test/running-intake.js';
import { safeguards } from '../../../test/snapshots.js';
import { isForAnotherPlan } from './plan-mismatch.js';
import type { AskedEvidenceDto } from './evidence-request.dto.js';
import { REQUEST_TEXTS } from './request-texts.js';

let intake: ActingIntake;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

const today = (days = 0): string => new Date(intake.clock.now().getTime() + days * 86_400_000).toISOString().slice(0, 10);
interface Registered {
  readonly caseRef: string;
  readonly personRef: string;
}
let named = 0;
/** Generates a unique name, because cases of the same person are linked and a refusal on one case applies to all. */
const newName = (): string =>
  createHash('sha256')
    .update(String((named += 1)))
    .digest('hex')
    .slice(0, 6)
    .replace(/./g, (digit) => `${'bdfgklmnprstvzhj'.charAt(parseInt(digit, 16))}a`);
async function registered(given = newName()): Promise<Registered> {
  const facts = baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', shareWithOriginAuthorities: undefined });
  const persons = [{ role: 'principal', identity: { names: [{ given, family: [...given].reverse().join('') }], birthDate: '2000-02-03' } }];
  const evidence = baselineEvidence(today()).filter(({ kind }) => kind !== 'EV-17');
  const { body } = await intake.post('olga.officer', '/api/returns', { facts, persons, evidence, travelWindow: baselineWindow(today()) });
  return { caseRef: body.caseRef, personRef: body.persons[0].personRef };
}
const ASK = { kinds: ['EV-17'], issuerRole: 'physician', language: 'fr', email: 'ada@practice.example' };
/** Returns the text that the notification service gets for a request's newest letter. */
async function letterOf(requestId: string): Promise<LetterText> {
  const sql = 'SELECT letter_id FROM evidence_request WHERE evidence_request_id = $1';
  const letterId = (await intake.outside.query<{ letter_id: string }>(sql, [requestId])).rows[0]?.letter_id ?? '';
  const isDue = ({ type, data }: { type: string; data: object }) =>
    type === EvidenceLetterDue.type && 'letterId' in data && data.letterId === letterId;
  await until(() => intake.notification.neighbour.events.some(isDue));
  return intake.notification.ask(messageOf(EvidenceLetterQuestion, { letterId }), LetterText);
}
const linkIn = ({ text = '' }: LetterText): string => /\{application\}(\/api\/evidence-links\/[\w.-]+)/.exec(text)?.[1] ?? '';
async function ask(of: Registered, more: object = {}): Promise<AskedEvidenceDto & { link: string }> {
  const persons = [{ personRef: of.personRef, label: 'patient <b>4711</b>' }];
  const answer = await intake.act('olga.officer', of, 'evidence-requests', { ...ASK, dueOn: today(5), persons, ...more }, {});
  expect([answer.status, answer.body]).toEqual([201, expect.objectContaining({ requestId: expect.any(String) })]);
  return { ...answer.body, link: linkIn(await letterOf(answer.body.requestId)) };
}
const requests = async ({ caseRef }: Registered): Promise<Record<string, unknown>[]> =>
  (await intake.get('olga.officer', `/api/returns/${caseRef}/evidence-requests`)).body.items;
const show = (link: string): Test => request(intake.app.getHttpServer()).get(link);

const signed = (of: Registered): Record<string, string> => ({
  outcome: 'favourable',
  date: today(),
  person: of.personRef,
  name: 'Dr. Ada Example',
  body: 'Practice at the harbour',
  register: 'MED 12-345',
  independent: 'yes',
  truth: 'yes',
});
async function fill(
  link: string,
  fields: Readonly<Record<string, string | string[]>>,
  file?: Buffer,
  name = 'certificate.pdf',
): Promise<Response> {
  const sending = request(intake.app.getHttpServer()).post(link);
  for (const [field, value] of Object.entries(fields)) sending.field(field, value);
  return file === undefined ? sending : sending.attach('file', file, name);
}
function duringUpload(happens: () => Promise<unknown>): void {
  const files = intake.app.get(ReceivedFiles);
  const receive = files.receive.bind(files);
  const overtaken: typeof receive = async (...sent) => {
    const file = await receive(...sent);
    await happens();
    return file;
  };
  mock.method(files, 'receive', overtaken, { times: 1 });
}
const evidenceOf = async ({ caseRef }: Registered, kind = 'EV-17'): Promise<Record<string, unknown>[]> =>
  (
    await intake.outside.query<Record<string, unknown>>(
      `SELECT e.*, a.whose, a.channel, a.recorded_by FROM evidence e JOIN act a USING (act_id) JOIN planned_return p ON p.return_id = e.return_id
        WHERE p.case_ref = $1 AND e.kind = $2`,
      [caseRef, kind],
    )
  ).rows;

test.each([
  ['partner', 'CN-02', 'shareWithPartner'],
  ['child-protection-authority', 'CN-03', 'shareWithOriginAuthorities'],
] as const)('a %s in the country of origin is asked about a person only while %s is valid', async (issuerRole, code, fact) => {
  const of = await registered();
  const asked = { kinds: ['EV-04'], issuerRole };
  const recordConsent = (given: boolean) =>
    intake.post('sara.senior', `/api/returns/${of.caseRef}/consents`, { personRef: of.personRef, code, given, ...SIGNED });
  const refusal = { status: 409, type: '/problems/origin-not-consented', consent: code };
  const unasked = await intake.act('olga.officer', of, 'evidence-requests', { ...ASK, ...asked, dueOn: today(5) }, {});
  expect([unasked.body, await requests(of)]).toMatchObject([refusal, []]);

  await recordConsent(true);
  const { requestId, link } = await ask(of, asked);
  expect((await show(link)).text).toContain('4711');

  const { revision } = (await intake.get('olga.officer', `/api/returns/${of.caseRef}`)).body;
  await intake.send('patch', 'olga.officer', `/api/returns/${of.caseRef}`, { facts: { [fact]: 'no' } }, { revision });
  expect((await show(link)).status).toBe(410);
  await recordConsent(true);
  expect((await show(link)).status).toBe(200);

  await recordConsent(false);
  expect(await show(link)).toMatchObject({ status: 410, text: expect.not.stringContaining('4711') });
  expect(await letterOf(requestId)).toMatchObject({ wanted: false });
  expect((await intake.act('olga.officer', of, `evidence-requests/${requestId}/reminder`, {}, {})).body).toMatchObject(refusal);
});

describe("the person's own consent does not allow a request to the State of origin", () => {
  const asked = { kinds: ['EV-04'], issuerRole: 'child-protection-authority' };
  const agrees = ({ caseRef, personRef }: Registered, whose: string) =>
    intake.post('olga.officer', `/api/returns/${caseRef}/consents`, { personRef, code: 'CN-03', given: true, ...SIGNED, whose });
  const onFile = async ({ caseRef }: Registered) => (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body;
  const change = async (of: Registered, patch: object) =>
    intake.send('patch', 'sara.senior', `/api/returns/${of.caseRef}`, patch, { revision: (await onFile(of)).revision });
  const namesPerson = async (link: string) => (await show(link)).text.includes('patient');

  test('a request is blocked once the person counts as a child, until the guardian consents', async () => {
    const of = await registered();
    await agrees(of, 'person');
    const { link } = await ask(of, asked);
    const consentState = async () => {
      const { consents, facts } = await onFile(of);
      return [await namesPerson(link), consents[0].note, facts.shareWithOriginAuthorities];
    };
    expect((await change(of, { facts: { disclosureToOrigin: 'with-consent' } })).status).toBe(200);
    await change(of, { facts: { ageInDoubt: 'yes' } });
    const repeated = await change(of, { facts: { shareWithOriginAuthorities: 'yes' } });
    expect(repeated.body.errors).toMatchObject([{ pointer: '#/facts/shareWithOriginAuthorities', rule: 'consent-anew' }]);
    expect(await consentState()).toEqual([false, 'needs-guardian', undefined]);
    await agrees(of, 'guardian');
    expect(await consentState()).toEqual([true, undefined, 'yes']);
  });

  describe('nor does the consent of a removed guardian', () => {
    const removal = (validFrom = today()) => ({ kind: 'EV-19', outcome: 'adverse', basis: 'shown', issuerRole: 'court', validFrom });
    const repeated = { facts: { shareWithOriginAuthorities: 'yes' } };
    async function ward() {
      const of = await registered();
      await change(of, { facts: { ageInDoubt: 'yes' } });
      await agrees(of, 'guardian');
      const { link } = await ask(of, asked);
      return { of, link, standing: async () => [await namesPerson(link), (await onFile(of)).facts.shareWithOriginAuthorities] };
    }

    test('a request is blocked until the new guardian consents, even if the guardian changed on the same day', async () => {
      const { of, standing: consentState } = await ward();
      const guardianConsent = {
        personRef: of.personRef,
        code: 'CN-03',
        ...SIGNED,
        whose: 'guardian',
        happenedAt: intake.clock.now().toISOString(),
      };
      const enterLate = (given: boolean) =>
        intake.post('olga.officer', `/api/returns/${of.caseRef}/consents`, { ...guardianConsent, given });
      const { link } = await ask(of, { kinds: ['EV-19'], issuerRole: 'child-protection-authority' });
      expect((await fill(link, { ...signed(of), outcome: 'adverse' })).status).toBe(200);
      expect(await consentState()).toEqual([false, undefined]);
      await intake.clock.advance({ minutes: 1 });
      for (const { body } of [await change(of, repeated), await enterLate(true)])
        expect(body.errors).toMatchObject([{ rule: 'consent-anew' }]);
      await agrees(of, 'guardian');
      expect(
        (await change(of, { evidence: [removal(today(-1)), { ...removal(), issuerRole: 'child-protection-authority' }] })).status,
      ).toBe(200);
      expect(await consentState()).toEqual([true, 'yes']);
      // A court's record counts as a separate removal, and may concern the new guardian.
      await change(of, { evidence: [removal()] });
      expect(await consentState()).toEqual([false, undefined]);
      expect((await enterLate(false)).status).toBe(201);
    });

    test.each([
      ['partner', 'CN-02'],
      ['child-protection-authority', 'CN-03'],
    ])('but a %s that was already asked can report a danger without seeing any details, until %s is refused', async (issuerRole, code) => {
      const of = await registered();
      const statement = { personRef: of.personRef, code, ...SIGNED, whose: 'guardian' };
      const recordConsent = (given: boolean) => intake.post('olga.officer', `/api/returns/${of.caseRef}/consents`, { ...statement, given });
      await change(of, { facts: { ageInDoubt: 'yes' } });
      await recordConsent(true);
      const [{ link, requestId }, other] = [await ask(of, { ...asked, issuerRole }), await ask(of, { ...asked, issuerRole })];
      await change(of, { evidence: [removal()] });
      const finding = { ...signed(of), person: [], outcome: 'adverse' };
      for (const { text } of [await show(`${link}?lang=en`), await fill(`${link}?lang=en`, { ...finding, name: '' })]) {
        expect(text).toContain(REQUEST_TEXTS.en.adverseOnly);
        expect(text).not.toMatch(new RegExp(`patient|EV-04|${of.personRef}`));
      }
      expect(await letterOf(requestId)).toMatchObject({ wanted: false });
      expect([(await fill(link, signed(of))).status, (await fill(link, finding)).status]).toEqual([410, 200]);
      expect(await evidenceOf(of, 'EV-04')).toContainEqual(expect.objectContaining({ outcome: 'adverse', persons: [of.personRef] }));
      await recordConsent(false);
      expect((await show(other.link)).status).toBe(410);
    });

    test.each([
      ['favourable', 410],
      ['adverse', 200],
    ])("even while an answer's file is uploading: %s gets %i", async (outcome, status) => {
      const { of, link } = await ward();
      duringUpload(() => change(of, { evidence: [removal()] }));
      expect((await fill(link, { ...signed(of), outcome }, pdf('late'))).status).toBe(status);
    });

    test("and that State's answer is rejected once the person seeks asylum", async () => {
      const { of, link } = await ward();
      await change(of, { facts: { asylumStatus: 'pending' }, evidence: [removal()] });
      expect((await show(link)).status).toBe(410);
    });

    test('a request is still blocked once the person is an adult, until the person consents', async () => {
      const { of, standing: consentState } = await ward();
      expect((await change(of, { ...repeated, evidence: [removal()] })).status).toBe(200);
      await change(of, { facts: { ...repeated.facts, ageInDoubt: 'no' } });
      expect([(await onFile(of)).facts.isChild, ...(await consentState())]).toEqual(['no', false, undefined]);
      await intake.clock.advance({ minutes: 1 });
      await agrees(of, 'person');
      expect(await consentState()).toEqual([true, 'yes']);
    });

    test('a request is blocked even if the consent was recorded only as a fact, until the removal is retracted', async () => {
      const of = await registered();
      await change(of, { facts: { ...repeated.facts, ageInDoubt: 'yes' } });
      const { evidenceIds } = (await change(of, { evidence: [removal()] })).body;
      const { facts, revision } = await onFile(of);
      expect(facts.shareWithOriginAuthorities).toBeUndefined();
      await intake.act(
        'sara.senior',
        of,
        `evidence/${String(evidenceIds[0])}/retraction`,
        { reasons: 'It was filed on the wrong case.' },
        { revision },
      );
      expect((await change(of, repeated)).body).toMatchObject({ changed: true });
    });
  });

  test("while the person's age is unknown", async () => {
    const ageless = {
      facts: baselineFacts({ shareWithOriginAuthorities: undefined }),
      evidence: baselineEvidence(today()),
      persons: [{ role: 'principal' }],
    };
    const { body } = await intake.post('olga.officer', '/api/returns', ageless);
    const of = { caseRef: body.caseRef, personRef: body.persons[0].personRef };
    await agrees(of, 'person');
    const asking = () => intake.act('olga.officer', of, 'evidence-requests', { ...ASK, ...asked, dueOn: today(5) }, {});
    expect((await asking()).body).toMatchObject({ consent: 'CN-03' });
    await change(of, { persons: [{ personRef: of.personRef, role: 'principal', ageBand: '21-29' }] });
    expect((await asking()).status).toBe(201);
  });
});

test('consent to CN-03 that is entered after a change of destination does not cover the new country', async () => {
  const { caseRef, personRef } = await registered();
  const path = `/api/returns/${caseRef}`;
  const onFile = async () => (await intake.get('olga.officer', path)).body;
  const after = async (statement: object) => {
    const { status } = await intake.post('olga.officer', `${path}/consents`, {
      personRef,
      code: 'CN-03',
      given: true,
      ...SIGNED,
      ...statement,
    });
    const { facts, consents } = await onFile();
    return [status, facts.shareWithOriginAuthorities, consents.find(({ code }: { code: string }) => code === 'CN-03')?.note];
  };
  const happenedAt = new Date(intake.clock.now().getTime() - 1).toISOString();
  await after({ happenedAt });
  const { revision, facts: before } = await onFile();
  await intake.send('patch', 'olga.officer', path, { facts: { destinationCountry: 'GH', destinationRegion: 'GH-AA' } }, { revision });
  const unchanged = (await onFile()).facts.shareWithOriginAuthorities;
  const stale = { readCountry: before.destinationCountry };
  expect(await after({ happenedAt })).toEqual([422, unchanged, 'for-another-country']);
  expect(await after(stale)).toEqual([412, unchanged, 'for-another-country']);
  expect(await after({ readCountry: 'GH' })).toEqual([201, 'yes', undefined]);
  expect(await after({ ...stale, given: false })).toEqual([201, 'no', undefined]);
});

test('CN-03 covers one State, so a request to a new destination needs new consent', async () => {
  const of = await registered();
  const path = `/api/returns/${of.caseRef}`;
  const asked = { kinds: ['EV-20'], issuerRole: 'child-protection-authority' };
  const agrees = () => intake.post('olga.officer', `${path}/consents`, { personRef: of.personRef, code: 'CN-03', given: true, ...SIGNED });
  const onFile = async () => (await intake.get('olga.officer', path)).body;
  await agrees();
  const { link } = await ask(of, asked);
  // A case system sends all of its data every time.
  const repeats = async (news: object) => {
    const facts = { destinationCountry: 'GH', destinationRegion: 'GH-AA', shareWithOriginAuthorities: 'yes', ...news };
    return (await intake.send('patch', 'olga.officer', path, { facts }, { revision: (await onFile()).revision })).status;
  };
  expect([await repeats({}), await repeats({}), await repeats({ threatsReceived: 'yes' })]).toEqual([200, 422, 200]);
  await expect(ask(of, asked)).rejects.toThrow('/problems/origin-not-consented');
  expect((await onFile()).facts).not.toHaveProperty('shareWithOriginAuthorities');
  // An issuer who was asked with the person's consent can still report a danger.
  expect((await show(link)).status).toBe(200);
  await agrees();
  expect([await repeats({}), (await onFile()).facts.shareWithOriginAuthorities]).toEqual([200, 'yes']);
  expect((await show((await ask(of, asked)).link)).status).toBe(200);
});

test('no authority in the country of origin is asked while asylum is unresolved (SG-20), regardless of consent', async () => {
  const of = await registered();
  const path = `/api/returns/${of.caseRef}`;
  const asked = { kinds: ['EV-20'], issuerRole: 'child-protection-authority' };
  for (const code of ['CN-02', 'CN-03'])
    await intake.post('olga.officer', `${path}/consents`, { personRef: of.personRef, code, given: true, ...SIGNED });
  const { requestId, link } = await ask(of, asked);
  const shownWith = async (facts: object): Promise<number> => {
    const { revision } = (await intake.get('olga.officer', path)).body;
    expect((await intake.send('patch', 'olga.officer', path, { facts }, { revision })).body).not.toHaveProperty('type');
    return (await show(link)).status;
  };
  expect(await shownWith({ asylumStatus: 'pending' })).toBe(410);
  expect(await letterOf(requestId)).toMatchObject({ wanted: false });
  const refusal = { status: 409, type: '/problems/asylum-open' };
  expect((await intake.act('olga.officer', of, `evidence-requests/${requestId}/reminder`, {}, {})).body).toMatchObject(refusal);
  await expect(ask(of, asked)).rejects.toThrow(refusal.type);
  // A partner is not an authority, and a guardian is appointed in the host country.
  await ask(of, { ...asked, issuerRole: 'partner' });
  await ask(of, { ...asked, kinds: ['EV-19'] });
  expect(await shownWith({ asylumStatus: 'protected' })).toBe(200);
  expect(await shownWith({ returnBasis: 'forced' })).toBe(410);
  expect(await shownWith({ asylumStatus: 'refused-final' })).toBe(200);
  // The review knows whether evidence supports that fact.
  const sql = 'SELECT return_id AS "returnId" FROM planned_return WHERE case_ref = $1';
  const { rows } = await intake.outside.query<{ returnId: string }>(sql, [of.caseRef]);
  await addReview(intake.projections, rows[0]!, { safeguards: safeguards({ open: [{ code: 'SG-20', effect: 'absolute-bar' }] }) });
  expect((await show(link)).status).toBe(410);
});

test('no consent is needed to ask a partner about protection in general, or a host-country authority for a guardian', async () => {
  const of = await registered();
  await ask(of, { kinds: ['EV-03'], issuerRole: 'partner', persons: [] });
  await ask(of, { kinds: ['EV-19'], issuerRole: 'child-protection-authority' });
  await expect(ask(of, { kinds: ['EV-03'], issuerRole: 'partner' })).rejects.toThrow('origin-not-consented');
});

test('a bar ends all partner links on the case, because intake cannot tell which belongs to the barred partner', async () => {
  const [of, admitted] = [await registered(), await registered()];
  const ofPartner = { kinds: ['EV-03'], issuerRole: 'partner', persons: [] };
  const [partner, physician, elsewhere] = [await ask(of, ofPartner), await ask(of), await ask(admitted, ofPartner)];
  const at = intake.clock.now().toISOString();
  const since = await ask(of, ofPartner);
  await intake.outside.query(`UPDATE evidence_request SET asked_at = asked_at + interval '1 second' WHERE evidence_request_id = $1`, [
    since.requestId,
  ]);
  await intake.partner.publish(messageOf(BarsChanged, { caseRef: admitted.caseRef, organisations: [], at }));
  await intake.partner.publish(messageOf(BarsChanged, { caseRef: of.caseRef, organisations: ['ngo-harbour'], at }));
  await until(async () => (await requests(of)).some(({ status }) => status === 'ended'));
  const { person: _nobody, ...unnamed } = signed(of);
  expect([(await fill(partner.link, unnamed)).status, (await letterOf(partner.requestId)).wanted]).toEqual([410, false]);
  for (const { link } of [physician, elsewhere, since]) expect((await show(link)).status).toBe(200);
  const logged = `SELECT detail FROM audit_entry WHERE subject = $1 AND detail ->> 'act' = 'end-by-bar'`;
  expect((await intake.outside.query(logged, [of.caseRef])).rows).toMatchObject([{ detail: { requestId: partner.requestId } }]);
});

test('partner links end when a suspension or a conflict of interest ends a confirmation, and the officer sees why', async () => {
  const ofPartner = { kinds: ['EV-03'], issuerRole: 'partner', persons: [] };
  const files = [];
  for (const why of [{}, { partnerOut: true }, { reason: 'conflict-of-interest' }]) {
    const of = await registered();
    await ask(of, ofPartner);
    const ended = withdrawalMessage(confirmationMessage(of.caseRef, ['2027-01-01', '2027-01-02']));
    await intake.partner.publish(Object.assign(ended, why, { at: intake.clock.now().toISOString() }));
    const confirmationQuery = 'SELECT FROM support_confirmation WHERE confirmation_id = $1';
    await until(async () => (await intake.outside.query(confirmationQuery, [ended.confirmationId])).rowCount === 1);
    files.push(await requests(of));
  }
  const out = [{ status: 'ended', partnerOut: true }];
  expect(files).toMatchObject([[{ status: 'open', partnerOut: false }], out, out]);
});

test('after a transfer, a link names the requesting authority and accepts only an adverse finding', async () => {
  const of = await registered();
  const { requestId, link } = await ask(of);
  const sql = `SELECT json_array_length(pending_requests_and_invitees(return_id) -> 'requests') AS awaited FROM planned_return WHERE case_ref = $1`;
  expect((await intake.outside.query(sql, [of.caseRef])).rows).toEqual([{ awaited: 1 }]);
  await intake.get('oskar.officer', '/api/returns');
  const handOver = { to: 'authority-south', reasons: 'She has moved to a shelter in the south.' };
  expect((await intake.act('sara.senior', of, 'hand-over', handOver, { revision: 1 })).status).toBe(200);
  expect((await intake.outside.query(sql, [of.caseRef])).rows).toEqual([{ awaited: 0 }]);
  const page = await show(`${link}?lang=en`);
  for (const { text } of [page, await letterOf(requestId)]) expect(text?.match(/authority-\w+/g)).toEqual(['authority-north']);
  expect(page.text).toContain(REQUEST_TEXTS.en.adverseOnly);
  const listed = await intake.get('oskar.officer', `/api/returns/${of.caseRef}/evidence-requests`);
  expect(listed.body.items).toMatchObject([{ status: 'open', handedOver: true }]);
  const reminded = await intake.act('oskar.officer', of, `evidence-requests/${requestId}/reminder`, {}, {});
  expect(reminded.body.type).toBe('/problems/request-outdated');
  expect((await fill(link, signed(of))).status).toBe(410);
  expect((await fill(link, { ...signed(of), outcome: 'adverse' })).status).toBe(200);
  expect(await evidenceOf(of)).toMatchObject([{ outcome: 'adverse' }]);
});

test("revoking a lawyer's access ends the lawyer's link to that case, and the officer sees why", async () => {
  const [of, other] = [await registered(), await registered()];
  const ofLawyer = { kinds: ['EV-11'], issuerRole: 'lawyer' };
  const [lawyer, physician, elsewhere] = [await ask(of, ofLawyer), await ask(of), await ask(other, ofLawyer)];
  const access = { userId: `${intake.issuer.issuers[0]!.issuer}|rita.representative`, role: 'representative' };
  await intake.act('olga.officer', of, 'access', access, {});
  expect((await intake.act('sara.senior', of, 'access/end', access, {})).status).toBe(200);
  expect((await fill(lawyer.link, signed(of))).status).toBe(410);
  expect((await intake.act('olga.officer', of, `evidence-requests/${lawyer.requestId}/reminder`, {}, {})).status).toBe(409);
  for (const { link } of [physician, elsewhere]) expect((await show(link)).status).toBe(200);
  expect(await requests(of)).toMatchObject([{ shownOut: false }, { status: 'ended', shownOut: true }]);
});

test('suspending a partner ends partner links on all returns to its country, even without a support confirmation', async () => {
  const ofPartner = { kinds: ['EV-03'], issuerRole: 'partner', persons: [] };
  const links = [];
  for (const destinationCountry of ['GE', 'AL']) {
    const of = await registered();
    const path = `/api/returns/${of.caseRef}`;
    const { revision } = (await intake.get('olga.officer', path)).body;
    const facts = { destinationCountry, destinationRegion: null };
    expect((await intake.send('patch', 'olga.officer', path, { facts }, { revision })).body.errors).toBeUndefined();
    links.push((await ask(of, ofPartner)).link, (await ask(of)).link);
  }
  await intake.partner.publish(messageOf(PartnerOut, { country: 'GE', at: intake.clock.now().toISOString() }));
  const [ended = '', ...others] = links;
  await until(async () => (await show(ended)).status === 410);
  for (const link of others) expect((await show(link)).status).toBe(200);
});

test('a record names the requested partner or the partner entered on the record; other issuers cannot name a partner', async () => {
  const [of, partnerId] = [await registered(), randomUUID()];
  const record = { kind: 'EV-24', outcome: 'favourable', basis: 'shown', issuerRole: 'partner', validFrom: today(), issuer: { partnerId } };
  const enter = async (more: object) => (await intake.act('olga.officer', of, 'evidence', { ...record, ...more })).body.errors;
  const refusal = [{ pointer: expect.stringMatching(/partnerId$/), rule: 'evidence-partnerId' }];
  expect(await enter({ issuerRole: 'counsellor' })).toMatchObject(refusal);
  expect(await enter({ issuer: { partnerId: '11111111-1111-1111-1111-111111111111' } })).toMatchObject(refusal);
  expect((await intake.act('olga.officer', of, 'evidence-requests', { ...ASK, dueOn: today(5), partnerId }, {})).body.errors).toMatchObject(
    refusal,
  );
  expect(await enter({})).toBeUndefined();
  const { link } = await ask(of, { kinds: ['EV-03'], issuerRole: 'partner', persons: [], partnerId });
  expect((await fill(link, { ...signed(of), person: [] })).status).toBe(200);
  for (const kind of ['EV-24', 'EV-03'])
    expect(await evidenceOf(of, kind)).toContainEqual(expect.objectContaining({ issuer_partner_id: partnerId }));
});

test('no link is sent to an excluded partner, or to a partner whose eligibility cannot be verified', async () => {
  const of = await registered();
  const asking = { ...ASK, kinds: ['EV-03'], issuerRole: 'partner', dueOn: today(5), partnerId: randomUUID() };
  const answers = [];
  for (const peerAnswer of [false, undefined, true]) {
    intake.partner.neighbour.mayBeAsked = peerAnswer;
    answers.push((await intake.act('olga.officer', of, 'evidence-requests', asking, {})).body);
  }
  expect(answers).toMatchObject([{ errors: [{ pointer: '#/partnerId', rule: 'partner-out' }] }, { status: 503 }, {}]);
  expect(await requests(of)).toHaveLength(1);
});

test('a partner excluded without a bar message gets no letter and cannot open or sign the form; the officer sees why', async () => {
  const asking = { kinds: ['EV-03'], issuerRole: 'partner', persons: [], partnerId: randomUUID() };
  const files = [await registered(), await registered(), await registered()] as const;
  const [unsent, unread, unsigned] = [await ask(files[0], asking), await ask(files[1], asking), await ask(files[2], asking)];
  try {
    intake.partner.neighbour.mayBeAsked = undefined;
    expect([(await show(unread.link)).status, await requests(files[1])]).toMatchObject([503, [{ status: 'open' }]]);
    await expect(letterOf(unsent.requestId)).rejects.toThrow();
    intake.partner.neighbour.mayBeAsked = false;
    expect((await letterOf(unsent.requestId)).wanted).toBe(false);
    expect([(await show(unread.link)).status, (await fill(unsigned.link, signed(files[2]))).status]).toEqual([410, 410]);
    for (const of of files) expect(await requests(of)).toMatchObject([{ status: 'ended', partnerOut: true }]);
  } finally {
    intake.partner.neighbour.mayBeAsked = true;
  }
});

test('links also end when a partner without a confirmation declines for a conflict of interest', async () => {
  const of = await registered();
  const { link } = await ask(of, { kinds: ['EV-03'], issuerRole: 'partner', persons: [] });
  const asked = { caseRef: of.caseRef, supportRequestId: randomUUID(), partnerId: randomUUID(), version: 1, revision: 1 };
  const declined = messageOf<SupportDeclined>(SupportDeclined, { ...asked, services: ['SV-23'], reason: 'conflict-of-interest' });
  await intake.app.get(SupportService).declined([received(declined)]);
  expect([(await show(link)).status, await requests(of)]).toMatchObject([410, [{ partnerOut: true }]]);
});

test('rejects facts sent with an evidence record, because they would bypass the revision check and have no attributed source', async () => {
  const of = await registered();
  const { body } = await intake.act('olga.officer', of, 'evidence', { evidence: [], facts: { debtOutstanding: 'yes' } }, {});
  expect(body.errors).toMatchObject([{ pointer: '#/facts', rule: 'unknown-field' }]);
});

test('a travel plan dated after the travel window must state until when it is valid', async () => {
  const of = await registered();
  const now = intake.clock.now();
  await intake.clock.advance({ days: 100 });
  const plan = { kind: 'EV-22', outcome: 'adverse', basis: 'shown', issuerRole: 'partner', validFrom: today() };
  const { body } = await intake.act('olga.officer', of, 'evidence', plan, {});
  await intake.clock.moveTo(now);
  expect(body.errors).toMatchObject([{ pointer: '#/evidence/0/validUntil' }]);
});

test('a request may omit persons, or send null as a form does', async () => {
  const of = await registered();
  for (const persons of [undefined, null]) await ask(of, { persons });
});

test('a submission covers the persons on the return at request time, not a child who joined later or a new principal', async () => {
  const of = await registered();
  const [first, second] = [await ask(of, { persons: undefined }), await ask(of, { persons: undefined })];
  const revise = async (revision: number, persons: object[]) =>
    expect(
      (await intake.send('patch', 'sara.senior', `/api/returns/${of.caseRef}`, { persons }, { revision })).body.errors,
    ).toBeUndefined();
  const { person: _nobody, ...unnamed } = signed(of);
  await revise(1, [{ role: 'principal' }, { role: 'accompanying', relation: 'child', ageBand: '0-11' }]);
  expect((await fill(first.link, unnamed)).status).toBe(200);
  expect(await evidenceOf(of)).toMatchObject([{ persons: [of.personRef] }]);
  await revise(3, [{ role: 'principal', identity: { names: [{ given: 'Another', family: 'Woman' }], birthDate: '1991-07-08' } }]);
  expect((await fill(second.link, unnamed)).status).toBe(410);
  expect(await evidenceOf(of)).toHaveLength(1);
});

test('an adverse finding about a mother and child covers the child even if the child was re-entered meanwhile', async () => {
  const family = [{ role: 'principal' }, { role: 'accompanying', relation: 'child', ageBand: '0-11' }];
  const revise = async (revision: number): Promise<string> =>
    (await intake.send('patch', 'sara.senior', `/api/returns/${of.caseRef}`, { persons: family }, { revision })).body.persons[1].personRef;
  const of = await registered();
  await revise(1);
  const { link } = await ask(of, { persons: undefined });
  const child = await revise(2);
  expect((await fill(link, { ...signed(of), outcome: 'adverse' })).status).toBe(200);
  expect(await evidenceOf(of)).toMatchObject([{ persons: [of.personRef, child] }]);
});

test('an adverse finding counts after the principal was replaced, and only the authority sees its report', async () => {
  const of = await registered();
  const { link } = await ask(of);
  await intake.clock.advance({ minutes: 1 });
  const persons = [{ role: 'principal', identity: { names: [{ given: 'Another', family: 'Woman' }], birthDate: '1991-07-08' } }];
  expect((await intake.send('patch', 'sara.senior', `/api/returns/${of.caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
  const access = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|rita.representative`, role: 'representative' };
  expect((await intake.act('olga.officer', of, 'access', access, {})).status).toBe(201);
  expect((await fill(link, { ...signed(of), outcome: 'adverse' }, pdf('about the first'))).status).toBe(200);
  const seenBy = async (user: 'olga.officer' | 'rita.representative'): Promise<{ fileId: string }[]> =>
    (await intake.get(user, `/api/returns/${of.caseRef}/files`)).body.items;
  const [report] = await seenBy('olga.officer');
  expect(await seenBy('rita.representative')).toEqual([]);

  // The second principal's consent does not give a monitor access to the report about the first principal.
  const {
    persons: [second],
    evidence,
  } = (await intake.get('olga.officer', `/api/returns/${of.caseRef}`)).body;
  await intake.act('olga.officer', of, 'consents', { personRef: second.personRef, code: 'CN-06', given: true, ...SIGNED }, {});
  const unredacted = async (evidenceId: string): Promise<number> => {
    const { body } = await intake.act('mona.monitor', of, 'document-calls', { evidenceId, reasons: 'Drawn in the sample.' }, {});
    const supplied = await request(intake.app.getHttpServer())
      .post(`/api/returns/${of.caseRef}/document-calls/${body.callId}/copy?redacted=false`)
      .set({ authorization: `Bearer ${await intake.issuer.token('olga.officer')}`, 'content-type': 'application/pdf' })
      .send(pdf('with her name'));
    return supplied.status;
  };
  expect(await unredacted(evidence.find(({ outcome }: { outcome: string }) => outcome === 'adverse').evidenceId)).toBe(409);

  // The new principal turns out to be the same person. The authority confirms this by attaching the report to one of the principal's
  // records.
  const ownRecord = { kind: 'EV-17', outcome: 'adverse', basis: 'shown', issuerRole: 'physician', validFrom: today() };
  const { evidenceIds } = (await intake.act('olga.officer', of, 'evidence', ownRecord, {})).body;
  await intake.act('olga.officer', of, `files/${report?.fileId ?? ''}/attachments`, { cases: [{ caseRef: of.caseRef, evidenceIds }] }, {});
  expect(await seenBy('rita.representative')).toHaveLength(1);
  expect(await unredacted(evidenceIds[0])).toBe(201);
});

test('a link to a withdrawn return shows nothing, because its request can no longer be cancelled', async () => {
  const of = await registered();
  const { link } = await ask(of);
  const withdrawal = { by: 'authority', reasons: 'The return is not planned any more.' };
  expect((await intake.act('olga.officer', of, 'withdrawal', withdrawal)).body.state).toBe('withdrawn');
  const { status, text } = await show(link);
  expect([status, text.includes('4711')]).toEqual([410, false]);
});

test('after a destination change, a link accepts only adverse evidence or evidence that does not depend on the place', async () => {
  const of = await registered();
  const [treatment, fitness] = [await ask(of, { kinds: ['EV-23'] }), await ask(of)];
  const asylum = await ask(of, { kinds: ['EV-09'], issuerRole: 'lawyer' });
  const facts = { destinationCountry: 'NG', destinationRegion: 'NG-LA' };
  expect((await intake.send('patch', 'olga.officer', `/api/returns/${of.caseRef}`, { facts }, { revision: 1 })).status).toBe(200);
  expect((await fill(treatment.link, signed(of))).status).toBe(410);
  // The asylum record is rejected too. If a transfer of the asylum claim were stated later, this record would prove it for the new country.
  expect((await fill(asylum.link, signed(of))).status).toBe(410);
  const again = await intake.post('olga.officer', `/api/returns/${of.caseRef}/evidence-requests/${treatment.requestId}/reminder`, {});
  expect(again.body.type).toBe('/problems/request-outdated');
  expect((await fill(treatment.link, { ...signed(of), outcome: 'adverse' })).status).toBe(200);
  expect((await fill(fitness.link, signed(of))).status).toBe(200);
  expect(await evidenceOf(of, 'EV-23')).toMatchObject([{ outcome: 'adverse' }]);
});

test('a link rejects evidence about the place while no destination is set, because it would count for any destination', async () => {
  const of = await registered();
  const { link } = await ask(of, { kinds: ['EV-23'] });
  const facts = { destinationCountry: null, destinationRegion: null };
  expect((await intake.send('patch', 'olga.officer', `/api/returns/${of.caseRef}`, { facts }, { revision: 1 })).status).toBe(200);
  expect((await fill(link, signed(of))).status).toBe(410);
});

test('a link rejects evidence for an escort that was removed, or for a route that its issuer did not know', async () => {
  const of = await registered();
  const recordConsent = async (facts: object) => {
    const { revision } = (await intake.get('olga.officer', `/api/returns/${of.caseRef}`)).body;
    expect((await intake.send('patch', 'olga.officer', `/api/returns/${of.caseRef}`, { facts }, { revision })).status).toBe(200);
  };
  const answered = async ({ link }: { link: string }) => (await fill(link, signed(of))).status;
  const planned = { escortType: 'medical', nationalities: ['AL', 'RS'], transitCountries: ['ME'] };
  await recordConsent(planned);
  const opinion = await ask(of, { kinds: ['EV-35'], issuerRole: 'specialist' });
  const assessment = await ask(of, { kinds: ['EV-01'], issuerRole: 'assessor' });
  for (const change of [{ escortType: 'none' }, { escortType: null }, { transitCountries: ['RS'] }]) {
    await recordConsent({ ...planned, ...change });
    expect(await answered(opinion)).toBe(410);
  }
  expect(await answered(assessment)).toBe(410);
  await recordConsent({ escortType: 'none', transitCountries: ['MK'] });
  expect(await answered(assessment)).toBe(200);
  await recordConsent(planned);
  expect(await answered(opinion)).toBe(200);
});

test('a link rejects a favourable opinion after the travel dates change, but accepts an adverse opinion', async () => {
  const of = await registered();
  const travels = async (travelWindow: object | null, revision: number) =>
    expect((await intake.send('patch', 'olga.officer', `/api/returns/${of.caseRef}`, { travelWindow }, { revision })).status).toBe(200);
  const opinion = () => ask(of, { kinds: ['EV-35'], issuerRole: 'specialist' });
  const answered = async ({ link }: { link: string }, outcome = 'favourable') => (await fill(link, { ...signed(of), outcome })).status;
  const [old, certificate] = [await opinion(), await ask(of)];
  await travels(null, 1);
  const undated = await opinion();
  await travels({ earliest: today(2), latest: today(28) }, 2);
  expect([await answered(old), await answered(undated)]).toEqual([410, 410]);
  const reminded = await intake.act('olga.officer', of, `evidence-requests/${old.requestId}/reminder`, {}, {});
  expect(reminded.body.type).toBe('/problems/request-outdated');
  const renewed = await opinion();
  await travels({ earliest: today(2), latest: today(27) }, 3);
  expect([await answered(certificate), await answered(renewed), await answered(old, 'adverse')]).toEqual([200, 200, 200]);
});

test('an older link that did not store dates, route and escort is checked against its destination only', () => {
  const asked = { email: '', persons: [], madeFor: { country: 'AL', region: null, transit: null } };
  const isOutdated = (destinationCountry: string) =>
    isForAnotherPlan(
      [{ kind: 'EV-35', outcome: 'favourable' }],
      asked,
      { destinationCountry, transitCountries: ['ME'] },
      baselineWindow(today()),
    );
  expect(['AL', 'NG'].map(isOutdated)).toEqual([false, true]);
});

test("changing the birth date does not remove a physician's adverse finding", async () => {
  const of = await registered('Zoë');
  expect((await fill((await ask(of)).link, { ...signed(of), outcome: 'adverse' })).status).toBe(200);
  const persons = [{ role: 'principal', identity: { names: [{ given: 'Zoë', family: 'ëoZ' }], birthDate: '2000-11-24' } }];
  const revise = (body: object, revision: number) => intake.send('patch', 'sara.senior', `/api/returns/${of.caseRef}`, body, { revision });
  expect((await revise({ persons }, 2)).body.persons[0].personRef).not.toBe(of.personRef);
  expect((await revise({ facts: { travelFitness: 'fit' } }, 3)).body.errors).toMatchObject([{ rule: 'adverse-finding' }]);
});

test('a physician fills in and signs exactly the record that was asked for, with a file; the link works once', async () => {
  const of = await registered('Vyhadana');
  const { link, requestId } = await ask(of);
  const page = await show(link);
  expect(page.status).toBe(200);
  expect(page.headers['content-type']).toMatch(/^text\/html/);
  expect(page.text).toContain('Certificat d’aptitude à voyager');
  expect(page.text).toContain('patient &#60;b&#62;4711&#60;/b&#62;');
  expect(page.text).not.toMatch(/Vyhadana|<script|2000-02-03/);
  expect(page.text).not.toContain(of.caseRef);

  const sent = await fill(link, signed(of), pdf('certificate'));
  expect([sent.status, sent.text.includes('Merci')]).toEqual([200, true]);
  const [record] = await evidenceOf(of);
  expect(record).toMatchObject({ basis: 'issued', issuer_role: 'physician', outcome: 'favourable', persons: [of.personRef] });
  expect(record).toMatchObject({ whose: 'physician', channel: 'link', issuer_user: `link|${requestId}`, recorded_by: `link|${requestId}` });
  const { body: identity } = await intake.get('olga.officer', `/api/returns/${of.caseRef}/identity?purpose=safeguard-review`);
  expect(identity.issuers).toContainEqual(expect.objectContaining({ name: 'Dr. Ada Example', registerNumber: 'MED 12-345' }));
  expect(await requests(of)).toMatchObject([{ requestId, status: 'answered', evidenceIds: [record?.['evidence_id']] }]);
  const { body: files } = await intake.get('olga.officer', `/api/returns/${of.caseRef}/files`);
  expect(files.items).toMatchObject([{ name: 'certificate.pdf', evidenceIds: [record?.['evidence_id']], state: 'not-scanned' }]);

  const again = await fill(link, { ...signed(of), outcome: 'adverse' }, pdf('another'));
  expect([again.status, again.text.includes(REQUEST_TEXTS.en.used)]).toEqual([410, true]);
  expect(await evidenceOf(of)).toHaveLength(1);
});

test.each([
  ['lawyer', 'EV-11', ['register', 'independent']],
  ['counsellor', 'EV-13', ['independent']],
  ['prosecutor', 'EV-25', []],
] as const)('a %s signs %s, with the declarations that the profession requires', async (issuerRole, kind, own) => {
  const of = await registered();
  const { link, requestId } = await ask(of, { kinds: [kind], issuerRole });
  const { register: _, independent: __, ...bare } = signed(of);
  const peerAnswer = Object.fromEntries(own.map((field) => [field, signed(of)[field] ?? '']));
  if (own.length > 0) expect((await fill(link, bare)).status).toBe(422);
  expect((await fill(link, { ...bare, ...peerAnswer })).status).toBe(200);
  const signedByLink = (await evidenceOf(of, kind)).filter(({ basis }) => basis === 'issued');
  expect(signedByLink).toMatchObject([{ issuer_role: issuerRole, whose: issuerRole, channel: 'link', issuer_user: `link|${requestId}` }]);
});

test('only one of several concurrent submissions counts, and only its file is stored', async () => {
  const of = await registered();
  const { link } = await ask(of);
  const answers = await Promise.all(Array.from({ length: 6 }, (_, index) => fill(link, signed(of), pdf(`copy ${String(index)}`))));
  expect(answers.map(({ status }) => status).sort()).toEqual([200, 410, 410, 410, 410, 410]);
  expect(await evidenceOf(of)).toHaveLength(1);
  expect((await intake.get('olga.officer', `/api/returns/${of.caseRef}/files`)).body.items).toHaveLength(1);
  expect(readdirSync(join(folder, 'incoming'))).toEqual([]);
  expect((await intake.outside.query(`SELECT FROM stored_file WHERE state = 'receiving'`)).rowCount).toBe(0);
});

test.each([
  ['withdrawal', { by: 'authority', reasons: 'The return is not planned any more.' }],
  ['closing', { reason: 'transferred', explanation: 'So the case came to its end.' }],
  ['evidence-requests/:id/reminder', {}],
])('a link that ends during the upload (%s) reports that, and nothing is stored', async (path, body) => {
  const of = await registered();
  const { link, requestId } = await ask(of);
  duringUpload(() => intake.act('sara.senior', of, path.replace(':id', requestId), body));
  expect(await fill(link, signed(of), pdf('late'))).toMatchObject({ status: 410, text: (await show(link)).text });
  expect(await evidenceOf(of)).toEqual([]);
  expect((await intake.outside.query(`SELECT FROM stored_file WHERE state = 'receiving'`)).rowCount).toBe(0);
});

test('an infected file is reported as infected; the reply is accepted without a file, and reminders are then refused', async () => {
  const of = await registered();
  const { link, requestId } = await ask(of);
  const clamd = await testClamd();
  mock.method(intake.app.get(VirusScanner), 'begin', () => new VirusScanner(clamd.address).begin(), { times: 1 });
  const { text } = await fill(link, signed(of), Buffer.concat([pdf('infected'), Buffer.from(EICAR)]));
  await clamd.close();
  expect(text).toContain(`id="wrong-file">${REQUEST_TEXTS.fr.infectedFile}`);
  expect((await fill(link, signed(of))).status).toBe(200);
  const { body } = await intake.act('olga.officer', of, `evidence-requests/${requestId}/reminder`, {}, {});
  expect(body).toMatchObject({ type: '/problems/request-over', status: 409, state: 'answered' });
});

test('accepts a two-week-old finding without date confirmation, but not a finding dated last month', async () => {
  const of = await registered();
  const { link } = await ask(of);
  expect((await fill(link, { ...signed(of), outcome: 'adverse', date: today(-28) })).status).toBe(422);
  expect((await fill(link, { ...signed(of), outcome: 'adverse', date: today(-14) })).status).toBe(200);
  expect(await evidenceOf(of)).toMatchObject([{ outcome: 'adverse' }]);
});

test('accepts a finding dated last year once its issuer has confirmed that exact date', async () => {
  const of = await registered();
  const { link } = await ask(of);
  const old = { ...signed(of), outcome: 'adverse', date: today(-365) };
  const asked = { status: 422, text: expect.stringContaining(`name="confirmedDate" value="${old.date}"`) };
  expect(await fill(link, old)).toMatchObject(asked);
  expect(await fill(link, { ...old, confirmedDate: today(-364) })).toMatchObject(asked);
  expect(await fill(link, { ...old, confirmedDate: old.date, name: '' })).toMatchObject(asked);
  expect((await fill(link, { ...old, confirmedDate: old.date })).status).toBe(200);
  expect(await evidenceOf(of)).toMatchObject([{ outcome: 'adverse' }]);
});

test('marks missing or invalid fields on the page, and records nothing until they are corrected', async () => {
  const of = await registered();
  const { link } = await ask(of);
  const { independent: _, ...dependent } = signed(of);
  const cases: [Record<string, string | string[]>, Buffer | undefined, string][] = [
    [{ ...signed(of), date: today(30) }, undefined, REQUEST_TEXTS.fr.wrongDate],
    [{ ...signed(of), date: 'yesterday' }, undefined, REQUEST_TEXTS.fr.wrongDate],
    [{ ...signed(of), until: today(300) }, undefined, REQUEST_TEXTS.fr.wrongDate],
    [{ ...signed(of), until: [today(1), today(2)] }, undefined, REQUEST_TEXTS.fr.missing],
    [{ ...signed(of), register: ' ' }, undefined, REQUEST_TEXTS.fr.missing],
    [{ ...signed(of), body: 'x'.repeat(207) }, undefined, 'au plus 200 caractères. En trop'],
    [{ ...signed(of), person: of.caseRef }, undefined, REQUEST_TEXTS.fr.missing],
    [{ ...signed(of), outcome: 'perfect' }, undefined, REQUEST_TEXTS.fr.missing],
    [dependent, undefined, REQUEST_TEXTS.fr.missing],
    [{ ...signed(of), independent: 'no' }, undefined, REQUEST_TEXTS.fr.missing],
    [{ ...signed(of), outcome: ['favourable', 'adverse'] }, undefined, REQUEST_TEXTS.fr.missing],
    [signed(of), Buffer.from('<svg onload="alert(1)">'.repeat(50)), REQUEST_TEXTS.fr.wrongFile],
    [signed(of), Buffer.concat([pdf('x'), Buffer.alloc(33 * 1_048_576)]), REQUEST_TEXTS.fr.largeFile],
  ];
  for (const [fields, file, message] of cases) {
    const answer = await fill(link, { ...fields, name: '"><script>alert(1)</script>' }, file);
    expect([answer.status, answer.text.includes(message.replaceAll("'", '&#39;')), answer.text.includes('<script')]).toEqual([
      422,
      true,
      false,
    ]);
  }
  expect(await evidenceOf(of)).toHaveLength(0);
  expect((await fill(link, signed(of))).status).toBe(200);
});

test.each([new Problem('scanner-unavailable', 503, 'It is down.'), new Error('no space left')])(
  'a file that cannot be stored (%p) does not block a finding: the form stays filled in, to be sent without it',
  async (failure) => {
    const of = await registered();
    const { link } = await ask(of);
    const unfit = { ...signed(of), outcome: 'adverse' };
    mock.method(intake.app.get(ReceivedFiles), 'receive', () => Promise.reject(failure), { times: 1 });
    const { text } = await fill(link, unfit, pdf('unfit'));
    expect(text).toMatch(/value="adverse"\s+checked/);
    expect(text).toContain(`id="wrong-file">${REQUEST_TEXTS.fr.withoutFile}`);
    expect((await fill(link, unfit)).status).toBe(200);
    expect(await evidenceOf(of)).toMatchObject([{ outcome: 'adverse' }]);
  },
);

test('after a hundred links, the officer must create a new request', async () => {
  const of = await registered();
  const { requestId } = await ask(of);
  await intake.outside.query('UPDATE evidence_request SET link_number = 100 WHERE evidence_request_id = $1', [requestId]);
  const { body } = await intake.act('olga.officer', of, `evidence-requests/${requestId}/reminder`, {}, {});
  expect(body.type).toBe('/problems/request-outdated');
});

test('forged, truncated, expired, replaced and cancelled links record nothing and explain why', async () => {
  const of = await registered();
  const { link, requestId } = await ask(of);
  const forged = [
    `${link.slice(0, -1)}${link.endsWith('0') ? '1' : '0'}`,
    link.replace('.1.', '.2.'),
    link.slice(0, -5),
    '/api/evidence-links/x',
    `${link}0`,
  ];
  for (const each of forged) {
    const answers = [await show(each), await fill(each, signed(of), pdf('x'))];
    for (const answer of answers) expect([answer.status, answer.text.includes(REQUEST_TEXTS.en.unknown)]).toEqual([404, true]);
  }
  const reminder = await intake.act('olga.officer', of, `evidence-requests/${requestId}/reminder`, {}, {});
  expect(reminder.status).toBe(200);
  const newer = linkIn(await letterOf(requestId));
  expect((await fill(link, signed(of))).text).toContain(REQUEST_TEXTS.en.revoked);
  expect((await show(newer)).status).toBe(200);
  await intake.act('olga.officer', of, `evidence-requests/${requestId}/end`, {}, {});
  expect((await fill(newer, signed(of))).text).toContain(REQUEST_TEXTS.en.revoked);
  expect((await intake.act('olga.officer', of, `evidence-requests/${requestId}/reminder`, {}, {})).body.type).toBe(
    '/problems/request-over',
  );

  const late = await ask(of);
  const now = intake.clock.now();
  await intake.clock.advance({ days: 8 });
  expect(await requests(of)).toMatchObject([{ status: 'overdue' }, { status: 'ended', reminders: 1 }]);
  const { body } = await intake.get('olga.officer', `/api/returns/${of.caseRef}/timeline?limit=100`);
  const kinds = body.entries.map(({ kind }: { kind: string }) => kind);
  expect(kinds).toEqual(expect.arrayContaining(['ask-evidence', 'remind-evidence', 'end-evidence-request', 'evidence-overdue']));
  await intake.clock.advance({ days: 20 });
  expect((await fill(late.link, signed(of))).text).toContain(REQUEST_TEXTS.en.expired);
  expect(await requests(of)).toMatchObject([{ status: 'expired' }, { status: 'ended' }]);
  await intake.clock.moveTo(now);
  expect(await evidenceOf(of)).toHaveLength(0);
});

test("only a valid issuer of a kind can be asked for it, and only by the case's authority", async () => {
  const of = await registered();
  const asking = (body: object, user: 'olga.officer' | 'mona.monitor' | 'rita.representative' = 'olga.officer') =>
    intake.act(user, of, 'evidence-requests', { ...ASK, dueOn: today(5), ...body }, {});
  const rules = async (body: object): Promise<string[]> => (await asking(body)).body.errors.map(({ rule }: { rule: string }) => rule);
  expect(await rules({ kinds: ['EV-17'], issuerRole: 'lawyer' })).toEqual(['evidence-issuerRole']);
  // A senior note is written from the officer's own account. The person's own statement is never requested by link.
  for (const kind of ['EV-34', 'EV-12', 'EV-28']) expect((await asking({ kinds: [kind] })).status).toBe(422);
  for (const issuerRole of ['senior-officer', 'officer', 'person']) expect((await asking({ issuerRole })).status).toBe(422);
  expect(await rules({ dueOn: today(-1) })).toEqual(['due-day']);
  expect(await rules({ persons: [{ personRef: of.caseRef, label: 'a stranger' }] })).toEqual(['person-known']);
  expect((await asking({}, 'mona.monitor')).status).toBe(403);
  expect((await asking({}, 'rita.representative')).status).toBe(403);
  const { requestId } = await ask(of);
  const other = await registered();
  expect((await intake.act('olga.officer', other, `evidence-requests/${requestId}/end`, {}, {})).status).toBe(404);
});

test('only the issuer gets the link: it is not in the response, a repeated response or the database', async () => {
  const of = await registered();
  const body = { ...ASK, dueOn: today(5) };
  const first = await intake.act('olga.officer', of, 'evidence-requests', body, { key: 'ask-once' });
  const second = await intake.act('olga.officer', of, 'evidence-requests', body, { key: 'ask-once' });
  expect(Object.keys(first.body).sort()).toEqual(['caseRef', 'expiresAt', 'reasons', 'requestId', 'revision', 'state']);
  expect([second.status, second.body]).toEqual([201, first.body]);
  const letter = await letterOf(first.body.requestId);
  expect(letter).toMatchObject({ wanted: true, address: ASK.email, language: 'fr', caseRef: of.caseRef, authority: 'authority-north' });
  expect(letter.text).not.toMatch(/EV-17|Aptitude|patient/);
  const signature = linkIn(letter).split('.').at(-1) ?? '';
  expect(signature).toHaveLength(64);
  const { rows } = await intake.outside.query<{ name: string; found: boolean }>(
    `SELECT t.table_name AS name, query_to_xml(format('SELECT * FROM %I', t.table_name), true, true, '')::text ~ $1 AS found
       FROM information_schema.tables t WHERE t.table_schema = 'public' AND t.table_type = 'BASE TABLE'`,
    [`${signature}|${ASK.email}`],
  );
  expect(rows.filter(({ found }) => found)).toEqual([]);

  // Once there is nothing left to sign, a pending letter is no longer sent.
  const link = linkIn(letter);
  expect((await fill(link, signed(of))).status).toBe(200);
  expect(await letterOf(first.body.requestId)).toMatchObject({ wanted: false });
});

test('a link grants database access to its case for exactly as long as it is valid', async () => {
  const of = await registered();
  const { requestId, link } = await ask(of);
  const seen = async (): Promise<number> => {
    await intake.acts.query('BEGIN');
    await intake.acts.query(
      `SELECT set_config('app.organisation', 'authority-north', true), set_config('app.user_id', $1, true), set_config('app.roles', '', true)`,
      [`link|${requestId}`],
    );
    const { rowCount } = await intake.acts.query('SELECT FROM planned_return WHERE case_ref = $1', [of.caseRef]);
    await intake.acts.query('ROLLBACK');
    return rowCount ?? 0;
  };
  expect(await seen()).toBe(1);
  const now = intake.clock.now();
  await intake.clock.advance({ days: 20 });
  expect(await seen()).toBe(0);
  await intake.clock.moveTo(now);
  expect(await seen()).toBe(1);
  expect((await fill(link, signed(of))).status).toBe(200);
  expect(await seen()).toBe(0);
});

test('rejects a form with ten thousand parts, a truncated form, and one without an end or a boundary, and stores nothing', async () => {
  const of = await registered();
  const { link } = await ask(of);
  const post = (type: string, body: string): Promise<Response> =>
    request(intake.app.getHttpServer()).post(link).set('content-type', type).send(body);
  const part = (name: string, value: string): string => `--b\r\ncontent-disposition: form-data; name="${name}"\r\n\r\n${value}\r\n`;
  const form = 'multipart/form-data; boundary=b';
  const good = Object.entries(signed(of)).map(([name, value]) => part(name, value));
  expect((await post(form, `${[...good, part('x', 'y').repeat(10_000)].join('')}--b--`)).status).toBe(400);
  expect((await post(form, `${[...good, part('name', 'n'.repeat(60_000))].join('')}--b--`)).status).toBe(400);
  expect((await post('multipart/form-data', `${good.join('')}--b--`)).status).toBe(400);
  const file = '--b\r\ncontent-disposition: form-data; name="file"; filename="a.pdf"\r\ncontent-type: application/pdf\r\n\r\n';
  expect((await post(form, `${good.join('')}${file}${pdf('half').toString()}`)).status).toBe(400);
  expect((await post('application/x-www-form-urlencoded', 'outcome=favourable')).status).toBe(415);
  expect(await evidenceOf(of)).toHaveLength(0);
  expect((await intake.outside.query(`SELECT FROM stored_file WHERE state = 'receiving'`)).rowCount).toBe(0);
  expect((await post('application/json', '{}')).status).toBe(415);
  // This is what a browser sends if no file was chosen.
  const noFile = '--b\r\ncontent-disposition: form-data; name="file"; filename=""\r\ncontent-type: application/octet-stream\r\n\r\n\r\n';
  expect((await post(form, `${good.join('')}${noFile}--b--`)).status).toBe(200);
});

test('the page is small, has no script and supports every language, one of them right-to-left', async () => {
  const of = await registered();
  const { link } = await ask(of);
  for (const language of LANGUAGES) {
    const { text } = await show(`${link}?language=${language}`);
    expect(text).toContain(`<html lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}">`);
    expect(text).toContain(REQUEST_TEXTS[language].kinds['EV-17'].replaceAll("'", '&#39;'));
    expect(text).not.toMatch(/<script|undefined|https?:/);
    expect(Buffer.byteLength(text)).toBeLessThan(10_000);
  }
  expect((await show(`${link}?language=xx`)).status).toBe(200);
});

test("a link that no longer works explains why in the reader's language", async () => {
  const of = await registered();
  const [used, revoked, expired] = [await ask(of), await ask(of), await ask(of)];
  expect((await fill(used.link, signed(of))).status).toBe(200);
  await intake.act('olga.officer', of, `evidence-requests/${revoked.requestId}/end`, {}, {});
  const now = intake.clock.now();
  await intake.clock.advance({ days: 20 });
  const links = { used: used.link, revoked: revoked.link, expired: expired.link, unknown: `${used.link}0` } as const;
  for (const language of LANGUAGES)
    for (const [why, link] of Object.entries(links)) {
      const { text } = await show(link).set('accept-language', `it, ${language};q=0.5`);
      expect(text).toContain(`<html lang="${language}"`);
      expect(text).toContain(REQUEST_TEXTS[language][why as keyof typeof links].replaceAll("'", '&#39;'));
    }
  await intake.clock.moveTo(now);
});

test('a request whose letter the mail server refused is undelivered, until a new link is sent', async () => {
  const file = await registered();
  const { requestId } = await ask(file);
  const { rows } = await intake.outside.query('SELECT letter_id FROM evidence_request WHERE evidence_request_id = $1', [requestId]);
  await intake.notification.publish(messageOf(EvidenceLetterUndelivered, { letterId: rows[0].letter_id, undelivered: true }));
  await until(async () => (await requests(file))[0]?.['status'] === 'undelivered');
  await intake.act('olga.officer', file, `evidence-requests/${requestId}/reminder`, {}, {});
  expect(await requests(file)).toMatchObject([{ status: 'open', reminders: 1 }]);
});

describe('the page says whom it concerns', () => {
  const NOTE = 'Mira <i>K.</i>, seen on Tuesday';

  test('with the case number, the note and the officer, in words that the e-mail does not carry', async () => {
    const of = await registered();
    const { link, requestId } = await ask(of, { note: NOTE, phone: '+49 30 555 0100', language: 'en' });
    const words = (await show(link)).text.replace(/<style.*?<\/style>|<[^>]+>/gs, ' ');
    const dueOn = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' }).format(new Date(today(5)));
    for (const shown of [caseNumberOf(of.caseRef), 'Mira &#60;i&#62;K.', 'Olga', '+49 30 555 0100', dueOn]) expect(words).toContain(shown);
    expect(words).not.toMatch(/EV-\d|\d{4}-\d\d-\d\d\b/);
    const { subject, text } = await letterOf(requestId);
    expect(`${subject} ${text}`).not.toMatch(/Mira|Olga|555 0100|\d{4}-\d\d-\d\d\b/);
    const { rows } = await intake.outside.query('SELECT r::text AS row FROM evidence_request r WHERE evidence_request_id = $1', [
      requestId,
    ]);
    expect(rows[0].row).not.toMatch(new RegExp(`Mira|${Buffer.from('Mira').toString('hex')}`));
  });

  test('and remembers the officer’s number for their next case', async () => {
    await ask(await registered(), { phone: '+49 30 555 0177' });
    const next = await registered();
    const ownPhone = async (user: 'olga.officer' | 'sara.senior') =>
      (await intake.get(user, `/api/returns/${next.caseRef}/evidence-requests`)).body.ownPhone;
    expect([await ownPhone('olga.officer'), await ownPhone('sara.senior')]).toEqual(['+49 30 555 0177', null]);
    expect((await show((await ask(next)).link)).text).toContain('tel:+49305550177');
  });

  test('but not to a partner that is asked without the person’s consent', async () => {
    const body = { ...ASK, kinds: ['EV-03'], issuerRole: 'partner', dueOn: today(5), note: NOTE };
    const answer = await intake.act('olga.officer', await registered(), 'evidence-requests', body, {});
    expect(answer.body.errors).toMatchObject([{ pointer: '#/note', rule: 'evidence-note' }]);
  });
});

test('the issuer’s remarks alert the officer, who alone reads them, and are handed back if they are too long', async () => {
  const of = await registered();
  const { link } = await ask(of);
  const long = await fill(link, { ...signed(of), remarks: 'я'.repeat(2_001) });
  expect([long.status, long.text.includes('я'.repeat(2_001))]).toEqual([422, true]);
  expect((await fill(link, { ...signed(of), remarks: 'Needs a seat near the aisle.' })).status).toBe(200);
  expect(await requests(of)).toMatchObject([{ status: 'answered', remarks: 'Needs a seat near the aisle.' }]);
  expect((await intake.get('mona.monitor', `/api/returns/${of.caseRef}/evidence-requests`)).body.items).toMatchObject([{ remarks: null }]);
  await until(() => intake.notification.neighbour.of(AttentionRaised, of.caseRef).some(({ code }) => code === 'AL-175'));
});

test('a partner is asked for a treatment plan only with consent to share health data, but a physician always', async () => {
  const of = await registered();
  const agree = (code: string) => intake.act('olga.officer', of, 'consents', { personRef: of.personRef, code, given: true, ...SIGNED }, {});
  const asks = (issuerRole: string) =>
    intake.act('olga.officer', of, 'evidence-requests', { ...ASK, kinds: ['EV-23'], issuerRole, dueOn: today(5) }, {});
  await agree('CN-02');
  expect((await asks('partner')).body).toMatchObject({ status: 409, consent: 'CN-13' });
  expect((await asks('physician')).status).toBe(201);
  await agree('CN-13');
  expect((await asks('partner')).status).toBe(201);
});

test('a physician’s page shows the destination and travel dates, and a partner’s page does not', async () => {
  const of = await registered();
  const { latest } = baselineWindow(today());
  const lastDay = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' }).format(new Date(latest));
  const medical = await ask(of, { language: 'en', kinds: ['EV-16', 'EV-17'], part: 'medical-report' });
  const { text } = await show(medical.link);
  for (const shown of ['Destination:', 'Albania', 'Travel dates:', lastDay, 'Did the examination find any of these?'])
    expect(text).toContain(shown);
  await intake.act('olga.officer', of, 'consents', { personRef: of.personRef, code: 'CN-02', given: true, ...SIGNED }, {});
  const local = await ask(of, { language: 'en', kinds: ['EV-04'], issuerRole: 'partner' });
  expect((await show(local.link)).text).not.toMatch(/Albania|Travel dates/);
});
