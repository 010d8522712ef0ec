import { randomInt } from 'node:crypto';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { act, addPerson, approve, becomes, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => becomes(intake.acts, OLGA));

const decide = async (user: 'sara.senior' | 'selim.senior', file: CaseFile) => (await intake.act(user, file, 'decision', APPROVE)).body;

const sara = () => ({ user: `${intake.issuer.issuers[0]!.issuer}|sara.senior` });

/** A case that is ready for its decision, from which that account has taken a risk assessment. */
async function takenBack(outcome: string, by = sara()): Promise<CaseFile> {
  return takeBack(await intake.given(), outcome, by, []);
}

async function takeBack(file: CaseFile, outcome: string, by: { user: string }, persons: readonly string[]): Promise<CaseFile> {
  const { rows } = await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id, persons)
     VALUES ($1, gen_random_uuid(), 1, 'EV-01', $2, 'shown', 'assessor', guard_now()::date, $3, $4) RETURNING evidence_id`,
    [file.returnId, outcome, await act(intake.acts, file.returnId, 'add-evidence'), persons],
  );
  await becomes(intake.acts, by);
  await intake.outside.query('INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id) VALUES ($1, $2, 1, $3)', [
    file.returnId,
    rows[0].evidence_id,
    await act(intake.acts, file.returnId, 'retract-evidence'),
  ]);
  await becomes(intake.acts, OLGA);
  return file;
}

test('who took a finding back does not approve, and is told why; a colleague does', async () => {
  const file = await takenBack('adverse');
  expect(await decide('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties', refusals: ['freer-decides'] });
  expect(await decide('selim.senior', file)).toMatchObject({ state: 'approved' });
});

test('nor at a prompt', async () => {
  await expect(approve(intake.acts, await takenBack('adverse', OLGA))).rejects.toThrow(/separation-of-duties/);
});

test('nor on a new file of the person', async () => {
  const token = randomInt(2 ** 47);
  const first = await takenBack('adverse');
  await addPerson(intake.acts, first, token);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  expect(await decide('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties' });
  expect(await decide('selim.senior', file)).toMatchObject({ state: 'approved' });
});

/** A new file of the companion or the principal of a return that was given up after a finding was taken back; she leads it or goes along. */
async function registeredAnew(
  was: 'companion' | 'principal',
  about: 'companion' | 'principal' | 'all',
  goesAlong: boolean,
): Promise<CaseFile> {
  const tokens = { principal: randomInt(2 ** 47), companion: randomInt(2 ** 47) };
  const first = await intake.given();
  const refs = {
    principal: await addPerson(intake.acts, first, tokens.principal),
    companion: await addPerson(intake.acts, first, tokens.companion),
  };
  await takeBack(first, 'adverse', sara(), about === 'all' ? [] : [refs[about]]);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  // Else the new file would be halted for leaving the other behind, and nobody could sign it.
  await intake.outside.query('UPDATE person SET left_at = guard_now() WHERE return_id = $1 AND person_ref <> $2', [
    first.returnId,
    refs[was],
  ]);
  const file = await intake.given();
  if (goesAlong) await addPerson(intake.acts, file);
  await addPerson(intake.acts, file, tokens[was]);
  return file;
}

test.each([
  ['of the companion whom it was about', 'companion', 'companion', false],
  ['of a companion, where it named nobody', 'companion', 'all', false],
  ['on which the principal goes along', 'principal', 'principal', true],
] as const)('nor on a new file %s', async (_, was, about, goesAlong) => {
  const file = await registeredAnew(was, about, goesAlong);
  expect(await decide('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties' });
  expect(await decide('selim.senior', file)).toMatchObject({ state: 'approved' });
});

test('nor there with another account, when that turns out later', async () => {
  const [file, second] = [await registeredAnew('companion', 'companion', false), 'https://accounts.example|sara'];
  await approve(intake.acts, file, [{ ...OLGA, user: second }]);
  await intake.post('otto.operator', '/api/accounts/links', { accounts: [sara().user, second] });
  await intake.outside.query('DELETE FROM account_person');
  expect(await intake.stateOf(file)).toBe('suspended');
});

test('a finding about somebody else has freed no companion', async () => {
  expect(await decide('sara.senior', await registeredAnew('companion', 'principal', false))).toMatchObject({ state: 'approved' });
});

test('who took back a favourable paper has freed nothing', async () => {
  expect(await decide('sara.senior', await takenBack('favourable'))).toMatchObject({ state: 'approved' });
});
