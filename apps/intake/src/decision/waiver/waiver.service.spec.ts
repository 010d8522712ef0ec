import { accountPseudonym, AttentionRaised } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { randomUUID } from 'node:crypto';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { act, addPerson, addReview, actAs, dayFromNow, OLGA, revise } from '../../../test/case-file.js';
import type { CaseFile, Given } from '../../../test/case-file.js';
import { safeguards } from '../../../test/snapshots.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const SECOND = { reasons: 'I read the request and the file for myself and agree.' };

async function counselled(file: CaseFile, days: readonly number[] = [10, 3], basis = 'issued', persons?: string[]): Promise<string[]> {
  const actId = await act(intake.acts, file.returnId, 'add-evidence');
  const ids = days.map(() => randomUUID());
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, valid_until, act_id, persons)
     SELECT $1, e.id, 1, 'EV-13', 'favourable', $4, 'counsellor', e.valid_from, guard_now()::date + 50, $2, $6::uuid[] FROM unnest($3::uuid[], $5::date[]) e (id, valid_from)`,
    [file.returnId, actId, ids, basis, days.map((day) => dayFromNow(-day)), persons ?? null],
  );
  return ids;
}
const request = async (file: CaseFile, differences: object = {}) => ({
  safeguard: 'SG-04',
  reasons: 'The debt was paid off by a fund; the person asks for it in writing.',
  requestDocument: 'letter 12',
  representativeHeard: 'By phone on Monday, note on file.',
  counselling: await counselled(file),
  ...differences,
});
const withDebt: Given = { safeguards: safeguards({ open: ['SG-04'] }) };

test('two different senior officers waive an L1 safeguard, the monitor is alerted at once, and the approval then needs two signatures', async () => {
  const file = await intake.given(withDebt);
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).status).toBe(409);
  const lawyer = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|rita.representative`, role: 'representative' };
  expect((await intake.act('olga.officer', file, 'access', lawyer, {})).status).toBe(201);
  expect((await intake.get('rita.representative', `/api/returns/${file.caseRef}`)).status).toBe(200);
  const body = await request(file);
  expect((await intake.act('olga.officer', file, 'lift', body)).status).toBe(403);
  const first = await intake.act('sara.senior', file, 'lift', body);
  expect(first.body).toMatchObject({ lifted: false, state: 'blocked' });
  expect(await intake.alert('AL-13', file)).toMatchObject({
    reasons: ['SG-04'],
    audience: [{ role: 'monitor' }, { role: 'representative', account: accountPseudonym(lawyer) }],
  });
  expect((await intake.act('selim.senior', file, 'lift', body)).body).toMatchObject({ type: '/problems/lift-pending' });
  const same = await intake.act('sara.senior', file, 'lift/second', { safeguard: 'SG-04', ...SECOND });
  expect([same.status, same.body.type]).toEqual([403, '/problems/separation-of-duties']);
  const second = await intake.act('selim.senior', file, 'lift/second', { safeguard: 'SG-04', ...SECOND });
  expect(second.body).toMatchObject({ lifted: true, state: 'ready-for-decision' });
  expect((await intake.act('sonja.senior', file, 'lift/second', { safeguard: 'SG-04', ...SECOND })).body).toMatchObject({
    type: '/problems/already-lifted',
  });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
  expect((await intake.act('sonja.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
});

test.each([
  ['recruited there', { standing: 'adverse' }],
  ['nobody knows the region', { standing: 'unanswered', notedAgainst: '1'.repeat(16) }],
] as const)('a waiver of an unanswered regional question does not cover a later adverse finding by an analyst: %s', async (_, against) => {
  const region = (found: 'unanswered' | 'adverse'): Given => ({
    safeguards: safeguards({ open: [{ code: 'SG-09', ...(found === 'adverse' ? against : { standing: found }) }] }),
  });
  // This first adverse finding is addressed before the waiver is signed. The finding under test comes later.
  const file = await intake.given(region('adverse'));
  await addReview(intake.projections, file, { ...region('unanswered'), version: 2 });
  const body = await request(file, { safeguard: 'SG-09' });
  await intake.act('sara.senior', file, 'lift', body);
  const second = { safeguard: 'SG-09', ...SECOND };
  expect((await intake.act('selim.senior', file, 'lift/second', second)).body).toMatchObject({ state: 'ready-for-decision' });
  const blockingCodes = async () =>
    (await intake.outside.query('SELECT clearance($1, guard_now()) AS codes', [file.returnId])).rows[0].codes;
  await addReview(intake.projections, file, { ...region('unanswered'), version: 3 });
  expect(await blockingCodes()).toEqual([]);

  await addReview(intake.projections, file, { ...region('adverse'), version: 4 });
  expect(await blockingCodes()).toContain('G-04');
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body).toMatchObject({
    state: 'blocked',
    openSafeguards: [{ code: 'SG-09', lift: 'overtaken' }],
  });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).status).toBe(409);
  expect((await intake.act('sonja.senior', file, 'lift', body)).body.refusals).toEqual(['finding-since']);
  expect((await intake.act('sonja.senior', file, 'lift/second', second)).body.refusals).toEqual(['finding-since']);
});

