import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { ActingIntake, APPROVE, REASONS } from '../../../test/acting-intake.js';
import { act, addEvidence, approve, OLGA, SARA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

const MIGRATION = new URL('../../database/migrations/202701051641-forced-without-content.data.sql', import.meta.url);
const read = async ({ caseRef }: CaseFile, path = '') => (await intake.get('olga.officer', `/api/returns/${caseRef}${path}`)).body;
const lacking = async ({ returnId }: CaseFile) =>
  (await intake.outside.query('SELECT kinds_without_content($1) AS kinds', [returnId])).rows[0].kinds;

/** Inserts a favourable record that has only a reference, unless `row` says otherwise. */
async function record({ returnId }: CaseFile, kind: string, row: object = {}): Promise<void> {
  const whole = {
    ...{ return_id: returnId, evidence_id: randomUUID(), revision: 1, kind, outcome: 'favourable', basis: 'shown' },
    ...{ issuer_role: 'assessor', valid_from: '2020-01-01', document: 'x', is_written: false, ...row },
    act_id: await act(intake.acts, returnId, 'add-evidence'),
  };
  await intake.outside.query(
    `BEGIN; SET LOCAL session_replication_role = replica;
     INSERT INTO evidence SELECT * FROM json_populate_record(NULL::evidence, $$${JSON.stringify(whole)}$$); COMMIT`,
  );
}
const emptied = ({ returnId }: CaseFile, kind = 'EV-01') =>
  intake.outside.query(`UPDATE evidence SET is_written = false, basis = 'shown' WHERE return_id = $1 AND kind = $2`, [returnId, kind]);

test.each([
  ['EV-01', {}],
  ['EV-02', { basis: 'issued' }],
  ['EV-34', { basis: 'issued', document: null, safeguards: ['SG-02'] }],
])('the service and the database refuse a forced return whose %s has no content', async (kind, row) => {
  const file = await intake.given({ ownWish: false, evidence: [] });
  await record(file, kind, row);
  await expect(approve(intake.acts, file, [OLGA, SARA])).rejects.toThrow(`not cleared: ${kind}, G-15`);
  const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
  expect([status, body.obstacles]).toEqual([409, [{ guard: 'G-15', code: kind }]]);
  await record(file, kind, { ...row, is_written: true });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body.state).toBe('approved');
});

test('a record with content replaces one without it only for its own persons, safeguards and dates', async () => {
  const file = await intake.given({ evidence: [] });
  const [mother, child] = [randomUUID(), randomUUID()];
  await record(file, 'EV-17', { persons: [mother, child] });
  await record(file, 'EV-17', { persons: [mother], basis: 'issued' });
  await record(file, 'EV-34', { safeguards: ['SG-01', 'SG-02'] });
  await record(file, 'EV-34', { safeguards: ['SG-01'], is_written: true });
  await record(file, 'EV-01');
  await record(file, 'EV-01', { is_written: true, valid_until: '2020-03-01' });
  await record(file, 'EV-02', { is_written: true });
  await record(file, 'EV-02', { revision: 2 });
  await record(file, 'EV-12', { outcome: 'adverse' });
  await record(file, 'EV-03');
  expect(await lacking(file)).toEqual(['EV-01', 'EV-02', 'EV-17', 'EV-34']);
  await record(file, 'EV-17', { persons: [child], basis: 'issued' });
  await record(file, 'EV-34', { safeguards: ['SG-02'], is_written: true });
  await record(file, 'EV-01', { is_written: true });
  await record(file, 'EV-02', { revision: 2, is_written: true });
  expect(await lacking(file)).toEqual([]);
});

test.each([
  ['voluntary', 'EV-01'],
  ['forced', 'EV-17'],
])('a %s return whose %s has no content needs a second signature, and raises AL-48', async (basis, kind) => {
  const file = await intake.given({ ownWish: basis === 'voluntary' });
  await emptied(file, kind);
  await expect(approve(intake.acts, file)).rejects.toThrow('not cleared: G-01, without-content');
  expect(await read(file, '/decision')).toMatchObject({ secondSignatureFor: ['without-content'], unverifiedEvidence: [kind] });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
  expect((await intake.act('sara.senior', file, 'second-approval', { reasons: REASONS })).body).toMatchObject({ state: 'approved' });
  expect(await intake.alert('AL-48', file)).toMatchObject({ reasons: [kind] });
});

test('a reference does not verify a record', async () => {
  const file = await intake.given();
  const evidence = { kind: 'EV-03', outcome: 'favourable', basis: 'shown', issuerRole: 'assessor', document: 'x' };
  await intake.act('olga.officer', file, 'evidence', { ...evidence, validFrom: intake.clock.now().toISOString().slice(0, 10) });
  expect((await read(file)).evidence).toContainEqual(expect.objectContaining({ kind: 'EV-03', verified: false, referenceOnly: true }));
});

test('the service and the database refuse identical answers on a forced return only', async () => {
  const risks = { level: 'elevated', factors: ['RF-02', 'RF-19'] } as const;
  const [forced, voluntary] = [await intake.given({ ...risks, ownWish: false }), await intake.given(risks)];
  const answered = (second: string) => [
    { code: 'RF-02', text: 'Considered; no real risk arises.' },
    { code: 'RF-19', text: second },
  ];
  const answers = answered('considered,  no real risk arises');
  const { body } = await intake.act('olga.officer', forced, 'decision', { ...APPROVE, answers });
  expect(body.errors).toMatchObject([{ pointer: '#/answers/1/text', rule: 'answer-identical' }]);
  expect((await intake.act('olga.officer', voluntary, 'decision', { ...APPROVE, answers })).body.state).toBe('approved');
  const { rows } = await intake.outside.query('SELECT answers FROM decision WHERE return_id = $1', [voluntary.returnId]);
  await expect(approve(intake.acts, forced, [OLGA], rows[0])).rejects.toThrow('answer-identical');
  const own = { ...APPROVE, answers: answered('The clinic in Lagos has confirmed weekly care.') };
  expect((await intake.act('olga.officer', forced, 'decision', own)).body.state).toBe('approved');
});

test('a renewed assessment does not suspend a forced approval while its file is still to come', async () => {
  const file = await intake.given({ ownWish: false });
  await approve(intake.acts, file);
  await record(file, 'EV-01', { revision: 2 });
  await intake.outside.query('SELECT reevaluate_approvals($1)', [[file.returnId]]);
  expect([await lacking(file), await intake.stateOf(file)]).toEqual([['EV-01'], 'approved']);
});

test('the migration suspends forced approvals without content and says why; voluntary ones stay valid through additions', async () => {
  const [forced, voluntary] = [await intake.given({ ownWish: false }), await intake.given()];
  for (const file of [forced, voluntary]) {
    await intake.act('olga.officer', file, 'decision', APPROVE);
    await emptied(file);
  }
  await intake.outside.query(readFileSync(MIGRATION, 'utf8'));
  expect(await read(forced)).toMatchObject({
    ...{ state: 'suspended', turn: { about: 'content-missing', codes: ['EV-01'] } },
    approval: { suspensionCause: { codes: ['G-15'], documents: ['EV-01'] } },
  });
  expect((await intake.alert('AL-07', forced))['reasons']).toContain('code-G-15');
  await addEvidence(intake, voluntary, 'EV-03');
  expect(await read(voluntary)).toMatchObject({ state: 'approved' });
});
