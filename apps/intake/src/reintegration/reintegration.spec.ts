import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ArrivalConfirmed, AttentionCleared, AttentionRaised, FollowUpRecorded, messageOf, SupportWithdrawn } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { baselineFacts, SIGNED } from '@safeguard/testing';
import type { TestUser } from '@safeguard/testing';
import { unzipSync } from 'fflate';
import request from 'supertest';
import { ActingIntake } from '../../test/acting-intake.js';
import { dayFromNow } from '../../test/case-file.js';
import { pdf } from '../../test/file-services.js';
import { birthDateIn } from '../../test/handover-setup.js';
import { accountOf, bodyOf, passTo, refusalOf } from '../../test/referral-setup.js';
import { confirmationMessage, withdrawalMessage } from '../../test/running-intake.js';
import { FileMaintenance } from '../documents/evidence-file/file-maintenance.service.js';
import { ErasureWorker } from '../privacy/erasure/erasure.worker.js';
import { outcomeOf } from './outcome.js';
import type { CasePlansView } from './plan-view.dto.js';
import { PlanWatchService } from './plan-watch.service.js';
import { fundingOf } from './funding.js';

let intake: ActingIntake;
let born = 2000;
const folder = mkdtempSync(join(tmpdir(), 'receipts-'));
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
});
afterAll(async () => {
  await intake.stop();
  rmSync(folder, { recursive: true });
});

type User = DemoUserName | TestUser;
const [COORDINATOR, OFFICER, SENIOR] = ['carla.coordinator', 'olga.officer', 'sara.senior'] as const;
const CASEWORKER: TestUser = { sub: 'harbour.caseworker', organisation: 'ngo-harbour', roles: ['partner-caseworker'] };
const SECOND: TestUser = { sub: 'second.coordinator', organisation: 'ngo-second', roles: ['partner-coordinator'] };
const TERMS = { payer: 'Fund North', currency: 'EUR', most: 2000, months: 6, paidWithinDays: 30 };
const GOAL = { area: 'housing', actor: 'both', dueOn: '2027-12-01', words: 'I want a room that I can lock.' };
const WHY = 'The course lasts longer than was planned.';
const RECEIPT = pdf('Rent for April');
const funded = (amount: number) => ({ service: 'SV-02', amount, funder: 'authority' });
const donated = (donor: string) => ({ service: 'SV-02', amount: 5000, funder: 'donor', donor });

