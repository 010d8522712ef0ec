import type { Tx } from '@safeguard/persistence';
import type { ListQuery } from '../../registration/create/planned-return.dto.js';
import { REPORT_ROWS, reportedCases } from './reported-cases-sql.js';

/** Returns the ids of the cases behind a figure of the report, or undefined if the query names no figure. */
export async function findReported(tx: Tx, query: ListQuery): Promise<string[] | undefined> {
  const { reportFrom: from, reportTo: to, reportOutcome, reportTable, reportRow } = query;
  if (from === undefined || to === undefined) return undefined;
  const values: unknown[] = [];
  const bind = (value: unknown): string => `$${String(values.push(value))}`;
  const conditions = [
    reportOutcome === undefined ? 'true' : `c.outcome = ${bind(reportOutcome)}`,
    reportTable === undefined
      ? 'true'
      : `EXISTS (SELECT FROM ${REPORT_ROWS} r WHERE r.name = ${bind(reportTable)} AND r.code = ${bind(reportRow)})`,
  ];
  const rows = await tx.query<{ id: string }[]>(
    `SELECT c.return_id AS id FROM ${reportedCases({ from, to }, bind, reportTable === 'ground')} c WHERE ${conditions.join(' AND ')}`,
    values,
  );
  return rows.map(({ id }) => id);
}
