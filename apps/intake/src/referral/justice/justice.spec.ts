import { AttentionRaised, dayOf } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { intake, linked, matchesOf, returnOf, setUpLinks } from '../../../test/link-setup.js';
import { activeAlerts, attempt, bodyOf, decide, invite, passTo, record, refer, refusalOf, WHY } from '../../../test/referral-setup.js';
import { ErasureWorker } from '../../privacy/erasure/erasure.worker.js';

setUpLinks();

const CLAIM = { route: 'state-fund', country: 'GB', currency: 'GBP', limitationDate: 'unknown' };
const ARRANGED = { representative: true, powerOfAttorney: true, safeContact: true, paymentRoute: true };

const today = () => dayOf(intake.clock.now());
const byLawyer = (id, path, body) => record(intake, 'rita.representative', id, path, body);
const justiceOf = async (id, user = 'rita.representative') => bodyOf(await intake.get(user, `/api/referrals/${id}/justice`));

async function represented() {
  const id = await refer(intake);
  await invite(intake, id, 'rita.representative');
  return id;
}

test('an award cannot precede its claim, nor a payment its award', async () => {
  const id = await represented();
  const { recordId } = await byLawyer(id, 'claims', CLAIM);
  const errorsOf = async (path, body) => (await attempt(intake, 'rita.representative', id, `claims/${recordId}/${path}`, body)).body.errors;
  await byLawyer(id, `claims/${recordId}/state`, { state: 'lodged', on: '2026-03-01' });
  const award = { state: 'awarded', amount: 900 };
  expect(await errorsOf('state', { ...award, on: '2026-02-28' })).toMatchObject([{ pointer: '#/on', rule: 'too-early' }]);
  await byLawyer(id, `claims/${recordId}/state`, { ...award, on: '2026-05-01' });
  expect(await errorsOf('payments', { amount: 900, paidOn: '2026-04-30' })).toMatchObject([{ pointer: '#/paidOn', rule: 'too-early' }]);
  expect(await errorsOf('payments', { amount: 900, paidOn: '2026-05-01' })).toBeUndefined();
});

test('the lawyer reads everything, an identifier reads no offence or claim, and other roles read nothing', async () => {
  const id = await represented();
  await invite(intake, id, 'konrad.counsellor');
  await byLawyer(id, 'legal-aid', { status: 'granted' });
  const { recordId } = await byLawyer(id, 'offences', {
    category: 'drugs',
    compelled: true,
    status: 'charged',
    description: 'Cannabis farm',
  });
  await byLawyer(id, `offences/${recordId}/reviews`, { by: 'prosecutor', reviewedOn: today(), reasons: WHY });
  await byLawyer(id, `offences/${recordId}/status`, { status: 'dropped' });
  await byLawyer(id, 'claims', { ...CLAIM, amountClaimed: 7654321 });

  expect(await justiceOf(id)).toMatchObject({
    offences: [{ status: 'dropped', description: 'Cannabis farm', review: { by: 'prosecutor', reasons: WHY } }],
    claims: [{ state: 'considered', limitationDate: null, amountClaimed: 7654321 }],
    limitHints: expect.arrayContaining([{ route: 'state-fund', limit: '2y', formerLimit: null, unverified: false }]),
  });
  expect(await justiceOf(id, 'ida.identifier')).toMatchObject({
    legalAid: { status: 'granted' },
    offences: null,
    claims: null,
    openClaims: 1,
  });
  for (const user of ['ida.identifier', 'konrad.counsellor', 'mona.monitor'])
    expect(JSON.stringify(bodyOf(await intake.get(user, `/api/referrals/${id}`)))).not.toMatch(/drugs|Cannabis|7654321/);
  const statusFor = async (user) => (await intake.get(user, `/api/referrals/${id}/justice`)).status;
  expect([await statusFor('konrad.counsellor'), await statusFor('olga.officer'), await statusFor('gabor.guardian')]).toEqual([
    403, 403, 404,
  ]);
  expect((await intake.outside.query(`SELECT FROM referral_record r WHERE r::text LIKE '%Cannabis%'`)).rowCount).toBe(0);
});

