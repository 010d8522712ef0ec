import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { REFERRAL_ALERT_REASON } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { bodyOf, referralForm, refusalOf, WHY } from '../../apps/intake/test/referral-setup.js';
import { baselineCase, caseOf, waitForState, createReadyCase, registerCase, uniqueIdentity } from './cases.js';
import { TestSystem } from './test-system.js';

// Worked examples with the real risk review, in date order. The officers' authority also owns the referrals.

let mainSystem: TestSystem;
const webhookCalls: string[] = [];
const receiver = createServer((request, response) => {
  void text(request).then((body) => {
    webhookCalls.push(body);
    response.end();
  });
});
const moveTo = (instant: string, system = mainSystem) =>
  system.advance({ minutes: (Date.parse(instant) - system.clock.now().getTime()) / 60_000 });

beforeAll(async () => {
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  mainSystem = await TestSystem.start({
    environment: { INTAKE_REFERRAL_FOLDER: 'apps/intake/test/mechanisms', NOTIFICATION_WEBHOOK_PRIVATE_HOSTS: '127.0.0.1' },
    beforeStart: (system) => moveTo('2027-03-01T09:00:00Z', system),
  });
});
afterAll(async () => {
  await mainSystem.stop();
  receiver.close();
});

const post = async (user, path, body, revision?) => bodyOf(await mainSystem.send(user, 'post', path, body, revision));
const refer = async (identity) =>
  `/api/referrals/${(await post('fiona.responder', '/api/referrals', referralForm({ identity }))).referralId}`;
const decide = (referral, step, outcome) => post('ida.identifier', `${referral}/decisions`, { step, outcome, reasons: WHY });
const openOf = ({ openSafeguards }) => openSafeguards.map(({ code }) => code);

async function answer(referral, verdict, user = 'ida.identifier') {
  const { matchId } = await until(async () => (await mainSystem.get(user, `${referral}/matches`)).body.items[0]);
  await post(user, `${referral}/matches/${matchId}/answer`, { answer: verdict, reasons: WHY });
}

/** Returns the case once a revision in which the fact has this value has been reviewed. */
const reviewedWith = (caseRef, fact, value) =>
  until(async () => {
    const { body } = await caseOf(mainSystem, caseRef);
    return body.facts[fact] === value && body.review !== null ? body : undefined;
  });

const waitForAlert = (user, code, referral) =>
  until(async () => (await mainSystem.get(user, `/api/alerts?code=${code}&caseRef=${referral.split('/').at(-1)}`)).body.items[0]);

const returnOf = (identity, facts = {}, without = []) => ({
  ...baselineCase(mainSystem, { facts, without }),
  persons: [{ role: 'principal', identity }],
});
const FORCED = { returnBasis: 'forced', returnDecision: 'enforceable', appealStatus: 'exhausted', identificationStatus: 'refused' };

test('R-8: a possible match with a referral suspends an approval until two identifiers decide; officers see only the hold', async () => {
  const { webhookId } = await post('olga.officer', '/api/webhooks', { url: `http://127.0.0.1:${receiver.address().port}/hook` });
  for (const topics of [[], ['return.status-changed']])
    await post('olga.officer', '/api/subscriptions', { channel: 'webhook', webhookId, topics });
  const identity = uniqueIdentity('2001-05-06');
  const caseRef = await createReadyCase(mainSystem, returnOf(identity));
  const { revision } = (await caseOf(mainSystem, caseRef)).body;
  await post('olga.officer', `/api/returns/${caseRef}/decision`, { outcome: 'approve', reasons: WHY }, revision);
  const reconfirm = () => mainSystem.send('sara.senior', 'post', `/api/returns/${caseRef}/reconfirmation`, { reasons: WHY }, revision);

  await mainSystem.advance({ days: 4 });
  const referral = await refer({ ...identity, birthDate: '2001' });
  const held = await waitForState(mainSystem, caseRef, 'suspended');
  expect([held.halts, held.turn.sentence]).toEqual([['referral'], expect.stringContaining('Protection check pending')]);
  // Masking a monitor's file decrypts the referral's names too.
  for (const file of ['decision-document', 'decision-record'])
    expect([file, (await mainSystem.get('mona.monitor', `/api/returns/${caseRef}/${file}`)).status]).toEqual([file, 200]);
  await waitForAlert('mona.monitor', 'AL-53', referral);
  await waitForAlert('ida.identifier', 'AL-53', referral);
  await until(() => webhookCalls.find((call) => call.includes('AL-07')));
  const alerts = await mainSystem.get('olga.officer', '/api/alerts?state=open,acknowledged,closed');
  expect(alerts.text).toContain('AL-07');
  expect(alerts.body.items.flatMap(({ reasons }) => reasons)).not.toContain(REFERRAL_ALERT_REASON);
  expect(JSON.stringify([webhookCalls, alerts.text])).not.toMatch(new RegExp(`AL-5[2-5]|${referral.split('/').at(-1)}`));

  await mainSystem.advance({ days: 1 });
  await answer(referral, 'different');
  expect(refusalOf(await reconfirm())).toBe('409 not-cleared');
  await mainSystem.advance({ days: 1 });
  await answer(referral, 'different', 'ivan.identifier');
  expect((await caseOf(mainSystem, caseRef)).body).toMatchObject({
    state: 'suspended',
    halts: [],
    revision,
    turn: { about: 'reconfirmation' },
  });
  expect((await reconfirm()).body).toMatchObject({ state: 'approved' });
});