/** A person who arrived on 10 March 2027, with ngo-harbour as the lead and a second partner. */
async function arrived(funding: typeof TERMS | null = TERMS) {
  await intake.clock.moveTo(new Date('2027-03-10T15:00:00Z'));
  const identity = { names: [{ kind: 'known-as', full: 'Invented Person' }], birthDate: birthDateIn((born -= 1)) };
  const window = [dayFromNow(200), dayFromNow(202)] as const;
  const { caseRef, persons } = bodyOf<{ caseRef: string; persons: [{ personRef: string }] }>(
    await intake.post(OFFICER, '/api/returns', {
      facts: baselineFacts({ destinationCountry: 'NG' }),
      persons: [{ role: 'principal', identity }],
      travelWindow: { earliest: window[0], latest: window[1] },
    }),
  );
  const consent = async (given: boolean, code = 'CN-02') =>
    bodyOf(
      await intake.post(OFFICER, `/api/returns/${caseRef}/consents`, {
        personRef: persons[0].personRef,
        code,
        given,
        ...(given && SIGNED),
      }),
    );
  await consent(true);
  const lead = confirmationMessage(caseRef, window);
  const about = { caseRef, partnerId: lead.partnerId, at: '2027-03-10T14:00:00Z' };
  await intake.partner.publish(lead, confirmationMessage(caseRef, window, { organisation: 'ngo-second', lead: false }));
  await intake.drain();
  // Sends the funding terms by repeating the same confirmation version, as happens for confirmations from an earlier release.
  if (funding !== null) await intake.partner.publish(confirmationMessage(caseRef, window, { ...lead, funding }));
  await intake.partner.publish(messageOf(ArrivalConfirmed, { ...about, version: 1, condition: 'safe', handoverAccepted: true }));
  await intake.drain();

  const path = `/api/returns/${caseRef}/plan`;
  const send = (user: User, to: string, body: object = {}, key = randomUUID()) => intake.post(user, path + to, body, { key });
  const done = async (...given: Parameters<typeof send>) => bodyOf<{ recordIds: [string, ...string[]] }>(await send(...given)).recordIds;
  const file = async (user: User, method: 'get' | 'post', to: string) => ({
    sending: request(intake.app.getHttpServer())
      [method](to)
      .auth(await intake.issuer.token(user), { type: 'bearer' }),
  });
  return {
    ...{ caseRef, lead, about, path, consent, send, done },
    refusal: async (...given: Parameters<typeof send>) => refusalOf(await send(...given)),
    view: async (user: User = COORDINATOR) => bodyOf<CasePlansView>(await intake.get(user, path)),
    pay: async (lineId: string, amount: number, more: object = {}, user: User = COORDINATOR) =>
      (await done(user, '/payments', { lineId, amount, noReceiptReason: 'Paid in cash.', ...more }))[0],
    upload: async (paymentId: string, content = RECEIPT) =>
      (await file(CASEWORKER, 'post', `${path}/payments/${paymentId}/receipt`)).sending.type('application/pdf').send(content),
    download: async (user: User, to: string) => (await file(user, 'get', to)).sending.responseType('blob'),
    raised: async (code: string) => {
      await intake.drain();
      return intake.notification.neighbour.events
        .filter(({ type, data }) => type === AttentionRaised.type && data['caseRef'] === caseRef && data['code'] === code)
        .map(({ data }) => data);
    },
    /** Lists the active alerts as `code reason organisation`. */
    alerts: async () => {
      await intake.drain();
      const active = new Map<unknown, string>();
      for (const { type, data } of intake.notification.neighbour.events) {
        if (type === AttentionCleared.type) active.delete(data['dedupeKey']);
        if (type !== AttentionRaised.type || data['caseRef'] !== caseRef || !/AL-(64|93|94)/.test(String(data['code']))) continue;
        const { code, reasons, audience } = data as unknown as AttentionRaised;
        active.set(data['dedupeKey'], [code, ...reasons, audience[0]?.organisation].join(' '));
      }
      return [...active.values()];
    },
  };
}

test('worked example: 1,200 and 900 exceed the ceiling, 1,200 and 800 fit; the plan is due on 04-10 and the report on 10-10', async () => {
  const { refusal, done, view, alerts, caseRef } = await arrived();
  expect(await refusal(CASEWORKER, '', { goals: [GOAL], lines: [funded(120_000), funded(90_000)] })).toBe('409 over-ceiling');
  expect(await view()).toMatchObject({ plans: [], planDueOn: '2027-04-10', reportDueOn: '2027-10-10' });
  await passTo(intake, '2027-04-10T23:50:00Z');
  expect(await alerts()).toEqual([]);
  await passTo(intake, '2027-04-11T00:01:00Z');
  expect(await alerts()).toEqual(['AL-64 plan ngo-harbour']);
  expect((await intake.get(CASEWORKER, '/api/plans/work')).body.items).toMatchObject([{ caseRef, kind: 'plan', isOverdue: true }]);

  const [goalId, ...lineIds] = await done(CASEWORKER, '', { goals: [GOAL], lines: [funded(120_000), funded(80_000)] });
  expect((await view()).funding).toMatchObject({ ceiling: 200_000, leftToBudget: 0, fundedUntil: '2027-09-10' });
  expect(await alerts()).toEqual(['AL-93 budget-approval ngo-harbour']);
  const first = (await intake.get(COORDINATOR, '/api/plans/work?limit=2')).body;
  const rest = (await intake.get(COORDINATOR, `/api/plans/work?cursor=${String(first.next)}`)).body;
  expect([...first.items, ...rest.items].map(({ kind }) => kind)).toEqual(['budget-approval', 'final-report', 'goal']);
  expect(await refusal(CASEWORKER, '/budget-approval', { lineIds })).toMatch(/^403/);
  await done(COORDINATOR, '/budget-approval', { lineIds });
  await passTo(intake, '2027-10-10T23:50:00Z');
  expect(await alerts()).toEqual([]);
  await passTo(intake, '2027-10-11T00:01:00Z');
  expect(await alerts()).toEqual(['AL-64 final-report ngo-harbour']);

  expect(await refusal(CASEWORKER, '/report', { ending: 'completed' })).toBe('409 goals-open');
  await done(CASEWORKER, `/goals/${goalId}/result`, { result: 'achieved' });
  const [recordId] = await done(CASEWORKER, '/report', { ending: 'completed', personsView: 'I sleep well again.' });
  expect(await alerts()).toContain('AL-93 report-approval ngo-harbour');
  await done(COORDINATOR, '/report-approval', { recordId });
  expect(await alerts()).toEqual([]);
  expect(await refusal(CASEWORKER, '', { goals: [GOAL] })).toBe('409 plan-reported');
  expect(await refusal(CASEWORKER, '/retractions', { recordId })).toBe('409 coordinator-only');
  // The other partner can use an ended plan's unspent budget. Once that budget is used, the plan cannot be reopened.
  await done(SECOND, '', { lines: [funded(50_000)] });
  expect(await refusal(COORDINATOR, '/retractions', { recordId })).toBe('409 over-ceiling');
});

