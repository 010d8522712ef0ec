import { baselineWindow } from '@safeguard/testing';
import { patchLatest, record, registered, rows, setUpReturns, today, viewOf } from '../../../test/returns-setup.js';

setUpReturns();

const OF_CASE = 'return_id = (SELECT return_id FROM planned_return WHERE case_ref = $1)';
const changesOf = async (caseRef: string) =>
  (await rows(`SELECT changed FROM return_revision WHERE ${OF_CASE} ORDER BY revision`, [caseRef])).map(({ changed }) => changed);
const safetyPlan = (document: string) => ({ evidence: [record({ kind: 'EV-02', issuerRole: 'counsellor', document })] });

test('a revision notes what it changes, and forgets that when its contents are erased', async () => {
  const { caseRef } = await registered();
  const { earliest } = baselineWindow(today());
  await patchLatest(caseRef, { facts: { yearsAway: 7 } });
  await patchLatest(caseRef, safetyPlan('Plan 1'));
  await patchLatest(caseRef, { travelWindow: { earliest, latest: earliest } });
  expect(await changesOf(caseRef)).toEqual([null, ['yearsAway'], [], expect.arrayContaining(['travelWindow'])]);
  await rows(`UPDATE return_revision SET facts = facts - 'yearsAway' WHERE ${OF_CASE}`, [caseRef]);
  expect(await changesOf(caseRef)).toEqual([null, null, null, null]);
});

test('a new danger outdates the same evidence if the revisions were stored without their changes', async () => {
  const { caseRef } = await registered();
  await patchLatest(caseRef, safetyPlan('Plan 1'));
  await patchLatest(caseRef, { facts: { yearsAway: 7 } });
  await patchLatest(caseRef, { facts: { threatsReceived: 'yes' } });
  await patchLatest(caseRef, { facts: { yearsAway: 8 } });
  await patchLatest(caseRef, safetyPlan('Plan 2'));
  const plans = async () =>
    (await viewOf(caseRef)).evidence.filter(({ kind }) => kind === 'EV-02').map(({ document, counts }) => [document, counts]);
  const expected = [
    ['Plan 1', false],
    ['Plan 2', true],
  ];
  expect((await plans()).sort()).toEqual(expected);
  await rows(`UPDATE return_revision SET changed = NULL WHERE ${OF_CASE}`, [caseRef]);
  expect((await plans()).sort()).toEqual(expected);
});
