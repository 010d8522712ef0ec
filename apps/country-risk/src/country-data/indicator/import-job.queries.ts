import type { Tx } from '@safeguard/persistence';
import type { JobsOfStatus } from '@safeguard/platform';
import type { ImportProblem } from './import-format.js';

export type JobState = 'reading' | 'refused' | 'previewed' | 'failed';
export interface ImportJob {
  readonly jobId: string;
  readonly source: string;
  readonly state: JobState;
  readonly rowsRead: number;
  readonly bytesRead: number;
  readonly errors: readonly ImportProblem[] | null;
  readonly importId: string | null;
  readonly startedAt: Date;
}

/** A job with no progress for this long counts as failed, because its process has died. */
const LOST_AFTER = '2 minutes';
const COLUMNS = `job_id AS "jobId", source, CASE WHEN state = 'reading' AND seen_at < $1::timestamptz - interval '${LOST_AFTER}' THEN 'failed' ELSE state END AS state,
  rows_read AS "rowsRead", bytes_read::float8 AS "bytesRead", errors, import_id AS "importId", started_at AS "startedAt"`;

export async function insertJob(tx: Tx, jobId: string, source: string, by: string, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO indicator_import_job (job_id, source, state, rows_read, bytes_read, started_at, started_by, seen_at)
     VALUES ($1, $2, 'reading', 0, 0, $3, $4, $3)`,
    [jobId, source, at, by],
  );
}

export async function recordProgress(tx: Tx, jobId: string, rows: number, bytes: number, at: Date): Promise<void> {
  await tx.query(`UPDATE indicator_import_job SET rows_read = $2, bytes_read = $3, seen_at = $4 WHERE job_id = $1 AND state = 'reading'`, [
    jobId,
    rows,
    bytes,
    at,
  ]);
}

export async function endJob(
  tx: Tx,
  jobId: string,
  end: { state: Exclude<JobState, 'reading'>; errors?: readonly ImportProblem[]; importId?: string; rows?: number },
  at: Date,
): Promise<void> {
  await tx.query(
    `UPDATE indicator_import_job SET state = $2, errors = $3::jsonb, import_id = $4, rows_read = coalesce($5, rows_read), seen_at = $6 WHERE job_id = $1`,
    [jobId, end.state, end.errors === undefined ? null : JSON.stringify(end.errors), end.importId ?? null, end.rows ?? null, at],
  );
}

export async function readJob(tx: Tx, jobId: string, at: Date): Promise<ImportJob | undefined> {
  return (await tx.query<ImportJob[]>(`SELECT ${COLUMNS} FROM indicator_import_job WHERE job_id = $2`, [at, jobId]))[0];
}

/** Counts the last week's jobs by state. */
export function countJobs(tx: Tx, at: Date): Promise<JobsOfStatus[]> {
  return tx.query<JobsOfStatus[]>(
    `SELECT 'indicator-import' AS kind, state AS status, count(*)::int AS count, min("startedAt") AS since
       FROM (SELECT ${COLUMNS} FROM indicator_import_job WHERE started_at > $1::timestamptz - interval '7 days') jobs
      GROUP BY state ORDER BY state`,
    [at],
  );
}

/** Lists the jobs before an id, newest first. Ids are ordered by time. */
export async function newestJobs(tx: Tx, before: string | null, limit: number, at: Date): Promise<ImportJob[]> {
  return tx.query(`SELECT ${COLUMNS} FROM indicator_import_job WHERE $2::uuid IS NULL OR job_id < $2 ORDER BY job_id DESC LIMIT $3`, [
    at,
    before,
    limit,
  ]);
}