test('worked example: payments on 04-01, 09-10 and 09-11 make a claim of 1,900 that is due on 10-15', async () => {
  const { done, refusal, pay, view, alerts, caseRef } = await arrived();
  const [, rent = '', course = ''] = await done(COORDINATOR, '', { goals: [GOAL], lines: [funded(120_000), funded(80_000)] });
  await passTo(intake, '2027-09-15T10:00:00Z');
  const first = await pay(rent, 120_000, { paidOn: '2027-04-01' });
  const second = await pay(course, 70_000, { paidOn: '2027-09-10' });
  await pay(course, 10_000, { paidOn: '2027-09-11' });
  const [claimId] = await done(COORDINATOR, '/claims');
  const claim = { claimId, amount: 190_000, currency: 'EUR', dueOn: '2027-10-15', state: 'submitted' };
  expect((await view()).plans).toMatchObject([
    { claims: [claim], payments: [{ notClaimable: 'claimed' }, { notClaimable: 'claimed' }, { notClaimable: 'outside-funded-months' }] },
  ]);
  expect((await intake.get(OFFICER, '/api/plans/claims')).body.items).toMatchObject([{ ...claim, caseRef, organisation: 'ngo-harbour' }]);
  expect((await intake.get('oskar.officer', '/api/plans/claims')).body.items).toEqual([]);
  expect(await alerts()).toEqual(['AL-93 claim-decision authority-north']);
  expect(await refusal(COORDINATOR, '/retractions', { recordId: first })).toBe('409 payment-claimed');
  expect(await refusal(COORDINATOR, '/claims')).toBe('409 nothing-to-claim');
  expect(await refusal(OFFICER, `/claims/${claimId}/paid`)).toBe('409 claim-undecided');

  await done(OFFICER, `/claims/${claimId}/decision`, { rejected: [{ paymentId: second, reasons: WHY }] });
  expect(await view()).toMatchObject({
    funding: { leftToClaim: 80_000 },
    plans: [{ claimable: 0, claims: [{ amount: 120_000, rejectedAmount: 70_000 }] }],
  });
  expect(await refusal(OFFICER, '/funding', { months: 7, reasons: WHY })).toMatch(/^403/);
  expect(await refusal(SENIOR, '/funding', { months: 5, reasons: WHY })).toBe('422 invalid-fields');
  await done(SENIOR, '/funding', { months: 7, reasons: WHY });
  expect(await view()).toMatchObject({ reportDueOn: '2027-11-09', plans: [{ claimable: 10_000 }] });
  await passTo(intake, '2027-10-16T00:01:00Z');
  expect(await alerts()).toEqual(['AL-94 rejected-payments ngo-harbour', 'AL-64 claim-payment authority-north']);
  expect(await refusal(OFFICER, `/claims/${claimId}/paid`, { paidOn: '2026-10-16' })).toBe('422 invalid-fields');
  await done(OFFICER, `/claims/${claimId}/paid`);
  await done(OFFICER, `/claims/${claimId}/paid/retraction`);
  expect((await view()).plans[0]?.claims).toMatchObject([{ state: 'accepted', paidOn: null, isOverdue: true }]);
  await done(OFFICER, `/claims/${claimId}/paid`);
  expect(await alerts()).toHaveLength(1);
  await done(COORDINATOR, '/claims', { resubmit: [second] });
  expect((await view()).plans[0]?.claims).toMatchObject([{ state: 'paid' }, { amount: 80_000 }]);

  // A retracted payment stays readable in the claims that rejected it.
  await done(OFFICER, `/claims/${(await view()).plans[0]?.claims[1]?.claimId}/decision`, {
    rejected: [{ paymentId: second, reasons: WHY }],
  });
  await done(COORDINATOR, '/retractions', { recordId: second });
  const retractedPayment = { service: funded(0).service, paidOn: '2027-09-10', amount: 70_000 };
  for (const reader of [COORDINATOR, OFFICER])
    expect((await view(reader)).plans[0]?.claims[0]?.items).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ paymentId: first, retractedPayment: null }),
        expect.objectContaining({ paymentId: second, retractedPayment }),
      ]),
    );
});

