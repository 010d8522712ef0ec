import type { Tx } from '@safeguard/persistence';
import { listOfType, listParameter } from '../list-parameter.js';
import { LOCKED_CASES } from '../locked-cases-sql.js';
import type { AnsweredCase } from '../answered-cases.js';
import { SENSITIVE_REPORT_FIELDS } from './sensitive-report-fields.js';

export interface ArrivalRow {
  readonly caseRef: string;
  readonly version: number;
  readonly kind: 'confirmed' | 'missed' | 'retracted' | 'follow-up' | 'follow-up-overdue' | 'concern';
  readonly partnerId: string;
  readonly at: string;
  readonly detail: Readonly<Record<string, unknown>>;
}

/**
 * Stores the reports. A report about an erased person is still stored, without its sender, because it may place a hold on a linked case.
 * The database puts the person's and the family's returns on hold if a report requires it (`hold_for_danger`, `hold_for_whereabouts`).
 */
const STORE = `
  WITH ${LOCKED_CASES}, stored AS (
    INSERT INTO arrival_event (return_id, version, kind, partner_id, at, detail, received_at)
    SELECT l.return_id, d.version, d.kind, CASE WHEN k.return_id IS NOT NULL THEN d.partner_id END, d.at,
           CASE WHEN k.return_id IS NOT NULL THEN d.detail ELSE d.detail - '{${SENSITIVE_REPORT_FIELDS.join(',')}}'::text[] END, $7
      FROM unnest(${listOfType(1, 'uuid')}, ${listOfType(2, 'int')}, ${listOfType(3, 'text')}, ${listOfType(4, 'uuid')}, ${listOfType(5, 'timestamptz')}, ${listOfType(6, 'jsonb')}) AS d (case_ref, version, kind, partner_id, at, detail)
      JOIN locked l ON l.case_ref = d.case_ref LEFT JOIN kept k USING (return_id)
    ON CONFLICT DO NOTHING
  )
  SELECT return_id, case_ref FROM locked`;

export async function storeArrivals(tx: Tx, events: readonly ArrivalRow[], at: Date): Promise<AnsweredCase[]> {
  const rows: unknown = await tx.query(STORE, [
    listParameter(events.map(({ caseRef }) => caseRef)),
    listParameter(events.map(({ version }) => version)),
    listParameter(events.map(({ kind }) => kind)),
    listParameter(events.map(({ partnerId }) => partnerId)),
    listParameter(events.map((event) => event.at)),
    listParameter(events.map(({ detail }) => JSON.stringify(detail))),
    at,
  ]);
  return rows as AnsweredCase[];
}
