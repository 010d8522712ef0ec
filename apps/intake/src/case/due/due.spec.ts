import { randomUUID } from 'node:crypto';
import { until, testNow } from '@safeguard/testing';
import type pg from 'pg';
import { act, approve, givenCase } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { RunningIntake } from '../../../test/running-intake.js';
import { KeyStore } from '../../vault/key-store/key-store.service.js';
import { DueService } from './due.service.js';
import { DueWorker } from './due.worker.js';

const DAY = 86_400_000;
let intake: RunningIntake;
let acts: pg.Client;
let projections: pg.Client;
let due: DueService;

beforeAll(async () => {
  intake = await RunningIntake.start();
  await intake.recordMessages();
  [acts, projections] = await Promise.all([intake.connections.open('intake_acts'), intake.connections.open('intake_projections')]);
  due = intake.app.get(DueService);
});
afterAll(() => intake.stop());
beforeEach(async () => {
  await intake.moveTo(testNow());
  await intake.clearMessages();
});

const days = (n: number): Date => testNow(n * DAY);
const rowOf = async ({
  returnId,
}: CaseFile): Promise<{ state: string; state_reasons: string[]; attention: string[]; next_change_at: Date | null }> =>
  (
    await intake.outside.query<{ state: string; state_reasons: string[]; attention: string[]; next_change_at: Date | null }>(
      'SELECT state, state_reasons, attention, next_change_at FROM planned_return WHERE return_id = $1',
      [returnId],
    )
  ).rows[0]!;
/** Marks the cases as due now, as a case action would. */
const dueNow = (files: readonly CaseFile[]): Promise<unknown> =>
  intake.outside.query('UPDATE planned_return SET next_change_at = $2 WHERE return_id = ANY ($1)', [
    files.map(({ returnId }) => returnId),
    intake.clock.now(),
  ]);
const stillDue = async () =>
  (await intake.outside.query('SELECT FROM planned_return WHERE next_change_at <= $1', [intake.clock.now()])).rowCount;
const settled = async (file: CaseFile, state: string): Promise<void> => {
  await intake.drain();
  expect((await rowOf(file)).state).toBe(state);
};

test('an expired review suspends the approval and announces the suspension (T-02, AL-07)', async () => {
  const file = await givenCase(acts, projections);
  await approve(acts, file);
  await dueNow([file]);
  await settled(file, 'approved');
  await intake.moveTo(days(29));
  await settled(file, 'suspended');
  expect((await rowOf(file)).state_reasons).toContain('G-02');
  const { rowCount } = await intake.outside.query('SELECT FROM approval_suspension WHERE return_id = $1', [file.returnId]);
  expect(rowCount).toBe(1);
  expect((await intake.sentMessages('return.suspended')).map(({ body }) => body['caseRef'])).toContain(file.caseRef);
});

test('an unused approval expires after its validity period (T-16)', async () => {
  const file = await givenCase(acts, projections);
  await approve(acts, file);
  await intake.outside.query(`ALTER TABLE approval DISABLE TRIGGER ALL`);
  await intake.outside.query(`UPDATE approval SET granted_at = granted_at - interval '30 days' WHERE return_id = $1`, [file.returnId]);
  await intake.outside.query(`ALTER TABLE approval ENABLE TRIGGER ALL`);
  await intake.moveTo(testNow(60_000));
  await dueNow([file]);
  await settled(file, 'suspended');
  expect((await rowOf(file)).state_reasons).toContain('T-16');
});

test('an overdue review (T-01) alerts the operator once, and the alert clears when the review arrives (AL-26)', async () => {
  const file = await givenCase(acts, projections, { review: false });
  await dueNow([file]);
  await intake.moveTo(testNow(2 * 3_600_000));
  await intake.drain();
  expect((await rowOf(file)).attention).toContain('AL-26');
  await dueNow([file]);
  await intake.drain();
  const raised = (await intake.sentMessages('attention.raised')).filter(({ body }) => body['caseRef'] === file.caseRef);
  expect(raised.map(({ body }) => body['code'])).toEqual(['AL-26']);
  expect(raised[0]!.body['audience']).toEqual([{ role: 'operator' }]);
});

test('an objection that is unresolved after its time limit (T-07) raises an alert and keeps blocking (AL-12)', async () => {
  const file = await givenCase(acts, projections);
  const objectionId = randomUUID();
  await acts.query(
    `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id) VALUES ($1, $2, 1, 'm', 'monitor', 'm', $3, $4)`,
    [objectionId, file.returnId, days(-20), await act(acts, file.returnId, 'object')],
  );
  await dueNow([file]);
  await settled(file, 'blocked');
  expect((await rowOf(file)).attention).toEqual([`AL-12:${objectionId}`]);
  await intake.moveTo(days(20));
  await dueNow([file]);
  await settled(file, 'blocked');
});

test('the worker’s next run announces a suspension that the database triggered', async () => {
  const file = await givenCase(acts, projections);
  await approve(acts, file);
  await acts.query(
    `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, stopped_at, act_id) VALUES (gen_random_uuid(), $1, 'm', 'monitor', guard_now(), $2)`,
    [file.returnId, await act(acts, file.returnId, 'stop')],
  );
  await intake.moveTo(testNow(60_000));
  await intake.drain();
  const announced = (await intake.sentMessages('return.suspended')).find(({ body }) => body['caseRef'] === file.caseRef);
  expect(announced?.body['causes']).toContain('G-08');
});