test.each([
  ['died', 'critical', 'death-reported'],
  ['lost-contact', 'high', 'contact-lost'],
])('a final report with %s alerts the authority, monitors and the lawyer before its approval', async (ending, severity, reason) => {
  const { done, raised, consent, caseRef } = await arrived();
  const userId = await accountOf(intake, 'rita.representative');
  bodyOf(await intake.act(OFFICER, { caseRef }, 'access', { userId, role: 'representative' }));
  const state = async () => (await intake.outside.query('SELECT state FROM planned_return WHERE case_ref = $1', [caseRef])).rows;
  const before = await state();
  const [harmless] = await done(CASEWORKER, '/report', { ending: 'moved' });
  await done(CASEWORKER, '/retractions', { recordId: harmless });
  expect(await raised('AL-97')).toEqual([]);

  const [recordId] = await done(CASEWORKER, '/report', { ending });
  const [organisation, reasons] = ['authority-north', [reason]];
  const audience = [{ role: 'officer', organisation }, { role: 'senior-officer', organisation }, { role: 'monitor' }];
  expect(await raised('AL-97')).toMatchObject([{ severity, reasons, audience }]);
  expect(await raised('AL-74')).toMatchObject([{ severity, reasons, audience: [{ role: 'representative', account: expect.any(String) }] }]);
  await done(COORDINATOR, '/report-approval', { recordId });
  expect(await raised('AL-97')).toHaveLength(1);
  expect(await state()).toEqual(before);

  // Once the person has refused follow-up, the lawyer is not told.
  await consent(false, 'CN-05');
  await done(SECOND, '/report', { ending });
  expect([(await raised('AL-97')).length, (await raised('AL-74')).length]).toEqual([2, 1]);
});

test('rejected payments raise an alert and a task for caseworkers until each is retracted or resubmitted', async () => {
  const { done, pay, alerts, raised, caseRef } = await arrived();
  const [, lineId = ''] = await done(COORDINATOR, '', { goals: [GOAL], lines: [funded(1000)] });
  const [first, second] = [await pay(lineId, 100), await pay(lineId, 200)];
  const reject = (claimId: string, ...ids: string[]) =>
    done(OFFICER, `/claims/${claimId}/decision`, { rejected: ids.map((paymentId) => ({ paymentId, reasons: WHY })) });
  const shown = async () => [
    (await alerts()).filter((alert) => alert.startsWith('AL-94')).length,
    (await intake.get(CASEWORKER, '/api/plans/work')).body.items.filter(
      (task) => task.caseRef === caseRef && task.kind === 'rejected-payments',
    ).length,
  ];
  await reject((await done(COORDINATOR, '/claims'))[0], first, second);
  expect(await raised('AL-94')).toMatchObject([{ audience: [{ role: 'partner-coordinator' }, { role: 'partner-caseworker' }] }]);
  await done(CASEWORKER, '/retractions', { recordId: first });
  expect(await shown()).toEqual([1, 1]);
  const [again] = await done(COORDINATOR, '/claims', { resubmit: [second] });
  expect(await shown()).toEqual([0, 0]);
  await reject(again, second);
  expect(await shown()).toEqual([1, 1]);
  await done(CASEWORKER, '/retractions', { recordId: second });
  expect(await shown()).toEqual([0, 0]);
});

test('the coordinators of each partner learn of every extension of the funding', async () => {
  const { done, raised } = await arrived();
  await done(SENIOR, '/funding', { ceiling: 300_000, reasons: WHY });
  await done(SENIOR, '/funding', { months: 7, reasons: WHY });
  const alerts = await raised('AL-98');
  expect(new Set(alerts.map(({ dedupeKey }) => dedupeKey)).size).toBe(4);
  for (const organisation of ['ngo-harbour', 'ngo-second'])
    expect(alerts.map(({ audience }) => audience)).toContainEqual([{ role: 'partner-coordinator', organisation }]);
});