test('R-2: a forced return that states a refusal is held, and barred once it is linked', async () => {
  const identity = uniqueIdentity();
  await moveTo('2027-03-24T10:00:00Z');
  const referral = await refer(identity);
  await moveTo('2027-04-01T09:00:00Z');
  await decide(referral, 'initial', 'positive');

  await moveTo('2027-04-12T09:00:00Z');
  const caseRef = await registerCase(mainSystem, returnOf(identity, FORCED));
  await waitForAlert('ida.identifier', 'AL-53', referral);
  const held = await reviewedWith(caseRef, 'identificationStatus', 'refused');
  expect([held.halts, openOf(held).filter((code) => ['SG-16', 'SG-18'].includes(code))]).toEqual([['referral'], []]);

  await moveTo('2027-04-13T09:00:00Z');
  await answer(referral, 'same');
  const barred = await reviewedWith(caseRef, 'identificationStatus', 'reasonable-grounds');
  expect([barred.halts, openOf(barred)]).toEqual([[], expect.arrayContaining(['SG-16', 'SG-18'])]);
  const correction = { facts: { identificationStatus: 'refused' } };
  expect(refusalOf(await mainSystem.send('olga.officer', 'patch', `/api/returns/${caseRef}`, correction, barred.revision))).toBe(
    '409 kept-by-referral',
  );
});

test('R-7: SG-40 is satisfied once a lodged claim can continue abroad', async () => {
  const identity = uniqueIdentity();
  await moveTo('2027-09-01T09:00:00Z');
  const referral = await refer(identity);
  const caseRef = await registerCase(mainSystem, returnOf(identity, {}, ['EV-27']));
  await answer(referral, 'same');
  await post('ida.identifier', `${referral}/invitations`, { userId: mainSystem.userIdOf('rita.representative'), role: 'representative' });
  const byLawyer = (path, body) => post('rita.representative', `${referral}/${path}`, body);
  const { recordId } = await byLawyer('claims', { route: 'state-fund', country: 'GB', currency: 'GBP', limitationDate: '2027-09-30' });
  await byLawyer('legal-advice', { advisedOn: '2027-09-01', language: 'vi', topics: ['remedies'] });
  await byLawyer(`claims/${recordId}/state`, { state: 'lodged', amount: 1_200_000 });
  expect(openOf(await reviewedWith(caseRef, 'remedyStatus', 'claim-pending'))).toContain('SG-40');

  await moveTo('2027-09-10T09:00:00Z');
  await byLawyer(`claims/${recordId}/abroad`, { representative: true, powerOfAttorney: true, safeContact: true, paymentRoute: true });
  expect(openOf(await reviewedWith(caseRef, 'remedyStatus', 'continues-from-abroad'))).not.toContain('SG-40');
});

test('R-3: SG-16 ends with the review window, and SG-18 stays open because no reflection period was given', async () => {
  const identity = uniqueIdentity();
  await moveTo('2028-01-27T09:00:00Z');
  const referral = await refer(identity);
  const { recordId } = await decide(referral, 'initial', 'negative');
  await moveTo('2028-01-31T09:00:00Z');
  await post('ida.identifier', `${referral}/notifications`, { recordId, notifiedOn: '2028-01-31' });
  const caseRef = await registerCase(mainSystem, returnOf(identity, FORCED));
  await answer(referral, 'same');

  await moveTo('2028-02-23T09:00:00Z');
  await waitForAlert('ida.identifier', 'AL-54', referral);
  await moveTo('2028-03-01T23:00:00Z');
  expect(openOf(await reviewedWith(caseRef, 'identificationChallenge', 'review-pending'))).toEqual(
    expect.arrayContaining(['SG-16', 'SG-18']),
  );
  await moveTo('2028-03-02T00:00:01Z');
  const open = openOf(await reviewedWith(caseRef, 'identificationChallenge', 'none'));
  expect([open.includes('SG-16'), open.includes('SG-18')]).toEqual([false, true]);
});
