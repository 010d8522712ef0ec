import { queryWholeTables } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { Figures } from './figures.js';
import type { Quarter } from './quarter.js';

/** What happened in a quarter, as counted; never shown like this. */
export interface QuarterCounts {
  readonly registered: number;
  /** Returns by the last thing that was decided or became of them. */
  readonly outcomes: Readonly<Record<string, number>>;
  readonly reviewed: number;
  /** Returns for which a review found the safeguard open. */
  readonly safeguards: Readonly<Record<string, number>>;
  /** Returns by the days from registration to their first decision. */
  readonly decided: Readonly<Record<string, number>>;
  /** Objections by the days from lodging to their answer. */
  readonly answered: Readonly<Record<string, number>>;
}

const inQuarter = (column: string): string => `${column} >= $1 AND ${column} < $2`;
const WITHIN = (from: string, to: string): string =>
  `CASE WHEN ${to} - ${from} <= interval '7 days' THEN 'week' WHEN ${to} - ${from} <= interval '30 days' THEN 'month'
        WHEN ${to} - ${from} <= interval '90 days' THEN 'quarter' ELSE 'longer' END`;
const stands = (row: string): string => `NOT EXISTS (SELECT FROM act a WHERE a.retracts = ${row}.act_id)`;
const byCode = (rows: string): string => `(SELECT coalesce(json_object_agg(code, count), '{}') FROM (${rows}) c)`;

/** M-01 to M-04 and M-14 (docs/concepts/data-protection.md#statistics). What was retracted before the quarter is closed does not count. */
export async function countQuarter(tx: Tx, { from, before }: Quarter): Promise<QuarterCounts> {
  const [counts] = await queryWholeTables<QuarterCounts[]>(
    tx,
    `WITH reached AS (
       SELECT return_id, act_id, 'approved' AS code, granted_at AS at FROM approval WHERE kind = 'decided' AND ${inQuarter('granted_at')}
       UNION ALL SELECT return_id, act_id, 'refused', decided_at FROM decision WHERE outcome = 'refuse' AND ${inQuarter('decided_at')}
       UNION ALL SELECT return_id, act_id, 'withdrawn', recorded_at FROM withdrawal WHERE ${inQuarter('recorded_at')}
       UNION ALL SELECT return_id, act_id, CASE WHEN outside THEN 'departed-outside' ELSE 'departed' END, recorded_at
                   FROM departure WHERE ${inQuarter('recorded_at')}),
     last AS (SELECT DISTINCT ON (return_id) code FROM reached r WHERE ${stands('r')} ORDER BY return_id, at DESC),
     reviewed AS MATERIALIZED (
       SELECT return_id, safeguards -> 'open' AS open FROM risk_review r WHERE ${inQuarter('received_at')}
          -- After a cleared departure a review finds open whatever rests on a paper that has ended since.
          AND NOT EXISTS (SELECT FROM departure d WHERE d.return_id = r.return_id AND r.revision > d.revision
                             AND r.version > (cleared_review(d.return_id)).version)),
     first AS (SELECT return_id, min(decided_at) AS at FROM decision d WHERE ${stands('d')}
               GROUP BY return_id HAVING ${inQuarter('min(decided_at)')})
     SELECT (SELECT count(*)::int FROM planned_return WHERE ${inQuarter('submitted_at')}) AS registered,
       ${byCode('SELECT code, count(*)::int AS count FROM last GROUP BY code')} AS outcomes,
       (SELECT count(DISTINCT return_id)::int FROM reviewed) AS reviewed,
       ${byCode(`SELECT one ->> 'code' AS code, count(DISTINCT return_id)::int AS count FROM reviewed, jsonb_array_elements(open) one GROUP BY 1`)}
         AS safeguards,
       ${byCode(`SELECT ${WITHIN('p.submitted_at', 'f.at')} AS code, count(*)::int AS count
                   FROM first f JOIN planned_return p USING (return_id) GROUP BY 1`)} AS decided,
       ${byCode(`SELECT ${WITHIN('o.lodged_at', 'r.resolved_at')} AS code, count(*)::int AS count
                   FROM objection_resolution r JOIN objection o USING (objection_id)
                  WHERE ${inQuarter('r.resolved_at')} AND ${stands('r')} GROUP BY 1`)} AS answered`,
    [from, before],
  );
  if (counts === undefined) throw new Error('counting answers with one row');
  return counts;
}

export async function closedQuarters(tx: Tx, names: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ quarter: string }[]>('SELECT quarter FROM quarter_figures WHERE quarter = ANY($1)', [names]);
  return rows.map(({ quarter }) => quarter);
}

export async function insertFigures(tx: Tx, quarter: string, figures: Figures, at: Date): Promise<void> {
  await tx.query('INSERT INTO quarter_figures (quarter, figures, closed_at) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
    quarter,
    JSON.stringify(figures),
    at,
  ]);
}

/** Quarters in which a return was registered, newest first. */
export function figuresOnRecord(tx: Tx, limit: number): Promise<{ readonly quarter: string; readonly figures: Figures }[]> {
  return tx.query(
    `SELECT quarter, figures FROM quarter_figures WHERE figures ->> 'registered' IS DISTINCT FROM '0' ORDER BY quarter DESC LIMIT $1`,
    [limit],
  );
}