test('the reasons for extended funding are among the other texts of the subject export', async () => {
  const { done, caseRef } = await arrived();
  await done(SENIOR, '/funding', { months: 7, reasons: WHY });
  const { body } = await intake.get('dina.dpo', `/api/returns/${caseRef}/subject-export`);
  expect(body.files[0].otherTexts).toEqual([{ source: 'reintegration_extension', at: expect.any(String), text: WHY }]);
});

const visit = (at: string, ratings: string, more: object = {}) => {
  const [housing, income, healthCare, psychosocial, school] = ratings.split(' ');
  return { what: 'follow-up', at, contact: 'in-person', safety: 'safe', housing, income, healthCare, psychosocial, school, ...more };
};

test('worked example: the index is 50, then 88, and harm is shown beside it', async () => {
  const { done, view, about, caseRef } = await arrived();
  await done(CASEWORKER, '', { goals: [GOAL] });
  await intake.drain();
  intake.partner.neighbour.findings = [
    visit('2027-04-10T10:00:00Z', 'fragile none stable fragile n/a'),
    visit('2027-06-10T10:00:00Z', 'stable fragile stable stable n/a', { safety: 'threatened' }),
  ];
  await intake.partner.publish(
    messageOf(FollowUpRecorded, { ...about, version: 2, followUpId: randomUUID(), month: 3, adverse: false, last: false, stopped: false }),
  );
  await intake.drain();
  expect((await view()).outcome).toMatchObject({ firstIndex: 50, latestIndex: 88, harmReported: true });
  expect((await view(OFFICER)).outcome).toBeNull();
  const stored =
    'SELECT first_index, latest_index, harm_reported FROM reintegration_plan JOIN planned_return USING (return_id) WHERE case_ref = $1';
  expect((await intake.outside.query(stored, [caseRef])).rows).toEqual([{ first_index: 50, latest_index: 88, harm_reported: true }]);

  // The peer fails to answer.
  intake.partner.neighbour.findings = null as never;
  await done(COORDINATOR, '/report', { ending: 'moved' });
  expect(await view()).toMatchObject({ isOutcomeUnavailable: true, plans: [{ report: { firstIndex: 50, latestIndex: 88 } }] });
  intake.partner.neighbour.findings = [];
});

test('an index needs three rated areas and a visit that reached the person', () => {
  const at = '2027-04-10T10:00:00Z';
  const { visits } = outcomeOf([
    visit(at, 'stable stable n/a'),
    visit(at, 'none none none', { contact: 'not-reached' }),
    visit(at, 'none none none'),
  ]);
  expect(visits.map(({ index }) => index)).toEqual([null, null, 0]);
});

test('concurrent lines and claims of two partners stay within the ceiling, and a repeated request records a payment once', async () => {
  const { send, done, pay, view } = await arrived();
  const users = [COORDINATOR, SECOND];
  const lines = await Promise.all([...users, ...users, ...users, ...users].map((user) => send(user, '', { lines: [funded(30_000)] })));
  expect(lines.map(({ status }) => status).toSorted()).toEqual([201, 201, 201, 201, 201, 201, 409, 409]);
  const lineOf = async (user: User) => (await view(user)).plans[0]!.lines[0]!.lineId;
  const [payment, key] = [{ lineId: await lineOf(COORDINATOR), amount: 150_000, noReceiptReason: 'Paid in cash.' }, randomUUID()];
  await Promise.all([send(CASEWORKER, '/payments', payment, key), send(CASEWORKER, '/payments', payment, key)]);
  const repeated = await done(CASEWORKER, '/payments', payment, key);
  expect((await view()).plans[0]?.payments.map(({ paymentId }) => paymentId)).toEqual(repeated);

  await pay(await lineOf(SECOND), 150_000, {}, SECOND);
  await Promise.all([...users, ...users].map((user) => send(user, '/claims')));
  const claimed = (await view(OFFICER)).plans.flatMap(({ claims }) => claims.map(({ amount }) => amount));
  expect(claimed.toSorted((a, b) => a - b)).toEqual([50_000, 150_000]);
});

