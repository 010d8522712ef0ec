import type { Tx } from '@safeguard/persistence';
import { REPORT_ROWS, reportedCases } from '../../casework/returns/reported-cases-sql.js';
import type { Period } from '../../casework/returns/reported-cases-sql.js';
import type { Cell } from './report.js';
import type { YearFigures } from './statistics.dto.js';

interface Counts {
  readonly cells: readonly Cell[];
  readonly medianDays: number | null;
}

/** Counts the cases with an outcome in the period: those of the caller's authority, or all of them for the system. */
export async function countPeriod(tx: Tx, period: Period): Promise<Counts> {
  const values: unknown[] = [];
  // With less memory, the cases of many years would be written to disk.
  await tx.query(`SET LOCAL work_mem = '64MB'`);
  const [counts] = await tx.query<Counts[]>(
    `WITH alike AS (
       SELECT outcome, destination, gender, age_band, basis, duration, grounds, count(*), array_agg(date_part('epoch', waited)) AS waits
         FROM ${reportedCases(period, (value) => `$${String(values.push(value))}`)} c GROUP BY 1, 2, 3, 4, 5, 6, 7)
     SELECT (SELECT coalesce(json_agg(cell), '[]') FROM (
               SELECT r.name AS "table", r.code, c.outcome, sum(c.count) AS count FROM alike c CROSS JOIN LATERAL ${REPORT_ROWS} r GROUP BY 1, 2, 3) cell) AS cells,
            (SELECT round(percentile_cont(0.5) WITHIN GROUP (ORDER BY seconds)::numeric / 86400)::int
               FROM (SELECT unnest(waits) AS seconds FROM alike) w) AS "medianDays"`,
    values,
  );
  if (counts === undefined) throw new Error('counting answers with one row');
  return counts;
}

export async function isYearCounted(tx: Tx, year: number): Promise<boolean> {
  return (await tx.query<unknown[]>('SELECT FROM year_figures WHERE year = $1', [year])).length > 0;
}

export async function insertYear(tx: Tx, year: number, figures: YearFigures, at: Date): Promise<void> {
  await tx.query('INSERT INTO year_figures (year, figures, counted_at) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
    year,
    JSON.stringify(figures),
    at,
  ]);
}

/** Returns the figures of all years, newest first. */
export const yearsOnRecord = (tx: Tx): Promise<{ readonly year: number; readonly figures: YearFigures }[]> =>
  tx.query('SELECT year, figures FROM year_figures ORDER BY year DESC');