test('invalid input is rejected with an error for each field', async () => {
  const id = await represented();
  const advice = { advisedOn: today(), language: 'vi', topics: ['return'] };
  for (const [path, body, ...fields] of [
    ['claims', { ...CLAIM, currency: 'pounds' }, 'currency'],
    ['claims', { ...CLAIM, limitationDate: '2027-02-30' }, 'limitationDate'],
    ['claims', { ...CLAIM, limitationDate: undefined }, 'limitationDate'],
    ['claims', { ...CLAIM, amountClaimed: 12.5 }, 'amountClaimed'],
    ['legal-advice', { ...advice, advisedOn: '2099-01-01' }, 'advisedOn'],
    ['legal-advice', { ...advice, remedyFinding: 'waived' }, 'topics'],
    ['proceedings', { stage: 'concluded', presenceNeeded: true }, 'presenceNeeded'],
    ['proceedings', { stage: 'trial', confirmedBy: 'court' }, 'confirmedOn', 'presenceNeeded'],
  ]) {
    const { errors } = (await attempt(intake, 'rita.representative', id, path, body)).body;
    expect([...new Set(errors.map(({ pointer }) => pointer.slice('#/'.length)))]).toEqual(fields);
  }
});

test('a claim enforces its state transitions, becomes paid through payments, and reopens if a payment is retracted', async () => {
  const id = await represented();
  await invite(intake, id, 'gabor.guardian');
  const claim = `claims/${(await byLawyer(id, 'claims', CLAIM)).recordId}`;
  const send = async (path, body, user = 'rita.representative') => refusalOf(await attempt(intake, user, id, `${claim}/${path}`, body));
  const pay = (amount) => ({ amount, paidOn: today() });
  expect(await send('state', { state: 'awarded', amount: 900 })).toBe('409 claim-state');
  expect(await send('payments', pay(1))).toBe('409 claim-state');
  expect(await send('state', { state: 'waived' })).toBe('422 invalid-fields');
  expect(await send('state', { state: 'waived', reasons: WHY }, 'gabor.guardian')).toBe('403 forbidden');
  for (const state of ['lodged', 'dismissed', 'appealed']) await byLawyer(id, `${claim}/state`, { state });
  expect(await send('state', { state: 'awarded' })).toBe('422 invalid-fields');
  await byLawyer(id, `${claim}/state`, { state: 'awarded', amount: 900 });
  await byLawyer(id, `${claim}/payments`, pay(400));
  expect(await send('payments', pay(501))).toBe('422 invalid-fields');
  const { recordId } = await byLawyer(id, `${claim}/payments`, pay(500));
  expect(await justiceOf(id)).toMatchObject({ openClaims: 0, claims: [{ state: 'paid', outstanding: 0, nextStates: [] }] });
  await byLawyer(id, 'retractions', { recordId, reasons: WHY });
  expect(await justiceOf(id)).toMatchObject({ openClaims: 1, claims: [{ state: 'awarded', outstanding: 500 }] });
});

test('amounts that a browser may have stored in whole units are flagged until they are checked', async () => {
  const id = await represented();
  const awarded = async (currency) => {
    const { recordId: claimId } = await byLawyer(id, 'claims', { ...CLAIM, currency, amountClaimed: 9000 });
    await byLawyer(id, `claims/${claimId}/state`, { state: 'lodged' });
    await byLawyer(id, `claims/${claimId}/state`, { state: 'awarded', amount: 5000 });
    await byLawyer(id, `claims/${claimId}/payments`, { amount: 5000, paidOn: today() });
    return claimId;
  };
  const [forint, lek] = [await awarded('HUF'), await awarded('ALL'), await awarded('EUR')];
  // Release 0.3.0 stored the same facts without the decimals.
  await intake.outside.query(`UPDATE referral_record SET facts = facts - 'decimals' WHERE referral_id = $1`, [id]);
  await awarded('HUF');
  const { claims } = await justiceOf(id);
  const flagged = ['claimed', 'awarded', 'paid'];
  expect(claims.map(({ uncheckedAmounts }) => uncheckedAmounts.map(({ what }) => what))).toEqual([flagged, flagged, [], []]);

  const wholeUnitIds = claims[0].uncheckedAmounts.slice(0, 2).map(({ recordId }) => recordId);
  const check = async (claimId, body) => refusalOf(await attempt(intake, 'rita.representative', id, `claims/${claimId}/check`, body));
  expect(await check(lek, { wholeUnitIds })).toBe('422 invalid-fields');
  await byLawyer(id, `claims/${forint}/check`, { wholeUnitIds });
  await byLawyer(id, `claims/${lek}/check`, {});
  expect((await justiceOf(id)).claims.slice(0, 2)).toMatchObject([
    { uncheckedAmounts: [], amountClaimed: 900_000, amountAwarded: 500_000, outstanding: 495_000, state: 'awarded' },
    { uncheckedAmounts: [], amountClaimed: 9000, amountAwarded: 5000, state: 'paid' },
  ]);
  expect(await check(lek, {})).toBe('409 claim-state');
});