test.each([
  ['JPY', 2000],
  ['IQD', 2_000_000],
])('terms of 2,000 %s are %i minor units', async (currency, ceiling) => {
  const { done, refusal } = await arrived({ ...TERMS, currency });
  expect(await refusal(COORDINATOR, '', { lines: [funded(ceiling + 1)] })).toBe('409 over-ceiling');
  expect(await refusal(COORDINATOR, '', { lines: [funded(0.5)] })).toBe('422 invalid-fields');
  await done(COORDINATOR, '', { lines: [funded(ceiling)] });
});

test('a coordinator asks for a higher ceiling, and a senior officer declines or raises it', async () => {
  const { done, refusal, view, alerts, raised } = await arrived();
  const state = async () => (await view()).plans[0]?.fundingRequest?.state;
  expect(await refusal(COORDINATOR, '/funding-requests', { ceiling: 200_000 })).toBe('422 invalid-fields');
  const [requestId] = await done(COORDINATOR, '/funding-requests', { ceiling: 300_000, reasons: WHY });
  const reasonsFor = async (user: User) => (await view(user)).plans[0]?.fundingRequest?.reasons;
  expect([await reasonsFor(SENIOR), await reasonsFor('mona.monitor')]).toEqual([WHY, null]);
  expect(await raised('AL-93')).toMatchObject([
    { severity: 'warning', audience: [{ role: 'senior-officer', organisation: 'authority-north' }] },
  ]);
  expect(await alerts()).toEqual(['AL-93 funding-decision authority-north']);
  expect(await refusal(OFFICER, `/funding-requests/${requestId}/decline`, { reasons: WHY })).toMatch(/^403/);
  await done(SENIOR, `/funding-requests/${requestId}/decline`, { reasons: WHY });
  expect([await state(), await alerts()]).toEqual(['declined', []]);
  expect((await view()).plans[0]?.fundingRequest?.declineReasons).toBe(WHY);
  expect(await raised('AL-98')).toMatchObject([{ audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }] }]);
  await done(COORDINATOR, '/funding-requests', { ceiling: 250_000 });
  await done(SENIOR, '/funding', { ceiling: 240_000, reasons: WHY });
  expect(await state()).toBe('raised');
  expect((await alerts()).join()).not.toContain('AL-93');
});

test('the case’s history shows a claim’s submission, decision and payment with their amounts', async () => {
  const { done, pay, caseRef } = await arrived();
  const [lineId] = await done(COORDINATOR, '', { lines: [funded(120_000)] });
  const [, rejected] = [await pay(lineId, 40_000), await pay(lineId, 5_000)];
  const [claimId] = await done(COORDINATOR, '/claims');
  await done(OFFICER, `/claims/${claimId}/decision`, { rejected: [{ paymentId: rejected, reasons: WHY }] });
  await done(OFFICER, `/claims/${claimId}/paid`);
  const { entries } = (await intake.get(OFFICER, `/api/returns/${caseRef}/timeline`)).body;
  expect(entries.filter(({ kind }) => kind.startsWith('claim-')).map(({ kind, changed }) => [kind, changed.amount])).toEqual([
    ['claim-submitted', 45_000],
    ['claim-accepted', 40_000],
    ['claim-paid', 40_000],
  ]);
});

test('without funding terms, the ceiling is zero until a senior officer grants funding', async () => {
  const { done, refusal, view } = await arrived(null);
  expect(await view()).toMatchObject({ funding: null, reportDueOn: '2028-03-10' });
  expect(await refusal(COORDINATOR, '', { lines: [funded(1)] })).toBe('409 over-ceiling');
  expect(await refusal(SENIOR, '/funding', { ceiling: 500, reasons: WHY })).toBe('422 invalid-fields');
  await done(SENIOR, '/funding', { currency: 'TND', ceiling: 500, months: 3, reasons: WHY });
  const [lineId] = await done(COORDINATOR, '', { lines: [funded(400)] });
  expect(await refusal(COORDINATOR, `/lines/${lineId}/amount`, { amount: 501 })).toBe('409 over-ceiling');
  await done(CASEWORKER, `/lines/${lineId}/amount`, { amount: 500 });
  expect((await view()).plans[0]?.lines).toMatchObject([{ amount: 500, currency: 'TND', isApproved: false }]);
});