test('rejects a waiver if an adverse note arrived during drafting, and a second signature if a new proposal arrived', async () => {
  const noted = (mark: string) => ({
    safeguards: safeguards({ open: [{ code: 'SG-09', notedAgainst: mark.repeat(16) }] }),
    digest: mark.repeat(64),
  });
  const file = await intake.given(noted('1'));
  const body = await request(file, { safeguard: 'SG-09', ...(await intake.read('sara.senior', file)) });
  await addReview(intake.projections, file, { ...noted('2'), version: 2 });
  expect((await intake.act('sara.senior', file, 'lift', body)).status).toBe(412);
  const again = { ...body, ...(await intake.read('sara.senior', file)) };
  // Neither a repeated review outcome nor the officer's own action counts as an unread change.
  await addReview(intake.projections, file, { ...noted('2'), version: 3 });
  const { actId } = (await intake.act('sara.senior', file, 'lift', again)).body;
  const second = { safeguard: 'SG-09', ...SECOND, ...(await intake.read('selim.senior', file)) };
  await intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-case', explanation: SECOND.reasons }, {});
  expect((await intake.read('sara.senior', file)).readMarks).toEqual(again.readMarks);
  const another = { ...body, ...(await intake.read('sonja.senior', file)) };
  expect((await intake.act('sonja.senior', file, 'lift', another)).status).toBe(200);
  expect((await intake.act('selim.senior', file, 'lift/second', second)).status).toBe(412);
});

test('a waiver signed with one adverse note known does not cover the next note', async () => {
  const noted = (mark: string): Given => ({ safeguards: safeguards({ open: [{ code: 'SG-09', notedAgainst: mark.repeat(16) }] }) });
  const file = await intake.given(noted('1'));
  await intake.act('sara.senior', file, 'lift', await request(file, { safeguard: 'SG-09' }));
  await intake.act('selim.senior', file, 'lift/second', { safeguard: 'SG-09', ...SECOND });
  const blockingCodes = async () =>
    (await intake.outside.query('SELECT clearance($1, guard_now()) AS codes', [file.returnId])).rows[0].codes;
  await addReview(intake.projections, file, { ...noted('1'), version: 2 });
  expect(await blockingCodes()).toEqual([]);
  await addReview(intake.projections, file, { ...noted('2'), version: 3 });
  expect(await blockingCodes()).toContain('G-04');
});

test('alerts the monitor again (AL-13) when a retracted waiver is proposed again', async () => {
  const file = await intake.given(withDebt);
  const body = await request(file);
  const { actId } = (await intake.act('sara.senior', file, 'lift', body)).body;
  await intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-case', explanation: SECOND.reasons }, {});
  await intake.act('selim.senior', file, 'lift', body);
  const raisedAlerts = () => intake.notification.neighbour.of(AttentionRaised, file.caseRef).filter(({ code }) => code === 'AL-13');
  await until(() => raisedAlerts().length === 2);
  expect(new Set(raisedAlerts().map(({ dedupeKey }) => dedupeKey)).size).toBe(2);
});