test('after downtime the worker catches up in batches, and two workers never take the same case', async () => {
  const files: CaseFile[] = [];
  for (let index = 0; index < 60; index += 1) files.push(await givenCase(acts, projections));
  await intake.outside.query(
    `INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, announced_state, state_as_of, state_since, registered_at, submitted_at, next_change_at)
     SELECT gen_random_uuid(), gen_random_uuid(), 'authority-north', 1, 'under-review', 'under-review', guard_now(), guard_now(), guard_now(), guard_now(), guard_now() - interval '1 day' FROM generate_series(1, 900)`,
  );
  await dueNow(files);
  const worker = intake.app.get(DueWorker);
  await Promise.all([worker.runDue(), worker.runDue(), worker.runDue()]);
  expect(await stillDue()).toBe(0);
  for (const file of files) expect((await rowOf(file)).state).toBe('ready-for-decision');
  const changes = (await intake.sentMessages('return.status-changed')).map(({ body }) => body['caseRef']);
  expect(new Set(changes).size).toBe(changes.length);
});

test('a case whose state cannot be derived remains due and does not delay other cases', async () => {
  const [bad, good] = [await givenCase(acts, projections), await givenCase(acts, projections)];
  // The database and the service disagree. The guard's clock is ahead, so only the database sees the review as expired.
  await approve(acts, bad);
  await intake.outside.query(`UPDATE planned_return SET state = 'under-review' WHERE return_id = $1`, [bad.returnId]);
  await intake.outside.query(`UPDATE guard_clock SET "offset" = "offset" + '29 days'`);
  await dueNow([bad, good]);
  await intake.drain();
  expect([(await rowOf(good)).state, (await rowOf(bad)).state]).toEqual(['ready-for-decision', 'under-review']);
  await intake.moveTo(testNow());
  // A failed case is retried after a delay.
  await until(() => intake.drain().then(async () => (await rowOf(bad)).state === 'approved'));
});

test('an approved return does not wait behind cases that fell due earlier', async () => {
  const traveller = await givenCase(acts, projections);
  await approve(acts, traveller);
  await dueNow([traveller]);
  await settled(traveller, 'approved');
  const backlog = `organisation = 'authority-with-backlog'`;
  await intake.outside.query(
    `WITH hers AS (UPDATE planned_return SET next_change_at = guard_now() - interval '1 minute', announced_state = 'ready-for-decision' WHERE return_id = $1)
     INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, announced_state, state_as_of, state_since, registered_at, submitted_at, next_change_at)
     SELECT gen_random_uuid(), gen_random_uuid(), 'authority-with-backlog', 1, 'under-review', 'under-review', guard_now(), guard_now(), guard_now(), guard_now(), guard_now() - interval '1 day' FROM generate_series(1, 500)`,
    [traveller.returnId],
  );
  const after = `SELECT FROM planned_return WHERE ${backlog} AND age(xmin) < (SELECT age(xmin) FROM planned_return WHERE return_id = $1)`;
  await intake.app.get(DueWorker).runDue();
  expect(await stillDue()).toBe(0);
  expect((await intake.outside.query(after, [traveller.returnId])).rowCount).toBeGreaterThanOrEqual(300);
});

test('erases a draft idle for thirty days with its persons and keys, but keeps a newer draft and a submitted case', async () => {
  const [old, young] = [randomUUID(), randomUUID()];
  const keys = intake.app.get(KeyStore);
  const keyOf = (id: string): string => id.replace(/^.{8}/, 'ffffffff');
  for (const [id, touched] of [
    [old, days(-31)],
    [young, days(-29)],
  ] as const) {
    await acts.query(
      `INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at) VALUES ($1, gen_random_uuid(), 'authority-north', 0, 'draft', guard_now(), guard_now(), guard_now())`,
      [id],
    );
    await acts.query('INSERT INTO case_key (return_id, created_at) VALUES ($1, guard_now())', [id]);
    await acts.query(`INSERT INTO draft (return_id, key_id, sealed, touched_at, touched_by) VALUES ($1, $2, '\\x00', $3, 'u')`, [
      id,
      keyOf(id),
      touched,
    ]);
    await keys.save([id, keyOf(id)].map((key) => ({ id: key, bytes: Buffer.alloc(32, 1) })));
  }
  const file = await givenCase(acts, projections);
  await due.eraseDrafts();
  const { rows } = await intake.outside.query<{ return_id: string }>('SELECT return_id FROM planned_return WHERE return_id = ANY ($1)', [
    [old, young, file.returnId],
  ]);
  expect(rows.map(({ return_id }) => return_id).sort()).toEqual([young, file.returnId].sort());
  expect((await intake.outside.query('SELECT FROM case_key WHERE return_id = $1', [old])).rowCount).toBe(0);
  expect([...(await keys.open([old, keyOf(old), young, keyOf(young)])).keys()].sort()).toEqual([young, keyOf(young)].sort());
});
