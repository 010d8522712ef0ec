/**
 * `npm run bench:own-report`: times the authority's report, the list behind one figure, the overview and the dashboard, through the gateway.
 *
 * It refuses one complete case and copies it in SQL. The copies were decided within ten years, a third of them refused, and a tenth are
 * still open. The report is timed for one year, and for a period that includes every case.
 *
 * OWN_REPORT_CASES (100000)
 */
import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { addDaysTo, dayOf } from '@safeguard/contracts';
import { demoToken } from '../../deploy/local/runtime/running-system.mjs';
import { completeFile } from './complete-file.mjs';
import { withFreshSystem } from './fresh-system.mjs';

const CASES = Number(process.env['OWN_REPORT_CASES'] ?? 100_000);
const [TARGET_MS, ROUNDS] = [2_000, 3];

const NUMBERED = `CREATE TEMPORARY TABLE copy AS
  SELECT n, gen_random_uuid() AS id, now() - n * interval '3650 days' / ${String(CASES)} AS at, n % 3 = 0 AS refused, n <= ${String(CASES / 10)} AS open
    FROM generate_series(1, ${String(CASES - 1)}) n`;

/** The columns in which each table's copies differ from the original. One id serves as a copy's key in every table. */
const DIFFERENCES = {
  planned_return: `'case_ref', id, 'submitted_at', at - n % 120 * interval '1 day', 'next_change_at', null,
    'state', CASE WHEN NOT open THEN 'closed' WHEN refused THEN 'refused' WHEN n % 10 = 1 THEN 'approved' ELSE 'in-follow-up' END,
    'due_at', CASE WHEN open AND n % 10 = 1 THEN at END`,
  return_revision: `'act_id', id, 'destination_country', (ARRAY['AL', 'GE', 'MD', 'NG', 'VN', 'UA', 'RO'])[1 + n % 7]`,
  act: `'act_id', id`,
  risk_review: `'review_id', id`,
  decision: `'decision_id', id, 'act_id', id, 'review_id', id, 'decided_at', at, 'outcome', CASE WHEN refused THEN 'refuse' ELSE 'approve' END`,
};
const APPROVALS = `INSERT INTO approval (approval_id, return_id, seq, kind, revision, decision_revision, attempt, review_id, outcome_digest, level,
    child, required_services, granted_at, recorded_at, act_id)
  SELECT id, id, 1, 'decided', 1, 1, 1, id, '', 'standard', false, '{}', at, at, id FROM copy WHERE NOT refused`;

const holds = await withFreshSystem({}, async ({ address, issuer, pools: { intake } }) => {
  const authorization = `Bearer ${await demoToken(issuer, 'sara.senior')}`;
  const call = async (path: string, body?: object): Promise<Record<string, unknown>> => {
    const headers = { authorization, 'content-type': 'application/json', 'idempotency-key': randomUUID(), 'if-match': '"1"' };
    const response = await fetch(address + path, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
    if (!response.ok) throw new Error(`${path} answered ${String(response.status)}: ${await response.text()}`);
    return (await response.json()) as Record<string, unknown>;
  };
  const medianMs = async (path: string): Promise<number> => {
    const durations: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      const start = performance.now();
      await call(path);
      durations.push(performance.now() - start);
    }
    return Math.round(durations.sort((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? NaN);
  };
  const [yearAgo, today] = [dayOf(addDaysTo(new Date(), -365)), dayOf(new Date())];
  const measure = async (): Promise<number> => {
    const everything = '/api/statistics/intake/report?from=2000-01-01';
    const times = {
      overview: await medianMs('/api/returns/overview'),
      dashboard: await medianMs('/api/returns/figures'),
      'report of one year': await medianMs(`/api/statistics/intake/report?from=${yearAgo}`),
      'its refusals': await medianMs(`/api/returns?order=due&reportFrom=${yearAgo}&reportTo=${today}&reportOutcome=refused`),
      'report of all years': await medianMs(everything),
    };
    const line = Object.entries(times).map(([name, ms]) => `${name} ${String(ms)} ms`);
    console.log(`${String((await call(everything))['total'])} cases: ${line.join(', ')}`);
    return Math.max(...Object.values(times));
  };

  const path = `/api/returns/${String((await call('/api/returns', completeFile()))['caseRef'])}`;
  while ((await call(path))['state'] === 'under-review') await setTimeout(100);
  await call(`${path}/decision`, { outcome: 'refuse', reasons: 'Generated for a benchmark of the report.' });
  await measure();

  const statements = ['SET LOCAL session_replication_role = replica', NUMBERED];
  for (const [table, differences] of Object.entries(DIFFERENCES)) {
    const { rows } = await intake.query<{ name: string }>(
      `SELECT attname AS name FROM pg_attribute WHERE attrelid = $1::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = ''`,
      [table],
    );
    const columns = rows.map(({ name }) => `"${name}"`);
    statements.push(`INSERT INTO ${table} (${columns.join()}) SELECT ${columns.map((name) => `r.${name}`).join()}
      FROM copy, (SELECT t FROM ${table} t LIMIT 1) original, jsonb_populate_record(t, jsonb_build_object('return_id', id, ${differences})) r`);
  }
  await intake.query([...statements, APPROVALS].join(';'));
  // Autovacuum does this within a minute.
  await intake.query('VACUUM ANALYZE');
  return (await measure()) < TARGET_MS;
});
process.exitCode = holds ? 0 : 1;
