import type { Tx } from '@safeguard/persistence';
import { IS_OPEN } from '../../case/officers/open-cases-sql.js';

/** Returns false if the account is not an officer of the caller's authority. */
export async function recordLeaver(tx: Tx, officer: string, at: Date): Promise<boolean> {
  const [row] = await tx.query<{ found: boolean }[]>('SELECT record_leaver($1, $2) AS found', [officer, at]);
  return row?.found === true;
}

export interface OwnCase {
  readonly returnId: string;
  readonly caseRef: string;
  readonly isDraft: boolean;
}

/** Returns the officer's open cases in locking order. */
export function openCasesOf(tx: Tx, organisation: string, officer: string): Promise<OwnCase[]> {
  return tx.query<OwnCase[]>(
    `SELECT p.return_id AS "returnId", p.case_ref AS "caseRef", p.submitted_at IS NULL AS "isDraft" FROM planned_return p
      WHERE p.organisation = $1 AND p.responsible_officer = $2 AND ${IS_OPEN} ORDER BY p.return_id`,
    [organisation, officer],
  );
}

/** Ends the deputy's assignments, so that the cases go back to their responsible officers. The table `assignment` keeps the history. */
export async function endDeputyships(tx: Tx, organisation: string, deputy: string, today: string): Promise<void> {
  await tx.query(
    `UPDATE planned_return p SET deputy = NULL, deputy_from = NULL, deputy_until = NULL
      WHERE p.organisation = $1 AND p.deputy = $2 AND p.deputy_until >= $3 AND ${IS_OPEN}`,
    [organisation, deputy, today],
  );
}
