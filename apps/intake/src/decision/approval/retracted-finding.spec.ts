import { randomInt } from 'node:crypto';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { act, addPerson, approve, actAs, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const decide = async (user: 'sara.senior' | 'selim.senior', file: CaseFile) => (await intake.act(user, file, 'decision', APPROVE)).body;

const sara = () => ({ user: `${intake.issuer.issuers[0]!.issuer}|sara.senior` });

/** Creates a case that is ready for a decision, on which the account has retracted a risk assessment. */
async function caseWithRetraction(outcome: string, by = sara()): Promise<CaseFile> {
  return retractAssessment(await intake.given(), outcome, by, []);
}

async function retractAssessment(file: CaseFile, outcome: string, by: { user: string }, persons: readonly string[]): Promise<CaseFile> {
  const { rows } = await intake.outside.query(
    `INSERT INTO evidence (is_written, return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id, persons)
     VALUES (true, $1, gen_random_uuid(), 1, 'EV-01', $2, 'shown', 'assessor', guard_now()::date, $3, $4) RETURNING evidence_id`,
    [file.returnId, outcome, await act(intake.acts, file.returnId, 'add-evidence'), persons],
  );
  await actAs(intake.acts, by);
  await intake.outside.query('INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id) VALUES ($1, $2, 1, $3)', [
    file.returnId,
    rows[0].evidence_id,
    await act(intake.acts, file.returnId, 'retract-evidence'),
  ]);
  await actAs(intake.acts, OLGA);
  return file;
}

test('a user who retracted an adverse finding cannot approve and is told why, but a colleague can', async () => {
  const file = await caseWithRetraction('adverse');
  expect(await decide('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties', refusals: ['freer-decides'] });
  expect(await decide('selim.senior', file)).toMatchObject({ state: 'approved' });
});

test('a user who retracted an adverse finding cannot approve by direct SQL', async () => {
  await expect(approve(intake.acts, await caseWithRetraction('adverse', OLGA))).rejects.toThrow(/separation-of-duties/);
});

test('a user who retracted an adverse finding cannot approve a new case of the same person', async () => {
  const token = randomInt(2 ** 47);
  const first = await caseWithRetraction('adverse');
  await addPerson(intake.acts, first, token);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  const file = await intake.given();
  await addPerson(intake.acts, file, token);
  expect(await decide('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties' });
  expect(await decide('selim.senior', file)).toMatchObject({ state: 'approved' });
});

/**
 * Creates a new case for the companion or principal of a return that was withdrawn after a finding was retracted. On the new case, that
 * person is the principal or a companion.
 */
async function registeredAgain(
  was: 'companion' | 'principal',
  about: 'companion' | 'principal' | 'all',
  accompanies: boolean,
): Promise<CaseFile> {
  const tokens = { principal: randomInt(2 ** 47), companion: randomInt(2 ** 47) };
  const first = await intake.given();
  const refs = {
    principal: await addPerson(intake.acts, first, tokens.principal),
    companion: await addPerson(intake.acts, first, tokens.companion),
  };
  await retractAssessment(first, 'adverse', sara(), about === 'all' ? [] : [refs[about]]);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  // Removes the other person from the first case. Otherwise the new case would be put on hold for leaving that person behind, and nobody
  // could sign it.
  await intake.outside.query('UPDATE person SET left_at = guard_now() WHERE return_id = $1 AND person_ref <> $2', [
    first.returnId,
    refs[was],
  ]);
  const file = await intake.given();
  if (accompanies) await addPerson(intake.acts, file);
  await addPerson(intake.acts, file, tokens[was]);
  return file;
}

test.each([
  ['of the companion whom it was about', 'companion', 'companion', false],
  ['of a companion, where it named nobody', 'companion', 'all', false],
  ['on which the principal goes along', 'principal', 'principal', true],
] as const)('that user cannot approve a new case %s', async (_, was, about, accompanies) => {
  const file = await registeredAgain(was, about, accompanies);
  expect(await decide('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties' });
  expect(await decide('selim.senior', file)).toMatchObject({ state: 'approved' });
});

test('an approval by another account of the user who retracted a finding is suspended when the accounts are linked', async () => {
  const [file, second] = [await registeredAgain('companion', 'companion', false), 'https://accounts.example|sara'];
  await approve(intake.acts, file, [{ ...OLGA, user: second }]);
  await intake.post('otto.operator', '/api/accounts/links', { accounts: [sara().user, second] });
  await intake.outside.query('DELETE FROM account_person');
  expect(await intake.stateOf(file)).toBe('suspended');
});

test('retracting a finding about another person does not bar approving a companion’s new case', async () => {
  expect(await decide('sara.senior', await registeredAgain('companion', 'principal', false))).toMatchObject({ state: 'approved' });
});

test('retracting favourable evidence does not bar approving', async () => {
  expect(await decide('sara.senior', await caseWithRetraction('favourable'))).toMatchObject({ state: 'approved' });
});