test('any revision or a retracted signature invalidates a waiver', async () => {
  const file = await intake.given(withDebt);
  await intake.act('sara.senior', file, 'lift', await request(file));
  const second = await intake.act('selim.senior', file, 'lift/second', { safeguard: 'SG-04', ...SECOND });
  expect(second.body).toMatchObject({ state: 'ready-for-decision' });
  const retraction = { actId: second.body.actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
  expect((await intake.act('sonja.senior', file, 'retraction', retraction, {})).body).toMatchObject({ state: 'blocked' });
  await revise(intake.acts, file.returnId, 2);
  await intake.outside.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
  const again = await intake.act('selim.senior', file, 'lift/second', { safeguard: 'SG-04', ...SECOND }, { revision: 2 });
  expect(again.body).toMatchObject({ type: '/problems/no-lift-proposed' });
});

test.each([
  ['an enforced return', { ...withDebt, ownWish: false }, {}, ['not-own-wish']],
  ['SG-23 not satisfied', { safeguards: safeguards({ open: ['SG-04', 'SG-23'] }) }, {}, ['SG-23']],
  ['a safeguard that is not open', { safeguards: safeguards({ open: ['SG-04'] }) }, { safeguard: 'SG-36' }, ['not-open']],
  [
    'one that an overlay made a bar',
    { safeguards: safeguards({ open: [{ code: 'SG-04', effect: 'absolute-bar' }] }) },
    {},
    ['effect-strengthened'],
  ],
] as const)('rejects a waiver for %s', async (_, given, differences, refusals) => {
  const file = await intake.given(given);
  const { status, body } = await intake.act('sara.senior', file, 'lift', await request(file, differences));
  expect([status, body.type, body.refusals]).toEqual([409, '/problems/lift-refused', [...refusals]]);
  expect(await intake.count('lift', file)).toBe(0);
});

test('a waiver requires two counselling records on this case, from different days and not merely stated', async () => {
  const file = await intake.given(withDebt);
  const other = await intake.given(withDebt);
  const refusals = async (counselling: string[]) =>
    (await intake.act('sara.senior', file, 'lift', await request(file, { counselling }))).body.refusals;
  expect(await refusals([randomUUID(), randomUUID()])).toEqual(['counselling-not-on-file', 'counselling-not-second']);
  expect(await refusals(await counselled(other))).toEqual(['counselling-not-on-file', 'counselling-not-second']);
  expect(await refusals(await counselled(file, [4, 4]))).toEqual(['counselling-not-second']);
  expect(await refusals(await counselled(file, [9, 2], 'stated'))).toEqual(['counselling-not-on-file', 'counselling-not-second']);
});

test('requires that the principal was counselled twice, not an accompanying person', async () => {
  const file = await intake.given(withDebt);
  const [principal, companion] = [await addPerson(intake.acts, file), await addPerson(intake.acts, file)];
  const persons = JSON.stringify([
    { personRef: principal, role: 'principal' },
    { personRef: companion, role: 'accompanying' },
  ]);
  await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [file.returnId, persons]);
  const counselling = [...(await counselled(file, [10], 'issued', [principal])), ...(await counselled(file, [3], 'issued', [companion]))];
  const { body } = await intake.act('sara.senior', file, 'lift', await request(file, { counselling }));
  expect(body.refusals).toContain('counselling-not-second');
});

test('counselling about a different destination country does not count for a waiver', async () => {
  const file = await intake.given(withDebt);
  const body = await request(file);
  await revise(intake.acts, file.returnId, 2, { country: 'GH' });
  await intake.outside.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
  await addReview(intake.projections, file, { ...withDebt, version: 2, revision: 2 });
  expect((await intake.act('sara.senior', file, 'lift', body, { revision: 2 })).body.refusals).toContain('counselling-not-on-file');
});

test('requires two new counselling sessions after a counsellor has found pressure', async () => {
  const file = await intake.given(withDebt);
  const [before, found, ...after] = await counselled(file, [10, 8, 5, 3]);
  await intake.outside.query(`UPDATE evidence SET outcome = 'adverse' WHERE evidence_id = $1`, [found]);
  const lift = async (counselling: unknown[]) => (await intake.act('sara.senior', file, 'lift', await request(file, { counselling }))).body;
  expect((await lift([before, after[0]])).refusals).toContain('counselling-not-on-file');
  expect(await lift(after)).toMatchObject({ lifted: false });
});

test('rejects a waiver of a legal bar, a senior-review safeguard or a non-waivable safeguard as invalid input', async () => {
  const file = await intake.given({ safeguards: safeguards({ open: [{ code: 'SG-01', effect: 'absolute-bar' }, 'SG-03'] }) });
  for (const safeguard of ['SG-01', 'SG-03', 'SG-44', 'SG-99']) {
    expect((await intake.act('sara.senior', file, 'lift', await request(file, { safeguard }))).status).toBe(422);
  }
});