test('an expired limitation date does not close the claim, and a new date reschedules the alert', async () => {
  const id = await represented();
  const limitationAlerts = async () => (await activeAlerts(intake, id)).filter((key) => key.startsWith('AL-55'));
  const { recordId } = await byLawyer(id, 'claims', { ...CLAIM, limitationDate: '2026-01-31' });
  expect([(await justiceOf(id)).claims[0].state, await limitationAlerts()]).toEqual([
    'considered',
    [expect.stringContaining('2026-01-24')],
  ]);
  await byLawyer(id, `claims/${recordId}/details`, { limitationDate: '2099-01-31' });
  expect(await limitationAlerts()).toEqual([]);
});

test('a claim raises deadline alerts, is lodged, continues abroad and outlives the return', async () => {
  await passTo(intake, '2027-06-01T09:00:00Z');
  const { id, caseRef } = await linked();
  await decide(intake, id, 'initial', 'positive');
  const remedyStatus = async () => (await returnOf(caseRef)).facts.remedyStatus;
  const claim = `claims/${(await byLawyer(id, 'claims', { ...CLAIM, limitationDate: '2027-09-30' })).recordId}`;
  expect(await remedyStatus()).toBe('undecided');

  for (const day of ['07-01', '07-02', '08-30', '08-31', '09-01']) await passTo(intake, `2027-${day}T09:00:00Z`);
  await decide(intake, id, 'final', 'positive');
  await byLawyer(id, 'legal-advice', { advisedOn: '2027-09-01', language: 'vi', topics: ['remedies'] });
  await byLawyer(id, `${claim}/state`, { state: 'lodged', amount: 1_200_000 });
  await byLawyer(id, `${claim}/abroad`, { ...ARRANGED, paymentRoute: false });
  expect(await remedyStatus()).toBe('claim-pending');
  await passTo(intake, '2027-09-10T09:00:00Z');
  await byLawyer(id, `${claim}/abroad`, ARRANGED);
  expect(await remedyStatus()).toBe('continues-from-abroad');
  await passTo(intake, '2027-09-23T09:00:00Z');

  await passTo(intake, '2027-10-05T09:00:00Z');
  const outside = { by: 'police', knownThrough: 'representative', account: WHY };
  bodyOf(await intake.post('oskar.officer', `/api/returns/${caseRef}/departure-outside`, outside));
  const { revision } = await returnOf(caseRef);
  bodyOf(await intake.post('salma.senior', `/api/returns/${caseRef}/closing`, { reason: 'transferred', explanation: WHY }, { revision }));
  const dpo = { sub: 'south.dpo', organisation: 'authority-south', roles: ['dpo'] };
  bodyOf(await intake.post(dpo, `/api/returns/${caseRef}/erasure`, { reasons: WHY, despite: ['claim'] }));
  await intake.app.get(ErasureWorker).runDue();
  expect([await matchesOf(id), (await intake.outside.query('SELECT FROM referral_fill')).rowCount]).toEqual([[], 0]);

  await passTo(intake, '2028-02-01T09:00:00Z');
  await byLawyer(id, `${claim}/state`, { state: 'awarded', amount: 900_000 });
  await passTo(intake, '2028-03-01T09:00:00Z');
  await byLawyer(id, `${claim}/payments`, { amount: 400_000, paidOn: '2028-03-01' });
  const amounts = { amountClaimed: 1_200_000, amountAwarded: 900_000, amountPaid: 400_000, outstanding: 500_000 };
  expect((await justiceOf(id)).claims).toMatchObject([{ state: 'awarded', continuesAbroad: true, ...amounts }]);
  const closing = await attempt(intake, 'ida.identifier', id, 'closing', { reasons: WHY });
  expect([closing.status, JSON.stringify(closing.body)]).toEqual([409, expect.stringContaining('claim-open')]);

  await until(async () => ((await intake.outside.query('SELECT FROM outbox')).rowCount === 0 ? true : undefined));
  const alerts = intake.notification.neighbour.of(AttentionRaised, id).filter(({ code }) => code === 'AL-55');
  expect(alerts.map(({ at }) => at.slice(0, 10))).toEqual(['2027-07-02', '2027-08-31']);
});
