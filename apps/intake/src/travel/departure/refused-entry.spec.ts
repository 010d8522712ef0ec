import { randomInt } from 'node:crypto';
import { Portions } from '@safeguard/platform';
import { until, testNow } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { act, addPaper, addPerson, becomes, insertApproval, OLGA, OMAR, revise } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(async () => {
  await becomes(intake.acts, OLGA);
  await intake.clock.moveTo(testNow());
});

const REASONS = { reasons: 'We looked at the whole file again and it holds.' };
const LEFT = { by: 'police', knownThrough: 'partner', account: 'Put on a plane in the night.' };
const codes = (body: { obstacles?: { code: string }[] }): string[] => (body.obstacles ?? []).map(({ code }) => code);
const view = async ({ caseRef }: CaseFile) => (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body;
const reconfirm = async (file: CaseFile, revision = 1) =>
  (await intake.act('sara.senior', file, 'reconfirmation', REASONS, { revision })).body;
const guarded = async ({ returnId }: CaseFile): Promise<string[]> =>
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

async function lookedAt(file: CaseFile): Promise<void> {
  const files = ((await view(file)).relatedFiles as Record<string, string>[]).map(({ fileRef, outcome, questions }) => ({
    fileRef,
    outcome,
    questions,
  }));
  await intake.act('selim.senior', file, 'earlier-files/review', { files, ...REASONS });
}

/** The next revision leads to that country, from now by the guard's clock. */
async function moved({ returnId }: CaseFile, revision: number, country: string): Promise<void> {
  await revise(intake.acts, returnId, revision, { country });
  await intake.outside.query('UPDATE return_revision SET recorded_at = guard_now() WHERE return_id = $1 AND revision = $2', [
    returnId,
    revision,
  ]);
  await intake.acts.query('UPDATE planned_return SET revision = $2 WHERE return_id = $1', [returnId, revision]);
}

test('nobody is sent again on the document check that the refusal disproved, and the officer is told what it takes', async () => {
  const file = await refusedEntry(await approved());
  expect(codes(await reconfirm(file))).toEqual(['admission-anew']);
  expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toContain('admission-anew');
  expect(codes((await intake.act('olga.officer', file, 'departure', {})).body)).toContain('admission-anew');
  expect((await view(file)).turn).toMatchObject({ about: 'admission-anew', whose: 'officer', codes: ['EV-28'] });

  const { rows } = await intake.outside.query('SELECT approval_id FROM approval WHERE return_id = $1', [file.returnId]);
  await becomes(intake.acts, OMAR);
  const byHand = { kind: 'reconfirmed', continues: rows[0].approval_id as string, confirmedBy: OMAR };
  await expect(insertApproval(intake.acts, file, await act(intake.acts, file.returnId, 'reconfirm'), byHand)).rejects.toThrow(
    /not cleared: .*admission-anew/,
  );
  await becomes(intake.acts, OLGA);
  expect(await reconfirm(file, await addPaper(intake, file, 'EV-28'))).toMatchObject({ state: 'approved' });
});

test.each([
  ['hearsay', { basis: 'stated' }],
  ['the old paper filed once more', { daysOld: 7 }],
  ['a paper whose day has not come', { daysOld: -2 }],
])('%s is no new check', async (_, paper) => {
  const file = await refusedEntry(await approved());
  expect(codes(await reconfirm(file, await addPaper(intake, file, 'EV-28', paper)))).toEqual(['admission-anew']);
});

test('nor is one from before the refusal, one that ends before the journey, or one that was taken back', async () => {
  const file = await approved();
  await addPaper(intake, file, 'EV-28');
  await refusedEntry(file);
  expect(await guarded(file)).toContain('admission-anew');

  const OF_REVISION = 'return_id = $1 AND revision = $2';
  const short = await addPaper(intake, file, 'EV-28');
  await intake.outside.query(`UPDATE evidence SET valid_until = valid_from + 2 WHERE ${OF_REVISION}`, [file.returnId, short]);
  expect(await guarded(file)).toContain('admission-anew');

  const good = await addPaper(intake, file, 'EV-28');
  expect(await guarded(file)).toEqual([]);
  await intake.outside.query(
    `INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id) SELECT return_id, evidence_id, revision, $3 FROM evidence WHERE ${OF_REVISION}`,
    [file.returnId, good, await act(intake.acts, file.returnId, 'retract-evidence')],
  );
  expect(await guarded(file)).toContain('admission-anew');
});

test('a check of the mother does not let her child in', async () => {
  const file = await intake.given();
  const [mother, child] = [await addPerson(intake.acts, file), await addPerson(intake.acts, file)];
  await intake.act('sara.senior', file, 'decision', APPROVE);
  await refusedEntry(file);
  expect(codes(await reconfirm(file, await addPaper(intake, file, 'EV-28', { persons: [mother] })))).toEqual(['admission-anew']);
  expect(await reconfirm(file, await addPaper(intake, file, 'EV-28', { persons: [child] }))).toMatchObject({ state: 'approved' });
});

test('another country has refused nobody, and a check made for it is none for the first', async () => {
  const file = await refusedEntry(await approved());
  await moved(file, 2, 'GH');
  expect(await guarded(file)).not.toContain('admission-anew');
  const revision = await addPaper(intake, file, 'EV-28');
  await moved(file, revision + 1, 'NG');
  expect(await guarded(file)).toContain('admission-anew');
});

test('a destination that was corrected while she was on the way may be the one that refused', async () => {
  const file = await approved();
  await refusedEntry(file, () => moved(file, 2, 'GH'));
  expect(await guarded(file)).toContain('admission-anew');
});

test.each(['turned-back', 'departure-aborted'])('a refusal that was entered as %s is put right, once', async (path) => {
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

test.each(['suspended', 'approved', 'withdrawn'])('the case offers a late refusal exactly while it is taken: %s', async (state) => {
  const file = await approved();
  const offeredAndTaken = async () => [
    (await view(file)).lateRefusalPossible,
    (await intake.act('olga.officer', file, 'entry-refused', REASONS, {})).status,
  ];
  expect(await offeredAndTaken()).toEqual([false, 409]);
  await intake.act('olga.officer', file, 'departure-outside', LEFT, {});
  await intake.clock.advance({ minutes: 1 });
  await intake.act('olga.officer', file, 'turned-back', REASONS, {});
  if (state === 'approved') await reconfirm(file);
  if (state === 'withdrawn') await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', ...REASONS });
  expect(await intake.stateOf(file)).toBe(state);
  expect(await offeredAndTaken()).toEqual([true, 200]);
  expect(await offeredAndTaken()).toEqual([false, 409]);
});

test('her other file is halted, also one that is approved already; so is a new one after the plan was given up', async () => {
  const token = randomInt(2 ** 47);
  const older = await approved(token);
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  await lookedAt(file);
  await intake.act('sara.senior', file, 'decision', APPROVE);
  expect([await intake.stateOf(older), await intake.stateOf(file)]).toEqual(['approved', 'approved']);
  await refusedEntry(file);
  expect(await view(older)).toMatchObject({ state: 'suspended', turn: { about: 'earlier-file' } });

  for (const each of [older, file]) await intake.act('olga.officer', each, 'withdrawal', { by: 'authority', ...REASONS });
  const next = await intake.given();
  await addPerson(intake.acts, next, token);
  expect(await guarded(next)).toContain('G-08');
});

/** A new file of whoever was refused entry on one that was given up, after a senior officer's look. */
async function registeredAnew(): Promise<CaseFile & { readonly her: string }> {
  const token = randomInt(2 ** 47);
  await intake.act('olga.officer', await refusedEntry(await approved(token)), 'withdrawal', { by: 'authority', ...REASONS });
  const file = await intake.given();
  const her = await addPerson(intake.acts, file, token);
  await lookedAt(file);
  return { ...file, her };
}

test('no look frees a new file from the refusal: it takes a new check of her, and of nobody who was not refused', async () => {
  const file = await registeredAnew();
  const companion = await addPerson(intake.acts, file);
  expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toEqual(['admission-anew']);
  await addPaper(intake, file, 'EV-28', { daysOld: 7 });
  await addPaper(intake, file, 'EV-28', { persons: [companion] });
  expect(await guarded(file)).toContain('admission-anew');

  const other = await registeredAnew();
  await addPerson(intake.acts, other);
  const revision = await addPaper(intake, other, 'EV-28', { persons: [other.her] });
  expect((await intake.act('sara.senior', other, 'decision', APPROVE, { revision })).body).toMatchObject({ state: 'approved' });
});

/** A new file that is submitted now, with a check of today. */
async function submittedWithCheck(daysLater: number): Promise<CaseFile> {
  const file = await registeredAnew();
  await intake.clock.advance({ days: daysLater });
  await intake.outside.query('UPDATE return_revision SET recorded_at = guard_now() WHERE return_id = $1', [file.returnId]);
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
     VALUES ($1, gen_random_uuid(), 1, 'EV-28', 'favourable', 'issued', 'assessor', (guard_now() AT TIME ZONE 'UTC')::date, $2)`,
    [file.returnId, await act(intake.acts, file.returnId, 'add-evidence')],
  );
  return file;
}

test('a check of the day of the refusal that came with the registration may have waited in a draft, and is filed again', async () => {
  const file = await submittedWithCheck(0);
  expect(await guarded(file)).toContain('admission-anew');
  await addPaper(intake, file, 'EV-28');
  expect(await guarded(file)).not.toContain('admission-anew');
  expect(await guarded(await submittedWithCheck(1))).not.toContain('admission-anew');
});

test('a new file to another country needs the look alone', async () => {
  const file = await registeredAnew();
  await moved(file, 2, 'GH');
  expect(await guarded(file)).not.toContain('admission-anew');
});

/** The token of somebody whose refusal was answered on its own file, which was then given up: it halts no other. */
async function answeredAndGivenUp(): Promise<number> {
  const token = randomInt(2 ** 47);
  const file = await refusedEntry(await approved(token));
  const revision = await addPaper(intake, file, 'EV-28');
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

test('erasing the refused file frees no other; where it no longer says which country refused, each may have', async () => {
  const token = randomInt(2 ** 47);
  const refused = await refusedEntry(await approved(token));
  // So few went there that nothing but codes is left.
  await intake.outside.query(`UPDATE return_revision SET destination_country = 'TG' WHERE return_id = $1`, [refused.returnId]);
  await intake.act('olga.officer', refused, 'withdrawal', { by: 'authority', ...REASONS });
  const [elsewhere, again] = [await intake.given(), await intake.given()];
  await addPerson(intake.acts, elsewhere, token);
  await lookedAt(elsewhere);
  expect((await intake.act('sara.senior', elsewhere, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
  await addPerson(intake.acts, again, token);
  await moved(again, 2, 'TG');
  expect([await intake.stateOf(elsewhere), await guarded(again)]).toEqual(['approved', expect.arrayContaining(['admission-anew'])]);

  await erase(refused);
  expect([await intake.stateOf(elsewhere), await guarded(again)]).toEqual(['suspended', expect.arrayContaining(['admission-anew'])]);
  await addPaper(intake, again, 'EV-28');
  expect(await guarded(again)).not.toContain('admission-anew');
});

async function inTheSouth(token: number): Promise<CaseFile> {
  const south = await intake.connectionsOf('authority-south');
  const file = await intake.givenBy(south, 'authority-south');
  await addPerson(south, file, token);
  return file;
}

test('another authority is halted for a look, and learns neither of the refusal nor of the country', async () => {
  const token = randomInt(2 ** 47);
  await refusedEntry(await approved(token));
  const file = await inTheSouth(token);
  const { body } = await intake.get('oskar.officer', `/api/returns/${file.caseRef}`);
  expect(body.turn).toMatchObject({ about: 'earlier-file' });
  expect(JSON.stringify(body)).not.toContain('admission-anew');
  expect(await guarded(file)).toEqual(expect.arrayContaining(['G-08']));
  expect(await guarded(file)).not.toContain('admission-anew');

  expect(await guarded(await inTheSouth(await answeredAndGivenUp()))).toEqual([]);
});

test('handing the refused file over frees no file of who recorded the refusal, and binds those of who gets it', async () => {
  const token = randomInt(2 ** 47);
  const refused = await refusedEntry(await approved(token));
  const [north, south] = [await intake.given(), await inTheSouth(token)];
  await addPerson(intake.acts, north, token);
  const isStored = async () => (await intake.count('planned_return', south, "'admission-anew' = ANY (state_reasons)")) === 1;
  await intake.drain();
  expect(await intake.count('planned_return', south, 'next_change_at <= guard_now()')).toBe(0);
  expect(await isStored()).toBe(false);

  expect((await intake.act('sara.senior', refused, 'hand-over', { to: 'authority-south', ...REASONS })).status).toBe(200);
  for (const file of [north, south]) expect(await guarded(file)).toContain('admission-anew');
  await intake.drain();
  expect(await isStored()).toBe(true);
});

test('a new file on which nobody has acted says what it waits for, in the case and in the lists', async () => {
  const token = await answeredAndGivenUp();
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  const { state, turn } = await view(file);
  expect(turn).toMatchObject({ about: 'admission-anew' });
  expect(state).not.toBe('ready-for-decision');
  await intake.drain();
  expect(await intake.count('planned_return', file, `state = '${state}' AND turn_about = 'admission-anew'`)).toBe(1);
  expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toEqual(['admission-anew']);
});

test('an approval falls once its file turns out to be hers', async () => {
  const token = await answeredAndGivenUp();
  const file = await approved();
  await intake.acts.query(
    'INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT $1, return_id, person_ref, true FROM person WHERE return_id = $2',
    [token, file.returnId],
  );
  expect(await intake.stateOf(file)).toBe('suspended');
});

test('a refusal that is recorded late is not charged to a destination that was named after she was back', async () => {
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
  expect(await guarded(file)).not.toContain('admission-anew');
  await moved(file, 3, 'NG');
  expect(await guarded(file)).toContain('admission-anew');
});

test.each([
  ['a companion who was added on the way was refused', 'on the way', 'accompanying', true],
  ['a companion who joined afterwards was not', 'afterwards', 'accompanying', false],
  ['a principal who was named afterwards may be the same woman', 'afterwards', 'principal', true],
])('on her own file: %s', async (_, when, role, isAsked) => {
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
  expect((await guarded(own)).includes('admission-anew')).toBe(isAsked);
});

test.each([
  ['NG', false],
  ['GH', true],
])('a new check from before a destination was named is for the first that is: %s', async (first, isAsked) => {
  const file = await registeredAnew();
  const revision = await addPaper(intake, file, 'EV-28');
  await intake.outside.query('UPDATE return_revision SET destination_country = NULL WHERE return_id = $1', [file.returnId]);
  await moved(file, revision + 1, first);
  await moved(file, revision + 2, 'NG');
  expect((await guarded(file)).includes('admission-anew')).toBe(isAsked);
});
