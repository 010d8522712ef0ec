import { addMonths, OVERALL_LEVELS } from '@safeguard/contracts';
import { intakeDatabase } from '../../../test/database.js';
import { act, addPerson, approve, actAs, Connections, givenCase, OLGA, OMAR, revise, SARA, SELIM, sign } from '../../../test/case-file.js';
import type { CaseFile, Given } from '../../../test/case-file.js';
import { departureRows } from '../../../test/departure-rows.js';
import { GUARD_TABLE } from '../../case/clearance/guard-table.js';
import { requiredSignatures } from '../../case/approval-rules/required-signatures.js';
import { objectionWindowWorkingDays } from '../../travel/notification/objection-window.js';
import { dueAt } from '../../case/time/timers.js';
import { PROCESS_RULES } from './process-rules.js';

// The database guards hard-code their limits. Each test takes a limit from process.yaml and probes the guard on both sides of that limit.

const database = await intakeDatabase();
const connections = new Connections(database);
const acts = await connections.open('intake_acts');
const projections = await connections.open('intake_projections');
const outside = await connections.open('super');
afterAll(async () => {
  await connections.close();
  await database.drop();
});

const { BOARDING, hours, clockAt, boarding, told, recheck, depart } = departureRows(() => ({ acts, outside }));
afterEach(async () => {
  await clockAt('0');
  await actAs(acts, OLGA);
});

const valueOf = async <T>(sql: string, ...values: unknown[]): Promise<T> => (await outside.query(`SELECT (${sql}) AS v`, values)).rows[0].v;
const minuteBefore = (at: Date): string => new Date(at.getTime() - 60_000).toISOString();
const minuteAfter = (at: Date): string => new Date(at.getTime() + 60_000).toISOString();

/** Changes rows that the application may not change. */
async function backdate(sql: string, ...values: unknown[]): Promise<void> {
  await outside.query('SET session_replication_role = replica');
  await outside.query(sql, values);
  await outside.query('RESET session_replication_role');
}

async function caseWith(level: Given['level'] & string, trait: string): Promise<CaseFile> {
  const file = await givenCase(acts, projections, { level, child: trait === 'child' });
  if (trait === 'detained' || trait === 'interimMeasure')
    await backdate('UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1', file.returnId, { [trait]: 'yes' });
  if (trait === 'lifted')
    await backdate(
      `INSERT INTO lift (lift_id, return_id, revision, safeguard, signed_by, signed_role, signed_at, act_id)
       SELECT gen_random_uuid(), $1, 1, 'SG-04', signer, 'senior-officer', guard_now(), gen_random_uuid() FROM unnest('{one,two}'::text[]) signer`,
      file.returnId,
    );
  if (trait === 'refused') {
    const actId = await act(acts, file.returnId, 'refuse');
    await acts.query(
      `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, decided_at, act_id)
       VALUES (gen_random_uuid(), $1, 1, 1, 'first', 'refuse', $2, 'officer', guard_now(), $3)`,
      [file.returnId, OLGA.user, actId],
    );
    await act(acts, file.returnId, 'retract', actId);
  }
  return file;
}

describe.each(
  OVERALL_LEVELS.flatMap((level) =>
    ['adult', 'child', 'lifted', 'refused', 'detained', 'interimMeasure'].map((trait) => [level, trait] as const),
  ),
)('level %s, %s', (level, trait) => {
  const weight = {
    level,
    child: trait === 'child',
    lifted: trait === 'lifted',
    refused: trait === 'refused',
    constrained: trait === 'detained' || trait === 'interimMeasure',
    unverified: false,
  };

  test('the objection period has the same length in SQL and TypeScript', async () => {
    const { returnId } = await caseWith(level, trait);
    expect(await valueOf('days_to_object($1, 1)', returnId)).toBe(objectionWindowWorkingDays(weight));
  });

  test('SQL and TypeScript require the same signatures', async () => {
    const { returnId } = await caseWith(level, trait);
    const { first, second } = requiredSignatures(weight);
    for (const [index, signers] of [[OMAR], [SARA], [OMAR, OLGA], [SARA, OMAR], [OMAR, SARA], [SARA, SELIM]].entries()) {
      const attempt = index + 2;
      for (const [step, { user, role }] of signers.entries())
        await backdate(
          `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, review_id, outcome_digest, decided_at, act_id)
             VALUES (gen_random_uuid(), $1, 1, $2, $3, 'approve', $4, $5, gen_random_uuid(), 'digest', guard_now(), gen_random_uuid())`,
          ...[returnId, attempt, step === 0 ? 'first' : 'second', user, role],
        );
      const suffices = first.includes(signers[0]!.role) && (second.length === 0 || second.some((role) => role === signers[1]?.role));
      const obstacles = await valueOf<string[]>('account_signature_obstacles($1, 1, $2)', returnId, attempt);
      expect([signers, obstacles.filter((code) => !code.startsWith('voluntary-'))]).toEqual([signers, suffices ? [] : ['G-01']]);
    }
  });
});