test('officers cannot read goals or donors, partners cannot read other plans, and withdrawn consent or a bar ends access', async () => {
  const { done, refusal, pay, view, upload, download, path, consent, lead } = await arrived();
  const lines = [funded(1000), donated('Lantern Trust'), donated(' lantern  TRUST')];
  const [goalId, fundedLine = '', donorLine = ''] = await done(COORDINATOR, '', { goals: [GOAL], lines });
  const [ofAuthority, ofDonor] = [await pay(fundedLine, 100), await pay(donorLine, 200)];
  for (const paymentId of [ofAuthority, ofDonor]) bodyOf(await upload(paymentId));
  const receipt = (user: User, paymentId: string) => download(user, `${path}/payments/${paymentId}/receipt`);
  expect(await view(CASEWORKER)).toMatchObject({ donors: ['Lantern Trust'], plans: [{ goals: [{ words: GOAL.words }] }] });
  expect((await view(OFFICER)).plans).toMatchObject([{ goals: [], lines: [{ lineId: fundedLine }], payments: [{ amount: 100 }] }]);
  expect((await view('mona.monitor')).plans).toMatchObject([{ goals: [], payments: [], totals: [{ spent: 100 }, { spent: 200 }] }]);
  for (const user of [OFFICER, 'mona.monitor', SECOND] as const) expect(JSON.stringify(await view(user))).not.toMatch(/lantern|room/i);
  expect((await receipt(OFFICER, ofAuthority)).body).toEqual(RECEIPT);
  expect([(await receipt(OFFICER, ofDonor)).status, (await receipt(SECOND, ofAuthority)).status]).toEqual([404, 404]);
  expect((await view(SECOND)).plans).toEqual([]);
  expect(await refusal(SECOND, '/retractions', { recordId: goalId })).toBe('404 not-found');
  expect((await intake.get('oskar.officer', path)).status).toBe(404);

  // The database hides them too.
  const seenBy = async (organisation: string, roles: string) => {
    await intake.acts.query(`SELECT set_config('app.organisation', $1, false), set_config('app.roles', $2, false)`, [organisation, roles]);
    const rows = `SELECT FROM reintegration_goal WHERE goal_id = $1 UNION ALL SELECT FROM reintegration_line WHERE line_id = $2
      UNION ALL SELECT FROM reintegration_payment WHERE line_id = $2 UNION ALL SELECT FROM reintegration_donor`;
    return (await intake.acts.query(rows, [goalId, donorLine])).rowCount;
  };
  expect(await seenBy('ngo-harbour', 'partner-caseworker')).toBe(4);
  expect([await seenBy('authority-north', 'officer,senior-officer'), await seenBy('ngo-second', 'partner-coordinator')]).toEqual([0, 0]);

  await consent(false);
  expect(await view()).toMatchObject({ isTextClosed: true, outcome: null, plans: [{ goals: [{ words: null }], claimable: 100 }] });
  expect([await refusal(CASEWORKER, '', { goals: [GOAL] }), (await receipt(CASEWORKER, ofDonor)).status]).toEqual(['409 text-closed', 409]);
  await intake.partner.publish(withdrawalMessage(lead));
  await intake.drain();
  await done(COORDINATOR, '/claims');
  await intake.partner.publish(messageOf(SupportWithdrawn, { ...withdrawalMessage(lead, 3), partnerOut: true }));
  await intake.drain();
  expect((await intake.get(COORDINATOR, path)).status).toBe(404);
});

