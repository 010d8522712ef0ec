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

test.each([
  ['unknown', 'child-not-ruled-out'],
  ['yes', 'concerns-child'],
])('if isChild is %s, the reason for the second signature is %s', async (isChild, reason) => {
  const file = await intake.given({ child: true });
  await state(file, { isChild });
  expect((await read(file, '/decision')).secondSignatureFor).toEqual([reason]);
});

test('the migration suspends an approval that lacks a required second signature, gives the reason, and changes no others', async () => {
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

test('if configured, unverified evidence needs a second signature, and monitors are alerted to the approval', async () => {
  const file = await intake.given();
  await intake.outside.query(`UPDATE evidence SET basis = 'shown' WHERE return_id = $1 AND kind = 'EV-13'`, [file.returnId]);
  expect(await read(file, '/decision')).toMatchObject({ secondSignatureFor: ['unverified-evidence'], unverifiedEvidence: ['EV-13'] });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
  expect((await intake.act('sara.senior', file, 'second-approval', { reasons: REASONS })).body).toMatchObject({ state: 'approved' });
  expect(await intake.alert('AL-48', file)).toMatchObject({ severity: 'warning', reasons: ['EV-13'], audience: [{ role: 'monitor' }] });
});

test('each signer may give 40,000 characters of reasons, in any script, and no more', async () => {
  const file = await intake.given();
  await state(file, { detained: 'yes' });
  const reasons = 'سبب '.repeat(10_000);
  const tooLong = await intake.act('olga.officer', file, 'decision', { ...APPROVE, reasons: `${reasons}.` });
  expect(tooLong.body.errors).toMatchObject([{ pointer: '#/reasons', detail: expect.stringContaining('40000') }]);
  await intake.act('olga.officer', file, 'decision', { ...APPROVE, reasons });
  expect((await read(file, '/decision')).first.reasons).toBe(reasons);
  const second = await intake.act('sara.senior', file, 'second-approval', { reasons: 'ș'.repeat(40_000) });
  expect(second.body).toMatchObject({ state: 'approved' });
});

describe('the letterhead and remedies texts', () => {
  const PATH = '/api/decision-texts';
  const senior = (organisation: string) => ({ sub: `${organisation}.senior`, organisation, roles: ['senior-officer' as const] });
  const TEXTS = {
    letterhead: { name: 'Office West', address: '1 Main Street\n1000 Town', contact: 'west@example.org' },
    forced: {
      appeal: 'Within a week.',
      suspension: 'It does not.',
      urgentRelief: 'Ask the court.',
      body: 'Court',
      address: '2 Main Street',
    },
    voluntary: 'Within a month.',
    refusal: 'Within two months.',
  };
  const isSet = async (organisation: string) =>
    (await intake.get('otto.operator', '/api/authority-contacts')).body.items.find(({ authority }) => authority === organisation)
      .hasDecisionTexts;

  test('belong to one authority, are set by its senior officers, and count as set up only when complete', async () => {
    const west = senior('authority-west');
    expect((await intake.send('put', { ...west, sub: 'west.officer', roles: ['officer'] }, PATH, TEXTS)).status).toBe(403);
    await intake.send('put', west, PATH, { letterhead: TEXTS.letterhead });
    expect(await isSet('authority-west')).toBe(false);
    await intake.send('put', west, PATH, TEXTS);
    expect((await intake.get(west, PATH)).body).toMatchObject(TEXTS);
    expect(await isSet('authority-west')).toBe(true);
    expect((await intake.get(senior('authority-east'), PATH)).body).toMatchObject({ letterhead: null, forced: null, refusal: null });
  });

  test('are refused with a gap or a missing part of the notice', async () => {
    const forced = { ...TEXTS.forced, body: '[[court]]', address: undefined };
    const { body } = await intake.send('put', senior('authority-gaps'), PATH, { ...TEXTS, forced, refusal: 'Write to the court]].' });
    expect(body.errors.map(({ pointer }) => pointer).toSorted()).toEqual(['#/forced/address', '#/forced/body', '#/refusal']);
    expect(body.errors).toContainEqual(expect.objectContaining({ pointer: '#/forced/body', rule: 'has-no-gap' }));
  });

  test('can start from each State’s standard text, once its gaps are filled in', async () => {
    const user = senior('authority-standard');
    const { standards } = (await intake.get(user, PATH)).body;
    const statuses = [];
    for (const { state: _state, ...texts } of standards) {
      const completed = JSON.parse(JSON.stringify(texts).replaceAll(/\[\[.*?\]\]/g, 'Filled in'));
      statuses.push([(await intake.send('put', user, PATH, texts)).status, (await intake.send('put', user, PATH, completed)).status]);
    }
    expect(statuses).toEqual(standards.map(() => [422, 200]));
  });
});