test('a first signature lapses at the same time in SQL and TypeScript (T-06)', async () => {
  const file = await givenCase(acts, projections, { level: 'high' });
  await sign(acts, file, OLGA);
  const due = dueAt('T-06', await valueOf('SELECT decided_at FROM decision WHERE return_id = $1', file.returnId));
  await boarding(minuteAfter(due));
  await expect(sign(acts, file, SARA, { step: 'second' })).rejects.toThrow('G-01');
  await boarding(minuteBefore(due));
  await sign(acts, file, SARA, { step: 'second' });
  expect(await valueOf('signature_obstacles($1, 1, 1)', file.returnId)).toEqual([]);
});

test('the cooling-off period ends at the same time in SQL and TypeScript (T-09)', async () => {
  const file = await givenCase(acts, projections, { ownWish: false });
  await revise(acts, file.returnId, 2, { ownWish: false, facts: { consentStatus: 'withdrawn' } });
  const due = dueAt('T-09', await valueOf('consent_withdrawn_at($1)', file.returnId));
  await boarding(minuteBefore(due));
  expect(await valueOf('consent_obstacles($1)', file.returnId)).toEqual(['T-09']);
  await boarding(minuteAfter(due));
  expect(await valueOf('consent_obstacles($1)', file.returnId)).toEqual([]);
});

async function notified() {
  const file = await givenCase(acts, projections);
  await addPerson(acts, file);
  const approvalId = await approve(acts, file);
  await told(file);
  await boarding();
  return { file, approvalId };
}

test('a pre-departure check is valid for the same period in SQL and TypeScript (G-11)', async () => {
  const { file, approvalId } = await notified();
  const oldest = new Date(hours(-PROCESS_RULES.preDepartureChecks.hours));
  await recheck(file, undefined, { at: minuteBefore(oldest) });
  await expect(depart(file, approvalId)).rejects.toThrow('G-11');
  await recheck(file, undefined, { at: minuteAfter(oldest) });
  await expect(depart(file, approvalId)).resolves.toBeDefined();
});

test('an approval expires at the same time in SQL and TypeScript (T-16)', async () => {
  const { file, approvalId } = await notified();
  await recheck(file);
  const leaves = new Date(BOARDING);
  const oldest = new Date(leaves.getTime() - (dueAt('T-16', leaves).getTime() - leaves.getTime()));
  await backdate('UPDATE approval SET granted_at = $2 WHERE approval_id = $1', approvalId, minuteBefore(oldest));
  await expect(depart(file, approvalId)).rejects.toThrow('G-13');
  await backdate('UPDATE approval SET granted_at = $2 WHERE approval_id = $1', approvalId, minuteAfter(oldest));
  await expect(depart(file, approvalId)).resolves.toBeDefined();
});

test('a record cannot be deleted before its retention period ends', async () => {
  const { returnId } = await givenCase(acts, projections);
  const closedAt = new Date('2026-03-10T12:00:00Z');
  await backdate(`UPDATE planned_return SET state = 'closed', state_since = $2 WHERE return_id = $1`, returnId, closedAt);
  await backdate(
    `INSERT INTO closing (closing_id, return_id, reason, closed_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, 'duplicate', $2, $2, gen_random_uuid())`,
    ...[returnId, closedAt],
  );
  await backdate(
    `INSERT INTO erasure (erasure_id, return_id, part, cause, asked_by, asked_at, key_destroyed_at)
     VALUES (gen_random_uuid(), $1, 'file', 'retention', 'system', $2, $2)`,
    ...[returnId, closedAt],
  );
  const due = addMonths(closedAt, PROCESS_RULES.retention.record.months);
  const deleted = (): Promise<number> => valueOf(`SELECT count(*)::int FROM delete_expired_cases('infinity', 10)`);
  await boarding(minuteBefore(due));
  expect(await deleted()).toBe(0);
  await boarding(minuteAfter(due));
  expect(await deleted()).toBe(1);
});

test('the guard table names functions that exist', async () => {
  const functions = await valueOf<string[]>(`ARRAY(SELECT proname::text FROM pg_proc WHERE pronamespace = 'public'::regnamespace)`);
  expect(GUARD_TABLE.map(({ sql }) => sql).filter((name) => !functions.includes(name))).toEqual([]);
});