test('a plan remains after the case is closed, is exported, and keeps only amounts and codes after erasure', async () => {
  const { done, pay, view, upload, download, caseRef } = await arrived();
  const [, lineId = ''] = await done(COORDINATOR, '', { goals: [GOAL], lines: [funded(1000)] });
  const paymentId = await pay(lineId, 150);
  bodyOf(await upload(paymentId, pdf('The wrong page')));
  bodyOf(await upload(paymentId));
  const exported = `/api/returns/${caseRef}/subject-export`;
  expect((await intake.get('dina.dpo', exported)).body.files[0].reintegrationPlans).toMatchObject([
    { goals: [{ text: GOAL.words }], budget: [{ amount: '10.00', payments: [{ amount: '1.50' }] }] },
  ]);
  const archive = Object.entries(unzipSync((await download('dina.dpo', `${exported}/archive`)).body));
  expect(archive.filter(([name]) => name.startsWith('documents/')).map(([, bytes]) => Buffer.from(bytes))).toEqual([RECEIPT]);

  bodyOf(await intake.act(SENIOR, { caseRef }, 'closing', { reason: 'death', explanation: 'The partner has reported the death.' }));
  const [claimId] = await done(COORDINATOR, '/claims');
  const { planId } = (await view()).plans[0]!;
  const erase = () => intake.post('dina.dpo', `/api/returns/${caseRef}/erasure`, { reasons: 'The family has asked for the erasure.' });
  expect((await erase()).body.holds).toEqual(['unpaid-claim']);
  await done(OFFICER, `/claims/${claimId}/decision`);
  await done(OFFICER, `/claims/${claimId}/paid`);
  bodyOf(await erase());
  await intake.app.get(ErasureWorker).runDue();
  await intake.app.get(FileMaintenance).removeErased();
  const left = `SELECT n.return_id, y.amount::int, num_nonnulls(g.sealed, y.sealed, t.sealed) AS texts, s.state
    FROM reintegration_plan n JOIN reintegration_goal g USING (plan_id) JOIN reintegration_payment y USING (plan_id)
    JOIN reintegration_receipt t USING (plan_id) JOIN stored_file s USING (file_id) WHERE n.plan_id = $1`;
  const row = { return_id: null, amount: 150, texts: 0, state: 'erased' };
  expect((await intake.outside.query(left, [planId])).rows).toEqual([row, row]);

  expect(await intake.app.get(PlanWatchService).deleteExpired()).toBe(0);
  await intake.outside.query(`UPDATE reintegration_plan SET case_closed_at = case_closed_at - interval '11 years' WHERE plan_id = $1`, [
    planId,
  ]);
  expect(await intake.app.get(PlanWatchService).deleteExpired()).toBe(1);
});

test('a refund after a paid claim lowers what is spent, and the next claim credits it', async () => {
  const { done, refusal, pay, view } = await arrived();
  const [lineId] = await done(COORDINATOR, '', { lines: [funded(50_000)] });
  await pay(lineId, 30_000);
  const [claimId] = await done(COORDINATOR, '/claims');
  await done(OFFICER, `/claims/${claimId}/decision`);
  await done(OFFICER, `/claims/${claimId}/paid`, { amount: 12_000 });
  expect((await view()).plans[0]!.claims).toMatchObject([{ state: 'accepted', partlyPaid: 12_000 }]);
  await done(OFFICER, `/claims/${claimId}/paid`);

  expect(await refusal(COORDINATOR, '/payments', { lineId, amount: -30_001 })).toMatch(/^422/);
  await pay(lineId, -10_000);
  expect((await view()).plans).toMatchObject([{ lines: [{ spent: 20_000 }], claimable: -10_000 }]);
  await done(COORDINATOR, '/claims');
  expect(await view()).toMatchObject({
    funding: { leftToClaim: 180_000 },
    plans: [{ payments: [{ amount: 30_000 }, { amount: -10_000 }], claims: [{ amount: 30_000, state: 'paid' }, { amount: -10_000 }] }],
  });
});

test('nothing is left to budget once an overspent plan has claimed the whole ceiling', () => {
  const terms = { currency: 'EUR', most: 2_000, months: 6 };
  expect(fundingOf({ terms, extension: null, arrivedOn: null, budgeted: 150_070, claimed: 200_000 })).toMatchObject({ leftToBudget: 0 });
});

test('a budget, a claim and a final report are refused if the plan has changed since it was read', async () => {
  const { done, view, pay, path } = await arrived();
  const [lineId] = await done(CASEWORKER, '', { lines: [funded(5_000)] });
  const afterChange = async (change: () => Promise<unknown>, to: string, body: object) => {
    const send = async (revision) => (await intake.post(COORDINATOR, path + to, body, { revision })).status;
    const { version } = (await view()).plans[0];
    await change();
    return [await send(version), await send((await view()).plans[0].version)];
  };
  const raise = () => done(CASEWORKER, `/lines/${lineId}/amount`, { amount: 50_000 });
  expect(await afterChange(raise, '/budget-approval', { lineIds: [lineId] })).toEqual([412, 201]);
  await pay(lineId, 400);
  expect(await afterChange(() => pay(lineId, 300), '/claims', {})).toEqual([412, 201]);
  expect(await afterChange(() => pay(lineId, 200), '/report', { ending: 'completed' })).toEqual([412, 201]);
});
