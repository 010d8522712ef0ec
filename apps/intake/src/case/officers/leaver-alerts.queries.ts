import type { Tx } from '@safeguard/persistence';
import { openCasesSql } from './open-cases-sql.js';

/** `marks` are values of `revocationDigest`. */
export async function recordEndedAccounts(tx: Tx, marks: readonly string[], at: Date): Promise<void> {
  await tx.query(
    `UPDATE account SET left_at = $2, cases_alert = coalesce(cases_alert, 'due')
      WHERE left_at IS NULL AND grade IS NOT NULL AND encode(sha256(convert_to(user_id, 'UTF8')), 'hex') = ANY ($1)`,
    [marks, at],
  );
}

export interface ChangedAlert {
  readonly userId: string;
  readonly organisation: string;
  readonly isRaised: boolean;
}

/**
 * Raises an alert for each officer who left with open cases, and clears it when no open cases remain or the officer comes back. Returns the
 * changed alerts.
 */
export async function updateLeaverAlerts(tx: Tx, today: string): Promise<ChangedAlert[]> {
  const [changed] = await tx.query<[ChangedAlert[], number]>(
    `WITH wanted AS (
       SELECT a.user_id, CASE WHEN a.left_at IS NOT NULL AND ${openCasesSql('$1')} > 0 THEN 'raised' END AS alert
         FROM account a WHERE a.cases_alert IS NOT NULL)
     UPDATE account a SET cases_alert = w.alert FROM wanted w WHERE w.user_id = a.user_id AND a.cases_alert IS DISTINCT FROM w.alert
     RETURNING a.user_id AS "userId", a.organisation, w.alert IS NOT NULL AS "isRaised"`,
    [today],
  );
  return changed;
}
