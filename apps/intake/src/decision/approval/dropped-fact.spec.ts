import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { DemoUserName } from '@safeguard/identity';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { actAs, addPerson, addRequest, addReview, approve, OLGA, revise } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { BASELINE_SERVICES } from '../../../test/snapshots.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const rows = async (sql: string, values?: unknown[]) => (await intake.outside.query(sql, values)).rows;
const account = (user: DemoUserName) => `${intake.issuer.issuers[0]!.issuer}|${user}`;
const decide = async (user: DemoUserName, file: CaseFile) => (await intake.act(user, file, 'decision', APPROVE)).body;

/** Creates a case that is ready for a decision, on which a colleague entered a threat and `user` dropped it. */
async function caseWithDroppedThreat(user: string): Promise<CaseFile & { revision: number }> {
  const file = await intake.given();
  for (const [revision, by, threatsReceived] of [
    [2, 'colleague', 'yes'],
    [3, user, 'no'],
  ] as const) {
    await actAs(intake.acts, { ...OLGA, user: by });
    await revise(intake.acts, file.returnId, revision, { facts: { threatsReceived } });
    await intake.acts.query('UPDATE planned_return SET revision = $2 WHERE return_id = $1', [file.returnId, revision]);
  }
  await actAs(intake.acts, OLGA);
  await addRequest(intake.projections, file.returnId, 3, BASELINE_SERVICES);
  return { ...file, revision: 3, reviewId: await addReview(intake.projections, file, { version: 3, revision: 3 }) };
}

describe('a user who dropped a grave fact', () => {
  const decideOn3 = async (user: DemoUserName, file: CaseFile) => (await intake.act(user, file, 'decision', APPROVE, { revision: 3 })).body;

  test('cannot approve and is told why, but a colleague can', async () => {
    const file = await caseWithDroppedThreat(account('sara.senior'));
    expect(await decideOn3('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties', refusals: ['freer-decides'] });
    expect(await decideOn3('selim.senior', file)).toMatchObject({ state: 'approved' });
  });

  test('cannot approve by direct SQL', async () => {
    await expect(approve(intake.acts, await caseWithDroppedThreat(OLGA.user), [OLGA], { revision: 3 })).rejects.toThrow(
      /separation-of-duties/,
    );
  });

  test('cannot approve a new case of the person', async () => {
    const [token, first] = [randomInt(2 ** 47), await caseWithDroppedThreat(account('sara.senior'))];
    await addPerson(intake.acts, first, token);
    const withdrawal = { by: 'authority', reasons: 'The plan is given up and made again.' };
    expect((await intake.act('olga.officer', first, 'withdrawal', withdrawal, { revision: 3 })).status).toBe(200);
    const file = await intake.given();
    await addPerson(intake.acts, file, token);
    expect(await decide('sara.senior', file)).toMatchObject({ type: '/problems/separation-of-duties' });
  });

  test('is not barred if they entered the fact themselves and dropped it on the same day', async () => {
    const file = await caseWithDroppedThreat('colleague');
    const barred = () => rows('SELECT conflicting_accounts($1, NULL, NULL, NULL) AS barred', [file.returnId]);
    expect(await barred()).toEqual([{ barred: [] }]);
    await rows(`UPDATE return_revision SET recorded_at = recorded_at - interval '1 day' WHERE return_id = $1 AND revision < 3`, [
      file.returnId,
    ]);
    expect(await barred()).toEqual([{ barred: ['colleague'] }]);
  });

  test('has an approval from an earlier release suspended by the upgrade, and the case shows why', async () => {
    const [own, sound] = [await caseWithDroppedThreat('somebody'), await caseWithDroppedThreat('somebody')];
    for (const file of [own, sound]) await decideOn3('sara.senior', file);
    await rows(`UPDATE act SET recorded_by = $2 WHERE return_id = $1 AND recorded_by = 'somebody'`, [own.returnId, account('sara.senior')]);
    await rows(readFileSync('apps/intake/src/database/migrations/202701051350-dropped-grave-facts.data.sql', 'utf8'));
    expect([await intake.stateOf(own), await intake.stateOf(sound)]).toEqual(['suspended', 'approved']);
    expect(JSON.stringify((await intake.get('olga.officer', `/api/returns/${own.caseRef}`)).body.approval)).toContain(
      'signer-dropped-fact',
    );
  });
});

test('an approval shows the cause if the daily check finds its assessment outdated', async () => {
  const file = await intake.given();
  await decide('sara.senior', file);
  await actAs(intake.acts, { ...OLGA, user: 'system|ageing' });
  await revise(intake.acts, file.returnId, 2, { facts: { assessmentStatus: 'outdated' } });
  await intake.acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
  expect(JSON.stringify((await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.approval)).toContain('evidence-outdated');
});
