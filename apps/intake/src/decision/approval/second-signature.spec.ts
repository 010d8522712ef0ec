import { readFileSync } from 'node:fs';
import { ActingIntake, APPROVE, REASONS } from '../../../test/acting-intake.js';
import { approve } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_UNVERIFIED_NEEDS_SECOND_SIGNATURE: 'true' });
});
afterAll(() => intake.stop());

const MIGRATION = new URL('../../database/migrations/202701031336-second-signature-for-constrained-returns.data.sql', import.meta.url);
const read = async ({ caseRef }: CaseFile, path = '') => (await intake.get('olga.officer', `/api/returns/${caseRef}${path}`)).body;
const state = (file: CaseFile, facts: object) =>
  intake.outside.query('UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1', [file.returnId, facts]);

test.each([
  ['detained', 'voluntary-in-detention'],
  ['interimMeasure', 'voluntary-despite-order'],
])('a voluntary return with %s needs a senior officer’s second signature, and monitors are alerted', async (fact, reason) => {
  const file = await intake.given();
  await state(file, { [fact]: 'yes' });
  await expect(approve(intake.acts, file)).rejects.toThrow(new RegExp(`not cleared: G-01, ${reason}`));
  expect((await read(file, '/decision')).secondSignatureFor).toEqual([reason]);
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
  expect(await intake.alert('AL-47', file)).toMatchObject({ reasons: [reason], audience: [{ role: 'monitor' }] });
  expect((await intake.act('sara.senior', file, 'second-approval', { reasons: REASONS })).body).toMatchObject({ state: 'approved' });
});

test('the upgrade suspends such an approval with its reason, and leaves other approvals alone', async () => {
  const [detained, free] = [await intake.given(), await intake.given()];
  for (const file of [detained, free]) await intake.act('olga.officer', file, 'decision', APPROVE);
  await state(detained, { detained: 'yes' });
  await intake.outside.query(readFileSync(MIGRATION, 'utf8'));
  expect(await read(detained)).toMatchObject({
    state: 'suspended',
    approval: { suspensionCause: { kind: 'second-signature', codes: ['voluntary-in-detention'] } },
  });
  expect((await intake.act('sara.senior', detained, 'reconfirmation', { reasons: REASONS })).status).toBe(409);
  expect((await intake.alert('AL-07', detained))['reasons']).toContain('code-voluntary-in-detention');
  expect(await read(free)).toMatchObject({ state: 'approved', approval: { suspensionCause: null } });
});

test('with the setting, unverified evidence needs a second signature; monitors are warned of the approval', async () => {
  const file = await intake.given();
  await intake.outside.query(`UPDATE evidence SET basis = 'shown' WHERE return_id = $1 AND kind = 'EV-17'`, [file.returnId]);
  expect(await read(file, '/decision')).toMatchObject({ secondSignatureFor: ['unverified-evidence'], unverifiedEvidence: ['EV-17'] });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
  expect((await intake.act('sara.senior', file, 'second-approval', { reasons: REASONS })).body).toMatchObject({ state: 'approved' });
  expect(await intake.alert('AL-48', file)).toMatchObject({ severity: 'warning', reasons: ['EV-17'], audience: [{ role: 'monitor' }] });
});
