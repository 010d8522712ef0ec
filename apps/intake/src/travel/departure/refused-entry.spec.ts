import { randomInt } from 'node:crypto';
import { Portions } from '@safeguard/platform';
import { until, testNow } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { act, addEvidence, addPerson, actAs, insertApproval, OLGA, OMAR, revise } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(async () => {
  await actAs(intake.acts, OLGA);
  await intake.clock.moveTo(testNow());
});

const REASONS = { reasons: 'We looked at the whole file again and it holds.' };
const LEFT = { by: 'police', knownThrough: 'partner', account: 'Put on a plane in the night.' };
const codes = (body: { obstacles?: { code: string }[] }): string[] => (body.obstacles ?? []).map(({ code }) => code);
const view = async ({ caseRef }: CaseFile) => (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body;
const reconfirm = async (file: CaseFile, revision = 1) =>
  (await intake.act('sara.senior', file, 'reconfirmation', REASONS, { revision })).body;
const sqlGuardCodes = async ({ returnId }: CaseFile): Promise<string[]> =>
  (await intake.outside.query('SELECT clearance($1, guard_now())', [returnId])).rows[0].clearance as string[];

async function approved(token?: number): Promise<CaseFile> {
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
  return file;
}

async function refusedEntry(file: CaseFile, meanwhile: () => Promise<unknown> = () => Promise.resolve()): Promise<CaseFile> {
  await intake.clock.advance({ minutes: 1 });
  expect((await intake.act('olga.officer', file, 'departure-outside', LEFT, {})).body).toMatchObject({ state: 'departed-outside' });
  await meanwhile();
  await intake.clock.advance({ minutes: 1 });
  const { body } = await intake.act('olga.officer', file, 'entry-refused', { reasons: 'They say she is not their national.' }, {});
  expect(body).toMatchObject({ state: 'suspended' });
  await intake.clock.advance({ minutes: 1 });
  return file;
}

async function reviewLinkedCases(file: CaseFile): Promise<void> {
  const files = ((await view(file)).relatedFiles as Record<string, string>[]).map(({ fileRef, outcome, questions }) => ({
    fileRef,
    outcome,
    questions,
  }));
  await intake.act('selim.senior', file, 'earlier-files/review', { files, ...REASONS });
}

/** Adds a revision with that destination country, timestamped by the guards' clock. */
async function moved({ returnId }: CaseFile, revision: number, country: string): Promise<void> {
  await revise(intake.acts, returnId, revision, { country });
  await intake.outside.query('UPDATE return_revision SET recorded_at = guard_now() WHERE return_id = $1 AND revision = $2', [
    returnId,
    revision,
  ]);
  await intake.acts.query('UPDATE planned_return SET revision = $2 WHERE return_id = $1', [returnId, revision]);
}

test('a document check disproved by a refusal of entry cannot be reused, and the officer sees what is required', async () => {
  const file = await refusedEntry(await approved());
  expect(codes(await reconfirm(file))).toEqual(['admission-anew']);
  expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toContain('admission-anew');
  expect(codes((await intake.act('olga.officer', file, 'departure', {})).body)).toContain('admission-anew');
  expect((await view(file)).turn).toMatchObject({ about: 'admission-anew', whose: 'officer', codes: ['EV-28'] });

  const { rows } = await intake.outside.query('SELECT approval_id FROM approval WHERE return_id = $1', [file.returnId]);
  await actAs(intake.acts, OMAR);
  const byHand = { kind: 'reconfirmed', continues: rows[0].approval_id as string, confirmedBy: OMAR };
  await expect(insertApproval(intake.acts, file, await act(intake.acts, file.returnId, 'reconfirm'), byHand)).rejects.toThrow(
    /not cleared: .*admission-anew/,
  );
  await actAs(intake.acts, OLGA);
  expect(await reconfirm(file, await addEvidence(intake, file, 'EV-28'))).toMatchObject({ state: 'approved' });
});

test.each([
  ['hearsay', { basis: 'stated' }],
  ['the old evidence record filed again', { daysOld: 7 }],
  ['a post-dated evidence record', { daysOld: -2 }],
])('%s does not count as a new check', async (_, evidenceOptions) => {
  const file = await refusedEntry(await approved());
  expect(codes(await reconfirm(file, await addEvidence(intake, file, 'EV-28', evidenceOptions)))).toEqual(['admission-anew']);
});

test('a document check does not count if it predates the refusal of entry, expires before the journey or was retracted', async () => {
  const file = await approved();
  await addEvidence(intake, file, 'EV-28');
  await refusedEntry(file);
  expect(await sqlGuardCodes(file)).toContain('admission-anew');

  const OF_REVISION = 'return_id = $1 AND revision = $2';
  const short = await addEvidence(intake, file, 'EV-28');
  await intake.outside.query(`UPDATE evidence SET valid_until = valid_from + 2 WHERE ${OF_REVISION}`, [file.returnId, short]);
  expect(await sqlGuardCodes(file)).toContain('admission-anew');

  const good = await addEvidence(intake, file, 'EV-28');
  expect(await sqlGuardCodes(file)).toEqual([]);
  await intake.outside.query(
    `INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id) SELECT return_id, evidence_id, revision, $3 FROM evidence WHERE ${OF_REVISION}`,
    [file.returnId, good, await act(intake.acts, file.returnId, 'retract-evidence')],
  );
  expect(await sqlGuardCodes(file)).toContain('admission-anew');
});

test('a check of the mother does not cover her child', async () => {
  const file = await intake.given();
  const [mother, child] = [await addPerson(intake.acts, file), await addPerson(intake.acts, file)];
  await intake.act('sara.senior', file, 'decision', APPROVE);
  await refusedEntry(file);
  expect(codes(await reconfirm(file, await addEvidence(intake, file, 'EV-28', { persons: [mother] })))).toEqual(['admission-anew']);
  expect(await reconfirm(file, await addEvidence(intake, file, 'EV-28', { persons: [child] }))).toMatchObject({ state: 'approved' });
});

test('a refusal of entry does not apply to another country, and a check for that country does not clear the refusal', async () => {
  const file = await refusedEntry(await approved());
  await moved(file, 2, 'GH');
  expect(await sqlGuardCodes(file)).not.toContain('admission-anew');
  const revision = await addEvidence(intake, file, 'EV-28');
  await moved(file, revision + 1, 'NG');
  expect(await sqlGuardCodes(file)).toContain('admission-anew');
});

test('a refused entry also applies to a destination that was corrected in transit', async () => {
  const file = await approved();
  await refusedEntry(file, () => moved(file, 2, 'GH'));
  expect(await sqlGuardCodes(file)).toContain('admission-anew');
});

test.each(['turned-back', 'departure-aborted'])('a refusal that was entered as %s can be corrected once', async (path) => {
  const file = await approved();
  const refuse = async () => (await intake.act('olga.officer', file, 'entry-refused', REASONS, {})).body;
  expect(await refuse()).toMatchObject({ type: '/problems/not-travelling' });
  await intake.clock.advance({ minutes: 1 });
  await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
  await intake.clock.advance({ minutes: 1 });
  await intake.act('olga.officer', file, path, REASONS, {});
  expect(await reconfirm(file)).toMatchObject({ state: 'approved' });

  expect(await refuse()).toMatchObject({ state: 'suspended' });
  expect(codes(await reconfirm(file))).toEqual(['admission-anew']);
  expect(await refuse()).toMatchObject({ type: '/problems/not-travelling' });
});

test.each(['suspended', 'approved', 'withdrawn'])(
  'the case offers to record a late refusal exactly when that is accepted: %s',
  async (state) => {
    const file = await approved();
    const offeredAndAccepted = async () => [
      (await view(file)).lateRefusalPossible,
      (await intake.act('olga.officer', file, 'entry-refused', REASONS, {})).status,
    ];
    expect(await offeredAndAccepted()).toEqual([false, 409]);
    await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
    await intake.clock.advance({ minutes: 1 });
    await intake.act('olga.officer', file, 'turned-back', REASONS, {});
    if (state === 'approved') await reconfirm(file);
    if (state === 'withdrawn') await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', ...REASONS });
    expect(await intake.stateOf(file)).toBe(state);
    expect(await offeredAndAccepted()).toEqual([true, 200]);
    expect(await offeredAndAccepted()).toEqual([false, 409]);
  },
);

test('the person’s other cases are held, including an approved one and one registered after the plan was withdrawn', async () => {
  const token = randomInt(2 ** 47);
  const older = await approved(token);
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  await reviewLinkedCases(file);
  await intake.act('sara.senior', file, 'decision', APPROVE);
  expect([await intake.stateOf(older), await intake.stateOf(file)]).toEqual(['approved', 'approved']);
  await refusedEntry(file);
  expect(await view(older)).toMatchObject({ state: 'suspended', turn: { about: 'earlier-file' } });

  for (const each of [older, file]) await intake.act('olga.officer', each, 'withdrawal', { by: 'authority', ...REASONS });
  const next = await intake.given();
  await addPerson(intake.acts, next, token);
  expect(await sqlGuardCodes(next)).toContain('G-08');
});

/** Creates a new case for a person who was refused entry on a withdrawn case, and has a senior officer review the link. */
async function registeredAgain(): Promise<CaseFile & { readonly her: string }> {
  const token = randomInt(2 ** 47);
  await intake.act('olga.officer', await refusedEntry(await approved(token)), 'withdrawal', { by: 'authority', ...REASONS });
  const file = await intake.given();
  const addedPerson = await addPerson(intake.acts, file, token);
  await reviewLinkedCases(file);
  return { ...file, her: addedPerson };
}

test('a review of linked cases does not clear the refusal: the refused person, and only that person, needs a new check', async () => {
  const file = await registeredAgain();
  const companion = await addPerson(intake.acts, file);
  expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toEqual(['admission-anew']);
  await addEvidence(intake, file, 'EV-28', { daysOld: 7 });
  await addEvidence(intake, file, 'EV-28', { persons: [companion] });
  expect(await sqlGuardCodes(file)).toContain('admission-anew');

  const other = await registeredAgain();
  await addPerson(intake.acts, other);
  const revision = await addEvidence(intake, other, 'EV-28', { persons: [other.her] });
  expect((await intake.act('sara.senior', other, 'decision', APPROVE, { revision })).body).toMatchObject({ state: 'approved' });
});

/** Creates a new case that is submitted now, with a check dated today. */
async function submittedWithCheck(daysLater: number): Promise<CaseFile> {
  const file = await registeredAgain();
  await intake.clock.advance({ days: daysLater });
  await intake.outside.query('UPDATE return_revision SET recorded_at = guard_now() WHERE return_id = $1', [file.returnId]);
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
     VALUES ($1, gen_random_uuid(), 1, 'EV-28', 'favourable', 'issued', 'assessor', (guard_now() AT TIME ZONE 'UTC')::date, $2)`,
    [file.returnId, await act(intake.acts, file.returnId, 'add-evidence')],
  );
  return file;
}

test('a check dated the day of the refusal and submitted at registration must be filed again, because it may come from a draft', async () => {
  const file = await submittedWithCheck(0);
  expect(await sqlGuardCodes(file)).toContain('admission-anew');
  await addEvidence(intake, file, 'EV-28');
  expect(await sqlGuardCodes(file)).not.toContain('admission-anew');
  expect(await sqlGuardCodes(await submittedWithCheck(1))).not.toContain('admission-anew');
});

test('a new case to another country needs only the review of linked cases', async () => {
  const file = await registeredAgain();
  await moved(file, 2, 'GH');
  expect(await sqlGuardCodes(file)).not.toContain('admission-anew');
});

/**
 * Returns the token of a person whose refusal of entry was cleared on the same case, which was then withdrawn. That case puts no other case
 * on hold.
 */
async function answeredAndWithdrawn(): Promise<number> {
  const token = randomInt(2 ** 47);
  const file = await refusedEntry(await approved(token));
  const revision = await addEvidence(intake, file, 'EV-28');
  expect(await reconfirm(file, revision)).toMatchObject({ state: 'approved' });
  await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', ...REASONS }, { revision });
  return token;
}

async function erase(file: CaseFile): Promise<void> {
  await intake.act('sara.senior', file, 'closing', { reason: 'registered-in-error', explanation: 'The plan was given up.' });
  await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, {
    reasons: 'She has asked for it in writing.',
    despite: ['other-file'],
  });
  await until(async () => {
    await intake.app.get(ErasureService).eraseDue(new Portions());
    return (await intake.count('erasure', file, `part = 'file' AND key_destroyed_at IS NOT NULL`)) === 1;
  });
}

test('erasing the refused case frees no other case, and a refusal whose country was erased applies to every country', async () => {
  const token = randomInt(2 ** 47);
  const refused = await refusedEntry(await approved(token));
  // So few people were returned to this country that erasure keeps only codes.
  await intake.outside.query(`UPDATE return_revision SET destination_country = 'TG' WHERE return_id = $1`, [refused.returnId]);
  await intake.act('olga.officer', refused, 'withdrawal', { by: 'authority', ...REASONS });
  const [elsewhere, again] = [await intake.given(), await intake.given()];
  await addPerson(intake.acts, elsewhere, token);
  await reviewLinkedCases(elsewhere);
  expect((await intake.act('sara.senior', elsewhere, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
  await addPerson(intake.acts, again, token);
  await moved(again, 2, 'TG');
  expect([await intake.stateOf(elsewhere), await sqlGuardCodes(again)]).toEqual(['approved', expect.arrayContaining(['admission-anew'])]);

  await erase(refused);
  expect([await intake.stateOf(elsewhere), await sqlGuardCodes(again)]).toEqual(['suspended', expect.arrayContaining(['admission-anew'])]);
  await addEvidence(intake, again, 'EV-28');
  expect(await sqlGuardCodes(again)).not.toContain('admission-anew');
});

async function inTheSouth(token: number): Promise<CaseFile> {
  const south = await intake.connectionsOf('authority-south');
  const file = await intake.givenBy(south, 'authority-south');
  await addPerson(south, file, token);
  return file;
}

test('another authority’s case is held for review, but learns neither of the refusal nor of the country', async () => {
  const token = randomInt(2 ** 47);
  await refusedEntry(await approved(token));
  const file = await inTheSouth(token);
  const { body } = await intake.get('oskar.officer', `/api/returns/${file.caseRef}`);
  expect(body.turn).toMatchObject({ about: 'earlier-file' });
  expect(JSON.stringify(body)).not.toContain('admission-anew');
  expect(await sqlGuardCodes(file)).toEqual(expect.arrayContaining(['G-08']));
  expect(await sqlGuardCodes(file)).not.toContain('admission-anew');

  expect(await sqlGuardCodes(await inTheSouth(await answeredAndWithdrawn()))).toEqual([]);
});

test('after the refused case is transferred, the refusal applies to the cases of both authorities', async () => {
  const token = randomInt(2 ** 47);
  const refused = await refusedEntry(await approved(token));
  const [north, south] = [await intake.given(), await inTheSouth(token)];
  await addPerson(intake.acts, north, token);
  const isStored = async () => (await intake.count('planned_return', south, "'admission-anew' = ANY (state_reasons)")) === 1;
  await intake.drain();
  expect(await intake.count('planned_return', south, 'next_change_at <= guard_now()')).toBe(0);
  expect(await isStored()).toBe(false);

  expect((await intake.act('sara.senior', refused, 'hand-over', { to: 'authority-south', ...REASONS })).status).toBe(200);
  for (const file of [north, south]) expect(await sqlGuardCodes(file)).toContain('admission-anew');
  await intake.drain();
  expect(await isStored()).toBe(true);
});

test('a new case without any action shows what it waits for, in the case and in the lists', async () => {
  const token = await answeredAndWithdrawn();
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  const { state, turn } = await view(file);
  expect(turn).toMatchObject({ about: 'admission-anew' });
  expect(state).not.toBe('ready-for-decision');
  await intake.drain();
  expect(await intake.count('planned_return', file, `state = '${state}' AND turn_about = 'admission-anew'`)).toBe(1);
  expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toEqual(['admission-anew']);
});

test('an approval is suspended once its case turns out to concern the refused person', async () => {
  const token = await answeredAndWithdrawn();
  const file = await approved();
  await intake.acts.query(
    'INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT $1, return_id, person_ref, true FROM person WHERE return_id = $2',
    [token, file.returnId],
  );
  expect(await intake.stateOf(file)).toBe('suspended');
});

test('a refusal recorded late does not apply to a destination named after the person came back', async () => {
  const file = await approved();
  for (const [path, body] of [
    ['departure-outside', LEFT],
    ['turned-back', REASONS],
  ] as const) {
    await intake.act('olga.officer', file, path, body, {});
    await intake.clock.advance({ minutes: 1 });
  }
  await moved(file, 2, 'GH');
  await intake.clock.advance({ minutes: 1 });
  expect((await intake.act('olga.officer', file, 'entry-refused', REASONS, {})).status).toBe(200);
  expect(await sqlGuardCodes(file)).not.toContain('admission-anew');
  await moved(file, 3, 'NG');
  expect(await sqlGuardCodes(file)).toContain('admission-anew');
});

test.each([
  ['a companion who was added on the way was refused', 'on the way', 'accompanying', true],
  ['a companion who joined afterwards was not', 'afterwards', 'accompanying', false],
  ['a principal who was named afterwards may be the same woman', 'afterwards', 'principal', true],
])('on the person’s own case: %s', async (_, when, role, isAsked) => {
  const token = randomInt(2 ** 47);
  const refused = await approved();
  const joins = async () => {
    if (role === 'principal')
      await intake.outside.query('UPDATE person SET left_at = guard_now() WHERE return_id = $1', [refused.returnId]);
    await intake.outside.query(
      `WITH n AS (INSERT INTO person (person_ref, return_id, role, added_at) VALUES (gen_random_uuid(), $1, $2, guard_now()) RETURNING person_ref)
       INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT $3, $1, person_ref, true FROM n`,
      [refused.returnId, role, token],
    );
  };
  await refusedEntry(refused, when === 'on the way' ? joins : undefined);
  if (when === 'afterwards') await joins();
  const own = await intake.given();
  await addPerson(intake.acts, own, token);
  expect((await sqlGuardCodes(own)).includes('admission-anew')).toBe(isAsked);
});

test.each([
  ['NG', false],
  ['GH', true],
])('a new check filed before any destination was named applies to the first one named: %s', async (first, isAsked) => {
  const file = await registeredAgain();
  const revision = await addEvidence(intake, file, 'EV-28');
  await intake.outside.query('UPDATE return_revision SET destination_country = NULL WHERE return_id = $1', [file.returnId]);
  await moved(file, revision + 1, first);
  await moved(file, revision + 2, 'NG');
  expect((await sqlGuardCodes(file)).includes('admission-anew')).toBe(isAsked);
});
